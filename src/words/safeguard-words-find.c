/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Matches frames and phrases, and works out whether the text asserts each match. */
#include "safeguard-lexicon-private.h"
#include "safeguard-list-private.h"

#include <string.h>

/* The most words in a gap between two elements of a frame. */
#define GAP 6
/* Including small words. Without a limit, a long run of them is searched again from each word. */
#define MAX_WORDS_BETWEEN 100
/* How far apart, in words, the parts of a frame may be: in one sentence, and in the whole text. */
#define NEAR 8
#define REACH 100
/* The most extra words around a match that must be alone. */
#define SPARE 1
/* No listed phrase is longer than this. */
#define MAX_OF_PHRASE 8
/* In a longer text, each sentence is a separate list. */
#define MAX_OF_A_LIST 60
/* In a list, no item has more words that say something. A short text always counts as a list. */
#define MAX_ITEM_WORDS 4
#define MAX_SHORT_TEXT 14
/* One frame is kept for this many clauses, because the text may deny or date some of them. The
 * last mention is always one of them. */
#define MAX_MENTIONS 5
/* A match can be withdrawn within this many words after it. */
#define BEHIND 5
/* A match can be denied within this many words before it. */
#define BEFORE 7
/* A verb gives the tense of what is found up to this many words after it. */
#define MAX_WORDS_AFTER_VERB 3

