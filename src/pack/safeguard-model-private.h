/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-amendment-private.h"
#include "safeguard-layers-private.h"

/* The model arrangements fill what an area's own packs lack. They are used for a whole unit, such
 * as one quorum or one escalation process, or not at all. Merging rows or stages would change the
 * area's own rules. */

/* Adds a layer above the national packs, with the units of @model that no local layer has. Call it
 * after safeguard_layers_lapse(), and before the layers are compiled. */
void safeguard_model_add (SafeguardLayers *layers, SafeguardPack *model);

/* The last stage between practitioners, which a dispute reaches only if the partners are split. The
 * process between partners has an ordinary stage with the same id. */
#define SAFEGUARD_MODEL_SPLIT_STAGE "model-lead-partners"

/* An area's own stages never count this one, or take their details from it. @stage may be NULL. */
static inline gboolean
safeguard_model_is_split_stage (const SafeguardNode *stage)
{
  return g_strcmp0 (safeguard_node_say (stage, "id"), SAFEGUARD_MODEL_SPLIT_STAGE) == 0
         && safeguard_node_get (stage, "when") != NULL;
}

/* --- for the files that fit each subject */

typedef struct
{
  SafeguardLayers *layers;
  SafeguardAmendment *model;  /* a copy, from which units are dropped */
  SafeguardAmendment **local; /* for each layer, once something is changed in it */
} SafeguardModelFit;

/* The node at a path such as "governance.votes" in the model's copy; or NULL. */
SafeguardNode *safeguard_model_find (SafeguardModelFit *self, const char *path);
/* The node at @path in the highest layer that is not national; or NULL. @layer may be NULL. */
const SafeguardNode *
safeguard_model_find_local (SafeguardModelFit *self, const char *path, guint *layer);
/* The node at @path in a copy of @layer that may be changed with @amendment. The model's nodes may
 * be put into it, and keep their citations. */
SafeguardNode *safeguard_model_amend_local (SafeguardModelFit *self,
                                            guint layer,
                                            const char *path,
                                            SafeguardAmendment **amendment);
/* Adds the text of every scalar under @node, which may be NULL, to the set @texts. */
void safeguard_model_add_texts (const SafeguardNode *node, GHashTable *texts);
/* Drops the node at @path from the model, if it is there. */
void safeguard_model_drop (SafeguardModelFit *self, const char *path);
/* The same, but only if a local layer has that path too. */
void safeguard_model_yield (SafeguardModelFit *self, const char *path);
/* The same for each entry of the map at @path. */
void safeguard_model_yield_each (SafeguardModelFit *self, const char *path);

/* Each drops the units of its subject that the area has its own rule for. Timescales and gaps that
 * belong to those units are dropped afterwards. */
void safeguard_model_fit_thresholds (SafeguardModelFit *self);
void safeguard_model_fit_governance (SafeguardModelFit *self);
void safeguard_model_fit_reviews (SafeguardModelFit *self);
void safeguard_model_fit_escalation (SafeguardModelFit *self);
void safeguard_model_fit_funding (SafeguardModelFit *self);
