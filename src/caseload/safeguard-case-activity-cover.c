/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-activity-private.h"

#include "safeguard-ledger-private.h"

/* Of which days a file has all that happened. A return has its year. Every file has older days too,
 * of the cases that went on, and these are not all that happened then: so a list of what lasts
 * reaches as far back as its endings do. */

#define BIT(field) SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_##field)

#define WEEK 7
#define MONTH 31
/* Between two days of a list, and between its first and that from which it was drawn, lie no more
 * of its usual gaps, and a week of holidays. */
#define GAPS 8
/* Fewer rows may be of any year. */
#define ROWS_OF_A_YEAR 10

static const struct
{
  guint64 needs[2]; /* one field of each */
  guint64 ends;     /* with any of these, it is the endings that show how far back a list goes */
  SafeguardCaseKind kind;
} places[SAFEGUARD_ACTIVITY_N] = {
    {{BIT (REFERRAL), BIT (REFERRAL)}, BIT (CLOSURE), SAFEGUARD_CASE_REFERRAL},
    {{BIT (ASSESSMENT_COMPLETED), BIT (ASSESSMENT) | BIT (REFERRAL)},
     BIT (ASSESSMENT_COMPLETED),
     SAFEGUARD_CASE_ASSESSMENT},
    {{BIT (ENQUIRY), BIT (ENQUIRY)}, 0, SAFEGUARD_CASE_ENQUIRY},
    {{BIT (CONFERENCE), BIT (CONFERENCE)}, 0, SAFEGUARD_CASE_ENQUIRY},
    [SAFEGUARD_ACTIVITY_PLANS_BEGUN] = {{BIT (PLAN), BIT (PLAN)}, BIT (PLAN), SAFEGUARD_CASE_PLAN},
    {{BIT (PLAN), BIT (PLAN_ENDED)}, BIT (PLAN), SAFEGUARD_CASE_PLAN},
    {{BIT (PLAN), BIT (PLAN)}, BIT (PLAN), SAFEGUARD_CASE_PLAN},
    {{BIT (REFERRAL) | BIT (CASE), BIT (CLOSURE)}, BIT (CLOSURE), SAFEGUARD_CASE_REFERRAL},
    {{BIT (CARE) | BIT (CARE_EPISODE), BIT (CARE) | BIT (CARE_EPISODE)},
     BIT (CARE) | BIT (CARE_EPISODE),
     SAFEGUARD_CASE_CARE},
};

/* When the lists were drawn. */
typedef struct
{
  gboolean is_found;
  SafeguardDayNumber last_day, latest;
} Drawn;

static void
find_drawn (const SafeguardCaseRows *rows, Drawn *drawn)
{
  guint slack;

  drawn->is_found = TRUE;
  drawn->last_day = safeguard_case_rows_find_last_day (rows, &slack);
  if (drawn->last_day == 0)
    return;
  drawn->latest = slack != 0 ? drawn->last_day + MAX (slack, MONTH / 2)
                             : safeguard_financial_year_end (
                                 safeguard_day_number_get_financial_year (drawn->last_day));
}

static int
compare_days (gconstpointer a, gconstpointer b)
{
  SafeguardDayNumber one = *(const SafeguardDayNumber *)a, two = *(const SafeguardDayNumber *)b;

  return one < two ? -1 : one > two;
}

/* The first of the days that follow one another without a long gap, of which there are some. */
static SafeguardDayNumber
find_begin (GArray *days, guint *gap)
{
  const SafeguardDayNumber *day = &g_array_index (days, SafeguardDayNumber, 0);
  guint i = days->len - 1, n = 1;

  g_array_sort (days, compare_days);
  while (n < days->len && day[i - n] + 365 > day[i])
    n++;
  *gap = WEEK + GAPS * 365 / n;
  while (i > 0 && day[i] - day[i - 1] <= MAX (*gap, MONTH))
    i--;

  return day[i];
}

static gboolean
is_of (const SafeguardCaseRow *row, SafeguardCaseKind kind)
{
  return row->kind == kind
         || (kind == SAFEGUARD_CASE_CARE && row->kind == SAFEGUARD_CASE_CARE_EPISODE)
         || (kind == SAFEGUARD_CASE_ENQUIRY && row->kind == SAFEGUARD_CASE_MOVED_IN);
}

