/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-meeting-business-private.h"
#include "safeguard-vote-private.h"

/* The clerk's words for a vote that has no rule of its own, or NULL. Borrowed. */
const char *safeguard_vote_get_subject (const SafeguardVote *vote, SafeguardEvent *event);
/* Whether two votes like this could be about different children. */
gboolean safeguard_vote_may_be_about_child (const SafeguardVote *vote, SafeguardEvent *event);
/* Whether @name is that of an incident, or of a review that is not of a document. */
gboolean safeguard_motion_names_case (const SafeguardVote *vote, const char *name);
gboolean safeguard_vote_is_on_budget (const SafeguardVote *vote);
/* Whether a clerk's @text has one of the words that the packs list under `motions.@key`. */
gboolean safeguard_motion_has_word (const SafeguardVote *vote, const char *key, const char *text);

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
  gboolean is_settled;
  SafeguardResult *mentioned_by; /* the last meeting that may have settled it, or NULL */
} SafeguardReferral;

/* The referred votes in the meetings' @results, oldest first. (transfer full) */
GArray *safeguard_meetings_list_referrals (const GPtrArray *results);
