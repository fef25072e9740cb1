/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* The wording, order and owners of the steps on an incident's checklist. The defaults are in
 * src/packs/defaults, and a pack changes them under `reviews.checklist`. */

#define SAFEGUARD_REVIEW_STEP_MAX_ORDER 1000

/* The steps with every layer's changes, or only the defaults if @layers is NULL. Borrowed. */
GHashTable *safeguard_review_steps_peek (const SafeguardLayers *layers);
/* The value of @key for the step @id, or NULL. */
const SafeguardNode *
safeguard_review_step_get (GHashTable *changes, const char *id, const char *key);
const char *safeguard_review_step_say (GHashTable *changes, const char *id, const char *key);
gboolean safeguard_review_step_is (GHashTable *changes, const char *id, const char *key);
void safeguard_review_steps_check (const SafeguardLayers *layers, SafeguardIssueLog *log);
/* A step's text with placeholders filled from the pairs in @values, such as "{who}" and a name. Any
 * other placeholder stays as it is. (transfer full) (nullable) */
char *safeguard_review_step_fill (GHashTable *changes,
                                  const char *id,
                                  const char *key,
                                  const char *const *values);
