/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* SafeguardTable: the public, read-only view of a table of results. */
#include "safeguard-listing-table-private.h"

#include <math.h>
#include <string.h>

#include "safeguard-json-large-private.h"

G_DEFINE_ENUM_TYPE (SafeguardColumnType,
                    safeguard_column_type,
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_COLUMN_TEXT, "text"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_COLUMN_DAY, "day"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_COLUMN_COUNT, "count"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_COLUMN_NUMBER, "number"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_COLUMN_PERCENT, "percent"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_COLUMN_PENCE, "pence"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_COLUMN_BOOLEAN, "boolean"))

/**
 * SafeguardTable:
 *
 * A table of results, with typed columns. A cell has text, a number or a date, or is empty. A
 * column of numbers can have text in place of a number, such as "*" for one that is suppressed.
 *
 * ```c
 * g_autoptr (SafeguardTable) table = safeguard_response_make_table (response, "late", &error);
 *
 * for (guint row = 0; table != NULL && row < safeguard_table_get_n_rows (table); row++)
 *   {
 *     g_autofree char *text = safeguard_table_format_cell (table, row, 0);
 *
 *     g_print ("%s\n", text);
 *   }
 * ```
 *
 * A table is immutable and may be shared between threads.
 *
 * Since: 1.3
 */
struct _SafeguardTable
{
  GObject parent_instance;

  SafeguardListing *listing;

  GMutex lock;
  GStringChunk *values; /* the numbers and dates that have been asked for as text; or NULL */
};

G_DEFINE_FINAL_TYPE (SafeguardTable, safeguard_table, G_TYPE_OBJECT)

static void
safeguard_table_finalize (GObject *object)
{
  SafeguardTable *self = SAFEGUARD_TABLE (object);

  g_clear_pointer (&self->listing, safeguard_listing_free);
  g_clear_pointer (&self->values, g_string_chunk_free);
  g_mutex_clear (&self->lock);

  G_OBJECT_CLASS (safeguard_table_parent_class)->finalize (object);
}

static void
safeguard_table_class_init (SafeguardTableClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_table_finalize;
}

static void
safeguard_table_init (SafeguardTable *self)
{
  g_mutex_init (&self->lock);
}

SafeguardTable *
safeguard_listing_into_table (SafeguardListing *listing)
{
  SafeguardTable *self = g_object_new (SAFEGUARD_TYPE_TABLE, NULL);

  self->listing = listing;

  return self;
}

const SafeguardListing *
safeguard_table_peek_listing (SafeguardTable *self)
{
  return self->listing;
}

void
safeguard_table_write (gpointer table, SafeguardJson *json)
{
  safeguard_listing_write (SAFEGUARD_TABLE (table)->listing, json);
}

static gboolean
is_table (SafeguardTable *self)
{
  return SAFEGUARD_IS_TABLE (self) && self->listing != NULL;
}

static gboolean
has_column (SafeguardTable *self, guint column)
{
  return is_table (self) && column < self->listing->columns->len;
}

static gboolean
has_cell (SafeguardTable *self, guint row, guint column)
{
  return has_column (self, column) && row < safeguard_listing_get_n_rows (self->listing);
}

static const SafeguardListingColumn *
get_column (SafeguardTable *self, guint column)
{
  return &g_array_index (self->listing->columns, SafeguardListingColumn, column);
}

/**
 * safeguard_table_get_id:
 * @self: a table
 *
 * Gets the table's id, such as "risks".
 *
 * Returns: (transfer none): the id
 *
 * Since: 1.3
 */
const char *
safeguard_table_get_id (SafeguardTable *self)
{
  g_return_val_if_fail (is_table (self), NULL);

  return self->listing->id;
}

/**
 * safeguard_table_get_title:
 * @self: a table
 *
 * Gets the table's title, for display.
 *
 * Returns: (transfer none): the title
 *
 * Since: 1.3
 */
const char *
safeguard_table_get_title (SafeguardTable *self)
{
  g_return_val_if_fail (is_table (self), NULL);

  return self->listing->title;
}

/**
 * safeguard_table_get_n_rows:
 * @self: a table
 *
 * Gets the number of rows, not counting the headings.
 *
 * Returns: the number of rows
 *
 * Since: 1.3
 */
guint
safeguard_table_get_n_rows (SafeguardTable *self)
{
  g_return_val_if_fail (is_table (self), 0);

  return safeguard_listing_get_n_rows (self->listing);
}

/**
 * safeguard_table_get_n_columns:
 * @self: a table
 *
 * Gets the number of columns.
 *
 * Returns: the number of columns
 *
 * Since: 1.3
 */
guint
safeguard_table_get_n_columns (SafeguardTable *self)
{
  g_return_val_if_fail (is_table (self), 0);

  return self->listing->columns->len;
}

/**
 * safeguard_table_find_column:
 * @self: a table
 * @id: the id of a column
 *
 * Finds a column by its id.
 *
 * Returns: the column, from 0, or -1 if the table has no such column
 *
 * Since: 1.3
 */
