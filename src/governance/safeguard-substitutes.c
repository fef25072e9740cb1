/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Whose place a substitute takes, and whether they have the authority to count. */
#include "safeguard-meeting-private.h"

#include "safeguard-list-private.h"

gboolean
safeguard_citations_are_of_model (GListModel *citations)
{
  SafeguardCitation *first = citations != NULL ? safeguard_list_peek (citations, 0) : NULL;

  return first != NULL && g_strcmp0 (safeguard_citation_get_source (first), "model") == 0;
}

/* Returns NULL unless the group has exactly one such member. */
static const SafeguardSeat *
find_voting_seat (const SafeguardMeeting *self, const char *agency)
{
  const SafeguardSeat *found = NULL;

  for (guint i = 0; i < self->governance->seats->len; i++)
    {
      const SafeguardSeat *seat = self->governance->seats->pdata[i];

      if (!seat->votes || g_strcmp0 (seat->agency, agency) != 0
          || !safeguard_seat_is_of (seat, self->body->id))
        continue;
      if (found != NULL)
        return NULL;
      found = seat;
    }

  return found;
}

/* The member whose deputies include the substitute's role, or NULL. */
static const SafeguardSeat *
find_seat_by_deputy (const SafeguardMeeting *self, const SafeguardAttendee *attendee)
{
  for (guint i = 0; attendee->role != NULL && i < self->governance->seats->len; i++)
    {
      const SafeguardSeat *seat = self->governance->seats->pdata[i];

      if (seat->deputies != NULL && safeguard_seat_is_of (seat, self->body->id)
          && g_strcmp0 (seat->agency, attendee->agency) == 0
          && g_strv_contains ((const char *const *)seat->deputies, attendee->role))
        return seat;
    }

  return NULL;
}

void
safeguard_meeting_seat_substitutes (SafeguardMeeting *self)
{
  self->has_standing_orders = TRUE;
  self->has_own_substitute_rule
      = self->governance->substitutes != NULL
        && !safeguard_citations_are_of_model (self->governance->substitutes);
  for (guint i = 0; i < self->attendees->len; i++)
    {
      SafeguardAttendee *one = self->attendees->pdata[i];

      if (one->as != SAFEGUARD_PRESENCE_SUBSTITUTE || one->seat != NULL || one->agency == NULL)
        continue;
      one->seat = find_seat_by_deputy (self, one);
      if (one->seat == NULL)
        one->seat = find_voting_seat (self, one->agency);
    }
}

gboolean
safeguard_attendee_is_deputy (const SafeguardAttendee *attendee)
{
  return attendee->as == SAFEGUARD_PRESENCE_SUBSTITUTE && attendee->seat != NULL
         && attendee->seat->deputies != NULL && attendee->role != NULL
         && g_strv_contains ((const char *const *)attendee->seat->deputies, attendee->role);
}

gboolean
safeguard_meeting_is_named (const SafeguardMeeting *self, const SafeguardAttendee *attendee)
{
  return safeguard_attendee_is_deputy (attendee)
         || (self->has_standing_orders && attendee->nominated == SAFEGUARD_RECORDED_YES);
}

static gboolean
follows_standing_orders (const SafeguardMeeting *self)
{
  return self->has_standing_orders && !self->has_own_substitute_rule;
}

gboolean
safeguard_meeting_is_stranger (SafeguardMeeting *self, const SafeguardAttendee *attendee)
{
  return attendee->as == SAFEGUARD_PRESENCE_SUBSTITUTE && !self->governance->substitutes_said
         && !safeguard_meeting_is_named (self, attendee) && !follows_standing_orders (self);
}

gboolean
safeguard_meeting_accepts_naming (const SafeguardMeeting *self)
{
  return follows_standing_orders (self) || !self->governance->substitutes_need_authority;
}

SafeguardRecorded
safeguard_meeting_find_authority (const SafeguardMeeting *self, const SafeguardAttendee *attendee)
{
  const SafeguardGovernance *governance = self->governance;
  gboolean is_named = safeguard_meeting_is_named (self, attendee);
  gboolean is_anyone_allowed
      = governance->substitutes_said && !governance->substitutes_need_authority;

  if (governance->substitutes_need_designation && !is_named)
    return SAFEGUARD_RECORDED_NO;
  if (is_anyone_allowed && !self->has_standing_orders)
    return SAFEGUARD_RECORDED_YES;
  if (attendee->authority != SAFEGUARD_RECORDED_NOT)
    return attendee->authority;
  if (is_anyone_allowed || (is_named && safeguard_meeting_accepts_naming (self)))
    return SAFEGUARD_RECORDED_YES;

  return self->has_standing_orders ? SAFEGUARD_RECORDED_NOT : SAFEGUARD_RECORDED_NO;
}
