/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-icalendar-private.h"

#include "diary-fixture.h"

/* The file itself, property by property; tests/python has another parser read it. */

static SafeguardTimescales *town;

static char *
write_at (SafeguardDiary *diary, const char *from, const char *to, const char *at)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GDateTime) stamp = moment_of (at);
  g_autoptr (GDate) first = from != NULL ? safeguard_day_number_to_date (day (from)) : NULL;
  g_autoptr (GDate) last = to != NULL ? safeguard_day_number_to_date (day (to)) : NULL;
  char *text = safeguard_diary_to_icalendar (diary, first, last, stamp, &error);

  g_assert_no_error (error);
  g_assert_nonnull (text);

  return text;
}

static char *
write_window (SafeguardDiary *diary, const char *from, const char *to)
{
  return write_at (diary, from, to, "2019-10-07T18:30:05");
}

static void
assert_has (const char *text, const char *line)
{
  if (strstr (text, line) == NULL)
    g_error ("no \"%s\" in:\n%s", line, text);
}

/* Where the event of a clock begins; @round is NULL if it does not repeat. */
static const char *
find_event (
    const char *text, const char *record, const char *clock, const char *place, const char *round)
{
  g_autofree char *uid = safeguard_icalendar_make_uid (
      (const char *const[]){"town", record, clock, place, round, NULL});

  assert_has (text, uid);

  return strstr (text, uid);
}

static void
test_properties (void)
{
  g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();
  static const char *const lines[]
      = {"BEGIN:VCALENDAR\r\nPRODID:-//libsafeguard//diary//EN\r\nVERSION:2.0\r\n"
         "METHOD:PUBLISH\r\n",
         "UID:167bd0a6-7e92-5513-9546-6574614ec7d5\r\nDTSTAMP:20191007T173005Z\r\n"
         "LAST-MODIFIED:20191007T173005Z\r\nSEQUENCE:308165405\r\n"
         "DTSTART;VALUE=DATE:20191030\r\nDTEND;VALUE=DATE:20191031\r\n"
         "SUMMARY:Rapid review (record case-1)\r\n",
         "CATEGORIES:safeguarding-partners\r\nBEGIN:VALARM\r\nACTION:DISPLAY\r\n"
         "DESCRIPTION:Rapid review (record case-1)\r\nTRIGGER:-P1D\r\nEND:VALARM\r\n",
         /* 72 hours over the night on which the clocks go back. */
         "DTSTART:20191028T100000Z\r\n", "TRIGGER:-PT2H\r\n"};

  put_clocks (diary, "case-1", town,
              "rapid-review rapid-review return-home-interview visits strategy-discussion",
              "authority-aware=2019-10-07 partners-aware=2019-10-09 placed=2019-10-07 "
              "child-found=2019-10-25T11:00 reasonable-cause=2019-10-07",
              NULL);
  g_autofree char *text = write_window (diary, "2019-10-01", "2019-12-31");
  for (guint i = 0; i < G_N_ELEMENTS (lines); i++)
    assert_has (text, lines[i]);
  find_event (text, "case-1", "visits", "1", "2019-10-14");
  find_event (text, "case-1", "visits", "1", "2019-11-25");
  /* The same timescale for the second time in one record. */
  find_event (text, "case-1", "rapid-review", "2", NULL);
  g_assert_null (strstr (text, "SUMMARY:Strategy"));
  g_assert_true (g_str_has_suffix (text, "END:VCALENDAR\r\n"));
}

static void
test_escaped (void)
{
  g_test_summary ("A record id with whatever an id may have in it stays within its line");

  g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();

  put_clocks (diary, "a,b;c\\d BEGIN:VEVENT é", town, "notify-panel", "authority-aware=2019-10-07",
              NULL);
  g_autofree char *text = write_window (diary, NULL, NULL);
  assert_has (text, "(record a\\,b\\;c\\\\d");
  find_event (text, "a,b;c\\d BEGIN:VEVENT é", "notify-panel", "1", NULL);
  g_assert_null (strstr (strstr (text, "\nBEGIN:VEVENT") + 1, "\nBEGIN:VEVENT"));
}

