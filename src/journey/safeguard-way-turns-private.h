/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-way-private.h"

/* Which events of a way start a time limit, meet it or make it fall away: looked up once for each
 * limit, not for each event. Events of different referrals do not belong together; one of no
 * referral belongs to every other. */
typedef struct _SafeguardWayTurns SafeguardWayTurns;

SafeguardWayTurns *safeguard_way_turns_new (const SafeguardWay *way);
void safeguard_way_turns_free (SafeguardWayTurns *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardWayTurns, safeguard_way_turns_free)

/* Whether such a thing ever happened. */
gboolean safeguard_way_turns_have (const SafeguardWayTurns *self, SafeguardStep step);
/* Whether anything on record came of a referral after it was decided on. */
gboolean safeguard_way_turns_went_on (const SafeguardWayTurns *self, guint strand);
/* Whether the event repeats a strategy discussion or police protection, and so begins nothing. */
gboolean safeguard_way_turns_is_further (const SafeguardWayTurns *self, guint event);
/* The first placement after @day in that period of care; NULL if there is none. */
const SafeguardWayEvent *safeguard_way_turns_find_placement (const SafeguardWayTurns *self,
                                                             guint care,
                                                             SafeguardDayNumber day);

/* From now on it is asked about @rule; FALSE if no event starts it. */
gboolean safeguard_way_turns_take_rule (SafeguardWayTurns *self,
                                        const SafeguardTimescaleRule *rule);
gboolean safeguard_way_turns_starts (const SafeguardWayTurns *self, guint event);
gboolean safeguard_way_turns_meets (const SafeguardWayTurns *self, guint event);
/* The next event after @from that meets it, until it starts anew; the number of events if there is
 * none. */
guint safeguard_way_turns_find_met (const SafeguardWayTurns *self, guint from);
/* The next after @from with which it falls away; NULL if there is none. */
const SafeguardWayEvent *safeguard_way_turns_find_fallen (const SafeguardWayTurns *self,
                                                          guint from);
