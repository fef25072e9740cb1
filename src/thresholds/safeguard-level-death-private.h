/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Rewords the advice about a child who has died. The steps and their urgency stay the same. */
#pragma once

#include "safeguard-level-ruling-private.h"

gboolean safeguard_level_ruling_child_has_died (SafeguardLevelRuling *self);
/* The instruction for @step after a death, or NULL if the usual one still fits. @step may be NULL.
 */
const char *safeguard_step_word_after_death (const SafeguardLayers *layers, const char *step);
/* The headline that replaces the duty's own, or NULL. */
const char *safeguard_level_ruling_find_death_headline (SafeguardLevelRuling *self);
/* Rewords the notices, and the advice about the family in an emergency. */
void safeguard_summary_word_after_death (SafeguardSummaryParts *self,
                                         const SafeguardLayers *layers);
/* The same, and the steps too. Does nothing unless the child has died. */
void safeguard_level_ruling_word_after_death (SafeguardLevelRuling *self,
                                              SafeguardSummaryParts *out);
