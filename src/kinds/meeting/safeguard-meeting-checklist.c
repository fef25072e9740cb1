/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist of a meeting: its attendance, its quorum, and whether it went ahead. */
#include "safeguard-meeting-internal.h"

#include "kinds/common/safeguard-acts-private.h"
#include "kinds/common/safeguard-entry-names-private.h"
#include "safeguard-list-private.h"
#include "safeguard-meeting-summary-private.h"
#include "safeguard-ruling-shared-summary-private.h"
#include "safeguard-sitting-private.h"
#include "safeguard-summary-step-private.h"
#include "safeguard-vote-private.h"
#include "safeguard-vote-steps-private.h"

#define OWN_QUORUM_MET "The partnership's own quorum was met."

SafeguardChecklistItem *
safeguard_meeting_add_step (SafeguardPlan *plan,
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

/* An item with no quorum needs no step if the record would show any decision made under it. Nor
 * does the opening item of a meeting that is waiting for a late member. */
static gboolean
is_excused (SafeguardMeetingRuling *ruling, guint item, gboolean has_decisions)
{
  SafeguardMeeting *meeting = ruling->meeting;
  SafeguardMoment at = safeguard_meeting_item_get_moment (meeting, meeting->items->pdata[item]);
  gboolean is_opening = safeguard_moment_compare (&at, &meeting->moment) <= 0;

  return ruling->is_whole
         && (has_decisions || (is_opening && ruling->spells[item] < ruling->sitting->assembled));
}

static guint
count_items (SafeguardMeetingRuling *ruling, SafeguardQuorate answer, gboolean has_decisions)
{
  guint n = 0;

  for (guint i = 0; i < ruling->meeting->items->len; i++)
    n += ruling->item_answers[i] == answer && !is_excused (ruling, i, has_decisions);

  return n;
}

typedef struct
{
  guint all, quorate, not_quorate, for_chair;
} DecisionCounts;

/* The votes that were agreed, or would have been, while the meeting had no quorum. */
static guint
count_inquorate_votes (SafeguardResult *result)
{
  const GPtrArray *votes = safeguard_list_peek_all (safeguard_result_get_votes (result));
  guint n = 0;

  for (guint i = 0; i < votes->len; i++)
    {
      const SafeguardVoteRuling *one = votes->pdata[i];

      n += one->vote->quorate == SAFEGUARD_QUORATE_NO && !one->vote->is_replaced
           && one->counted == SAFEGUARD_VOTE_OUTCOME_CARRIED
           && !safeguard_vote_rule_is_to_notify (one->vote->rule);
    }

  return n;
}

/* Counts the decisions without a vote, and warns about any decision that may not be valid. */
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

  guint n = counts.not_quorate + count_inquorate_votes (plan->result);

  if (n > 0)
    g_ptr_array_add (plan->answer.notices,
                     g_strdup_printf ("%u %s made while the meeting was not quorate.", n,
                                      n == 1 ? "decision was" : "decisions were"));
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

/* Whether the business is minuted, and none of it decided anything. A record with only attendance
 * and agenda items may have decisions that nobody has typed. */
static gboolean
decided_nothing (SafeguardResult *result)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  const GPtrArray *votes = safeguard_list_peek_all (safeguard_result_get_votes (result));

  for (guint i = 0; i < votes->len; i++)
    {
      const SafeguardVoteRuling *one = votes->pdata[i];

      if (!one->vote->is_replaced
          && (one->counted != SAFEGUARD_VOTE_OUTCOME_REFERRED
              || safeguard_vote_rule_is_to_notify (one->vote->rule)))
        return FALSE;
    }
  if (safeguard_meeting_events_find (events, SAFEGUARD_MEETING_DECISION) != NULL)
    return FALSE;

  return votes->len > 0
         || safeguard_meeting_events_find (events, SAFEGUARD_MEETING_DISCUSSION) != NULL
         || safeguard_meeting_events_find (events, SAFEGUARD_MEETING_ACTION_REVIEWED) != NULL
         || safeguard_meeting_events_find (events, SAFEGUARD_MEETING_DECISION_CONFIRMED) != NULL;
}

/* Whether there were decisions without a quorum, and none of them is still waiting. */
static gboolean
has_settled_all (SafeguardResult *result)
{
  g_autoptr (GArray) all = safeguard_meeting_list_decisions (result);
  gboolean has_any = FALSE;

  for (guint i = 0; i < all->len; i++)
    {
      const SafeguardMeetingDecision *one = &g_array_index (all, SafeguardMeetingDecision, i);

      if (one->confirmed != 0 || one->settled != 0)
        has_any |= one->lacks_quorum;
      else if (safeguard_meeting_decision_awaits_quorum (one)
               || (one->vote != NULL && one->lacks_quorum
                   && safeguard_vote_rule_is_to_notify (one->vote->vote->rule)))
        return FALSE;
    }

  return has_any;
}

/* The id of the last entry that records @attendee without saying whether they had authority. */
static const char *
find_attendance (SafeguardResult *result,
                 SafeguardMeeting *meeting,
                 const SafeguardAttendee *attendee)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  gconstpointer person = g_hash_table_lookup (meeting->people, attendee->person);

  for (guint i = events->len; i-- > 0;)
    {
      const char *name = safeguard_event_peek_particular (events->pdata[i], "person");

      if (safeguard_meeting_event_get_type_of (events->pdata[i]) == SAFEGUARD_MEETING_ATTENDED
          && name != NULL && g_hash_table_lookup (meeting->people, name) == person
          && safeguard_event_peek_particular (events->pdata[i], "authority") == NULL)
        return safeguard_event_get_id (events->pdata[i]);
    }

  return NULL;
}

