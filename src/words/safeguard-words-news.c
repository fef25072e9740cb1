/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether a note on an open case reports anything new.
 *
 * This has its own points, because the same words mean something else in a first concern. There,
 * past abuse needs a referral and "Dad is back in the house" does not.
 *
 * The numbers are in points. learn/README.md says how they were chosen. */
#include "safeguard-points-private.h"
#include "safeguard-list-private.h"
#include "safeguard-words-neutral-private.h"

#define CONCERN_LIMIT (-12)
/* Fewer points are enough if the note would also be referred as a first concern. */
#define REFERRED_LIMIT (-24)
#define INCIDENT_LIMIT 8
#define FIELD_LIMIT 20
#define ONE_CHILD_LIMIT (-40)
#define MAX_TOPIC_WORDS 2
#define EMERGENCY_LIMIT (-70)
/* Sudden illness can be an emergency without sounding like harm. It needs this many points. */
#define DANGER_ALONE_LIMIT (-30)
/* Danger that a first concern would show needs this many points to be possible, and to be stated.
 */
#define POSSIBLE_LIMIT (-90)
#define PRESENT_TENSE_LIMIT (-130)
#define STATED_LIMIT (-40)
/* With this many points, it is stated even if its words are not plain. */
#define CERTAIN_LIMIT 0
#define CERTAIN_ALONE_LIMIT 30
/* A phrase needs this many points if it would not be referred as a first concern. */
#define PHRASE_LIMIT 0
/* A longer sentence is read in overlapping parts. */
#define MAX_PART_WORDS 32
#define PARTS_PER_PASSAGE 3

/* Of SafeguardSpan. (transfer full) */
static GArray *
list_parts (const SafeguardWords *words)
{
  GArray *parts = g_array_new (FALSE, TRUE, sizeof (SafeguardSpan));

  SAFEGUARD_SENTENCE_FOREACH (sentence, words)
    for (SafeguardSpan part = {sentence.from, 0}; part.to < sentence.to;
         part.from += MAX_PART_WORDS / 2)
      {
        part.to = MIN (part.from + MAX_PART_WORDS, sentence.to);
        g_array_append_val (parts, part);
      }

  return parts;
}

/* The highest scores of any @n parts in a row. */
static SafeguardNewsScores
score_worst (const SafeguardWords *words, const GArray *parts, guint n)
{
  SafeguardNewsScores worst = {G_MININT, G_MININT};

  for (guint i = 0; i + n <= parts->len; i++)
    {
      SafeguardSpan span = {g_array_index (parts, SafeguardSpan, i).from,
                            g_array_index (parts, SafeguardSpan, i + n - 1).to};
      SafeguardPoints points = safeguard_words_weigh (words, span, SAFEGUARD_SIGNS_OF_NEWS);

      worst.harm = MAX (worst.harm, points.of[SAFEGUARD_COLUMN_NEW_HARM]);
      worst.danger = MAX (worst.danger, points.of[SAFEGUARD_COLUMN_NEW_DANGER]);
    }

  return worst;
}

/* The worst sentence and the worst passage count equally. So the next sentence can show that harm
 * is old, but no amount of routine text further away can hide it. */
SafeguardNewsScores
safeguard_words_score_news (const SafeguardWords *words)
{
  if (words->words->len == 0)
    return (SafeguardNewsScores){};

  g_autoptr (GArray) parts = list_parts (words);
  SafeguardNewsScores sentence = score_worst (words, parts, 1);

  if (parts->len == 1)
    return sentence;

  SafeguardNewsScores passage = score_worst (words, parts, MIN (parts->len, PARTS_PER_PASSAGE));

  return (SafeguardNewsScores){(sentence.harm + passage.harm) / 2,
                               (sentence.danger + passage.danger) / 2};
}

/* A death starts duties of its own, however calm the note is. */
gboolean
safeguard_found_states_death (const GArray *found)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardFound, one, found)
    if (one->said == SAFEGUARD_SAID_PRESENT && g_strcmp0 (one->meaning->fact, "child-died") == 0)
      return TRUE;

  return FALSE;
}

static gboolean
may_be_new (const SafeguardWords *words, const SafeguardTriage *triage, int harm)
{
  if (!triage->is_phrase)
    return harm > (triage->level >= SAFEGUARD_LEADS_TO_SIGN ? REFERRED_LIMIT : CONCERN_LIMIT);
  if (triage->level < SAFEGUARD_LEADS_TO_SIGN)
    return harm > PHRASE_LIMIT;

  /* A phrase has too few words to show that the harm that it states is old. */
  return harm > REFERRED_LIMIT
         || safeguard_found_get_highest (words->found) >= SAFEGUARD_LEADS_TO_SIGN
         || safeguard_found_get_highest (triage->in_sentences) >= SAFEGUARD_LEADS_TO_SIGN;
}

