/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-stacked-private.h"

#include <string.h>

#include "safeguard-case-fields-private.h"
#include "safeguard-cell-private.h"
#include "safeguard-ledger-private.h"

#define FIRST_YEAR 1990
#define LAST_YEAR 2098

int
safeguard_case_stack_find_column (const SafeguardExtractRow *headings)
{
  static const char *const names[] = {
      "year", "returnyear", "collectionyear", "yearending", "financialyear", "reportingyear", NULL};

  for (guint i = 0; i < headings->n_held; i++)
    {
      g_autofree char *name = safeguard_case_name_strip (headings->held[i]);

      if (g_strv_contains (names, name))
        return (int)i;
    }

  return -1;
}

/* Reads up to eight digits, and ignores up to three other bytes between them, such as a dash. */
static guint
read_digits (const SafeguardCell *cell, guint *number)
{
  gsize length = safeguard_cell_measure_whole (cell->text, cell->length);
  guint n = 0;

  *number = 0;
  for (gsize i = 0; i < length && n <= 8; i++)
    if (g_ascii_isdigit (cell->text[i]))
      {
        *number = *number * 10 + (guint)(cell->text[i] - '0');
        n++;
      }

  return length <= n + 5 ? n : 0;
}

/* Reads 2024, 2023/24, 2023-2024, 202324, 23/24 or a date such as 31/03/2024. Returns the year in
 * which the financial year starts, or 0. */
static guint
read_year (const SafeguardCaseStack *self, const SafeguardExtractRow *row, gboolean *is_single)
{
  SafeguardCell cell = safeguard_cell_read (safeguard_extract_field (row, (guint)self->column));
  guint number, n = read_digits (&cell, &number), year = 0;
  SafeguardDayNumber date;

  *is_single = n == 4 && (cell.length != 5 || g_ascii_isdigit (cell.text[2]));
  if (*is_single)
    year = self->is_start ? number : number - 1;
  else if (n == 4 && number / 100 + 1 == number % 100)
    year = 2000 + number / 100;
  else if (n == 6 && (number / 100 + 1) % 100 == number % 100 && number / 100 <= LAST_YEAR)
    year = number / 100;
  else if (n == 8 && number / 10000 + 1 == number % 10000)
    year = number / 10000;
  else if (safeguard_cell_read_day (cell.text, cell.length, FALSE, &date))
    year = (guint)safeguard_day_number_get_financial_year (date);

  return year >= FIRST_YEAR && year <= LAST_YEAR ? year : 0;
}

guint
safeguard_case_stack_read_year (const SafeguardCaseStack *self, const SafeguardExtractRow *row)
{
  gboolean is_single;

  return read_year (self, row, &is_single);
}

static gboolean
is_after_year (const SafeguardExtractRow *row, guint column, gboolean month_first, guint year)
{
  SafeguardCell cell = safeguard_cell_read (safeguard_extract_field (row, column));
  SafeguardDayNumber date = safeguard_extract_value (row, column).day;

  return (date != 0 || safeguard_cell_read_day (cell.text, cell.length, month_first, &date))
         && safeguard_day_number_get_financial_year (date) == (gint)year + 1;
}

gboolean
safeguard_case_stack_find_years (SafeguardCaseStack *self,
                                 SafeguardExtract *extract,
                                 int date_column,
                                 gboolean month_first,
                                 GError **error)
{
  gboolean found[2][LAST_YEAR + 2] = {{FALSE}}; /* for a range, and for a single year */
  guint n_single = 0, n_later = 0;

  self->is_start = FALSE;
  while (safeguard_extract_get_n_rows (extract) > 0)
    {
      for (guint i = 0; i < safeguard_extract_get_n_rows (extract); i++)
        {
          const SafeguardExtractRow *row = safeguard_extract_get_row (extract, i);
          gboolean is_single;
          guint year = read_year (self, row, &is_single);

          if (year == 0)
            continue;
          found[is_single ? 1 : 0][year] = TRUE;
          n_single += is_single ? 1 : 0;
          if (is_single && date_column >= 0
              && is_after_year (row, (guint)date_column, month_first, year))
            n_later++;
        }
      if (!safeguard_extract_read_on (extract, error))
        return FALSE;
    }
  /* A return has no events after its year, apart from a few typos. */
  self->is_start = n_later > 1 && n_later > n_single / 5;
  self->years = g_array_new (FALSE, FALSE, sizeof (guint));
  for (guint year = FIRST_YEAR; year <= LAST_YEAR; year++)
    if (found[0][year] || found[1][self->is_start ? year - 1 : year])
      g_array_append_val (self->years, year);

  return safeguard_extract_start_again (extract, error);
}
