/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist of a meeting: its attendance, its quorum, its votes and what follows from them. */
#include "safeguard-kind-meeting-private.h"

#include "safeguard-actions-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-list-private.h"
#include "safeguard-meeting-motions-private.h"
#include "safeguard-meeting-summary-private.h"
#include "safeguard-sitting-private.h"
#include "safeguard-step-done-private.h"
#include "safeguard-text-danger-private.h"
#include "safeguard-vote-private.h"
#include "safeguard-vote-steps-private.h"
#include "safeguard-worded-item-private.h"
#include "safeguard-separate-posts-private.h"

#define COVERED "The step for the meeting's quorum covers this decision."
#define UNAFFECTED "The attendance does not change the outcome."

/* The item is done if @event is given. @values is NULL unless the step is about a vote. */
static SafeguardChecklistItem *
add_item (SafeguardPlan *plan,
          const char *step,
          const char *const *values,
          SafeguardEvent *event,
          SafeguardItemParts parts)
{
  if (event != NULL)
    {
      parts.state = SAFEGUARD_ITEM_STATE_DONE;
      parts.done = safeguard_event_peek_moment (event)->day;
      parts.ended_by = safeguard_event_get_id (event);
    }
  if (parts.state != SAFEGUARD_ITEM_STATE_NOT_NEEDED)
    parts.ended_because = NULL;

  return safeguard_plan_add_worded (plan, step, values, parts);
}

/* --- the meeting */

/* A meeting often starts its agenda while it waits for a late member. That needs no step if it is
 * the opening item, or if the record would show any decision that was made. */
static gboolean
is_while_waiting (SafeguardMeetingRuling *ruling, guint item, gboolean has_decisions)
{
  SafeguardMeeting *meeting = ruling->meeting;
  SafeguardMoment at = safeguard_meeting_item_get_moment (meeting, meeting->items->pdata[item]);

  return ruling->is_whole && ruling->spells[item] < ruling->sitting->assembled
         && (has_decisions || safeguard_moment_compare (&at, &meeting->moment) <= 0);
}

static guint
count_items (SafeguardMeetingRuling *ruling, SafeguardQuorate answer, gboolean has_decisions)
{
  guint n = 0;

  for (guint i = 0; i < ruling->meeting->items->len; i++)
    n += ruling->item_answers[i] == answer && !is_while_waiting (ruling, i, has_decisions);

  return n;
}

typedef struct
{
  guint all, quorate, not_quorate, for_chair;
} DecisionCounts;

/* Counts the decisions without a vote, and warns about any that may not be valid. */
static DecisionCounts
check_decisions (SafeguardPlan *plan, const GPtrArray *events)
{
  DecisionCounts counts = {0};
  gboolean lacks_vote = FALSE;

  for (guint i = 0; i < events->len; i++)
    if (safeguard_meeting_event_get_type_of (events->pdata[i]) == SAFEGUARD_MEETING_DECISION)
      {
        SafeguardQuorate quorate
            = safeguard_meeting_get_decision_quorum (plan->result, events->pdata[i]);

        counts.all++;
        counts.quorate += quorate == SAFEGUARD_QUORATE_YES;
        counts.not_quorate += quorate == SAFEGUARD_QUORATE_NO;
        counts.for_chair += quorate == SAFEGUARD_QUORATE_CHAIR_DECIDES;
        lacks_vote
            = lacks_vote || safeguard_meeting_decision_lacks_vote (plan->result, events->pdata[i]);
      }
  if (counts.not_quorate > 0)
    g_ptr_array_add (plan->answer.notices,
                     g_strdup_printf ("%u %s made while the meeting was not quorate.",
                                      counts.not_quorate,
                                      counts.not_quorate == 1 ? "decision was" : "decisions were"));
  if (lacks_vote)
    safeguard_summary_add_notice (&plan->answer, "A decision seems to be about a matter that has a "
                                                 "voting rule. If it is, record the vote too.");

  return counts;
}

