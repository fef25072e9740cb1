/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-book-private.h"

#include "safeguard-step-wording-private.h"

/* What comes in: from a promise to the money, in kind, from reserves. */

gboolean
safeguard_funding_is_general_heading (const SafeguardFunding *self, int heading)
{
  g_auto (GStrv) ids = g_strsplit (
      safeguard_step_wording_peek (self->layers, "fund", "received", "headings"), " ", -1);

  return g_strv_contains ((const char *const *)ids,
                          safeguard_funding_get_heading (self, (guint)heading)->id);
}

gboolean
safeguard_funding_takes_contributions (const SafeguardFunding *self, int heading, int contributor)
{
  for (guint i = 0; i < self->contributors->len; i++)
    {
      const SafeguardContributor *who = safeguard_funding_get_contributor (self, i);

      if (who->heading == heading && (!who->any_agency || (int)i == contributor))
        return TRUE;
    }

  return safeguard_funding_is_general_heading (self, heading);
}

gboolean
safeguard_fund_act_is_contribution (const SafeguardFundAct *receipt,
                                    const SafeguardFunding *funding)
{
  return receipt->contributor >= 0 && !receipt->is_grant
         && (receipt->heading < 0
             || safeguard_funding_takes_contributions (funding, receipt->heading,
                                                       receipt->contributor));
}

void
safeguard_book_count_receipt (SafeguardBook *self,
                              const SafeguardFundAct *receipt,
                              gint year,
                              gint64 pence)
{
  SafeguardReceipts fresh = {receipt->contributor, year,
                             receipt->type == SAFEGUARD_FUND_INCOME_REVERSED ? -pence : pence};
  int own = safeguard_funding_get_contributor (self->funding, (guint)receipt->contributor)->heading;

  if (receipt->heading >= 0 && receipt->heading != own)
    return;
  for (guint i = self->receipts->len; i-- > 0;)
    {
      SafeguardReceipts *receipts = &g_array_index (self->receipts, SafeguardReceipts, i);

      if (receipts->contributor == fresh.contributor && receipts->year == year)
        {
          receipts->pence += fresh.pence;
          return;
        }
    }
  g_array_append_val (self->receipts, fresh);
}

static gboolean
take_receipt (SafeguardBook *self, SafeguardFundAct *act, GError **error)
{
  gboolean is_reversal = act->type == SAFEGUARD_FUND_INCOME_REVERSED;
  int heading = act->heading;
  const char *clause;

  if (heading < 0 && act->contributor >= 0)
    heading = safeguard_funding_get_contributor (self->funding, (guint)act->contributor)->heading;
  if (heading < 0)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_MISSING_KEY, NULL, NULL,
                           "%s '%s' event needs \"from\" or \"heading\"", is_reversal ? "an" : "a",
                           safeguard_fund_type_text (act->type));
      return FALSE;
    }
  clause = safeguard_funding_find_clause (self->funding, "pool") != NULL
               ? "pool"
               : safeguard_funding_get_heading (self->funding, (guint)heading)->id;

  guint32 income = self->heading_accounts[heading];

  if (!safeguard_book_move (self, act, clause, is_reversal ? income : self->bank,
                            is_reversal ? self->bank : income, act->pence, error))
    return FALSE;
  if (act->pence == 0)
    {
      safeguard_book_add_zero (self, act, heading);
      return TRUE;
    }
  if (!is_reversal && act->contributor >= 0
      && heading
             != safeguard_funding_get_contributor (self->funding, (guint)act->contributor)->heading)
    g_ptr_array_add (self->other_receipts, safeguard_fund_act_ref (act));
  if (!safeguard_fund_act_is_contribution (act, self->funding))
    return TRUE;

  safeguard_book_count_receipt (self, act, safeguard_fund_act_get_day_year (act), act->pence);
  safeguard_book_adjust_account (self, act, act, act->pence);

  return TRUE;
}

void
safeguard_book_count_drawing (SafeguardBook *self,
                              const SafeguardFundAct *drawing,
                              gint year,
                              gint64 pence)
{
  if (!safeguard_funding_get_reserve (self->funding, (guint)drawing->reserve)->outside)
    g_array_append_vals (self->drawn, &(SafeguardYearValue){year, pence}, 1);
}

