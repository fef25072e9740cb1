/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-amendment-private.h"
#include "safeguard-layers-private.h"

/* Where the model arrangements come from. They are loaded only if they are needed. */
typedef struct
{
  SafeguardPack *(*get) (guint year); /* borrowed; NULL if there is no model of that year */
  guint latest;
  SafeguardPack *(*get_patterns) (void); /* borrowed */
} SafeguardModels;

/* Completes @layers before they are compiled. It expands the short forms of the overlays, adds the
 * rules that they adopt, and adds suggestions if the layers want them. Call it after
 * safeguard_layers_lapse(). */
void safeguard_adoption_apply (SafeguardLayers *layers,
                               const SafeguardModels *models,
                               SafeguardIssueLog *log);

/* Drops the units that @except names from a copy of the model. */
void safeguard_adoption_leave_out (SafeguardAmendment *model,
                                   const SafeguardNode *except,
                                   SafeguardIssueLog *log);
