/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Splits text into the lexicon's words. It folds case, expands text speak and corrects typos. */
#include "safeguard-lexicon-private.h"

#include <string.h>

#include "safeguard-ids-private.h"
#include "safeguard-words-neutral-private.h"

/* Shorter words are not corrected, because "now" and "not" differ by one letter. */
#define LEAST_MENDED 5
#define MAX_LETTERS 40
#define USUAL_LENGTH 100
#define USUAL_N_WORDS 16

/* The letters, and the bytes before and after them. */
static constexpr int N_RANKS = 28;

static int
rank (char byte)
{
  return CLAMP ((guint8)byte - 'a' + 1, 0, N_RANKS - 1);
}

int
safeguard_texts_find (const SafeguardTexts *texts, const char *text)
{
  guint32 hash = 2166136261u;

  for (const char *at = text; *at != '\0'; at++)
    hash = (hash ^ (guint8)*at) * 16777619u;
  for (guint slot = hash % texts->n_slots; texts->slots[slot] != 0;
       slot = slot + 1 < texts->n_slots ? slot + 1 : 0)
    {
      int place = texts->slots[slot] - 1;
      const char *there = SAFEGUARD_TEXT_AT (*texts, place);

      if (*there == *text && strcmp (there, text) == 0)
        return place;
    }

  return -1;
}

/* Expands contractions such as "he'll" and "they've". */
static const char *
spell_out (const char *behind)
{
  static const struct
  {
    const char *behind, *meant;
  } short_forms[] = {{"ll", " wi"}, {"re", " a"}, {"ve", " ha"}, {"m ", " a"}, {"d ", " ha"}};

  for (guint i = 0; i < G_N_ELEMENTS (short_forms); i++)
    if (g_ascii_strncasecmp (behind, short_forms[i].behind, strlen (short_forms[i].behind)) == 0)
      return short_forms[i].meant;

  return "";
}

static gboolean
is_apostrophe (gunichar letter)
{
  return letter == '\'' || letter == '`' || letter == 0x2018 || letter == 0x2019 || letter == 0xb4;
}

/* Adds a letter in lower case, without accents. */
static void
add_plain (GString *plain, const char *at)
{
  if ((guint8)*at < 0x80)
    {
      g_string_append_c (plain, g_ascii_tolower (*at));
      return;
    }

  g_autofree char *small = g_utf8_strdown (at, g_utf8_next_char (at) - at);
  g_autofree char *apart = g_utf8_normalize (small, -1, G_NORMALIZE_ALL);

  for (const char *c = apart; *c != '\0'; c = g_utf8_next_char (c))
    if (g_unichar_combining_class (g_utf8_get_char (c)) == 0)
      g_string_append_unichar (plain, g_utf8_get_char (c));
}

/* Small letters without accents and apostrophes. @places gets for each byte where in @text its
 * letter begins. (transfer full) */
static char *
make_plain (const char *text, GArray *places)
{
  GString *plain = g_string_sized_new (USUAL_LENGTH);
  gsize n_placed = 0;
  gboolean is_text = g_utf8_validate (text, -1, NULL);
  gunichar before = ' ';

  for (const char *at = text; is_text && *at != '\0'; at = g_utf8_next_char (at))
    {
      gunichar letter = (guint8)*at < 0x80 ? (gunichar)*at : g_utf8_get_char (at);
      gsize place = (gsize)(at - text);

      if (is_apostrophe (letter))
        g_string_append (plain,
                         g_unichar_isalpha (before) ? spell_out (g_utf8_next_char (at)) : "");
      else if (letter == '&')
        g_string_append (plain, " and ");
      else
        add_plain (plain, at);
      if (places->len < plain->len)
        g_array_set_size (places, 2 * (guint)plain->len + USUAL_LENGTH);
      while (n_placed < plain->len)
        g_array_index (places, gsize, n_placed++) = place;
      before = letter;
    }

  return g_string_free (plain, FALSE);
}

static gboolean
all_digits (const char *word)
{
  while (g_ascii_isdigit (*word))
    word++;

  return *word == '\0';
}

/* Whether one letter too many, too few, wrong or in the wrong place is all that differs. */
static gboolean
is_typo_of (const char *typed, gsize length, const char *word, gsize its_length)
{
  gsize begin = 0, end = 0, shorter = MIN (length, its_length);

  while (begin < shorter && typed[begin] == word[begin])
    begin++;
  while (end < shorter - begin && typed[length - 1 - end] == word[its_length - 1 - end])
    end++;

  gsize left = length - begin - end, its_left = its_length - begin - end;

  if (length != its_length)
    return MIN (left, its_left) == 0 && MAX (left, its_left) == 1;

  return left <= 1 || strncmp (typed + begin + 1, word + begin, left - 1) == 0
         || strncmp (typed + begin, word + begin + 1, left - 1) == 0;
}

