/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-issue-private.h"
#include "safeguard-sheet-cells-private.h"

/* More than ten years of a busy account. */
#define SAFEGUARD_EXTRACT_MAX_BYTES (256 * 1024 * 1024)
/* Fields can be tiny, so a file could have more than fit in memory. Empty fields at the end of a
 * row are not stored, because formatting a distant column makes many. */
#define SAFEGUARD_EXTRACT_MAX_FIELDS 20000000
#define SAFEGUARD_EXTRACT_MAX_ROWS 5000000

/* Rows and fields from a CSV file or a workbook's sheet. An unreadable row does not affect the
 * others. It is immutable, unless it is read in batches. */
typedef struct _SafeguardExtract SafeguardExtract;

typedef struct
{
  guint line;        /* its first line, from 1 */
  guint n_lines;     /* more than 1 if a quoted field has line breaks */
  gsize below;       /* where the second of them begins in the text */
  const char **held; /* the first n_held fields. The rest are empty */
  guint n_held;
  guint n_fields;
  const char *fault;  /* why it cannot be read; NULL: it can */
  gboolean has_types; /* it comes from a workbook */
} SafeguardExtractRow;

/* Valid UTF-8, borrowed from the extract; "" where the row has no such field. */
static inline const char *
safeguard_extract_field (const SafeguardExtractRow *row, guint field)
{
  return field < row->n_held ? row->held[field] : "";
}

/* The field's typed value. A date's text is only for messages. */
static inline SafeguardCellValue
safeguard_extract_value (const SafeguardExtractRow *row, guint field)
{
  return row->has_types ? safeguard_sheet_get_value (safeguard_extract_field (row, field))
                        : (SafeguardCellValue){.type = SAFEGUARD_CELL_TYPE_TEXT};
}

/* @encoding is "UTF-8" or "WINDOWS-1252", and is used unless the text shows its own. Returns NULL
 * with TOO_LARGE, or with NOT_UTF8 for a workbook. */
SafeguardExtract *safeguard_extract_read (const char *name,
                                          const char *text,
                                          gsize length,
                                          const char *encoding,
                                          char delimiter,
                                          GError **error);
/* The same, without copying the bytes. It reads a few thousand rows at a time, so memory does not
 * grow with the file. */
SafeguardExtract *safeguard_extract_read_part (
    const char *name, GBytes *bytes, const char *encoding, char delimiter, GError **error);
/* The rows of what safeguard_workbook_read_sheet() gave: all, or a few thousand at a time. NULL
 * with TOO_LARGE. */
SafeguardExtract *
safeguard_extract_read_sheet (const char *name, GBytes *cells, gboolean in_parts, GError **error);
/* Replaces the rows with the next batch, which is empty at the end. Fails with TOO_LARGE. */
gboolean safeguard_extract_read_on (SafeguardExtract *self, GError **error);
/* Goes back to the first batch. */
gboolean safeguard_extract_start_again (SafeguardExtract *self, GError **error);
/* For a sheet, this is its packed cells, which contain each text unchanged. */
const char *safeguard_extract_get_text (const SafeguardExtract *self, gsize *length);
/* The number of bytes read so far. */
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

/* Whether the file is a workbook with a password. */
gboolean safeguard_extract_is_encrypted (const char *text, gsize length);
/* Sets the error for such a workbook. */
void safeguard_extract_refuse_encrypted (const char *name, GError **error);

/* As safeguard_encoding_salvage_bytes(), but returns NULL with NOT_UTF8 for a workbook.
 * (transfer full) */
GBytes *
safeguard_extract_decode (const char *name, GBytes *bytes, const char *encoding, GError **error);
