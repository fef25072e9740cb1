/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The partners' votes and views in an incident, and what they decide. */
#pragma once

#include "safeguard-result-private.h"

/* Adds the result of each vote to @votes. Returns the last one about notifying, or NULL. A later
 * count of the partners' views replaces it only to make notifying due. (transfer full) */
SafeguardRuling *safeguard_incident_votes_assess (SafeguardResult *result, GPtrArray *votes);
/* For evaluate(), before the history is read. A vote that is still carried is the decision to
 * notify, or to hold a local review, so this adds that decision after it. */
void safeguard_incident_votes_infer (SafeguardResult *result, SafeguardReviews *reviews);
/* Whether @event, which may be NULL, is such a decision. */
gboolean safeguard_incident_is_voted (SafeguardResult *result, SafeguardEvent *event);
/* For evaluate(): nobody entered such a decision, so no finding says that it was out of order. */
void safeguard_incident_votes_remove_remarks (SafeguardResult *result,
                                              SafeguardReviewRuling *review);