/* One typo can add one letter to a word's set, and remove one. */
static gboolean
has_similar_letters (guint32 one, guint32 other)
{
  guint32 added = one & ~other, removed = other & ~one;

  return (added & (added - 1)) == 0 && (removed & (removed - 1)) == 0;
}

/* The word that the lists use most wins, and then the first in the alphabet. @other may be -1. */
static gboolean
is_likelier (const SafeguardLexicon *lexicon, int word, int other)
{
  const guint32 *from = lexicon->members.from;

  if (other < 0)
    return TRUE;

  guint32 uses = from[word + 1] - from[word], other_uses = from[other + 1] - from[other];

  return uses != other_uses ? uses > other_uses : word < other;
}

/* Corrects an unknown word, or returns -1. The first letter is never changed. */
int
safeguard_words_mend (const SafeguardLexicon *lexicon, const char *typed)
{
  gsize length = strlen (typed);
  guint32 letters = 0;
  int meant = -1;

  if (length < LEAST_MENDED || length > MAX_LETTERS || all_digits (typed))
    return -1;
  for (gsize i = 0; i < length; i++)
    letters |= 1u << (guint8)typed[i] % 32;
  for (gsize its_length = MAX (length - 1, LEAST_MENDED); its_length <= length + 1; its_length++)
    {
      const guint32 *from = &lexicon->by_shape.from[its_length * N_RANKS + (guint)rank (typed[0])];

      for (guint i = from[0]; i < from[1]; i++)
        {
          if (!has_similar_letters (letters, lexicon->letter_sets[i]))
            continue;

          int word = lexicon->by_shape.items[i];
          const char *text = SAFEGUARD_TEXT_AT (lexicon->words, word);

          if (text[0] == typed[0] && is_typo_of (typed, length, text, its_length)
              && is_likelier (lexicon, word, meant))
            meant = word;
        }
    }

  return meant;
}

/* Removes a word's ending, so that "hit" and "hitting" match. lexicon.py does the same for the
 * lists. */
int
safeguard_words_find_stem (const SafeguardLexicon *lexicon, const char *word)
{
  static const struct
  {
    const char *ending;
    gsize length;
    const char *instead;
  } endings[] = {{"ies", 3, "y"}, {"ied", 3, "y"}, {"ing", 3, ""}, {"ed", 2, ""},
                 {"es", 2, ""},   {"s", 1, ""},    {"ly", 2, ""}};
  char stem[MAX_LETTERS + 1];
  gsize length = strlen (word);

  if (length > MAX_LETTERS)
    return -1;
  memcpy (stem, word, length + 1);
  if (all_digits (word))
    {
      stem[MIN (length, 6)] = '\0';

      guint64 number = g_ascii_strtoull (stem, NULL, 10);

      return safeguard_texts_find (&lexicon->stems, number < 6    ? "number-small"
                                                    : number < 19 ? "number-child"
                                                                  : "number-large");
    }
  for (guint i = 0; i < G_N_ELEMENTS (endings); i++)
    if (length >= endings[i].length + 3 && stem[length - endings[i].length] == *endings[i].ending
        && strcmp (stem + length - endings[i].length, endings[i].ending) == 0
        && !g_str_has_suffix (stem, "ss"))
      {
        strcpy (stem + length - endings[i].length, endings[i].instead);
        length = strlen (stem);
        break;
      }
  if (length > 3 && stem[length - 1] == stem[length - 2]
      && strchr ("lse", stem[length - 1]) == NULL)
    stem[--length] = '\0';
  if (length > 3 && stem[length - 1] == 'e')
    stem[length - 1] = '\0';

  return safeguard_texts_find (&lexicon->stems, stem);
}

static void
add_word (SafeguardWords *self, const char *typed, gsize written, SafeguardPause pause)
{
  static const char *const turns[]
      = {"although", "because", "but", "cos", "except", "however", "then", "though", "yet", NULL};
  SafeguardWord word = {.written = written, .pause = pause};
  const SafeguardWord *last
      = self->words->len > 0 ? safeguard_words_get (self, self->words->len - 1) : NULL;

  word.known = safeguard_texts_find (&self->lexicon->words, typed);
  if (word.known < 0 && safeguard_texts_find (&self->lexicon->kept, typed) < 0)
    {
      word.known = safeguard_words_mend (self->lexicon, typed);
      word.is_mended = word.known >= 0;
    }

  const char *meant
      = word.known >= 0 ? SAFEGUARD_TEXT_AT (self->lexicon->words, word.known) : typed;

  word.stem = safeguard_words_find_stem (self->lexicon, meant);
  if (safeguard_ids_contain (turns, meant))
    word.pause = MAX (word.pause, SAFEGUARD_PAUSE_BUT);
  word.sentence = last == NULL ? 0 : last->sentence + (word.pause == SAFEGUARD_PAUSE_END);
  g_array_append_val (self->words, word);
}

