/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the act that a record means when it uses other words than the packs do. */
#include "safeguard-procedure-inside-private.h"

#include <string.h>

#define MAX_LENGTH 200

/* Each row lists words with the same meaning in the name of an event. */
static const char *const synonyms[][8] = {
    {"finished", "completed", "complete", "done", "written", "finalised", "ready"},
    {"sent", "submitted"},
    {"notified", "told", "informed"},
    {"started", "begun", "began", "begins"},
};

static const char *const small_words[]
    = {"a", "an", "been", "has", "is", "of", "the", "to", "was", NULL};

static const char *
find_first_synonym (const char *word)
{
  for (guint i = 0; i < G_N_ELEMENTS (synonyms); i++)
    if (g_strv_contains (synonyms[i], word))
      return synonyms[i][0];

  return word;
}

/* The words of @text that matter, each as the first of its synonyms. (transfer full) */
static char **
list_words (const char *text)
{
  g_autofree char *lower = g_ascii_strdown (text, -1);
  g_auto (GStrv) words = g_strsplit_set (lower, " -_,", -1);
  g_autoptr (GStrvBuilder) kept = g_strv_builder_new ();

  for (guint i = 0; words[i] != NULL; i++)
    if (*words[i] != '\0' && !g_strv_contains (small_words, words[i]))
      g_strv_builder_add (kept, find_first_synonym (words[i]));

  return g_strv_builder_end (kept);
}

static gboolean
fits_name (char **words, const char *name)
{
  g_auto (GStrv) others = list_words (name);

  for (guint i = 0; words[i] != NULL; i++)
    if (!g_strv_contains ((const char *const *)others, words[i]))
      return FALSE;

  /* One word from a longer name says too little. */
  return words[1] != NULL || g_strv_length (others) == 1;
}

static gboolean
fits_act (char **words, const SafeguardActRule *act)
{
  for (guint i = 0; act->also != NULL && act->also[i] != NULL; i++)
    if (fits_name (words, act->also[i]))
      return TRUE;

  return fits_name (words, act->id) || fits_name (words, act->name);
}

static gboolean
is_negative (char **words)
{
  return g_strv_contains ((const char *const *)words, "not")
         || g_strv_contains ((const char *const *)words, "no");
}

/* "Review published" is never "The local review is not published". */
static gboolean
is_opposite (char **words, const SafeguardActRule *act)
{
  g_auto (GStrv) name = list_words (act->name);

  return is_negative (name) != is_negative (words);
}

const char *
safeguard_procedure_match_act (const SafeguardProcedure *self,
                               const char *said,
                               const char *const *among)
{
  if (strlen (said) > MAX_LENGTH)
    return NULL;

  g_auto (GStrv) words = list_words (said);
  const char *found = NULL;

  for (guint i = 0; words[0] != NULL && i < self->acts->len; i++)
    {
      const SafeguardActRule *act = g_ptr_array_index (self->acts, i);

      if ((among != NULL && !g_strv_contains (among, act->id)) || !fits_act (words, act)
          || is_opposite (words, act))
        continue;
      if (found != NULL)
        return NULL;
      found = act->id;
    }

  return found;
}

gboolean
safeguard_procedure_lists_act (const SafeguardProcedure *self, const char *said)
{
  return safeguard_procedure_find_act (self, said, NULL) != SAFEGUARD_NO_ACT
         || safeguard_names_find_called (self->act_names, said, TRUE) != NULL;
}
