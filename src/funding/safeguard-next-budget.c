/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-next-budget-private.h"

gboolean
safeguard_funding_heading_has_contributions (const SafeguardFunding *funding, guint heading)
{
  for (guint i = 0; i < funding->contributors->len; i++)
    if (safeguard_funding_get_contributor (funding, i)->heading == (int)heading)
      return TRUE;

  return safeguard_funding_takes_contributions (funding, (int)heading, SAFEGUARD_NO_CONTRIBUTOR);
}

gboolean
safeguard_next_budget_get_promise (const SafeguardBook *book,
                                   const SafeguardContribution *all,
                                   guint contributor,
                                   gint year,
                                   gint64 *pence)
{
  gboolean has_promised
      = all[contributor].promised > 0 || safeguard_book_has_promise (book, (int)contributor, year);

  *pence = MIN (all[contributor].amount, all[contributor].promised);

  return has_promised;
}

static void
add_heading (SafeguardNextBudget *self, const SafeguardBook *book, guint position)
{
  const SafeguardHeading *heading = safeguard_funding_get_heading (book->funding, position);
  gint64 pence;

  if (!safeguard_statement_get_budget (book, position, self->year, &pence))
    return;
  /* The budget of a subtotal includes those of its headings. */
  if (heading->kind == SAFEGUARD_ACCOUNT_EXPENDITURE && heading->under == SAFEGUARD_NO_HEADING)
    {
      self->has_budget = TRUE;
      self->budget = safeguard_pence_add (self->budget, pence);
    }
  if (heading->kind != SAFEGUARD_ACCOUNT_INCOME || heading->is_group)
    return;
  if (!safeguard_funding_heading_has_contributions (book->funding, position))
    self->other_income = safeguard_pence_add (self->other_income, pence);
}

SafeguardNextBudget
safeguard_next_budget_get (const SafeguardOutlook *outlook)
{
  SafeguardNextBudget self = {.year = outlook->year + 1};
  g_autofree SafeguardContribution *all = safeguard_contributions_new (outlook->book, self.year);

  for (guint i = 0; i < outlook->funding->headings->len; i++)
    add_heading (&self, outlook->book, i);
  for (guint i = 0; i < outlook->funding->contributors->len; i++)
    {
      gint64 pence;

      self.has_promises
          |= safeguard_next_budget_get_promise (outlook->book, all, i, self.year, &pence);
      self.promised = safeguard_pence_add (self.promised, pence);
    }
  self.gap = safeguard_pence_add (self.budget, -self.promised);

  return self;
}
