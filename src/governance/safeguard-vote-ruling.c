/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-vote-private.h"

#include "safeguard-gap-private.h"
#include "safeguard-json-private.h"
#include "safeguard-list-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-nick-private.h"
#include "safeguard-ruling-findings-private.h"
#include "safeguard-unreadable-events-private.h"

#include <string.h>

/**
 * SafeguardVoteRuling:
 *
 * What follows from a vote, whose vote it hung on, who was against it, whose vote does
 * not count and why. Immutable; may be shared between threads.
 *
 * Since: 1.0
 */
G_DEFINE_FINAL_TYPE (SafeguardVoteRuling, safeguard_vote_ruling, SAFEGUARD_TYPE_RULING)

G_DEFINE_ENUM_TYPE (SafeguardVoteOutcome,
                    safeguard_vote_outcome,
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_VOTE_OUTCOME_CARRIED, "carried"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_VOTE_OUTCOME_NOT_CARRIED, "not-carried"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_VOTE_OUTCOME_UNDETERMINED, "undetermined"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_VOTE_OUTCOME_UNDECIDED, "undecided"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_VOTE_OUTCOME_REFERRED, "referred"))

static void
safeguard_vote_ruling_finalize (GObject *object)
{
  SafeguardVoteRuling *self = SAFEGUARD_VOTE_RULING (object);

  g_clear_pointer (&self->facts, safeguard_facts_free);
  g_clear_object (&self->vote);

  G_OBJECT_CLASS (safeguard_vote_ruling_parent_class)->finalize (object);
}

static char *
answer_of (gint32 rank, gconstpointer rules)
{
  return g_strdup (safeguard_nick (
      SAFEGUARD_TYPE_VOTE_OUTCOME,
      rank == SAFEGUARD_VOTE_RANK_REFERRED ? SAFEGUARD_VOTE_OUTCOME_REFERRED : rank));
}

static SafeguardExplained
explain (SafeguardVoteRuling *self)
{
  return (SafeguardExplained){self->vote->rule->decision->table, self->facts, answer_of, NULL,
                              FALSE};
}

static void
safeguard_vote_ruling_add_questions (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardExplained explained = explain (SAFEGUARD_VOTE_RULING (ruling));

  if (explained.table != NULL && !SAFEGUARD_VOTE_RULING (ruling)->vote->is_replaced)
    safeguard_explained_add_questions (&explained, NULL, out);
}

static void
safeguard_vote_ruling_add_undecided (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardVoteRuling *self = SAFEGUARD_VOTE_RULING (ruling);

  safeguard_decision_add_undecided (self->vote->rule->decision, self->facts,
                                    self->vote->governance->gaps, out);
  for (guint i = 0; i < self->vote->entries->len; i++)
    if (safeguard_vote_is_right_open (self->vote, g_ptr_array_index (self->vote->entries, i)))
      safeguard_gaps_add (self->vote->governance->gaps, self->vote->rule->voters_gap, out);
}

/* --- the answer in JSON */

static void
write_readings (SafeguardVoteRuling *self, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) gaps = g_ptr_array_new_with_free_func (g_object_unref);

  safeguard_vote_ruling_add_undecided (SAFEGUARD_RULING (self), gaps);
  safeguard_json_begin_list (builder, "readings");
  for (guint i = 0; i < gaps->len; i++)
    {
      SafeguardGap *gap = g_ptr_array_index (gaps, i);
      GListModel *readings = safeguard_gap_get_readings (gap);

      for (guint j = 0; j < g_list_model_get_n_items (readings); j++)
        {
          SafeguardReading *reading = safeguard_list_peek (readings, j);

          safeguard_json_begin_object (builder);
          safeguard_json_add_text (builder, "gap", safeguard_gap_get_id (gap));
          safeguard_json_add_text (builder, "reading", safeguard_reading_get_id (reading));
          safeguard_json_end_object (builder);
        }
    }
  safeguard_json_end_array (builder);
}

