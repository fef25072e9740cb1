/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-editions-private.h"

/* The notice that the packs of @version are at least 12 months old on @day. Returns NULL if they
 * are not, or if @version is NULL or does not start with a date. (transfer full) */
char *safeguard_old_rules_describe_packs (const char *version, SafeguardDayNumber day);
/* The same for the newest of the published packs in @layers. */
char *safeguard_old_rules_describe_layers (const SafeguardLayers *layers, SafeguardDayNumber day);

/* Whether @pack is a user's overlay that ended before @day, and that no other has replaced. */
gboolean safeguard_overlay_has_expired (const SafeguardEditions *editions,
                                        const SafeguardPack *pack,
                                        SafeguardDayNumber day);
/* The notice that names each such overlay that @layers would have had, or NULL. (transfer full) */
char *safeguard_old_rules_describe_overlays (const SafeguardEditions *editions,
                                             const SafeguardLayers *layers);

/* Takes that notice, which may be NULL. Call it before the layers are shared. */
void safeguard_layers_take_expired_overlays (SafeguardLayers *self, char *notice);
const char *safeguard_layers_get_expired_overlays (const SafeguardLayers *self);
