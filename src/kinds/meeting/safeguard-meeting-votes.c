/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Links each vote of a record to the meeting's quorum at that time, and to its sign-offs. */
#include "safeguard-kind-meeting-private.h"

#include "safeguard-meeting-business-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-step-done-private.h"
#include "safeguard-unused-events-private.h"
#include "safeguard-vote-steps-private.h"
#include "safeguard-name-key-private.h"

#define QUORUMS_KEY "safeguard-decision-quorums"

/* The quorum at the start of the meeting, and after each arrival or departure. */
typedef struct
{
  GPtrArray *movements; /* borrowed, in order */
  GArray *answers;      /* of SafeguardQuorate; one more than @movements */
  gboolean varies;
  SafeguardDayNumber day; /* of all the movements, if they share one and have times; otherwise 0 */
} Timeline;

static void
judge_timeline (Timeline *self, SafeguardRoll *roll)
{
  for (guint i = 0; i <= self->movements->len; i++)
    {
      SafeguardQuorumAnswer judged;

      safeguard_roll_move (roll, i);
      safeguard_quorum_judge_roll (roll, &judged);
      safeguard_quorum_answer_clear (&judged);
      g_array_append_val (self->answers, judged.answer);
      self->varies |= judged.answer != g_array_index (self->answers, SafeguardQuorate, 0);
    }
}

/* A vote that has no time, or that was entered on another day, could have been taken at any point.
 */
static gboolean
is_order_known (const Timeline *self, SafeguardEvent *vote)
{
  const SafeguardMoment *at = safeguard_event_peek_moment (vote);

  return self->movements->len == 0 || (at->has_time && at->day == self->day);
}

static void
add_movement (Timeline *self, SafeguardEvent *event)
{
  const SafeguardMoment *at = safeguard_event_peek_moment (event);

  self->day = at->has_time && is_order_known (self, event) ? at->day : 0;
  g_ptr_array_add (self->movements, event);
}

/* The quorum after @n_before movements. */
static SafeguardQuorate
find_quorum (const Timeline *self, SafeguardEvent *vote, guint n_before)
{
  if (self->answers->len == 0 || (self->varies && !is_order_known (self, vote)))
    return SAFEGUARD_QUORATE_UNDETERMINED;

  return g_array_index (self->answers, SafeguardQuorate, n_before);
}

/* @by_id has the votes by the ids of their events. A sign-off that names no vote is for the
 * earliest one that is waiting for it, or otherwise for the last. None before @first is waiting. */
static SafeguardVote *
find_signed (const GPtrArray *votes,
             GHashTable *by_id,
             GHashTable *waiting,
             guint *first,
             SafeguardEvent *sign_off)
{
  const char *id = safeguard_event_peek_particular (sign_off, "vote");

  if (id != NULL)
    return g_hash_table_lookup (by_id, id);
  while (*first + 1 < votes->len && !g_hash_table_contains (waiting, votes->pdata[*first]))
    ++*first;

  return votes->len > 0 ? votes->pdata[*first] : NULL;
}

static void
add_sign_offs (const GPtrArray *events,
               const GPtrArray *votes,
               GHashTable *by_id,
               SafeguardResult *result)
{
  g_autoptr (GHashTable) waiting = g_hash_table_new (NULL, NULL);
  guint first = 0;

  for (guint i = 0; i < votes->len; i++)
    if (SAFEGUARD_VOTE (votes->pdata[i])->rule->sign_off != NULL)
      {
        g_autoptr (SafeguardVoteRuling) ruling = safeguard_vote_ruling_new (votes->pdata[i]);

        if (ruling->counted == SAFEGUARD_VOTE_OUTCOME_CARRIED)
          g_hash_table_add (waiting, votes->pdata[i]);
      }
  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      g_autoptr (GError) failure = NULL;

      if (safeguard_meeting_event_get_type_of (event) != SAFEGUARD_MEETING_SIGNED_OFF)
        continue;

      SafeguardVote *vote = find_signed (votes, by_id, waiting, &first, event);

      if (vote == NULL)
        safeguard_field_error (&failure, SAFEGUARD_ERROR_UNKNOWN_ENTRY, NULL, NULL,
                               "the record does not have the vote that was signed off");
      if (vote == NULL || !safeguard_record_append (SAFEGUARD_RECORD (vote), event, &failure))
        safeguard_result_skip_event (result, event, &failure);
      else if (vote->rule->sign_off == NULL)
        continue;
      else if (g_strcmp0 (safeguard_actors_find_called (vote->governance->actors,
                                                        safeguard_event_get_by (event), NULL),
                          vote->rule->sign_off)
               != 0)
        safeguard_unused_events_add (result, event, "someone else must sign off this decision");
      else if (!g_hash_table_remove (waiting, vote))
        safeguard_unused_events_add (result, event,
                                     "the decision was not carried, or was already signed off");
    }
}

