/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds an overlay's additions, and takes them out of it. */
#include "safeguard-additions-private.h"

#include "safeguard-node-remedy-private.h"
#include "safeguard-short-private.h"

const SafeguardNode *
safeguard_addition_get (const SafeguardNode *node, SafeguardShape shape)
{
  /* Every rule has one of these. */
  static const char *const rule_keys[]
      = {"name", "ask", "says", "starts", "goes-to", "telephone", "then", "body", "off", NULL};
  const SafeguardNode *added = safeguard_node_get (node, "add");

  if (added == NULL)
    return NULL;
  if (g_strcmp0 (node->key, "indicators") == 0)
    shape = SAFEGUARD_SHAPE_RULES;
  if (added->kind == SAFEGUARD_NODE_SCALAR)
    return shape == SAFEGUARD_SHAPE_VALUE && node->n_children == 1 ? added : NULL;
  for (guint i = 0; shape == SAFEGUARD_SHAPE_RULES && rule_keys[i] != NULL; i++)
    if (safeguard_node_say (added, rule_keys[i]) != NULL)
      return NULL;

  return added;
}

/* Whether a pack chooses the keys under @key itself, so that "add" may be one of its own ids. */
static gboolean
has_own_keys (const char *key)
{
  static const char *const keys[] = {"when", "fields", "choices", "readings", "values", NULL};

  return key != NULL && (g_strv_contains (keys, key) || g_str_has_prefix (key, "x-"));
}

/* Other sections have no additions, or have their own. */
static gboolean
can_have_additions (const char *path)
{
  return safeguard_rule_path_get_shape (path) != SAFEGUARD_SHAPE_VALUE
         || !(safeguard_rule_path_matches (path, "*")
              || safeguard_rule_path_matches (path, "thresholds/*")
              || safeguard_rule_path_matches (path, "reviews/*"));
}

gboolean
safeguard_addition_is_in (const SafeguardNode *node, const char *path)
{
  SafeguardShape shape
      = path != NULL ? safeguard_rule_path_get_shape (path) : SAFEGUARD_SHAPE_VALUE;

  if (node->kind == SAFEGUARD_NODE_SCALAR || has_own_keys (node->key)
      || (path != NULL && !can_have_additions (path)))
    return FALSE;
  if (safeguard_addition_get (node, shape) != NULL)
    return TRUE;
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      const char *id = safeguard_rule_get_id (child);
      g_autofree char *inner = shape != SAFEGUARD_SHAPE_VALUE && id != NULL
                                   ? safeguard_rule_path_join (path, id)
                                   : NULL;

      if (safeguard_addition_is_in (child, inner))
        return TRUE;
    }

  return FALSE;
}

typedef struct
{
  SafeguardAmendment *overlay;
  const char *id;
  const SafeguardModels *models;
  GPtrArray *additions;
  SafeguardIssueLog *log;
} Taking;

static void
free_addition (gpointer data)
{
  SafeguardAddition *addition = data;

  g_free (addition->path);
  g_free (addition);
}

/* A short form keeps the other rules already, and is expanded where it is. */
static gboolean
is_short_form (const SafeguardNode *unit, const char *path)
{
  if (safeguard_rule_path_matches (path, "escalation/ladders/*"))
    return safeguard_short_find_stages (unit) != NULL;
  if (safeguard_rule_path_matches (path, "governance/bodies/*"))
    return !safeguard_addition_is_in (unit, path);

  return unit->kind == SAFEGUARD_NODE_SCALAR && !safeguard_rule_path_matches (path, "governance/*");
}

static void
keep_process (Taking *self, const SafeguardNode *written, const char *path)
{
  const SafeguardNode *model = safeguard_pack_get_root (self->models->get (self->models->latest));

  if (safeguard_node_find_rule_path (model, path) != NULL)
    {
      safeguard_node_complain_with_remedy (
          written, self->log, SAFEGUARD_ERROR_WRONG_VALUE, "List every stage, and leave out 'add'.",
          "a list of stages replaces the whole process, so it cannot be added to '%.60s'",
          safeguard_rule_get_id (written));
      return;
    }

  SafeguardNode *process = safeguard_short_add_rule (self->overlay, "escalation/ladders",
                                                     safeguard_rule_get_id (written), written);

  if (written->kind == SAFEGUARD_NODE_LIST)
    safeguard_amendment_set (self->overlay, process, "stages", written);
  else
    SAFEGUARD_NODE_FOREACH (value, written)
      safeguard_amendment_set (self->overlay, process, value->key, value);
  safeguard_amendment_add_text (self->overlay, process, SAFEGUARD_PACK_ADDED, "true");
}

