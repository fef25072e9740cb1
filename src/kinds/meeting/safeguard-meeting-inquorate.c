/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Settles a decision that had no quorum, by the absent partners' replies or by a later vote. */
#include "safeguard-meeting-internal.h"

#include "safeguard-name-key-private.h"

/* Either string may be NULL. */
static char *
make_key (const char *words, const char *item)
{
  g_autofree char *first
      = safeguard_name_make_key (words != NULL ? words : "", SAFEGUARD_NAME_OF_PERSON);
  g_autofree char *second
      = safeguard_name_make_key (item != NULL ? item : "", SAFEGUARD_NAME_OF_PERSON);

  return g_strjoin ("\n", first, second, NULL);
}

/* @text may be NULL. */
static gboolean
may_name_child (const SafeguardGovernance *governance, const char *text)
{
  return text != NULL
         && (safeguard_motion_names_case (governance, text)
             || safeguard_motion_has_word (governance, "children", text));
}

/* --- replies */

static void
free_replies (gpointer data)
{
  SafeguardReplies *self = data;

  g_clear_pointer (&self->awaited, g_hash_table_unref);
  g_hash_table_unref (self->objectors);
  g_free (self);
}

/* The words of @event are in @field. */
static char *
make_event_key (SafeguardEvent *event, const char *field)
{
  return make_key (safeguard_event_peek_particular (event, field),
                   safeguard_event_peek_particular (event, "item"));
}

static SafeguardReplies *
look_up (SafeguardResult *result, SafeguardEvent *event, const char *field)
{
  GHashTable *index = safeguard_meeting_state (result)->replies;
  g_autofree char *key = index != NULL ? make_event_key (event, field) : NULL;

  return index != NULL ? g_hash_table_lookup (index, key) : NULL;
}

void
safeguard_replies_expect (SafeguardResult *result, SafeguardEvent *decision, SafeguardSpells spells)
{
  SafeguardMeetingState *state = safeguard_meeting_state (result);
  SafeguardReplies replies = {spells, .objectors = g_hash_table_new (g_str_hash, g_str_equal)};

  if (state->replies == NULL)
    state->replies = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, free_replies);
  g_hash_table_insert (state->replies, make_event_key (decision, "what"),
                       g_memdup2 (&replies, sizeof replies));
}

SafeguardReplies *
safeguard_replies_find (SafeguardResult *result, const SafeguardVote *vote, SafeguardEvent *event)
{
  SafeguardReplies *found = look_up (result, event, "decision");

  if (found == NULL || safeguard_vote_may_be_about_child (vote, event))
    return NULL;

  return safeguard_event_peek_particular (event, "item") != NULL
                 || !may_name_child (vote->governance, vote->unlisted)
             ? found
             : NULL;
}

void
safeguard_replies_add (SafeguardReplies *self, SafeguardVote *vote, SafeguardDayNumber day)
{
  gboolean has_yes = FALSE;

  for (guint i = 0; i < vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = vote->entries->pdata[i];

      if (entry->place < 0 || entry->ballot == 0 || entry->ballot == SAFEGUARD_BALLOT_ABSENT)
        continue;

      char *voter = vote->rule->voters[entry->place];

      g_hash_table_remove (self->awaited, voter);
      has_yes |= entry->ballot == SAFEGUARD_BALLOT_YES;
      if (entry->ballot == SAFEGUARD_BALLOT_YES)
        g_hash_table_remove (self->objectors, voter);
      else
        g_hash_table_add (self->objectors, voter);
    }
  if (g_hash_table_size (self->objectors) > 0 || self->was_put_to_vote)
    self->agreed = 0;
  else if (has_yes)
    {
      if (self->agreed == 0 && g_hash_table_size (self->awaited) == 0)
        self->agreed = day;
      /* A matter that has its own voting rule still needs everyone's vote. */
      vote->agrees_to_decision = vote->is_replaced = vote->unlisted != NULL;
    }
}

