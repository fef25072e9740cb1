/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The summary of a vote: the outcome, who voted how, what happens next, and whose rule that is. */
#include "safeguard-vote-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-join-private.h"
#include "safeguard-ruling-findings-private.h"
#include "safeguard-summary-step-private.h"
#include "safeguard-vote-steps-private.h"

#include <string.h>

#define NOTIFY_TIMESCALE "notify-panel"

static void
add_step (SafeguardSummaryParts *out, const char *rule, const char *act, const char *who)
{
  safeguard_summary_add_step (out, act, who, NULL, 0);
  safeguard_summary_identify_step (out, rule, NULL, SAFEGUARD_URGENCY_UNKNOWN);
}

static void
add_clause (SafeguardVoteRuling *self, GPtrArray *clauses, char **ids, const char *did)
{
  g_autofree char *names
      = safeguard_governance_list_briefly (self->vote->governance, (const char *const *)ids);

  if (ids[0] != NULL)
    g_ptr_array_add (clauses, g_strconcat (names, " ", did, NULL));
}

/* "the council and health voted for it", "the police voted against". @ballots has the words for
 * each, in the order of SafeguardBallot. The votes of the kind @first come first. */
static GPtrArray *
list_clauses (SafeguardVoteRuling *self, const char *const *ballots, SafeguardBallot first)
{
  GPtrArray *clauses = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i <= SAFEGUARD_BALLOT_ABSENT; i++)
    if (i != (guint)first)
      {
        SafeguardBallot ballot = i == 0 ? first : (SafeguardBallot)i;
        g_auto (GStrv) ids = safeguard_vote_ruling_list_voters (self, ballot);

        add_clause (self, clauses, ids, ballots[ballot - 1]);
      }

  return clauses;
}

static void
append_sentence (GString *text, const char *clause)
{
  g_autofree char *sentence = safeguard_summary_make_sentence (clause);

  g_string_append_printf (text, "%s%s.", text->len > 0 ? " " : "", sentence);
}

/* --- a vote on whether to notify */

static gboolean
follows_law (const SafeguardVoteRule *rule)
{
  return rule->decision->table != NULL
         && safeguard_citations_get_basis (safeguard_decision_get_citations (rule->decision, 0),
                                           SAFEGUARD_BASIS_LOCAL)
                == SAFEGUARD_BASIS_LAW;
}

static gboolean
did_council_vote (SafeguardVoteRuling *self, SafeguardBallot ballot)
{
  g_auto (GStrv) ids = safeguard_vote_ruling_list_voters (self, ballot);

  return g_strv_contains ((const char *const *)ids, "local-authority");
}

static void
add_notify_votes (SafeguardVoteRuling *self, SafeguardSummaryParts *out)
{
  static const char *const for_first[]
      = {"voted to notify", "voted against", "abstained", "did not attend"};
  static const char *const against_first[]
      = {"voted in favour", "voted against notifying", "abstained", "did not attend"};
  gboolean against = did_council_vote (self, SAFEGUARD_BALLOT_NO);
  g_autoptr (GPtrArray) clauses = against ? list_clauses (self, against_first, SAFEGUARD_BALLOT_NO)
                                          : list_clauses (self, for_first, SAFEGUARD_BALLOT_YES);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < clauses->len; i++)
    append_sentence (text, clauses->pdata[i]);
  if (text->len > 0)
    safeguard_summary_add_row (out, "vote", text->str);
}

SafeguardClock *
safeguard_vote_start_notify_clock (const SafeguardVote *vote)
{
  SafeguardDayNumber day = vote->aware != 0 ? vote->aware : vote->day;

  if (day == 0)
    return NULL;

  SafeguardMoment start = safeguard_moment_from_day (day);

  return safeguard_timescales_start_from (vote->governance->assurance->timescales, NOTIFY_TIMESCALE,
                                          &start, NULL, G_MININT64, NULL);
}

/* Returns 0 if the date is not known. */
static SafeguardDayNumber
find_latest_date (SafeguardVoteRuling *self, SafeguardSummaryParts *out)
{
  SafeguardGovernance *governance = self->vote->governance;
  g_autoptr (SafeguardClock) clock = safeguard_vote_start_notify_clock (self->vote);

  if (clock == NULL)
    return 0;
  safeguard_summary_rest_on (out, governance->layers, clock);

  return clock->dates.due.day;
}

