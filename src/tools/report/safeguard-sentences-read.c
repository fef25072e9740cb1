/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Splits text into sentences, and a sentence into words, years and figures. */
#include "safeguard-sentences-private.h"

#include "safeguard-text-private.h"

#include <math.h>
#include <string.h>

#define DIGITS "0123456789"
#define MONTHS                                                                                     \
  "january|february|march|april|may|june|july|august|september|october|november|december|jan|feb|" \
  "mar|apr|jun|jul|aug|sep|sept|oct|nov|dec"
/* A number after one of these is a name, an age or a base, and not an amount. */
#define LABELS                                                                                     \
  "section|s|level|tier|stage|step|phase|page|table|figure|chart|appendix|chapter|paragraph|"      \
  "quarter|priority|session|band|part|key|aged|age|ages|per|every|top|covid|no|reg|regulation"
#define RISES                                                                                      \
  "increase|increased|increases|increasing|rise|rises|rose|risen|rising|grew|grown|growth|up|"     \
  "climbed|jumped|higher|more|uplift"
#define FALLS                                                                                      \
  "decrease|decreased|decreases|decreasing|fall|falls|fell|fallen|falling|drop|dropped|reduction|" \
  "reduced|reducing|decline|declined|down|lower|fewer|less"

static gboolean
is_among (const char *word, const char *words)
{
  gsize length = strlen (word);

  for (const char *at = words; length > 0 && (at = strstr (at, word)) != NULL; at++)
    if ((at == words || at[-1] == '|') && (at[length] == '|' || at[length] == '\0'))
      return TRUE;

  return FALSE;
}

gboolean
safeguard_sentence_is (const SafeguardSentence *self, int i, const char *words)
{
  return i >= 0 && i < self->n && is_among (self->tokens[i].word, words);
}

int
safeguard_sentence_find (const SafeguardSentence *self, int from, int to, const char *words)
{
  for (int i = MAX (from, 0); i < MIN (to, self->n); i++)
    if (is_among (self->tokens[i].word, words))
      return i;

  return -1;
}

SafeguardProseTokenKind
safeguard_sentence_get_kind (const SafeguardSentence *self, int i)
{
  return i >= 0 && i < self->n ? self->tokens[i].kind : SAFEGUARD_PROSE_WORD;
}

gboolean
safeguard_sentence_is_value (const SafeguardSentence *self, int i)
{
  return safeguard_sentence_get_kind (self, i) > SAFEGUARD_PROSE_YEAR && self->tokens[i].change < 0;
}

/* --- tokens */

/* Moves past the first of @phrases that comes next, unless it is only the start of a word. */
static gboolean
take (const char **at, const char *phrases)
{
  const char *start = *at + (**at == ' ');

  while (*phrases != '\0')
    {
      gsize length = strcspn (phrases, "|");

      if (g_ascii_strncasecmp (start, phrases, length) == 0
          && !(g_ascii_isalpha (phrases[length - 1])
               && safeguard_text_starts_alnum (start + length)))
        {
          *at = start + length;
          return TRUE;
        }
      phrases += length + (phrases[length] == '|');
    }

  return FALSE;
}

/* A word can contain digits, hyphens and apostrophes, as in "0-17" and "children's". */
static const char *
read_word (SafeguardProseToken *token, const char *at)
{
  gsize length = 0;

  if (!safeguard_text_starts_alnum (at))
    {
      gunichar mark = g_utf8_get_char (at);

      token->word[0] = mark == 0x2013 || mark == 0x2014 ? '-'
                       : mark < 0x80 && mark != '|'     ? (char)mark
                                                        : '*';
      return g_utf8_next_char (at);
    }
  for (const char *start = at; *at != '\0'; at = g_utf8_next_char (at))
    {
      gunichar letter = g_utf8_get_char (at);
      gboolean is_apostrophe = letter == '\'' || letter == 0x2019;
      gboolean joins_digits
          = (letter == '.' || letter == ',' || letter == '/' || letter == ':' || letter == 0x2013)
            && at > start && g_ascii_isdigit (at[-1]) && g_ascii_isdigit (*g_utf8_next_char (at));

      if (!g_unichar_isalnum (letter) && !joins_digits
          && !((letter == '-' || is_apostrophe)
               && safeguard_text_starts_alnum (g_utf8_next_char (at))))
        break;
      if (!is_apostrophe && length + 1 < sizeof token->word)
        token->word[length++] = letter < 0x80 ? g_ascii_tolower ((char)letter) : '_';
    }

  return at;
}

