/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Syncs a folder of records from a file of rows, or from a folder of a council's standard tables.
 */
#pragma once

#include "night/safeguard-night-private.h"

/* As safeguard_folder_sync(), but it chooses the reader. A folder of tables can only make concerns.
 */
gboolean
safeguard_export_sync (const SafeguardFolderSync *options, SafeguardJson *report, GError **error);
