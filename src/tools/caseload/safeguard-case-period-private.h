/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The reporting period: a year to 31 March, part of one, or twelve months. */
#pragma once

#include "safeguard-case-duties-private.h"

/* Reads "2023-24", "2023-24 Q3" or a date. A date means its financial year up to that date. */
gboolean safeguard_case_period_read (const char *said, SafeguardCaseYear *period, GError **error);
/* The 1 April of the year in which it ends. */
SafeguardDayNumber safeguard_case_year_find_april (const SafeguardCaseYear *period);
/* The same dates a year earlier. */
SafeguardCaseYear safeguard_case_year_find_before (const SafeguardCaseYear *period);
/* The same date @months earlier, or the 1st of the next month if there is no such date. */
SafeguardDayNumber safeguard_case_find_months_before (SafeguardDayNumber day, guint months);
/* The same date a year earlier. 29 February gives 1 March. */
SafeguardDayNumber safeguard_case_find_year_before (SafeguardDayNumber day);