const char *
safeguard_vote_ruling_find_notify_step (SafeguardVoteRuling *self)
{
  if (!safeguard_vote_rule_is_to_notify (self->vote->rule))
    return NULL;
  if (self->counted == SAFEGUARD_VOTE_OUTCOME_CARRIED
      || did_council_vote (self, SAFEGUARD_BALLOT_YES))
    return SAFEGUARD_VOTE_STEP_NOTIFY;
  if (!did_council_vote (self, SAFEGUARD_BALLOT_NO))
    return SAFEGUARD_VOTE_STEP_ASK_COUNCIL;

  g_auto (GStrv) in_favour = safeguard_vote_ruling_list_voters (self, SAFEGUARD_BALLOT_YES);

  return self->outcome != SAFEGUARD_VOTE_OUTCOME_NOT_CARRIED || in_favour[0] != NULL
             ? SAFEGUARD_VOTE_STEP_CHALLENGE
             : SAFEGUARD_VOTE_STEP_REASONS;
}

static void
add_notify_step (SafeguardVoteRuling *self,
                 const char *by,
                 SafeguardDayNumber due,
                 SafeguardSummaryParts *out)
{
  const char *step = safeguard_vote_ruling_find_notify_step (self);

  if (g_str_equal (step, SAFEGUARD_VOTE_STEP_NOTIFY))
    {
      safeguard_summary_add_step (out, "Notify the national panel.", "the council", by, due);
      safeguard_summary_identify_step (out, step, "notification-sent", SAFEGUARD_URGENCY_BY);
    }
  else if (g_str_equal (step, SAFEGUARD_VOTE_STEP_ASK_COUNCIL))
    add_step (out, step, "Ask the council for its decision today. The due date does not change.",
              NULL);
  else if (g_str_equal (step, SAFEGUARD_VOTE_STEP_CHALLENGE))
    add_step (out, step,
              safeguard_vote_is_taken_by (self->vote, "lead-safeguarding-partners")
                  ? "If you still disagree, start the process for disputes between partners today. "
                    "The due date does not change."
                  : "If you still disagree, go to the lead safeguarding partners today. "
                    "The due date does not change.",
              NULL);
  else
    add_step (out, step, "Record why the criteria are not met.", "the council");
}

/* The due date comes first under every rule. An area's own rule keeps its outcome and source. */
static void
summarise_notifying (SafeguardVoteRuling *self,
                     const SafeguardTimescaleRule *timescale,
                     SafeguardSummaryParts *out)
{
  const SafeguardVote *vote = self->vote;
  SafeguardDayNumber due = find_latest_date (self, out);
  g_autofree char *date = due != 0 ? safeguard_day_number_to_text (due) : NULL;
  g_autofree char *by
      = due != 0 ? g_strconcat ("by ", date, NULL)
                 : g_strconcat ("within ", timescale->limit_text, " of becoming aware", NULL);
  g_autofree char *headline = g_strdup_printf (
      "The council must notify the national panel %s if the criteria are met.", by);
  g_autofree char *limit = g_strdup_printf (
      "The %s are %s.", timescale->limit_text,
      safeguard_citations_get_basis (timescale->citations, SAFEGUARD_BASIS_GUIDANCE)
              == SAFEGUARD_BASIS_GUIDANCE
          ? "national guidance"
          : "the local timescale");
  g_autofree char *outcome = g_steal_pointer (&out->headline);

  out->headline = g_steal_pointer (&headline);
  out->brief = g_strdup ("The council must notify if the criteria are met");
  if (due != 0 && vote->aware == 0 && !self->is_followed_up)
    safeguard_summary_add_notice (out, "This date is counted from the vote. If the council knew "
                                       "about the incident earlier, the due date is earlier too.");
  add_notify_votes (self, out);
  add_notify_step (self, by, due, out);
  if (follows_law (vote->rule))
    {
      GListModel *law = safeguard_decision_get_citations (vote->rule->decision, 0);

      out->urgency = MAX (out->urgency, SAFEGUARD_URGENCY_BY);
      safeguard_headline_date_set (out, due, FALSE, NULL, SAFEGUARD_RULING (self)->at.day);
      safeguard_summary_set_why (out, NULL, law);
      safeguard_summary_set_cited_rule (out, vote->governance->layers, law,
                                        "the council has the duty to notify");
    }
  else
    {
      safeguard_summary_add_row (
          out, "outcome",
          self->outcome == self->counted ? outcome : "These votes are enough to notify.");
      safeguard_summary_add_to_rule (
          out, "Whatever the vote, the council must notify if the criteria are met.");
    }
  safeguard_summary_add_to_rule (out, limit);
}

/* --- any other vote */

