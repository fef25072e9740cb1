/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Who made each entry, and what has been done to it since. It is read from the stored events. */
#pragma once

#include "safeguard-result-private.h"

typedef enum
{
  SAFEGUARD_AMENDMENT_CORRECTED,
  SAFEGUARD_AMENDMENT_WITHDRAWN,
  SAFEGUARD_AMENDMENT_PARTLY_ERASED,
  SAFEGUARD_AMENDMENT_ERASED,
} SafeguardAmendmentType;

typedef struct
{
  SafeguardEvent *first;  /* for an entry that was erased, only the marker that took its place */
  SafeguardEvent *latest; /* the last version, even if it was withdrawn */
  SafeguardEvent *last_correction; /* or NULL */
} SafeguardEntryVersions;

typedef struct
{
  SafeguardAmendmentType type;
  SafeguardEvent *event; /* it has the time, the author and the reason */
  const SafeguardEntryVersions *entry;
} SafeguardAmendment;

/* It borrows the result's events. */
typedef struct
{
  GArray *amendments; /* of SafeguardAmendment, in the order in which they were made */

  /*< private >*/
  GPtrArray *entries;
  GHashTable *by_id;
} SafeguardAuditTrail;

SafeguardAuditTrail *safeguard_audit_trail_new (SafeguardResult *result);
void safeguard_audit_trail_free (SafeguardAuditTrail *self);

/* @id is that of any version. Returns NULL if nothing has it. */
const SafeguardEntryVersions *safeguard_audit_trail_find (const SafeguardAuditTrail *self,
                                                          const char *id);
/* Whether the type of @entry is itself a report about a child, such as `sexual-abuse`. */
gboolean safeguard_entry_is_named_after_sign (SafeguardResult *result, SafeguardEvent *entry);
