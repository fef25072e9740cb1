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

/* Whether an event is accepted can depend on these parts of the fund. A correction that changes
 * none that is needed does not have to post the other events again. */
#define PART_EVENT "event %s"
#define PART_AMOUNT "amount %s"
#define PART_PLEDGES "pledges %d"
#define PART_REVIEW "review %s"
#define PART_RESERVES "reserves"
#define PART_OWN_NAMES "names"

#define ADD_PART(parts, ...) g_ptr_array_add (parts, g_strdup_printf (__VA_ARGS__))

static gboolean
needs_amount_of_target (const SafeguardFundAct *act)
{
  return act->type == SAFEGUARD_FUND_CORRECTED || act->type == SAFEGUARD_FUND_RELEASED
         || act->type == SAFEGUARD_FUND_RESERVATION_POSTED
         || act->type == SAFEGUARD_FUND_RESERVATION_VOIDED;
}

/* The parts that decide whether @act is accepted. (transfer full) */
static GPtrArray *
list_needed (const SafeguardPosted *posted, const SafeguardFundAct *act)
{
  GPtrArray *parts = g_ptr_array_new_with_free_func (g_free);
  gboolean needs_pledges = act->type == SAFEGUARD_FUND_LAPSED || act->type == SAFEGUARD_FUND_WAIVED
                           || (act->type == SAFEGUARD_FUND_DUE && act->pence > 0);

  if (act->target != NULL)
    ADD_PART (parts, PART_EVENT, act->target);
  if (needs_amount_of_target (act))
    ADD_PART (parts, PART_AMOUNT, act->target);
  if (needs_pledges)
    ADD_PART (parts, PART_PLEDGES, act->contributor);
  if (act->type == SAFEGUARD_FUND_REVIEW_ENDED)
    ADD_PART (parts, PART_REVIEW, act->review);
  if (act->type == SAFEGUARD_FUND_RESERVE_DRAWN)
    ADD_PART (parts, PART_RESERVES);
  if (needs_pledges || act->postings != NULL
      || (act->clause != NULL
          && safeguard_funding_find_clause (posted->fund->funding, act->clause) == NULL))
    ADD_PART (parts, PART_OWN_NAMES);

  return parts;
}

/* Adds the parts that one version of an event affects. @other is NULL for a retraction. */
static void
add_changed (const SafeguardFunding *funding,
             const SafeguardFundAct *act,
             const SafeguardFundAct *other,
             GPtrArray *parts)
{
  const SafeguardFunding *listed = funding->n_added > 0 ? funding->whole : funding;

  ADD_PART (parts, PART_AMOUNT, act->id);
  if (other == NULL)
    ADD_PART (parts, PART_EVENT, act->id);
  if (needs_amount_of_target (act) || (act->type == SAFEGUARD_FUND_PAID && act->target != NULL))
    ADD_PART (parts, PART_AMOUNT, act->target);
  if (act->type <= SAFEGUARD_FUND_WAIVED)
    ADD_PART (parts, PART_PLEDGES, act->contributor);
  if (act->type == SAFEGUARD_FUND_REVIEW_STARTED)
    ADD_PART (parts, PART_REVIEW, act->review);
  if (act->reserve >= 0 || act->postings != NULL)
    ADD_PART (parts, PART_RESERVES);
  if ((other == NULL || other->heading != act->heading || other->contributor != act->contributor)
      && (act->heading >= (int)listed->headings->len
          || act->contributor >= (int)listed->contributors->len))
    ADD_PART (parts, PART_OWN_NAMES);
}

static gboolean
has_any (GHashTable *set, const GPtrArray *parts)
{
  for (guint i = 0; i < parts->len; i++)
    if (g_hash_table_contains (set, parts->pdata[i]))
      return TRUE;

  return FALSE;
}

static void
move_parts (GPtrArray *parts, GHashTable *set)
{
  while (parts->len > 0)
    g_hash_table_add (set, g_ptr_array_steal_index (parts, parts->len - 1));
}

