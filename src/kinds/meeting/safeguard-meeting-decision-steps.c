/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The steps that follow a meeting's votes and decisions. */
#include "safeguard-meeting-internal.h"

#include "kinds/common/safeguard-acts-private.h"
#include "kinds/common/safeguard-simple-file-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-list-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-summary-step-private.h"
#include "safeguard-vote-steps-private.h"

#define STEP_MISSING_VOTE "missing-vote"
#define STEP_NO_QUORUM "no-quorum"
#define COVERED "The step for the meeting's quorum covers this decision."
#define SETTLED "A later vote settled this decision."
#define UNAFFECTED "The attendance does not change the outcome."

/* --- a vote */

typedef struct
{
  SafeguardPlan *plan;
  SafeguardVoteRuling *ruling;
  SafeguardEvent *event;
  guint number; /* from 1, or 0 if there is only one motion */
  gboolean has_headline;
  gboolean is_confirmed, is_settled;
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

  if (self->ruling->vote->is_replaced || self->is_settled)
    {
      parts.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      parts.ended_because
          = self->is_settled ? SETTLED : "A later vote on the same motion replaces this one.";
    }
  parts.id = id;
  parts.to_do_label = named != NULL ? named : parts.to_do_label;
  parts.section = "Decisions";
  parts.subject = parts.act != NULL && !g_str_equal (parts.act, SAFEGUARD_EVENT_STEP_DONE)
                      ? safeguard_event_get_id (self->event)
                      : NULL;
  parts.started_by = safeguard_event_get_id (self->event);
  /* The duty to notify is the law, even if the vote is only suggested. */
  parts.citations
      = g_str_equal (rule, SAFEGUARD_VOTE_STEP_NOTIFY) && decision->decision->table != NULL
            ? safeguard_decision_get_citations (decision->decision, 0)
            : decision->citations;

  SafeguardChecklistItem *item = safeguard_meeting_add_step (self->plan, rule, values, done, parts);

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

  /* A notification belongs in the incident's record, so its absence here is not a missed duty.
   * But nobody may have opened that record, so the check is for today. */
  if (passed != NULL)
    {
      parts.headline = headline
          = g_strdup_printf ("Check whether the council notified the national panel by %s. "
                             "If it has not notified, it must do so today if the criteria are met.",
                             passed);
      parts.by = by = g_strdup_printf ("today (the last date for notifying was %s)", passed);
      parts.to_do_label = "Check whether the national panel was notified.";
      parts.brief = "Check whether the national panel was notified";
      parts.suggested = TRUE;
      parts.urgency = SAFEGUARD_URGENCY_TODAY;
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

  return quorate == SAFEGUARD_QUORATE_NO
         && !g_hash_table_contains (self->done, SAFEGUARD_MEETING_STEP_QUORUM) && meeting != NULL
         && meeting->answer.answer == SAFEGUARD_QUORATE_NO;
}

static gboolean
is_step_done (const Vote *self, const char *rule)
{
  g_autofree char *id = safeguard_item_make_id (rule, safeguard_event_get_id (self->event), NULL);

  return g_hash_table_contains (self->done, id);
}

/* Returns the task that asks for the time of the entry @untimed. The @confirmation then waits, for
 * anyone who cannot find that time. */
static SafeguardItemParts
ask_for_time (SafeguardItemParts *confirmation, const char *untimed)
{
  SafeguardItemParts question = *confirmation;

  question.corrects = untimed;
  question.asks = SAFEGUARD_FIELD_TIME;
  confirmation->state = SAFEGUARD_ITEM_STATE_LATER;
  confirmation->act = SAFEGUARD_EVENT_STEP_DONE;
  confirmation->to_do_label
      = "If nobody knows the time, confirm the decision at a quorate meeting.";

  return question;
}

/* The same instruction as for a decision. NULL unless the vote had no quorum. (transfer full) */
static char *
word_confirmation (const Vote *self)
{
  const SafeguardVote *vote = self->ruling->vote;
  const char *subject = safeguard_vote_get_subject (vote, self->event);

  if (vote->quorate != SAFEGUARD_QUORATE_NO)
    return NULL;

  g_autofree char *line
      = safeguard_actions_make_line (subject != NULL ? subject : vote->rule->name);

  return safeguard_plan_word_step (self->plan, STEP_NO_QUORUM, "do",
                                   (const char *[]){"{decision}", line, NULL});
}

/* @step is NULL unless the quorum leaves the vote in doubt. */
static void
add_confirmation (const Vote *self, const SafeguardSummaryStep *step)
{
  gboolean is_in_doubt = self->ruling->outcome != self->ruling->counted;
  gboolean is_covered = self->is_confirmed || (is_in_doubt && is_covered_by_quorum_step (self));
  const char *untimed = safeguard_meeting_find_untimed (self->plan->result, self->event);
  g_autofree char *ask_time
      = untimed != NULL
            ? safeguard_plan_word_step (self->plan, SAFEGUARD_MEETING_STEP_TIME, "do-vote", NULL)
            : NULL;
  g_autofree char *named = word_confirmation (self);
  const char *check = named != NULL  ? named
                      : step != NULL ? step->act
                                     : "Check who was present before you act on the vote.";
  SafeguardItemParts parts = {.to_do_label = ask_time != NULL ? ask_time : check,
                              .state = is_in_doubt && !is_covered ? SAFEGUARD_ITEM_STATE_DUE
                                                                  : SAFEGUARD_ITEM_STATE_NOT_NEEDED,
                              .ended_because = is_covered ? COVERED : UNAFFECTED};

  if (untimed != NULL && parts.state == SAFEGUARD_ITEM_STATE_DUE
      && !is_step_done (self, SAFEGUARD_VOTE_STEP_CONFIRM))
    add_to_vote (self, SAFEGUARD_MEETING_STEP_TIME, NULL, ask_for_time (&parts, untimed));
  add_to_vote (self, SAFEGUARD_VOTE_STEP_CONFIRM, NULL, parts);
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

/* The voters who have no ballot and did not stand aside. (transfer container) */
static char **
list_missing_voters (const SafeguardVote *vote)
{
  GPtrArray *ids = g_ptr_array_new ();

  for (char **voter = vote->rule->voters; *voter != NULL; voter++)
    {
      gboolean is_recorded = FALSE;

      for (guint i = 0; i < vote->entries->len; i++)
        {
          const SafeguardVoterEntry *entry = vote->entries->pdata[i];

          is_recorded |= entry->place == voter - vote->rule->voters
                         && (entry->ballot != 0 || safeguard_vote_stands_aside (vote, entry));
        }
      if (!is_recorded)
        g_ptr_array_add (ids, *voter);
    }
  g_ptr_array_add (ids, NULL);

  return (char **)g_ptr_array_free (ids, FALSE);
}

/* A vote on notifying has its own step for this. */
static void
add_missing_vote (const Vote *self)
{
  const SafeguardVote *vote = self->ruling->vote;
  gboolean is_unknown = self->ruling->counted == SAFEGUARD_VOTE_OUTCOME_UNDETERMINED;

  if (safeguard_vote_rule_is_to_notify (vote->rule)
      || (!is_unknown && !is_step_done (self, STEP_MISSING_VOTE)))
    return;

  const char *subject = safeguard_vote_get_subject (vote, self->event);
  const char *about = vote->rule->about != NULL ? vote->rule->about : "the decision";
  g_autofree char *line = subject != NULL ? safeguard_actions_make_line (subject) : NULL;
  g_autofree char *quoted = line != NULL ? g_strdup_printf ("'%s'", line) : NULL;
  g_autofree char **ids = list_missing_voters (vote);
  g_autofree char *fields = g_strjoinv (" ", ids);
  g_autofree char *voters
      = safeguard_governance_list_briefly (vote->governance, (const char *const *)ids);
  const char *const values[]
      = {"{subject}", quoted != NULL ? quoted : about, "{voters}", voters, NULL};
  g_autofree char *to_do
      = is_unknown ? safeguard_plan_word_step (self->plan, STEP_MISSING_VOTE, "do-voters", values)
                   : NULL;

  add_to_vote (self, STEP_MISSING_VOTE, NULL,
               (SafeguardItemParts){.to_do_label = to_do,
                                    .corrects = safeguard_event_get_id (self->event),
                                    .asks = fields,
                                    .state = is_unknown ? SAFEGUARD_ITEM_STATE_DUE
                                                        : SAFEGUARD_ITEM_STATE_NOT_NEEDED,
                                    .ended_because = "The recorded votes decide the outcome."});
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
  if (vote->agrees_to_decision)
    return;
  add_missing_vote (self);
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
  /* Its summary no longer has this step, but the checklist says why the step ended. */
  if (vote->is_replaced
      && (self->ruling->outcome == SAFEGUARD_VOTE_OUTCOME_REFERRED
          || safeguard_vote_ruling_is_deadlocked (self->ruling)))
    add_to_vote (self, SAFEGUARD_VOTE_STEP_REFER, NULL,
                 (SafeguardItemParts){.to_do_label = "Refer the decision."});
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
  const char *untimed = safeguard_meeting_find_untimed (plan->result, decision->event);
  gboolean is_covered = is_unknown ? waits_for_authority (plan->result, done)
                                   : !g_hash_table_contains (done, SAFEGUARD_MEETING_STEP_QUORUM);
  gboolean is_due
      = decision->is_in_doubt && decision->confirmed == 0 && decision->settled == 0 && !is_covered;
  const char *wording = untimed != NULL ? SAFEGUARD_MEETING_STEP_TIME
                        : is_unknown    ? "unknown-quorum"
                                        : STEP_NO_QUORUM;
  g_autofree char *to_do = safeguard_plan_word_step (plan, wording, "do", values);
  SafeguardItemParts parts
      = {.id = id,
         .section = "Decisions",
         .state = is_due ? SAFEGUARD_ITEM_STATE_DUE : SAFEGUARD_ITEM_STATE_NOT_NEEDED,
         .to_do_label = to_do,
         .started_by = event,
         .ended_because = decision->settled != 0  ? SETTLED
                          : decision->is_in_doubt ? COVERED
                                                  : UNAFFECTED};

  if (untimed != NULL && is_due && !g_hash_table_contains (done, id))
    {
      g_autofree char *own_id = safeguard_item_make_id (SAFEGUARD_MEETING_STEP_TIME, event, NULL);
      SafeguardItemParts question = ask_for_time (&parts, untimed);

      question.id = own_id;
      safeguard_meeting_add_step (plan, SAFEGUARD_MEETING_STEP_TIME, values, NULL, question);
    }
  safeguard_meeting_add_step (plan, SAFEGUARD_VOTE_STEP_CONFIRM, values, NULL, parts);
}

static void
add_later_vote (SafeguardPlan *plan, const SafeguardMeetingDecision *decision, GHashTable *done)
{
  const char *step
      = decision->is_rejected ? SAFEGUARD_MEETING_STEP_REJECTED : SAFEGUARD_MEETING_STEP_CARRIED;
  const char *event = safeguard_event_get_id (decision->event);
  g_autofree char *id = safeguard_item_make_id (step, event, NULL);
  g_autofree char *line = safeguard_actions_make_line (decision->what);

  /* A later vote in this record has its own item. */
  if (g_hash_table_contains (done, id))
    safeguard_meeting_add_step (
        plan, step, (const char *[]){"{decision}", line, NULL}, g_hash_table_lookup (done, id),
        (SafeguardItemParts){.id = id, .section = "Decisions", .started_by = event});
}

void
safeguard_meeting_propose_decisions (SafeguardPlan *plan, SafeguardRuling *lead, GHashTable *done)
{
  gboolean is_numbered = safeguard_meeting_count_motions (plan->result) > 1;
  g_autoptr (GArray) decisions = safeguard_meeting_list_decisions (plan->result);

  for (guint i = 0, n = 0; i < decisions->len; i++)
    {
      const SafeguardMeetingDecision *one = &g_array_index (decisions, SafeguardMeetingDecision, i);

      if (one->vote != NULL)
        add_vote (&(Vote){.plan = plan,
                          .ruling = one->vote,
                          .event = one->event,
                          .number = is_numbered ? ++n : 0,
                          .has_headline = SAFEGUARD_RULING (one->vote) == lead,
                          .is_confirmed = one->confirmed != 0,
                          .is_settled = one->settled != 0,
                          .done = done});
      else
        add_decision (plan, one, done);
      if (one->settled != 0)
        add_later_vote (plan, one, done);
    }
}
