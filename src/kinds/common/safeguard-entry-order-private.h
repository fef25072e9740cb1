/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-history-private.h"

/* An entry is something that an event says, and when that went into the record. An event's date
 * cannot show what its writer knew, because a report is often entered some time after it happened.
 */
typedef struct
{
  SafeguardEvent *event; /* borrowed from the history */
  guint number;          /* higher for an entry that was made later; from 1 */
  gint64 recorded;       /* G_MININT64 if it is not known, as in a converted file */
} SafeguardEntry;

typedef struct _SafeguardEntryOrder SafeguardEntryOrder;

/* The first call must be during the evaluation, after the history has stopped changing. */
const SafeguardEntryOrder *safeguard_entry_order_peek (SafeguardResult *result);
/* @history must outlive it, and must not change. */
SafeguardEntryOrder *safeguard_entry_order_new (SafeguardHistory *history);
void safeguard_entry_order_free (SafeguardEntryOrder *self);
/* The entry that gave @field its current value, which may be a correction. If @field is NULL, it is
 * the entry that first added @event. */
SafeguardEntry safeguard_entry_order_find (const SafeguardEntryOrder *self,
                                           SafeguardEvent *event,
                                           const char *field);

/* The same for an event of @result. */
SafeguardEntry
safeguard_result_find_entry (SafeguardResult *result, SafeguardEvent *event, const char *field);

SafeguardDayNumber safeguard_entry_get_day (const SafeguardEntry *self);
/* How many days after its date the entry was made, or G_MAXINT if that is not known. */
int safeguard_entry_get_delay (const SafeguardEntry *self);
gboolean safeguard_entry_is_dated_before (const SafeguardEntry *self, const SafeguardEntry *other);
/* Whether @answer, which may be a decision, was given by someone who could have known of @report.
 */
gboolean safeguard_entry_covers (const SafeguardEntry *answer, const SafeguardEntry *report);
