/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Erasing an event. This is the only change that rewrites stored events. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include <string.h>

#include "safeguard-document-write-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-null-members-private.h"
#include "safeguard-pack-fields-private.h"
#include "safeguard-understood-forget-private.h"

#define ERASES "erases"   /* in an erasure, the id of the event */
#define ERASURE "erasure" /* in a marker, the id of the erasure */
#define ONLY "only"
#define ONLY_REPLACED "only-replaced"
#define PLACEHOLDER SAFEGUARD_ERASED_TEXT

/* The events that only confirm or adjust another event, and the field that names it. */
static const struct
{
  const char *type, *field;
} links[] = {{SAFEGUARD_EVENT_NOTE_REVIEWED, "note"},
             {SAFEGUARD_EVENT_STEP_BOOKED, SAFEGUARD_FIELD_STEP},
             {SAFEGUARD_EVENT_STEP_DONE, SAFEGUARD_FIELD_STEP},
             {SAFEGUARD_EVENT_STEP_REOPENED, SAFEGUARD_FIELD_STEP},
             {"signed-off", "vote"},
             {"corrected", "entry"}};

typedef struct
{
  SafeguardAreaRecord *record;
  const SafeguardEventChange *change;
  GHashTable *originals; /* from the id of each stored event to its first version */
  SafeguardEvent *target, *erasure;
  const SafeguardNode *only; /* the names of the fields to erase, or NULL for the whole event */
  SafeguardEvent *source;    /* the event that is being rewritten */
  /* With ONLY_REPLACED, the version that stays and the fields of its type. Otherwise NULL. */
  SafeguardEvent *current, *last_version; /* as the history has it, and as it is stored */
  const SafeguardFields *fields;
} Erasing;

static const char *
get_text (SafeguardEvent *event, const char *name)
{
  return safeguard_event_peek_particular (event, name);
}

gboolean
safeguard_event_is_erasure (SafeguardEvent *event)
{
  return g_str_equal (safeguard_event_get_event_type (event), SAFEGUARD_EVENT_ERASED)
         && (get_text (event, ERASES) != NULL || get_text (event, ERASURE) != NULL);
}

const char *
safeguard_erasure_get_target (SafeguardEvent *erasure)
{
  return get_text (erasure, ERASES);
}

gboolean
safeguard_erasure_check_room (SafeguardAreaRecord *record, GError **error)
{
  return SAFEGUARD_RECORD (record)->events->len / 2
             < safeguard_kind_get_max_stored (record->kind, safeguard_area_record_is_fed (record))
         || safeguard_area_record_check_room (record, error);
}

/* --- finding the events */

static GHashTable *
index_originals (const GPtrArray *stored)
{
  GHashTable *originals = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < stored->len; i++)
    {
      const char *corrects = get_text (stored->pdata[i], SAFEGUARD_FIELD_CORRECTS);
      gpointer first = corrects != NULL ? g_hash_table_lookup (originals, corrects) : NULL;

      g_hash_table_insert (originals, (gpointer)safeguard_event_get_id (stored->pdata[i]),
                           first != NULL ? first : stored->pdata[i]);
    }

  return originals;
}

static SafeguardEvent *
get_original (const Erasing *self, SafeguardEvent *event)
{
  return g_hash_table_lookup (self->originals, safeguard_event_get_id (event));
}

/* The last version of the target. */
static SafeguardEvent *
find_last_version (const Erasing *self)
{
  const GPtrArray *stored = SAFEGUARD_RECORD (self->record)->events;
  guint i = stored->len - 1;

  while (get_original (self, stored->pdata[i]) != self->target)
    i--;

  return stored->pdata[i];
}

/* Returns NULL if @event was retracted. */
static SafeguardEvent *
find_current (const Erasing *self, SafeguardEvent *event)
{
  return safeguard_history_find (safeguard_area_record_peek_history (self->record),
                                 safeguard_event_get_id (get_original (self, event)));
}

