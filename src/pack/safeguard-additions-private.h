/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-adoption-private.h"
#include "safeguard-rule-paths-private.h"

/* An overlay's `add` keeps a unit and changes only what it names. The unit is taken out of the
 * overlay while the model is fitted, so that nothing gives way to it, and is merged in afterwards.
 * The section `casework` has its own additions. */

/* Marks a new process, timescale or topic under `add`, so that no suggestion gives way to it. */
#define SAFEGUARD_PACK_ADDED "x-added"

typedef struct
{
  const char *overlay; /* its id */
  char *path;          /* of the unit */
  const SafeguardNode *written;
} SafeguardAddition;

/* The value of `add` in @node, or NULL. A rule can also have the id "add". */
const SafeguardNode *safeguard_addition_get (const SafeguardNode *node, SafeguardShape shape);
/* Whether there is an `add` anywhere in @node, which is at @path. @path is NULL inside a rule. */
gboolean safeguard_addition_is_in (const SafeguardNode *node, const char *path);

/* Takes the additions out of the overlays. Returns SafeguardAdditions, which borrow from @layers.
 * (transfer full) */
GPtrArray *safeguard_additions_take (SafeguardLayers *layers,
                                     const SafeguardModels *models,
                                     SafeguardIssueLog *log);
void safeguard_additions_merge (const GPtrArray *additions,
                                SafeguardLayers *layers,
                                const SafeguardModels *models,
                                SafeguardIssueLog *log);
