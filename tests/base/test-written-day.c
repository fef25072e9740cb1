/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-moment-private.h"

#include <string.h>

/* What is written, and the moment that it is; */
static const char *const moments[][2] = {
    /* as this library prints it, */
    {"Thu 24 Dec 2026", "2026-12-24"},
    {"Thu 24 Dec 2026 02:00", "2026-12-24T02:00:00+00:00"},
    {"Wed 1 Jul 2026 14:30", "2026-07-01T14:30:00+01:00"},
    {"2026-07-01T14:30:00+01:00", "2026-07-01T14:30:00+01:00"},
    /* days as people write them, */
    {"24 Dec 2026", "2026-12-24"},
    {"24/12/2026", "2026-12-24"},
    {"24.12.2026", "2026-12-24"},
    {"24-12-2026", "2026-12-24"},
    {"24-Dec-2026", "2026-12-24"},
    {"24Dec2026", "2026-12-24"},
    {" 24 December 2026. ", "2026-12-24"},
    {"2026/12/24", "2026-12-24"},
    {"2026 December 24", "2026-12-24"},
    {"24th December 2026", "2026-12-24"},
    {"the 24TH of DECEMBER, 2026", "2026-12-24"},
    {"Thursday, 24 December 2026", "2026-12-24"},
    {"Thurs. 24 Dec. 2026", "2026-12-24"},
    {"weds 23rd sept 2026", "2026-09-23"},
    {"24 December 2026 (Thursday)", "2026-12-24"},
    {"Thu 2026-12-24", "2026-12-24"},
    {"December 24, 2026", "2026-12-24"},
    {"Thursday, December 24th, 2026", "2026-12-24"},
    {"24\302\240December\342\200\257"
     "2026",
     "2026-12-24"},
    {"24/12/26", "2026-12-24"},
    {"24.12.26", "2026-12-24"},
    {"8/1/24", "2024-01-08"},
    {"8-1-24", "2024-01-08"},
    {"31-12-99", "1999-12-31"},
    {"05-12-05", "2005-12-05"},
    {"11-Sep-23", "2023-09-11"},
    {"24 Dec '26", "2026-12-24"},
    {"29 Feb 2024", "2024-02-29"},
    /* and times. */
    {"Thursday, 24 December 2026 at 14:30", "2026-12-24T14:30:00+00:00"},
    {"24 Dec 2026 2am", "2026-12-24T02:00:00+00:00"},
    {"24 Dec 2026, 2 AM", "2026-12-24T02:00:00+00:00"},
    {"24 Dec 2026 2 a.m.", "2026-12-24T02:00:00+00:00"},
    {"2am on 24 Dec 2026", "2026-12-24T02:00:00+00:00"},
    {"02:00 24/12/2026", "2026-12-24T02:00:00+00:00"},
    {"24/12/2026 2.30pm", "2026-12-24T14:30:00+00:00"},
    {"24/12/2026 2:30 p.m.", "2026-12-24T14:30:00+00:00"},
    {"24/12/2026 14.30", "2026-12-24T14:30:00+00:00"},
    {"24.12.2026 14.30", "2026-12-24T14:30:00+00:00"},
    {"14.30 24.12.2026", "2026-12-24T14:30:00+00:00"},
    {"24/12/2026 14:30pm", "2026-12-24T14:30:00+00:00"},
    {"24 Dec 2026 1430 hrs", "2026-12-24T14:30:00+00:00"},
    {"24 Dec 2026 0230hrs", "2026-12-24T02:30:00+00:00"},
    {"1430 hours on 24 Dec 2026", "2026-12-24T14:30:00+00:00"},
    {"24 Dec 2026 1430", "2026-12-24T14:30:00+00:00"},
    {"24 Dec 26 1430", "2026-12-24T14:30:00+00:00"},
    {"24 Dec 2026 noon", "2026-12-24T12:00:00+00:00"},
    {"12 noon on 24 Dec 2026", "2026-12-24T12:00:00+00:00"},
    {"midday, 24 Dec 2026", "2026-12-24T12:00:00+00:00"},
    {"24 Dec 2026 12pm", "2026-12-24T12:00:00+00:00"},
    {"24 Dec 2026 12.15pm", "2026-12-24T12:15:00+00:00"},
    {"24/12/2026 12:00:00 AM", "2026-12-24T00:00:00+00:00"},
    {"24/12/2026 12:15 am", "2026-12-24T00:15:00+00:00"},
    {"24/12/2026 0:15", "2026-12-24T00:15:00+00:00"},
    {"2026-07-02 00:30:00+01", "2026-07-02T00:30:00+01:00"},
    {"2026-07-01T23:30:00.000+0000", "2026-07-02T00:30:00+01:00"},
    {"2026-07-02 00:30:00.0000000 +01:00", "2026-07-02T00:30:00+01:00"},
    {"2026-07-02T00:30+01:00[Europe/London]", "2026-07-02T00:30:00+01:00"},
    {"2026-07-01T23:30Z[UTC]", "2026-07-02T00:30:00+01:00"},
    {"2026-07-01 18:30:00.123456-05", "2026-07-02T00:30:00+01:00"},
    {"2026-07-01 23:30:00 UTC", "2026-07-02T00:30:00+01:00"},
    {"2026-07-02 00:30:00.0", "2026-07-02T00:30:00+01:00"},
    {"02/07/2026 00:30:00.00 BST", "2026-07-02T00:30:00+01:00"},
    {"02/07/2026 00:30:00 +01:00", "2026-07-02T00:30:00+01:00"},
    {"Thu Jul 02 00:30:00 BST 2026", "2026-07-02T00:30:00+01:00"},
    {"Wed Jul 01 23:30:00 2026 UTC", "2026-07-02T00:30:00+01:00"},
    {"Wed, 01 Jul 2026 23:30:00 GMT", "2026-07-02T00:30:00+01:00"},
    {"Jul  2 2026 12:30AM", "2026-07-02T00:30:00+01:00"},
    {"Jul  2 2026 12:30:00:000AM", "2026-07-02T00:30:00+01:00"},
    {"/Date(1782948600000+0100)/", "2026-07-02T00:30:00+01:00"},
    {"24/12/2026 00:00", "2026-12-24T00:00:00+00:00"},
    {"2026-12-24 00:00:00.000", "2026-12-24T00:00:00+00:00"},
    {"2026-12-24 2am", "2026-12-24T02:00:00+00:00"},
    {"24/12/2026 14:30:15Z", "2026-12-24T14:30:15+00:00"},
    {"24/12/2026 14:30+01:00", "2026-12-24T13:30:00+00:00"},
    /* A range is read as its start. */
    {"2 July 2026 13:00-14:00", "2026-07-02T13:00:00+01:00"},
    {"2 July 2026 13:00 - 14:00", "2026-07-02T13:00:00+01:00"},
    {"2 July 2026 13:00 to 14:00", "2026-07-02T13:00:00+01:00"},
    {"02/07/2026 10:00–12:00", "2026-07-02T10:00:00+01:00"},
    {"2026-07-02 10:00-11", "2026-07-02T10:00:00+01:00"},
    {"2026-07-02 09:00-10:00", "2026-07-02T09:00:00+01:00"},
    {"2026-07-02 03:00-05:00", "2026-07-02T03:00:00+01:00"},
    {"2026-07-02 12:00:00-13:00", "2026-07-02T12:00:00+01:00"},
    {"2026-07-02 09:00:00-10:00:00", "2026-07-02T09:00:00+01:00"},
    {"2026-07-02T13:00-14:00", "2026-07-02T13:00:00+01:00"},
    {"2026-07-02 23:00-24:00", "2026-07-02T23:00:00+01:00"},
    {"2 July 2026 22:00-06:00", "2026-07-02T22:00:00+01:00"},
    {"2 July 2026 1-2pm", "2026-07-02T13:00:00+01:00"},
    {"2 July 2026 11-1pm", "2026-07-02T11:00:00+01:00"},
    {"2 July 2026 9.30-10am", "2026-07-02T09:30:00+01:00"},
    {"2 July 2026 12-1pm", "2026-07-02T12:00:00+01:00"},
    {"2026-07-02 01:30-02:30pm", "2026-07-02T13:30:00+01:00"},
    {"2 July 2026 1pm-2pm", "2026-07-02T13:00:00+01:00"},
    {"2 July 2026 1300-1400", "2026-07-02T13:00:00+01:00"},
    {"13:00-14:00 on 2 July 2026", "2026-07-02T13:00:00+01:00"},
    {"2 July 2026 13:00-14:00 UTC", "2026-07-02T14:00:00+01:00"},
    /* These have a date or a zone after the dash. */
    {"14:30 - 2 July 2026", "2026-07-02T14:30:00+01:00"},
    {"14:30 - 02.07.2026", "2026-07-02T14:30:00+01:00"},
    {"14:30-02/07/2026", "2026-07-02T14:30:00+01:00"},
    {"02-Jul-26-2pm", "2026-07-02T14:00:00+01:00"},
    {"2026-07-02T03:00-05:00", "2026-07-02T09:00:00+01:00"},
    {"2026-07-02 03:00:00-05:00", "2026-07-02T09:00:00+01:00"},
    {"2026-07-01 22:00-05:00", "2026-07-02T04:00:00+01:00"},
    {"2026-07-02 03:00 -0500", "2026-07-02T09:00:00+01:00"},
    {"2026-07-02 23:30 GMT+1", "2026-07-02T23:30:00+01:00"},
    /* The hour that comes twice is the earlier, in every spelling. */
    {"2026-10-25T01:30", "2026-10-25T01:30:00+01:00"},
    {"Sun 25 Oct 2026 1.30am", "2026-10-25T01:30:00+01:00"},
    {"25/10/2026 0130 hrs", "2026-10-25T01:30:00+01:00"},
};

