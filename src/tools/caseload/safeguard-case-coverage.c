/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The dates for which each file has every event of a kind. A file also has older dates, from
 * records that stayed open, but it omits the records that ended then. So a list of records that can
 * stay open reaches back only as far as its end dates do. */
#include "safeguard-case-sources-private.h"

#include "safeguard-case-count-private.h"
#include "safeguard-case-gaps-private.h"
#include "safeguard-case-period-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-case-concerns-private.h"

#define BIT(field) SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_##field)
#define ANY_CARE (BIT (CARE) | BIT (CARE_EPISODE))

#define WEEK 7
#define MONTH 31
/* A gap is long if it is more than this many of the list's usual gaps, plus a week of holidays. */
#define GAPS 8
/* A file with fewer rows could be from any year. */
#define ROWS_OF_A_YEAR 10
/* Even a late conference is nearly always held this soon after the enquiry starts. */
#define MONTHS_TO_A_CONFERENCE 3

static const struct
{
  const char *name;
  SafeguardCaseKind kind;
  guint64 needs[2]; /* one field from each */
  guint64 ends;     /* with any of these fields, the end dates show how far back a list reaches */
} events[] = {
    {"referrals", SAFEGUARD_CASE_REFERRAL, {BIT (REFERRAL), BIT (REFERRAL)}, BIT (CLOSURE)},
    {"completed assessments",
     SAFEGUARD_CASE_ASSESSMENT,
     {BIT (ASSESSMENT_COMPLETED), BIT (ASSESSMENT) | BIT (REFERRAL)},
     BIT (ASSESSMENT_COMPLETED)},
    {"section 47 enquiries", SAFEGUARD_CASE_ENQUIRY, {BIT (ENQUIRY), BIT (ENQUIRY)}, 0},
    {"initial conferences", SAFEGUARD_CASE_ENQUIRY, {BIT (CONFERENCE), BIT (CONFERENCE)}, 0},
    {"new child protection plans", SAFEGUARD_CASE_PLAN, {BIT (PLAN), BIT (PLAN)}, BIT (PLAN)},
    {"ends of child protection plans",
     SAFEGUARD_CASE_PLAN,
     {BIT (PLAN), BIT (PLAN_ENDED)},
     BIT (PLAN)},
    {"review conferences", SAFEGUARD_CASE_PLAN_REVIEW, {BIT (PLAN_REVIEW), BIT (PLAN_REVIEW)}, 0},
    {"starts of care", SAFEGUARD_CASE_CARE, {ANY_CARE, ANY_CARE}, ANY_CARE},
    {"ends of care",
     SAFEGUARD_CASE_CARE,
     {ANY_CARE, BIT (CARE_ENDED) | BIT (CARE_EPISODE_ENDED)},
     ANY_CARE},
    {"looked-after reviews", SAFEGUARD_CASE_CARE_REVIEW, {BIT (CARE_REVIEW), BIT (CARE_REVIEW)}, 0},
    {"placement moves", SAFEGUARD_CASE_CARE, {BIT (CARE_EPISODE), BIT (CARE_EPISODE)}, ANY_CARE},
    {"open child protection plans", SAFEGUARD_CASE_PLAN, {BIT (PLAN), BIT (PLAN)}, BIT (PLAN)},
    {"open cases",
     SAFEGUARD_CASE_REFERRAL,
     {BIT (REFERRAL) | BIT (CASE), BIT (CLOSURE)},
     BIT (CLOSURE)},
    {"looked-after children", SAFEGUARD_CASE_CARE, {ANY_CARE, ANY_CARE}, ANY_CARE},
};

G_STATIC_ASSERT (G_N_ELEMENTS (events) == SAFEGUARD_CASE_EVENT_N);

static gboolean
has_columns (const SafeguardCaseFile *file, SafeguardCaseEvent event)
{
  return file->year != 0 && (file->fields & events[event].needs[0]) != 0
         && (file->fields & events[event].needs[1]) != 0;
}

/* --- one file */

/* The lists were exported between these two dates. */
typedef struct
{
  SafeguardDayNumber earliest, latest;
} Export;