/* A member who arrives late may still be there for every agenda item and vote. */
static gboolean
was_quorate_for_business (SafeguardPlan *plan,
                          SafeguardMeetingRuling *ruling,
                          DecisionCounts decisions)
{
  const GPtrArray *votes = safeguard_list_peek_all (safeguard_result_get_votes (plan->result));
  guint n_items = ruling->meeting->items->len;

  for (guint i = 0; i < votes->len; i++)
    {
      const SafeguardVote *vote = SAFEGUARD_VOTE_RULING (votes->pdata[i])->vote;

      if (!vote->is_replaced && vote->quorate != 0 && vote->quorate != SAFEGUARD_QUORATE_YES)
        return FALSE;
    }

  return n_items + votes->len + decisions.all > 0 && decisions.quorate == decisions.all
         && count_items (ruling, SAFEGUARD_QUORATE_YES, FALSE) == n_items;
}

static gboolean
has_vote_for_chair (SafeguardResult *result)
{
  const GPtrArray *votes = safeguard_list_peek_all (safeguard_result_get_votes (result));

  for (guint i = 0; i < votes->len; i++)
    if (SAFEGUARD_VOTE_RULING (votes->pdata[i])->vote->quorate == SAFEGUARD_QUORATE_CHAIR_DECIDES)
      return TRUE;

  return FALSE;
}

static void
add_quorum (SafeguardPlan *plan, SafeguardMeetingRuling *ruling, DecisionCounts decisions)
{
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (ruling));
  g_autoptr (SafeguardSummaryStep) step
      = g_list_model_get_item (safeguard_summary_get_steps (summary), 0);
  gboolean has_decisions = decisions.all + safeguard_meeting_count_motions (plan->result) > 0;
  SafeguardItemParts parts
      = {.id = SAFEGUARD_MEETING_STEP_QUORUM,
         .to_do_label = step != NULL ? step->act : NULL,
         .section = "Meeting",
         .state = SAFEGUARD_ITEM_STATE_NOT_NEEDED,
         .ended_because = "The record does not show that a quorum was missed."};

  if (ruling->answer.row != SAFEGUARD_NO_ROW)
    parts.citations
        = safeguard_decision_get_citations (ruling->meeting->body->quorum, ruling->answer.row);
  if (was_quorate_for_business (plan, ruling, decisions))
    parts.ended_because = "The meeting was quorate for every recorded item and vote.";
  else if (step != NULL
           || count_items (ruling, SAFEGUARD_QUORATE_NO, has_decisions) + decisions.not_quorate > 0)
    parts.state = SAFEGUARD_ITEM_STATE_DUE;
  else if (decisions.for_chair > 0 || has_vote_for_chair (plan->result))
    {
      parts.state = SAFEGUARD_ITEM_STATE_DUE;
      parts.to_do_label = SAFEGUARD_MINUTE_CHAIRS_RULING;
    }
  else if (ruling->answer.answer == SAFEGUARD_QUORATE_YES)
    parts.ended_because = "The meeting was quorate.";
  add_item (plan, ruling->answer.unconfirmed != NULL ? "check-authority" : parts.id, NULL, NULL,
            parts);
}

static void
check_chair (SafeguardPlan *plan, const SafeguardMeeting *meeting)
{
  g_autoptr (GArray) holders = g_array_new (FALSE, FALSE, sizeof (SafeguardPostHolder));

  g_array_append_vals (holders,
                       &(SafeguardPostHolder){safeguard_meeting_read_schedule (plan->result).chair,
                                              meeting->body->chair},
                       1);
  for (guint i = 0; i < meeting->attendees->len; i++)
    {
      const SafeguardAttendee *one = meeting->attendees->pdata[i];

      g_array_append_vals (
          holders,
          &(SafeguardPostHolder){one->person, one->seat != NULL ? one->seat->id : one->role}, 1);
    }
  safeguard_plan_check_separate_posts (plan, holders);
}

/* Adds the steps of a meeting that is only planned, or is cancelled. Returns FALSE for any other.
 */