static gboolean
is_derived (const Erasing *self, SafeguardEvent *event)
{
  const char *type = safeguard_event_get_event_type (event), *field = NULL;
  const char *id = safeguard_event_get_id (self->target);

  for (guint i = 0; i < G_N_ELEMENTS (links); i++)
    if (g_str_equal (type, links[i].type))
      field = links[i].field;

  const char *named = field != NULL ? get_text (event, field) : NULL;

  if (named == NULL || !g_str_equal (field, SAFEGUARD_FIELD_STEP))
    return g_strcmp0 (named, id) == 0;

  /* The id of a checklist item ends with the event that started it. */
  g_autofree char *suffix = g_strconcat ("@", id, NULL);

  return g_str_has_suffix (named, suffix);
}

/* The first versions of the events to remove. A review that was moved to another note stays. */
static GHashTable *
find_removed (const Erasing *self, const GPtrArray *stored)
{
  GHashTable *removed = g_hash_table_new (NULL, NULL);

  g_hash_table_add (removed, self->target);
  for (guint i = 0; i < stored->len; i++)
    if (is_derived (self, stored->pdata[i]))
      {
        SafeguardEvent *current = find_current (self, stored->pdata[i]);

        if (current == NULL || is_derived (self, current))
          g_hash_table_add (removed, get_original (self, stored->pdata[i]));
      }

  return removed;
}

/* --- rewriting them */

/* A stored event can spell a field's name differently from its correction. */
static gboolean
is_same_field (const char *one, const char *other)
{
  if (g_str_has_prefix (other, "x-"))
    return g_str_equal (one, other);

  g_autofree char *one_id = safeguard_name_to_id (one);
  g_autofree char *other_id = safeguard_name_to_id (other);

  return g_str_equal (one_id, other_id);
}

static gboolean
is_listed (const SafeguardNode *only, const char *name)
{
  SAFEGUARD_NODE_FOREACH (item, only)
    if (item->text != NULL && is_same_field (item->text, name))
      return TRUE;

  return FALSE;
}

static gboolean
is_chosen (const Erasing *self, const char *name)
{
  return is_listed (self->only, name) || g_str_equal (name, SAFEGUARD_FIELD_REASON);
}

gboolean
safeguard_erasure_has_fields (SafeguardEvent *erasure)
{
  return safeguard_event_peek_field (erasure, ONLY) != NULL;
}

gboolean
safeguard_erasure_has_field (SafeguardEvent *erasure, const char *name)
{
  return is_listed (safeguard_event_peek_field (erasure, ONLY), name);
}

/* A list keeps its length, so that each agency in it still has its own due date. The id keeps
 * them apart from the agencies of other events. */
void
safeguard_erasure_write_placeholder (const SafeguardNode *value,
                                     const char *id,
                                     SafeguardJson *json)
{
  guint count = 0;

  safeguard_json_set_name (json, value->key);
  if (value->kind != SAFEGUARD_NODE_LIST)
    {
      safeguard_json_put_text (json, PLACEHOLDER);
      return;
    }
  safeguard_json_begin_array (json);
  SAFEGUARD_NODE_FOREACH (item, value)
    {
      g_autofree char *text = g_strdup_printf (PLACEHOLDER " %u in %s", ++count, id);

      safeguard_json_put_text (json, text);
    }
  safeguard_json_end_array (json);
}

/* Without ONLY, an event that stays keeps just the fields that link it to others. */
static void
write_remainder (Erasing *self, SafeguardJson *json)
{
  static const char *const kept[] = {SAFEGUARD_FIELD_CORRECTS,
                                     SAFEGUARD_FIELD_RECORDED_BY,
                                     ERASES,
                                     ONLY,
                                     ONLY_REPLACED,
                                     "note",
                                     "vote",
                                     "entry",
                                     "pence",
                                     NULL};

  safeguard_json_begin_object (json);
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (self->source, NULL))
    if (is_chosen (self, value->key))
      safeguard_erasure_write_placeholder (value, safeguard_event_get_id (self->target), json);
    else if (self->only != NULL || g_strv_contains (kept, value->key))
      safeguard_text_reading_write_member (value, is_chosen (self, "reason"), json);
  safeguard_json_end_object (json);
}

static void
write_replaced (Erasing *self, SafeguardJson *json)
{
  safeguard_replaced_version_write (self->source, self->current, self->fields, json);
}

static void
write_review (Erasing *self, SafeguardJson *json)
{
  safeguard_replaced_version_write_review (self->source, self->current, json);
}

static void
write_marker (Erasing *self, SafeguardJson *json)
{
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, ERASURE, safeguard_event_get_id (self->erasure));
  safeguard_json_end_object (json);
}

