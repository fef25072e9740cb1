/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-private.h"
#include "safeguard-moment-private.h"

/* The only clock that is read, which is London's, for questions that name no day: "2026-12-18", the
 * same day in so many years, and "2026-12-18T14:30+00:00". (transfer full) */
char *safeguard_cli_today (void);
char *safeguard_cli_in_years (int years);
char *safeguard_cli_now (void);
/* No moment if the clock is set outside the calendar. */
SafeguardMoment safeguard_cli_this_minute (void);
/* Today as a number; 0 if the clock is set outside the calendar. */
SafeguardDayNumber safeguard_cli_today_number (void);
/* Which day a weekday is, or a day without its year. */
typedef enum
{
  SAFEGUARD_CLI_DAY_NEAREST = 0,
  SAFEGUARD_CLI_DAY_LAST = 1 << 0,  /* of what has happened: today, or before it */
  SAFEGUARD_CLI_DAY_NEXT = 1 << 1,  /* the end of what has begun: that day, or after it */
  SAFEGUARD_CLI_DAY_ALONE = 1 << 2, /* "now" has no time */
} SafeguardCliDay;

/* Fills in what only the clock tells of a day as people type it: "now", "2am today", "yesterday
 * 23:30", "Monday", "21 Dec". It is counted from today, or from @beside, which may be NULL.
 * Anything else stays as it is: the door reads days as people write them. What was guessed is told
 * beside the answer. */
void safeguard_command_take_day (SafeguardCommand *self,
                                 char **typed,
                                 SafeguardCliDay kind,
                                 const char *beside);
/* The same of every shared option that is a day. */
void safeguard_command_take_days (SafeguardCommand *self);
