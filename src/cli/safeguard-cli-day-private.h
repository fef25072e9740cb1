/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-private.h"
#include "safeguard-relative-date-private.h"

/* The only clock that is read, which is London's, for questions that name no day: "2026-12-18", the
 * same day in so many years, and "2026-12-18T14:30+00:00". (transfer full) */
char *safeguard_cli_today (void);
char *safeguard_cli_in_years (int years);
char *safeguard_cli_now (void);
/* No moment if the clock is set outside the calendar. */
SafeguardMoment safeguard_cli_this_minute (void);
/* Today as a number; 0 if the clock is set outside the calendar. */
SafeguardDayNumber safeguard_cli_today_number (void);

/* Replaces a relative date in @typed, such as "yesterday", as safeguard_relative_date_resolve()
 * does at the current time. It is counted from @beside if that is not NULL. A guess is shown with
 * the answer. */
void safeguard_command_take_day (SafeguardCommand *self,
                                 char **typed,
                                 SafeguardDateFlags kind,
                                 const char *beside);
/* The same of every shared option that is a day. */
void safeguard_command_take_days (SafeguardCommand *self);