static void
write_votes (SafeguardVoteRuling *self, SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, "votes");
  for (guint i = 0; i < self->vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = g_ptr_array_index (self->vote->entries, i);

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "voter", entry->voter);
      safeguard_json_add_text (builder, "name", safeguard_vote_name (self->vote, entry));
      safeguard_json_add_nick (builder, "vote", SAFEGUARD_TYPE_BALLOT, (int)entry->ballot);
      safeguard_json_add_boolean (builder, "counts",
                                  safeguard_vote_admits (self->vote, entry) && entry->ballot != 0);
      safeguard_json_add_boolean (builder, "conflict", entry->conflict);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

static void
safeguard_vote_ruling_write_result (SafeguardRuling *ruling, SafeguardJson *builder)
{
  SafeguardVoteRuling *self = SAFEGUARD_VOTE_RULING (ruling);
  const SafeguardVoteRule *rule = self->vote->rule;
  g_auto (GStrv) pivotal = safeguard_vote_ruling_get_pivotal (self);
  g_auto (GStrv) dissent = safeguard_vote_ruling_get_dissent (self);
  SafeguardExplained explained = explain (self);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "decision", rule->id);
  safeguard_json_add_text (builder, "name", rule->name);
  safeguard_json_add_nick (builder, "outcome", SAFEGUARD_TYPE_VOTE_OUTCOME, (int)self->outcome);
  if (self->outcome == SAFEGUARD_VOTE_OUTCOME_REFERRED)
    safeguard_json_add_text (builder, "referred_to", safeguard_vote_ruling_get_referee (self));
  safeguard_json_add_text (
      builder, "rule",
      self->row != SAFEGUARD_NO_ROW
          ? safeguard_table_get_row (rule->decision->table, (guint)self->row)->id
          : NULL);
  safeguard_json_add_texts (builder, "pivotal", (const char *const *)pivotal);
  safeguard_json_add_texts (builder, "dissent", (const char *const *)dissent);
  write_readings (self, builder);
  write_votes (self, builder);
  safeguard_json_begin_list (builder, "trace");
  if (explained.table != NULL)
    safeguard_explained_write_trace (&explained, builder);
  safeguard_json_end_array (builder);
  safeguard_json_end_object (builder);
}

static void
safeguard_vote_ruling_conclude (SafeguardRuling *ruling, SafeguardConclusion *out)
{
  static const SafeguardAnswer of_outcomes[]
      = {SAFEGUARD_ANSWER_UNDETERMINED, SAFEGUARD_ANSWER_YES,       SAFEGUARD_ANSWER_NO,
         SAFEGUARD_ANSWER_UNDETERMINED, SAFEGUARD_ANSWER_UNDECIDED, SAFEGUARD_ANSWER_UNDETERMINED};
  SafeguardVoteRuling *self = SAFEGUARD_VOTE_RULING (ruling);

  out->subject = self->vote->rule->id;
  out->answer = of_outcomes[self->outcome];
}

const char *
safeguard_vote_ruling_get_referee (SafeguardVoteRuling *self)
{
  const SafeguardVoteRule *rule = self->vote->rule;

  if (self->outcome != SAFEGUARD_VOTE_OUTCOME_REFERRED)
    return NULL;

  return g_ptr_array_index (
      rule->referred_to, safeguard_table_get_row (rule->decision->table, (guint)self->row)->index);
}

gboolean
safeguard_vote_ruling_goes_to (SafeguardVoteRuling *self, const char *body)
{
  return safeguard_governance_is_group_of (self->vote->governance, body,
                                           safeguard_vote_ruling_get_referee (self));
}