/* The draft has the form of a retraction. */
static void
write_erasure (Erasing *self, SafeguardJson *json)
{
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, ERASES, safeguard_event_get_id (self->target));
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (self->source, NULL))
    if (!g_str_equal (value->key, SAFEGUARD_FIELD_CORRECTS))
      {
        safeguard_json_set_name (json, value->key);
        safeguard_field_write_value (value, json);
      }
  safeguard_json_end_object (json);
}

/* In a log, @copy keeps the place of @event. A digest could confirm a guess at the erased text. */
static void
keep_place (const Erasing *self, SafeguardEvent *event, SafeguardEvent *copy, gboolean is_marker)
{
  const SafeguardFeedMark *old = safeguard_event_peek_feed_mark (event);
  SafeguardFeedMark mark = old != NULL && !is_marker ? *old : SAFEGUARD_FEED_MARK_EMPTY;

  if (event != self->last_version)
    mark.digest = NULL;
  if (old != NULL && is_marker)
    {
      mark.follows = old->follows;
      mark.live_from = old->live_from;
      mark.is_first_load = old->is_first_load;
      mark.not_held = old->not_held;
      mark.held = old->held;
      mark.erased_row = safeguard_event_get_id (get_original (self, event));
    }
  safeguard_event_set_feed_mark (copy, &mark);
}

/* The values have already been accepted, so this cannot fail. (transfer full) */
static SafeguardEvent *
rewrite (Erasing *self, SafeguardEvent *event, void (*write) (Erasing *, SafeguardJson *))
{
  self->source = event;

  g_autoptr (SafeguardDocument) written
      = safeguard_document_write ("event", (SafeguardWriteItem)write, self, NULL);
  g_autoptr (SafeguardDocument) payload = safeguard_document_copy_except (
      "payload", safeguard_document_get_root (written), (const char *const[]){NULL});
  SafeguardEvent *head = write == write_marker ? self->erasure : event;
  SafeguardEventParts parts = {.type = safeguard_event_get_event_type (head),
                               .when = *safeguard_event_peek_moment (head),
                               .id = safeguard_event_get_id (event),
                               .recorded = safeguard_event_get_recorded (event),
                               .by = safeguard_event_get_by (head),
                               .read = payload};

  if (write == write_remainder && parts.by != NULL && is_chosen (self, "by"))
    parts.by = PLACEHOLDER;
  if (write == write_replaced && parts.by != NULL
      && g_strcmp0 (parts.by, safeguard_event_get_by (self->current)) != 0)
    parts.by = PLACEHOLDER;

  SafeguardEvent *copy = safeguard_event_make (&parts, NULL);

  if (safeguard_area_record_is_fed (self->record))
    keep_place (self, event, copy, write == write_marker);

  return copy;
}

/* Returns NULL if @event does not change. (transfer full) */
static SafeguardEvent *
rewrite_if_replaced (Erasing *self, SafeguardEvent *event)
{
  if (get_original (self, event) == self->target)
    return rewrite (self, event, write_replaced);

  return safeguard_event_is_of_type (event, SAFEGUARD_EVENT_NOTE_REVIEWED)
                 && is_derived (self, event)
             ? rewrite (self, event, write_review)
             : NULL;
}

static SafeguardAreaRecord *
copy_erased (Erasing *self)
{
  const SafeguardAreaRecord *old = self->record;
  const GPtrArray *stored = SAFEGUARD_RECORD (self->record)->events;
  SafeguardAreaRecord *copy = safeguard_area_record_new (old->area, old->kind, old->id);
  gboolean is_whole = self->only == NULL && !safeguard_event_is_erasure (self->target);
  g_autoptr (GHashTable) removed = find_removed (self, stored);

  for (guint i = 0; i <= stored->len; i++)
    {
      SafeguardEvent *event = i < stored->len ? stored->pdata[i] : self->erasure;
      g_autoptr (SafeguardEvent) changed = NULL;

      if (event == self->erasure)
        changed = rewrite (self, event, write_erasure);
      else if (self->current != NULL)
        changed = rewrite_if_replaced (self, event);
      else if (is_whole && g_hash_table_contains (removed, get_original (self, event)))
        changed = rewrite (self, event, write_marker);
      else if (is_whole ? is_derived (self, event) : get_original (self, event) == self->target)
        changed = rewrite (self, event, write_remainder);
      safeguard_record_store (SAFEGUARD_RECORD (copy), changed != NULL ? changed : event);
    }

  return copy;
}

