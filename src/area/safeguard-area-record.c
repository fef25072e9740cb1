/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The SafeguardAreaRecord object: its properties, its ids and its current events. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include <string.h>

#include "safeguard-list-private.h"
#include "safeguard-whole-number-private.h"

#define MAX_ID_BYTES 200
#define MIN_LOG_ROOM 200000

/**
 * SafeguardAreaRecord:
 *
 * The events of one concern, incident, dispute, meeting, fund or audit.
 *
 * Get a record from [method@Area.create] or [method@Area.load]. A correction is a further event, so
 * you can reproduce any earlier result. Only [method@AreaRecord.erase] removes anything.
 *
 * ```c
 * const char *id
 *     = safeguard_area_record_add (record, SAFEGUARD_INCIDENT_EVENT_AUTHORITY_AWARE, NULL, &error);
 *
 * safeguard_area_record_correct (record, id, "Wrong date", SAFEGUARD_FIELDS ("at", "2026-12-21"),
 *                                &error);
 * ```
 *
 * Any number of threads can use a record at once.
 *
 * Since: 1.3
 */
struct _SafeguardAreaRecordClass
{
  SafeguardRecordClass parent_class;
};

G_DEFINE_FINAL_TYPE (SafeguardAreaRecord, safeguard_area_record, SAFEGUARD_TYPE_RECORD)

enum
{
  PROP_AREA = 1,
  PROP_ID,
  PROP_KIND,
  PROP_REVISION,
  PROP_CURRENT_EVENTS,
  N_PROPS
};

static GParamSpec *properties[N_PROPS];

SafeguardAreaRecord *
safeguard_area_record_new (SafeguardArea *area, const SafeguardKind *kind, const char *id)
{
  SafeguardAreaRecord *self = g_object_new (SAFEGUARD_TYPE_AREA_RECORD, NULL);

  self->area = g_object_ref (area);
  self->kind = kind;
  self->id = g_strdup (id);

  return self;
}

SafeguardAsked
safeguard_asked_copy (const SafeguardAsked *self)
{
  if (self->not_understood != NULL)
    g_ptr_array_ref (self->not_understood);

  return *self;
}

void
safeguard_asked_clear (SafeguardAsked *self)
{
  g_clear_pointer (&self->not_understood, g_ptr_array_unref);
}

static SafeguardRecord *
copy_as_known (SafeguardRecord *record, GDateTime *known)
{
  SafeguardAreaRecord *self = SAFEGUARD_AREA_RECORD (record);

  if (self->kind == NULL)
    return g_object_new (SAFEGUARD_TYPE_AREA_RECORD, NULL);

  g_autoptr (SafeguardArea) area = safeguard_transfer_find_area (
      self, self->area, NULL, safeguard_moment_from_date_time (known).instant, NULL);
  SafeguardAreaRecord *copy = safeguard_area_record_new (area, self->kind, self->id);

  copy->extras = self->extras != NULL ? safeguard_document_ref (self->extras) : NULL;
  copy->overlays = g_strdupv (self->overlays);
  copy->asked = safeguard_asked_copy (&self->asked);

  return SAFEGUARD_RECORD (copy);
}

static void
safeguard_area_record_finalize (GObject *object)
{
  SafeguardAreaRecord *self = SAFEGUARD_AREA_RECORD (object);

  safeguard_area_record_forget (self);
  g_clear_pointer (&self->extras, safeguard_document_unref);
  g_clear_pointer (&self->earlier.extras, safeguard_document_unref);
  g_strfreev (self->overlays);
  g_clear_pointer (&self->returned_ids, g_string_chunk_free);
  safeguard_asked_clear (&self->asked);
  g_clear_object (&self->area);
  g_free (self->id);

  G_OBJECT_CLASS (safeguard_area_record_parent_class)->finalize (object);
}

static void
safeguard_area_record_get_property (GObject *object, guint id, GValue *value, GParamSpec *spec)
{
  SafeguardAreaRecord *self = SAFEGUARD_AREA_RECORD (object);

  switch (id)
    {
    case PROP_AREA:
      g_value_set_object (value, self->area);
      break;
    case PROP_ID:
      g_value_set_string (value, self->id);
      break;
    case PROP_KIND:
      g_value_set_string (value, safeguard_area_record_get_kind (self));
      break;
    case PROP_REVISION:
      g_value_set_uint (value, safeguard_area_record_get_revision (self));
      break;
    case PROP_CURRENT_EVENTS:
      g_value_take_object (value, safeguard_area_record_dup_current_events (self));
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, id, spec);
    }
}

