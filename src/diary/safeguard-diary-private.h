/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-diary-entry-private.h"
#include "safeguard-due-wheel-private.h"
#include "safeguard-hold-private.h"

/* Each entry has a slot, a number that it keeps while it is in the diary; the wheel knows entries
 * by it. */
struct _SafeguardDiary
{
  GObject parent_instance;

  GRecMutex lock;        /* of all that follows */
  GPtrArray *slots;      /* SafeguardDiaryEntry, owned; NULL where a slot is free */
  GArray *free_slots;    /* gint32 */
  GHashTable *records;   /* GRefString -> GArray of gint32: the slots of a record */
  GHashTable *undated;   /* set of slots, as GINT_TO_POINTER */
  GHashTable *repeating; /* likewise: of dated entries that repeat or have a range */
  /* GRefString -> GPtrArray of SafeguardDiaryEntry: what a calendar may still have of a record,
   * though it is met, or has its round on another day. */
  GHashTable *earlier;
  GHashTable *revisions;  /* GRefString -> SafeguardRevisions */
  gboolean skips_earlier; /* set before first use, if no calendar file will be written */
  SafeguardDueWheel *wheel;
};

/* For an array in which places are free. */
void safeguard_diary_unref_entry (gpointer entry);
/* Puts another entry in the place of one, which the caller lets go of once the lock is open. */
SafeguardDiaryEntry *
safeguard_diary_replace (SafeguardDiary *self, gint32 slot, SafeguardDiaryEntry *entry);
/* Keeps an entry that is none now among the earlier ones of its record. */
void safeguard_diary_keep_earlier (SafeguardDiary *self, SafeguardDiaryEntry *entry);
/* The dated entries of a window of days, rounds among them, in due order; 0 is no bound.
 * (transfer full): an array of owned SafeguardDiaryEntry. Unless @earlier is NULL, it gets the
 * earlier ones of the same instant, of which some may be open still. */
GPtrArray *safeguard_diary_find (SafeguardDiary *self,
                                 SafeguardDayNumber from,
                                 SafeguardDayNumber to,
                                 GPtrArray **earlier);