static void
test_folded (void)
{
  g_test_summary (
      "No line is longer than 75 octets, none ends within a character or an escape, and "
      "put together again they are what was written");

  g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();
  g_autoptr (GString) record = g_string_new (NULL);
  g_autoptr (GString) expected = g_string_new ("(record ");

  for (guint i = 0; i < 60; i++)
    {
      g_string_append (record, i % 3 == 0 ? "é," : i % 3 == 1 ? "日" : "😀b");
      g_string_append (expected, i % 3 == 0 ? "é\\," : i % 3 == 1 ? "日" : "😀b");
    }
  g_string_append_c (expected, ')');
  put_clocks (diary, record->str, town, "notify-panel", "authority-aware=2019-10-07", NULL);
  g_autofree char *text = write_window (diary, NULL, NULL);
  g_auto (GStrv) lines = g_strsplit (text, "\r\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_assert_cmpuint (strlen (lines[i]), <=, 75);
      g_assert_true (g_utf8_validate (lines[i], -1, NULL));
      g_assert_false (g_str_has_suffix (lines[i], "\\"));
    }
  g_auto (GStrv) folds = g_strsplit (text, "\r\n ", -1);
  g_autofree char *whole = g_strjoinv (NULL, folds);
  assert_has (whole, expected->str);
}

static void
test_cancelled (void)
{
  g_test_summary ("An entry that an earlier file had is cancelled while nothing is due on its day, "
                  "and stands again when something is");

  static const struct
  {
    const char *events;
    const char *status; /* of the one event */
    const char *day;
    const char *summary;
  } steps[] = {
      {"asked=2019-10-07", "CONFIRMED", "20191014", "reply (record a)"},
      {"asked=2019-10-07 paused=2019-10-09", "CANCELLED", "20191014",
       "No longer due: reply (record a)"},
      {"asked=2019-10-07 paused=2019-10-09 resumed=2019-10-16", "CONFIRMED", "20191021",
       "reply (record a)"},
      {"asked=2019-10-07 dropped=2019-10-17", "CANCELLED", "20191014",
       "No longer due: reply (record a)"},
      {"asked=2019-10-07 replied=2019-10-10", "CANCELLED", "20191014", "Done: reply (record a)"},
  };
  g_autoptr (SafeguardTimescales) set = timescales_with (
      "  reply: {limit: 5 working days, starts: asked, met-by: replied, falls-away-with: dropped, "
      "pauses: {from: paused, until: resumed, cite: {document: doc}}, cite: {document: doc}}\n");
  g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();

  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    {
      g_autofree char *status = g_strconcat ("STATUS:", steps[i].status, "\r\n", NULL);
      g_autofree char *start = g_strconcat ("DTSTART;VALUE=DATE:", steps[i].day, "\r\n", NULL);
      g_autofree char *summary = g_strconcat ("\nSUMMARY:", steps[i].summary, "\r\n", NULL);

      g_test_message ("%s", steps[i].events);
      put_clocks (diary, "a", set, "reply", steps[i].events, "2019-10-18");
      g_autofree char *text = write_at (diary, NULL, NULL, "2019-10-18T09:00");
      find_event (text, "a", "reply", "1", NULL);
      assert_has (text, status);
      assert_has (text, start);
      assert_has (text, summary);
      g_assert_null (strstr (strstr (text, "\nBEGIN:VEVENT") + 1, "\nBEGIN:VEVENT"));
    }
}

static void
test_redated_rounds (void)
{
  g_test_summary ("A round that another calendar moves is cancelled on its old day");

  g_autoptr (SafeguardTimescales) set
      = timescales_with ("  calls: {limit: 2 working days, starts: told, met-by: called, "
                         "repeats: {every: 3 working days}, cite: {document: doc}}\n");
  g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();
  g_autoptr (SafeguardCalendar) after = NULL;
  g_autoptr (GListModel) moves = NULL;
  g_autoptr (GError) error = NULL;
  g_autoptr (GDate) extra = safeguard_day_number_to_date (day ("2019-10-08"));

  put_clocks (diary, "a", set, "calls", "told=2019-10-07", NULL);
  after = safeguard_calendar_with_holiday (safeguard_timescales_peek_calendar (set), extra, "Extra",
                                           NULL, &error);
  g_assert_no_error (error);
  moves = safeguard_diary_redate (diary, after, &error);
  g_assert_no_error (error);
  g_assert_cmpuint (g_list_model_get_n_items (moves), ==, 1);

  g_autofree char *text = write_window (diary, NULL, NULL);
  const char *open = find_event (text, "a", "calls", "1", "2019-10-10");
  const char *cancelled = find_event (text, "a", "calls", "1", "2019-10-09");
  assert_has (cancelled, "STATUS:CANCELLED");
  g_assert_nonnull (strstr (open, "STATUS:CONFIRMED"));
}

