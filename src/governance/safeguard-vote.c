/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-vote-private.h"

#include "safeguard-nearest-private.h"
#include "safeguard-rights-private.h"
#include "safeguard-step-wording-private.h"

#include <string.h>
#include "safeguard-organisation-private.h"

/**
 * SafeguardVote:
 *
 * One decision that was voted on: how each agency voted, who declared a conflict of
 * interest, and as an event ("signed-off", by an actor) who signed it. A vote of
 * somebody who has none is kept, and the ruling says that it does not count.
 *
 * Its thread rule is that of [class@Record].
 *
 * Since: 1.0
 */
G_DEFINE_FINAL_TYPE (SafeguardVote, safeguard_vote, SAFEGUARD_TYPE_RECORD)

G_DEFINE_ENUM_TYPE (SafeguardBallot,
                    safeguard_ballot,
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_BALLOT_YES, "yes"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_BALLOT_NO, "no"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_BALLOT_ABSTAIN, "abstain"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_BALLOT_ABSENT, "absent"))

static void
entry_free (SafeguardVoterEntry *entry)
{
  g_free (entry->voter);
  g_free (entry);
}

static void
safeguard_vote_finalize (GObject *object)
{
  SafeguardVote *self = SAFEGUARD_VOTE (object);

  g_clear_pointer (&self->entries, g_ptr_array_unref);
  g_free (self->unlisted);
  g_free (self->body);
  g_clear_object (&self->governance);

  G_OBJECT_CLASS (safeguard_vote_parent_class)->finalize (object);
}

static SafeguardRecord *
safeguard_vote_copy_as_known (SafeguardRecord *record, GDateTime *known)
{
  SafeguardVote *self = SAFEGUARD_VOTE (record);
  SafeguardVote *copy = g_object_new (SAFEGUARD_TYPE_VOTE, NULL);

  copy->governance = g_object_ref (self->governance);
  copy->rule = self->rule;
  copy->unlisted = g_strdup (self->unlisted);
  copy->body = g_strdup (self->body);
  copy->naming = self->naming;
  copy->item_may_be_case = self->item_may_be_case;
  copy->day = self->day;
  copy->aware = self->aware;
  copy->quorate = self->quorate;
  copy->is_quorum_suggested = self->is_quorum_suggested;
  copy->is_allowed_by_chair = self->is_allowed_by_chair;
  copy->is_replaced = self->is_replaced;
  copy->replaces_another = self->replaces_another;
  copy->agrees_to_decision = self->agrees_to_decision;
  for (guint i = 0; i < self->entries->len; i++)
    {
      SafeguardVoterEntry *entry
          = g_memdup2 (g_ptr_array_index (self->entries, i), sizeof (SafeguardVoterEntry));

      entry->voter = g_strdup (entry->voter);
      g_ptr_array_add (copy->entries, entry);
    }

  return SAFEGUARD_RECORD (copy);
}

SafeguardVote *
safeguard_vote_copy (SafeguardVote *self)
{
  SafeguardRecord *copy = safeguard_vote_copy_as_known (SAFEGUARD_RECORD (self), NULL);

  safeguard_record_take_events (copy, SAFEGUARD_RECORD (self));

  return SAFEGUARD_VOTE (copy);
}

const char *
safeguard_vote_name (SafeguardVote *self, const SafeguardVoterEntry *entry)
{
  return entry->seat != NULL ? entry->seat->name
                             : safeguard_actors_name (self->governance->actors, entry->voter);
}

gboolean
safeguard_vote_has_no_rule (const SafeguardVote *self)
{
  return self->rule == self->governance->other_votes
         && !safeguard_governance_has_general_vote (self->governance);
}

gboolean
safeguard_vote_admits (const SafeguardVote *self, const SafeguardVoterEntry *entry)
{
  return entry->place >= 0
         || (safeguard_vote_has_no_rule (self)
             && (entry->seat == NULL || entry->seat->klass != SAFEGUARD_SEAT_OBSERVER));
}

/* A listed word that ends in an asterisk matches any ending. */
static gboolean
matches_word (const char *listed, const char *word)
{
  return g_str_has_suffix (listed, "*") ? strncmp (listed, word, strlen (listed) - 1) == 0
                                        : g_str_equal (listed, word);
}

