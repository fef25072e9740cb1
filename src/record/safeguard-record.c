/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-record-private.h"

#include "safeguard-ids-private.h"
#include "safeguard-list-private.h"
#include "safeguard-record-danger-private.h"
#include "safeguard-record-distinct-private.h"
#include "safeguard-issue-remedy-private.h"

/**
 * SafeguardRecord:
 *
 * What happened, as appended events.
 *
 * A record accepts whatever happened; the ruling says what it counts for and
 * which rule it breached. Refused is only what is malformed: an impossible date,
 * an event that the rules of the record's own kind do not know, or an id that is
 * used a second time. Nothing is ever changed or taken out.
 *
 * Each room of the library has a record of its own kind, with this one as its
 * base. Only the library derives types from it.
 *
 * Any number of threads may append to a record and read it at once. A ruling is made of what
 * is on the record at one instant, and stays as it is.
 *
 * Since: 1.0
 */
G_DEFINE_ABSTRACT_TYPE (SafeguardRecord, safeguard_record, G_TYPE_OBJECT)

static void
safeguard_record_finalize (GObject *object)
{
  SafeguardRecord *self = SAFEGUARD_RECORD (object);

  g_clear_pointer (&self->ids, g_hash_table_unref);
  g_clear_pointer (&self->events, g_ptr_array_unref);
  g_rec_mutex_clear (&self->lock);

  G_OBJECT_CLASS (safeguard_record_parent_class)->finalize (object);
}

static void
safeguard_record_class_init (SafeguardRecordClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_record_finalize;
}

static void
safeguard_record_init (SafeguardRecord *self)
{
  g_rec_mutex_init (&self->lock);
  self->events = g_ptr_array_new_with_free_func (g_object_unref);
}

static void
index_id (SafeguardRecord *self, SafeguardEvent *event)
{
  const char *id = safeguard_event_get_id (event);

  if (id != NULL)
    g_hash_table_add (self->ids, (gpointer)id);
}

/* safeguard_record_append_distinct() leaves a record with events but no index. */
static void
ensure_index (SafeguardRecord *self)
{
  if (self->ids != NULL)
    return;
  self->ids = g_hash_table_new (safeguard_id_hash, g_str_equal);
  for (guint i = 0; i < self->events->len; i++)
    index_id (self, self->events->pdata[i]);
}

static void
add_event (SafeguardRecord *self, SafeguardEvent *event)
{
  ensure_index (self);
  index_id (self, event);
  g_ptr_array_add (self->events, g_object_ref (event));
}

static void
say_where_events_are_listed (GError **error)
{
  if (error == NULL || !g_error_matches (*error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_EVENT))
    return;

  const char *own = safeguard_issue_peek_own_remedy (safeguard_error_peek_issue (*error));
  g_autofree char *remedy
      = g_strconcat (own != NULL ? own : "", own != NULL ? " " : "",
                     "The manual lists each handle's events, in reference/handle-events.md.", NULL);

  safeguard_error_set_remedy (error, remedy);
}

static gboolean
check_event (SafeguardRecord *self, SafeguardEvent *event, GError **error)
{
  SafeguardRecordClass *klass
      = G_TYPE_INSTANCE_GET_CLASS (self, SAFEGUARD_TYPE_RECORD, SafeguardRecordClass);

  if (klass->accepts_event == NULL || klass->accepts_event (self, event, error))
    return TRUE;
  say_where_events_are_listed (error);

  return safeguard_record_reject_event (self, event, error);
}

/**
 * safeguard_record_append:
 * @self: a record
 * @event: what happened
 * @error: return location for an error
 *
 * Adds an event at the end. The order of appending need not be the order in
 * which things happened.
 *
 * Returns: %TRUE, or %FALSE with %SAFEGUARD_ERROR_DUPLICATE_EVENT if an event of
 *   the same id was appended before, or %SAFEGUARD_ERROR_UNKNOWN_EVENT if a record
 *   of this kind knows no such event; a [class@Chronology] takes any
 *
 * Since: 1.0
 */
gboolean
safeguard_record_append (SafeguardRecord *self, SafeguardEvent *event, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_RECORD (self), FALSE);
  g_return_val_if_fail (SAFEGUARD_IS_EVENT (event), FALSE);
  g_return_val_if_fail (error == NULL || *error == NULL, FALSE);

  /* A binding can make an object of the type that no constructor of ours has seen. */
  g_return_val_if_fail (safeguard_event_get_event_type (event) != NULL, FALSE);

  SafeguardRecordClass *klass
      = G_TYPE_INSTANCE_GET_CLASS (self, SAFEGUARD_TYPE_RECORD, SafeguardRecordClass);

  if (klass->append != NULL)
    return klass->append (self, event, error);

  SAFEGUARD_HOLD_RECORD (self);
  const char *id = safeguard_event_get_id (event);

  if (id != NULL && safeguard_record_has_id (self, id))
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_DUPLICATE_EVENT, NULL, NULL,
                           "the record already has an event with the id '%.80s'", id);
      return safeguard_record_reject_event (self, event, error);
    }

  if (!check_event (self, event, error))
    return FALSE;
  add_event (self, event);

  return TRUE;
}

