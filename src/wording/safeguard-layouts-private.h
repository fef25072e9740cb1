/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* The documents under `record-documents`, with libsafeguard's own. Each is a node whose key is the
 * document's name. They have not been checked. (transfer container) */
GPtrArray *safeguard_layouts_list (const SafeguardLayers *layers);
gboolean safeguard_layout_is_default (const SafeguardNode *layout);
void safeguard_layouts_check (const SafeguardLayers *layers, SafeguardIssueLog *log);
