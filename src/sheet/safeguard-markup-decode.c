/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Follows the encoding that an XML file or a web page declares. */
#include "safeguard-markup-private.h"

#include <string.h>

#include "safeguard-encoding-private.h"

/* The declaration is shorter. */
#define START 1024

#define IN_XML "^<\\?xml\\s[^>]*?\\bencoding\\s*=\\s*[\"']([\\w.:-]+)[\"']"
#define IN_HTML "(?i)<meta\\s[^>]*?\\bcharset\\s*=\\s*[\"']?([\\w.:-]+)"

/* Returns NULL if no encoding is declared. (transfer full) */
static char *
find_declared (const char *pattern, const char *start, gsize length)
{
  g_autoptr (GRegex) declaration = g_regex_new (pattern, G_REGEX_RAW, 0, NULL);
  g_autoptr (GMatchInfo) found = NULL;

  return length > 0
                 && g_regex_match_full (declaration, start, (gssize)MIN (length, START), 0, 0,
                                        &found, NULL)
             ? g_match_info_fetch (found, 1)
             : NULL;
}

char *
safeguard_markup_decode_page (GBytes *bytes)
{
  g_autofree char *declared
      = find_declared (IN_HTML, g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes));
  g_autoptr (GBytes) text = safeguard_encoding_salvage_bytes (bytes, declared);

  return g_strchug (safeguard_encoding_dup_string (text));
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
  g_autofree char *declared = NULL;
  const char *encoding, *start = NULL;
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
  declared = find_declared (IN_XML, start, length);
  encoding = safeguard_encoding_choose (start, length, declared);
  g_input_stream_skip (buffered, measure_mark (start, length), NULL, NULL);

  return encoding != NULL ? convert (name, buffered, encoding, error) : g_steal_pointer (&buffered);
}
