/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-rows-private.h"

#include "safeguard-ledger-private.h"

/* Of which year each file tells. A child who was looked after or in need at the end of one return
 * has to be in the next: if it is not, nobody knows what became of it, and nobody is late. */

/* 0 where there is no day, or none that the calendar has. */
static guint
year_of (SafeguardDayNumber day)
{
  gint year = day != 0 ? safeguard_day_number_get_financial_year (day) : 0;

  return year > 0 && year <= SAFEGUARD_LEDGER_LAST_YEAR ? (guint)year : 0;
}

/* The last in which one in twenty of the days lies: a year that was mistyped does not count. */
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

void
safeguard_case_rows_end_file (SafeguardCaseRows *self, guint first, guint year)
{
  if (year == 0)
    year = find_year (self, first);

  safeguard_case_rows_check_overlaps (self, first);
  self->told_line = 0;
  for (guint i = first; i < self->rows->len; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (self->rows, SafeguardCaseRow, i);
      SafeguardCaseChild *child = &g_array_index (self->children, SafeguardCaseChild, row->child);

      /* A list of reviews may be of many years. */
      child->told = (guint16)MAX (child->told, is_review (row) ? year_of (row->from) : year);
      self->is_snapshot |= (row->says & SAFEGUARD_CASE_LATEST) != 0
                           && (row->kind == SAFEGUARD_CASE_CARE_REVIEW
                               || row->kind == SAFEGUARD_CASE_PLAN_REVIEW);
      self->is_snapshot |= row->kind == SAFEGUARD_CASE_VISIT;
      if (row->kind == SAFEGUARD_CASE_CARE_EPISODE)
        self->care_year = MAX (self->care_year, year);
      else if (row->kind == SAFEGUARD_CASE_REFERRAL && row->episode != 0)
        self->need_year = MAX (self->need_year, year);
    }
}

/* --- the day on which a list was drawn */

static int
compare_days (gconstpointer a, gconstpointer b)
{
  SafeguardDayNumber one = *(const SafeguardDayNumber *)a, two = *(const SafeguardDayNumber *)b;

  return one < two ? -1 : one > two;
}

/* What lies so long after all others, and is one of so many, was mistyped. */
#define DAYS_APART 150
#define ONE_IN 10

/* Whether few of the days, from the place @i on, lie long after many that stand close together. */
static gboolean
stands_apart (const GArray *days, guint i)
{
  SafeguardDayNumber before = g_array_index (days, SafeguardDayNumber, i - 1);
  guint n = 0;

  if (g_array_index (days, SafeguardDayNumber, i) - before < DAYS_APART)
    return FALSE;
  while (n < i && g_array_index (days, SafeguardDayNumber, i - 1 - n) + DAYS_APART > before)
    n++;

  return n >= (days->len - i) * ONE_IN;
}

SafeguardDayNumber
safeguard_case_rows_find_last_day (const SafeguardCaseRows *self)
{
  g_autoptr (GArray) days = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber));
  guint end;

  for (guint i = 0; i < self->rows->len; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (self->rows, SafeguardCaseRow, i);
      const SafeguardDayNumber found[] = {row->from, row->to};

      for (guint j = 0; j < G_N_ELEMENTS (found); j++)
        if (found[j] != 0 && (self->today == 0 || found[j] <= self->today))
          g_array_append_val (days, found[j]);
    }
  g_array_sort (days, compare_days);
  end = days->len;
  for (guint i = days->len; i > 1 && (days->len - i) * ONE_IN <= days->len; i--)
    if (stands_apart (days, i - 1))
      end = i - 1;

  return end > 0 ? g_array_index (days, SafeguardDayNumber, end - 1) : 0;
}
