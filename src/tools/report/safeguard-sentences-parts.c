/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks the parts in a sentence against their whole: shares, totals and percentages of 100. */
#include "safeguard-sentences-private.h"

#include <math.h>

#define MAX_PARTS 12
#define REMAINDER "remaining|remainder|rest"
#define COMPLETE_LIST "comprising|comprised|comprises|consisting|consisted|split|divided"
#define OVERLAP                                                                                    \
  "some|both|multiple|overlap|also|including|include|included|includes|compared|respectively"

static gboolean
is_amount (const SafeguardSentence *self, int i)
{
  SafeguardProseTokenKind kind = safeguard_sentence_get_kind (self, i);

  return (kind == SAFEGUARD_PROSE_COUNT || kind == SAFEGUARD_PROSE_MONEY)
         && safeguard_sentence_is_value (self, i);
}

/* Returns the amount that comes up to @n_words plain words before token @i, or -1. */
static int
find_amount_before (const SafeguardSentence *self, int i, int n_words)
{
  for (int j = i - 1; j >= MAX (0, i - 1 - n_words); j--)
    if (is_amount (self, j))
      return j;
    else if (self->tokens[j].kind > SAFEGUARD_PROSE_YEAR || self->tokens[j].direction != 0
             || safeguard_sentence_is (self, j, ",|;|:|(|)|and|but|than|compared|target"))
      break;

  return -1;
}

/* --- shares */

/* Returns the whole in "of 40", "out of the 40" or "of a total of 40" at token @i, or -1. */
static int
read_whole (const SafeguardSentence *self, int i)
{
  i += safeguard_sentence_is (self, i, "out");
  if (!safeguard_sentence_is (self, i++, "of|/"))
    return -1;
  while (safeguard_sentence_is (self, i,
                                "the|these|those|all|our|a|total|possible|population|budget|of"))
    i++;

  return is_amount (self, i) ? i : -1;
}

/* Returns the amount that whole @whole follows, as in "30 children out of 40", or -1. */
static int
find_part (const SafeguardSentence *self, int whole)
{
  int part = find_amount_before (self, whole, 7);

  for (int i = part + 1; part >= 0 && i <= part + 3; i++)
    if (read_whole (self, i) == whole)
      return part;

  return -1;
}

/* Returns the amount that is given with the percentage at @i, or -1. Sets @end after them both. */
static int
find_partner (const SafeguardSentence *self, int i, int *end)
{
  *end = i + 1 + safeguard_sentence_is (self, i + 1, ")|,");
  if (safeguard_sentence_is (self, i - 1, "(") && safeguard_sentence_is (self, i + 1, ")"))
    return find_amount_before (self, i - 1, 8);
  if (safeguard_sentence_is (self, i - 1, "or")
      && !safeguard_sentence_is (self, i + 1, "more|less"))
    return find_amount_before (self, i - 1 - safeguard_sentence_is (self, i - 2, ",|("), 8);

  /* "75% of schools (30 of 40)" */
  int open = safeguard_sentence_find (self, i + 1, i + 5, "(");
  int close = safeguard_sentence_find (self, open, open + 8, ")");

  if (open < 0 || close < 0 || !is_amount (self, open + 1)
      || find_amount_before (self, open, 4) >= 0
      || (read_whole (self, open + 2) < 0 && (open > i + 1 || close > open + 3)))
    return -1;
  *end = close + 1;

  return open + 1;
}

/* Returns the whole in "Of the 40 schools, ..." or "40 schools, of which...", for a share that
 * starts at token @start. Returns -1 if the sentence has moved on to a smaller group. */
static int
find_earlier_whole (const SafeguardSentence *self, int start)
{
  int whole = read_whole (self, 0), next;

  int pronoun = safeguard_sentence_find (self, start - 2, start + 3, "which|whom|these");

  if (safeguard_sentence_is (self, pronoun - 1, "of"))
    {
      int end = MIN (start, pronoun - 1);

      while (safeguard_sentence_is (self, end - 1, ",|(|and"))
        end--;
      return find_amount_before (self, end, 8);
    }
  if (whole < 0)
    whole = read_whole (self, safeguard_sentence_find (self, 0, 4, ",") + 1);
  next = safeguard_sentence_find (self, whole, start, "these|those|them|whom|which|known");

  return whole < start && next < 0 ? whole : -1;
}

