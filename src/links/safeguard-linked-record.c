/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Indexes a record's entries by where they were first made.
 *
 * safeguard-copy-id.c gives the layout of a copy's id. Ids outlast erasure, so its digest
 * must never cover content.
 *
 * The digest covers the time when the entry was recorded, which changes if its record is rebuilt.
 * So an equal digest confirms that two entries are the same, but a different one proves nothing. */
#include "safeguard-links-internal.h"

#include <string.h>

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/common/safeguard-stored-note-private.h"
#include "kinds/meeting/safeguard-kind-meeting-private.h"
#include "kinds/process/safeguard-kind-process-private.h"
#include "safeguard-action-plan-private.h"

/* This leaves room for the other parts in an id of 200 bytes. */
#define MAX_NAME_BYTES 168

SafeguardAreaRecord *
safeguard_area_record_copy (SafeguardAreaRecord *self, guint n_events)
{
  SAFEGUARD_HOLD_RECORD (self);
  const GPtrArray *stored = SAFEGUARD_RECORD (self)->events;
  SafeguardAreaRecord *copy = safeguard_area_record_new (self->area, self->kind, self->id);

  copy->overlays = g_strdupv (self->overlays);
  for (guint i = 0; i < MIN (n_events, stored->len); i++)
    safeguard_record_store (SAFEGUARD_RECORD (copy), stored->pdata[i]);

  return copy;
}

const GPtrArray *
safeguard_linked_record_get_events (SafeguardLinkedRecord *self)
{
  return safeguard_history_get_events (safeguard_area_record_peek_history (self->record));
}

static void
free_entry (gpointer data)
{
  SafeguardLinkedEntry *entry = data;

  g_ptr_array_unref (entry->forms);
  g_free (entry->origin);
  g_free (entry->name);
  g_free (entry);
}

SafeguardLinkedRecord *
safeguard_linked_record_new (SafeguardAreaRecord *record)
{
  SafeguardLinkedRecord *self = g_new0 (SafeguardLinkedRecord, 1);

  self->record = g_object_ref (record);
  self->entries = g_ptr_array_new_with_free_func (free_entry);
  self->by_id = g_hash_table_new (g_str_hash, g_str_equal);
  self->by_origin = g_hash_table_new (g_str_hash, g_str_equal);
  self->by_name = g_hash_table_new (g_str_hash, g_str_equal);
  self->by_subject
      = g_hash_table_new_full (safeguard_action_reference_hash, safeguard_action_reference_equal,
                               g_free, (GDestroyNotify)g_ptr_array_unref);
  self->applied = g_hash_table_new (g_str_hash, g_str_equal);

  const GPtrArray *events = safeguard_linked_record_get_events (self);

  for (guint i = 0; i < events->len; i++)
    if (i == 0 || safeguard_event_peek_moment (events->pdata[i])->day < self->start)
      self->start = safeguard_event_peek_moment (events->pdata[i])->day;

  return self;
}

void
safeguard_linked_record_clear_result (SafeguardLinkedRecord *self)
{
  g_clear_pointer (&self->terms, g_hash_table_unref);
  g_clear_pointer (&self->decisions, safeguard_linked_decisions_free);
  g_clear_object (&self->result);
}

void
safeguard_linked_record_free (SafeguardLinkedRecord *self)
{
  g_clear_error (&self->failure);
  safeguard_linked_record_clear_result (self);
  g_clear_pointer (&self->settles, g_hash_table_unref);
  g_hash_table_unref (self->applied);
  g_hash_table_unref (self->by_subject);
  g_hash_table_unref (self->by_name);
  g_hash_table_unref (self->by_origin);
  g_hash_table_unref (self->by_id);
  g_ptr_array_unref (self->entries);
  g_object_unref (self->record);
  g_free (self);
}

static char *
make_origin (const SafeguardAreaRecord *record, SafeguardEvent *event)
{
  /* A row's id is enough, and it must not matter when the row arrived. */
  gboolean is_row = safeguard_event_peek_feed_mark (event) != NULL
                    || (safeguard_event_get_row_origin (event).flags & SAFEGUARD_ROW_FED);
  g_autofree char *stamp = g_strdup_printf ("%s %" G_GINT64_FORMAT, record->kind->name,
                                            is_row ? 0 : safeguard_event_peek_recorded (event));
  g_autofree char *digest = g_compute_checksum_for_string (G_CHECKSUM_SHA256, stamp, -1);
  g_autofree char *name = g_strconcat (record->id, "~", safeguard_event_get_id (event), NULL);
  g_autofree char *shorter = strlen (name) > MAX_NAME_BYTES
                                 ? g_compute_checksum_for_string (G_CHECKSUM_SHA256, name, -1)
                                 : NULL;

  return g_strdup_printf ("%s~%.*s", shorter != NULL ? shorter : name, SAFEGUARD_COPY_DIGEST_LENGTH,
                          digest);
}

