/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-review-checklist-private.h"

#include <string.h>

#include "safeguard-ids-private.h"
#include "safeguard-keys-private.h"
#include "safeguard-step-wording-private.h"

#define DEFAULTS "/org/safeguard/defaults/review-checklist.yaml"

/* From the id of a step to its node. */
static GHashTable *
get_index (void)
{
  static GHashTable *defaults;
  static SafeguardDocument *read;

  if (g_once_init_enter (&defaults))
    {
      GHashTable *index = g_hash_table_new (safeguard_id_hash, g_str_equal);

      SAFEGUARD_NODE_FOREACH (step, safeguard_step_defaults_load (DEFAULTS, &read))
        g_hash_table_insert (index, (gpointer)step->key, (gpointer)step);
      g_once_init_leave (&defaults, index);
    }

  return defaults;
}

static const SafeguardNode *
get_changes (const SafeguardLayers *layers, guint layer)
{
  return safeguard_pack_find (safeguard_layers_get_pack (layers, layer), "reviews.checklist");
}

GPtrArray *
safeguard_review_steps_list_changes (const SafeguardLayers *layers)
{
  GPtrArray *changes = g_ptr_array_new ();

  for (guint i = safeguard_layers_get_n_packs (layers); i-- > 0;)
    if (get_changes (layers, i) != NULL)
      g_ptr_array_add (changes, (gpointer)get_changes (layers, i));

  return changes;
}

const SafeguardNode *
safeguard_review_step_get (const GPtrArray *changes, const char *id, const char *key)
{
  const SafeguardNode *value = NULL;

  for (guint i = 0; value == NULL && i < changes->len; i++)
    value = safeguard_node_get (safeguard_node_get (changes->pdata[i], id), key);

  return value != NULL ? value : safeguard_node_get (g_hash_table_lookup (get_index (), id), key);
}

const char *
safeguard_review_step_say (const GPtrArray *changes, const char *id, const char *key)
{
  return safeguard_node_as_text (safeguard_review_step_get (changes, id, key), NULL);
}

gboolean
safeguard_review_step_is (const GPtrArray *changes, const char *id, const char *key)
{
  gboolean value = FALSE;

  safeguard_node_as_boolean (safeguard_review_step_get (changes, id, key), NULL, &value);

  return value;
}

char *
safeguard_review_step_fill (const GPtrArray *changes,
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

static void
check_step (SafeguardPack *pack, const SafeguardNode *step, SafeguardIssueLog *log)
{
  static const char *const texts[]
      = {"name",  "do",      "done",       "who",      "headline",   "short",     "why", "clock",
         "stage", "same-as", "if-overdue", "due-with", "if-outcome", "why-after", NULL};
  static const char *const on_hold[] = {"waits", "continues", NULL};
  static const char *const comes_first[] = {"always", "before-deadlines", "never", NULL};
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
  safeguard_node_as_boolean (safeguard_node_get (step, "essential"), log, &flag);
  safeguard_node_as_boolean (safeguard_node_get (step, "milestone"), log, &flag);
  safeguard_node_as_boolean (safeguard_node_get (step, "whole-plan"), log, &flag);
  g_free (safeguard_node_as_texts (safeguard_node_get (step, "hidden-after"), log));
  safeguard_node_as_integer (safeguard_node_get (step, "order"), 0, SAFEGUARD_REVIEW_STEP_MAX_ORDER,
                             log, &order);
  g_free (safeguard_node_as_texts (safeguard_node_get (step, "after"), log));
  g_free (safeguard_node_as_texts (safeguard_node_get (step, "until"), log));
  g_free (safeguard_node_as_texts (safeguard_node_get (step, "waits-for"), log));
  if (safeguard_node_get (step, "after") == NULL)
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
        check_step (safeguard_layers_get_pack (layers, i), step, log);
    }
}
