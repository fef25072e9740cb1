/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A matter arising counts as an entry in the earlier meeting's record. It is added to a copy of
 * that record, so every view of several records still comes from one checklist. */
#include "safeguard-meeting-series-private.h"

#include "safeguard-actions-private.h"
#include "safeguard-area-record-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-kind-meeting-private.h"
#include "safeguard-meeting-business-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-vote-steps-private.h"

typedef struct
{
  SafeguardFollowedMeeting *out;
  SafeguardDayNumber day;
  SafeguardAreaRecord *copy; /* NULL until it gets an entry */
  GArray *decisions;         /* of SafeguardMeetingDecision; NULL until one is confirmed */
  GError *error;
} Meeting;

typedef struct
{
  Meeting *from;
  SafeguardEvent *event;
} Matter;

static const char *
get_field (const Matter *matter, const char *name)
{
  return safeguard_event_peek_particular (matter->event, name);
}

static SafeguardDayNumber
get_day (const Matter *matter)
{
  return safeguard_event_peek_moment (matter->event)->day;
}

static int
compare_matters (gconstpointer a, gconstpointer b)
{
  return (int)get_day (a) - (int)get_day (b);
}

static void
list_matters (Meeting *meeting, GArray *matters)
{
  SafeguardResult *result = meeting->out->result;
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardMeetingEventType type = safeguard_meeting_event_get_type_of (events->pdata[i]);

      if (type == SAFEGUARD_MEETING_ACTION_REVIEWED
          || (type == SAFEGUARD_MEETING_DECISION_CONFIRMED
              && safeguard_meeting_can_confirm (result, events->pdata[i])))
        g_array_append_vals (matters, &(Matter){meeting, events->pdata[i]}, 1);
    }
}

static const SafeguardPlanAction *
find_action (const Meeting *meeting, const char *reference)
{
  const SafeguardActionPlan *plan = meeting->out->result->actions;

  return plan != NULL ? g_hash_table_lookup (plan->by_reference, reference) : NULL;
}

/* An id may be used again in a later year, or in another area. */
static Meeting *
find_earlier (GHashTable *by_id, const Matter *matter)
{
  const GPtrArray *named = g_hash_table_lookup (by_id, get_field (matter, "meeting"));
  const char *area = safeguard_area_get_id (matter->from->out->result->context.area);
  const char *action = get_field (matter, "action");
  Meeting *found = NULL;

  for (guint i = 0; named != NULL && i < named->len; i++)
    {
      Meeting *one = named->pdata[i];

      if (one != matter->from && one->day <= get_day (matter)
          && (found == NULL || one->day > found->day)
          && g_str_equal (safeguard_area_get_id (one->out->result->context.area), area)
          && (action == NULL || find_action (one, action) != NULL))
        found = one;
    }

  return found;
}

typedef struct
{
  const char *type, *action, *step, *outcome, *due;
  const Matter *matter;
} Entry;

static void
write_entry (gpointer item, SafeguardJson *json)
{
  const Entry *entry = item;
  const char *const fields[][2] = {{"type", entry->type},
                                   {"action", entry->action},
                                   {SAFEGUARD_FIELD_STEP, entry->step},
                                   {"outcome", entry->outcome},
                                   {"due", entry->due}};

  safeguard_json_begin_object (json);
  safeguard_json_add_moment (json, "at", safeguard_event_peek_moment (entry->matter->event));
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    if (fields[i][1] != NULL)
      safeguard_json_add_text (json, fields[i][0], fields[i][1]);
  safeguard_json_end_object (json);
}

static void
add_entry (Meeting *self, Entry entry)
{
  const SafeguardResult *result = self->out->result;

  if (self->copy == NULL && self->error == NULL)
    {
      self->copy = safeguard_area_create (result->context.area, result->kind->name,
                                          result->context.id, &self->error);
      for (guint i = 0; self->copy != NULL && i < result->stored->len; i++)
        safeguard_record_store (SAFEGUARD_RECORD (self->copy), result->stored->pdata[i]);
    }
  if (self->error == NULL)
    safeguard_area_record_import_written (self->copy, write_entry, &entry, &self->error);
}

static void
review_action (Meeting *self, const Matter *matter)
{
  const char *status = get_field (matter, "status");
  Entry entry = {.action = get_field (matter, "action"), .matter = matter};

  if (g_strcmp0 (status, "completed") == 0)
    entry.type = SAFEGUARD_PLAN_EVENT_COMPLETED;
  else if (g_strcmp0 (status, "dropped") == 0)
    entry.type = SAFEGUARD_PLAN_EVENT_DROPPED;
  else
    {
      /* This also reopens an action that its owner had marked as completed. */
      entry.type = SAFEGUARD_PLAN_EVENT_MODERATED;
      entry.outcome = "returned";
      entry.due = get_field (matter, "due");
    }
  add_entry (self, entry);
}

