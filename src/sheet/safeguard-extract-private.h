/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-issue-private.h"
#include "safeguard-sheet-cells-private.h"

/* Above what ten years of a busy account come to. */
#define SAFEGUARD_EXTRACT_MAX_BYTES (256 * 1024 * 1024)
/* Of a few bytes each there may be many more in it than can be held. Those at the end of a row that
 * are empty are not, as of a spreadsheet whose last column was given a format. */
#define SAFEGUARD_EXTRACT_MAX_FIELDS 20000000
#define SAFEGUARD_EXTRACT_MAX_ROWS 5000000

/* A text of rows and fields (CSV), as banks and finance systems write it out, or a sheet of a
 * workbook. A row that cannot be read says so and takes no other row with it. Immutable, unless it
 * is read on. */
typedef struct _SafeguardExtract SafeguardExtract;

typedef struct
{
  guint line;        /* on which it begins, from 1 */
  guint n_lines;     /* over which it goes: more than one where a quoted field does */
  gsize below;       /* where the second of them begins in the text */
  const char **held; /* the first n_held fields: all behind them are empty */
  guint n_held;
  guint n_fields;
  const char *fault;  /* why it cannot be read; NULL: it can */
  gboolean has_types; /* it is of a workbook */
} SafeguardExtractRow;

/* Valid UTF-8, borrowed from the extract; "" where the row has no such field. */
static inline const char *
safeguard_extract_field (const SafeguardExtractRow *row, guint field)
{
  return field < row->n_held ? row->held[field] : "";
}

/* What the field is beside its text, which is for messages where it is a day. */
static inline SafeguardCellValue
safeguard_extract_value (const SafeguardExtractRow *row, guint field)
{
  return row->has_types ? safeguard_sheet_get_value (safeguard_extract_field (row, field))
                        : (SafeguardCellValue){.type = SAFEGUARD_CELL_TYPE_TEXT};
}

/* @encoding is "UTF-8" or "WINDOWS-1252", and counts where the text does not show its own. NULL
 * with TOO_LARGE, or with NOT_UTF8 if it is no text but a workbook. */
SafeguardExtract *safeguard_extract_read (const char *name,
                                          const char *text,
                                          gsize length,
                                          const char *encoding,
                                          char delimiter,
                                          GError **error);
/* The same of bytes that need not be copied, a few thousand rows at a time: what is read only once,
 * row by row, takes no more memory however long it is. */
SafeguardExtract *safeguard_extract_read_part (
    const char *name, GBytes *bytes, const char *encoding, char delimiter, GError **error);
/* The rows of what safeguard_workbook_read_sheet() gave: all, or a few thousand at a time. NULL
 * with TOO_LARGE. */
SafeguardExtract *
safeguard_extract_read_sheet (const char *name, GBytes *cells, gboolean in_parts, GError **error);
/* The rows that come next, in place of those that it holds; none are left when it has no rows.
 * FALSE with TOO_LARGE. */
gboolean safeguard_extract_read_on (SafeguardExtract *self, GError **error);
/* Holds the first rows again. */
gboolean safeguard_extract_start_again (SafeguardExtract *self, GError **error);
/* Of a sheet its packed cells, among which each text stands as it is. */
const char *safeguard_extract_get_text (const SafeguardExtract *self, gsize *length);
/* How far it has come in its text, in bytes. */
gsize safeguard_extract_get_read (const SafeguardExtract *self);
/* The same text, divided by another delimiter. Not for a sheet. */
SafeguardExtract *
safeguard_extract_read_again (const SafeguardExtract *self, char delimiter, GError **error);
/* The lines below the first one of @row, as rows of their own. */
SafeguardExtract *safeguard_extract_read_below (const SafeguardExtract *self,
                                                const SafeguardExtractRow *row);
void safeguard_extract_free (SafeguardExtract *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardExtract, safeguard_extract_free)
const char *safeguard_extract_get_name (const SafeguardExtract *self);
guint safeguard_extract_get_n_rows (const SafeguardExtract *self);
const SafeguardExtractRow *safeguard_extract_get_row (const SafeguardExtract *self, guint row);

/* Whether it is a workbook that was saved with a password, ... */
gboolean safeguard_extract_is_encrypted (const char *text, gsize length);
/* ... and what is said of one. */
void safeguard_extract_refuse_encrypted (const char *name, GError **error);

/* The text of an extract, in UTF-8 but for single bytes of Windows-1252. Where that is so already,
 * it is no copy. NULL with NOT_UTF8 if it is a workbook. (transfer full) */
GBytes *
safeguard_extract_decode (const char *name, GBytes *bytes, const char *encoding, GError **error);
/* Without the NUL characters with which reports fill up what is shorter than its column. What is no
 * UTF-8 is read as Windows-1252: a wrong accent costs less than a lost row. (transfer full) */
char *safeguard_extract_mend (const char *text, gsize length);