static Export
find_export (const SafeguardCaseRows *rows)
{
  guint slack;
  SafeguardDayNumber last = safeguard_case_rows_find_last_day (rows, &slack);

  if (last == 0)
    return (Export){0, 0};

  return (Export){last, slack != 0 ? last + MAX (slack, MONTH / 2)
                                   : safeguard_financial_year_end (
                                         safeguard_day_number_get_financial_year (last))};
}

/* The start of the last run of @days with no long gap. @days must not be empty. */
static SafeguardDayNumber
find_begin (GArray *days, guint *gap)
{
  const SafeguardDayNumber *day = &g_array_index (days, SafeguardDayNumber, 0);
  guint i = days->len - 1, n = 1;

  safeguard_case_sort_days (days);
  while (n < days->len && day[i - n] + 365 > day[i])
    n++;
  *gap = WEEK + GAPS * 365 / n;
  while (i > 0 && day[i] - day[i - 1] <= MAX (*gap, MONTH))
    i--;

  return day[i];
}

static gboolean
is_kind (const SafeguardCaseRow *row, SafeguardCaseKind kind)
{
  return row->kind == kind
         || (kind == SAFEGUARD_CASE_CARE && row->kind == SAFEGUARD_CASE_CARE_EPISODE)
         || (kind == SAFEGUARD_CASE_ENQUIRY && row->kind == SAFEGUARD_CASE_MOVED_IN);
}

static SafeguardCaseCover
cover_list (const SafeguardCaseRows *rows,
            const SafeguardCaseFile *file,
            SafeguardCaseEvent event,
            const Export *export)
{
  g_autoptr (GArray) days = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber));
  gboolean by_ends = (file->fields & events[event].ends) != 0;
  SafeguardCaseCover cover = {{0, 0}, {0, 0}};
  SafeguardDayNumber last = 0, begin, april;
  guint gap = 0, grace;

  for (guint i = file->first_row; i < file->end_row; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (rows->rows, SafeguardCaseRow, i);
      SafeguardDayNumber day = by_ends ? row->to : row->from;

      last = MAX (last, row->from <= export->earliest ? row->from : 0);
      last = MAX (last, row->to <= export->earliest ? row->to : 0);
      if (is_kind (row, events[event].kind) && day != 0 && day <= export->earliest)
        g_array_append_val (days, day);
    }
  if (last == 0)
    return cover;
  begin = days->len > 0 ? find_begin (days, &gap) : last;
  grace = MIN (gap, MONTH);
  april = safeguard_financial_year_begin (safeguard_day_number_get_financial_year (begin));
  /* A few dates can be far apart, and do not show that the previous year is covered. */
  cover.likely.from = MAX (begin - MIN (gap, begin), MIN (april, begin - MIN (grace, begin)));
  cover.likely.to = last + MAX (gap, 3 * MONTH) >= export->earliest
                            || file->end_row - file->first_row < ROWS_OF_A_YEAR
                        ? export->latest
                        : last + gap;
  if (days->len >= ROWS_OF_A_YEAR)
    cover.sure = (SafeguardCaseYear){begin - MIN (grace, begin), last + grace};

  return cover;
}

static SafeguardCaseCover
cover_return (const SafeguardCaseRows *rows, const SafeguardCaseFile *file)
{
  const SafeguardCaseYear year = {safeguard_financial_year_begin ((gint)file->year),
                                  safeguard_financial_year_end ((gint)file->year)};

  if (file->says_year || file->end_row - file->first_row >= ROWS_OF_A_YEAR)
    return (SafeguardCaseCover){year, year};

  return (SafeguardCaseCover){{year.from, MAX (year.to, rows->year_end)}, {0, 0}};
}

/* --- the lists of Annex A */

/* Six weeks with this many different dates show how busy a list is. */
#define RECENT_DAYS 42
#define MIN_RECENT_DATES 8

static gboolean
is_annex_a (const SafeguardCaseFile *file)
{
  return safeguard_case_file_get_source (file)->reach == SAFEGUARD_CASE_REACH_MONTHS;
}