/* Minutes often name a child by two initials, as in "AB" or "A.B.". */
static gboolean
has_initials (const char *text)
{
  return g_regex_match_simple ("\\b[A-Z]\\.?[A-Z]\\b(?<!IT|HR|GP|UK|QA)", text, 0, 0);
}

gboolean
safeguard_motion_has_word (const SafeguardGovernance *governance, const char *key, const char *text)
{
  g_auto (GStrv) listed = g_strsplit (
      safeguard_step_wording_peek (governance->layers, "meeting", "motions", key), " ", -1);
  g_auto (GStrv) words = g_str_tokenize_and_fold (text, NULL, NULL);

  for (char **word = words; *word != NULL; word++)
    for (char **own = listed; *own != NULL; own++)
      if (matches_word (*own, *word))
        return TRUE;

  return FALSE;
}

gboolean
safeguard_motion_may_be_case (const SafeguardGovernance *governance, const char *text)
{
  static const char *const lists[] = {"about-a-child", "children", "reviews", "may-be-a-case"};

  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    if (safeguard_motion_has_word (governance, lists[i], text))
      return TRUE;

  return has_initials (text)
         || (safeguard_motion_has_word (governance, "harms", text)
             && !safeguard_motion_has_word (governance, "documents", text)
             && !safeguard_motion_has_word (governance, "projects", text));
}

gboolean
safeguard_vote_is_right_open (SafeguardVote *self, const SafeguardVoterEntry *entry)
{
  const SafeguardSeat *seat = safeguard_governance_find_seat (self->governance, entry->voter, NULL);
  const char *body = self->rule->body;

  if (entry->place >= 0 || entry->ballot == 0 || (seat != NULL && !seat->votes))
    return FALSE;

  return self->rule->voters_gap != NULL
         || (seat != NULL && seat->class_open && body != NULL && safeguard_seat_is_of (seat, body));
}

gboolean
safeguard_governance_is_group_of (const SafeguardGovernance *self,
                                  const char *body,
                                  const char *actor)
{
  if (body == NULL || actor == NULL)
    return FALSE;

  const char *listed = safeguard_step_wording_peek (self->layers, "meeting", actor, "groups");
  g_auto (GStrv) groups = g_strsplit (listed != NULL ? listed : "", " ", -1);

  return g_str_equal (body, actor) || g_strv_contains ((const char *const *)groups, body);
}

gboolean
safeguard_vote_is_taken_by (const SafeguardVote *self, const char *actor)
{
  return safeguard_governance_is_group_of (self->governance, self->body, actor);
}

gboolean
safeguard_vote_is_inquorate (SafeguardVote *self)
{
  return self->quorate == SAFEGUARD_QUORATE_NO && !self->is_quorum_suggested;
}

const char *
safeguard_vote_get_quorum_doubt (SafeguardVote *self)
{
  if (self->quorate == 0 || self->quorate == SAFEGUARD_QUORATE_YES || self->is_allowed_by_chair)
    return NULL;
  if (self->quorate == SAFEGUARD_QUORATE_CHAIR_DECIDES)
    return "the meeting was not quorate and the chair decides whether it can go ahead";
  if (self->quorate != SAFEGUARD_QUORATE_NO)
    return "it is not known whether the meeting was quorate for the vote";

  return self->is_quorum_suggested ? "the meeting was not quorate under the suggested quorum"
                                   : "the meeting was not quorate for the vote";
}

static gboolean
safeguard_vote_accepts_event (SafeguardRecord *record, SafeguardEvent *event, GError **error)
{
  const char *type = safeguard_event_get_event_type (event);
  const char *by = safeguard_event_get_by (event);

  if (strcmp (type, SAFEGUARD_VOTE_SIGNED_OFF) != 0)
    {
      static const char *const types[] = {SAFEGUARD_VOTE_SIGNED_OFF, NULL};

      safeguard_error_set (
          error, SAFEGUARD_ERROR_UNKNOWN_EVENT, NULL, safeguard_nearest (type, types),
          "'%.80s' is not a type of event for a vote. The only type is 'signed-off'", type);
      return FALSE;
    }
  if (by == NULL)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_MISSING_KEY, NULL, NULL,
                           "the event does not say who signed off the decision");
      return FALSE;
    }

  return record->accepts_any_name
         || safeguard_actors_find_signer (SAFEGUARD_VOTE (record)->governance->actors, by, error)
                != NULL;
}

