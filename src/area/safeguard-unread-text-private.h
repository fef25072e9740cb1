/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives text that was stored with no reading the one that add() would give it, in memory only. */
#pragma once

#include "safeguard-area-record-private.h"

/* If any of the @entries of @record has such text, replaces the array with one that has a copy of
 * that entry, with its readings. The entry keeps the copy, so its text is read only once. @at is
 * the time of the evaluation, and the record must be locked. */
gboolean safeguard_unread_text_read (SafeguardAreaRecord *record,
                                     GPtrArray **entries,
                                     SafeguardMoment at,
                                     GError **error);
/* The set of texts in those @entries that had no stored reading. (transfer container) */
GHashTable *safeguard_unread_text_list (const GPtrArray *entries);
