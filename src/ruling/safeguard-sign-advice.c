/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds the steps and family advice for particular signs of harm to a summary. */
#include "safeguard-sign-advice-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-duty-step-private.h"
#include "safeguard-keys-private.h"
#include "safeguard-sign-prompt-private.h"
#include "safeguard-table-used-private.h"

#define SECTION "thresholds.beside-any-duty"

typedef struct
{
  SafeguardDecisionTable *when;
  char *family; /* or NULL */
  SafeguardTellFamily tell_family;
  gboolean always;  /* it also applies while the child is in danger */
  GPtrArray *steps; /* of SafeguardDutyStep */
  guint64 needed;   /* see safeguard_table_fold_needed() */
  char **facts;     /* those that @when mentions */
  SafeguardSignPrompt prompt;
} Advice;

struct _SafeguardSignAdvice
{
  GArray *list; /* of Advice, the highest layer first */
};

static void
clear_advice (gpointer data)
{
  safeguard_table_free (((Advice *)data)->when);
  g_free (((Advice *)data)->family);
  g_strfreev (((Advice *)data)->facts);
  g_ptr_array_unref (((Advice *)data)->steps);
}

/* (transfer full) */
static char **
list_facts (const SafeguardDecisionTable *when, const SafeguardVocabulary *vocabulary)
{
  g_autoptr (GStrvBuilder) ids = g_strv_builder_new ();

  for (guint i = safeguard_table_find_used (when, 0); i != G_MAXUINT;
       i = safeguard_table_find_used (when, i + 1))
    g_strv_builder_add (ids, safeguard_vocabulary_get_fact (vocabulary, i)->id);

  return g_strv_builder_end (ids);
}

static void
read_prompt (Advice *advice, const SafeguardNode *node, SafeguardIssueLog *log)
{
  SafeguardSignPrompt *prompt = &advice->prompt;

  if (node == NULL || !safeguard_node_check_keys (node, safeguard_pack_sign_prompt_keys, log))
    return;
  if (safeguard_node_get (node, "do") == NULL && advice->steps->len > 0)
    prompt->step = ((SafeguardDutyStep *)advice->steps->pdata[0])->id;
  else if ((prompt->act = safeguard_node_require_text (node, "do", log)) == NULL)
    return;
  prompt->headline = safeguard_node_require_text (node, "headline", log);
  safeguard_node_as_boolean (safeguard_node_get (node, "routine"), log, &prompt->is_routine);
}

static void
read_advice (SafeguardSignAdvice *self,
             SafeguardPack *pack,
             const SafeguardNode *node,
             SafeguardVocabulary *vocabulary,
             GHashTable *families,
             const GArray *common,
             SafeguardIssueLog *log)
{
  const char *said = safeguard_node_as_text (safeguard_node_get (node, "family"), log);
  const char *shared = said != NULL ? g_hash_table_lookup (families, said) : NULL;
  const SafeguardNode *steps = safeguard_node_get (node, "steps");
  SafeguardDecisionTable *when = safeguard_table_compile_when (vocabulary, node, log);

  safeguard_node_check_keys (node, safeguard_pack_sign_advice_keys, log);
  if (when == NULL)
    return;

  Advice advice
      = {.when = when,
         .family = g_strdup (shared != NULL ? shared : said),
         .tell_family = safeguard_tell_family_read (safeguard_node_get (node, "tell-family"), log),
         .always = FALSE,
         .steps = g_ptr_array_new_with_free_func (safeguard_duty_step_unref),
         .needed = safeguard_table_fold_needed (when),
         .facts = list_facts (when, vocabulary)};

  safeguard_node_as_boolean (safeguard_node_get (node, "in-danger"), log, &advice.always);

  if (steps != NULL && safeguard_node_is_list (steps, log))
    SAFEGUARD_NODE_FOREACH (child, steps)
      {
        SafeguardDutyStep *step = safeguard_duty_step_read (pack, child, common, log);

        if (step != NULL)
          g_ptr_array_add (advice.steps, step);
      }
  read_prompt (&advice, safeguard_node_get (node, "prompt"), log);
  g_array_append_val (self->list, advice);
}

