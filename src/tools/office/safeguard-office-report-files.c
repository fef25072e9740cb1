/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Distinguishes written sections and earlier reports from tables. */
#include "safeguard-office-report-files-private.h"

#include <string.h>

#include "safeguard-encoding-private.h"

/* About ten thousand words. A longer file is treated as a table. */
#define LONGEST_WRITING 65536

/* In a sentence, a space follows a comma unless it is inside a number. */
static gboolean
has_cells (const char *line)
{
  for (const char *at = line; (at = strpbrk (at, "\t|,;")) != NULL; at++)
    if (*at == '\t' || *at == '|'
        || (at[1] != ' ' && at[1] != '\0'
            && (at == line || !g_ascii_isdigit (at[-1]) || !g_ascii_isdigit (at[1]))))
      return TRUE;

  return FALSE;
}

static gboolean
is_in_sentences (const char *text)
{
  g_auto (GStrv) lines = g_strsplit_set (text, "\r\n", -1);
  guint n_lines = 0, n_rows = 0, n_lists = 0;

  for (guint i = 0; lines[i] != NULL; i++)
    {
      const char *line = g_strstrip (lines[i]), *mark = strpbrk (line, ",;");

      if (*line == '\0')
        continue;
      n_lines++;
      n_rows += has_cells (line);
      n_lists += mark != NULL && strpbrk (mark + 1, ",;") != NULL
                 && (n_lines > 1 || strchr (line, '.') == NULL);
    }

  return n_lines < 2 || (2 * n_rows <= n_lines && n_lists < n_lines);
}

gboolean
safeguard_office_is_document (const char *name)
{
  static const char *const endings[]
      = {".docx", ".docm", ".doc", ".odt", ".rtf", ".pdf", ".pages", ".md", NULL};
  g_autofree char *small = g_ascii_strdown (name, -1);
  const char *ending = strrchr (small, '.');

  return ending != NULL && g_strv_contains (endings, ending);
}

gboolean
safeguard_office_is_always_written (const char *name)
{
  g_autofree char *base = g_path_get_basename (name), *small = g_ascii_strdown (base, -1);

  return g_str_has_prefix (small, "foreword.") || g_str_has_prefix (small, "effect.")
         || g_str_has_prefix (small, "scrutineer.");
}

gboolean
safeguard_office_is_writing (const char *name, GBytes *bytes)
{
  g_autofree char *base = g_path_get_basename (name), *small = g_ascii_strdown (base, -1);
  g_autofree char *decoded = NULL;
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);

  if (safeguard_office_is_document (name))
    return TRUE;
  if (!g_str_has_suffix (small, ".txt") || strcmp (small, SAFEGUARD_YEAR_MAPPING) == 0)
    return FALSE;
  if (length == 0 || safeguard_office_is_always_written (name))
    return TRUE;
  if (length > LONGEST_WRITING || !safeguard_encoding_decode (name, &text, &length, &decoded, NULL))
    return FALSE;

  g_autofree char *whole = g_strndup (text, length);

  return is_in_sentences (whole);
}

gboolean
safeguard_office_is_report (const char *name)
{
  g_autofree char *base = g_path_get_basename (name), *small = g_ascii_strdown (base, -1);

  return strstr (small, "report") != NULL && safeguard_office_is_json (name);
}

gboolean
safeguard_office_is_json (const char *name)
{
  const char *ending = strrchr (name, '.');

  return ending != NULL && g_ascii_strcasecmp (ending, ".json") == 0;
}

gboolean
safeguard_office_is_census (const char *name)
{
  const char *ending = strrchr (name, '.');

  return ending != NULL && g_ascii_strcasecmp (ending, ".xml") == 0;
}

gboolean
safeguard_office_is_mapping (const char *name)
{
  g_autofree char *base = g_path_get_basename (name);

  return g_ascii_strcasecmp (base, SAFEGUARD_YEAR_MAPPING) == 0;
}

gboolean
safeguard_office_is_beside (const char *name, GBytes *bytes)
{
  return safeguard_office_is_report (name) || safeguard_office_is_writing (name, bytes);
}
