/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-meeting-business-private.h"
#include "safeguard-vote-private.h"

/* The clerk's words for a vote that has no rule of its own, or NULL. Borrowed. */
const char *safeguard_vote_get_subject (const SafeguardVote *vote, SafeguardEvent *event);

/* An index of the latest vote on each motion. It borrows the votes and their events. */
GHashTable *safeguard_motions_new (void);
/* Returns the previous vote on the same motion, or NULL. Add the votes in order. */
SafeguardVote *
safeguard_motions_add (GHashTable *motions, SafeguardVote *vote, SafeguardEvent *event);
/* Gives @vote the ballots in @earlier of everyone who has not voted again. */
void safeguard_vote_replace (SafeguardVote *vote, SafeguardVote *earlier);

typedef struct
{
  guint position; /* of its meeting among the results */
  SafeguardMeetingDecision decision;
} SafeguardReferral;

/* The referred votes in the meetings' @results that the receiving group has not decided, oldest
 * first. (transfer full) */
GArray *safeguard_meetings_list_referrals (const GPtrArray *results);
