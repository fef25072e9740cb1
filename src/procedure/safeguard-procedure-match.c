/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the act that a record means when it uses other words than the packs do. */
#include "safeguard-procedure-inside-private.h"

#include <string.h>

#include "safeguard-act-names-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-record-private.h"

#define MAX_LENGTH 200
#define MIN_STEM 5

/* Each row lists words with the same meaning in the name of an event. */
static const char *const synonyms[][8] = {
    {"finished", "completed", "complete", "done", "written", "finalised"},
    {"sent", "submitted"},
    {"notified", "told", "informed"},
    {"started", "begun", "began", "begins"},
};

static const char *const small_words[]
    = {"a", "an", "been", "has", "is", "of", "the", "to", "was", NULL};

/* Verbs in the names of acts that do not end in "ed", and have no synonym that does. */
static const char *const irregular_verbs[]
    = {"sent", "held", "met", "made", "given", "goes", "sends", "takes", NULL};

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

  /* A report that is ready is finished, but a review that is ready may not have started. */
  for (guint i = 0; words[i] != NULL; i++)
    if (g_str_equal (words[i], "ready") && g_strv_contains ((const char *const *)words, "report"))
      g_strv_builder_add (kept, "finished");
    else if (*words[i] != '\0' && !g_strv_contains (small_words, words[i]))
      g_strv_builder_add (kept, find_first_synonym (words[i]));

  return g_strv_builder_end (kept);
}

/* Also accepts another form of @word, such as "notification" for "notified". */
static gboolean
has_word (char **words, const char *word)
{
  for (guint i = 0; words[i] != NULL; i++)
    if (strncmp (words[i], word, MIN_STEM) == 0)
      return TRUE;

  return FALSE;
}

/* The last verb in @words, or NULL. */
static const char *
find_verb (char **words)
{
  for (guint i = g_strv_length (words); i > 0; i--)
    if (g_str_has_suffix (words[i - 1], "ed") || g_strv_contains (irregular_verbs, words[i - 1]))
      return words[i - 1];

  return NULL;
}

/* Whether @words have the verb of @name. In a sentence, the verb comes before any "of". */
static gboolean
has_verb_of (char **words, const char *name)
{
  const char *are = strstr (name, " are ");
  const char *is = are != NULL ? are : strstr (name, " is ");
  const char *of = is != NULL ? strstr (is, " of ") : NULL;
  g_autofree char *clause = of != NULL ? g_strndup (name, (gsize)(of - name)) : g_strdup (name);
  g_auto (GStrv) own = list_words (clause);
  const char *verb = find_verb (own);

  /* "Report" and "review" are nouns here, and not forms of these verbs. */
  if (g_strcmp0 (verb, "reported") == 0 || g_strcmp0 (verb, "reviewed") == 0)
    return g_strv_contains ((const char *const *)words, verb);

  return verb != NULL && has_word (words, verb);
}

/* Whether @words say what was done. "Serious incident" does not say that it was notified. */
static gboolean
has_verb (char **words, const SafeguardActRule *act)
{
  g_auto (GStrv) id = list_words (act->id);

  for (guint i = 0; act->also != NULL && act->also[i] != NULL; i++)
    if (has_verb_of (words, act->also[i]))
      return TRUE;
  /* In an id such as `authority-aware`, the last word does the work of the verb. */
  if (id[0] != NULL && find_verb (id) == NULL && has_word (words, id[g_strv_length (id) - 1]))
    return TRUE;

  return has_verb_of (words, act->id) || has_verb_of (words, act->name);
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

gboolean
safeguard_act_name_fits (const char *said, const char *name)
{
  g_autoptr (SafeguardNames) names = safeguard_names_new ();

  safeguard_names_add (names, name, NULL);

  g_autofree char *meant = safeguard_names_resolve (names, said);
  g_auto (GStrv) words = list_words (said);

  return meant != NULL || (words[0] != NULL && fits_name (words, name));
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
          || !has_verb (words, act) || is_opposite (words, act))
        continue;
      if (found != NULL)
        return NULL;
      found = act->id;
    }

  return found;
}

