/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks a change to the record of a fund. Most changes take a constant time. */
#include "safeguard-kind-fund-private.h"

static SafeguardPosted *
keep (const SafeguardContext *context, SafeguardPosted *posted, guint n_stored)
{
  if (*context->state != NULL)
    safeguard_posted_free (*context->state);
  *context->state = posted;
  if (posted != NULL)
    posted->n_stored = n_stored;

  return posted;
}

/* A retraction has its own type, so the event that it retracts decides. */
static gboolean
is_ignored (const GPtrArray *stored, guint position)
{
  const char *id
      = safeguard_event_peek_particular (stored->pdata[position], SAFEGUARD_FIELD_CORRECTS);

  for (guint i = position; id != NULL && i-- > 0;)
    if (g_strcmp0 (safeguard_event_get_id (stored->pdata[i]), id) == 0)
      return safeguard_fund_ignores (stored->pdata[i]);

  return safeguard_fund_ignores (stored->pdata[position]);
}

SafeguardPosted *
safeguard_fund_peek_posted (const SafeguardContext *context, GError **error)
{
  SafeguardPosted *posted = *context->state;

  while (posted != NULL && posted->n_stored < context->stored->len
         && is_ignored (context->stored, posted->n_stored))
    posted->n_stored++;
  if (posted != NULL && posted->n_stored == context->stored->len
      && posted->today == context->at.day)
    return posted;

  return keep (context,
               safeguard_posted_new (context, safeguard_history_get_events (context->history), NULL,
                                     NULL, error),
               context->stored->len);
}

static SafeguardFundType
get_type_of (SafeguardEvent *event)
{
  SafeguardFundType type = SAFEGUARD_FUND_N_TYPES;

  safeguard_fund_type_find (safeguard_event_get_event_type (event), &type, NULL);

  return type;
}

static gboolean
check_unlocked (const SafeguardPosted *posted, SafeguardEvent *event, GError **error)
{
  guint quarter;

  if (event == NULL
      || !safeguard_ledger_quarter_of (safeguard_event_peek_moment (event)->day, &quarter)
      || !posted->locked[quarter])
    return TRUE;

  g_autofree char *date = safeguard_day_number_to_text (safeguard_event_peek_moment (event)->day);

  return safeguard_field_error_with_remedy (
      error, SAFEGUARD_ERROR_PERIOD_LOCKED, "at",
      "To change an amount, add a 'corrected' event with a later date.", "%s is in a locked period",
      date);
}

/* Whether no other event needs @event in order to be accepted. */
static gboolean
is_independent (const SafeguardPosted *posted, SafeguardEvent *event)
{
  if (g_hash_table_contains (posted->adjusted, safeguard_event_get_id (event))
      || (posted->has_accounts && posted->fund->funding->n_added > 0))
    return FALSE;

  switch (get_type_of (event))
    {
    case SAFEGUARD_FUND_SPENT:
    case SAFEGUARD_FUND_IN_KIND:
    case SAFEGUARD_FUND_BUDGETED:
      return TRUE;
    case SAFEGUARD_FUND_RECEIVED:
    case SAFEGUARD_FUND_PLEDGED:
      return !posted->has_give_ups;
    default:
      return FALSE;
    }
}

/* Whether accepting @event depends on the events that is_independent() lets through. */
static gboolean
needs_exact_fund (SafeguardEvent *event)
{
  SafeguardFundType type = get_type_of (event);

  return type == SAFEGUARD_FUND_LAPSED || type == SAFEGUARD_FUND_WAIVED
         || type == SAFEGUARD_FUND_CORRECTED || type == SAFEGUARD_FUND_ENTRY
         || safeguard_event_peek_particular (event, "clause") != NULL;
}

/* The old version stays in the fund, so the new one is posted without its id. */
static gboolean
correct_quickly (SafeguardPosted *posted, SafeguardEvent *event, SafeguardEvent *replaced)
{
  if (!is_independent (posted, replaced) || (event != NULL && needs_exact_fund (event)))
    return FALSE;
  if (event != NULL)
    {
      g_autoptr (SafeguardDocument) payload = safeguard_event_read_payload (event, NULL);
      SafeguardEventParts parts = {.type = safeguard_event_get_event_type (event),
                                   .when = *safeguard_event_peek_moment (event),
                                   .by = safeguard_event_get_by (event),
                                   .read = payload};
      g_autoptr (SafeguardEvent) copy = safeguard_event_make (&parts, NULL);

      if (!safeguard_posted_add (posted, copy, NULL))
        return FALSE;
    }
  posted->is_stale = TRUE;

  return TRUE;
}

/* Posts the whole record again, as it would be after the change. */
static gboolean
check_all (const SafeguardContext *context,
           SafeguardEvent *event,
           SafeguardEvent *replaced,
           GError **error)
{
  const GPtrArray *before = safeguard_history_get_events (context->history);
  g_autoptr (GPtrArray) after = g_ptr_array_sized_new (before->len + 1);
  const SafeguardPosted *old = *context->state;

  for (guint i = 0; i < before->len; i++)
    if (before->pdata[i] != replaced || event != NULL)
      g_ptr_array_add (after, before->pdata[i] == replaced ? event : before->pdata[i]);
  if (replaced == NULL)
    g_ptr_array_add (after, event);

  g_autoptr (SafeguardPosted) posted
      = safeguard_posted_new (context, after, old->rejected, NULL, error);

  if (posted == NULL)
    return FALSE;
  if (posted->cause == NULL)
    return keep (context, g_steal_pointer (&posted), context->stored->len + 1) != NULL;
  g_propagate_error (error, g_steal_pointer (&posted->error));

  return posted->cause != event && safeguard_error_blame_other_event (error, posted->cause);
}

gboolean
safeguard_fund_check_change (const SafeguardContext *context,
                             SafeguardEvent *event,
                             SafeguardEvent *replaced,
                             GError **error)
{
  SafeguardPosted *posted = safeguard_fund_peek_posted (context, error);
  g_autoptr (GError) failure = NULL;

  if (posted == NULL
      || (event != NULL && !safeguard_posted_check_date (posted, context, event, error))
      || (replaced != NULL
          && !(check_unlocked (posted, replaced, error) && check_unlocked (posted, event, error))))
    return FALSE;
  if (replaced != NULL ? correct_quickly (posted, event, replaced)
                       : !(posted->is_stale && needs_exact_fund (event))
                             && safeguard_posted_add (posted, event, &failure))
    {
      /* An event that is accepted here is always stored. */
      posted->n_stored++;
      return TRUE;
    }
  if (failure == NULL || posted->is_stale
      || safeguard_posted_has_other_policy (posted, context,
                                            safeguard_event_peek_moment (event)->day))
    return check_all (context, event, replaced, error);
  g_propagate_error (error, g_steal_pointer (&failure));

  return FALSE;
}