/* (transfer full) (nullable) */
static SafeguardFundAct *
read_act (const SafeguardPosted *posted, SafeguardEvent *event)
{
  g_autoptr (SafeguardEvent) plain = safeguard_event_for_rules (event);

  return safeguard_fund_read_act (posted->fund, plain, NULL);
}

/* The old version stays in the fund, so the new one is posted last, under another id. That is a
 * fair check only if it needs nothing but the event that the old one named. */
static gboolean
post_version (SafeguardPosted *posted,
              SafeguardEvent *event,
              const SafeguardFundAct *act,
              const SafeguardFundAct *old)
{
  g_autoptr (GPtrArray) needed = list_needed (posted, act);

  if (needed->len > (act->target != NULL ? 1 : 0) || g_strcmp0 (act->target, old->target) != 0)
    return FALSE;

  g_autofree char *id = g_strdup_printf ("version-%u", posted->n_stored);
  g_autoptr (SafeguardDocument) payload = safeguard_event_read_payload (event, NULL);
  SafeguardEventParts parts = {.type = safeguard_event_get_event_type (event),
                               .when = act->moment,
                               .id = id,
                               .by = act->by,
                               .read = payload};
  g_autoptr (SafeguardEvent) copy = safeguard_event_make (&parts, NULL);

  g_hash_table_add (posted->stale, g_strdup_printf (PART_EVENT, id));

  return safeguard_posted_add (posted, copy, NULL);
}

static gboolean
correct_quickly (SafeguardPosted *posted, SafeguardEvent *event, SafeguardEvent *replaced)
{
  g_autoptr (SafeguardFundAct) old = read_act (posted, replaced);
  g_autoptr (SafeguardFundAct) act = event != NULL ? read_act (posted, event) : NULL;
  g_autoptr (GPtrArray) changed = g_ptr_array_new_with_free_func (g_free);

  if (old == NULL || (event != NULL && act == NULL) || old->type == SAFEGUARD_FUND_PERIOD_LOCKED
      || g_hash_table_size (posted->rejected) > 0)
    return FALSE;
  while (posted->n_indexed < posted->fund->acts->len)
    {
      g_autoptr (GPtrArray) needed
          = list_needed (posted, posted->fund->acts->pdata[posted->n_indexed++]);

      move_parts (needed, posted->needed);
    }
  add_changed (posted->fund->funding, old, act, changed);
  if (act != NULL)
    add_changed (posted->fund->funding, act, old, changed);
  if (has_any (posted->needed, changed) || (act != NULL && !post_version (posted, event, act, old)))
    return FALSE;
  move_parts (changed, posted->stale);

  return TRUE;
}

/* Sets @error only if the fund is up to date, because a corrected amount could be the cause. */
static gboolean
add_quickly (SafeguardPosted *posted, SafeguardEvent *event, GError **error)
{
  if (g_hash_table_size (posted->stale) == 0)
    return safeguard_posted_add (posted, event, error);

  g_autoptr (SafeguardFundAct) act = read_act (posted, event);
  g_autoptr (GPtrArray) needed = act != NULL ? list_needed (posted, act) : NULL;

  return act != NULL && !has_any (posted->stale, needed)
         && safeguard_posted_add (posted, event, NULL);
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
                       : add_quickly (posted, event, &failure))
    {
      /* An event that is accepted here is always stored. */
      posted->n_stored++;
      return TRUE;
    }
  if (replaced == NULL && failure == NULL)
    {
      keep (context, NULL, 0);
      return safeguard_fund_check_change (context, event, NULL, error);
    }
  if (replaced != NULL
      || safeguard_posted_has_other_policy (posted, context,
                                            safeguard_event_peek_moment (event)->day))
    return check_all (context, event, replaced, error);
  g_propagate_error (error, g_steal_pointer (&failure));

  return FALSE;
}
