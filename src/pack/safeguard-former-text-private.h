/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* A short pack keeps rules from an old or replaced source under this key, in their usual sections.
 * They set no level, stage or date, but stored records and existing overlays may use their ids.
 * `judged` gives the response of each old level, lowest first. */
#define SAFEGUARD_PACK_FORMER "x-former"

/* The node at @path under that key, in the highest layer that has it; or NULL. */
const SafeguardNode *safeguard_former_text_find (const SafeguardLayers *layers, const char *path);
/* Whether @id is the highest of the old levels. */
gboolean safeguard_former_text_is_highest_level (const SafeguardLayers *layers, const char *id);
/* Brings back the rules that the partnership has adopted, or that one of its overlays builds on. */
void safeguard_former_text_restore (SafeguardLayers *layers);
