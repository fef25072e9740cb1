/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-listing-table-private.h"

#include <math.h>
#include <string.h>

#include "safeguard-csv-writer-private.h"
#include "safeguard-markup-writer-private.h"
#include "safeguard-shown-private.h"
#include "safeguard-workbook-writer-private.h"

#define COLUMN(self, i) (&g_array_index ((self)->columns, SafeguardListingColumn, i))
/* The widest column in a sheet, in characters. */
#define WIDEST 60

static const char *
keep (SafeguardListing *self, const char *text)
{
  return text != NULL ? g_string_chunk_insert (self->texts, text) : NULL;
}

SafeguardListing *
safeguard_listing_new (const char *id, const char *title, const SafeguardListingColumn *columns)
{
  SafeguardListing *self = g_new0 (SafeguardListing, 1);

  self->texts = g_string_chunk_new (1024);
  self->id = keep (self, id);
  self->title = keep (self, title);
  self->columns = g_array_new (FALSE, FALSE, sizeof (SafeguardListingColumn));
  self->cells = g_array_new (FALSE, FALSE, sizeof (SafeguardListingCell));
  for (; columns->id != NULL; columns++)
    {
      SafeguardListingColumn column = {keep (self, columns->id), keep (self, columns->heading),
                                       columns->type, columns->is_detail};

      g_array_append_val (self->columns, column);
    }

  return self;
}

SafeguardListing *
safeguard_listing_new_computed (const char *id,
                                const char *title,
                                const SafeguardListingColumn *columns,
                                guint n_rows,
                                SafeguardComputeCell compute,
                                gpointer data,
                                GDestroyNotify free_data)
{
  SafeguardListing *self = safeguard_listing_new (id, title, columns);

  self->compute = compute;
  self->n_computed_rows = n_rows;
  self->data = data;
  self->free_data = free_data;

  return self;
}

void
safeguard_listing_free (SafeguardListing *self)
{
  if (self->free_data != NULL)
    self->free_data (self->data);
  g_array_unref (self->cells);
  g_array_unref (self->columns);
  g_string_chunk_free (self->texts);
  g_free (self);
}

SafeguardListing *
safeguard_listing_copy (const SafeguardListing *self)
{
  g_autofree SafeguardListingColumn *columns
      = g_new0 (SafeguardListingColumn, self->columns->len + 1);

  for (guint i = 0; i < self->columns->len; i++)
    columns[i] = *COLUMN (self, i);

  SafeguardListing *copy = safeguard_listing_new (self->id, self->title, columns);

  for (guint row = 0; row < safeguard_listing_get_n_rows (self); row++)
    for (guint i = 0; i < self->columns->len; i++)
      {
        SafeguardListingCell cell = safeguard_listing_read_cell (self, row, i);

        cell.text = keep (copy, cell.text);
        g_array_append_val (copy->cells, cell);
      }

  return copy;
}

/* --- cells */

void
safeguard_listing_put_text (SafeguardListing *self, const char *text)
{
  SafeguardListingCell cell = {.text = keep (self, text)};

  g_array_append_val (self->cells, cell);
}

void
safeguard_listing_put_number (SafeguardListing *self, gboolean is_known, double number)
{
  SafeguardListingCell cell = {.has_number = is_known && isfinite (number)};

  /* No "-0". */
  if (cell.has_number && number != 0)
    cell.number = number;
  g_array_append_val (self->cells, cell);
}

void
safeguard_listing_put_pence (SafeguardListing *self, gboolean is_known, gint64 pence)
{
  safeguard_listing_put_number (self, is_known, (double)pence);
}

void
safeguard_listing_put_day (SafeguardListing *self, SafeguardDayNumber day)
{
  safeguard_listing_put_number (self, day != 0, day);
}

void
safeguard_listing_put_count (SafeguardListing *self, gint64 count)
{
  safeguard_listing_put_number (self, count >= 0, (double)count);
}

guint
safeguard_listing_get_n_rows (const SafeguardListing *self)
{
  if (self->compute != NULL)
    return self->n_computed_rows;

  return self->columns->len > 0 ? self->cells->len / self->columns->len : 0;
}

SafeguardListingCell *
safeguard_listing_get_cell (const SafeguardListing *self, guint row, guint column)
{
  return &g_array_index (self->cells, SafeguardListingCell, row * self->columns->len + column);
}

SafeguardListingCell
safeguard_listing_read_cell (const SafeguardListing *self, guint row, guint column)
{
  return self->compute != NULL ? self->compute (self->data, row, column)
                               : *safeguard_listing_get_cell (self, row, column);
}

