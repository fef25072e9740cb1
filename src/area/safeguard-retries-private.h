/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-record-private.h"

/* A caller that gives its events ids treats SAFEGUARD_ERROR_DUPLICATE_EVENT as success. So that
 * code must not hide a new event. */

/* Sets the error for @change, whose @id the record already has. The lock must be held. */
void safeguard_retry_reject (SafeguardAreaRecord *record,
                             const SafeguardEventChange *change,
                             const char *id,
                             GError **error);
/* Finds the members of the list @events that are already stored. Returns a set of their nodes, or
 * NULL if an id is used for two events, or if only some of a retry has ids. (transfer container) */
GHashTable *safeguard_retry_find_stored (SafeguardAreaRecord *record,
                                         const SafeguardNode *events,
                                         GError **error);
/* One of @events was rejected. Changes the code of @error if the caller would take it for a retry,
 * and so lose the other new events. */
void safeguard_retry_rule_out (const SafeguardNode *events, guint n_stored, GError **error);
