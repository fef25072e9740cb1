/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-pack-private.h"

/* An overlay with `beside` adds current information to an expired edition. Like a short pack, it
 * comes from the area's published pages, and is not a user's own. */

/* The id of that edition, or NULL for any other pack. */
const char *safeguard_pack_get_beside (const SafeguardPack *self);
/* Whether @self applies to the expired edition @ended. @others are that edition's other
 * overlays. */
gboolean safeguard_pack_stands_beside (const SafeguardPack *self,
                                       const SafeguardPack *ended,
                                       const GPtrArray *others);
