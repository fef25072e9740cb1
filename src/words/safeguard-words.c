/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-lexicon-private.h"

#include <string.h>

/* What a text says as a whole: each thing that was found once, and small signs added up. */

#define LEX (&safeguard_lexicon)
/* Texts with more words are notes, whose small signs count together. */
#define MOST_OF_A_PHRASE 4
/* A few words say less, so that more has to speak for harm. */
#define MARGIN_OF_A_PHRASE 2
/* What the sums of points say. The limits were chosen with the points. */
#define MOST_OF_THE_ORDINARY -1
#define MOST_BESIDE_MORE -12
/* So many other words make what stands beside a sign. */
#define ENOUGH_OF_ELSE 3
#define MOST_OF_A_DENIAL 10
/* So many more points a sentence needs to make a note graver that is a worry throughout. */
#define MARGIN_OF_A_SENTENCE 15
/* Fewer words mean what the sentences around them make of them: "Strike! Six pins." */
#define LEAST_OF_A_SENTENCE 3
#define MOST_BESIDE_A_DENIAL 2
/* Up to so many clauses are weighed apart from the rest of a text, if that has so many words, if
 * they come to so much concern, and to so much more than the whole. */
#define MOST_CLAUSES 3
#define LEAST_OF_THE_REST 5
#define MARGIN_OF_CLAUSES 18
#define MARGIN_OVER_THE_WHOLE 10
#define MARGIN_OF_A_NEED 12
#define MOST_NAMED 4
/* Of many ordinary sentences one will sound like a worry by chance. Beyond the first few, each adds
 * to the points that a sign needs to count; a sign with fewer is asked about. */
#define FEW_SENTENCES 4
#define MARGIN_FOR_EACH_SENTENCE 3
#define MOST_MARGIN_OF_CHANCE 12

typedef struct
{
  int of[SAFEGUARD_N_POINTS];
} Points;

/* A text as a whole, beside which its sentences are read. */
typedef struct
{
  Points points;
  int margin; /* of chance */
} Note;

static int
get_points (SafeguardSignKind kind, guint number, guint column)
{
  return LEX->points[(LEX->first_sign[kind] + number) * SAFEGUARD_N_POINTS + column];
}

static Points
weigh (const SafeguardWords *words, const GArray *found, guint from, guint to)
{
  g_autoptr (GArray) signs = safeguard_words_list_signs (words, found, from, to);
  Points points = {{0}};

  for (guint i = 0; i < signs->len; i++)
    for (guint j = 0; j < SAFEGUARD_N_POINTS; j++)
      points.of[j] += get_points (SAFEGUARD_SIGN_STEM, g_array_index (signs, guint, i), j);

  return points;
}

static guint
end_clause (const SafeguardWords *words, guint from)
{
  guint to = from + 1;

  while (to < words->words->len && safeguard_words_get (words, to)->pause == SAFEGUARD_PAUSE_NONE)
    to++;

  return to;
}

/* Whether the sentence of a word sounds ordinary; a very short one says too little. */
static gboolean
is_in_an_ordinary_sentence (const SafeguardWords *words, const GArray *found, guint at, int margin)
{
  guint from = at, to = at;
  guint sentence = safeguard_words_get (words, from)->sentence;

  while (from > 0 && safeguard_words_get (words, from - 1)->sentence == sentence)
    from--;
  while (to < words->words->len && safeguard_words_get (words, to)->sentence == sentence)
    to++;

  return to - from <= MOST_OF_A_PHRASE
         || weigh (words, found, from, to).of[SAFEGUARD_POINTS_OF_CONCERN] - margin
                <= MOST_OF_THE_ORDINARY;
}

/* "poor attendance, county lines": an item of a list in which another is a need. */
static gboolean
is_among_needs (const SafeguardWords *words, const GArray *found, const SafeguardFound *one)
{
  for (guint i = 0; i < found->len && one->is_alone; i++)
    {
      const SafeguardFound *other = &g_array_index (found, SafeguardFound, i);
      SafeguardLeadsTo leads_to = LEX->meanings[other->meaning].leads_to;

      if (other->said == SAFEGUARD_SAID_PRESENT && other->runs.run[0].from != one->runs.run[0].from
          && (leads_to == SAFEGUARD_LEADS_TO_HELP || leads_to == SAFEGUARD_LEADS_TO_NEED))
        return safeguard_words_fill_item (words, &one->runs);
    }

  return FALSE;
}

