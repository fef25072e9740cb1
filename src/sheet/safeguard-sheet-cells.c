/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-sheet-cells-private.h"

#include <math.h>
#include <string.h>

#include "safeguard-cell-private.h"

/* A cell has a type byte, any date and seconds, and a NUL-terminated text. A date's usual text is
 * omitted, and made when its row is read. These two are single bytes: */
enum
{
  EMPTY = SAFEGUARD_CELL_TYPE_UNREADABLE + 1,
  END_OF_ROW,
};

#define DAY_LENGTH (sizeof "2025-04-24" - 1)
#define MOMENT_LENGTH (sizeof "2025-04-24T14:30:00" - 1)

/* Stored before the type and text of a date that has been read. */
typedef struct
{
  SafeguardDayNumber day;
  guint32 seconds;
} When;

static gsize
measure_when (int type)
{
  return type == SAFEGUARD_CELL_TYPE_MOMENT ? sizeof (When)
         : type == SAFEGUARD_CELL_TYPE_DAY || type == SAFEGUARD_CELL_TYPE_MONTH
             ? sizeof (SafeguardDayNumber)
             : 0;
}

/* --- packing */

static void
add_cell (GString *cells, const SafeguardCellValue *value, const char *text, gboolean keeps_lines)
{
  When when = {value->day, value->seconds};
  gsize start;

  g_string_append_c (cells, (char)value->type);
  g_string_append_len (cells, (const char *)&when, (gssize)measure_when (value->type));
  start = cells->len;
  g_string_append_len (cells, text, (gssize)strlen (text) + 1);
  for (char *c = cells->str + start; *c != '\0'; c++)
    if (g_ascii_iscntrl (*c) && !(keeps_lines && *c == '\n'))
      *c = ' ';
}

static void
add (GString *cells, const SafeguardCellValue *value, const char *text)
{
  add_cell (cells, value, text, FALSE);
}

void
safeguard_sheet_add_lines (GString *cells, const char *text)
{
  add_cell (cells, &(SafeguardCellValue){.type = SAFEGUARD_CELL_TYPE_TEXT}, text, TRUE);
}

void
safeguard_sheet_add_empty (GString *cells)
{
  g_string_append_c (cells, EMPTY);
}

void
safeguard_sheet_add_text (GString *cells, const char *text)
{
  add (cells, &(SafeguardCellValue){.type = SAFEGUARD_CELL_TYPE_TEXT}, text);
}

void
safeguard_sheet_add_number (GString *cells, const char *text)
{
  add (cells, &(SafeguardCellValue){.type = SAFEGUARD_CELL_TYPE_NUMBER}, text);
}

void
safeguard_sheet_add_day (GString *cells, const SafeguardCellValue *value)
{
  add (cells, value, "");
}

void
safeguard_sheet_add_typed (GString *cells, const SafeguardCellValue *value, const char *text)
{
  add (cells, value, text);
}

/* "T14:30:00" or "T14:30:00.25", without an offset. */
static gboolean
read_time (const char *text, guint32 *out)
{
  guint32 seconds = 0;

  for (guint i = 0; i < 3; i++, text += 3)
    {
      if (text[0] != (i == 0 ? 'T' : ':') || !g_ascii_isdigit (text[1])
          || !g_ascii_isdigit (text[2]))
        return FALSE;

      guint32 part = (guint32)((text[1] - '0') * 10 + (text[2] - '0'));

      if (part >= (i == 0 ? 24 : 60))
        return FALSE;
      seconds = seconds * 60 + part;
    }
  if (*text == '.')
    text += 1 + strspn (text + 1, "0123456789");
  if (*text != '\0')
    return FALSE;
  *out = seconds;

  return TRUE;
}

void
safeguard_sheet_add_iso_day (GString *cells, const char *text)
{
  SafeguardCellValue value = {.type = SAFEGUARD_CELL_TYPE_DAY};
  gsize length = strlen (text);

  if (length < DAY_LENGTH || text[4] != '-' || text[7] != '-'
      || !safeguard_cell_read_day (text, length, FALSE, &value.day))
    {
      safeguard_sheet_add_text (cells, text);
      return;
    }
  if (read_time (text + DAY_LENGTH, &value.seconds))
    value.type = SAFEGUARD_CELL_TYPE_MOMENT;
  add (cells, &value,
       length == (value.type == SAFEGUARD_CELL_TYPE_DAY ? DAY_LENGTH : MOMENT_LENGTH) ? "" : text);
}

void
safeguard_sheet_end_row (GString *cells)
{
  g_string_append_c (cells, END_OF_ROW);
}

/* --- reading */

/* (transfer full) */
static char *
say_when (int type, const When *when)
{
  g_autofree char *day = safeguard_day_number_to_iso (when->day);

  return type != SAFEGUARD_CELL_TYPE_MOMENT
             ? g_steal_pointer (&day)
             : g_strdup_printf ("%sT%02u:%02u:%02u", day, when->seconds / 3600,
                                when->seconds / 60 % 60, when->seconds % 60);
}

static const char *
keep_day (char type, const When *when, const char *written, GStringChunk *texts)
{
  g_autofree char *usual = *written == '\0' ? say_when (type, when) : NULL;
  const char *text = usual != NULL ? usual : written;
  gsize head = sizeof *when + 1, length = strlen (text);
  g_autofree char *whole = g_malloc (head + length + 1);

  memcpy (whole, when, sizeof *when);
  whole[head - 1] = type;
  memcpy (whole + head, text, length + 1);

  return g_string_chunk_insert_len (texts, whole, (gssize)(head + length)) + head;
}

const char *
safeguard_sheet_read_cell (const char **at, GStringChunk *texts)
{
  char type = *(*at)++;
  gsize size = measure_when (type);
  const char *text = *at + size;
  When when = {0, 0};

  if (type == EMPTY || type == END_OF_ROW)
    return type == EMPTY ? "" : NULL;
  memcpy (&when, *at, size);
  *at = text + strlen (text) + 1;

  return size > 0 ? keep_day (type, &when, text, texts) : text;
}

SafeguardCellValue
safeguard_sheet_get_value (const char *text)
{
  SafeguardCellType type = *text != '\0' ? (SafeguardCellType)text[-1] : SAFEGUARD_CELL_TYPE_TEXT;

  if (measure_when (type) > 0)
    {
      When when;

      memcpy (&when, text - 1 - sizeof when, sizeof when);
      return (SafeguardCellValue){.type = type, .day = when.day, .seconds = when.seconds};
    }
  if (type == SAFEGUARD_CELL_TYPE_NUMBER)
    {
      char *end;
      double number = g_ascii_strtod (text, &end);

      if (*end == '\0' && isfinite (number))
        return (SafeguardCellValue){.type = type, .number = number};
    }

  return (SafeguardCellValue){.type = type == SAFEGUARD_CELL_TYPE_NUMBER ? SAFEGUARD_CELL_TYPE_TEXT
                                                                         : type};
}
