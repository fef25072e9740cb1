/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The part of the minutes that says who attended, and whether the meeting was quorate. */
#include "safeguard-documents-internal.h"

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "kinds/meeting/safeguard-kind-meeting-private.h"
#include "safeguard-actors-partners-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-ruling-shared-summary-private.h"
#include "safeguard-sitting-private.h"

const char *
safeguard_minutes_format_time (SafeguardComposer *self, const SafeguardMoment *moment)
{
  g_autoptr (GDateTime) time = moment->has_time ? safeguard_moment_to_clock (moment) : NULL;

  return time != NULL ? safeguard_composer_take (self, g_date_time_format (time, "%H:%M")) : NULL;
}

void
safeguard_minutes_put_name (SafeguardComposer *self, SafeguardListing *table, const char *name)
{
  safeguard_listing_put_text (
      table,
      safeguard_composer_or (self, safeguard_composer_capitalise (self, name), "not-recorded"));
}

/* "Member" is the default, so the post decides. */
static SafeguardPresence
find_capacity (const SafeguardAttendee *attendee)
{
  if (attendee->as != SAFEGUARD_PRESENCE_MEMBER || attendee->seat == NULL)
    return attendee->as;

  return attendee->seat->klass == SAFEGUARD_SEAT_ADVISER    ? SAFEGUARD_PRESENCE_ADVISER
         : attendee->seat->klass == SAFEGUARD_SEAT_OBSERVER ? SAFEGUARD_PRESENCE_OBSERVER
                                                            : SAFEGUARD_PRESENCE_MEMBER;
}

static void
add_attendees (SafeguardComposer *self, const SafeguardMeeting *meeting)
{
  static const SafeguardListingColumn columns[] = {
      {"person", "person", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"agency", "agency", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"role", "role", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"capacity", "capacity", SAFEGUARD_COLUMN_TEXT, FALSE},
      {0},
  };
  static const char *const capacities[] = {"member", "substitute", "observer", "adviser"};
  SafeguardListing *table = safeguard_composer_new_table (self, "attendance", columns);

  for (guint i = 0; i < meeting->attendees->len; i++)
    {
      const SafeguardAttendee *attendee = meeting->attendees->pdata[i];
      g_autofree char *agency
          = safeguard_attendee_describe_agency (attendee, meeting->governance->actors);
      const char *role = attendee->seat != NULL ? attendee->seat->name : attendee->role;
      /* A form that only ticks the members gives each one's role as the person. */
      gboolean is_unnamed
          = safeguard_name_matches (attendee->person, role, SAFEGUARD_NAME_OF_PERSON);

      safeguard_listing_put_text (table, is_unnamed ? safeguard_composer_text (self, "name-prompt")
                                                    : attendee->person);
      /* Some posts, such as the scrutineer, belong to no agency. */
      if (agency == NULL && attendee->seat != NULL)
        safeguard_listing_put_text (table, NULL);
      else
        safeguard_minutes_put_name (self, table, agency);
      safeguard_minutes_put_name (
          self, table,
          attendee->as == SAFEGUARD_PRESENCE_SUBSTITUTE && attendee->seat != NULL
              ? safeguard_composer_fill (self, "standing-in", "member", role, NULL)
              : role);
      safeguard_listing_put_text (
          table, safeguard_composer_text (self, capacities[find_capacity (attendee) - 1]));
    }
  safeguard_paper_take_table (self->paper, table);
}

static void
add_movements (SafeguardComposer *self)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (self->context->history);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      gboolean arrived = safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_ARRIVED;

      if (safeguard_meeting_event_is_movement (event))
        safeguard_paper_add_bullet (
            self->paper,
            safeguard_composer_fill (
                self, arrived ? "arrived" : "left", "person", safeguard_event_get_by (event),
                "time", safeguard_minutes_format_time (self, safeguard_event_peek_moment (event)),
                NULL));
    }
}

static void
add_apologies (SafeguardComposer *self, SafeguardMeetingRuling *ruling)
{
  g_autoptr (GArray) all = safeguard_meeting_list_apologies (self->result);

  safeguard_composer_add_heading (self, 2, "apologies");
  if (all->len == 0)
    safeguard_composer_add_paragraph (self, "apologies-prompt");
  SAFEGUARD_ARRAY_FOREACH (const SafeguardApology, one, all)
    {
      g_autofree char *agency = safeguard_apology_describe_agency (ruling->meeting, one);
      const char *parts[] = {one->seat, agency};
      g_autoptr (GString) line = g_string_new (one->person);

      for (guint j = 0; j < G_N_ELEMENTS (parts); j++)
        if (parts[j] != NULL && line->len > 0)
          g_string_append_printf (
              line,
              g_str_has_suffix (line->str, ".") || (j > 0 && one->seat != NULL) ? " (%s)" : ", %s",
              parts[j]);
        else if (parts[j] != NULL)
          g_string_append (line, safeguard_composer_capitalise (self, parts[j]));
      safeguard_paper_add_bullet (self->paper, line->str);
    }
}

void
safeguard_minutes_add_attendance (SafeguardComposer *self, SafeguardMeetingRuling *ruling)
{
  safeguard_composer_add_heading (self, 1, "attendance");
  if (ruling != NULL && ruling->meeting->attendees->len > 0)
    add_attendees (self, ruling->meeting);
  else
    safeguard_composer_add_paragraph (self, "attendance-prompt");
  add_movements (self);
  add_apologies (self, ruling);
}