/* "He shot a lovely goal": where all else sounds ordinary, one word is no sign of harm by itself,
 * and is asked about. What is said in more words stands, however happy the child may be at school.
 */
static void
doubt_signs (const SafeguardWords *words, GArray *found, int concern, int margin)
{
  g_autofree gboolean *doubted = g_new0 (gboolean, found->len + 1);

  for (guint i = 0; i < found->len; i++)
    {
      const SafeguardFound *one = &g_array_index (found, SafeguardFound, i);

      gboolean is_word = one->runs.n == 1 && one->runs.run[0].to == one->runs.run[0].from + 1;

      gboolean is_sign = LEX->meanings[one->meaning].leads_to == SAFEGUARD_LEADS_TO_SIGN;

      if (one->said != SAFEGUARD_SAID_PRESENT
          || LEX->meanings[one->meaning].leads_to < SAFEGUARD_LEADS_TO_SIGN)
        continue;
      doubted[i] = (is_word
                    || (is_sign && (concern <= MOST_BESIDE_MORE || margin > 0)
                        && !is_among_needs (words, found, one)))
                   && safeguard_words_stand_in_more (words, &one->runs, ENOUGH_OF_ELSE - 1)
                   && is_in_an_ordinary_sentence (words, found, one->runs.run[0].from,
                                                  is_sign ? margin : 0);
    }
  for (guint i = 0; i < found->len; i++)
    if (doubted[i])
      g_array_index (found, SafeguardFound, i).said = SAFEGUARD_SAID_DOUBTFUL;
}

/* What a word adds to a column, by itself. */
static int
get_worth (const SafeguardWords *words, guint at, guint column)
{
  const SafeguardWord *word = safeguard_words_get (words, at);
  int worth = word->stem >= 0 ? get_points (SAFEGUARD_SIGN_STEM, (guint)word->stem, column) : 0;

  if (word->is_small || strlen (words->letters->str + word->written) < 3)
    return 0;
  for (guint i = 0; i < word->n_labels; i++)
    {
      guint16 label = g_array_index (words->labelled, SafeguardLabelled, word->labels + i).label;

      if (label < LEX->n_classes)
        worth += get_points (SAFEGUARD_SIGN_CLASS, label, column);
    }

  return worth;
}

/* Some bytes of the text as they were typed, on one line. */
static void
add_typed (GString *out, const SafeguardWords *words, gsize from, gsize to)
{
  for (const char *at = words->text + from; at < words->text + to; at = g_utf8_next_char (at))
    {
      gunichar letter = g_utf8_get_char (at);

      if (g_unichar_isgraph (letter) && !g_unichar_isspace (letter))
        g_string_append_unichar (out, letter);
      else if (out->len > 0 && out->str[out->len - 1] != ' ')
        g_string_append_c (out, ' ');
    }
}

/* "told, secret, uncle": the words that count most, in their order. (transfer full) */
static char *
name_small_signs (const SafeguardWords *words, guint column)
{
  GString *text = g_string_new (NULL);
  guint top[MOST_NAMED], n = 0;

  for (guint i = 0; i < words->words->len; i++)
    {
      guint least = 0;
      gboolean again = FALSE;

      for (guint j = 0; j < n; j++)
        again = again
                || safeguard_words_get (words, top[j])->known
                       == safeguard_words_get (words, i)->known;
      if (again || get_worth (words, i, column) <= 0)
        continue;
      if (n < MOST_NAMED)
        {
          top[n++] = i;
          continue;
        }
      for (guint j = 1; j < n; j++)
        if (get_worth (words, top[j], column) < get_worth (words, top[least], column))
          least = j;
      if (get_worth (words, i, column) <= get_worth (words, top[least], column))
        continue;
      memmove (top + least, top + least + 1, (n - least - 1) * sizeof (guint));
      top[n - 1] = i;
    }
  for (guint i = 0; i < n; i++)
    {
      const SafeguardWord *word = safeguard_words_get (words, top[i]);

      g_string_append (text, i == 0 ? "" : ", ");
      add_typed (text, words, word->from, word->to);
    }

  return g_string_free (text, FALSE);
}

