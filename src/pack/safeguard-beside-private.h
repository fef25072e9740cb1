/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-pack-private.h"

/* What is known of today in an area whose edition has run out: an overlay that names that edition
 * under `beside`. It is the area's published word, as a short pack is, and no council's own. */

/* The id of that edition; NULL of any other pack. */
const char *safeguard_pack_get_beside (const SafeguardPack *self);
/* Whether @self stands beside @ended, which has run out, where @others are the overlays that lie on
 * that edition too. */
gboolean safeguard_pack_stands_beside (const SafeguardPack *self,
                                       const SafeguardPack *ended,
                                       const GPtrArray *others);
