/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the national rules that overlays have changed, and keeps them in force. */
#include "safeguard-national-rules-private.h"

#include "safeguard-amendment-private.h"

gboolean
safeguard_pack_is_national (const SafeguardPack *pack)
{
  return safeguard_pack_get_basis (pack) == SAFEGUARD_BASIS_GUIDANCE
         || (safeguard_pack_is_published (pack)
             && g_str_equal (safeguard_pack_get_area (pack), "england"));
}

gboolean
safeguard_layers_find_national (const SafeguardLayers *self,
                                const char *section,
                                const SafeguardRule *rule,
                                SafeguardRule *out)
{
  const GPtrArray *packs = safeguard_layers_get_resolved (self);
  const SafeguardRule *national = rule;

  while (national != NULL && !safeguard_pack_is_national (national->pack))
    national = national->below;
  if (national == NULL || (national != rule && !safeguard_pack_is_overlay (rule->pack)))
    return FALSE;

  *out = *national;
  for (guint i = 0; i < packs->len; i++)
    if (packs->pdata[i] != national->pack
        && g_str_equal (safeguard_pack_get_id (packs->pdata[i]),
                        safeguard_pack_get_id (national->pack)))
      {
        out->pack = packs->pdata[i];
        out->node = safeguard_node_find_rule (safeguard_pack_find (out->pack, section), rule->id);
      }

  return out->node != NULL && out->node != rule->node
         && !safeguard_node_equal (out->node, rule->node);
}

/* @ids is one id or a list of ids. */
static void
add_ids (SafeguardAmendment *amendment, SafeguardNode *list, const SafeguardNode *ids)
{
  if (ids->kind != SAFEGUARD_NODE_SCALAR)
    {
      SAFEGUARD_NODE_FOREACH (id, ids)
        add_ids (amendment, list, id);
      return;
    }
  SAFEGUARD_NODE_FOREACH (id, list)
    if (g_strcmp0 (id->text, ids->text) == 0)
      return;
  safeguard_amendment_append (amendment, list, ids);
}

static void
keep_ids (SafeguardAmendment *amendment,
          SafeguardNode *map,
          const SafeguardNode *national,
          const char *key)
{
  const SafeguardNode *ids = safeguard_node_get (national, key);
  const SafeguardNode *own = safeguard_node_get (map, key);

  if (ids == NULL || (own != NULL && own->kind == SAFEGUARD_NODE_MAP))
    return;

  SafeguardNode *list = safeguard_amendment_add (amendment, map, key, SAFEGUARD_NODE_LIST, map);

  add_ids (amendment, list, ids);
  if (own != NULL)
    add_ids (amendment, list, own);
}

static void
keep_stage (SafeguardAmendment *amendment, SafeguardNode *stage, const SafeguardNode *national)
{
  keep_ids (amendment, stage, national, "clocks");
}

static void
keep_criterion (SafeguardAmendment *amendment, SafeguardNode *row, const SafeguardNode *national)
{
  const SafeguardNode *when = safeguard_node_get (row, "when");
  SafeguardNode *then = (SafeguardNode *)safeguard_node_get (row, "then");
  const SafeguardNode *national_when = safeguard_node_get (national, "when");
  const SafeguardNode *national_then = safeguard_node_get (national, "then");
  const SafeguardNode *review = safeguard_node_get (national_then, "rapid-review");

  /* A malformed row is reported when it is compiled. */
  if (when == NULL || national_when == NULL || then == NULL || then->kind != SAFEGUARD_NODE_MAP)
    return;
  keep_ids (amendment, then, national_then, "clocks");
  keep_ids (amendment, then, national_then, "to");
  if (review != NULL && g_strcmp0 (review->text, "true") == 0)
    safeguard_amendment_set (amendment, then, "rapid-review", review);
  if (safeguard_node_equal (when, national_when) || g_strcmp0 (when->text, "otherwise") == 0)
    return;

  SafeguardNode *either
      = safeguard_amendment_add (amendment, row, "when", SAFEGUARD_NODE_MAP, when);
  SafeguardNode *any
      = safeguard_amendment_add (amendment, either, "any", SAFEGUARD_NODE_LIST, when);

  safeguard_amendment_append (amendment, any, when);
  safeguard_amendment_append (amendment, any, national_when);
}

static void
keep_section (SafeguardLayers *self,
              const char *section,
              void (*keep) (SafeguardAmendment *, SafeguardNode *, const SafeguardNode *))
{
  /* Errors in the section are reported when it is compiled. */
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) rules = safeguard_layers_collect (self, section, log);
  g_autoptr (GPtrArray) kin = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_pack_unref);
  guint n = safeguard_layers_get_n_packs (self);
  g_autofree SafeguardAmendment **amendments = g_new0 (SafeguardAmendment *, n);

  for (guint i = 0; i < n; i++)
    g_ptr_array_add (kin, safeguard_pack_ref (safeguard_layers_get_pack (self, i)));
  for (guint i = 0; i < rules->len; i++)
    {
      const SafeguardRule *rule = &g_array_index (rules, SafeguardRule, i);
      SafeguardAmendment **amendment = &amendments[rule->layer];
      SafeguardRule national;

      if (!safeguard_layers_find_national (self, section, rule, &national))
        continue;
      if (*amendment == NULL)
        *amendment = safeguard_amendment_new (rule->pack);

      const SafeguardNode *copies
          = safeguard_node_find_path (safeguard_amendment_get_root (*amendment), section);

      keep (*amendment, (SafeguardNode *)safeguard_node_find_rule (copies, rule->id),
            national.node);
    }
  for (guint i = 0; i < n; i++)
    if (amendments[i] != NULL)
      safeguard_layers_replace_pack (self, i, safeguard_amendment_end (amendments[i], kin));
}

void
safeguard_layers_keep_national (SafeguardLayers *self)
{
  /* Without overlays or decisions, these sections need not be read yet. */
  if (safeguard_layers_get_decisions (self) == NULL)
    return;
  keep_section (self, "reviews.criteria.rows", keep_criterion);
  keep_section (self, "reviews.procedure.stages", keep_stage);
}
