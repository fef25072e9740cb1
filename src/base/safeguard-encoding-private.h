/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-error-private.h"
#include "safeguard-to-utf8-private.h"

/* Converts a file's bytes with safeguard_encoding_to_utf8(). *@text and *@length are updated, and
 * any byte order mark is kept. The caller frees *@decoded, which is set only after a conversion.
 * Fails with CONTAINS_NUL, or NOT_UTF8 for damaged UTF-16, and the position. */
gboolean safeguard_encoding_decode (
    const char *name, const char **text, gsize *length, char **decoded, GError **error);
/* The same, without the byte order mark. If a NUL follows @bytes, one follows the result.
 * (transfer full) */
GBytes *safeguard_encoding_decode_bytes (const char *name, GBytes *bytes, GError **error);

/* The same for readers that must not fail, because a lost character is better than a lost row or
 * missed danger. It removes NULs, which reports use as padding. @declared may be NULL.
 * (transfer full) */
GBytes *safeguard_encoding_salvage_bytes (GBytes *bytes, const char *declared);
/* The same, as a string. (transfer full) */
char *safeguard_encoding_salvage (const char *bytes, gsize length);

/* Copies decoded bytes to a string. (transfer full) */
char *safeguard_encoding_dup_string (GBytes *text);

/* Checks a caller's string, which must already be UTF-8. Fails with NOT_UTF8 and the position. */
gboolean
safeguard_encoding_check (const char *name, const char *text, gsize length, GError **error);

/* The length of the text, without any incomplete UTF-8 character at its end. */
gsize safeguard_encoding_without_cut_character (const char *text, gsize length);

/* The line and column of a byte, both from 1. The text before it must be UTF-8. */
void safeguard_encoding_place (const char *text, gsize offset, SafeguardPlace *place);
