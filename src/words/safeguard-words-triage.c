/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides how urgent a note is.
 *
 * The note is scored as a whole, and so is each part of it. The highest score counts, so good news
 * cannot hide a worrying sentence. A part only loses points if the words around it explain it, or
 * if the note is so long that some part is likely to sound worrying by chance.
 *
 * The numbers are in points. They were chosen by cross-validation: see learn/README.md. */
#include "safeguard-points-private.h"
#include "safeguard-list-private.h"
#include "safeguard-words-neutral-private.h"

#include <string.h>

/* The points that each response needs. They are below even odds where a miss is the worse error. */
static const struct
{
  SafeguardLeadsTo level;
  int limit;
  int frame_bonus; /* added if a frame states something that leads to the response */
} responses[SAFEGUARD_N_RESPONSES] = {
    [SAFEGUARD_COLUMN_HELP] = {SAFEGUARD_LEADS_TO_HELP, 14, 12},
    [SAFEGUARD_COLUMN_HARM] = {SAFEGUARD_LEADS_TO_SIGN, -10, 3},
    [SAFEGUARD_COLUMN_GRAVE] = {SAFEGUARD_LEADS_TO_ENQUIRIES, -11, 10},
    [SAFEGUARD_COLUMN_DANGER] = {SAFEGUARD_LEADS_TO_DANGER, -15, 6},
};

/* Harm is less likely if the child does not even seem to need help. It loses this percentage of the
 * amount by which the points for help fall short of CLEAR_HELP. */
#define CLEAR_HELP 30
#define SHORTFALL_PERCENT 25
/* Danger with a lower score than this only counts if the note also reads as harm. */
#define CLEAR_DANGER 12
/* Harm with a lower score than this is referred today, rather than now. */
#define CLEAR_HARM 7
/* A note that misses a referral by less than this gets a question about harm. It is about a child
 * in need if it also has this score for help. */
#define NEAR_HARM 12
#define NEED_SCORE 48

/* A text with no more words than this is a phrase. So is a text with hardly any words that the
 * frames do not account for. */
#define MAX_PHRASE_WORDS 5
#define MAX_OTHER_WORDS 1
/* In a phrase, the frames decide. They score at least this, and the points need a margin to go
 * beyond them. */
#define PHRASE_SCORE 8
#define PHRASE_MARGIN 8
/* The margin is wider if the phrase names a need: "17 year old told to leave home". */
#define NEED_PHRASE_MARGIN 30
/* It is also wider for two words that no frame matches, as they are little evidence. */
#define TWO_WORD_MARGIN 14

/* Up to this many clauses in a row make a part, if they and the rest of the sentence have enough
 * words. Such a part needs a margin, as it is not a full sentence. */
#define MAX_CLAUSES 3
#define MIN_CLAUSE_WORDS 5
#define CLAUSE_MARGIN 14
/* A statement of danger can go on for this many words: "at immediate risk of harm". */
#define MAX_WORDS_AFTER_STATEMENT 2
/* Up to this many sentences in a row make a part too. */
#define MAX_SENTENCES 3
/* The need for help is mostly a matter of the whole note. */
#define HELP_PART_MARGIN 15
/* A part loses the points for explaining that its surroundings have above
 * EXPLAINS_FROM. The loss is limited, so that nothing explains away a very grave part. The limit is
 * lower for a phrase that states harm, such as "He wants to kill himself". */
#define EXPLAINS_FROM (-32)
#define MAX_EXPLAINED 45
#define MAX_EXPLAINED_IN_PHRASE 25
/* Each sentence after the first few raises the margin for chance. */
#define FEW_SENTENCES 4
#define CHANCE_PER_SENTENCE 3
#define MAX_CHANCE 7

typedef struct
{
  int of[SAFEGUARD_N_RESPONSES];
} Scores;

typedef struct
{
  SafeguardTriage *triage;
  const SafeguardWords *words;
  int chance;
} Note;

SafeguardLeadsTo
safeguard_found_get_highest (const GArray *found)
{
  SafeguardLeadsTo highest = SAFEGUARD_LEADS_TO_NONE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardFound, one, found)
    if (one->said == SAFEGUARD_SAID_PRESENT)
      highest = MAX (highest, one->meaning->leads_to);

  return highest;
}

gboolean
safeguard_found_states (const GArray *found, const char *id)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardFound, one, found)
    if (one->said == SAFEGUARD_SAID_PRESENT && g_str_equal (one->meaning->id, id))
      return TRUE;

  return FALSE;
}

