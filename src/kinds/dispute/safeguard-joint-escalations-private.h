/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-procedure-private.h"

/* The set of @events that only repeat an escalation that the other side recorded on the same date.
 * They may be in any order. (transfer container) */
GHashTable *safeguard_events_find_joint_escalations (const GPtrArray *events,
                                                     const SafeguardProcedure *procedure);
