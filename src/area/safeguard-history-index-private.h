/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-history-private.h"

/* These let a change be checked without reading every event. Their results are borrowed until the
 * next change. */

/* The first and the earliest event of each type, in that order. A kind's find_day() must need no
 * others. A shared history gives all its events. */
const GPtrArray *safeguard_history_get_firsts (SafeguardHistory *self);
/* Whether an event other than @except agrees the action that @event names. The history must be a
 * record's own. */
gboolean
safeguard_history_is_agreed (SafeguardHistory *self, SafeguardEvent *event, SafeguardEvent *except);
/* The same, for the recommendation that @event names. */
gboolean safeguard_history_is_recommended (SafeguardHistory *self,
                                           SafeguardEvent *event,
                                           SafeguardEvent *except);
/* The events of a record's own history, with NULL where one was retracted. */
const GPtrArray *safeguard_history_get_slots (SafeguardHistory *self);
/* The slot of @event, or of the event that it corrects. Otherwise, the number of slots. */
guint safeguard_history_find_slot (SafeguardHistory *self, SafeguardEvent *event);

typedef struct
{
  SafeguardEvent *event; /* its last version */
  guint n_versions;      /* how many of safeguard_history_get_versions() were stored before */
} SafeguardRetraction;

/* In the order in which they were stored. NULL after the last. */
const SafeguardRetraction *safeguard_history_get_retraction (SafeguardHistory *self,
                                                             guint position);
