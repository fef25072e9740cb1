/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-record-private.h"

/* Records that come from another council or another system. */

#define SAFEGUARD_EVENT_TRANSFERRED "transferred"
#define SAFEGUARD_EVENT_IMPORTED "imported"
#define SAFEGUARD_MAX_TRANSFERS 50

/* As safeguard_area_transfer(). @fields is a map, or NULL. */
SafeguardAreaRecord *safeguard_area_transfer_node (SafeguardArea *self,
                                                   SafeguardAreaRecord *record,
                                                   const SafeguardNode *fields,
                                                   GError **error);
/* (transfer full) */
SafeguardFields *safeguard_transfer_describe (void);
/* Checks a change to an event "transferred". The arguments are those of a kind's check(). */
gboolean safeguard_transfer_check (const SafeguardContext *context,
                                   SafeguardEvent *event,
                                   SafeguardEvent *replaced,
                                   GError **error);
/* Adds the member "overlays", with the ids of those that were loaded for @area, if there are any.
 */
void safeguard_transfer_write_overlays (SafeguardArea *area, SafeguardJson *json);
/* Fails unless @area has every pack in the list "overlays" of @map. */
gboolean
safeguard_transfer_check_overlays (SafeguardArea *area, const SafeguardNode *map, GError **error);
/* Adds a warning if the result's area lacks an overlay that the transfer @event names. */
void safeguard_transfer_warn (SafeguardResult *result, SafeguardEvent *event);
/* The council that had @record at @at, as known at @known, or when @entry was added. @at and @entry
 * may be NULL. Returns @current if the packs lack that council. (transfer full) */
SafeguardArea *safeguard_transfer_find_area (SafeguardAreaRecord *record,
                                             SafeguardArea *current,
                                             const SafeguardMoment *at,
                                             gint64 known,
                                             SafeguardEvent *entry);
/* Adds the list @events to a new record, as safeguard_area_import_record() does. */
gboolean safeguard_area_record_add_all (SafeguardAreaRecord *self,
                                        const SafeguardNode *events,
                                        GError **error);
/* Fails unless @fields, which may be NULL, has a value for "at". */
gboolean safeguard_import_require_date (const SafeguardNode *fields, GError **error);
