/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Leaves out the example rows of the blank workbook. They are recognised by their values, because a
 * spreadsheet program may save them with other formats, and people sort rows and add columns. */
#include "safeguard-office-private.h"

#include <math.h>
#include <string.h>

#include "safeguard-ledger-private.h"
#include "safeguard-office-template-private.h"

static gboolean
has_marker (const SafeguardOfficeRow *row)
{
  for (guint i = 0; i < row->n_cells; i++)
    if (row->cells[i][0] == SAFEGUARD_TEMPLATE_MARKER[0]
        && g_str_has_prefix (row->cells[i], SAFEGUARD_TEMPLATE_MARKER))
      return TRUE;

  return FALSE;
}

/* @year is the financial year of the row's dates. It is 0 until the first one matches. */
static gboolean
matches (const SafeguardOfficeSheet *sheet, const char *text, const char *example, guint *year)
{
  double expected, number;

  if (example == NULL)
    return FALSE;
  if (safeguard_template_read_number (example, &expected))
    return safeguard_office_is_number (text)
           && safeguard_office_find_numbers (text, &number, 1) == 1
           && fabs (number - expected) < 1e-6;
  if (*example != '@')
    return strcmp (text, example) == 0;

  SafeguardDayContext context = {.year = 2000, .held = sheet->held};
  SafeguardDayNumber date = safeguard_office_is_day (sheet->held, text)
                                ? safeguard_office_read_day (text, &context, NULL)
                                : 0;

  if (date == 0)
    return FALSE;

  guint its_year = *year != 0 ? *year : (guint)safeguard_day_number_get_financial_year (date);

  if (date != safeguard_template_read_date (example, its_year))
    return FALSE;
  *year = its_year;

  return TRUE;
}

/* Whether every value in @row is in the example, in the same order. A value may be missing, because
 * a column was deleted or an earlier version wrote the workbook. */
static gboolean
is_example (const SafeguardOfficeSheet *sheet,
            const SafeguardOfficeRow *row,
            const SafeguardTemplateSheet *blank,
            guint example)
{
  guint column = 0, year = 0;

  for (guint i = 0; i < row->n_cells; i++)
    {
      if (*row->cells[i] == '\0')
        continue;
      while (column < SAFEGUARD_TEMPLATE_MAX_COLUMNS
             && !matches (sheet, row->cells[i], blank->columns[column].examples[example], &year))
        column++;
      if (column++ == SAFEGUARD_TEMPLATE_MAX_COLUMNS)
        return FALSE;
    }

  return TRUE;
}

static gboolean
is_marked_example (const SafeguardOfficeSheet *sheet, const SafeguardOfficeRow *row)
{
  if (!has_marker (row))
    return FALSE;
  for (const SafeguardTemplateSheet *blank = safeguard_template_get_sheets (); blank->name != NULL;
       blank++)
    for (guint i = 0; i < SAFEGUARD_TEMPLATE_N_EXAMPLES; i++)
      if (is_example (sheet, row, blank, i))
        return TRUE;

  return FALSE;
}

static guint
count_columns (const SafeguardTemplateSheet *blank)
{
  guint n = 0;

  while (blank->columns[n].heading != NULL)
    n++;

  return n;
}

/* With no marker to go by, the sheet's name must match and the row must reach the last column. */
static gboolean
is_unmarked_example (const SafeguardOfficeSheet *sheet, const SafeguardOfficeRow *row)
{
  for (const SafeguardTemplateSheet *blank = safeguard_template_get_unmarked_sheets ();
       blank->name != NULL; blank++)
    for (guint i = 0;
         i < SAFEGUARD_TEMPLATE_N_EXAMPLES && g_strcmp0 (sheet->sheet, blank->name) == 0; i++)
      if (*safeguard_office_cell (row, count_columns (blank) - 1) != '\0'
          && is_example (sheet, row, blank, i))
        return TRUE;

  return FALSE;
}

/* Returns whether any rows were removed. */
static gboolean
remove_rows (SafeguardOfficeSheet *sheet,
             gboolean (*is_removed) (const SafeguardOfficeSheet *, const SafeguardOfficeRow *))
{
  guint n_kept = 0, n_removed = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, sheet->rows)
    if (is_removed (sheet, row))
      n_removed += row->n_removed_above + 1;
    else
      {
        row->n_removed_above += n_removed;
        n_removed = 0;
        g_array_index (sheet->rows, SafeguardOfficeRow, n_kept++) = *row;
      }
  if (n_kept == sheet->rows->len)
    return FALSE;
  /* The headings of an untouched sheet would suggest that there were no incidents or disputes. */
  g_array_set_size (sheet->rows, n_kept == 1 ? 0 : n_kept);

  return TRUE;
}

static gboolean
is_unused_column (const SafeguardOfficeSheet *sheet, guint column)
{
  for (guint i = 1; i < sheet->rows->len; i++)
    if (*safeguard_office_cell (&g_array_index (sheet->rows, SafeguardOfficeRow, i), column)
        != '\0')
      return FALSE;

  return TRUE;
}

/* The dates at the top of a grid are examples too, until something is entered below them. */
static void
remove_example_dates (SafeguardOfficeSheet *sheet, const SafeguardTemplateSheet *blank)
{
  SafeguardOfficeRow *headings = &g_array_index (sheet->rows, SafeguardOfficeRow, 0);
  guint year = 0;

  for (guint i = 0; i < headings->n_cells && blank->columns[i].heading != NULL; i++)
    {
      const char *example = blank->columns[i].heading;
      gboolean is_unchanged = matches (sheet, headings->cells[i], example, &year);

      if (*example != '@' && !is_unchanged)
        return;
      if (*example == '@' && is_unchanged && is_unused_column (sheet, i))
        headings->cells[i] = "";
    }
}

void
safeguard_office_leave_out_examples (SafeguardOffice *self)
{
  g_autoptr (GHashTable) files = g_hash_table_new (NULL, NULL); /* that have examples */

  for (guint i = 0; i < self->sheets->len; i++)
    {
      SafeguardOfficeSheet *sheet = self->sheets->pdata[i];

      if (remove_rows (sheet, is_marked_example))
        g_hash_table_add (files, (gpointer)sheet->file);
    }
  for (guint i = 0; i < self->sheets->len; i++)
    {
      SafeguardOfficeSheet *sheet = self->sheets->pdata[i];

      if (g_hash_table_contains (files, sheet->file))
        remove_rows (sheet, is_unmarked_example);
      for (const SafeguardTemplateSheet *blank = safeguard_template_get_sheets ();
           blank->name != NULL; blank++)
        if (blank->is_grid && sheet->rows->len > 0 && g_strcmp0 (sheet->sheet, blank->name) == 0)
          remove_example_dates (sheet, blank);
    }
}