static void
safeguard_vote_ruling_class_init (SafeguardVoteRulingClass *klass)
{
  SafeguardRulingClass *ruling_class = SAFEGUARD_RULING_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = safeguard_vote_ruling_finalize;
  ruling_class->add_findings = safeguard_vote_ruling_add_findings;
  ruling_class->add_questions = safeguard_vote_ruling_add_questions;
  ruling_class->add_undecided = safeguard_vote_ruling_add_undecided;
  ruling_class->summarise = safeguard_vote_ruling_summarise;
  ruling_class->write_result = safeguard_vote_ruling_write_result;
  ruling_class->kind = "vote";
  ruling_class->take_stance = safeguard_vote_ruling_take_stance;
  ruling_class->conclude = safeguard_vote_ruling_conclude;
}

static void
safeguard_vote_ruling_init (SafeguardVoteRuling *self)
{
}

static gboolean
refers_to_itself (const SafeguardVote *vote, int row)
{
  const SafeguardVoteRule *rule = vote->rule;

  return row != SAFEGUARD_NO_ROW
         && safeguard_vote_is_taken_by (
             vote, rule->referred_to
                       ->pdata[safeguard_table_get_row (rule->decision->table, (guint)row)->index]);
}

gboolean
safeguard_vote_ruling_is_deadlocked (SafeguardVoteRuling *self)
{
  return refers_to_itself (self->vote, self->row);
}

gboolean
safeguard_vote_stands_aside (const SafeguardVote *self, const SafeguardVoterEntry *entry)
{
  return self->rule->may_stand_aside && entry->conflict && entry->place >= 0
         && entry->ballot != SAFEGUARD_BALLOT_YES && entry->ballot != SAFEGUARD_BALLOT_NO;
}

/* If the other voters are a majority and agree, the table treats the vote as unanimous. Otherwise
 * those who stand aside abstain. */
static void
leave_out_conflicts (const SafeguardVote *vote, SafeguardFacts *facts)
{
  guint n_voters = g_strv_length (vote->rule->voters), n_others = n_voters, n_for = 0,
        n_against = 0;

  for (guint i = 0; i < vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = vote->entries->pdata[i];

      n_others -= safeguard_vote_stands_aside (vote, entry) ? 1 : 0;
      n_for += entry->place >= 0 && entry->ballot == SAFEGUARD_BALLOT_YES;
      n_against += entry->place >= 0 && entry->ballot == SAFEGUARD_BALLOT_NO;
    }

  SafeguardBallot ballot = 2 * n_others <= n_voters || MAX (n_for, n_against) < n_others
                               ? SAFEGUARD_BALLOT_ABSTAIN
                           : n_for > 0 ? SAFEGUARD_BALLOT_YES
                                       : SAFEGUARD_BALLOT_NO;

  for (guint i = 0; i < vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = vote->entries->pdata[i];

      if (!safeguard_vote_stands_aside (vote, entry))
        continue;
      safeguard_facts_clear (facts, (guint)entry->place);
      safeguard_facts_set_choice (facts, (guint)entry->place, (guint)ballot - 1, NULL);
    }
}

static SafeguardVoteOutcome
outcome_of (const SafeguardVote *vote, const SafeguardFacts *facts, int *row)
{
  switch (safeguard_decision_judge (vote->rule->decision, facts, row))
    {
    case SAFEGUARD_VOTE_RANK_CARRIED:
      return SAFEGUARD_VOTE_OUTCOME_CARRIED;
    case SAFEGUARD_VOTE_RANK_NOT_CARRIED:
      return SAFEGUARD_VOTE_OUTCOME_NOT_CARRIED;
    case SAFEGUARD_VOTE_RANK_REFERRED:
      /* A split vote must never be read as a decision not to notify. */
      return refers_to_itself (vote, *row) && !safeguard_vote_rule_is_to_notify (vote->rule)
                 ? SAFEGUARD_VOTE_OUTCOME_NOT_CARRIED
                 : SAFEGUARD_VOTE_OUTCOME_REFERRED;
    case SAFEGUARD_RANK_UNKNOWN:
      return SAFEGUARD_VOTE_OUTCOME_UNDETERMINED;
    default:
      return SAFEGUARD_VOTE_OUTCOME_UNDECIDED;
    }
}