SafeguardSignAdvice *
safeguard_sign_advice_compile (SafeguardLayers *layers,
                               SafeguardVocabulary *vocabulary,
                               SafeguardIssueLog *log)
{
  SafeguardSignAdvice *self = g_new0 (SafeguardSignAdvice, 1);
  g_autoptr (GHashTable) families
      = safeguard_layers_collect_texts (layers, "thresholds.families", log);
  g_autoptr (GArray) common = safeguard_layers_collect (layers, "thresholds.steps", log);

  self->list = g_array_new (FALSE, FALSE, sizeof (Advice));
  g_array_set_clear_func (self->list, clear_advice);
  for (guint i = safeguard_layers_get_n_packs (layers); i > 0; i--)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (layers, i - 1);
      const SafeguardNode *list = safeguard_pack_find (pack, SECTION);

      if (list != NULL && safeguard_node_is_list (list, log))
        SAFEGUARD_NODE_FOREACH (node, list)
          read_advice (self, pack, node, vocabulary, families, common, log);
    }

  return self;
}

void
safeguard_sign_advice_free (SafeguardSignAdvice *self)
{
  g_array_unref (self->list);
  g_free (self);
}

typedef struct
{
  guint urgent; /* of the next step that cannot wait */
  guint next;   /* after the steps of earlier signs, so that they keep the pack's order */
} Place;

/* The first step stays first. Urgent steps follow it, and then the rest. */
static guint
find_place (const SafeguardSummaryParts *out, gboolean is_now, const Place *place)
{
  guint position = is_now ? place->urgent : MAX (place->urgent, place->next);

  while (!is_now && position < out->steps->len
         && ((SafeguardSummaryStep *)out->steps->pdata[position])->urgency == SAFEGUARD_URGENCY_NOW)
    position++;

  return MIN (position, out->steps->len);
}

static void
add_step (const SafeguardDutyStep *step,
          SafeguardFindClock find,
          gpointer of,
          const char *contact,
          Place *place,
          SafeguardSummaryParts *out)
{
  SafeguardSummaryStep *listed = safeguard_summary_find_step (out, step->id);
  guint index;

  if (step->urgency == SAFEGUARD_URGENCY_TODAY && g_ptr_array_find (out->steps, listed, &index))
    place->next = MAX (place->next, index + 1);
  if (listed != NULL
      || (out->audience != SAFEGUARD_AUDIENCE_ANYONE && step->not_for == out->audience))
    return;

  g_autoptr (SafeguardClock) clock
      = step->clock != NULL && find != NULL ? find (of, step->clock, step->by != NULL) : NULL;
  if (clock != NULL && clock->dates.met.day != 0)
    return;

  gboolean is_now = step->urgency == SAFEGUARD_URGENCY_NOW;
  guint position = find_place (out, is_now, place);
  const char *officer = step->to_officer ? out->officer : NULL;

  g_ptr_array_insert (out->steps, (int)position,
                      safeguard_duty_step_show (step, out->is_past, NULL, clock,
                                                step->contacts ? contact : officer));
  place->urgent += is_now ? 1 : 0;
  place->next = MAX (place->next, position) + 1;
}

/* Records which facts @step responds to. @step may be NULL. */
static void
set_facts (SafeguardSummaryStep *step, const Advice *advice)
{
  if (step != NULL && step->source.facts == NULL)
    step->source.facts = g_strdupv (advice->facts);
}

/* @present is from safeguard_facts_fold_present(). It rules out most advice at once. */
static gboolean
applies (const Advice *advice, const SafeguardFacts *facts, guint64 present)
{
  return (advice->needed == 0 || (advice->needed & present) != 0)
         && safeguard_table_is_met (advice->when, facts);
}

/* Advice about the family never becomes less cautious, and an emergency does not cancel caution. */
static gboolean
replaces_family (const Advice *advice, const SafeguardSummaryParts *out)
{
  if (advice->family == NULL)
    return FALSE;
  if (advice->tell_family == SAFEGUARD_TELL_FAMILY_NOT_STATED)
    return advice->always || !out->danger;

  return advice->tell_family >= out->tell_family
         && (advice->always || !out->danger || advice->tell_family > SAFEGUARD_TELL_FAMILY_YES);
}

