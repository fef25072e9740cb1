/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-review-checklist-private.h"

#include "safeguard-keys-private.h"
#include "safeguard-packs.h"

#define DEFAULTS "/org/safeguard/defaults/review-checklist.yaml"
#define MAX_ORDER 1000

static const SafeguardNode *
get_defaults (void)
{
  static SafeguardDocument *defaults;

  if (g_once_init_enter (&defaults))
    {
      g_autoptr (GBytes) bytes = g_resource_lookup_data (safeguard_packs_get_resource (), DEFAULTS,
                                                         G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
      SafeguardDocument *read = safeguard_document_read (DEFAULTS, g_bytes_get_data (bytes, NULL),
                                                         g_bytes_get_size (bytes), NULL);

      g_assert (read != NULL);
      g_once_init_leave (&defaults, read);
    }

  return safeguard_document_get_root (defaults);
}

static const SafeguardNode *
get_changes (const SafeguardLayers *layers, guint layer)
{
  return safeguard_pack_find (safeguard_layers_get_pack (layers, layer), "reviews.checklist");
}

GPtrArray *
safeguard_review_step_list_versions (const SafeguardLayers *layers, const char *id)
{
  GPtrArray *versions = g_ptr_array_new ();

  for (guint i = safeguard_layers_get_n_packs (layers); i-- > 0;)
    g_ptr_array_add (versions, (gpointer)safeguard_node_get (get_changes (layers, i), id));
  g_ptr_array_add (versions, (gpointer)safeguard_node_get (get_defaults (), id));

  return versions;
}

const SafeguardNode *
safeguard_review_step_pick (const GPtrArray *versions, const char *key)
{
  const SafeguardNode *value = NULL;

  for (guint i = 0; value == NULL && i < versions->len; i++)
    value = safeguard_node_get (versions->pdata[i], key);

  return value;
}

const SafeguardNode *
safeguard_review_step_get (const SafeguardLayers *layers, const char *id, const char *key)
{
  g_autoptr (GPtrArray) versions = safeguard_review_step_list_versions (layers, id);

  return safeguard_review_step_pick (versions, key);
}

const char *
safeguard_review_step_say (const SafeguardLayers *layers, const char *id, const char *key)
{
  return safeguard_node_as_text (safeguard_review_step_get (layers, id, key), NULL);
}

static void
check_step (const SafeguardNode *step, SafeguardIssueLog *log)
{
  static const char *const texts[] = {"name", "do",    "done",  "who",     "headline", "short",
                                      "why",  "clock", "stage", "same-as", NULL};
  gboolean is_shown;
  gint64 order;

  if (!safeguard_node_check_keys (step, safeguard_pack_review_step_keys, log))
    return;
  safeguard_node_check_texts (step, texts, log);
  safeguard_node_as_boolean (safeguard_node_get (step, "in-summary"), log, &is_shown);
  safeguard_node_as_integer (safeguard_node_get (step, "order"), 0, MAX_ORDER, log, &order);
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
        check_step (step, log);
    }
}
