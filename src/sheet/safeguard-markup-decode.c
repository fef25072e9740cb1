/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds an XML file's encoding from its declaration. */
#include "safeguard-markup-private.h"

#include <string.h>

#include "safeguard-encoding-private.h"

/* The declaration is shorter. */
#define START 1024

/* As the declaration names it; NULL if there is none. (transfer full) */
static char *
find_declared (const char *start, gsize length)
{
  g_autoptr (GRegex) declaration = g_regex_new (
      "^<\\?xml\\s[^>]*?\\bencoding\\s*=\\s*[\"']([\\w.:-]+)[\"']", G_REGEX_RAW, 0, NULL);
  g_autoptr (GMatchInfo) found = NULL;

  return g_regex_match_full (declaration, start, (gssize)length, 0, 0, &found, NULL)
             ? g_match_info_fetch (found, 1)
             : NULL;
}

/* Programs often declare UTF-16, which they use in memory, but save UTF-8. So a Unicode encoding
 * counts only if the bytes show it. */
static gboolean
is_unicode (const char *encoding)
{
  static const char *const names[]
      = {"UTF8", "UTF-8", "UTF16", "UTF-16", "UTF32", "UTF-32", "UCS", "ISO-10646", "UNICODE"};

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (g_ascii_strncasecmp (encoding, names[i], strlen (names[i])) == 0)
      return TRUE;

  return FALSE;
}

/* The bytes take priority over the declaration. Returns NULL for UTF-8. (transfer full) */
static char *
find_encoding (const char *start, gsize length)
{
  const char *shown = safeguard_encoding_of_start (start, length);
  g_autofree char *declared = NULL;

  if (shown != NULL)
    return g_strdup (shown);
  if (length >= 4 && memcmp (start, "\0\0\0<", 4) == 0)
    return g_strdup ("UTF-32BE");
  if (safeguard_encoding_measure_mark (start, length) > 0)
    return NULL;
  declared = find_declared (start, length);

  return declared == NULL || is_unicode (declared) ? NULL : g_steal_pointer (&declared);
}

/* GLib treats a byte order mark as text. */
static gsize
measure_mark (const char *start, gsize length)
{
  if (length >= 2 && (memcmp (start, "\xff\xfe", 2) == 0 || memcmp (start, "\xfe\xff", 2) == 0))
    return 2;

  return safeguard_encoding_measure_mark (start, length);
}

/* g_charset_converter_new() can crash on an encoding that iconv does not know. */
static gboolean
can_convert (const char *encoding)
{
  GIConv trial = g_iconv_open ("UTF-8", encoding);

  if (trial == (GIConv)-1)
    return FALSE;
  g_iconv_close (trial);

  return TRUE;
}

static GInputStream *
convert (const char *name, GInputStream *stream, const char *encoding, GError **error)
{
  g_autoptr (GCharsetConverter) converter
      = can_convert (encoding) ? g_charset_converter_new ("UTF-8", encoding, NULL) : NULL;
  SafeguardPlace place = {name, 1, 0, NULL};

  if (converter != NULL)
    return g_converter_input_stream_new (stream, G_CONVERTER (converter));
  safeguard_error_set (error, SAFEGUARD_ERROR_NOT_UTF8, &place, NULL,
                       "the XML declares an unknown encoding");

  return NULL;
}

GInputStream *
safeguard_markup_decode (const char *name, GInputStream *stream, GError **error)
{
  g_autoptr (GInputStream) buffered = g_buffered_input_stream_new_sized (stream, START);
  GBufferedInputStream *buffer = G_BUFFERED_INPUT_STREAM (buffered);
  g_autofree char *encoding = NULL;
  const char *start = NULL;
  gsize length = 0;
  gssize added = 1;

  g_filter_input_stream_set_close_base_stream (G_FILTER_INPUT_STREAM (buffered), FALSE);
  while (length < START && added > 0)
    {
      added = g_buffered_input_stream_fill (buffer, -1, NULL, error);
      start = g_buffered_input_stream_peek_buffer (buffer, &length);
    }
  if (added < 0)
    return NULL;
  encoding = find_encoding (start, length);
  g_input_stream_skip (buffered, measure_mark (start, length), NULL, NULL);

  return encoding != NULL ? convert (name, buffered, encoding, error) : g_steal_pointer (&buffered);
}
