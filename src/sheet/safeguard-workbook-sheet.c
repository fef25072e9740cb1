/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The cells of a sheet of Excel (.xlsx). */
#include "safeguard-workbook-inside-private.h"

#include <math.h>
#include <string.h>

#include "safeguard-error-private.h"

/* As many as a sheet of Excel can have. */
#define MAX_ROWS 1048576
/* Bytes that a row counts for, though it may be empty: it takes the time of a short one. */
#define ROW 12

typedef struct
{
  SafeguardCellText cell;
  SafeguardWorkbook *workbook;
  GString *cells;
  guint row, column; /* the last packed position, from 1. Column 0 starts a row */
  guint at;          /* the column of the cell that is read */
  guint64 n_cells;
  char type; /* 'n' number, 's' shared text, 'd' date, 'b' Boolean, 'e' error or 't' text */
  gboolean is_formula;
  SafeguardCellStyle style;
  SafeguardFormatting *formatting; /* NULL if it is not wanted */
  SafeguardCellFormat row_format;
  SafeguardSheetDisplay *display; /* NULL if it is not wanted */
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
reject_cells (Sheet *self)
{
  GError *error = NULL;

  safeguard_error_set (&error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                       "a sheet has more than %d cells, including empty ones",
                       SAFEGUARD_WORKBOOK_MAX_CELLS);
  safeguard_markup_stop (&self->cell.markup, error);
}

/* Call this before adding a cell. It stops reading and returns FALSE if the limit is exceeded. */
static gboolean
count (Sheet *self, gsize bytes)
{
  GError *error = NULL;

  if (safeguard_workbook_count (self->workbook, bytes))
    return TRUE;
  safeguard_error_set (&error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                       "the workbook's cells contain more than %d bytes of text in total",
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
      safeguard_sheet_end_row (self->cells);
  self->column = self->at = 0;
}

static gboolean
is_set (SafeguardAttributes attributes, const char *name)
{
  const char *value = safeguard_attributes_get (attributes, name);

  return g_strcmp0 (value, "1") == 0 || g_strcmp0 (value, "true") == 0;
}

static void
read_row_format (Sheet *self, SafeguardAttributes attributes)
{
  const char *style = safeguard_attributes_get (attributes, "s");
  gboolean applies = style != NULL && is_set (attributes, "customFormat");

  self->row_format = safeguard_workbook_get_style (self->workbook,
                                                   applies ? g_ascii_strtoull (style, NULL, 10) : 0)
                         .format;
}

static guint
read_row (const char *place)
{
  guint64 row = g_ascii_strtoull (place + strcspn (place, "0123456789"), NULL, 10);

  return (guint)MIN (row, MAX_ROWS);
}

/* @range is such as "C2:C3". */
static void
read_merge (Sheet *self, const char *range)
{
  const char *colon = range != NULL ? strchr (range, ':') : NULL;

  if (colon == NULL)
    return;

  guint top = read_row (range), left = read_column (range);
  guint bottom = read_row (colon + 1), right = read_column (colon + 1);

  if (bottom >= top && right >= left)
    safeguard_formatting_merge (self->formatting, top, left, bottom - top + 1, right - left + 1);
}

static void
begin_cell (Sheet *self, SafeguardAttributes attributes)
{
  const char *place = safeguard_attributes_get (attributes, "r");
  const char *type = safeguard_attributes_get (attributes, "t");
  const char *style = safeguard_attributes_get (attributes, "s");
  guint column = place != NULL ? read_column (place) : 0;

  self->at = column > self->at ? column : self->at + 1;
  self->type = type == NULL                                            ? 'n'
               : strlen (type) == 1 && strchr ("nsdbe", *type) != NULL ? *type
                                                                       : 't';
  self->is_formula = FALSE;
  self->style = safeguard_workbook_get_style (
      self->workbook, style != NULL ? g_ascii_strtoull (style, NULL, 10) : 0);
  if (style == NULL)
    self->style.format = self->row_format;
  g_string_truncate (self->cell.text, 0);
}

/* Only 1927 to 2099 count as dates, even in a date column. A count of 4 is not 4 January 1900. */
#define FIRST_DAY 10000
#define LAST_DAY 73050
#define SECONDS 86400

/* FALSE if it is none. */
static gboolean
read_day (const Sheet *self, SafeguardCellValue *out)
{
  char *end;
  double value;

  if (self->type != 'n' || !self->style.shows_day)
    return FALSE;
  value = g_ascii_strtod (self->cell.text->str, &end);
  if (*end != '\0' || !(value >= FIRST_DAY && value <= LAST_DAY))
    return FALSE;

  /* Rounding can put a calculated midnight just before midnight. */
  guint64 seconds = (guint64)(value * SECONDS + 0.9);

  *out = (SafeguardCellValue){
      .type = seconds % SECONDS == 0 ? SAFEGUARD_CELL_TYPE_DAY : SAFEGUARD_CELL_TYPE_MOMENT,
      .day
      = safeguard_workbook_get_day_0 (self->workbook) + (SafeguardDayNumber)(seconds / SECONDS),
      .seconds = (guint32)(seconds % SECONDS),
  };
  if (self->style.shows_only_month && out->seconds == 0)
    {
      guint year, month, day;

      /* A typed month is stored as its first day. */
      safeguard_day_number_to_ymd (out->day, &year, &month, &day);
      if (day == 1)
        out->type = SAFEGUARD_CELL_TYPE_MONTH;
    }

  return TRUE;
}

/* Decodes characters that XML cannot contain, such as "_x000D_" for a line break. */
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

/* The cell's text. A long id may be stored as 1.2E+9. */
static char *
say (const Sheet *self)
{
  guint64 number;
  double value;

  /* A text formula can give an empty string. */
  if (self->is_formula && strchr ("nbe", self->type) != NULL && self->cell.text->len == 0)
    return g_strdup (SAFEGUARD_WORKBOOK_NOT_CALCULATED);
  if (self->type == 'b' && self->cell.text->len > 0)
    return g_strdup (strchr ("1tT", *self->cell.text->str) != NULL ? "TRUE" : "FALSE");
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

/* A missing shared text is an error, because it would change or hide the row. */
static void
reject_text (Sheet *self)
{
  GError *error = NULL;

  safeguard_error_set (&error, SAFEGUARD_ERROR_MALFORMED_TEXT, NULL, NULL,
                       "the workbook is damaged: a cell refers to text that is missing");
  safeguard_markup_stop (&self->cell.markup, error);
}

/* Adds the empty cells before a text of that length. Stops reading and returns FALSE if the limit
 * is exceeded. */
static gboolean
make_room (Sheet *self, gsize length)
{
  if (!count (self, length + 2 + self->at - self->column))
    return FALSE;
  self->n_cells += self->at - self->column;
  if (self->n_cells > SAFEGUARD_WORKBOOK_MAX_CELLS)
    {
      reject_cells (self);
      return FALSE;
    }
  for (guint column = self->column + 1; column < self->at; column++)
    safeguard_sheet_add_empty (self->cells);
  self->column = self->at;

  return TRUE;
}

static void
end_cell (Sheet *self)
{
  SafeguardCellValue day;

  /* Some programs write numbers with their locale's decimal comma. */
  if (self->type == 'n' && strchr (self->cell.text->str, '.') == NULL)
    g_strdelimit (self->cell.text->str, ",", '.');
  if (read_day (self, &day))
    {
      if (make_room (self, sizeof day.day + sizeof day.seconds))
        safeguard_sheet_add_day (self->cells, &day);
      return;
    }

  g_autofree char *percent
      = self->type == 'n' && self->style.percent != NULL
            ? safeguard_percent_format_apply (self->style.percent, self->cell.text->str)
            : NULL;

  if (percent != NULL)
    {
      if (make_room (self, strlen (percent)))
        safeguard_sheet_add_typed (self->cells,
                                   &(SafeguardCellValue){SAFEGUARD_CELL_TYPE_PERCENTAGE}, percent);
      return;
    }

  g_autofree char *text = say (self);

  /* These bytes start a private-use character and a run. */
  if (text != NULL && self->formatting != NULL
      && (self->style.format.typeface != SAFEGUARD_TYPEFACE_ORDINARY
          || strpbrk (text, "\xef\xff") != NULL))
    {
      g_autofree char *runs = text;

      text = safeguard_rich_text_resolve (runs, &self->style.format);
    }
  if (text != NULL)
    unescape (text);
  else if (self->cell.text->len > 0)
    reject_text (self);
  if (text == NULL || *text == '\0' || !make_room (self, strlen (text)))
    return;
  if (self->type == 'e' || (self->is_formula && self->cell.text->len == 0))
    safeguard_sheet_add_typed (self->cells, &(SafeguardCellValue){SAFEGUARD_CELL_TYPE_UNREADABLE},
                               text);
  else if (self->type == 'b')
    safeguard_sheet_add_typed (self->cells, &(SafeguardCellValue){SAFEGUARD_CELL_TYPE_BOOLEAN},
                               text);
  else if (self->type == 'n')
    safeguard_sheet_add_number (self->cells, text);
  else if (self->type == 'd')
    safeguard_sheet_add_iso_day (self->cells, text);
  else if (safeguard_workbook_keeps_lines (self->workbook))
    safeguard_sheet_add_lines (self->cells, text);
  else
    safeguard_sheet_add_text (self->cells, text);
}

static void
on_begin (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  Sheet *self = (Sheet *)markup;

  if (strcmp (name, "row") == 0)
    {
      begin_row (self, safeguard_attributes_get (attributes, "r"));
      if (self->formatting != NULL)
        read_row_format (self, attributes);
      if (self->display != NULL && is_set (attributes, "hidden"))
        safeguard_sheet_display_hide_row (self->display, self->row);
    }
  else if (strcmp (name, "c") == 0)
    begin_cell (self, attributes);
  else if (self->formatting != NULL && name[0] == 'm' && strcmp (name, "mergeCell") == 0)
    read_merge (self, safeguard_attributes_get (attributes, "ref"));
  else
    {
      self->is_formula = self->is_formula || strcmp (name, "f") == 0;
      safeguard_cell_text_begin (&self->cell, name, attributes);
    }
}

static void
on_end (SafeguardMarkup *markup, const char *name)
{
  Sheet *self = (Sheet *)markup;

  safeguard_cell_text_end (&self->cell, name);
  if (strcmp (name, "c") != 0)
    return;
  end_cell (self);
  if (self->display != NULL && self->type == 'n' && self->cell.text->len > 0)
    safeguard_sheet_display_set_style (self->display, self->row, self->at, self->style.number);
  if (self->formatting != NULL)
    safeguard_formatting_add (self->formatting, self->row, self->at, 1, self->style.format);
}

GBytes *
safeguard_workbook_read_sheet (SafeguardWorkbook *workbook,
                               const SafeguardSheet *sheet,
                               GError **error)
{
  static const SafeguardMarkupReader reader = {on_begin, safeguard_cell_text_add, on_end, NULL};
  g_autoptr (GString) value = g_string_new (NULL);
  g_autoptr (GString) cells = g_string_new (NULL);
  Sheet self = {{{.reader = &reader}, .text = value, .marks_runs = sheet->formatting != NULL},
                workbook,
                cells,
                .formatting = sheet->formatting,
                .display = sheet->display};

  if (sheet->cells != NULL)
    return g_bytes_ref (sheet->cells);
  if (!safeguard_workbook_read_part (workbook, sheet->part, &self.cell.markup, error))
    return NULL;
  safeguard_sheet_end_row (cells);

  return g_string_free_to_bytes (g_steal_pointer (&cells));
}
