/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The attendance list of a meeting: who a form should offer, and who is recorded as attending. */
#include "safeguard-meeting-internal.h"

#include "safeguard-actors-partners-private.h"
#include "safeguard-meeting-private.h"

typedef struct
{
  const SafeguardMeeting *meeting;
  GPtrArray *events; /* borrowed; the event of each attendee */
  SafeguardJson *json;
} MemberList;

static gboolean
is_member_seat (const SafeguardMeeting *meeting, const SafeguardSeat *seat)
{
  return seat != NULL && safeguard_seat_is_of (seat, meeting->body->id);
}

/* The id of the first event that records @seat, or @agency if @seat is NULL, as attending. */
static const char *
find_attendance (const MemberList *self, const SafeguardSeat *seat, const char *agency)
{
  for (guint i = 0; i < self->meeting->attendees->len; i++)
    {
      const SafeguardAttendee *attendee = self->meeting->attendees->pdata[i];
      gboolean matches = seat != NULL ? attendee->seat == seat
                                      : !is_member_seat (self->meeting, attendee->seat)
                                            && g_strcmp0 (attendee->agency, agency) == 0;

      if (matches && attendee->as == SAFEGUARD_PRESENCE_MEMBER)
        return safeguard_event_get_id (self->events->pdata[i]);
    }

  return NULL;
}

/* @seat is NULL for someone who represents @agency. */
static void
write_member (const MemberList *self, const SafeguardSeat *seat, const char *agency)
{
  g_autofree char *name
      = seat != NULL
            ? g_strdup (seat->name)
            : g_strconcat ("someone from ",
                           safeguard_actors_name (self->meeting->governance->actors, agency),
                           (char *)NULL);
  const char *const none[] = {NULL};

  safeguard_json_begin_object (self->json);
  safeguard_json_add_text (self->json, "name", name);
  safeguard_json_add_text (self->json, "role", seat != NULL ? seat->id : NULL);
  safeguard_json_add_text (self->json, "agency", agency);
  safeguard_json_add_boolean (self->json, "counts", seat == NULL || seat->votes);
  safeguard_json_add_boolean (self->json, "suggested",
                              seat != NULL && safeguard_seat_is_assumed (seat));
  safeguard_json_add_texts (
      self->json, "deputies",
      seat != NULL && seat->deputies != NULL ? (const char *const *)seat->deputies : none);
  safeguard_json_add_text (self->json, "event", find_attendance (self, seat, agency));
  safeguard_json_end_object (self->json);
}

static gboolean
has_voting_seat (const SafeguardMeeting *meeting, const char *agency)
{
  for (guint i = 0; i < meeting->governance->seats->len; i++)
    {
      const SafeguardSeat *seat = meeting->governance->seats->pdata[i];

      if (is_member_seat (meeting, seat) && seat->votes && g_strcmp0 (seat->agency, agency) == 0)
        return TRUE;
    }

  return FALSE;
}

/* Many documents list only some of a group's members, or none. The list must still offer the
 * partners and every other agency that the quorum names. */
static void
write_agencies (const MemberList *self)
{
  const SafeguardDecision *quorum = self->meeting->body->quorum;
  SafeguardQuorumFacts all;

  if (quorum->table == NULL)
    return;
  safeguard_quorum_facts_of (self->meeting->governance, &all);
  for (guint i = 0; i < all.n_agencies; i++)
    if ((g_strv_contains (safeguard_actors_get_partners (self->meeting->governance->actors),
                          all.agencies[i])
         || safeguard_table_uses (quorum->table, i)
         || safeguard_table_uses (quorum->table, all.n_agencies + i))
        && !has_voting_seat (self->meeting, all.agencies[i]))
      write_member (self, NULL, all.agencies[i]);
  g_strfreev (all.agencies);
}

void
safeguard_meeting_write_members (const SafeguardContext *context,
                                 SafeguardResult *result,
                                 SafeguardJson *json)
{
  const SafeguardMeetingRuling *ruling = safeguard_result_get_meeting (result);
  const GPtrArray *events = safeguard_history_get_events (context->history);
  g_autoptr (GPtrArray) attended = g_ptr_array_new ();

  for (guint i = 0; i < events->len; i++)
    if (safeguard_meeting_event_get_type_of (events->pdata[i]) == SAFEGUARD_MEETING_ATTENDED)
      g_ptr_array_add (attended, events->pdata[i]);
  safeguard_json_begin_list (json, "members");
  if (ruling != NULL)
    {
      const MemberList list = {ruling->meeting, attended, json};
      const GPtrArray *seats = ruling->meeting->governance->seats;

      write_agencies (&list);
      for (guint i = 0; i < seats->len; i++)
        {
          const SafeguardSeat *seat = seats->pdata[i];

          if (is_member_seat (ruling->meeting, seat))
            write_member (&list, seat, seat->agency);
        }
    }
  safeguard_json_end_array (json);
}
