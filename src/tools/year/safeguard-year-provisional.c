/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Marks the rows of a table that depend on a guess, so that no table states a guess as a fact. */
#include "safeguard-year-rules-private.h"

#define NOT_CONFIRMED "not confirmed"

/* What the maker of a table has said about one of its rows. */
typedef struct
{
  SafeguardCellPlace at;
  gboolean is_stated; /* @doubt replaces what its place implies */
  const char *doubt;
} Row;

/* The row that is being added. */
static Row *
get_open_row (SafeguardListing *listing)
{
  guint row = safeguard_listing_get_n_rows (listing);

  if (listing->data == NULL)
    {
      listing->data = g_array_new (FALSE, TRUE, sizeof (Row));
      listing->free_data = (GDestroyNotify)g_array_unref;
    }

  return &g_array_index (g_array_set_size (listing->data, row + 1), Row, row);
}

void
safeguard_year_put_place (SafeguardListing *listing, const SafeguardCellPlace *at)
{
  g_autofree char *place = safeguard_cell_place_to_text (at);

  get_open_row (listing)->at = *at;
  safeguard_listing_put_text (listing, place);
}

void
safeguard_year_set_row_doubt (SafeguardListing *listing, const char *doubt)
{
  Row *row = get_open_row (listing);

  row->is_stated = TRUE;
  row->doubt = doubt;
}

typedef struct
{
  const char *doubt; /* NULL if the row is certain */
  SafeguardYearGuess guess;
} Mark;

static Mark
find_mark (const SafeguardYearRecords *records,
           const SafeguardListing *listing,
           guint position,
           SafeguardYearGuess of_all)
{
  const GArray *rows = listing->data;
  Row row = rows != NULL && position < rows->len ? g_array_index (rows, Row, position) : (Row){0};
  SafeguardYearGuess guess = safeguard_year_find_guess (records, &row.at);

  if (guess.reason == NULL || (of_all.decides && !guess.decides))
    guess = of_all;
  if (row.is_stated && row.doubt == NULL && guess.decides)
    return (Mark){NULL};
  if (row.doubt != NULL || guess.reason == NULL)
    return (Mark){row.doubt, guess};

  return (Mark){guess.is_lost_cell ? guess.reason : NOT_CONFIRMED, guess};
}

/* Rewords a cell that gives a verdict. */
static void
hedge (const char *column, SafeguardListingCell *cell)
{
  static const char *const columns[]
      = {"state", "timing", "notification", "rapid_review", "local_review", "quorate", "may", NULL};
  static const char *const words[][2] = {
      {"late", "may be late"},
      {"due", "may be due"},
      {"in time", "may have been in time"},
      {"done late", "may have been late"},
      {"settled", "may be settled"},
      {"reported", "may have been reported"},
      {"report late", "report may be late"},
      {"to report", "may be ready to report"},
      {"held", "may have been held"},
      {"below", "may be below"},
      {"met", "may be met"},
      {"yes", "possibly"},
      {"no", "possibly not"},
  };

  if (cell->text == NULL || !g_strv_contains (columns, column))
    return;
  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    if (g_str_equal (cell->text, words[i][0]))
      cell->text = words[i][1];
}

/* The two new columns come before the last one, which is the place. */
static void
add_marks (SafeguardListing *listing, const Mark *marks)
{
  static const SafeguardListingColumn added[]
      = {{"provisional", "Provisional"}, {"depends_on", "Depends on"}};
  guint n_rows = safeguard_listing_get_n_rows (listing), last = listing->columns->len - 1;
  g_autoptr (GArray) cells = listing->cells;

  listing->cells = g_array_sized_new (FALSE, FALSE, sizeof (SafeguardListingCell),
                                      cells->len + G_N_ELEMENTS (added) * n_rows);
  for (guint row = 0; row < n_rows; row++)
    {
      SafeguardListingCell *first = &g_array_index (cells, SafeguardListingCell, row * (last + 1));

      for (guint i = 0; marks[row].guess.decides && i < last; i++)
        hedge (g_array_index (listing->columns, SafeguardListingColumn, i).id, first + i);
      g_array_append_vals (listing->cells, first, last);
      safeguard_listing_put_text (listing, marks[row].doubt);
      safeguard_listing_put_text (listing, marks[row].guess.reason);
      g_array_append_vals (listing->cells, first + last, 1);
    }
  g_array_insert_vals (listing->columns, last, added, G_N_ELEMENTS (added));
}

