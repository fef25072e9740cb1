/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-sheet-cells-private.h"
#include "safeguard-sheet-display-private.h"
#include "safeguard-workbook-private.h"

/* What FreeXL does not report about the cells of an Excel 97-2003 workbook. */

typedef struct
{
  gint64 place;
  SafeguardCellType type; /* Boolean, unreadable, percentage or month */
  const char *text;       /* the value of the first two, or the number format of a percentage */
} SafeguardXlsType;

#define SAFEGUARD_XLS_PLACE(sheet, row, column)                                                    \
  ((gint64)(sheet) << 32 | (gint64)(row) << 16 | (column))

/* Returns a set of SafeguardXlsType, looked up by place. @book is FreeXL's handle for @bytes.
 * @texts keeps the formats. @displays gets a SafeguardSheetDisplay for each sheet.
 * (transfer full) */
GHashTable *safeguard_xls_read_types (const void *book,
                                      GBytes *bytes,
                                      GStringChunk *texts,
                                      GPtrArray *displays);
/* Adds the struck-out cells to the formatting of each SafeguardSheet in @sheets. */
void safeguard_xls_read_struck_cells (const void *book, GBytes *bytes, GPtrArray *sheets);
/* Whether an Excel number format shows a month with no day. */
gboolean safeguard_workbook_format_is_month (const char *code);
