/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* An area, and the files and ids of its records. */
#pragma once

#include <glib.h>

#include "safeguard-node-private.h"

/* --- safeguard-area.c */

/* As safeguard_area_open_full(). @now has a time, or no day for the real time. */
SafeguardArea *safeguard_area_new (const char *name,
                                   SafeguardCatalogue *catalogue,
                                   SafeguardMoment now,
                                   GError **error);
SafeguardCatalogue *safeguard_area_peek_catalogue (SafeguardArea *self);
/* The name that the area was opened with, such as a district. */
const char *safeguard_area_get_opened_name (SafeguardArea *self);
/* The area's current date and time. */
SafeguardMoment safeguard_area_get_now (SafeguardArea *self);
/* The policy on @day, with the model arrangements. (transfer full) */
SafeguardPolicy *
safeguard_area_get_policy (SafeguardArea *self, SafeguardDayNumber day, GError **error);

/* --- area day */

/* Before the area is shared: makes every record use the rules of @day, unless that is 0. */
void safeguard_area_set_policy_day (SafeguardArea *self, SafeguardDayNumber day);

/* --- safeguard-area-partnership.c */

/* The name of the partnership under @policy. It is never made from an id. (transfer full) */
char *safeguard_area_name_partnership (SafeguardArea *self, SafeguardPolicy *policy);
/* The area ids of its councils. (transfer full) */
char **safeguard_area_list_councils (SafeguardArea *self, SafeguardPolicy *policy);
/* Whether the area @other, which may be NULL, is this one or shares an overlay with it. */
gboolean safeguard_area_shares_partnership (SafeguardArea *self, const char *other);
/* Opens the area @name with the same packs and dates. (transfer full) */
SafeguardArea *safeguard_area_open_other (SafeguardArea *self, const char *name, GError **error);

/* --- safeguard-area-file.c */

/* Reads the file of a record, and converts it to UTF-8. A NUL follows the bytes. If the file is too
 * large or is not text, @salvaged gets the text to search for danger. */
GBytes *safeguard_area_file_read (const char *path, GBytes **salvaged, GError **error);

/* --- safeguard-random-id.c */

/* A random UUID that does not repeat after fork() or g_random_set_seed(). (transfer full) */
char *safeguard_make_random_id (void);

/* --- safeguard-copy-id.c */

#define SAFEGUARD_COPY_DIGEST_LENGTH 8

/* Returns NULL unless an update made @id. (transfer full) */
char *safeguard_copy_id_read_origin (const char *id, guint *version);
/* Whether an update made @id. */
gboolean safeguard_event_id_is_copy (const char *id);

/* --- safeguard-record-text.c */

/* The text of a stored record. A long one is read an event at a time, because the reader limits the
 * size of one document. */
typedef struct
{
  SafeguardDocument *head; /* the record; its list of events is empty if @next is set */
  const char *next;        /* the first event that has not been read, or NULL */
  GPtrArray *ends;         /* the comma or bracket after each event; or NULL */
  guint n_read;
  const char *rest; /* the comma or bracket after the list, if @next is set */
} SafeguardRecordText;

/* @text must outlive @self. */
gboolean safeguard_record_text_open (SafeguardRecordText *self,
                                     const char *text,
                                     gsize length,
                                     GError **error);
/* Reads the rest of the events, and makes the record. (transfer full) */
SafeguardAreaRecord *
safeguard_record_text_load (SafeguardRecordText *self, SafeguardArea *area, GError **error);
void safeguard_record_text_clear (SafeguardRecordText *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardRecordText, safeguard_record_text_clear)

/* Whether @text has the member "safeguard-record", even if the rest of it is damaged. */
gboolean safeguard_text_is_stored_record (const char *text, gsize length);

/* --- safeguard-list-omissions.c */

/* The stored records whose work may be missing from a list. Every list must say so, or it would
 * read as an all-clear. */
typedef struct
{
  guint n_unreadable, n_without_overlays, n_diverged;
  guint n_unstored; /* those with rows that the last sync did not store */
} SafeguardListOmissions;

/* One or two sentences, or NULL if the list is complete. (transfer full) */
char *safeguard_list_omissions_describe (SafeguardListOmissions self);

/* Such as "a.csv, b.csv and 3 more". (transfer full) */
char *safeguard_list_omissions_name (const GPtrArray *names);
/* A sentence about the @copies that were not used, and the other files in the folder. Neither makes
 * a list incomplete. Returns NULL if there are none. (transfer full) */
char *safeguard_list_omissions_describe_spare (const GPtrArray *copies, guint n_other_files);

/* --- migration */

/* The date when safeguard_area_import_record() made the record. Only the library writes it, and
 * only if the events came with their own `recorded` times, which would otherwise give that date. */
#define SAFEGUARD_FIELD_MIGRATED_ON "migrated-on"
