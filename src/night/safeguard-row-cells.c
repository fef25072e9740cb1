/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads one cell of a file of rows, with the readers that a caseload uses. */

/* A value that sync() already accepts keeps its spelling, because stored digests depend on it. */
#include "safeguard-night-internal.h"

#include <math.h>

#include "safeguard-cell-private.h"
#include "safeguard-cell-time-private.h"

#define DIGITS "0123456789"

SafeguardRowCellUse
safeguard_field_get_cell_use (const SafeguardField *field)
{
  if (safeguard_node_list_has (safeguard_row_rules_get ("naming-fields"), field->name))
    return SAFEGUARD_ROW_CELL_WORD;
  if (field->type == SAFEGUARD_FIELD_DATE || field->is_date)
    return SAFEGUARD_ROW_CELL_DATE;
  if (field->type == SAFEGUARD_FIELD_ANSWER || field->type == SAFEGUARD_FIELD_BOOLEAN)
    return SAFEGUARD_ROW_CELL_ANSWER;
  if (field->type == SAFEGUARD_FIELD_CHOICE || field->type == SAFEGUARD_FIELD_CHOICES)
    return SAFEGUARD_ROW_CELL_WORD;
  if (field->type == SAFEGUARD_FIELD_INTEGER && safeguard_field_is_in_pence (field))
    return SAFEGUARD_ROW_CELL_PENCE;
  if (field->type == SAFEGUARD_FIELD_INTEGER || field->type == SAFEGUARD_FIELD_DECIMAL
      || field->type == SAFEGUARD_FIELD_POUNDS)
    return SAFEGUARD_ROW_CELL_NUMBER;

  return field->is_required ? SAFEGUARD_ROW_CELL_NOTE : SAFEGUARD_ROW_CELL_PROSE;
}

/* --- dates and times */

static void
append_time (GString *out, const SafeguardTimeOfDay *time)
{
  guint minutes = (guint)ABS (time->offset) / 60;

  g_string_append_printf (out, "%02u:%02u:%02u", time->hour, time->minute, time->second);
  if (time->has_offset)
    g_string_append_printf (out, "%c%02u:%02u", time->offset < 0 ? '-' : '+', minutes / 60,
                            minutes % 60);
}

/* A spreadsheet stores a time as a fraction of a day. */
static SafeguardTimeOfDay
read_fraction (double number)
{
  guint seconds = (guint)lround ((number - floor (number)) * SAFEGUARD_SECONDS_A_DAY)
                  % SAFEGUARD_SECONDS_A_DAY;

  return (SafeguardTimeOfDay){seconds / 3600, seconds / 60 % 60, seconds % 60};
}

/* Returns FALSE unless the whole of @text can be read. */
static gboolean
read_moment (const SafeguardRowCells *self,
             const GString *text,
             SafeguardDayNumber *day,
             SafeguardTimeOfDay *time)
{
  gsize end = safeguard_cell_find_time (text->str, text->len);

  if (safeguard_cell_read_number_of_day (text->str, text->len, self->day_0, day))
    {
      g_autofree char *number = g_strdelimit (g_strdup (text->str), ",", '.');

      *time = read_fraction (g_ascii_strtod (number, NULL));
      return TRUE;
    }
  if (!safeguard_cell_read_day (text->str, text->len, self->is_month_first, day))
    return FALSE;
  if (end == text->len)
    return TRUE;
  if (!safeguard_cell_read_time (text->str, text->len, time))
    return FALSE;
  if (!time->has_offset)
    return TRUE;

  /* That date was London's, but the time has its own zone. */
  while (strchr (" T,:", text->str[end - 1]) != NULL && end > 1)
    end--;

  return safeguard_cell_read_day (text->str, end, self->is_month_first, day);
}

static gboolean
is_ambiguous (const GString *text)
{
  SafeguardDayNumber day_first, month_first;

  return safeguard_cell_read_day (text->str, text->len, FALSE, &day_first)
         && safeguard_cell_read_day (text->str, text->len, TRUE, &month_first)
         && day_first != month_first;
}

static void
read_date (SafeguardRowCells *self, guint line, GString *text)
{
  gboolean has_year_first = strspn (text->str, DIGITS) == 4;
  guint place = has_year_first ? 0 : safeguard_cell_find_day (text->str, text->len);
  guint *first_line = place == 1 ? &self->day_first_line : &self->month_first_line;
  SafeguardTimeOfDay time = {0};
  SafeguardDayNumber day;
  SafeguardMoment moment;

  if (place != 0 && *first_line == 0)
    *first_line = line;
  self->n_ambiguous += !has_year_first && place == 0 && is_ambiguous (text);
  if ((has_year_first || !self->is_month_first)
      && safeguard_moment_parse (text->str, NULL, &moment, NULL))
    return;
  if (!read_moment (self, text, &day, &time))
    return;

  g_autofree char *date = safeguard_day_number_to_iso (day);

  g_string_assign (text, date);
  if (time.hour + time.minute + time.second > 0)
    append_time (g_string_append_c (text, 'T'), &time);
}