/* Returns FALSE if @matter names a decision that the meeting did not agree. */
static gboolean
confirm_decisions (Meeting *self, const Matter *matter)
{
  const char *what = get_field (matter, "what");
  gboolean is_found = what == NULL, has_more = FALSE;

  if (self->decisions == NULL)
    self->decisions = safeguard_meeting_list_decisions (self->out->result);
  for (guint i = 0; i < self->decisions->len; i++)
    {
      SafeguardMeetingDecision *one = &g_array_index (self->decisions, SafeguardMeetingDecision, i);
      gboolean is_named
          = what == NULL || safeguard_name_matches (one->what, what, SAFEGUARD_NAME_OF_PERSON);

      if (is_named && one->is_in_doubt
          && (one->confirmed == 0 || one->confirmed > get_day (matter)))
        {
          g_autofree char *step = safeguard_item_make_id (
              SAFEGUARD_VOTE_STEP_CONFIRM, safeguard_event_get_id (one->event), NULL);

          add_entry (self, (Entry){SAFEGUARD_EVENT_STEP_DONE, .step = step, .matter = matter});
          one->confirmed = get_day (matter);
        }
      is_found |= is_named && one->is_agreed;
      has_more |= one->is_agreed && one->is_in_doubt && one->confirmed == 0;
    }
  if (is_found && !has_more)
    add_entry (self, (Entry){SAFEGUARD_EVENT_STEP_DONE, .step = SAFEGUARD_MEETING_STEP_QUORUM,
                             .matter = matter});

  return is_found;
}

static void
apply (GHashTable *by_id, const Matter *matter)
{
  Meeting *earlier = find_earlier (by_id, matter);
  const char *id = get_field (matter, "meeting"), *action = get_field (matter, "action");
  GPtrArray *faults = matter->from->out->faults;

  if (action != NULL && earlier != NULL)
    review_action (earlier, matter);
  else if (action != NULL)
    g_ptr_array_add (
        faults,
        g_strdup_printf ("no earlier meeting has the action %s/%s, so its progress is not counted",
                         id, action));
  else if (earlier == NULL || !confirm_decisions (earlier, matter))
    g_ptr_array_add (
        faults, g_strdup_printf (
                    "a confirmation matches no decision of meeting %s, so it is not counted", id));
}

static void
finish (Meeting *self)
{
  g_autoptr (SafeguardResult) result
      = self->copy != NULL && self->error == NULL ? safeguard_area_record_evaluate_at (
            self->copy, self->out->result->context.at, G_MAXINT64, &self->error)
                                                  : NULL;

  if (result != NULL)
    g_set_object (&self->out->result, result);
  if (self->error != NULL)
    g_ptr_array_add (self->out->faults,
                     g_strdup_printf ("later meetings' matters arising are not counted (%s)",
                                      g_strdelimit (self->error->message, "\n", ' ')));
  g_clear_error (&self->error);
  g_clear_object (&self->copy);
  g_clear_pointer (&self->decisions, g_array_unref);
}

static void
clear_followed (gpointer data)
{
  SafeguardFollowedMeeting *self = data;

  g_object_unref (self->result);
  g_ptr_array_unref (self->faults);
}

GArray *
safeguard_meetings_follow_up (const GPtrArray *results)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (SafeguardFollowedMeeting));
  g_autofree Meeting *meetings = g_new0 (Meeting, results->len);
  g_autoptr (GArray) matters = g_array_new (FALSE, FALSE, sizeof (Matter));
  g_autoptr (GHashTable) by_id = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL,
                                                           (GDestroyNotify)g_ptr_array_unref);

  g_array_set_size (all, results->len);
  g_array_set_clear_func (all, clear_followed);
  for (guint i = 0; i < results->len; i++)
    {
      SafeguardResult *result = results->pdata[i];

      meetings[i].out = &g_array_index (all, SafeguardFollowedMeeting, i);
      *meetings[i].out = (SafeguardFollowedMeeting){g_object_ref (result),
                                                    g_ptr_array_new_with_free_func (g_free)};
      meetings[i].day = safeguard_meeting_read_schedule (result).start.day;
      if (!g_hash_table_contains (by_id, result->context.id))
        g_hash_table_insert (by_id, (char *)result->context.id, g_ptr_array_new ());
      g_ptr_array_add (g_hash_table_lookup (by_id, result->context.id), &meetings[i]);
      list_matters (&meetings[i], matters);
    }
  g_array_sort (matters, compare_matters);
  for (guint i = 0; i < matters->len; i++)
    apply (by_id, &g_array_index (matters, Matter, i));
  for (guint i = 0; i < results->len; i++)
    finish (&meetings[i]);

  return all;
}
