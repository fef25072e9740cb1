/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The cells of a sheet, each with its type, packed row after row. Those who read a table get them
 * as the rows of an extract. */
#pragma once

#include "safeguard-moment-private.h"

typedef enum
{
  SAFEGUARD_CELL_TYPE_TEXT, /* also empty cells, and every CSV field */
  SAFEGUARD_CELL_TYPE_NUMBER,
  SAFEGUARD_CELL_TYPE_DAY,
  SAFEGUARD_CELL_TYPE_MOMENT, /* a day with a time */
  SAFEGUARD_CELL_TYPE_BOOLEAN,
  SAFEGUARD_CELL_TYPE_PERCENTAGE,
  SAFEGUARD_CELL_TYPE_MONTH,
  SAFEGUARD_CELL_TYPE_UNREADABLE, /* an error, or a formula with no value */
} SafeguardCellType;

/* A cell's typed value. Members that do not apply are 0. */
typedef struct
{
  SafeguardCellType type;
  SafeguardDayNumber day; /* for a date, with or without a time */
  guint32 seconds;        /* the time of day, from midnight */
  double number;
} SafeguardCellValue;

/* --- for the readers of workbooks; no text is empty */

void safeguard_sheet_add_empty (GString *cells);
void safeguard_sheet_add_text (GString *cells, const char *text);
/* The same, but keeps its line breaks. */
void safeguard_sheet_add_lines (GString *cells, const char *text);
/* Keeps the file's digits, because an id may have more than a double can store. */
void safeguard_sheet_add_number (GString *cells, const char *text);
/* A day or a moment. */
void safeguard_sheet_add_day (GString *cells, const SafeguardCellValue *value);
/* Adds an ISO 8601 date, or text if it is invalid. */
void safeguard_sheet_add_iso_day (GString *cells, const char *text);
/* A Boolean, a percentage, a month or an unreadable cell. @text is what a CSV file would have. */
void safeguard_sheet_add_typed (GString *cells, const SafeguardCellValue *value, const char *text);
void safeguard_sheet_end_row (GString *cells);

/* --- for an extract */

/* Returns the text of the cell at @at, and advances @at. Returns NULL at the end of a row. The text
 * is borrowed from the cells or @texts. */
const char *safeguard_sheet_read_cell (const char **at, GStringChunk *texts);
/* Needs the pointer from safeguard_sheet_read_cell(), not a copy, because the value is stored
 * before it. */
SafeguardCellValue safeguard_sheet_get_value (const char *text);
