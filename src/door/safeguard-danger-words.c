/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-danger-private.h"

#include <string.h>

#include "safeguard-nearest-private.h"
#include "safeguard-scraps-private.h"

/* How people say that a child is in danger, and that it is not. */

/* The duty that calls for the police: each fact that brings it by itself names danger. */
#define PROTECTION "immediate-protection"
/* More than any documents have. */
#define MOST_FACTS 100

/* The facts of which one is enough for a condition. */
static void
add_facts (const SafeguardNode *condition, GPtrArray *out)
{
  const SafeguardNode *any = safeguard_node_get (condition, "any");

  if (condition != NULL && condition->kind == SAFEGUARD_NODE_SCALAR && out->len < MOST_FACTS
      && !g_ptr_array_find_with_equal_func (out, condition->text, g_str_equal, NULL))
    g_ptr_array_add (out, (gpointer)condition->text);
  if (any != NULL)
    SAFEGUARD_NODE_FOREACH (child, any)
      add_facts (child, out);
}

static void
add_names (const SafeguardEditions *editions, const char *fact, GPtrArray *out)
{
  g_autofree char *path = g_strdup_printf ("facts.%s.also", fact);

  for (guint i = 0; i < safeguard_editions_get_n_packs (editions); i++)
    {
      const SafeguardNode *names
          = safeguard_pack_find (safeguard_editions_get_pack (editions, i), path);

      if (names != NULL)
        SAFEGUARD_NODE_FOREACH (name, names)
          if (name->kind == SAFEGUARD_NODE_SCALAR)
            g_ptr_array_add (out, (gpointer)name->text);
    }
  g_ptr_array_add (out, NULL);
}

SafeguardVocabulary *
safeguard_danger_collect_words (SafeguardCatalogue *catalogue)
{
  const SafeguardEditions *editions = safeguard_catalogue_peek_editions (catalogue);
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func ((GDestroyNotify)g_ptr_array_unref);
  g_autoptr (GArray) facts = g_array_new (FALSE, TRUE, sizeof (SafeguardFactDeclaration));

  g_ptr_array_add (ids, (gpointer)SAFEGUARD_DANGER);
  for (guint i = 0; i < safeguard_editions_get_n_packs (editions); i++)
    {
      const SafeguardNode *duties
          = safeguard_pack_find (safeguard_editions_get_pack (editions, i), "thresholds.duties");

      add_facts (safeguard_node_get (safeguard_node_find_rule (duties, PROTECTION), "when"), ids);
    }
  for (guint i = 0; i < ids->len; i++)
    {
      SafeguardFactDeclaration fact
          = {.id = g_ptr_array_index (ids, i), .type = SAFEGUARD_FACT_FLAG};
      GPtrArray *also = g_ptr_array_new ();

      add_names (editions, fact.id, also);
      fact.also = (const char *const *)also->pdata;
      g_ptr_array_add (names, also);
      g_array_append_val (facts, fact);
    }

  return safeguard_vocabulary_new ((const SafeguardFactDeclaration *)(void *)facts->data,
                                   facts->len);
}

gboolean
safeguard_danger_is_word (const char *said, const char *word)
{
  return strcmp (said, word) == 0 || safeguard_nearly_alike (said, word);
}

/* "imediate dangr": each of the two words with a slip at the most. */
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
safeguard_danger_is_denied (const char *text)
{
  static const char *const words[]
      = {"0",   "absent",   "denied", "don",     "dont",      "excluded",     "f",       "false",
         "n",   "na",       "never",  "nil",     "no",        "none",         "not",     "null",
         "off", "rejected", "ruled",  "unclear", "undecided", "undetermined", "unknown", "unsure",
         NULL};
  gsize length = 0;

  while (g_ascii_isalnum (text[length]))
    length++;

  g_autofree char *first = g_ascii_strdown (text, (gssize)length);

  return g_strv_contains (words, first) || safeguard_nearly_alike (first, "absent");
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
