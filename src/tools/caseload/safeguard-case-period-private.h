/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-duties-private.h"

/* The days that are counted: a year to 31 March, a part of one, or twelve months. */

/* "2023-24"; a quarter of it, "2023-24 Q3"; or a day, up to which its year is looked at. */
gboolean safeguard_case_period_read (const char *said, SafeguardCaseYear *period, GError **error);
/* The 1 April of the year in which it ends. */
SafeguardDayNumber safeguard_case_year_find_april (const SafeguardCaseYear *period);
/* The same days a year before. */
SafeguardCaseYear safeguard_case_year_find_before (const SafeguardCaseYear *period);
/* The same date @months earlier, or the 1st of the next month if there is no such date. */
SafeguardDayNumber safeguard_case_find_months_before (SafeguardDayNumber day, guint months);
/* The same day a year before; of 29 February, 1 March. */
SafeguardDayNumber safeguard_case_find_year_before (SafeguardDayNumber day);
