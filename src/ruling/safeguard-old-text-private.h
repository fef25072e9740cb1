/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* Adds the finding "old-text" if an area's pack bases one of @sections on a document that is more
 * than five years old on the date of @layers. @sections ends in NULL, and may be NULL. */
void safeguard_old_text_add_finding (const SafeguardLayers *layers,
                                     const char *const *sections,
                                     GPtrArray *findings);