/* A name counts the same as a pronoun. */
static gboolean
mentions_someone (const SafeguardWords *words)
{
  for (guint i = 0; i < words->words->len; i++)
    if (g_str_has_prefix (SAFEGUARD_WRITTEN (words, i), SAFEGUARD_NEUTRAL_NAME)
        || SAFEGUARD_IS_ONE_OF (words, i, "he", "she", "him", "his", "her"))
      return TRUE;

  return FALSE;
}

/* Most fields are not about a child, so they need more evidence than a note. */
static int
get_field_limit (const SafeguardWords *words, SafeguardLeadsTo level)
{
  if (level < SAFEGUARD_LEADS_TO_SIGN || words->n_written <= MAX_TOPIC_WORDS)
    return FIELD_LIMIT;

  return safeguard_found_get_highest (words->found) >= SAFEGUARD_LEADS_TO_SIGN
                 && mentions_someone (words)
             ? ONE_CHILD_LIMIT
             : CONCERN_LIMIT;
}

static int
get_possible_limit (const SafeguardWords *words)
{
  return safeguard_found_has_current_danger (words->found) ? PRESENT_TENSE_LIMIT : POSSIBLE_LIMIT;
}

/* The bound below uses the lowest limit of each kind. */
static_assert (POSSIBLE_LIMIT <= STATED_LIMIT && POSSIBLE_LIMIT <= CERTAIN_LIMIT
               && POSSIBLE_LIMIT <= DANGER_ALONE_LIMIT && POSSIBLE_LIMIT <= CERTAIN_ALONE_LIMIT
               && PRESENT_TENSE_LIMIT <= POSSIBLE_LIMIT);
static_assert (CONCERN_LIMIT <= FIELD_LIMIT && ONE_CHILD_LIMIT <= FIELD_LIMIT);

SafeguardNoteNews
safeguard_words_bound_field_news (const SafeguardWords *words, SafeguardNewsScores scores)
{
  if (words->words->len == 0)
    return SAFEGUARD_NEWS_ROUTINE;
  if (scores.danger > get_possible_limit (words)
      || scores.harm > get_field_limit (words, SAFEGUARD_LEADS_TO_DANGER))
    return SAFEGUARD_NEWS_EMERGENCY;

  return safeguard_found_states_death (words->found) ? SAFEGUARD_NEWS_INCIDENT
                                                     : SAFEGUARD_NEWS_ROUTINE;
}

SafeguardNoteNews
safeguard_words_find_news (const SafeguardWords *words,
                           SafeguardNewsScores scores,
                           const SafeguardTriage *triage,
                           const SafeguardNoteTraits *traits,
                           gboolean is_field)
{
  if (words->words->len == 0)
    return SAFEGUARD_NEWS_ROUTINE;

  gboolean is_new = is_field ? scores.harm > get_field_limit (words, triage->level)
                             : may_be_new (words, triage, scores.harm);
  int danger_limit = is_new && !is_field ? EMERGENCY_LIMIT : DANGER_ALONE_LIMIT;
  gboolean is_danger = triage->level == SAFEGUARD_LEADS_TO_DANGER;

  if (is_danger
      && (traits->is_plain_danger ? (triage->is_phrase && !is_field) || scores.danger > STATED_LIMIT
                                  : scores.danger > CERTAIN_LIMIT))
    return SAFEGUARD_NEWS_EMERGENCY;
  if (scores.danger > CERTAIN_ALONE_LIMIT && scores.harm > INCIDENT_LIMIT && !triage->is_phrase)
    return SAFEGUARD_NEWS_EMERGENCY;
  if (is_danger ? is_new || scores.danger > get_possible_limit (words)
                : scores.danger > danger_limit && !triage->is_phrase)
    return SAFEGUARD_NEWS_POSSIBLE_EMERGENCY;
  if ((is_new && (scores.harm > INCIDENT_LIMIT || triage->level == SAFEGUARD_LEADS_TO_ENQUIRIES))
      || (safeguard_found_states_death (words->found)
          && (!is_field || scores.harm > REFERRED_LIMIT)))
    return SAFEGUARD_NEWS_INCIDENT;

  return is_new ? SAFEGUARD_NEWS_CONCERN : SAFEGUARD_NEWS_ROUTINE;
}
