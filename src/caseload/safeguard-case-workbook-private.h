/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-markup-private.h"
#include "safeguard-case-rows-private.h"

/* A workbook, of Excel (.xlsx) or OpenDocument (.ods), is a zip of parts in XML. */

/* Above what the lists of any council come to. */
#define SAFEGUARD_WORKBOOK_MAX_BYTES (256 * 1024 * 1024)
/* A cell far to the right takes a place for each that is left empty before it. */
#define SAFEGUARD_WORKBOOK_MAX_CELLS 20000000

typedef struct _SafeguardCaseWorkbook SafeguardCaseWorkbook;

typedef struct
{
  char *name; /* as on its tab */
  char *part;
  GBytes *csv; /* NULL: it has not been read */
} SafeguardCaseSheet;

/* NULL with TOO_LARGE, MALFORMED_TEXT, STOPPED, or WRONG_VALUE if it is a zip of something else.
 * @bytes, and @rows, for which it is read, have to outlive it. */
SafeguardCaseWorkbook *safeguard_case_workbook_open (const char *name,
                                                     GBytes *bytes,
                                                     SafeguardCaseRows *rows,
                                                     GError **error);
void safeguard_case_workbook_free (SafeguardCaseWorkbook *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardCaseWorkbook, safeguard_case_workbook_free)
/* SafeguardCaseSheet, in the order of the tabs. */
GPtrArray *safeguard_case_workbook_get_sheets (SafeguardCaseWorkbook *self);
/* Whether it counts days from 1904, as old ones of the Mac do, and not from 1900. */
gboolean safeguard_case_workbook_counts_from_1904 (const SafeguardCaseWorkbook *self);
/* The sheet as CSV with commas, a line for each of its rows. (transfer full) */
GBytes *safeguard_case_workbook_read_sheet (SafeguardCaseWorkbook *self,
                                            const SafeguardCaseSheet *sheet,
                                            GError **error);

/* --- for the readers of sheets */

/* What stands in a cell with a formula and no value. */
#define SAFEGUARD_CASE_NOT_CALCULATED "="

/* Adds a field of CSV, in quotation marks. */
void safeguard_case_sheet_add_text (GString *csv, const char *text);
/* Adds the sheets of an OpenDocument spreadsheet. */
gboolean safeguard_case_workbook_read_opendocument (SafeguardCaseWorkbook *self,
                                                    GPtrArray *sheets,
                                                    GError **error);

/* Reads a part. @markup has its reader. MALFORMED_TEXT if it is missing or damaged. */
gboolean safeguard_case_workbook_read_part (SafeguardCaseWorkbook *self,
                                            const char *part,
                                            SafeguardCaseMarkup *markup,
                                            GError **error);
/* The text of a cell, which may come in pieces of several looks; how it is pronounced (rPh) is no
 * part of it. Stands at the head of what the reader of cells keeps. */
typedef struct
{
  SafeguardCaseMarkup markup;
  GString *text;
  gboolean reads, is_spoken;
} SafeguardCaseCellText;

void safeguard_case_cell_text_begin (SafeguardCaseCellText *self, const char *name);
/* The `text` of a SafeguardCaseMarkupReader. */
void safeguard_case_cell_text_add (SafeguardCaseMarkup *markup, const char *text, gsize length);
void safeguard_case_cell_text_end (SafeguardCaseCellText *self, const char *name);

/* Counts what the cells of all sheets come to, in bytes: a text that many share is one in the zip,
 * and a part that is many sheets too. FALSE if it is more than SAFEGUARD_WORKBOOK_MAX_BYTES. */
gboolean safeguard_case_workbook_count (SafeguardCaseWorkbook *self, gsize said);
/* NULL if there is none of that number. */
const char *safeguard_case_workbook_get_text (const SafeguardCaseWorkbook *self, guint64 number);
