/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-outlook-private.h"

static SafeguardOutlook *
outlook_new (SafeguardFundRuling *statement, gint year, const SafeguardProposalTerms *terms)
{
  SafeguardOutlook *self = g_new0 (SafeguardOutlook, 1);

  self->statement = statement;
  self->book = statement->book;
  self->funding = statement->book->funding;
  self->year = statement->year;
  self->day = statement->day;
  self->forecast.lines = g_array_new (FALSE, FALSE, sizeof (SafeguardForecastLine));
  self->cuts = g_array_new (FALSE, FALSE, sizeof (SafeguardFundCut));
  for (guint i = 0; i < SAFEGUARD_OUTLOOK_N_TOPICS; i++)
    self->findings[i] = g_ptr_array_new_with_free_func (g_object_unref);
  safeguard_outlook_make_forecast (self);
  safeguard_outlook_make_proposal (self, year, terms);
  safeguard_outlook_find_cuts (self);
  safeguard_outlook_compare_reserve (self);

  return self;
}

/* The first future year that has a proposal. Otherwise this year, if its budget was set late. */
static gint
find_proposal_year (const SafeguardFundRuling *statement)
{
  for (gint year = statement->year + 1; year <= SAFEGUARD_LEDGER_LAST_YEAR; year++)
    if (safeguard_book_find_proposal (statement->book, year) != NULL)
      return year;

  const SafeguardFundAct *late = safeguard_book_find_proposal (statement->book, statement->year);

  return late != NULL && late->type == SAFEGUARD_FUND_BUDGET_PROPOSED
                 && late->moment.day >= safeguard_financial_year_begin (statement->year)
             ? statement->year
             : statement->year + 1;
}

SafeguardOutlook *
safeguard_outlook_new (SafeguardFundRuling *statement, const SafeguardProposalTerms *terms)
{
  return outlook_new (statement,
                      terms != NULL ? statement->year + 1 : find_proposal_year (statement), terms);
}

SafeguardOutlook *
safeguard_outlook_new_for_year (SafeguardFundRuling *statement, gint year)
{
  return outlook_new (statement, year, NULL);
}

void
safeguard_outlook_free (SafeguardOutlook *self)
{
  for (guint i = 0; i < SAFEGUARD_OUTLOOK_N_TOPICS; i++)
    g_ptr_array_unref (self->findings[i]);
  g_array_unref (self->cuts);
  g_array_unref (self->forecast.lines);
  g_free (self->proposal.before);
  g_free (self->proposal.after);
  g_free (self);
}

void
safeguard_outlook_add_findings (const SafeguardOutlook *self, GPtrArray *out)
{
  for (guint i = 0; i < SAFEGUARD_OUTLOOK_N_TOPICS; i++)
    for (guint j = 0; j < self->findings[i]->len; j++)
      g_ptr_array_add (out, g_object_ref (self->findings[i]->pdata[j]));
}
