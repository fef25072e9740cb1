/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "calendar-fixture.h"

/* Lists of bank holidays as people have them. The days are those of the government's list. */

/* What the government's file had of 2020 from June 2019 on. */
#define EVENT(date, title) "{\"title\": \"" title "\", \"date\": \"" date "\", \"notes\": \"\"}"
#define SPRING_2020                                                                                \
  EVENT ("2020-04-10", "Good Friday")                                                              \
  ", " EVENT ("2020-04-13", "Easter Monday") ", " EVENT (                                          \
      "2020-05-08", "Early May bank holiday (VE day)") ", " EVENT ("2020-05-25",                   \
                                                                   "Spring bank holiday")
#define REST_OF_2020                                                                               \
  EVENT ("2020-08-31", "Summer bank holiday")                                                      \
  ", " EVENT ("2020-12-25", "Christmas Day") ", " EVENT ("2020-12-28", "Boxing Day")
#define DIVISION(name, events)                                                                     \
  "\"" name "\": {\"division\": \"" name "\", \"events\": [" events "]}"
#define ENGLAND                                                                                    \
  DIVISION ("england-and-wales",                                                                   \
            EVENT ("2020-01-01", "New Year’s Day") ", " SPRING_2020 ", " REST_OF_2020)
#define SCOTLAND                                                                                   \
  DIVISION ("scotland",                                                                            \
            EVENT ("2020-01-02", "2nd January") ", " EVENT ("2020-08-03", "Summer bank holiday"))

#define ICS(events)                                                                                \
  "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nMETHOD:PUBLISH\r\n" events "END:VCALENDAR\r\n"
#define VEVENT(date, more)                                                                         \
  "BEGIN:VEVENT\r\nDTSTART;VALUE=DATE:" date "\r\n" more                                           \
  "DTSTAMP:20190609T124109Z\r\nEND:VEVENT\r\n"

typedef struct
{
  const char *what;
  const char *list;
  const char *holidays; /* days that the list makes, or leaves, bank holidays */
  const char *working;  /* days that are none */
} Example;

/* The calendar as it was known before the early May bank holiday of 2020 and the spring one of 2022
 * were moved. */
static SafeguardCalendar *
calendar_of_2019 (void)
{
  g_autoptr (SafeguardCalendar) calendar = calendar_with (NULL);
  g_autoptr (GDateTime) known = time_of ("2019-06-01");

  return safeguard_calendar_as_known (calendar, known);
}

static SafeguardCalendar *
take (SafeguardCalendar *calendar, const char *list, gsize length, GError **error)
{
  g_autoptr (GBytes) bytes = g_bytes_new (list, length);

  return safeguard_calendar_with_holidays (calendar, bytes, error);
}

static void
assert_kinds (SafeguardCalendar *calendar, const char *days, SafeguardDayKind kind)
{
  g_auto (GStrv) each = g_strsplit (days, " ", -1);

  for (guint i = 0; each[i] != NULL && *each[i] != '\0'; i++)
    if (safeguard_calendar_kind_of (calendar, day (each[i])) != kind)
      g_error ("%s is of kind %u", each[i], safeguard_calendar_kind_of (calendar, day (each[i])));
}

static void
check_examples (const Example *examples, guint n)
{
  for (guint i = 0; i < n; i++)
    {
      const Example *example = &examples[i];
      g_autoptr (SafeguardCalendar) before = calendar_of_2019 ();
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardCalendar) after
          = take (before, example->list, strlen (example->list), &error);

      g_test_message ("%s", example->what);
      g_assert_no_error (error);
      assert_kinds (after, example->holidays, SAFEGUARD_DAY_KIND_BANK_HOLIDAY);
      assert_kinds (after, example->working, SAFEGUARD_DAY_KIND_WORKING);
    }
}

#define CHECK(examples) check_examples (examples, G_N_ELEMENTS (examples))

