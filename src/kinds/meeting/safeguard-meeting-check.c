/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks a change to the record of a meeting. */
#include "safeguard-meeting-internal.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-private.h"
#include "kinds/common/safeguard-entry-names-private.h"
#include "kinds/common/safeguard-simple-file-private.h"
#include "safeguard-compare-private.h"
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

/* Lets a change be checked without reading every event. Its strings belong to the stored events. */
typedef struct
{
  guint n_stored;
  GHashTable *positions; /* from an id to the position where the event was first stored */
  GHashTable *subjects;  /* from a person or item to a set of the positions that ever named them */
  GHashTable *movements; /* the same for arrivals and departures, which @subjects leaves out */
  GHashTable *roles;     /* the same for each role */
  GHashTable *counted;   /* the positions in @counts */
  guint counts[SAFEGUARD_MEETING_UNKNOWN + 1];
} Index;

void
safeguard_meeting_index_free (gpointer index)
{
  Index *self = index;

  g_hash_table_unref (self->positions);
  g_hash_table_unref (self->subjects);
  g_hash_table_unref (self->movements);
  g_hash_table_unref (self->roles);
  g_hash_table_unref (self->counted);
  g_free (self);
}

/* Arrivals and departures are counted together. */
static guint *
peek_count (Index *self, SafeguardEvent *event)
{
  return &self->counts[safeguard_meeting_event_is_movement (event)
                           ? SAFEGUARD_MEETING_ARRIVED
                           : safeguard_meeting_event_get_type_of (event)];
}

static void
add_position (GHashTable *table, const char *key, gpointer position)
{
  if (key == NULL)
    return;
  if (!g_hash_table_contains (table, key))
    g_hash_table_insert (table, (gpointer)key, g_hash_table_new (NULL, NULL));
  g_hash_table_add (g_hash_table_lookup (table, key), position);
}

static void
index_event (Index *self, const SafeguardContext *context, guint number)
{
  SafeguardEvent *event = context->stored->pdata[number];
  const char *corrects = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_CORRECTS);
  gpointer position = GUINT_TO_POINTER (number);

  if (corrects != NULL
      && !g_hash_table_lookup_extended (self->positions, corrects, NULL, &position))
    return;
  g_hash_table_insert (self->positions, (gpointer)safeguard_event_get_id (event), position);
  if (corrects == NULL && g_hash_table_add (self->counted, position))
    ++*peek_count (self, event);
  else if (safeguard_history_find (context->history, corrects) == NULL
           && g_hash_table_remove (self->counted, position))
    --*peek_count (self, context->stored->pdata[GPOINTER_TO_UINT (position)]);
  add_position (safeguard_meeting_event_is_movement (event) ? self->movements : self->subjects,
                get_subject (event), position);
  add_position (self->roles, safeguard_event_peek_particular (event, "role"), position);
}

static Index *
peek_index (const SafeguardContext *context)
{
  Index *self = *context->state;

  if (self == NULL)
    {
      *context->state = self = g_new0 (Index, 1);
      self->positions = g_hash_table_new (g_str_hash, g_str_equal);
      self->subjects = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL,
                                                 (GDestroyNotify)g_hash_table_unref);
      self->movements = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL,
                                                  (GDestroyNotify)g_hash_table_unref);
      self->roles = g_hash_table_new_full (g_str_hash, g_str_equal, NULL,
                                           (GDestroyNotify)g_hash_table_unref);
      self->counted = g_hash_table_new (NULL, NULL);
    }
  while (self->n_stored < context->stored->len)
    index_event (self, context, self->n_stored++);

  return self;
}

/* The positions of @event, which may be NULL, and of the others with its subject. */
static GList *
list_positions (const Index *self, SafeguardEvent *event)
{
  if (event == NULL)
    return NULL;

  const char *subject = get_subject (event);
  GHashTable *named = subject != NULL ? g_hash_table_lookup (self->subjects, subject) : NULL;
  GList *positions = named != NULL ? g_hash_table_get_keys (named) : NULL;
  gpointer own;

  /* One arrival or departure never depends on another. */
  if (subject != NULL && !safeguard_meeting_event_is_movement (event)
      && (named = g_hash_table_lookup (self->movements, subject)) != NULL)
    positions = g_list_concat (positions, g_hash_table_get_keys (named));

  return g_hash_table_lookup_extended (self->positions, safeguard_event_get_id (event), NULL, &own)
             ? g_list_prepend (positions, own)
             : positions;
}

static SafeguardEvent *
find_current (const SafeguardContext *context, gpointer position)
{
  return safeguard_history_find (
      context->history,
      safeguard_event_get_id (context->stored->pdata[GPOINTER_TO_UINT (position)]));
}

/* Enough positions to accept a new @event, but not to reject it. An attendance can only repeat one
 * with the same role, and an arrival or departure needs only one attendance. */
