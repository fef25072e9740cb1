/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-text-tables-private.h"

#include <string.h>

#include "safeguard-error-private.h"
#include "safeguard-sheet-cells-private.h"
#include "safeguard-text-document-private.h"

#define MAX_COLUMNS SAFEGUARD_FORMATTING_MAX_COLUMNS
#define MAX_NESTING 64
#define MAX_OPENING_LINES 12
#define MAX_HEADING_LENGTH 200

typedef struct
{
  SafeguardSheet *sheet;
  GString *cells;
  GString *text, *struck; /* of the open cell */
  gsize row_start;        /* in @cells */
  guint row, column;      /* the number of rows begun, and of cells added to this row */
  gboolean in_row, in_cell, continues_above;
  guint n_rows, n_columns; /* that the open cell spans */
  guint8 fill;
  guint covered_to[MAX_COLUMNS]; /* the last row that a cell from above covers */
  guint last_start[MAX_COLUMNS]; /* the row of the last cell that started in the column */
  guint last_range[MAX_COLUMNS]; /* the position of that cell's merged range, from 1, or 0 */
} Table;

typedef struct
{
  SafeguardTextTables *result;
  GPtrArray *open; /* of Table, with the innermost last */
  GString *paragraph;
  char *heading;
  gsize n_cells;
  gboolean is_too_large;
} Reading;

static void
table_free (gpointer data)
{
  Table *table = data;

  table->sheet->cells = g_string_free_to_bytes (table->cells);
  g_string_free (table->text, TRUE);
  g_string_free (table->struck, TRUE);
  g_free (table);
}

static Table *
get_table (const Reading *self)
{
  return self->open->len > 0 && !self->is_too_large ? self->open->pdata[self->open->len - 1] : NULL;
}

static void
add_cell (Reading *self, Table *table, const char *text)
{
  self->is_too_large |= ++self->n_cells > SAFEGUARD_TEXT_TABLES_MAX_CELLS;
  if (*text == '\0')
    safeguard_sheet_add_empty (table->cells);
  else
    safeguard_sheet_add_lines (table->cells, text);
  table->column++;
}

/* Word marks each cell that continues the one above, while HTML gives the number of rows. */
static void
record_merge (Table *table, guint column)
{
  SafeguardFormatting *formatting = table->sheet->formatting;
  guint *range = &table->last_range[column], before = formatting->merged->len;

  if (!table->continues_above || table->last_start[column] == 0)
    {
      safeguard_formatting_merge (formatting, table->row, column + 1, table->n_rows,
                                  table->n_columns);
      table->last_start[column] = table->row;
      *range = formatting->merged->len > before ? before + 1 : 0;
      return;
    }
  if (*range == 0)
    {
      safeguard_formatting_merge (formatting, table->last_start[column], column + 1, 2, 1);
      *range = before + 1;
    }
  g_array_index (formatting->merged, SafeguardCellRange, *range - 1).bottom = table->row;
}

static void
end_cell (Reading *self, Table *table)
{
  if (!table->in_cell)
    return;
  table->in_cell = FALSE;
  while (table->column < MAX_COLUMNS && table->covered_to[table->column] >= table->row)
    add_cell (self, table, "");
  if (table->column + table->n_columns > MAX_COLUMNS)
    {
      self->is_too_large = TRUE;
      return;
    }

  const char *text = g_strstrip (table->text->str), *struck = g_strstrip (table->struck->str);
  SafeguardCellFormat format = {table->fill, .is_struck = *text == '\0' && *struck != '\0'};

  record_merge (table, table->column);
  safeguard_formatting_add (table->sheet->formatting, table->row, table->column + 1,
                            table->n_columns, format);
  for (guint i = 0; i < table->n_columns; i++)
    {
      table->covered_to[table->column] = table->row + table->n_rows - 1;
      add_cell (self, table, i > 0 ? "" : format.is_struck ? struck : text);
    }
}

static void
end_row (Reading *self, Table *table)
{
  end_cell (self, table);
  if (table->in_row)
    safeguard_sheet_end_row (table->cells);
  table->in_row = FALSE;
}

static gboolean
is_action_line (const char *lower)
{
  if (!g_str_has_prefix (lower, "action"))
    return FALSE;

  const char *rest = lower + strlen ("action");

  rest += strspn (rest, " 0123456789./");

  return (*rest == ':' || *rest == '-' || g_str_has_prefix (rest, "–")) && strlen (rest) > 10;
}

static void
end_paragraph (gpointer data)
{
  Reading *self = data;
  Table *table = get_table (self);
  const char *text = g_strstrip (self->paragraph->str);
  g_autofree char *lower = g_ascii_strdown (text, -1);
  gboolean is_short = strlen (text) <= MAX_HEADING_LENGTH;

  self->result->mentions_action |= strstr (lower, "action") != NULL;
  self->result->n_action_lines += is_action_line (lower);
  if (*text != '\0' && is_short && self->result->opening->len < MAX_OPENING_LINES)
    g_ptr_array_add (self->result->opening, g_strdup (text));
  if (*text != '\0' && table != NULL && table->in_cell)
    g_string_append_printf (table->text, "%s\n", text);
  else if (*text != '\0')
    {
      g_free (self->heading);
      self->heading = is_short ? g_strdup (text) : NULL;
    }
  g_string_truncate (self->paragraph, 0);
}

