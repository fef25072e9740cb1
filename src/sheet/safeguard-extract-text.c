/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gets a table's text, and rejects a file that is not text. */
#include "safeguard-extract-private.h"

#include "safeguard-encoding-private.h"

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

GBytes *
safeguard_extract_decode (const char *name, GBytes *bytes, const char *encoding, GError **error)
{
  return is_text (name, g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes), error)
             ? safeguard_encoding_salvage_bytes (bytes, encoding)
             : NULL;
}
