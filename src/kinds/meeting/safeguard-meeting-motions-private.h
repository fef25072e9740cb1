/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-meeting-business-private.h"
#include "safeguard-sitting-private.h"
#include "safeguard-vote-private.h"

/* The clerk's words for a vote that has no rule of its own, or NULL. Borrowed. */
const char *safeguard_vote_get_subject (const SafeguardVote *vote, SafeguardEvent *event);
/* Whether two votes like this could be about different children. */
gboolean safeguard_vote_may_be_about_child (const SafeguardVote *vote, SafeguardEvent *event);
/* Whether @name is that of an incident, or of a review that is not of a document. */
gboolean safeguard_motion_names_case (const SafeguardGovernance *governance, const char *name);
gboolean safeguard_vote_is_on_budget (const SafeguardVote *vote);

/* An index of the latest vote on each motion. It borrows the votes and their events. */
GHashTable *safeguard_motions_new (void);
/* Returns the previous vote on the same motion, or NULL. Add the votes in order. */
SafeguardVote *
safeguard_motions_add (GHashTable *motions, SafeguardVote *vote, SafeguardEvent *event);
/* Gives @vote the ballots in @earlier of everyone who has not voted again. */
void safeguard_vote_replace (SafeguardVote *vote, SafeguardVote *earlier);

/* --- replies to decisions that were made without a quorum or a vote */

typedef struct
{
  SafeguardSpells spells;
  GHashTable *awaited; /* the voters who must agree. The caller sets it before the first vote */
  GHashTable *objectors;
  gboolean was_put_to_vote;
  SafeguardDayNumber agreed;
} SafeguardReplies;

void safeguard_replies_expect (SafeguardResult *result,
                               SafeguardEvent *decision,
                               SafeguardSpells spells);
/* Those for the decision with the same item and words as @vote, or NULL. */
SafeguardReplies *
safeguard_replies_find (SafeguardResult *result, const SafeguardVote *vote, SafeguardEvent *event);
/* Counts a vote by email, and marks it if it does no more than agree. */
void safeguard_replies_add (SafeguardReplies *self, SafeguardVote *vote, SafeguardDayNumber day);

/* --- decisions that a later vote or meeting settles */

/* Whether a quorate vote carried or rejected the motion. */
gboolean safeguard_meeting_decision_is_quorate_vote (const SafeguardMeetingDecision *self);
/* Whether a later vote could settle it. */
gboolean safeguard_meeting_decision_awaits_quorum (const SafeguardMeetingDecision *self);
/* Equal for decisions on the same motion by the same group. NULL if the motion cannot be
 * identified. (transfer full) */
char *safeguard_meeting_decision_make_key (const SafeguardMeetingDecision *self,
                                           SafeguardResult *result);
/* Records a later vote, unless the decision was confirmed or settled before @day. */
void safeguard_meeting_decision_settle (SafeguardMeetingDecision *self,
                                        SafeguardDayNumber day,
                                        gboolean is_carried);

typedef struct
{
  guint position; /* of its meeting among the results */
  SafeguardMeetingDecision decision;
  SafeguardEvent *settled_by;    /* a later vote or decision, or NULL */
  guint settled_in;              /* the position of its meeting */
  const char *step;              /* the step that it completes */
  gboolean is_inferred;          /* it could also have answered a matter in another record */
  SafeguardResult *mentioned_by; /* the last meeting that may have settled it, or NULL */
} SafeguardMatter;

/* Both return SafeguardMatters from the meetings' @results, oldest first. (transfer full) */

/* The referred votes. */
GArray *safeguard_meetings_list_referrals (const GPtrArray *results);
/* The referred votes and inquorate decisions that another meeting has settled. */
GArray *safeguard_meetings_list_settled (const GPtrArray *results);