static gboolean
is_share (const SafeguardProseToken *share,
          const SafeguardProseToken *part,
          double low,
          double high)
{
  return low <= 0
         || safeguard_prose_token_allows (share, 100 * part->low / high, 100 * part->high / low);
}

static void
check_share (SafeguardSentence *self, int i)
{
  int end, part = find_partner (self, i, &end), whole;

  if (part < 0)
    return;
  if (part < i && find_part (self, part) >= 0)
    {
      whole = part;
      part = find_part (self, whole);
    }
  else if ((whole = read_whole (self, part + 1)) < 0 && (whole = read_whole (self, end)) < 0)
    {
      whole = find_earlier_whole (self, MIN (part, i));
      if (whole < 0 || safeguard_sentence_is (self, end, "of"))
        return;
    }

  const SafeguardProseToken *share = &self->tokens[i], *a = &self->tokens[part],
                            *b = &self->tokens[whole];

  if (a->kind != b->kind || b->value <= 0)
    return;
  /* The whole may be any other amount in the sentence, or include or exclude it. */
  for (int j = 0; j < self->n; j++)
    if (j != part && is_amount (self, j)
        && (is_share (share, a, self->tokens[j].low, self->tokens[j].high)
            || (j != whole
                && is_share (share, a, b->low + self->tokens[j].low,
                             b->high + self->tokens[j].high))
            || (j != whole && b->low > self->tokens[j].high
                && is_share (share, a, b->low - self->tokens[j].high,
                             b->high - self->tokens[j].low))))
      return;
  safeguard_sentence_report (self, i, "share", "%s of %s is %s",
                             safeguard_sentence_quote (self, part),
                             safeguard_sentence_quote (self, whole),
                             safeguard_sentence_format (self, 100 * a->value / b->value,
                                                        SAFEGUARD_PROSE_PERCENT, share->decimals));
}

/* In "18 (75%) were expected and 6 (35%) were not", the other shares show that the whole is 24. */
static void
check_shares_of_sum (SafeguardSentence *self)
{
  int shares[MAX_PARTS], parts[MAX_PARTS], n = 0, n_wrong = 0, wrong = 0, end;
  double sum = 0;

  for (int i = 0; i < self->n && n < MAX_PARTS; i++)
    if (self->tokens[i].kind == SAFEGUARD_PROSE_PERCENT && self->tokens[i].change < 0
        && (parts[n] = find_partner (self, i, &end)) >= 0)
      {
        sum += self->tokens[parts[n]].value;
        shares[n++] = i;
      }
  for (int i = 0; i < n; i++)
    if (!is_share (&self->tokens[shares[i]], &self->tokens[parts[i]], sum, sum))
      {
        n_wrong++;
        wrong = i;
      }
  if (n >= 2 && n_wrong == 1
      && safeguard_sentence_find (self, parts[0], self->n, "of|than|last|previous|compared|from")
             < 0)
    safeguard_sentence_report (
        self, shares[wrong], "share", "%s of %s is %s",
        safeguard_sentence_quote (self, parts[wrong]),
        safeguard_sentence_format (self, sum, self->tokens[parts[wrong]].kind, 0),
        safeguard_sentence_format (self, 100 * self->tokens[parts[wrong]].value / sum,
                                   SAFEGUARD_PROSE_PERCENT, 0));
}

