/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Puts a source's rows through the usual checks, by adding them to an empty record. */
#include "safeguard-feed-internal.h"

#include "safeguard-area-import-private.h"
#include "safeguard-area-transfer-private.h"
#include "safeguard-casework-private.h"

/* A rejected row is tried after each later row, but only this many times for each row in the
 * record. After that it is tried only at the end, so that the time stays linear. */
#define RETRIES_PER_ROW 20

/* --- reading the rows */

static gboolean
is_for_ordering (const SafeguardNode *value)
{
  return g_str_equal (value->key, "type") || g_str_equal (value->key, "recorded")
         || g_str_equal (value->key, "sequence");
}

/* A table has a column for every type's fields, so most of a row's values are empty. This makes two
 * maps that share the others: the whole row, and the event's fields, which are its tail. */
static void
copy_values (SafeguardSyncRow *self)
{
  SafeguardNode *maps = self->nodes = g_new (SafeguardNode, self->given->n_children + 2);
  SafeguardNode *next = maps + 2;

  for (guint part = 0; part < 2; part++)
    {
      maps[part] = *self->given;
      maps[part].first = next;
      SAFEGUARD_NODE_FOREACH (value, self->given)
        if (is_for_ordering (value) == (part == 0) && !safeguard_value_is_empty (value)
            && !safeguard_node_is_nothing (value))
          {
            *next = *value;
            next->next = next + 1;
            next++;
          }
    }
  /* Every row has an id, so neither map is empty. */
  next[-1].next = NULL;
  for (guint part = 0; part < 2; part++)
    maps[part].n_children = (guint)(next - maps[part].first);
  self->fields = &maps[1];
}

static gboolean
has_not_held (const SafeguardRow *row)
{
  if (!g_str_equal (row->type, SAFEGUARD_EVENT_IMPORTED))
    return FALSE;
  SAFEGUARD_NODE_FOREACH (value, row->node)
    {
      g_autofree char *name = safeguard_name_to_id (value->key);

      if (g_str_equal (name, SAFEGUARD_FIELD_NOT_HELD))
        return TRUE;
    }

  return FALSE;
}

static void
read_given (SafeguardSyncRow *self)
{
  copy_values (self);
  safeguard_row_init (&self->row, self->nodes);
  self->rejection = g_steal_pointer (&self->row.error);
  /* The row may spell its date as a midnight. */
  if (self->row.at.day != 0 && !self->row.at.has_time)
    ((SafeguardNode *)safeguard_node_get (self->fields, "at"))->text = self->date
        = safeguard_day_number_to_iso (self->row.at.day);
  if (self->rejection == NULL && has_not_held (&self->row)
      && self->row.keys[SAFEGUARD_ROW_RECORDED] == SAFEGUARD_NOT_GIVEN)
    safeguard_field_error_with_remedy (&self->rejection, SAFEGUARD_ERROR_MISSING_KEY, "recorded",
                                       "Give the date when the case was moved to this system.",
                                       "'not-held' needs the date of the migration");
}

static void
read_missing (SafeguardSyncRow *self)
{
  SafeguardEvent *version = self->logged->version;
  const SafeguardFeedMark *mark = safeguard_event_peek_feed_mark (version);

  self->document = safeguard_document_copy_except (
      "row", safeguard_event_peek_payload (version, NULL), (const char *const[]){NULL});
  safeguard_row_init (&self->row, safeguard_document_get_root (self->document));
  safeguard_row_set_type (&self->row, safeguard_event_get_event_type (version));
  self->row.id = self->id;
  self->row.at = *safeguard_event_peek_moment (version);
  self->row.keys[SAFEGUARD_ROW_TIME]
      = self->row.at.has_time ? self->row.at.instant : SAFEGUARD_NOT_GIVEN;
  self->row.keys[SAFEGUARD_ROW_SEQUENCE] = mark->sequence;
  self->row.keys[SAFEGUARD_ROW_RECORDED] = mark->recorded;
}

static gboolean
names_erased_row (const SafeguardSync *self, const SafeguardRow *row)
{
  for (char **id = row->names; id != NULL && *id != NULL; id++)
    {
      const SafeguardLoggedRow *named = g_hash_table_lookup (self->log.by_id, *id);

      if (named != NULL && named->version == NULL)
        return TRUE;
    }

  return FALSE;
}

/* Reading a note is slow. It depends on other rows only through the date when a record starts. */
static gboolean
is_lone_note (const SafeguardSync *self, const SafeguardRow *row)
{
  return self->record->kind->find_day == NULL && g_str_equal (row->type, SAFEGUARD_EVENT_NOTE);
}

static gboolean
keeps_stored_event (const SafeguardSync *self, const SafeguardSyncRow *row)
{
  if (row->given == NULL)
    return !safeguard_event_is_of_type (row->logged->version, SAFEGUARD_EVENT_ROW_REJECTED);

  return row->is_unchanged && row->rejection == NULL
         && safeguard_sync_row_peek_mark (row)->rejected == NULL
         && (is_lone_note (self, &row->row) || names_erased_row (self, &row->row));
}

