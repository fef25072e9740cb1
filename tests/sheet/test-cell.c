/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-cell-private.h"
#include "safeguard-heading-private.h"

/* What a cell says, and where a table begins, whoever reads it. */

static void
test_days (void)
{
  static const char *const same[] = {
      "2023-09-11 00:00:00",
      "2023-09-11 23:59:59.997",
      "2023-09-11 24:00",
      "2023-09-10 23:30:00.000Z",
      "2023-09-10 22:30:00-01:00",
      "11/09/2023 00:00",
      "11-Sep-23",
      "2023-Sep-11",
      "20230911.0",
      "11SEP2023:00:00:00",
      "11/09/2023 9am",
      "Mon Sep 11 00:00:00 BST 2023",
      "2023-09-11T00:00:00+01:00[Europe/London]",
      "2023-09-11 00:00:00 Europe/London",
      "2023-09-10T23:00:00Z",
      "10/09/2023 11:00:00 PM +00:00",
      "11/09/2023 12:00:00 AM +01:00",
  };
  static const char *const none[] = {"",
                                     "31/09/2023",
                                     "2023-Sip-11",
                                     "11/09/2023 25:00",
                                     "Mon Sep 11 soon 2023",
                                     "20230911.5",
                                     "2023-09-31 10:00:00",
                                     "2023-09-11 10:00 or later"};
  SafeguardDayNumber day;

  for (guint i = 0; i < G_N_ELEMENTS (same); i++)
    {
      g_test_message ("%s", same[i]);
      g_assert_true (safeguard_cell_read_day (same[i], strlen (same[i]), FALSE, &day));

      g_autofree char *iso = safeguard_day_number_to_iso (day);

      g_assert_cmpstr (iso, ==, "2023-09-11");
    }
  for (guint i = 0; i < G_N_ELEMENTS (none); i++)
    g_assert_false (safeguard_cell_read_day (none[i], strlen (none[i]), FALSE, &day));
}

static void
test_yes_and_counts (void)
{
  gboolean yes;
  guint n;

  g_assert_true (safeguard_cell_read_yes ("a) Yes", &yes) && yes);
  g_assert_true (safeguard_cell_read_yes ("1.0", &yes) && yes);
  g_assert_true (safeguard_cell_read_yes (" FALSE ", &yes) && !yes);
  g_assert_false (safeguard_cell_read_yes ("perhaps", &yes));
  g_assert_true (safeguard_cell_read_count ("2.0", 3, 10, &n) && n == 2);
  g_assert_false (safeguard_cell_read_count ("2.5", 3, 10, &n));
  g_assert_false (safeguard_cell_read_count ("11", 2, 10, &n));
  g_assert_false (safeguard_cell_read_count ("", 0, 10, &n));

  static const char *const slips[]
      = {"45O",  "4O",    "O4", "l2", "4o5", "1 090", "4 50",  "1.2k",   "2 thousand", "1,09",
         "4..5", "4.5.6", ".4", "4)", "4£5", "3-4",   "2 + 3", "4 or 5", "4?",         ">4"};

  for (guint i = 0; i < G_N_ELEMENTS (slips); i++)
    g_assert_false (safeguard_cell_read_count (slips[i], strlen (slips[i]), 1000, &n));
}

static guint
count_names (const SafeguardExtractRow *row, gpointer data)
{
  static const char *const names[] = {"Action", "Owner", "Due", NULL};
  guint n = 0;

  for (guint i = 0; i < row->n_held; i++)
    n += g_strv_contains (names, row->held[i]) ? 1 : 0;

  return n;
}

static guint
has_names (const SafeguardExtract *extract, gpointer data)
{
  return safeguard_heading_find (extract, 0, count_names, NULL) >= 0 ? 1 : 0;
}

static void
test_headings (void)
{
  static const char text[] = "Our plan, 2025\nAction;;\nAction;Owner;Due\nWrite;Police;1/5/25\n"
                             "Later\nOwner;Due\n";
  g_autoptr (SafeguardExtract) extract
      = safeguard_extract_read ("plan", text, strlen (text), "UTF-8", ';', NULL);

  g_assert_cmpint (safeguard_delimiter_find (text, strlen (text), has_names, NULL), ==, ';');
  g_assert_cmpint (safeguard_delimiter_find ("a,b", 3, has_names, NULL), ==, '\0');
  g_assert_cmpint (safeguard_heading_find (extract, 0, count_names, NULL), ==, 2);
  g_assert_cmpint (safeguard_heading_find (extract, 3, count_names, NULL), ==, 5);
  g_assert_cmpint (safeguard_heading_find (extract, 6, count_names, NULL), ==, -1);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/sheet/days", test_days);
  g_test_add_func ("/sheet/yes-and-counts", test_yes_and_counts);
  g_test_add_func ("/sheet/headings", test_headings);

  return g_test_run ();
}
