/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Fits the model's levels of need around an area's own. The levels and their table are one unit. */
#include "safeguard-model-private.h"

#include "safeguard-former-text-private.h"
#include "safeguard-unconfirmed-private.h"

/* Our own reading of an area's levels may leave a duty with no level. */
static gboolean
may_have_gaps (const SafeguardLayers *layers)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if (safeguard_pack_is_published (pack)
          && (safeguard_pack_find (pack, "thresholds.levels") != NULL
              || safeguard_pack_find (pack, "thresholds.unnumbered-levels") != NULL))
        return TRUE;
    }

  return FALSE;
}

/* An area's old level for early help may name a service, which is still who to contact. */
static void
keep_early_help_contact (SafeguardModelFit *self)
{
  const SafeguardNode *former = safeguard_former_text_find (self->layers, "thresholds/levels");
  const SafeguardNode *levels = safeguard_model_find (self, "thresholds.levels");

  if (former == NULL || levels == NULL)
    return;
  SAFEGUARD_NODE_FOREACH (old, former)
    SAFEGUARD_NODE_FOREACH (level, levels)
      if (safeguard_node_get (old, "contact") != NULL && safeguard_node_get (old, "duty") != NULL
          && safeguard_node_equal (safeguard_node_get (old, "duty"),
                                   safeguard_node_get (level, "duty")))
        safeguard_amendment_add_text (self->model, (SafeguardNode *)level, "contact",
                                      safeguard_node_say (old, "contact"));
}

void
safeguard_model_fit_thresholds (SafeguardModelFit *self)
{
  const SafeguardNode *rows = safeguard_model_find (self, "thresholds.table.rows");

  if (safeguard_model_find_local (self, "thresholds.levels", NULL) == NULL
      && safeguard_model_find_local (self, "thresholds.unnumbered-levels", NULL) == NULL)
    {
      keep_early_help_contact (self);
      return;
    }
  if (rows != NULL && may_have_gaps (self->layers))
    safeguard_amendment_set (self->model, safeguard_amendment_get_root (self->model),
                             SAFEGUARD_PACK_FALLBACK_LEVELS, rows);
  safeguard_model_drop (self, "thresholds");
}