#define GROUP_FOREACH(item, groups, n)                                                             \
  for (const guint16 *item = (groups)->items + (groups)->from[n],                                  \
                     *item##_end = (groups)->items + (groups)->from[(n) + 1];                      \
       item < item##_end; item++)

typedef struct
{
  const SafeguardWords *words;
  const SafeguardLexicon *lexicon;
  guint frame, part;
  guint begun; /* the first run of that part */
  SafeguardRuns runs, best;
} Search;

static gboolean follow (Search *self, guint element, guint at, gboolean first);

static gboolean
has (const SafeguardRuns *runs, guint word)
{
  for (guint i = 0; i < runs->n; i++)
    if (word >= runs->run[i].from && word < runs->run[i].to)
      return TRUE;

  return FALSE;
}

static guint
count (const SafeguardRuns *runs)
{
  guint n = 0;

  for (guint i = 0; i < runs->n; i++)
    n += runs->run[i].to - runs->run[i].from;

  return n;
}

static gboolean
has_more_words (const SafeguardWords *words,
                SafeguardSpan span,
                const SafeguardRuns *runs,
                guint most)
{
  guint others = 0;

  for (guint i = span.from; i < span.to && others <= most; i++)
    {
      const SafeguardWord *word = safeguard_words_get (words, i);

      others += !word->is_small && !word->is_bare && !has (runs, i);
    }

  return others > most;
}

gboolean
safeguard_words_stand_in_more (const SafeguardWords *words, const SafeguardRuns *runs, guint most)
{
  return has_more_words (words, (SafeguardSpan){0, words->words->len}, runs, most);
}

static gboolean
begins_item (const SafeguardWords *words, guint at)
{
  return safeguard_words_get (words, at)->pause != SAFEGUARD_PAUSE_NONE
         || strcmp (SAFEGUARD_WRITTEN (words, at), "and") == 0;
}

/* "home educated, hungry and bruised" has three items. */
static SafeguardSpan
get_item (const SafeguardWords *words, guint at)
{
  SafeguardSpan item = {at, at + 1};

  while (item.from > 0 && !begins_item (words, item.from))
    item.from--;
  while (item.to < words->words->len && !begins_item (words, item.to))
    item.to++;

  return item;
}

static gboolean
is_a_list (const SafeguardWords *words)
{
  static const SafeguardRuns nothing = {0};
  guint n = words->words->len;

  if (n > MAX_OF_A_LIST)
    return FALSE;
  for (SafeguardSpan item = {0, 0}; item.to < n && n > MAX_SHORT_TEXT;)
    {
      item = get_item (words, item.to);
      if (has_more_words (words, item, &nothing, MAX_ITEM_WORDS))
        return FALSE;
    }

  return TRUE;
}

/* A sign of harm or need counts in a list as it would alone. But "shooting, tackling" is not an
 * emergency. */
static gboolean
may_be_an_item (const SafeguardWords *words, const SafeguardMeaning *meaning)
{
  return (meaning->leads_to == SAFEGUARD_LEADS_TO_SIGN
          || meaning->leads_to == SAFEGUARD_LEADS_TO_NEED)
         && is_a_list (words);
}

gboolean
safeguard_words_fill_item (const SafeguardWords *words, const SafeguardRuns *runs)
{
  return !has_more_words (words, get_item (words, runs->run[0].from), runs, 0);
}

static gboolean
stands_alone (const SafeguardWords *words,
              const SafeguardMeaning *meaning,
              const SafeguardRuns *runs)
{
  return !safeguard_words_stand_in_more (words, runs, SPARE)
         || (may_be_an_item (words, meaning) && safeguard_words_fill_item (words, runs));
}

static gboolean
is_apart (const Search *self)
{
  for (guint i = self->begun; i < self->runs.n; i++)
    for (guint j = 0; j < self->begun; j++)
      if (self->runs.run[i].from < self->runs.run[j].to
          && self->runs.run[j].from < self->runs.run[i].to)
        return FALSE;

  return TRUE;
}

static gboolean
find_part (Search *self, guint part)
{
  guint from = self->runs.run[0].from, n = self->words->words->len;
  guint sentence = safeguard_words_get (self->words, from)->sentence;
  guint8 flags = self->lexicon->element_flags[self->lexicon->part_from[part]];
  gboolean wide = (flags & SAFEGUARD_ELEMENT_ANYWHERE) != 0, found = FALSE;
  gboolean absent = (flags & SAFEGUARD_ELEMENT_ABSENT) != 0;
  guint reach = wide || absent ? REACH : NEAR, to = self->runs.run[self->runs.n - 1].to;

  /* One sentence cannot show that something is absent from the whole text. */
  if (wide && absent && self->words->is_part)
    return FALSE;
  self->part = part;
  self->begun = self->runs.n;
  for (guint i = from > reach ? from - reach : 0; i < MIN (n, MAX (from, to) + reach) && !found;
       i++)
    found = (wide || safeguard_words_get (self->words, i)->sentence == sentence)
            && follow (self, self->lexicon->part_from[part], i, TRUE);

  return found != absent;
}

/* Returns TRUE if the search for this part is over. Every match of the first part is tried. */
static gboolean
end_part (Search *self)
{
  guint first = self->lexicon->frame_from[self->frame], n = self->runs.n;
  gboolean whole = n > 0;

  if (self->part != first)
    return (self->lexicon->element_flags[self->lexicon->part_from[self->part]]
            & SAFEGUARD_ELEMENT_ABSENT)
               != 0
           || is_apart (self);
  for (guint part = first + 1; whole && part < self->lexicon->frame_from[self->frame + 1]; part++)
    whole = find_part (self, part);
  self->part = first;
  self->begun = 0;
  if (whole && count (&self->runs) > count (&self->best)
      && ((self->lexicon->frame_flags[self->frame] & SAFEGUARD_FRAME_ALONE) == 0
          || stands_alone (self->words,
                           &safeguard_meanings[self->lexicon->frame_meaning[self->frame]],
                           &self->runs)))
    self->best = self->runs;
  self->runs.n = n;

  return FALSE;
}

static gboolean
is_in_group (const SafeguardGroups *groups, guint n, int value)
{
  GROUP_FOREACH (item, groups, n)
    if (*item == value)
      return TRUE;

  return FALSE;
}

static gboolean
take (Search *self, guint element, guint at)
{
  const SafeguardWord *word = safeguard_words_get (self->words, at);

  if ((word->label_bits & self->lexicon->label_bits[element]) == 0)
    return FALSE;
  SAFEGUARD_LABEL_FOREACH (labelled, self->words, word)
    {
      if (!is_in_group (&self->lexicon->labels, element, labelled->label)
          || self->runs.n == SAFEGUARD_MOST_ELEMENTS)
        continue;
      self->runs.run[self->runs.n++] = (SafeguardSpan){at, at + labelled->n};
      if (follow (self, element + 1, at + labelled->n, FALSE))
        return TRUE;
      self->runs.n--;
    }

  return FALSE;
}

/* Small words may stand between two elements. The end of a sentence may not, and a frame does not
 * skip other words to reach the next clause, except in a list. */
static gboolean
follow (Search *self, guint element, guint at, gboolean first)
{
  guint passed = 0, n = self->words->words->len;

  if (element == self->lexicon->part_from[self->part + 1])
    return end_part (self);

  guint8 flags = self->lexicon->element_flags[element];
  guint reach = !first && (flags & SAFEGUARD_ELEMENT_AFTER_A_GAP) != 0 ? GAP : 1;

  for (guint i = at; i < n && passed < reach && i - at <= MAX_WORDS_BETWEEN; i++)
    {
      const SafeguardWord *word = safeguard_words_get (self->words, i);

      if (!first
          && (word->pause == SAFEGUARD_PAUSE_END
              || (passed > 0 && word->pause != SAFEGUARD_PAUSE_NONE && !is_a_list (self->words))))
        break;
      if (take (self, element, i))
        return TRUE;
      if (first)
        break;
      passed += !word->is_small;
    }

  return (flags & SAFEGUARD_ELEMENT_OPTIONAL) != 0 && follow (self, element + 1, at, first);
}

static gboolean
is_in_later_clause (const SafeguardWords *words, const SafeguardRuns *earlier, guint at)
{
  for (guint i = earlier->run[0].to; i <= at; i++)
    if (begins_item (words, i))
      return TRUE;

  return FALSE;
}

/* A bit for each label of any word. (transfer full) */
static guint8 *
list_labels (const SafeguardWords *words)
{
  guint8 *labels = g_new0 (guint8, words->lexicon->n_labels / 8 + 1);

  SAFEGUARD_ARRAY_FOREACH (SafeguardLabelled, one, words->labelled)
    labels[one->label / 8] |= (guint8)(1 << one->label % 8);

  return labels;
}

static gboolean
has_word_for (const SafeguardLexicon *lexicon, guint element, const guint8 *labels)
{
  GROUP_FOREACH (label, &lexicon->labels, element)
    if ((labels[*label / 8] >> *label % 8 & 1) != 0)
      return TRUE;

  return FALSE;
}

/* Most frames need a word that is nowhere in the text. That is quicker to check than their order.
 */
static gboolean
has_words_for (const SafeguardLexicon *lexicon, guint frame, const guint8 *labels)
{
  guint end = lexicon->part_from[lexicon->frame_from[frame + 1]];

  /* The frame was found by a label of its first element. */
  for (guint element = lexicon->part_from[lexicon->frame_from[frame]] + 1u; element < end;
       element++)
    if ((lexicon->element_flags[element] & (SAFEGUARD_ELEMENT_OPTIONAL | SAFEGUARD_ELEMENT_ABSENT))
            == 0
        && !has_word_for (lexicon, element, labels))
      return FALSE;

  return TRUE;
}

static void
find_frames (const SafeguardWords *words, GArray *out)
{
  g_autofree guint8 *labels = list_labels (words);
  guint16 *place = g_newa0 (guint16, words->lexicon->n_frames); /* in @out, from 1 */
  guint8 *mentions = g_newa0 (guint8, words->lexicon->n_frames);

  for (guint at = 0; at < words->words->len; at++)
    SAFEGUARD_LABEL_FOREACH (one, words, safeguard_words_get (words, at))
      GROUP_FOREACH (item, &words->lexicon->frames, one->label)
        {
          guint frame = *item;

          if (!has_words_for (words->lexicon, frame, labels))
            continue;

          Search search = {words, words->lexicon, frame, words->lexicon->frame_from[frame]};

          follow (&search, words->lexicon->part_from[search.part], at, TRUE);
          if (search.best.n == 0)
            continue;

          gboolean is_new
              = place[frame] == 0
                || is_in_later_clause (
                    words, &g_array_index (out, SafeguardFound, place[frame] - 1).runs, at);

          if (is_new && mentions[frame] < MAX_MENTIONS)
            {
              guint8 flags = words->lexicon->frame_flags[frame];
              SafeguardFound found
                  = {.meaning = &safeguard_meanings[words->lexicon->frame_meaning[frame]],
                     .strong = (flags & SAFEGUARD_FRAME_STRONG) != 0,
                     .asks = (flags & SAFEGUARD_FRAME_ASKS) != 0,
                     .denies = (flags & SAFEGUARD_FRAME_DENIES) != 0,
                     .explains = (flags & SAFEGUARD_FRAME_EXPLAINS) != 0,
                     .is_alone = (flags & SAFEGUARD_FRAME_ALONE) != 0};

              g_array_append_val (out, found);
              place[frame] = (guint16)out->len;
              mentions[frame]++;
            }

          SafeguardRuns *runs = &g_array_index (out, SafeguardFound, place[frame] - 1).runs;
          if (is_new || count (&search.best) > count (runs))
            *runs = search.best;
        }
}

/* Whether the only other words are small ones that give no time. */
static gboolean
is_all_of (const SafeguardWords *words, const SafeguardRuns *runs)
{
  for (guint i = 0; i < words->words->len; i++)
    if (!has (runs, i)
        && (!safeguard_words_get (words, i)->is_small || safeguard_words_get (words, i)->is_bare))
      return FALSE;

  return TRUE;
}

static gboolean
has_its_number (const SafeguardWords *words, guint phrase, const SafeguardRuns *runs)
{
  guint least = words->lexicon->phrase_numbers[2 * phrase],
        most = words->lexicon->phrase_numbers[2 * phrase + 1];

  for (guint i = 0; i < runs->n && most > 0; i++)
    {
      guint64 number = g_ascii_strtoull (SAFEGUARD_WRITTEN (words, runs->run[i].from), NULL, 10);

      if (number >= least && number <= most)
        return TRUE;
    }

  return most == 0;
}

/* All words of a listed phrase, in any order, in the whole text or in one of its items. */
static void
try_phrase (const SafeguardWords *words, SafeguardSpan span, guint phrase, GArray *out)
{
  GROUP_FOREACH (stem, &words->lexicon->phrase_stems, phrase)
    {
      gboolean there = FALSE;

      for (guint j = span.from; j < span.to && !there; j++)
        there = safeguard_words_get (words, j)->stem == *stem;
      if (!there)
        return;
    }

  SafeguardFound found
      = {.meaning = &safeguard_meanings[words->lexicon->phrase_meaning[phrase]],
         .asks = (words->lexicon->phrase_flags[phrase] & SAFEGUARD_FRAME_ASKS) != 0,
         .denies = (words->lexicon->phrase_flags[phrase] & SAFEGUARD_FRAME_DENIES) != 0,
         .is_alone = TRUE};
  gboolean is_item = span.to - span.from < words->words->len;

  if (is_item && (found.asks || !may_be_an_item (words, found.meaning)))
    return;
  for (guint i = span.from; i < span.to; i++)
    if (is_in_group (&words->lexicon->phrase_stems, phrase, safeguard_words_get (words, i)->stem))
      found.runs.run[found.runs.n++] = (SafeguardSpan){i, i + 1};
  if (!has_its_number (words, phrase, &found.runs)
      || has_more_words (words, span, &found.runs, is_item ? 0 : MIN (SPARE, found.runs.n - 1)))
    return;
  found.is_phrase = !is_item && is_all_of (words, &found.runs);
  g_array_append_val (out, found);
}

static void
find_phrases_in (const SafeguardWords *words, SafeguardSpan span, GArray *out)
{
  if (span.to - span.from > MAX_OF_PHRASE)
    return;
  for (guint i = span.from; i < span.to; i++)
    {
      int stem = safeguard_words_get (words, i)->stem;
      gboolean again = stem < 0;

      for (guint j = span.from; j < i; j++)
        again = again || safeguard_words_get (words, j)->stem == stem;
      if (!again)
        GROUP_FOREACH (phrase, &words->lexicon->phrases, stem)
          try_phrase (words, span, *phrase, out);
    }
}

static void
find_phrases (const SafeguardWords *words, GArray *out)
{
  guint n = words->words->len;

  find_phrases_in (words, (SafeguardSpan){0, n}, out);
  for (SafeguardSpan item = {0, 0}; item.to < n && n <= MAX_OF_A_LIST;)
    {
      item = get_item (words, item.to);
      if (item.to - item.from < n)
        find_phrases_in (words, item, out);
    }
}

/* --- whether it is so */

static guint
get_first (const SafeguardRuns *runs)
{
  guint first = G_MAXUINT;

  for (guint i = 0; i < runs->n; i++)
    first = MIN (first, runs->run[i].from);

  return first;
}

static guint
get_end (const SafeguardRuns *runs)
{
  guint end = 0;

  for (guint i = 0; i < runs->n; i++)
    end = MAX (end, runs->run[i].to);

  return end;
}

/* Whether the word is in a phrase of that class, which may start earlier, as in "no one". */
static gboolean
is_part_of (const SafeguardWords *words, guint at, SafeguardWordClass label)
{
  for (guint i = at > 2 ? at - 2 : 0; i <= at; i++)
    if (i + safeguard_words_measure (words, i, label) > at)
      return TRUE;

  return FALSE;
}

/* "not the first time" denies nothing. */
static gboolean
denies (const SafeguardWords *words, guint at)
{
  return is_part_of (words, at, SAFEGUARD_CLASS_DENIAL)
         && !is_part_of (words, at, SAFEGUARD_CLASS_NO_DENIAL);
}

/* The last match that has a word, or NULL. `others` has one for each word. */
typedef const SafeguardFound *Other;

/* "no bruises, burns or cuts" denies all of them. In "no food, bruises" the denial is a sign
 * itself, and in "not at school, bruises" it has its own end. A list does not repeat a word, so
 * "no marks on his face, marks on his back" is not one. */
static gboolean
reaches (const SafeguardWords *words, const Other *others, guint denial, guint first)
{
  const SafeguardFound *own = others[denial];
  int stem = safeguard_words_get (words, first)->stem;
  gboolean is_list = FALSE, repeats = FALSE;

  if (own != NULL && !has (&own->runs, first))
    return FALSE;
  for (guint i = denial + 1; i <= first; i++)
    {
      if (safeguard_words_get (words, i)->pause == SAFEGUARD_PAUSE_COMMA && (!is_list || repeats))
        return FALSE;
      repeats = repeats || (stem >= 0 && safeguard_words_get (words, i)->stem == stem);
      is_list = is_list || others[i] != NULL;
    }

  return TRUE;
}

/* Whether a new statement starts between a denial and the match, as in "denied it before, today
 * disclosed". */
static gboolean
is_another_matter (const SafeguardWords *words, guint from, guint to)
{
  for (guint i = from; i < to; i++)
    if (safeguard_words_measure (words, i, SAFEGUARD_CLASS_THEN) > 0)
      return TRUE;

  return FALSE;
}

/* "never hit him until last night" */
static gboolean
has_ended (const SafeguardWords *words, const SafeguardRuns *runs)
{
  guint end = get_end (runs);

  for (guint i = end; i < MIN (end + 2, words->words->len); i++)
    if (SAFEGUARD_IS_ONE_OF (words, i, "until", "till"))
      return TRUE;

  return FALSE;
}

/* A denial before it, in the same clause: "no marks or bruises". */
static gboolean
is_denied (const SafeguardWords *words, const Other *others, guint first)
{
  guint from = first, commas = 0;

  for (; from > 0 && first - from < BEFORE
         && safeguard_words_get (words, from)->pause < SAFEGUARD_PAUSE_BUT;
       from--)
    if (safeguard_words_get (words, from)->pause == SAFEGUARD_PAUSE_COMMA)
      {
        commas++;
        if ((commas > 1 && first - from > 3) || first - from > 2)
          break;
      }
  for (; from < first; from++)
    if (denies (words, from) && reaches (words, others, from, first)
        && !is_another_matter (words, from + 1, first))
      return TRUE;

  return FALSE;
}

/* The first word of what was found, in the clause of its run @n. */
static guint
get_first_of_clause (const SafeguardWords *words, const SafeguardRuns *runs, guint n)
{
  guint first = runs->run[n].from;

  for (guint at = first; at > 0 && safeguard_words_get (words, at)->pause < SAFEGUARD_PAUSE_BUT;
       at--)
    if (has (runs, at - 1))
      first = at - 1;

  return first;
}

/* One clause can assert what another denies, as in "never hits him but he has bruises". */
static gboolean
is_denied_throughout (const SafeguardWords *words, const Other *others, const SafeguardRuns *runs)
{
  for (guint i = 0; i < runs->n; i++)
    if (!is_denied (words, others, get_first_of_clause (words, runs, i)))
      return FALSE;

  return TRUE;
}

gboolean
safeguard_words_answer_no (const SafeguardWords *words, guint at)
{
  guint n = words->words->len;

  return at < n && strcmp (SAFEGUARD_WRITTEN (words, at), "no") == 0
         && (at + 1 == n || safeguard_words_get (words, at + 1)->pause != SAFEGUARD_PAUSE_NONE);
}

/* "Dad hit her, no, punched her" */
static gboolean
is_correction (const SafeguardWords *words, guint at)
{
  return words->text[safeguard_words_get (words, at - 1)->to] == ','
         && words->text[safeguard_words_get (words, at)->to] == ',';
}

/* "Self-harm: nil", as on a form. */
static gboolean
is_marked_nil (const SafeguardWords *words, const SafeguardRuns *runs)
{
  guint n = words->words->len, at = get_end (runs);

  return at < n && safeguard_words_get (words, at)->pause <= SAFEGUARD_PAUSE_COMMA
         && SAFEGUARD_IS_ONE_OF (words, at, "nil", "no", "none")
         && (at + 1 == n || safeguard_words_get (words, at + 1)->pause != SAFEGUARD_PAUSE_NONE)
         && !is_correction (words, at);
}

static gboolean
is_answered_with_no (const SafeguardWords *words, const SafeguardRuns *runs)
{
  guint n = words->words->len, at = get_end (runs);

  while (at < n && safeguard_words_get (words, at)->pause < SAFEGUARD_PAUSE_END)
    at++;

  return safeguard_words_answer_no (words, at);
}

/* Whether a pause of at least the length @pause comes between the words of @runs. */
static gboolean
spans_pause (const SafeguardWords *words, const SafeguardRuns *runs, SafeguardPause pause)
{
  for (guint i = get_first (runs) + 1, end = get_end (runs); i < end; i++)
    if (safeguard_words_get (words, i)->pause >= pause)
      return TRUE;

  return FALSE;
}

/* "has not gone missing": a denial right before one of its words. */
static gboolean
is_denied_at_once (const SafeguardWords *words, const Other *others, const SafeguardRuns *runs)
{
  for (guint i = 0; i < runs->n; i++)
    for (guint at = runs->run[i].from; at > 0 && !has (runs, at - 1); at--)
      {
        const SafeguardWord *before = safeguard_words_get (words, at - 1);

        if (safeguard_words_get (words, at)->pause != SAFEGUARD_PAUSE_NONE)
          break;
        if (denies (words, at - 1))
          return others[at - 1] == NULL;
        if (!before->is_small)
          break;
      }

  return FALSE;
}

static gboolean
is_in_sentence (const SafeguardWords *words, const SafeguardRuns *runs, SafeguardWordClass label)
{
  guint from = safeguard_words_get (words, get_first (runs))->sentence_from;

  return (safeguard_words_get (words, from)->sentence_classes & 1u << label) != 0;
}

static gboolean
is_beside (const SafeguardWords *words, const SafeguardRuns *runs, SafeguardWordClass label)
{
  guint from = safeguard_words_get (words, get_first (runs))->sentence_from;

  if (!is_in_sentence (words, runs, label))
    return FALSE;
  for (guint i = from;
       i < words->words->len && safeguard_words_get (words, i)->sentence_from == from; i++)
    {
      guint n = safeguard_words_measure (words, i, label);

      /* "used to drink" was not found in "to". */
      if (n > 0 && (!has (runs, i) || !has (runs, i + n - 1)))
        return TRUE;
    }

  return FALSE;
}

/* A past date must be in the same clause, as in "was stabbed last year". It does not weaken "his
 * dad died last year, he is on the roof". */
static gboolean
is_dated (const SafeguardWords *words, const SafeguardRuns *runs, SafeguardWordClass date)
{
  guint first = get_first (runs), end = get_end (runs);

  for (guint i = end; i < MIN (end + BEHIND, words->words->len)
                      && safeguard_words_get (words, i)->pause == SAFEGUARD_PAUSE_NONE;
       i++)
    if (safeguard_words_measure (words, i, date) > 0)
      return TRUE;
  for (guint i = first; i > 0 && safeguard_words_get (words, i)->pause == SAFEGUARD_PAUSE_NONE; i--)
    if (safeguard_words_measure (words, i - 1, date) > 0)
      return TRUE;

  return FALSE;
}

/* Whether a new statement begins at the word: "but ...", "and the children ...". */
static gboolean
begins_statement (const SafeguardWords *words, guint at)
{
  return safeguard_words_get (words, at)->pause >= SAFEGUARD_PAUSE_BUT
         || (at > 0 && SAFEGUARD_IS_ONE_OF (words, at, "the", "he", "she", "they", "now")
             && strcmp (SAFEGUARD_WRITTEN (words, at - 1), "and") == 0);
}

/* "Mum was abused as a child and the children are left alone" dates only its first statement. */
static gboolean
is_past (const SafeguardWords *words, const SafeguardRuns *runs)
{
  guint from = get_first (runs);

  if (!is_beside (words, runs, SAFEGUARD_CLASS_PAST)
      || is_beside (words, runs, SAFEGUARD_CLASS_AGAIN))
    return FALSE;

  guint sentence = safeguard_words_get (words, from)->sentence;

  while (from > 0 && !begins_statement (words, from))
    from--;
  for (; from < words->words->len && safeguard_words_get (words, from)->sentence == sentence;
       from++)
    if (safeguard_words_measure (words, from, SAFEGUARD_CLASS_PAST) > 0)
      return TRUE;

  return FALSE;
}

static gboolean
is_taken_back (const SafeguardWords *words, const SafeguardRuns *runs)
{
  guint end = get_end (runs);
  guint sentence = safeguard_words_get (words, get_first (runs))->sentence;

  for (guint i = end; i < MIN (end + BEHIND, words->words->len); i++)
    if (safeguard_words_get (words, i)->sentence == sentence
        && safeguard_words_measure (words, i, SAFEGUARD_CLASS_RETRACTED) > 0)
      return TRUE;

  return FALSE;
}

/* Whether it is about a film or a dream, and not said to be happening now. */
static gboolean
is_in_a_tale (const SafeguardWords *words, const SafeguardRuns *runs)
{
  return words->words->len > 3 && is_in_sentence (words, runs, SAFEGUARD_CLASS_TALE)
         && !is_in_sentence (words, runs, SAFEGUARD_CLASS_NOW);
}

/* "He collapsed last night" is over. "Floppy since last night" and "fell yesterday and is now
 * unconscious" are not. */
static gboolean
is_over (const SafeguardWords *words, const SafeguardRuns *runs)
{
  return is_dated (words, runs, SAFEGUARD_CLASS_EARLIER)
         && !is_in_sentence (words, runs, SAFEGUARD_CLASS_ONGOING);
}

/* Whether danger is described in the present tense: "he is choking", "she has just collapsed". */
static gboolean
is_current_danger (const SafeguardWords *words, const SafeguardFound *found)
{
  static const char *const verbs[]
      = {"is", "are", "am", "im", "hes", "shes", "has", "have", "ive", "isnt", "cant", NULL};
  guint first = get_first (&found->runs), from = first;

  if (found->meaning->leads_to != SAFEGUARD_LEADS_TO_DANGER)
    return FALSE;
  while (from > 0 && first - from < MAX_WORDS_AFTER_VERB
         && safeguard_words_get (words, from)->pause == SAFEGUARD_PAUSE_NONE)
    from--;
  for (; from < found->runs.run[0].to + 1 && from < get_end (&found->runs); from++)
    if (g_strv_contains (verbs, SAFEGUARD_WRITTEN (words, from)))
      return TRUE;

  return FALSE;
}

static SafeguardSaid
judge (const SafeguardWords *words, const Other *others, const SafeguardFound *found)
{
  const SafeguardRuns *runs = &found->runs;

  if (is_in_a_tale (words, runs))
    return SAFEGUARD_SAID_IN_A_TALE;
  if (found->asks)
    return found->denies && !has_ended (words, runs) ? SAFEGUARD_SAID_DENIED
                                                     : SAFEGUARD_SAID_DOUBTFUL;
  /* Danger now is danger, whoever is in it. */
  if (!found->strong && is_beside (words, runs, SAFEGUARD_CLASS_NO_CHILDREN))
    return SAFEGUARD_SAID_IN_A_TALE;
  if (is_answered_with_no (words, runs) || is_marked_nil (words, runs))
    return SAFEGUARD_SAID_DENIED;
  if (has_ended (words, runs))
    return SAFEGUARD_SAID_PRESENT;
  /* "not suicidal but has bought a rope" denies only its first half. */
  if (is_denied_at_once (words, others, runs) && !spans_pause (words, runs, SAFEGUARD_PAUSE_BUT))
    return SAFEGUARD_SAID_DENIED;
  if (g_str_equal (found->meaning->id, "immediate-danger") && is_over (words, runs))
    return SAFEGUARD_SAID_PAST;
  if (found->strong)
    return is_dated (words, runs, SAFEGUARD_CLASS_LONG_AGO)
                   && !g_str_equal (found->meaning->id, "harm-of-long-ago")
               ? SAFEGUARD_SAID_PAST
               : SAFEGUARD_SAID_PRESENT;
  if (is_denied_throughout (words, others, runs) || is_taken_back (words, runs))
    return SAFEGUARD_SAID_DENIED;
  if (is_past (words, runs))
    return SAFEGUARD_SAID_PAST;

  return is_beside (words, runs, SAFEGUARD_CLASS_DOUBT) ? SAFEGUARD_SAID_DOUBTED
                                                        : SAFEGUARD_SAID_PRESENT;
}

/* --- matches that a better one covers */

static guint
count_common (const SafeguardRuns *one, const SafeguardRuns *other)
{
  guint n = 0;

  SAFEGUARD_RUN_WORD_FOREACH (word, one)
    n += has (other, word);

  return n;
}

static gboolean
has_slips (const SafeguardWords *words, const SafeguardRuns *runs)
{
  SAFEGUARD_RUN_WORD_FOREACH (at, runs)
    if (safeguard_words_get (words, at)->is_mended)
      return TRUE;

  return FALSE;
}

/* "old scar" covers "scar". A harmless phrase covers a sign, unless the sign has at least three
 * words outside it. */
static gboolean
is_covered (const GArray *all, const SafeguardFound *found, const guint8 *ordinary)
{
  guint n = count (&found->runs), n_ordinary = 0;

  SAFEGUARD_RUN_WORD_FOREACH (word, &found->runs)
    n_ordinary += ordinary[word];
  if (n_ordinary > 0 && n - n_ordinary < 3)
    return TRUE;
  for (guint i = 0; i < all->len && !found->asks; i++)
    {
      const SafeguardFound *other = &g_array_index (all, SafeguardFound, i);
      /* "panic attacks" are no attacks. */
      gboolean says_more = other->is_phrase && found->is_alone && count (&other->runs) > n;

      if ((other->asks || says_more) && count_common (&found->runs, &other->runs) == n)
        return TRUE;
    }

  return FALSE;
}

/* Whether a need was found in words that follow each other, and begin or end before the word @at.
 */
static gboolean
is_edge_of_need (const GArray *all, guint at)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardFound, one, all)
    {
      guint from = one->runs.run[0].from, to = one->runs.run[one->runs.n - 1].to;
      SafeguardLeadsTo leads_to = one->meaning->leads_to;

      if ((leads_to == SAFEGUARD_LEADS_TO_HELP || leads_to == SAFEGUARD_LEADS_TO_NEED)
          && to - from == count (&one->runs) && (from == at || to == at))
        return TRUE;
    }

  return FALSE;
}

