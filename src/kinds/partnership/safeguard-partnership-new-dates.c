/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The dates that the partners have agreed for their recurring duties. */
#include "safeguard-kind-partnership-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-duties-ruling-private.h"
#include "safeguard-new-date-private.h"
#include "safeguard-policy-processes-private.h"

static gboolean
recurs (const SafeguardTimescaleRule *rule)
{
  return rule->met_by[0] != NULL
         && (rule->repeats.kind != SAFEGUARD_REPEATS_NEVER
             || rule->start.kind == SAFEGUARD_START_NOT_STATED);
}

SafeguardFields *
safeguard_duties_describe_new_date (const SafeguardContext *context, GError **error)
{
  g_autoptr (SafeguardPolicy) policy = safeguard_policy_with_processes (context->policy, error);

  if (policy == NULL)
    return NULL;

  g_autoptr (GPtrArray) duties = safeguard_policy_list_duties (policy);
  SafeguardFields *fields = safeguard_fields_for (SAFEGUARD_EVENT_REDATED, "A date moved");
  SafeguardField *step = safeguard_new_date_add_fields (fields, FALSE);

  for (guint i = 0; i < duties->len; i++)
    {
      const SafeguardTimescaleRule *rule = duties->pdata[i];

      if (!recurs (rule))
        continue;
      step->type = SAFEGUARD_FIELD_CHOICE;
      safeguard_field_add_choice (step, rule->id, rule->name);
    }
  step->is_required = safeguard_fields_find (fields, "due")->is_required = TRUE;
  safeguard_fields_add (fields, "by", "Who did this?", SAFEGUARD_FIELD_TEXT);
  safeguard_fields_add (fields, "reason", "Reason", SAFEGUARD_FIELD_TEXT)->is_required = TRUE;

  return fields;
}

/* A duty for each period moves on to the next period even if it was missed, and keeps its id. */
static gboolean
was_for_earlier_period (const SafeguardNewDate *date, SafeguardClock *clock)
{
  g_autoptr (SafeguardClock) then = safeguard_clock_as_before (
      clock, safeguard_moment_end (safeguard_event_peek_moment (date->event)));

  return then != NULL && then->dates.due.day != 0 && then->dates.due.day < date->original
         && then->state != SAFEGUARD_CLOCK_STATE_MET
         && then->state != SAFEGUARD_CLOCK_STATE_MET_LATE;
}

static void
use_new_date (SafeguardPlan *plan, SafeguardChecklistItem *item, const SafeguardMovableStep *round)
{
  SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (item);
  g_autoptr (SafeguardNewDate) date = safeguard_new_date_find (plan->result, round, &parts, FALSE);

  if (date == NULL || (parts.clock != NULL && was_for_earlier_period (date, parts.clock)))
    return;
  /* A duty that was waiting only for a date, such as a meeting, now has one. */
  if (parts.state == SAFEGUARD_ITEM_STATE_LATER && parts.due == 0)
    parts.state = SAFEGUARD_ITEM_STATE_DUE;
  if (safeguard_new_date_apply (date, &parts))
    safeguard_checklist_item_set_parts (item, &parts);
  safeguard_new_date_summarise (date, plan, item);
}

void
safeguard_duties_use_new_dates (SafeguardPlan *plan)
{
  g_autoptr (GArray) rounds = g_array_new (FALSE, FALSE, sizeof (SafeguardMovableStep));
  SafeguardMovableStep round = {0};

  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      /* A duty's rounds are listed in order, and the earlier ones have no clock. */
      if (g_strcmp0 (item->act, SAFEGUARD_EVENT_DUTY_DONE) != 0
          || (item->clock != NULL && !recurs (item->clock->rule)))
        continue;

      SafeguardDayNumber began = g_strcmp0 (round.alias, item->subject) == 0 ? round.ended : 0;

      round = (SafeguardMovableStep){item->id, item->subject, .began = began, .ended = item->done};
      g_array_append_val (rounds, round);
      if (safeguard_item_parts_is_open (item) || item->state == SAFEGUARD_ITEM_STATE_LATER)
        use_new_date (plan, plan->items->pdata[i], &round);
    }
  safeguard_new_dates_warn (plan, (gconstpointer)rounds->data, rounds->len);
}