/* The question about a substitute has its own id, and takes no tick. A tick for the quorum ends
 * it, and each decision then has its own step. */
static void
add_quorum_steps (SafeguardPlan *plan, SafeguardMeetingRuling *ruling, SafeguardItemParts quorum)
{
  g_autoptr (GHashTable) done = safeguard_step_done_index (plan->result);
  gboolean asks = ruling->answer.unconfirmed != NULL;
  SafeguardItemParts authority = quorum;

  authority.id = SAFEGUARD_MEETING_STEP_AUTHORITY;
  if (!asks || g_hash_table_contains (done, quorum.id))
    {
      authority.to_do_label = NULL;
      safeguard_meeting_add_step (plan, asks ? authority.id : quorum.id, NULL, NULL, quorum);
      if (!g_hash_table_contains (done, authority.id))
        return;
    }
  else
    {
      authority.corrects
          = find_attendance (plan->result, ruling->meeting, ruling->answer.unconfirmed);
      authority.asks = "authority";
    }
  safeguard_meeting_add_step (plan, authority.id, NULL, NULL, authority);
}

/* A suggested quorum gives way to the partnership's own, which only they can check. */
static void
add_own_quorum (SafeguardPlan *plan, SafeguardMeetingRuling *ruling, gboolean is_missed)
{
  SafeguardEvent *met = safeguard_meeting_find_own_quorum (plan->result);
  g_autoptr (GHashTable) done = safeguard_step_done_index (plan->result);

  if (met != NULL)
    safeguard_summary_add_notice (&plan->answer, OWN_QUORUM_MET);
  else if (!is_missed || ruling->answer.answer != SAFEGUARD_QUORATE_NO
           || !safeguard_meeting_is_suggested (ruling->meeting)
           || g_hash_table_contains (done, SAFEGUARD_MEETING_STEP_QUORUM))
    return;
  safeguard_meeting_add_step (plan, SAFEGUARD_MEETING_STEP_OWN_QUORUM, NULL, met,
                              (SafeguardItemParts){.id = SAFEGUARD_MEETING_STEP_OWN_QUORUM,
                                                   .act = SAFEGUARD_EVENT_STEP_DONE,
                                                   .section = "Meeting",
                                                   .state = SAFEGUARD_ITEM_STATE_LATER});
}

static void
add_quorum (SafeguardPlan *plan, SafeguardMeetingRuling *ruling, DecisionCounts decisions)
{
  g_autoptr (SafeguardSummary) summary
      = safeguard_ruling_make_own_summary (SAFEGUARD_RULING (ruling));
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
  if (safeguard_meeting_find_own_quorum (plan->result) != NULL)
    parts.ended_because = OWN_QUORUM_MET;
  else if (was_quorate_for_business (plan, ruling, decisions))
    parts.ended_because = "The meeting was quorate for every recorded item and vote.";
  else if (ruling->answer.answer == SAFEGUARD_QUORATE_NO && ruling->is_whole
           && decided_nothing (plan->result))
    parts.ended_because = "The minutes have no decision to confirm.";
  else if (ruling->answer.unconfirmed == NULL && decisions.for_chair == 0
           && !has_vote_for_chair (plan->result) && has_settled_all (plan->result))
    parts.ended_because = "Every decision that had no quorum has been confirmed or rejected.";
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
  add_quorum_steps (plan, ruling, parts);
  add_own_quorum (plan, ruling, parts.state == SAFEGUARD_ITEM_STATE_DUE);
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

  safeguard_meeting_add_step (plan, parts.id, NULL, opened, parts);
  parts.id = parts.act = "attended";
  parts.state = waiting;
  parts.to_do_label = NULL;
  safeguard_meeting_add_step (plan, parts.id, NULL,
                              safeguard_meeting_events_find (events, SAFEGUARD_MEETING_ATTENDED),
                              parts);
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
         .why_source = plan->answer.why_source,
         .ended_because = "The vote was held outside a meeting."};

  safeguard_meeting_add_step (plan, parts.id, NULL,
                              safeguard_meeting_events_find (events, SAFEGUARD_MEETING_OPENED),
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
  safeguard_meeting_add_step (plan, parts.id, NULL, attended, parts);
  if (is_known)
    {
      add_quorum (plan, ruling, decisions);
      check_chair (plan, ruling->meeting);
    }
  else if (!is_vote_only && !SAFEGUARD_IS_VOTE_RULING (plan->result->shown))
    plan->is_verdict = FALSE;
  safeguard_plan_sort_worded (plan, 0);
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
  SafeguardRuling *lead = safeguard_meeting_fill_answer (plan);
  g_autoptr (GHashTable) done = safeguard_step_done_index (result);

  plan->is_verdict = TRUE;
  /* On the day itself, the meeting may still be going on. */
  plan->closes_when_done
      = safeguard_meeting_events_find_day (events, context->at.day) < context->at.day;
  if (!add_schedule (plan, events))
    add_meeting (plan, events);
  safeguard_meeting_propose_decisions (plan, lead, done);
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
