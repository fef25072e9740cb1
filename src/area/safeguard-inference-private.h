/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Events that the rules infer from an entry. Nobody entered them, so no document may print one. */
#pragma once

#include "safeguard-history-private.h"

typedef struct
{
  const char *type;
  const char *field, *value; /* one field for the inferred event; or NULL */
  gboolean keeps_fields;     /* it has the entry's other fields too */
  gboolean keeps_entry;      /* the entry stays, and the inferred event follows it */
  const char *child;         /* the id of the child that it is about; or NULL */
} SafeguardInference;

/* Puts an inferred event in place of the entry at @position, or after it, in a history that has not
 * been shared. It has the entry's id and times, and safeguard_event_peek_source() gives the entry.
 * Returns the inferred event, which is borrowed. */
SafeguardEvent *
safeguard_history_infer (SafeguardHistory *self, guint position, SafeguardInference inference);
/* Whether @event was inferred from an entry that is still in the history. */
gboolean safeguard_history_has_source (SafeguardHistory *self, SafeguardEvent *event);
