/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the files of this folder share. No other module includes it. */
#pragma once

#include <glib.h>

#include "safeguard-loader-private.h"

/* --- safeguard-record-copies.c */

/* @records are SafeguardLoaded with the same area, kind and id. This sets their states, and returns
 * them in the order in which to report them. (transfer container) */
GPtrArray *safeguard_copies_compare (GPtrArray *records);

/* --- safeguard-record-file.c */

gboolean safeguard_record_piece_is_concern (const SafeguardRecordPiece *self);
/* Returns NULL unless @json is a string with no escapes. (transfer full) */
char *safeguard_slice_copy_plain_string (SafeguardSlice json);
/* Whether @start is how we begin a stored record. */
gboolean safeguard_record_file_has_usual_start (GBytes *start);

/* Whether the decoded @text is one or more whole objects. If so, this gives the first and last. */
gboolean
safeguard_record_file_find_objects (GBytes *text, SafeguardSlice *first, SafeguardSlice *last);
gboolean safeguard_slice_contains (SafeguardSlice text, const char *sought);
gboolean safeguard_slice_contains_bytes (SafeguardSlice text, const char *sought, gsize n);
SafeguardSlice safeguard_slice_from_bytes (GBytes *bytes);

/* --- safeguard-file-content.c */

/* Whether the extension is that of a document, a workbook, a picture or a recording. */
gboolean safeguard_file_is_document (const char *name);
/* Returns "a.json" for a name such as "a.json.part", and otherwise NULL. (transfer full) */
char *safeguard_file_find_original (const char *name);
/* Reads no more of the file than it needs to. Returns FALSE if the file cannot be read. A zip
 * file in which a search finds no sign of records does not count as an archive. */
gboolean
safeguard_file_inspect_path (const char *path, SafeguardFileContent *content, gboolean *is_archive);
