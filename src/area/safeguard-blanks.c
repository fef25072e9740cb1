/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Rejects a correction whose blank would withdraw a report or end protection. A form sends a blank
 * for a question that nobody touched. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include "safeguard-document-write-private.h"
#include "safeguard-event-fields-private.h"

static constexpr char BY[] = "by";

typedef struct
{
  SafeguardAreaRecord *record;
  const SafeguardFields *fields;
  const SafeguardEventChange *change;
  SafeguardEvent *replaced, *correction;
  GPtrArray *names; /* of the replaced entry's fields that the correction blanks */
} Blanks;

/* --- finding them */

/* An empty control for a list sends one blank. */
static gboolean
is_blank (const SafeguardNode *value)
{
  SAFEGUARD_NODE_FOREACH (item, value)
    if (!safeguard_value_is_empty (item))
      return FALSE;

  return value->kind == SAFEGUARD_NODE_LIST || safeguard_value_is_empty (value);
}

/* Another program may have stored the value under another of the field's names. */
static const SafeguardNode *
find_value (const SafeguardFields *fields, const SafeguardNode *values, const SafeguardField *field)
{
  SAFEGUARD_NODE_FOREACH (value, values)
    if (safeguard_fields_find (fields, value->key) == field)
      return value;

  return NULL;
}

static gboolean
is_blanked (const Blanks *self, const SafeguardNode *old)
{
  const SafeguardField *field = safeguard_fields_find (self->fields, old->key);

  if (field == NULL || field->is_derived || is_blank (old))
    return FALSE;

  const SafeguardNode *value
      = find_value (self->fields, safeguard_event_peek_payload (self->correction, NULL), field);

  /* A whole replacement leaves a field out on purpose. */
  return (value == NULL || is_blank (value))
         && (!self->change->is_whole
             || find_value (self->fields, self->change->fields, field) != NULL);
}

/* --- reports */

/* How to withdraw the stored value @old. Returns NULL if it reports nothing. */
static const char *
advise_withdrawal (const SafeguardFields *fields, const SafeguardNode *old)
{
  static const char *const reports[]
      = {SAFEGUARD_EVENT_FACTS, SAFEGUARD_EVENT_OBSERVED, SAFEGUARD_EVENT_NOTE_REVIEWED, NULL};

  if (!g_strv_contains (reports, fields->type)
      || safeguard_fields_find (fields, old->key)->type == SAFEGUARD_FIELD_TEXT)
    return NULL;
  if (g_str_equal (old->key, "indicators"))
    return "Leave out the field to keep the indicators. To withdraw them all, retract the entry.";
  if (old->kind != SAFEGUARD_NODE_SCALAR)
    return NULL;
  if (g_str_equal (fields->type, SAFEGUARD_EVENT_NOTE_REVIEWED))
    return g_str_equal (old->text, "confirmed")
               ? "Leave out the field to keep the answer. To withdraw it, give 'unsure'."
               : NULL;

  return safeguard_word_to_answer (old->text) == 1
             ? "Leave out the field to keep the answer. To withdraw it, give 'unknown'."
             : NULL;
}

gboolean
safeguard_blanks_check_reports (const SafeguardFields *fields,
                                const SafeguardNode *given,
                                SafeguardEvent *replaced,
                                GError **error)
{
  SAFEGUARD_NODE_FOREACH (old, safeguard_event_peek_payload (replaced, NULL))
    {
      const SafeguardField *field = safeguard_fields_find (fields, old->key);

      if (field == NULL || field->is_derived || is_blank (old))
        continue;

      const char *remedy = advise_withdrawal (fields, old);
      const SafeguardNode *value = remedy != NULL ? find_value (fields, given, field) : NULL;

      if (value != NULL && is_blank (value))
        return safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, field->name,
                                                  remedy, "a blank cannot withdraw a report");
    }

  return TRUE;
}

/* --- protection */

/* The correction, with the old values of some fields. */
typedef struct
{
  const Blanks *blanks;
  const char *only; /* the one field to keep, or NULL for all that were blanked */
} Kept;

static gboolean
is_kept (const Kept *self, const char *name)
{
  return self->only != NULL
             ? g_str_equal (self->only, name)
             : g_ptr_array_find_with_equal_func (self->blanks->names, name, g_str_equal, NULL);
}

