/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The kind of record "meeting": who attended, whether it was quorate, and its votes. */
#include "safeguard-meeting-internal.h"

#include "area/safeguard-area-event-private.h"
#include "kinds/common/safeguard-entry-names-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-vote-private.h"

typedef struct
{
  SafeguardResult *result;
  GError *error;
} Evaluation;

/* A person's attendance can be dated after the evaluation, when their departure is not. Version 1.3
 * could store one person twice, with two spellings. */
static void
reject (SafeguardEvent *event, GError *failure, gpointer evaluation)
{
  Evaluation *self = evaluation;

  if (g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_PERSON)
      || (g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_DUPLICATE_ID)
          && safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_ATTENDED))
    safeguard_result_skip_event (self->result, event, &failure);
  else if (self->error != NULL)
    g_error_free (failure);
  else
    {
      self->error = failure;
      safeguard_error_explain_event (&self->error, event, safeguard_event_get_id (event));
    }
}

static gboolean
is_recorded_as_unattended (const SafeguardContext *context)
{
  SafeguardEvent *opened = safeguard_meeting_events_find (
      safeguard_history_get_events (context->history), SAFEGUARD_MEETING_OPENED);
  const char *answer = safeguard_event_peek_particular (opened, SAFEGUARD_FIELD_NOBODY_ATTENDED);

  return g_strcmp0 (answer, "true") == 0;
}

static gboolean
evaluate (const SafeguardContext *context, SafeguardResult *result, GError **error)
{
  Evaluation evaluation = {result, NULL};
  g_autoptr (SafeguardMeeting) meeting = safeguard_meeting_events_read (
      context->policy, safeguard_history_get_events (context->history), reject, &evaluation);

  if (evaluation.error != NULL)
    {
      g_propagate_error (error, evaluation.error);
      return FALSE;
    }
  if (meeting != NULL && !safeguard_meeting_check_size (meeting, error))
    return FALSE;
  if (meeting != NULL)
    {
      const SafeguardMoment *at = &context->asked.quorum_time;

      meeting->is_attendance_unknown
          = meeting->attendees->len == 0 && !is_recorded_as_unattended (context);
      safeguard_result_take_part (
          result, safeguard_meeting_ruling_new_sitting (meeting, at->day != 0 ? at : NULL));
    }
  safeguard_unused_events_check_meeting (result);
  safeguard_stray_names_warn_quorum (result);

  return safeguard_meeting_add_votes (result, error);
}

/* --- next steps */

/* A step's form offers the people who attended. */
static SafeguardFields *
offer_people (const SafeguardFields *general, SafeguardMeeting *meeting)
{
  SafeguardFields *fields = safeguard_fields_for (general->type, general->title);
  SafeguardField *by = safeguard_fields_add (
      fields, "by", safeguard_fields_find (general, "by")->title, SAFEGUARD_FIELD_CHOICE);
  g_auto (GStrv) people = safeguard_meeting_get_people (meeting);

  by->is_required = TRUE;
  for (guint i = 0; people[i] != NULL; i++)
    safeguard_field_add_choice (by, people[i], NULL);

  return fields;
}

static void
add_step (const SafeguardContext *context,
          SafeguardResult *result,
          SafeguardMeetingEventType type,
          GPtrArray *out)
{
  g_autoptr (SafeguardFields) fields
      = safeguard_meeting_describe (context, safeguard_meeting_event_types[type], NULL);
  g_autoptr (SafeguardFields) with_people = NULL;

  if (fields == NULL)
    return;
  if (type == SAFEGUARD_MEETING_ARRIVED || type == SAFEGUARD_MEETING_LEFT)
    with_people = offer_people (fields, safeguard_result_get_meeting (result)->meeting);
  safeguard_result_add_step (result, out, with_people != NULL ? with_people : fields, NULL);
}

static void
add_steps (const SafeguardContext *context, SafeguardResult *result, GPtrArray *out)
{
  SafeguardMeetingRuling *ruling = safeguard_result_get_meeting (result);
  SafeguardGovernance *governance = safeguard_policy_get_governance (context->policy, NULL);

  if (governance == NULL)
    return;
  if (ruling != NULL || governance->bodies->len > 0)
    add_step (context, result,
              ruling != NULL ? SAFEGUARD_MEETING_ATTENDED : SAFEGUARD_MEETING_OPENED, out);
  if (ruling != NULL || governance->votes->len > 0)
    add_step (context, result, SAFEGUARD_MEETING_VOTE, out);

  SafeguardSchedule schedule = safeguard_meeting_read_schedule (result);

  if (ruling == NULL && governance->bodies->len > 0)
    add_step (context, result, SAFEGUARD_MEETING_PLANNED, out);
  if (schedule.state == SAFEGUARD_SCHEDULE_PLANNED && schedule.body != NULL)
    add_step (context, result, SAFEGUARD_MEETING_CANCELLED, out);
  if (ruling == NULL || ruling->meeting->attendees->len == 0)
    return;
  add_step (context, result, SAFEGUARD_MEETING_ITEM, out);
  add_step (context, result, SAFEGUARD_MEETING_ARRIVED, out);
  add_step (context, result, SAFEGUARD_MEETING_LEFT, out);
  add_step (context, result, SAFEGUARD_MEETING_APOLOGIES, out);
  add_step (context, result, SAFEGUARD_MEETING_DECISION, out);
  add_step (context, result, SAFEGUARD_MEETING_DISCUSSION, out);
  add_step (context, result, SAFEGUARD_MEETING_INTEREST, out);
  add_step (context, result, SAFEGUARD_MEETING_ACTION_REVIEWED, out);
  add_step (context, result, SAFEGUARD_MEETING_DECISION_CONFIRMED, out);
  safeguard_actions_offer_new (result, out);
}

static void
add_types (const SafeguardContext *context, GStrvBuilder *out)
{
  g_strv_builder_addv (out, (const char **)safeguard_meeting_event_types);
}

static void
clear_result_state (gpointer state)
{
  SafeguardMeetingState *self = state;

  g_clear_pointer (&self->quorums, g_hash_table_unref);
  g_clear_pointer (&self->unplaced, g_hash_table_unref);
  g_clear_pointer (&self->replies, g_hash_table_unref);
  safeguard_common_state_clear (&self->common);
}

const SafeguardKind safeguard_kind_meeting = {
    .name = "meeting",
    .untimed_types
    = (const char *const[]){"attended", "apologies", "signed-off", "planned", "cancelled",
                            "discussion", "interest-declared", "action-reviewed", NULL},
    .max_events = SAFEGUARD_CASE_MAX_EVENTS,
    .find_day = safeguard_meeting_events_find_day,
    .find_default_day = safeguard_meeting_find_default_day,
    .settle_dates = safeguard_meeting_settle_dates,
    .add_types = add_types,
    .describe = safeguard_meeting_describe,
    .check = safeguard_meeting_check,
    .free_state = safeguard_meeting_index_free,
    .result_state_size = sizeof (SafeguardMeetingState),
    .clear_result_state = clear_result_state,
    .evaluate = evaluate,
    .add_steps = add_steps,
    .add_tables = safeguard_meeting_add_tables,
    .propose = safeguard_meeting_propose,
    .write_details = safeguard_meeting_write_members,
    .has_agenda = TRUE,
    .convert = safeguard_meeting_convert,
};