/* "2018", "2017/18" or "2017-2018". Returns NULL if there is no year at @at. */
static const char *
read_year (SafeguardProseToken *token, const char *at)
{
  int year = strspn (at, DIGITS) == 4 ? (int)g_ascii_strtoll (at, NULL, 10) : 0;
  const char *next = at + (year != 0 ? 4 : 0);

  if (year < 1980 || year > 2050 || safeguard_text_starts_alnum (next) || *next == '%'
      || (*next == '.' && g_ascii_isdigit (next[1])))
    return NULL;
  token->kind = SAFEGUARD_PROSE_YEAR;
  token->value = token->low = year;
  token->high = year + 1;
  if (!take (&next, "/|-|–") || !g_ascii_isdigit (*next))
    return at + 4;
  if (g_ascii_strtoll (next, NULL, 10) % 100 != (year + 1) % 100)
    {
      token->kind = SAFEGUARD_PROSE_WORD;
      return NULL;
    }
  token->value = token->low = year + 1;

  return next + strspn (next, DIGITS);
}

/* Returns NULL if there is no amount at @at. */
static const char *
read_figure (SafeguardProseToken *token, const char *at)
{
  gboolean is_money = take (&at, "£");
  double value = 0, unit = 1;
  int n_digits = 0, n_zeros = 0, decimals = 0;

  for (; g_ascii_isdigit (*at) && n_digits < 15; n_digits++)
    {
      n_zeros = *at == '0' ? n_zeros + 1 : 0;
      value = value * 10 + (*at++ - '0');
      if (at[0] == ',' && strspn (at + 1, DIGITS) == 3)
        at++;
    }
  if (n_digits > 0 && at[0] == '.' && g_ascii_isdigit (at[1]))
    for (at++; g_ascii_isdigit (*at) && decimals < 6; decimals++)
      value += (*at++ - '0') * (unit /= 10);

  double scale = take (&at, "k|thousand")   ? 1e3
                 : take (&at, "m|million")  ? 1e6
                 : take (&at, "bn|billion") ? 1e9
                                            : 1;
  SafeguardProseTokenKind kind
      = is_money ? SAFEGUARD_PROSE_MONEY
        : take (&at, "percentage points|percentage point|% points|% point|points|pp|ppts")
            ? SAFEGUARD_PROSE_POINTS
        : take (&at, "%|per cent|percent") ? SAFEGUARD_PROSE_PERCENT
                                           : SAFEGUARD_PROSE_COUNT;
  const char *next = at;

  /* "1st", "0-17", "3.4.1", "10:30" and "1/4/2025" are not amounts, but "12/40" has two. */
  if (n_digits == 0 || safeguard_text_starts_alnum (at)
      || (*at == '-' && safeguard_text_starts_alnum (at + 1))
      || (*at != ' ' && take (&next, ".|,|:|–") && g_ascii_isdigit (*next))
      || (*at == '/' && at[1 + strspn (at + 1, DIGITS)] == '/'))
    return NULL;

  /* A large round number, such as 3,500 or 285,000, may have been rounded. */
  double slack = decimals > 0 || scale > 1 || kind >= SAFEGUARD_PROSE_PERCENT ? unit * scale / 2
                 : n_digits >= 4 && n_digits + n_zeros >= 6
                     ? pow (10, MIN (n_zeros, MAX (n_digits - 3, 2))) / 2
                 : is_money ? 0.5
                            : 0;

  token->kind = kind;
  token->decimals = decimals;
  token->value = value * scale;
  token->low = token->value - slack;
  token->high = token->value + slack;

  return at;
}

static void
read_number_word (SafeguardProseToken *token)
{
  static const char *const words[]
      = {"one",     "two",     "three",     "four",     "five",     "six",      "seven",
         "eight",   "nine",    "ten",       "eleven",   "twelve",   "thirteen", "fourteen",
         "fifteen", "sixteen", "seventeen", "eighteen", "nineteen", "twenty"};

  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    if (token->word[0] == words[i][0] && strcmp (token->word, words[i]) == 0)
      {
        token->kind = SAFEGUARD_PROSE_COUNT;
        token->value = token->low = token->high = i + 1;
        token->word[0] = '\0';
      }
}

/* Makes "about", "nearly" or "more than" part of the figure that follows. */
static void
read_qualifier (SafeguardSentence *self, SafeguardProseToken *token)
{
  int last = self->n - 1, n_words = 1;
  double margin = MAX (token->value / 10, token->kind >= SAFEGUARD_PROSE_PERCENT ? 1 : 2);
  gboolean is_than = safeguard_sentence_is (self, last, "than");

  /* "12% more than 500" compares two figures. */
  if (is_than && safeguard_sentence_get_kind (self, last - 2) > SAFEGUARD_PROSE_YEAR)
    return;
  if (safeguard_sentence_is (self, last,
                             "about|around|approximately|approx|roughly|some|circa|"
                             "c|estimated|~"))
    {
      token->low -= margin;
      token->high += margin;
    }
  else if (safeguard_sentence_is (self, last, "nearly|almost"))
    token->low -= margin;
  else if (safeguard_sentence_is (self, last, "over|above|least|>")
           || (is_than && safeguard_sentence_is (self, last - 1, "more")))
    token->high = 1e18;
  else if (safeguard_sentence_is (self, last, "under|below|<")
           || (is_than && safeguard_sentence_is (self, last - 1, "less|fewer")))
    token->low = 0;
  else
    return;
  n_words += is_than || safeguard_sentence_is (self, last - 1, "just|well|at");
  self->n -= n_words;
  token->start = self->tokens[self->n].start;
  token->is_approximate = TRUE;
}

