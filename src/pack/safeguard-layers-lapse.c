/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Removes the outdated duties from an expired edition, and marks its contacts as old. */
#include "safeguard-layers-private.h"

#include <string.h>

#include "safeguard-adopts-private.h"
#include "safeguard-amendment-private.h"

/* Expired arrangements still describe local members and processes, but not legal duties or
 * timescales. If a current layer has the same rule, the old one is removed. That is done once for
 * all modules, before the layers are compiled. */

/* The sections that have timescales and duties. */
static const char *const duties[]
    = {"timescales", "reviews.criteria.rows", "thresholds.duties", NULL};

/* Contacts go out of date sooner than any rule. */
static const char *const doors[] = {"contacts", "thresholds.routes", NULL};

static const char *
id_of (const SafeguardNode *rule)
{
  const SafeguardNode *id = safeguard_node_get (rule, "id");

  if (rule->key != NULL)
    return rule->key;

  return id != NULL ? id->text : NULL;
}

/* A rule that is only switched off does not replace another. */
static gboolean
has_rule (const SafeguardNode *section, const char *id)
{
  if (section != NULL && section->kind != SAFEGUARD_NODE_SCALAR)
    SAFEGUARD_NODE_FOREACH (rule, section)
      if (g_strcmp0 (id_of (rule), id) == 0)
        return safeguard_node_get (rule, "off") == NULL;

  return FALSE;
}

static gboolean
has_current_rule (const GPtrArray *now, const char *section, const char *id)
{
  for (guint i = 0; i < now->len; i++)
    if (has_rule (safeguard_pack_find (g_ptr_array_index (now, i), section), id))
      return TRUE;

  return FALSE;
}

static const SafeguardNode *
find_section (SafeguardAmendment *amendment, const char *section)
{
  const SafeguardNode *node = safeguard_amendment_get_root (amendment);
  g_auto (GStrv) keys = g_strsplit (section, ".", -1);

  for (guint i = 0; keys[i] != NULL && node != NULL; i++)
    node = safeguard_node_get (node, keys[i]);

  return node != NULL && node->kind != SAFEGUARD_NODE_SCALAR ? node : NULL;
}

static void
drop_rule (const GPtrArray *now,
           SafeguardAmendment *amendment,
           const char *section,
           const SafeguardNode *rule)
{
  const char *id = rule != NULL ? id_of (rule) : NULL;

  if (id != NULL && has_current_rule (now, section, id))
    safeguard_amendment_drop (amendment, (SafeguardNode *)rule);
}

static void
drop_duties (const GPtrArray *now, SafeguardAmendment *amendment, const char *section)
{
  const SafeguardNode *node = find_section (amendment, section);
  const SafeguardNode *rule = node != NULL ? node->first : NULL;

  while (rule != NULL)
    {
      const SafeguardNode *next = rule->next;

      drop_rule (now, amendment, section, rule);
      rule = next;
    }
}

/* Emergency advice is national, but other routes are local. */
static void
drop_emergency (const GPtrArray *now, SafeguardAmendment *amendment)
{
  const SafeguardNode *routes = find_section (amendment, "thresholds.routes");

  drop_rule (now, amendment, "thresholds.routes", safeguard_node_get (routes, "emergency"));
}

/* The emergency number does not go out of date. */
static gboolean
is_emergency (const SafeguardNode *door)
{
  const SafeguardNode *telephone = safeguard_node_get (door, "telephone");

  return g_strcmp0 (door->key, "emergency") == 0
         || (telephone != NULL && g_strcmp0 (telephone->text, "999") == 0);
}

/* "0161 ... (as printed in 2019; check it)" */
static void
date_contacts (SafeguardPack *pack, SafeguardAmendment *amendment, const char *section)
{
  const SafeguardNode *node = find_section (amendment, section);
  guint year, month, day;

  if (node == NULL)
    return;

  safeguard_day_number_to_ymd (safeguard_pack_get_from (pack), &year, &month, &day);
  SAFEGUARD_NODE_FOREACH (door, node)
    {
      const SafeguardNode *name = safeguard_node_get (door, "name");

      if (is_emergency (door) || name == NULL || name->kind != SAFEGUARD_NODE_SCALAR)
        continue;
      g_autofree char *text
          = g_strdup_printf ("%s (as published in %u; check it)", name->text, year);
      safeguard_amendment_reword (amendment, (SafeguardNode *)name, text);
    }
}

static SafeguardPack *
lapse (SafeguardPack *pack, const GPtrArray *now, GPtrArray *kin)
{
  g_autoptr (SafeguardPack) expired = safeguard_pack_with_basis (pack, SAFEGUARD_BASIS_EXPIRED);
  SafeguardAmendment *amendment = safeguard_amendment_new (expired);

  for (guint i = 0; duties[i] != NULL; i++)
    drop_duties (now, amendment, duties[i]);
  drop_emergency (now, amendment);
  for (guint i = 0; doors[i] != NULL; i++)
    date_contacts (pack, amendment, doors[i]);

  return safeguard_amendment_end (amendment, kin);
}

void
safeguard_layers_lapse (SafeguardLayers *self)
{
  const GPtrArray *ended = safeguard_layers_get_ended (self);
  g_autoptr (GPtrArray) now = g_ptr_array_new ();
  g_autoptr (GPtrArray) kin = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_pack_unref);
  guint n = safeguard_layers_get_n_packs (self);
  gboolean below = TRUE;

  if (ended == NULL)
    return;

  /* Only the layers below the area count as national rules. Its own overlays do not. */
  for (guint i = 0; i < n; i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (self, i);

      g_ptr_array_add (kin, safeguard_pack_ref (pack));
      below = below && pack != safeguard_layers_get_own (self);
      if (below && !g_ptr_array_find ((GPtrArray *)ended, pack, NULL))
        g_ptr_array_add (now, pack);
    }
  for (guint i = 0; i < n; i++)
    {
      SafeguardPack *pack = g_ptr_array_index (kin, i);

      if (g_ptr_array_find ((GPtrArray *)ended, pack, NULL))
        safeguard_layers_replace_pack (self, i, lapse (pack, now, kin));
    }
  safeguard_layers_seal_lapsed (self);
}

SafeguardDayNumber
safeguard_layers_get_readopted (const SafeguardLayers *self, const char *edition)
{
  SafeguardDayNumber from = 0;
  gboolean has_expired = FALSE;

  for (guint i = 0; i < safeguard_layers_get_n_packs (self); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (self, i);
      const SafeguardNode *adopted = safeguard_adopts_get (pack, "edition");

      if (g_strcmp0 (safeguard_pack_get_id (pack), edition) == 0)
        has_expired = safeguard_last_day_of (pack) < safeguard_layers_get_on (self);
      if (adopted != NULL && g_strcmp0 (adopted->text, edition) == 0)
        from = safeguard_pack_get_from (pack);
    }

  return has_expired ? from : 0;
}