/* Sets the list's last date. It is older if it was busy, and then stops well before other files. */
static void
date_list (const SafeguardCaseRows *rows, SafeguardCaseFile *file, const Export *export)
{
  g_autoptr (GArray) days = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber));
  guint n_recent = 0;

  for (guint i = file->first_row; i < file->end_row; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (rows->rows, SafeguardCaseRow, i);

      if (row->from != 0 && row->from <= export->earliest)
        g_array_append_val (days, row->from);
      if (row->to != 0 && row->to <= export->earliest)
        g_array_append_val (days, row->to);
    }
  if (days->len == 0)
    return;
  safeguard_case_sort_days (days);

  const SafeguardDayNumber *day = &g_array_index (days, SafeguardDayNumber, 0);

  file->last_day = day[days->len - 1];
  for (guint i = days->len; i > 0 && day[i - 1] + RECENT_DAYS > file->last_day; i--)
    n_recent += i == days->len || day[i - 1] != day[i] ? 1 : 0;
  file->is_older = n_recent >= MIN_RECENT_DATES
                   && file->last_day + WEEK + GAPS * RECENT_DAYS / n_recent < export->earliest;
}

/* Two copies of a list may be from different dates, or for different teams. Only the first kind
 * shares children, unless they are further apart than the list reaches. */
static gboolean
is_replaced_by (const SafeguardCaseRows *rows,
                const SafeguardCaseFile *file,
                const SafeguardCaseFile *other)
{
  if (other->source != file->source || file->last_day == 0
      || file->last_day + 3 * WEEK > other->last_day)
    return FALSE;
  if (safeguard_case_add_months (file->last_day, safeguard_case_file_get_source (file)->months)
      < other->last_day)
    return TRUE;

  g_autofree guint8 *is_listed = g_new0 (guint8, rows->ids->len);

  for (guint i = file->first_row; i < file->end_row; i++)
    is_listed[g_array_index (rows->rows, SafeguardCaseRow, i).child] = TRUE;
  for (guint i = other->first_row; i < other->end_row; i++)
    if (is_listed[g_array_index (rows->rows, SafeguardCaseRow, i).child])
      return TRUE;

  return FALSE;
}

/* The date that the latest lists count back from. It is @as_at if their dates allow that. A list
 * of referrals cannot be from more than six months after its first referral. */
static SafeguardDayNumber
find_export_date (const SafeguardCaseRows *rows, const Export *export, SafeguardDayNumber as_at)
{
  SafeguardDayNumber date = as_at <= export->latest ? as_at : export->earliest;

  for (guint i = 0; i < rows->files->len; i++)
    {
      const SafeguardCaseFile *file = rows->files->pdata[i];
      SafeguardDayNumber first = date;

      if (file->source != SAFEGUARD_CASE_SOURCE_LIST_3 || file->is_older)
        continue;
      for (guint j = file->first_row; j < file->end_row; j++)
        first = MIN (first, g_array_index (rows->rows, SafeguardCaseRow, j).from);
      if (first != 0)
        date = MIN (
            date, safeguard_case_add_months (first, safeguard_case_file_get_source (file)->months));
    }

  return MAX (date, export->earliest);
}

/* The earliest date that shows how far back a list reaches. G_MAXUINT32 if it has none. */
static SafeguardDayNumber
find_first_date (const SafeguardCaseRows *rows,
                 const SafeguardCaseFile *file,
                 SafeguardCaseEvent event)
{
  SafeguardDayNumber first = G_MAXUINT32;

  for (guint i = file->first_row; i < file->end_row; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (rows->rows, SafeguardCaseRow, i);
      SafeguardDayNumber day = (file->fields & events[event].ends) != 0 ? row->to : row->from;

      /* An enquiry with no outcome may be in the list only because it is still open. */
      if (row->kind == SAFEGUARD_CASE_ENQUIRY && row->to == 0
          && (row->says & SAFEGUARD_CASE_NOT_REQUIRED) == 0)
        continue;
      if (is_kind (row, events[event].kind) && day != 0)
        first = MIN (first, day);
    }

  return first;
}

/* A list covers the months that Ofsted asks for. Councils often run the same report for longer, so
 * it covers more if many of its dates are earlier, or less if a busy list starts later. */
