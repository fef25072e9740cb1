/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Tells a worker who is accused from one who only heard or reported what happened. */
#include "safeguard-lexicon-private.h"

/* "told her new class teacher" */
#define MAX_WORDS_BEFORE 5
/* "the teacher at his school has said" */
#define MAX_WORDS_TO_VERB 5
#define MAX_WORDS_IN_REPORT 25

static gboolean
continues (const SafeguardWords *words, guint at)
{
  return at < words->words->len && safeguard_words_get (words, at)->pause != SAFEGUARD_PAUSE_END;
}

/* The first word from @at that does more than say where or when. */
static guint
skip_setting (const SafeguardWords *words, guint at)
{
  static const char *const setting[]
      = {"at",    "in",     "on",        "school",    "nursery",  "college",   "club",
         "class", "today",  "yesterday", "this",      "morning",  "afternoon", "lunch",
         "has",   "had",    "have",      "is",        "are",      "also",      "just",
         "later", "monday", "tuesday",   "wednesday", "thursday", "friday",    NULL};

  for (guint n = 0; n < MAX_WORDS_TO_VERB && continues (words, at)
                    && g_strv_contains (setting, SAFEGUARD_WRITTEN (words, at));
       n++)
    at++;

  return at;
}

/* In "told me the teacher" and "told mum his teacher", somebody else was told. */
static gboolean
follows_telling (const SafeguardWords *words, guint worker)
{
  for (guint at = worker; at > 0 && worker - at < MAX_WORDS_BEFORE; at--)
    {
      if (safeguard_words_get (words, at)->pause != SAFEGUARD_PAUSE_NONE
          || SAFEGUARD_IS_ONE_OF (words, at - 1, "me", "us", "that", "about", "and")
          || safeguard_words_measure (words, at - 1, SAFEGUARD_CLASS_SOMEONE_ELSE) > 0)
        return FALSE;
      if (safeguard_words_measure (words, at - 1, SAFEGUARD_CLASS_TELLS) > 0)
        return TRUE;
    }

  return FALSE;
}

static gboolean
begins_report (const SafeguardWords *words, guint at)
{
  static const char *const openings[]
      = {"that", "about", "how", "what", "where", "he", "she", "they", "his",
         "her",  "their", "my",  "i",    "a",     "an", "the", NULL};

  return !continues (words, at) || g_strv_contains (openings, SAFEGUARD_WRITTEN (words, at))
         || safeguard_words_measure (words, at, SAFEGUARD_CLASS_SOMEONE_ELSE) > 0;
}

/* "The coach said he would hurt her mum" names someone else, but not as the one who acts. */
static gboolean
is_about_someone_else (const SafeguardWords *words, guint from)
{
  static const char *const same_subject[] = {"he", "she", "they", "i", "not", "and", "then", NULL};
  static const char *const new_subject[]
      = {"by", "that", "said", "says", "told", "when", "because", "after", "where", NULL};
  gboolean may_be_worker = FALSE;

  for (guint at = from; continues (words, at) && at - from < MAX_WORDS_IN_REPORT; at++)
    {
      if (!may_be_worker && safeguard_words_measure (words, at, SAFEGUARD_CLASS_SOMEONE_ELSE) > 0)
        return TRUE;
      may_be_worker
          = (may_be_worker || g_strv_contains (same_subject, SAFEGUARD_WRITTEN (words, at)))
            && !g_strv_contains (new_subject, SAFEGUARD_WRITTEN (words, at));
    }

  return FALSE;
}

/* Whether someone else, in reported speech, is the subject of the first violence after @from. */
static gboolean
reports_violence (const SafeguardWords *words, guint from)
{
  gboolean is_reported = words->text[safeguard_words_get (words, from - 1)->to] == ':';
  gboolean is_other = FALSE;

  for (guint at = from; continues (words, at) && at - from < MAX_WORDS_IN_REPORT; at++)
    {
      const SafeguardWord *word = safeguard_words_get (words, at);

      if (safeguard_words_measure (words, at, SAFEGUARD_CLASS_HURTS) > 0)
        return is_reported && is_other;
      is_reported |= safeguard_words_measure (words, at, SAFEGUARD_CLASS_PASSES_ON) > 0;
      is_other = safeguard_words_measure (words, at, SAFEGUARD_CLASS_SOMEONE_ELSE) > 0
                 || (is_other && word->is_small && !SAFEGUARD_IS_ONE_OF (words, at, "and", "then"));
    }

  return FALSE;
}

static gboolean
is_witness (const SafeguardWords *words, guint from, guint to)
{
  guint next = skip_setting (words, to);

  if (reports_violence (words, to)
      || (follows_telling (words, from) && begins_report (words, next)))
    return TRUE;

  return continues (words, next)
         && safeguard_words_measure (words, next, SAFEGUARD_CLASS_PASSES_ON) > 0
         && is_about_someone_else (words, next + 1);
}

void
safeguard_words_unlabel_witnesses (SafeguardWords *self)
{
  for (guint at = 0; at < self->words->len; at++)
    {
      guint end = at + safeguard_words_measure (self, at, SAFEGUARD_CLASS_STAFF);

      if (end > at && is_witness (self, at, end))
        for (guint i = at; i < end; i++)
          g_array_index (self->words, SafeguardWord, i).n_labels = 0;
    }
}
