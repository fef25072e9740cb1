/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives a dispute's items the wording and the order of the advice on its current stage. */
#include "safeguard-dispute-progress-private.h"

#include "safeguard-dispute-steps-private.h"

typedef struct
{
  const SafeguardDisputeLog *log;
  SafeguardPlan *plan;
  SafeguardChecklistItem *outcome; /* of the current stage; or NULL */
  GPtrArray *order;                /* of items. The first is the one that the headline asks for */
} Advice;

static const SafeguardItemParts *
peek (gpointer item)
{
  return safeguard_checklist_item_peek_parts (item);
}

static gboolean
is_open (SafeguardChecklistItem *item)
{
  return item != NULL && safeguard_item_parts_is_open (peek (item));
}

static SafeguardChecklistItem *
find_for_step (const Advice *self, const SafeguardSummaryStep *step)
{
  const GPtrArray *items = self->plan->items;

  if (self->log->is_danger && self->order->len == 0)
    return safeguard_dispute_find_item (self->plan, SAFEGUARD_EVENT_IMMEDIATE_RISK);
  for (guint i = 0; step->clock != NULL && i < items->len; i++)
    if (peek (items->pdata[i])->clock == step->clock && is_open (items->pdata[i]))
      return items->pdata[i];
  if (g_strcmp0 (step->rule, SAFEGUARD_DISPUTE_STEP_STAGE) == 0)
    return self->outcome;
  if (g_strcmp0 (step->rule, SAFEGUARD_DISPUTE_STEP_NEXT_STAGE) == 0)
    for (guint i = 0; i < items->len; i++)
      if (peek (items->pdata[i])->state == SAFEGUARD_ITEM_STATE_LATER
          && g_strcmp0 (peek (items->pdata[i])->act, "escalated") == 0)
        return items->pdata[i];

  return safeguard_dispute_find_item (self->plan, step->rule);
}

/* Any other step depends on how an earlier one turns out. */
static SafeguardChecklistItem *
add_waiting (const Advice *self, const SafeguardSummaryStep *step)
{
  return safeguard_plan_add (
      self->plan,
      &(SafeguardItemParts){.id = step->rule,
                            .name = step->act,
                            .section = self->log->is_danger ? "The child" : "Advice",
                            .state = SAFEGUARD_ITEM_STATE_LATER,
                            .citations = step->citations,
                            .act = self->log->is_danger ? "immediate-risk-ended" : step->event});
}

static void
use_step (Advice *self, const SafeguardSummaryStep *step)
{
  SafeguardChecklistItem *item = find_for_step (self, step);

  if (item == NULL && step->rule != NULL)
    item = add_waiting (self, step);
  if (item == NULL || g_ptr_array_find (self->order, item, NULL))
    return;

  SafeguardItemParts parts = *peek (item);

  /* After a response, the item says whose turn it is. */
  if (item != self->outcome || self->log->turn != SAFEGUARD_DISPUTE_TURN_ACCEPT
      || parts.state == SAFEGUARD_ITEM_STATE_OVERDUE)
    {
      parts.to_do_label = step->act;
      parts.who = step->who != NULL ? step->who : parts.who;
    }
  if (parts.by == NULL && parts.due == step->due)
    parts.by = step->by;
  parts.contact = step->contact;
  parts.anywhere = step->anywhere;
  parts.is_minor = FALSE;
  parts.is_forecast = TRUE;
  safeguard_checklist_item_set_parts (item, &parts);
  g_ptr_array_add (self->order, item);
}

static void
put_first (Advice *self, SafeguardChecklistItem *item)
{
  g_ptr_array_remove (self->order, item);
  g_ptr_array_insert (self->order, 0, item);
}

/* The open item with the earliest deadline, or NULL. */
static SafeguardChecklistItem *
find_soonest (const Advice *self)
{
  SafeguardChecklistItem *found = NULL;

  for (guint i = 0; i < self->plan->items->len; i++)
    {
      SafeguardChecklistItem *item = self->plan->items->pdata[i];

      if (is_open (item) && peek (item)->due != 0 && !peek (item)->suggested
          && (found == NULL || peek (item)->due < peek (found)->due))
        found = item;
    }

  return found;
}

/* The item that the answer's headline asks for, or NULL. */
static SafeguardChecklistItem *
find_asked (const Advice *self)
{
  static const char *const ids[]
      = {SAFEGUARD_EVENT_IMMEDIATE_RISK, SAFEGUARD_DISPUTE_ITEM_ESCALATE_RISK,
         SAFEGUARD_EVENT_AT_RISK, SAFEGUARD_DISPUTE_STEP_OTHER_ROUTE};
  SafeguardChecklistItem *first = self->order->len > 0 ? self->order->pdata[0] : NULL;
  SafeguardChecklistItem *soonest = find_soonest (self);
  gboolean is_for_today = self->plan->answer.urgency >= SAFEGUARD_URGENCY_TODAY;

  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    if (is_open (safeguard_dispute_find_item (self->plan, ids[i])))
      return safeguard_dispute_find_item (self->plan, ids[i]);
  if (self->log->outcome != NULL)
    return NULL;
  if (soonest != NULL && (!is_for_today || peek (soonest)->due <= self->log->on))
    return soonest;

  return self->outcome == NULL
                 || (is_for_today && first != NULL
                     && peek (first)->state != SAFEGUARD_ITEM_STATE_LATER)
             ? first
             : self->outcome;
}

/* Advice that does not mention the stage is complete without its outcome, until it is done. */
static void
hide_outcome (const Advice *self, SafeguardChecklistItem *asked)
{
  if (!is_open (asked) || !is_open (self->outcome) || self->plan->result->steps_done->len > 0
      || peek (self->outcome)->due != 0 || g_ptr_array_find (self->order, self->outcome, NULL))
    return;

  SafeguardItemParts parts = *peek (self->outcome);

  parts.is_minor = TRUE;
  safeguard_checklist_item_set_parts (self->outcome, &parts);
}

void
safeguard_dispute_use_advice (const SafeguardDisputeLog *log, SafeguardPlan *plan)
{
  g_autoptr (GPtrArray) order = g_ptr_array_new ();
  Advice self = {log, plan, safeguard_dispute_find_outcome (log, plan), order};
  SafeguardChecklistItem *unknown
      = safeguard_dispute_find_item (plan, SAFEGUARD_FIELD_RISK_NOT_KNOWN);

  for (guint i = 0; i < plan->answer.steps->len; i++)
    use_step (&self, plan->answer.steps->pdata[i]);

  SafeguardChecklistItem *asked = find_asked (&self);

  if (asked != NULL)
    put_first (&self, asked);
  hide_outcome (&self, asked);
  if (is_open (unknown))
    {
      put_first (&self, unknown);
      g_clear_pointer (&plan->answer.headline, g_free);
    }
  for (guint i = 0; i < order->len; i++)
    {
      SafeguardItemParts parts = *peek (order->pdata[i]);

      parts.advice_place = i + 1;
      /* The national advice on a first conversation adds little to an area's own stage. */
      parts.is_minor = asked == self.outcome && is_open (order->pdata[i]) && parts.act == NULL
                       && parts.basis == SAFEGUARD_BASIS_GUIDANCE;
      if (order->pdata[i] == asked)
        parts.urgency = MAX (parts.urgency, plan->answer.urgency);
      safeguard_checklist_item_set_parts (order->pdata[i], &parts);
    }
}
