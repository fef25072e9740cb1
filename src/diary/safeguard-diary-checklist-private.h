/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "area/safeguard-plan-private.h"
#include "safeguard-diary-entry-private.h"
#include "safeguard-owner-reader-private.h"

/* Adds the entries of @ruling to @open, which is empty. Unless @ended is NULL, it gets the entries
 * that an earlier calendar file may have. @record is a GRefString. Open entries get their owners
 * as data only with an @owner_cache. */
void safeguard_diary_list_entries (char *record,
                                   SafeguardRuling *ruling,
                                   GHashTable *owner_cache,
                                   GPtrArray *open,
                                   GPtrArray *ended);
/* Adds an entry to @out for each booking, whether or not it still applies. */
void safeguard_diary_list_bookings (char *record, SafeguardResult *result, GPtrArray *out);
/* Notes what would be recorded to complete @item, such as a payment from the police for one year.
 * A task that starts again has another id, but the same entry completes it. */
void safeguard_diary_entry_identify_task (SafeguardDiaryEntry *self,
                                          const SafeguardItemParts *item);
/* Sets is_still_open on each of a result's @ended entries, by whether @open has its task. */
void safeguard_diary_mark_open_tasks (const GPtrArray *open, GPtrArray *ended);
/* The same for the entries that only an earlier revision has, which are those from @start on. */
void safeguard_diary_mark_revised_tasks (const GPtrArray *open, GPtrArray *revised, guint start);
/* Gives the entries of @result the titles and agencies that a calendar may show. */
void safeguard_diary_word_events (SafeguardResult *result,
                                  SafeguardOwnerReader *reader,
                                  GPtrArray *open,
                                  GPtrArray *ended);

/* The earlier revisions of a record whose due dates may have left no trace on its checklist.
 * Immutable, and counted with g_atomic_rc_box_acquire(). */
typedef struct _SafeguardRevisions SafeguardRevisions;

/* Returns NULL if there are none. It keeps @open and @ended, the entries of @ruling. */
SafeguardRevisions *
safeguard_revisions_new (char *record, SafeguardRuling *ruling, GPtrArray *open, GPtrArray *ended);
void safeguard_revisions_unref (gpointer self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardRevisions, safeguard_revisions_unref)
/* Evaluates the revisions, and adds the entries that only they have to @out. */
void safeguard_revisions_list_entries (const SafeguardRevisions *self, GPtrArray *out);

/* The area in the UIDs of a result, as an interned string. */
const char *safeguard_diary_name_area (SafeguardRuling *ruling);