void
safeguard_sign_advice_give (const SafeguardSignAdvice *self,
                            const SafeguardFacts *facts,
                            SafeguardFindClock find,
                            gpointer of,
                            const char *contact,
                            const char *told,
                            gboolean acts,
                            SafeguardSummaryParts *out)
{
  Place place = {MIN (out->steps->len, 1), 0};
  guint64 present = safeguard_facts_fold_present (facts);
  gboolean said = FALSE;

  /* Only a step that must be done now goes before a strategy discussion. */
  if (g_ptr_array_find (out->steps, safeguard_summary_find_step (out, "strategy-discussion"),
                        &place.next))
    place.next++;

  for (guint i = 0; i < self->list->len; i++)
    {
      const Advice *advice = &g_array_index (self->list, Advice, i);

      if (!applies (advice, facts, present))
        continue;
      if ((!said || advice->tell_family > out->tell_family) && replaces_family (advice, out))
        {
          safeguard_summary_set_family (out, advice->family, advice->tell_family);
          said = TRUE;
        }
      for (guint j = 0; acts && j < advice->steps->len; j++)
        {
          const SafeguardDutyStep *step = g_ptr_array_index (advice->steps, j);

          if (g_strcmp0 (step->id, told) != 0 && (!out->danger || step->anywhere))
            add_step (step, find, of, contact, &place, out);
          set_facts (safeguard_summary_find_step (out, step->id), advice);
        }
    }
}

void
safeguard_sign_advice_add_clocks (const SafeguardSignAdvice *self,
                                  const SafeguardFacts *facts,
                                  GPtrArray *out)
{
  guint64 present = safeguard_facts_fold_present (facts);

  for (guint i = 0; i < self->list->len; i++)
    {
      const Advice *advice = &g_array_index (self->list, Advice, i);

      if (!applies (advice, facts, present))
        continue;
      for (guint j = 0; j < advice->steps->len; j++)
        {
          const char *id = ((const SafeguardDutyStep *)advice->steps->pdata[j])->clock;

          if (id != NULL)
            g_ptr_array_add (out, (gpointer)id);
        }
    }
}

void
safeguard_sign_advice_list_more_cautious (const SafeguardSignAdvice *self,
                                          const SafeguardFacts *facts,
                                          SafeguardTellFamily *tell,
                                          GPtrArray *out)
{
  guint64 present = safeguard_facts_fold_present (facts);

  for (guint i = 0; i < self->list->len; i++)
    {
      const Advice *advice = &g_array_index (self->list, Advice, i);

      if (advice->family != NULL && advice->tell_family > *tell && applies (advice, facts, present))
        *tell = advice->tell_family;
    }
  for (guint i = 0; i < self->list->len; i++)
    if (g_array_index (self->list, Advice, i).tell_family > *tell)
      g_ptr_array_add (out, g_array_index (self->list, Advice, i).when);
}

static gboolean
is_alone (const Advice *advice, const SafeguardFacts *facts)
{
  for (guint i = 0; i < safeguard_vocabulary_get_n_facts (safeguard_facts_get_vocabulary (facts));
       i++)
    {
      const SafeguardFactDeclaration *fact
          = safeguard_vocabulary_get_fact (safeguard_facts_get_vocabulary (facts), i);

      if (fact->type == SAFEGUARD_FACT_FLAG
          && safeguard_facts_get_flag (facts, i) == SAFEGUARD_TRUTH_PRESENT
          && !g_strv_contains ((const char *const *)advice->facts, fact->id))
        return FALSE;
    }

  return TRUE;
}

const SafeguardSignPrompt *
safeguard_sign_advice_find_prompt (const SafeguardSignAdvice *self,
                                   const SafeguardFacts *facts,
                                   gboolean has_step)
{
  guint64 present = safeguard_facts_fold_present (facts);

  for (guint i = 0; i < self->list->len; i++)
    {
      const Advice *advice = &g_array_index (self->list, Advice, i);

      if (advice->prompt.headline != NULL && (advice->prompt.step != NULL) == has_step
          && applies (advice, facts, present)
          && (!advice->prompt.is_routine || is_alone (advice, facts)))
        return &advice->prompt;
    }

  return NULL;
}