/* (transfer full) */
static SafeguardFacts *
count_ballots (const SafeguardVote *vote)
{
  SafeguardFacts *facts = safeguard_facts_new (vote->rule->decision->vocabulary);

  for (guint i = 0; i < vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = g_ptr_array_index (vote->entries, i);

      if (entry->place >= 0 && entry->ballot != 0)
        safeguard_facts_set_choice (facts, (guint)entry->place, (guint)entry->ballot - 1, NULL);
    }
  leave_out_conflicts (vote, facts);

  return facts;
}

/* Whether the vote failed at a meeting only for want of its absent voters. If the meeting was
 * quorate, an area's own rule about absence has the last word. */
static gboolean
has_failed_through_absence (const SafeguardVoteRuling *self)
{
  const SafeguardVote *vote = self->vote;
  gboolean has_absentee = FALSE;

  if (vote->body == NULL || self->row == SAFEGUARD_NO_ROW
      || self->counted == SAFEGUARD_VOTE_OUTCOME_CARRIED
      || safeguard_vote_rule_is_to_notify (vote->rule))
    return FALSE;
  for (guint i = 0; i < vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = g_ptr_array_index (vote->entries, i);

      if (entry->place < 0 || safeguard_vote_stands_aside (vote, entry))
        continue;
      if (entry->ballot == SAFEGUARD_BALLOT_NO || entry->ballot == SAFEGUARD_BALLOT_ABSTAIN)
        return FALSE;
      has_absentee |= entry->ballot == SAFEGUARD_BALLOT_ABSENT;
    }

  gboolean may_lack_quorum = vote->quorate == SAFEGUARD_QUORATE_NO
                             || vote->quorate == SAFEGUARD_QUORATE_CHAIR_DECIDES
                             || vote->quorate == SAFEGUARD_QUORATE_UNDETERMINED;

  return has_absentee
         && (may_lack_quorum
             || safeguard_citations_are_of_model (
                 safeguard_decision_get_citations (vote->rule->decision, self->row)));
}

/* Absence is not dissent, so this counts the vote as it would be if the absent voters agreed. */
static void
wait_for_absent (SafeguardVoteRuling *self)
{
  g_autoptr (SafeguardVote) agreed = safeguard_vote_copy (self->vote);
  gboolean has_yes = FALSE;
  int row;

  for (guint i = 0; i < agreed->entries->len; i++)
    {
      SafeguardVoterEntry *entry = g_ptr_array_index (agreed->entries, i);

      has_yes |= entry->place >= 0 && entry->ballot == SAFEGUARD_BALLOT_YES;
      if (entry->ballot == SAFEGUARD_BALLOT_ABSENT && !safeguard_vote_stands_aside (agreed, entry))
        entry->ballot = SAFEGUARD_BALLOT_YES;
    }

  g_autoptr (SafeguardFacts) facts = count_ballots (agreed);
  SafeguardVoteOutcome outcome = outcome_of (agreed, facts, &row);

  self->awaits_absent = has_yes && outcome == SAFEGUARD_VOTE_OUTCOME_CARRIED;
  if (!self->awaits_absent && outcome != SAFEGUARD_VOTE_OUTCOME_UNDETERMINED)
    return;
  self->outcome = SAFEGUARD_VOTE_OUTCOME_UNDETERMINED;
  self->counted = outcome;
  self->row = row;
}

/* Whether @vote is still carried if those who are not recorded as attending were absent. */
static gboolean
is_carried_by_attendees (const SafeguardVote *vote)
{
  SafeguardFacts *facts = safeguard_facts_new (vote->rule->decision->vocabulary);
  int row;

  for (guint i = 0; i < vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = g_ptr_array_index (vote->entries, i);
      SafeguardBallot ballot = entry->is_not_attending ? SAFEGUARD_BALLOT_ABSENT : entry->ballot;

      if (entry->place >= 0 && entry->ballot != 0)
        safeguard_facts_set_choice (facts, (guint)entry->place, (guint)ballot - 1, NULL);
    }

  leave_out_conflicts (vote, facts);

  SafeguardVoteOutcome outcome = outcome_of (vote, facts, &row);

  safeguard_facts_free (facts);

  return outcome == SAFEGUARD_VOTE_OUTCOME_CARRIED;
}

