/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-editions-private.h"

/* An overlay may use a council's short name, such as "hull", instead of the area's id. */

/* Call this before the pack is added to any editions. */
void safeguard_pack_set_area (SafeguardPack *self, const char *area);
/* Moves @overlay to @area, and keeps the order in which the overlays were added. Call this before
 * the editions are used. */
void
safeguard_editions_move_overlay (SafeguardEditions *self, SafeguardPack *overlay, const char *area);
