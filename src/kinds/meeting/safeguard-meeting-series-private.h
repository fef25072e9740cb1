/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-result-private.h"

/* One of several records that are read together. */
typedef struct
{
  SafeguardResult *result;
  GPtrArray *faults; /* of char *: why a matter arising is not counted. They have no full stop */
} SafeguardFollowedMeeting;

/* Applies the matters arising in @results, which are all meetings, to the earlier meetings that
 * they name. Returns a SafeguardFollowedMeeting for each, in the same order. (transfer full) */
GArray *safeguard_meetings_follow_up (const GPtrArray *results);
