/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-level-ruling-private.h"

/* Call this once the area's own levels and table are compiled. */
void safeguard_level_fallback_compile (SafeguardThresholds *thresholds);
/* The level from the model's table, if that is more than the area's table and the indicators give.
 * Borrowed, or NULL. */
SafeguardLevel *safeguard_level_fallback_find (SafeguardLevelRuling *ruling);
/* The level that the model's table gives for @duty. Borrowed, or NULL. */
SafeguardLevel *safeguard_level_fallback_for_duty (SafeguardThresholds *thresholds,
                                                   const char *duty);
/* Whether @level is known only by its number. */
gboolean safeguard_level_is_unnamed (SafeguardLevel *level);
/* Whether a level with @caution is withheld, because harm has not been ruled out. */
gboolean safeguard_caution_holds_back (SafeguardCaution caution, SafeguardHarm harm);
/* The same, allowing for notes and for input that was not understood. */
gboolean safeguard_level_ruling_withholds (SafeguardLevelRuling *self, SafeguardCaution caution);
