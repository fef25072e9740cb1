/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-report-private.h"

#define ROWS 3

static const char *const labels[] = {"Neglect", "Physical", "Emotional", "All"};

static GPtrArray *
publish (SafeguardReportTable *tables, guint n, const char *written, char **page)
{
  g_autoptr (GArray) listed = g_array_new (FALSE, FALSE, sizeof *tables);
  g_autoptr (GArray) sections = g_array_new (FALSE, FALSE, sizeof (SafeguardReportSection));
  SafeguardReportSection section
      = {"activity", "Activity", "The guidance", written, "the police's figures", "Police", listed};
  SafeguardYearlyReport report = {.year = 2025, .sections = sections};

  g_array_append_vals (listed, tables, n);
  g_array_append_val (sections, section);
  if (page != NULL)
    *page = safeguard_report_write_page (&report);

  return safeguard_report_list_public (&report);
}

static int
add_up (const int *inner, guint row, guint column)
{
  int sum = 0;

  for (guint i = 0; i < 2 * ROWS; i++)
    if ((row == ROWS || row == i / 2) && (column == 2 || column == i % 2))
      sum += inner[i];

  return sum;
}

/* The first table has both totals, a change and shares; the second repeats a column of it. */
static GPtrArray *
publish_numbers (const int *inner)
{
  static const SafeguardListingColumn wide[] = {{"what", "Kind", SAFEGUARD_COLUMN_TEXT},
                                                {"before", "Before", SAFEGUARD_COLUMN_COUNT},
                                                {"now", "Now", SAFEGUARD_COLUMN_COUNT},
                                                {"both", "Both", SAFEGUARD_COLUMN_COUNT},
                                                {"change", "Change", SAFEGUARD_COLUMN_NUMBER},
                                                {"share", "Share", SAFEGUARD_COLUMN_PERCENT},
                                                {0}};
  const SafeguardListingColumn narrow[] = {wide[0], wide[2], {0}};
  g_autoptr (SafeguardListing) first = safeguard_listing_new ("first", "First", wide);
  g_autoptr (SafeguardListing) second = safeguard_listing_new ("second", "Second", narrow);
  SafeguardReportTable tables[] = {{.listing = first, .counts_children = 1, .ends_in_total = 1},
                                   {.listing = second, .counts_children = 1}};

  for (guint row = 0; row <= ROWS; row++)
    {
      safeguard_listing_put_text (first, labels[row]);
      for (guint column = 0; column < 3; column++)
        safeguard_listing_put_count (first, add_up (inner, row, column));
      safeguard_listing_put_number (first, TRUE, add_up (inner, row, 1) - add_up (inner, row, 0));
      safeguard_listing_put_number (
          first, TRUE, 100.0 * add_up (inner, row, 1) / MAX (add_up (inner, ROWS, 1), 1));
      if (row < ROWS)
        {
          safeguard_listing_put_text (second, labels[row]);
          safeguard_listing_put_count (second, add_up (inner, row, 1));
        }
    }

  return publish (tables, 2, NULL, NULL);
}

static gboolean
allows (const SafeguardListing *listing, guint row, guint column, double number, gboolean is_count)
{
  const SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, column);

  return cell->has_number ? cell->number == number : !is_count || number >= 1;
}

static gboolean
fits (const GPtrArray *shown, const int *inner)
{
  for (guint row = 0; row <= ROWS; row++)
    {
      int now = add_up (inner, row, 1);

      for (guint column = 0; column < 3; column++)
        if (!allows (shown->pdata[0], row, column + 1, add_up (inner, row, column), TRUE))
          return FALSE;
      if (!allows (shown->pdata[0], row, 4, now - add_up (inner, row, 0), FALSE)
          || !allows (shown->pdata[0], row, 5, 100.0 * now / MAX (add_up (inner, ROWS, 1), 1),
                      FALSE)
          || (row < ROWS && !allows (shown->pdata[1], row, 1, now, TRUE)))
        return FALSE;
    }

  return TRUE;
}

/* Whether other numbers would give the same page, with another in that cell. */
static gboolean
could_be_other (const GPtrArray *shown, const int *inner, guint row, guint column)
{
  /* Each of the six one less, the same or one more; then those that are suppressed twice over. */
  for (guint way = 0; way <= 729; way++)
    {
      int other[2 * ROWS];

      for (guint i = 0, rest = way; i < 2 * ROWS; i++, rest /= 3)
        if (way < 729)
          other[i] = inner[i] + (int)(rest % 3) - 1;
        else
          other[i]
              = inner[i]
                * (safeguard_listing_get_cell (shown->pdata[0], i / 2, i % 2 + 1)->text ? 2 : 1);
      if (add_up (other, row, column) != add_up (inner, row, column) && fits (shown, other))
        return TRUE;
    }

  return FALSE;
}

static void
test_no_small_number_follows (void)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (2025);
  guint n_small = 0, n_totals = 0;

  for (guint round = 0; round < 2000; round++)
    {
      int inner[2 * ROWS];

      for (guint i = 0; i < 2 * ROWS; i++)
        inner[i] = g_rand_int_range (random, 0, g_rand_int_range (random, 0, 3) == 0 ? 7 : 90);

      g_autoptr (GPtrArray) shown = publish_numbers (inner);

      g_assert_true (fits (shown, inner));
      n_totals += safeguard_listing_get_cell (shown->pdata[0], ROWS, 3)->has_number;
      for (guint i = 0; i < 3 * (ROWS + 1); i++)
        if (add_up (inner, i / 3, i % 3) >= 1 && add_up (inner, i / 3, i % 3) <= 5)
          {
            g_assert_true (could_be_other (shown, inner, i / 3, i % 3));
            n_small++;
          }
    }
  g_assert_cmpuint (n_small, >, 2000);
  g_assert_cmpuint (n_totals, >, 1500);
}

