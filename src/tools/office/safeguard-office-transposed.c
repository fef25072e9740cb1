/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Review trackers that have their headings down the side, and one case per column. */
#include "safeguard-office-private.h"

#include <string.h>

#define MAX_HEADINGS 100
#define MIN_FIT 88
/* At least this many dates of a review must be named down the side. */
#define MIN_DATES 3

static guint
count_cells (const SafeguardOfficeRow *row)
{
  guint n = 0;

  for (guint i = 0; i < row->n_cells; i++)
    n += *row->cells[i] != '\0' ? 1 : 0;

  return n;
}

static gboolean
names_field (SafeguardOffice *self, const char *text, const SafeguardOfficeField *field)
{
  return *text != '\0' && safeguard_office_fits (self, text)[field->index] >= MIN_FIT;
}

/* Whether @column names the dates of a review, with dates beside at least two of them. */
static gboolean
has_headings (SafeguardOffice *self, const SafeguardOfficeSheet *sheet, guint column)
{
  const GPtrArray *fields = safeguard_office_find_kind ("incidents")->fields;
  g_autoptr (GHashTable) named = g_hash_table_new (NULL, NULL);
  guint n_dated = 0;
  gboolean is_of_reviews = FALSE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, sheet->rows)
    {
      const char *text = safeguard_office_cell (row, column);

      for (guint i = 0; i < fields->len && strlen (text) < 60; i++)
        {
          const SafeguardOfficeField *field = fields->pdata[i];

          if (field->type != SAFEGUARD_OFFICE_FIELD_DAY || !names_field (self, text, field)
              || !g_hash_table_add (named, (gpointer)field))
            continue;
          is_of_reviews |= safeguard_office_mentions ("rapid-review", text)
                           || safeguard_office_mentions ("local-review", text);
          n_dated += safeguard_office_is_day (sheet->held, safeguard_office_cell (row, column + 1));
          break;
        }
    }

  return is_of_reviews && g_hash_table_size (named) >= MIN_DATES && n_dated >= 2;
}

/* @side is the column of the headings, and @first the row after any titles. */
static void
transpose (SafeguardOffice *self, SafeguardOfficeSheet *sheet, guint side, guint first)
{
  guint n_headings = sheet->rows->len - first, n_columns = 0;
  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (SafeguardOfficeRow));

  for (guint i = first; i < sheet->rows->len; i++)
    n_columns = MAX (n_columns, g_array_index (sheet->rows, SafeguardOfficeRow, i).n_cells);
  for (guint column = side; column < n_columns; column++)
    {
      SafeguardOfficeRow row = {.number = column + 1,
                                .n_cells = n_headings,
                                .cells = safeguard_office_new_cells (self, n_headings)};

      for (guint i = 0; i < n_headings; i++)
        row.cells[i] = safeguard_office_cell (
            &g_array_index (sheet->rows, SafeguardOfficeRow, first + i), column);
      if (column == side && *row.cells[0] == '\0')
        row.cells[0] = "Ref";
      if (count_cells (&row) > 0)
        g_array_append_val (rows, row);
    }
  g_array_unref (sheet->rows);
  sheet->rows = g_steal_pointer (&rows);
}

void
safeguard_office_transpose_tracker (SafeguardOffice *self, SafeguardOfficeSheet *sheet)
{
  for (guint side = 0; side < 2 && sheet->rows->len <= MAX_HEADINGS; side++)
    if (has_headings (self, sheet, side))
      {
        guint first = 0;

        while (count_cells (&g_array_index (sheet->rows, SafeguardOfficeRow, first)) < 2)
          first++;
        transpose (self, sheet, side, first);
        safeguard_office_remark (self, SAFEGUARD_YEAR_REMARK_READ_AS,
                                 (SafeguardCellPlace){sheet->file, sheet->sheet},
                                 "this tracker is read as one case per column. In its locations, "
                                 "row 2 means column B, row 3 means column C, and so on");
        return;
      }
}
