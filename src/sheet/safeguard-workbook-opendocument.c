/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads an OpenDocument spreadsheet (.ods), whose sheets are all in one part. */
#include "safeguard-workbook-inside-private.h"

#include <string.h>

#include "safeguard-cell-private.h"
#include "safeguard-error-private.h"
#include "safeguard-opendocument-styles-private.h"

/* Bytes that a row counts for, though it may be empty. */
#define ROW 12
/* Equal cells are stored once. This many get their style, which covers two years of months. */
#define MAX_STYLED_REPEATS 24

typedef struct
{
  SafeguardMarkup markup;
  SafeguardWorkbook *workbook;
  GPtrArray *sheets; /* of SafeguardSheet */
  char *name;        /* of the table that is open */
  GString *cells, *row, *text;
  char *value;                                    /* the cell's underlying value, or NULL */
  void (*add) (GString *cells, const char *text); /* as is right for its type */
  guint64 rows, columns;                          /* empty ones that have not been added yet */
  guint64 row_is, cell_is;                        /* repeat counts */
  guint64 n_cells;
  guint aside; /* elements that are open within a comment on the cell */
  gboolean in_cell, is_formula, is_percentage, is_boolean, has_formula;
  guint64 row_number, column_number;
  SafeguardOpenStyles *styles;
  SafeguardSheetDisplay *display; /* of the open table, or NULL */
  gboolean is_row_hidden;

  /* The rest is used only if @is_formatted. */
  gboolean is_formatted;
  SafeguardFormatting *formatting; /* of the open table */
  gboolean has_row_format;
  guint64 n_formatted_columns;
  SafeguardCellFormat format, row_format, column_formats[SAFEGUARD_FORMATTING_MAX_COLUMNS];
} Reading;

static void
reject_size (Reading *self)
{
  GError *error = NULL;

  safeguard_error_set (
      &error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
      "a sheet has more than %d cells, including empty ones, or more than %d bytes",
      SAFEGUARD_WORKBOOK_MAX_CELLS, SAFEGUARD_WORKBOOK_MAX_BYTES);
  safeguard_markup_stop (&self->markup, error);
}

/* Stops reading and returns FALSE if the limit is exceeded. */
static gboolean
count (Reading *self, guint64 times, gsize bytes, guint64 cells)
{
  guint64 most = SAFEGUARD_WORKBOOK_MAX_BYTES;

  if (times <= most && bytes <= most && times * bytes <= most && cells <= most)
    {
      self->n_cells += times * cells;
      if (self->n_cells <= SAFEGUARD_WORKBOOK_MAX_CELLS
          && safeguard_workbook_count (self->workbook, (gsize)(times * bytes)))
        return TRUE;
    }
  reject_size (self);

  return FALSE;
}

static guint64
read_times (SafeguardAttributes attributes, const char *name)
{
  const char *text = safeguard_attributes_get (attributes, name);
  guint64 times;

  return text != NULL && g_ascii_string_to_unsigned (text, 10, 1, G_MAXUINT32, &times, NULL) ? times
                                                                                             : 1;
}

static SafeguardCellFormat
read_format (const Reading *self, SafeguardAttributes attributes, const char *name)
{
  return safeguard_open_styles_apply (self->styles, safeguard_attributes_get (attributes, name),
                                      (SafeguardCellFormat){0});
}

/* A cell without a style has that of its row, or otherwise that of its column. */
static void
read_cell_format (Reading *self, SafeguardAttributes attributes)
{
  if (safeguard_attributes_get (attributes, ":style-name") != NULL)
    self->format = read_format (self, attributes, ":style-name");
  else if (self->has_row_format)
    self->format = self->row_format;
  else if (self->column_number <= self->n_formatted_columns)
    self->format = self->column_formats[self->column_number - 1];
  else
    self->format = (SafeguardCellFormat){0};
  safeguard_formatting_merge (self->formatting, (guint)MIN (self->row_number, G_MAXINT),
                              self->column_number, read_times (attributes, ":number-rows-spanned"),
                              read_times (attributes, ":number-columns-spanned"));
}

