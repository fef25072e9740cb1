/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-rights-private.h"
#include "safeguard-vote-private.h"

#include <string.h>

/* The general rule's own name, "Any other decision", says nothing about the motion. */
static const char *
name_decision (const SafeguardVoteRuling *self)
{
  const SafeguardVote *vote = self->vote;

  return vote->rule == vote->governance->other_votes ? "The proposal" : vote->rule->name;
}

static void
add_outcome (SafeguardVoteRuling *self, GPtrArray *out)
{
  static const char *const codes[] = {"",
                                      "vote-carried",
                                      "vote-not-carried",
                                      "vote-undetermined",
                                      "vote-undecided",
                                      "vote-referred"};
  const char *referee = safeguard_vote_ruling_get_referee (self);
  const SafeguardVoteRule *rule = self->vote->rule;
  gboolean decided = self->row != SAFEGUARD_NO_ROW;

  g_ptr_array_add (
      out,
      safeguard_finding_new (
          safeguard_vote_has_no_rule (self->vote) ? "vote-without-rule" : codes[self->outcome],
          decided ? safeguard_decision_get_citations (rule->decision, self->row) : rule->citations,
          (const char *const *)rule->voters, "decision", name_decision (self), "row",
          decided ? safeguard_table_get_row (rule->decision->table, (guint)self->row)->id : "",
          referee != NULL ? "to" : NULL,
          referee != NULL ? safeguard_actors_name (self->vote->governance->actors, referee) : NULL,
          NULL));
}

static void
add_quorum (SafeguardVoteRuling *self, GPtrArray *out)
{
  const char *doubt = safeguard_vote_get_quorum_doubt (self->vote);

  if (doubt != NULL && self->outcome != SAFEGUARD_VOTE_OUTCOME_CARRIED)
    g_ptr_array_add (out, safeguard_finding_new (
                              safeguard_vote_is_inquorate (self->vote) ? "vote-not-quorate"
                                                                       : "vote-quorum-unconfirmed",
                              NULL, NULL, "decision", name_decision (self), "reason", doubt, NULL));
}

static void
add_names (SafeguardVoteRuling *self, const char *code, char **ids, GPtrArray *out)
{
  g_autofree char *who
      = safeguard_actors_list (self->vote->governance->actors, (const char *const *)ids);

  if (ids[0] != NULL)
    g_ptr_array_add (out, safeguard_finding_new (code, self->vote->rule->citations, NULL, "who",
                                                 who, "decision", name_decision (self), NULL));
}

char **
safeguard_vote_ruling_list_voters (SafeguardVoteRuling *self, SafeguardBallot ballot)
{
  g_autoptr (GStrvBuilder) ids = g_strv_builder_new ();

  for (guint i = 0; i < self->vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = g_ptr_array_index (self->vote->entries, i);

      if (safeguard_vote_admits (self->vote, entry) && entry->ballot == ballot)
        g_strv_builder_add (ids, entry->voter);
    }

  return g_strv_builder_end (ids);
}

char **
safeguard_vote_ruling_list_not_attending (SafeguardVoteRuling *self)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

  for (guint i = 0; i < self->vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = g_ptr_array_index (self->vote->entries, i);

      if (entry->is_not_attending && entry->place >= 0 && entry->ballot != 0
          && entry->ballot != SAFEGUARD_BALLOT_ABSENT)
        g_strv_builder_add (builder, entry->voter);
    }

  return g_strv_builder_end (builder);
}

static void
add_not_attending (SafeguardVoteRuling *self, GPtrArray *out)
{
  g_auto (GStrv) ids = safeguard_vote_ruling_list_not_attending (self);

  add_names (self, "vote-without-attendance", ids, out);
}

