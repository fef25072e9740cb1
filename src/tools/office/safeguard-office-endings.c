/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Whether the text of a cell says that an item has ended, and when. */
#include "safeguard-office-words-private.h"

#include <string.h>

/* How many words from "done" its date may be. */
#define MAX_WORDS_TO_DATE 16

static gboolean
begins_clause (const SafeguardToken *tokens, guint i)
{
  return i == 0 || tokens[i].mark != '\0' || tokens[i - 1].digits > 0
         || tokens[i].sentence != tokens[i - 1].sentence;
}

/* "This is no longer needed" is about the item. "Police input is not required" is not. */
static gboolean
is_about_item (const SafeguardToken *tokens, guint i)
{
  for (; !begins_clause (tokens, i); i--)
    if (safeguard_office_match ("about-item", tokens + i - 1) == 0
        && safeguard_office_match ("done", tokens + i - 1) == 0)
      return FALSE;

  return TRUE;
}

/* "Completed in part", "Complete (90%)", "Complete: no" */
static gboolean
is_qualified (const SafeguardToken *next)
{
  return safeguard_office_match ("partly-after", next) > 0
         || (next->digits > 0 && next->number < 100 && strcmp (next[1].word, "%") == 0)
         || (safeguard_office_match ("no", next) > 0 && next[1].word[0] == '\0');
}

/* Whether the @n tokens at @i, which mean "done", are neither negated nor qualified. */
static gboolean
is_done (const SafeguardToken *tokens, guint i, guint n)
{
  const SafeguardToken *next = tokens + i + n;
  SafeguardTypedDay typed;

  for (guint k = i; k > 0 && k + 3 > i && tokens[k - 1].sentence == tokens[i].sentence; k--)
    {
      if (strcmp (tokens[k - 1].word, "%") == 0)
        return k >= 2 && tokens[k - 2].number == 100;
      if (tokens[k].is_spaced && tokens[k].mark != '\0')
        break;
      if (safeguard_office_match ("not-yet", tokens + k - 1) > 0)
        return FALSE;
    }
  /* "2 of 5 completed" */
  if (i >= 3 && tokens[i - 1].digits > 0 && strcmp (tokens[i - 2].word, "of") == 0
      && tokens[i - 3].digits > 0 && tokens[i - 3].number < tokens[i - 1].number)
    return FALSE;
  if (next->mark == '?' || (next->sentence == tokens[i].sentence && is_qualified (next))
      || (strcmp (next->word, "by") == 0
          && (strcmp (next[1].word, "end") == 0
              || safeguard_office_spot_day (tokens, i + n + 1, FALSE, &typed))))
    return FALSE;

  return next->word[0] == '\0' || next->mark != '\0' || next->digits > 0
         || next->sentence != tokens[i].sentence || safeguard_office_match ("after-done", next) > 0
         || safeguard_office_spot_day (tokens, i + n, FALSE, &typed)
         || (next[1].digits > 0 && safeguard_office_spot_day (tokens, i + n + 1, FALSE, &typed));
}

/* The first date after the word at @i in its sentence, or otherwise the last one before it. */
static SafeguardDayNumber
find_date_of (const SafeguardToken *tokens, guint i, const SafeguardDayContext *context)
{
  SafeguardDayNumber day = 0;
  SafeguardTypedDay typed;

  for (guint k = i > MAX_WORDS_TO_DATE ? i - MAX_WORDS_TO_DATE : 0;
       k < i + MAX_WORDS_TO_DATE && tokens[k].word[0] != '\0'; k++)
    if (tokens[k].sentence == tokens[i].sentence
        && safeguard_office_spot_day (tokens, k, context->month_first, &typed)
        && (typed.n_tokens > 1 || (k > i && k < i + 4)))
      {
        day = safeguard_office_settle_day (&typed, context, NULL);
        if (k > i)
          break;
        k += typed.n_tokens - 1;
      }

  return day;
}

/* In "3/3/26 Chased. 5/4/26 Done", each date starts an update. Makes each update a sentence. */
static void
separate_updates (SafeguardToken *tokens)
{
  SafeguardTypedDay typed;
  guint n_added = 0;

  if (tokens->word[0] == '\0' || !safeguard_office_spot_day (tokens, 0, FALSE, &typed))
    return;
  for (guint i = typed.n_tokens; tokens[i].word[0] != '\0'; i++)
    {
      if (tokens[i].is_spaced && tokens[i - 1].digits == 0
          && safeguard_office_spot_day (tokens, i, FALSE, &typed) && typed.day != 0
          && tokens[i + typed.n_tokens].word[0] != '\0'
          && (tokens[i].mark != '\0' ? strchr (".,|", tokens[i].mark) != NULL
                                     : tokens[i + typed.n_tokens].mark == ':'))
        n_added++;
      tokens[i].sentence += n_added;
    }
}

/* Whether an update dated after @ended says that work goes on. Updates may be in any order. */
static gboolean
continues_after (const SafeguardToken *tokens,
                 SafeguardDayNumber ended,
                 const SafeguardDayContext *context)
{
  for (guint i = 0; tokens[i].word[0] != '\0'; i++)
    if ((safeguard_office_match ("reopened", tokens + i) > 0
         || safeguard_office_match ("going-on", tokens + i) > 0)
        && find_date_of (tokens, i, context) > ended)
      return TRUE;

  return FALSE;
}

SafeguardEnding
safeguard_office_read_ending (const char *text,
                              const char *also,
                              const SafeguardDayContext *context,
                              SafeguardDayNumber *day)
{
  *day = 0;
  if (safeguard_office_get_held_day (context->held, text) != 0)
    return SAFEGUARD_ENDING_NONE;

  g_auto (SafeguardTokens) split;

  safeguard_office_split_into (text, &split);

  SafeguardToken *tokens = split.data;
  SafeguardEnding ending = SAFEGUARD_ENDING_NONE;
  SafeguardDayNumber ended = 0;

  separate_updates (tokens);
  for (guint i = 0; i < split.len; i++)
    {
      guint n_done = MAX (safeguard_office_match ("done", tokens + i),
                          also != NULL ? safeguard_office_match (also, tokens + i) : 0);

      if (safeguard_office_match ("reopened", tokens + i) > 0)
        {
          SafeguardDayNumber reopened = find_date_of (tokens, i, context);

          if (reopened == 0 || reopened >= ended)
            {
              ending = SAFEGUARD_ENDING_NONE;
              ended = 0;
            }
          continue;
        }
      if (safeguard_office_match ("dropped", tokens + i) > 0 && is_about_item (tokens, i))
        ending = SAFEGUARD_ENDING_DROPPED;
      else if (n_done > 0 && is_done (tokens, i, n_done))
        ending = MAX (ending, SAFEGUARD_ENDING_DONE);
      else
        continue;

      SafeguardDayNumber its = find_date_of (tokens, i, context);

      ended = MAX (ended, its);
    }
  if (ended != 0 && continues_after (tokens, ended, context))
    return SAFEGUARD_ENDING_NONE;
  *day = ended;

  return ending;
}
