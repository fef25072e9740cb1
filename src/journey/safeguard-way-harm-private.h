/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-journey-steps-private.h"
#include "safeguard-moment-private.h"

/* Tracks danger and signs of harm that have had no response. Give the events in date order. The
 * order within one day means nothing, so a response covers only signs with an earlier date, or an
 * earlier time if both have one. */
typedef struct _SafeguardHarmWatch SafeguardHarmWatch;

typedef struct
{
  SafeguardMoment at;
  const char *id, *name; /* of the sign */
} SafeguardHarmSign;

SafeguardHarmWatch *safeguard_harm_watch_new (void);
void safeguard_harm_watch_free (SafeguardHarmWatch *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardHarmWatch, safeguard_harm_watch_free)
/* @begun is the start date of the work that the event decides or finishes, or 0. @about is the sign
 * that a decision names, or NULL. */
void safeguard_harm_watch_take (SafeguardHarmWatch *self,
                                const SafeguardStepEntry *entry,
                                const SafeguardMoment *at,
                                SafeguardDayNumber begun,
                                const char *about);
/* The earliest danger that has not ended, and the earliest unanswered sign. NULL if there is
 * none. */
const SafeguardHarmSign *safeguard_harm_watch_get_danger (const SafeguardHarmWatch *self);
const SafeguardHarmSign *safeguard_harm_watch_get_sign (const SafeguardHarmWatch *self);
/* Adds all unanswered signs, or all dangers, earliest first. */
void safeguard_harm_watch_list_signs (const SafeguardHarmWatch *self, GArray *out);
void safeguard_harm_watch_list_dangers (const SafeguardHarmWatch *self, GArray *out);
