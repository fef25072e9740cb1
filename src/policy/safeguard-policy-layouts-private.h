/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* Checks that the tables and the process that a pack's document names exist. @name is the
 * document's id, or NULL for all. */
void safeguard_layouts_check_names (const SafeguardLayers *layers,
                                    const char *name,
                                    SafeguardIssueLog *log);