static void
safeguard_vote_class_init (SafeguardVoteClass *klass)
{
  SafeguardRecordClass *record_class = (SafeguardRecordClass *)klass;

  G_OBJECT_CLASS (klass)->finalize = safeguard_vote_finalize;
  record_class->copy_as_known = safeguard_vote_copy_as_known;
  record_class->accepts_event = safeguard_vote_accepts_event;
}

static void
safeguard_vote_init (SafeguardVote *self)
{
  self->entries = g_ptr_array_new_with_free_func ((GDestroyNotify)entry_free);
}

/**
 * safeguard_vote_new:
 * @governance: the rules of the policy
 * @decision: what is voted on, such as "notify-serious-incident"
 * @error: return location for an error
 *
 * Makes the record of a vote in which nobody has voted yet. @decision need not be listed. If the
 * policy has no rule for it, the outcome is %SAFEGUARD_VOTE_OUTCOME_UNDECIDED.
 *
 * Returns: (transfer full): the record, or %NULL with %SAFEGUARD_ERROR_UNKNOWN_DECISION if
 *   @decision is close to a listed one, which the error names
 *
 * Since: 1.0
 */
SafeguardVote *
safeguard_vote_new (SafeguardGovernance *governance, const char *decision, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_GOVERNANCE (governance) && governance->layers != NULL, NULL);
  g_return_val_if_fail (decision != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardNaming naming;
  const SafeguardVoteRule *rule
      = safeguard_governance_match_vote (governance, decision, &naming, error);

  if (rule == NULL)
    return NULL;

  SafeguardVote *self = g_object_new (SAFEGUARD_TYPE_VOTE, NULL);

  self->governance = g_object_ref (governance);
  self->rule = rule;
  self->naming = naming;
  self->unlisted = naming == SAFEGUARD_NAMING_UNLISTED ? g_strdup (decision) : NULL;

  return self;
}

#define IS_FILLED(vote) (SAFEGUARD_IS_VOTE (vote) && (vote)->governance != NULL)

static int
place_of (const SafeguardVoteRule *rule, const char *agency)
{
  for (int i = 0; rule->voters[i] != NULL; i++)
    if (strcmp (rule->voters[i], agency) == 0)
      return i;

  return -1;
}

/* Whether nobody else sits for its agency where the vote is taken, and takes part in decisions. */
static gboolean
is_only_seat (SafeguardVote *self, const SafeguardSeat *seat)
{
  const char *body = self->rule->body;

  if (body == NULL || !safeguard_seat_is_of (seat, body) || !seat->votes)
    return FALSE;
  for (guint i = 0; i < self->governance->seats->len; i++)
    {
      const SafeguardSeat *other = g_ptr_array_index (self->governance->seats, i);

      if (other != seat && other->votes && safeguard_seat_is_of (other, body)
          && g_strcmp0 (other->agency, seat->agency) == 0)
        return FALSE;
    }

  return TRUE;
}

/* The voter for whom the text has an officer act, whose vote is that voter's; or NULL. */
static const char *
find_voted_for (SafeguardVote *self, const char *id)
{
  const SafeguardSeat *seat = safeguard_governance_find_seat (self->governance, id, NULL);

  for (guint i = 0; self->rule->voters[i] != NULL; i++)
    {
      const char *voter = self->rule->voters[i];

      if (safeguard_rights_acts_for (self->governance, id, voter)
          || (seat != NULL && g_strcmp0 (seat->agency, voter) == 0 && is_only_seat (self, seat)))
        return voter;
    }

  return NULL;
}

/* The entry of a voter, made if it is the first word of it; NULL with UNKNOWN_ACTOR. An id that is
 * both an actor's and a seat's is the actor's. */