static void
test_moved (void)
{
  static const Example examples[] = {
      {"the government's file", "{" ENGLAND ", " SCOTLAND "}", "2020-05-08 2020-08-31 2020-01-01",
       "2020-05-04 2020-01-02 2020-08-03"},
      {"one division of it", "{\"division\": \"england-and-wales\", \"events\": [" SPRING_2020 "]}",
       "2020-05-08 2020-08-31", "2020-05-04"},
      {"a file that begins in the middle of the year",
       "[" EVENT ("2020-05-08", "Early May bank holiday (VE day)") ", " REST_OF_2020 "]",
       "2020-05-08 2020-01-01 2020-04-10 2020-05-25", "2020-05-04"},
      {"a file that ends in the middle of the year", "[" SPRING_2020 "]",
       "2020-05-08 2020-08-31 2020-12-25 2020-12-28", "2020-05-04"},
      {"under another name, in a list of the year",
       "date,name\n2020-01-01,New Year\n2020-04-10,Good Friday\n2020-04-13,Easter\n"
       "2020-05-08,VE Day\n2020-05-25,Spring\n2020-08-31,Summer\n2020-12-25,Christmas\n"
       "2020-12-28,Boxing Day\n",
       "2020-05-08 2020-05-25", "2020-05-04"},
      {"one moved and one more", /* 2022, as listed from November 2020 on */
       "date,name\n2022-04-15,Good Friday\n2022-04-18,Easter Monday\n"
       "2022-05-02,Early May bank holiday\n2022-06-02,Spring bank holiday\n"
       "2022-06-03,Platinum Jubilee bank holiday\n2022-08-29,Summer bank holiday\n",
       "2022-06-02 2022-06-03 2022-05-02 2022-01-03 2022-12-27", "2022-05-30"},
      {"a pack with moves only",
       "calendar: {moves: {ve-day: {holiday: early-may, year: 2020, to: 2020-05-08}}}\n",
       "2020-05-08", "2020-05-04"},
  };

  CHECK (examples);
}

static void
test_added (void)
{
  g_test_summary ("An announcement says nothing of the days that it does not name");

  static const Example examples[] = {
      {"one day", "[" EVENT ("2020-05-08", "VE Day") "]", "2020-05-08 2020-05-04", ""},
      {"two days around a third",
       "date,name\n2022-06-03,Platinum Jubilee\n2022-09-19,State Funeral\n",
       "2022-06-03 2022-09-19 2022-08-29 2022-05-30", ""},
      {"a day close to a holiday that the list has too",
       "date,name\n2023-05-01,Early May bank holiday\n2023-05-08,Coronation\n2023-05-29,Spring\n",
       "2023-05-01 2023-05-08 2023-05-29", ""},
      {"a pack with one-offs and moves",
       "calendar:\n  one-offs: [{date: 2022-06-03, name: Jubilee}]\n"
       "  moves: [{holiday: spring, year: 2022, to: 2022-06-02}]\n",
       "2022-06-02 2022-06-03", "2022-05-30"},
  };

  CHECK (examples);
}

static void
test_lacking (void)
{
  g_test_summary ("A year's list that lacks a day by mistake takes none away, and says so");

  static const char text[] = "{" DIVISION (
      "england-and-wales",
      EVENT ("2020-01-01", "New Year’s Day") ", " SPRING_2020 ", " EVENT (
          "2020-12-25", "Christmas Day") ", " EVENT ("2020-12-28", "Boxing Day")) "}";
  g_autoptr (SafeguardCalendar) before = calendar_of_2019 ();
  g_autoptr (GBytes) bytes = g_bytes_new_static (text, strlen (text));
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardHolidayList) list = safeguard_holiday_list_read ("list", bytes, &error);

  g_assert_no_error (error);
  g_autoptr (SafeguardCalendar) after = safeguard_calendar_with_list (before, list, &error);
  g_assert_no_error (error);
  assert_kinds (after, "2020-08-31 2020-05-08", SAFEGUARD_DAY_KIND_BANK_HOLIDAY);
  assert_kinds (after, "2020-05-04", SAFEGUARD_DAY_KIND_WORKING);
  g_assert_cmpuint (list->lacking->len, ==, 1);
  assert_day (g_array_index (list->lacking, SafeguardListedHoliday, 0).day, "2020-08-31");
}

