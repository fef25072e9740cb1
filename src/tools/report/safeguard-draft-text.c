/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the paragraphs of a draft in plain text. */
#include "safeguard-draft-private.h"

#include <string.h>

/* Whether a figure comes straight after a separator. In a sentence, a space follows a comma. */
static gboolean
is_table_row (const char *line, gsize length)
{
  for (gsize i = 1; i + 1 < length; i++)
    if ((line[i] == '\t' || line[i] == ';' || line[i] == '|'
         || (line[i] == ',' && !g_ascii_isdigit (line[i - 1])))
        && (g_ascii_isdigit (line[i + 1]) || line[i + 1] == '"' || line[i + 1] == "£"[0]))
      return TRUE;

  return FALSE;
}

static gsize
measure_line (const char *line, const char *end)
{
  const char *newline = memchr (line, '\n', (gsize)(end - line));

  return (gsize)((newline != NULL ? newline + 1 : end) - line);
}

static gboolean
is_blank (const char *line, gsize length)
{
  while (length > 0 && g_ascii_isspace (line[length - 1]))
    length--;

  return length == 0;
}

gboolean
safeguard_drafting_read_text (SafeguardDrafting *self, const char *text, gsize length)
{
  g_autofree char *name = g_ascii_strdown (self->name, -1);
  const char *end = text + length;
  gsize n_lines = 0, n_rows = 0, n;

  if (!g_str_has_suffix (name, ".txt") && !g_str_has_suffix (name, ".md"))
    return FALSE;
  for (const char *line = text; line < end; line += n)
    {
      n = measure_line (line, end);
      n_lines += !is_blank (line, n);
      n_rows += is_table_row (line, n);
    }
  if (2 * n_rows >= n_lines)
    return FALSE;
  for (const char *line = text; line < end; line += n)
    {
      n = measure_line (line, end);
      if (is_blank (line, n) || (n > 2 && strchr ("-*#", line[0]) != NULL && line[1] == ' '))
        safeguard_drafting_end_paragraph (self);
      safeguard_drafting_add_text (self, line, n);
    }

  return TRUE;
}