void
safeguard_listing_add_column (SafeguardListing *self,
                              SafeguardListingColumn column,
                              const char *text)
{
  guint n_rows = safeguard_listing_get_n_rows (self), width = self->columns->len;
  const SafeguardListingCell cell = {keep (self, text)};
  g_autoptr (GArray) cells = self->cells;

  self->cells = g_array_sized_new (FALSE, FALSE, sizeof cell, cells->len + n_rows);
  for (guint row = 0; row < n_rows; row++)
    {
      g_array_append_vals (self->cells, &g_array_index (cells, SafeguardListingCell, row * width),
                           width);
      g_array_append_vals (self->cells, &cell, 1);
    }
  column.id = keep (self, column.id);
  column.heading = keep (self, column.heading);
  g_array_append_val (self->columns, column);
}

void
safeguard_listing_leave_out (SafeguardListing *self, const char *id)
{
  guint column = 0, kept = 0;

  while (column < self->columns->len && strcmp (COLUMN (self, column)->id, id) != 0)
    column++;
  if (column == self->columns->len)
    return;
  for (guint i = 0; i < self->cells->len; i++)
    if (i % self->columns->len != column)
      g_array_index (self->cells, SafeguardListingCell, kept++)
          = g_array_index (self->cells, SafeguardListingCell, i);
  g_array_set_size (self->cells, kept);
  g_array_remove_index (self->columns, column);
}

/* --- for people */

static const char *
say_boolean (double number)
{
  return number != 0 ? "yes" : "no";
}

/* Uses a decimal point in every locale. Pounds have two decimal places, and other numbers up to
 * two. */
static GString *
write_number (double number, SafeguardColumnType type)
{
  char buffer[DBL_MAX_10_EXP + 8];
  gboolean is_money = type == SAFEGUARD_COLUMN_PENCE;
  GString *text = g_string_new (
      g_ascii_formatd (buffer, sizeof buffer, "%.2f", is_money ? number / 100 : number));

  while (!is_money && text->str[text->len - 1] == '0')
    g_string_truncate (text, text->len - 1);
  if (text->str[text->len - 1] == '.')
    g_string_truncate (text, text->len - 1);

  return text;
}

char *
safeguard_listing_say_number (double number, SafeguardColumnType type)
{
  if (type == SAFEGUARD_COLUMN_BOOLEAN)
    return g_strdup (say_boolean (number));
  if (type == SAFEGUARD_COLUMN_DAY)
    {
      g_autofree char *day = safeguard_day_number_to_text ((SafeguardDayNumber)number);

      return g_strdup (day + strlen ("Mon "));
    }

  GString *text = write_number (fabs (number), type);

  for (gssize at = (gssize)strcspn (text->str, ".") - 3; at > 0; at -= 3)
    g_string_insert_c (text, at, ',');
  if (type == SAFEGUARD_COLUMN_PERCENT)
    g_string_append_c (text, '%');
  if (type == SAFEGUARD_COLUMN_PENCE)
    g_string_prepend (text, "£");
  if (number < 0)
    g_string_prepend_c (text, '-');

  return g_string_free (text, FALSE);
}

char *
safeguard_listing_say_cell (const SafeguardListing *self, guint row, guint column)
{
  SafeguardListingCell cell = safeguard_listing_read_cell (self, row, column);

  if (cell.text != NULL)
    return safeguard_shown_text (cell.text);

  return cell.has_number ? safeguard_listing_say_number (cell.number, COLUMN (self, column)->type)
                         : g_strdup ("");
}

static const char *
get_class (const SafeguardListingColumn *column)
{
  if (column->type == SAFEGUARD_COLUMN_TEXT || column->type == SAFEGUARD_COLUMN_BOOLEAN)
    return "";

  return column->type == SAFEGUARD_COLUMN_DAY ? " class=\"day\"" : " class=\"number\"";
}

#define LARGE_PAGE_STEP ((gsize)32 << 20)

/* A GString doubles when it is full, which the largest pages have no memory for. */
static void
grow_large_page (GString *html)
{
  if (html->len < LARGE_PAGE_STEP || html->allocated_len - html->len >= LARGE_PAGE_STEP)
    return;
  html->allocated_len += LARGE_PAGE_STEP;
  html->str = g_realloc (html->str, html->allocated_len);
}

