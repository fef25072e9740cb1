/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-reckoning-private.h"

/* A pause. In days, it includes the day of the pausing event but not that of the resuming one. In
 * hours, it is the time between them. */
typedef struct
{
  SafeguardMoment from;
  SafeguardMoment until; /* has no day while the pause lasts */
} SafeguardPause;

/* Moves @due, as reckoned without pauses, on by the @pauses (in order, none within another) that
 * begin before it is over. Where one goes on, @due loses its day and says how much was left. FALSE
 * with OUTSIDE_CALENDAR or NEEDS_SCHOOL_CALENDAR. */
gboolean safeguard_pauses_move (const GArray *pauses,
                                const SafeguardTimescaleRule *rule,
                                SafeguardCalendar *calendar,
                                SafeguardDue *due,
                                GError **error);
gboolean safeguard_pauses_cover (const GArray *pauses, SafeguardDayNumber day);
/* How much of the time from @first to @last was paused, in microseconds. */
gint64 safeguard_pauses_span (const GArray *pauses, gint64 first, gint64 last);
