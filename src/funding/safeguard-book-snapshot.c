/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-grants-private.h"
#include "safeguard-plans-private.h"

/* A statement needs the totals of the entries, and not the entries. */

static void
replace (GArray **array, const GArray *with)
{
  g_array_unref (*array);
  *array = g_array_copy ((GArray *)with);
}

static void
copy_commitments (SafeguardBook *copy, const SafeguardBook *self)
{
  for (guint i = 0; i < self->commitments_made->len; i++)
    {
      SafeguardCommitment *commitment
          = g_memdup2 (g_ptr_array_index (self->commitments_made, i), sizeof (SafeguardCommitment));

      commitment->id = g_strdup (commitment->id);
      g_ptr_array_add (copy->commitments_made, commitment);
    }
}

static void
copy_cases (SafeguardBook *copy, const SafeguardBook *self)
{
  for (guint i = 0; i < self->cases->len; i++)
    {
      SafeguardSpendingCase *one
          = g_memdup2 (self->cases->pdata[i], sizeof (SafeguardSpendingCase));

      one->id = g_strdup (one->id);
      one->check = NULL;
      g_ptr_array_add (copy->cases, one);
    }
}

static void
copy_exceptions (SafeguardBook *copy, const SafeguardBook *self)
{
  for (guint i = 0; i < self->exceptions->len; i++)
    {
      const SafeguardBookException *exception = g_ptr_array_index (self->exceptions, i);

      safeguard_book_except (copy, exception->year, g_object_ref (exception->finding));
    }
}

/* Accounts that were opened later have other numbers than in a new book. */
static void
copy_accounts (SafeguardBook *copy, const SafeguardBook *self)
{
  for (guint i = 0; i < self->funding->headings->len; i++)
    {
      copy->heading_accounts[i] = self->heading_accounts[i];
      copy->committed[i] = self->committed[i];
    }
  for (guint i = 0; i < self->funding->contributors->len; i++)
    {
      copy->promised[i] = self->promised[i];
      copy->given_in_kind[i] = self->given_in_kind[i];
    }
  for (guint i = 0; i < self->funding->reserves->len; i++)
    copy->reserve_accounts[i] = self->reserve_accounts[i];
}

SafeguardBook *
safeguard_book_snapshot (const SafeguardBook *self)
{
  SafeguardBook *copy = safeguard_book_new (self->funding);

  safeguard_ledger_free (copy->ledger);
  copy->ledger = safeguard_ledger_snapshot (self->ledger);
  copy_accounts (copy, self);
  replace (&copy->accounts, self->accounts);
  replace (&copy->receipts, self->receipts);
  replace (&copy->drawn, self->drawn);
  replace (&copy->budgets, self->budgets);
  replace (&copy->carried, self->carried);
  replace (&copy->zeros, self->zeros);
  replace (&copy->indices, self->indices);
  replace (&copy->uplifts, self->uplifts);
  replace (&copy->undertakings, self->undertakings);
  replace (&copy->talks, self->talks);
  replace (&copy->tallies, self->tallies);
  copy_commitments (copy, self);
  for (guint i = 0; i < self->other_receipts->len; i++)
    g_ptr_array_add (copy->other_receipts, safeguard_fund_act_ref (self->other_receipts->pdata[i]));
  copy_cases (copy, self);
  safeguard_grants_copy (copy, self);
  copy_exceptions (copy, self);
  safeguard_plans_copy (copy->plans, self->plans);
  copy->renewed = self->renewed;
  copy->latest = self->latest;

  return copy;
}
