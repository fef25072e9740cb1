/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-composer-private.h"
#include "safeguard-vote-private.h"

/* The parts of a meeting's minutes. */

/* "14:30", or NULL if the time is not known. */
const char *safeguard_minutes_format_time (SafeguardComposer *self, const SafeguardMoment *moment);
/* Adds @name to @table with a capital letter, or a prompt if it is NULL. */
void
safeguard_minutes_put_name (SafeguardComposer *self, SafeguardListing *table, const char *name);
/* @ruling is NULL if the meeting has not been opened. */
void safeguard_minutes_add_attendance (SafeguardComposer *self, SafeguardMeetingRuling *ruling);
void safeguard_minutes_add_quorum (SafeguardComposer *self, SafeguardMeetingRuling *ruling);
/* @level is that of its heading. @done has the ids of the checklist's items that are done. */
void safeguard_minutes_add_vote (SafeguardComposer *self,
                                 SafeguardVoteRuling *ruling,
                                 guint level,
                                 SafeguardEvent *event,
                                 GHashTable *done);
