/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-way-private.h"

/* An index of the events that start, meet or cancel a timescale, built once for each timescale.
 * Events under different referrals never match. An event with no referral matches any. */
typedef struct _SafeguardWayTurns SafeguardWayTurns;

/* With @infers_conferences, a protection plan with no conference starts the timescales of one. */
SafeguardWayTurns *safeguard_way_turns_new (const SafeguardWay *way, gboolean infers_conferences);
void safeguard_way_turns_free (SafeguardWayTurns *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardWayTurns, safeguard_way_turns_free)

/* Whether the step ever happened. */
gboolean safeguard_way_turns_have (const SafeguardWayTurns *self, SafeguardStep step);
/* Whether any work is recorded under a referral after its decision. */
gboolean safeguard_way_turns_went_on (const SafeguardWayTurns *self, guint strand);
/* Whether the event repeats a strategy discussion or police protection, and so begins nothing. */
gboolean safeguard_way_turns_is_further (const SafeguardWayTurns *self, guint event);
/* The first placement after @day in that period of care; NULL if there is none. */
const SafeguardWayEvent *safeguard_way_turns_find_placement (const SafeguardWayTurns *self,
                                                             guint care,
                                                             SafeguardDayNumber day);

/* Selects @rule for the functions below. Returns FALSE if no event starts it. */
gboolean safeguard_way_turns_take_rule (SafeguardWayTurns *self,
                                        const SafeguardTimescaleRule *rule);
gboolean safeguard_way_turns_starts (const SafeguardWayTurns *self, guint event);
gboolean safeguard_way_turns_meets (const SafeguardWayTurns *self, guint event);
/* The next event after @from that meets the rule, or the number of events if there is none. Unless
 * the rule is a duty, the search stops when it starts again. */
guint safeguard_way_turns_find_met (const SafeguardWayTurns *self, guint from);
/* The next event after @from that cancels the rule, or NULL. */
const SafeguardWayEvent *safeguard_way_turns_find_fallen (const SafeguardWayTurns *self,
                                                          guint from);
