/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist of a meeting: its attendance, its votes and their sign-offs. */
#include "safeguard-kind-meeting-private.h"

#include "safeguard-checklist-item-private.h"
#include "safeguard-list-private.h"
#include "safeguard-vote-private.h"

/* Adds an item that is done once the record has an event of @type. Returns whether it has one. */
static gboolean
add_entry (const GPtrArray *events,
           SafeguardMeetingEventType type,
           const char *name,
           SafeguardItemState otherwise,
           GPtrArray *out)
{
  SafeguardEvent *event = safeguard_meeting_events_find (events, type);
  SafeguardItemParts parts = {.id = safeguard_meeting_event_types[type],
                              .name = name,
                              .section = "Meeting",
                              .state = event != NULL ? SAFEGUARD_ITEM_STATE_DONE : otherwise,
                              .done = event != NULL ? safeguard_event_peek_moment (event)->day : 0,
                              .act = safeguard_meeting_event_types[type]};

  g_ptr_array_add (out, safeguard_checklist_item_new (&parts));

  return event != NULL;
}

static SafeguardDayNumber
find_sign_off (SafeguardVote *vote)
{
  SafeguardRecord *record = SAFEGUARD_RECORD (vote);

  for (guint i = 0; i < safeguard_record_get_n_events (record); i++)
    {
      SafeguardEvent *event = safeguard_record_peek_event (record, i);
      const char *by = safeguard_actors_find_called (vote->governance->actors,
                                                     safeguard_event_get_by (event), NULL);

      if (g_strcmp0 (by, vote->rule->sign_off) == 0)
        return safeguard_event_peek_moment (event)->day;
    }

  return 0;
}

static SafeguardItemState
find_unsigned_state (SafeguardVoteRuling *ruling)
{
  if (ruling->outcome == SAFEGUARD_VOTE_OUTCOME_CARRIED)
    return SAFEGUARD_ITEM_STATE_DUE;

  return ruling->outcome == SAFEGUARD_VOTE_OUTCOME_NOT_CARRIED ? SAFEGUARD_ITEM_STATE_NOT_NEEDED
                                                               : SAFEGUARD_ITEM_STATE_LATER;
}

static void
add_sign_off (SafeguardVoteRuling *ruling, SafeguardEvent *event, GPtrArray *out)
{
  SafeguardVote *vote = ruling->vote;
  g_autofree char *id = g_strconcat ("signed-off/", safeguard_event_get_id (event), NULL);
  g_autofree char *name = g_strconcat ("The decision is signed off: ", vote->rule->name, NULL);
  SafeguardItemParts parts
      = {.id = id,
         .name = name,
         .section = "Decisions",
         .who = safeguard_actors_name (vote->governance->actors, vote->rule->sign_off),
         .done = find_sign_off (vote),
         .act = safeguard_meeting_event_types[SAFEGUARD_MEETING_SIGNED_OFF],
         .subject = safeguard_event_get_id (event),
         .subject_field = "vote"};

  parts.state = parts.done != 0 ? SAFEGUARD_ITEM_STATE_DONE : find_unsigned_state (ruling);
  g_ptr_array_add (out, safeguard_checklist_item_new (&parts));
}

static void
add_vote (SafeguardVoteRuling *ruling, SafeguardEvent *event, GPtrArray *out)
{
  g_autofree char *id = g_strconcat ("vote/", safeguard_event_get_id (event), NULL);
  g_autofree char *name = g_strconcat ("A vote is held: ", ruling->vote->rule->name, NULL);
  SafeguardItemParts parts = {.id = id,
                              .name = name,
                              .section = "Decisions",
                              .state = SAFEGUARD_ITEM_STATE_DONE,
                              .done = safeguard_event_peek_moment (event)->day,
                              .act = SAFEGUARD_EVENT_VOTE,
                              .subject = safeguard_event_get_id (event)};

  g_ptr_array_add (out, safeguard_checklist_item_new (&parts));
  if (ruling->vote->rule->sign_off != NULL)
    add_sign_off (ruling, event, out);
}

void
safeguard_meeting_add_checklist (const SafeguardContext *context,
                                 SafeguardResult *result,
                                 GPtrArray *out)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (context->history);
  const GPtrArray *votes = safeguard_list_peek_all (safeguard_result_get_votes (result));

  /* A vote can be held outside a meeting. */
  if (votes->len == 0 || safeguard_result_get_meeting (result) != NULL)
    {
      gboolean is_open = add_entry (events, SAFEGUARD_MEETING_OPENED, "The meeting is held",
                                    SAFEGUARD_ITEM_STATE_DUE, out);

      add_entry (events, SAFEGUARD_MEETING_ATTENDED, "Attendance is recorded",
                 is_open ? SAFEGUARD_ITEM_STATE_DUE : SAFEGUARD_ITEM_STATE_LATER, out);
    }
  /* The result has the votes in the same order. */
  for (guint i = 0, n = 0; i < events->len && n < votes->len; i++)
    if (safeguard_meeting_event_get_type_of (events->pdata[i]) == SAFEGUARD_MEETING_VOTE)
      add_vote (votes->pdata[n++], events->pdata[i], out);
}
