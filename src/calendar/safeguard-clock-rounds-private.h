/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-clock-private.h"

/* Of something that comes back: how often it was due in a window, and how often it was done. */
typedef struct
{
  guint due;
  guint done;
  GArray *missed; /* SafeguardDayNumber: by when each round was due that was not kept, in order */
} SafeguardRounds;

void safeguard_rounds_clear (SafeguardRounds *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardRounds, safeguard_rounds_clear)
/* The rounds that were due from @from to @to, where 0 is no bound, and are over at the moment of
 * the clock. FALSE if there are none; @out is to be cleared all the same. */
gboolean safeguard_clock_count_rounds (const SafeguardClock *self,
                                       SafeguardDayNumber from,
                                       SafeguardDayNumber to,
                                       SafeguardRounds *out);
