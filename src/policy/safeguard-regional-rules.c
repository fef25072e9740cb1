/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds a region's escalation process and levels of need for a council that has none of its own. */
#include "safeguard-regional-rules-private.h"

#include <string.h>

#include "safeguard-additions-private.h"
#include "safeguard-authorities-private.h"
#include "safeguard-bundled-model-private.h"

/* Someone who pins earlier packs keeps the escalation process that those gave. */
#define FIRST_REGIONAL_PACKS "2026.12.29"

/* Puts the pack of @area below the overlays, if it @is_wanted or they change its timescales. */
static void
insert_region (const SafeguardEditions *editions,
               const char *area,
               gboolean is_wanted,
               SafeguardLayers *layers)
{
  guint above = safeguard_layers_get_n_packs (layers);
  /* Older packs and earlier dates have no such edition. */
  g_autoptr (SafeguardLayers) region
      = safeguard_editions_resolve (editions, area, safeguard_layers_get_on (layers), NULL);

  if (region == NULL)
    return;

  SafeguardPack *pack = safeguard_layers_get_own (region);
  const SafeguardNode *timescales = safeguard_pack_find (pack, "timescales");

  while (safeguard_pack_is_overlay (safeguard_layers_get_pack (layers, above - 1)))
    {
      const SafeguardNode *own
          = safeguard_pack_find (safeguard_layers_get_pack (layers, --above), "timescales");

      if (timescales != NULL && timescales->kind == SAFEGUARD_NODE_MAP)
        SAFEGUARD_NODE_FOREACH (timescale, timescales)
          is_wanted |= safeguard_node_find_rule (own, timescale->key) != NULL;
    }
  if (is_wanted)
    safeguard_layers_insert_pack (layers, above, safeguard_pack_ref (pack));
}

/* Whether the council has written or adopted a process, or changed a timescale of the model's. */
static gboolean
has_own_process (const SafeguardLayers *layers)
{
  const SafeguardNode *stages
      = safeguard_pack_find (safeguard_bundled_model_get (SAFEGUARD_MODEL_YEAR),
                             "escalation.ladders.between-practitioners.stages");

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if (!safeguard_pack_is_overlay (pack)
          && g_str_has_prefix (safeguard_pack_get_area (pack), "england"))
        continue;

      const SafeguardNode *process = safeguard_node_find_rule (
          safeguard_pack_find (pack, "escalation.ladders"), "between-practitioners");

      if (safeguard_pack_find (pack, "adopts.model") != NULL
          || (process != NULL && !safeguard_addition_is_in (process, NULL)))
        return TRUE;

      const SafeguardNode *timescales = safeguard_pack_find (pack, "timescales");

      SAFEGUARD_NODE_FOREACH (stage, stages)
        SAFEGUARD_NODE_FOREACH (id, safeguard_node_get (stage, "clocks"))
          if (safeguard_node_find_rule (timescales, id->text) != NULL)
            return TRUE;
    }

  return FALSE;
}

void
safeguard_regional_rules_add (SafeguardCatalogue *self, const char *area, SafeguardLayers *layers)
{
  const SafeguardEditions *editions = safeguard_catalogue_peek_editions (self);
  const SafeguardAuthority *authority = safeguard_authorities_find (area);

  if (authority == NULL || layers == NULL)
    return;

  SafeguardPack *pack = safeguard_layers_get_own (layers);
  gboolean has_pack = g_str_equal (safeguard_pack_get_area (pack), area);
  const char *adopted = safeguard_node_say (safeguard_pack_find (pack, "adopts"), "edition");
  const SafeguardPack *edition
      = adopted != NULL && safeguard_pack_find (pack, "adopts.model") == NULL
            ? safeguard_editions_find (editions, adopted)
            : pack;

  /* A complete pack, or an adopted model, says for itself which regional rules it builds on. */
  if (g_str_equal (safeguard_layers_get_area (layers), area)
      && (edition == NULL || safeguard_pack_get_in_part (edition) == NULL))
    return;
  /* Without the model, a council with no pack gets only the national rules. */
  if (authority->procedures_from != NULL && !has_own_process (layers)
      && strcmp (safeguard_catalogue_get_packs_version (self), FIRST_REGIONAL_PACKS) >= 0)
    insert_region (editions, authority->procedures_from,
                   has_pack || safeguard_layers_wants_model (layers), layers);
  if (authority->levels_from != NULL && safeguard_layers_wants_model (layers)
      && safeguard_layers_get (layers, "thresholds.levels", &pack) == NULL
      && safeguard_layers_get (layers, "thresholds.unnumbered-levels", &pack) == NULL)
    insert_region (editions, authority->levels_from, TRUE, layers);
}
