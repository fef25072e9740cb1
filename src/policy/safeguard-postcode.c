/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-postcode-private.h"

#include <string.h>

#define LETTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define SECOND_HALF 3

/* One or two letters and a digit, and then at most one more letter or digit. */
static gboolean
is_first_half (const char *word, gsize length)
{
  gsize letters = strspn (word, LETTERS);

  return (letters == 1 || letters == 2) && g_ascii_isdigit (word[letters])
         && (length == letters + 1
             || (length == letters + 2 && g_ascii_isalnum (word[letters + 1])));
}

static gboolean
is_second_half (const char *word)
{
  return g_ascii_isdigit (word[0]) && strspn (word + 1, LETTERS) == SECOND_HALF - 1;
}

char *
safeguard_postcode_find_district (const char *text)
{
  g_autofree char *capitals = g_ascii_strup (text, -1);
  g_auto (GStrv) words = g_strsplit (g_strcanon (capitals, LETTERS "0123456789", ' '), " ", -1);

  for (guint i = 0; words[i] != NULL; i++)
    {
      gsize length = strlen (words[i]);

      if (length > SECOND_HALF && is_second_half (words[i] + length - SECOND_HALF))
        length -= SECOND_HALF;
      if (is_first_half (words[i], length))
        return g_strndup (words[i], length);
    }

  return NULL;
}
