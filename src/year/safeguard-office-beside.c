/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Tells what people wrote, and an earlier report, from an office's tables. */
#include "safeguard-office-beside-private.h"

#include <string.h>

#include "safeguard-encoding-private.h"

/* Some ten thousand words: a longer file is taken for a table. */
#define LONGEST_WRITING 65536

/* In a sentence a blank follows a comma, unless that stands in a number. */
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
safeguard_office_is_writing (const char *name, GBytes *bytes)
{
  static const char *const known[] = {"foreword.txt", "effect.txt", "scrutineer.txt", NULL};
  g_autofree char *base = g_path_get_basename (name), *small = g_ascii_strdown (base, -1);
  g_autofree char *decoded = NULL;
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);

  if (!g_str_has_suffix (small, ".txt") || strcmp (small, SAFEGUARD_YEAR_MAPPING) == 0)
    return FALSE;
  if (length == 0 || g_strv_contains (known, small))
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
