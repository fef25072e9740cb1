/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-review-checklist-private.h"

#include <string.h>

#include "safeguard-ids-private.h"
#include "safeguard-keys-private.h"
#include "safeguard-step-wording-private.h"

#define DEFAULTS "/org/safeguard/defaults/review-checklist.yaml"
#define DEFAULT_ORDER 120

static const SafeguardNode *
get_changes (const SafeguardLayers *layers, guint layer)
{
  return safeguard_pack_find (safeguard_layers_get_pack (layers, layer), "reviews.checklist");
}

static void
free_step (gpointer data)
{
  SafeguardReviewStep *self = data;

  g_free (self->after);
  g_free (self->until);
  g_free (self->waits_for);
  g_free (self->why_after);
  g_free (self->hidden_after);
  g_free (self->advice_on);
  g_clear_object (&self->citations);
  g_ptr_array_unref (self->values);
  g_free (self);
}

static const SafeguardNode *
get_value (const SafeguardReviewStep *self, const char *key)
{
  for (guint i = 0; self->values != NULL && i < self->values->len; i++)
    if (safeguard_id_equal (((const SafeguardNode *)self->values->pdata[i])->key, key))
      return self->values->pdata[i];

  return NULL;
}

static void
read_step (gpointer id, gpointer step, gpointer log)
{
  SafeguardReviewStep *self = step;

  self->name = safeguard_node_as_text (get_value (self, "name"), log);
  self->to_do = safeguard_node_as_text (get_value (self, "do"), log);
  self->done = safeguard_node_as_text (get_value (self, "done"), log);
  self->who = safeguard_node_as_text (get_value (self, "who"), log);
  self->headline = safeguard_node_as_text (get_value (self, "headline"), log);
  self->brief = safeguard_node_as_text (get_value (self, "short"), log);
  self->why = safeguard_node_as_text (get_value (self, "why"), log);
  self->stage = safeguard_node_as_text (get_value (self, "stage"), log);
  self->clock = safeguard_node_as_text (get_value (self, "clock"), log);
  self->after = safeguard_node_as_texts (get_value (self, "after"), log);
  self->until = safeguard_node_as_texts (get_value (self, "until"), log);
  self->waits_for = safeguard_node_as_texts (get_value (self, "waits-for"), log);
  self->why_after = safeguard_node_as_texts (get_value (self, "why-after"), log);
  self->hidden_after = safeguard_node_as_texts (get_value (self, "hidden-after"), log);
  self->due_with = safeguard_node_as_text (get_value (self, "due-with"), log);
  self->advice_on = safeguard_node_as_texts (get_value (self, "advice-on"), log);
  self->order = DEFAULT_ORDER;
  safeguard_node_as_boolean (get_value (self, "in-summary"), log, &self->in_summary);
  safeguard_node_as_integer (get_value (self, "order"), 0, SAFEGUARD_REVIEW_STEP_MAX_ORDER, log,
                             &self->order);
}

static gboolean
is_span_key (const char *key)
{
  return g_strv_contains ((const char *const[]){"after", "waits-for", "until", NULL}, key);
}

/* @pack is NULL for the defaults. */
static void
index_steps (GHashTable *index,
             SafeguardPack *pack,
             const SafeguardNode *steps,
             SafeguardIssueLog *log)
{
  if (steps == NULL || steps->kind != SAFEGUARD_NODE_MAP)
    return;
  SAFEGUARD_NODE_FOREACH (step, steps)
    {
      SafeguardReviewStep *found = g_hash_table_lookup (index, step->key);

      if (found == NULL)
        {
          found = g_new0 (SafeguardReviewStep, 1);
          found->values = g_ptr_array_sized_new (step->n_children);
          g_hash_table_insert (index, (gpointer)step->key, found);
        }
      if (pack != NULL && found->citations == NULL && safeguard_node_get (step, "cite") != NULL)
        found->citations = safeguard_pack_read_citations (pack, step, log);

      /* If a pack says when a step opens, the defaults' own span must not end it. */
      gboolean has_own_span = pack == NULL && get_value (found, "after") != NULL
                              && safeguard_node_get (step, "after") != NULL;

      SAFEGUARD_NODE_FOREACH (value, step)
        if (value->key != NULL && !(has_own_span && is_span_key (value->key)))
          g_ptr_array_add (found->values, (gpointer)value);
    }
}

/* From an id to its step. safeguard_review_steps_check() reports any problems. */
static gpointer
make_index (gpointer layers)
{
  static SafeguardDocument *defaults;
  GHashTable *index = g_hash_table_new_full (safeguard_id_hash, g_str_equal, NULL, free_step);
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);

  for (guint i = layers != NULL ? safeguard_layers_get_n_packs (layers) : 0; i-- > 0;)
    index_steps (index, safeguard_layers_get_pack (layers, i), get_changes (layers, i), log);
  index_steps (index, NULL, safeguard_step_defaults_load (DEFAULTS, &defaults), log);
  g_hash_table_foreach (index, read_step, log);

  return index;
}

