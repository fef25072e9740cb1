/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-listing-private.h"
#include "safeguard-result-private.h"
#include "safeguard-typed-event-private.h"

/* A record's events of one type whose fields a pack declares. */
typedef struct
{
  const SafeguardTypedEvent *type;
  GPtrArray *events; /* those that count, in date order. It may be empty */
  /* A row for each event. The first column is its date, and then each field has one. A value that
   * no longer fits its field is there as text. */
  SafeguardListing *table;
} SafeguardTypedEntries;

void safeguard_fields_add_typed (SafeguardFields *fields, const SafeguardTypedEvent *type);

/* Gives a new @result the entries of @type. @type must last as long as @result.
 * Takes @events. */
void safeguard_typed_entries_read (SafeguardResult *result,
                                   const SafeguardTypedEvent *type,
                                   GPtrArray *events);
/* The same, for the acts of each procedure that @result follows. */
void safeguard_typed_entries_read_acts (SafeguardResult *result);
/* Returns NULL after the last. */
const SafeguardTypedEntries *safeguard_typed_entries_get (SafeguardResult *result, guint position);
void safeguard_typed_entries_add_tables (SafeguardResult *result, GPtrArray *out);
/* Another table, of only some @events of @type. (transfer full) */
SafeguardListing *safeguard_typed_entries_make_table (const SafeguardTypedEvent *type,
                                                      const char *id,
                                                      const char *title,
                                                      const GPtrArray *events);
/* Whether @event gives @choice for @field. */
gboolean safeguard_event_has_choice (SafeguardEvent *event,
                                     const SafeguardTypedField *field,
                                     const char *choice);