static void
test_older_than_the_calendar (void)
{
  g_test_summary ("A list that was saved before a holiday was moved does not move it back");

  static const char text[] = "date,name\n2022-04-15,Good Friday\n2022-04-18,Easter Monday\n"
                             "2022-05-02,Early May bank holiday\n2022-05-30,Spring bank holiday\n"
                             "2022-08-29,Summer bank holiday\n2022-12-26,Boxing Day\n";
  g_autoptr (SafeguardCalendar) before = calendar_with (NULL);
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCalendar) after = take (before, text, strlen (text), &error);

  g_assert_no_error (error);
  assert_kinds (after, "2022-06-02 2022-06-03 2022-09-19", SAFEGUARD_DAY_KIND_BANK_HOLIDAY);
  assert_kinds (after, "2022-05-30", SAFEGUARD_DAY_KIND_WORKING);
}

static void
test_calendar_files (void)
{
  static const Example examples[] = {
      {"as the government publishes it",
       ICS (VEVENT ("20200410", "DTEND;VALUE=DATE:20200411\r\nSUMMARY:Good Friday\r\n")
                VEVENT ("20200508", "DTEND;VALUE=DATE:20200509\r\n"
                                    "SUMMARY:Early May bank holiday\r\n  (VE day)\r\n")),
       "2020-05-08 2020-04-10 2020-04-13", "2020-05-04"},
      {"a day in summer that a program writes in UTC",
       ICS ("BEGIN:VEVENT\r\nDTSTART:20200507T230000Z\r\nSUMMARY:VE Day\r\nEND:VEVENT\r\n"),
       "2020-05-08", "2020-05-07"},
      {"two days in one event",
       ICS (VEVENT ("20220602", "DTEND;VALUE=DATE:20220604\r\nSUMMARY:Jubilee\\, both days\r\n")),
       "2022-06-02 2022-06-03", "2022-06-01"},
      {"what is cancelled, only observed, or of another nation",
       ICS (VEVENT ("20200508", "SUMMARY:VE Day\r\n")
                VEVENT ("20200511", "SUMMARY:No day\r\nSTATUS:CANCELLED\r\n")
                    VEVENT ("20201105", "SUMMARY:Guy Fawkes Day\r\nDESCRIPTION:Observance\r\n")
                        VEVENT ("20200803", "SUMMARY:Summer Bank Holiday (Scotland)\r\n") VEVENT (
                            "20200317", "SUMMARY:St Patrick's Day\r\n"
                                        "DESCRIPTION:Public holiday in Northern Ireland\r\n")),
       "2020-05-08 2020-08-31", "2020-05-11 2020-11-05 2020-08-03 2020-03-17"},
      {"an event that was moved, and one that was taken back",
       ICS (VEVENT ("20200515", "UID:a\r\nSEQUENCE:0\r\nSUMMARY:VE Day\r\n")
                VEVENT ("20200508", "UID:a\r\nSEQUENCE:1\r\nSUMMARY:VE Day\r\n")
                    VEVENT ("20200612", "UID:b\r\nSEQUENCE:2\r\nSTATUS:CANCELLED\r\n")
                        VEVENT ("20200612", "UID:b\r\nSEQUENCE:1\r\nSUMMARY:No day\r\n")),
       "2020-05-08", "2020-05-15 2020-06-12"},
      {"one UID for all events, of which none is a revision",
       ICS (VEVENT ("20200508", "UID:a\r\nSUMMARY:VE Day\r\n")
                VEVENT ("20200612", "UID:a\r\nSUMMARY:Another day\r\n")),
       "2020-05-08 2020-06-12", "2020-05-11"},
      {"from midnight to midnight, here and in UTC",
       ICS ("BEGIN:VEVENT\r\nDTSTART:20200508T000000\r\nDTEND:20200509T000000\r\nEND:VEVENT\r\n"
            "BEGIN:VEVENT\r\nDTSTART:20220601T230000Z\r\nDTEND:20220603T230000Z\r\n"
            "SUMMARY:Jubilee\r\nEND:VEVENT\r\n"),
       "2020-05-08 2022-06-02 2022-06-03", "2020-05-07 2022-06-01"},
      {"up to the last minute of the second day",
       ICS ("BEGIN:VEVENT\r\nDTSTART:20220602T000000\r\nDTEND:20220603T235959\r\nSUMMARY:"
            "Jubilee\r\nEND:VEVENT\r\n"),
       "2022-06-02 2022-06-03", "2022-06-01"},
      {"folded within a character, and with a dash of Windows-1252",
       ICS (VEVENT ("20200508", "SUMMARY:VE Day\xe2\r\n \x80\x99s 1945\x96"
                                "2020\r\n")),
       "2020-05-08", "2020-05-11"},
      {"one of its days was moved",
       ICS (VEVENT ("20200508", "UID:a\r\nRDATE;VALUE=DATE:20200612\r\n")
                VEVENT ("20200619", "UID:a\r\nRECURRENCE-ID;VALUE=DATE:20200612\r\n")),
       "2020-05-08 2020-06-19", "2020-06-12"},
      {"as long as it takes, and on other days as well",
       ICS (VEVENT ("20220602", "DURATION:P2D\r\nSUMMARY:Jubilee\r\n")
                VEVENT ("20200508", "DURATION:PT24H\r\nRDATE;VALUE=DATE:20200612,20200619\r\n"
                                    "EXDATE;VALUE=DATE:20200619\r\n")),
       "2020-05-08 2020-06-12 2022-06-02 2022-06-03", "2020-05-11 2020-06-19 2022-06-01"},
  };

  CHECK (examples);
}

