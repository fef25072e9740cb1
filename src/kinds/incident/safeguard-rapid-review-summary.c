/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What a rapid review adds to an incident's summary and next steps. */
#include "safeguard-incident-plan-private.h"

#include <string.h>

#include "safeguard-acts-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-list-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-review-returns-private.h"
#include "safeguard-vote-event-private.h"
#include "safeguard-vote-private.h"

/* --- the summary */

static void
take_row (SafeguardSummaryParts *parts, const char *name, char *text)
{
  safeguard_summary_add_row (parts, name, text);
  g_free (text);
}

static void
add_quorum (const SafeguardRapidReview *self, SafeguardSummaryParts *parts)
{
  SafeguardMeetingRuling *meeting = safeguard_result_get_meeting (self->result);
  SafeguardQuorate answer
      = meeting != NULL ? meeting->answer.answer : SAFEGUARD_QUORATE_UNDETERMINED;

  if (self->attendance->len == 0)
    return;
  if (answer != SAFEGUARD_QUORATE_YES && answer != SAFEGUARD_QUORATE_NO
      && answer != SAFEGUARD_QUORATE_CHAIR_DECIDES)
    {
      safeguard_summary_add_row (
          parts, "panel",
          "The panel has met. The rules included in libsafeguard do not show "
          "whether it was quorate.");
      return;
    }

  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (meeting));
  GListModel *steps = safeguard_summary_get_steps (summary);
  GString *text = g_string_new (safeguard_summary_get_headline (summary));

  if (safeguard_meeting_is_suggested (meeting->meeting))
    g_string_append (text, " This quorum is a suggestion.");
  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    g_string_append_printf (text, " %s",
                            safeguard_summary_step_get_act (safeguard_list_peek (steps, i)));
  take_row (parts, "panel", g_string_free (text, FALSE));
}

static void
add_sign_offs (const SafeguardRapidReview *self, SafeguardSummaryParts *parts)
{
  g_autofree const char **waiting = safeguard_rapid_review_list_unsigned (self);
  g_autofree char *names
      = safeguard_actors_list (safeguard_procedure_peek_actors (self->reviews->procedure), waiting);
  g_autoptr (GString) text = g_string_new (NULL);

  if (self->recommendation != NULL)
    g_string_append_printf (text, "The panel recommends %s. ",
                            safeguard_event_get_recommendation (self->recommendation)->name);
  else if (safeguard_rapid_review_find (self, SAFEGUARD_EVENT_PARTNER_SIGNED_OFF) == NULL)
    return;
  if (waiting[0] == NULL)
    g_string_append (text, "Every partner has signed off the rapid review.");
  else if (safeguard_rapid_review_find (self, SAFEGUARD_EVENT_RAPID_REVIEW_SIGNED_OFF) != NULL)
    g_string_append_printf (text, "No sign-off is recorded from %s.", names);
  else
    g_string_append_printf (text, "Get sign-off from %s.", names);
  safeguard_summary_add_row (parts, "review", text->str);
}

/* The dated items that are not steps of the summary. A suggestion after the review's own due date
 * would mislead. */
static void
add_timetable (const SafeguardIncidentPlan *self)
{
  g_autoptr (GPtrArray) clocks = g_ptr_array_new ();
  SafeguardClock *review
      = safeguard_review_find_clock (self->process, SAFEGUARD_CLOCK_RAPID_REVIEW);

  for (guint i = 0; i < self->plan->items->len; i++)
    {
      const SafeguardItemParts *item
          = safeguard_checklist_item_peek_parts (self->plan->items->pdata[i]);

      if (!item->is_minor || item->clock == NULL || item->due == 0
          || !safeguard_incident_item_is_pending (item)
          || safeguard_timescale_rule_tell (item->clock->rule, "stage") == NULL
          || g_ptr_array_find (clocks, item->clock, NULL))
        continue;
      if (item->suggested
              ? safeguard_clock_is_open_suggestion (item->clock)
                    && (review == NULL || item->due <= review->dates.due.day)
              : item->due > self->result->context.at.day || !safeguard_item_parts_is_open (item))
        g_ptr_array_add (clocks, item->clock);
    }
  safeguard_review_add_timetable (self->process, clocks, &self->plan->answer);
}

void
safeguard_incident_describe_rapid_review (const SafeguardIncidentPlan *self)
{
  if (self->phase != SAFEGUARD_ITEM_STATE_DUE && self->phase != SAFEGUARD_ITEM_STATE_LATER)
    return;
  add_timetable (self);
  add_quorum (self->rapid, &self->plan->answer);
  add_sign_offs (self->rapid, &self->plan->answer);
}