gboolean
safeguard_record_append_distinct (SafeguardRecord *self, SafeguardEvent *event, GError **error)
{
  if (!check_event (self, event, error))
    return FALSE;
  g_clear_pointer (&self->ids, g_hash_table_unref);
  g_ptr_array_add (self->events, g_object_ref (event));

  return TRUE;
}

/**
 * safeguard_record_append_event:
 * @self: a record
 * @type: the id of what happened, such as "authority-aware"
 * @when: the day or the time, as for [ctor@Event.new]
 * @error: return location for an error
 *
 * Makes an event and adds it at the end.
 *
 * Returns: %TRUE, or %FALSE with the errors of [ctor@Event.new] or
 *   [method@Record.append]
 *
 * Since: 1.0
 */
gboolean
safeguard_record_append_event (SafeguardRecord *self,
                               const char *type,
                               const char *when,
                               GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_RECORD (self), FALSE);
  g_return_val_if_fail (type != NULL, FALSE);
  g_return_val_if_fail (when != NULL, FALSE);

  g_autoptr (SafeguardEvent) event = safeguard_event_new (type, when, error);

  return event != NULL ? safeguard_record_append (self, event, error)
                       : safeguard_record_fail (self, type, error);
}

gboolean
safeguard_record_append_at (SafeguardRecord *self,
                            const char *type,
                            const SafeguardMoment *when,
                            GError **error)
{
  g_autoptr (SafeguardEvent) event
      = safeguard_event_make (&(SafeguardEventParts){.type = type, .when = *when}, error);

  return event != NULL && safeguard_record_append (self, event, error);
}

/**
 * safeguard_record_get_events:
 * @self: a record
 *
 * Gets the events that are on the record now. The list does not grow when more
 * are appended.
 *
 * Returns: (transfer full): a list of [class@Event], in the order of their
 *   appending
 *
 * Since: 1.0
 */
GListModel *
safeguard_record_get_events (SafeguardRecord *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RECORD (self), NULL);

  SAFEGUARD_HOLD_RECORD (self);
  GPtrArray *events = g_ptr_array_sized_new (self->events->len);

  for (guint i = 0; i < self->events->len; i++)
    g_ptr_array_add (events, g_object_ref (g_ptr_array_index (self->events, i)));

  return safeguard_list_new_take (SAFEGUARD_TYPE_EVENT, events);
}

/**
 * safeguard_record_as_known:
 * @self: a record
 * @known: an instant
 *
 * Gets the record as it stood at an instant: without the events that were
 * recorded later. An event of which it is not known when it was recorded stays.
 *
 * Returns: (transfer full): a new record of the same type
 *
 * Since: 1.0
 */
SafeguardRecord *
safeguard_record_as_known (SafeguardRecord *self, GDateTime *known)
{
  g_return_val_if_fail (SAFEGUARD_IS_RECORD (self), NULL);
  g_return_val_if_fail (known != NULL, NULL);

  SAFEGUARD_HOLD_RECORD (self);
  SafeguardRecordClass *klass
      = G_TYPE_INSTANCE_GET_CLASS (self, SAFEGUARD_TYPE_RECORD, SafeguardRecordClass);
  SafeguardRecord *view = klass->copy_as_known (self, known);
  gint64 instant = safeguard_moment_from_date_time (known).instant;

  for (guint i = 0; i < self->events->len; i++)
    {
      SafeguardEvent *event = g_ptr_array_index (self->events, i);

      if (safeguard_event_peek_recorded (event) <= instant)
        add_event (view, event);
    }

  return view;
}

void
safeguard_record_store (SafeguardRecord *self, SafeguardEvent *event)
{
  add_event (self, event);
}

void
safeguard_record_take_events (SafeguardRecord *self, SafeguardRecord *from)
{
  for (guint i = 0; i < from->events->len; i++)
    add_event (self, g_ptr_array_index (from->events, i));
}

guint
safeguard_record_get_n_events (SafeguardRecord *self)
{
  return self->events->len;
}

gboolean
safeguard_record_has_id (SafeguardRecord *self, const char *id)
{
  if (self->events->len == 0)
    return FALSE;
  ensure_index (self);

  return g_hash_table_contains (self->ids, id);
}

SafeguardEvent *
safeguard_record_peek_event (SafeguardRecord *self, guint position)
{
  return g_ptr_array_index (self->events, position);
}

/* The one appended first where two cannot be told apart. */
gboolean
safeguard_record_find_first (SafeguardRecord *self, const char *type, SafeguardMoment *out)
{
  const SafeguardMoment *found = NULL;

  for (guint i = 0; i < self->events->len; i++)
    {
      SafeguardEvent *event = g_ptr_array_index (self->events, i);
      const SafeguardMoment *moment = safeguard_event_peek_moment (event);

      if (!g_str_equal (safeguard_event_get_event_type (event), type))
        continue;
      if (found == NULL || safeguard_moment_compare (moment, found) < 0)
        found = moment;
    }

  *out = found != NULL ? *found : SAFEGUARD_MOMENT_NONE;

  return found != NULL;
}