static void
test_tables (void)
{
  g_test_summary ("A table as a person or a spreadsheet saves it");

  static const Example examples[] = {
      {"with a mark of its encoding, a title, empty rows and a weekday",
       "\xef\xbb\xbf"
       "Bank holidays 2020;;\r\n;;\r\nDate;Day of the week;Bank holiday\r\n"
       "8 May;Friday;Early May bank holiday (VE day)\r\n;;\r\n25 May;Monday;Spring bank "
       "holiday\r\n",
       "2020-05-08 2020-05-25", "2020-05-04"},
      {"two years, each under its title",
       "2020\n8 May,Friday,Early May bank holiday\n2022\n2 June,Thursday,Spring bank holiday\n",
       "2020-05-08 2022-06-02 2022-05-02", "2020-05-04 2022-05-30"},
      {"day, month, year", "Name\tDate\nVE Day\t08/05/2020\n", "2020-05-08", "2020-08-05"},
      {"a year of two digits", "VE Day,08-May-20\n", "2020-05-08", ""},
      {"a long day in quotation marks", "\"Friday, 8th May 2020\",\"VE Day, 75 years\"\n",
       "2020-05-08", ""},
      {"the month before the day, in words", "\"May 8, 2020\"|VE Day\n", "2020-05-08", ""},
      {"with a time", "date,name\n2020-05-08 00:00:00,VE Day\n", "2020-05-08", ""},
      {"the number of a day in a spreadsheet", "Date,Name\n43959,VE Day\n", "2020-05-08", ""},
      {"a blank of Windows-1252",
       "Date,Name\n08/05/2020,VE\xa0"
       "Day\n",
       "2020-05-08", ""},
      {"days alone", "2020-05-08\n2020-05-11\n", "2020-05-08 2020-05-11", ""},
      {"of several nations",
       "Date,Name,Division\n2020-05-08,VE Day,England and Wales\n2020-08-03,Summer,Scotland\n",
       "2020-05-08", "2020-08-03"},
      {"a day on a weekend beside the rules' day for it",
       "2021-12-25,Christmas Day\n2021-12-26,Boxing Day\n", "2021-12-27 2021-12-28", ""},
  };

  CHECK (examples);
}