static void
read_formatting (Reading *self, const char *name, SafeguardAttributes attributes)
{
  if (self->formatting == NULL)
    {
      self->formatting = safeguard_formatting_new ();
      self->n_formatted_columns = 0;
    }
  else if (strcmp (name, "table-column") == 0)
    {
      SafeguardCellFormat format = read_format (self, attributes, ":default-cell-style-name");

      for (guint64 n = read_times (attributes, ":number-columns-repeated");
           n > 0 && self->n_formatted_columns < SAFEGUARD_FORMATTING_MAX_COLUMNS; n--)
        self->column_formats[self->n_formatted_columns++] = format;
    }
  else if (strcmp (name, "table-row") == 0)
    {
      self->has_row_format
          = safeguard_attributes_get (attributes, ":default-cell-style-name") != NULL;
      self->row_format = read_format (self, attributes, ":default-cell-style-name");
    }
  else if (g_str_has_suffix (name, "table-cell"))
    read_cell_format (self, attributes);
  else if (self->in_cell && strcmp (name, "span") == 0)
    {
      SafeguardCellFormat run = safeguard_open_styles_apply (
          self->styles, safeguard_attributes_get (attributes, ":style-name"), self->format);

      safeguard_rich_text_begin_run (self->text, &run);
    }
}

static void
apply_cell_format (Reading *self)
{
  g_autofree char *shown = safeguard_rich_text_resolve (self->text->str, &self->format);

  g_string_assign (self->text, shown);
  safeguard_formatting_add (self->formatting, (guint)MIN (self->row_number, G_MAXINT),
                            self->column_number, self->cell_is, self->format);
}

/* A number has the text that is shown for it, such as "0110". */
static void
read_number_style (Reading *self)
{
  if (self->display == NULL || self->add != safeguard_sheet_add_number)
    return;

  SafeguardNumberStyle style = safeguard_number_style_from_shown (self->value, self->text->str);

  for (guint64 row = 0; row < MIN (self->row_is, MAX_STYLED_REPEATS); row++)
    for (guint64 column = 0; column < MIN (self->cell_is, MAX_STYLED_REPEATS); column++)
      safeguard_sheet_display_set_style (self->display, self->row_number + row,
                                         self->column_number + column, style);
}

static void
begin_cell (Reading *self, SafeguardAttributes attributes)
{
  static const struct
  {
    const char *attribute;
    void (*add) (GString *cells, const char *text);
  } values[] = {
      {":date-value", safeguard_sheet_add_iso_day},
      {":value", safeguard_sheet_add_number},
      {":boolean-value", safeguard_sheet_add_text},
      {":string-value", safeguard_sheet_add_text},
  };

  self->in_cell = TRUE;
  self->cell_is = read_times (attributes, ":number-columns-repeated");
  self->is_boolean = safeguard_attributes_get (attributes, ":boolean-value") != NULL;
  self->has_formula = safeguard_attributes_get (attributes, ":formula") != NULL;
  self->is_formula
      = self->has_formula && safeguard_attributes_get (attributes, ":value-type") == NULL;
  self->is_percentage
      = g_strcmp0 (safeguard_attributes_get (attributes, ":value-type"), "percentage") == 0;
  g_string_truncate (self->text, 0);
  g_clear_pointer (&self->value, g_free);
  for (guint i = 0; i < G_N_ELEMENTS (values) && self->value == NULL; i++)
    {
      self->value = g_strdup (safeguard_attributes_get (attributes, values[i].attribute));
      self->add = self->value != NULL ? values[i].add : safeguard_sheet_add_text;
    }
}

/* Whether the cell is the first of a month, and is shown as "Dec-26" or "12/2026". */
static gboolean
read_month (const Reading *self, SafeguardDayNumber *first)
{
  guint n_numbers = 0;
  gboolean has_name = FALSE;

  if (self->add != safeguard_sheet_add_iso_day || self->value == NULL || strlen (self->value) < 10
      || (strcmp (self->value + 7, "-01") != 0 && strcmp (self->value + 7, "-01T00:00:00") != 0))
    return FALSE;
  for (const char *c = self->text->str; *c != '\0'; c++)
    {
      n_numbers += g_ascii_isdigit (c[0]) && !g_ascii_isdigit (c[1]);
      has_name |= g_ascii_isalpha (*c);
    }

  const char year[] = {self->value[2], self->value[3], '\0'};

  return n_numbers == (has_name ? 1 : 2) && strstr (self->text->str, year) != NULL
         && safeguard_cell_read_day (self->value, 10, FALSE, first);
}

