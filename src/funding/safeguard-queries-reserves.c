/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warnings about entries that may count a reserve's money twice. */
#include "safeguard-queries-private.h"

#include "safeguard-outlook-private.h"

#define N_DAYS (2 * 366)

/* The money at the end of each day of the statement's year and the one before. */
typedef struct
{
  SafeguardDayNumber first;
  gint64 bank[N_DAYS], reserves[N_DAYS];
} Balances;

static gboolean
is_reserve_account (const SafeguardBook *book, guint32 account)
{
  for (guint i = 0; i < book->funding->reserves->len; i++)
    if (book->reserve_accounts[i] == account)
      return TRUE;

  return FALSE;
}

static Balances *
add_up_days (const SafeguardBook *book, gint year)
{
  Balances *self = g_new0 (Balances, 1);
  gint64 opening = safeguard_statement_get_year_end (book, year - 1).outside_ledger;

  self->first = safeguard_financial_year_begin (year - 1);
  for (guint32 entry = 0; entry < safeguard_ledger_get_n_entries (book->ledger); entry++)
    {
      SafeguardDayNumber day = safeguard_ledger_get_head (book->ledger, entry).effective;
      guint slot = day > self->first ? (guint)(day - self->first) : 0;

      for (guint i = 0; slot < N_DAYS && i < safeguard_ledger_get_n_postings (book->ledger, entry);
           i++)
        {
          SafeguardPosting posting = safeguard_ledger_get_posting (book->ledger, entry, i);

          if (posting.account == book->bank)
            self->bank[slot] += posting.pence;
          else if (is_reserve_account (book, posting.account))
            self->reserves[slot] -= posting.pence;
        }
    }
  self->bank[0] = safeguard_pence_add (self->bank[0], opening);
  for (guint i = 1; i < N_DAYS; i++)
    {
      self->bank[i] = safeguard_pence_add (self->bank[i], self->bank[i - 1]);
      self->reserves[i] += self->reserves[i - 1];
    }

  return self;
}

static gboolean
is_reserve_heading (const SafeguardFunding *funding, int heading)
{
  for (guint i = 0; i < funding->reserves->len; i++)
    {
      const SafeguardReserveRule *reserve = safeguard_funding_get_reserve (funding, i);

      if (!reserve->outside && reserve->heading == heading)
        return TRUE;
    }

  return FALSE;
}

/* An entry is in doubt only if the fund had enough money for its other meaning. */
static gboolean
has_other_meaning (const Balances *balances, const SafeguardBook *book, const SafeguardFundAct *act)
{
  guint slot = (guint)(act->moment.day - balances->first);
  gint64 pence = safeguard_book_get_amount (book, act);
  gint64 available = act->type == SAFEGUARD_FUND_RESERVE_ADDED
                         ? safeguard_pence_add (balances->bank[slot], -balances->reserves[slot])
                         : balances->reserves[slot];

  return pence > 0 && available >= pence;
}

gboolean
safeguard_book_reserve_is_unclear (const SafeguardBook *self,
                                   const SafeguardFundAct *added,
                                   gint year)
{
  if (!safeguard_fund_act_is_recent (added, year))
    return FALSE;

  g_autofree Balances *balances = add_up_days (self, year);

  return has_other_meaning (balances, self, added);
}

void
safeguard_fund_ruling_query_reserves (SafeguardFundRuling *self, const SafeguardBook *source)
{
  g_autofree Balances *balances = NULL;
  guint n = 0;

  for (guint i = 0; source->plans->has_reserve && i < source->acts->len; i++)
    {
      const SafeguardFundAct *act = source->acts->pdata[i];
      gboolean is_added = act->type == SAFEGUARD_FUND_RESERVE_ADDED
                          && act->from_balance == SAFEGUARD_FUND_NOT_SAID;
      gboolean is_received = act->type == SAFEGUARD_FUND_RECEIVED
                             && is_reserve_heading (self->funding, act->heading);

      if (!(is_added || is_received) || !safeguard_fund_ruling_is_recent (self, act))
        continue;
      balances = balances != NULL ? balances : add_up_days (source, self->year);

      g_autofree char *amount = safeguard_pence_to_text (safeguard_book_get_amount (source, act));
      g_autofree char *when = safeguard_day_number_to_text (act->moment.day);

      if (has_other_meaning (balances, source, act) && n++ < SAFEGUARD_FUND_MAX_QUERIES)
        safeguard_fund_ruling_add_query (
            self, SAFEGUARD_QUERY_NOBODY,
            safeguard_finding_new (is_added ? "reserve-source-unknown" : "reserve-not-drawn", NULL,
                                   NULL, "pence", amount, "when", when, (char *)NULL));
    }
}