static gboolean
is_found_in (const GArray *all, const SafeguardRuns *runs)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardFound, one, all)
    if (count_common (runs, &one->runs) > 0)
      return TRUE;

  return FALSE;
}

/* "abuse complex needs" is a list without commas: a need beside a sign of harm must not hide it. */
static void
find_beside_needs (SafeguardWords *self, GArray *all)
{
  g_autoptr (GArray) more = g_array_new (FALSE, FALSE, sizeof (SafeguardFound));
  guint32 parted = 0;

  for (guint i = 1; self->words->len <= MAX_OF_PHRASE && i < self->words->len; i++)
    if (safeguard_words_get (self, i)->pause == SAFEGUARD_PAUSE_NONE && is_edge_of_need (all, i))
      {
        g_array_index (self->words, SafeguardWord, i).pause = SAFEGUARD_PAUSE_COMMA;
        parted |= 1u << i;
      }
  if (parted == 0)
    return;

  find_frames (self, more);
  find_phrases (self, more);
  for (guint i = 1; i < self->words->len; i++)
    if ((parted & 1u << i) != 0)
      g_array_index (self->words, SafeguardWord, i).pause = SAFEGUARD_PAUSE_NONE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardFound, one, more)
    if (one->is_alone && may_be_an_item (self, one->meaning) && !is_found_in (all, &one->runs))
      g_array_append_val (all, *one);
}

