/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-figures-private.h"
#include "safeguard-report-private.h"

/* Rows are divided by ";", cells by "|" and tables by "#", each behind its title and a colon. One
 * of last year's report begins with "^". */
static const struct
{
  const char *tables, *cells;
} cases[] = {
    {":|n;A|1|;B|2;Total|3", ""},
    {":|n;A|1;B|2;Total|4", "B4"},
    {":|n;A|<5;B|20;C|30;Total|54", ""},
    {":|n;A|*;B|20;C|30;Total|54", ""},
    {":A|*;B|20;C|30;Total|54", ""},
    {":|n;A|;B|20;C|30;Total|50", ""},
    {":|n;A|10;B|;C|30;Total|54", ""},
    {":|a|b;A||1;B|20|1;C|30|1;Total|54|3", ""},
    {":|n;A|10;of which late|4;B|30;Total|40", ""},
    {":|n;Contacts|5,908;Referrals|3,442;Total children in care|363", ""},
    {":|Boys|Girls|Total;A|1|2|3;B|4|5|10;C|1|1|2", "D3"},
    {":|Target|Q1|Q2|Total;A|9|1|2|3", ""},
    {":|2024-25|Q1|Q2|Total;A|400|100|110|210", ""},
    {":|Days;A|10;B|20;Total|14", ""},
    {":|Mean days;A|10;B|20;Total|21", ""},
    {":A|£1;B|£20;Sub-total|£21;C|£30;D|£40;Sub-total|£70;Total income|£91", ""},
    {":A|£1;B|£20;Sub-total|£25;C|£30;D|£40;Sub-total|£70;Total income|£91", "B3"},
    {":A|£1;B|£20;Sub-total|£21;C|£30;D|£40;Sub-total|£70;Total|£99", "B7"},
    {":A|£10.50;B|(£2.25);Total|£8.25", ""},
    {":|%;A|33%;B|33%;C|33%;Total|100%", ""},
    {":|%;A|30%;B|33%;C|33%;Total|100%", "B5"},
    {":|In time;A|100%;B|100%;Total|100%", ""},
    {":|Invited|Attended|%;A|8|6|75%;B|3|2|67%;C|7|2|30%", "D4"},
    {":|Invited|Attended|% absent;A|8|6|25%;B|3|2|33%", ""},
    {":|n;Referrals|3,532;Assessments|3,529;In 45 days|85%", ""},
    {":|2016/17||2017/18|;|n|%|n|%;A|1|25|3|30;B|3|75|7|60;Total|4|100|10|", "E4"},
    {":|2016/17|2017/18|Change;A|200|250|+25%;B|200|150|-50;C|80%|84%|+4%;D|0|3|100%", ""},
    {":|2017/18|2016/17|Change;A|250|200|+25%;B|150|200|+25%;C|9|8|down", "D3 D4"},
    {":|2016/17|2017/18|Change;A|*|250|+25%;B|239|332|0.39;C|239|332|0.4", "D4"},
    {":|2016/17|2017/18|Change since 2010/11;A|200|250|+90%", ""},
    {"A:|2017/18;Referrals|3,442#B:Year|Referrals;2017-2018|3,532", "B2"},
    {"A:|2017/18;Referrals|3,442#B:|2016/17;Referrals|3,532", ""},
    {"Seats:|2017/18;Police|20#Trained:|2017/18;Police|21", ""},
    {"A:|2017/18;Rate of referrals|21.6#B:|2017/18;Rate of referrals|22", ""},
    {"Table 2 Plans:|2016/17|2017/18;Neglect|60|9#^Table 1 Plans:|2016/17;Neglect|106", "B2"},
    {"Plans:|Last year|This year;Neglect|106|9#^Plans:|Last year|This year;Neglect|5|106", ""},
    {"Plans:|Last year|This year;Neglect|60|9#^Plans:|Last year|This year;Neglect|5|106", "B2"},
    {"^:|n;A|1;B|2;Total|4", ""},
};

static char *
check (const char *written)
{
  g_autoptr (GStringChunk) texts = g_string_chunk_new (1024);
  g_autoptr (GPtrArray) grids = g_ptr_array_new_with_free_func (safeguard_grid_free);
  g_autoptr (GArray) faults = g_array_new (FALSE, FALSE, sizeof (SafeguardYearRemark));
  g_auto (GStrv) tables = g_strsplit (written, "#", -1);
  GString *found = g_string_new (NULL);

  for (guint i = 0; tables[i] != NULL; i++)
    {
      char *colon = strchr (tables[i], ':');
      g_auto (GStrv) rows = g_strsplit (colon + 1, ";", -1);
      gboolean is_last_year = tables[i][0] == '^';
      SafeguardGrid *grid = safeguard_grid_new ((SafeguardCellPlace){"draft", NULL, 1, 1},
                                                tables[i] + is_last_year);

      *colon = '\0';
      grid->is_last_year = is_last_year;
      g_ptr_array_add (grids, grid);
      for (guint j = 0; rows[j] != NULL; j++)
        {
          g_auto (GStrv) cells = g_strsplit (rows[j], "|", -1);
          GPtrArray *row = safeguard_grid_add_row (grid);

          for (guint k = 0; cells[k] != NULL; k++)
            g_ptr_array_add (row, g_string_chunk_insert (texts, cells[k]));
        }
    }
  safeguard_grids_check (grids, texts, faults);
  for (guint i = 0; i < faults->len; i++)
    {
      SafeguardCellPlace at = g_array_index (faults, SafeguardYearRemark, i).at;

      g_string_append_printf (found, "%s%c%u", i > 0 ? " " : "", (int)('@' + at.column), at.row);
    }

  return g_string_free (found, FALSE);
}