void
safeguard_listing_append_html (const SafeguardListing *self, GString *html)
{
  g_string_append (html, "<table>\n");
  safeguard_markup_add_element (html, "caption", self->title);
  g_string_append (html, "<thead><tr>");
  for (guint i = 0; i < self->columns->len; i++)
    {
      g_string_append_printf (html, "<th scope=\"col\"%s>", get_class (COLUMN (self, i)));
      safeguard_markup_add_text (html, COLUMN (self, i)->heading);
      g_string_append (html, "</th>");
    }
  g_string_append (html, "</tr></thead>\n<tbody>\n");
  for (guint row = 0; row < safeguard_listing_get_n_rows (self); row++)
    {
      grow_large_page (html);
      g_string_append (html, "<tr>");
      for (guint i = 0; i < self->columns->len; i++)
        {
          g_autofree char *said = safeguard_listing_say_cell (self, row, i);
          gboolean heads = i == 0 && said[0] != '\0';

          g_string_append_printf (html, "<%s%s>", heads ? "th scope=\"row\"" : "td",
                                  get_class (COLUMN (self, i)));
          safeguard_markup_add_text (html, said);
          g_string_append (html, heads ? "</th>" : "</td>");
        }
      g_string_append (html, "</tr>\n");
    }
  g_string_append (html, "</tbody>\n</table>\n");
}

/* --- for programs */

static void
write_cell (SafeguardListingCell cell, const SafeguardListingColumn *column, SafeguardJson *builder)
{
  if (!cell.has_number)
    safeguard_json_add_text (builder, column->id, cell.text);
  else if (column->type == SAFEGUARD_COLUMN_BOOLEAN)
    safeguard_json_add_boolean (builder, column->id, cell.number != 0);
  else if (column->type == SAFEGUARD_COLUMN_DAY)
    safeguard_json_add_day (builder, column->id, (SafeguardDayNumber)cell.number);
  else if (column->type == SAFEGUARD_COLUMN_COUNT || column->type == SAFEGUARD_COLUMN_PENCE)
    safeguard_json_add_integer (builder, column->id, llround (cell.number));
  else
    {
      char written[G_ASCII_DTOSTR_BUF_SIZE];

      /* With the digits that were typed: 0.1, and not 0.10000000000000001. */
      safeguard_json_set_name (builder, column->id);
      safeguard_json_put_plain (builder,
                                g_ascii_formatd (written, sizeof written, "%.15g", cell.number));
    }
}

