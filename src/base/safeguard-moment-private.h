/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-error-private.h"

#include <string.h>

/* A day number is a GDate Julian day: 1 is 1 January of the year 1. 0 is no day. */
typedef guint32 SafeguardDayNumber;

/* A day in London, and the instant if the time of day is known. */
typedef struct
{
  SafeguardDayNumber day; /* 0: no moment */
  gboolean has_time;
  gboolean doubled; /* the clocks went back: the time came twice and the earlier was taken */
  gint64 instant;   /* microseconds since 1970 in UTC; meaningless unless has_time */
} SafeguardMoment;

#define SAFEGUARD_MOMENT_NONE ((SafeguardMoment){0, FALSE, FALSE, 0})

#define SAFEGUARD_FIRST_DAY_OF_1970 719163
#define SAFEGUARD_SECONDS_A_DAY 86400

gboolean
safeguard_day_number_from_ymd (guint year, guint month, guint day, SafeguardDayNumber *out);
void safeguard_day_number_to_ymd (SafeguardDayNumber number, guint *year, guint *month, guint *day);
guint safeguard_day_number_get_year (SafeguardDayNumber number);
/* 1 Monday ... 7 Sunday */
guint safeguard_day_number_weekday (SafeguardDayNumber number);
/* Parses YYYY-MM-DD, or a date such as "1/10/2019" or "1 October 2019". Fails with IMPOSSIBLE_DATE,
 * or with OUTSIDE_CALENDAR for a real date outside the supported range. */
gboolean safeguard_day_number_parse (const char *text,
                                     const SafeguardPlace *place,
                                     SafeguardDayNumber *out,
                                     GError **error);
/* "2019-10-07" */
char *safeguard_day_number_to_iso (SafeguardDayNumber number);
/* "Mon 7 Oct 2019" */
char *safeguard_day_number_to_text (SafeguardDayNumber number);

/* "7 Oct 2019" */
static inline char *
safeguard_day_number_to_short_text (SafeguardDayNumber number)
{
  g_autofree char *text = safeguard_day_number_to_text (number);

  return g_strdup (strchr (text, ' ') + 1);
}

GDate *safeguard_day_number_to_date (SafeguardDayNumber number);
/* 0 for an invalid date */
SafeguardDayNumber safeguard_day_number_from_date (const GDate *date);
/* Fails with OUTSIDE_CALENDAR for a date outside the supported range. */
gboolean safeguard_day_number_check (SafeguardDayNumber number, GError **error);
/* The first instant of a day in London. */
gint64 safeguard_day_number_to_instant (SafeguardDayNumber number);

/* Reads "2019-10-07" or "2019-10-07T14:30[:00][Z|+01:00]", or "7/10/2019 14:30"; without an offset
 * the time is London's. A skipped hour is refused, a doubled one is the earlier. */
gboolean safeguard_moment_parse (const char *text,
                                 const SafeguardPlace *place,
                                 SafeguardMoment *out,
                                 GError **error);
SafeguardMoment safeguard_moment_from_instant (gint64 instant);
SafeguardMoment safeguard_moment_from_day (SafeguardDayNumber day);
/* NULL is no moment. */
SafeguardMoment safeguard_moment_from_date_time (GDateTime *time);
/* In London; NULL for a moment that is a day only */
GDateTime *safeguard_moment_to_date_time (const SafeguardMoment *moment);
/* The same, for internal reading only. It has London's offset but not its zone. */
GDateTime *safeguard_moment_to_clock (const SafeguardMoment *moment);
/* "2019-10-07" or "2019-10-07T14:30:00+01:00" */
char *safeguard_moment_to_iso (const SafeguardMoment *moment);
/* The same for a moment that threads may share. The text is cached in @place on first use.
 * Borrowed, or NULL if there is no moment. */
const char *safeguard_moment_keep_iso (const SafeguardMoment *moment, char **place);
/* "Mon 7 Oct 2019" or "Mon 7 Oct 2019 14:30" */
char *safeguard_moment_to_text (const SafeguardMoment *moment);
/* Orders by instant where both have one, else by day. */
int safeguard_moment_compare (const SafeguardMoment *a, const SafeguardMoment *b);
/* The last instant at which something recorded at @moment is known: itself, or the end of its day.
 */
gint64 safeguard_moment_end (const SafeguardMoment *moment);
/* Its first instant: itself, or the start of its day. */
gint64 safeguard_moment_start (const SafeguardMoment *moment);

/* "January" to "December", and then NULL. */
extern const char *const safeguard_months[];