/* --- checks */

static gboolean
has_field (const Erasing *self, const char *name)
{
  const GPtrArray *stored = SAFEGUARD_RECORD (self->record)->events;

  for (guint i = 0; i < stored->len; i++)
    if (get_original (self, stored->pdata[i]) == self->target
        && (g_str_equal (name, "by") ? safeguard_event_get_by (stored->pdata[i]) != NULL
                                     : safeguard_event_peek_field (stored->pdata[i], name) != NULL))
      return TRUE;

  return FALSE;
}

static gboolean
reject_chosen_fields (GError **error, const char *problem)
{
  return safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, ONLY,
                                            "Name other fields, or erase the whole event.", "%s",
                                            problem);
}

/* A field that @fields does not list may have text too. */
static gboolean
may_be_typed_text (const SafeguardFields *fields, const char *name)
{
  /* The library writes these itself. */
  if (is_same_field (name, SAFEGUARD_FIELD_CORRECTS)
      || is_same_field (name, SAFEGUARD_FIELD_TEXT_READ))
    return FALSE;

  const SafeguardField *field = safeguard_fields_find (fields, name);

  return field == NULL || field->type == SAFEGUARD_FIELD_TEXT
         || field->type == SAFEGUARD_FIELD_TEXTS;
}

static gboolean
check_chosen_fields (const Erasing *self, GError **error)
{
  /* A fed row can change its type. */
  SafeguardEvent *current = find_current (self, self->target);
  const char *type = safeguard_event_get_event_type (current != NULL ? current : self->target);

  if (self->only == NULL || self->only->first == NULL)
    return safeguard_field_error_with_remedy (
        error, SAFEGUARD_ERROR_WRONG_VALUE, ONLY,
        "Name the fields to erase. To erase the whole event, leave out 'only'.",
        "the list of fields is empty");

  g_autoptr (SafeguardFields) fields = safeguard_area_record_get_fields (self->record, type, error);

  if (fields == NULL)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (name, self->only)
    {
      if (!has_field (self, name->text) || !may_be_typed_text (fields, name->text))
        return reject_chosen_fields (error, "the event has no text field with that name");
      if (g_str_equal (type, SAFEGUARD_EVENT_NOTE) && is_same_field (name->text, "text"))
        return safeguard_field_error_with_remedy (
            error, SAFEGUARD_ERROR_WRONG_VALUE, ONLY,
            "Correct the note and then use 'only-replaced', or erase the whole note.",
            "a note's text cannot be erased without its suggestions");
      if (g_str_equal (type, SAFEGUARD_EVENT_TRANSFERRED) && is_same_field (name->text, "overlays"))
        return reject_chosen_fields (error, "the rules need the previous council's overlays");
    }

  return TRUE;
}

static gboolean
can_evaluate (SafeguardAreaRecord *record)
{
  g_autoptr (SafeguardResult) result
      = safeguard_area_record_evaluate_untimed (record, G_MAXINT64, NULL);

  return result != NULL;
}

static gboolean
check_whole (const Erasing *self, GError **error)
{
  SafeguardEvent *current = find_current (self, self->target);

  if (current == NULL
      || safeguard_area_record_check_removal (self->record, current, self->change->now, error))
    return TRUE;
  safeguard_error_set_remedy (
      error,
      error != NULL && g_error_matches (*error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_PERIOD_LOCKED)
          ? "To erase its text and keep the event, list the fields in 'only'."
      : safeguard_event_is_of_type (current, SAFEGUARD_EVENT_TRANSFERRED)
          ? "To undo the move, transfer the record back with the same date. To erase its text, "
            "list the fields in 'only'."
          : "Erase the events that depend on it first, or list its text fields in 'only'.");

  return FALSE;
}

/* Also drops everything that was worked out from the old events. */
static void
take_events (SafeguardAreaRecord *record, SafeguardAreaRecord *from)
{
  safeguard_area_record_replace_events (record, SAFEGUARD_RECORD (from)->events);
  safeguard_understood_forget_all ();
}

