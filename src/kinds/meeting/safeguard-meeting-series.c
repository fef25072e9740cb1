/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A matter arising counts as an entry in the earlier meeting's record. It is added to a copy of
 * that record, so every view of several records still comes from one checklist. */
#include "safeguard-meeting-series-private.h"

#include "safeguard-actions-private.h"
#include "safeguard-area-record-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-kind-meeting-private.h"
#include "safeguard-meeting-business-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-vote-steps-private.h"

typedef struct
{
  const char *area;
  SafeguardDayNumber day;
  GPtrArray *groups;  /* the id of its group, if known, and then of each group above that */
  gboolean is_senior; /* it is an executive or a board */
  GPtrArray *actions; /* their references */
  GPtrArray *matters; /* about this meeting, oldest first */
  GPtrArray *faults;
} Meeting;

typedef struct
{
  Meeting *from;
  SafeguardMoment at;
  const char *meeting, *action, *what, *status, *due;
} Matter;

struct _SafeguardMeetingSeries
{
  GStringChunk *texts;
  GPtrArray *meetings;
  GHashTable *by_id; /* from an id to an array of meetings */
  GArray *matters;
  gboolean is_matched;
};

static void
free_meeting (gpointer data)
{
  Meeting *self = data;

  g_ptr_array_unref (self->groups);
  g_ptr_array_unref (self->actions);
  g_ptr_array_unref (self->matters);
  g_ptr_array_unref (self->faults);
  g_free (self);
}

SafeguardMeetingSeries *
safeguard_meeting_series_new (void)
{
  SafeguardMeetingSeries *self = g_new0 (SafeguardMeetingSeries, 1);

  self->texts = g_string_chunk_new (1024);
  self->meetings = g_ptr_array_new_with_free_func (free_meeting);
  self->by_id = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL,
                                          (GDestroyNotify)g_ptr_array_unref);
  self->matters = g_array_new (FALSE, FALSE, sizeof (Matter));

  return self;
}

void
safeguard_meeting_series_free (SafeguardMeetingSeries *self)
{
  g_array_unref (self->matters);
  g_hash_table_unref (self->by_id);
  g_ptr_array_unref (self->meetings);
  g_string_chunk_free (self->texts);
  g_free (self);
}

/* --- adding meetings */

static char *
keep (SafeguardMeetingSeries *self, const char *text)
{
  return text != NULL ? g_string_chunk_insert_const (self->texts, text) : NULL;
}

static void
add_matter (SafeguardMeetingSeries *self, Meeting *from, SafeguardEvent *event)
{
  Matter matter = {from,
                   *safeguard_event_peek_moment (event),
                   keep (self, safeguard_event_peek_particular (event, "meeting")),
                   keep (self, safeguard_event_peek_particular (event, "action")),
                   keep (self, safeguard_event_peek_particular (event, "what")),
                   keep (self, safeguard_event_peek_particular (event, "status")),
                   keep (self, safeguard_event_peek_particular (event, "due"))};

  g_array_append_val (self->matters, matter);
}

static void
read_group (SafeguardMeetingSeries *self, Meeting *meeting, const SafeguardMeeting *held)
{
  static const char *const senior[] = {"executive", "board", "partnership", NULL};
  const SafeguardBody *body = held->body;

  meeting->is_senior = body->kind != NULL && g_strv_contains (senior, body->kind);
  /* Equal strings are kept once, so a loop in the rules ends here. */
  while (body != NULL && !g_ptr_array_find (meeting->groups, keep (self, body->id), NULL))
    {
      g_ptr_array_add (meeting->groups, keep (self, body->id));
      body = body->reports_to != NULL
                 ? safeguard_governance_find_body (held->governance, body->reports_to, NULL)
                 : NULL;
    }
}

