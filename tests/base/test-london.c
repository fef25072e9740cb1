/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The clocks of London, with the time zones that are installed and without any: for that
 * meson.build names a folder that has none. */
#include <glib.h>

#include "safeguard-london-private.h"
#include "safeguard-moment-private.h"

static gint64
utc (int year, int month, int day, int hour)
{
  g_autoptr (GDateTime) time = g_date_time_new_utc (year, month, day, hour, 0, 0);

  return g_date_time_to_unix (time) * G_USEC_PER_SEC;
}

/* March and October have 31 days. */
static int
last_sunday (int year, GDateMonth month)
{
  GDate date;

  g_date_clear (&date, 1);
  g_date_set_dmy (&date, 31, month, (GDateYear)year);

  return 31 - (int)g_date_get_weekday (&date) % 7;
}

static void
assert_written (gint64 instant, const char *end)
{
  SafeguardMoment moment = safeguard_moment_from_instant (instant);
  g_autofree char *text = safeguard_moment_to_iso (&moment);

  g_assert_true (g_str_has_suffix (text, end));
}

static void
test_every_change (void)
{
  g_autoptr (GTimeZone) installed = g_time_zone_new_identifier ("Europe/London");

  if (g_strcmp0 (g_getenv ("WITHOUT_ZONES"), "1") == 0)
    g_assert_null (installed);
  for (int year = 1996; year <= 2099; year++)
    {
      gint64 forward = utc (year, 3, last_sunday (year, G_DATE_MARCH), 1);
      gint64 back = utc (year, 10, last_sunday (year, G_DATE_OCTOBER), 1);

      assert_written (forward - G_USEC_PER_SEC, "T00:59:59+00:00");
      assert_written (forward, "T02:00:00+01:00");
      assert_written (back - G_USEC_PER_SEC, "T01:59:59+01:00");
      assert_written (back, "T01:00:00+00:00");
    }
}

static void
test_wall_time (void)
{
  SafeguardMoment moment;
  g_autoptr (GError) error = NULL;

  g_assert_true (safeguard_moment_parse ("2019-07-01T12:00", NULL, &moment, &error));
  g_assert_no_error (error);
  g_assert_cmpint (moment.instant, ==, utc (2019, 7, 1, 11));

  /* Twice, of which the earlier is taken, and never. */
  g_assert_true (safeguard_moment_parse ("2019-10-27T01:00", NULL, &moment, &error));
  g_assert_no_error (error);
  g_assert_true (moment.doubled);
  g_assert_cmpint (moment.instant, ==, utc (2019, 10, 27, 0));
  g_assert_false (safeguard_moment_parse ("2019-03-31T01:30", NULL, &moment, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_IMPOSSIBLE_TIME);
}

/* The rule that spares reading the history of the zone gives what that history does. */
static void
test_as_the_history (void)
{
  GTimeZone *zone = safeguard_london ();

  for (gint64 at = utc (1990, 1, 1, 0), end = utc (2050, 1, 1, 0); at < end; at += G_TIME_SPAN_HOUR)
    {
      gint64 seconds = at / G_USEC_PER_SEC;
      int interval = g_time_zone_find_interval (zone, G_TIME_TYPE_UNIVERSAL, seconds);

      g_assert_cmpint (safeguard_london_offset (seconds), ==,
                       g_time_zone_get_offset (zone, interval));
    }
}

static void
test_days_begin (void)
{
  SafeguardDayNumber day, end;

  safeguard_day_number_from_ymd (1840, 1, 1, &day);
  safeguard_day_number_from_ymd (2110, 1, 1, &end);
  for (; day < end; day++)
    {
      guint year, month, day_of_month;

      safeguard_day_number_to_ymd (day, &year, &month, &day_of_month);
      g_autoptr (GDateTime) start = g_date_time_new (safeguard_london (), (int)year, (int)month,
                                                     (int)day_of_month, 0, 0, 0);

      g_assert_cmpint (safeguard_day_number_to_instant (day), ==,
                       g_date_time_to_unix (start) * G_USEC_PER_SEC);
    }
}

static void
test_every_date (void)
{
  GDate date;

  g_date_clear (&date, 1);
  for (g_date_set_dmy (&date, 1, 1, 1); g_date_get_year (&date) <= 10000;
       g_date_add_days (&date, 1))
    {
      guint year, month, day;

      safeguard_day_number_to_ymd (g_date_get_julian (&date), &year, &month, &day);
      g_assert_cmpuint (year, ==, g_date_get_year (&date));
      g_assert_cmpuint (month, ==, g_date_get_month (&date));
      g_assert_cmpuint (day, ==, g_date_get_day (&date));
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/london/every-change", test_every_change);
  g_test_add_func ("/london/wall-time", test_wall_time);
  g_test_add_func ("/london/as-the-history", test_as_the_history);
  g_test_add_func ("/london/days-begin", test_days_begin);
  g_test_add_func ("/london/every-date", test_every_date);

  return g_test_run ();
}
