/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The section of a fund's statement that has next year's budget and promises. */
#include "safeguard-documents-internal.h"

static const char *
format_amount (SafeguardComposer *self, gint64 pence)
{
  return safeguard_composer_take (self, safeguard_pence_to_text (pence));
}

static const char *
format_year (SafeguardComposer *self, gint year)
{
  return safeguard_composer_take (self, safeguard_financial_year_to_text (year));
}

const char *
safeguard_composer_describe_gap (SafeguardComposer *self, const SafeguardNextBudget *next)
{
  if (!next->has_budget || !next->has_promises)
    return NULL;

  const char *id = next->gap > 0 ? "next-gap" : next->gap < 0 ? "next-surplus" : "next-balanced";

  return safeguard_composer_fill (self, id, "year", format_year (self, next->year), "budget",
                                  format_amount (self, next->budget), "promised",
                                  format_amount (self, next->promised), "amount",
                                  format_amount (self, ABS (next->gap)));
}

/* Adds the headings under @group that have a budget, each subtotal after its own headings. */
static void
put_budgets (SafeguardComposer *self,
             SafeguardListing *table,
             const SafeguardBook *book,
             int group,
             gint year)
{
  for (guint i = 0; i < book->funding->headings->len; i++)
    {
      const SafeguardHeading *heading = safeguard_funding_get_heading (book->funding, i);
      const char *name = heading->name;
      gint64 pence;

      if (heading->under != group || heading->kind != SAFEGUARD_ACCOUNT_EXPENDITURE)
        continue;
      if (heading->is_group)
        put_budgets (self, table, book, (int)i, year);
      if (!safeguard_statement_has_own_budget (book, i, year))
        continue;
      if (heading->is_group)
        name = safeguard_composer_fill (self, "subtotal", "heading", name);
      safeguard_statement_get_budget (book, i, year, &pence);
      safeguard_listing_put_text (table, safeguard_composer_capitalise (self, name));
      safeguard_listing_put_pence (table, TRUE, pence);
    }
}

static void
take_with_total (SafeguardComposer *self, SafeguardListing *table, gint64 total)
{
  safeguard_listing_put_text (table, safeguard_composer_text (self, "total"));
  safeguard_listing_put_pence (table, TRUE, total);
  safeguard_paper_take_table_with_total (self->paper, table);
}

static void
add_budgets (SafeguardComposer *self, const SafeguardBook *book, const SafeguardNextBudget *next)
{
  static const SafeguardListingColumn columns[] = {
      {"heading", "heading", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"budget", "budget", SAFEGUARD_COLUMN_PENCE, FALSE},
      {0},
  };
  SafeguardListing *table = safeguard_composer_new_table (self, "next-budget-table", columns);

  put_budgets (self, table, book, SAFEGUARD_NO_HEADING, next->year);
  take_with_total (self, table, next->budget);
}

/* A partner that contributes this year, but has promised nothing for the next, is named too. */
static void
add_promises (SafeguardComposer *self, const SafeguardBook *book, const SafeguardNextBudget *next)
{
  static const SafeguardListingColumn columns[] = {
      {"partner", "partner", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"promised", "promised", SAFEGUARD_COLUMN_PENCE, FALSE},
      {0},
  };
  SafeguardListing *table = safeguard_composer_new_table (self, "next-promises-table", columns);
  g_autofree SafeguardContribution *now = safeguard_contributions_new (book, next->year - 1);
  g_autofree SafeguardContribution *all = safeguard_contributions_new (book, next->year);
  gboolean has_blank = FALSE, has_cut = FALSE;

  for (guint i = 0; i < book->funding->contributors->len; i++)
    {
      const char *name = safeguard_funding_get_contributor (book->funding, i)->name;
      gint64 pence;
      gboolean has_promised = safeguard_next_budget_get_promise (book, all, i, next->year, &pence);

      if (!has_promised && now[i].amount == 0)
        continue;
      safeguard_listing_put_text (table, safeguard_composer_capitalise (self, name));
      safeguard_listing_put_pence (table, has_promised, pence);
      has_blank |= !has_promised;
      has_cut |= pence < all[i].promised;
    }
  take_with_total (self, table, next->promised);
  if (has_blank)
    safeguard_paper_add_note (self->paper, safeguard_composer_text (self, "next-promises-awaited"));
  if (has_cut)
    safeguard_paper_add_note (self->paper, safeguard_composer_text (self, "next-promises-cut"));
}

void
safeguard_composer_add_next_budget (SafeguardComposer *self,
                                    const SafeguardOutlook *outlook,
                                    const SafeguardNextBudget *next)
{
  const char *gap = safeguard_composer_describe_gap (self, next);

  if (!next->has_budget && !next->has_promises)
    return;
  safeguard_paper_add_heading (
      self->paper, 1,
      safeguard_composer_fill (self, "next-budget", "year", format_year (self, next->year)));
  if (gap != NULL)
    {
      safeguard_paper_add_paragraph (self->paper, gap);
      safeguard_composer_add_paragraph (self, "next-gap-method");
    }
  if (next->other_income > 0)
    safeguard_paper_add_paragraph (
        self->paper, safeguard_composer_fill (self, "next-other-income", "amount",
                                              format_amount (self, next->other_income)));
  if (next->has_budget)
    add_budgets (self, outlook->book, next);
  else
    safeguard_composer_add_paragraph (self, "next-budget-prompt");
  if (next->has_promises)
    add_promises (self, outlook->book, next);
  else
    safeguard_composer_add_paragraph (self, "next-promises-prompt");
}