static gboolean
add_schedule (SafeguardPlan *plan, const GPtrArray *events)
{
  SafeguardSchedule schedule = safeguard_meeting_read_schedule (plan->result);
  SafeguardEvent *opened = safeguard_meeting_events_find (events, SAFEGUARD_MEETING_OPENED);
  gboolean is_cancelled = schedule.state == SAFEGUARD_SCHEDULE_CANCELLED;

  if (!is_cancelled && (schedule.planned == NULL || opened != NULL))
    return FALSE;

  g_autofree char *date = is_cancelled ? NULL : safeguard_day_number_to_text (schedule.start.day);
  const char *const values[] = {"{date}", date, NULL};
  const char *rule = is_cancelled ? "cancelled-meeting" : "planned-meeting";
  g_autofree char *to_do = safeguard_plan_word_step (plan, rule, "do", values);
  g_autofree char *headline = safeguard_plan_word_step (plan, rule, "headline", values);
  SafeguardItemState waiting
      = is_cancelled ? SAFEGUARD_ITEM_STATE_NOT_NEEDED : SAFEGUARD_ITEM_STATE_LATER;
  gboolean is_due = !is_cancelled && schedule.start.day <= plan->result->context.at.day;
  SafeguardItemParts parts = {.id = "opened",
                              .act = "opened",
                              .section = "Meeting",
                              .state = is_due ? SAFEGUARD_ITEM_STATE_DUE : waiting,
                              .to_do_label = to_do,
                              .ended_because = headline};

  add_item (plan, parts.id, NULL, opened, parts);
  parts.id = parts.act = "attended";
  parts.state = waiting;
  parts.to_do_label = NULL;
  add_item (plan, parts.id, NULL,
            safeguard_meeting_events_find (events, SAFEGUARD_MEETING_ATTENDED), parts);
  plan->closes_when_done = is_cancelled;
  /* A vote keeps the headline, because it may be about notifying an incident. */
  if (g_list_model_get_n_items (safeguard_result_get_votes (plan->result)) == 0)
    {
      g_free (plan->answer.headline);
      plan->answer.headline = g_steal_pointer (&headline);
      g_clear_pointer (&plan->answer.brief, g_free);
      plan->is_verdict = !is_due;
    }

  return TRUE;
}

static void
add_meeting (SafeguardPlan *plan, const GPtrArray *events)
{
  SafeguardMeetingRuling *ruling = safeguard_result_get_meeting (plan->result);
  SafeguardEvent *attended = safeguard_meeting_events_find (events, SAFEGUARD_MEETING_ATTENDED);
  DecisionCounts decisions = check_decisions (plan, events);
  gboolean is_known = ruling != NULL && !ruling->meeting->is_attendance_unknown;
  gboolean is_vote_only = ruling == NULL && SAFEGUARD_RULING (plan->result)->parts->len > 0;
  SafeguardItemParts parts
      = {.id = "opened",
         .act = "opened",
         .section = "Meeting",
         .state = is_vote_only ? SAFEGUARD_ITEM_STATE_NOT_NEEDED : SAFEGUARD_ITEM_STATE_DUE,
         .why = plan->answer.why,
         .ended_because = "The vote was held outside a meeting."};

  add_item (plan, parts.id, NULL, safeguard_meeting_events_find (events, SAFEGUARD_MEETING_OPENED),
            parts);
  parts.id = parts.act = "attended";
  if (ruling == NULL && !is_vote_only)
    parts.state = SAFEGUARD_ITEM_STATE_LATER;
  if (is_known)
    {
      /* This applies only if there is no "attended" event. */
      parts.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      parts.ended_because = "Nobody attended.";
    }
  add_item (plan, parts.id, NULL, attended, parts);
  if (is_known)
    {
      add_quorum (plan, ruling, decisions);
      check_chair (plan, ruling->meeting);
    }
  else if (!is_vote_only && !SAFEGUARD_IS_VOTE_RULING (plan->result->shown))
    plan->is_verdict = FALSE;
  safeguard_plan_sort_worded (plan, 0);
}

/* --- a vote */

typedef struct
{
  SafeguardPlan *plan;
  SafeguardVoteRuling *ruling;
  SafeguardEvent *event;
  guint number; /* from 1, or 0 if there is only one motion */
  gboolean has_headline;
  gboolean is_after_quorum_step; /* it was entered after that step was marked as done */
  gboolean is_confirmed;
  GHashTable *done; /* the steps that are marked as done */
} Vote;