SafeguardVoteRuling *
safeguard_vote_ruling_new (SafeguardVote *vote)
{
  SafeguardVoteRuling *self = g_object_new (SAFEGUARD_TYPE_VOTE_RULING, NULL);

  safeguard_ruling_set_up (SAFEGUARD_RULING (self), vote->governance->layers,
                           SAFEGUARD_MOMENT_NONE);
  self->vote = safeguard_vote_copy (vote);
  safeguard_ruling_check_unreadable (self, vote);
  SAFEGUARD_RULING (self)->places = g_new0 (char *, 2);
  SAFEGUARD_RULING (self)->places[0] = g_strconcat ("governance/votes/", vote->rule->id, NULL);
  self->facts = count_ballots (vote);
  self->outcome = self->counted = outcome_of (vote, self->facts, &self->row);
  if (has_failed_through_absence (self))
    wait_for_absent (self);
  else if (self->counted == SAFEGUARD_VOTE_OUTCOME_CARRIED
           && (safeguard_vote_get_quorum_doubt (vote) != NULL || !is_carried_by_attendees (vote)))
    self->outcome = SAFEGUARD_VOTE_OUTCOME_UNDETERMINED;

  return self;
}

#define IS_FILLED(self) (SAFEGUARD_IS_VOTE_RULING (self) && (self)->vote != NULL)

/**
 * safeguard_vote_ruling_get_outcome:
 * @self: a ruling
 *
 * Gets what follows from the vote. A vote on the record of a meeting is only carried if the meeting
 * is known to have been quorate for it, and the votes of those who attended are enough. Otherwise
 * it is %SAFEGUARD_VOTE_OUTCOME_UNDETERMINED, and the first finding says why. It is carried once
 * the record shows that it was confirmed.
 *
 * Returns: the outcome
 *
 * Since: 1.0
 */
SafeguardVoteOutcome
safeguard_vote_ruling_get_outcome (SafeguardVoteRuling *self)
{
  g_return_val_if_fail (IS_FILLED (self), SAFEGUARD_VOTE_OUTCOME_UNDETERMINED);

  return self->outcome;
}

/* Whether the outcome would be another, all other votes being as they are, had it voted so. */
static gboolean
would_differ (SafeguardVoteRuling *self, guint place, SafeguardBallot ballot)
{
  g_autoptr (SafeguardFacts) facts = safeguard_facts_copy (self->facts);

  safeguard_facts_clear (facts, place);
  safeguard_facts_set_choice (facts, place, (guint)ballot - 1, NULL);

  return outcome_of (self->vote, facts, &(int){0}) != self->counted;
}

static gboolean
is_pivotal (SafeguardVoteRuling *self, const SafeguardVoterEntry *entry)
{
  if (entry->place < 0 || entry->ballot == 0)
    return FALSE;

  return (entry->ballot != SAFEGUARD_BALLOT_YES
          && would_differ (self, (guint)entry->place, SAFEGUARD_BALLOT_YES))
         || (entry->ballot != SAFEGUARD_BALLOT_NO
             && would_differ (self, (guint)entry->place, SAFEGUARD_BALLOT_NO));
}

/**
 * safeguard_vote_ruling_get_pivotal:
 * @self: a ruling
 *
 * Gets the agencies on each of which the outcome hung: had that one alone voted for, or
 * against, the decision would not have come out so.
 *
 * Returns: (transfer full) (array zero-terminated=1): the ids, such as "police"; empty
 *   if nothing is decided
 *
 * Since: 1.0
 */
