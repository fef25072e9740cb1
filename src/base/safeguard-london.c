/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives London's time zone and its offset from UTC, whatever the system's own zone is. */
#include "safeguard-london-private.h"

#include <string.h>

#include "safeguard-moment-private.h"

#define ZONE "Europe/London"

/* Since 1996, the clocks have changed at 01:00 UTC on the last Sundays of March and October. The
 * zone's file ends with this rule unless the law changes. */
#define SINCE_1996 "GMT0BST,M3.5.0/1,M10.5.0"
#define START_OF_1996 G_GINT64_CONSTANT (820454400)
/* GLib applies that rule until the end of 2999. */
#define START_OF_2999 G_GINT64_CONSTANT (32472144000)
/* The calendar has 146,097 days in 400 years. */
#define SECONDS_IN_AVERAGE_YEAR 31556952

/* g_time_zone_new() silently falls back to UTC, but g_time_zone_new_identifier() does not. If the
 * zone's history is not installed, as on Windows, only the current rule is used. */
GTimeZone *
safeguard_london (void)
{
  static gsize once = 0;
  static GTimeZone *zone = NULL;

  if (g_once_init_enter (&once))
    {
      zone = g_time_zone_new_identifier (ZONE);
      if (zone == NULL)
        zone = g_time_zone_new_identifier (SINCE_1996 "/2");
      g_once_init_leave (&once, 1);
    }

  return zone;
}

/* Whether the installed zone ends with our rule. If it does not, or cannot be found, the zone
 * itself is used. */
static gboolean
has_current_rule (void)
{
  static const char last_line[] = "\n" SINCE_1996 "\n";
  static gsize found = 0;
  enum
  {
    STANDS = 1,
    NOT_KNOWN
  };

  if (g_once_init_enter (&found))
    {
      const char *folder = g_getenv ("TZDIR");
      g_autofree char *path
          = g_build_filename (folder != NULL ? folder : "/usr/share/zoneinfo", ZONE, NULL);
      g_autofree char *history = NULL;
      gsize length, n = strlen (last_line);
      gboolean stands = g_file_get_contents (path, &history, &length, NULL) && length >= n
                        && memcmp (history + length - n, last_line, n) == 0;

      g_once_init_leave (&found, stands ? STANDS : NOT_KNOWN);
    }

  return found == STANDS;
}

/* 01:00 UTC on the last Sunday of a month of 31 days. */
static gint64
change_in (guint year, guint month)
{
  SafeguardDayNumber last = 0;

  safeguard_day_number_from_ymd (year, month, 31, &last);
  last -= safeguard_day_number_weekday (last) % G_DATE_SUNDAY;

  return ((gint64)last - SAFEGUARD_FIRST_DAY_OF_1970) * SAFEGUARD_SECONDS_A_DAY + 3600;
}

int
safeguard_london_offset (gint64 seconds)
{
  guint year, month, day;

  if (seconds < START_OF_1996 || seconds >= START_OF_2999 || !has_current_rule ())
    return g_time_zone_get_offset (
        safeguard_london (),
        g_time_zone_find_interval (safeguard_london (), G_TIME_TYPE_UNIVERSAL, seconds));

  /* This is within three days of the true day of the year. The clocks change on days 83 to 90 and
   * 297 to 304, so most times need no date. */
  gint64 rough_day = (seconds - START_OF_1996) % SECONDS_IN_AVERAGE_YEAR / SAFEGUARD_SECONDS_A_DAY;

  if (rough_day < 78 || rough_day > 309)
    return 0;
  if (rough_day > 95 && rough_day < 292)
    return 3600;
  safeguard_day_number_to_ymd (
      (SafeguardDayNumber)(SAFEGUARD_FIRST_DAY_OF_1970 + seconds / SAFEGUARD_SECONDS_A_DAY), &year,
      &month, &day);

  if (month == G_DATE_MARCH)
    return seconds >= change_in (year, month) ? 3600 : 0;
  if (month == G_DATE_OCTOBER)
    return seconds < change_in (year, month) ? 3600 : 0;

  return month > G_DATE_MARCH && month < G_DATE_OCTOBER ? 3600 : 0;
}

GDateTime *
safeguard_london_clock (gint64 seconds)
{
  static gsize summer = 0;
  int offset = safeguard_london_offset (seconds);
  g_autoptr (GDateTime) utc = g_date_time_new_from_unix_utc (seconds);

  if (offset == 0)
    return g_steal_pointer (&utc);
  if (offset != 3600)
    return g_date_time_to_timezone (utc, safeguard_london ());
  if (g_once_init_enter (&summer))
    g_once_init_leave (&summer, (gsize)g_time_zone_new_offset (3600));

  return g_date_time_to_timezone (utc, (GTimeZone *)summer);
}
