/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out how to test each list of conditions. Terms nest lists deeply, but most of their parts
 * are words, stages and states, which are bits that can be tested together. */
#include "safeguard-casework-internal.h"

#include <string.h>

/* A larger list is not written out in each list that has it, which could take too much memory. */
#define MAX_WRITTEN_OUT 256
/* Nor is any list after this many parts in all, because a pack can use a term very often. */
#define MAX_PLANNED 100000

typedef struct
{
  SafeguardCaseworkRules *rules;
  GArray *words; /* of SafeguardWordTest */
  GArray *parts; /* of SafeguardPartTest */
  guint n_planned;
} Plan;

static void
give_lasting_words (SafeguardCaseworkRules *rules)
{
  const GPtrArray *stages = rules->parts[SAFEGUARD_CASEWORK_STAGES],
                  *states = rules->parts[SAFEGUARD_CASEWORK_STATES];
  const guint end = SAFEGUARD_MAX_WORDS + SAFEGUARD_MAX_LASTING_WORDS;
  guint word = SAFEGUARD_MAX_WORDS;

  for (guint i = 0; i < stages->len && word < end; i++)
    ((SafeguardCaseworkStage *)stages->pdata[i])->is_open = word++;
  for (guint i = 0; i < states->len && word < end; i++)
    if (!safeguard_casework_state_expires (states->pdata[i]))
      ((SafeguardCaseworkState *)states->pdata[i])->is_set = word++;
}

/* The word that is said exactly when @when holds, or SAFEGUARD_NO_WORD. */
static guint
find_word (const SafeguardCaseworkRules *rules, const SafeguardWhen *when)
{
  const SafeguardCaseworkStage *stage;
  const SafeguardCaseworkState *state;

  switch (when->type)
    {
    case SAFEGUARD_WHEN_WORD:
      return when->value;
    case SAFEGUARD_WHEN_IN:
      stage = rules->parts[SAFEGUARD_CASEWORK_STAGES]->pdata[when->value];
      return stage->is_open;
    case SAFEGUARD_WHEN_IS:
      state = rules->parts[SAFEGUARD_CASEWORK_STATES]->pdata[when->value];
      return state->is_set;
    default:
      return SAFEGUARD_NO_WORD;
    }
}

static void
require_word (Plan *self, guint word, gboolean wanted)
{
  guint64 bit = safeguard_word_get_bit (word);
  SafeguardWordTest own = {bit, wanted ? bit : 0, word / 64};

  for (guint i = 0; i < self->words->len; i++)
    {
      SafeguardWordTest *test = &g_array_index (self->words, SafeguardWordTest, i);
      gboolean conflicts = (test->mask & bit & (test->wanted ^ own.wanted)) != 0;

      if (test->block == own.block && !conflicts)
        {
          test->mask |= own.mask;
          test->wanted |= own.wanted;
          return;
        }
    }
  g_array_append_val (self->words, own);
}

static void require (Plan *self, const SafeguardWhen *when, gboolean wanted);

/* Each part of `all` must hold, and no part of `none` may. `any` is the opposite of `none`. */
static void
require_parts (Plan *self, const SafeguardWhen *list)
{
  for (const SafeguardWhen *part = list->first; part != NULL; part = part->next)
    require (self, part, list->type == SAFEGUARD_WHEN_ALL);
}

/* Adds tests that all pass only if the truth of @when is @wanted. */
static void
require (Plan *self, const SafeguardWhen *when, gboolean wanted)
{
  gboolean is_short_list = when->type <= SAFEGUARD_WHEN_NONE && when->size <= MAX_WRITTEN_OUT
                           && self->n_planned < MAX_PLANNED;
  guint word = find_word (self->rules, when);

  self->n_planned++;
  if (word != SAFEGUARD_NO_WORD)
    require_word (self, word, wanted);
  else if (is_short_list && wanted == (when->type != SAFEGUARD_WHEN_ANY))
    require_parts (self, when);
  else if (is_short_list && when->first != NULL && when->first->next == NULL)
    require (self, when->first, wanted != (when->type == SAFEGUARD_WHEN_NONE));
  else
    g_array_append_vals (self->parts, &(SafeguardPartTest){when, wanted}, 1);
}

/* Empties @tests into the rules' memory, with an element of zeros at the end. */
static gconstpointer
keep (Plan *self, GArray *tests)
{
  gsize size = g_array_get_element_size (tests);
  gpointer kept = safeguard_casework_rules_allocate (self->rules, (tests->len + 1) * size);

  if (tests->len > 0)
    memcpy (kept, tests->data, tests->len * size);
  g_array_set_size (tests, 0);

  return kept;
}

static const SafeguardWordTest *
plan_needs (Plan *self, const SafeguardWordSet *needs)
{
  for (guint i = 0; i < G_N_ELEMENTS (needs->bits); i++)
    if (needs->bits[i] != 0)
      g_array_append_vals (self->words, &(SafeguardWordTest){needs->bits[i], 0, i}, 1);

  return keep (self, self->words);
}

void
safeguard_casework_rules_plan_tests (SafeguardCaseworkRules *self)
{
  g_autoptr (GArray) words = g_array_new (FALSE, FALSE, sizeof (SafeguardWordTest));
  g_autoptr (GArray) parts = g_array_new (FALSE, FALSE, sizeof (SafeguardPartTest));
  g_autoptr (GHashTable) by_parts = g_hash_table_new (NULL, NULL);
  Plan plan = {self, words, parts};

  give_lasting_words (self);
  for (guint i = 0; i < self->lists->len; i++)
    {
      SafeguardWhen *list = self->lists->pdata[i];

      /* It may have been replaced by its only part. */
      if (list->type > SAFEGUARD_WHEN_NONE)
        continue;

      /* Each use of a term is a copy of its list, with the same parts. */
      const SafeguardWhen *same = g_hash_table_lookup (by_parts, list->first);

      if (same == NULL)
        {
          require_parts (&plan, list);
          g_hash_table_insert (by_parts, list->first, list);
        }
      list->word_tests = same != NULL ? same->word_tests : keep (&plan, words);
      list->part_tests = same != NULL ? same->part_tests : keep (&plan, parts);
      if (list->needs != NULL)
        list->need_tests = plan_needs (&plan, list->needs);
    }
}
