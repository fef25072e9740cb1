/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What people type into a cell. Days are written 20250630 here; 0 is none. */
#include "safeguard-office-words-private.h"

static SafeguardDayNumber
day (guint digits)
{
  GDate date;

  if (digits == 0)
    return 0;
  g_date_clear (&date, 1);
  g_date_set_dmy (&date, digits % 100, digits / 100 % 100, digits / 10000);

  return (SafeguardDayNumber)g_date_get_julian (&date);
}

static void
test_days (void)
{
  static const struct
  {
    const char *typed;
    guint raised, meant;
    gboolean is_unclear;
  } rows[] = {
      {"end of June", 20250424, 20250630, FALSE},
      {"End Jun", 20250717, 20260630, FALSE},
      {"Jun 25", 20250424, 20250630, TRUE},
      {"Dec 25", 20250424, 20251231, TRUE},
      {"Jun 2025", 20250424, 20250630, FALSE},
      {"Q2", 20250424, 20250930, TRUE},
      {"end of Q2", 20250424, 20250930, TRUE},
      {"Jul mtg", 20250424, 20250717, FALSE},
      {"14th Nov", 20250424, 20251114, FALSE},
      {"14th Nov", 20251201, 20261114, FALSE},
      {"Thu 24 Apr", 0, 20250424, FALSE},
      {"ASAP", 20250424, 0, FALSE},
      {"Ongoing", 20250424, 0, FALSE},
      {"TBC", 20250424, 0, FALSE},
  };
  g_autoptr (GArray) meetings = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber));
  SafeguardDayNumber held[] = {day (20250424), day (20250717), day (20260716)};

  g_array_append_vals (meetings, held, G_N_ELEMENTS (held));
  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      SafeguardDayContext context = {FALSE, 2025, day (rows[i].raised), meetings};
      SafeguardDayNumber other = 0;

      g_test_message ("%s", rows[i].typed);
      g_assert_cmpint (safeguard_office_read_day (rows[i].typed, &context, &other), ==,
                       day (rows[i].meant));
      if (rows[i].is_unclear)
        g_assert_cmpint (other, !=, 0);
    }
}

static void
test_endings (void)
{
  static const struct
  {
    const char *typed;
    SafeguardEnding ending;
    guint on;
  } rows[] = {
      {"Done", SAFEGUARD_ENDING_DONE, 0},
      {"Closed", SAFEGUARD_ENDING_DONE, 0},
      {"Done 26/8/25", SAFEGUARD_ENDING_DONE, 20250826},
      {"Complete 26/8/25", SAFEGUARD_ENDING_DONE, 20250826},
      {"Closed 26/8/25", SAFEGUARD_ENDING_DONE, 20250826},
      {"No longer needed - agreed 1/12/25", SAFEGUARD_ENDING_DROPPED, 20251201},
      {"Not needed", SAFEGUARD_ENDING_DROPPED, 0},
      {"Chased 3/3/26", SAFEGUARD_ENDING_NONE, 0},
      {"Update requested", SAFEGUARD_ENDING_NONE, 0},
      {"In hand", SAFEGUARD_ENDING_NONE, 0},
  };
  SafeguardDayContext context = {FALSE, 2025, 0, NULL};

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      SafeguardDayNumber on = 0;

      g_test_message ("%s", rows[i].typed);
      g_assert_cmpint (safeguard_office_read_ending (rows[i].typed, NULL, &context, &on), ==,
                       rows[i].ending);
      g_assert_cmpint (on, ==, day (rows[i].on));
    }
}

static void
test_marks (void)
{
  static const struct
  {
    const char *typed;
    int mark;
  } rows[] = {
      {"Y", SAFEGUARD_YEAR_PRESENCE_CAME},      {"D", SAFEGUARD_YEAR_PRESENCE_DEPUTY},
      {"A", SAFEGUARD_YEAR_PRESENCE_APOLOGIES}, {"N", SAFEGUARD_YEAR_PRESENCE_ABSENT},
      {"-", SAFEGUARD_MARK_NO_MEMBER},          {"", SAFEGUARD_MARK_NO_MEMBER},
      {"purple", SAFEGUARD_MARK_UNKNOWN},
  };

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_test_message ("%s", rows[i].typed);
      g_assert_cmpint (safeguard_office_read_mark (rows[i].typed), ==, rows[i].mark);
    }
}

/* The text says nothing here, so that the day can only have come from the workbook. */
static void
test_held (void)
{
  static const char text[] = "?", slip[] = "??";
  g_autoptr (GHashTable) held = g_hash_table_new (NULL, NULL);
  SafeguardDayContext context = {.year = 2025, .held = held};
  SafeguardDayNumber other = 1;
  SafeguardQuarter quarter;

  safeguard_office_hold_day (held, text, day (20260203));
  safeguard_office_hold_day (held, slip, day (19260203));
  g_assert_true (safeguard_office_is_day (held, text));
  g_assert_false (safeguard_office_is_day (held, slip));
  g_assert_cmpuint (safeguard_office_read_day (text, &context, &other), ==, day (20260203));
  g_assert_cmpuint (other, ==, 0);
  g_assert_cmpuint (safeguard_office_find_day (text, NULL, &context), ==, day (20260203));
  g_assert_cmpuint (safeguard_office_find_day (text, "done", &context), ==, 0);
  g_assert_true (safeguard_office_read_quarter (text, &context, &quarter));
  g_assert_cmpuint (quarter.year, ==, 2025);
  g_assert_cmpuint (quarter.number, ==, 4);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/year/typed/days", test_days);
  g_test_add_func ("/year/typed/held", test_held);
  g_test_add_func ("/year/typed/endings", test_endings);
  g_test_add_func ("/year/typed/marks", test_marks);

  return g_test_run ();
}
