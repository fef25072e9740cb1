/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Syncs a folder of records from a file of rows, or from a folder of a council's standard tables.
 */
#pragma once

#include "night/safeguard-night-private.h"
#include "safeguard-case-rows-private.h"

/* Gives @source a record for each child in the dataset who has open work. An ID that has too
 * many rows goes in the set @too_large instead. It changes the history. */
void safeguard_export_map_open_cases (SafeguardCaseRows *rows,
                                      GHashTable *too_large,
                                      SafeguardSource *source);
/* As safeguard_folder_sync(), but it chooses the reader. A folder of tables can only make concerns.
 */
gboolean
safeguard_export_sync (const SafeguardFolderSync *options, SafeguardJson *report, GError **error);
