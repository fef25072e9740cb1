/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-workbook-inside-private.h"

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
  SafeguardCellText cell;
  SafeguardWorkbook *workbook;
  GString *csv;
  guint row, column; /* where the text of the sheet has come to, from 1; column 0 begins a row */
  guint at;          /* the column of the cell that is read */
  guint64 n_cells;
  char type; /* of that cell: 's' is the number of a shared text */
  gboolean is_formula, shows_day;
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
  safeguard_markup_stop (&self->cell.markup, error);
}

/* Before it is written out. FALSE, and the reading ends, if that is too much. */
static gboolean
count (Sheet *self, gsize bytes)
{
  GError *error = NULL;

  if (safeguard_workbook_count (self->workbook, bytes))
    return TRUE;
  safeguard_error_set (&error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                       "the cells of the workbook have more than %d bytes, with each text counted "
                       "wherever it stands",
                       SAFEGUARD_WORKBOOK_MAX_BYTES);
  safeguard_markup_stop (&self->cell.markup, error);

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
begin_cell (Sheet *self, SafeguardAttributes attributes)
{
  const char *place = safeguard_attributes_get (attributes, "r");
  const char *type = safeguard_attributes_get (attributes, "t");
  const char *style = safeguard_attributes_get (attributes, "s");
  guint column = place != NULL ? read_column (place) : 0;

  self->at = column > self->at ? column : self->at + 1;
  self->type = type == NULL || strcmp (type, "n") == 0 ? 'n' : strcmp (type, "s") == 0 ? 's' : 't';
  self->is_formula = FALSE;
  self->shows_day
      = style != NULL
        && safeguard_workbook_shows_day (self->workbook, g_ascii_strtoull (style, NULL, 10));
  g_string_truncate (self->cell.text, 0);
}

/* From 1927 to 2099. Any other number in a column that is shown as days is a number: a count of 4
 * is not 4 January 1900. */
#define FIRST_DAY 10000
#define LAST_DAY 73050
#define SECONDS 86400

/* NULL if it is none. (transfer full) */
static char *
say_day (const Sheet *self)
{
  char *end;
  double value = g_ascii_strtod (self->cell.text->str, &end);

  if (*end != '\0' || !(value >= FIRST_DAY && value <= LAST_DAY))
    return NULL;

  /* A midnight that was calculated may lie a moment before itself. */
  guint64 seconds = (guint64)(value * SECONDS + 0.9);
  guint time = (guint)(seconds % SECONDS);
  g_autofree char *day = safeguard_day_number_to_iso (safeguard_workbook_get_day_0 (self->workbook)
                                                      + (SafeguardDayNumber)(seconds / SECONDS));

  return time == 0
             ? g_steal_pointer (&day)
             : g_strdup_printf ("%sT%02u:%02u:%02u", day, time / 3600, time / 60 % 60, time % 60);
}

/* XML cannot hold every character of a text: the end of a line in a heading is "_x000D_". */
static void
unescape (char *text)
{
  char *to = strstr (text, "_x00");

  for (const char *c = to; c != NULL && *c != '\0';)
    if (g_str_has_prefix (c, "_x00") && g_ascii_isdigit (c[4]) && c[4] < '8'
        && g_ascii_isxdigit (c[5]) && c[6] == '_')
      {
        int character = g_ascii_xdigit_value (c[4]) * 16 + g_ascii_xdigit_value (c[5]);

        if (character != 0)
          *to++ = (char)character;
        c += strlen ("_x000D_");
      }
    else
      *to++ = *c++;
  if (to != NULL)
    *to = '\0';
}

/* What the cell says: an id of many digits may be written as 1.2E+9. */
static char *
say (const Sheet *self)
{
  char *day = self->type == 'n' && self->shows_day ? say_day (self) : NULL;
  guint64 number;
  double value;

  if (day != NULL)
    return day;
  /* A formula of texts may come to an empty one. */
  if (self->is_formula && self->type == 'n' && self->cell.text->len == 0)
    return g_strdup (SAFEGUARD_WORKBOOK_NOT_CALCULATED);
  if (self->type == 's')
    return g_ascii_string_to_unsigned (self->cell.text->str, 10, 0, G_MAXUINT32, &number, NULL)
               ? g_strdup (safeguard_workbook_get_text (self->workbook, number))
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
  safeguard_markup_stop (&self->cell.markup, error);
}

void
safeguard_sheet_add_text (GString *csv, const char *text)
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
  gsize length, n_marks = 2;

  if (text != NULL)
    unescape (text);
  length = text != NULL ? strlen (text) : 0;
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
  safeguard_sheet_add_text (self->csv, text);
}

static void
on_begin (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  Sheet *self = (Sheet *)markup;

  if (strcmp (name, "row") == 0)
    begin_row (self, safeguard_attributes_get (attributes, "r"));
  else if (strcmp (name, "c") == 0)
    begin_cell (self, attributes);
  else
    {
      self->is_formula = self->is_formula || strcmp (name, "f") == 0;
      safeguard_cell_text_begin (&self->cell, name);
    }
}

static void
on_end (SafeguardMarkup *markup, const char *name)
{
  Sheet *self = (Sheet *)markup;

  safeguard_cell_text_end (&self->cell, name);
  if (strcmp (name, "c") == 0)
    end_cell (self);
}

GBytes *
safeguard_workbook_read_sheet (SafeguardWorkbook *workbook,
                               const SafeguardSheet *sheet,
                               GError **error)
{
  static const SafeguardMarkupReader reader = {on_begin, safeguard_cell_text_add, on_end, NULL};
  g_autoptr (GString) value = g_string_new (NULL);
  g_autoptr (GString) csv = g_string_new (NULL);
  Sheet self = {{{.reader = &reader}, .text = value}, workbook, csv};

  if (sheet->csv != NULL)
    return g_bytes_ref (sheet->csv);

  return safeguard_workbook_read_part (workbook, sheet->part, &self.cell.markup, error)
             ? g_string_free_to_bytes (g_steal_pointer (&csv))
             : NULL;
}
