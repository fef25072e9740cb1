/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Opens a file or standard input for the command, and looks ahead without consuming it. */
#include "safeguard-cli-input-private.h"

#include <string.h>

#include "safeguard-cli-system-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-file-private.h"

/* A file in UTF-16 is converted as it is read: its lines end with two bytes, of which one is 0. */
static GDataInputStream *
decode (GInputStream *bytes)
{
  g_autoptr (GInputStream) buffered = g_buffered_input_stream_new (bytes);
  GBufferedInputStream *buffer = G_BUFFERED_INPUT_STREAM (buffered);
  gsize size = 0;
  gssize added = 1;

  /* The real read will report any error. */
  while (size < 4 && added > 0)
    {
      added = g_buffered_input_stream_fill (buffer, -1, NULL, NULL);
      g_buffered_input_stream_peek_buffer (buffer, &size);
    }

  const char *encoding
      = safeguard_encoding_of_start (g_buffered_input_stream_peek_buffer (buffer, &size), size);
  if (encoding == NULL)
    return g_data_input_stream_new (buffered);

  g_autoptr (GCharsetConverter) converter = g_charset_converter_new ("UTF-8", encoding, NULL);
  g_autoptr (GInputStream) converted
      = g_converter_input_stream_new (buffered, G_CONVERTER (converter));

  return g_data_input_stream_new (converted);
}

GDataInputStream *
safeguard_cli_open_input (const char *file, GError **error)
{
  /* There is one stream for the whole run, because its buffer has the bytes that were peeked at. */
  static GDataInputStream *standard = NULL;

  if (strcmp (file, "-") != 0)
    {
      g_autoptr (GInputStream) bytes = safeguard_file_open (file, error);

      return bytes != NULL ? decode (bytes) : NULL;
    }
  if (standard == NULL)
    {
      g_autoptr (GInputStream) bytes = safeguard_cli_standard_input ();

      standard = decode (bytes);
    }

  return g_object_ref (standard);
}

static gsize
skip_blank (const char *text, gsize from, gsize size)
{
  while (from < size && strchr (" \t\r\n", text[from]) != NULL && text[from] != '\0')
    from++;

  return from;
}

/* Finds the end of the first line that is not blank, and the start of the next. Returns FALSE if
 * more input is needed. */
static gboolean
find_second (const char *text, gsize size, gsize *end, gsize *next)
{
  gsize mark = safeguard_encoding_measure_mark (text, size);
  gsize first = skip_blank (text, mark, size);
  const char *feed = memchr (text + first, '\n', size - first);

  if (feed == NULL)
    return FALSE;
  *end = (gsize)(feed - text);
  *next = skip_blank (text, *end, size);

  return *next < size;
}

char *
safeguard_cli_peek_line (GDataInputStream *input, gsize limit, char *follows)
{
  GBufferedInputStream *buffer = G_BUFFERED_INPUT_STREAM (input);
  gsize size, end, next;

  for (;;)
    {
      const char *text = g_buffered_input_stream_peek_buffer (buffer, &size);

      if (find_second (text, size, &end, &next))
        {
          *follows = text[next];
          return g_strndup (text, end);
        }
      if (size > limit)
        return NULL;
      if (size == g_buffered_input_stream_get_buffer_size (buffer))
        g_buffered_input_stream_set_buffer_size (buffer, size * 2);
      /* The real read will report any error. */
      if (g_buffered_input_stream_fill (buffer, -1, NULL, NULL) <= 0)
        return NULL;
    }
}

gboolean
safeguard_cli_begins_with (GDataInputStream *input, const char *signs)
{
  GBufferedInputStream *buffer = G_BUFFERED_INPUT_STREAM (input);

  for (;;)
    {
      gsize size, seen = 0;
      const char *text = g_buffered_input_stream_peek_buffer (buffer, &size);
      gsize at = skip_blank (text, safeguard_encoding_measure_mark (text, size), size);

      while (at < size && signs[seen] != '\0' && text[at] == signs[seen])
        {
          at = skip_blank (text, at + 1, size);
          seen++;
        }
      if (signs[seen] == '\0' || at < size)
        return signs[seen] == '\0';
      if (size == g_buffered_input_stream_get_buffer_size (buffer))
        g_buffered_input_stream_set_buffer_size (buffer, size * 2);
      /* The real read will report any error. */
      if (g_buffered_input_stream_fill (buffer, -1, NULL, NULL) <= 0)
        return FALSE;
    }
}
