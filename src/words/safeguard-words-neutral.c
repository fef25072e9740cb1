/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Removes the words that must not affect a score. The learner sees the same text as the reader. */
#include "safeguard-words-neutral-private.h"

#include <string.h>

#include "safeguard-ids-private.h"
#include "safeguard-lexicon-private.h"
#include "safeguard-pattern-private.h"

#define LEX (&safeguard_lexicon)
#define KIND(name) (1u << SAFEGUARD_PERSON_##name)
#define MAX_LETTERS 24
#define USUAL_N_WORDS 14
/* A shorter word with a capital letter is more likely to be a name than a typo. */
#define MIN_TYPO_LETTERS 8
#define MIN_AGE 1
#define MAX_AGE 17

typedef struct
{
  char *from, *to;
  char lower[MAX_LETTERS + 1]; /* without apostrophes */
  guint kind;                  /* one KIND() */
  gboolean has_capital;        /* and a small letter too */
  gboolean is_possessive, is_contraction;
  gboolean is_joined; /* no punctuation separates it from the word before */
} Word;

static guint
find_kind (const char *lower)
{
  int place = safeguard_texts_find (&LEX->people, lower);
  char *unit = NULL;
  guint64 number = g_ascii_isdigit (*lower) ? g_ascii_strtoull (lower, &unit, 10) : 0;

  if (number >= MIN_AGE && number <= MAX_AGE && (*unit == '\0' || *unit == 'y'))
    return KIND (AGE);

  return place >= 0 ? 1u << LEX->person_words[place] : KIND (NONE);
}

static gboolean
is_letter (const char *at)
{
  if ((guint8)*at < 0x80)
    return g_ascii_isalnum (*at);

  return g_unichar_isalnum (g_utf8_get_char (at)) || g_unichar_ismark (g_utf8_get_char (at));
}

static gboolean
is_inner_apostrophe (const char *at)
{
  return (*at == '\'' || g_utf8_get_char (at) == 0x2019) && is_letter (g_utf8_next_char (at));
}

static Word
read_word (char *from)
{
  Word word = {from, from};
  gsize n = 0;

  for (; is_letter (word.to) || is_inner_apostrophe (word.to); word.to = g_utf8_next_char (word.to))
    {
      word.has_capital = word.has_capital || g_ascii_islower (*word.to)
                         || g_unichar_islower (g_utf8_get_char (word.to));
      if (!is_letter (word.to))
        {
          word.is_possessive = *g_utf8_next_char (word.to) == 's';
          word.is_contraction = strchr ("dlmrtv", *g_utf8_next_char (word.to)) != NULL;
        }
      else if (n < MAX_LETTERS)
        word.lower[n++] = g_ascii_tolower (*word.to);
    }
  word.has_capital &= g_unichar_isupper (g_utf8_get_char (from));
  if (word.is_possessive && find_kind (word.lower) == KIND (NONE))
    word.lower[n - 1] = '\0';
  word.kind = find_kind (word.lower);

  return word;
}

/* Fills @words with the sentence at @at, between two empty words. Returns its end. */
static char *
read_sentence (char *at, GArray *words)
{
  gboolean is_joined = FALSE;

  g_array_set_size (words, 1);
  while (g_ascii_isalnum (*at) || strchr (".;!?\n", *at) == NULL
         || (*at == '.' && g_ascii_isdigit (at[1])))
    if (is_letter (at))
      {
        Word word = read_word (at);

        word.is_joined = is_joined;
        g_array_append_val (words, word);
        at = word.to;
        is_joined = TRUE;
      }
    else
      {
        is_joined &= strchr (" /", *at) != NULL || (*at == '-' && at[1] != ' ');
        at = g_utf8_next_char (at);
      }
  g_array_set_size (words, words->len + 1);

  return at + strspn (at, ".;!?\n");
}

/* --- names and identities */

static gboolean
is_subject (const Word *word)
{
  static const char *const verbs[] = {"is",   "was",  "has",  "had",   "said", "says", "told",
                                      "came", "went", "will", "lives", "aged", NULL};

  return word->is_possessive || word[1].kind == KIND (AGE)
         || (word[1].is_joined && safeguard_ids_contain (verbs, word[1].lower));
}

static gboolean
is_known_word (const Word *word)
{
  if (safeguard_texts_find (&LEX->words, word->lower) >= 0
      || safeguard_texts_find (&LEX->typed, word->lower) >= 0
      || safeguard_words_find_stem (LEX, word->lower) >= 0)
    return TRUE;

  return !is_subject (word) && (!word->is_joined || strlen (word->lower) >= MIN_TYPO_LETTERS)
         && safeguard_words_mend (LEX, word->lower) >= 0;
}

static gboolean
is_name (const Word *word)
{
  if (!word->has_capital || word->is_contraction)
    return FALSE;
  if (word->is_joined && word[-1].kind == KIND (TITLE))
    return TRUE;
  if (word->kind == KIND (NAME_OR_WORD))
    return is_subject (word)
           || (word->is_joined && (!word[-1].has_capital || word[-1].kind == KIND (NAME)));

  return word->kind == KIND (NONE) && !is_known_word (word);
}

