/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks the size and direction of a change against the two figures in its own sentence. */
#include "safeguard-sentences-private.h"

/* Words that can link a change to its figures without bringing in another subject. */
#define LINKS                                                                                      \
  ",|(|)|:|a|an|the|this|that|which|is|was|represents|representing|of|by|in|at|on|or|end|year|"    \
  "-|last|previous|before|earlier|march|31|31st|slight|slightly|small|large|sharp|sharply|again|"  \
  "significant|significantly|steadily|further|overall|just|only"
#define CLAUSE_BREAKS "and|but|while|whilst|whereas|although|however|with|despite|;"

typedef struct
{
  int from, to;    /* the two figures */
  int first, last; /* the tokens that the pair covers */
  gboolean is_order_known;
} Pair;

static gboolean
is_link (const SafeguardSentence *self, int i)
{
  return safeguard_sentence_is (self, i, LINKS) || self->tokens[i].kind == SAFEGUARD_PROSE_YEAR;
}

/* Returns the first token after figure @i and the word or two that say what it counts. */
static int
skip_noun (const SafeguardSentence *self, int i)
{
  int end = i + 1;

  while (end < MIN (self->n, i + 3) && self->tokens[end].kind == SAFEGUARD_PROSE_WORD
         && self->tokens[end].direction == 0 && !is_link (self, end)
         && !safeguard_sentence_is (self, end, CLAUSE_BREAKS "|to|from|compared|against"))
    end++;

  return end;
}

/* Returns the year just after figure @i, or 0. */
static double
find_year (const SafeguardSentence *self, int i)
{
  for (int j = skip_noun (self, i);
       j < self->n && is_link (self, j) && !safeguard_sentence_is (self, j, ","); j++)
    if (self->tokens[j].kind == SAFEGUARD_PROSE_YEAR)
      return self->tokens[j].value;

  return 0;
}

/* Returns the only figure before @end that has the same unit as figure @like, or -1. */
static int
find_only_value (const SafeguardSentence *self, int end, int like)
{
  int found = -1;

  for (int i = 0; i < end; i++)
    if (safeguard_sentence_is_value (self, i) && self->tokens[i].kind == self->tokens[like].kind)
      {
        if (found >= 0)
          return -1;
        found = i;
      }

  return found;
}

/* Reads "from A to B" or "to B from A", where figure @i comes first. */
static gboolean
read_range (const SafeguardSentence *self, int i, Pair *pair)
{
  gboolean is_forward = safeguard_sentence_is (self, i - 1, "from");
  int next = skip_noun (self, i);

  if (!is_forward && !safeguard_sentence_is (self, i - 1, "to"))
    return FALSE;
  while (next < self->n && is_link (self, next))
    next++;
  if (!safeguard_sentence_is (self, next, is_forward ? "to" : "from")
      || !safeguard_sentence_is_value (self, next + 1))
    return FALSE;

  SafeguardProseTokenKind a = self->tokens[i].kind, b = self->tokens[next + 1].kind;

  *pair = (Pair){is_forward ? i : next + 1, is_forward ? next + 1 : i, i - 1, next + 1, TRUE};

  /* "from 2 months to 10 days" */
  if (a == SAFEGUARD_PROSE_DURATION
      && !safeguard_sentence_is (self, next + 2, self->tokens[i + 1].word))
    return FALSE;

  return a == b || (a == SAFEGUARD_PROSE_COUNT && b == SAFEGUARD_PROSE_DURATION);
}

/* Reads "B ..., up from A" or "B ... compared with A last year", where figure @i is A. */
static gboolean
read_comparison (const SafeguardSentence *self, int i, Pair *pair)
{
  int before = i - 1 - safeguard_sentence_is (self, i - 1, "the");
  gboolean is_compared = safeguard_sentence_is (self, before, "with|to")
                         && safeguard_sentence_is (self, before - 1, "compared|compares");
  gboolean is_from
      = safeguard_sentence_is (self, before, "from|on|than") && before > 0
        && (self->tokens[before - 1].direction != 0 || self->tokens[before - 1].change >= 0);

  /* "540 (2024-25: 500)" or "540 (500 in 2024-25)" */
  if (safeguard_sentence_is (self, i - 3, "(")
      && safeguard_sentence_get_kind (self, i - 2) == SAFEGUARD_PROSE_YEAR
      && safeguard_sentence_is (self, i + 1, ")"))
    {
      before = i - 3;
      is_from = TRUE;
    }
  else if (safeguard_sentence_is (self, i - 1, "(")
           && safeguard_sentence_is (self, i + 1, "in|last")
           && safeguard_sentence_is (self, i + 3, ")") && is_link (self, i + 2))
    is_from = TRUE;

  int other = is_compared || is_from ? find_only_value (self, before, i) : -1;

  if (other < 0
      || safeguard_sentence_find (self, other, before - 1, "and|but|while|whilst|whereas|;") >= 0)
    return FALSE;

  double year = find_year (self, i), other_year = find_year (self, other);
  int next = skip_noun (self, i);

  gboolean is_earlier = safeguard_sentence_find (self, next, next + 4, "last|previous|before") >= 0
                        || (year != 0 && other_year > year);

  *pair = (Pair){i, other, before - is_compared, i, is_from || is_earlier};

  if (other_year != 0 && other_year + 1 <= year)
    *pair = (Pair){other, i, pair->first, i, !is_from};

  /* Without a date, the comparison may be with another area. */
  return is_from || is_earlier || year != 0;
}