void
safeguard_sentence_check_shares (SafeguardSentence *self)
{
  check_shares_of_sum (self);
  for (int i = 0; i < self->n; i++)
    if (self->tokens[i].kind == SAFEGUARD_PROSE_PERCENT && self->tokens[i].change < 0)
      check_share (self, i);
    else if (self->tokens[i].kind == SAFEGUARD_PROSE_COUNT && is_amount (self, i)
             && safeguard_sentence_is (self, i + 1, "of")
             && safeguard_sentence_is (self, i + 2, "the|these")
             && safeguard_sentence_get_kind (self, i + 3) == SAFEGUARD_PROSE_COUNT
             && self->tokens[i].low > self->tokens[i + 3].high
             && safeguard_sentence_find (self, i + 4, i + 7, "planned|target|expected|required")
                    < 0)
      safeguard_sentence_report (self, i, "share", "that is more than the whole, which is %s",
                                 safeguard_sentence_quote (self, i + 3));
}

/* --- totals */

typedef struct
{
  int tokens[MAX_PARTS];
  int n;
  double sum;
} Parts;

/* Collects the figures of one kind from token @from. Fails unless each is an item of one list. */
static gboolean
collect_parts (const SafeguardSentence *self, int from, SafeguardProseTokenKind kind, Parts *parts)
{
  gboolean is_new_item = TRUE;

  *parts = (Parts){0};
  for (int i = from; i < self->n; i++)
    if (safeguard_sentence_is (self, i, ",|;|and|plus|with|while"))
      is_new_item = TRUE;
    else if (self->tokens[i].change >= 0)
      return FALSE;
    else if (self->tokens[i].kind == kind)
      {
        if (!is_new_item || parts->n == MAX_PARTS)
          return FALSE;
        parts->tokens[parts->n++] = i;
        parts->sum += self->tokens[i].value;
        is_new_item = FALSE;
      }

  return parts->n >= 2 && safeguard_sentence_find (self, from, self->n, OVERLAP) < 0;
}

/* Whether the parts make @total, perhaps without one that is inside another. */
static gboolean
add_up (const SafeguardSentence *self, const Parts *parts, const SafeguardProseToken *total)
{
  for (int left_out = -1; left_out < parts->n; left_out++)
    {
      double low = 0, high = 0;

      for (int i = 0; i < parts->n; i++)
        if (i != left_out)
          {
            low += self->tokens[parts->tokens[i]].low;
            high += self->tokens[parts->tokens[i]].high;
          }
      if (safeguard_prose_token_allows (total, low, high))
        return TRUE;
    }

  return FALSE;
}

static gboolean
has_complete_list (const SafeguardSentence *self, int from, int to)
{
  int made = safeguard_sentence_find (self, from, to, "made");

  return safeguard_sentence_find (self, from, to, COMPLETE_LIST) >= 0
         || (made >= 0 && safeguard_sentence_is (self, made + 1, "up")
             && safeguard_sentence_is (self, made + 2, "of"));
}

/* Whether the last part is "the remaining 12" or "the other 12". */
static gboolean
ends_with_remainder (const SafeguardSentence *self, const Parts *parts)
{
  int last = parts->tokens[parts->n - 1];

  return safeguard_sentence_find (self, last - 2, last, REMAINDER) >= 0
         || (safeguard_sentence_is (self, last - 1, "other")
             && safeguard_sentence_is (self, last - 2, "the"));
}

/* "163 schools, 130 primary schools, 22 secondary schools and 10 special schools" */
static gboolean
repeats_noun (const SafeguardSentence *self, int total, const Parts *parts)
{
  for (int i = 0; i < parts->n; i++)
    if (safeguard_sentence_find (self, parts->tokens[i] + 2, parts->tokens[i] + 5,
                                 self->tokens[total + 1].word)
        < 0)
      return FALSE;

  return TRUE;
}

