/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Brings back a short pack's old rules for a partnership that still uses them. */
#include "safeguard-former-text-private.h"

#include "safeguard-amendment-private.h"
#include "safeguard-rule-paths-private.h"
#include "safeguard-short-private.h"
#include "safeguard-unconfirmed-private.h"

const SafeguardNode *
safeguard_former_text_find (const SafeguardLayers *layers, const char *path)
{
  return safeguard_node_find_rule_path (safeguard_layers_get (layers, SAFEGUARD_PACK_FORMER, NULL),
                                        path);
}

gboolean
safeguard_former_text_is_highest_level (const SafeguardLayers *layers, const char *id)
{
  const SafeguardNode *level
      = safeguard_node_get (safeguard_former_text_find (layers, "judged"), id);

  return level != NULL && level->next == NULL;
}

/* Whether @node has the id or name of one of @rules, as a key or under `id`, `level` or `stage`. */
static gboolean
mentions (const SafeguardNode *node, const SafeguardNode *rules)
{
  if (node == NULL || rules == NULL)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      gboolean is_reference
          = g_strcmp0 (child->key, "id") == 0 || g_strcmp0 (child->key, "level") == 0
            || g_strcmp0 (child->key, "stage") == 0 || g_strcmp0 (node->key, "level-for") == 0;
      const char *text = is_reference ? child->text : child->key;
      g_autofree char *id = text != NULL ? safeguard_short_make_id (text) : NULL;

      if ((id != NULL && safeguard_node_find_rule (rules, id) != NULL) || mentions (child, rules))
        return TRUE;
    }

  return FALSE;
}

static gboolean
builds_on_levels (const SafeguardPack *overlay, const SafeguardNode *former)
{
  const SafeguardNode *thresholds = safeguard_pack_find (overlay, "thresholds");
  const SafeguardNode *levels = safeguard_node_get (thresholds, "levels");
  gboolean uses_numbers = safeguard_node_get (thresholds, "indicators") != NULL
                          || safeguard_node_get (thresholds, "table") != NULL;

  /* Levels in the short form replace those below. */
  if (levels != NULL && levels->kind == SAFEGUARD_NODE_MAP
      && !mentions (levels, safeguard_node_get (former, "judged")))
    return FALSE;

  return mentions (thresholds, safeguard_node_get (former, "judged"))
         || (uses_numbers && levels == NULL
             && safeguard_pack_find (overlay, "adopts.model") == NULL);
}

static gboolean
builds_on_stages (const SafeguardPack *overlay, const SafeguardNode *former)
{
  const SafeguardNode *timescales = safeguard_pack_find (overlay, "timescales");
  const SafeguardNode *stages
      = safeguard_node_find_rule_path (former, "escalation/ladders/between-practitioners/stages");

  return mentions (timescales, safeguard_node_get (former, "timescales"))
         || mentions (timescales, stages)
         || mentions (safeguard_pack_find (overlay, "escalation"), stages);
}

static gboolean
is_needed (const SafeguardLayers *layers,
           const SafeguardNode *former,
           gboolean (*builds_on) (const SafeguardPack *, const SafeguardNode *))
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if (safeguard_pack_is_overlay (pack) && !safeguard_pack_is_published (pack)
          && builds_on (pack, former))
        return TRUE;
    }

  return FALSE;
}

/* Moves each key of the section @name from @former to its usual place. */
static void
restore_section (SafeguardAmendment *pack, SafeguardNode *former, const char *name)
{
  const SafeguardNode *section = safeguard_node_get (former, name);

  if (section == NULL)
    return;
  SAFEGUARD_NODE_FOREACH (value, section)
    safeguard_amendment_put (pack, safeguard_short_add_section (pack, name, section),
                             safeguard_rule_get_id (value), value, NULL);
  safeguard_amendment_drop_key (pack, former, name);
}

void
safeguard_former_text_restore (SafeguardLayers *layers)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (layers, i);
      const SafeguardNode *written = safeguard_pack_find (pack, SAFEGUARD_PACK_FORMER);

      if (written == NULL || !safeguard_pack_is_published (pack))
        continue;

      gboolean is_adopted = !safeguard_pack_is_unconfirmed (pack);
      gboolean has_levels = is_adopted || is_needed (layers, written, builds_on_levels);
      gboolean has_stages = is_adopted || is_needed (layers, written, builds_on_stages);

      if (!has_levels && !has_stages)
        continue;

      SafeguardAmendment *copy = safeguard_amendment_new (pack);
      SafeguardNode *former = (SafeguardNode *)safeguard_node_get (
          safeguard_amendment_get_root (copy), SAFEGUARD_PACK_FORMER);
      g_autoptr (GPtrArray) kin = g_ptr_array_new ();

      if (has_levels)
        {
          restore_section (copy, former, "definitions");
          restore_section (copy, former, "thresholds");
          safeguard_amendment_drop_key (copy, former, "judged");
        }
      if (has_stages)
        {
          restore_section (copy, former, "timescales");
          restore_section (copy, former, "escalation");
          safeguard_amendment_drop_key (copy, former, "steps");
        }
      safeguard_layers_replace_pack (layers, i, safeguard_amendment_end (copy, kin));
    }
}