static const char *
get_subject (SafeguardEvent *event)
{
  static const char *const fields[] = {"action", "review", "duty"};
  const char *subject = NULL;

  if (event != NULL && safeguard_event_is_of_type (event, SAFEGUARD_LINK_PLAN_COMPLETED))
    return SAFEGUARD_LINK_PLAN_COMPLETED;
  if (event != NULL && safeguard_event_is_of_type (event, SAFEGUARD_EVENT_NOTE_REVIEWED))
    return safeguard_note_review_get_note (event);
  for (guint i = 0; event != NULL && subject == NULL && i < G_N_ELEMENTS (fields); i++)
    subject = safeguard_event_peek_particular (event, fields[i]);

  return subject;
}

void
safeguard_link_index_add (GHashTable *index, const char *key, gpointer value)
{
  GPtrArray *values = g_hash_table_lookup (index, key);

  if (values == NULL)
    g_hash_table_insert (index, (gpointer)key, values = g_ptr_array_new ());
  g_ptr_array_add (values, value);
}

static void
index_subject (SafeguardLinkedRecord *self, SafeguardLinkedEntry *entry, SafeguardEvent *event)
{
  if (get_subject (event) == NULL)
    return;

  g_autofree char *key
      = g_strconcat (safeguard_event_get_event_type (event), "/", get_subject (event), NULL);
  GPtrArray *entries = g_hash_table_lookup (self->by_subject, key);

  if (entries == NULL)
    g_hash_table_insert (self->by_subject, g_steal_pointer (&key), entries = g_ptr_array_new ());
  g_ptr_array_add (entries, entry);
}

static void
index_event (SafeguardLinkedRecord *self, guint position)
{
  SafeguardEvent *event = SAFEGUARD_RECORD (self->record)->events->pdata[position];
  gboolean is_erasure = safeguard_event_is_erasure (event);
  const char *id = safeguard_event_get_id (event);
  const char *changes
      = safeguard_event_peek_particular (event, is_erasure ? "erases" : SAFEGUARD_FIELD_CORRECTS);
  SafeguardLinkedEntry *entry = changes != NULL ? g_hash_table_lookup (self->by_id, changes) : NULL;
  guint version = 0;
  g_autofree char *origin = safeguard_copy_id_read_origin (id, &version);

  if (entry == NULL)
    {
      entry = g_new0 (SafeguardLinkedEntry, 1);
      entry->id = id;
      entry->is_copy = origin != NULL;
      entry->origin
          = entry->is_copy ? g_steal_pointer (&origin) : make_origin (self->record, event);
      entry->first_version = entry->version = version;
      entry->forms = g_ptr_array_new ();
      entry->name
          = g_strndup (entry->origin, strlen (entry->origin) - SAFEGUARD_COPY_DIGEST_LENGTH);
      entry->earlier = g_hash_table_lookup (self->by_name, entry->name);
      g_hash_table_insert (self->by_name, entry->name, entry);
      g_hash_table_insert (self->by_origin, entry->origin, entry);
      g_ptr_array_add (self->entries, entry);
    }
  else
    {
      entry->is_withdrawn |= origin != NULL;
      entry->version = origin != NULL ? version : entry->version + 1;
    }
  entry->is_erased |= is_erasure;
  if (is_erasure)
    entry->erased_at = position;
  else
    entry->position = position;
  g_ptr_array_add (entry->forms, event);
  g_hash_table_insert (self->by_id, (gpointer)id, entry);
  index_subject (self, entry, event);
}

static SafeguardLinkedRecord *
update_indexes (SafeguardLinkedRecord *self)
{
  while (self->n_indexed < SAFEGUARD_RECORD (self->record)->events->len)
    index_event (self, self->n_indexed++);

  return self;
}

const GPtrArray *
safeguard_linked_record_get_entries (SafeguardLinkedRecord *self)
{
  return update_indexes (self)->entries;
}

SafeguardLinkedEntry *
safeguard_linked_record_find (SafeguardLinkedRecord *self, const char *id)
{
  return id != NULL ? g_hash_table_lookup (update_indexes (self)->by_id, id) : NULL;
}

gboolean
safeguard_linked_entry_shares_origin (const SafeguardLinkedEntry *self,
                                      const SafeguardLinkedEntry *other)
{
  return g_str_equal (self->origin, other->origin);
}