/* One piece between blanks or signs, which may be short for several words. */
static void
add_piece (SafeguardWords *self, const char *piece, SafeguardPause pause)
{
  int short_for = safeguard_texts_find (&self->lexicon->typed, piece);
  gsize written = self->letters->len;

  g_string_append_len (self->letters, piece, (gssize)strlen (piece) + 1);
  if (short_for < 0)
    {
      add_word (self, piece, written, pause);
      return;
    }

  g_auto (GStrv) meant = g_strsplit (SAFEGUARD_TEXT_AT (self->lexicon->meant, short_for), " ", -1);

  for (guint i = 0; meant[i] != NULL; i++)
    if (meant[i][0] != '\0')
      add_word (self, meant[i], written, i == 0 ? pause : SAFEGUARD_PAUSE_NONE);
}

static gboolean
is_pound (const char *at)
{
  return (guint8)at[0] == 0xc2 && (guint8)at[1] == 0xa3;
}

static gboolean
is_of_word (const char *at)
{
  return g_ascii_isalnum (*at) || is_pound (at);
}

/* How strongly the punctuation at @at separates its words. */
static SafeguardPause
pause_of (const char *text, const char *at)
{
  if (*at == ' ')
    return SAFEGUARD_PAUSE_NONE;

  gunichar sign = g_utf8_get_char (at);

  if (sign < 128 && strchr (".;!?\n", (int)sign) != NULL)
    return SAFEGUARD_PAUSE_END;
  if ((sign < 128 && strchr (",():\"", (int)sign) != NULL) || sign == 0x2013 || sign == 0x2014
      || (sign == '-' && at > text && at[-1] == ' ' && at[1] == ' '))
    return SAFEGUARD_PAUSE_COMMA;

  return SAFEGUARD_PAUSE_NONE;
}

/* "a.m." and "£1.50" are one word. */
static gboolean
joins (const char *text, const char *at)
{
  return *at == '.' && at > text && g_ascii_isalnum (at[-1]) && is_of_word (at + 1);
}

/* Sets the position in the typed text for each word from @first. */
static void
place_words (SafeguardWords *self, guint first, gsize from, gsize last)
{
  for (guint i = first; i < self->words->len; i++)
    {
      SafeguardWord *word = &g_array_index (self->words, SafeguardWord, i);

      word->from = from;
      word->to = (gsize)(g_utf8_next_char (self->text + last) - self->text);
    }
}

static void
split (SafeguardWords *self, const char *text, const GArray *places)
{
  const char *begun = text;
  g_autoptr (GString) piece = g_string_new (NULL);
  SafeguardPause pause = SAFEGUARD_PAUSE_NONE;

  for (const char *at = text;; at = g_utf8_next_char (at))
    {
      if (*at != '\0' && is_of_word (at))
        {
          begun = piece->len == 0 ? at : begun;
          for (const char *byte = at; byte < g_utf8_next_char (at); byte++)
            g_string_append_c (piece, *byte);
          continue;
        }
      if (piece->len > 0 && joins (text, at))
        continue;
      if (piece->len > 0)
        {
          guint first = self->words->len;

          add_piece (self, piece->str, pause);
          place_words (self, first, g_array_index (places, gsize, begun - text),
                       g_array_index (places, gsize, at - 1 - text));
          g_string_truncate (piece, 0);
          pause = SAFEGUARD_PAUSE_NONE;
        }
      if (*at == '\0')
        return;
      pause = MAX (pause, pause_of (text, at));
    }
}

/* The classes that say nothing by themselves. */
static gboolean
is_bare (guint label)
{
  return label >= SAFEGUARD_CLASS_ALONE && label <= SAFEGUARD_CLASS_RECENT;
}

/* The classes that weaken a match. */
static gboolean
weakens (guint label)
{
  return (label >= SAFEGUARD_CLASS_DENIAL && label <= SAFEGUARD_CLASS_RETRACTED
          && label != SAFEGUARD_CLASS_NO_DENIAL)
         || label == SAFEGUARD_CLASS_TALE || label == SAFEGUARD_CLASS_LONG_AGO
         || label == SAFEGUARD_CLASS_EARLIER;
}

