/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* The start of the file name of each model. */
#define SAFEGUARD_MODEL_PREFIX "model-"
/* The model that is suggested. */
#define SAFEGUARD_MODEL_YEAR 2026
/* The first version of the packs that has a model. */
#define SAFEGUARD_MODEL_FIRST_PACKS "2026.12.27"

/* The model of that year, which lives as long as the process; NULL if there is none. */
SafeguardPack *safeguard_bundled_model_get (guint year);
/* Asks for its suggestions in @layers, if it covers their date and they have the national rules
 * that it refers to. */
void safeguard_bundled_model_suggest (SafeguardLayers *layers);
/* The model's patterns, which are a pack of their own. Borrowed. */
SafeguardPack *safeguard_bundled_model_get_patterns (void);
