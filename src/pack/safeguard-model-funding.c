/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether an area keeps the model's funding rules. They are one unit, with no shares or
 * notice period, so an area can add its own and keep the rest. */
#include "safeguard-model-private.h"

#include <string.h>

static gboolean
has_own_fund (SafeguardPack *pack)
{
  const SafeguardNode *funding = safeguard_pack_find (pack, "funding");

  if (funding != NULL && funding->kind == SAFEGUARD_NODE_MAP)
    SAFEGUARD_NODE_FOREACH (child, funding)
      if (strcmp (child->key, "shares") != 0 && strcmp (child->key, "notice") != 0
          && !g_str_has_prefix (child->key, "x-"))
        return TRUE;

  return FALSE;
}

void
safeguard_model_fit_funding (SafeguardModelFit *self)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (self->layers); i++)
    if (has_own_fund (safeguard_layers_get_pack (self->layers, i)))
      safeguard_model_drop (self, "funding");
}