static void
add_quorum_changes (SafeguardComposer *self, const SafeguardSitting *sitting)
{
  for (guint spell = sitting->first; (spell = safeguard_sitting_find_change (sitting, spell)) != 0;)
    {
      SafeguardEvent *cause = safeguard_sitting_get_cause (sitting, spell);
      const char *id = sitting->answers[spell] != SAFEGUARD_QUORATE_YES ? "quorum-lost"
                       : spell == sitting->assembled                    ? "quorum-gained"
                                                                        : "quorum-regained";

      safeguard_paper_add_paragraph (
          self->paper,
          safeguard_composer_fill (
              self, id, "person", safeguard_event_get_by (cause), "time",
              safeguard_minutes_format_time (self, safeguard_event_peek_moment (cause)), NULL));
    }
}

static const char *
choose_substitute_wording (const SafeguardMeeting *meeting, const SafeguardAttendee *substitute)
{
  SafeguardRecorded authority = safeguard_meeting_find_authority (meeting, substitute);

  if (authority != SAFEGUARD_RECORDED_YES)
    return authority == SAFEGUARD_RECORDED_NO ? "substitute-unauthorised" : "substitute-unknown";
  if (substitute->authority == SAFEGUARD_RECORDED_YES)
    return "substitute-authorised";

  return safeguard_meeting_is_named (meeting, substitute) ? "substitute-named"
                                                          : "substitute-allowed";
}

static void
add_substitutes (SafeguardComposer *self, const SafeguardMeeting *meeting)
{
  for (guint i = 0; i < meeting->attendees->len; i++)
    {
      const SafeguardAttendee *one = meeting->attendees->pdata[i];

      if (one->as != SAFEGUARD_PRESENCE_SUBSTITUTE || (one->seat == NULL && one->agency == NULL))
        continue;

      const char *member
          = one->seat != NULL
                ? one->seat->name
                : safeguard_actors_name_member (meeting->governance->actors, one->agency);

      safeguard_paper_add_paragraph (
          self->paper, safeguard_composer_fill (self, choose_substitute_wording (meeting, one),
                                                "person", one->person, "member", member, NULL));
    }
}

/* Whether the chair had to rule on the meeting, or on some of its business. */
static gboolean
needs_chairs_ruling (SafeguardResult *result, SafeguardMeetingRuling *ruling)
{
  g_autoptr (GArray) decisions = safeguard_meeting_list_decisions (result);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardMeetingDecision, one, decisions)
    if ((one->vote != NULL ? one->vote->vote->quorate
                           : safeguard_meeting_get_decision_quorum (result, one->event))
        == SAFEGUARD_QUORATE_CHAIR_DECIDES)
      return TRUE;

  return ruling->answer.answer == SAFEGUARD_QUORATE_CHAIR_DECIDES;
}

static gboolean
has_business (SafeguardComposer *self)
{
  static const SafeguardMeetingEventType types[]
      = {SAFEGUARD_MEETING_ITEM, SAFEGUARD_MEETING_VOTE, SAFEGUARD_MEETING_DECISION,
         SAFEGUARD_MEETING_DISCUSSION, SAFEGUARD_MEETING_ACTION_REVIEWED};
  const GPtrArray *events = safeguard_history_get_events (self->context->history);

  for (guint i = 0; i < G_N_ELEMENTS (types); i++)
    if (safeguard_meeting_events_find (events, types[i]) != NULL)
      return TRUE;

  return self->context->action_events != NULL && self->context->action_events->len > 0;
}

/* The step records that the chair ruled. Only the business shows which way. */
static void
add_chairs_ruling (SafeguardComposer *self)
{
  g_autoptr (GHashTable) done = safeguard_step_done_index (self->result);
  SafeguardEvent *step = g_hash_table_lookup (done, SAFEGUARD_MEETING_STEP_QUORUM);

  /* A later meeting's confirmation completes the step too, but is not a ruling by the chair. */
  if (step == NULL || safeguard_event_id_is_copy (safeguard_event_get_id (step)))
    safeguard_composer_add_paragraph (self, "chair-prompt");
  else
    safeguard_composer_add_paragraph (self,
                                      has_business (self) ? "chair-went-ahead" : "chair-ruled");
}

void
safeguard_minutes_add_quorum (SafeguardComposer *self, SafeguardMeetingRuling *ruling)
{
  safeguard_composer_add_heading (self, 1, "quorum");
  if (ruling == NULL || ruling->meeting->attendees->len == 0
      || safeguard_meeting_ruling_get_quorate (ruling) == SAFEGUARD_QUORATE_UNDECIDED)
    {
      safeguard_composer_add_paragraph (self, "quorum-prompt");
      return;
    }

  g_autoptr (SafeguardSummary) summary
      = safeguard_ruling_make_own_summary (SAFEGUARD_RULING (ruling));

  safeguard_paper_add_paragraph (self->paper, safeguard_summary_get_headline (summary));
  add_quorum_changes (self, ruling->sitting);
  add_substitutes (self, ruling->meeting);
  if (safeguard_meeting_find_own_quorum (self->result) != NULL)
    {
      safeguard_composer_add_paragraph (self, "own-quorum-met");
      return;
    }
  if (needs_chairs_ruling (self->result, ruling))
    add_chairs_ruling (self);
  if (safeguard_meeting_is_suggested (ruling->meeting))
    safeguard_composer_add_paragraph (self, "suggested-quorum");
}
