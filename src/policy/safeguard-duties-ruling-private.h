/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-private.h"

/* The SafeguardTimescaleRules of the partnership's own duties, and of those that follow from them.
 * (transfer container) */
GPtrArray *safeguard_policy_list_duties (SafeguardPolicy *self);
/* Those duties for a record that starts on @since. Recurring ones are counted from that date. */
SafeguardDutiesRuling *safeguard_policy_assess_duties_since (SafeguardPolicy *self,
                                                             SafeguardRecord *record,
                                                             SafeguardDayNumber since,
                                                             SafeguardMoment at);
/* The ids of the suggested duties that the timescale @id hides, and that no other pack does.
 * (transfer container) */
GPtrArray *safeguard_policy_list_hidden_duties (SafeguardPolicy *self, const char *id);