typedef struct
{
  const char *id;
  SafeguardUrgency urgency; /* only set for the steps after a vote on whether to notify */
} StepRule;

static const StepRule step_rules[] = {
    {SAFEGUARD_VOTE_STEP_NOTIFY, SAFEGUARD_URGENCY_BY},
    {SAFEGUARD_VOTE_STEP_ASK_COUNCIL, SAFEGUARD_URGENCY_TODAY},
    {SAFEGUARD_VOTE_STEP_CHALLENGE, SAFEGUARD_URGENCY_TODAY},
    {SAFEGUARD_VOTE_STEP_REASONS, SAFEGUARD_URGENCY_NEXT},
    {SAFEGUARD_VOTE_STEP_DUTY},
    {SAFEGUARD_VOTE_STEP_REFER},
};

static void
add_number (SafeguardChecklistItem *item, guint number)
{
  SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (item);
  g_autofree char *label = g_strdup_printf ("Vote %u: %s", number, parts.to_do_label);

  parts.to_do_label = label;
  safeguard_checklist_item_set_parts (item, &parts);
}

static void
add_to_vote (const Vote *self, const char *rule, SafeguardEvent *done, SafeguardItemParts parts)
{
  const SafeguardVoteRule *decision = self->ruling->vote->rule;
  g_autofree char *id = safeguard_item_make_id (rule, safeguard_event_get_id (self->event), NULL);
  const char *referee = safeguard_vote_ruling_get_referee (self->ruling);
  const char *actor = g_str_equal (rule, SAFEGUARD_VOTE_STEP_REFER) ? referee : decision->sign_off;
  const char *subject = safeguard_vote_get_subject (self->ruling->vote, self->event);
  g_autofree char *line = subject != NULL ? safeguard_actions_make_line (subject) : NULL;
  const char *about = decision->about != NULL ? decision->about : "the decision";
  g_autofree char *titled = line != NULL ? g_strdup_printf ("%s '%s'", about, line) : NULL;
  const char *name = decision->name != NULL ? decision->name : decision->id;
  const char *const values[]
      = {"{agency}",
         actor != NULL ? safeguard_actors_name (self->ruling->vote->governance->actors, actor) : "",
         "{subject}",
         titled != NULL ? titled : about,
         "{decision}",
         line != NULL ? line : name,
         NULL};
  gboolean is_worded
      = self->has_headline || (g_str_equal (rule, SAFEGUARD_VOTE_STEP_REFER) && referee == NULL);
  g_autofree char *named
      = g_str_equal (rule, SAFEGUARD_VOTE_SIGNED_OFF)
                && safeguard_vote_is_taken_by (self->ruling->vote, actor)
            ? g_strdup_printf ("Record that %s signed off %s.", values[1], values[3])
        : is_worded ? NULL
                    : safeguard_plan_word_step (self->plan, rule, "do-named", values);

  if (self->ruling->vote->is_replaced)
    {
      parts.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      parts.ended_because = "A later vote on the same motion replaces this one.";
    }
  parts.id = id;
  parts.to_do_label = named != NULL ? named : parts.to_do_label;
  parts.section = "Decisions";
  parts.subject = parts.act != NULL ? safeguard_event_get_id (self->event) : NULL;
  parts.started_by = safeguard_event_get_id (self->event);
  /* The duty to notify is the law, even if the vote is only suggested. */
  parts.citations
      = g_str_equal (rule, SAFEGUARD_VOTE_STEP_NOTIFY) && decision->decision->table != NULL
            ? safeguard_decision_get_citations (decision->decision, 0)
            : decision->citations;

  SafeguardChecklistItem *item = add_item (self->plan, rule, values, done, parts);

  if (self->number > 0 && parts.advice_place == 0)
    add_number (item, self->number);
}

static const SafeguardSummaryStep *
find_step (SafeguardSummary *summary, const char *rule)
{
  const GPtrArray *steps = safeguard_list_peek_all (safeguard_summary_get_steps (summary));

  for (guint i = 0; i < steps->len; i++)
    if (g_strcmp0 (SAFEGUARD_SUMMARY_STEP (steps->pdata[i])->rule, rule) == 0)
      return steps->pdata[i];

  return NULL;
}