static const char *
read_token (SafeguardSentence *self, const char *at)
{
  SafeguardProseToken token = {.start = at, .change = -1};
  const char *end = NULL, *next;

  if (g_ascii_isdigit (*at) || g_str_has_prefix (at, "£"))
    {
      end = read_year (&token, at);
      end = end != NULL ? end : read_figure (&token, at);
    }
  if (end == NULL)
    {
      end = read_word (&token, at);
      read_number_word (&token);
    }
  next = end;
  if (token.kind == SAFEGUARD_PROSE_COUNT
      && (safeguard_sentence_is (self, self->n - 1, LABELS)
          || (token.value <= 31 && take (&next, MONTHS))))
    {
      token.kind = SAFEGUARD_PROSE_WORD;
      end = read_word (&token, at);
    }
  else if (token.kind == SAFEGUARD_PROSE_COUNT
           && take (&next, "working days|days|day|weeks|week|months|month|years|year|hours|times"))
    token.kind = SAFEGUARD_PROSE_DURATION;
  /* March ends the financial year. */
  else if (token.kind == SAFEGUARD_PROSE_YEAR && safeguard_sentence_is (self, self->n - 1, "march"))
    token.high = token.low;
  token.end = end;
  if (token.kind > SAFEGUARD_PROSE_YEAR)
    read_qualifier (self, &token);
  token.direction = is_among (token.word, RISES) ? 1 : is_among (token.word, FALLS) ? -1 : 0;
  /* "(+35%)" */
  if (strchr ("+-", *at) != NULL && g_ascii_isdigit (at[1])
      && safeguard_sentence_is (self, self->n - 1, "("))
    token.direction = *at == '+' ? 1 : -1;
  self->tokens[self->n++] = token;

  return end;
}

/* --- sentences */

static int
get_direction (const SafeguardSentence *self, int i)
{
  return i >= 0 && i < self->n ? self->tokens[i].direction : 0;
}

/* Returns the word such as "rise" whose size is figure @i, or -1. */
static int
find_change_word (const SafeguardSentence *self, int i)
{
  int before = i - 1;

  if (safeguard_sentence_is (self, before, "of|by"))
    {
      before
          -= 1 + safeguard_sentence_is (self, before - 1, "slightly|sharply|significantly|again");
      if (get_direction (self, before) != 0
          && !safeguard_sentence_is (self, before - 1, "made|make|makes"))
        return before;
    }
  else if (get_direction (self, before) != 0 && self->tokens[i].kind >= SAFEGUARD_PROSE_PERCENT
           && !safeguard_sentence_is (self, before - 1, "made|make|makes|making|took|take|takes"))
    return before;
  if (safeguard_sentence_is (self, i + 1,
                             "increase|rise|growth|uplift|decrease|fall|drop|reduction|"
                             "decline|higher|lower|more|fewer|less")
      || (safeguard_sentence_is (self, i + 1, "up|down")
          && safeguard_sentence_is (self, i + 2, "on")))
    return i + 1;

  /* "fell by 269 (14.8%)" */
  return safeguard_sentence_is (self, i - 1, "(|or") && i >= 2 ? self->tokens[i - 2].change : -1;
}

static gboolean
ends_sentence (const SafeguardSentence *self, const char *at)
{
  return strchr (".?!", *at) != NULL && !safeguard_text_starts_alnum (at + 1)
         && !safeguard_sentence_is (self, self->n - 1, "approx|c|e|g|i|vs");
}

const char *
safeguard_sentence_read (SafeguardSentence *self, const char *at)
{
  gboolean is_too_long = FALSE;

  self->n = 0;
  while (*at != '\0')
    {
      const char *next = g_utf8_next_char (at);

      if (self->n == SAFEGUARD_SENTENCE_MAX_TOKENS)
        {
          is_too_long = TRUE;
          self->n = 0;
        }
      if (*at == ' ')
        at = next;
      else if (!ends_sentence (self, at) && !g_str_has_prefix (at, SAFEGUARD_PARAGRAPH_SEPARATOR)
               && !g_str_has_prefix (at, "•"))
        at = read_token (self, at);
      else if (*at == '.' && self->n > 0
               && take (&next, "this is|this was|this represents|that is|of these"))
        {
          self->tokens[self->n++]
              = (SafeguardProseToken){.word = ",", .start = at, .end = at + 1, .change = -1};
          at++;
        }
      else
        {
          at = g_utf8_next_char (at);
          break;
        }
    }
  if (is_too_long)
    self->n = 0;
  for (int i = 0; i < self->n; i++)
    if (self->tokens[i].kind > SAFEGUARD_PROSE_YEAR)
      self->tokens[i].change = find_change_word (self, i);

  return at;
}
