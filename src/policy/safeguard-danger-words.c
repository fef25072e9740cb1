/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recognises the words that report danger to a child, and those that deny it. */
#include "safeguard-danger-private.h"

#include <string.h>

#include "safeguard-catalogue-dangers-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-unparsed-words-private.h"

SafeguardVocabulary *
safeguard_danger_collect_words (SafeguardCatalogue *catalogue)
{
  return safeguard_catalogue_list_dangers (catalogue);
}

gboolean
safeguard_danger_is_word (const char *said, const char *word)
{
  return strcmp (said, word) == 0 || safeguard_nearly_alike (said, word);
}

/* Allows one typo in each word, as in "imediate dangr". */
static gboolean
is_misspelt (const char *text)
{
  static const char *const words[] = {"immediate", "danger"};
  g_auto (GStrv) said = NULL;

  if (strlen (text) > 2 * strlen (SAFEGUARD_DANGER))
    return FALSE;
  said = g_strsplit_set (text, " -_", 3);

  return g_strv_length (said) == G_N_ELEMENTS (words)
         && safeguard_danger_is_word (said[0], words[0])
         && safeguard_danger_is_word (said[1], words[1]);
}

/* "over dose" */
static gboolean
is_written_apart (const SafeguardVocabulary *words, const char *text)
{
  g_auto (GStrv) parts = g_strsplit_set (text, " -_", 4);
  g_autofree char *joined = g_strjoinv ("", parts);

  return g_strv_length (parts) > 1
         && safeguard_vocabulary_understand (words, joined) != SAFEGUARD_NO_FACT;
}

gboolean
safeguard_danger_is_name (const SafeguardVocabulary *words, const char *text)
{
  if (safeguard_vocabulary_understand (words, text) != SAFEGUARD_NO_FACT)
    return TRUE;

  g_autofree char *small
      = strlen (text) <= SAFEGUARD_SCRAP_MAX_LENGTH ? g_ascii_strdown (text, -1) : g_strdup ("");

  return is_written_apart (words, small)
         || (safeguard_vocabulary_find (words, SAFEGUARD_DANGER) != SAFEGUARD_NO_FACT
             && is_misspelt (small));
}

gboolean
safeguard_danger_is_denial (const char *key)
{
  return key[0] != '\0' && key[1] != '\0' && safeguard_danger_is_denied (key);
}

gboolean
safeguard_danger_is_affirmed (const SafeguardVocabulary *words, const char *text)
{
  return safeguard_danger_is_name (words, text)
         || (text[strspn (text, " ?~.-")] != '\0' && !safeguard_danger_is_denied (text));
}