static void
test_large_numbers_stand (void)
{
  g_autoptr (GPtrArray) shown = publish_numbers ((int[]){6, 8, 0, 40, 31, 29});
  g_autofree char *sheet = safeguard_listing_to_csv (shown->pdata[0]);

  g_assert_null (strchr (sheet, '*'));
}

static void
test_few_others (void)
{
  static const SafeguardListingColumn columns[]
      = {{"what", "What", SAFEGUARD_COLUMN_TEXT},
         {"received", "Received", SAFEGUARD_COLUMN_COUNT},
         {"good_or_better", "Good", SAFEGUARD_COLUMN_COUNT},
         {0}};
  static const struct
  {
    const char *label;
    int received, good;
  } rows[]
      = {{"Reviews", 9, 0}, {"Of these, in time", 8, 0}, {"Neglect", 40, 38}, {"Babies", 30, 24}};
  g_autoptr (SafeguardListing) listing = safeguard_listing_new ("parts", "Parts", columns);
  SafeguardReportTable table = {.listing = listing, .counts_children = TRUE};

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      safeguard_listing_put_text (listing, rows[i].label);
      safeguard_listing_put_count (listing, rows[i].received);
      safeguard_listing_put_count (listing, rows[i].good);
    }

  g_autoptr (GPtrArray) shown = publish (&table, 1, NULL, NULL);

  for (guint i = 0; i < 2 * G_N_ELEMENTS (rows); i++)
    g_assert_cmpint (safeguard_listing_get_cell (shown->pdata[0], i / 2, i % 2 + 1)->has_number, ==,
                     i != 2 && i != 5);
}

static void
test_suppressed_elsewhere (void)
{
  static const SafeguardListingColumn columns[]
      = {{"what", "What", SAFEGUARD_COLUMN_TEXT}, {"now", "Now", SAFEGUARD_COLUMN_COUNT}, {0}};
  g_autoptr (SafeguardListing) returns = safeguard_listing_new ("returns", "Returns", columns);
  g_autoptr (SafeguardListing) own = safeguard_listing_new ("own", "In full", columns);
  g_autoptr (SafeguardListing) card = safeguard_listing_new ("card", "Scorecard", columns);
  SafeguardReportTable tables[] = {{.listing = returns, .counts_children = 1},
                                   {.listing = own, .is_internal = 1},
                                   {.listing = card, .counts_children = 1}};

  safeguard_listing_put_text (returns, "Plans open");
  safeguard_listing_put_text (returns, SAFEGUARD_REPORT_SUPPRESSED);
  safeguard_listing_put_text (own, "Plans open");
  safeguard_listing_put_count (own, 280);
  safeguard_listing_put_text (card, "Children on a plan");
  safeguard_listing_put_count (card, 280);
  safeguard_listing_put_text (card, "Children in care");
  safeguard_listing_put_count (card, 429);

  g_autoptr (GPtrArray) shown = publish (tables, 3, NULL, NULL);

  g_assert_false (safeguard_listing_get_cell (shown->pdata[1], 0, 1)->has_number);
  g_assert_true (safeguard_listing_get_cell (shown->pdata[1], 1, 1)->has_number);
}

static void
test_page (void)
{
  static const SafeguardListingColumn columns[]
      = {{"what", "Kind", SAFEGUARD_COLUMN_TEXT}, {"came", "Came", SAFEGUARD_COLUMN_COUNT}, {0}};
  g_autoptr (SafeguardListing) open = safeguard_listing_new ("open", "Open", columns);
  g_autoptr (SafeguardListing) own = safeguard_listing_new ("own", "Incidents", columns);
  SafeguardReportTable tables[] = {{.listing = own, .is_internal = 1},
                                   {.listing = open, .counts_children = 1, .ends_in_total = 1}};
  g_autofree char *page = NULL;

  safeguard_listing_put_text (own, "SI1");
  safeguard_listing_put_count (own, 9);
  for (guint row = 0; row <= ROWS; row++)
    {
      safeguard_listing_put_text (open, labels[row]);
      if (row == 0)
        safeguard_listing_put_text (open, "<5");
      else
        safeguard_listing_put_count (open, (int[]){0, 717, 900, 1620}[row]);
    }

  g_autoptr (GPtrArray) shown = publish (tables, 2, "<b>One</b>\r\n\r\nTwo & three", &page);

  g_assert_cmpuint (shown->len, ==, 1);
  g_assert_null (strstr (page, "SI1"));
  g_assert_null (strstr (page, "717"));
  g_assert_nonnull (strstr (page, "1,620"));
  g_assert_nonnull (strstr (page, "<p>&#60;b&#62;One&#60;/b&#62;</p>\n<p>Two &#38; three</p>"));
  g_assert_nonnull (strstr (page, "<a id=\"activity\">"));
  g_assert_null (strstr (page, "police"));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/report/public/no-small-number-follows", test_no_small_number_follows);
  g_test_add_func ("/report/public/large-numbers-stand", test_large_numbers_stand);
  g_test_add_func ("/report/public/few-others", test_few_others);
  g_test_add_func ("/report/public/suppressed-elsewhere", test_suppressed_elsewhere);
  g_test_add_func ("/report/public/page", test_page);

  return g_test_run ();
}