static void
end_cell (Reading *self)
{
  if (self->formatting != NULL)
    apply_cell_format (self);
  if (self->add == safeguard_sheet_add_text && safeguard_workbook_keeps_lines (self->workbook))
    self->add = safeguard_sheet_add_lines;
  read_number_style (self);
  self->column_number += self->cell_is;

  const char *text = self->value != NULL ? self->value : self->text->str;
  g_autofree char *percent
      = self->add == safeguard_sheet_add_number
            ? safeguard_percent_from_shown (text, self->text->str, self->is_percentage)
            : NULL;
  SafeguardCellValue typed = {SAFEGUARD_CELL_TYPE_TEXT};

  self->in_cell = FALSE;
  if (percent != NULL)
    {
      text = percent;
      typed.type = SAFEGUARD_CELL_TYPE_PERCENTAGE;
    }
  /* LibreOffice can save a Boolean as a number that is shown as a word. */
  else if (self->is_boolean || (strcmp (text, "1") == 0 && strcmp (self->text->str, "TRUE") == 0)
           || (strcmp (text, "0") == 0 && strcmp (self->text->str, "FALSE") == 0))
    {
      text = g_ascii_tolower (*text) == 't' || *text == '1' ? "TRUE" : "FALSE";
      typed.type = SAFEGUARD_CELL_TYPE_BOOLEAN;
    }
  else if (read_month (self, &typed.day))
    typed.type = SAFEGUARD_CELL_TYPE_MONTH;
  /* LibreOffice gives an error an empty value or 0, and shows it only in the text. */
  else if (self->has_formula && (*text == '\0' || strcmp (text, "0") == 0)
           && (*self->text->str == '#' || g_str_has_prefix (self->text->str, "Err:")))
    {
      text = *self->text->str == '#' ? self->text->str : "#ERROR!";
      typed.type = SAFEGUARD_CELL_TYPE_UNREADABLE;
    }
  else if (*text == '\0' && self->is_formula)
    {
      text = SAFEGUARD_WORKBOOK_NOT_CALCULATED;
      typed.type = SAFEGUARD_CELL_TYPE_UNREADABLE;
    }
  if (*text == '\0')
    {
      self->columns += self->cell_is;
      return;
    }
  if (!count (self, self->cell_is, 2 * strlen (text) + 3, 1)
      || !count (self, 1, (gsize)self->columns, self->columns))
    return;
  for (; self->columns > 0; self->columns--)
    safeguard_sheet_add_empty (self->row);
  for (; self->cell_is > 0; self->cell_is--)
    if (typed.type != SAFEGUARD_CELL_TYPE_TEXT)
      safeguard_sheet_add_typed (self->row, &typed, text);
    else
      self->add (self->row, text);
}

static void
end_row (Reading *self)
{
  self->columns = 0;
  self->column_number = 1;
  self->row_number += self->row_is;
  if (self->row->len == 0)
    {
      self->rows += self->row_is;
      return;
    }
  if (!count (self, self->rows, ROW, 0) || !count (self, self->row_is, self->row->len + ROW, 1))
    return;
  for (; self->rows > 0; self->rows--)
    safeguard_sheet_end_row (self->cells);
  for (; self->row_is > 0; self->row_is--)
    {
      if (self->is_row_hidden && self->display != NULL)
        safeguard_sheet_display_hide_row (self->display, self->row_number - self->row_is);
      g_string_append_len (self->cells, self->row->str, (gssize)self->row->len);
      safeguard_sheet_end_row (self->cells);
    }
  g_string_truncate (self->row, 0);
}

static void
begin_table (Reading *self, SafeguardAttributes attributes)
{
  const char *name = safeguard_attributes_get (attributes, ":name");

  self->name = g_strdup (name != NULL ? name : "");
  self->row_number = self->column_number = 1;
  self->display = safeguard_sheet_display_new ();
  self->display->is_hidden = safeguard_open_styles_hides_table (
      self->styles, safeguard_attributes_get (attributes, ":style-name"));
}

static void
begin_row (Reading *self, SafeguardAttributes attributes)
{
  const char *visibility = safeguard_attributes_get (attributes, ":visibility");

  self->row_is = read_times (attributes, ":number-rows-repeated");
  self->is_row_hidden
      = g_strcmp0 (visibility, "collapse") == 0 || g_strcmp0 (visibility, "filter") == 0;
}

static void
end_table (Reading *self)
{
  SafeguardSheet *sheet = g_new0 (SafeguardSheet, 1);

  sheet->name = g_steal_pointer (&self->name);
  sheet->cells = g_bytes_new (self->cells->str, self->cells->len);
  sheet->is_hidden = self->is_formatted && self->display->is_hidden;
  sheet->display = g_steal_pointer (&self->display);
  sheet->formatting = g_steal_pointer (&self->formatting);
  g_ptr_array_add (self->sheets, sheet);
  g_string_truncate (self->cells, 0);
  self->rows = 0;
}