static void
add_voters (SafeguardVoteRuling *self, GPtrArray *out)
{
  g_auto (GStrv) pivotal = safeguard_vote_ruling_get_pivotal (self);
  g_auto (GStrv) dissent = safeguard_vote_ruling_get_dissent (self);
  g_auto (GStrv) abstained = safeguard_vote_ruling_list_voters (self, SAFEGUARD_BALLOT_ABSTAIN);
  g_auto (GStrv) absent = safeguard_vote_ruling_list_voters (self, SAFEGUARD_BALLOT_ABSENT);

  add_names (self, "vote-pivotal", pivotal, out);
  add_names (self, "vote-dissent", dissent, out);
  add_names (self, "vote-abstained", abstained, out);
  add_names (self, "vote-absent", absent, out);
}

static void
add_entry (SafeguardVoteRuling *self, const SafeguardVoterEntry *entry, GPtrArray *out)
{
  const char *who = safeguard_vote_name (self->vote, entry);
  const char *decision = name_decision (self);
  gboolean observer = entry->seat != NULL && entry->seat->klass == SAFEGUARD_SEAT_OBSERVER;
  gboolean voted = entry->ballot == SAFEGUARD_BALLOT_YES || entry->ballot == SAFEGUARD_BALLOT_NO;
  g_autofree char *voters = safeguard_assurance_rules_list_bodies (
      self->vote->governance->assurance, (const char *const *)self->vote->rule->voters);
  gboolean has_vote = safeguard_vote_admits (self->vote, entry);

  if (!has_vote && voted)
    g_ptr_array_add (out,
                     safeguard_finding_new (
                         observer                                           ? "vote-by-observer"
                         : safeguard_vote_is_right_open (self->vote, entry) ? "vote-right-open"
                                                                            : "vote-without-right",
                         observer ? entry->seat->citations : self->vote->rule->citations, NULL,
                         "who", who, "decision", decision, "voters", voters, NULL));
  if (entry->conflict || (entry->has_interest && has_vote && voted))
    g_ptr_array_add (
        out, safeguard_finding_new (has_vote && voted ? "conflict-and-voted" : "conflict-declared",
                                    NULL, NULL, "who", who, "decision", decision, NULL));
}

static void
add_signature (SafeguardVoteRuling *self, SafeguardEvent *event, GPtrArray *out)
{
  const SafeguardVoteRule *rule = self->vote->rule;
  const SafeguardActors *actors = self->vote->governance->actors;
  const char *role = safeguard_actors_find_called (actors, safeguard_event_get_by (event), NULL);
  const char *by = role != NULL ? role : safeguard_event_get_by (event);
  g_autofree char *when = safeguard_moment_to_text (safeguard_event_peek_moment (event));
  gboolean right = rule->sign_off == NULL || strcmp (by, rule->sign_off) == 0;

  g_ptr_array_add (out, safeguard_finding_new (
                            right ? "decision-signed-off" : "decision-signed-by-another",
                            rule->citations, NULL, "who", safeguard_actors_name (actors, by),
                            "when", when, "decision", name_decision (self), "holders",
                            safeguard_actors_name (actors, right ? by : rule->sign_off), NULL));
}

static void
add_sign_off (SafeguardVoteRuling *self, GPtrArray *out)
{
  const SafeguardVoteRule *rule = self->vote->rule;
  const SafeguardActors *actors = self->vote->governance->actors;
  SafeguardRecord *record = SAFEGUARD_RECORD (self->vote);
  gboolean signed_off = FALSE;

  for (guint i = 0; i < safeguard_record_get_n_events (record); i++)
    {
      SafeguardEvent *event = safeguard_record_peek_event (record, i);
      const char *by = safeguard_actors_find_called (actors, safeguard_event_get_by (event), NULL);

      signed_off = signed_off || g_strcmp0 (by, rule->sign_off) == 0;
      add_signature (self, event, out);
    }
  if (rule->sign_off != NULL && !signed_off && self->outcome == SAFEGUARD_VOTE_OUTCOME_CARRIED)
    g_ptr_array_add (out,
                     safeguard_finding_new ("sign-off-needed", rule->citations, NULL, "decision",
                                            name_decision (self), "who",
                                            safeguard_actors_name (actors, rule->sign_off), NULL));
}

