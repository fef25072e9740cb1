/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-points-private.h"

#include <string.h>

#include "safeguard-words-enquiry-private.h"
#include "safeguard-words-neutral-private.h"
#include "safeguard-pattern-private.h"

/* Reads a note. The frames say what it is about, and the points say how urgent it is. This file
 * combines them into one list of meanings. */

#define LEX (&safeguard_lexicon)

static const char *
get_other_meaning (const SafeguardWords *words, const SafeguardRuns *runs)
{
  guint at = runs->run[0].from;
  int i = runs->n == 1 && runs->run[0].to == at + 1 ? safeguard_texts_find (
              &LEX->either, words->letters->str + safeguard_words_get (words, at)->written)
                                                    : -1;

  return i < 0 ? NULL : (const char *)LEX->or_else.text + LEX->or_else.at[i];
}

static void
free_taken (gpointer taken)
{
  g_free (((SafeguardTaken *)taken)->words);
  g_free (taken);
}

static SafeguardTaken *
add_taken (GPtrArray *out,
           const SafeguardMeaning *meaning,
           SafeguardSaid said,
           char *words,
           const char *or_else)
{
  SafeguardTaken *taken = g_new0 (SafeguardTaken, 1);

  *taken = (SafeguardTaken){meaning, said, words, or_else, FALSE};
  g_ptr_array_add (out, taken);

  return taken;
}

/* An assertion wins, and then the match with more runs of words. */
static gboolean
is_better (const SafeguardFound *one, const SafeguardFound *other)
{
  gboolean present = one->said == SAFEGUARD_SAID_PRESENT;
  gboolean other_present = other->said == SAFEGUARD_SAID_PRESENT;

  return present != other_present ? present : one->runs.n > other->runs.n;
}

static const SafeguardMeaning *
get_meaning (const char *id)
{
  guint i = 0;

  while (strcmp (LEX->meanings[i].id, id) != 0)
    i++;

  return &LEX->meanings[i];
}

/* Word @at as it was written, or "" unless it is in the same sentence as word @first. */
static const char *
peek_word (const SafeguardWords *words, guint first, guint at)
{
  return at < words->words->len
                 && safeguard_words_get (words, at)->sentence
                        == safeguard_words_get (words, first)->sentence
             ? words->letters->str + safeguard_words_get (words, at)->written
             : "";
}

/* The frames for going missing also match absence from education. A child who is "missing from
 * school" may have run off, so that keeps its meaning. */
static void
separate_absence (const SafeguardWords *words, GArray *found)
{
  static const char *const schooling[] = {"school", "lessons", "college", "education", NULL};
  static const char *const habits[] = {"often", "regularly", "frequently", "persistently", NULL};

  for (guint i = 0; i < found->len; i++)
    {
      SafeguardFound *one = &g_array_index (found, SafeguardFound, i);

      if (strcmp (LEX->meanings[one->meaning].id, "goes-missing") != 0 || one->runs.n == 0)
        continue;

      guint at = one->runs.run[one->runs.n - 1].to - 1;
      const char *before = at > 0 ? peek_word (words, at, at - 1) : "";
      const char *last = peek_word (words, at, at);
      gboolean has_from = g_str_equal (peek_word (words, at, at + 1), "from");
      const char *next = peek_word (words, at, at + 1 + (guint)has_from);
      gboolean is_habit = g_strv_contains (habits, before);

      if (g_str_equal (last, "education") || g_str_equal (last, "cme")
          || (g_str_equal (last, "absent")
              && (g_strv_contains (schooling, next) || (is_habit && *next == '\0')))
          || (g_str_equal (last, "missing")
              && (g_str_equal (next, "education")
                  || (is_habit && !has_from && g_strv_contains (schooling, next)))))
        {
          one->meaning = (guint)(get_meaning ("missing-from-education") - LEX->meanings);
          if (g_strv_contains (schooling, next))
            one->runs.run[one->runs.n - 1].to += 1 + (guint)has_from;
        }
    }
}

/* Turns what the frames state into a question if the note does not read as that urgent. */
static void
doubt_unsupported (GArray *found, const SafeguardTriage *triage)
{
  for (guint i = 0; i < found->len; i++)
    {
      SafeguardFound *one = &g_array_index (found, SafeguardFound, i);

      if (one->said == SAFEGUARD_SAID_PRESENT
          && !safeguard_triage_supports (triage, &LEX->meanings[one->meaning]))
        one->said = SAFEGUARD_SAID_DOUBTFUL;
    }
}

static gboolean
has_meaning (const GArray *found, guint meaning)
{
  for (guint i = 0; i < found->len; i++)
    if (g_array_index (found, SafeguardFound, i).meaning == meaning)
      return TRUE;

  return FALSE;
}