/* The headline is @outcome, and then who voted how. */
static void
set_headline (SafeguardVoteRuling *self, const char *outcome, SafeguardSummaryParts *out)
{
  static const char *const ballots[]
      = {"voted in favour", "voted against", "abstained", "did not attend"};
  g_autoptr (GPtrArray) clauses = list_clauses (self, ballots, SAFEGUARD_BALLOT_YES);
  g_autoptr (GString) votes = g_string_new (NULL);
  GString *text = g_string_new (NULL);

  append_sentence (text, outcome);
  out->brief = safeguard_summary_shorten (text->str);
  for (guint i = 0; i < clauses->len; i++)
    {
      if (i > 0)
        g_string_append (votes, i + 1 == clauses->len ? ", and " : ", ");
      g_string_append (votes, clauses->pdata[i]);
    }
  if (votes->len > 0)
    append_sentence (text, votes->str);
  g_free (out->headline);
  out->headline = g_string_free (text, FALSE);
}

/* (transfer full) */
static char *
describe_outcome (SafeguardVoteRuling *self)
{
  const char *about = self->vote->rule->about;
  const char *doubt = safeguard_vote_get_quorum_doubt (self->vote);

  if (self->confirmed != 0 || self->rejected != 0)
    {
      g_autofree char *date = safeguard_day_number_to_text (MAX (self->confirmed, self->rejected));

      return g_strdup_printf ("%s was %s later, on %s", about,
                              self->confirmed != 0 ? "confirmed" : "rejected", date);
    }
  if (self->outcome == self->counted)
    return g_strconcat (
        about, self->outcome == SAFEGUARD_VOTE_OUTCOME_CARRIED ? " is agreed" : " is not agreed",
        NULL);
  if (doubt == NULL)
    doubt = self->awaits_absent
                ? "it needs the agreement of a partner who was absent"
                : "it depends on the vote of someone who is not recorded as attending";

  return g_strconcat (about, " is not confirmed, because ", doubt, NULL);
}

/* The vote may have been on a listed decision, in words that were not recognised. */
static void
tell_no_rule (SafeguardVoteRuling *self, SafeguardSummaryParts *out)
{
  const GPtrArray *rules = self->vote->governance->votes;
  g_autoptr (GPtrArray) ids = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < rules->len; i++)
    g_ptr_array_add (ids, g_strdup_printf ("'%s'", ((SafeguardVoteRule *)rules->pdata[i])->id));

  g_autofree char *listed = safeguard_join (ids, " or ");

  set_headline (self, "the outcome is undecided", out);
  safeguard_summary_clear_rule (out);
  out->rule = ids->len > 0
                  ? g_strdup_printf ("The documents included in libsafeguard have no voting rule, "
                                     "unless the vote was on %s.",
                                     listed)
                  : g_strdup ("The documents included in libsafeguard have no voting rule.");
}

static void
add_step_for (SafeguardVoteRuling *self,
              const char *rule,
              const char *before,
              const char *actor,
              const char *after,
              SafeguardSummaryParts *out)
{
  g_autofree char *act = g_strconcat (
      before, safeguard_actors_name (self->vote->governance->actors, actor), after, NULL);

  add_step (out, rule, act, NULL);
}

static void
set_rule (SafeguardVoteRuling *self, SafeguardSummaryParts *out)
{
  const SafeguardVote *vote = self->vote;
  const SafeguardDecision *decision = vote->rule->decision;
  g_autofree char *who
      = safeguard_governance_describe (vote->governance, decision, SAFEGUARD_VOTE_RANK_CARRIED, 0);
  g_autofree char *says = who != NULL ? g_strconcat (who, " must agree", NULL) : NULL;

  safeguard_summary_set_rule (out, vote->governance->layers,
                              self->row != SAFEGUARD_NO_ROW
                                  ? safeguard_decision_get_citations (decision, self->row)
                                  : vote->rule->citations,
                              says, "voting rules");
  if (vote->unlisted != NULL)
    safeguard_summary_add_to_rule (
        out, "This decision is not listed, so the general voting rule is used.");
}

void
safeguard_vote_note_not_attending (SafeguardGovernance *governance,
                                   char **ids,
                                   SafeguardSummaryParts *out)
{
  if (ids[0] == NULL)
    return;

  g_autofree char *names = safeguard_governance_list_briefly (governance, (const char *const *)ids);
  g_autofree char *notice
      = g_strdup_printf ("Check the attendance. A vote was counted for %s, but they "
                         "are not recorded as attending as a member at the time.",
                         names);

  safeguard_summary_set_notice (out, "not-attending", notice);
}

