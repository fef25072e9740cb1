/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out each file's year and last date. */
#include "safeguard-case-sources-private.h"

#include "safeguard-case-care-private.h"
#include "safeguard-ledger-private.h"

/* Returns 0 if the date is missing or outside the calendar. */
static guint
year_of (SafeguardDayNumber day)
{
  gint year = day != 0 ? safeguard_day_number_get_financial_year (day) : 0;

  return year > 0 && year <= SAFEGUARD_LEDGER_LAST_YEAR ? (guint)year : 0;
}

/* The last year that has at least one in twenty of the dates, so that a typo does not count. */
static guint
find_year (const SafeguardCaseRows *self, guint first)
{
  g_autofree guint *numbers = g_new0 (guint, SAFEGUARD_LEDGER_LAST_YEAR + 1);
  guint n = 0, year = SAFEGUARD_LEDGER_LAST_YEAR;

  for (guint i = first; i < self->rows->len; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (self->rows, SafeguardCaseRow, i);
      const SafeguardDayNumber days[] = {row->from, row->to};

      for (guint j = 0; j < G_N_ELEMENTS (days); j++)
        {
          guint of = year_of (days[j]);

          numbers[of]++;
          n += of != 0 ? 1 : 0;
        }
    }
  while (year > 0 && (numbers[year] == 0 || numbers[year] < n / 20))
    year--;

  return year;
}

static gboolean
is_review (const SafeguardCaseRow *row)
{
  return row->kind == SAFEGUARD_CASE_CARE_REVIEW && (row->says & SAFEGUARD_CASE_LATEST) == 0;
}

#define BIT(field) SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_##field)

static void
note_kinds (SafeguardCaseRows *self, const SafeguardCaseFile *file)
{
  static const guint64 places[G_N_ELEMENTS (self->kind_years)] = {
      [SAFEGUARD_CASE_ASSESSMENT] = BIT (ASSESSMENT),
      [SAFEGUARD_CASE_ENQUIRY] = BIT (ENQUIRY),
      [SAFEGUARD_CASE_PLAN] = BIT (PLAN),
  };

  for (guint i = 0; i < G_N_ELEMENTS (places); i++)
    if ((file->fields & places[i]) != 0)
      self->kind_years[i] = MAX (self->kind_years[i], file->year);
  /* A list of referrals omits older cases that are still open. */
  self->kind_years[SAFEGUARD_CASE_REFERRAL] = self->need_year;
}

void
safeguard_case_rows_end_file (SafeguardCaseRows *self, guint year, gboolean is_return)
{
  SafeguardCaseFile *file = g_ptr_array_index (self->files, self->files->len - 1);
  guint first = file->first_row;

  file->says_year = year != 0;
  file->year = year = year != 0 ? year : find_year (self, first);
  file->is_return = is_return;
  file->end_row = self->rows->len;
  file->end_mark = self->marks->len;
  file->fields = self->fields_of_file;
  file->filled = self->filled_of_file;
  self->fields_of_file = self->filled_of_file = 0;
  safeguard_case_file_identify (file);
  safeguard_care_end_file (self);
  safeguard_case_rows_check_overlaps (self, file);
  self->error_line = 0;
  for (guint i = first; i < self->rows->len; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (self->rows, SafeguardCaseRow, i);
      SafeguardCaseChild *child = &g_array_index (self->children, SafeguardCaseChild, row->child);

      /* A list of reviews may cover many years. */
      child->told = (guint16)MAX (child->told, is_review (row) ? year_of (row->from) : year);
      if (row->kind == SAFEGUARD_CASE_CARE_EPISODE)
        self->care_year = MAX (self->care_year, year);
      else if (row->kind == SAFEGUARD_CASE_REFERRAL && row->episode != 0)
        self->need_year = MAX (self->need_year, year);
    }
  note_kinds (self, file);
}

/* --- the date when a list was exported */

/* A counting sort, because there are far fewer dates in the calendar than in a large list. */
void
safeguard_case_sort_days (GArray *days)
{
  SafeguardDayNumber *day = (SafeguardDayNumber *)(void *)days->data;
  SafeguardDayNumber first = G_MAXUINT32, last = 0;

  if (days->len == 0)
    return;
  for (guint i = 0; i < days->len; i++)
    {
      first = MIN (first, day[i]);
      last = MAX (last, day[i]);
    }

  g_autofree guint *counts = g_new0 (guint, (gsize)(last - first) + 1);

  for (guint i = 0; i < days->len; i++)
    counts[day[i] - first]++;
  for (guint i = 0, n = 0; i <= last - first; i++)
    for (guint j = 0; j < counts[i]; j++)
      day[n++] = first + i;
}

/* A list has events on most working days in the six weeks before its export. */
#define WEEKS 42
#define BUSY_DAYS 15
/* A list is exported within this many of its usual gaps after its last date. */
#define GAPS 6

/* Counts the dates in the last @span days before the index @end. */
typedef struct
{
  guint n, n_different;
} Stretch;

static Stretch
measure_stretch (const GArray *days, guint end, guint span)
{
  const SafeguardDayNumber *day = &g_array_index (days, SafeguardDayNumber, 0);
  Stretch found = {0, 0};

  for (guint i = end; i > 0 && day[i - 1] + span > day[end - 1]; i--)
    {
      found.n++;
      found.n_different += i == end || day[i - 1] != day[i] ? 1 : 0;
    }

  return found;
}

/* Whether the dates from index @i are likely typos: a few dates, long after many that are close
 * together. The busier the list, the shorter the gap needs to be. */