static gboolean
is_counted_movement (SafeguardMeeting *meeting, SafeguardEvent *event)
{
  return meeting != NULL
         && safeguard_record_has_id (SAFEGUARD_RECORD (meeting), safeguard_event_get_id (event));
}

/* If the time of the vote is not known, any part of the meeting counts. */
static void
mark_not_attending (SafeguardVote *vote, const SafeguardRoll *roll, gboolean is_time_known)
{
  for (guint i = 0; i < vote->entries->len; i++)
    {
      SafeguardVoterEntry *entry = vote->entries->pdata[i];

      entry->is_not_attending = !safeguard_roll_represents (roll, entry->voter, !is_time_known);
    }
}

static void
add_parts (const GPtrArray *events, const GPtrArray *votes, SafeguardResult *result)
{
  g_autoptr (GHashTable) done = safeguard_step_done_index (result);

  for (guint i = 0, n = 0; i < events->len; i++)
    {
      if (safeguard_meeting_event_get_type_of (events->pdata[i]) != SAFEGUARD_MEETING_VOTE)
        continue;

      SafeguardVoteRuling *ruling = safeguard_vote_ruling_new (votes->pdata[n++]);
      const char *step = safeguard_vote_ruling_find_notify_step (ruling);
      g_autofree char *id
          = step != NULL
                ? safeguard_item_make_id (step, safeguard_event_get_id (events->pdata[i]), NULL)
                : NULL;

      ruling->is_followed_up = id != NULL && g_hash_table_contains (done, id);
      safeguard_result_take_part (result, ruling);
    }
}

SafeguardQuorate
safeguard_meeting_get_decision_quorum (SafeguardResult *result, SafeguardEvent *decision)
{
  return GPOINTER_TO_UINT (
      g_hash_table_lookup (g_object_get_data (G_OBJECT (result), QUORUMS_KEY), decision));
}

gboolean
safeguard_meeting_can_confirm (SafeguardResult *result, SafeguardEvent *event)
{
  SafeguardQuorate quorate = safeguard_meeting_get_decision_quorum (result, event);

  /* A group with no quorum rule cannot be short of a quorum. */
  return quorate == SAFEGUARD_QUORATE_YES || quorate == SAFEGUARD_QUORATE_UNDECIDED;
}

/* From an agenda item to the set of agencies that stood aside for it. (transfer full) */
static GHashTable *
index_interests (SafeguardMeeting *meeting, const GPtrArray *events)
{
  GHashTable *index = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL,
                                                (GDestroyNotify)g_hash_table_unref);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];

      if (safeguard_meeting_event_get_type_of (event) != SAFEGUARD_MEETING_INTEREST
          || g_strcmp0 (safeguard_event_peek_particular (event, "stood-aside"), "true") != 0)
        continue;

      const char *item = safeguard_event_peek_particular (event, "item");
      const char *agency = safeguard_meeting_find_declarer (meeting, event);

      if (item == NULL || agency == NULL)
        continue;
      if (!g_hash_table_contains (index, item))
        g_hash_table_insert (index, (char *)item, g_hash_table_new (g_str_hash, g_str_equal));
      g_hash_table_add (g_hash_table_lookup (index, item), (char *)agency);
    }

  return index;
}

static gboolean
add_interests (SafeguardVote *vote, SafeguardEvent *event, GHashTable *interests, GError **error)
{
  const char *item = safeguard_event_peek_particular (event, "item");
  GHashTable *agencies = item != NULL ? g_hash_table_lookup (interests, item) : NULL;

  for (char **voter = vote->rule->voters; agencies != NULL && *voter != NULL; voter++)
    if (g_hash_table_contains (agencies, *voter)
        && !safeguard_vote_declare_conflict (vote, *voter, error))
      return FALSE;

  return TRUE;
}

