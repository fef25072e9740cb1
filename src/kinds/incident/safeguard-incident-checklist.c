/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Puts an incident's checklist together from its subjects. */
#include "safeguard-incident-plan-private.h"

#include "safeguard-acts-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-limit-screen-private.h"
#include "safeguard-list-private.h"
#include "safeguard-local-review-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-review-checklist-private.h"
#include "safeguard-stage-private.h"

#define CLOSED "review-closed"

/* --- one item */

/* The packs' text for @key, or @otherwise. (transfer full) */
static char *
say (const GPtrArray *step, const char *key, const char *who, const char *otherwise)
{
  const char *text = safeguard_node_as_text (safeguard_review_step_pick (step, key), NULL);

  return text != NULL ? safeguard_template_fill (text, (const char *[]){"who", who, NULL})
                      : g_strdup (otherwise);
}

SafeguardChecklistItem *
safeguard_incident_item_new (const SafeguardIncidentPlan *self,
                             const char *rule,
                             SafeguardItemParts parts)
{
  g_autoptr (GPtrArray) step = safeguard_review_step_list_versions (self->layers, rule);
  g_autofree char *name = say (step, "name", parts.who, parts.name);
  g_autofree char *to_do = say (step, "do", parts.who, parts.to_do_label);
  g_autofree char *done = say (step, "done", parts.who, parts.done_label);
  const char *who = safeguard_node_as_text (safeguard_review_step_pick (step, "who"), NULL);
  gboolean is_shown = FALSE;

  safeguard_node_as_boolean (safeguard_review_step_pick (step, "in-summary"), NULL, &is_shown);
  if (who != NULL && (parts.clock == NULL || safeguard_clock_get_holder_name (parts.clock) == NULL))
    parts.who = who;
  parts.name = parts.subject != NULL && parts.name != NULL ? parts.name : name;
  parts.to_do_label = to_do;
  parts.done_label = done;
  parts.headline = safeguard_node_as_text (safeguard_review_step_pick (step, "headline"), NULL);
  parts.brief = safeguard_node_as_text (safeguard_review_step_pick (step, "short"), NULL);
  parts.why = safeguard_node_as_text (safeguard_review_step_pick (step, "why"), NULL);
  parts.is_minor = !is_shown && parts.urgency < SAFEGUARD_URGENCY_TODAY;

  return safeguard_checklist_item_new (&parts);
}

void
safeguard_incident_item_complete (SafeguardItemParts *parts, SafeguardEvent *event)
{
  if (event == NULL)
    return;
  parts->state = SAFEGUARD_ITEM_STATE_DONE;
  parts->done = safeguard_event_peek_moment (event)->day;
  parts->ended_by = safeguard_event_get_id (event);
  parts->ended_because = NULL;
}

gboolean
safeguard_incident_item_is_pending (const SafeguardItemParts *parts)
{
  return safeguard_item_parts_is_open (parts) || parts->state == SAFEGUARD_ITEM_STATE_LATER;
}

static gboolean
has_id (gconstpointer item, gconstpointer id)
{
  return g_str_equal (safeguard_checklist_item_peek_parts ((gpointer)item)->id, id);
}

SafeguardChecklistItem *
safeguard_incident_find_item (const SafeguardIncidentPlan *self, const char *id)
{
  guint place;

  return g_ptr_array_find_with_equal_func (self->plan->items, id, has_id, &place)
             ? self->plan->items->pdata[place]
             : NULL;
}

void
safeguard_incident_end_item (const SafeguardIncidentPlan *self, const char *id, const char *because)
{
  SafeguardChecklistItem *item = safeguard_incident_find_item (self, id);

  if (item == NULL
      || !safeguard_incident_item_is_pending (safeguard_checklist_item_peek_parts (item)))
    return;

  SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (item);

  parts.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
  parts.ended_because = because;
  safeguard_checklist_item_set_parts (item, &parts);
}

/* --- the procedure */

static gboolean
has_visited (const SafeguardProgress *progress, int stage)
{
  for (guint i = 0; i < progress->visits->len; i++)
    if ((int)g_array_index (progress->visits, SafeguardVisit, i).stage == stage)
      return TRUE;

  return FALSE;
}