/* Some frames only match a sentence that is read by itself. Adds those that raise the answer, or
 * name another harm. */
static void
add_from_sentences (GArray *found, const SafeguardTriage *triage)
{
  SafeguardLeadsTo highest = safeguard_found_get_highest (found);

  for (guint i = 0; i < triage->in_sentences->len; i++)
    {
      const SafeguardFound *one = &g_array_index (triage->in_sentences, SafeguardFound, i);
      const SafeguardMeaning *meaning = &LEX->meanings[one->meaning];
      gboolean matters
          = meaning->leads_to > highest
            || (!SAFEGUARD_IS_OLDER_READER && meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN
                && !LEX->needs_context[one->meaning] && !has_meaning (found, one->meaning));

      if (matters && safeguard_triage_supports (triage, meaning))
        g_array_append_val (found, *one);
    }
}

/* Adds each meaning once: the stated meanings if @stated is set, otherwise the rest. */
static void
add_found (const SafeguardWords *words, const GArray *found, gboolean stated, GPtrArray *out)
{
  for (guint meaning = 0; meaning < LEX->n_meanings; meaning++)
    {
      const SafeguardFound *best = NULL;
      gboolean is_all = FALSE;

      for (guint i = 0; i < found->len; i++)
        {
          const SafeguardFound *one = &g_array_index (found, SafeguardFound, i);

          if (one->meaning != meaning)
            continue;
          if (best == NULL || is_better (one, best))
            best = one;
          is_all = is_all || !safeguard_words_stand_in_more (words, &one->runs, 0);
        }
      if (best != NULL && (best->said == SAFEGUARD_SAID_PRESENT) == stated)
        add_taken (out, &LEX->meanings[meaning], best->said,
                   safeguard_words_quote (words, &best->runs),
                   get_other_meaning (words, &best->runs))
            ->is_all
            = is_all;
    }
}

/* Adds the meaning @id if @words is not NULL. Takes @words. */
static void
add_if_found (const char *id, char *words, GPtrArray *out)
{
  if (words != NULL)
    add_taken (out, get_meaning (id), SAFEGUARD_SAID_PRESENT, words, NULL);
}

/* Adds the meaning that stands for the points alone, with the words that weigh most. */
static void
add_hint (const SafeguardWords *words,
          const SafeguardTriage *triage,
          SafeguardLeadsTo level,
          SafeguardSaid said,
          GPtrArray *out)
{
  static const struct
  {
    const char *id;
    SafeguardColumn column;
  } hints[] = {
      [SAFEGUARD_LEADS_TO_HELP] = {"hint-of-help", SAFEGUARD_COLUMN_HELP},
      [SAFEGUARD_LEADS_TO_NEED] = {"hint-of-need", SAFEGUARD_COLUMN_HELP},
      [SAFEGUARD_LEADS_TO_SIGN] = {"hint-of-harm", SAFEGUARD_COLUMN_HARM},
      [SAFEGUARD_LEADS_TO_ENQUIRIES] = {"hint-of-grave-harm", SAFEGUARD_COLUMN_HARM},
      [SAFEGUARD_LEADS_TO_DANGER] = {"hint-of-danger", SAFEGUARD_COLUMN_DANGER},
  };
  SafeguardColumn column = hints[level].column;
  SafeguardSpan source = triage->source[column];
  g_autofree char *quoted = safeguard_words_quote_key_words (words, source, column);

  /* Pairs of words can score when no single word does. That is too little to ask a question. */
  if (quoted[0] == '\0' && said != SAFEGUARD_SAID_PRESENT)
    return;
  add_taken (out, get_meaning (hints[level].id), said,
             quoted[0] != '\0' ? g_steal_pointer (&quoted)
                               : safeguard_words_quote_opening (words, source),
             NULL);
}

static gboolean
mentions_harm (const GPtrArray *taken)
{
  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);

      if (one->meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN && one->said != SAFEGUARD_SAID_DENIED
          && one->said != SAFEGUARD_SAID_IN_A_TALE)
        return TRUE;
    }

  return FALSE;
}

/* Whether these are harm depends on the child's age, which may be in a sentence of its own. */
static SafeguardPattern depends_on_age
    = {"(?<!mum is |mother is |mum |not )pregnant|pregnancy test|miscarri\\w+|abortion|termination|"
       "sexually active|(had|has|having) sex|sleeping with|sexual relationship|morning after pill|"
       "contracepti\\w+|chlamydia|"
       "marry|married|marriage|wedding|engaged to|fianc\\w+|unsupervised|unattended|babysit\\w*|"
       "(left|home|out|lives|living|walks|walking)( \\w+){0,4} (alone|by (him|her)self|on "
       "(his|her) own)"};