/* Whether @movement is a partner leaving the room to stand aside from @vote. */
static gboolean
leaves_for_vote (SafeguardMeeting *meeting, SafeguardEvent *movement, const SafeguardVote *vote)
{
  const SafeguardAttendee *person
      = g_hash_table_lookup (meeting->people, safeguard_event_get_by (movement));

  if (person == NULL || safeguard_meeting_event_get_type_of (movement) != SAFEGUARD_MEETING_LEFT)
    return FALSE;
  for (guint i = 0; i < vote->entries->len; i++)
    {
      const SafeguardVoterEntry *entry = vote->entries->pdata[i];

      if (safeguard_vote_stands_aside (vote, entry)
          && g_strcmp0 (vote->rule->voters[entry->place], safeguard_attendee_get_agency (person))
                 == 0)
        return TRUE;
    }

  return FALSE;
}

gboolean
safeguard_meeting_add_votes (const SafeguardContext *context,
                             SafeguardMeeting *meeting,
                             SafeguardResult *result,
                             GError **error)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (context->history);
  g_autoptr (GPtrArray) movements = g_ptr_array_new ();
  g_autoptr (GArray) answers = g_array_new (FALSE, FALSE, sizeof (SafeguardQuorate));
  g_autoptr (GPtrArray) votes = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GHashTable) by_id = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (SafeguardRoll) roll = NULL;
  g_autoptr (GHashTable) interests = index_interests (meeting, events);
  Timeline timeline = {movements, answers, FALSE, 0};
  gboolean has_attendance
      = safeguard_meeting_events_find (events, SAFEGUARD_MEETING_ATTENDED) != NULL;
  GHashTable *quorums = g_hash_table_new (NULL, NULL);

  g_object_set_data_full (G_OBJECT (result), QUORUMS_KEY, quorums,
                          (GDestroyNotify)g_hash_table_unref);
  for (guint i = 0; i < events->len; i++)
    if (is_counted_movement (meeting, events->pdata[i]))
      add_movement (&timeline, events->pdata[i]);
  if (meeting != NULL && has_attendance
      && (safeguard_meeting_events_find (events, SAFEGUARD_MEETING_VOTE) != NULL
          || safeguard_meeting_events_find (events, SAFEGUARD_MEETING_DECISION) != NULL
          || safeguard_meeting_events_find (events, SAFEGUARD_MEETING_DECISION_CONFIRMED) != NULL))
    roll = safeguard_roll_start (meeting, movements);
  if (roll != NULL && movements->len <= SAFEGUARD_MEETING_MAX_ENTRIES)
    judge_timeline (&timeline, roll);
  for (guint i = 0, n_before = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];

      if (is_counted_movement (meeting, event))
        n_before++;

      gboolean confirms
          = safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_DECISION_CONFIRMED;

      if (confirms || safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_DECISION)
        g_hash_table_insert (quorums, event,
                             GUINT_TO_POINTER (find_quorum (&timeline, event, n_before)));
      if (confirms && !safeguard_meeting_can_confirm (result, event))
        safeguard_unused_events_add (result, event,
                                     "the record does not show that this meeting was quorate");
      if (safeguard_meeting_event_get_type_of (event) != SAFEGUARD_MEETING_VOTE)
        continue;

      SafeguardVote *vote = safeguard_vote_event_read (context->policy, event, error);

      if (vote == NULL)
        return safeguard_error_explain_event (error, event, safeguard_event_get_id (event));
      g_ptr_array_add (votes, vote);
      g_hash_table_insert (by_id, (gpointer)safeguard_event_get_id (event), vote);
      if (!add_interests (vote, event, interests, error))
        return safeguard_error_explain_event (error, event, safeguard_event_get_id (event));

      guint n_counted = n_before;

      while (n_counted > 0 && leaves_for_vote (meeting, movements->pdata[n_counted - 1], vote))
        n_counted--;
      if (meeting != NULL || has_attendance)
        vote->quorate = find_quorum (&timeline, event, n_counted);
      if (meeting == NULL)
        continue;
      if (has_attendance)
        {
          safeguard_roll_move (roll, n_before);
          mark_not_attending (vote, roll, answers->len > 0 && is_order_known (&timeline, event));
        }
      vote->body = g_strdup (meeting->body->id);
      vote->is_quorum_suggested = safeguard_meeting_is_suggested (meeting);
      /* A vote that is entered later must not move the due date for notifying. */
      vote->day = MIN (safeguard_event_peek_moment (event)->day, meeting->moment.day);
    }
  add_sign_offs (events, votes, by_id, result);
  add_parts (events, votes, result);

  return TRUE;
}