guint
safeguard_meeting_series_add (SafeguardMeetingSeries *self, SafeguardResult *result)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);
  const GPtrArray *actions = result->actions != NULL ? result->actions->actions : NULL;
  char *id = keep (self, result->context.id);
  Meeting *meeting = g_new (Meeting, 1);

  *meeting = (Meeting){
      .area = keep (self, safeguard_area_get_id (result->context.area)),
      .day = safeguard_meeting_read_schedule (result).start.day,
      .groups = g_ptr_array_new (),
      .actions = g_ptr_array_new (),
      .matters = g_ptr_array_new (),
      .faults = g_ptr_array_new_with_free_func (g_free),
  };
  if (safeguard_result_get_meeting (result) != NULL)
    read_group (self, meeting, safeguard_result_get_meeting (result)->meeting);
  for (guint i = 0; actions != NULL && i < actions->len; i++)
    g_ptr_array_add (meeting->actions,
                     keep (self, ((SafeguardPlanAction *)actions->pdata[i])->reference));
  for (guint i = 0; i < events->len; i++)
    {
      SafeguardMeetingEventType type = safeguard_meeting_event_get_type_of (events->pdata[i]);

      if (type == SAFEGUARD_MEETING_ACTION_REVIEWED
          || (type == SAFEGUARD_MEETING_DECISION_CONFIRMED
              && safeguard_meeting_can_confirm (result, events->pdata[i])))
        add_matter (self, meeting, events->pdata[i]);
    }
  if (!g_hash_table_contains (self->by_id, id))
    g_hash_table_insert (self->by_id, id, g_ptr_array_new ());
  g_ptr_array_add (g_hash_table_lookup (self->by_id, id), meeting);
  g_ptr_array_add (self->meetings, meeting);

  return self->meetings->len - 1;
}

/* --- matching matters to meetings */

static gboolean
has_action (const Meeting *meeting, const char *reference)
{
  for (guint i = 0; i < meeting->actions->len; i++)
    if (safeguard_action_reference_equal (meeting->actions->pdata[i], reference))
      return TRUE;

  return FALSE;
}

/* An id may be used again in a later year, or in another area. */
static Meeting *
find_earlier (GHashTable *by_id, const Matter *matter)
{
  const GPtrArray *named = g_hash_table_lookup (by_id, matter->meeting);
  Meeting *found = NULL;

  for (guint i = 0; named != NULL && i < named->len; i++)
    {
      Meeting *one = named->pdata[i];

      if (one != matter->from && one->day <= matter->at.day
          && (found == NULL || one->day > found->day) && g_str_equal (one->area, matter->from->area)
          && (matter->action == NULL || has_action (one, matter->action)))
        found = one;
    }

  return found;
}

static void
report_unmatched (const Matter *matter)
{
  g_ptr_array_add (
      matter->from->faults,
      matter->action != NULL
          ? g_strdup_printf (
              "no earlier meeting has the action %s/%s, so its progress is not counted",
              matter->meeting, matter->action)
          : g_strdup_printf (
              "a confirmation matches no decision of meeting %s, so it is not counted",
              matter->meeting));
}

/* A group can confirm its own decisions, and those of a group below it. Rules often leave out who a
 * subgroup reports to, so an executive or a board can confirm any that are not from above it. */
static gboolean
may_confirm (const Meeting *later, const Meeting *earlier)
{
  return later->groups->len == 0 || earlier->groups->len == 0
         || g_ptr_array_find (earlier->groups, later->groups->pdata[0], NULL)
         || (later->is_senior
             && !g_ptr_array_find (later->groups, earlier->groups->pdata[0], NULL));
}

static int
compare_matters (gconstpointer a, gconstpointer b)
{
  return (int)((const Matter *)a)->at.day - (int)((const Matter *)b)->at.day;
}

static void
match (SafeguardMeetingSeries *self)
{
  self->is_matched = TRUE;
  g_array_sort (self->matters, compare_matters);
  for (guint i = 0; i < self->matters->len; i++)
    {
      Matter *matter = &g_array_index (self->matters, Matter, i);
      Meeting *earlier = find_earlier (self->by_id, matter);

      if (earlier == NULL)
        report_unmatched (matter);
      else if (matter->action != NULL || may_confirm (matter->from, earlier))
        g_ptr_array_add (earlier->matters, matter);
      else
        g_ptr_array_add (
            matter->from->faults,
            g_strdup_printf ("the decisions of meeting %s must be confirmed by the same "
                             "group or one above it, so this confirmation is not counted",
                             matter->meeting));
    }
}

/* --- following up one meeting */