/* As it was typed, from the first word to the last; what is far between is left out. (transfer
 * full) */
static char *
name_words (const SafeguardWords *words, const SafeguardRuns *runs)
{
  GString *text = g_string_new (NULL);
  gsize end = 0;
  gboolean gap = FALSE;

  for (guint i = 0; i < words->words->len; i++)
    {
      gboolean before = FALSE, after = FALSE;

      for (guint j = 0; j < runs->n; j++)
        {
          before = before || (runs->run[j].from <= i && i < runs->run[j].to + 2);
          after = after || (runs->run[j].to > i && i + 2 >= runs->run[j].from);
        }
      if (!before || !after)
        {
          gap = text->len > 0;
          continue;
        }

      const SafeguardWord *word = safeguard_words_get (words, i);

      if (word->to == end)
        continue;
      if (gap)
        g_string_append (text, " … ");
      add_typed (text, words, gap || text->len == 0 ? word->from : end, word->to);
      end = word->to;
      gap = FALSE;
    }

  return g_string_free (text, FALSE);
}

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

static const SafeguardTaken *
get_taken (const GPtrArray *taken, guint i)
{
  return g_ptr_array_index (taken, i);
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

/* What is said to be so wins, then what was found in more words. */
static gboolean
is_better (const SafeguardFound *one, const SafeguardFound *other)
{
  gboolean present = one->said == SAFEGUARD_SAID_PRESENT;
  gboolean other_present = other->said == SAFEGUARD_SAID_PRESENT;

  return present != other_present ? present : one->runs.n > other->runs.n;
}

static void
add_found (const SafeguardWords *words, const GArray *found, gboolean present, GPtrArray *out)
{
  for (guint meaning = 0; meaning < LEX->n_meanings; meaning++)
    {
      const SafeguardFound *best = NULL;

      for (guint i = 0; i < found->len; i++)
        {
          const SafeguardFound *one = &g_array_index (found, SafeguardFound, i);

          if (one->meaning == meaning && (best == NULL || is_better (one, best)))
            best = one;
        }
      if (best == NULL || (best->said == SAFEGUARD_SAID_PRESENT) != present)
        continue;

      SafeguardTaken *taken
          = add_taken (out, &LEX->meanings[meaning], best->said, name_words (words, &best->runs),
                       get_other_meaning (words, &best->runs));

      for (guint i = 0; i < found->len && !words->is_part; i++)
        {
          const SafeguardFound *one = &g_array_index (found, SafeguardFound, i);

          taken->is_all = taken->is_all
                          || (one->meaning == meaning
                              && !safeguard_words_stand_in_more (words, &one->runs, 0));
        }
    }
}

static const SafeguardMeaning *
get_meaning (const char *id)
{
  guint i = 0;

  while (strcmp (LEX->meanings[i].id, id) != 0)
    i++;

  return &LEX->meanings[i];
}

static gboolean
has_in_sentence (const SafeguardWords *words, const GArray *found, guint sentence)
{
  for (guint i = 0; i < found->len; i++)
    {
      const SafeguardFound *one = &g_array_index (found, SafeguardFound, i);

      if (safeguard_words_get (words, one->runs.run[0].from)->sentence == sentence)
        return TRUE;
    }

  return FALSE;
}

/* Words that say something, in clauses in which nothing was found. */
static guint
count_others (const SafeguardWords *words, const GArray *found)
{
  guint others = 0;

  for (guint from = 0, to; from < words->words->len; from = to)
    {
      guint n = 0;

      to = end_clause (words, from);
      for (guint i = from; i < to; i++)
        n += !safeguard_words_get (words, i)->is_small;
      for (guint i = 0; i < found->len && n > 0; i++)
        {
          const SafeguardRuns *runs = &g_array_index (found, SafeguardFound, i).runs;

          for (guint j = 0; j < runs->n; j++)
            if (runs->run[j].from < to && runs->run[j].to > from)
              n = 0;
        }
      others += n;
    }

  return others;
}

/* "There is no domestic abuse at home": where each sentence names something and says of none that
 * it is so, the same words are no small signs of it. It is asked about. */
static gboolean
is_all_denied (const SafeguardWords *words, const GArray *found)
{
  gboolean is_short = words->words->len <= MOST_OF_A_DENIAL;

  for (guint i = 0; i < found->len; i++)
    {
      SafeguardSaid said = g_array_index (found, SafeguardFound, i).said;

      if (said != SAFEGUARD_SAID_DENIED && (said != SAFEGUARD_SAID_DOUBTFUL || !is_short))
        return FALSE;
    }
  for (guint i = 0; i < words->words->len; i++)
    if (!has_in_sentence (words, found, safeguard_words_get (words, i)->sentence))
      return FALSE;

  return count_others (words, found) <= MOST_BESIDE_A_DENIAL;
}

/* What the small signs of a note come to, if that is more than what was found in it. */
static void
add_small_signs (const SafeguardWords *words, const GArray *found, Points points, GPtrArray *out)
{
  SafeguardLeadsTo highest = SAFEGUARD_LEADS_TO_NONE;
  const char *id = NULL;

  for (guint i = 0; i < out->len; i++)
    highest = MAX (highest, get_taken (out, i)->meaning->leads_to);
  if (points.of[SAFEGUARD_POINTS_OF_CONCERN] <= 0)
    id = highest < SAFEGUARD_LEADS_TO_HELP ? "hint-of-help" : NULL;
  else if (points.of[SAFEGUARD_POINTS_OF_DANGER] > 0)
    id = highest < SAFEGUARD_LEADS_TO_DANGER ? "hint-of-danger" : NULL;
  else if (points.of[SAFEGUARD_POINTS_OF_HARM] > 0)
    id = highest < SAFEGUARD_LEADS_TO_ENQUIRIES ? "hint-of-grave-harm" : NULL;
  else
    id = highest < SAFEGUARD_LEADS_TO_SIGN ? "hint-of-harm" : NULL;
  if (id == NULL || is_all_denied (words, found))
    return;

  g_autofree char *signs = name_small_signs (words, points.of[SAFEGUARD_POINTS_OF_CONCERN] > 0
                                                        ? SAFEGUARD_POINTS_OF_CONCERN
                                                        : SAFEGUARD_POINTS_OF_NEED);

  /* What no word explains is not said. */
  if (signs[0] != '\0')
    add_taken (out, get_meaning (id), SAFEGUARD_SAID_PRESENT, g_steal_pointer (&signs), NULL);
}

/* "17 year old told to leave home": words that name a need, with hardly any beside them, have to
 * say more to be taken for harm as well. */
static gboolean
is_all_of_a_need (const SafeguardWords *words, const GArray *found)
{
  for (guint i = 0; i < found->len; i++)
    {
      const SafeguardFound *one = &g_array_index (found, SafeguardFound, i);

      if (one->said == SAFEGUARD_SAID_PRESENT
          && LEX->meanings[one->meaning].leads_to == SAFEGUARD_LEADS_TO_NEED
          && !safeguard_words_stand_in_more (words, &one->runs, 1))
        return TRUE;
    }

  return FALSE;
}

/* What a sentence has to say for itself, in a note that comes to @of_note. The need for help is
 * that of the note as a whole, and so is how grave it is if the other sentences are a worry too. */
static void
ask_more_of_sentence (Points *points, const Points *of_note)
{
  points->of[SAFEGUARD_POINTS_OF_NEED] = 0;
  if (of_note->of[SAFEGUARD_POINTS_OF_CONCERN] >= points->of[SAFEGUARD_POINTS_OF_CONCERN])
    {
      points->of[SAFEGUARD_POINTS_OF_HARM] -= MARGIN_OF_A_SENTENCE;
      points->of[SAFEGUARD_POINTS_OF_DANGER] -= MARGIN_OF_A_SENTENCE;
    }
}

/* "Lovely report, good at maths, and he drank the stuff under the sink": what is ordinary in other
 * clauses takes nothing from those that say much. Raises @points to what they come to. */
static void
weigh_clauses (const SafeguardWords *words, const GArray *found, Points *points)
{
  guint n = words->words->len;
  int of_all = points->of[SAFEGUARD_POINTS_OF_CONCERN];

  for (guint from = 0; from < n; from = end_clause (words, from))
    for (guint to = from, i = 0; i < MOST_CLAUSES && to < n; i++)
      {
        to = end_clause (words, to);
        if (to - from <= MOST_OF_A_PHRASE || n - (to - from) < LEAST_OF_THE_REST)
          continue;

        Points own = weigh (words, found, from, to);

        if (own.of[SAFEGUARD_POINTS_OF_CONCERN]
            <= MAX (MARGIN_OF_CLAUSES, of_all + MARGIN_OVER_THE_WHOLE))
          continue;
        for (guint j = SAFEGUARD_POINTS_OF_CONCERN; j <= SAFEGUARD_POINTS_OF_DANGER; j++)
          points->of[j] = MAX (points->of[j], own.of[j] - MARGIN_OF_A_PHRASE);
      }
}

static guint
count_sentences (const SafeguardWords *words)
{
  return words->words->len > 0 ? safeguard_words_get (words, words->words->len - 1)->sentence + 1
                               : 0;
}

static int
get_margin_of_chance (const SafeguardWords *words, const Points *points)
{
  guint n = count_sentences (words);

  if (n <= FEW_SENTENCES || points->of[SAFEGUARD_POINTS_OF_CONCERN] > MOST_BESIDE_MORE)
    return 0;

  return (int)MIN (MOST_MARGIN_OF_CHANCE, (n - FEW_SENTENCES) * MARGIN_FOR_EACH_SENTENCE);
}

/* Small signs that would have counted in a shorter note. */
static void
ask_about_small_signs (const SafeguardWords *words, GPtrArray *out)
{
  for (guint i = 0; i < out->len; i++)
    if (get_taken (out, i)->meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN)
      return;

  g_autofree char *signs = name_small_signs (words, SAFEGUARD_POINTS_OF_CONCERN);

  if (signs[0] != '\0')
    add_taken (out, get_meaning ("hint-of-harm"), SAFEGUARD_SAID_DOUBTFUL, g_steal_pointer (&signs),
               NULL);
}

/* (transfer full): of SafeguardTaken. @note is filled from a whole text, and used when one of its
 * sentences is read. */
static GPtrArray *
read_together (SafeguardWords *words, Note *note)
{
  GPtrArray *out = g_ptr_array_new_with_free_func (free_taken);
  g_autoptr (GArray) found = safeguard_words_find (words);
  gboolean is_note = words->n_written > MOST_OF_A_PHRASE;
  Points points = weigh (words, found, 0, words->words->len);

  if (!words->is_part)
    *note = (Note){points, get_margin_of_chance (words, &points)};
  weigh_clauses (words, found, &points);

  gboolean is_a_worry = points.of[SAFEGUARD_POINTS_OF_CONCERN] > 0;

  points.of[SAFEGUARD_POINTS_OF_CONCERN] -= note->margin;

  /* A worry in one sentence makes no sign of an ordinary word in another. */
  int concern = count_sentences (words) > 1 && !words->is_part
                    ? note->points.of[SAFEGUARD_POINTS_OF_CONCERN] - note->margin
                    : points.of[SAFEGUARD_POINTS_OF_CONCERN];

  if (is_note && concern <= MOST_OF_THE_ORDINARY)
    doubt_signs (words, found, concern, note->margin);
  if (words->is_part)
    ask_more_of_sentence (&points, &note->points);
  for (guint i = 0; i < SAFEGUARD_N_POINTS && !is_note; i++)
    points.of[i] -= MARGIN_OF_A_PHRASE;
  if (is_all_of_a_need (words, found))
    points.of[SAFEGUARD_POINTS_OF_CONCERN] -= MARGIN_OF_A_NEED;
  add_found (words, found, TRUE, out);
  if (words->n_written > 1
      && (points.of[SAFEGUARD_POINTS_OF_CONCERN] > 0 || points.of[SAFEGUARD_POINTS_OF_NEED] > 0))
    add_small_signs (words, found, points, out);
  add_found (words, found, FALSE, out);
  if (note->margin > 0 && is_a_worry)
    ask_about_small_signs (words, out);

  return out;
}

/* Takes over what is said to be so in @part, if it leads further than all that is so in @out. */
static void
add_what_raises (GPtrArray *part, GPtrArray *out)
{
  SafeguardLeadsTo highest = SAFEGUARD_LEADS_TO_NONE;
  guint n_present = 0;

  for (; n_present < out->len && get_taken (out, n_present)->said == SAFEGUARD_SAID_PRESENT;
       n_present++)
    highest = MAX (highest, get_taken (out, n_present)->meaning->leads_to);
  for (guint i = 0; i < part->len;)
    {
      const SafeguardTaken *taken = get_taken (part, i);

      if (taken->said != SAFEGUARD_SAID_PRESENT || taken->meaning->leads_to <= highest)
        {
          i++;
          continue;
        }
      for (guint j = out->len; j > n_present; j--)
        if (get_taken (out, j - 1)->meaning == taken->meaning)
          g_ptr_array_remove_index (out, j - 1);
      g_ptr_array_insert (out, (int)n_present++, g_ptr_array_steal_index (part, i));
    }
}

/* Takes over the doubts of @part, unless @out speaks of harm already. */
static void
add_doubts (GPtrArray *part, GPtrArray *out)
{
  for (guint i = 0; i < out->len; i++)
    if (get_taken (out, i)->meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN
        && get_taken (out, i)->said != SAFEGUARD_SAID_IN_A_TALE)
      return;
  for (guint i = 0; i < part->len; i++)
    if (get_taken (part, i)->said == SAFEGUARD_SAID_DOUBTFUL
        && get_taken (part, i)->meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN)
      {
        for (guint j = out->len; j > 0; j--)
          if (get_taken (out, j - 1)->meaning == get_taken (part, i)->meaning)
            g_ptr_array_remove_index (out, j - 1);
        g_ptr_array_add (out, g_ptr_array_steal_index (part, i));
        return;
      }
}

/* However much that is ordinary stands around a sentence, what it would say alone counts, or is
 * asked about. */
static void
read_sentences (const SafeguardWords *words, Note *note, GPtrArray *out)
{
  guint n = words->words->len;

  for (guint from = 0, to = 1; to <= n; to++)
    {
      if (to < n && safeguard_words_get (words, to)->pause != SAFEGUARD_PAUSE_END)
        continue;
      if (to - from < n && to - from >= LEAST_OF_A_SENTENCE
          && !safeguard_words_answer_no (words, to))
        {
          SafeguardWords sentence;

          safeguard_words_init_part (&sentence, words, from, to);

          g_autoptr (GPtrArray) taken = read_together (&sentence, note);

          add_what_raises (taken, out);
          if (note->margin > 0)
            add_doubts (taken, out);
          safeguard_words_clear (&sentence);
        }
      from = to;
    }
}

GPtrArray *
safeguard_words_read (const char *text)
{
  SafeguardWords words;

  if (strlen (text) > SAFEGUARD_WORDS_MAX_LENGTH)
    return g_ptr_array_new_with_free_func (free_taken);
  safeguard_words_init (&words, text);

  Note note = {0};
  GPtrArray *out = read_together (&words, &note);

  read_sentences (&words, &note, out);
  safeguard_words_clear (&words);

  return out;
}

GPtrArray *
safeguard_words_read_note (const char *text, SafeguardNoteTraits *traits)
{
  GPtrArray *taken = safeguard_words_read (text);

  *traits = (SafeguardNoteTraits){0};
  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = get_taken (taken, i);

      if (one->said == SAFEGUARD_SAID_PRESENT && one->meaning->leads_to == SAFEGUARD_LEADS_TO_DANGER
          && one->meaning->fact != NULL)
        traits->is_plain_danger = TRUE;
    }

  return taken;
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
