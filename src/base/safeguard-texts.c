/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-texts-private.h"

const char *
safeguard_texts_print (GStringChunk *texts, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);

  g_autofree char *text = g_strdup_vprintf (format, arguments);

  va_end (arguments);

  return g_string_chunk_insert_const (texts, text);
}
