/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-markup-private.h"
#include "safeguard-percent-private.h"
#include "safeguard-sheet-cells-private.h"
#include "safeguard-workbook-private.h"

/* For the readers of the parts of a workbook. */

/* The text for a formula with no saved value. */
#define SAFEGUARD_WORKBOOK_NOT_CALCULATED "="

/* Adds the sheets of an OpenDocument spreadsheet. */
gboolean
safeguard_workbook_read_opendocument (SafeguardWorkbook *self, GPtrArray *sheets, GError **error);

gboolean safeguard_workbook_is_formatted (const SafeguardWorkbook *self);
gboolean safeguard_workbook_keeps_lines (const SafeguardWorkbook *self);
gboolean safeguard_workbook_has_part (const SafeguardWorkbook *self, const char *part);

/* Reads a part. @markup has its reader. MALFORMED_TEXT if it is missing or damaged. */
gboolean safeguard_workbook_read_part (SafeguardWorkbook *self,
                                       const char *part,
                                       SafeguardMarkup *markup,
                                       GError **error);
/* A cell's text, which may come in differently formatted pieces. Phonetic hints (rPh) are left out.
 * This is the first member of a cell reader's state. */
typedef struct
{
  SafeguardMarkup markup;
  GString *text;
  gboolean reads, is_spoken;
  gboolean marks_runs; /* for safeguard_rich_text_resolve() */
  gboolean in_run_format;
  SafeguardCellFormat run;
} SafeguardCellText;

void safeguard_cell_text_begin (SafeguardCellText *self,
                                const char *name,
                                SafeguardAttributes attributes);
/* The `text` of a SafeguardMarkupReader. */
void safeguard_cell_text_add (SafeguardMarkup *markup, const char *text, gsize length);
void safeguard_cell_text_end (SafeguardCellText *self, const char *name);

/* Adds to the total bytes of all cells. This can far exceed the zip, because texts and sheets can
 * be shared. Returns FALSE above SAFEGUARD_WORKBOOK_MAX_BYTES. */
gboolean safeguard_workbook_count (SafeguardWorkbook *self, gsize said);
/* NULL if there is none of that number. */
const char *safeguard_workbook_get_text (const SafeguardWorkbook *self, guint64 number);

/* How a cell style shows a number. */
typedef struct
{
  gboolean shows_day;
  const SafeguardPercentFormat *percent; /* NULL if it shows no percentage */
  SafeguardCellFormat format;            /* only in a workbook that is read with its formatting */
  gboolean shows_only_month;             /* as "mmm-yy" does */
  SafeguardNumberStyle number;
} SafeguardCellStyle;

/* A style that does not exist shows a plain number. */
SafeguardCellStyle safeguard_workbook_get_style (const SafeguardWorkbook *self, guint64 style);
/* Adds a SafeguardCellStyle to @styles for each cell style in that part. @percents takes ownership
 * of their percentage formats. */
gboolean safeguard_workbook_read_styles (
    SafeguardWorkbook *self, const char *part, GArray *styles, GPtrArray *percents, GError **error);
/* Sets the format of each of those @styles. @theme is the name of a part, or NULL. */
gboolean safeguard_workbook_read_formats (
    SafeguardWorkbook *self, const char *part, const char *theme, GArray *styles, GError **error);
/* Applies a child element of a font, or of a run's properties. */
void safeguard_workbook_read_font (SafeguardCellFormat *format,
                                   const char *name,
                                   SafeguardAttributes attributes);