/* Counts the words that say something and are not part of a frame. */
static guint
count_other_words (const SafeguardWords *words)
{
  g_autofree guint8 *in_frame = g_new0 (guint8, words->words->len + 1);
  guint n = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardFound, one, words->found)
    SAFEGUARD_RUN_WORD_FOREACH (at, &one->runs)
      in_frame[at] = TRUE;
  for (guint i = 0; i < words->words->len; i++)
    {
      const SafeguardWord *word = safeguard_words_get (words, i);

      n += !word->is_small && !word->is_bare && !in_frame[i];
    }

  return n;
}

static gboolean
is_phrase (const SafeguardWords *words)
{
  return words->n_written <= MAX_PHRASE_WORDS
         || (words->found->len > 0 && count_other_words (words) <= MAX_OTHER_WORDS);
}

/* "There is no domestic abuse at home" has the words of a concern, but says the opposite. */
static gboolean
is_all_denied (const GArray *found)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardFound, one, found)
    if (one->said != SAFEGUARD_SAID_DENIED && one->said != SAFEGUARD_SAID_DOUBTFUL
        && one->said != SAFEGUARD_SAID_IN_A_TALE)
      return FALSE;

  return found->len > 0;
}

/* The number of words in an opening such as "Sam is", or 0. */
static guint
measure_subject (const SafeguardWords *words)
{
  if (words->words->len < 2)
    return 0;

  gboolean is_child = g_str_has_prefix (SAFEGUARD_WRITTEN (words, 0), SAFEGUARD_NEUTRAL_NAME)
                      || SAFEGUARD_IS_ONE_OF (words, 0, "he", "she", "baby");

  return is_child && SAFEGUARD_IS_ONE_OF (words, 1, "is") ? 2 : 0;
}

/* The points cannot judge a single word or an age, which occur in notes of every kind. */
static gboolean
says_too_little (const SafeguardWords *words)
{
  if (words->n_written <= 1 || words->words->len == 0)
    return TRUE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardFound, one, words->found)
    if (strcmp (one->meaning->id, "age") == 0 && one->runs.run[0].from <= measure_subject (words)
        && one->runs.run[one->runs.n - 1].to == words->words->len)
      return TRUE;

  return FALSE;
}

/* Scores @span by its points alone. */
static Scores
score_span (const SafeguardWords *words, SafeguardSpan span)
{
  SafeguardPoints points = safeguard_words_weigh (words, span, SAFEGUARD_SIGNS_IN);
  int shortfall = MAX (CLEAR_HELP - points.of[SAFEGUARD_COLUMN_HELP], 0);
  Scores scores;

  points.of[SAFEGUARD_COLUMN_HARM] -= shortfall * SHORTFALL_PERCENT / 100;
  for (guint i = 0; i < SAFEGUARD_N_RESPONSES; i++)
    scores.of[i] = points.of[i] - responses[i].limit;

  return scores;
}

/* Scores a whole note, or a sentence that is read alone, by its points and its frames. */
static Scores
score_text (const SafeguardWords *words)
{
  Scores scores = score_span (words, (SafeguardSpan){0, words->words->len});
  SafeguardLeadsTo stated = safeguard_found_get_highest (words->found);
  gboolean frames_decide = is_phrase (words);

  for (guint i = 0; i < SAFEGUARD_N_RESPONSES; i++)
    {
      int *score = &scores.of[i];

      if (stated >= responses[i].level)
        *score += responses[i].frame_bonus;
      if (!frames_decide)
        continue;
      if (stated >= responses[i].level)
        *score = MAX (*score, PHRASE_SCORE);
      else if (says_too_little (words) || is_all_denied (words->found))
        *score = MIN (*score, -NEAR_HARM);
      else if (words->n_written == 2 && words->found->len == 0)
        *score -= TWO_WORD_MARGIN;
      else
        *score -= stated == SAFEGUARD_LEADS_TO_NEED ? NEED_PHRASE_MARGIN : PHRASE_MARGIN;
    }

  return scores;
}

static gboolean
would_raise (const SafeguardTriage *self, const Scores *scores, int margin)
{
  for (guint i = 0; i < SAFEGUARD_N_RESPONSES; i++)
    if (scores->of[i] - margin > self->score[i])
      return TRUE;

  return FALSE;
}