void
safeguard_listing_write_columns (const SafeguardListingColumn *columns,
                                 guint n_columns,
                                 SafeguardJson *builder)
{
  static const char *const types[]
      = {"text", "day", "count", "number", "percent", "pence", "boolean"};

  safeguard_json_begin_list (builder, "columns");
  for (guint i = 0; i < n_columns; i++)
    {
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "id", columns[i].id);
      safeguard_json_add_text (builder, "heading", columns[i].heading);
      safeguard_json_add_text (builder, "type", types[columns[i].type]);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

void
safeguard_listing_write_rows (const SafeguardListing *self,
                              const char *name,
                              SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, name);
  for (guint row = 0; row < safeguard_listing_get_n_rows (self); row++)
    {
      safeguard_json_begin_object (builder);
      for (guint i = 0; i < self->columns->len; i++)
        write_cell (safeguard_listing_read_cell (self, row, i), COLUMN (self, i), builder);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

void
safeguard_listing_write (const SafeguardListing *self, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", self->id);
  safeguard_json_add_text (builder, "title", self->title);
  safeguard_listing_write_columns (COLUMN (self, 0), self->columns->len, builder);
  safeguard_listing_write_rows (self, "rows", builder);
  safeguard_json_end_object (builder);
}

/* --- for spreadsheets */

/* Numbers are not quoted, so a negative one needs no apostrophe. */
static void
add_csv_number (GString *sheet, double number, SafeguardColumnType type)
{
  g_autofree char *written = type == SAFEGUARD_COLUMN_DAY
                                 ? safeguard_day_number_to_iso ((SafeguardDayNumber)number)
                                 : g_string_free (write_number (number, type), FALSE);

  if (sheet->str[sheet->len - 1] != '\n')
    g_string_append_c (sheet, ',');
  g_string_append (sheet, written);
}

static void
add_csv_text (GString *sheet, const char *text)
{
  g_autofree char *shown = safeguard_shown_text (text != NULL ? text : "");

  safeguard_csv_add_cell (sheet, g_strchug (shown));
}

char *
safeguard_listing_to_csv (const SafeguardListing *self)
{
  GString *sheet = g_string_new (NULL);

  for (guint i = 0; i < self->columns->len; i++)
    add_csv_text (sheet, COLUMN (self, i)->heading);
  g_string_append_c (sheet, '\n');
  for (guint row = 0; row < safeguard_listing_get_n_rows (self); row++)
    {
      for (guint i = 0; i < self->columns->len; i++)
        {
          SafeguardListingCell cell = safeguard_listing_read_cell (self, row, i);

          if (cell.has_number && COLUMN (self, i)->type == SAFEGUARD_COLUMN_BOOLEAN)
            add_csv_text (sheet, say_boolean (cell.number));
          else if (cell.has_number)
            add_csv_number (sheet, cell.number, COLUMN (self, i)->type);
          else
            add_csv_text (sheet, cell.text);
        }
      g_string_append_c (sheet, '\n');
    }

  return g_string_free (sheet, FALSE);
}

static void
put_in_sheet (SafeguardWorkbookWriter *writer, SafeguardListingCell cell, SafeguardColumnType type)
{
  if (!cell.has_number)
    safeguard_workbook_put_text (writer, cell.text);
  else if (type == SAFEGUARD_COLUMN_BOOLEAN)
    safeguard_workbook_put_word (writer, say_boolean (cell.number));
  else if (type == SAFEGUARD_COLUMN_DAY)
    safeguard_workbook_put_day (writer, (SafeguardDayNumber)cell.number);
  else if (type == SAFEGUARD_COLUMN_PERCENT)
    safeguard_workbook_put_number (writer, cell.number / 100, SAFEGUARD_SHOWN_SHARE);
  else
    safeguard_workbook_put_number (writer, cell.number,
                                   type == SAFEGUARD_COLUMN_PENCE ? SAFEGUARD_SHOWN_PENCE
                                                                  : SAFEGUARD_SHOWN_PLAIN);
}

/* A heading wraps onto about two lines, and leaves room for its filter button. */
static gsize
measure_heading (const char *heading)
{
  gsize width = strlen (heading) / 2;

  for (const char *word = heading; *word != '\0'; word += strspn (word, " "))
    {
      gsize length = strcspn (word, " ");

      width = MAX (width, length);
      word += length;
    }

  return width + 2;
}

static gsize
measure_cell (SafeguardListingCell cell, SafeguardColumnType type)
{
  if (!cell.has_number)
    return cell.text != NULL ? strlen (cell.text) : 0;
  if (type == SAFEGUARD_COLUMN_DAY)
    return strlen ("31/12/2025");
  if (type == SAFEGUARD_COLUMN_PENCE)
    return strlen ("£9,999,999.00");

  return fabs (cell.number) < 1e5 ? 6 : 11;
}

static double
find_width (const SafeguardListing *self, guint column)
{
  gsize width = measure_heading (COLUMN (self, column)->heading);

  for (guint row = 0; row < safeguard_listing_get_n_rows (self) && width < WIDEST; row++)
    {
      gsize length = measure_cell (safeguard_listing_read_cell (self, row, column),
                                   COLUMN (self, column)->type);

      width = MAX (width, length);
    }

  return (double)MIN (width + 2, WIDEST);
}

/* A sheet is named by the id, because a title may be too long or contain users' text. */
void
safeguard_listing_write_sheet (const SafeguardListing *self, SafeguardWorkbookWriter *writer)
{
  g_autofree SafeguardWorkbookHeading *headings
      = g_new0 (SafeguardWorkbookHeading, self->columns->len + 1);
  g_autofree char *name = g_strdelimit (g_strndup (self->id, 31), "_-", ' ');

  name[0] = g_ascii_toupper (name[0]);
  for (guint i = 0; i < self->columns->len; i++)
    headings[i] = (SafeguardWorkbookHeading){COLUMN (self, i)->heading, find_width (self, i)};
  safeguard_workbook_begin_sheet (writer, name, headings);
  for (guint row = 0; row < safeguard_listing_get_n_rows (self); row++)
    {
      for (guint i = 0; i < self->columns->len; i++)
        put_in_sheet (writer, safeguard_listing_read_cell (self, row, i), COLUMN (self, i)->type);
      safeguard_workbook_end_row (writer);
    }
  safeguard_workbook_add_filter (writer);
}

GBytes *
safeguard_listings_to_workbook (const GPtrArray *listings, GError **error)
{
  SafeguardWorkbookWriter *writer = safeguard_workbook_writer_new (error);

  if (writer == NULL)
    return NULL;
  for (guint i = 0; i < listings->len; i++)
    safeguard_listing_write_sheet (g_ptr_array_index (listings, i), writer);

  return safeguard_workbook_writer_finish (writer, error);
}

GBytes *
safeguard_listings_make_workbook (SafeguardNextListing next, gpointer data, GError **error)
{
  SafeguardWorkbookWriter *writer = safeguard_workbook_writer_new (error);

  if (writer == NULL)
    return NULL;
  for (SafeguardListing *listing; (listing = next (data)) != NULL; safeguard_listing_free (listing))
    safeguard_listing_write_sheet (listing, writer);

  return safeguard_workbook_writer_finish (writer, error);
}