static SafeguardCaseCover
cover_list (const SafeguardCaseRows *rows,
            const SafeguardCaseFile *file,
            SafeguardActivityKind kind,
            const Drawn *drawn)
{
  g_autoptr (GArray) days = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber));
  gboolean by_ends = (file->fields & places[kind].ends) != 0;
  SafeguardCaseCover cover = {{0, 0}, {0, 0}};
  SafeguardDayNumber last = 0, begin, april;
  guint gap = 0, grace;

  for (guint i = file->first_row; i < file->end_row; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (rows->rows, SafeguardCaseRow, i);
      SafeguardDayNumber day = by_ends ? row->to : row->from;

      last = MAX (last, row->from <= drawn->last_day ? row->from : 0);
      last = MAX (last, row->to <= drawn->last_day ? row->to : 0);
      if (is_of (row, places[kind].kind) && day != 0 && day <= drawn->last_day)
        g_array_append_val (days, day);
    }
  if (last == 0)
    return cover;
  begin = days->len > 0 ? find_begin (days, &gap) : last;
  grace = MIN (gap, MONTH);
  april = safeguard_financial_year_begin (safeguard_day_number_get_financial_year (begin));
  /* Few days may lie far apart, and do not show that the year before them is there. */
  cover.likely.from = MAX (begin - MIN (gap, begin), MIN (april, begin - MIN (grace, begin)));
  cover.likely.to = last + MAX (gap, 3 * MONTH) >= drawn->last_day
                            || file->end_row - file->first_row < ROWS_OF_A_YEAR
                        ? drawn->latest
                        : last + gap;
  if (days->len >= ROWS_OF_A_YEAR)
    cover.sure = (SafeguardCaseYear){begin - MIN (grace, begin), last + grace};

  return cover;
}

static SafeguardCaseCover
cover_return (const SafeguardCaseload *self, const SafeguardCaseFile *file)
{
  const SafeguardCaseYear year = {safeguard_financial_year_begin ((gint)file->year),
                                  safeguard_financial_year_end ((gint)file->year)};

  if (file->says_year || file->end_row - file->first_row >= ROWS_OF_A_YEAR)
    return (SafeguardCaseCover){year, year};

  return (SafeguardCaseCover){{year.from, MAX (year.to, self->rows->year_end)}, {0, 0}};
}

GArray *
safeguard_caseload_find_covers (const SafeguardCaseload *self)
{
  GArray *covers = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseCover));
  Drawn drawn = {FALSE, 0, 0};

  for (guint i = 0; i < self->rows->files->len * SAFEGUARD_ACTIVITY_N; i++)
    {
      const SafeguardCaseFile *file = self->rows->files->pdata[i / SAFEGUARD_ACTIVITY_N];
      SafeguardActivityKind kind = i % SAFEGUARD_ACTIVITY_N;
      SafeguardCaseCover cover = {{0, 0}, {0, 0}};
      gboolean tells = file->year != 0 && (file->fields & places[kind].needs[0]) != 0
                       && (file->fields & places[kind].needs[1]) != 0;

      if (tells && !file->is_return && !drawn.is_found)
        find_drawn (self->rows, &drawn);
      if (tells)
        cover = file->is_return ? cover_return (self, file)
                                : cover_list (self->rows, file, kind, &drawn);
      g_array_append_val (covers, cover);
    }

  return covers;
}

/* Whether the files, one after the other, leave out no day from @day up to @to. */
static gboolean
reach (const GArray *covers,
       SafeguardActivityKind kind,
       gboolean surely,
       SafeguardDayNumber day,
       SafeguardDayNumber to)
{
  for (SafeguardDayNumber before = 0; day != before && day <= to;)
    {
      before = day;
      for (guint i = kind; i < covers->len; i += SAFEGUARD_ACTIVITY_N)
        {
          const SafeguardCaseCover *cover = &g_array_index (covers, SafeguardCaseCover, i);
          const SafeguardCaseYear *days = surely ? &cover->sure : &cover->likely;

          if (safeguard_case_year_has (days, day))
            day = days->to + 1;
        }
    }

  return day > to;
}

SafeguardCovered
safeguard_case_covers_tell (const GArray *covers,
                            SafeguardActivityKind kind,
                            const SafeguardCaseYear *period)
{
  SafeguardDayNumber from = kind >= SAFEGUARD_ACTIVITY_PLANS_OPEN ? period->to : period->from;

  if (reach (covers, kind, TRUE, from, period->to))
    return SAFEGUARD_COVERED_SURELY;
  if (reach (covers, kind, FALSE, from, period->to))
    return SAFEGUARD_COVERED_LIKELY;
  for (guint i = kind; i < covers->len; i += SAFEGUARD_ACTIVITY_N)
    {
      const SafeguardCaseYear *days = &g_array_index (covers, SafeguardCaseCover, i).likely;

      if (days->to >= from && days->from <= period->to)
        return SAFEGUARD_COVERED_IN_PART;
    }

  return SAFEGUARD_COVERED_NOT;
}