/* The last date for notifying, or NULL unless it has passed. (transfer full) */
static char *
say_passed_date (const Vote *self)
{
  g_autoptr (SafeguardClock) clock = safeguard_vote_start_notify_clock (self->ruling->vote);
  SafeguardDayNumber due = clock != NULL ? clock->dates.due.day : 0;

  return due != 0 && due < self->plan->result->context.at.day ? safeguard_day_number_to_text (due)
                                                              : NULL;
}

/* A meeting has no event for these steps, so "step-done" completes them. */
static void
add_step (const Vote *self, const StepRule *rule, const SafeguardSummaryStep *step)
{
  SafeguardPlan *plan = self->plan;
  SafeguardItemParts parts = {.to_do_label = step->act,
                              .due = step->due,
                              .by = step->due == 0 ? step->by : NULL,
                              .state = SAFEGUARD_ITEM_STATE_DUE,
                              .urgency = rule->urgency};
  g_autofree char *passed = rule->urgency >= SAFEGUARD_URGENCY_BY ? say_passed_date (self) : NULL;
  g_autofree char *headline = NULL, *by = NULL;

  /* A notification belongs in the incident's record, so its absence here is not a missed duty. */
  if (passed != NULL)
    {
      parts.headline = headline
          = g_strdup_printf ("Check whether the council notified the national panel by %s. "
                             "If it has not notified, it must do so today if the criteria are met.",
                             passed);
      parts.by = by
          = g_strdup_printf ("as soon as you can (the last date for notifying was %s)", passed);
      parts.to_do_label = "Check whether the national panel was notified.";
      parts.brief = "Check whether the national panel was notified";
      parts.suggested = TRUE;
      parts.urgency = SAFEGUARD_URGENCY_BY;
    }
  if (self->has_headline && rule->urgency != SAFEGUARD_URGENCY_UNKNOWN)
    {
      parts.advice_place = 1;
      plan->is_verdict = FALSE;
      /* The vote's headline would give a past date as the target. */
      if (passed != NULL)
        g_clear_pointer (&plan->answer.headline, g_free);
    }
  add_to_vote (self, rule->id, NULL, parts);
}

/* Whether the step for the meeting's quorum is already asking about a substitute. */
static gboolean
waits_for_authority (SafeguardResult *result, GHashTable *done)
{
  SafeguardMeetingRuling *meeting = safeguard_result_get_meeting (result);

  return meeting != NULL && meeting->answer.unconfirmed != NULL
         && !g_hash_table_contains (done, SAFEGUARD_MEETING_STEP_QUORUM);
}

static gboolean
is_covered_by_quorum_step (const Vote *self)
{
  SafeguardMeetingRuling *meeting = safeguard_result_get_meeting (self->plan->result);
  SafeguardQuorate quorate = self->ruling->vote->quorate;

  if (quorate == SAFEGUARD_QUORATE_UNDETERMINED)
    return waits_for_authority (self->plan->result, self->done);

  return quorate == SAFEGUARD_QUORATE_NO && !self->is_after_quorum_step && meeting != NULL
         && meeting->answer.answer == SAFEGUARD_QUORATE_NO;
}

/* @step is NULL unless the quorum leaves the vote in doubt. */
static void
add_confirmation (const Vote *self, const SafeguardSummaryStep *step)
{
  gboolean is_in_doubt = self->ruling->outcome != self->ruling->counted;
  gboolean is_covered = is_in_doubt && is_covered_by_quorum_step (self);
  g_autofree char *ask_time
      = safeguard_meeting_needs_time (self->plan->result, self->event)
            ? safeguard_plan_word_step (self->plan, "missing-time", "do-vote", NULL)
            : NULL;
  const char *check
      = step != NULL ? step->act : "Check who was present before you act on the vote.";

  add_to_vote (self, SAFEGUARD_VOTE_STEP_CONFIRM, NULL,
               (SafeguardItemParts){.to_do_label = ask_time != NULL ? ask_time : check,
                                    .state = is_in_doubt && !is_covered
                                                 ? SAFEGUARD_ITEM_STATE_DUE
                                                 : SAFEGUARD_ITEM_STATE_NOT_NEEDED,
                                    .ended_because = is_covered ? COVERED : UNAFFECTED});
}

