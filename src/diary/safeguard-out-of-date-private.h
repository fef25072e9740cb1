/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the last syncs of fed folders did not store, for an answer that has no row for each. */
#pragma once

#include "safeguard-moment-private.h"

typedef struct
{
  char *out_of_date; /* the sentences that a list starts with, or NULL */
  /* The records whose rows were not stored, and those that report danger or other urgent work. */
  guint n_unstored, n_in_danger, n_urgent;
} SafeguardUnsynced;

/* @nights are SafeguardFoundNights, or NULL. The answer is for @day. If that is 0, a folder is
 * never too old. */
SafeguardUnsynced safeguard_unsynced_find (const GArray *nights, SafeguardDayNumber day);
/* Returns NULL if everything was stored, and is up to date. (transfer full) */
char *safeguard_unsynced_describe (const SafeguardUnsynced *self);
void safeguard_unsynced_clear (SafeguardUnsynced *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardUnsynced, safeguard_unsynced_clear)