static void
test_years_above_columns (void)
{
  g_test_summary ("A table of several years has each year, and its days, in a column");

  static const Example examples[] = {
      {"the year above the column",
       "Bank holiday,2019,2020\nGood Friday,19 April,10 April\nEaster Monday,22 April,13 April\n"
       "Early May,6 May,8 May\n",
       "2019-04-22 2020-04-13 2019-05-06 2020-05-08", "2020-04-22 2020-05-04 2020-05-06"},
      {"with the weekday before the day",
       "Bank holiday;2019;2020\nEarly May;Monday 6 May;Friday 8 May\n", "2019-05-06 2020-05-08",
       "2020-05-04 2020-05-06"},
      {"with whole days", "Holiday,2019,2020,2021\nEarly May,2019-05-06,2020-05-08,2021-05-03\n",
       "2019-05-06 2020-05-08 2021-05-03", "2020-05-04"},
      {"with weekdays in columns of their own, and a year that lacks the day",
       "Bank holidays\n,2020,,2022,\nName,Date,Day,Date,Day\nEarly May,8 May,Friday,2 May,Monday\n"
       "Jubilee,-,,3 June,Friday\n",
       "2020-05-08 2022-05-02 2022-06-03", "2020-05-04 2020-06-03"},
      {"two lists side by side",
       "2020,,2022,\nDate,Holiday,Date,Holiday\n8 May,Early May,3 June,Jubilee\n",
       "2020-05-08 2022-06-03", "2020-05-04"},
      {"the year in each row", "Year,Holiday,Date\n2019,Early May,6 May\n2020,Early May,8 May\n",
       "2019-05-06 2020-05-08", "2020-05-04"},
      {"a column for each nation",
       "Holiday,England and Wales,Scotland\nEarly May,8 May 2020,8 May 2020\n"
       "Summer,31 August 2020,3 August 2020\n",
       "2020-05-08 2020-08-31", "2020-05-04 2020-08-03"},
      {"a title that says too when it was written",
       "Bank holidays 2020\nUpdated 12 December 2019\nDate,Name\n8 May,Early May\n", "2020-05-08",
       "2020-05-04 2019-05-08"},
  };

  CHECK (examples);
}

static void
test_old_and_new_day (void)
{
  g_test_summary ("A list that says from which day to which a holiday moves");

  static const Example examples[] = {
      {"from and to", "Holiday,From,To\nEarly May bank holiday,2020-05-04,2020-05-08\n",
       "2020-05-08", "2020-05-04"},
      {"date and new date, which most rows lack",
       "Date,New date,Name\n2020-04-13,,Easter Monday\n2020-05-04,2020-05-08,VE Day\n",
       "2020-04-13 2020-05-08", "2020-05-04"},
      {"in YAML", "- {from: 2020-05-04, to: 2020-05-08, name: Early May bank holiday}\n",
       "2020-05-08", "2020-05-04"},
      {"as a ruling on such a list says it",
       "[{\"date\": \"2020-05-08\", \"name\": \"VE Day\", \"moved_from\": \"2020-05-04\"}]",
       "2020-05-08", "2020-05-04"},
      {"in a pack",
       "calendar:\n  moves:\n    - {from: 2020-05-04, to: 2020-05-08, name: Early May bank "
       "holiday, "
       "published: 2019-06-07}\n",
       "2020-05-08", "2020-05-04"},
      {"what stays where it is", "Name,From,To\nVE Day,2020-05-08,2020-05-08\n",
       "2020-05-08 2020-05-04", ""},
  };

  CHECK (examples);
}

