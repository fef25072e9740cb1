/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks about an action to make children safe after a milestone has ended its step. A review does
 * not show that it was done. The step itself stays ended, so that a new report can make it urgent
 * again. */
#include "safeguard-incident-internal.h"

#include "area/safeguard-area-record-private.h"
#include "safeguard-review-checklist-private.h"
#include "safeguard-review-terms-private.h"
#include "safeguard-text-private.h"

#define PARTS(item) safeguard_checklist_item_peek_parts (item)

static SafeguardEntry
find_entry (const SafeguardIncidentPlan *self, SafeguardEvent *event)
{
  return safeguard_result_find_entry (self->result, event, NULL);
}

/* The milestone that ended @check, or otherwise the first that came before anyone had done it. */
static SafeguardEvent *
find_milestone (const SafeguardIncidentPlan *self, const SafeguardItemParts *check)
{
  const GPtrArray *milestones = safeguard_incident_history_peek_milestones (self->result);
  SafeguardEvent *end
      = check->ended_by != NULL
            ? safeguard_history_find (self->result->context.history, check->ended_by)
            : NULL;

  if (check->is_ended_undone)
    return end;

  gboolean is_done = check->state == SAFEGUARD_ITEM_STATE_DONE && end != NULL;

  for (guint i = 0; i < milestones->len; i++)
    if (!is_done || find_entry (self, milestones->pdata[i]).number < find_entry (self, end).number)
      return milestones->pdata[i];

  return NULL;
}

/* Someone who enters an old review cannot be expected to know. Nor can a subject handle answer, or
 * a simple file, whose events were never entered. */
static gboolean
can_ask (const SafeguardIncidentPlan *self, SafeguardEvent *milestone)
{
  return !safeguard_result_is_old_entry (self->result, milestone)
         && safeguard_imported_find (self->result) == NULL
         && !safeguard_area_is_for_handle (self->result->context.area);
}

/* The duty to notify or to send the rapid review, if the record was closed before it was done. */
static SafeguardChecklistItem *
find_duty_after_closure (const SafeguardIncidentPlan *self)
{
  SafeguardChecklistItem *done_later = NULL;

  for (const char *const *id = safeguard_review_group ("informs-panel");
       self->is_closed && *id != NULL; id++)
    {
      SafeguardChecklistItem *duty = safeguard_incident_find_item (self, *id);

      if (duty != NULL && safeguard_item_parts_is_open (PARTS (duty)))
        return duty;
      if (duty != NULL && PARTS (duty)->done > self->process->progress->closed.day)
        done_later = duty;
    }

  return done_later;
}

/* Whether anything for today, other than @duty, has a better claim to the headline. */
static gboolean
has_other_urgent_work (const SafeguardIncidentPlan *self, SafeguardChecklistItem *duty)
{
  for (guint i = 0; i < self->plan->items->len; i++)
    {
      const SafeguardItemParts *item = PARTS (self->plan->items->pdata[i]);

      if (self->plan->items->pdata[i] != duty && safeguard_item_parts_is_open (item)
          && item->clock == NULL && item->urgency >= SAFEGUARD_URGENCY_TODAY)
        return TRUE;
    }

  return self->plan->answer.danger;
}

/* The check goes first, and the headline keeps the date of @duty. */
static void
lead_before (const SafeguardIncidentPlan *self,
             SafeguardChecklistItem *duty,
             SafeguardItemParts *parts)
{
  SafeguardSummaryParts *answer = &self->plan->answer;
  const char *then = self->plan->also_asked == duty && answer->headline != NULL
                         ? answer->headline
                         : PARTS (duty)->headline;

  if (then == NULL || !safeguard_item_parts_is_open (PARTS (duty))
      || has_other_urgent_work (self, duty))
    return;
  safeguard_text_take (
      &answer->headline,
      g_strconcat (parts->headline, " ", then, g_str_has_suffix (then, ".") ? "" : ".", NULL));
  safeguard_text_take (&answer->brief, g_strdup (parts->brief));
  safeguard_summary_set_why (answer, parts->why, parts->citations);
  if (g_list_model_get_n_items (parts->citations) > 0)
    safeguard_summary_set_rule (answer, self->layers, parts->citations, NULL, NULL);
  self->plan->also_asked = duty;
  for (guint i = 0; i < self->plan->items->len; i++)
    {
      SafeguardItemParts other = *PARTS (self->plan->items->pdata[i]);

      if (other.advice_place++ != 0)
        safeguard_checklist_item_set_parts (self->plan->items->pdata[i], &other);
    }
  parts->advice_place = 1;
}

/* Why nobody is asked any longer, or NULL. */
static const char *
explain_end (const SafeguardIncidentPlan *self,
             const SafeguardItemParts *check,
             gboolean is_closed_early)
{
  if (safeguard_incident_item_is_pending (check))
    return "The action itself is open.";
  if (!check->is_ended_undone)
    return "The record no longer calls for the action.";
  if (safeguard_rapid_review_find (self->rapid, *safeguard_review_group ("gives-panels-answer")))
    return "The national panel has answered.";

  return self->is_closed && !is_closed_early ? "The review is closed." : NULL;
}

static void
ask_about (const SafeguardIncidentPlan *self, const char *action)
{
  g_autofree char *step = g_strconcat (action, "-unrecorded", NULL);
  g_autofree char *id
      = safeguard_item_make_id (SAFEGUARD_EVENT_IMMEDIATE_ACTION_DONE, action, NULL);
  SafeguardChecklistItem *item = safeguard_incident_find_item (self, id);
  SafeguardEvent *milestone = item != NULL ? find_milestone (self, PARTS (item)) : NULL;

  if (milestone == NULL || !can_ask (self, milestone))
    return;

  const SafeguardItemParts *check = PARTS (item);
  SafeguardChecklistItem *duty = find_duty_after_closure (self);
  SafeguardItemParts parts = {.id = step,
                              .name = safeguard_review_step_say (self->changes, step, "name"),
                              .to_do_label = safeguard_review_step_say (self->changes, step, "do"),
                              .done_label = check->done_label,
                              .why = safeguard_review_step_say (self->changes, step, "why"),
                              .section = check->section,
                              .who = check->who,
                              .citations = check->citations,
                              .state = SAFEGUARD_ITEM_STATE_DUE,
                              .act = check->act,
                              .subject = action,
                              .subject_field = check->subject_field,
                              .urgency = SAFEGUARD_URGENCY_NEXT};

  if (check->state == SAFEGUARD_ITEM_STATE_DONE)
    {
      parts.state = check->state;
      parts.done = check->done;
      parts.ended_by = check->ended_by;
    }
  else if ((parts.ended_because = explain_end (self, check, duty != NULL)) != NULL)
    parts.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
  else if (duty != NULL && safeguard_review_group_has ("checks-other-children", action))
    {
      parts.urgency = SAFEGUARD_URGENCY_TODAY;
      parts.to_do_label = safeguard_review_step_say (self->changes, "closed-too-soon", "do");
      parts.headline = safeguard_review_step_say (self->changes, "closed-too-soon", "headline");
      parts.brief = safeguard_review_step_say (self->changes, "closed-too-soon", "short");
      lead_before (self, duty, &parts);
    }
  safeguard_plan_add (self->plan, &parts);
}

void
safeguard_unrecorded_actions_propose (const SafeguardIncidentPlan *self)
{
  for (const char *const *action = safeguard_review_group ("asked-if-undone"); *action != NULL;
       action++)
    ask_about (self, *action);
}
