/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Updates a folder of fed records from one file of their rows, for `safeguard sync`. */
#pragma once

#include <safeguard/safeguard.h>

/* Everything is borrowed. */
typedef struct
{
  SafeguardArea *area;
  const char *kind;
  const char *file, *folder;
  const char *live_from;       /* NULL: a new record takes the date that the others have */
  const char *recorded_by;     /* or NULL */
  const char *const *accepted; /* the records whose missing rows really were deleted; or NULL */
  SafeguardProgressCallback progress; /* it counts records */
} SafeguardFolderSync;

/* Saves each record as soon as it has changed, and returns a report as JSON. A problem with one
 * record is in the report. An error comes before any change, and its path is "live-from" if a new
 * record needs that date. (transfer full) */
char *safeguard_folder_sync (const SafeguardFolderSync *options, GError **error);