static void
test_utf16 (void)
{
  g_test_summary ("Spreadsheets save \"Unicode text\" as UTF-16 with tabs");

  gsize length = 0;
  g_autofree char *text = g_convert ("\xef\xbb\xbf"
                                     "Date\tName\r\n08/05/2020\tEarly May bank holiday\r\n",
                                     -1, "UTF-16LE", "UTF-8", NULL, &length, NULL);
  g_autoptr (SafeguardCalendar) before = calendar_of_2019 ();
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCalendar) after = take (before, text, length, &error);

  g_assert_no_error (error);
  assert_kinds (after, "2020-05-08", SAFEGUARD_DAY_KIND_BANK_HOLIDAY);
  assert_kinds (after, "2020-05-04", SAFEGUARD_DAY_KIND_WORKING);
}

/* Rows @from to @to of the government's list, as a table of days and names. */
static char *
cut (char **rows, guint from, guint to)
{
  GString *list = g_string_new ("date,name\n");

  for (guint i = from; i <= to; i++)
    {
      g_auto (GStrv) cells = g_strsplit (rows[i], ",", 3);

      g_string_append_printf (list, "%s,%s\n", cells[0], cells[1]);
    }

  return g_string_free (list, FALSE);
}

static void
test_every_piece_of_the_government_list (void)
{
  g_test_summary (
      "Wherever a list begins and ends, between its first and its last day the calendar "
      "is what it was to be, though nothing of these years was known before");

  g_autoptr (SafeguardCalendar) calendar = calendar_with (NULL);
  g_autoptr (GDateTime) known = time_of ("2011-12-31");
  g_autoptr (SafeguardCalendar) before = safeguard_calendar_as_known (calendar, known);
  g_autofree char *text = NULL;
  g_autoptr (GError) error = NULL;

  g_file_get_contents (
      g_test_get_filename (G_TEST_DIST, "bank-holidays-england-and-wales.csv", NULL), &text, NULL,
      &error);
  g_assert_no_error (error);

  g_auto (GStrv) rows = g_strsplit (g_strchomp (text), "\n", -1);
  guint n = g_strv_length (rows);
  g_assert_cmpuint (n, >, 100);

  /* Pieces of up to a year and a half. */
  for (guint from = 1; from < n; from++)
    for (guint to = from; to < MIN (n, from + 13); to++)
      {
        g_autofree char *list = cut (rows, from, to);
        g_autoptr (SafeguardCalendar) after = take (before, list, strlen (list), &error);
        g_autofree char *first = g_strndup (rows[from], 10), *last = g_strndup (rows[to], 10);

        g_assert_no_error (error);
        for (SafeguardDayNumber i = day (first); i <= day (last); i++)
          if (safeguard_calendar_kind_of (after, i) != safeguard_calendar_kind_of (calendar, i))
            {
              g_autofree char *wrong = safeguard_day_number_to_iso (i);

              g_error ("%s is wrong by the list from %s to %s", wrong, first, last);
            }
      }
}

static void
test_horizon (void)
{
  g_test_summary ("Only a list of the whole next year moves on how far holidays are published");

  static const char year[]
      = "2029-01-01,New Year\n2029-03-30,Good Friday\n2029-04-02,Easter Monday\n2029-05-07,May\n"
        "2029-05-28,Spring\n2029-08-27,Summer\n2029-12-25,Christmas\n2029-12-26,Boxing Day\n";
  g_autoptr (SafeguardCalendar) before = calendar_with (NULL);
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCalendar) whole = take (before, year, strlen (year), &error);
  g_assert_no_error (error);
  g_autoptr (SafeguardCalendar) part = take (before, year, 60, &error);
  g_assert_no_error (error);

  assert_day (safeguard_calendar_peek_horizon (whole), "2029-12-31");
  assert_day (safeguard_calendar_peek_horizon (part), "2028-12-31");
}