static GList *
list_sample (const Index *self, const SafeguardContext *context, SafeguardEvent *event)
{
  const char *subject = get_subject (event);
  const char *role = safeguard_event_peek_particular (event, "role");
  GHashTable *named = subject != NULL ? g_hash_table_lookup (self->subjects, subject) : NULL;
  GHashTableIter iter;
  gpointer position;

  if (named != NULL && safeguard_meeting_event_is_movement (event))
    for (g_hash_table_iter_init (&iter, named); g_hash_table_iter_next (&iter, &position, NULL);)
      if (find_current (context, position) != NULL)
        return g_list_prepend (NULL, position);
  if (named != NULL && role != NULL
      && safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_ATTENDED)
    {
      GHashTable *in_role = g_hash_table_lookup (self->roles, role);

      if (in_role == NULL || g_hash_table_size (in_role) < g_hash_table_size (named))
        named = in_role;
    }

  return named != NULL ? g_hash_table_get_keys (named) : NULL;
}

/* The events that the change can affect or depend on. All of them depend on the event that sets the
 * date of the rules. (transfer container) */
static GPtrArray *
list_related (const SafeguardContext *context,
              SafeguardEvent *event,
              SafeguardEvent *replaced,
              gboolean is_sample)
{
  const GPtrArray *firsts = safeguard_history_get_firsts (context->history);
  SafeguardEvent *first = safeguard_meeting_events_find (firsts, SAFEGUARD_MEETING_OPENED);
  SafeguardMeetingEventType type
      = safeguard_meeting_event_get_type_of (event != NULL ? event : replaced);
  GPtrArray *related = g_ptr_array_new ();

  if (first == NULL)
    first = safeguard_meeting_events_find (firsts, SAFEGUARD_MEETING_VOTE);
  if (type == SAFEGUARD_MEETING_OPENED || (type == SAFEGUARD_MEETING_VOTE && first == replaced))
    {
      g_ptr_array_extend (related, (GPtrArray *)safeguard_history_get_events (context->history),
                          NULL, NULL);
      return related;
    }

  const Index *index = peek_index (context);
  g_autoptr (GList) positions
      = is_sample ? list_sample (index, context, event)
                  : g_list_concat (list_positions (index, event), list_positions (index, replaced));

  positions = g_list_sort (g_list_concat (list_positions (index, first), positions),
                           safeguard_compare_int_pointers);
  for (const GList *one = positions; one != NULL; one = one->next)
    {
      SafeguardEvent *current = find_current (context, one->data);

      if (current != NULL && (one->prev == NULL || one->prev->data != one->data))
        g_ptr_array_add (related, current);
    }

  return related;
}

static gboolean
check_room (const SafeguardContext *context, SafeguardEvent *event, GError **error)
{
  gboolean is_movement = safeguard_meeting_event_is_movement (event);

  return get_subject (event) == NULL
         || *peek_count (peek_index (context), event) < SAFEGUARD_MEETING_MAX_ENTRIES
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

static gboolean
check_related (const SafeguardContext *context,
               SafeguardEvent *event,
               SafeguardEvent *replaced,
               gboolean is_sample,
               GError **error)
{
  g_autoptr (GPtrArray) related = list_related (context, event, replaced, is_sample);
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

/* These checks are only for a new event, so that a stored name never stops the record being read.
 */
static gboolean
check_names (const SafeguardContext *context, SafeguardEvent *event, GError **error)
{
  SafeguardMeetingEventType type = safeguard_meeting_event_get_type_of (event);
  g_autoptr (GPtrArray) events = g_ptr_array_new ();

  g_ptr_array_extend (events, (GPtrArray *)safeguard_history_get_firsts (context->history), NULL,
                      NULL);
  g_ptr_array_add (events, event);

  g_autoptr (SafeguardPolicy) dated = safeguard_area_get_policy (
      context->area, safeguard_meeting_events_find_day (events, context->at.day), NULL);
  SafeguardPolicy *policy = dated != NULL ? dated : context->policy;
  SafeguardGovernance *governance = safeguard_policy_get_governance (policy, NULL);

  if (type == SAFEGUARD_MEETING_VOTE)
    return safeguard_vote_event_check (policy, event, error);
  if (governance == NULL)
    return TRUE;
  if (type == SAFEGUARD_MEETING_SIGNED_OFF)
    return safeguard_stray_names_check (governance->actors, event, "by", error);

  return (type != SAFEGUARD_MEETING_ATTENDED && type != SAFEGUARD_MEETING_APOLOGIES
          && type != SAFEGUARD_MEETING_INTEREST)
         || safeguard_stray_names_check (governance->actors, event, "agency", error);
}

gboolean
safeguard_meeting_check (const SafeguardContext *context,
                         SafeguardEvent *event,
                         SafeguardEvent *replaced,
                         GError **error)
{
  if ((replaced == NULL && !check_room (context, event, error))
      || (event != NULL
          && !(check_signed_vote (context->history, event, error)
               && check_names (context, event, error))))
    return FALSE;

  return (replaced == NULL && check_related (context, event, NULL, TRUE, NULL))
         || check_related (context, event, replaced, FALSE, error);
}
