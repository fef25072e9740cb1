/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The wording, order and owners of the steps on an incident's checklist. The defaults are in
 * src/packs/defaults, and a pack changes them under `reviews.checklist`. */
#pragma once

#include "safeguard-layers-private.h"

#define SAFEGUARD_REVIEW_STEP_MAX_ORDER 1000

/* The keys that every checklist needs, read once for each policy. A missing key is NULL. */
typedef struct
{
  const char *name, *to_do, *done, *who, *headline, *brief, *why, *stage, *clock, *due_with;
  const char **after, **until, **waits_for, **why_after, **hidden_after, **advice_on;
  GListModel *citations; /* those under `cite` */
  gboolean in_summary;
  gint64 order;
  GPtrArray *values; /* the nodes of all its keys, with the highest layer's first */
} SafeguardReviewStep;

/* The steps with every layer's changes, or only the defaults if @layers is NULL. Borrowed. */
GHashTable *safeguard_review_steps_peek (const SafeguardLayers *layers);
/* Returns a step with no keys if @id is unknown. */
const SafeguardReviewStep *safeguard_review_step_find (GHashTable *changes, const char *id);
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
