/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks a change to the record of a meeting. */
#include "safeguard-kind-meeting-private.h"
#include "safeguard-name-key-private.h"

typedef struct
{
  GHashTable *excused; /* the events that were already rejected before the change */
  SafeguardEvent *cause;
  GError *error;
} Check;

static void
excuse (SafeguardEvent *event, GError *failure, gpointer check)
{
  g_hash_table_add (((Check *)check)->excused, event);
  g_error_free (failure);
}

static void
keep_first (SafeguardEvent *event, GError *failure, gpointer check)
{
  Check *self = check;

  if (self->cause != NULL || g_hash_table_contains (self->excused, event))
    {
      g_error_free (failure);
      return;
    }
  self->cause = event;
  self->error = failure;
}

static void
read_with (const SafeguardContext *context,
           const GPtrArray *events,
           SafeguardRejectFunc reject,
           Check *check)
{
  g_autoptr (SafeguardPolicy) policy = safeguard_area_get_policy (
      context->area, safeguard_meeting_events_find_day (events, context->at.day), NULL);
  g_autoptr (SafeguardMeeting) meeting = safeguard_meeting_events_read (
      policy != NULL ? policy : context->policy, events, reject, check);
}

/* The person or the item that @event is about, or NULL. */
static const char *
get_subject (SafeguardEvent *event)
{
  SafeguardMeetingEventType type = safeguard_meeting_event_get_type_of (event);

  if (type == SAFEGUARD_MEETING_ATTENDED || type == SAFEGUARD_MEETING_ITEM)
    return safeguard_event_peek_particular (event,
                                            type == SAFEGUARD_MEETING_ITEM ? "item" : "person");

  return safeguard_meeting_event_is_movement (event) ? safeguard_event_get_by (event) : NULL;
}

/* Every change is compared with every event, so an event keeps its key. Events are shared between
 * threads. (nullable) */
static const char *
peek_subject_key (SafeguardEvent *event, GQuark quark)
{
  const char *kept = event != NULL ? g_object_get_qdata (G_OBJECT (event), quark) : NULL;
  const char *subject = event != NULL && kept == NULL ? get_subject (event) : NULL;

  if (subject == NULL)
    return kept;

  char *key = safeguard_name_make_key (subject, SAFEGUARD_NAME_OF_PERSON);

  if (!g_object_replace_qdata (G_OBJECT (event), quark, NULL, key, g_free, NULL))
    g_free (key);

  return g_object_get_qdata (G_OBJECT (event), quark);
}

static gboolean
is_same_subject (const char *key, SafeguardEvent *event, GQuark quark)
{
  return key != NULL && g_strcmp0 (key, peek_subject_key (event, quark)) == 0;
}

/* The events that the change can affect or depend on. All of them depend on the event that sets the
 * date of the rules. (transfer container) */
static GPtrArray *
list_related (const GPtrArray *events, SafeguardEvent *event, SafeguardEvent *replaced)
{
  SafeguardEvent *first = safeguard_meeting_events_find (events, SAFEGUARD_MEETING_OPENED);
  SafeguardMeetingEventType type
      = safeguard_meeting_event_get_type_of (event != NULL ? event : replaced);
  GQuark quark = g_quark_from_static_string ("safeguard-meeting-subject");
  const char *new_subject = peek_subject_key (event, quark);
  const char *old_subject = peek_subject_key (replaced, quark);
  GPtrArray *related = g_ptr_array_new ();

  if (first == NULL)
    first = safeguard_meeting_events_find (events, SAFEGUARD_MEETING_VOTE);

  gboolean affects_all
      = type == SAFEGUARD_MEETING_OPENED || (type == SAFEGUARD_MEETING_VOTE && first == replaced);
  gboolean needs_only_first = !affects_all && replaced == NULL && new_subject == NULL;

  for (guint i = 0; i < events->len && !(needs_only_first && related->len > 0); i++)
    {
      SafeguardEvent *other = events->pdata[i];

      if (affects_all || other == first || other == replaced
          || is_same_subject (new_subject, other, quark)
          || is_same_subject (old_subject, other, quark))
        g_ptr_array_add (related, other);
    }

  return related;
}

static gboolean
check_room (const GPtrArray *events, SafeguardEvent *event, GError **error)
{
  SafeguardMeetingEventType type = safeguard_meeting_event_get_type_of (event);
  gboolean is_movement = safeguard_meeting_event_is_movement (event);
  guint n = 0;

  if (events->len < SAFEGUARD_MEETING_MAX_ENTRIES || get_subject (event) == NULL)
    return TRUE;
  for (guint i = 0; i < events->len; i++)
    n += is_movement ? safeguard_meeting_event_is_movement (events->pdata[i])
                     : safeguard_meeting_event_get_type_of (events->pdata[i]) == type;

  return n < SAFEGUARD_MEETING_MAX_ENTRIES
         || safeguard_field_error (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                                   "a meeting can have at most %d %s",
                                   SAFEGUARD_MEETING_MAX_ENTRIES,
                                   is_movement ? "arrivals and departures" : "events of this type");
}

static gboolean
check_signed_vote (SafeguardHistory *history, SafeguardEvent *event, GError **error)
{
  const char *id = safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_SIGNED_OFF
                       ? safeguard_event_peek_particular (event, "vote")
                       : NULL;
  SafeguardEvent *vote = id != NULL ? safeguard_history_find (history, id) : NULL;

  return id == NULL
         || (vote != NULL && g_str_equal (safeguard_event_get_id (vote), id)
             && safeguard_meeting_event_get_type_of (vote) == SAFEGUARD_MEETING_VOTE)
         || safeguard_field_error (error, SAFEGUARD_ERROR_UNKNOWN_ENTRY, "vote", NULL,
                                   "the record has no vote with this id");
}

gboolean
safeguard_meeting_check (const SafeguardContext *context,
                         SafeguardEvent *event,
                         SafeguardEvent *replaced,
                         GError **error)
{
  const GPtrArray *events = safeguard_history_get_events (context->history);

  if ((replaced == NULL && !check_room (events, event, error))
      || (event != NULL && !check_signed_vote (context->history, event, error)))
    return FALSE;

  g_autoptr (GPtrArray) related = list_related (events, event, replaced);
  g_autoptr (GHashTable) excused = g_hash_table_new (NULL, NULL);
  Check check = {excused, NULL, NULL};
  guint position;

  read_with (context, related, excuse, &check);
  if (!g_ptr_array_find (related, replaced, &position))
    g_ptr_array_add (related, event);
  else if (event != NULL)
    related->pdata[position] = event;
  else
    g_ptr_array_remove_index (related, position);
  read_with (context, related, keep_first, &check);
  if (check.cause == NULL)
    return TRUE;
  g_propagate_error (error, check.error);

  return check.cause != event && safeguard_error_blame_other_event (error, check.cause);
}
