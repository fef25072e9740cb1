/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What a rapid review adds to an incident's summary and next steps. */
#include "safeguard-rapid-review-private.h"

#include <string.h>

#include "safeguard-acts-private.h"
#include "safeguard-list-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-vote-event-private.h"
#include "safeguard-vote-private.h"

/* The checklist has the rest. */
#define MAX_ACTIONS_SHOWN 5

/* --- the summary */

static void
take_row (SafeguardSummaryParts *parts, const char *name, char *text)
{
  safeguard_summary_add_row (parts, name, text);
  g_free (text);
}

/* An action to keep a child safe is for now, unless people agreed a date. */
static SafeguardSummaryStep *
make_step (const SafeguardImmediateAction *action, SafeguardDayNumber today)
{
  g_autofree char *act = g_strconcat (action->name, ".", NULL);
  g_autofree char *day = action->due != 0 ? safeguard_day_number_to_text (action->due) : NULL;
  g_autofree char *by = day == NULL           ? g_strdup ("now")
                        : action->due < today ? g_strdup_printf ("today (overdue since %s)", day)
                                              : g_strdup_printf ("by %s", day);

  return safeguard_summary_step_new (act, action->who, by, action->due, NULL);
}

/* An action with no date is for now, so it comes first. */
static int
compare_due (gconstpointer a, gconstpointer b)
{
  const SafeguardImmediateAction *one = *(const SafeguardImmediateAction *const *)a;
  const SafeguardImmediateAction *other = *(const SafeguardImmediateAction *const *)b;

  return (one->due > other->due) - (one->due < other->due);
}

/* An agreed action stays in the summary until it is done, even after the review has been sent. */
static void
add_agreed_actions (const SafeguardRapidReview *self, SafeguardSummaryParts *parts)
{
  g_autoptr (GPtrArray) actions = safeguard_rapid_review_list_actions (self);
  SafeguardDayNumber today = self->result->context.at.day;
  guint n = 0, n_urgent = 0, place = 0;

  g_ptr_array_sort (actions, compare_due);
  for (; place < parts->steps->len && !parts->danger; place++)
    {
      g_autoptr (GDate) due = safeguard_summary_step_get_due_day (parts->steps->pdata[place]);

      if (due != NULL || parts->action != SAFEGUARD_ACTION_REFER_NOW)
        break;
    }
  for (guint i = 0; i < actions->len; i++)
    {
      const SafeguardImmediateAction *action = actions->pdata[i];

      if (action->agreed == NULL || action->done != NULL)
        continue;
      n_urgent += action->due <= today;
      if (n++ < MAX_ACTIONS_SHOWN)
        g_ptr_array_insert (parts->steps, parts->danger ? -1 : (int)place++,
                            make_step (action, today));
    }
  if (n > MAX_ACTIONS_SHOWN)
    take_row (
        parts, "actions",
        g_strdup_printf ("%u immediate actions are not done. The checklist has them all.", n));
  if (n > 0 && !parts->danger)
    safeguard_summary_sort_steps (parts);
  if (n_urgent == 0 || parts->danger || parts->urgency >= SAFEGUARD_URGENCY_TODAY)
    return;

  /* The headline must say why the record is urgent. */
  g_free (parts->headline);
  g_free (parts->brief);
  parts->urgency = SAFEGUARD_URGENCY_TODAY;
  parts->headline
      = g_strdup_printf ("Today, carry out the immediate %s agreed to keep children safe.",
                         n_urgent == 1 ? "action that was" : "actions that were");
  parts->brief = g_strdup ("Today: carry out the agreed action");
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

void
safeguard_rapid_review_summarise (SafeguardResult *result, SafeguardSummaryParts *parts)
{
  g_autoptr (SafeguardRapidReview) self = safeguard_rapid_review_new (result);
  SafeguardItemState phase = safeguard_rapid_review_get_phase (self);

  if (safeguard_rapid_review_find (self, SAFEGUARD_EVENT_ACTION_AGREED) != NULL)
    add_agreed_actions (self, parts);
  if (parts->danger || (phase != SAFEGUARD_ITEM_STATE_DUE && phase != SAFEGUARD_ITEM_STATE_LATER))
    return;
  add_quorum (self, parts);
  add_sign_offs (self, parts);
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
offer_actions (const SafeguardRapidReview *self, gboolean is_over, GPtrArray *out)
{
  g_autoptr (GPtrArray) actions = safeguard_rapid_review_list_actions (self);
  g_autoptr (GPtrArray) open = g_ptr_array_new ();

  for (guint i = 0; i < actions->len; i++)
    {
      const SafeguardImmediateAction *action = actions->pdata[i];

      if (action->done == NULL && (action->agreed != NULL || action->is_new || !is_over))
        g_ptr_array_add (open, actions->pdata[i]);
    }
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
  SafeguardMeetingRuling *meeting = safeguard_result_get_meeting (result);
  SafeguardItemState phase = safeguard_rapid_review_get_phase (self);

  offer_actions (self,
                 phase == SAFEGUARD_ITEM_STATE_NOT_RECORDED
                     || (review != NULL && review->progress->outcome != NULL),
                 out);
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
  if (is_running && meeting != NULL && meeting->answer.answer == SAFEGUARD_QUORATE_NO)
    offer (result, out, SAFEGUARD_EVENT_PANEL_CONVENED, TRUE);
  offer (result, out, SAFEGUARD_EVENT_PANEL_ATTENDED, has_met);
  offer (result, out, SAFEGUARD_EVENT_RECOMMENDATION, has_met && self->recommendation == NULL);
  offer (result, out, SAFEGUARD_EVENT_PARTNER_SIGNED_OFF, has_met && self->last_sign_off == NULL);
  offer (result, out, SAFEGUARD_EVENT_VOTE, needs_vote (self, phase));
}