static void
read_rows (SafeguardSync *self)
{
  for (guint i = 0; i < self->rows->len; i++)
    {
      SafeguardSyncRow *row = self->rows->pdata[i];

      (row->given != NULL ? read_given : read_missing) (row);
      if (row->rejection == NULL && has_not_held (&row->row))
        safeguard_feed_times_add_migration (&self->times, row->row.keys[SAFEGUARD_ROW_RECORDED]);
    }
  for (guint i = 0; i < self->rows->len; i++)
    {
      SafeguardSyncRow *row = self->rows->pdata[i];

      row->is_final = keeps_stored_event (self, row);
      if (row->is_final)
        row->event = safeguard_logged_row_read (row->logged, &self->times);
    }
}

/* --- adding them */

SafeguardEvent *
safeguard_sync_add_row (const SafeguardSync *self,
                        SafeguardAreaRecord *trial,
                        const SafeguardSyncRow *row,
                        GError **error)
{
  if (row->is_final)
    {
      safeguard_record_store (SAFEGUARD_RECORD (trial), row->event);
      return row->event;
    }

  g_autoptr (GDateTime) recorded = safeguard_feed_times_find_recorded (
      &self->times, row->row.at.day, row->row.keys[SAFEGUARD_ROW_RECORDED]);
  SafeguardEventChange change
      = {.type = row->has_remnant ? row->row.type : safeguard_node_say (row->nodes, "type"),
         .fields = row->fields,
         .now = self->now,
         .recorded = recorded,
         .is_imported = TRUE};
  SafeguardEvent *event = safeguard_area_record_change (trial, &change, error);

  if (event != NULL)
    safeguard_event_set_row_flags (event,
                                   safeguard_feed_times_find_flags (&self->times, row->row.at.day));

  return event;
}

static SafeguardAreaRecord *
make_trial (const SafeguardSync *self)
{
  return safeguard_area_record_new (self->record->area, self->record->kind, self->record->id);
}

GPtrArray *
safeguard_sync_try_order (const SafeguardSync *self, const GPtrArray *rows)
{
  g_autoptr (SafeguardAreaRecord) trial = make_trial (self);

  for (guint i = 0; i < rows->len; i++)
    if (safeguard_sync_add_row (self, trial, rows->pdata[i], NULL) == NULL)
      return NULL;

  return g_ptr_array_ref (SAFEGUARD_RECORD (trial)->events);
}

static gboolean
admit (SafeguardSync *self, SafeguardAreaRecord *trial, SafeguardSyncRow *row, GError **error)
{
  SafeguardEvent *event = safeguard_sync_add_row (self, trial, row, error);

  if (event == NULL)
    return FALSE;
  g_set_object (&row->event, event);
  row->is_final |= is_lone_note (self, &row->row);
  if (!row->has_remnant)
    g_clear_error (&row->rejection);
  g_ptr_array_add (self->ordered, row);

  return TRUE;
}

/* Admits the rows that have become acceptable, and leaves the others in @waiting. */
static gboolean
retry (SafeguardSync *self, SafeguardAreaRecord *trial, GPtrArray *waiting)
{
  guint n_before = waiting->len, n = 0;

  for (guint i = 0; i < n_before; i++)
    if (!admit (self, trial, waiting->pdata[i], NULL))
      waiting->pdata[n++] = waiting->pdata[i];
  g_ptr_array_set_size (waiting, (int)n);

  return n < n_before;
}

/* Sorts @rows and adds them. A rejected row waits for the first later row that makes it acceptable.
 * Returns the record. (transfer full) */
static SafeguardAreaRecord *
admit_all (SafeguardSync *self, GPtrArray *rows)
{
  SafeguardAreaRecord *trial = make_trial (self);
  g_autoptr (GPtrArray) waiting = g_ptr_array_new ();
  gint64 n_retries = (gint64)RETRIES_PER_ROW * rows->len;

  safeguard_rows_sort (rows, SAFEGUARD_TIES_BY_WORK);
  g_ptr_array_set_size (self->ordered, 0);
  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardSyncRow *row = rows->pdata[i];

      if (!row->is_final)
        g_clear_object (&row->event);
      if (!row->has_remnant)
        g_clear_error (&row->rejection);
      if (!admit (self, trial, row, row->has_remnant ? NULL : &row->rejection))
        g_ptr_array_add (waiting, row);
      else
        while ((n_retries -= waiting->len) >= 0 && retry (self, trial, waiting))
          continue;
    }
  for (guint i = 0; n_retries < 0 && i < RETRIES_PER_ROW && retry (self, trial, waiting); i++)
    continue;

  return trial;
}

void
safeguard_sync_check (SafeguardSync *self)
{
  g_autoptr (GPtrArray) readable = g_ptr_array_sized_new (self->rows->len);
  g_autoptr (GPtrArray) unreadable = g_ptr_array_new ();

  read_rows (self);
  for (guint i = 0; i < self->rows->len; i++)
    {
      SafeguardSyncRow *row = self->rows->pdata[i];

      g_ptr_array_add (row->is_final || (row->given != NULL && row->rejection == NULL) ? readable
                                                                                       : unreadable,
                       row);
    }

  g_autoptr (SafeguardAreaRecord) trial = admit_all (self, readable);

  if (self->ordered->len == self->rows->len || !safeguard_sync_find_remnants (self, trial))
    return;
  for (guint i = 0; i < unreadable->len; i++)
    if (((SafeguardSyncRow *)unreadable->pdata[i])->has_remnant)
      g_ptr_array_add (readable, unreadable->pdata[i]);
  g_object_unref (admit_all (self, readable));
}