static gboolean
reject_replaced (GError **error, const char *problem, const char *remedy)
{
  return safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, ONLY_REPLACED,
                                            remedy, "%s", problem);
}

static gboolean
erase_replaced (Erasing *self, GError **error)
{
  self->current = find_current (self, self->target);
  if (get_text (self->erasure, ONLY_REPLACED) == NULL)
    return reject_replaced (error, "the value is empty", "Give true or false.");
  if (self->only != NULL)
    return reject_replaced (error, "it cannot be used with 'only'", "Remove one of them.");
  if (self->current == NULL)
    return reject_replaced (error, "the event has no current version", "Erase the whole event.");
  if ((self->last_version = find_last_version (self)) == self->target)
    return reject_replaced (error, "the event has not been corrected", "Correct it first.");

  g_autoptr (SafeguardFields) fields = safeguard_area_record_get_fields (
      self->record, safeguard_event_get_event_type (self->current), error);

  if (fields == NULL)
    return FALSE;
  self->fields = fields;

  g_autoptr (SafeguardAreaRecord) copy = copy_erased (self);

  take_events (self->record, copy);

  return TRUE;
}

static gboolean
names_field (const SafeguardNode *first, const SafeguardFields *fields, const char *name)
{
  for (const SafeguardNode *value = first; value != NULL; value = value->next)
    if (safeguard_fields_find (fields, value->key) == safeguard_fields_find (fields, name))
      return TRUE;

  return FALSE;
}

/* An empty or null value is not stored, but it must not lead to the whole event being erased. */
static gboolean
is_given (const Erasing *self, const SafeguardFields *fields, const char *name)
{
  const SafeguardNode *given = self->change->fields;

  return given != NULL
         && (names_field (given->first, fields, name)
             || names_field (safeguard_node_peek_null_members (given), fields, name));
}

static gboolean
asks_for_replaced (const Erasing *self, const SafeguardFields *fields)
{
  const char *stored = get_text (self->erasure, ONLY_REPLACED);

  return stored != NULL ? g_str_equal (stored, "true") : is_given (self, fields, ONLY_REPLACED);
}

SafeguardEvent *
safeguard_erasure_apply (SafeguardAreaRecord *record,
                         const SafeguardEventChange *change,
                         const char *id,
                         GError **error)
{
  const GPtrArray *stored = SAFEGUARD_RECORD (record)->events;
  g_autoptr (GHashTable) originals = index_originals (stored);
  g_autoptr (SafeguardFields) fields = safeguard_fields_for (SAFEGUARD_EVENT_ERASED, NULL);
  Erasing self
      = {record, change, originals, .target = g_hash_table_lookup (originals, change->corrects)};
  const char *earlier
      = safeguard_event_is_erasure (self.target) ? get_text (self.target, ERASURE) : NULL;

  if (earlier != NULL && g_hash_table_contains (originals, earlier))
    return g_hash_table_lookup (originals, earlier);
  if (earlier != NULL)
    return self.target;
  safeguard_fields_add (fields, ONLY, ONLY, SAFEGUARD_FIELD_TEXTS);
  safeguard_fields_add (fields, ONLY_REPLACED, ONLY_REPLACED, SAFEGUARD_FIELD_BOOLEAN);

  g_autoptr (SafeguardEvent) draft
      = safeguard_event_draft (NULL, NULL, fields, change, NULL, id, error);

  if (draft == NULL || !safeguard_erasure_check_room (record, error))
    return NULL;
  self.erasure = draft;
  self.only = safeguard_event_peek_field (draft, ONLY);
  if (asks_for_replaced (&self, fields))
    return erase_replaced (&self, error) ? stored->pdata[stored->len - 1] : NULL;

  gboolean has_chosen_fields = self.only != NULL || is_given (&self, fields, ONLY);
  gboolean can_erase
      = has_chosen_fields ? check_chosen_fields (&self, error) : check_whole (&self, error);

  if (!can_erase)
    return NULL;

  g_autoptr (SafeguardAreaRecord) copy = copy_erased (&self);

  if (self.only != NULL && !can_evaluate (copy) && can_evaluate (record))
    {
      reject_chosen_fields (error, "the rules need the value of one of these fields");
      return NULL;
    }
  take_events (record, copy);

  return stored->pdata[stored->len - 1];
}