static GPtrArray *
read_text (const char *text,
           gboolean is_field,
           SafeguardNoteTraits *traits,
           SafeguardNoteNews *news)
{
  GPtrArray *out = g_ptr_array_new_with_free_func (free_taken);
  SafeguardWords words;
  SafeguardTriage triage;

  *traits = (SafeguardNoteTraits){0};
  if (news != NULL)
    *news = SAFEGUARD_NEWS_UNKNOWN;
  if (strlen (text) > SAFEGUARD_WORDS_MAX_LENGTH)
    return out;
  safeguard_words_init_full (
      &words, text, g_regex_match (safeguard_pattern_compile (&depends_on_age), text, 0, NULL));

  g_autoptr (GArray) found = safeguard_words_find (&words);

  separate_absence (&words, found);
  safeguard_triage_init (&triage, &words, found);
  separate_absence (&words, triage.in_sentences);

  g_autofree char *neutral = safeguard_words_dup_neutral (text);
  char *absence = safeguard_triage_limit_routine (&triage, neutral, found);

  safeguard_words_get_traits (&words, found, &triage, traits);
  if (news != NULL)
    *news = safeguard_words_find_news (&words, found, &triage, traits, is_field);
  doubt_unsupported (found, &triage);
  add_from_sentences (found, &triage);
  add_found (&words, found, TRUE, out);
  add_if_found ("missing-from-education", absence, out);
  add_if_found ("access-refused", safeguard_words_find_refused_access (text), out);
  add_if_found ("lives-in-another-area", safeguard_words_find_other_area (text), out);
  if (absence == NULL && triage.level > safeguard_found_get_highest (found))
    add_hint (&words, &triage, triage.level, SAFEGUARD_SAID_PRESENT, out);
  add_found (&words, found, FALSE, out);
  if (triage.may_be_harm && !mentions_harm (out))
    add_hint (&words, &triage, SAFEGUARD_LEADS_TO_SIGN, SAFEGUARD_SAID_DOUBTFUL, out);
  /* A description is understood, although it suggests nothing. */
  if (*neutral == '\0' && text[strspn (text, " \t\r\n\f")] != '\0')
    add_taken (out, get_meaning (safeguard_words_read_age (text) >= 0 ? "age" : "known"),
               SAFEGUARD_SAID_PRESENT, g_strstrip (g_strdup (text)), NULL)
        ->is_all
        = TRUE;
  safeguard_triage_clear (&triage);
  safeguard_words_clear (&words);

  return out;
}

GPtrArray *
safeguard_words_read_case_note (const char *text,
                                SafeguardNoteTraits *traits,
                                SafeguardNoteNews *news)
{
  return read_text (text, FALSE, traits, news);
}

GPtrArray *
safeguard_words_read_field (const char *text, SafeguardNoteTraits *traits, SafeguardNoteNews *news)
{
  return read_text (text, TRUE, traits, news);
}

GPtrArray *
safeguard_words_read_note (const char *text, SafeguardNoteTraits *traits)
{
  return safeguard_words_read_case_note (text, traits, NULL);
}

GPtrArray *
safeguard_words_read (const char *text)
{
  SafeguardNoteTraits traits;

  return safeguard_words_read_note (text, &traits);
}

typedef struct
{
  SafeguardTaken taken;
  SafeguardMeaning meaning;
  char *id, *name;
} Name;

static void
free_name (gpointer data)
{
  Name *name = data;

  g_free (name->id);
  g_free (name->name);
  free_taken (name);
}

GPtrArray *
safeguard_words_take_as_name (const char *words, const char *id, const char *name)
{
  GPtrArray *out = g_ptr_array_new_with_free_func (free_name);
  Name *one = g_new0 (Name, 1);

  one->id = g_strdup (id);
  one->name = g_strdup (name);
  one->meaning = (SafeguardMeaning){.id = one->id, .name = one->name, .fact = one->id};
  for (guint i = 0; i < LEX->n_meanings; i++)
    if (strcmp (LEX->meanings[i].id, id) == 0)
      one->meaning = LEX->meanings[i];
  one->taken
      = (SafeguardTaken){.meaning = &one->meaning, .words = g_strdup (words), .is_all = TRUE};
  g_ptr_array_add (out, one);

  return out;
}

gboolean
safeguard_words_have (const char *text)
{
  g_autofree char *small = g_ascii_strdown (text, -1);
  g_auto (GStrv) parts = g_strsplit_set (small, " -_", -1);
  gboolean has = parts[0] != NULL;

  for (guint i = 0; has && parts[i] != NULL; i++)
    has = safeguard_texts_find (&LEX->words, parts[i]) >= 0;

  return has;
}
