/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Names in C# and Java cannot have hyphens, so their serialisers use capitals. */
#include "safeguard-camel-case-private.h"

/* @at is not the first character. */
static gboolean
starts_word (const char *at)
{
  if (g_ascii_isdigit (*at))
    return !g_ascii_isdigit (at[-1]);

  return g_ascii_isupper (*at) && (!g_ascii_isupper (at[-1]) || g_ascii_islower (at[1]));
}

char *
safeguard_camel_case_to_id (const char *name)
{
  gboolean has_words = FALSE;

  for (const char *at = name; *at != '\0'; at++)
    {
      if (!g_ascii_isalnum (*at))
        return NULL;
      has_words |= at > name && starts_word (at);
    }
  if (!has_words)
    return NULL;

  GString *id = g_string_new (NULL);

  for (const char *at = name; *at != '\0'; at++)
    {
      if (at > name && starts_word (at))
        g_string_append_c (id, '-');
      g_string_append_c (id, g_ascii_tolower (*at));
    }

  return g_string_free (id, FALSE);
}
