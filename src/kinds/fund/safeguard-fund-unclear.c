/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Rejects a new pledge or addition to a reserve that could count the same money twice. */
#include "safeguard-fund-internal.h"

#include "area/safeguard-area-event-private.h"
#include "safeguard-book-private.h"
#include "safeguard-queries-private.h"

static gboolean
lacks_answer (SafeguardEvent *event, SafeguardFundType type, const char *field)
{
  return g_str_equal (safeguard_event_get_event_type (event), safeguard_fund_type_text (type))
         && safeguard_event_peek_field (event, field) == NULL;
}

static gboolean
check_last_act (const SafeguardBook *book, gint year, GError **error)
{
  const SafeguardFundAct *act = book->acts->pdata[book->acts->len - 1];

  if (act->type == SAFEGUARD_FUND_PLEDGED)
    return !safeguard_book_pledge_is_unclear (book, act, year)
           || safeguard_field_error_with_remedy (
               error, SAFEGUARD_ERROR_MISSING_KEY, "replaces",
               "Give 'replaces' as yes if this is the whole amount for the year, or as no if it is "
               "an extra amount.",
               "this partner already has a promise for the year");

  return !safeguard_book_reserve_is_unclear (book, act, year)
         || safeguard_field_error_with_remedy (
             error, SAFEGUARD_ERROR_MISSING_KEY, "from-balance",
             "Give 'from-balance' as yes if the money is moved from the balance, or as no if it is "
             "new money.",
             "the money could be new, or could come from the fund's balance");
}

gboolean
safeguard_fund_check_is_clear (const SafeguardContext *context,
                               const SafeguardTrial *trial,
                               const GPtrArray *events,
                               SafeguardEvent *event,
                               GError **error)
{
  gint year = safeguard_day_number_get_financial_year (context->at.day);

  if (!lacks_answer (event, SAFEGUARD_FUND_PLEDGED, "replaces")
      && !lacks_answer (event, SAFEGUARD_FUND_RESERVE_ADDED, "from-balance"))
    return TRUE;
  if (trial->n_undone == 0)
    return check_last_act (trial->book, year, error);

  /* A book keeps the acts that were undone, so the events are posted again. */
  SafeguardTrial *fresh = safeguard_trial_new (trial->policy);

  while (safeguard_trial_advance (fresh, events))
    continue;

  gboolean is_clear = check_last_act (fresh->book, year, error);

  safeguard_trial_free (fresh);

  return is_clear;
}