static void
check_total (SafeguardSentence *self, int i)
{
  const SafeguardProseToken *total = &self->tokens[i];
  Parts parts;

  if (!collect_parts (self, i + 1, total->kind, &parts) || add_up (self, &parts, total))
    return;
  for (int j = 0; j < parts.n; j++)
    if (self->tokens[parts.tokens[j]].value >= total->value)
      return;

  int first = parts.tokens[0];
  double excess = (parts.sum - total->value) / total->value;
  gboolean is_complete = has_complete_list (self, i, first)
                         || (ends_with_remainder (self, &parts)
                             && (safeguard_sentence_find (self, i, first, ":|which|whom|these") >= 0
                                 || safeguard_sentence_find (self, i - 2, i, "of") >= 0));
  gboolean is_list = safeguard_sentence_find (self, i, first, ":") >= 0
                     || safeguard_sentence_is (self, first - 1, "(|-")
                     || repeats_noun (self, i, &parts);

  gboolean is_breakdown = parts.n >= 3
                          && (safeguard_sentence_find (self, i - 2, i, "of") >= 0
                              || safeguard_sentence_find (self, i, first, "which|whom|these") >= 0);

  /* A plain list may leave out some parts, or count other things, so it must come close. */
  if (is_complete ? fabs (excess) <= 0.5
                  : (is_list && excess >= -0.05 && excess <= 0.1)
                        || (is_breakdown && fabs (excess) <= 0.02))
    safeguard_sentence_report (
        self, i, "total", "its parts add up to %s",
        safeguard_sentence_format (self, parts.sum, total->kind, total->decimals));
}

/* "18 were expected and 6 were not, making 24 in total" */
static void
check_final_total (SafeguardSentence *self, int i)
{
  int cue = safeguard_sentence_find (self, i - 5, i, "making|giving|totalling|a");
  const SafeguardProseToken *total = &self->tokens[i];
  Parts parts;

  if (!safeguard_sentence_is (self, cue - 1, ",|-|(")
      || safeguard_sentence_find (self, cue, i + 4, "total|totalling|altogether") < 0
      || safeguard_sentence_find (self, 0, self->n, "to|since|far") >= 0
      || !collect_parts (self, 0, total->kind, &parts) || parts.n < 3)
    return;
  parts.n--;
  parts.sum -= total->value;
  if (!add_up (self, &parts, total) && fabs (parts.sum - total->value) <= total->value / 4)
    safeguard_sentence_report (
        self, i, "total", "its parts add up to %s",
        safeguard_sentence_format (self, parts.sum, total->kind, total->decimals));
}

static void
check_percentages (SafeguardSentence *self)
{
  static const SafeguardProseToken all = {.value = 100, .low = 100, .high = 100};
  Parts parts;

  if (!collect_parts (self, 0, SAFEGUARD_PROSE_PERCENT, &parts) || add_up (self, &parts, &all)
      || fabs (parts.sum - 100) > 25
      || safeguard_sentence_find (self, parts.tokens[0], self->n, "these|those|whom|which") >= 0)
    return;

  /* "55% were boys and 52% were girls", but not "55% of boys and 52% of girls". */
  gboolean is_by_sex = parts.n == 2 && parts.sum > 100;

  for (int i = 0; is_by_sex && i < 2; i++)
    is_by_sex = safeguard_sentence_is (
        self, parts.tokens[i] + 1 + safeguard_sentence_is (self, parts.tokens[i] + 1, "were|are"),
        "boys|girls|male|female");
  if (is_by_sex
      || (parts.sum > 100
          && safeguard_sentence_find (self, 0, parts.tokens[0], "accounted|accounts") >= 0)
      || has_complete_list (self, 0, parts.tokens[0])
      || (ends_with_remainder (self, &parts) && (parts.sum > 100 || !self->follows_percentage)))
    safeguard_sentence_report (
        self, parts.tokens[parts.n - 1], "percentages", "the percentages then add up to %s",
        safeguard_sentence_format (self, parts.sum, SAFEGUARD_PROSE_PERCENT, 0));
}

void
safeguard_sentence_check_totals (SafeguardSentence *self)
{
  int first = 0, last = self->n - 1;

  while (first < self->n && !is_amount (self, first))
    first++;
  while (last > first && !is_amount (self, last))
    last--;
  if (first < last)
    {
      check_total (self, first);
      check_final_total (self, last);
    }
  check_percentages (self);
}
