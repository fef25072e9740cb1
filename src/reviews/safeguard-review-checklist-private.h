/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* The wording, order and owners of the steps on an incident's checklist. The defaults are in
 * src/packs/defaults, and a pack changes them under `reviews.checklist`. */

/* The value of @key for the step @id, or NULL. */
const SafeguardNode *
safeguard_review_step_get (const SafeguardLayers *layers, const char *id, const char *key);
const char *
safeguard_review_step_say (const SafeguardLayers *layers, const char *id, const char *key);
void safeguard_review_steps_check (const SafeguardLayers *layers, SafeguardIssueLog *log);

/* To read several keys of a step, list its node in each layer once, and pick from those.
 * (transfer container) */
GPtrArray *safeguard_review_step_list_versions (const SafeguardLayers *layers, const char *id);
const SafeguardNode *safeguard_review_step_pick (const GPtrArray *versions, const char *key);