static void
test_refused (void)
{
  g_test_summary ("What is not ours, cannot be right or cannot be read is told, and nothing taken");

  static const struct
  {
    const char *list;
    SafeguardError code;
    const char *says;
  } rows[] = {
      {"{" SCOTLAND "}", SAFEGUARD_ERROR_WRONG_VALUE, "Scotland"},
      {"[" EVENT ("2020-11-30", "St Andrew’s Day") "]", SAFEGUARD_ERROR_WRONG_VALUE, "Scotland"},
      {"date,name\n2020-08-03,Summer bank holiday\n", SAFEGUARD_ERROR_WRONG_VALUE, "Scotland"},
      {ICS (VEVENT ("20200803", "SUMMARY:Summer (Scotland)\r\n")), SAFEGUARD_ERROR_WRONG_VALUE,
       "Scotland"},
      {"date,name\n12/25/2020,Christmas Day\n", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "12/25/2020"},
      {"date,name\n05/08/2020,Early May bank holiday\n", SAFEGUARD_ERROR_WRONG_VALUE, "month"},
      {"date,name\n05/04/2020,May\n04/10/2020,Good Friday\n", SAFEGUARD_ERROR_WRONG_VALUE, "month"},
      {"date,day,name\n05/08/2020,Friday,VE\n", SAFEGUARD_ERROR_WRONG_VALUE, "Friday"},
      {"date,name\n2020-04-17,Good Friday\n", SAFEGUARD_ERROR_WRONG_VALUE, "10 Apr 2020"},
      {"date,name\nsoon,VE Day\n", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "soon"},
      {"1800-01-01,x\n", SAFEGUARD_ERROR_OUTSIDE_CALENDAR, "1978"},
      {"no holidays here\n", SAFEGUARD_ERROR_MISSING_KEY, "no bank holidays"},
      {"PK\x03\x04 and so on", SAFEGUARD_ERROR_MALFORMED_TEXT, "CSV"},
      {"BEGIN:VCALENDAR\r\nBEGIN:VEVENT\r\nDTSTART:2020", SAFEGUARD_ERROR_MALFORMED_TEXT, "end"},
      {"BEGIN:VCALENDAR\r\nMETHOD:CANCEL\r\n" VEVENT ("20200508", "") "END:VCALENDAR\r\n",
       SAFEGUARD_ERROR_MISSING_KEY, "only cancellations"},
      {ICS (VEVENT ("20220602", "RRULE:FREQ=DAILY;COUNT=2\r\n")), SAFEGUARD_ERROR_WRONG_VALUE,
       "RRULE"},
      {ICS (""), SAFEGUARD_ERROR_MISSING_KEY, "no event"},
      {ICS (VEVENT ("20200801", "DTEND;VALUE=DATE:20200901\r\n")), SAFEGUARD_ERROR_WRONG_VALUE,
       "week"},
      {"calendar: {moves: {x: {holiday: may, year: 2020, to: 2020-05-08}}}\n",
       SAFEGUARD_ERROR_WRONG_VALUE, "'may'"},
      {"calendar: {moves: {x: {holiday: may, year: 2020, to: 2020-05-08}}}\n",
       SAFEGUARD_ERROR_WRONG_VALUE, "early-may"},
      /* A weekday that is not that of the day tells of a year or an order that is read wrongly. */
      {"Bank holidays 2020\nEarly May,Monday 6 May\n", SAFEGUARD_ERROR_WRONG_VALUE,
       "Wed 6 May 2020"},
      {"Name,2019,2020\nSpring,27 May,25 May\nEarly May,Monday 6 May,Monday 8 May\n",
       SAFEGUARD_ERROR_WRONG_VALUE, "Fri 8 May 2020"},
      {"- {date: Monday 8 May 2020, name: VE Day}\n", SAFEGUARD_ERROR_WRONG_VALUE, "Monday"},
      /* What can be read in two ways is not guessed. */
      {"Early May,8 May\n", SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "year"},
      {"Bank holidays 2020-21\nDate,Name\n3 May,Early May\n", SAFEGUARD_ERROR_IMPOSSIBLE_DATE,
       "year"},
      {"Early May,4 May 2020,8 May 2020\n", SAFEGUARD_ERROR_WRONG_VALUE, "4 May 2020"},
      {"Holiday,2019,2020\nEarly May,2019-05-06,2019-05-08\n", SAFEGUARD_ERROR_WRONG_VALUE, "2020"},
      {"Date,Name\n2020-05-04,Early May\n2020-05-08,Early May\n", SAFEGUARD_ERROR_WRONG_VALUE,
       "Mon 4 May 2020"},
      {"Name,From,To\nVE Day,2020-05-05,2020-05-08\n", SAFEGUARD_ERROR_WRONG_VALUE,
       "Tue 5 May 2020"},
      {"Name,From,To\nChristmas,2020-12-25,2020-12-28\n", SAFEGUARD_ERROR_WRONG_VALUE,
       "Mon 28 Dec 2020"},
      {"Name,From,To\nGood Friday,2020-04-10,2020-04-17\n", SAFEGUARD_ERROR_WRONG_VALUE,
       "never moved"},
      {"Name,From,To\nEarly May,2020-05-04,2021-05-07\n", SAFEGUARD_ERROR_WRONG_VALUE, "2021"},
      {"calendar: {moves: {x: {holiday: early-may, year: 2021, to: 2020-05-08}}}\n",
       SAFEGUARD_ERROR_WRONG_VALUE, "2021"},
  };
  g_autoptr (SafeguardCalendar) before = calendar_of_2019 ();

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardCalendar) after
          = take (before, rows[i].list, strlen (rows[i].list), &error);

      g_test_message ("%s: %s", rows[i].list, error != NULL ? error->message : "taken");
      g_assert_null (after);
      g_assert_error (error, SAFEGUARD_ERROR, (int)rows[i].code);
      g_assert_nonnull (strstr (error->message, rows[i].says));
    }
}

