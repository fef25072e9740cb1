/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out which stages usually follow each stage. */
#include "safeguard-casework-internal.h"

/* Adds the words that can help to meet @when, which may be NULL. */
static void
add_words (const SafeguardWhen *when, SafeguardWordSet *words)
{
  if (when == NULL)
    return;
  if (when->type == SAFEGUARD_WHEN_WORD)
    safeguard_word_set_add (words, when->value);
  if (when->type == SAFEGUARD_WHEN_ALL || when->type == SAFEGUARD_WHEN_ANY)
    for (const SafeguardWhen *part = when->first; part != NULL; part = part->next)
      add_words (part, words);
}

/* Whether @words could meet @when, in some case. */
static gboolean
may_meet (const SafeguardWordSet *words, const SafeguardWhen *when)
{
  if (when == NULL)
    return FALSE;
  if (when->type == SAFEGUARD_WHEN_WORD)
    return safeguard_word_set_has (words, when->value);
  if (when->type != SAFEGUARD_WHEN_ALL && when->type != SAFEGUARD_WHEN_ANY)
    return TRUE;

  gboolean needs_one = when->type == SAFEGUARD_WHEN_ANY;

  for (const SafeguardWhen *part = when->first; part != NULL; part = part->next)
    if (may_meet (words, part) == needs_one)
      return needs_one;

  return !needs_one;
}

/* What usually happens in @stage: the events that it offers, and those that complete its tasks. A
 * stage also closes if a record skips ahead, but that is not a route to show. */
static SafeguardWordSet
list_usual_words (const SafeguardCaseworkRules *rules, const SafeguardCaseworkStage *stage)
{
  const GPtrArray *steps = rules->parts[SAFEGUARD_CASEWORK_STEPS],
                  *events = rules->parts[SAFEGUARD_CASEWORK_EVENTS];
  SafeguardWordSet words = {{0}};

  safeguard_word_set_add (&words, stage->opened);
  safeguard_word_set_add (&words, stage->closed);
  SAFEGUARD_NODE_FOREACH (event, safeguard_casework_rule_get (stage, "offers"))
    if (event->text != NULL)
      safeguard_word_set_add (&words,
                              safeguard_casework_rules_find_word (rules, NULL, event->text));
  for (guint i = 0; i < steps->len; i++)
    if (((const SafeguardCaseworkStep *)steps->pdata[i])->stage == stage)
      add_words (((const SafeguardCaseworkStep *)steps->pdata[i])->done_by, &words);
  /* One event may also count as another. */
  for (guint i = 0; i < events->len; i++)
    {
      const SafeguardCaseworkEvent *event = events->pdata[i];

      if (may_meet (&words, event->rule.when))
        safeguard_word_set_add (&words, event->word);
    }

  return words;
}

GPtrArray *
safeguard_casework_rules_list_next_stages (const SafeguardCaseworkRules *rules,
                                           const SafeguardCaseworkStage *stage)
{
  const GPtrArray *stages = rules->parts[SAFEGUARD_CASEWORK_STAGES];
  GPtrArray *found = g_ptr_array_new ();
  SafeguardWordSet words = list_usual_words (rules, stage);

  for (guint i = 0; i < stages->len; i++)
    {
      SafeguardCaseworkStage *next = stages->pdata[i];

      if (next == stage)
        add_words (stage->opens, &words);
      else if (!next->rule.is_off && may_meet (&words, next->opens))
        g_ptr_array_add (found, next);
    }

  return found;
}