int
safeguard_table_find_column (SafeguardTable *self, const char *id)
{
  g_return_val_if_fail (is_table (self), -1);
  g_return_val_if_fail (id != NULL, -1);

  for (guint i = 0; i < self->listing->columns->len; i++)
    if (strcmp (get_column (self, i)->id, id) == 0)
      return (int)i;

  return -1;
}

/**
 * safeguard_table_get_column_id:
 * @self: a table
 * @column: a column, from 0
 *
 * Gets the id of a column, such as "days_late".
 *
 * Returns: (transfer none): the id
 *
 * Since: 1.3
 */
const char *
safeguard_table_get_column_id (SafeguardTable *self, guint column)
{
  g_return_val_if_fail (has_column (self, column), NULL);

  return get_column (self, column)->id;
}

/**
 * safeguard_table_get_column_heading:
 * @self: a table
 * @column: a column, from 0
 *
 * Gets the heading of a column, such as "Days late".
 *
 * Returns: (transfer none): the heading
 *
 * Since: 1.3
 */
const char *
safeguard_table_get_column_heading (SafeguardTable *self, guint column)
{
  g_return_val_if_fail (has_column (self, column), NULL);

  return get_column (self, column)->heading;
}

/**
 * safeguard_table_get_column_type:
 * @self: a table
 * @column: a column, from 0
 *
 * Gets the type of the values in a column.
 *
 * Returns: the type
 *
 * Since: 1.3
 */
SafeguardColumnType
safeguard_table_get_column_type (SafeguardTable *self, guint column)
{
  g_return_val_if_fail (has_column (self, column), SAFEGUARD_COLUMN_TEXT);

  return get_column (self, column)->type;
}

/**
 * safeguard_table_is_detail_column:
 * @self: a table
 * @column: a column, from 0
 *
 * Checks whether a narrow display, such as a terminal, can leave a column out.
 *
 * Returns: %TRUE if the column only adds detail
 *
 * Since: 1.3
 */
gboolean
safeguard_table_is_detail_column (SafeguardTable *self, guint column)
{
  g_return_val_if_fail (has_column (self, column), FALSE);

  return get_column (self, column)->is_detail;
}

/**
 * safeguard_table_get_text:
 * @self: a table
 * @row: a row, from 0
 * @column: a column, from 0
 *
 * Gets the text in a cell, exactly as it was read. To display a cell of any type, use
 * [method@Table.format_cell].
 *
 * Returns: (transfer none) (nullable): the text, or %NULL if the cell has a number or a date, or is
 *   empty
 *
 * Since: 1.3
 */
const char *
safeguard_table_get_text (SafeguardTable *self, guint row, guint column)
{
  g_return_val_if_fail (has_cell (self, row, column), NULL);

  return safeguard_listing_read_cell (self->listing, row, column).text;
}

static char *
write_number (double number, SafeguardColumnType type)
{
  char text[G_ASCII_DTOSTR_BUF_SIZE];

  if (type == SAFEGUARD_COLUMN_DAY)
    return safeguard_day_number_to_iso ((SafeguardDayNumber)number);
  if (type == SAFEGUARD_COLUMN_COUNT || type == SAFEGUARD_COLUMN_PENCE)
    return g_strdup_printf ("%" G_GINT64_FORMAT, (gint64)llround (number));

  return g_strdup (g_ascii_formatd (text, sizeof text, "%.15g", number));
}

/**
 * safeguard_table_get_value:
 * @self: a table
 * @row: a row, from 0
 * @column: the id of a column, such as "due"
 *
 * Gets any cell as text that a program can read. A date is like "2025-12-31", and a number has no
 * symbol or commas. Money is in pence, and yes and no are "1" and "0". To show a cell to people,
 * use [method@Table.format_cell].
 *
 * Returns: (transfer none) (nullable): the value, which is "" for an empty cell, or %NULL if the
 *   table has no such column
 *
 * Since: 1.9
 */
const char *
safeguard_table_get_value (SafeguardTable *self, guint row, const char *column)
{
  g_return_val_if_fail (has_cell (self, row, 0), NULL);
  g_return_val_if_fail (column != NULL, NULL);

  int found = safeguard_table_find_column (self, column);

  if (found < 0)
    return NULL;

  SafeguardListingCell cell = safeguard_listing_read_cell (self->listing, row, (guint)found);

  if (!cell.has_number)
    return cell.text != NULL ? cell.text : "";

  g_autofree char *text = write_number (cell.number, get_column (self, (guint)found)->type);
  G_GNUC_UNUSED g_autoptr (GMutexLocker) held = g_mutex_locker_new (&self->lock);

  if (self->values == NULL)
    self->values = g_string_chunk_new (256);

  return g_string_chunk_insert_const (self->values, text);
}

static gboolean
holds_number (SafeguardTable *self, guint row, guint column)
{
  return get_column (self, column)->type != SAFEGUARD_COLUMN_DAY
         && safeguard_listing_read_cell (self->listing, row, column).has_number;
}