static void
safeguard_area_record_class_init (SafeguardAreaRecordClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  GParamFlags flags = G_PARAM_READABLE | G_PARAM_STATIC_STRINGS;

  object_class->finalize = safeguard_area_record_finalize;
  object_class->get_property = safeguard_area_record_get_property;
  klass->parent_class.copy_as_known = copy_as_known;
  klass->parent_class.append = safeguard_area_record_append;

  /**
   * SafeguardAreaRecord:area:
   *
   * The area whose rules apply.
   *
   * Since: 1.3
   */
  properties[PROP_AREA] = g_param_spec_object ("area", NULL, NULL, SAFEGUARD_TYPE_AREA, flags);
  /**
   * SafeguardAreaRecord:id:
   *
   * The id of the record.
   *
   * Since: 1.3
   */
  properties[PROP_ID] = g_param_spec_string ("id", NULL, NULL, NULL, flags);
  /**
   * SafeguardAreaRecord:kind:
   *
   * The kind of record, such as "incident".
   *
   * Since: 1.3
   */
  properties[PROP_KIND] = g_param_spec_string ("kind", NULL, NULL, NULL, flags);
  /**
   * SafeguardAreaRecord:revision:
   *
   * The number of stored events. It notifies after each change.
   *
   * Since: 1.3
   */
  properties[PROP_REVISION] = g_param_spec_uint ("revision", NULL, NULL, 0, G_MAXUINT, 0, flags);
  /**
   * SafeguardAreaRecord:current-events:
   *
   * The events with corrections applied. It notifies after each change.
   *
   * Since: 1.3
   */
  properties[PROP_CURRENT_EVENTS]
      = g_param_spec_object ("current-events", NULL, NULL, G_TYPE_LIST_MODEL, flags);
  g_object_class_install_properties (object_class, N_PROPS, properties);
}

static void
safeguard_area_record_init (SafeguardAreaRecord *self)
{
}

gboolean
safeguard_area_check_id (const char *id, GError **error)
{
  if (!g_utf8_validate (id, -1, NULL))
    return safeguard_field_error (error, SAFEGUARD_ERROR_NOT_UTF8, "id", NULL,
                                  "the id is not valid UTF-8");

  return (*id != '\0' && strlen (id) <= MAX_ID_BYTES)
         || safeguard_field_error (error, SAFEGUARD_ERROR_WRONG_VALUE, "id", NULL,
                                   "an id must be between 1 and %d bytes long", MAX_ID_BYTES);
}

gboolean
safeguard_area_record_set_id (SafeguardAreaRecord *self, const char *id, GError **error)
{
  if (id == NULL)
    return TRUE;
  if (!safeguard_area_check_id (id, error))
    return FALSE;
  g_free (self->id);
  self->id = g_strdup (id);

  return TRUE;
}

void
safeguard_area_record_set_earlier (SafeguardAreaRecord *self,
                                   guint revision,
                                   SafeguardDocument *extras)
{
  g_clear_pointer (&self->earlier.extras, safeguard_document_unref);
  self->earlier.is_known = TRUE;
  self->earlier.revision = revision;
  self->earlier.extras = extras != NULL ? safeguard_document_ref (extras) : NULL;
}

void
safeguard_area_record_forget (SafeguardAreaRecord *self)
{
  if (self->state != NULL)
    self->kind->free_state (g_steal_pointer (&self->state));
  g_clear_pointer (&self->history, safeguard_history_free);
  g_clear_pointer (&self->rows, g_ptr_array_unref);
  self->n_applied = 0;
}

void
safeguard_area_record_replace_events (SafeguardAreaRecord *self, const GPtrArray *events)
{
  SafeguardRecord *record = SAFEGUARD_RECORD (self);

  safeguard_area_record_forget (self);
  g_clear_pointer (&record->ids, g_hash_table_unref);
  g_ptr_array_set_size (record->events, 0);
  for (guint i = 0; i < events->len; i++)
    safeguard_record_store (record, events->pdata[i]);
}

const GPtrArray *
safeguard_area_record_peek_entries (SafeguardAreaRecord *self)
{
  GPtrArray *stored = SAFEGUARD_RECORD (self)->events;

  if (self->rows == NULL && safeguard_events_are_fed (stored))
    self->rows = safeguard_feed_log_read (stored, safeguard_area_get_now (self->area).instant);

  return self->rows != NULL ? self->rows : stored;
}

