/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <stdio.h>

#include "safeguard-json-private.h"

/* JSON that may be too large to keep in memory. */

/* The longest answer about files that the JSON interface returns. */
#define SAFEGUARD_JSON_MAX_BYTES (768 * 1024 * 1024)

/* Writes the same bytes as safeguard_json_new(), but to @stream, a buffer at a time. */
SafeguardJson *safeguard_json_new_stream (FILE *stream);
/* Writes the rest and a line break. Returns FALSE if any write failed. */
gboolean safeguard_json_end_stream (SafeguardJson *self);
/* The same for a GOutputStream, which is not closed. */
SafeguardJson *safeguard_json_new_output (GOutputStream *stream, GCancellable *cancellable);
gboolean safeguard_json_end_output (SafeguardJson *self, GError **error);

/* Like safeguard_json_new(), for a text of at most @max_bytes. Once a twelfth of that is written,
 * the members of table rows are no longer indented. */
SafeguardJson *safeguard_json_new_limited (gsize max_bytes);
/* Returns NULL with TOO_LARGE if the text passed its limit or did not fit in memory.
 * (transfer full) */
char *safeguard_json_end_limited (SafeguardJson *self, GError **error);