static void
test_made_before_and_after (void)
{
  g_test_summary (
      "What is done by the moment of the ruling is cancelled whenever the file is made, "
      "and what comes later is not");

  static const struct
  {
    const char *at;    /* for which the ruling speaks */
    const char *stamp; /* when the file is made */
    const char *status;
  } rows[] = {
      {"2019-10-11", "2019-10-09T09:00", "STATUS:CANCELLED"},
      {"2019-10-11", "2026-12-18T09:00", "STATUS:CANCELLED"},
      {"2019-10-08", "2026-12-18T09:00", "STATUS:CONFIRMED"},
  };
  g_autoptr (SafeguardTimescales) set = timescales_with (
      "  reply: {limit: 5 working days, starts: asked, met-by: replied, cite: {document: doc}}\n");

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();

      put_clocks (diary, "a", set, "reply", "asked=2019-10-07 replied=2019-10-10", rows[i].at);
      g_autofree char *text = write_at (diary, NULL, NULL, rows[i].stamp);
      g_test_message ("%s, made %s", rows[i].at, rows[i].stamp);
      assert_has (text, rows[i].status);
    }
}

static void
test_nothing_due (void)
{
  g_test_summary ("A calendar has one component at the least, and a published one an event");

  g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();
  g_autofree char *text = write_window (diary, NULL, NULL);

  assert_has (text, "BEGIN:VTIMEZONE\r\nTZID:Europe/London\r\n");
  g_assert_null (strstr (text, "METHOD"));
  g_assert_null (strstr (text, "VEVENT"));
  g_assert_true (g_str_has_suffix (text, "END:VCALENDAR\r\n"));
}

static void
test_window_turned_round (void)
{
  g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();
  g_autoptr (GError) error = NULL;
  g_autoptr (GDateTime) stamp = moment_of ("2019-10-07T18:30:05");
  g_autoptr (GDate) first = safeguard_day_number_to_date (day ("2019-10-08"));
  g_autoptr (GDate) last = safeguard_day_number_to_date (day ("2019-10-07"));

  g_assert_null (safeguard_diary_to_icalendar (diary, first, last, stamp, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_OUT_OF_RANGE);
}

static gpointer
write_often (gpointer expected)
{
  g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();

  put_clocks (diary, "case-1", town, "rapid-review return-home-interview visits",
              "authority-aware=2019-10-07 partners-aware=2019-10-09 placed=2019-10-07 "
              "child-found=2019-10-25T11:00",
              NULL);
  for (guint i = 0; i < 50; i++)
    {
      g_autofree char *text = write_window (diary, NULL, "2020-12-31");

      if (expected != NULL)
        g_assert_cmpstr (text, ==, expected);
      else
        expected = g_strdup (text);
    }

  return expected;
}

static void
test_threads (void)
{
  g_test_summary ("Threads that each write a diary of their own write the same as one thread");

  g_autofree char *expected = write_often (NULL);
  GThread *threads[4];

  for (guint i = 0; i < G_N_ELEMENTS (threads); i++)
    threads[i] = g_thread_new ("diary", write_often, expected);
  for (guint i = 0; i < G_N_ELEMENTS (threads); i++)
    g_thread_join (threads[i]);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  town = timescales_with (NULL);
  g_test_add_func ("/icalendar/properties", test_properties);
  g_test_add_func ("/icalendar/escaped", test_escaped);
  g_test_add_func ("/icalendar/folded", test_folded);
  g_test_add_func ("/icalendar/cancelled", test_cancelled);
  g_test_add_func ("/icalendar/redated", test_redated_rounds);
  g_test_add_func ("/icalendar/made", test_made_before_and_after);
  g_test_add_func ("/icalendar/nothing-due", test_nothing_due);
  g_test_add_func ("/icalendar/window", test_window_turned_round);
  g_test_add_func ("/icalendar/threads", test_threads);

  int status = g_test_run ();
  safeguard_timescales_unref (town);

  return status;
}
