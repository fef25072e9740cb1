/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-workbook-private.h"

#include <csv.h>
#include <math.h>
#include <string.h>

#include "safeguard-error-private.h"

/* The rows of a sheet as CSV, so that a list is read in one way wherever it stands. */

/* As many as a sheet of Excel can have. */
#define MAX_ROWS 1048576
/* Bytes that a row counts for, though it may be empty: it takes the time of a short one. */
#define ROW 12

typedef struct
{
  SafeguardCaseCellText cell;
  SafeguardCaseWorkbook *workbook;
  GString *csv;
  guint row, column; /* where the text of the sheet has come to, from 1; column 0 begins a row */
  guint at;          /* the column of the cell that is read */
  guint64 n_cells;
  char type; /* of that cell: 's' is the number of a shared text */
  gboolean is_formula;
} Sheet;

/* The column of "AB12"; 0 if it names none. */
static guint
read_column (const char *place)
{
  guint column = 0;

  for (guint i = 0; i < 3 && g_ascii_isalpha (place[i]); i++)
    column = column * 26 + (guint)(g_ascii_toupper (place[i]) - 'A') + 1;

  return column;
}

static void
refuse_cells (Sheet *self)
{
  GError *error = NULL;

  safeguard_error_set (&error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                       "a sheet has more than %d cells, with the empty ones between them",
                       SAFEGUARD_WORKBOOK_MAX_CELLS);
  safeguard_case_markup_stop (&self->cell.markup, error);
}

/* Before it is written out. FALSE, and the reading ends, if that is too much. */
static gboolean
count (Sheet *self, gsize bytes)
{
  GError *error = NULL;

  if (safeguard_case_workbook_count (self->workbook, bytes))
    return TRUE;
  safeguard_error_set (&error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                       "the cells of the workbook have more than %d bytes, with each text counted "
                       "wherever it stands",
                       SAFEGUARD_WORKBOOK_MAX_BYTES);
  safeguard_case_markup_stop (&self->cell.markup, error);

  return FALSE;
}

static void
begin_row (Sheet *self, const char *number)
{
  guint64 row = 0;

  if (number == NULL || !g_ascii_string_to_unsigned (number, 10, 0, MAX_ROWS, &row, NULL)
      || row <= self->row)
    row = self->row + 1;
  if (!count (self, (row - self->row) * ROW))
    return;
  for (; self->row < MIN (row, MAX_ROWS); self->row++)
    if (self->row > 0)
      g_string_append_c (self->csv, '\n');
  self->column = self->at = 0;
}

static void
begin_cell (Sheet *self, const char *place, const char *type)
{
  guint column = place != NULL ? read_column (place) : 0;

  self->at = column > self->at ? column : self->at + 1;
  self->type = type == NULL || strcmp (type, "n") == 0 ? 'n' : strcmp (type, "s") == 0 ? 's' : 't';
  self->is_formula = FALSE;
  g_string_truncate (self->cell.text, 0);
}

/* What the cell says: an id of many digits may be written as 1.2E+9. */
static char *
say (const Sheet *self)
{
  guint64 number;
  double value;

  /* A formula of texts may come to an empty one. */
  if (self->is_formula && self->type == 'n' && self->cell.text->len == 0)
    return g_strdup (SAFEGUARD_CASE_NOT_CALCULATED);
  if (self->type == 's')
    return g_ascii_string_to_unsigned (self->cell.text->str, 10, 0, G_MAXUINT32, &number, NULL)
               ? g_strdup (safeguard_case_workbook_get_text (self->workbook, number))
               : NULL;
  if (self->type == 'n' && strchr (self->cell.text->str, 'E') != NULL)
    {
      value = g_ascii_strtod (self->cell.text->str, NULL);
      if (fabs (value) < 1e15 && value == floor (value))
        return g_strdup_printf ("%.0f", value);
    }

  return g_strndup (self->cell.text->str, self->cell.text->len);
}

/* Without it the row would be another, or none. */
static void
refuse_text (Sheet *self)
{
  GError *error = NULL;

  safeguard_error_set (&error, SAFEGUARD_ERROR_MALFORMED_TEXT, NULL, NULL,
                       "a cell has a text that is not in the workbook");
  safeguard_case_markup_stop (&self->cell.markup, error);
}

void
safeguard_case_sheet_add_text (GString *csv, const char *text)
{
  gsize before = csv->len, length = strlen (text), most = 2 * length + 2;

  g_string_set_size (csv, before + most);
  g_string_set_size (csv, before + csv_write (csv->str + before, most, text, length));
  for (char *c = csv->str + before; *c != '\0'; c++)
    if (g_ascii_iscntrl (*c))
      *c = ' ';
}

static void
end_cell (Sheet *self)
{
  g_autofree char *text = say (self);
  gsize length = text != NULL ? strlen (text) : 0, n_marks = 2;

  if (text == NULL && self->cell.text->len > 0)
    refuse_text (self);
  for (gsize i = 0; i < length; i++)
    n_marks += text[i] == '"' ? 1 : 0;
  if (length == 0 || !count (self, length + n_marks + self->at - self->column))
    return;
  self->n_cells += self->at - self->column;
  if (self->n_cells > SAFEGUARD_WORKBOOK_MAX_CELLS)
    {
      refuse_cells (self);
      return;
    }
  for (self->column = MAX (self->column, 1); self->column < self->at; self->column++)
    g_string_append_c (self->csv, ',');
  safeguard_case_sheet_add_text (self->csv, text);
}

static void
on_begin (SafeguardCaseMarkup *markup, const char *name, SafeguardCaseAttributes attributes)
{
  Sheet *self = (Sheet *)markup;

  if (strcmp (name, "row") == 0)
    begin_row (self, safeguard_case_attributes_get (attributes, "r"));
  else if (strcmp (name, "c") == 0)
    begin_cell (self, safeguard_case_attributes_get (attributes, "r"),
                safeguard_case_attributes_get (attributes, "t"));
  else
    {
      self->is_formula = self->is_formula || strcmp (name, "f") == 0;
      safeguard_case_cell_text_begin (&self->cell, name);
    }
}

static void
on_end (SafeguardCaseMarkup *markup, const char *name)
{
  Sheet *self = (Sheet *)markup;

  safeguard_case_cell_text_end (&self->cell, name);
  if (strcmp (name, "c") == 0)
    end_cell (self);
}

GBytes *
safeguard_case_workbook_read_sheet (SafeguardCaseWorkbook *workbook,
                                    const SafeguardCaseSheet *sheet,
                                    GError **error)
{
  static const SafeguardCaseMarkupReader reader
      = {on_begin, safeguard_case_cell_text_add, on_end, NULL};
  g_autoptr (GString) value = g_string_new (NULL);
  g_autoptr (GString) csv = g_string_new (NULL);
  Sheet self = {{{.reader = &reader}, .text = value}, workbook, csv};

  if (sheet->csv != NULL)
    return g_bytes_ref (sheet->csv);

  return safeguard_case_workbook_read_part (workbook, sheet->part, &self.cell.markup, error)
             ? g_string_free_to_bytes (g_steal_pointer (&csv))
             : NULL;
}