/* --- next steps */

static void
offer (SafeguardResult *result, GPtrArray *out, const char *type, gboolean applies)
{
  if (applies)
    {
      safeguard_acts_add_step (result, out, type, NULL);
      return;
    }
  for (guint i = out->len; i-- > 0;)
    if (strcmp (safeguard_next_step_get_act (out->pdata[i]), type) == 0)
      g_ptr_array_remove_index (out, i);
}

static void
offer_actions (const SafeguardRapidReview *self, GPtrArray *out)
{
  const GPtrArray *items = safeguard_result_peek_plan (self->result)->ranked;
  g_autoptr (GPtrArray) open = g_ptr_array_new ();

  for (guint i = 0; i < items->len; i++)
    if (g_strcmp0 (safeguard_checklist_item_get_act (items->pdata[i]),
                   SAFEGUARD_EVENT_IMMEDIATE_ACTION_DONE)
        == 0)
      g_ptr_array_add (open, items->pdata[i]);
  if (open->len == 0)
    return;

  g_autoptr (SafeguardFields) fields = safeguard_rapid_review_offer_actions (open);

  safeguard_result_add_step (self->result, out, fields, NULL);
}

/* Whether the policy has a rule for voting on @decision, and no such vote has been held. */
static gboolean
may_vote (SafeguardResult *result, const char *decision)
{
  SafeguardGovernance *governance = safeguard_policy_get_governance (result->context.policy, NULL);
  const GPtrArray *votes = safeguard_list_peek_all (safeguard_result_get_votes (result));

  for (guint i = 0; i < votes->len; i++)
    {
      SafeguardConclusion conclusion;

      if (safeguard_ruling_conclude (votes->pdata[i], &conclusion)
          && strcmp (conclusion.subject, decision) == 0)
        return FALSE;
    }

  return governance != NULL
         && g_strv_contains ((const char *const *)governance->vote_ids, decision);
}

static gboolean
needs_vote (const SafeguardRapidReview *self, SafeguardItemState phase)
{
  const SafeguardProgress *progress
      = SAFEGUARD_PROCEEDING_RULING (safeguard_result_get_review (self->result))->progress;

  if (phase == SAFEGUARD_ITEM_STATE_LATER)
    return progress->stage != SAFEGUARD_NO_STAGE
           && may_vote (self->result, "notify-serious-incident");

  return phase != SAFEGUARD_ITEM_STATE_NOT_NEEDED && progress->outcome == NULL
         && safeguard_rapid_review_has_met (self) && !safeguard_rapid_review_is_decided (self)
         && may_vote (self->result, "commission-local-review");
}

void
safeguard_rapid_review_add_steps (SafeguardResult *result, GPtrArray *out)
{
  g_autoptr (SafeguardRapidReview) self = safeguard_rapid_review_new (result);
  SafeguardProceedingRuling *review
      = safeguard_result_find_part (result, SAFEGUARD_TYPE_REVIEW_RULING);
  SafeguardItemState phase = safeguard_rapid_review_get_phase (self);

  offer_actions (self, out);
  if (review == NULL)
    return;

  gboolean is_running = phase == SAFEGUARD_ITEM_STATE_DUE;
  gboolean has_met = is_running && safeguard_rapid_review_has_met (self);
  gboolean is_waiting = review->returns->missing->len > 0 && review->progress->outcome == NULL;

  if (is_running)
    offer (result, out, SAFEGUARD_EVENT_INFORMATION_REQUESTED, TRUE);
  if (is_waiting)
    offer (result, out, SAFEGUARD_EVENT_INFORMATION_RECEIVED, TRUE);
  if (review->returns->complete.day != 0)
    offer (result, out, SAFEGUARD_EVENT_RETURNS_COMPLETE, FALSE);
  offer (result, out, SAFEGUARD_EVENT_REMINDER_SENT, is_waiting);
  offer (result, out, SAFEGUARD_EVENT_PANEL_ATTENDED, has_met);
  offer (result, out, SAFEGUARD_EVENT_RECOMMENDATION, has_met && self->recommendation == NULL);
  offer (result, out, SAFEGUARD_EVENT_PARTNER_SIGNED_OFF, has_met && self->last_sign_off == NULL);
  offer (result, out, SAFEGUARD_EVENT_VOTE, needs_vote (self, phase));
}
