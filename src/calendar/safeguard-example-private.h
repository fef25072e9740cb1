/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-reckoning-private.h"

/* Finds the first start date, within a year of @day, that gives two timescales different due dates.
 * @begun describes the start, and @due each due date or "nothing". They stay NULL if there is no
 * such date. */
void safeguard_example_find_move (const SafeguardTimescaleRule *const rules[2],
                                  SafeguardCalendar *const calendars[2],
                                  SafeguardDayNumber day,
                                  char **begun,
                                  char *due[2]);