/* Takes the explanations out of @all, and notes which meanings they put in doubt. An explanation
 * that is denied ("not witnessed") does not count. Danger that is mentioned after its explanation
 * may be new, so it stays, and so does danger in the present tense. A sentence keeps the
 * explanations of the whole text. */
static void
take_explanations (SafeguardWords *self, GArray *all)
{
  g_autofree Other *none = g_new0 (Other, self->words->len + 1);

  for (guint i = all->len; i > 0; i--)
    {
      const SafeguardFound *found = &g_array_index (all, SafeguardFound, i - 1);

      if (!found->explains)
        continue;

      gsize *before = &self->explained_before[found->meaning - safeguard_meanings];
      gboolean is_danger = found->meaning->leads_to == SAFEGUARD_LEADS_TO_DANGER;

      if (!self->is_part && !is_denied_at_once (self, none, &found->runs)
          && !is_denied (self, none, found->runs.run[0].from))
        *before = MAX (*before, is_danger ? safeguard_words_get (self, get_first (&found->runs))->to
                                          : G_MAXSIZE);
      g_array_remove_index (all, i - 1);
    }
}

/* "No bruises on Monday. Bruises today." does not deny the second bruises. */
static void
drop_denials_across_sentences (const SafeguardWords *words, GArray *all)
{
  for (guint i = all->len; i > 0; i--)
    {
      const SafeguardFound *found = &g_array_index (all, SafeguardFound, i - 1);

      if (found->denies && spans_pause (words, &found->runs, SAFEGUARD_PAUSE_END))
        g_array_remove_index (all, i - 1);
    }
}