/* The work of a stage is on the checklist even if no timescale or later act requires it. */
static void
add_stage_work (const SafeguardIncidentPlan *self, const SafeguardActRule *act, GPtrArray *steps)
{
  const SafeguardProcedure *procedure = self->process->procedure;
  const char *id = safeguard_review_step_say (self->layers, act->id, "stage");
  int position
      = id != NULL ? safeguard_procedure_find_stage (procedure, id, NULL) : SAFEGUARD_NO_STAGE;

  if ((position != 0 && !has_visited (self->process->progress, position))
      || g_ptr_array_find_with_equal_func (steps, act->id, has_id, NULL))
    return;

  const SafeguardStageRule *stage = safeguard_procedure_get_stage (procedure, (guint)position);
  g_autofree char *who = safeguard_stage_rule_name_holders (
      stage, safeguard_procedure_peek_actors (procedure), self->result->context.at.day);
  SafeguardItemParts parts
      = {act->id,
         act->name,
         stage->name,
         position == self->process->progress->stage
                 || (position == 0 && self->phase == SAFEGUARD_ITEM_STATE_LATER)
             ? SAFEGUARD_ITEM_STATE_DUE
             : SAFEGUARD_ITEM_STATE_NOT_RECORDED,
         .who = who,
         .act = act->id,
         .citations = stage->citations};

  g_ptr_array_add (steps, safeguard_checklist_item_new (&parts));
}

static void
add_process (const SafeguardIncidentPlan *self)
{
  g_autoptr (GPtrArray) steps = g_ptr_array_new_with_free_func (g_object_unref);

  safeguard_checklist_add_procedure (self->result, self->process, NULL, NULL, steps);
  for (guint i = 0; i < self->process->progress->n_acts; i++)
    add_stage_work (self, safeguard_procedure_get_act (self->process->procedure, i), steps);
  safeguard_incident_propose_rapid_review (self, steps);
  safeguard_incident_propose_local_review (self);
  safeguard_incident_propose_actions (self);
}

/* An act shows only one of its timescales, and a duty can outlast its step. */
static void
add_other_duties (const SafeguardIncidentPlan *self)
{
  g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (SAFEGUARD_RULING (self->result));
  g_autoptr (GHashTable) listed = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < self->plan->items->len; i++)
    {
      const SafeguardItemParts *item
          = safeguard_checklist_item_peek_parts (self->plan->items->pdata[i]);

      if (item->clock != NULL
          && (safeguard_incident_item_is_pending (item)
              || !safeguard_summary_is_owed (item->clock)))
        g_hash_table_add (listed, item->clock->rule->id);
    }
  for (guint i = 0; i < g_list_model_get_n_items (clocks); i++)
    {
      SafeguardClock *clock = safeguard_list_peek (clocks, i);

      if (clock->rule->kind == SAFEGUARD_TIMESCALE_KIND_DUTY && clock->dates.due.day != 0
          && !clock->rule->proposed && g_hash_table_add (listed, clock->rule->id)
          && safeguard_incident_find_item (self, clock->rule->id) == NULL)
        safeguard_checklist_add_clock (self->result, clock, NULL, NULL, NULL, self->plan->items);
    }
}

/* --- what every item needs */

static void
explain_end (const SafeguardIncidentPlan *self, SafeguardItemParts *parts)
{
  SafeguardEvent *event = parts->clock != NULL ? safeguard_clock_find_fallen (parts->clock) : NULL;

  if (event != NULL)
    event = safeguard_rapid_review_find (self->rapid, safeguard_event_get_event_type (event));
  parts->ended_by = event != NULL ? safeguard_event_get_id (event) : NULL;
  if (self->review != NULL && safeguard_review_ruling_is_not_needed (self->review, self->incident))
    parts->ended_because = "The recorded facts do not meet the criteria for a review.";
  else if (self->phase == SAFEGUARD_ITEM_STATE_NOT_NEEDED
           && safeguard_rapid_review_find (self->rapid, "criteria-not-met") != NULL)
    parts->ended_because = "The incident was found not to meet the criteria.";
  else
    parts->ended_because
        = self->is_closed ? "The review is closed." : "The review has moved on to a later step.";
}

/* The id of the event that started @clock, or NULL. */
static const char *
find_start (const SafeguardIncidentPlan *self, const SafeguardClock *clock)
{
  for (char **type = clock->rule->start.events; type != NULL && *type != NULL; type++)
    {
      SafeguardEvent *event = safeguard_rapid_review_find (self->rapid, *type);

      if (event != NULL && safeguard_event_peek_moment (event)->day == clock->started.day)
        return safeguard_event_get_id (event);
    }

  return NULL;
}

static void
finish_item (const SafeguardIncidentPlan *self, SafeguardChecklistItem *item)
{
  SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (item);
  g_auto (SafeguardSummaryParts) words = {0};
  gboolean is_pending = safeguard_incident_item_is_pending (&parts);

  if (parts.clock != NULL && parts.subject == NULL)
    parts.started_by = find_start (self, parts.clock);
  if (!is_pending && parts.state != SAFEGUARD_ITEM_STATE_DONE && parts.ended_because == NULL)
    explain_end (self, &parts);
  if (is_pending && parts.due != 0 && !parts.suggested)
    {
      /* The rows about the timetable give the dates within a rapid review. */
      parts.is_minor
          &= self->phase == SAFEGUARD_ITEM_STATE_DUE
             && (parts.subject != NULL
                 || (parts.clock != NULL
                     && safeguard_timescale_rule_tell (parts.clock->rule, "stage") != NULL));
      if (parts.headline == NULL && parts.clock != NULL
          && safeguard_timescale_rule_find_screen (parts.clock->rule, "headline") != NULL)
        {
          g_autofree char *by = safeguard_summary_say_by (parts.clock);

          safeguard_limit_tell_headline (&words, parts.clock->rule, parts.clock, by);
          parts.headline = words.headline;
          parts.brief = words.brief;
        }
    }
  if (is_pending && parts.why == NULL && g_list_model_get_n_items (parts.citations) > 0)
    parts.why = words.why = safeguard_summary_cite (
        parts.clock != NULL ? parts.clock->rule->name : parts.section, parts.citations);
  safeguard_checklist_item_set_parts (item, &parts);
}

