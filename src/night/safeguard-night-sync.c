/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Syncs one record with the night's options. */
#include "safeguard-night-internal.h"

#include "area/safeguard-area-event-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-error-parts-private.h"

typedef struct
{
  const SafeguardNight *night;
  gboolean is_new;
} Options;

static void
write_names (SafeguardJson *json, const char *key, GStrv own, const char *const *given)
{
  safeguard_json_set_name (json, key);
  safeguard_json_begin_array (json);
  for (; own != NULL && *own != NULL; own++)
    safeguard_json_put_text (json, *own);
  for (; given != NULL && *given != NULL; given++)
    safeguard_json_put_text (json, *given);
  safeguard_json_end_array (json);
}

gboolean
safeguard_night_write_given_gaps (const SafeguardNight *self, SafeguardJson *json)
{
  const SafeguardFolderSync *options = self->options;

  if (self->source.not_held == NULL && options->not_held == NULL && options->held == NULL)
    return FALSE;
  write_names (json, "not-held", self->source.not_held, options->not_held);
  write_names (json, "held", self->source.held, options->held);

  return TRUE;
}

static void
write_options (gpointer data, SafeguardJson *json)
{
  const SafeguardNight *self = ((Options *)data)->night;
  const SafeguardFolderSync *options = self->options;
  gboolean is_new = ((Options *)data)->is_new;

  safeguard_json_begin_object (json);
  safeguard_json_add_optional_text (json, "live-from",
                                    is_new ? self->live_from : options->live_from);
  safeguard_json_add_optional_text (json, "recorded-by", options->recorded_by);
  if (!safeguard_night_write_given_gaps (self, json) && is_new)
    {
      safeguard_json_add_optional_text (json, "not-held", self->not_held);
      safeguard_json_add_optional_text (json, "held", self->held);
    }
  safeguard_json_end_object (json);
}

gboolean
safeguard_night_accepts (const SafeguardNight *self, const char *id)
{
  return self->options->accepted != NULL && g_strv_contains (self->options->accepted, id);
}

/* Siblings can have the same rows, so only another spelling of its id takes over rows that protect
 * a child. */
static gboolean
is_replaced (const SafeguardNight *self, const char *id)
{
  const SafeguardPlannedRecord *old = g_hash_table_lookup (self->by_id, id);

  if (old == NULL || !old->is_respelt || !old->is_covered)
    return FALSE;

  const SafeguardPlannedRecord *successor = g_hash_table_lookup (self->by_id, old->new_id);

  return successor->in_danger || !old->in_danger;
}

gboolean
safeguard_source_is_partly_read (const SafeguardSource *source)
{
  return source->strays->len > 0 || source->faults->len > 0;
}

static SafeguardMissingRows
decide_missing (const SafeguardNight *self, const char *id)
{
  if (safeguard_night_accepts (self, id))
    return SAFEGUARD_MISSING_RETRACTED;

  const SafeguardSourceRecord *given = g_hash_table_lookup (self->source.by_id, id);

  /* A part that was cut off has many true endings, but a few bad lines hardly any. */
  if (self->source.faults->len > 0)
    return SAFEGUARD_MISSING_KEPT;
  if (self->source.strays->len > 0 || (given != NULL && given->keeps_missing_rows))
    return SAFEGUARD_MISSING_UNSURE;

  const SafeguardPlannedRecord *planned = g_hash_table_lookup (self->by_id, id);

  if ((self->source.is_mapped && planned != NULL && planned->merged_into != NULL)
      || (self->is_released && is_replaced (self, id)))
    return SAFEGUARD_MISSING_RETRACTED;

  /* Tables lose their oldest rows every night. */
  return self->is_released || self->source.is_mapped ? SAFEGUARD_MISSING_EXPECTED
                                                     : SAFEGUARD_MISSING_USUAL;
}