/* --- copies of one record */

gboolean
safeguard_stored_events_are_equal (SafeguardEvent *one, SafeguardEvent *other)
{
  const SafeguardMoment *at = safeguard_event_peek_moment (one);
  const SafeguardMoment *other_at = safeguard_event_peek_moment (other);

  return safeguard_event_peek_recorded (one) == safeguard_event_peek_recorded (other)
         && at->has_time == other_at->has_time && safeguard_moment_compare (at, other_at) == 0
         && g_strcmp0 (safeguard_event_get_id (one), safeguard_event_get_id (other)) == 0
         && g_strcmp0 (safeguard_event_get_by (one), safeguard_event_get_by (other)) == 0
         && safeguard_event_is_of_type (one, safeguard_event_get_event_type (other))
         && safeguard_stored_values_are_equal (safeguard_event_peek_payload (one, NULL),
                                               safeguard_event_peek_payload (other, NULL));
}

/* From the id of each event in @copy to the same entry in @stored. (transfer container) */
static GHashTable *
match_entries (const GPtrArray *stored, const GPtrArray *copy)
{
  g_autoptr (GHashTable) by_id = g_hash_table_new (g_str_hash, g_str_equal);
  GHashTable *matches = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < stored->len; i++)
    g_hash_table_insert (by_id, (gpointer)safeguard_event_get_id (stored->pdata[i]),
                         stored->pdata[i]);
  for (guint i = 0; i < copy->len; i++)
    {
      SafeguardEvent *same = g_hash_table_lookup (by_id, safeguard_event_get_id (copy->pdata[i]));
      gint64 recorded = safeguard_event_peek_recorded (copy->pdata[i]);

      if (same != NULL && recorded != G_MININT64
          && recorded == safeguard_event_peek_recorded (same))
        g_hash_table_insert (matches, (gpointer)safeguard_event_get_id (same), same);
    }

  return matches;
}

/* How many times @stored has erased the same fields of the same entry. */
static guint
count_erasures (const GPtrArray *stored, SafeguardEvent *erasure)
{
  guint n = 0;

  for (guint i = 0; i < stored->len; i++)
    if (safeguard_event_is_erasure (stored->pdata[i])
        && g_strcmp0 (get_text (stored->pdata[i], ERASES), get_text (erasure, ERASES)) == 0
        && g_strcmp0 (get_text (stored->pdata[i], ONLY_REPLACED), get_text (erasure, ONLY_REPLACED))
               == 0
        && safeguard_node_equal (safeguard_event_peek_field (stored->pdata[i], ONLY),
                                 safeguard_event_peek_field (erasure, ONLY)))
      n++;

  return n;
}

/* Whether this copy lacks @erasure, which is in @other. After a correction, the same erasure can
 * remove more text, so a repeat counts if it has changed a version of the target. */
static gboolean
lacks_erasure (const Erasing *self,
               const GPtrArray *other,
               SafeguardEvent *erasure,
               GHashTable *matches)
{
  const GPtrArray *own = SAFEGUARD_RECORD (self->record)->events;
  guint n_own = count_erasures (own, erasure);

  if (n_own == 0 || n_own >= count_erasures (other, erasure))
    return n_own == 0;
  for (guint i = 0; i < own->len; i++)
    {
      SafeguardEvent *same = g_hash_table_lookup (matches, safeguard_event_get_id (own->pdata[i]));

      if (same != NULL && get_original (self, own->pdata[i]) == self->target
          && !safeguard_stored_events_are_equal (same, own->pdata[i]))
        return TRUE;
    }

  return FALSE;
}

/* Adds the events that the erasure of the target rewrote in the other copy to @rewritten. It adds
 * none if only this copy has corrected the target, because the correction may be a new report. */
static void
find_rewritten (const Erasing *self, GHashTable *matches, GHashTable *rewritten)
{
  const GPtrArray *stored = SAFEGUARD_RECORD (self->record)->events;
  g_autoptr (GHashTable) removed = find_removed (self, stored);
  g_autoptr (GPtrArray) found = g_ptr_array_new ();

  for (guint i = 0; i < stored->len; i++)
    {
      SafeguardEvent *event = stored->pdata[i], *original = get_original (self, event);

      if (!g_hash_table_contains (removed, original) && !is_derived (self, event))
        continue;
      if (g_hash_table_contains (matches, safeguard_event_get_id (event)))
        g_ptr_array_add (found, event);
      else if (event != original)
        return;
    }
  for (guint i = 0; i < found->len; i++)
    g_hash_table_add (rewritten, found->pdata[i]);
}