static SafeguardCaseCover
cover_annex_a (const SafeguardCaseRows *rows,
               const SafeguardCaseFile *file,
               SafeguardCaseEvent event,
               const Export *export,
               SafeguardDayNumber export_date)
{
  SafeguardCaseCover cover = cover_list (rows, file, event, export);
  SafeguardDayNumber date = file->is_older ? file->last_day : export_date;

  if (cover.likely.to == 0)
    return cover;

  SafeguardDayNumber from
      = safeguard_case_find_months_before (date + 1, safeguard_case_file_get_source (file)->months);
  SafeguardDayNumber first = find_first_date (rows, file, event);
  gboolean is_busy = cover.sure.to != 0;

  if (is_busy && (cover.sure.from + 2 * MONTH < from || cover.likely.from > from))
    from = cover.likely.from > from ? cover.likely.from : cover.sure.from;
  else if (first < from && (!is_busy || first + 2 * MONTH >= from))
    from = first;
  cover.likely = (SafeguardCaseYear){from, file->is_older ? date : export->latest};
  if (is_busy)
    cover.sure = (SafeguardCaseYear){from, MIN (MAX (cover.sure.to, date), cover.likely.to)};

  return cover;
}

static void
date_lists (SafeguardCaseRows *self, const Export *export)
{
  for (guint i = 0; i < self->files->len; i++)
    if (is_annex_a (self->files->pdata[i]))
      date_list (self, self->files->pdata[i], export);
  for (guint i = 0; i < self->files->len; i++)
    {
      SafeguardCaseFile *file = self->files->pdata[i];

      for (guint j = 0; !self->mixed && !file->is_older && j < self->files->len; j++)
        file->is_older = is_replaced_by (self, file, self->files->pdata[j]);
    }
}

/* The date from which the files have looked-after reviews, if any care started earlier, or 0. */
static SafeguardDayNumber
find_reviews_cut_off (const SafeguardCaseRows *self)
{
  if ((self->fields & BIT (CARE_REVIEW)) == 0)
    return 0;

  SafeguardDayNumber since = safeguard_case_rows_find_reviews (self);

  for (guint i = 0; since != G_MAXUINT32 && i < self->rows->len; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (self->rows, SafeguardCaseRow, i);

      if (is_kind (row, SAFEGUARD_CASE_CARE) && row->from < since)
        return since;
    }

  return 0;
}

void
safeguard_case_rows_find_coverage (SafeguardCaseRows *self, SafeguardDayNumber as_at)
{
  Export export = {0, 0};

  self->fields = 0;
  for (guint i = 0; i < self->files->len; i++)
    {
      SafeguardCaseFile *file = self->files->pdata[i];

      if (!safeguard_case_file_is_empty (file))
        self->fields |= file->fields;
      if (safeguard_case_file_get_source (file)->reach != SAFEGUARD_CASE_REACH_YEAR
          && export.earliest == 0)
        export = find_export (self);
      safeguard_case_rows_share_out_counts (self, file);
    }
  date_lists (self, &export);

  SafeguardDayNumber export_date = find_export_date (self, &export, as_at);

  for (guint i = 0; i < self->files->len; i++)
    for (guint event = 0; event < SAFEGUARD_CASE_EVENT_N; event++)
      {
        SafeguardCaseFile *file = self->files->pdata[i];

        if (!has_columns (file, event))
          continue;
        if (safeguard_case_file_get_source (file)->reach == SAFEGUARD_CASE_REACH_YEAR)
          file->covers[event] = cover_return (self, file);
        else if (file->source == SAFEGUARD_CASE_SOURCE_CONCERNS)
          file->covers[event] = (SafeguardCaseCover){self->concerns->dates, self->concerns->dates};
        else if (is_annex_a (file))
          file->covers[event] = cover_annex_a (self, file, event, &export, export_date);
        else
          file->covers[event] = cover_list (self, file, event, &export);
      }
  self->reviews_cut_off = find_reviews_cut_off (self);
  safeguard_case_rows_find_dropped (self);
}

/* --- all the files together */

static const SafeguardCaseYear *
get_dates (const SafeguardCaseRows *self, guint file, SafeguardCaseEvent event, gboolean surely)
{
  const SafeguardCaseCover *cover = &((SafeguardCaseFile *)self->files->pdata[file])->covers[event];

  return surely ? &cover->sure : &cover->likely;
}