GArray *
safeguard_words_find (SafeguardWords *self)
{
  g_autoptr (GArray) all = g_array_new (FALSE, FALSE, sizeof (SafeguardFound));
  g_autofree guint8 *ordinary = g_new0 (guint8, self->words->len + 1);
  g_autofree Other *others = g_new0 (Other, self->words->len + 1);
  GArray *out = g_array_new (FALSE, FALSE, sizeof (SafeguardFound));

  find_frames (self, all);
  take_explanations (self, all);
  find_phrases (self, all);
  find_beside_needs (self, all);
  drop_denials_across_sentences (self, all);
  SAFEGUARD_ARRAY_FOREACH (SafeguardFound, found, all)
    {
      gboolean is_ordinary
          = found->meaning == safeguard_ordinary && !has_slips (self, &found->runs);

      self->is_ordinary |= is_ordinary;
      SAFEGUARD_RUN_WORD_FOREACH (word, &found->runs)
        if (is_ordinary)
          ordinary[word] = TRUE;
        else if (!found->asks && found->meaning != safeguard_ordinary)
          others[word] = found;
    }
  for (guint i = 0; i < all->len; i++)
    {
      SafeguardFound found = g_array_index (all, SafeguardFound, i);

      if (found.meaning == safeguard_ordinary || is_covered (all, &found, ordinary))
        continue;
      found.said = judge (self, others, &found);
      found.is_current_danger
          = found.said == SAFEGUARD_SAID_PRESENT && is_current_danger (self, &found);
      if (found.said == SAFEGUARD_SAID_PRESENT && !found.is_current_danger
          && safeguard_words_get (self, get_first (&found.runs))->from
                 < self->explained_before[found.meaning - safeguard_meanings])
        found.said = SAFEGUARD_SAID_DOUBTFUL;
      g_array_append_val (out, found);
    }

  return out;
}