static void
write_kept (gpointer data, SafeguardJson *json)
{
  const Kept *self = data;

  safeguard_json_begin_object (json);
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (self->blanks->correction, NULL))
    if (!is_kept (self, value->key))
      safeguard_field_write_member (value, json);
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (self->blanks->replaced, NULL))
    if (is_kept (self, value->key))
      safeguard_field_write_member (value, json);
  safeguard_json_end_object (json);
}

/* The values have already been accepted, so this cannot fail. (transfer full) */
static SafeguardEvent *
make_kept (Kept kept)
{
  SafeguardEvent *correction = kept.blanks->correction;
  g_autoptr (SafeguardDocument) payload
      = safeguard_document_write ("payload", write_kept, &kept, NULL);
  SafeguardEventParts parts
      = {.type = safeguard_event_get_event_type (correction),
         .when = *safeguard_event_peek_moment (correction),
         .id = safeguard_event_get_id (correction),
         .recorded = safeguard_event_get_recorded (correction),
         .by = safeguard_event_get_by (is_kept (&kept, BY) ? kept.blanks->replaced : correction),
         .read = payload};

  return safeguard_event_make (&parts, NULL);
}

/* The result if @correction were stored, or NULL if there would be none. (transfer full) */
static SafeguardResult *
evaluate (const Blanks *self, SafeguardEvent *correction)
{
  const SafeguardAreaRecord *record = self->record;
  const GPtrArray *stored = SAFEGUARD_RECORD (self->record)->events;
  g_autoptr (SafeguardAreaRecord) trial
      = safeguard_area_record_new (record->area, record->kind, record->id);
  gint64 end_of_today = safeguard_day_number_get_last_second (self->change->now.day);

  for (guint i = 0; i < stored->len; i++)
    safeguard_record_store (SAFEGUARD_RECORD (trial), stored->pdata[i]);
  safeguard_record_store (SAFEGUARD_RECORD (trial), correction);

  return safeguard_area_record_evaluate_at (trial, safeguard_moment_from_instant (end_of_today),
                                            G_MAXINT64, NULL);
}

/* Whether @blanked lacks protection that the old value of @only, or of every field, would keep. */
static gboolean
loses_protection (const Blanks *self, SafeguardResult *blanked, const char *only)
{
  g_autoptr (SafeguardEvent) correction = make_kept ((Kept){self, only});
  g_autoptr (SafeguardResult) kept = evaluate (self, correction);

  /* The old value may be what stops the record from having a result. */
  if (kept == NULL)
    return FALSE;

  g_auto (SafeguardLostProtection) lost
      = safeguard_lost_protection_find (self->record, kept, blanked);

  return safeguard_lost_protection_has_any (&lost);
}

/* The name of a blank that ends protection, or NULL. What the correction changes explicitly counts
 * on both sides of the comparison. */
static const char *
find_harmful_blank (const Blanks *self)
{
  g_autoptr (SafeguardResult) blanked = evaluate (self, self->correction);

  if (blanked == NULL || !loses_protection (self, blanked, NULL))
    return NULL;
  for (guint i = 1; i < self->names->len; i++)
    if (loses_protection (self, blanked, self->names->pdata[i]))
      return self->names->pdata[i];

  return self->names->pdata[0];
}

gboolean
safeguard_blanks_check (SafeguardAreaRecord *record,
                        const SafeguardFields *fields,
                        const SafeguardEventChange *change,
                        SafeguardEvent *replaced,
                        SafeguardEvent *correction,
                        GError **error)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  const Blanks self = {record, fields, change, replaced, correction, names};

  SAFEGUARD_NODE_FOREACH (old, safeguard_event_peek_payload (replaced, NULL))
    {
      if (!is_blanked (&self, old))
        continue;

      /* Clearing text is a way to correct it, and so ends the check on its words. */
      if (safeguard_text_reading_get (replaced, old->key) <= SAFEGUARD_PROSE_ROUTINE)
        g_ptr_array_add (names, (gpointer)old->key);
    }
  if (safeguard_event_get_by (replaced) != NULL && safeguard_event_get_by (correction) == NULL)
    g_ptr_array_add (names, (gpointer)BY);

  /* Such a correction was accepted somewhere else first. */
  gboolean is_copy = change->is_whole || change->is_imported;
  const char *name = names->len > 0 && !is_copy ? find_harmful_blank (&self) : NULL;

  return name == NULL
         || safeguard_field_error_with_remedy (
             error, SAFEGUARD_ERROR_WRONG_VALUE, name,
             "Keep the answer, or give the true one. If there is none, retract the entry and add "
             "it again.",
             "a blank here would end a warning or an urgent task, or delay a deadline");
}
