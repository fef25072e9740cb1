/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warnings about contributions that were paid and then reversed or reduced. The account treats them
 * as unpaid, but a partnership that hands money back may not want it again. */
#include "safeguard-queries-private.h"

#include "safeguard-plans-private.h"

typedef SafeguardAccountChange Change;

/* What has been taken back from one year of an account, and not since paid or forgiven. */
typedef struct
{
  gint64 pence;
  const SafeguardFundAct *latest;
} Returned;

/* On one date, a cancellation comes before the payment that replaces it. */
static int
compare_changes (gconstpointer a, gconstpointer b)
{
  const Change *one = a, *other = b;

  if (one->act->moment.day != other->act->moment.day)
    return one->act->moment.day < other->act->moment.day ? -1 : 1;

  return (one->pence > other->pence) - (one->pence < other->pence);
}

static gboolean
is_return (const Change *change)
{
  return change->side == SAFEGUARD_ACCOUNT_PAID && change->pence < 0;
}

/* One for each year of each account. (transfer full) */
static Returned *
list_returned (const SafeguardBook *source)
{
  const SafeguardPromise *rows = (const SafeguardPromise *)source->accounts->data;
  Returned *all = g_new0 (Returned, source->accounts->len);
  g_autoptr (GArray) changes = g_array_copy (source->changes);

  g_array_sort (changes, compare_changes);
  SAFEGUARD_ARRAY_FOREACH (const Change, change, changes)
    {
      Returned *one
          = &all[safeguard_accounts_find (source->accounts, change->contributor, change->year)
                 - rows];

      if (is_return (change))
        *one = (Returned){one->pence - change->pence, change->act};
      else if (change->side != SAFEGUARD_ACCOUNT_PROMISED && change->pence > 0)
        one->pence = MAX (one->pence - change->pence, 0);
    }

  return all;
}

/* The unpaid promise that lost the money of @payer, or NULL. */
static SafeguardPromise *
find_debt (const SafeguardBook *book, const SafeguardPromise *payer)
{
  int debtor = payer->pays_for >= 0 && payer->pledged == 0 ? payer->pays_for : payer->contributor;
  SafeguardPromise *same = safeguard_accounts_find (book->accounts, debtor, payer->year);

  for (gint year = payer->year - 1; (payer->paid < 0 || same == NULL || same->pledged == 0)
                                    && year >= SAFEGUARD_LEDGER_FIRST_YEAR;
       year--)
    {
      SafeguardPromise *earlier = safeguard_accounts_find (book->accounts, debtor, year);

      if (earlier != NULL && earlier->unpaid > 0)
        return earlier;
    }

  return same != NULL && same->unpaid > 0 ? same : NULL;
}

static SafeguardFundQuery *
add_query (SafeguardFundRuling *self,
           const char *code,
           const SafeguardPromise *row,
           Returned returned)
{
  g_autofree char *who = safeguard_summary_make_sentence (
      safeguard_funding_get_contributor (self->funding, (guint)row->contributor)->name);
  g_autofree char *year = safeguard_financial_year_to_text (row->year);
  g_autofree char *pence = safeguard_pence_to_text (returned.pence);
  g_autofree char *when = safeguard_day_number_to_text (returned.latest->moment.day);

  return safeguard_fund_ruling_add_query (self, row->contributor,
                                          safeguard_finding_new (code, NULL, NULL, "who", who,
                                                                 "year", year, "pence", pence,
                                                                 "when", when, (char *)NULL));
}

static gint64
sum_paid (const GArray *accounts, int contributor)
{
  gint64 pence = 0;

  for (guint i = 0; i < accounts->len; i++)
    if (g_array_index (accounts, SafeguardPromise, i).contributor == contributor)
      pence += g_array_index (accounts, SafeguardPromise, i).paid;

  return pence;
}

static void
query_return (SafeguardFundRuling *self, const SafeguardPromise *payer, Returned returned)
{
  gint64 paid = sum_paid (self->book->accounts, payer->contributor);
  SafeguardPromise *debt = find_debt (self->book, payer);

  if (paid < 0 && payer->paid < 0)
    add_query (self, "reversed-more-than-paid", payer, (Returned){-paid, returned.latest});
  if (paid < 0 || debt == NULL)
    return;

  const SafeguardFundAct *request = safeguard_plans_find (
      self->book->plans, SAFEGUARD_FUND_CONTRIBUTION_REQUESTED, debt->contributor, debt->year);

  if (request != NULL && request->moment.day >= returned.latest->moment.day)
    return;
  debt->returned = returned.pence = MIN (returned.pence, debt->unpaid);
  /* Most corrections fix a typo, so the summary asks about them only in its row of unpaid money. */
  add_query (self, "contribution-returned", debt, returned)->is_minor
      = returned.latest->type == SAFEGUARD_FUND_CORRECTED;
}

void
safeguard_fund_ruling_query_returns (SafeguardFundRuling *self, const SafeguardBook *source)
{
  gboolean has_any = FALSE;

  for (guint i = 0; !has_any && i < source->changes->len; i++)
    has_any = is_return (&g_array_index (source->changes, Change, i));
  if (!has_any)
    return;

  g_autofree Returned *all = list_returned (source);

  for (guint i = 0; i < self->book->accounts->len; i++)
    if (all[i].pence > 0)
      query_return (self, &g_array_index (self->book->accounts, SafeguardPromise, i), all[i]);
}