/* Sets the bits for the labels of the word @at, in the word and in its sentence. */
static void
index_labels (SafeguardWords *self, guint at)
{
  SafeguardWord *all = &g_array_index (self->words, SafeguardWord, 0), *word = &all[at];

  word->sentence_from
      = at > 0 && all[at - 1].sentence == word->sentence ? all[at - 1].sentence_from : at;
  word->sentence_classes = 0;
  word->label_bits = 0;
  SAFEGUARD_LABEL_FOREACH (one, self, word)
    {
      word->label_bits |= G_GUINT64_CONSTANT (1) << one->label % 64;
      if (one->label < SAFEGUARD_N_CLASSES)
        all[word->sentence_from].sentence_classes |= 1u << one->label;
    }
}

static void
label (SafeguardWords *self, guint at)
{
  SafeguardWord *word = &g_array_index (self->words, SafeguardWord, at);
  const SafeguardGroups *members = &self->lexicon->members;
  guint32 i = word->known >= 0 ? members->from[word->known] : 0;
  guint32 end = word->known >= 0 ? members->from[word->known + 1] : 0;

  word->labels = self->labelled->len;
  while (i < end)
    {
      guint16 more = members->items[i++];
      SafeguardLabelled labelled = {.n = (guint16)(more + 1)};
      gboolean follow = at + more < self->words->len;

      for (guint j = 1; j <= more; j++, i++)
        follow = follow && safeguard_words_get (self, at + j)->known == members->items[i];
      labelled.label = members->items[i++];
      /* A corrected typo never lowers an answer. */
      if (!follow || (word->is_mended && weakens (labelled.label)))
        continue;
      g_array_append_val (self->labelled, labelled);
      word->is_small = word->is_small || labelled.label == SAFEGUARD_CLASS_SKIP;
      for (guint j = 0; j <= more && is_bare (labelled.label); j++)
        g_array_index (self->words, SafeguardWord, at + j).is_bare = TRUE;
    }
  if (g_ascii_isdigit (self->letters->str[word->written]))
    {
      SafeguardLabelled number = {.label = SAFEGUARD_CLASS_NUMBER, .n = 1};

      g_array_append_val (self->labelled, number);
    }
  word->n_labels = self->labelled->len - word->labels;
  index_labels (self, at);
}

static void
find_matches (SafeguardWords *self)
{
  /* SAFEGUARD_LABEL_FOREACH needs an array that is allocated, even if it is empty. */
  self->labelled
      = g_array_sized_new (FALSE, TRUE, sizeof (SafeguardLabelled), self->words->len + 1);
  for (guint i = 0; i < self->words->len; i++)
    label (self, i);
  safeguard_words_unlabel_witnesses (self);
  self->found = safeguard_words_find (self);
}

void
safeguard_words_init (SafeguardWords *self,
                      const SafeguardLexicon *lexicon,
                      const char *text,
                      gboolean keeps_age)
{
  g_autoptr (GArray) places = g_array_new (FALSE, FALSE, sizeof (gsize));
  char *neutral = safeguard_words_make_neutral (text, keeps_age);
  g_autofree char *plain = make_plain (neutral, places);
  gboolean inside = FALSE;

  *self = (SafeguardWords){.words
                           = g_array_sized_new (FALSE, TRUE, sizeof (SafeguardWord), USUAL_N_WORDS),
                           .lexicon = lexicon,
                           .text = text,
                           .neutral = neutral,
                           .letters = g_string_sized_new (USUAL_LENGTH)};
  split (self, plain, places);
  find_matches (self);
  for (const char *at = neutral; *at != '\0'; at++)
    {
      self->n_written += !inside && !g_ascii_isspace (*at);
      inside = !g_ascii_isspace (*at);
    }
}

void
safeguard_words_init_part (SafeguardWords *self, const SafeguardWords *whole, SafeguardSpan span)
{
  *self = *whole;
  self->words = g_array_sized_new (FALSE, TRUE, sizeof (SafeguardWord), span.to - span.from);
  self->is_part = TRUE;
  self->is_ordinary = FALSE;
  self->n_written = 0;
  for (guint i = span.from; i < span.to; i++)
    {
      SafeguardWord word = *safeguard_words_get (whole, i);

      self->n_written
          += i == span.from || word.written != safeguard_words_get (whole, i - 1)->written;
      word.is_small = word.is_bare = FALSE;
      g_array_append_val (self->words, word);
    }
  find_matches (self);
}

void
safeguard_words_clear (SafeguardWords *self)
{
  g_array_unref (self->words);
  g_array_unref (self->labelled);
  g_array_unref (self->found);
  if (self->is_part)
    return;
  g_free (self->neutral);
  g_string_free (self->letters, TRUE);
}

guint
safeguard_words_measure (const SafeguardWords *self, guint word, SafeguardWordClass label)
{
  const SafeguardWord *at = safeguard_words_get (self, word);
  guint n = 0;

  SAFEGUARD_LABEL_FOREACH (one, self, at)
    if (one->label == label)
      n = MAX (n, one->n);

  return n;
}
