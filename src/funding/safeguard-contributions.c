/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What each partner contributes in a year, and its percentage of the total. */
#include "safeguard-outlook-private.h"

#include "safeguard-list-private.h"

#define WHOLE 10000 /* 100%, in hundredths */

static void
settle (SafeguardContribution *self)
{
  const SafeguardPromise *promise = self->promise;
  gboolean is_pledged = promise != NULL && promise->pledged > 0;
  gint64 expected = is_pledged ? promise->expected : self->undertaken;

  self->promised = is_pledged ? promise->pledged : self->undertaken;
  self->paid = promise != NULL ? promise->received : 0;
  if (self->notice != NULL)
    expected = self->promised > 0 ? MIN (expected, self->notice->pence) : self->notice->pence;
  self->amount = MAX (expected, self->paid);
}

SafeguardContribution *
safeguard_contributions_new (const SafeguardBook *book, gint year)
{
  guint n = book->funding->contributors->len;
  SafeguardContribution *all = g_new0 (SafeguardContribution, n + 1);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardPromise, promise, book->accounts)
    if (promise->year == year)
      all[promise->contributor].promise = promise;
  SAFEGUARD_ARRAY_FOREACH (const SafeguardUndertaking, undertaking, book->undertakings)
    if (undertaking->first_year <= year && year <= undertaking->last_year)
      all[undertaking->contributor].undertaken = MAX (undertaking->pence, 0);
  for (guint i = 0; i < n; i++)
    {
      all[i].notice = safeguard_plans_find (book->plans, SAFEGUARD_FUND_CUT_NOTIFIED, (int)i, year);
      settle (&all[i]);
    }

  return all;
}

gboolean
safeguard_contribution_is_recorded (const SafeguardContribution *self)
{
  return self->promised > 0 || self->paid > 0 || self->notice != NULL;
}

/* Whether a commissioner, mayor or post paid for @year, and @contributor is it or its partner. */
static gboolean
has_other_paid (const SafeguardBook *book, int contributor, gint year)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardPromise, row, book->accounts)
    if (row->year == year && row->pays_for >= 0
        && (row->contributor == contributor ? row->paid > 0
                                            : row->pays_for == contributor && row->received > 0))
      return TRUE;

  return FALSE;
}

gboolean
safeguard_contributions_are_awaited (const SafeguardBook *book, gint year)
{
  g_autofree SafeguardContribution *before = safeguard_contributions_new (book, year - 1);
  g_autofree SafeguardContribution *all = safeguard_contributions_new (book, year);

  for (guint i = 0; i < book->funding->contributors->len; i++)
    {
      gboolean has_left = all[i].notice != NULL && all[i].notice->pence == 0;
      gboolean has_paid = all[i].paid > 0 || has_other_paid (book, (int)i, year);

      if (before[i].amount > 0 && all[i].promised == 0 && !has_paid && !has_left
          && !safeguard_book_has_promise (book, (int)i, year))
        return TRUE;
    }

  return FALSE;
}

gint64 *
safeguard_amounts_to_shares (const gint64 *amounts, guint n)
{
  g_autoptr (SafeguardShares) shares = safeguard_shares_new (WHOLE);
  gint64 *out = g_new0 (gint64, n + 1);

  for (guint i = 0; i < n; i++)
    safeguard_shares_add (shares, "", 0, amounts[i], -1, -1);

  g_autoptr (GListModel) parts = safeguard_shares_divide (shares, NULL);

  for (guint i = 0; parts != NULL && i < n; i++)
    out[i] = safeguard_share_get_pence (safeguard_list_peek (parts, i));

  return out;
}

gboolean
safeguard_change_to_percent (gint64 change, gint64 before, gint64 *hundredths)
{
  return before > 0 && safeguard_pence_scale (change, WHOLE, before, hundredths);
}
