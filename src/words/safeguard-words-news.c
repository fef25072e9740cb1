/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-points-private.h"

/* Decides whether a note on an open case reports anything new.
 *
 * This has its own points, because the same words mean something else in a first concern. There,
 * past abuse needs a referral and "Dad is back in the house" does not.
 *
 * The numbers are in points. learn/README.md says how they were chosen. */

#define CONCERN_LIMIT (-14)
#define INCIDENT_LIMIT 3
#define EMERGENCY_LIMIT (-20)
/* A part needs this many more points than the whole note, as it is read without its context. */
#define PART_MARGIN 10
/* This percentage of the note's score for harm as a first concern is added. */
#define FIRST_CONCERN_PERCENT 20
#define MIN_PART_WORDS 3
/* A longer sentence is read in overlapping parts. */
#define MAX_PART_WORDS 24

typedef struct
{
  int harm, danger;
} Scores;

static void
raise_scores (Scores *self, SafeguardPoints points, int margin)
{
  self->harm = MAX (self->harm, points.of[SAFEGUARD_COLUMN_NEW_HARM] - margin);
  self->danger = MAX (self->danger, points.of[SAFEGUARD_COLUMN_NEW_DANGER] - margin);
}

/* The highest score counts, so a long routine note cannot hide one serious sentence. */
static Scores
score_note (const SafeguardWords *words, const GArray *found)
{
  guint n = words->words->len;
  Scores scores = {G_MININT, G_MININT};

  raise_scores (&scores, safeguard_words_weigh (words, found, (SafeguardSpan){0, n}), 0);
  for (SafeguardSpan sentence = {0, 0}; sentence.to < n;)
    {
      sentence = safeguard_words_get_sentence (words, sentence.to);
      for (SafeguardSpan part = {sentence.from, 0}; part.to < sentence.to;
           part.from += MAX_PART_WORDS / 2)
        {
          part.to = MIN (part.from + MAX_PART_WORDS, sentence.to);
          if (part.to - part.from >= MIN_PART_WORDS)
            raise_scores (&scores, safeguard_words_weigh (words, found, part), PART_MARGIN);
        }
    }

  return scores;
}

/* A death starts duties of its own, however calm the note is. */
static gboolean
states_death (const GArray *found)
{
  for (guint i = 0; i < found->len; i++)
    {
      const SafeguardFound *one = &g_array_index (found, SafeguardFound, i);

      if (one->said == SAFEGUARD_SAID_PRESENT
          && g_str_equal (safeguard_lexicon.meanings[one->meaning].id, "child-died"))
        return TRUE;
    }

  return FALSE;
}

SafeguardNoteNews
safeguard_words_find_news (const SafeguardWords *words,
                           const GArray *found,
                           const SafeguardTriage *triage)
{
  Scores scores = score_note (words, found);

  int harm = scores.harm + triage->score[SAFEGUARD_COLUMN_HARM] * FIRST_CONCERN_PERCENT / 100;
  gboolean is_serious = triage->level >= SAFEGUARD_LEADS_TO_SIGN;

  if (triage->level == SAFEGUARD_LEADS_TO_DANGER
      || (scores.danger > EMERGENCY_LIMIT && harm > CONCERN_LIMIT && !triage->is_phrase))
    return SAFEGUARD_NEWS_EMERGENCY;
  if (is_serious && harm > INCIDENT_LIMIT)
    return SAFEGUARD_NEWS_INCIDENT;
  /* A phrase has too few words to show that harm is old, or to overrule the frames without a
   * margin. */
  if (triage->is_phrase)
    return is_serious || scores.harm > CONCERN_LIMIT + PART_MARGIN ? SAFEGUARD_NEWS_CONCERN
                                                                   : SAFEGUARD_NEWS_ROUTINE;

  return harm > CONCERN_LIMIT || states_death (found) ? SAFEGUARD_NEWS_CONCERN
                                                      : SAFEGUARD_NEWS_ROUTINE;
}
