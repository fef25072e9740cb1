/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The dates that the partners have agreed for their recurring duties. */
#include "safeguard-partnership-internal.h"

#include "area/safeguard-area-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-duties-ruling-private.h"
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
  /* An agreed date is missed even if the duty has already been done in this period. */
  if (parts.state == SAFEGUARD_ITEM_STATE_LATER && date->clock != NULL
      && safeguard_clock_is_overdue (date->clock))
    {
      parts.state = SAFEGUARD_ITEM_STATE_OVERDUE;
      parts.is_forecast = FALSE;
    }
  if (safeguard_new_date_apply (date, &parts))
    safeguard_checklist_item_set_parts (item, &parts);
  safeguard_new_date_summarise (date, plan, item);
}

/* --- meetings that may not be the agreed one */

/* The dates of the meetings for the duty @id that need not be the agreed one. They are those that
 * other records show, unless this record has its own entry for one since the last agreement. A
 * meeting at which a date was agreed is always among them. (transfer full) */
static GHashTable *
list_other_meetings (SafeguardResult *result, const char *id)
{
  GHashTable *days = g_hash_table_new (NULL, NULL);

  if (!safeguard_policy_is_meeting (result->context.policy, id))
    return days;

  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  SafeguardDayNumber last_agreement;
  g_autoptr (GHashTable) agreements
      = safeguard_held_meetings_list_agreements (&result->context, id, &last_agreement);
  g_autoptr (GHashTable) own = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) held = safeguard_held_meetings_new (&result->context);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];

      if (g_strcmp0 (safeguard_event_peek_particular (event, "duty"), id) != 0)
        continue;

      SafeguardDayNumber day = safeguard_held_meetings_find_day (held, event);

      if (safeguard_event_id_is_copy (safeguard_event_get_id (event))
          || g_hash_table_contains (agreements, GUINT_TO_POINTER (day)))
        g_hash_table_add (days, GUINT_TO_POINTER (day));
      else if (day > last_agreement)
        g_hash_table_add (own, GUINT_TO_POINTER (day));
      if (g_hash_table_contains (own, GUINT_TO_POINTER (day)))
        g_hash_table_remove (days, GUINT_TO_POINTER (day));
    }

  return days;
}

/* The next date is often agreed at a meeting, which is then not the one that it is for. An early
 * meeting may be an extra one, so the agreed date stays until it has passed. */
static gboolean
is_agreed_meeting (const SafeguardNewDate *date, SafeguardDayNumber held, SafeguardDayNumber today)
{
  gboolean may_be_brought_forward = held > safeguard_event_get_day_number (date->event)
                                    && held + SAFEGUARD_SAME_MEETING_DAYS >= date->agreed;

  return held >= date->agreed || (may_be_brought_forward && today > date->agreed);
}

/* The latest date that was agreed after the record's own last entry for the duty, unless that
 * meeting has been held. Whoever agreed it could not see the meetings in @held, so it may name any
 * of the @rounds. (transfer full) */
static SafeguardNewDate *
find_date_still_to_keep (SafeguardResult *result,
                         const SafeguardItemParts *item,
                         const SafeguardMovableStep *rounds,
                         guint n_rounds,
                         GHashTable *held)
{
  g_autoptr (SafeguardNewDate) latest = NULL;
  SafeguardDayNumber began = 0, last_held = 0;

  for (guint i = 0; i < n_rounds; i++)
    if (g_hash_table_contains (held, GUINT_TO_POINTER (rounds[i].ended)))
      last_held = MAX (last_held, rounds[i].ended);
    else
      began = MAX (began, rounds[i].ended);
  for (guint i = 0; i < n_rounds; i++)
    {
      const SafeguardMovableStep round = {rounds[i].id, rounds[i].alias, .began = began};
      g_autoptr (SafeguardNewDate) date = safeguard_new_date_find (result, &round, item, FALSE);

      if (date == NULL || !safeguard_new_date_is_later (date, latest, result))
        continue;
      g_clear_pointer (&latest, safeguard_new_date_free);
      latest = g_steal_pointer (&date);
    }

  if (latest == NULL || is_agreed_meeting (latest, last_held, result->context.at.day))
    return NULL;

  return g_steal_pointer (&latest);
}

/* An earlier meeting must not end a date that was agreed for a later one. */
static void
keep_agreed_meeting (SafeguardPlan *plan,
                     SafeguardChecklistItem *item,
                     SafeguardMovableStep *rounds,
                     guint n_rounds,
                     GHashTable *held)
{
  SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (item);
  g_autoptr (SafeguardNewDate) date
      = find_date_still_to_keep (plan->result, &parts, rounds, n_rounds, held);

  /* No entry is reported for naming the wrong round. */
  for (guint i = 0; i < n_rounds; i++)
    rounds[i].began = rounds[i].ended = 0;
  if (date == NULL)
    return;
  parts.state = SAFEGUARD_ITEM_STATE_DUE;
  parts.is_forecast = FALSE;
  if (safeguard_new_date_apply (date, &parts))
    safeguard_checklist_item_set_parts (item, &parts);
  safeguard_new_date_summarise (date, plan, item);
}

/* --- every duty */

void
safeguard_duties_use_new_dates (SafeguardPlan *plan)
{
  g_autoptr (GArray) rounds = g_array_new (FALSE, FALSE, sizeof (SafeguardMovableStep));
  SafeguardMovableStep round = {0};
  guint first = 0; /* of the rounds of this duty */

  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      /* A duty's rounds are listed in order, and the earlier ones have no clock. */
      if (g_strcmp0 (item->act, SAFEGUARD_EVENT_DUTY_DONE) != 0
          || (item->clock != NULL && !recurs (item->clock->rule)))
        continue;

      SafeguardDayNumber began = g_strcmp0 (round.alias, item->subject) == 0 ? round.ended : 0;

      if (g_strcmp0 (round.alias, item->subject) != 0)
        first = rounds->len;
      round = (SafeguardMovableStep){item->id, item->subject, .began = began, .ended = item->done};
      g_array_append_val (rounds, round);
      if (!safeguard_item_parts_is_open (item) && item->state != SAFEGUARD_ITEM_STATE_LATER)
        continue;

      g_autoptr (GHashTable) held = list_other_meetings (plan->result, item->subject);

      if (g_hash_table_size (held) == 0)
        use_new_date (plan, plan->items->pdata[i], &round);
      else
        keep_agreed_meeting (plan, plan->items->pdata[i],
                             &g_array_index (rounds, SafeguardMovableStep, first),
                             rounds->len - first, held);
    }
  safeguard_new_dates_warn (plan, (gconstpointer)rounds->data, rounds->len);
}