static gboolean
is_identity (const Word *word)
{
  static const char *const people[]
      = {"child", "children", "pupil", "student", "teenager", "young", NULL};
  static const char *const changes[] = {"went", "gone", "going", "turned", "turning", NULL};

  if (word->kind == KIND (COUNTRY))
    return g_str_equal (word[-1].lower, "from") && word[-2].kind != KIND (NONE);
  if (word->kind != KIND (IDENTITY_OR_WORD) || g_strv_contains (changes, word[-1].lower))
    return FALSE;
  if (word->is_joined
      && (word[-1].kind == KIND (IDENTITY)
          || (word->has_capital && (word[-1].kind & (KIND (AGE_WORD) | KIND (NAME))) != 0)))
    return TRUE;

  return word[1].is_joined
         && ((word[1].kind
              & (KIND (IDENTITY) | KIND (IDENTITY_OR_WORD) | KIND (SEX) | KIND (PERSON)
                 | KIND (AGE)))
                 != 0
             || g_strv_contains (people, word[1].lower));
}

/* "Mum is 15" and "The baby is white" say more than who someone is. */
static gboolean
only_describes (const Word *first, gboolean keeps_age)
{
  static const char *const places[] = {"to", "in", "at", NULL};
  guint kinds = 0;
  gboolean has_baby = FALSE, has_verb = FALSE, gives_name = FALSE;

  for (const Word *word = first; word->from != NULL; word++)
    {
      if (word->kind == KIND (NONE))
        return FALSE;
      kinds |= word->kind;
      has_baby |= g_str_equal (word->lower, "baby");
      has_verb |= word->kind == KIND (AGE_WORD) || g_str_equal (word->lower, "are");
      gives_name |= has_verb && word->kind == KIND (NAME);
      /* Where someone is, or is going, is not who they are. */
      if ((word[1].kind & (KIND (COUNTRY) | KIND (NAME))) != 0
          && g_strv_contains (places, word->lower) && !g_str_equal (word[-1].lower, "born")
          && !g_str_equal (word[-1].lower, "raised"))
        return FALSE;
      /* "A male is at her home" */
      if (g_str_equal (word->lower, "home") && (kinds & (KIND (SEX))) != 0)
        return FALSE;
    }
  if (has_baby || ((kinds & KIND (AGE)) != 0 && (keeps_age || (kinds & KIND (PERSON)) != 0)))
    return FALSE;

  return (kinds & (KIND (IDENTITY) | KIND (IDENTITY_OR_WORD) | KIND (COUNTRY) | KIND (TRAIT))) != 0
         || (has_verb && (kinds & KIND (PERSON)) == 0
             && (gives_name || (kinds & (KIND (SEX) | KIND (AGE))) != 0));
}

static void
fill (char *from, const char *to, char with)
{
  memset (from, with, (gsize)(to - from));
}

static void
mask_people (Word *first, const char *end, gboolean keeps_age)
{
  for (Word *word = first; word->from != NULL; word++)
    word->kind = is_name (word) ? KIND (NAME) : is_identity (word) ? KIND (IDENTITY) : word->kind;
  if (only_describes (first, keeps_age))
    {
      fill (first->from, end, ' ');
      return;
    }
  for (Word *word = first; word->from != NULL; word++)
    if (word->kind == KIND (IDENTITY))
      fill (word->from, word->to + (*word->to == '-'), ' ');
    else if (word->kind == KIND (NAME) && word->is_joined && word[-1].kind == KIND (NAME))
      fill (word[-1].to, word->to, 'q');
    else if (word->kind == KIND (NAME))
      {
        fill (word->from, word->to, 'q');
        *word->from = 'Q';
      }
}

/* --- standing advice */

/* clang-format off */
#define CONDITION "(?:if|should(?! (?:i|we)\\b)|in (?:the )?(?:event|case) of|in an emergency)\\b"
#define CALL "(?:call|ring|dial|phone|contact) (?:\\w+ ){0,4}(?:999|111|101|police|ambulance|edt|crisis (?:team|line))\\b"
/* A condition ends where a statement or a question may begin. */
#define STATEMENT "\\b(?:but|because|as|which|now|i|we|said|says|will|kill|" CONDITION ")\\b"
#define NEW_CLAUSE "(?:[,:-]|this|there|please|help) (?:(?:the|my|his|her|our) )?(?!or |and )\\w+(?:'s|’s| is| are| has| can| won)"
/* "If he stops breathing, call 999" does not say that anything has happened. */
static SafeguardPattern advice = {"(?<blank>"
    "(?<![\\w,] )" CONDITION "(?:(?!" STATEMENT "|" NEW_CLAUSE ")[^.;!?\\n])*?(?<!we |i |not |n't |you |they )" CALL "|"
    "(?<!we |i |not |n't )" CALL "(?: straight away| immediately| at once)? " CONDITION
    "(?:(?!" STATEMENT "| and | - |(?<=you can |possible |you get this |you see this |you read this )(?:s?he|they|dad|mum))[^.,;:!?\\n])*+(?!\\?))"};
/* clang-format on */

char *
safeguard_words_make_neutral (const char *text, gboolean keeps_age)
{
  g_autoptr (GArray) words = g_array_sized_new (FALSE, TRUE, sizeof (Word), USUAL_N_WORDS);
  g_autofree char *neutral = g_strdup (text);

  if (!g_utf8_validate (text, -1, NULL))
    return g_steal_pointer (&neutral);
  for (char *at = neutral; *at != '\0';)
    {
      at = read_sentence (at, words);
      mask_people (&g_array_index (words, Word, 1), at, keeps_age);
    }

  return safeguard_pattern_blank (&advice, neutral);
}

char *
safeguard_words_close_gaps (char *neutral)
{
  char *out = g_strstrip (neutral);

  for (const char *c = neutral; *c != '\0'; c++)
    if (c[0] != ' ' || c[1] != ' ')
      *out++ = *c;
  *out = '\0';

  return neutral;
}

char *
safeguard_words_dup_neutral (const char *text)
{
  return safeguard_words_close_gaps (safeguard_words_make_neutral (text, FALSE));
}
