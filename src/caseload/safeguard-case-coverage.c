/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-sources-private.h"

#include "safeguard-ledger-private.h"

/* The dates for which each file has every event of a kind. A file also has older dates, from
 * records that stayed open, but it omits the records that ended then. So a list of records that can
 * stay open reaches back only as far as its end dates do. */

#define BIT(field) SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_##field)
#define ANY_CARE (BIT (CARE) | BIT (CARE_EPISODE))

#define WEEK 7
#define MONTH 31
/* A gap is long if it is more than this many of the list's usual gaps, plus a week of holidays. */
#define GAPS 8
/* A file with fewer rows could be from any year. */
#define ROWS_OF_A_YEAR 10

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

void
safeguard_case_rows_find_coverage (SafeguardCaseRows *self, SafeguardDayNumber as_at)
{
  Export export = {0, 0};

  for (guint i = 0; i < self->files->len; i++)
    {
      SafeguardCaseFile *file = self->files->pdata[i];
      gboolean is_yearly
          = safeguard_case_file_get_source (file)->reach == SAFEGUARD_CASE_REACH_YEAR;

      if (!is_yearly && export.earliest == 0)
        export = find_export (self);
      for (guint event = 0; event < SAFEGUARD_CASE_EVENT_N; event++)
        if (has_columns (file, event))
          file->covers[event]
              = is_yearly ? cover_return (self, file) : cover_list (self, file, event, &export);
    }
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
