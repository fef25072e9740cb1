/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-error-private.h"

/* The one place where the bytes of a text, as whoever saved it left them, become UTF-8. Read are
 * UTF-8, UTF-16 by its mark of byte order or by its pattern, and Windows-1252 where it can be
 * nothing else. *@text and *@length, which hold the bytes, become the text, in *@decoded (transfer
 * full) if it had to be converted. A mark stays before the text. FALSE with NOT_UTF8 or
 * CONTAINS_NUL, at the place. */
gboolean safeguard_encoding_decode (
    const char *name, const char **text, gsize *length, char **decoded, GError **error);

/* The name, as iconv knows it, of the encoding that the first bytes of a text are marked with or
 * show by their pattern, "UTF-16LE" or "UTF-16BE"; NULL where there is nothing to convert. */
const char *safeguard_encoding_of_start (const char *bytes, gsize n_bytes);

/* The bytes of the mark of byte order with which a text in UTF-8 begins: 3, or 0. */
gsize safeguard_encoding_measure_mark (const char *text, gsize length);

/* Line and column of a byte of a text, both from 1; what stands before it is UTF-8. */
void safeguard_encoding_place (const char *text, gsize offset, SafeguardPlace *place);

/* The character of a byte in Windows-1252. The five that it does not have are U+FFFD. */
gunichar safeguard_encoding_windows_1252 (guint8 byte);
