/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-quote-private.h"

#include <string.h>

#ifdef G_OS_WIN32
/* A backslash is ordinary, unless it is in a run that ends at a quotation mark. */
static void
append_escaped (GString *word, const char *c)
{
  char after_run = c[strspn (c, "\\")];

  if (after_run == '"' || after_run == '\0')
    g_string_append_c (word, '\\');
  g_string_append_c (word, *c);
}
#else
static void
append_escaped (GString *word, const char *c)
{
  if (strchr ("\"$`\\", *c) != NULL)
    g_string_append_c (word, '\\');
  /* Within double quotes, Bash expands "!" from its history, and keeps a backslash before it. */
  if (*c == '!')
    g_string_append (word, "\"\\!\"");
  else
    g_string_append_c (word, *c);
}
#endif

char *
safeguard_cli_quote (const char *value)
{
  GString *word = g_string_new (NULL);
  gboolean is_plain = TRUE;

  for (const char *c = value; *c != '\0'; c++)
    {
      is_plain &= g_ascii_isalnum (*c) || *c == '-' || *c == '_';
      append_escaped (word, c);
    }
  if (!is_plain)
    g_string_append_c (g_string_prepend_c (word, '"'), '"');

  return g_string_free (word, FALSE);
}
