/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Removes plural and verb endings from an English word, so that its forms match. */
#include "safeguard-stem-private.h"

#include <string.h>

#define MIN_STEM 3

static gboolean
cut_ending (GString *word, const char *ending, const char *replacement)
{
  if (word->len < strlen (ending) + MIN_STEM || !g_str_has_suffix (word->str, ending))
    return FALSE;
  g_string_truncate (word, word->len - strlen (ending));
  g_string_append (word, replacement);

  return TRUE;
}

void
safeguard_stem_cut_inflection (GString *word)
{
  if (!cut_ending (word, "ies", "y") && !cut_ending (word, "ied", "y")
      && !cut_ending (word, "ing", "") && !cut_ending (word, "ed", "")
      && !g_str_has_suffix (word->str, "ss"))
    cut_ending (word, "s", "");
  while (cut_ending (word, "e", ""))
    continue;
  if (word->len > MIN_STEM && g_ascii_isalpha (word->str[word->len - 1])
      && word->str[word->len - 1] == word->str[word->len - 2])
    g_string_truncate (word, word->len - 1);
}
