/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-error-private.h"

/* Converts a file's bytes to UTF-8. It accepts UTF-8, UTF-16 with or without a byte order mark, and
 * Windows-1252 if nothing else fits. *@text and *@length are updated, and any byte order mark is
 * kept. The caller frees *@decoded, which is set only after a conversion. Fails with NOT_UTF8 or
 * CONTAINS_NUL, and the position. (transfer full) */
gboolean safeguard_encoding_decode (
    const char *name, const char **text, gsize *length, char **decoded, GError **error);

/* Detects "UTF-16LE" or "UTF-16BE" from the first bytes. Returns NULL for any other encoding. */
const char *safeguard_encoding_of_start (const char *bytes, gsize n_bytes);

/* The length of any UTF-8 byte order mark: 3 or 0. */
gsize safeguard_encoding_measure_mark (const char *text, gsize length);

/* The line and column of a byte, both from 1. The text before it must be UTF-8. */
void safeguard_encoding_place (const char *text, gsize offset, SafeguardPlace *place);

/* The character of a byte in Windows-1252. The five that it does not have are U+FFFD. */
gunichar safeguard_encoding_windows_1252 (guint8 byte);