static void
begin_table (gpointer data)
{
  Reading *self = data;
  GPtrArray *sheets = self->result->sheets;

  end_paragraph (self);
  self->is_too_large
      |= self->open->len == MAX_NESTING || sheets->len == SAFEGUARD_TEXT_TABLES_MAX_TABLES;
  if (self->is_too_large)
    return;

  Table *table = g_new0 (Table, 1);

  table->sheet = g_new0 (SafeguardSheet, 1);
  table->sheet->name = g_strdup_printf ("table %u", sheets->len + 1);
  table->sheet->heading = g_steal_pointer (&self->heading);
  table->sheet->formatting = safeguard_formatting_new ();
  table->cells = g_string_new (NULL);
  table->text = g_string_new (NULL);
  table->struck = g_string_new (NULL);
  g_ptr_array_add (sheets, table->sheet);
  g_ptr_array_add (self->open, table);
}

static void
begin_row (gpointer data)
{
  Reading *self = data;
  Table *table = get_table (self);

  if (table == NULL)
    return;
  end_paragraph (self);
  end_row (self, table);
  self->is_too_large |= ++self->n_cells > SAFEGUARD_TEXT_TABLES_MAX_CELLS;
  table->row++;
  table->column = 0;
  table->row_start = table->cells->len;
  table->in_row = TRUE;
}

static void
drop_row (gpointer data)
{
  Table *table = get_table (data);

  if (table == NULL || !table->in_row)
    return;
  table->in_cell = FALSE;
  g_string_truncate (table->cells, table->row_start);
}

static void
end_rows (gpointer data, SafeguardTablePart part)
{
  Table *table = get_table (data);

  if (table == NULL || !table->in_row)
    return;
  end_paragraph (data);
  end_row (data, table);
  memset (table->covered_to, 0, sizeof table->covered_to);
}

static void
begin_cell (gpointer data)
{
  Table *table = get_table (data);

  if (table == NULL)
    return;
  end_paragraph (data);
  if (!table->in_row)
    begin_row (data);
  end_cell (data, table);
  g_string_truncate (table->text, 0);
  g_string_truncate (table->struck, 0);
  table->in_cell = TRUE;
  table->continues_above = FALSE;
  table->fill = SAFEGUARD_COLOUR_NONE;
  table->n_rows = table->n_columns = 1;
}

static void
span (gpointer data, guint64 columns, guint64 rows)
{
  Table *table = get_table (data);

  if (table == NULL)
    return;
  table->n_columns = (guint)CLAMP (columns, 1, MAX_COLUMNS);
  table->n_rows = (guint)CLAMP (rows, 1, SAFEGUARD_TEXT_TABLES_MAX_CELLS);
}

static void
add_text (gpointer data, const char *text, gsize length)
{
  g_string_append_len (((Reading *)data)->paragraph, text, (gssize)length);
}

static void
end_table (gpointer data)
{
  Reading *self = data;
  Table *table = get_table (self);

  if (table == NULL)
    return;
  end_paragraph (self);
  end_row (self, table);
  g_ptr_array_set_size (self->open, (int)self->open->len - 1);
}

static void
describe_cell (gpointer data, gboolean continues_above, SafeguardColour fill)
{
  Table *table = get_table (data);

  if (table == NULL)
    return;
  table->continues_above = continues_above;
  table->fill = (guint8)fill;
}

static void
add_struck_text (gpointer data, const char *text, gsize length)
{
  Table *table = get_table (data);

  if (table != NULL)
    g_string_append_len (table->struck, text, (gssize)length);
}

void
safeguard_text_tables_free (SafeguardTextTables *self)
{
  g_ptr_array_unref (self->sheets);
  g_ptr_array_unref (self->opening);
  g_free (self);
}

/* One of @word and @html is NULL. */
static SafeguardTextTables *
read_tables (const char *name, GBytes *word, const char *html, GError **error)
{
  static const SafeguardTextDocumentReader reader
      = {begin_table, begin_row,     drop_row,  end_rows,      begin_cell,     span,
         add_text,    end_paragraph, end_table, describe_cell, add_struck_text};
  g_autoptr (SafeguardTextTables) result = g_new0 (SafeguardTextTables, 1);
  g_autoptr (GString) paragraph = g_string_new (NULL);
  Reading self = {result, g_ptr_array_new_with_free_func (table_free), paragraph};
  SafeguardTextDocument document
      = {&reader, &self, name, &self.is_too_large, .reads_symbols = TRUE};
  gboolean is_read = TRUE, is_word = TRUE;

  result->sheets = g_ptr_array_new_with_free_func (safeguard_sheet_free);
  result->opening = g_ptr_array_new_with_free_func (g_free);
  if (word != NULL)
    is_read = safeguard_text_document_read_word (&document, word, &is_word, error);
  else
    safeguard_text_document_read_html (&document, html);
  while (get_table (&self) != NULL)
    end_table (&self);
  g_ptr_array_unref (self.open);
  g_free (self.heading);
  if (is_read && self.is_too_large)
    safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL, NULL,
                         "the document is too large. The limits are %d tables, %d columns in a "
                         "table and %d cells",
                         SAFEGUARD_TEXT_TABLES_MAX_TABLES, MAX_COLUMNS,
                         SAFEGUARD_TEXT_TABLES_MAX_CELLS);

  return is_read && is_word && !self.is_too_large ? g_steal_pointer (&result) : NULL;
}

SafeguardTextTables *
safeguard_text_tables_read_word (const char *name, GBytes *bytes, GError **error)
{
  return read_tables (name, bytes, NULL, error);
}

SafeguardTextTables *
safeguard_text_tables_read_html (const char *name, const char *html, GError **error)
{
  return read_tables (name, NULL, html, error);
}
