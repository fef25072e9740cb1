/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Notices about the events of a meeting that have no effect. */
#include "safeguard-meeting-internal.h"

#include "safeguard-meeting-summary-private.h"
#include "safeguard-name-key-private.h"

/* The answer if nobody had arrived late or left early. */
static SafeguardQuorate
find_best_answer (SafeguardMeeting *meeting)
{
  g_autoptr (SafeguardRecord) unmoved
      = G_TYPE_INSTANCE_GET_CLASS (meeting, SAFEGUARD_TYPE_RECORD, SafeguardRecordClass)
            ->copy_as_known (SAFEGUARD_RECORD (meeting), NULL);
  SafeguardQuorumAnswer best;

  safeguard_quorum_judge (SAFEGUARD_MEETING (unmoved), &meeting->moment, &best);
  safeguard_quorum_answer_clear (&best);

  return meeting->body->quorum->table != NULL ? best.answer : SAFEGUARD_QUORATE_NO;
}

static void
check_movements (SafeguardResult *result, const GPtrArray *events, SafeguardEvent *opened)
{
  const SafeguardMoment *start = safeguard_event_peek_moment (opened);
  g_autoptr (GHashTable) last = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL, NULL);
  SafeguardMeetingRuling *ruling = safeguard_result_get_meeting (result);
  gboolean lacks_time = FALSE;

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const char *type = safeguard_event_get_event_type (event);
      const char *person = safeguard_event_get_by (event);

      if (!safeguard_meeting_event_is_movement (event) || person == NULL)
        continue;
      if (g_strcmp0 (g_hash_table_lookup (last, person), type) == 0)
        safeguard_unused_events_add (result, event,
                                     safeguard_meeting_event_get_type_of (event)
                                             == SAFEGUARD_MEETING_LEFT
                                         ? "the person had already left"
                                         : "the person had already arrived");
      g_hash_table_insert (last, (gpointer)person, (gpointer)type);
      lacks_time |= safeguard_event_peek_moment (event)->day == start->day
                    && (!start->has_time || !safeguard_event_peek_moment (event)->has_time);
    }
  if (!lacks_time || ruling == NULL)
    return;
  /* Any vote or decision that depends on the time has its own step. */
  if (ruling->is_whole && ruling->answer.answer == SAFEGUARD_QUORATE_YES)
    return;

  SafeguardQuorate best = find_best_answer (ruling->meeting);

  if (best == SAFEGUARD_QUORATE_NO
      || (best == SAFEGUARD_QUORATE_CHAIR_DECIDES && best == ruling->answer.answer))
    return;
  if (best != SAFEGUARD_QUORATE_CHAIR_DECIDES)
    safeguard_meeting_ruling_note_missing_time (ruling);
  safeguard_result_take_warning (
      result, g_strdup ("The quorum may be wrong, because a time is missing. Add the time when "
                        "the meeting started, and when each person arrived or left."));
}

void
safeguard_unused_events_check_meeting (SafeguardResult *result)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);
  SafeguardEvent *opened = safeguard_meeting_events_find (events, SAFEGUARD_MEETING_OPENED);

  SafeguardSchedule schedule = safeguard_meeting_read_schedule (result);

  if (schedule.state == SAFEGUARD_SCHEDULE_HELD && schedule.cancelled != NULL)
    safeguard_unused_events_add (result, schedule.cancelled, "people are recorded as attending");
  if (opened != NULL)
    check_movements (result, events, opened);
  else if (safeguard_meeting_events_find (events, SAFEGUARD_MEETING_ATTENDED) != NULL
           || (schedule.planned == NULL
               && (safeguard_meeting_events_find (events, SAFEGUARD_MEETING_APOLOGIES) != NULL
                   || safeguard_meeting_events_find (events, SAFEGUARD_MEETING_ITEM) != NULL)))
    safeguard_result_take_warning (
        result,
        g_strdup ("Attendance and agenda items are not counted until you record which group met."));
}
