/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-clock-private.h"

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
