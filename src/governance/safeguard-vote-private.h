/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-governance-unlisted-private.h"

/* A vote, or a conflict declared, by an agency or by the holder of a seat. */
typedef struct
{
  char *voter;               /* an actor's own id, or the id of a seat */
  const SafeguardSeat *seat; /* NULL: an agency */
  int place;                 /* among the voters of the decision; -1: it has no vote */
  SafeguardBallot ballot;    /* 0: none recorded */
  gboolean conflict;
  gboolean has_interest;      /* declared at its meeting. Unlike a conflict, it changes no count */
  gboolean is_not_attending;  /* its meeting's attendance is recorded, and does not include it */
  gboolean is_assumed_absent; /* its ballot was left blank, and it did not attend */
} SafeguardVoterEntry;

struct _SafeguardVote
{
  SafeguardRecord parent_instance;

  SafeguardGovernance *governance;
  const SafeguardVoteRule *rule;
  char *unlisted; /* the name of the decision if the policy does not list it; or NULL */
  SafeguardNaming naming;
  gboolean item_may_be_case; /* its agenda item may be about a child */
  SafeguardDayNumber day;    /* of the vote; 0 if it is not known */
  SafeguardDayNumber aware;  /* when the council became aware of the incident; 0 if not known */
  GPtrArray *entries;        /* of SafeguardVoterEntry, in the order of their recording */
  SafeguardQuorate quorate;  /* of its meeting, at the time of the vote; 0 outside a meeting */
  gboolean is_quorum_suggested;
  char *body;                   /* the group whose meeting took the vote, or NULL */
  gboolean is_allowed_by_chair; /* there was no quorum, but the chair's ruling is recorded */
  gboolean is_replaced;         /* by a later vote on the same motion, or by the decision below */
  gboolean replaces_another;
  gboolean agrees_to_decision; /* it is only a reply to a decision that was made without a vote */
};

struct _SafeguardVoteClass
{
  SafeguardRecordClass parent_class;
};

SafeguardVote *safeguard_vote_copy (SafeguardVote *self);
const char *safeguard_vote_name (SafeguardVote *self, const SafeguardVoterEntry *entry);
/* Whether no document has a rule for it, so that its ballots are only recorded. */
gboolean safeguard_vote_has_no_rule (const SafeguardVote *self);
/* Whether @entry has a vote. With no rule, everyone does but those whom the documents exclude. */
gboolean safeguard_vote_admits (const SafeguardVote *self, const SafeguardVoterEntry *entry);
/* Whether a clerk's @text has one of the words that the packs list under `motions.@key`. */
gboolean safeguard_motion_has_word (const SafeguardGovernance *governance,
                                    const char *key,
                                    const char *text);
/* Whether @text might concern a child, an incident, a referral or a review. */
gboolean safeguard_motion_may_be_case (const SafeguardGovernance *governance, const char *text);
/* Whether a vote was not counted, but the documents leave open whether it should be. */
gboolean safeguard_vote_is_right_open (SafeguardVote *self, const SafeguardVoterEntry *entry);
/* Why the quorum of its meeting leaves the vote in doubt, as a clause. NULL if it does not. */
const char *safeguard_vote_get_quorum_doubt (SafeguardVote *self);
/* Whether its meeting missed a quorum that is not only a suggestion. */
gboolean safeguard_vote_is_inquorate (SafeguardVote *self);
/* Whether the vote was taken at a meeting of @actor, which may be NULL. */
gboolean safeguard_vote_is_taken_by (const SafeguardVote *self, const char *actor);
/* Whether the group @body is @actor, or is where they meet. Both may be NULL. */
gboolean safeguard_governance_is_group_of (const SafeguardGovernance *self,
                                           const char *body,
                                           const char *actor);
/* Whether a voter took no part because of a conflict, and the rule lets the others decide. */
gboolean safeguard_vote_stands_aside (const SafeguardVote *self, const SafeguardVoterEntry *entry);
/* The event for signing off a decision that was carried. */
#define SAFEGUARD_VOTE_SIGNED_OFF "signed-off"

struct _SafeguardVoteRuling
{
  SafeguardRuling parent_instance;

  SafeguardVote *vote; /* an unchanging copy */
  SafeguardFacts *facts;
  SafeguardVoteOutcome outcome;
  SafeguardVoteOutcome counted; /* the outcome of the ballots alone, whatever the quorum */
  int row;
  gboolean awaits_absent; /* everyone present agreed, so @counted assumes that the others will */
  SafeguardDayNumber confirmed, rejected; /* when a vote that was in doubt was settled, or 0 */
  gboolean is_followed_up; /* its record shows that the step after a vote on notifying is done */
};

struct _SafeguardVoteRulingClass
{
  SafeguardRulingClass parent_class;
};

SafeguardVoteRuling *safeguard_vote_ruling_new (SafeguardVote *vote);
void safeguard_vote_ruling_take_stance (SafeguardRuling *ruling, SafeguardStance *out);
void safeguard_vote_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out);
/* The id of the actor that the decision is referred to; or NULL. */
const char *safeguard_vote_ruling_get_referee (SafeguardVoteRuling *self);
/* Whether the decision is referred to the group with the id @body. */
gboolean safeguard_vote_ruling_goes_to (SafeguardVoteRuling *self, const char *body);
/* Whether the rule would refer the decision to the group that failed to agree it. */
gboolean safeguard_vote_ruling_is_deadlocked (SafeguardVoteRuling *self);
/* The ids of the voters who cast @ballot. (transfer full) */
char **safeguard_vote_ruling_list_voters (SafeguardVoteRuling *self, SafeguardBallot ballot);
/* The same for those whose votes count, but who are not recorded as attending. (transfer full) */
char **safeguard_vote_ruling_list_not_attending (SafeguardVoteRuling *self);
void safeguard_vote_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out);