typedef struct
{
  SafeguardResult *result;
  SafeguardAreaRecord *copy; /* NULL until it gets an entry */
  GArray *decisions;         /* of SafeguardMeetingDecision; NULL until one is confirmed */
  GError *error;
} FollowUp;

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
  safeguard_json_add_moment (json, "at", &entry->matter->at);
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    if (fields[i][1] != NULL)
      safeguard_json_add_text (json, fields[i][0], fields[i][1]);
  safeguard_json_end_object (json);
}

static void
add_entry (FollowUp *self, Entry entry)
{
  const SafeguardResult *result = self->result;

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
review_action (FollowUp *self, const Matter *matter)
{
  const char *status = matter->status;
  Entry entry = {.action = matter->action, .matter = matter};

  if (g_strcmp0 (status, "completed") == 0)
    entry.type = SAFEGUARD_PLAN_EVENT_COMPLETED;
  else if (g_strcmp0 (status, "dropped") == 0)
    entry.type = SAFEGUARD_PLAN_EVENT_DROPPED;
  else
    {
      /* This also reopens an action that its owner had marked as completed. */
      entry.type = SAFEGUARD_PLAN_EVENT_MODERATED;
      entry.outcome = "returned";
      entry.due = matter->due;
    }
  add_entry (self, entry);
}

/* Returns FALSE if @matter names a decision that the meeting did not agree. */
static gboolean
confirm_decisions (FollowUp *self, const Matter *matter)
{
  const char *what = matter->what;
  gboolean is_found = what == NULL, has_more = FALSE;

  if (self->decisions == NULL)
    self->decisions = safeguard_meeting_list_decisions (self->result);
  for (guint i = 0; i < self->decisions->len; i++)
    {
      SafeguardMeetingDecision *one = &g_array_index (self->decisions, SafeguardMeetingDecision, i);
      gboolean is_named
          = what == NULL || safeguard_name_matches (one->what, what, SAFEGUARD_NAME_OF_PERSON);

      if (is_named && one->is_in_doubt && (one->confirmed == 0 || one->confirmed > matter->at.day))
        {
          g_autofree char *step = safeguard_item_make_id (
              SAFEGUARD_VOTE_STEP_CONFIRM, safeguard_event_get_id (one->event), NULL);

          add_entry (self, (Entry){SAFEGUARD_EVENT_STEP_DONE, .step = step, .matter = matter});
          one->confirmed = matter->at.day;
        }
      is_found |= is_named && one->is_agreed;
      has_more |= one->is_agreed && one->is_in_doubt && one->confirmed == 0;
    }
  if (is_found && !has_more)
    add_entry (self, (Entry){SAFEGUARD_EVENT_STEP_DONE, .step = SAFEGUARD_MEETING_STEP_QUORUM,
                             .matter = matter});

  return is_found;
}

SafeguardResult *
safeguard_meeting_series_follow_up (SafeguardMeetingSeries *self,
                                    guint position,
                                    SafeguardResult *result)
{
  const Meeting *meeting = self->meetings->pdata[position];
  FollowUp work = {result};
  SafeguardResult *followed = NULL;

  if (!self->is_matched)
    match (self);
  for (guint i = 0; i < meeting->matters->len; i++)
    {
      const Matter *matter = meeting->matters->pdata[i];

      if (matter->action != NULL)
        review_action (&work, matter);
      else if (!confirm_decisions (&work, matter))
        report_unmatched (matter);
    }
  if (work.copy != NULL && work.error == NULL)
    followed = safeguard_area_record_evaluate_at (work.copy, result->context.at, G_MAXINT64,
                                                  &work.error);
  if (work.error != NULL)
    g_ptr_array_add (meeting->faults,
                     g_strdup_printf ("later meetings' matters arising are not counted (%s)",
                                      g_strdelimit (work.error->message, "\n", ' ')));
  g_clear_error (&work.error);
  g_clear_object (&work.copy);
  g_clear_pointer (&work.decisions, g_array_unref);

  return followed != NULL ? followed : g_object_ref (result);
}

const GPtrArray *
safeguard_meeting_series_peek_faults (SafeguardMeetingSeries *self, guint position)
{
  return ((const Meeting *)self->meetings->pdata[position])->faults;
}