/* Whether the tokens from @from and before @to only link a change to its figures. */
static gboolean
are_links (const SafeguardSentence *self, int from, int to, int word)
{
  for (int i = from; i < to; i++)
    if (!is_link (self, i) && i != word && self->tokens[i].change != word)
      return FALSE;

  return TRUE;
}

static gboolean
is_one_phrase (const SafeguardSentence *self, int from, int to)
{
  for (int i = from; i < to; i++)
    if (self->tokens[i].kind > SAFEGUARD_PROSE_YEAR || self->tokens[i].direction != 0
        || safeguard_sentence_is (
            self, i, CLAUSE_BREAKS "|,|led|meant|means|caused|took|brought|cut|helped|which|that"))
      return FALSE;

  return TRUE;
}

/* Whether the word such as "rose" or "increase" at @word describes @pair. */
static gboolean
describes (const SafeguardSentence *self, int word, const Pair *pair)
{
  if (safeguard_sentence_find (self, word - 3, word, "not|no|never|nor") >= 0
      || safeguard_sentence_find (self, 0, self->n,
                                  "rank|ranked|ranking|position|league|ranged|ranging")
             >= 0)
    return FALSE;
  if (word < pair->first)
    {
      int next = word + 1;

      /* "a 12% increase in referrals, from..." */
      if (safeguard_sentence_is (self, next, "in") && next + 1 < pair->first
          && !is_link (self, next + 1))
        next = MIN (skip_noun (self, next), pair->first);
      /* "a 12% increase in the number of referrals to the hub, from..." */
      if (safeguard_sentence_is (self, word + 1, "in")
          && safeguard_sentence_is (self, pair->first - 1, ",|(")
          && is_one_phrase (self, next, pair->first - 1))
        return TRUE;
      return are_links (self, next, pair->first, word);
    }

  /* After the pair, the rest of the clause must not name another subject or starting point. */
  int end = word + 1;

  while (end < self->n && !safeguard_sentence_is (self, end, CLAUSE_BREAKS "|,"))
    end++;
  for (int i = word + 1; i < end; i++)
    if (self->tokens[i].kind == SAFEGUARD_PROSE_YEAR
            ? self->tokens[i].value != find_year (self, pair->from)
            : !are_links (self, i, i + 1, word)
                  && !safeguard_sentence_is (self, i, "from|since|than"))
      return FALSE;

  /* "from 100 in 2020 to 150 in 2025, up 5% on last year" */
  if (safeguard_sentence_find (self, word, end, "year") >= 0 && find_year (self, pair->from) != 0
      && find_year (self, pair->to) != find_year (self, pair->from) + 1)
    return FALSE;

  int next = skip_noun (self, pair->last);

  /* "from 267 to 457 over three years, an increase of 71%" */
  if (safeguard_sentence_get_kind (self, next) == SAFEGUARD_PROSE_DURATION
      && safeguard_sentence_find (self, word, end, "year") < 0)
    next += 2;

  return word > pair->last && safeguard_sentence_find (self, word, end, "a") < 0 /* "5% a year" */
         && are_links (self, next, word, word);
}

/* Whether any two figures in the sentence explain the size at @i. */
static gboolean
is_explained (const SafeguardSentence *self, int i, const Pair *pair)
{
  for (int a = 0; a < self->n; a++)
    for (int b = 0; b < self->n && safeguard_sentence_is_value (self, a); b++)
      if (a != b && safeguard_sentence_is_value (self, b)
          && !(pair->is_order_known && a == pair->to && b == pair->from)
          && (self->tokens[a].kind == self->tokens[b].kind || (a == pair->from && b == pair->to))
          && safeguard_prose_token_is_change (&self->tokens[i], &self->tokens[a], &self->tokens[b]))
        return TRUE;

  return FALSE;
}

static void
check_pair (SafeguardSentence *self, const Pair *pair)
{
  const SafeguardProseToken *from = &self->tokens[pair->from], *to = &self->tokens[pair->to];
  int direction = to->low > from->high ? 1 : to->high < from->low ? -1 : 0;

  for (int word = 0; word < self->n; word++)
    {
      if (self->tokens[word].direction == 0 || !describes (self, word, pair))
        continue;
      if (pair->is_order_known && direction == -self->tokens[word].direction)
        {
          safeguard_sentence_report (self, word, "direction", "%s",
                                     safeguard_sentence_describe_change (self, word, from, to));
          continue;
        }
      for (int i = 0; i < self->n; i++)
        if (self->tokens[i].change == word
            && (self->tokens[i].kind == to->kind || self->tokens[i].kind == SAFEGUARD_PROSE_PERCENT
                || (self->tokens[i].kind == SAFEGUARD_PROSE_POINTS
                    && to->kind == SAFEGUARD_PROSE_PERCENT))
            && !is_explained (self, i, pair))
          safeguard_sentence_report (self, i, "change", "%s",
                                     safeguard_sentence_describe_change (self, i, from, to));
    }
}

gboolean
safeguard_sentence_check_changes (SafeguardSentence *self)
{
  gboolean has_pair = FALSE;

  for (int i = 0; i < self->n; i++)
    {
      Pair pair;

      if (safeguard_sentence_is_value (self, i)
          && (read_range (self, i, &pair) || read_comparison (self, i, &pair)))
        {
          has_pair = TRUE;
          check_pair (self, &pair);
          i = pair.last;
        }
    }

  return has_pair;
}