/* What is refused, and what the message says of it. */
static const struct
{
  const char *written;
  SafeguardError code;
  const char *says;
} refused[] = {
    {"Fri 24 Dec 2026", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "24 Dec 2026 is a Thursday"},
    {"24/12/2026 2am, Monday", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "24 Dec 2026 is a Thursday"},
    {"2026-07-02 10:00-25:00", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "time"},
    {"2026-07-02 10:00:00 EST", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "time"},
    {"2026-07-02T10:00[Asia/Tokyo]", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "time"},
    {"2026-07-02T10:00:00+010", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "time"},
    {"2026-07-02T10:00:00+15", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "time"},
    {"24 Dec 2026 midnight", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "midnight"},
    {"24 Dec 2026 12 midnight", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "midnight"},
    {"midnight on 24 Dec 2026", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "midnight"},
    {"24 Dec 2026 24:00", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "midnight"},
    {"24 Dec 2026 2400 hrs", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "midnight"},
    {"24 Dec 2026 2.30", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "am or pm"},
    {"24 Dec 2026 9:05", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "am or pm"},
    {"24 Dec 2026 25:00", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "not a valid time"},
    {"24 Dec 2026 14:60", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "not a valid time"},
    {"24 Dec 2026 14:30am", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "not a valid time"},
    {"24 Dec 2026 0pm", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "not a valid time"},
    {"24 Dec 2026 2 hours", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "not a valid time"},
    {"24 Dec 2026 2am 3am", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "not a valid time"},
    {"2026-12-24T2am", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "not a valid time"},
    {"2026-12-24T24:00", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "not a valid time"},
    {"29 Mar 2026 1.30am", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "does not exist in UK time"},
    {"Sun 29 Mar 2026 01:30", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "does not exist in UK time"},
    {"24 Dec 65", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "four digits"},
    {"24-12-26", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "four digits"},
    {"08-01-24", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "four digits"},
    {"21 Dec", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "year"},
    {"Dec 21st, 2am", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "year"},
    {"Monday", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "date"},
    {"today", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "date"},
    {"now", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "date"},
    {"yesterday 23:30", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "date"},
    {"24 Dec 2026 yesterday", SAFEGUARD_ERROR_IMPOSSIBLE_TIME, "not a valid time"},
    {"14:30", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"8/1", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"8 1 24", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"December 2026", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"2026", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {" / ", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"31 Feb 2026", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"1/13/2024", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"0/1/2024", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"24 Dec 0026", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"24 Dec 20266", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"24 Dec 99999999999999999999", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"2019--10-07", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"2019- 10-07", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"2019-10-7", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"24 Dec 9999", SAFEGUARD_ERROR_OUTSIDE_CALENDAR, "outside the years"},
    {"24 Dec\n2026", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"24 Dec 2026\033[31m", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"24 Dec 2026\xff", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"24 D\303\251c 2026", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
    {"\302", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "not a valid date"},
};

static void
test_moments (void)
{
  for (gsize i = 0; i < G_N_ELEMENTS (moments); i++)
    {
      g_autoptr (GError) error = NULL;
      SafeguardMoment moment;

      g_test_message ("%s", moments[i][0]);
      safeguard_moment_parse (moments[i][0], NULL, &moment, &error);
      g_assert_no_error (error);

      g_autofree char *iso = safeguard_moment_to_iso (&moment);
      g_assert_cmpstr (iso, ==, moments[i][1]);
    }
}

/* Where a day alone is wanted, a time is wrong, unless it is that with which the day begins. */
static void
test_days (void)
{
  for (gsize i = 0; i < G_N_ELEMENTS (moments); i++)
    {
      gboolean has_time = strlen (moments[i][1]) > strlen ("2026-12-24")
                          && strstr (moments[i][1], "T00:00:00") == NULL;
      SafeguardDayNumber day = 0;

      g_test_message ("%s", moments[i][0]);
      g_assert_cmpint (safeguard_day_number_parse (moments[i][0], NULL, &day, NULL), ==, !has_time);
      if (has_time)
        continue;

      g_autofree char *iso = safeguard_day_number_to_iso (day);
      g_assert_true (g_str_has_prefix (moments[i][1], iso));
    }
}

static void
test_refused (void)
{
  for (gsize i = 0; i < G_N_ELEMENTS (refused); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autofree char *shown = g_strescape (refused[i].written, NULL);
      SafeguardMoment moment;

      g_test_message ("%s", shown);
      g_assert_false (safeguard_moment_parse (refused[i].written, NULL, &moment, &error));
      g_assert_error (error, SAFEGUARD_ERROR, (int)refused[i].code);
      g_assert_nonnull (strstr (error->message, refused[i].says));
      g_assert_true (g_utf8_validate (error->message, -1, NULL));
    }
}

/* What is no day may be anything, a name or a number of a child among it. */
static void
test_says_nothing_of_a_person (void)
{
  static const char *const written[]
      = {"Alex Example", "Alex 2026-12-24", "943 476 5919", "9434765919", "24 Dec 2026 Alex"};

  for (gsize i = 0; i < G_N_ELEMENTS (written); i++)
    {
      g_autoptr (GError) error = NULL;
      SafeguardMoment moment;

      g_assert_false (safeguard_moment_parse (written[i], NULL, &moment, &error));
      g_assert_null (strstr (error->message, "Alex"));
      g_assert_null (strstr (error->message, "943"));
    }
}

/* However long, it is not read to its end. */
static void
test_long (void)
{
  g_autofree char *blanks = g_strnfill (10 * 1000 * 1000, ' ');
  g_autofree char *written = g_strconcat ("24 Dec 2026", blanks, NULL);
  g_autoptr (GError) error = NULL;
  SafeguardMoment moment;

  g_assert_false (safeguard_moment_parse (written, NULL, &moment, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_IMPOSSIBLE_DATE);
  g_assert_cmpuint (strlen (error->message), <, 200);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/written-day/moments", test_moments);
  g_test_add_func ("/written-day/days", test_days);
  g_test_add_func ("/written-day/refused", test_refused);
  g_test_add_func ("/written-day/says-nothing-of-a-person", test_says_nothing_of_a_person);
  g_test_add_func ("/written-day/long", test_long);

  return g_test_run ();
}
