/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* Reads a date such as "2020-05-08", "08/05/20", "Friday 8th May 2020", "8-May-20", "May 8, 2020"
 * or 43959. "8 May" uses @year, unless that is 0. @month_first gets the date with day and month
 * swapped, or 0. Returns FALSE if it is not a date. */
gboolean safeguard_holiday_day_read (const char *written,
                                     guint year,
                                     SafeguardDayNumber *out,
                                     SafeguardDayNumber *month_first);
/* Whether a title has a year from 1978 to 2099, as in "Bank holidays 2020". @year gets it, or 0 if
 * there are several, as in "2020-21". A full date, as in "updated 12 December 2019", does not
 * count. */
gboolean safeguard_holiday_day_find_year (const char *title, guint *year);
/* "Fri", "Friday" */
gboolean safeguard_holiday_day_is_weekday (const char *text);
/* FALSE if @written names a weekday, and @day is on another. */
gboolean safeguard_holiday_day_fits (const char *written, SafeguardDayNumber day);
