/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-timescales-private.h"

/* The clocks that a result started. A clock may be impossible to work out, such as for a year
 * outside the calendar. It then gets a finding and stays in the list with no date, so that neither
 * the duty nor the rest of the result is lost. */
typedef struct
{
  GPtrArray *clocks;   /* of SafeguardClock */
  GPtrArray *failures; /* of SafeguardFinding */
} SafeguardStartedClocks;

void safeguard_started_clocks_init (SafeguardStartedClocks *self);
void safeguard_started_clocks_clear (SafeguardStartedClocks *self);
/* Starts each of @ids (ends in NULL, may be NULL) that does not run yet. */
void safeguard_started_clocks_start (SafeguardStartedClocks *self,
                                     SafeguardTimescales *timescales,
                                     const char *const *ids,
                                     SafeguardRecord *record,
                                     const SafeguardMoment *at);
gboolean safeguard_started_clocks_has (const SafeguardStartedClocks *self, const char *id);
/* Add references to the caller's arrays. */
void safeguard_started_clocks_add_clocks (const SafeguardStartedClocks *self, GPtrArray *out);
void safeguard_started_clocks_add_failures (const SafeguardStartedClocks *self, GPtrArray *out);
/* Starts one clock, and keeps it only if its start event has happened. */
void safeguard_started_clocks_start_begun (SafeguardStartedClocks *self,
                                           SafeguardTimescales *timescales,
                                           const char *id,
                                           SafeguardRecord *record,
                                           const SafeguardMoment *at);
