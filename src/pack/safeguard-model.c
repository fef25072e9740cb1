/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Fits the model arrangements around an area's own. */
#include "safeguard-model-private.h"

#include "safeguard-model-left-out-private.h"

#include <string.h>

/* @path has the form "governance.votes". */
static SafeguardNode *
find_in (SafeguardAmendment *pack, const char *path)
{
  g_autofree char *rule_path = g_strdelimit (g_strdup (path), ".", '/');

  return (SafeguardNode *)safeguard_node_find_rule_path (safeguard_amendment_get_root (pack),
                                                         rule_path);
}

static gboolean
is_national (const SafeguardLayers *layers, guint layer)
{
  return safeguard_pack_get_basis (safeguard_layers_get_pack (layers, layer))
         == SAFEGUARD_BASIS_GUIDANCE;
}

SafeguardNode *
safeguard_model_find (SafeguardModelFit *self, const char *path)
{
  return find_in (self->model, path);
}

const SafeguardNode *
safeguard_model_find_local (SafeguardModelFit *self, const char *path, guint *layer)
{
  for (guint i = safeguard_layers_get_n_packs (self->layers); i-- > 0;)
    {
      const SafeguardNode *node
          = is_national (self->layers, i)
                ? NULL
                : safeguard_pack_find (safeguard_layers_get_pack (self->layers, i), path);

      /* The rule that is switched off may be the model's own. */
      if (safeguard_node_get (node, "off") != NULL)
        continue;
      if (node != NULL && layer != NULL)
        *layer = i;
      if (node != NULL)
        return node;
    }

  return NULL;
}

SafeguardNode *
safeguard_model_amend_local (SafeguardModelFit *self,
                             guint layer,
                             const char *path,
                             SafeguardAmendment **amendment)
{
  if (self->local[layer] == NULL)
    self->local[layer] = safeguard_amendment_new (safeguard_layers_get_pack (self->layers, layer));
  *amendment = self->local[layer];

  return find_in (*amendment, path);
}

void
safeguard_model_drop (SafeguardModelFit *self, const char *path)
{
  SafeguardNode *node = safeguard_model_find (self, path);

  if (node != NULL)
    safeguard_amendment_drop (self->model, node);
}

void
safeguard_model_yield (SafeguardModelFit *self, const char *path)
{
  if (safeguard_model_find_local (self, path, NULL) != NULL)
    safeguard_model_drop (self, path);
}

void
safeguard_model_yield_each (SafeguardModelFit *self, const char *path)
{
  const SafeguardNode *map = safeguard_model_find (self, path);

  if (map == NULL || safeguard_model_find_local (self, path, NULL) == NULL)
    return;
  /* A dropped node still leads to the next. */
  SAFEGUARD_NODE_FOREACH (entry, map)
    {
      g_autofree char *own = g_strconcat (path, ".", entry->key, NULL);

      safeguard_model_yield (self, own);
    }
}

/* --- what the units share */

void
safeguard_model_add_texts (const SafeguardNode *node, GHashTable *texts)
{
  if (node != NULL && node->kind == SAFEGUARD_NODE_SCALAR)
    g_hash_table_add (texts, (char *)node->text);
  else if (node != NULL)
    SAFEGUARD_NODE_FOREACH (child, node)
      safeguard_model_add_texts (child, texts);
}

/* Keeps those that a remaining unit names, or that name their own stage. */
static void
fit_timescales (SafeguardModelFit *self)
{
  static const char *const subjects[]
      = {"thresholds", "governance", "reviews", "escalation", "funding"};
  g_autoptr (GHashTable) named = g_hash_table_new (g_str_hash, g_str_equal);

  safeguard_model_yield_each (self, "timescales");
  for (guint i = 0; i < G_N_ELEMENTS (subjects); i++)
    {
      safeguard_model_add_texts (safeguard_model_find (self, subjects[i]), named);
      for (guint j = 0; j < safeguard_layers_get_n_packs (self->layers); j++)
        if (self->local[j] != NULL)
          safeguard_model_add_texts (
              safeguard_node_get (safeguard_amendment_get_root (self->local[j]), subjects[i]),
              named);
    }
  SAFEGUARD_NODE_FOREACH (timescale, safeguard_model_find (self, "timescales"))
    if (!g_hash_table_contains (named, timescale->key)
        && safeguard_node_get (timescale, "stage") == NULL)
      safeguard_amendment_drop (self->model, (SafeguardNode *)timescale);
}

/* An area may have one of the model's ids as another name for its own actor. */
static void
fit_actors (SafeguardModelFit *self)
{
  g_autoptr (GHashTable) taken = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < safeguard_layers_get_n_packs (self->layers); i++)
    {
      const SafeguardNode *actors
          = safeguard_pack_find (safeguard_layers_get_pack (self->layers, i), "actors");

      if (actors != NULL && actors->kind == SAFEGUARD_NODE_MAP)
        SAFEGUARD_NODE_FOREACH (actor, actors)
          {
            g_hash_table_add (taken, (char *)actor->key);
            safeguard_model_add_texts (safeguard_node_get (actor, "also"), taken);
          }
    }
  SAFEGUARD_NODE_FOREACH (actor, safeguard_model_find (self, "actors"))
    if (g_hash_table_contains (taken, actor->key))
      safeguard_amendment_drop (self->model, (SafeguardNode *)actor);
}

static void
fit_gaps (SafeguardModelFit *self)
{
  SAFEGUARD_NODE_FOREACH (gap, safeguard_model_find (self, "gaps"))
    if (safeguard_node_find_rule_path (safeguard_amendment_get_root (self->model),
                                       safeguard_node_get (gap, "where")->text)
        == NULL)
      safeguard_amendment_drop (self->model, (SafeguardNode *)gap);
}

void
safeguard_model_add (SafeguardLayers *layers, SafeguardPack *model)
{
  guint n = safeguard_layers_get_n_packs (layers), above_national = 0;
  g_autofree SafeguardAmendment **local = g_new0 (SafeguardAmendment *, n);
  g_autoptr (GPtrArray) kin = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_pack_unref);
  SafeguardModelFit fit = {layers, safeguard_amendment_new (model), local};

  safeguard_model_fit_thresholds (&fit);
  safeguard_model_fit_governance (&fit);
  safeguard_model_fit_reviews (&fit);
  safeguard_model_fit_escalation (&fit);
  safeguard_model_fit_funding (&fit);
  if (safeguard_pack_get_basis (model) == SAFEGUARD_BASIS_MODEL)
    for (guint i = 0; safeguard_layers_get_left_out (layers, i) != NULL; i++)
      safeguard_model_drop (&fit, safeguard_layers_get_left_out (layers, i));
  fit_timescales (&fit);
  fit_actors (&fit);
  fit_gaps (&fit);
  g_ptr_array_add (kin, safeguard_pack_ref (model));
  for (guint i = 0; i < n; i++)
    g_ptr_array_add (kin, safeguard_pack_ref (safeguard_layers_get_pack (layers, i)));
  for (guint i = 0; i < n; i++)
    {
      if (local[i] != NULL)
        safeguard_layers_replace_pack (layers, i, safeguard_amendment_end (local[i], kin));
      if (is_national (layers, i))
        above_national = i + 1;
    }
  safeguard_layers_insert_pack (layers, above_national, safeguard_amendment_end (fit.model, kin));
}
