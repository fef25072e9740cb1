/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* If @self is for a place outside England, fixes its summary and removes England's duties, levels
 * and clocks. Call it last, because the summary's urgency depends on them. */
void safeguard_level_ruling_drop_englands_rules (SafeguardLevelRuling *self);
/* An empty list of duties if that function removed them, and otherwise NULL. (transfer none) */
GListModel *safeguard_level_ruling_peek_no_duties (SafeguardLevelRuling *self);