static void
mark_table (const SafeguardYearRecords *records,
            const SafeguardYearSubject *subject,
            SafeguardListing *listing)
{
  SafeguardYearGuess of_all = safeguard_year_find_guess_in_kinds (records, subject->totals);
  guint n_rows = safeguard_listing_get_n_rows (listing);
  g_autofree Mark *marks = g_new (Mark, n_rows);
  /* A table with a lost cell has the same columns on every date. */
  gboolean has_marks = of_all.is_lost_cell
                       || safeguard_year_find_guess_in_kinds (records, subject->rows).is_lost_cell;

  for (guint row = 0; row < n_rows; row++)
    {
      marks[row] = find_mark (records, listing, row, of_all);
      has_marks |= marks[row].doubt != NULL;
    }
  if (has_marks)
    add_marks (listing, marks);
  if (safeguard_year_table_is_provisional (listing, subject, records))
    {
      g_autofree char *title = g_strconcat (listing->title, " (provisional)", (char *)NULL);

      listing->title = g_string_chunk_insert (listing->texts, title);
    }
}

gboolean
safeguard_year_subject_is_provisional (const SafeguardYearSubject *subject,
                                       const SafeguardYearRecords *records)
{
  return safeguard_year_find_guess_in_kinds (records, subject->rows).reason != NULL
         || safeguard_year_find_guess_in_kinds (records, subject->totals).reason != NULL;
}

gboolean
safeguard_year_table_is_provisional (const SafeguardListing *listing,
                                     const SafeguardYearSubject *subject,
                                     const SafeguardYearRecords *records)
{
  for (guint i = 0; i < listing->columns->len; i++)
    if (g_str_equal (g_array_index (listing->columns, SafeguardListingColumn, i).id, "provisional"))
      return TRUE;

  /* A guess can also leave a row out. */
  return safeguard_year_subject_is_provisional (subject, records);
}

static void
mark_money (const SafeguardYearAsked *asked, SafeguardListing *listing)
{
  g_autoptr (SafeguardYearFund) fund = safeguard_year_ask_fund (asked);

  if (safeguard_fund_checks_select (fund->checks, SAFEGUARD_CHECK_NO_FIGURE) == SAFEGUARD_PARTS_ALL)
    safeguard_listing_add_checked (listing, asked->records->last_fund_year != 0);
  else
    safeguard_fund_checks_mark (fund->checks, SAFEGUARD_PARTS_ALL, listing);
}

SafeguardListing *
safeguard_year_make_table (const SafeguardYearAsked *asked, const SafeguardYearSubject *subject)
{
  SafeguardListing *listing = subject->list (asked);

  if ((subject->rows != NULL || subject->totals != NULL)
      && (safeguard_year_is_provisional (asked->records)
          || safeguard_year_subject_is_provisional (subject, asked->records)))
    mark_table (asked->records, subject, listing);
  if (subject->list == safeguard_year_list_fund || subject->list == safeguard_year_list_statement)
    mark_money (asked, listing);
  g_clear_pointer (&listing->data, g_array_unref);
  listing->free_data = NULL;

  return listing;
}

gboolean
safeguard_year_is_detail (const SafeguardYearSubject *subject, const char *column)
{
  g_auto (GStrv) details = g_strsplit (subject->details != NULL ? subject->details : "", " ", -1);

  return g_str_equal (column, "place") || g_str_equal (column, "depends_on")
         || g_str_equal (column, "checked")
         || g_strv_contains ((const char *const *)details, column);
}