/* --- the end of the review */

static gboolean
has_open_item (const SafeguardPlan *plan, gboolean or_minor)
{
  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      if (safeguard_item_parts_is_open (item) && (or_minor || !item->is_minor))
        return TRUE;
    }

  return FALSE;
}

static void
add_closing (const SafeguardIncidentPlan *self)
{
  const SafeguardActRule *act = safeguard_acts_find (self->process->procedure, CLOSED);
  guint missing;

  if (act == NULL || safeguard_incident_find_item (self, CLOSED) != NULL)
    return;

  gboolean is_ready = !has_open_item (self->plan, TRUE)
                      && safeguard_progress_is_in_order (self->process->progress, act, &missing);
  SafeguardItemParts parts
      = {CLOSED,
         act->name,
         .act = CLOSED,
         .citations = act->citations,
         .state = self->is_closed ? SAFEGUARD_ITEM_STATE_NOT_NEEDED
                  : is_ready      ? SAFEGUARD_ITEM_STATE_DUE
                                  : SAFEGUARD_ITEM_STATE_LATER,
         .ended_because
         = self->is_closed ? "The review ended when its actions were signed off." : NULL};

  g_ptr_array_add (self->plan->items, safeguard_incident_item_new (self, CLOSED, parts));
}

static void
show_minor_items (SafeguardPlan *plan)
{
  for (guint i = 0; i < plan->items->len; i++)
    {
      SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      parts.is_minor = FALSE;
      if (safeguard_item_parts_is_open (&parts))
        safeguard_checklist_item_set_parts (plan->items->pdata[i], &parts);
    }
}

/* Closing a review does not end a duty that has not been met, or cover a new report. */
static SafeguardRecordStatus
find_status (const SafeguardIncidentPlan *self)
{
  if (self->is_closed)
    return has_open_item (self->plan, TRUE) ? SAFEGUARD_RECORD_STATUS_OPEN
                                            : SAFEGUARD_RECORD_STATUS_CLOSED;
  for (guint i = self->rapid->events->len; i-- > 0;)
    {
      const char *type = safeguard_event_get_event_type (self->rapid->events->pdata[i]);

      if (g_str_equal (type, SAFEGUARD_EVENT_RESUMED))
        break;
      if (g_str_equal (type, SAFEGUARD_EVENT_PAUSED)
          && !safeguard_incident_history_is_new (self->result, NULL))
        return SAFEGUARD_RECORD_STATUS_ON_HOLD;
    }

  return SAFEGUARD_RECORD_STATUS_OPEN;
}

void
safeguard_incident_fill_plan (SafeguardPlan *plan)
{
  SafeguardResult *result = plan->result;
  g_autoptr (SafeguardRapidReview) rapid = safeguard_rapid_review_new (result);
  SafeguardIncidentPlan self = {plan,
                                result,
                                rapid->reviews->layers,
                                safeguard_result_get_incident (result),
                                safeguard_result_get_review (result),
                                safeguard_result_find_part (result, SAFEGUARD_TYPE_REVIEW_RULING),
                                rapid,
                                safeguard_rapid_review_get_phase (rapid)};

  self.is_closed = self.process != NULL && self.process->progress->outcome != NULL;
  self.is_past_first_steps = self.is_closed || safeguard_incident_history_is_reviewed (result);
  safeguard_incident_propose_follow_up (&self);
  safeguard_incident_propose_immediate_actions (&self);
  if (self.process != NULL)
    add_process (&self);
  add_other_duties (&self);
  for (guint i = 0; i < plan->items->len; i++)
    finish_item (&self, plan->items->pdata[i]);
  if (self.process != NULL)
    add_closing (&self);
  safeguard_incident_propose_advice (&self);
  if (!plan->is_verdict && !has_open_item (plan, FALSE))
    show_minor_items (plan);
  plan->status = find_status (&self);
  if (plan->answer.danger || self.review == NULL)
    return;
  safeguard_review_ruling_add_local_notices (self.review, &plan->answer);
  safeguard_incident_describe_decisions (&self);
  safeguard_incident_describe_rapid_review (&self);
  safeguard_incident_describe_actions (&self);
}