static SafeguardVoterEntry *
require_entry (SafeguardVote *self, const char *voter, GError **error)
{
  GError *failure = NULL;
  const char *agency = safeguard_actors_find (self->governance->actors, voter, &failure);
  const SafeguardSeat *seat
      = agency == NULL ? safeguard_governance_find_seat (self->governance, voter, NULL) : NULL;
  const char *id;

  if (agency == NULL && seat == NULL)
    {
      g_clear_error (&failure);
      agency = safeguard_actors_find_signer (self->governance->actors, voter, &failure);
      if (agency == NULL && SAFEGUARD_RECORD (self)->accepts_any_name)
        agency = voter;
    }
  id = agency != NULL ? agency : voter;
  if (agency == NULL && seat == NULL)
    {
      g_propagate_error (error, failure);
      return NULL;
    }
  g_clear_error (&failure);

  const char *voted_for = place_of (self->rule, id) < 0 ? find_voted_for (self, id) : NULL;

  if (voted_for != NULL)
    {
      id = voted_for;
      seat = NULL;
    }
  for (guint i = 0; i < self->entries->len; i++)
    {
      SafeguardVoterEntry *entry = g_ptr_array_index (self->entries, i);

      if (strcmp (entry->voter, id) == 0)
        return entry;
    }

  SafeguardVoterEntry *entry = g_new0 (SafeguardVoterEntry, 1);
  entry->voter = g_strdup (id);
  entry->seat = seat;
  entry->place = seat == NULL ? place_of (self->rule, id) : -1;
  g_ptr_array_add (self->entries, entry);

  return entry;
}

/**
 * safeguard_vote_cast:
 * @self: a vote
 * @voter: an agency, such as "police"; or a seat
 * @ballot: how it voted
 * @error: return location for an error
 *
 * Records how an agency voted. The vote of an officer who acts for it by the documents is
 * the agency's. Somebody who has no vote in the decision, an observer for one, is recorded
 * too; the ruling says that it does not count.
 *
 * Returns: %TRUE, or %FALSE with %SAFEGUARD_ERROR_UNKNOWN_ACTOR, naming the nearest, or
 *   %SAFEGUARD_ERROR_CONTRADICTION if another vote of the same voter is on record
 *
 * Since: 1.0
 */
gboolean
safeguard_vote_cast (SafeguardVote *self, const char *voter, SafeguardBallot ballot, GError **error)
{
  g_return_val_if_fail (IS_FILLED (self), FALSE);
  g_return_val_if_fail (voter != NULL, FALSE);
  g_return_val_if_fail (ballot >= SAFEGUARD_BALLOT_YES && ballot <= SAFEGUARD_BALLOT_ABSENT, FALSE);
  g_return_val_if_fail (error == NULL || *error == NULL, FALSE);

  SAFEGUARD_HOLD_RECORD (self);
  SafeguardVoterEntry *entry = require_entry (self, voter, error);

  if (entry == NULL)
    return FALSE;
  if (entry->ballot != 0 && entry->ballot != ballot)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_CONTRADICTION, NULL, NULL,
                           "'%.80s' has already cast a different vote", entry->voter);
      return FALSE;
    }
  entry->ballot = ballot;

  return TRUE;
}

/**
 * safeguard_vote_declare_conflict:
 * @self: a vote
 * @voter: an agency, such as "police"; or a seat
 * @error: return location for an error
 *
 * Records that somebody declared a conflict of interest in the decision.
 *
 * Returns: %TRUE, or %FALSE with %SAFEGUARD_ERROR_UNKNOWN_ACTOR, naming the nearest
 *
 * Since: 1.0
 */
gboolean
safeguard_vote_declare_conflict (SafeguardVote *self, const char *voter, GError **error)
{
  g_return_val_if_fail (IS_FILLED (self), FALSE);
  g_return_val_if_fail (voter != NULL, FALSE);
  g_return_val_if_fail (error == NULL || *error == NULL, FALSE);

  SAFEGUARD_HOLD_RECORD (self);
  SafeguardVoterEntry *entry = require_entry (self, voter, error);

  if (entry != NULL)
    entry->conflict = TRUE;

  return entry != NULL;
}

/**
 * safeguard_vote_get_decision:
 * @self: a vote
 *
 * Gets what is voted on.
 *
 * Returns: (transfer none): the id, such as "notify-serious-incident"
 *
 * Since: 1.0
 */
const char *
safeguard_vote_get_decision (SafeguardVote *self)
{
  g_return_val_if_fail (IS_FILLED (self), NULL);

  return self->rule->id;
}
