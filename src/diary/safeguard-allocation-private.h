/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The team and worker that an application or a feed has given to a record. */
#pragma once

#include "area/safeguard-area-private.h"

/* Each is borrowed from the record or the result, and is NULL if it is not known. */
typedef struct
{
  const char *team, *worker;
} SafeguardAllocation;

/* The record's own `x-team` and `x-worker` come first. Otherwise they are those of the latest
 * entries of @result to have them. A fed record whose rows no longer give a team keeps its last. */
SafeguardAllocation safeguard_allocation_find (const SafeguardAreaRecord *record,
                                               const SafeguardResult *result);
/* The SafeguardAllocations in the record's `x-also-with` that name a team, or NULL if it has no
 * such member. (transfer container) */
GArray *safeguard_allocation_list_others (const SafeguardAreaRecord *record);
/* The same for every spelling of a team's name, whatever its case and padding. (transfer full) */
char *safeguard_allocation_make_team_key (const char *team);
/* One of the record's own members, such as "x-merged-into", or NULL. Nobody else may be using the
 * record. */
const SafeguardNode *safeguard_record_peek_member (const SafeguardAreaRecord *record,
                                                   const char *name);
/* The same as a string. Returns NULL if it is blank, or is not a single value. */
const char *safeguard_record_say_member (const SafeguardAreaRecord *record, const char *name);
/* Whether the record's `x-team-since` is at or after @instant. */
gboolean safeguard_allocation_changed_since (const SafeguardAreaRecord *record, gint64 instant);