SafeguardDayNumber
safeguard_meeting_get_agreement_date (SafeguardResult *result, SafeguardEvent *decision)
{
  const SafeguardReplies *replies = look_up (result, decision, "what");

  return replies != NULL ? replies->agreed : 0;
}

/* --- later votes */

gboolean
safeguard_meeting_decision_is_quorate_vote (const SafeguardMeetingDecision *self)
{
  const SafeguardVoteRuling *ruling = self->vote;

  return ruling != NULL && !ruling->vote->is_replaced
         && safeguard_vote_get_quorum_doubt (ruling->vote) == NULL
         && (ruling->outcome == SAFEGUARD_VOTE_OUTCOME_CARRIED
             || ruling->outcome == SAFEGUARD_VOTE_OUTCOME_NOT_CARRIED);
}

gboolean
safeguard_meeting_decision_awaits_quorum (const SafeguardMeetingDecision *self)
{
  const SafeguardVoteRuling *ruling = self->vote;

  if (ruling != NULL
      && (ruling->vote->is_replaced || ruling->outcome == SAFEGUARD_VOTE_OUTCOME_REFERRED
          || safeguard_vote_rule_is_to_notify (ruling->vote->rule)))
    return FALSE;

  return self->lacks_quorum || self->is_in_doubt;
}

void
safeguard_meeting_settle_votes (SafeguardResult *result)
{
  g_autoptr (GArray) all = safeguard_meeting_list_decisions (result);

  for (guint i = 0; i < all->len; i++)
    {
      const SafeguardMeetingDecision *one = &g_array_index (all, SafeguardMeetingDecision, i);

      if (one->vote == NULL || !one->is_agreed || !one->is_in_doubt
          || safeguard_vote_rule_is_to_notify (one->vote->vote->rule))
        continue;
      one->vote->confirmed = one->confirmed;
      one->vote->rejected = one->is_rejected ? one->settled : 0;
      /* After a later vote, only that one counts as carried. */
      if (one->confirmed != 0 && one->settled == 0)
        one->vote->outcome = SAFEGUARD_VOTE_OUTCOME_CARRIED;
    }
}

/* The id of the matter's own voting rule, or otherwise the clerk's words. */
static const char *
name_motion (const SafeguardMeetingDecision *self, SafeguardGovernance *governance)
{
  SafeguardNaming naming;
  const SafeguardVoteRule *rule
      = self->vote != NULL
            ? self->vote->vote->rule
            : safeguard_governance_match_vote (governance, self->what, &naming, NULL);

  if (rule != NULL && rule != governance->other_votes)
    return rule->id;

  return self->vote != NULL ? safeguard_vote_get_subject (self->vote->vote, self->event)
                            : self->what;
}

char *
safeguard_meeting_decision_make_key (const SafeguardMeetingDecision *self, SafeguardResult *result)
{
  const SafeguardMeetingRuling *ruling = safeguard_result_get_meeting (result);

  if (ruling == NULL || self->what == NULL)
    return NULL;

  SafeguardGovernance *governance = ruling->meeting->governance;
  const char *motion = name_motion (self, governance);
  const char *item = safeguard_event_peek_particular (self->event, "item");
  gboolean needs_item = may_name_child (governance, motion) || may_name_child (governance, item);

  if (motion == NULL || (needs_item && item == NULL))
    return NULL;

  g_autofree char *key = make_key (motion, needs_item ? item : NULL);

  return g_strjoin ("\n", key, ruling->meeting->body->id, NULL);
}

void
safeguard_meeting_decision_settle (SafeguardMeetingDecision *self,
                                   SafeguardDayNumber day,
                                   gboolean is_carried)
{
  if ((self->confirmed != 0 && self->confirmed < day)
      || (self->settled != 0 && self->settled <= day))
    return;
  self->settled = day;
  self->is_rejected = !is_carried;
  self->confirmed = is_carried && self->is_agreed ? day : 0;
}
