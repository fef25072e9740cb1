/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-pack-private.h"

/* The model's table of levels is kept under this key where it only fills an area's gaps. */
#define SAFEGUARD_PACK_FALLBACK_LEVELS "x-fallback-levels"

/* Whether @self is one of libsafeguard's short packs, and the partnership has not adopted it. Its
 * rules are then suggestions. A pack that the user supplies is never unconfirmed. */
gboolean safeguard_pack_is_unconfirmed (const SafeguardPack *self);
/* A copy whose rules bind. (transfer full) */
SafeguardPack *safeguard_pack_confirm (SafeguardPack *self);
