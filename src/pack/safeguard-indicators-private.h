/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* One of a partnership's own indicators of a level, from `thresholds.indicators`. It is both a fact
 * and a row of the table of levels. */
typedef struct
{
  char *fact;
  char *ask;
  const SafeguardNode *node; /* its text is the description, and its parent's key names the level */
  SafeguardPack *pack;
} SafeguardIndicator;

/* The indicators of every layer, lowest first. (transfer full): of SafeguardIndicator. */
GArray *safeguard_indicators_collect (const SafeguardLayers *layers, SafeguardIssueLog *log);
