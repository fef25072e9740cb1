/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What other modules may call to make a record equal to the rows of a source. */
#pragma once

#include "safeguard-node-private.h"

/* The most rows in one call, unless the kind of record allows fewer events. */
#define SAFEGUARD_SYNC_MAX_ROWS 50000

typedef enum
{
  SAFEGUARD_SYNC_COLUMN_ROW,
  SAFEGUARD_SYNC_COLUMN_EVENT,
  SAFEGUARD_SYNC_COLUMN_OUTCOME,
  SAFEGUARD_SYNC_COLUMN_WHY,
  SAFEGUARD_SYNC_COLUMN_PROBLEM,
} SafeguardSyncColumn;

/* What happens to missing rows that `accept` does not list. */
typedef enum
{
  SAFEGUARD_MISSING_USUAL, /* they are retracted, unless there are too many */
  SAFEGUARD_MISSING_KEPT,
  SAFEGUARD_MISSING_RETRACTED,
} SafeguardMissingRows;

/* As safeguard_area_record_sync(), but an error does not report danger. @fields is a map, or NULL.
 * (transfer full) */
SafeguardTable *safeguard_area_record_sync_node (SafeguardAreaRecord *self,
                                                 const SafeguardNode *rows,
                                                 const SafeguardNode *fields,
                                                 SafeguardMissingRows missing,
                                                 GError **error);
