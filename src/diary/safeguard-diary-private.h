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
  /* From a record's GRefString to a GPtrArray of SafeguardDiaryEntry. These are met or moved, but a
   * calendar may still have them. */
  GHashTable *earlier;
  GHashTable *revisions;   /* GRefString -> SafeguardRevisions */
  gboolean skips_earlier;  /* set before first use, if no calendar file will be written */
  GHashTable *listed;      /* borrowed, while copies of one record are put: the tasks so far */
  GHashTable *owner_cache; /* borrowed; NULL unless a filter will read the owners of the entries */
  struct SafeguardCalendarGaps *gaps; /* borrowed; NULL if no dates can be missing */
  SafeguardDueWheel *wheel;
};

/* Accepts NULL, for arrays with free slots. */
void safeguard_diary_unref_entry (gpointer entry);
/* Replaces an entry. The caller releases the old one after unlocking. */
SafeguardDiaryEntry *
safeguard_diary_replace (SafeguardDiary *self, gint32 slot, SafeguardDiaryEntry *entry);
/* Adds a cancelled entry to its record's earlier ones. */
void safeguard_diary_keep_earlier (SafeguardDiary *self, SafeguardDiaryEntry *entry);
/* The dated SafeguardDiaryEntry items in a period, including repeats, in order. 0 means no bound.
 * @earlier, unless NULL, gets the earlier entries from the same snapshot, some of which may still
 * be open. The result then also has the calendar events of undated entries. (transfer full) */
GPtrArray *safeguard_diary_find (SafeguardDiary *self,
                                 SafeguardDayNumber from,
                                 SafeguardDayNumber to,
                                 GPtrArray **earlier);

/* The time that is left, in words. Once a date has passed, every entry of a list counts in days,
 * whatever its timescale's unit. @at may be NULL. (transfer full) (nullable) */
char *safeguard_diary_entry_describe_left (SafeguardDiaryEntry *self, GDateTime *at);
