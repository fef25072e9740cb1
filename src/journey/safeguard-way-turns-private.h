/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-way-private.h"

/* An index of the events that start, meet or cancel a timescale, built once for each timescale.
 * Events under different referrals never match. An event with no referral matches any. */
typedef struct _SafeguardEventIndex SafeguardEventIndex;

SafeguardEventIndex *safeguard_event_index_new (const SafeguardPathway *way);
void safeguard_event_index_free (SafeguardEventIndex *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardEventIndex, safeguard_event_index_free)

/* Whether the step ever happened. */
gboolean safeguard_event_index_has_step (const SafeguardEventIndex *self, SafeguardStep step);
/* Whether any work is recorded under a referral after its decision. */
gboolean safeguard_event_index_went_on (const SafeguardEventIndex *self, guint strand);
/* Whether the event repeats a strategy discussion or police protection, and so begins nothing. */
gboolean safeguard_event_index_is_repeat (const SafeguardEventIndex *self, guint event);
/* The first placement after @day in that period of care; NULL if there is none. */
const SafeguardPathwayEvent *safeguard_event_index_find_placement (const SafeguardEventIndex *self,
                                                                   guint care,
                                                                   SafeguardDayNumber day);

/* Selects @rule for the functions below. Returns FALSE if no event starts it. */
gboolean safeguard_event_index_take_rule (SafeguardEventIndex *self,
                                          const SafeguardTimescaleRule *rule);
gboolean safeguard_event_index_starts (const SafeguardEventIndex *self, guint event);
gboolean safeguard_event_index_meets (const SafeguardEventIndex *self, guint event);
/* The next event after @from that meets the rule, or the number of events if there is none. Unless
 * the rule is a duty, the search stops when it starts again. */
guint safeguard_event_index_find_met (const SafeguardEventIndex *self, guint from);
/* The next event after @from that cancels the rule, or NULL. */
const SafeguardPathwayEvent *safeguard_event_index_find_cancelling (const SafeguardEventIndex *self,
                                                                    guint from);