/* Raises the scores of the note to those of its part @span, less the margins. */
static void
consider_part (const Note *note, SafeguardSpan span, Scores scores, int margin, int max_explained)
{
  SafeguardTriage *self = note->triage;

  scores.of[SAFEGUARD_COLUMN_HELP] -= HELP_PART_MARGIN;
  if (!would_raise (self, &scores, margin))
    return;

  SafeguardPoints around = safeguard_words_weigh (note->words, span, SAFEGUARD_SIGNS_AROUND);
  int explains = around.of[SAFEGUARD_COLUMN_EXPLAINS] - EXPLAINS_FROM;

  margin += CLAMP (explains, 0, max_explained);
  for (guint i = 0; i < SAFEGUARD_N_RESPONSES; i++)
    if (scores.of[i] - margin > self->score[i])
      {
        self->score[i] = scores.of[i] - margin;
        self->source[i] = span;
      }
}

/* Keeps what a sentence states. @offset is where the sentence begins in the note. */
static void
keep_stated (SafeguardTriage *self, const GArray *found, guint offset)
{
  for (guint i = 0; i < found->len; i++)
    {
      SafeguardFound one = g_array_index (found, SafeguardFound, i);

      if (one.said != SAFEGUARD_SAID_PRESENT
          || safeguard_found_states (self->in_sentences, one.meaning->id))
        continue;
      for (guint j = 0; j < one.runs.n; j++)
        {
          one.runs.run[j].from += offset;
          one.runs.run[j].to += offset;
        }
      g_array_append_val (self->in_sentences, one);
    }
}

gboolean
safeguard_found_has_current_danger (const GArray *found)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardFound, one, found)
    if (one->is_current_danger)
      return TRUE;

  return FALSE;
}

static void
consider_sentence (const Note *note, SafeguardSpan span)
{
  SafeguardWords sentence;

  safeguard_words_init_part (&sentence, note->words, span);

  const GArray *found = sentence.found;
  gboolean states_harm
      = safeguard_found_get_highest (found) >= SAFEGUARD_LEADS_TO_SIGN && is_phrase (&sentence);

  /* Nothing else in the note can lower "He is choking". */
  if (safeguard_found_has_current_danger (found))
    consider_part (note, span, score_text (&sentence), 0, 0);
  else
    consider_part (note, span, score_text (&sentence), note->chance,
                   states_harm ? MAX_EXPLAINED_IN_PHRASE : MAX_EXPLAINED);
  keep_stated (note->triage, found, span.from);
  safeguard_words_clear (&sentence);
}

/* "Lovely report, good at maths, and he drank the stuff under the sink" */
static void
consider_clauses (const Note *note, SafeguardSpan sentence)
{
  for (guint from = sentence.from; from < sentence.to;
       from = safeguard_words_get_span (note->words, from, SAFEGUARD_PAUSE_COMMA).to)
    for (guint to = from, n = 0; n < MAX_CLAUSES && to < sentence.to; n++)
      {
        SafeguardSpan span
            = {from, to = safeguard_words_get_span (note->words, to, SAFEGUARD_PAUSE_COMMA).to};

        if (to - from >= MIN_CLAUSE_WORDS
            && to - from + MIN_CLAUSE_WORDS <= sentence.to - sentence.from)
          consider_part (note, span, score_span (note->words, span), note->chance + CLAUSE_MARGIN,
                         MAX_EXPLAINED);
      }
}

/* Harm can be spread over a few sentences, none of which says enough alone. */
static void
consider_passages (const Note *note, SafeguardSpan first)
{
  guint n = note->words->words->len;
  SafeguardSpan span = first;

  for (guint i = 1; i < MAX_SENTENCES && span.to < n; i++)
    {
      span.to = SAFEGUARD_SENTENCE (note->words, span.to).to;
      if (span.to - span.from < n)
        consider_part (note, span, score_span (note->words, span), note->chance, MAX_EXPLAINED);
    }
}

/* Whether @found ends a clause that says so in plain words: "she is in danger and nobody will act",
 * "he is at immediate risk of harm". */
static gboolean
is_plain_statement (const SafeguardWords *words, const SafeguardFound *found)
{
  guint end = found->runs.run[found->runs.n - 1].to, n = words->words->len;

  if (!found->is_current_danger)
    return FALSE;
  for (guint to = end; to <= MIN (end + MAX_WORDS_AFTER_STATEMENT, n); to++)
    if (to == n || safeguard_words_get (words, to)->pause != SAFEGUARD_PAUSE_NONE
        || SAFEGUARD_IS_ONE_OF (words, to, "and", "but", "yet", "so", "because"))
      return SAFEGUARD_IS_ONE_OF (words, to - 1, "danger", "risk", "harm");

  return FALSE;
}

/* Hurried notes have no verbs: "known to social care, unconscious, dad at work". The other items
 * cannot lower one that states danger and nothing else. Nothing lowers a plain statement. */
