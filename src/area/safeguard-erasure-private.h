/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-record-private.h"

/* An erasure is added to the end of a record, and a marker takes the place of each event that it
 * removes. Both have this type, and neither is part of the history. */
#define SAFEGUARD_EVENT_ERASED "erased"

/* Whether @event is an erasure or a marker. */
gboolean safeguard_event_is_erasure (SafeguardEvent *event);
/* The id of the event that @erasure names, or NULL for a marker. */
const char *safeguard_erasure_get_target (SafeguardEvent *erasure);
/* Whether @erasure removed only some fields, and whether @name is one of them. */
gboolean safeguard_erasure_has_fields (SafeguardEvent *erasure);
gboolean safeguard_erasure_has_field (SafeguardEvent *erasure, const char *name);
/* Writes the member that takes the place of the erased field @value, in the event @id. */
void safeguard_erasure_write_placeholder (const SafeguardNode *value,
                                          const char *id,
                                          SafeguardJson *json);

/* Hold the record's lock for these functions. */

/* Returns the erasure, borrowed from the record. A new one gets @id. */
SafeguardEvent *safeguard_erasure_apply (SafeguardAreaRecord *record,
                                         const SafeguardEventChange *change,
                                         const char *id,
                                         GError **error);
/* A full record still has room to erase each of its events. */
gboolean safeguard_erasure_check_room (SafeguardAreaRecord *record, GError **error);
/* Checks that the rules accept the record without @event, which is in its history. */
gboolean safeguard_area_record_check_removal (SafeguardAreaRecord *self,
                                              SafeguardEvent *event,
                                              SafeguardMoment now,
                                              GError **error);

/* --- copies of one record, which have not been shared */

/* Whether they have the same id, times and content. */
gboolean safeguard_stored_events_are_equal (SafeguardEvent *one, SafeguardEvent *other);
/* Applies the erasures of @record to the entries of @copy that have the same id and `recorded`.
 * Copies that have diverged use one id for different entries. Returns whether @copy had any text
 * that was erased. */
gboolean safeguard_erasure_apply_to_copy (SafeguardAreaRecord *record, SafeguardAreaRecord *copy);
/* Whether @record starts with the entries of @copy, once its later erasures are applied to them.
 * Only the first @n_shared entries can have been erased, because an erased entry no longer shows
 * whether it was the same as the one in @copy. */
gboolean safeguard_area_record_continues (SafeguardAreaRecord *record,
                                          SafeguardAreaRecord *copy,
                                          guint n_shared);
