/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-quote-private.h"

char *
safeguard_cli_quote (const char *value)
{
  GString *word = g_string_new (NULL);
  gboolean is_plain = TRUE;

  for (const char *c = value; *c != '\0'; c++)
    {
      is_plain &= g_ascii_isalnum (*c) || *c == '-' || *c == '_';
      if (*c == '"' || *c == '$' || *c == '`' || *c == '\\')
        g_string_append_c (word, '\\');
      /* Within double quotes, Bash expands "!" from its history, and keeps a backslash before it.
       */
      if (*c == '!')
        g_string_append (word, "\"\\!\"");
      else
        g_string_append_c (word, *c);
    }
  if (!is_plain)
    g_string_append_c (g_string_prepend_c (word, '"'), '"');

  return g_string_free (word, FALSE);
}