static void
consider_items (const Note *note)
{
  const Scores stated = {{PHRASE_SCORE, PHRASE_SCORE, PHRASE_SCORE, PHRASE_SCORE}};

  SAFEGUARD_ARRAY_FOREACH (SafeguardFound, one, note->words->found)
    {
      SafeguardSpan span = {one->runs.run[0].from, one->runs.run[0].to};
      gboolean is_item = one->said == SAFEGUARD_SAID_PRESENT && one->runs.n == 1
                         && one->meaning->leads_to == SAFEGUARD_LEADS_TO_DANGER
                         && safeguard_words_fill_item (note->words, &one->runs);

      if (is_item || is_plain_statement (note->words, one))
        consider_part (note, span, stated, 0, 0);
    }
}

static void
consider_parts (const Note *note)
{
  guint n = note->words->words->len;

  consider_items (note);
  SAFEGUARD_SENTENCE_FOREACH (span, note->words)
    {
      /* "Is the child in danger? No." */
      if (safeguard_words_answer_no (note->words, span.to))
        continue;
      if (span.to - span.from < n)
        consider_sentence (note, span);
      consider_clauses (note, span);
      consider_passages (note, span);
    }
}

static int
get_margin_for_chance (const SafeguardWords *words)
{
  guint n = words->words->len;
  int sentences = n > 0 ? (int)safeguard_words_get (words, n - 1)->sentence + 1 : 0;

  return CLAMP ((sentences - FEW_SENTENCES) * CHANCE_PER_SENTENCE, 0, MAX_CHANCE);
}

static SafeguardLeadsTo
get_level (const int *score)
{
  if (score[SAFEGUARD_COLUMN_DANGER] > (score[SAFEGUARD_COLUMN_HARM] > 0 ? 0 : CLEAR_DANGER))
    return SAFEGUARD_LEADS_TO_DANGER;
  if (score[SAFEGUARD_COLUMN_HARM] > 0)
    return score[SAFEGUARD_COLUMN_GRAVE] > 0 && score[SAFEGUARD_COLUMN_HARM] > CLEAR_HARM
               ? SAFEGUARD_LEADS_TO_ENQUIRIES
               : SAFEGUARD_LEADS_TO_SIGN;
  if (score[SAFEGUARD_COLUMN_HARM] > -NEAR_HARM && score[SAFEGUARD_COLUMN_HELP] > NEED_SCORE)
    return SAFEGUARD_LEADS_TO_NEED;

  return score[SAFEGUARD_COLUMN_HELP] > 0 ? SAFEGUARD_LEADS_TO_HELP : SAFEGUARD_LEADS_TO_NONE;
}

void
safeguard_triage_init (SafeguardTriage *self, const SafeguardWords *words)
{
  Scores scores = score_text (words);

  *self = (SafeguardTriage){.is_phrase = is_phrase (words),
                            .in_sentences = g_array_new (FALSE, FALSE, sizeof (SafeguardFound))};
  for (guint i = 0; i < SAFEGUARD_N_RESPONSES; i++)
    {
      self->score[i] = scores.of[i];
      self->source[i] = (SafeguardSpan){0, words->words->len};
    }
  consider_parts (&(Note){self, words, get_margin_for_chance (words)});
  self->level = get_level (self->score);
  /* One sentence that says nothing at all also scores close to the limit for harm. */
  self->may_be_harm = self->level < SAFEGUARD_LEADS_TO_SIGN
                      && self->score[SAFEGUARD_COLUMN_HARM] > -NEAR_HARM && !self->is_phrase
                      && (self->level > SAFEGUARD_LEADS_TO_NONE
                          || SAFEGUARD_SENTENCE (words, 0).to < words->words->len);
}

void
safeguard_triage_clear (SafeguardTriage *self)
{
  g_array_unref (self->in_sentences);
}

gboolean
safeguard_triage_supports (const SafeguardTriage *self, const SafeguardMeaning *meaning)
{
  /* A death starts duties of its own, however calm the note is. */
  if (g_strcmp0 (meaning->fact, "child-died") == 0)
    return TRUE;
  /* Poisoning needs a doctor even if it was some time ago and the child seems well. */
  if (strcmp (meaning->id, "overdose") == 0)
    return self->level >= SAFEGUARD_LEADS_TO_SIGN;
  if (meaning->is_effect && self->level >= SAFEGUARD_LEADS_TO_SIGN && !self->is_phrase)
    return FALSE;
  /* The points are poor at telling these levels from the one below, so the frames do that. */
  if (meaning->leads_to == SAFEGUARD_LEADS_TO_NEED
      || meaning->leads_to == SAFEGUARD_LEADS_TO_ENQUIRIES)
    return self->level + 1 >= meaning->leads_to;

  return self->level >= meaning->leads_to;
}