gboolean
safeguard_erasure_apply_to_copy (SafeguardAreaRecord *record, SafeguardAreaRecord *copy)
{
  const GPtrArray *stored = SAFEGUARD_RECORD (record)->events;
  const GPtrArray *own = SAFEGUARD_RECORD (copy)->events;
  g_autoptr (GHashTable) matches = match_entries (stored, own);
  g_autoptr (GHashTable) originals = index_originals (own);
  g_autoptr (GHashTable) rewritten = g_hash_table_new (NULL, NULL);
  gboolean has_text = FALSE;

  for (guint i = 0; i < stored->len; i++)
    {
      SafeguardEvent *erasure = stored->pdata[i];
      const char *id = safeguard_event_is_erasure (erasure) ? get_text (erasure, ERASES) : NULL;
      SafeguardEvent *target = id != NULL && g_hash_table_contains (matches, id)
                                   ? g_hash_table_lookup (originals, id)
                                   : NULL;
      const Erasing self = {copy, NULL, originals, target};

      if (target == NULL || get_text (target, ERASURE) != NULL
          || !lacks_erasure (&self, stored, erasure, matches))
        continue;
      has_text = TRUE;
      find_rewritten (&self, matches, rewritten);
    }
  if (!has_text)
    return FALSE;

  g_autoptr (SafeguardAreaRecord) erased
      = safeguard_area_record_new (copy->area, copy->kind, copy->id);

  for (guint i = 0; i < own->len; i++)
    safeguard_record_store (
        SAFEGUARD_RECORD (erased),
        g_hash_table_contains (rewritten, own->pdata[i])
            ? g_hash_table_lookup (matches, safeguard_event_get_id (own->pdata[i]))
            : own->pdata[i]);
  take_events (copy, erased);

  return TRUE;
}

/* The entries of @copy that the erasures after its end in @stored have rewritten. They are matched
 * by position, so this also works for entries with no `recorded`. (transfer container) */
static GHashTable *
find_erased_since (const GPtrArray *stored, SafeguardAreaRecord *copy)
{
  const GPtrArray *own = SAFEGUARD_RECORD (copy)->events;
  g_autoptr (GHashTable) originals = index_originals (own);
  GHashTable *erased = g_hash_table_new (NULL, NULL);

  for (guint i = own->len; i < stored->len; i++)
    {
      SafeguardEvent *erasure = stored->pdata[i];
      const char *id = safeguard_event_is_erasure (erasure) ? get_text (erasure, ERASES) : NULL;
      Erasing self
          = {copy, NULL, originals, id != NULL ? g_hash_table_lookup (originals, id) : NULL};

      for (guint j = 0; id != NULL && j < own->len; j++)
        if (g_strcmp0 (get_text (stored->pdata[j], ERASURE), safeguard_event_get_id (erasure)) == 0
            || (self.target != NULL
                && (get_original (&self, own->pdata[j]) == self.target
                    || is_derived (&self, own->pdata[j]))))
          g_hash_table_add (erased, own->pdata[j]);
    }

  return erased;
}

gboolean
safeguard_area_record_continues (SafeguardAreaRecord *record,
                                 SafeguardAreaRecord *copy,
                                 guint n_shared)
{
  const GPtrArray *stored = SAFEGUARD_RECORD (record)->events;
  const GPtrArray *own = SAFEGUARD_RECORD (copy)->events;

  if (own->len > stored->len)
    return FALSE;

  g_autoptr (GHashTable) erased = find_erased_since (stored, copy);

  for (guint i = 0; i < own->len; i++)
    {
      SafeguardEvent *newer = stored->pdata[i], *older = own->pdata[i];

      if (!safeguard_stored_events_are_equal (newer, older)
          && !(i < n_shared && g_hash_table_contains (erased, older)
               && g_str_equal (safeguard_event_get_id (newer), safeguard_event_get_id (older))
               && safeguard_event_peek_recorded (newer) == safeguard_event_peek_recorded (older)))
        return FALSE;
    }

  return TRUE;
}
