/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-formatting-private.h"
#include "safeguard-moment-private.h"
#include "safeguard-sheet-display-private.h"

/* A workbook, of Excel (.xlsx) or OpenDocument (.ods), is a zip of parts in XML. */

/* Larger than any council's lists. */
#define SAFEGUARD_WORKBOOK_MAX_BYTES (256 * 1024 * 1024)
/* The empty cells to the left of a cell count too. */
#define SAFEGUARD_WORKBOOK_MAX_CELLS 20000000
/* Fonts, fills or OpenDocument styles. Later ones are ignored. Excel allows 65,490. */
#define SAFEGUARD_WORKBOOK_MAX_STYLES 100000

typedef struct _SafeguardWorkbook SafeguardWorkbook;

typedef struct
{
  char *name; /* as on its tab */
  char *part;
  GBytes *cells; /* NULL: it has not been read */
  gboolean is_hidden;
  SafeguardFormatting
      *formatting; /* NULL unless it was asked for. Filled when the cells are read */
  char *heading;   /* the paragraph above a table in a document, or NULL */
  /* An .ods or .xls sheet always has this. For an .xlsx sheet, set it before the cells are read. */
  SafeguardSheetDisplay *display;
} SafeguardSheet;

void safeguard_sheet_free (gpointer sheet);

/* Called with the number of new bytes read. Return FALSE with STOPPED to cancel. */
typedef gboolean (*SafeguardWorkbookWatch) (gsize read, gpointer data, GError **error);

/* Whether a file begins as a zip does. */
gboolean safeguard_workbook_may_be (GBytes *bytes);
/* NULL with TOO_LARGE, MALFORMED_TEXT, STOPPED, NOT_UTF8 for a password, or WRONG_VALUE if it is a
 * zip of something else. @name and @bytes have to outlive it; @watch may be NULL. */
SafeguardWorkbook *safeguard_workbook_open (
    const char *name, GBytes *bytes, SafeguardWorkbookWatch watch, gpointer data, GError **error);
/* The same, but also reads each sheet's formatting. Its cells keep their line breaks, lose text
 * that is struck out beside other text, and have ticks and crosses in Unicode. */
SafeguardWorkbook *
safeguard_workbook_open_formatted (const char *name, GBytes *bytes, GError **error);
/* As safeguard_workbook_open(), but its cells keep their line breaks. */
SafeguardWorkbook *
safeguard_workbook_open_with_lines (const char *name, GBytes *bytes, GError **error);
void safeguard_workbook_free (SafeguardWorkbook *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardWorkbook, safeguard_workbook_free)
/* SafeguardSheet, in the order of the tabs. */
GPtrArray *safeguard_workbook_get_sheets (SafeguardWorkbook *self);
/* The epoch of its serial dates. */
SafeguardDayNumber safeguard_workbook_get_day_0 (const SafeguardWorkbook *self);
/* Its cells, for safeguard_extract_read_sheet(). One that is shown as a day is a day or a moment,
 * with the text "2025-04-24" or "2025-04-24T14:30:00"; one that is shown as a percentage is that
 * text: "92%". Every other number is a number: 45771. (transfer full) */
GBytes *safeguard_workbook_read_sheet (SafeguardWorkbook *self,
                                       const SafeguardSheet *sheet,
                                       GError **error);