static SafeguardEvent *
find_sign_off (SafeguardVote *vote)
{
  SafeguardRecord *record = SAFEGUARD_RECORD (vote);

  for (guint i = 0; i < safeguard_record_get_n_events (record); i++)
    {
      SafeguardEvent *event = safeguard_record_peek_event (record, i);
      const char *by = safeguard_actors_find_called (vote->governance->actors,
                                                     safeguard_event_get_by (event), NULL);

      if (g_strcmp0 (by, vote->rule->sign_off) == 0)
        return event;
    }

  return NULL;
}

static gboolean
is_step_done (const Vote *self, const char *rule)
{
  g_autofree char *id = safeguard_item_make_id (rule, safeguard_event_get_id (self->event), NULL);

  return g_hash_table_contains (self->done, id);
}

/* A sign-off waits only while this meeting's vote could still take effect. */
static SafeguardItemState
find_unsigned_state (const Vote *self)
{
  const SafeguardVoteRuling *ruling = self->ruling;

  if (ruling->outcome == SAFEGUARD_VOTE_OUTCOME_CARRIED || self->is_confirmed)
    return SAFEGUARD_ITEM_STATE_DUE;
  if (ruling->counted == SAFEGUARD_VOTE_OUTCOME_CARRIED)
    return SAFEGUARD_ITEM_STATE_LATER;

  gboolean is_over
      = ruling->outcome == SAFEGUARD_VOTE_OUTCOME_REFERRED
            ? is_step_done (self, SAFEGUARD_VOTE_STEP_REFER)
            : ruling->outcome == SAFEGUARD_VOTE_OUTCOME_NOT_CARRIED || self->plan->closes_when_done;

  return is_over ? SAFEGUARD_ITEM_STATE_NOT_NEEDED : SAFEGUARD_ITEM_STATE_LATER;
}

static void
add_sign_off (const Vote *self)
{
  SafeguardVote *vote = self->ruling->vote;

  add_to_vote (self, SAFEGUARD_VOTE_SIGNED_OFF, find_sign_off (vote),
               (SafeguardItemParts){.state = find_unsigned_state (self),
                                    .act = SAFEGUARD_VOTE_SIGNED_OFF,
                                    .subject_field = "vote",
                                    .detail = vote->rule->sign_off,
                                    .detail_field = "by",
                                    .ended_because
                                    = "The record does not show that this vote was carried."});
}

static void
add_vote (const Vote *self)
{
  const SafeguardVote *vote = self->ruling->vote;
  guint first = self->plan->items->len;
  g_autoptr (SafeguardSummary) summary
      = safeguard_ruling_get_summary (SAFEGUARD_RULING (self->ruling));

  add_to_vote (self, SAFEGUARD_EVENT_VOTE, self->event,
               (SafeguardItemParts){.act = SAFEGUARD_EVENT_VOTE});
  /* Notifying never waits for a quorum. */
  if ((vote->quorate != 0 || self->ruling->outcome != self->ruling->counted)
      && !safeguard_vote_rule_is_to_notify (vote->rule))
    add_confirmation (self, find_step (summary, SAFEGUARD_VOTE_STEP_CONFIRM));
  for (guint i = 0; i < G_N_ELEMENTS (step_rules); i++)
    {
      const SafeguardSummaryStep *step = find_step (summary, step_rules[i].id);

      if (step != NULL)
        add_step (self, &step_rules[i], step);
    }
  if (vote->rule->sign_off != NULL)
    add_sign_off (self);
  safeguard_plan_sort_worded (self->plan, first);
}

/* --- a decision without a vote */

