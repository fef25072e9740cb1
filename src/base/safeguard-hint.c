/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-hint-private.h"

#include <string.h>

char *
safeguard_hints_fill (const char *hinted, SafeguardWriteHint write)
{
  if (hinted == NULL)
    return NULL;

  GString *text = g_string_new (NULL);
  const char *rest = hinted, *start, *middle, *end;

  while ((start = strchr (rest, *SAFEGUARD_HINT_START)) != NULL
         && (middle = strchr (start, *SAFEGUARD_HINT_WORDS)) != NULL
         && (end = strchr (middle, *SAFEGUARD_HINT_END)) != NULL)
    {
      /* A name that the message quotes may have the same control character. */
      for (const char *c = start; c < middle; c++)
        if (*c == *SAFEGUARD_HINT_START)
          start = c;

      g_autofree char *id = g_strndup (start + 1, (gsize)(middle - start - 1));
      g_autofree char *words = g_strndup (middle + 1, (gsize)(end - middle - 1));

      g_string_append_len (text, rest, start - rest);
      if (write != NULL)
        write (text, id, words);
      else
        g_string_append (text, words);
      rest = end + 1;
    }
  g_string_append (text, rest);

  return g_string_free (text, FALSE);
}
