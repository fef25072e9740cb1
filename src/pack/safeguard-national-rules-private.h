/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* An overlay can add to a national duty or switch it off, but cannot weaken it. */

/* The packs as they were read, before any was amended. The lowest layer is first. */
const GPtrArray *safeguard_layers_get_resolved (const SafeguardLayers *self);
/* Whether @pack is national guidance, or a published law that overlays it. */
gboolean safeguard_pack_is_national (const SafeguardPack *pack);
/* If an overlay has replaced a national rule with @rule, or a local decision has amended it, sets
 * @out to the national rule as it was published. Otherwise returns FALSE. */
gboolean safeguard_layers_find_national (const SafeguardLayers *self,
                                         const char *section,
                                         const SafeguardRule *rule,
                                         SafeguardRule *out);
/* Restores the national conditions and timescales in the criteria and stages of a review that an
 * overlay has changed. Call it after safeguard_layers_decide(). */
void safeguard_layers_keep_national (SafeguardLayers *self);