/* "Review needed" is never "It is decided that no further review is needed". An id such as
 * `publication-withheld` has no "not" to drop. */
static gboolean
drops_negative (char **words, const SafeguardActRule *act)
{
  g_auto (GStrv) id = list_words (act->id);
  gboolean fits_id = !is_negative (id);

  for (guint i = 0; fits_id && words[i] != NULL; i++)
    fits_id = has_word (id, words[i]);

  return !fits_id && !is_negative (words) && is_opposite (words, act);
}

gboolean
safeguard_procedure_is_unsafe_match (const SafeguardProcedure *self,
                                     const char *said,
                                     const char *id)
{
  static const char *const informing[] = {"sent", "notified", "published", NULL};
  g_auto (GStrv) own = list_words (id);
  g_auto (GStrv) words = list_words (said);
  const char *verb = find_verb (own);
  const SafeguardActRule *act
      = g_ptr_array_index (self->acts, safeguard_procedure_find_act (self, id, NULL));
  gboolean lacks_verb = verb != NULL && g_strv_contains (informing, verb) && !has_verb (words, act);

  return (lacks_verb || drops_negative (words, act)) && !safeguard_procedure_lists_act (self, said);
}

/* How many of @words are in any of the names of @act. */
static guint
count_shared (char **words, const SafeguardActRule *act)
{
  g_autofree char *also = act->also != NULL ? g_strjoinv (" ", act->also) : NULL;
  g_autofree char *names = g_strjoin (" ", act->id, act->name, also, NULL);
  g_auto (GStrv) own = list_words (names);
  guint shared = 0;

  for (guint i = 0; words[i] != NULL; i++)
    shared += has_word (own, words[i]) ? 1 : 0;

  return shared;
}

/* The acts in @record that can happen only once, as a flag for each act. (transfer full) */
static gboolean *
list_done (const SafeguardProcedure *self, SafeguardRecord *record)
{
  gboolean *done = g_new0 (gboolean, self->acts->len);

  for (guint i = 0; record != NULL && i < safeguard_record_get_n_events (record); i++)
    {
      int act = safeguard_procedure_understand_act (
          self, safeguard_event_get_event_type (safeguard_record_peek_event (record, i)), NULL);

      if (act != SAFEGUARD_NO_ACT)
        done[act] = !safeguard_procedure_get_act (self, (guint)act)->repeats;
    }

  return done;
}

const char *
safeguard_procedure_suggest_act (const SafeguardProcedure *self,
                                 const char *said,
                                 const char *const *among,
                                 SafeguardRecord *record)
{
  const char *found
      = safeguard_nearest (said, among != NULL ? among : (const char *const *)self->act_ids->pdata);

  if (found != NULL || strlen (said) > MAX_LENGTH)
    return found;

  g_auto (GStrv) words = list_words (said);
  g_autofree gboolean *done = list_done (self, record);
  guint best = 0;

  for (guint i = 0; i < self->acts->len; i++)
    {
      const SafeguardActRule *act = g_ptr_array_index (self->acts, i);
      guint shared = count_shared (words, act);
      /* If two acts fit equally well, the one that is still to do is the more likely. */
      guint score = 2 * shared + (done[i] ? 0 : 1);

      if (score > best && 2 * shared > g_strv_length (words)
          && (among == NULL || g_strv_contains (among, act->id)) && has_verb (words, act)
          && !is_opposite (words, act))
        {
          best = score;
          found = act->id;
        }
    }

  return found;
}

gboolean
safeguard_procedure_lists_act (const SafeguardProcedure *self, const char *said)
{
  g_autofree char *known = NULL;

  if (safeguard_procedure_find_act (self, said, NULL) != SAFEGUARD_NO_ACT)
    return TRUE;
  if (safeguard_understood_recall (self->listed_acts, said, &known))
    return known != NULL;

  const char *id = safeguard_names_find_called (self->act_names, said, TRUE);

  if (strlen (said) <= SAFEGUARD_MAX_NAME_KEPT)
    safeguard_understood_keep (self->listed_acts, said, id);

  return id != NULL;
}
