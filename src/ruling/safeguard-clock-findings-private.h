/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-reckoning-private.h"
#include "safeguard-layers-private.h"

/* "Wed 30 Oct 2019", or with the time for a clock that counts hours; NULL if nothing is due.
 * (transfer full) */
char *safeguard_clock_name_due (SafeguardClock *clock);
/* The same, but it says if the date is assumed. (transfer full) */
char *safeguard_clock_describe_due (SafeguardClock *clock);
/* Whether @clock counts from a date that was worked out because nobody has recorded it. */
gboolean safeguard_clock_has_assumed_start (const SafeguardClock *clock);
/* Adds the findings about @clocks, a list of SafeguardClock: duties, breaches, other readings,
 * doubts and pauses that no source allows. */
void safeguard_clocks_add_findings (GListModel *clocks, GPtrArray *findings);
/* The points that documents leave open about the @clocks: adds SafeguardGap, each id once. */
void safeguard_clocks_add_undecided (SafeguardLayers *layers, GListModel *clocks, GPtrArray *out);
/* Says that @event does not meet a timescale, because it is dated before @start. One of the two
 * dates is probably wrong. (transfer full) */
SafeguardFinding *safeguard_finding_new_early (const char *timescale,
                                               SafeguardEvent *event,
                                               const SafeguardMoment *start);
/* The latest possible due date or time, in words. NULL if nothing is due. (transfer full) */
char *safeguard_clock_name_latest (SafeguardClock *clock);
/* Explains the range of @due, a due date of @clock. NULL if it has no range. (transfer full) */
char *safeguard_clock_describe_range (SafeguardClock *clock, const SafeguardDue *due);
