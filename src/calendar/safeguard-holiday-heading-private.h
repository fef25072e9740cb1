/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* The columns or keys in a list of bank holidays. */
typedef enum
{
  SAFEGUARD_HOLIDAY_HEADING_DATE,
  SAFEGUARD_HOLIDAY_HEADING_FROM, /* the day that a holiday moves away from */
  SAFEGUARD_HOLIDAY_HEADING_TO,   /* the day that it moves to */
  SAFEGUARD_HOLIDAY_HEADING_NAME,
  SAFEGUARD_HOLIDAY_HEADING_PUBLISHED,
  SAFEGUARD_HOLIDAY_HEADING_NATION,
  SAFEGUARD_HOLIDAY_HEADING_YEAR, /* for dates that have no year */
  SAFEGUARD_HOLIDAY_N_HEADINGS,
} SafeguardHolidayHeading;

/* How well @text matches a heading, ignoring case. 0 is best, higher is more ambiguous, and -1 is
 * no match. */
int safeguard_holiday_heading_rank (SafeguardHolidayHeading heading, const char *text);