static guint32
open_memorandum (SafeguardBook *self, const char *root, const char *id)
{
  g_autofree char *name = safeguard_book_name_account (root, id);

  return safeguard_ledger_add_account (self->ledger, name, SAFEGUARD_ACCOUNT_MEMORANDUM);
}

/* A reserve that another agency keeps is not in the fund's bank account. */
static gboolean
take_added (SafeguardBook *self, SafeguardFundAct *act, GError **error)
{
  const SafeguardReserveRule *reserve
      = safeguard_funding_get_reserve (self->funding, (guint)act->reserve);
  gboolean is_moved = act->from_balance == SAFEGUARD_FUND_SAID_YES;
  guint32 debit = is_moved ? self->to_reserves : self->bank;
  guint32 credit = reserve->outside ? self->bank : self->reserve_accounts[act->reserve];

  if (reserve->outside && !is_moved)
    {
      debit = open_memorandum (self, "Equity:Memorandum", "outside-additions");
      credit = open_memorandum (self, "Equity:Memorandum:Added", reserve->id);
    }

  return safeguard_book_move (self, act, reserve->id, debit, credit, act->pence, error);
}

/* An outside reserve pays into the fund; one of the fund's own is money that it holds already. */
static gboolean
take_drawn (SafeguardBook *self, SafeguardFundAct *act, GError **error)
{
  const SafeguardReserveRule *reserve
      = safeguard_funding_get_reserve (self->funding, (guint)act->reserve);
  guint32 income = self->heading_accounts[reserve->heading];
  guint32 account = self->reserve_accounts[act->reserve];
  gint64 kept = -safeguard_ledger_get_balance (self->ledger, account);

  if (reserve->outside)
    return safeguard_book_move (self, act, reserve->id, self->bank, income, act->pence, error);
  if (act->pence > kept)
    {
      g_autofree char *amount = safeguard_pence_to_text (act->pence);
      g_autofree char *limit = safeguard_pence_to_text (kept);

      safeguard_error_set (error, SAFEGUARD_ERROR_OUT_OF_RANGE, NULL, NULL,
                           "the amount is %s, but the reserve has only %s", amount, limit);
      return FALSE;
    }

  if (!safeguard_book_move (self, act, reserve->id, account, income, act->pence, error))
    return FALSE;
  safeguard_book_count_drawing (self, act, safeguard_fund_act_get_day_year (act), act->pence);

  return TRUE;
}

gboolean
safeguard_book_take_income (SafeguardBook *self, SafeguardFundAct *act, GError **error)
{
  switch (act->type)
    {
    case SAFEGUARD_FUND_PLEDGED:
    case SAFEGUARD_FUND_SHARES_PLEDGED:
    case SAFEGUARD_FUND_DUE:
    case SAFEGUARD_FUND_LAPSED:
    case SAFEGUARD_FUND_WAIVED:
      return safeguard_book_take_promise (self, act, error);
    case SAFEGUARD_FUND_RECEIVED:
    case SAFEGUARD_FUND_INCOME_REVERSED:
      return take_receipt (self, act, error);
    case SAFEGUARD_FUND_IN_KIND:
      return safeguard_book_move (
          self, act,
          safeguard_funding_find_clause (self->funding, "in-kind") != NULL ? "in-kind" : NULL,
          self->used_in_kind, self->given_in_kind[act->contributor], act->pence, error);
    case SAFEGUARD_FUND_UNDERTAKEN:
      {
        gint year = safeguard_fund_act_get_year (act);
        SafeguardUndertaking undertaking
            = {act->contributor, year, year + (gint)act->years - 1, act->pence};

        g_array_append_val (self->undertakings, undertaking);
        return TRUE;
      }
    case SAFEGUARD_FUND_RESERVE_ADDED:
      return take_added (self, act, error);
    case SAFEGUARD_FUND_RESERVE_DRAWN:
      return take_drawn (self, act, error);
    default:
      g_return_val_if_reached (FALSE);
    }
}
