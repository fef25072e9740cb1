/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decodes a file. Evidence in the file takes priority over a stated encoding. */
#include "safeguard-extract-private.h"

#include "safeguard-encoding-private.h"

#include <errno.h>
#include <string.h>

/* Signatures of files that are not text, whatever their names. */
static const struct
{
  const char *bytes;
  gsize length;
  const char *what;
} others[] = {
    {"PK\x03\x04", 4, "a workbook (.xlsx or .ods)"},
    {"\xd0\xcf\x11\xe0", 4, "an old Excel workbook (.xls)"},
    {"%PDF", 4, "a PDF"},
    {"<", 1, "a web page or XML"},
};

gboolean
safeguard_extract_is_encrypted (const char *text, gsize length)
{
  static const char name[] = "E\0n\0c\0r\0y\0p\0t\0e\0d\0P\0a\0c\0k\0a\0g\0e";

  if (length < 4 || memcmp (text, "\xd0\xcf\x11\xe0", 4) != 0)
    return FALSE;
  for (gsize i = 4; i + sizeof name <= length; i++)
    if (memcmp (text + i, name, sizeof name) == 0)
      return TRUE;

  return FALSE;
}

void
safeguard_extract_refuse_encrypted (const char *name, GError **error)
{
  SafeguardPlace place = {name, 0, 0, NULL};
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_NOT_UTF8, &place, "the workbook is protected by a password",
      "Open the workbook, save a copy with no password, and use the copy.");

  safeguard_error_set_issue (error, issue);
}

static gboolean
is_text (const char *name, const char *text, gsize length, GError **error)
{
  const char *what = NULL;

  if (safeguard_extract_is_encrypted (text, length))
    {
      safeguard_extract_refuse_encrypted (name, error);
      return FALSE;
    }
  for (gsize i = 0; i < G_N_ELEMENTS (others); i++)
    if (length >= others[i].length && memcmp (text, others[i].bytes, others[i].length) == 0)
      what = others[i].what;
  if (what == NULL)
    return TRUE;

  SafeguardPlace place = {name, 0, 0, NULL};
  g_autofree char *message = g_strdup_printf ("the file is %s, but it must be CSV", what);
  g_autoptr (SafeguardIssue) issue
      = safeguard_issue_new_advised (SAFEGUARD_ERROR_NOT_UTF8, &place, message,
                                     "Save or export the table as CSV, and use that file.");

  safeguard_error_set_issue (error, issue);

  return FALSE;
}

/* An invalid byte or pair becomes U+FFFD. */
static GBytes *
convert (const char *text, gsize length, const char *encoding)
{
  GIConv converter = g_iconv_open ("UTF-8", encoding);
  gsize unit = g_str_has_prefix (encoding, "UTF-16") ? 2 : 1;
  GString *out = g_string_sized_new (length + 16);
  char buffer[4096];

  g_assert (converter != (GIConv)-1);
  while (length > 0)
    {
      char *from = (char *)text, *to = buffer;
      gsize rest = length, room = sizeof buffer;
      gsize done = g_iconv (converter, &from, &rest, &to, &room);

      g_string_append_len (out, buffer, to - buffer);
      text = from;
      length = rest;
      if (done != (gsize)-1 || errno == E2BIG)
        continue;
      g_string_append (out, "\357\277\275");
      text += MIN (unit, length);
      length -= MIN (unit, length);
    }
  g_iconv_close (converter);

  return g_string_free_to_bytes (out);
}

/* With no known encoding, uses UTF-8, or Windows-1252 if nothing else fits. A mixture is left for
 * decoding one character at a time. */
static GBytes *
decode_plain (const char *name, GBytes *bytes)
{
  gsize length;
  const char *data = g_bytes_get_data (bytes, &length), *read = data != NULL ? data : "";
  gsize n = length;
  g_autofree char *decoded = NULL;

  if (!safeguard_encoding_decode (name, &read, &n, &decoded, NULL))
    return g_bytes_ref (bytes);

  return decoded != NULL ? g_bytes_new_take (g_steal_pointer (&decoded), n) : g_bytes_ref (bytes);
}

GBytes *
safeguard_extract_decode (const char *name, GBytes *bytes, const char *encoding, GError **error)
{
  gsize length;
  const char *data = g_bytes_get_data (bytes, &length), *text = data != NULL ? data : "";
  const char *shown = safeguard_encoding_of_start (text, length);
  gsize mark = safeguard_encoding_measure_mark (text, length);

  if (!is_text (name, text, length, error))
    return NULL;
  if (mark > 0)
    return g_bytes_new_from_bytes (bytes, mark, length - mark);
  if (shown == NULL && strcmp (encoding, "UTF-8") == 0)
    return decode_plain (name, bytes);
  /* In practice, non-ASCII text in Windows-1252 is never valid UTF-8. */
  if (shown == NULL && g_utf8_validate (text, (gssize)length, NULL))
    return g_bytes_ref (bytes);
  if (shown != NULL && ((guint8)*text == 0xff || (guint8)*text == 0xfe))
    {
      text += 2;
      length -= 2;
    }

  return convert (text, length, shown != NULL ? shown : encoding);
}

char *
safeguard_extract_mend (const char *text, gsize length)
{
  GString *out = g_string_sized_new (length + 8);

  for (const char *end = text + length, *bad; text < end; text = bad + 1)
    {
      gboolean good = g_utf8_validate (text, end - text, &bad);

      g_string_append_len (out, text, bad - text);
      if (good)
        break;
      if (*bad != '\0')
        g_string_append_unichar (out, safeguard_encoding_windows_1252 ((guint8)*bad));
    }

  return g_string_free (out, FALSE);
}
