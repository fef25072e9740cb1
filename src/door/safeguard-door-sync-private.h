/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the request type "sync" shares with an area's function. */
#pragma once

#include "safeguard-export-sync-private.h"

/* Reads the rest of @options from @root, runs the sync and writes its @report. */
gboolean safeguard_door_sync_folder (SafeguardFolderSync options,
                                     const SafeguardNode *root,
                                     SafeguardJson *report,
                                     GError **error);
