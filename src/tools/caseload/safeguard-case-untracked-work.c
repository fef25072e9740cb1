/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gathers a child's rows, and ends the open work that the files no longer follow. */
#include "safeguard-case-count-private.h"

#include "safeguard-case-gaps-private.h"
#include "safeguard-case-gather-private.h"
#include "safeguard-case-overlaps-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-list-private.h"

/* A child's history ends with their death, their 18th birthday or the last return that includes
 * them. Work that was open at the end of a year should be in the next year's files. If it is not,
 * its outcome is not known, and it is not overdue. */

/* Whether the last return of a kind leaves out a child whom an earlier one has. */
static gboolean
is_lost (guint told, guint of_returns, SafeguardDayNumber until)
{
  return told != 0 && told < of_returns && safeguard_financial_year_end ((gint)told) < until;
}

static gboolean
has_open (const GArray *rows, gboolean care)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardCaseRow, row, rows)
    if (row->to == 0
        && (row->kind == SAFEGUARD_CASE_CARE
            || (!care
                && (row->kind == SAFEGUARD_CASE_REFERRAL || row->kind == SAFEGUARD_CASE_PLAN))))
      return TRUE;

  return FALSE;
}

/* Returns 0 if the row is not from a census. */
static guint
year_of (const SafeguardCaseRows *self, const SafeguardCaseRow *row)
{
  return row->episode != 0 ? self->return_years[row->episode >> SAFEGUARD_CASE_RETURN_SHIFT] : 0;
}

/* Whether the record is also in a list or a later return, or any file has its end. */
static gboolean
is_followed_up (const SafeguardCaseRows *self, const GArray *rows, const SafeguardCaseRow *row)
{
  SAFEGUARD_FOREACH_CASE_ROW (other, rows, row->kind)
  if (other->from == row->from
      && (other->episode == 0 || other->to != 0 || year_of (self, other) > year_of (self, row)))
    return TRUE;

  return FALSE;
}

/* Takes the rows before merging. Returns TRUE if an open record is only in an earlier return. */
static gboolean
end_lost (const SafeguardCaseRows *self, GArray *rows, SafeguardDayNumber until)
{
  gboolean found = FALSE;

  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardCaseRow *row = &g_array_index (rows, SafeguardCaseRow, i);
      guint year = year_of (self, row);

      if (row->to != 0
          || (row->says & (SAFEGUARD_CASE_NO_FURTHER_ACTION | SAFEGUARD_CASE_NOT_REQUIRED)) != 0
          || !is_lost (year, self->kind_years[row->kind], until)
          || is_followed_up (self, rows, row))
        continue;
      if (row->kind == SAFEGUARD_CASE_REFERRAL || row->kind == SAFEGUARD_CASE_PLAN)
        row->to = MAX (safeguard_financial_year_end ((gint)year), row->from);
      else
        row->says |= SAFEGUARD_CASE_LOST;
      found = TRUE;
    }

  return found;
}

SafeguardCaseLost
safeguard_case_rows_gather (const SafeguardCaseRows *self,
                            guint32 child,
                            GArray *rows,
                            SafeguardDayNumber until)
{
  const SafeguardCaseChild *known = &g_array_index (self->children, SafeguardCaseChild, child);
  gboolean may_be_adult = known->birth != 0 && known->birth + 18 * 365 <= until;
  SafeguardDayNumber adult = may_be_adult ? safeguard_case_add_months (known->birth, 216) : 0;
  gboolean in_need = is_lost (known->told, self->need_year, until);
  gboolean lost = !in_need && end_lost (self, rows, until);

  safeguard_case_gather (rows, until);
  if (known->death != 0 && known->death <= until)
    safeguard_case_end (rows, known->death, FALSE);
  if (adult != 0 && adult <= until)
    safeguard_case_end (rows, adult, FALSE);

  gboolean is_gone
      = (in_need || is_lost (known->told, self->care_year, until)) && has_open (rows, !in_need)
        && safeguard_case_end (rows, safeguard_financial_year_end (known->told), !in_need);

  lost |= safeguard_case_rows_end_dropped (self, rows, until);
  safeguard_case_rows_mark_gaps (self, rows, until);
  if (is_gone)
    return SAFEGUARD_CASE_LOST_WHOLLY;

  return lost ? SAFEGUARD_CASE_LOST_PARTLY : SAFEGUARD_CASE_LOST_NOTHING;
}