/**
 * safeguard_table_has_number:
 * @self: a table
 * @row: a row, from 0
 * @column: a column, from 0
 *
 * Checks whether a cell has a number. A number that is unknown or suppressed is not the same as 0.
 *
 * Returns: %TRUE if the cell has a number, and %FALSE if it has text or a date, or is empty
 *
 * Since: 1.3
 */
gboolean
safeguard_table_has_number (SafeguardTable *self, guint row, guint column)
{
  g_return_val_if_fail (has_cell (self, row, column), FALSE);

  return holds_number (self, row, column);
}

/**
 * safeguard_table_get_number:
 * @self: a table
 * @row: a row, from 0
 * @column: a column, from 0
 *
 * Gets the number in a cell. Money is in pence, and a percentage is out of 100.
 *
 * Returns: the number, or NaN if [method@Table.has_number] is %FALSE
 *
 * Since: 1.3
 */
double
safeguard_table_get_number (SafeguardTable *self, guint row, guint column)
{
  g_return_val_if_fail (has_cell (self, row, column), NAN);

  return holds_number (self, row, column)
             ? safeguard_listing_read_cell (self->listing, row, column).number
             : (double)NAN;
}

/**
 * safeguard_table_dup_date:
 * @self: a table
 * @row: a row, from 0
 * @column: a column, from 0
 *
 * Gets the date in a cell.
 *
 * Returns: (transfer full) (nullable): the date, or %NULL if the cell has none
 *
 * Since: 1.3
 */
GDate *
safeguard_table_dup_date (SafeguardTable *self, guint row, guint column)
{
  g_return_val_if_fail (has_cell (self, row, column), NULL);

  SafeguardListingCell cell = safeguard_listing_read_cell (self->listing, row, column);

  return cell.has_number && get_column (self, column)->type == SAFEGUARD_COLUMN_DAY
             ? safeguard_day_number_to_date ((SafeguardDayNumber)cell.number)
             : NULL;
}

/**
 * safeguard_table_format_cell:
 * @self: a table
 * @row: a row, from 0
 * @column: a column, from 0
 *
 * Formats a cell for display, such as "31 Dec 2025", "£1,240.00" or "82.1%". Control characters in
 * text are made harmless.
 *
 * Returns: (transfer full): the text, which is empty for an empty cell
 *
 * Since: 1.3
 */
char *
safeguard_table_format_cell (SafeguardTable *self, guint row, guint column)
{
  g_return_val_if_fail (has_cell (self, row, column), NULL);

  return safeguard_listing_say_cell (self->listing, row, column);
}

/**
 * safeguard_table_to_csv:
 * @self: a table
 *
 * Writes the table as CSV, with the headings in the first line, dates as 2025-12-31 and money in
 * pounds. A spreadsheet will not run any text as a formula.
 *
 * Returns: (transfer full): the CSV, with no byte order mark
 *
 * Since: 1.3
 */
char *
safeguard_table_to_csv (SafeguardTable *self)
{
  g_return_val_if_fail (is_table (self), NULL);

  return safeguard_listing_to_csv (self->listing);
}

/**
 * safeguard_table_to_html:
 * @self: a table
 *
 * Writes the table as an HTML `table` element, with its title as the caption. All text is escaped.
 *
 * Returns: (transfer full): the element
 *
 * Since: 1.3
 */
char *
safeguard_table_to_html (SafeguardTable *self)
{
  g_return_val_if_fail (is_table (self), NULL);

  GString *html = g_string_new (NULL);

  safeguard_listing_append_html (self->listing, html);

  return g_string_free (html, FALSE);
}

/**
 * safeguard_table_to_json:
 * @self: a table
 * @error: return location for an error
 *
 * Writes the table as a JSON object with `id`, `title`, `columns` and `rows`. Each row is an object
 * with a member for each column.
 *
 * Returns: (transfer full): the JSON, or %NULL with %SAFEGUARD_ERROR_TOO_LARGE
 *
 * Since: 1.3
 */
char *
safeguard_table_to_json (SafeguardTable *self, GError **error)
{
  g_return_val_if_fail (is_table (self), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  g_autoptr (SafeguardJson) json = safeguard_json_new_limited (SAFEGUARD_JSON_MAX_BYTES);

  safeguard_json_neutralise (json);
  safeguard_listing_write (self->listing, json);

  return safeguard_json_end_limited (json, error);
}

/**
 * safeguard_table_to_workbook:
 * @self: a table
 * @error: return location for an error
 *
 * Writes the table as a workbook (.xlsx) with one sheet.
 *
 * Returns: (transfer full): the workbook, or %NULL with %SAFEGUARD_ERROR_TOO_LARGE or
 *   %SAFEGUARD_ERROR_FILE_UNWRITABLE
 *
 * Since: 1.3
 */
GBytes *
safeguard_table_to_workbook (SafeguardTable *self, GError **error)
{
  g_return_val_if_fail (is_table (self), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  g_autoptr (GPtrArray) listings = g_ptr_array_new ();

  g_ptr_array_add (listings, self->listing);

  return safeguard_listings_to_workbook (listings, error);
}
