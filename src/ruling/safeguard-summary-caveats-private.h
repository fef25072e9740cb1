/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-summary-private.h"

/* Adds @notice once, with the form that it takes in the summary's last line. If @brief is empty,
 * that line leaves it out. @notice may be NULL. */
void safeguard_summary_add_short_caveat (SafeguardSummaryParts *self,
                                         const char *notice,
                                         const char *brief);
/* The same for a notice that a source is old. Its words do not count towards the summary's length.
 */
void safeguard_summary_add_age_caveat (SafeguardSummaryParts *self,
                                       const char *notice,
                                       const char *brief);
/* Names any expired overlay, and says if the packs are old on @day. If @day is 0, the date of the
 * layers is used. */
void safeguard_summary_add_old_rules (SafeguardSummaryParts *self,
                                      const SafeguardLayers *layers,
                                      SafeguardDayNumber day);
/* Does that too, after saying if the packs are pinned, and if the area's arrangements have expired
 * or are not included. */
void safeguard_summary_add_layer_caveats (SafeguardSummaryParts *self,
                                          const SafeguardLayers *layers,
                                          SafeguardDayNumber day);
/* Adds the @findings that say why a rule or a due date may be wrong. */
void safeguard_summary_add_finding_caveats (SafeguardSummaryParts *self,
                                            const SafeguardLayers *layers,
                                            const GPtrArray *findings);
/* Says if the summary's due dates come from an older edition of the guidance. */
void safeguard_summary_add_edition_caveat (SafeguardSummaryParts *self,
                                           const SafeguardLayers *layers);
/* "Stockport's 2019 arrangements had expired by 31 Dec 2024" (transfer full) */
char *safeguard_summary_describe_expiry (const SafeguardLayers *layers, const char *name);
