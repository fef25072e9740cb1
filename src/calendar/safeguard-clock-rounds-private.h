/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-clock-private.h"

/* An event whose date is the first from which a record would show each round of a duty. */
#define SAFEGUARD_EVENT_ROUNDS_BEGIN "rounds-begin"
/* The field in which an entry for a yearly duty can name the due date that it meets. */
#define SAFEGUARD_FIELD_ROUND "due"
/* Two entries for a yearly duty that are this close are about the same piece of work. */
#define SAFEGUARD_MAX_DAYS_BETWEEN_REPEATS 31

/* How often a recurring duty was due in a period, and how often it was done. */
typedef struct
{
  guint due;
  guint done;
  GArray *missed; /* SafeguardDayNumber: the missed due dates, in order */
} SafeguardRounds;

void safeguard_rounds_clear (SafeguardRounds *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardRounds, safeguard_rounds_clear)
/* Counts the rounds that were due from @from to @to, where 0 means no bound. A round counts once
 * its due date has passed, whether or not it was done. Returns FALSE if there are none. Clear @out
 * even then. */
gboolean safeguard_clock_count_rounds (const SafeguardClock *self,
                                       SafeguardDayNumber from,
                                       SafeguardDayNumber to,
                                       SafeguardRounds *out);
/* Such as "3 of 4 meetings in the year from 1 July 2026", for the period that ends on the due date.
 * Returns NULL unless the duty is due a number of times in each period. (transfer full) */
char *safeguard_clock_say_count (const SafeguardClock *self, gboolean is_meeting);
/* Adds that as the member "count", for a duty that is due several times in a period. It adds
 * nothing if there are no entries, or if the period's dates are only assumed. */
void safeguard_clock_write_count (const SafeguardClock *clock, SafeguardJson *builder);

/* --- safeguard-yearly-rounds.c */

/* For each completion of a yearly duty, a date whose nearest due date is the one that it meets.
 * They are in order. (transfer full): of SafeguardDayNumber */
GArray *safeguard_yearly_rounds_list_met (const SafeguardCircumstances *circumstances,
                                          const SafeguardTimescaleRule *rule,
                                          const SafeguardMoment *start);