/* The last date before or on @until that no file covers. */
static SafeguardDayNumber
find_gap (const SafeguardCaseRows *self,
          SafeguardCaseEvent event,
          gboolean surely,
          SafeguardDayNumber until)
{
  for (SafeguardDayNumber before = 0; until != before;)
    {
      before = until;
      for (guint i = 0; i < self->files->len && until != 0; i++)
        if (safeguard_case_year_has (get_dates (self, i, event, surely), until))
          until = MAX (get_dates (self, i, event, surely)->from, 1) - 1;
    }

  return until;
}

/* The last date in @period that a file covers, or 0. */
static SafeguardDayNumber
find_last_covered (const SafeguardCaseRows *self,
                   SafeguardCaseEvent event,
                   const SafeguardCaseYear *period)
{
  SafeguardDayNumber last = 0;

  for (guint i = 0; i < self->files->len; i++)
    {
      const SafeguardCaseYear *dates = get_dates (self, i, event, FALSE);

      if (dates->to >= period->from && dates->from <= period->to)
        last = MAX (last, MIN (dates->to, period->to));
    }

  return last;
}

static SafeguardCaseYear
find_needed (SafeguardCaseEvent event, const SafeguardCaseYear *period)
{
  return (SafeguardCaseYear){event >= SAFEGUARD_CASE_EVENT_OPEN_PLANS ? period->to : period->from,
                             period->to};
}

SafeguardCovered
safeguard_case_rows_cover (const SafeguardCaseRows *self,
                           SafeguardCaseEvent event,
                           const SafeguardCaseYear *period)
{
  SafeguardCaseYear needed = find_needed (event, period);

  if (find_gap (self, event, TRUE, needed.to) < needed.from)
    return SAFEGUARD_COVERED_SURELY;
  if (find_gap (self, event, FALSE, needed.to) < needed.from)
    return SAFEGUARD_COVERED_LIKELY;

  return find_last_covered (self, event, &needed) != 0 ? SAFEGUARD_COVERED_IN_PART
                                                       : SAFEGUARD_COVERED_NOT;
}

SafeguardDayNumber
safeguard_case_rows_covered_since (const SafeguardCaseRows *self,
                                   SafeguardCaseEvent event,
                                   SafeguardDayNumber until)
{
  SafeguardDayNumber gap = find_gap (self, event, FALSE, until);

  return gap < until ? gap + 1 : 0;
}

SafeguardDayNumber
safeguard_case_rows_find_enquiries_cut_off (const SafeguardCaseRows *self, SafeguardDayNumber until)
{
  SafeguardDayNumber since
      = safeguard_case_rows_covered_since (self, SAFEGUARD_CASE_EVENT_CONFERENCES, until);

  for (guint i = 0; i < self->files->len; i++)
    if (((SafeguardCaseFile *)self->files->pdata[i])->source == SAFEGUARD_CASE_SOURCE_LIST_5
        && get_dates (self, i, SAFEGUARD_CASE_EVENT_CONFERENCES, TRUE)->from == since)
      return since;

  return 0;
}

gboolean
safeguard_case_rows_lack_conferences (const SafeguardCaseRows *self,
                                      const SafeguardCaseYear *period)
{
  SafeguardDayNumber since = safeguard_case_rows_find_enquiries_cut_off (self, period->to);

  return since != 0 && period->from < safeguard_case_add_months (since, MONTHS_TO_A_CONFERENCE);
}

char *
safeguard_case_rows_explain_cover (const SafeguardCaseRows *self,
                                   SafeguardCaseEvent event,
                                   const SafeguardCaseYear *period)
{
  SafeguardCaseYear needed = find_needed (event, period);
  SafeguardDayNumber last = find_last_covered (self, event, &needed);

  if (safeguard_case_rows_cover (self, event, period) >= SAFEGUARD_COVERED_LIKELY)
    return NULL;
  if (last == 0)
    return g_strdup_printf ("the files do not cover %s for this period", events[event].name);

  SafeguardDayNumber first = safeguard_case_rows_covered_since (self, event, last);
  g_autofree char *from = safeguard_day_number_to_text (MAX (first, needed.from));
  g_autofree char *to = safeguard_day_number_to_text (last);

  return g_strdup_printf ("the files cover %s without a gap only from %s to %s", events[event].name,
                          from, to);
}