/* Whether any version of @entry has the date that @copy was first given. */
static gboolean
shares_date (const SafeguardLinkedEntry *entry, const SafeguardLinkedEntry *copy)
{
  for (guint i = 0; i < entry->forms->len; i++)
    if (safeguard_event_peek_moment (entry->forms->pdata[i])->day
        == safeguard_event_peek_moment (copy->forms->pdata[0])->day)
      return TRUE;

  return FALSE;
}

static gboolean
may_be_same (const SafeguardLinkedEntry *entry, const SafeguardLinkedEntry *copy)
{
  if (safeguard_linked_entry_shares_origin (entry, copy))
    return TRUE;
  /* Erasure leaves only the ids to compare. Two records' own entries can share those by chance. */
  if (entry->is_erased || copy->is_erased)
    return entry->is_copy || copy->is_copy;

  return shares_date (entry, copy);
}

GPtrArray *
safeguard_linked_record_list_copies (SafeguardLinkedRecord *self, const SafeguardLinkedEntry *entry)
{
  GPtrArray *copies = g_ptr_array_new ();
  const SafeguardLinkedEntry *latest = NULL;

  for (SafeguardLinkedEntry *copy
       = g_hash_table_lookup (update_indexes (self)->by_name, entry->name);
       copy != NULL; copy = copy->earlier)
    {
      /* A copy that was made after the erasure was accepted as a different entry. */
      gboolean is_ruled_out = copy->is_erased && latest != NULL
                              && latest->position > copy->erased_at
                              && !safeguard_linked_entry_shares_origin (entry, copy);

      if (is_ruled_out || !may_be_same (entry, copy))
        continue;
      g_ptr_array_add (copies, copy);
      if (latest == NULL && !copy->is_erased)
        latest = copy;
    }

  return copies;
}

SafeguardEvent *
safeguard_linked_record_get_current (SafeguardLinkedRecord *self, const SafeguardLinkedEntry *entry)
{
  SafeguardEvent *event
      = safeguard_history_find (safeguard_area_record_peek_history (self->record), entry->id);

  /* The rules' copy of a review lacks a confirmation that was taken back, or only repeated. */
  if (event != NULL && self->result != NULL && safeguard_note_review_get_note (event) != NULL
      && safeguard_event_get_day_number (event) <= self->result->context.at.day)
    return safeguard_history_find (self->result->context.history, entry->id);

  return event;
}

GPtrArray *
safeguard_linked_record_list_about (SafeguardLinkedRecord *self,
                                    const char *type,
                                    const char *subject)
{
  g_autofree char *key = g_strconcat (type, "/", subject, NULL);
  const GPtrArray *entries
      = subject != NULL ? g_hash_table_lookup (update_indexes (self)->by_subject, key) : NULL;
  GPtrArray *events = g_ptr_array_new ();

  for (guint i = 0; entries != NULL && i < entries->len; i++)
    {
      SafeguardEvent *event = safeguard_linked_record_get_current (self, entries->pdata[i]);

      if (get_subject (event) != NULL
          && safeguard_action_reference_equal (get_subject (event), subject))
        g_ptr_array_add (events, event);
    }

  return events;
}

char *
safeguard_linked_record_make_id (SafeguardLinkedRecord *self, const SafeguardLinkedEntry *entry)
{
  const SafeguardLinkedEntry *last
      = g_hash_table_lookup (update_indexes (self)->by_origin, entry->origin);
  guint counter = last != NULL && last->is_copy
                      ? (guint)g_ascii_strtoull (strrchr (last->id, '.') + 1, NULL, 10) + 1
                      : 0;

  for (;; counter++)
    {
      g_autofree char *id = g_strdup_printf ("%s~%u.%u", entry->origin, entry->version, counter);

      if (!safeguard_record_has_id (SAFEGUARD_RECORD (self->record), id))
        return g_steal_pointer (&id);
    }
}

SafeguardResult *
safeguard_linked_record_evaluate (SafeguardLinkedRecord *self)
{
  if (self->result == NULL && self->failure == NULL)
    self->result
        = safeguard_area_record_evaluate_untimed (self->record, G_MAXINT64, &self->failure);

  return self->result;
}

gboolean
safeguard_linked_record_is_private (SafeguardLinkedRecord *self)
{
  if (self->record->kind == &safeguard_kind_meeting)
    return safeguard_linked_record_evaluate (self) == NULL
           || safeguard_meeting_is_about_child (self->result);
  if (self->record->kind != &safeguard_kind_process)
    return self->record->kind == &safeguard_kind_dispute;

  return safeguard_linked_record_evaluate (self) == NULL
         || !safeguard_stored_process_is_about (self->result, "partnership");
}
