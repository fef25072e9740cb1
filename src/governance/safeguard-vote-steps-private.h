/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-summary-notices-private.h"
#include "safeguard-vote-private.h"

/* The ids of the steps that can follow a vote, apart from its sign-off. */
#define SAFEGUARD_VOTE_STEP_NOTIFY "notify-panel"
#define SAFEGUARD_VOTE_STEP_ASK_COUNCIL "ask-council"
#define SAFEGUARD_VOTE_STEP_CHALLENGE "challenge-decision"
#define SAFEGUARD_VOTE_STEP_REASONS "record-reasons"
#define SAFEGUARD_VOTE_STEP_CONFIRM "confirm-decision"
#define SAFEGUARD_VOTE_STEP_REFER "refer-decision"
#define SAFEGUARD_VOTE_STEP_DUTY "vote-duty"

/* The timescale for notifying. If it is not known when the council became aware, it starts at the
 * vote, which gives the latest possible date. NULL if there is no date to count from, or the
 * calendar does not reach that far. (transfer full) */
SafeguardClock *safeguard_vote_start_notify_clock (const SafeguardVote *vote);
/* The id of the step that follows a vote on notifying, or NULL for any other vote. */
const char *safeguard_vote_ruling_find_notify_step (SafeguardVoteRuling *self);
/* Sets the one notice about the voters @ids who did not attend, if there are any. */
void safeguard_vote_note_not_attending (SafeguardGovernance *governance,
                                        char **ids,
                                        SafeguardSummaryParts *out);