static void
read_time (SafeguardCellValue value, GString *text)
{
  if (value.type == SAFEGUARD_CELL_TYPE_MOMENT)
    value.number = (double)value.seconds / SAFEGUARD_SECONDS_A_DAY;
  else if (value.type != SAFEGUARD_CELL_TYPE_NUMBER || value.number < 0 || value.number >= 1)
    return;

  SafeguardTimeOfDay time = read_fraction (value.number);

  append_time (g_string_truncate (text, 0), &time);
}

/* --- other values */

static void
read_answer (GString *text)
{
  gboolean is_accepted = safeguard_word_to_answer (text->str) >= 0 || g_str_equal (text->str, "0")
                         || g_str_equal (text->str, "1");
  gboolean yes;

  if (!is_accepted && safeguard_cell_read_yes (text->str, &yes))
    g_string_assign (text, yes ? "yes" : "no");
}

/* A database writes money with four decimal places, and pandas writes a whole number with one. As
 * pence, "12.00" stays as it is, because it probably means pounds. */
static void
read_number (SafeguardRowCellUse use, GString *text)
{
  const char *point = strrchr (text->str, '.');
  gsize n_places = point != NULL ? strspn (point + 1, DIGITS) : 0;

  if (n_places == 0 || point[1 + n_places] != '\0')
    return;
  if (use == SAFEGUARD_ROW_CELL_PENCE)
    {
      if (g_str_equal (point, ".0"))
        g_string_truncate (text, text->len - 2);
      return;
    }
  /* "1.250" may be over a thousand. */
  if (n_places == 3)
    return;
  if (n_places != 2 && strspn (point + 1, "0") == n_places && point > text->str)
    g_string_truncate (text, text->len - n_places - 1);
  else if (n_places > 3 && strspn (point + 3, "0") == n_places - 2)
    g_string_truncate (text, text->len - n_places + 2);
}

/* Excel shows a long number as 1.23457E+11, which could be any of many ids. */
static gboolean
read_id (const SafeguardCell *cell, GString *text)
{
  gboolean is_shortened = FALSE;
  g_autofree char *id
      = strchr (text->str, '+') != NULL ? safeguard_cell_to_id (cell, &is_shortened) : NULL;

  if (id != NULL)
    g_string_assign (text, id);
  else
    g_string_truncate (text, safeguard_cell_measure_whole (text->str, text->len));

  return !is_shortened;
}

gboolean
safeguard_row_cells_read (SafeguardRowCells *self,
                          const SafeguardExtractRow *row,
                          guint column,
                          SafeguardRowCellUse use,
                          GString *out)
{
  const char *field = safeguard_extract_field (row, column);
  SafeguardCellValue value = safeguard_extract_value (row, column);
  /* This is the id of several choices, although "None" is a missing value. */
  SafeguardCell cell = g_str_equal (field, "none")
                           ? (SafeguardCell){SAFEGUARD_CELL_SAYS, field, strlen (field)}
                           : safeguard_cell_read (field);
  char number[G_ASCII_DTOSTR_BUF_SIZE];

  g_string_truncate (out, 0);
  /* A note may say only "None" or "N/A". */
  if (use == SAFEGUARD_ROW_CELL_NOTE && cell.length == 0 && g_ascii_isalpha (*field)
      && !g_str_equal (field, "NULL"))
    cell.length = strlen (field);
  if (use == SAFEGUARD_ROW_CELL_NOTE)
    use = SAFEGUARD_ROW_CELL_PROSE;
  if (cell.length == 0)
    return TRUE;
  /* In prose, an opening quotation mark is not a spreadsheet's sign that the cell is text. */
  if (use == SAFEGUARD_ROW_CELL_PROSE && cell.text > field && cell.text[-1] == '\'')
    g_string_append_c (out, '\'');
  g_string_append_len (out, cell.text, (gssize)cell.length);
  if (value.type == SAFEGUARD_CELL_TYPE_UNREADABLE || cell.kind == SAFEGUARD_CELL_IS_ERROR
      || (cell.kind == SAFEGUARD_CELL_NOT_CALCULATED && use != SAFEGUARD_ROW_CELL_PROSE))
    return FALSE;
  /* A workbook stores 0.3 as 0.30000000000000004. */
  if (value.type == SAFEGUARD_CELL_TYPE_NUMBER && strchr (out->str, '.') != NULL)
    g_string_assign (out, g_ascii_formatd (number, sizeof number, "%.15g", value.number));

  if (use == SAFEGUARD_ROW_CELL_ID)
    return read_id (&cell, out);
  if (use == SAFEGUARD_ROW_CELL_WORD)
    g_string_truncate (out, safeguard_cell_measure_whole (out->str, out->len));
  else if (use == SAFEGUARD_ROW_CELL_ANSWER)
    read_answer (out);
  else if (use == SAFEGUARD_ROW_CELL_DATE)
    read_date (self, row->line, out);
  else if (use == SAFEGUARD_ROW_CELL_TIME)
    read_time (value, out);
  else if (use != SAFEGUARD_ROW_CELL_PROSE)
    read_number (use, out);

  return TRUE;
}