static void
test_cases (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *found = check (cases[i].tables);

      if (strcmp (found, cases[i].cells) != 0)
        {
          g_test_message ("%s: \"%s\", not \"%s\"", cases[i].tables, found, cases[i].cells);
          g_test_fail ();
        }
    }
}

/* Whatever its counts, a table that is worked out rightly is silent, and a wrong total is not. */
static void
test_worked_out (void)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (1);

  for (guint round = 0; round < 2000; round++)
    {
      int n = g_rand_int_range (rand, 2, 8), was[9] = {0}, is[9] = {0}, off = (int)round % 2;
      g_autoptr (GString) table = g_string_new (":|2024-25|2025-26|Share|Change");

      for (int i = 0; i < n; i++)
        {
          was[n] += was[i] = g_rand_int_range (rand, 1, 1500);
          is[n] += is[i] = g_rand_int_range (rand, 1, 1500);
        }
      for (int i = 0; i < n; i++)
        g_string_append_printf (table, ";Part %c|%d|%d|%.1f%%|%+.0f%%", 'a' + i, was[i], is[i],
                                100.0 * is[i] / is[n], 100.0 * (is[i] - was[i]) / was[i]);
      g_string_append_printf (table, ";Total|%d|%d|100%%|", was[n] + off, is[n]);

      g_autofree char *found = check (table->str);
      g_autofree char *expected = off ? g_strdup_printf ("B%d", n + 2) : g_strdup ("");

      g_assert_cmpstr (found, ==, expected);
    }
}

static void
test_listings (void)
{
  static const SafeguardListingColumn columns[]
      = {{"who", "Partner", SAFEGUARD_COLUMN_TEXT}, {"paid", "Paid", SAFEGUARD_COLUMN_PENCE}, {0}};
  g_autoptr (SafeguardListing) listing = safeguard_listing_new ("money", "Money", columns);
  g_autoptr (GPtrArray) listings = g_ptr_array_new ();
  g_autoptr (GStringChunk) texts = g_string_chunk_new (1024);
  g_autoptr (GArray) faults = g_array_new (FALSE, FALSE, sizeof (SafeguardYearRemark));

  for (guint i = 0; i < 3; i++)
    {
      safeguard_listing_put_text (listing, (const char *[]){"Police", "Health", "Total"}[i]);
      safeguard_listing_put_count (listing, (gint64[]){100000, 250050, 350000}[i]);
    }
  g_ptr_array_add (listings, listing);
  safeguard_report_check_listings (listings, texts, faults);
  g_assert_cmpuint (faults->len, ==, 1);
  g_assert_cmpstr (g_array_index (faults, SafeguardYearRemark, 0).says, ==,
                   "Money: Total, Paid is £3,500.00, but its parts add up to £3,500.50");
}

/* A number that is carried beside its text is the figure that a reader takes from the text. */
static void
test_numbers (void)
{
  static const SafeguardColumnType types[]
      = {SAFEGUARD_COLUMN_NUMBER, SAFEGUARD_COLUMN_PERCENT, SAFEGUARD_COLUMN_PENCE};
  g_autoptr (GStringChunk) texts = g_string_chunk_new (1024);

  for (guint t = 0; t < G_N_ELEMENTS (types); t++)
    for (int i = -400; i <= 400; i++)
      {
        gboolean is_money = types[t] == SAFEGUARD_COLUMN_PENCE;
        double number = is_money ? i * 1025 : i / 200.0 + (i % 3) * 1000;
        g_autofree char *text = safeguard_listing_say_number (number, types[t]);
        g_autofree char *copy = g_strdup (text);
        SafeguardGrid *grid = safeguard_grid_new ((SafeguardCellPlace){0}, NULL);
        g_autoptr (GHashTable) numbers = safeguard_numbers_new ();
        GPtrArray *row = safeguard_grid_add_row (grid);

        grid->numbers = numbers;
        safeguard_numbers_add (numbers, text, is_money ? number / 100 : number,
                               types[t] == SAFEGUARD_COLUMN_PERCENT, is_money);
        g_ptr_array_add (row, (gpointer) "A");
        g_ptr_array_add (row, text);
        g_ptr_array_add (row, copy);

        SafeguardFigures *table = safeguard_figures_read (grid, texts, NULL);
        const SafeguardCellFigure *carried = &table->figures[0], *read = &table->figures[1];

        g_assert_true (carried->is_known && read->is_known);
        g_assert_cmpfloat_with_epsilon (carried->value, read->value, 1e-9);
        g_assert_cmpfloat_with_epsilon (carried->slack, read->slack, 1e-12);
        g_assert_cmpint (carried->direction, ==, read->direction);
        g_assert_cmpint (carried->is_whole, ==, read->is_whole);
        g_assert_cmpint (carried->is_percent, ==, read->is_percent);
        g_assert_cmpint (carried->is_money, ==, read->is_money);
        safeguard_figures_free (table);
        safeguard_grid_free (grid);
      }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/report/check/cases", test_cases);
  g_test_add_func ("/report/check/worked-out", test_worked_out);
  g_test_add_func ("/report/check/numbers", test_numbers);
  g_test_add_func ("/report/check/listings", test_listings);

  return g_test_run ();
}
