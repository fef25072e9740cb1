/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds a year's spending budget, in a budget sheet or a stored fund. */
#include "safeguard-year-area-records-private.h"

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-fund-ruling-private.h"

static int
compare_purposes (gconstpointer a, gconstpointer b)
{
  return g_ascii_strcasecmp (((const SafeguardYearBudget *)a)->purpose,
                             ((const SafeguardYearBudget *)b)->purpose);
}

GArray *
safeguard_year_list_sheet_budgets (const SafeguardYearRecords *records, guint year)
{
  GArray *budgets = g_array_new (FALSE, FALSE, sizeof (SafeguardYearBudget));

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearBudget, one, records->budgets)
    if ((one->year != 0 ? one->year : records->year) == year)
      g_array_append_vals (budgets, one, 1);
  g_array_sort (budgets, compare_purposes);
  for (guint i = 0; i < budgets->len; i++)
    {
      const SafeguardYearBudget *one = &g_array_index (budgets, SafeguardYearBudget, i);

      if (one->pence < 0 || (i > 0 && compare_purposes (one - 1, one) == 0))
        g_array_set_size (budgets, 0);
    }

  return budgets;
}

/* A sub-total's own budget includes those of the headings under it. */
static gboolean
has_outermost_budget (const SafeguardBook *book, guint heading, gint year)
{
  for (int above = safeguard_funding_get_heading (book->funding, heading)->under;
       above != SAFEGUARD_NO_HEADING;
       above = safeguard_funding_get_heading (book->funding, (guint)above)->under)
    if (safeguard_statement_has_own_budget (book, (guint)above, year))
      return FALSE;

  return safeguard_statement_has_own_budget (book, heading, year);
}

static void
add_stored_budgets (const SafeguardBook *book, guint year, GArray *budgets)
{
  for (guint i = 0; i < book->funding->headings->len; i++)
    {
      const SafeguardHeading *heading = safeguard_funding_get_heading (book->funding, i);
      SafeguardYearBudget budget = {heading->name, year};

      if (heading->kind == SAFEGUARD_ACCOUNT_EXPENDITURE
          && has_outermost_budget (book, i, (gint)year)
          && safeguard_statement_get_budget (book, i, (gint)year, &budget.pence))
        g_array_append_val (budgets, budget);
    }
}

GArray *
safeguard_year_list_budgets (const SafeguardYearRecords *records, guint year)
{
  GArray *budgets = safeguard_year_list_sheet_budgets (records, year);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, records->counted)
    {
      const SafeguardFundRuling *fund
          = stored->result != NULL ? safeguard_result_get_fund (stored->result) : NULL;

      if (fund != NULL && budgets->len == 0)
        add_stored_budgets (fund->book, year, budgets);
    }

  return budgets;
}