static gboolean
are_outliers (const GArray *days, guint i)
{
  const SafeguardDayNumber *day = &g_array_index (days, SafeguardDayNumber, 0);
  guint gap = day[i] - day[i - 1], n = days->len - i;

  if (gap < 21)
    return FALSE;

  Stretch weeks = measure_stretch (days, i, WEEKS), months = measure_stretch (days, i, 150);

  return (weeks.n_different >= BUSY_DAYS && weeks.n >= 20 * n) || (gap >= 150 && months.n >= 10 * n)
         || (gap >= 330 && day[i] == day[days->len - 1] && months.n >= 5 * n);
}

static void
add_days (const SafeguardCaseRows *self,
          const SafeguardCaseFile *file,
          GArray *days,
          gboolean *has_visits)
{
  *has_visits |= safeguard_care_add_visit_dates (self, file, days);
  for (guint i = file->first_row; i < file->end_row; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (self->rows, SafeguardCaseRow, i);
      const SafeguardDayNumber found[] = {row->from, row->to};

      *has_visits |= row->kind == SAFEGUARD_CASE_VISIT;
      for (guint j = 0; j < G_N_ELEMENTS (found); j++)
        if (found[j] != 0 && (self->today == 0 || found[j] <= self->today))
          g_array_append_val (days, found[j]);
    }
}

static SafeguardDayNumber
find_last_day (const SafeguardCaseRows *self, gboolean of_lists, guint *slack)
{
  g_autoptr (GArray) days = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber));
  gboolean has_visits = FALSE;
  guint end;

  for (guint i = 0; i < self->files->len; i++)
    if (!of_lists || !((SafeguardCaseFile *)self->files->pdata[i])->is_return)
      add_days (self, self->files->pdata[i], days, &has_visits);
  safeguard_case_sort_days (days);
  end = days->len;
  for (guint i = days->len; i > 1 && (days->len - i) * 5 <= days->len; i--)
    if (are_outliers (days, i - 1))
      end = i - 1;

  guint n = end > 0 ? measure_stretch (days, end, WEEKS).n_different : 0;

  /* The latest visits are recent, however few children there are. */
  *slack = n > 0 && (has_visits || n >= BUSY_DAYS) ? GAPS * WEEKS / n : 0;

  return end > 0 ? g_array_index (days, SafeguardDayNumber, end - 1) : 0;
}

SafeguardDayNumber
safeguard_case_rows_find_last_day (const SafeguardCaseRows *self, guint *slack)
{
  return find_last_day (self, FALSE, slack);
}

/* --- files with different dates */

/* A return with fewer rows could be from any year. */
#define ROWS_OF_A_YEAR 10
/* Even a busy list may be exported this many days after its last date. */
#define MIN_SLACK 15

void
safeguard_case_rows_find_reach (const SafeguardCaseRows *self,
                                SafeguardDayNumber until,
                                gboolean doubts_small_lists,
                                SafeguardDayNumber reach[SAFEGUARD_CASE_DUTY_N])
{
  static const guint64 places[SAFEGUARD_CASE_DUTY_N] = {
      [SAFEGUARD_CASE_DUTY_ASSESSMENT] = BIT (ASSESSMENT) | BIT (ASSESSMENT_COMPLETED),
      [SAFEGUARD_CASE_DUTY_REASSESSMENT] = BIT (ASSESSMENT_COMPLETED),
      [SAFEGUARD_CASE_DUTY_CONFERENCE] = BIT (CONFERENCE),
      [SAFEGUARD_CASE_DUTY_PLAN_REVIEW] = BIT (PLAN_REVIEW) | BIT (LATEST_PLAN_REVIEW),
      [SAFEGUARD_CASE_DUTY_CARE_REVIEW] = BIT (CARE_REVIEW) | BIT (LATEST_CARE_REVIEW),
      [SAFEGUARD_CASE_DUTY_CARE_VISIT] = BIT (LATEST_VISIT),
  };
  gboolean has_list = FALSE;
  guint slack = 0;
  SafeguardDayNumber lists, at_most[SAFEGUARD_CASE_DUTY_N] = {0};

  for (guint i = 0; i < self->files->len; i++)
    has_list |= !((SafeguardCaseFile *)self->files->pdata[i])->is_return;
  lists = has_list ? find_last_day (self, TRUE, &slack) : 0;
  /* Stored concerns have their own due dates, and do not show whether other work was done. */
  for (guint j = 0; j < SAFEGUARD_CASE_DUTY_N; j++)
    reach[j] = self->concerns != NULL && places[j] != 0 ? 1 : 0;
  for (guint i = 0; i < self->files->len; i++)
    {
      const SafeguardCaseFile *file = g_ptr_array_index (self->files, i);
      SafeguardDayNumber end = !file->is_return  ? lists
                               : file->year != 0 ? safeguard_financial_year_end ((gint)file->year)
                                                 : 0;
      gboolean is_sure = !file->is_return
                             ? slack != 0
                             : file->says_year || file->end_row - file->first_row >= ROWS_OF_A_YEAR;

      if (safeguard_case_file_is_empty (file) || file->source == SAFEGUARD_CASE_SOURCE_CONCERNS)
        continue;
      if (file->is_older)
        end = file->last_day;

      SafeguardDayNumber latest
          = file->is_return || file->is_older ? end : end + MAX (slack, MIN_SLACK);

      /* A small list may have been exported on any later date. */
      if (!is_sure && !file->is_older)
        latest = !file->is_return && doubts_small_lists ? end : until;

      for (guint j = 0; j < SAFEGUARD_CASE_DUTY_N; j++)
        if ((file->fields & places[j]) != 0)
          {
            reach[j] = MAX (reach[j], end);
            at_most[j] = MAX (at_most[j], latest);
          }
    }
  for (guint j = 0; j < SAFEGUARD_CASE_DUTY_N; j++)
    if (at_most[j] >= until)
      reach[j] = 0;
}