static void
on_begin (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  Reading *self = (Reading *)markup;

  if (self->aside > 0 || strcmp (name, "annotation") == 0)
    self->aside++;
  else if (strcmp (name, "table") == 0 && self->name == NULL)
    begin_table (self, attributes);
  else if (strcmp (name, "table-row") == 0)
    begin_row (self, attributes);
  else if (strcmp (name, "table-cell") == 0 || strcmp (name, "covered-table-cell") == 0)
    begin_cell (self, attributes);
  /* An indent can show that a budget line is part of the line above. */
  else if (self->in_cell && self->is_formatted && strcmp (name, "s") == 0 && self->text->len == 0)
    g_string_append_printf (self->text, "%*s", (int)MIN (read_times (attributes, ":c"), 16), "");
  /* Each line, and each run of spaces, is an element. */
  else if (self->in_cell
           && (strcmp (name, "s") == 0 || strcmp (name, "tab") == 0
               || strcmp (name, "line-break") == 0
               || (strcmp (name, "p") == 0 && self->text->len > 0)))
    g_string_append_c (self->text, safeguard_workbook_keeps_lines (self->workbook)
                                           && (*name == 'p' || *name == 'l')
                                       ? '\n'
                                       : ' ');
  if (self->aside > 0)
    return;
  if (self->name == NULL)
    safeguard_open_styles_read (self->styles, name, attributes);
  else if (self->is_formatted)
    read_formatting (self, name, attributes);
}

static void
on_text (SafeguardMarkup *markup, const char *text, gsize length)
{
  const Reading *self = (const Reading *)markup;

  /* Text directly inside a cell is only the file's indentation. */
  if (self->in_cell && self->aside == 0
      && (self->text->len > 0 || strspn (text, " \t\r\n") < length))
    g_string_append_len (self->text, text, (gssize)length);
}

static void
on_end (SafeguardMarkup *markup, const char *name)
{
  Reading *self = (Reading *)markup;

  if (self->aside > 0)
    self->aside--;
  else if (strcmp (name, "table-cell") == 0 || strcmp (name, "covered-table-cell") == 0)
    end_cell (self);
  else if (strcmp (name, "table-row") == 0)
    end_row (self);
  else if (strcmp (name, "table") == 0 && self->name != NULL)
    end_table (self);
  else if (self->formatting != NULL && self->in_cell && strcmp (name, "span") == 0)
    safeguard_rich_text_begin_run (self->text, NULL);
}

static void
on_named_style (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  safeguard_open_styles_read (((Reading *)markup)->styles, name, attributes);
}

/* Cells can inherit from named styles, such as "Good", which have a part of their own. */
static gboolean
read_named_styles (SafeguardWorkbook *workbook, SafeguardOpenStyles *styles, GError **error)
{
  static const SafeguardMarkupReader reader = {on_named_style, NULL, NULL, NULL};
  Reading self = {{.reader = &reader}, .styles = styles};

  return !safeguard_workbook_is_formatted (workbook)
         || !safeguard_workbook_has_part (workbook, "styles.xml")
         || safeguard_workbook_read_part (workbook, "styles.xml", &self.markup, error);
}

gboolean
safeguard_workbook_read_opendocument (SafeguardWorkbook *workbook,
                                      GPtrArray *sheets,
                                      GError **error)
{
  static const SafeguardMarkupReader reader = {on_begin, on_text, on_end, NULL};
  g_autoptr (GString) cells = g_string_new (NULL), row = g_string_new (NULL);
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (SafeguardOpenStyles) styles = safeguard_open_styles_new ();
  Reading self = {{.reader = &reader},
                  .styles = styles,
                  .workbook = workbook,
                  .sheets = sheets,
                  .cells = cells,
                  .row = row,
                  .text = text,
                  .add = safeguard_sheet_add_text,
                  .is_formatted = safeguard_workbook_is_formatted (workbook)};
  gboolean good = read_named_styles (workbook, styles, error)
                  && safeguard_workbook_read_part (workbook, "content.xml", &self.markup, error);

  g_clear_pointer (&self.formatting, safeguard_formatting_unref);
  g_clear_pointer (&self.display, safeguard_sheet_display_unref);
  g_free (self.name);
  g_free (self.value);

  return good;
}