SafeguardHistory *
safeguard_area_record_peek_history (SafeguardAreaRecord *self)
{
  const GPtrArray *entries = safeguard_area_record_peek_entries (self);

  if (self->history == NULL)
    self->history = safeguard_history_new ();
  while (self->n_applied < entries->len)
    safeguard_history_apply (self->history, entries->pdata[self->n_applied++]);

  return self->history;
}

char *
safeguard_area_record_make_event_id (SafeguardAreaRecord *self)
{
  for (guint number = SAFEGUARD_RECORD (self)->events->len + 1;; number++)
    {
      char id[1 + SAFEGUARD_WHOLE_NUMBER_SIZE]
          = {safeguard_area_record_is_fed (self) ? SAFEGUARD_FEED_ID_PREFIX : 'e'};

      safeguard_whole_number_write (id + 1, number);
      if (!safeguard_record_has_id (SAFEGUARD_RECORD (self), id))
        return g_strdup (id);
    }
}

guint
safeguard_kind_get_max_stored (const SafeguardKind *kind, gboolean is_fed)
{
  return is_fed ? MAX (kind->max_events, MIN_LOG_ROOM) : kind->max_events;
}

gboolean
safeguard_area_record_check_room (SafeguardAreaRecord *self, GError **error)
{
  guint max = safeguard_kind_get_max_stored (self->kind, safeguard_area_record_is_fed (self));

  return SAFEGUARD_RECORD (self)->events->len < max
         || safeguard_field_error (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                                   "a record of the kind '%s' can have at most %u events",
                                   self->kind->name, max);
}

void
safeguard_area_record_notify (SafeguardAreaRecord *self)
{
  g_object_notify_by_pspec (G_OBJECT (self), properties[PROP_REVISION]);
  g_object_notify_by_pspec (G_OBJECT (self), properties[PROP_CURRENT_EVENTS]);
}

/**
 * safeguard_area_record_get_area: (get-property area)
 * @self: a record
 *
 * Gets the area that created or loaded the record.
 *
 * Returns: (transfer none): the area
 *
 * Since: 1.3
 */
SafeguardArea *
safeguard_area_record_get_area (SafeguardAreaRecord *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (self), NULL);

  return self->area;
}

/**
 * safeguard_area_record_get_id: (get-property id)
 * @self: a record
 *
 * Gets the id that the record was created with.
 *
 * Returns: (transfer none): the id
 *
 * Since: 1.3
 */
const char *
safeguard_area_record_get_id (SafeguardAreaRecord *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (self), NULL);

  return self->id;
}

/**
 * safeguard_area_record_get_kind: (get-property kind)
 * @self: a record
 *
 * Gets the kind of record.
 *
 * Returns: (transfer none): "concern", "incident", "dispute", "meeting", "fund", "audit",
 *   "risk", "partnership" or "process"
 *
 * Since: 1.3
 */
const char *
safeguard_area_record_get_kind (SafeguardAreaRecord *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (self), NULL);

  return self->kind != NULL ? self->kind->name : NULL;
}

/**
 * safeguard_area_record_get_revision: (get-property revision)
 * @self: a record
 *
 * Gets the number of stored events, including corrections. Save it with the record. If the saved
 * revision has changed since you loaded the record, someone else has saved it.
 *
 * Returns: the revision
 *
 * Since: 1.3
 */
guint
safeguard_area_record_get_revision (SafeguardAreaRecord *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (self), 0);

  SAFEGUARD_HOLD_RECORD (self);

  return SAFEGUARD_RECORD (self)->events->len;
}

/**
 * safeguard_area_record_dup_current_events: (get-property current-events)
 * @self: a record
 *
 * Gets the events with corrections applied, and without those that were retracted. A corrected
 * event keeps its id and its position. [method@Record.get_events] gets everything that is stored.
 *
 * Returns: (transfer full): a list of [class@Event], which does not change
 *
 * Since: 1.3
 */
GListModel *
safeguard_area_record_dup_current_events (SafeguardAreaRecord *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (self), NULL);

  SAFEGUARD_HOLD_RECORD (self);
  const GPtrArray *events
      = safeguard_history_get_events (safeguard_area_record_peek_history (self));
  GPtrArray *copy = g_ptr_array_sized_new (events->len);

  for (guint i = 0; i < events->len; i++)
    g_ptr_array_add (copy, g_object_ref (events->pdata[i]));

  return safeguard_list_new_take (SAFEGUARD_TYPE_EVENT, copy);
}
