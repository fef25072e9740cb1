/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* How to read a weekday, a date without a year, and "now". */
typedef enum
{
  SAFEGUARD_DATE_NEAREST = 0,
  SAFEGUARD_DATE_PAST = 1 << 0,    /* today or earlier */
  SAFEGUARD_DATE_FUTURE = 1 << 1,  /* today or later */
  SAFEGUARD_DATE_NO_TIME = 1 << 2, /* "now" means today */
} SafeguardDateFlags;

/* Turns "now", "yesterday 23:30", "Monday", "last Monday" or "21 Dec" into a full date that
 * safeguard_moment_parse() reads. A weekday or a date without a year is counted from @from, or from
 * @now if that is 0. Such a date is a guess, so it is also stored in @guessed, which may be NULL.
 *
 * Returns NULL if @text is not a relative date, or if @now has no day. (transfer full) */
char *safeguard_relative_date_resolve (const char *text,
                                       const SafeguardMoment *now,
                                       SafeguardDateFlags flags,
                                       SafeguardDayNumber from,
                                       SafeguardDayNumber *guessed);
