/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Fits a partnership's own timetable for a review around its plan and the national deadlines. */
#include "safeguard-incident-plan-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-local-events-private.h"
#include "safeguard-review-checklist-private.h"

#define RETIMED "safeguard-retimed"
#define PARTS(item) safeguard_checklist_item_peek_parts (item)

static gboolean
counts_back_from (const SafeguardClock *clock, const SafeguardClock *deadline)
{
  return clock->rule->before && clock->rule->start.kind == SAFEGUARD_START_DUE_OF
         && g_str_equal (clock->rule->start.due_of, deadline->rule->id)
         && safeguard_summary_is_owed ((SafeguardClock *)clock);
}

void
safeguard_local_dates_follow_plan (SafeguardReviewRuling *review)
{
  SafeguardProceedingRuling *process = SAFEGUARD_PROCEEDING_RULING (review);
  const SafeguardClock *deadline = safeguard_review_ruling_find_publication (review);
  GPtrArray *clocks = process->clocks.clocks;

  if (review->local == NULL || review->local->planned == 0 || deadline == NULL)
    return;
  /* Planning to miss the national deadline does not put off the work while it can still be met. */
  if (review->local->planned >= deadline->dates.due.day
      && review->local->planned_on <= deadline->dates.due.day
      && process->progress->holds.all->len == 0)
    return;

  SafeguardMoment planned = safeguard_moment_from_day (review->local->planned);

  for (guint i = 0; i < clocks->len; i++)
    {
      SafeguardClock *old = clocks->pdata[i];
      g_autoptr (SafeguardClock) moved
          = counts_back_from (old, deadline) ? safeguard_timescales_start_from (
                safeguard_procedure_peek_timescales (process->procedure), old->rule->id, &planned,
                NULL, deadline->circumstances->at, NULL)
                                             : NULL;

      /* An earlier plan does not make a step late before the plan was made. */
      if (moved == NULL
          || moved->dates.due.day < MIN (old->dates.due.day, review->local->planned_on))
        continue;
      if (old->holder != NULL)
        safeguard_clock_give_holder (moved, old->holder);
      clocks->pdata[i] = g_steal_pointer (&moved);
      g_object_unref (old);
    }
}

gboolean
safeguard_incident_item_is_retimed (SafeguardChecklistItem *item)
{
  return g_object_get_data (G_OBJECT (item), RETIMED) != NULL;
}

static void
retime (SafeguardChecklistItem *item, SafeguardItemParts parts, SafeguardDayNumber due)
{
  if (parts.citations == NULL && parts.clock != NULL)
    parts.citations = parts.clock->rule->citations;
  parts.clock = NULL;
  parts.due = due;
  parts.suggested = due != 0;
  safeguard_checklist_item_set_parts (item, &parts);
  g_object_set_data (G_OBJECT (item), RETIMED, item);
}

/* Nobody can be late in sharing a report that has not been written. The draft is what is late. */
static void
wait_for_earlier_step (const SafeguardIncidentPlan *self, SafeguardChecklistItem *item)
{
  SafeguardItemParts parts = *PARTS (item);

  if (!safeguard_item_parts_is_open (&parts) || parts.clock == NULL || !parts.clock->rule->before)
    return;

  const char **acts
      = safeguard_review_step_find (self->changes, safeguard_incident_item_get_rule (item))
            ->waits_for;
  SafeguardChecklistItem *earlier = safeguard_incident_has_listed_act (self, acts, TRUE)
                                        ? NULL
                                        : safeguard_incident_find_item (self, acts[0]);

  if (earlier == NULL || !safeguard_incident_item_is_pending (PARTS (earlier)))
    return;
  /* Many records leave out the draft, so a national duty waits only if the draft is known to be
   * delayed. */
  if (safeguard_review_step_is (self->changes, parts.id, "milestone")
      && self->process->progress->holds.all->len == 0)
    return;
  parts.state = SAFEGUARD_ITEM_STATE_LATER;
  if (parts.due <= self->result->context.at.day)
    retime (item, parts, 0);
  else
    safeguard_checklist_item_set_parts (item, &parts);
}

SafeguardDayNumber
safeguard_incident_find_last_resumption (const SafeguardIncidentPlan *self)
{
  const GPtrArray *holds = self->process->progress->holds.all;
  SafeguardDayNumber last = 0;

  for (guint i = 0; i < holds->len; i++)
    {
      const SafeguardProcessHold *hold = holds->pdata[i];

      if (hold->ended != NULL)
        last = MAX (last, safeguard_event_peek_moment (hold->ended)->day);
    }

  return last;
}

/* A step that waited for the draft cannot be due on a date that a hold has overtaken. */
static void
clear_overtaken_date (const SafeguardIncidentPlan *self,
                      SafeguardChecklistItem *item,
                      SafeguardDayNumber resumed)
{
  const char *rule = safeguard_incident_item_get_rule (item);
  SafeguardItemParts parts = *PARTS (item);

  if (!safeguard_item_parts_is_open (&parts) || parts.clock == NULL || !parts.clock->rule->before
      || parts.due >= resumed || safeguard_review_step_find (self->changes, rule)->waits_for == NULL
      || safeguard_review_step_say (self->changes, rule, "on-hold") == NULL)
    return;
  parts.state = SAFEGUARD_ITEM_STATE_DUE;
  parts.rank_day = parts.due;
  parts.is_minor = FALSE;
  retime (item, parts, 0);
}

/* The steps that lead up to the item at @position get its date, if their own is later. */
static void
keep_within_deadline (const SafeguardIncidentPlan *self, guint position)
{
  const GPtrArray *items = self->plan->items;
  const SafeguardItemParts *goal = PARTS (items->pdata[position]);
  gboolean is_missed = goal->due < self->result->context.at.day;
  /* Missing the date for sending the report does not give the earlier steps more time. */
  gboolean is_limit
      = is_missed ? g_str_equal (goal->id, SAFEGUARD_EVENT_REPORT_SENT) : !goal->suggested;

  if (goal->due == 0 || !is_limit || !safeguard_incident_item_is_pending (goal)
      || !safeguard_review_step_is (self->changes, goal->id, "milestone"))
    return;

  int first_stage
      = self->rapid_stage
        + (safeguard_incident_get_stage (self, items->pdata[position]) != self->rapid_stage);

  for (guint i = position;
       i-- > 0 && safeguard_incident_get_stage (self, items->pdata[i]) >= first_stage;)
    {
      const SafeguardItemParts *step = PARTS (items->pdata[i]);
      gboolean can_move = safeguard_incident_item_is_pending (step)
                          && step->state != SAFEGUARD_ITEM_STATE_OVERDUE;

      /* An agency keeps the date in the letter that it was sent. */
      if (step->due > goal->due && step->clock != NULL && can_move
          && g_strcmp0 (step->act, SAFEGUARD_EVENT_INFORMATION_RECEIVED) != 0
          && !safeguard_review_step_is (self->changes, step->id, "milestone"))
        retime (items->pdata[i], *step, goal->due);
    }
}

void
safeguard_incident_fit_local_dates (const SafeguardIncidentPlan *self)
{
  SafeguardDayNumber resumed = safeguard_incident_find_last_resumption (self);

  for (guint i = 0; i < self->plan->items->len; i++)
    {
      wait_for_earlier_step (self, self->plan->items->pdata[i]);
      clear_overtaken_date (self, self->plan->items->pdata[i], resumed);
    }
  for (guint i = 0; self->rapid_stage != SAFEGUARD_NO_STAGE && i < self->plan->items->len; i++)
    keep_within_deadline (self, i);
}