/* The headline already gives the doubt if it has changed the outcome of an ordinary vote. */
static void
add_quorum (SafeguardVoteRuling *self, gboolean is_notifying, SafeguardSummaryParts *out)
{
  if (self->is_followed_up || self->confirmed != 0 || self->rejected != 0)
    return;
  if (safeguard_vote_get_quorum_doubt (self->vote) == NULL)
    {
      if (self->awaits_absent)
        add_step (out, SAFEGUARD_VOTE_STEP_CONFIRM,
                  "Confirm the decision at a meeting that every partner attends.", NULL);
    }
  else if (is_notifying)
    safeguard_summary_add_notice (
        out, "Do not wait for a quorate meeting before notifying. The due date does not change.");
  else if (self->outcome != self->counted)
    add_step (out, SAFEGUARD_VOTE_STEP_CONFIRM,
              self->vote->quorate == SAFEGUARD_QUORATE_NO
                  ? "Confirm the decision at a quorate meeting."
                  : "Check the quorum before you act on the vote.",
              NULL);
}

void
safeguard_vote_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  SafeguardVoteRuling *self = SAFEGUARD_VOTE_RULING (ruling);
  const SafeguardVoteRule *rule = self->vote->rule;
  const GPtrArray *findings = safeguard_ruling_peek_own_findings (ruling);
  const SafeguardTimescaleRule *timescale
      = safeguard_vote_rule_is_to_notify (rule)
            ? safeguard_timescales_find (self->vote->governance->assurance->timescales,
                                         NOTIFY_TIMESCALE, NULL)
            : NULL;
  gboolean is_notifying = timescale != NULL && timescale->limit_text != NULL;
  gboolean is_deadlocked = safeguard_vote_ruling_is_deadlocked (self);
  const char *referee = safeguard_vote_ruling_get_referee (self);
  g_auto (GStrv) absent = safeguard_vote_ruling_list_not_attending (self);

  safeguard_summary_tell_finding (out, g_ptr_array_index (findings, 0));
  for (guint i = 0; i < findings->len; i++)
    {
      SafeguardFinding *finding = g_ptr_array_index (findings, i);
      const char *code = safeguard_finding_get_code (finding);

      if (strcmp (code, "vote-duty-stands") == 0 && !is_notifying)
        add_step (out, SAFEGUARD_VOTE_STEP_DUTY, safeguard_finding_get_message (finding), NULL);
      else if (strcmp (code, "vote-right-open") == 0)
        safeguard_summary_add_notice (out, safeguard_finding_get_message (finding));
    }
  safeguard_governance_add_notice (ruling, "decision-name-matched", out);
  safeguard_governance_add_notice (ruling, "council-decides-notifying", out);
  safeguard_vote_note_not_attending (self->vote->governance, absent, out);
  if (safeguard_vote_has_no_rule (self->vote))
    tell_no_rule (self, out);
  else
    set_rule (self, out);
  if (is_notifying)
    summarise_notifying (self, timescale, out);
  if (self->vote->is_replaced)
    {
      safeguard_summary_add_notice (
          out, self->vote->agrees_to_decision
                   ? "This reply agrees to a decision that was made without a vote."
                   : "A later vote on the same motion replaces this one.");
      return;
    }
  add_quorum (self, is_notifying, out);
  if (is_deadlocked && !is_notifying)
    {
      g_autofree char *act
          = g_strdup_printf ("Refer %s to your process for disputes between partners.",
                             rule->about != NULL ? rule->about : "the decision");

      add_step (out, SAFEGUARD_VOTE_STEP_REFER, act, NULL);
    }
  else if (referee != NULL && !is_deadlocked && !(is_notifying && follows_law (rule)))
    add_step_for (self, SAFEGUARD_VOTE_STEP_REFER, "Refer it to ", referee, ".", out);
  /* The name of the general rule says nothing about the motion. */
  if (rule == self->vote->governance->other_votes && !is_notifying
      && self->counted == SAFEGUARD_VOTE_OUTCOME_UNDETERMINED)
    {
      g_free (out->headline);
      out->headline = g_strdup (
          "The outcome is not known, because votes that could change it are not recorded.");
    }
  if (is_notifying || rule->about == NULL || self->row == SAFEGUARD_NO_ROW)
    return;

  g_autofree char *outcome = describe_outcome (self);

  set_headline (self, outcome, out);
  if (safeguard_ruling_find_own_finding (SAFEGUARD_RULING (self), "sign-off-needed") != NULL)
    add_step_for (self, SAFEGUARD_VOTE_SIGNED_OFF, "Ask ", rule->sign_off, " to sign it off.", out);
}