SafeguardTable *
safeguard_night_sync_rows (const SafeguardNight *self,
                           SafeguardAreaRecord *record,
                           const char *text,
                           SafeguardSyncReport *report,
                           GError **error)
{
  Options options = {self, safeguard_area_record_get_revision (record) == 0};
  const SafeguardSourceRecord *given = g_hash_table_lookup (self->source.by_id, record->id);
  g_autofree char *list = given != NULL && given->other_readings != NULL
                              ? g_strconcat (given->other_readings->str, "]", NULL)
                              : NULL;
  g_autoptr (SafeguardDocument) others
      = list != NULL ? safeguard_document_read_record ("rows", list, strlen (list), error) : NULL;

  if (list != NULL && others == NULL)
    return NULL;

  SafeguardSyncContext context = {decide_missing (self, record->id),
                                  self->is_first_load,
                                  self->source.is_mapped,
                                  given != NULL ? given->settled : NULL,
                                  g_hash_table_lookup (self->source.recoded, record->id),
                                  self->advice,
                                  others != NULL ? safeguard_document_get_root (others) : NULL};
  g_autoptr (SafeguardDocument) fields
      = safeguard_document_write ("fields", write_options, &options, error);
  g_autoptr (SafeguardDocument) rows
      = fields != NULL ? safeguard_document_read_record ("rows", text, strlen (text), error) : NULL;

  return rows != NULL ? safeguard_area_record_sync_node (record, safeguard_document_get_root (rows),
                                                         safeguard_document_get_root (fields),
                                                         context, report, error)
                      : NULL;
}

static void
write_source_options (gpointer data, SafeguardJson *json)
{
  const SafeguardSource *source = data;

  safeguard_json_begin_object (json);
  safeguard_json_add_day (json, "live-from", source->live_from);
  write_names (json, "not-held", source->not_held, NULL);
  write_names (json, "held", source->held, NULL);
  safeguard_json_end_object (json);
}

SafeguardAreaRecord *
safeguard_source_make_record (const SafeguardSource *self,
                              SafeguardSourceRecord *given,
                              SafeguardArea *area,
                              GError **error)
{
  g_autofree char *text = safeguard_source_record_take_rows (given);
  /* It is never stored, and a child's ID need not be a valid id for a record. */
  g_autoptr (SafeguardAreaRecord) record
      = safeguard_area_create (area, "concern", "unstored", error);
  g_autoptr (SafeguardDocument) fields
      = record != NULL
            ? safeguard_document_write ("fields", write_source_options, (gpointer)self, error)
            : NULL;
  g_autoptr (SafeguardDocument) rows
      = fields != NULL ? safeguard_document_read_record ("rows", text, strlen (text), error) : NULL;
  g_autoptr (SafeguardTable) table
      = rows != NULL
            ? safeguard_area_record_sync_node (
                  record, safeguard_document_get_root (rows), safeguard_document_get_root (fields),
                  (SafeguardSyncContext){SAFEGUARD_MISSING_EXPECTED, TRUE, TRUE,
                                         .ignores_losses = TRUE},
                  NULL, error)
            : NULL;

  return table != NULL ? g_steal_pointer (&record) : NULL;
}

/* A wrong option would otherwise be reported once for each record. */
gboolean
safeguard_night_check_options (SafeguardNight *self, GError **error)
{
  const SafeguardFolderSync *options = self->options;
  g_autoptr (SafeguardAreaRecord) trial
      = safeguard_area_create (options->area, options->kind, "trial", error);
  gboolean creates = FALSE;

  for (guint i = 0; !creates && i < self->records->len; i++)
    creates = ((SafeguardPlannedRecord *)self->records->pdata[i])->is_new;

  g_autofree char *stored_live_from = creates ? safeguard_night_find_live_from (self) : NULL;

  self->is_first_load = creates && stored_live_from == NULL;
  self->live_from = g_strdup (options->live_from != NULL ? options->live_from : stored_live_from);
  if (creates)
    safeguard_night_inherit_gaps (self);

  g_autoptr (SafeguardTable) table
      = trial != NULL ? safeguard_night_sync_rows (self, trial, "[]", NULL, error) : NULL;

  return table != NULL
         && (!creates || self->live_from != NULL
             || safeguard_field_error_with_remedy (
                 error, SAFEGUARD_ERROR_MISSING_KEY, "live-from",
                 "Give the date when you began to use libsafeguard. Earlier rows do not reopen "
                 "closed cases.",
                 "the first records in a folder need the date 'live-from'"));
}
