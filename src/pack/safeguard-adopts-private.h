/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-editions-private.h"
#include "safeguard-layers-private.h"

/* The id of the partnership's own pack, in an overlay that has only the changes to it. */
#define SAFEGUARD_PACK_CHANGES_TO "x-changes-to"

/* `adopts` in an overlay makes the model arrangements, or an expired edition, the area's own. */

/* The value of @key under `adopts`; or NULL. */
const SafeguardNode *safeguard_adopts_get (const SafeguardPack *pack, const char *key);
/* The date from which an overlay in @self re-adopts the expired @edition; or 0. */
SafeguardDayNumber safeguard_layers_get_readopted (const SafeguardLayers *self,
                                                   const char *edition);
/* Reports what is wrong with the form of `adopts` in the pack whose tree is @root. */
void safeguard_adopts_check (const SafeguardNode *root, SafeguardIssueLog *log);
/* The highest overlay of @area that is in force on @day and has @key under `adopts`; or NULL. Every
 * adoption has "by". */
SafeguardPack *safeguard_adopts_find (const SafeguardEditions *editions,
                                      const char *area,
                                      SafeguardDayNumber day,
                                      const char *key);
/* The first date after @day on which an adoption of @area starts; or 0. */
SafeguardDayNumber safeguard_adopts_find_start (const SafeguardEditions *editions,
                                                const char *area,
                                                SafeguardDayNumber day);
/* The edition that @overlay re-adopts. Fails if the overlay's area has no such edition. */
SafeguardPack *safeguard_adopts_find_edition (const SafeguardEditions *editions,
                                              const SafeguardPack *overlay,
                                              GError **error);