/* The shares are the partnership's own, even if it also adds to a fund that is only suggested. */
static void
keep_shares (Taking *self, const SafeguardNode *funding)
{
  const SafeguardNode *shares = safeguard_node_get (funding, "shares");

  if (shares == NULL)
    shares = safeguard_node_get (safeguard_node_get (funding, "add"), "shares");
  if (shares != NULL && !safeguard_addition_is_in (shares, NULL))
    safeguard_amendment_set (self->overlay,
                             safeguard_short_add_section (self->overlay, "funding", funding),
                             "shares", shares);
}

static void
take_unit (Taking *self, const SafeguardNode *unit, const char *path)
{
  g_autofree char *parent = safeguard_rule_path_dup_parent (path);

  if (!is_short_form (unit, path))
    {
      SafeguardAddition *addition = g_new (SafeguardAddition, 1);

      *addition = (SafeguardAddition){self->id, g_strdup (path), unit};
      g_ptr_array_add (self->additions, addition);
      if (g_str_equal (path, "funding"))
        keep_shares (self, unit);
    }
  else if (g_str_equal (parent, "escalation/ladders"))
    keep_process (self, unit, path);
  else
    safeguard_amendment_put (self->overlay,
                             safeguard_short_add_section (self->overlay, parent, unit),
                             safeguard_rule_get_id (unit), unit, NULL);
}

/* @is_added says that @node is under an `add`, and so is already out of the overlay. */
static void
take_units (Taking *self, const SafeguardNode *node, const char *path, gboolean is_added)
{
  const SafeguardNode *added = safeguard_addition_get (node, safeguard_rule_path_get_shape (path));

  if (added != NULL && !is_added)
    safeguard_amendment_drop (self->overlay, (SafeguardNode *)added);
  /* A dropped node still leads to the next. */
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      const char *id = safeguard_rule_get_id (child);

      if (id == NULL && is_added)
        safeguard_node_require (child, "id", self->log);
      if (id == NULL || child == added)
        continue;

      g_autofree char *inner = safeguard_rule_path_join (path, id);

      if (!is_added && !safeguard_addition_is_in (child, inner))
        continue;
      if (safeguard_rule_path_has_units (inner) && child->kind != SAFEGUARD_NODE_SCALAR)
        {
          take_units (self, child, inner, is_added);
          continue;
        }
      if (!is_added)
        safeguard_amendment_drop (self->overlay, (SafeguardNode *)child);
      take_unit (self, child, inner);
    }
  if (added != NULL)
    take_units (self, added, path, TRUE);
  if (!is_added && node->first == NULL)
    safeguard_amendment_drop (self->overlay, (SafeguardNode *)node);
}

GPtrArray *
safeguard_additions_take (SafeguardLayers *layers,
                          const SafeguardModels *models,
                          SafeguardIssueLog *log)
{
  GPtrArray *additions = g_ptr_array_new_with_free_func (free_addition);

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if (!safeguard_pack_is_overlay (pack) || safeguard_pack_is_bundled (pack)
          || !safeguard_addition_is_in (safeguard_pack_get_root (pack), ""))
        continue;

      g_autoptr (GPtrArray) kin = g_ptr_array_new ();
      Taking self = {.overlay = safeguard_amendment_new (pack),
                     .id = safeguard_pack_get_id (pack),
                     .models = models,
                     .additions = additions,
                     .log = log};

      take_units (&self, safeguard_amendment_get_root (self.overlay), "", FALSE);
      safeguard_layers_replace_pack (layers, i, safeguard_amendment_end (self.overlay, kin));
    }

  return additions;
}
