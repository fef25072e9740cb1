/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-book-private.h"
#include "safeguard-facts-private.h"

/* An event that a book was given, and the values from before it. */
typedef struct
{
  SafeguardFundAct *act; /* borrowed from the book; NULL if the event was rejected */
  SafeguardFunding *funding;
  SafeguardFacts *answers; /* of the business case that it tests; or NULL */
  SafeguardDayNumber review_started;
  gint64 released, paid_at_close; /* of the commitment that it releases */
  guint32 n_accounts;
  guint first_change, end_change; /* of the partners' accounts */
  gboolean adds_names;
} SafeguardUndo;

void safeguard_undo_clear (SafeguardUndo *self);
/* Reads and applies @event, and fills @undo even if it is rejected. */
gboolean safeguard_book_try (SafeguardBook *self,
                             SafeguardEvent *event,
                             SafeguardUndo *undo,
                             GError **error);
/* Undoes an event that has an id, and that no later event depends on. This restores only what
 * decides whether events are accepted, so the book can no longer be used for a statement. */
void safeguard_book_undo (SafeguardBook *self, SafeguardUndo *undo);