static void
test_place (void)
{
  g_test_summary ("Whoever has a long table is told which line to look at");

  static const char list[] = "Bank holiday,2019,2020\nSpring,27 May,25 May\n"
                             "Early May,Monday 6 May,Monday 8 May\n";
  g_autoptr (SafeguardCalendar) before = calendar_of_2019 ();
  g_autoptr (GError) error = NULL;

  g_assert_null (take (before, list, strlen (list), &error));
  g_assert_cmpuint (safeguard_issue_get_line (safeguard_error_peek_issue (error)), ==, 3);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/holiday-lists/moved", test_moved);
  g_test_add_func ("/holiday-lists/added", test_added);
  g_test_add_func ("/holiday-lists/lacking", test_lacking);
  g_test_add_func ("/holiday-lists/older", test_older_than_the_calendar);
  g_test_add_func ("/holiday-lists/icalendar", test_calendar_files);
  g_test_add_func ("/holiday-lists/tables", test_tables);
  g_test_add_func ("/holiday-lists/years", test_years_above_columns);
  g_test_add_func ("/holiday-lists/old-and-new", test_old_and_new_day);
  g_test_add_func ("/holiday-lists/utf-16", test_utf16);
  g_test_add_func ("/holiday-lists/every-piece", test_every_piece_of_the_government_list);
  g_test_add_func ("/holiday-lists/horizon", test_horizon);
  g_test_add_func ("/holiday-lists/refused", test_refused);
  g_test_add_func ("/holiday-lists/place", test_place);

  return g_test_run ();
}
