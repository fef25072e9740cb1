/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The decision after a rapid review, as people type it: "LCSPR", "Criteria met, but no LCSPR". */
#include "safeguard-office-words-private.h"

#include <string.h>

/* How far from the name of a review a word can be, and still be about it. */
#define MAX_WORDS_BEFORE 12
#define MAX_WORDS_AFTER 4

static gboolean
begins_clause (const SafeguardToken *token)
{
  return token->sentence != token[-1].sentence
         || (token->is_spaced && token->mark != '\0' && strchr (",-:.", token->mark) != NULL)
         || safeguard_office_match ("new-clause", token) > 0;
}

static gboolean
is_before (const char *list, const SafeguardToken *tokens, guint i)
{
  for (guint k = i; k > 0 && k + MAX_WORDS_BEFORE > i && !begins_clause (tokens + k); k--)
    if (safeguard_office_match (list, tokens + k - 1) > 0)
      return TRUE;

  return FALSE;
}

/* A dash or a colon may come first, as in "LCSPR: not required". */
static gboolean
is_after (const char *list, const SafeguardToken *next)
{
  for (guint k = 0; k < MAX_WORDS_AFTER && next[k].word[0] != '\0'; k++)
    if (k > 0 ? begins_clause (next + k) : next->sentence != next[-1].sentence)
      break;
    else if (safeguard_office_match (list, next + k) > 0)
      return TRUE;
    else if (k == 0 && begins_clause (next) && safeguard_office_match ("criteria", next) == 0)
      break;

  return FALSE;
}

/* What is said of the review whose name is the @n tokens at @i. @kind is the answer if it is on. */
static SafeguardReviewDecision
read_mention (const SafeguardToken *tokens, guint i, guint n, SafeguardReviewDecision kind)
{
  const SafeguardToken *next = tokens + i + n;

  if (is_before ("review-considered", tokens, i) || is_after ("review-undecided", next))
    return SAFEGUARD_DECISION_AWAITED;
  if (is_before ("against-review", tokens, i) || is_after ("review-refused", next)
      || (safeguard_office_match ("no", next) > 0
          && (next[1].word[0] == '\0' || next[1].mark != '\0')))
    return SAFEGUARD_DECISION_NO_REVIEW;

  return kind;
}

SafeguardReviewDecision
safeguard_office_read_review_decision (const char *text)
{
  g_autoptr (GArray) split = safeguard_office_split (text);
  const SafeguardToken *tokens = &g_array_index (split, SafeguardToken, 0);
  SafeguardReviewDecision local = SAFEGUARD_DECISION_UNKNOWN;
  gboolean has_other = FALSE;

  /* The last thing said about a local review counts, because a decision can be changed. */
  for (guint i = 0; i < split->len; i++)
    {
      guint n_other = safeguard_office_match ("other-review", tokens + i);
      guint n_local = safeguard_office_match ("local-review", tokens + i);

      if (n_other > n_local)
        has_other |= read_mention (tokens, i, n_other, SAFEGUARD_DECISION_OTHER_REVIEW)
                     == SAFEGUARD_DECISION_OTHER_REVIEW;
      else if (n_local > 0)
        local = read_mention (tokens, i, n_local, SAFEGUARD_DECISION_LOCAL_REVIEW);
      i += MAX (MAX (n_other, n_local), 1) - 1;
    }
  if (strchr (text, '?') != NULL && local != SAFEGUARD_DECISION_NO_REVIEW)
    return SAFEGUARD_DECISION_AWAITED;
  if (local == SAFEGUARD_DECISION_LOCAL_REVIEW || local == SAFEGUARD_DECISION_AWAITED)
    return local;
  if (has_other)
    return SAFEGUARD_DECISION_OTHER_REVIEW;
  if (local == SAFEGUARD_DECISION_NO_REVIEW)
    return local;
  if (safeguard_office_mentions ("undecided", text))
    return SAFEGUARD_DECISION_AWAITED;

  return safeguard_office_mentions ("no-review", text) ? SAFEGUARD_DECISION_NO_REVIEW
                                                       : SAFEGUARD_DECISION_UNKNOWN;
}
