/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The HTTP server compiles this too, so it uses only GLib. */
#include <glib.h>
#include <string.h>

/* Converts a file's bytes to UTF-8. It reads UTF-16, then keeps a file that is valid UTF-8, then
 * follows @declared, which may be NULL. Otherwise any byte that is not part of a UTF-8 character is
 * Windows-1252. Returns NULL if the bytes are already UTF-8 with no NUL. For the rest, see
 * safeguard_encoding_convert(). (transfer full) */
GString *
safeguard_encoding_to_utf8 (const char *bytes, gsize length, const char *declared, gsize *invalid);

/* Converts from @encoding. If that is NULL or unknown, it reads UTF-8 and Windows-1252. NULs and a
 * byte order mark are kept. An invalid character becomes U+FFFD. *@invalid gets the offset of the
 * first one in the result, or G_MAXSIZE, and @invalid may be NULL. (transfer full) */
GString *
safeguard_encoding_convert (const char *bytes, gsize length, const char *encoding, gsize *invalid);

/* The encoding of a file that starts with @bytes. UTF-16 or a byte order mark takes priority over
 * @declared, which may be NULL. Returns NULL for UTF-8 and Windows-1252. */
const char *safeguard_encoding_choose (const char *bytes, gsize length, const char *declared);

/* Detects "UTF-16LE" or "UTF-16BE" from the first bytes. Returns NULL for any other encoding. */
const char *safeguard_encoding_of_start (const char *bytes, gsize n_bytes);

/* The length of any UTF-8 byte order mark: 3 or 0. */
static inline gsize
safeguard_encoding_measure_mark (const char *text, gsize length)
{
  return length >= 3 && memcmp (text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
}

/* The number of bytes before the first that is NUL or is not UTF-8. */
gsize safeguard_encoding_measure_utf8 (const char *text, gsize length);

/* The character of a byte in Windows-1252. The five that it does not have are U+FFFD. */
gunichar safeguard_encoding_windows_1252 (guint8 byte);
