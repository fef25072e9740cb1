/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds a postcode in typed text, and returns its district, such as "LS1". */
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
  const char *whole = g_strstrip (g_strcanon (capitals, LETTERS "0123456789", ' '));

  /* Among other words, half a postcode is more likely to be a ward, a room or a road. */
  if (is_first_half (whole, strlen (whole)) && strchr (whole, ' ') == NULL)
    return g_strdup (whole);
  for (const char *word = whole; *word != '\0';)
    {
      gsize length = strcspn (word, " ");
      const char *next = word + length + strspn (word + length, " ");

      if (length > SECOND_HALF && is_second_half (word + length - SECOND_HALF)
          && is_first_half (word, length - SECOND_HALF))
        return g_strndup (word, length - SECOND_HALF);
      if (is_first_half (word, length) && is_second_half (next))
        return g_strndup (word, length);
      word = next;
    }

  return NULL;
}
