/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-request-private.h"

/* A record with no events. (transfer full) */
SafeguardAreaRecord *
safeguard_area_record_new (SafeguardArea *area, const SafeguardKind *kind, const char *id);
/* Borrows the string @name of a stored object. */
gboolean safeguard_stored_get_string (const SafeguardNode *map,
                                      const char *name,
                                      gboolean is_required,
                                      const char **out,
                                      GError **error);
/* Where an event that is being loaded comes from. */
typedef enum
{
  SAFEGUARD_FROM_TYPED_RECORD,
  SAFEGUARD_FROM_FED_RECORD,
  SAFEGUARD_FROM_SIMPLE_FILE,
} SafeguardEventOrigin;

/* An error names the event. */
gboolean safeguard_area_record_store_node (SafeguardAreaRecord *self,
                                           const SafeguardNode *event,
                                           SafeguardEventOrigin origin,
                                           GError **error);
/* The id for an event's name in a simple file, such as "c-and-f" for "C&F". (transfer full)
 * (nullable) */
char *safeguard_record_hyphenate (const char *type);
/* Adds each of @events as safeguard_area_record_add() would, and returns the last. If one fails,
 * the earlier ones stay, so discard the record. */
SafeguardEvent *safeguard_area_record_add_new (SafeguardAreaRecord *self,
                                               const SafeguardNode *events,
                                               GError **error);
