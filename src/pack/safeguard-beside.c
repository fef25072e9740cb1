/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether an overlay with `beside` applies to an expired edition. */
#include "safeguard-beside-private.h"

const char *
safeguard_pack_get_beside (const SafeguardPack *self)
{
  const SafeguardNode *node
      = safeguard_pack_is_overlay (self) ? safeguard_pack_find (self, "beside") : NULL;

  return node != NULL ? node->text : NULL;
}

static gboolean
has_levels (const SafeguardPack *pack)
{
  return safeguard_pack_find (pack, "thresholds.levels") != NULL;
}

gboolean
safeguard_pack_stands_beside (const SafeguardPack *self,
                              const SafeguardPack *ended,
                              const GPtrArray *others)
{
  if (g_strcmp0 (safeguard_pack_get_beside (self), safeguard_pack_get_id (ended)) != 0)
    return FALSE;

  /* Two sets of levels cannot be merged, and a user's own are more reliable. */
  for (guint i = 0; i < others->len; i++)
    if (has_levels (g_ptr_array_index (others, i)) && has_levels (self))
      return FALSE;

  return TRUE;
}
