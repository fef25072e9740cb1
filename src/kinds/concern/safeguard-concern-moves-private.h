/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-concern-course-private.h"
#include "safeguard-concern-observed-private.h"
#include "safeguard-imported-private.h"

/* A concern that has been transferred. For any other, these do nothing or return NULL. */

/* Finds the rules of the earlier councils. Call it before the concern is assessed. */
void safeguard_moves_read (SafeguardResult *result);
/* Gives them to a result for part of the same history. */
void safeguard_moves_share (SafeguardResult *result, SafeguardResult *earlier);
/* The rules of the earlier council that accepted @event, or NULL. Borrowed. */
SafeguardThresholds *safeguard_moves_find_rules (SafeguardResult *result, SafeguardEvent *event);
/* Whether an earlier council has a timescale that uses events of @type. */
gboolean safeguard_moves_have_type (SafeguardResult *result, const char *type);
/* The fields of such an event, or NULL. (transfer full) */
SafeguardFields *safeguard_moves_describe (const SafeguardContext *context, const char *type);
/* These keep an earlier council's response if it was higher. */
void safeguard_moves_fill (SafeguardFactsFill *fill);
/* This one returns what safeguard_observed_suggest() then gives, for any concern. */
SafeguardLevel *safeguard_moves_suggest (SafeguardResult *result, SafeguardThresholds *thresholds);
/* Follows the steps of @journey across any moves. @has_plan is from the facts. (transfer full)
 * (nullable) */
SafeguardJourneyRuling *
safeguard_moves_follow (SafeguardResult *result, SafeguardJourney *journey, gboolean has_plan);
/* Whether @clock began before the last move, under a council that has no such timescale. */
gboolean safeguard_moves_predate (SafeguardResult *result, const SafeguardClock *clock);
void safeguard_moves_add_items (SafeguardPlan *plan);