char **
safeguard_vote_ruling_get_pivotal (SafeguardVoteRuling *self)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);

  g_autoptr (GStrvBuilder) ids = g_strv_builder_new ();

  for (guint i = 0; self->row != SAFEGUARD_NO_ROW && i < self->vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = g_ptr_array_index (self->vote->entries, i);

      if (!self->awaits_absent && is_pivotal (self, entry))
        g_strv_builder_add (ids, entry->voter);
    }

  return g_strv_builder_end (ids);
}

static SafeguardBallot
find_dissenting_ballot (SafeguardVoteRuling *self)
{
  if (self->outcome != SAFEGUARD_VOTE_OUTCOME_REFERRED
      && !safeguard_vote_ruling_is_deadlocked (self))
    return self->counted == SAFEGUARD_VOTE_OUTCOME_CARRIED ? SAFEGUARD_BALLOT_NO
                                                           : SAFEGUARD_BALLOT_YES;

  g_auto (GStrv) yes = safeguard_vote_ruling_list_voters (self, SAFEGUARD_BALLOT_YES);
  g_auto (GStrv) no = safeguard_vote_ruling_list_voters (self, SAFEGUARD_BALLOT_NO);

  return g_strv_length (yes) < g_strv_length (no) ? SAFEGUARD_BALLOT_YES : SAFEGUARD_BALLOT_NO;
}

/**
 * safeguard_vote_ruling_get_dissent:
 * @self: a ruling
 *
 * Gets the agencies that voted against what was carried, or for what was not. If the
 * decision was referred, gets those in the minority, or those against it in a tie.
 *
 * Returns: (transfer full) (array zero-terminated=1): the ids, such as "police"; empty
 *   if nothing is decided
 *
 * Since: 1.0
 */
char **
safeguard_vote_ruling_get_dissent (SafeguardVoteRuling *self)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);

  g_autoptr (GStrvBuilder) ids = g_strv_builder_new ();
  SafeguardBallot against = find_dissenting_ballot (self);

  for (guint i = 0; self->row != SAFEGUARD_NO_ROW && i < self->vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = g_ptr_array_index (self->vote->entries, i);

      if (entry->place >= 0 && entry->ballot == against)
        g_strv_builder_add (ids, entry->voter);
    }

  return g_strv_builder_end (ids);
}

/**
 * safeguard_vote_ruling_get_trace:
 * @self: a ruling
 *
 * Gets every rule of the vote, in order, with the votes that it needed.
 *
 * Returns: (transfer full): a list of [class@Trace]
 *
 * Since: 1.0
 */
GListModel *
safeguard_vote_ruling_get_trace (SafeguardVoteRuling *self)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);

  SafeguardExplained explained = explain (self);

  return explained.table != NULL ? safeguard_explained_trace (&explained)
                                 : safeguard_list_new_empty (SAFEGUARD_TYPE_TRACE);
}

/**
 * safeguard_vote_ruling_smallest_changes:
 * @self: a ruling
 * @outcome: %SAFEGUARD_VOTE_OUTCOME_CARRIED or %SAFEGUARD_VOTE_OUTCOME_NOT_CARRIED
 * @error: return location for an error
 *
 * Gets the fewest votes that would have to be others for an outcome.
 *
 * Errors: %SAFEGUARD_ERROR_CONDITION_TOO_LARGE if the search was given up.
 *
 * Returns: (transfer full): a list of [class@Change]; empty if there is no way
 *
 * Since: 1.0
 */
GListModel *
safeguard_vote_ruling_smallest_changes (SafeguardVoteRuling *self,
                                        SafeguardVoteOutcome outcome,
                                        GError **error)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);
  g_return_val_if_fail (outcome == SAFEGUARD_VOTE_OUTCOME_CARRIED
                            || outcome == SAFEGUARD_VOTE_OUTCOME_NOT_CARRIED,
                        NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardExplained explained = explain (self);

  if (explained.table == NULL)
    return safeguard_list_new_empty (SAFEGUARD_TYPE_CHANGE);

  return safeguard_explained_changes (&explained, NULL, (gint32)outcome, (gint32)outcome, error);
}
