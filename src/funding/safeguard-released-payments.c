/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the payments that paid a commitment without naming it, as a ledger's rows do.
 *
 * A release can also mean that the money is no longer needed. So it accounts for payments only if
 * they add up to exactly its amount. */
#include "safeguard-released-payments-private.h"

#include "safeguard-plans-private.h"

/* A release is compared with this many of the latest payments before it. */
#define MAX_COMPARED 200

typedef struct
{
  const SafeguardFundAct *act;
  int heading;
  SafeguardDayNumber day;
  gint64 pence; /* 0 once a release accounts for it */
} Payment;

static int
compare_dates (gconstpointer a, gconstpointer b)
{
  const Payment *one = a, *other = b;

  return one->heading != other->heading ? one->heading - other->heading
                                        : (one->day > other->day) - (one->day < other->day);
}

static int
compare_amounts (gconstpointer a, gconstpointer b)
{
  const Payment *one = *(Payment *const *)a, *other = *(Payment *const *)b;

  return (one->pence < other->pence) - (one->pence > other->pence);
}

/* The payments that name no commitment, by heading and date. (transfer full) */
static GArray *
list_payments (const SafeguardBook *book)
{
  GArray *payments = g_array_new (FALSE, FALSE, sizeof (Payment));

  for (guint i = 0; i < book->acts->len; i++)
    {
      const SafeguardFundAct *act = book->acts->pdata[i];

      if ((act->type == SAFEGUARD_FUND_SPENT || act->type == SAFEGUARD_FUND_PAID)
          && act->target == NULL)
        g_array_append_vals (
            payments,
            &(Payment){act, act->heading, act->moment.day, safeguard_book_get_amount (book, act)},
            1);
    }
  g_array_sort (payments, compare_dates);

  return payments;
}

/* The payments from the date of @commitment to @day, largest first. (transfer container) */
static GPtrArray *
list_candidates (GArray *payments, const SafeguardCommitment *commitment, SafeguardDayNumber day)
{
  const Payment last = {.heading = commitment->heading, .day = day};
  const Payment first = {.heading = commitment->heading, .day = commitment->moment.day};
  GPtrArray *found = g_ptr_array_new ();
  guint low = 0, end = payments->len;

  while (low < end)
    {
      guint middle = low + (end - low) / 2;

      if (compare_dates (&g_array_index (payments, Payment, middle), &last) <= 0)
        low = middle + 1;
      else
        end = middle;
    }
  while (end-- > 0 && found->len < MAX_COMPARED
         && compare_dates (&g_array_index (payments, Payment, end), &first) >= 0)
    g_ptr_array_add (found, &g_array_index (payments, Payment, end));
  g_ptr_array_sort (found, compare_amounts);

  return found;
}

static void
match (SafeguardBook *self, const GPtrArray *candidates, gint64 released)
{
  g_autoptr (GPtrArray) chosen = g_ptr_array_new ();

  for (guint i = 0; i < candidates->len; i++)
    {
      Payment *payment = candidates->pdata[i];

      if (payment->pence == 0 || payment->pence > released)
        continue;
      released -= payment->pence;
      g_ptr_array_add (chosen, payment);
    }
  for (guint i = 0; released == 0 && i < chosen->len; i++)
    {
      Payment *payment = chosen->pdata[i];

      safeguard_plans_count_once (self, payment->act, payment->pence);
      payment->pence = 0;
    }
}

void
safeguard_book_match_releases (SafeguardBook *self, const SafeguardBook *source, gint year)
{
  g_autoptr (GArray) payments = NULL;

  for (guint i = 0; source->commitments_made->len > 0 && i < source->acts->len; i++)
    {
      const SafeguardFundAct *act = source->acts->pdata[i];
      guint32 entry;

      if (act->type != SAFEGUARD_FUND_RELEASED || safeguard_fund_act_get_day_year (act) != year
          || !safeguard_book_find_entry (source, act, &entry))
        continue;
      payments = payments != NULL ? payments : list_payments (source);

      g_autoptr (GPtrArray) candidates = list_candidates (
          payments, safeguard_book_find_commitment (source, act->target, NULL), act->moment.day);

      match (self, candidates, safeguard_ledger_get_posting (source->ledger, entry, 0).pence);
    }
}