GHashTable *
safeguard_review_steps_peek (const SafeguardLayers *layers)
{
  static GOnce once = G_ONCE_INIT;
  gconstpointer index
      = layers != NULL ? safeguard_layers_keep (layers, SAFEGUARD_KEPT_REVIEW_STEPS, NULL, NULL)
                       : g_once (&once, make_index, NULL);

  if (index == NULL)
    index
        = safeguard_layers_keep (layers, SAFEGUARD_KEPT_REVIEW_STEPS, make_index ((gpointer)layers),
                                 (GDestroyNotify)g_hash_table_unref);

  return (GHashTable *)index;
}

const SafeguardReviewStep *
safeguard_review_step_find (GHashTable *changes, const char *id)
{
  static const SafeguardReviewStep unknown = {.order = DEFAULT_ORDER};
  const SafeguardReviewStep *step = g_hash_table_lookup (changes, id);

  return step != NULL ? step : &unknown;
}

const SafeguardNode *
safeguard_review_step_get (GHashTable *changes, const char *id, const char *key)
{
  return get_value (safeguard_review_step_find (changes, id), key);
}

const char *
safeguard_review_step_say (GHashTable *changes, const char *id, const char *key)
{
  return safeguard_node_as_text (safeguard_review_step_get (changes, id, key), NULL);
}

gboolean
safeguard_review_step_is (GHashTable *changes, const char *id, const char *key)
{
  gboolean value = FALSE;

  safeguard_node_as_boolean (safeguard_review_step_get (changes, id, key), NULL, &value);

  return value;
}

char *
safeguard_review_step_fill (GHashTable *changes,
                            const char *id,
                            const char *key,
                            const char *const *values)
{
  const char *found = safeguard_review_step_say (changes, id, key);

  if (found == NULL || strchr (found, '{') == NULL)
    return g_strdup (found);

  GString *text = g_string_new (found);

  for (; values[0] != NULL; values += 2)
    g_string_replace (text, values[0], values[1] != NULL ? values[1] : "", 0);

  return g_string_free (text, FALSE);
}

/* An act has a name and a source of its own. */
static gboolean
is_act (const SafeguardLayers *layers, const char *id)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardNode *acts
          = safeguard_pack_find (safeguard_layers_get_pack (layers, i), "reviews.procedure.acts");

      if (safeguard_node_get (acts, id) != NULL)
        return TRUE;
    }

  return FALSE;
}

static void
check_step (const SafeguardLayers *layers,
            SafeguardPack *pack,
            const SafeguardNode *step,
            SafeguardIssueLog *log)
{
  static const char *const texts[] = {
      "name",       "do",        "done",         "who",          "headline",      "short",
      "why",        "clock",     "stage",        "same-as",      "if-overdue",    "due-with",
      "if-outcome", "why-after", "also-overdue", "done-by-vote", "rests-on-vote", "after-headline",
      NULL};
  static const char *const on_hold[] = {"waits", "continues", NULL};
  static const char *const comes_first[]
      = {"always", "before-deadlines", "unless-urgent", "never", NULL};
  gboolean flag;
  gint64 order;

  if (!safeguard_node_check_keys (step, safeguard_pack_review_step_keys, log))
    return;
  safeguard_node_check_texts (step, texts, log);
  if (safeguard_node_get (step, "on-hold") != NULL)
    safeguard_node_as_choice (safeguard_node_get (step, "on-hold"), on_hold, log);
  if (safeguard_node_get (step, "comes-first") != NULL)
    safeguard_node_as_choice (safeguard_node_get (step, "comes-first"), comes_first, log);
  safeguard_node_as_boolean (safeguard_node_get (step, "in-summary"), log, &flag);
  safeguard_node_as_boolean (safeguard_node_get (step, "makes-safe"), log, &flag);
  safeguard_node_as_boolean (safeguard_node_get (step, "before-family"), log, &flag);
  safeguard_node_as_boolean (safeguard_node_get (step, "essential"), log, &flag);
  safeguard_node_as_boolean (safeguard_node_get (step, "milestone"), log, &flag);
  safeguard_node_as_boolean (safeguard_node_get (step, "whole-plan"), log, &flag);
  g_free (safeguard_node_as_texts (safeguard_node_get (step, "hidden-after"), log));
  safeguard_node_as_integer (safeguard_node_get (step, "order"), 0, SAFEGUARD_REVIEW_STEP_MAX_ORDER,
                             log, &order);
  g_free (safeguard_node_as_texts (safeguard_node_get (step, "after"), log));
  g_free (safeguard_node_as_texts (safeguard_node_get (step, "until"), log));
  g_free (safeguard_node_as_texts (safeguard_node_get (step, "waits-for"), log));
  g_free (safeguard_node_as_texts (safeguard_node_get (step, "advice-on"), log));
  if (safeguard_node_get (step, "after") == NULL || is_act (layers, step->key))
    return;
  safeguard_pack_check_citations (pack, step, log);
  if (safeguard_node_get (step, "name") == NULL)
    safeguard_node_complain (step, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "a step with 'after' needs a 'name'");
}

void
safeguard_review_steps_check (const SafeguardLayers *layers, SafeguardIssueLog *log)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardNode *steps = get_changes (layers, i);

      if (steps == NULL || !safeguard_node_is_map (steps, log))
        continue;
      SAFEGUARD_NODE_FOREACH (step, steps)
        check_step (layers, safeguard_layers_get_pack (layers, i), step, log);
    }
}