/* What has to be done whatever the vote: partners confer, and the duty stays whose it is. */
static void
add_duty (SafeguardVoteRuling *self, GPtrArray *out)
{
  const SafeguardVoteRule *rule = self->vote->rule;
  const SafeguardAssuranceRules *rules = self->vote->governance->assurance;
  const SafeguardRight *right
      = rule->duty != NULL ? safeguard_rights_find (rules, rule->duty) : NULL;

  if (right == NULL || !right->duty)
    return;

  g_autofree char *who
      = safeguard_assurance_rules_list_bodies (rules, (const char *const *)right->bodies);
  g_autofree char *act = safeguard_right_id_in_words (right->act);
  g_autofree char *matter = safeguard_right_matter_in_words (rules, right->matter);
  g_autofree char *limits = safeguard_right_limits_in_words (right);

  g_ptr_array_add (out,
                   safeguard_finding_new ("vote-duty-stands", right->citations, NULL, "who", who,
                                          "act", act, "matter", matter, "limit",
                                          limits != NULL ? limits : "No timescale is given", NULL));
}

static gboolean
may_be_lost (SafeguardVoteRuling *self)
{
  if (self->row != SAFEGUARD_NO_ROW)
    return self->counted != SAFEGUARD_VOTE_OUTCOME_CARRIED;
  for (guint i = 0; i < self->vote->entries->len; i++)
    {
      SafeguardBallot ballot = ((SafeguardVoterEntry *)self->vote->entries->pdata[i])->ballot;

      if (ballot != 0 && ballot != SAFEGUARD_BALLOT_YES)
        return TRUE;
    }

  return FALSE;
}

/* A vote under the general rule may be about notifying, in words that were not recognised. One with
 * no words of its own could be about anything. So could a lost one, unless it names a document. */
static void
add_notifying_reminder (SafeguardVoteRuling *self, GPtrArray *out)
{
  const SafeguardVote *vote = self->vote;

  if (vote->rule != vote->governance->other_votes)
    return;
  if (vote->unlisted != NULL && !vote->item_may_be_case
      && !safeguard_motion_may_be_case (vote->governance, vote->unlisted)
      && (!may_be_lost (self)
          || safeguard_motion_has_word (vote->governance, "documents", vote->unlisted)))
    return;
  g_ptr_array_add (out,
                   safeguard_finding_new ("council-decides-notifying", NULL, NULL, "duty",
                                          safeguard_governance_council_notifies (vote->governance)
                                              ? "the council must notify"
                                              : "it must be notified",
                                          NULL));
}

void
safeguard_vote_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardVoteRuling *self = SAFEGUARD_VOTE_RULING (ruling);

  if (self->outcome == self->counted)
    add_outcome (self, out);
  else if (safeguard_vote_get_quorum_doubt (self->vote) == NULL)
    g_ptr_array_add (out, safeguard_finding_new ("vote-attendance-unconfirmed", NULL, NULL,
                                                 "decision", name_decision (self), NULL));
  add_quorum (self, out);
  if (self->vote->unlisted != NULL && !safeguard_vote_has_no_rule (self->vote))
    g_ptr_array_add (out, safeguard_finding_new ("decision-not-listed", NULL, NULL, "decision",
                                                 self->vote->unlisted, NULL));
  if (self->vote->naming == SAFEGUARD_NAMING_OTHER_NAME)
    g_ptr_array_add (out, safeguard_finding_new ("decision-name-matched", NULL, NULL, "decision",
                                                 self->vote->rule->name, NULL));
  add_notifying_reminder (self, out);
  add_duty (self, out);
  for (guint i = 0; i < self->vote->entries->len; i++)
    add_entry (self, g_ptr_array_index (self->vote->entries, i), out);
  add_not_attending (self, out);
  add_sign_off (self, out);
  add_voters (self, out);
}