static void
add_decision (SafeguardPlan *plan, const SafeguardMeetingDecision *decision, GHashTable *done)
{
  const char *event = safeguard_event_get_id (decision->event);
  g_autofree char *id = safeguard_item_make_id (SAFEGUARD_VOTE_STEP_CONFIRM, event, NULL);
  SafeguardQuorate quorate = safeguard_meeting_get_decision_quorum (plan->result, decision->event);
  gboolean is_unknown = quorate == SAFEGUARD_QUORATE_UNDETERMINED;

  if (quorate == 0 && !g_hash_table_contains (done, id))
    return;

  g_autofree char *line = safeguard_actions_make_line (decision->what);
  const char *const values[] = {"{decision}", line, NULL};
  gboolean needs_time = safeguard_meeting_needs_time (plan->result, decision->event);
  gboolean is_due = is_unknown && !waits_for_authority (plan->result, done);
  g_autofree char *to_do = safeguard_plan_word_step (
      plan, needs_time ? "missing-time" : "unknown-quorum", "do", values);

  add_item (plan, SAFEGUARD_VOTE_STEP_CONFIRM, values, NULL,
            (SafeguardItemParts){.id = id,
                                 .section = "Decisions",
                                 .state = is_due ? SAFEGUARD_ITEM_STATE_DUE
                                                 : SAFEGUARD_ITEM_STATE_NOT_NEEDED,
                                 .to_do_label = to_do,
                                 .started_by = event,
                                 .ended_because = decision->is_in_doubt ? COVERED : UNAFFECTED});
}

/* A headline about the quorum alone would suggest that the meeting settled its business. */
static void
add_referral_to_headline (SafeguardPlan *plan, GHashTable *done)
{
  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);
      g_autofree char *id
          = safeguard_item_make_id (SAFEGUARD_VOTE_STEP_REFER, item->started_by, NULL);

      if (!g_str_equal (item->id, id) || !safeguard_item_parts_is_open (item)
          || g_hash_table_contains (done, item->id))
        continue;

      g_autofree char *quorum = plan->answer.headline;

      plan->answer.headline = g_strjoin (" ", item->to_do_label, quorum, NULL);
      return;
    }
}

void
safeguard_meeting_propose (const SafeguardContext *context,
                           SafeguardResult *result,
                           SafeguardPlan *plan)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (context->history);
  gboolean is_numbered = safeguard_meeting_count_motions (result) > 1;
  g_autoptr (GArray) decisions = safeguard_meeting_list_decisions (result);
  SafeguardRuling *lead = safeguard_meeting_fill_answer (plan);
  g_autoptr (GHashTable) done = safeguard_step_done_index (result);

  plan->is_verdict = TRUE;
  /* On the day itself, the meeting may still be going on. */
  plan->closes_when_done
      = safeguard_meeting_events_find_day (events, context->at.day) < context->at.day;
  if (!add_schedule (plan, events))
    add_meeting (plan, events);
  /* Actions have their own warning. */
  safeguard_text_danger_add_notice (
      &(SafeguardContext){.policy = context->policy, .history = context->history}, &plan->answer);
  for (guint i = 0, n = 0; i < decisions->len; i++)
    {
      const SafeguardMeetingDecision *one = &g_array_index (decisions, SafeguardMeetingDecision, i);

      if (one->vote != NULL)
        add_vote (&(Vote){plan, one->vote, one->event, is_numbered ? ++n : 0,
                          SAFEGUARD_RULING (one->vote) == lead, one->is_after_quorum_step,
                          one->confirmed != 0, done});
      else
        add_decision (plan, one, done);
    }
  if (!SAFEGUARD_IS_MEETING_RULING (lead))
    return;
  if (SAFEGUARD_MEETING_RULING (lead)->meeting->body->quorum->table != NULL)
    {
      if (!plan->answer.danger
          && SAFEGUARD_MEETING_RULING (lead)->answer.answer == SAFEGUARD_QUORATE_YES)
        add_referral_to_headline (plan, done);
      return;
    }
  /* Having no quorum rule is not an answer, so a step that follows a vote replaces it. */
  for (guint i = 0; plan->is_verdict && i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      if (!safeguard_item_parts_is_open (item) || g_hash_table_contains (done, item->id))
        continue;
      safeguard_summary_add_notice (&plan->answer, plan->answer.headline);
      plan->is_verdict = FALSE;
    }
}
