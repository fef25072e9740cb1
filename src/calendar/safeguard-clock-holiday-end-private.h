/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-clock-private.h"

/* An order whose last day is a public holiday may run until noon on the next day that is not one
 * (Children Act 1989, section 45(2)). The due date stays the date to plan for, because only the
 * order itself says whether the court allowed this. */

/* Finds that noon. Returns FALSE if the clock cannot run past its due date. */
gboolean safeguard_clock_find_holiday_end (const SafeguardClock *self, SafeguardMoment *out);
/* Adds the member "may_run_until" if the clock has such an end. @self may be NULL. */
void safeguard_clock_write_holiday_end (const SafeguardClock *self, SafeguardJson *builder);
/* "noon on Tue 29 Dec 2026", or NULL if the clock has no such end. (transfer full) */
char *safeguard_clock_name_holiday_end (const SafeguardClock *self);
