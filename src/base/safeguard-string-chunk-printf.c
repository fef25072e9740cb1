/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Formats a string as printf() does, and stores it in a GStringChunk. */
#include "safeguard-string-chunk-printf-private.h"

const char *
safeguard_texts_print (GStringChunk *texts, const char *format, ...)
{
  va_list arguments;
  char buffer[256];

  va_start (arguments, format);

  int length = g_vsnprintf (buffer, sizeof buffer, format, arguments);

  va_end (arguments);
  if (length >= 0 && length < (int)sizeof buffer)
    return g_string_chunk_insert_const (texts, buffer);
  va_start (arguments, format);

  g_autofree char *text = g_strdup_vprintf (format, arguments);

  va_end (arguments);

  return g_string_chunk_insert_const (texts, text);
}
