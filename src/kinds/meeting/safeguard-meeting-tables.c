/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A meeting's attendance and decisions, as tables. */
#include "safeguard-meeting-internal.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-private.h"
#include "safeguard-actors-partners-private.h"
#include "safeguard-list-private.h"
#include "safeguard-listing-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-offices-private.h"
#include "safeguard-roster-private.h"
#include "safeguard-vote-private.h"
#include "safeguard-vote-steps-private.h"

/* --- attendance */

gboolean
safeguard_meeting_read_apology (SafeguardMeeting *meeting,
                                SafeguardEvent *event,
                                SafeguardApology *out,
                                GError **error)
{
  *out = (SafeguardApology){safeguard_event_peek_particular (event, "person"),
                            safeguard_event_peek_particular (event, "agency"),
                            safeguard_event_peek_particular (event, "seat")};
  if (out->person == NULL && out->agency == NULL && out->seat == NULL)
    return safeguard_field_error (error, SAFEGUARD_ERROR_MISSING_KEY, "person", NULL,
                                  "apologies need a 'person', an 'agency' or a 'seat'");
  if (meeting == NULL)
    return TRUE;
  out->typed = out->agency;
  if (out->typed != NULL)
    safeguard_organisation_unref (
        safeguard_meeting_resolve_agency (meeting, out->typed, &out->agency));
  if (out->seat == NULL)
    return TRUE;

  g_autofree char *id = safeguard_offices_understand (meeting->governance, out->seat);
  const SafeguardSeat *seat
      = safeguard_offices_find_seat (meeting->governance, id, meeting->body->id);

  if (seat != NULL)
    {
      out->seat = seat->name;
      out->agency = out->agency != NULL ? out->agency : seat->agency;
    }

  return TRUE;
}

static const char *
name_seat (const SafeguardAttendee *attendee)
{
  return attendee->seat != NULL ? attendee->seat->name : attendee->role;
}

/* (transfer full) (nullable) */
static SafeguardOrganisation *
find_sender (const SafeguardMeeting *meeting, const SafeguardApology *apology)
{
  return apology->typed != NULL
             ? safeguard_meeting_resolve_agency (meeting, apology->typed, &(const char *){NULL})
             : NULL;
}

/* Such as two NHS trusts. */
static gboolean
are_separate (const SafeguardOrganisation *a, const SafeguardOrganisation *b)
{
  if (a == NULL || b == NULL)
    return FALSE;

  /* A general name, such as "school", could mean the other organisation. */
  if (a->is_general || b->is_general)
    return FALSE;

  return !g_str_equal (a->key, b->key) && !safeguard_organisations_are_alike (a, b);
}

/* The same for two apologies from one member. (transfer full) */
static char *
make_apology_key (const SafeguardMeeting *meeting, const SafeguardApology *apology)
{
  g_autoptr (SafeguardOrganisation) who = find_sender (meeting, apology);
  const char *agency = who != NULL && !who->is_general ? who->key : apology->agency;

  return g_strjoin (" / ", agency != NULL ? agency : "",
                    apology->person != NULL ? apology->person : apology->seat, NULL);
}

/* A member who sends a substitute is still absent. */
static gboolean
has_attended (const SafeguardMeeting *meeting, const SafeguardApology *apology)
{
  if (apology->person != NULL)
    return g_hash_table_contains (meeting->people, apology->person);

  g_autoptr (SafeguardOrganisation) sender = find_sender (meeting, apology);

  for (guint i = 0; i < meeting->attendees->len; i++)
    {
      const SafeguardAttendee *attendee = meeting->attendees->pdata[i];

      if (attendee->as != SAFEGUARD_PRESENCE_MEMBER)
        continue;
      if (are_separate (sender, attendee->organisation))
        continue;
      if (apology->seat != NULL && g_strcmp0 (apology->seat, name_seat (attendee)) != 0)
        continue;
      if (apology->agency == NULL
          || g_strcmp0 (apology->agency, safeguard_attendee_get_agency (attendee)) == 0)
        return TRUE;
    }

  return FALSE;
}

GArray *
safeguard_meeting_list_apologies (SafeguardResult *result)
{
  SafeguardMeetingRuling *ruling = safeguard_result_get_meeting (result);
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  g_autoptr (GHashTable) seen = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, g_free, NULL);
  GArray *all = g_array_new (FALSE, FALSE, sizeof (SafeguardApology));
  SafeguardApology one;

  /* The evaluation has already checked each event. */
  for (guint i = 0; ruling != NULL && i < events->len; i++)
    if (safeguard_meeting_event_get_type_of (events->pdata[i]) == SAFEGUARD_MEETING_APOLOGIES
        && safeguard_meeting_read_apology (ruling->meeting, events->pdata[i], &one, NULL)
        && !has_attended (ruling->meeting, &one)
        && g_hash_table_add (seen, make_apology_key (ruling->meeting, &one)))
      g_array_append_val (all, one);

  return all;
}

char *
safeguard_apology_describe_agency (const SafeguardMeeting *meeting, const SafeguardApology *apology)
{
  const SafeguardActors *actors = meeting->governance->actors;
  const char *usual
      = apology->agency != NULL ? safeguard_actors_name_member (actors, apology->agency) : NULL;
  g_autoptr (SafeguardOrganisation) who = find_sender (meeting, apology);

  return who != NULL ? safeguard_organisation_describe (who, actors, usual) : g_strdup (usual);
}

static void
put_person (SafeguardListing *table,
            const SafeguardMeeting *meeting,
            SafeguardApology who,
            const char *status)
{
  g_autofree char *agency = safeguard_apology_describe_agency (meeting, &who);

  safeguard_listing_put_text (table, who.person);
  safeguard_listing_put_text (table, agency);
  safeguard_listing_put_text (table, who.seat);
  safeguard_listing_put_text (table, status);
  safeguard_listing_put_text (table, who.agency);
}

static void
add_attendance (SafeguardResult *result, const SafeguardMeeting *meeting, GPtrArray *out)
{
  static const SafeguardListingColumn columns[] = {
      {"person", "Person", SAFEGUARD_COLUMN_TEXT},
      {"agency", "Agency", SAFEGUARD_COLUMN_TEXT},
      {"seat", "Role", SAFEGUARD_COLUMN_TEXT},
      {"status", "Status", SAFEGUARD_COLUMN_TEXT},
      {"agency_id", "Agency id", SAFEGUARD_COLUMN_TEXT, TRUE},
      {NULL},
  };
  /* In the order of SafeguardPresence. */
  static const char *const statuses[] = {"Attended", "Substitute", "Guest", "Guest"};
  g_autoptr (GArray) apologies = safeguard_meeting_list_apologies (result);

  if (meeting->attendees->len + apologies->len == 0)
    return;

  SafeguardListing *table = safeguard_listing_new ("attendance", "Attendance", columns);

  for (guint i = 0; i < meeting->attendees->len; i++)
    {
      const SafeguardAttendee *one = meeting->attendees->pdata[i];

      put_person (table, meeting,
                  (SafeguardApology){
                      one->person, safeguard_attendee_get_agency (one), name_seat (one),
                      one->organisation != NULL
                              && g_strcmp0 (one->agency, safeguard_attendee_get_agency (one)) == 0
                          ? one->organisation->name
                          : NULL},
                  statuses[one->as - 1]);
    }
  for (guint i = 0; i < apologies->len; i++)
    put_person (table, meeting, g_array_index (apologies, SafeguardApology, i), "Apologies");
  g_ptr_array_add (out, table);
}

/* --- decisions */

/* "Budget approved" matches `approve-budget`, because each word of the id starts one of its words.
 */
static const SafeguardVoteRule *
find_vote_rule (SafeguardGovernance *governance, const char *what)
{
  SafeguardNaming naming;
  const SafeguardVoteRule *rule = safeguard_governance_match_vote (governance, what, &naming, NULL);

  if (naming != SAFEGUARD_NAMING_UNLISTED && g_ptr_array_find (governance->votes, rule, NULL))
    return rule;
  for (guint i = 0; i < governance->votes->len; i++)
    if (g_str_match_string (((SafeguardVoteRule *)governance->votes->pdata[i])->id, what, FALSE))
      return governance->votes->pdata[i];

  return NULL;
}

gboolean
safeguard_meeting_decision_lacks_vote (SafeguardResult *result, SafeguardEvent *decision)
{
  const GPtrArray *votes = safeguard_list_peek_all (safeguard_result_get_votes (result));
  SafeguardGovernance *governance = safeguard_policy_get_governance (result->context.policy, NULL);
  const SafeguardVoteRule *rule
      = governance != NULL
            ? find_vote_rule (governance, safeguard_event_peek_particular (decision, "what"))
            : NULL;

  if (rule == NULL)
    return FALSE;
  for (guint i = 0; i < votes->len; i++)
    if (SAFEGUARD_VOTE_RULING (votes->pdata[i])->vote->rule == rule)
      return FALSE;

  return TRUE;
}

static const char *
name_outcome (SafeguardResult *result, const SafeguardMeetingDecision *decision)
{
  /* In the order of SafeguardVoteOutcome. */
  static const char *const outcomes[]
      = {"Carried", "Not carried", "Not known", "Not known", "Referred"};
  SafeguardEvent *event = decision->event;

  if (decision->confirmed != 0)
    return "Confirmed";
  if (decision->is_rejected && decision->is_agreed)
    return "Rejected";
  if (decision->vote != NULL && safeguard_vote_has_no_rule (decision->vote->vote))
    return "Undecided";
  if (decision->vote != NULL)
    return outcomes[decision->vote->outcome - 1];
  if (safeguard_meeting_get_decision_quorum (result, event) == SAFEGUARD_QUORATE_NO)
    return "Not quorate";
  if (safeguard_meeting_get_decision_quorum (result, event) == SAFEGUARD_QUORATE_UNDETERMINED)
    return "Not known";

  return safeguard_meeting_decision_lacks_vote (result, event) ? "May need a vote" : "Agreed";
}

static void
read_later_vote (SafeguardMeetingDecision *self, GHashTable *done, gboolean is_carried)
{
  g_autofree char *step = safeguard_item_make_id (is_carried ? SAFEGUARD_MEETING_STEP_CARRIED
                                                             : SAFEGUARD_MEETING_STEP_REJECTED,
                                                  safeguard_event_get_id (self->event), NULL);
  SafeguardEvent *event = g_hash_table_lookup (done, step);

  if (event != NULL)
    safeguard_meeting_decision_settle (self, safeguard_event_peek_moment (event)->day, is_carried);
}

/* A tick for the quorum confirms nothing, unless it was copied from the meeting that confirmed. */
static SafeguardEvent *
find_copied_confirmation (GHashTable *done)
{
  SafeguardEvent *tick = g_hash_table_lookup (done, SAFEGUARD_MEETING_STEP_QUORUM);

  return tick != NULL && safeguard_event_id_is_copy (safeguard_event_get_id (tick)) ? tick : NULL;
}

/* @done has the steps that are marked as done. @order is NULL unless such a copy is one. */
static SafeguardMeetingDecision
read_decision (SafeguardResult *result,
               SafeguardEvent *event,
               SafeguardVoteRuling *vote,
               GHashTable *done,
               SafeguardEntryOrder *order)
{
  g_autofree char *own_step
      = safeguard_item_make_id (SAFEGUARD_VOTE_STEP_CONFIRM, safeguard_event_get_id (event), NULL);
  SafeguardEvent *confirmation = g_hash_table_lookup (done, own_step);
  SafeguardQuorate quorate
      = vote != NULL ? vote->vote->quorate : safeguard_meeting_get_decision_quorum (result, event);
  gboolean is_inquorate = quorate == SAFEGUARD_QUORATE_NO;
  SafeguardMeetingDecision self
      = {event,
         vote,
         safeguard_event_peek_particular (event, "what"),
         .is_agreed = TRUE,
         .lacks_quorum = is_inquorate,
         .is_in_doubt = is_inquorate || quorate == SAFEGUARD_QUORATE_UNDETERMINED};
  SafeguardEvent *copy = find_copied_confirmation (done);

  if (vote != NULL)
    {
      const char *subject = safeguard_vote_get_subject (vote->vote, event);
      g_autofree char *referral = safeguard_item_make_id (SAFEGUARD_VOTE_STEP_REFER,
                                                          safeguard_event_get_id (event), NULL);

      self.is_referred = g_hash_table_contains (done, referral);
      self.what = subject != NULL ? subject : vote->vote->rule->name;
      self.is_agreed = vote->counted == SAFEGUARD_VOTE_OUTCOME_CARRIED && !vote->vote->is_replaced;
      self.is_in_doubt = vote->outcome != vote->counted || vote->confirmed != 0;
    }
  if (confirmation == NULL && is_inquorate && copy != NULL
      && safeguard_entry_order_find (order, event, NULL).number
             < safeguard_entry_order_find (order, copy, NULL).number)
    confirmation = copy;
  if (confirmation != NULL && self.is_agreed && self.is_in_doubt)
    self.confirmed = safeguard_event_peek_moment (confirmation)->day;

  SafeguardDayNumber agreed
      = vote == NULL && is_inquorate ? safeguard_meeting_get_agreement_date (result, event) : 0;

  if (agreed != 0 && (self.confirmed == 0 || agreed < self.confirmed))
    self.confirmed = agreed;
  /* Nothing but its own step ends the work after a vote on notifying. */
  if (vote == NULL || !safeguard_vote_rule_is_to_notify (vote->vote->rule))
    {
      read_later_vote (&self, done, FALSE);
      read_later_vote (&self, done, TRUE);
    }

  return self;
}

/* A meeting can vote on one of its own decisions once it has a quorum. */
static void
settle_within_meeting (SafeguardResult *result, GArray *all)
{
  g_autoptr (GHashTable) waiting = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < all->len; i++)
    {
      SafeguardMeetingDecision *one = &g_array_index (all, SafeguardMeetingDecision, i);
      gboolean waits = one->vote == NULL && one->is_in_doubt;
      gboolean settles
          = g_hash_table_size (waiting) > 0 && safeguard_meeting_decision_is_quorate_vote (one);
      g_autofree char *key
          = waits || settles ? safeguard_meeting_decision_make_key (one, result) : NULL;

      if (key != NULL && waits)
        g_hash_table_insert (waiting, g_steal_pointer (&key), one);
      else if (key != NULL && g_hash_table_contains (waiting, key))
        safeguard_meeting_decision_settle (g_hash_table_lookup (waiting, key),
                                           safeguard_event_peek_moment (one->event)->day,
                                           one->is_agreed);
    }
}

GArray *
safeguard_meeting_list_decisions (SafeguardResult *result)
{
  const GPtrArray *votes = safeguard_list_peek_all (safeguard_result_get_votes (result));
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);
  g_autoptr (GHashTable) done = safeguard_step_done_index (result);
  GArray *all = g_array_new (FALSE, FALSE, sizeof (SafeguardMeetingDecision));
  SafeguardEntryOrder *order = find_copied_confirmation (done) != NULL
                                   ? safeguard_entry_order_new (result->context.history)
                                   : NULL;

  for (guint i = 0, n = 0; i < events->len; i++)
    {
      SafeguardMeetingEventType type = safeguard_meeting_event_get_type_of (events->pdata[i]);
      SafeguardVoteRuling *vote
          = type == SAFEGUARD_MEETING_VOTE && n < votes->len ? votes->pdata[n++] : NULL;

      if (vote == NULL && type != SAFEGUARD_MEETING_DECISION)
        continue;

      SafeguardMeetingDecision one = read_decision (result, events->pdata[i], vote, done, order);

      g_array_append_val (all, one);
    }
  g_clear_pointer (&order, safeguard_entry_order_free);
  settle_within_meeting (result, all);

  return all;
}

static void
add_decisions (SafeguardResult *result, GPtrArray *out)
{
  static const SafeguardListingColumn columns[] = {
      {"item", "Agenda item", SAFEGUARD_COLUMN_TEXT},
      {"what", "Decision", SAFEGUARD_COLUMN_TEXT},
      {"outcome", "Outcome", SAFEGUARD_COLUMN_TEXT},
      {"voted", "Vote taken", SAFEGUARD_COLUMN_BOOLEAN},
      {"date", "Date", SAFEGUARD_COLUMN_DAY},
      {"taken", "Decision taken", SAFEGUARD_COLUMN_BOOLEAN, TRUE},
      {"to_confirm", "Needs confirming", SAFEGUARD_COLUMN_BOOLEAN, TRUE},
      {"confirmed", "Confirmed on", SAFEGUARD_COLUMN_DAY, TRUE},
      {NULL},
  };
  g_autoptr (GArray) all = safeguard_meeting_list_decisions (result);

  if (all->len == 0)
    return;

  SafeguardListing *table = safeguard_listing_new ("decisions", "Decisions", columns);

  for (guint i = 0; i < all->len; i++)
    {
      const SafeguardMeetingDecision *one = &g_array_index (all, SafeguardMeetingDecision, i);
      gboolean is_waiting = one->is_in_doubt && one->confirmed == 0;
      /* Otherwise it would be counted again with the later vote. */
      gboolean counts = one->is_agreed && one->settled == 0;

      if (one->vote != NULL && one->vote->vote->is_replaced)
        continue;
      safeguard_listing_put_text (table, safeguard_event_peek_particular (one->event, "item"));
      safeguard_listing_put_text (table, one->what);
      safeguard_listing_put_text (table, name_outcome (result, one));
      safeguard_listing_put_count (table, one->vote != NULL);
      safeguard_listing_put_day (table, safeguard_event_peek_moment (one->event)->day);
      safeguard_listing_put_count (table, counts && !is_waiting);
      safeguard_listing_put_count (table, counts && is_waiting);
      safeguard_listing_put_day (table, one->confirmed);
    }
  g_ptr_array_add (out, table);
}

/* --- matters arising */

static void
add_matters_arising (SafeguardResult *result, GPtrArray *out)
{
  static const SafeguardListingColumn columns[] = {
      {"meeting", "Earlier meeting", SAFEGUARD_COLUMN_TEXT},
      {"action", "Action", SAFEGUARD_COLUMN_TEXT},
      {"what", "Subject", SAFEGUARD_COLUMN_TEXT},
      {"status", "Status", SAFEGUARD_COLUMN_TEXT},
      {"progress", "Progress", SAFEGUARD_COLUMN_TEXT},
      {"due", "New due date", SAFEGUARD_COLUMN_DAY},
      {"date", "Date", SAFEGUARD_COLUMN_DAY, TRUE},
      {"held_on", "Date of the earlier meeting", SAFEGUARD_COLUMN_DAY, TRUE},
      {NULL},
  };
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);
  SafeguardListing *table = NULL;

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      SafeguardMeetingEventType type = safeguard_meeting_event_get_type_of (event);
      SafeguardDayNumber due = 0, held = 0;

      if (type != SAFEGUARD_MEETING_ACTION_REVIEWED && type != SAFEGUARD_MEETING_DECISION_CONFIRMED)
        continue;
      if (table == NULL)
        table = safeguard_listing_new ("matters-arising", "Matters arising", columns);
      safeguard_listing_put_text (table, safeguard_event_peek_particular (event, "meeting"));
      safeguard_listing_put_text (table, safeguard_event_peek_particular (event, "action"));
      safeguard_listing_put_text (table, safeguard_event_peek_particular (event, "what"));
      safeguard_listing_put_text (table, type == SAFEGUARD_MEETING_ACTION_REVIEWED
                                             ? safeguard_event_peek_particular (event, "status")
                                         : safeguard_meeting_can_confirm (result, event)
                                             ? "confirmed"
                                             : "unconfirmed");
      safeguard_listing_put_text (table, safeguard_event_peek_particular (event, "progress"));
      safeguard_listing_put_day (table,
                                 safeguard_event_read_day (event, "due", &due, NULL) ? due : 0);
      safeguard_listing_put_day (table, safeguard_event_peek_moment (event)->day);
      safeguard_listing_put_day (
          table, safeguard_event_read_day (event, SAFEGUARD_FIELD_HELD_ON, &held, NULL) ? held : 0);
    }
  if (table != NULL)
    g_ptr_array_add (out, table);
}

void
safeguard_meeting_add_tables (const SafeguardContext *context,
                              SafeguardResult *result,
                              GPtrArray *out)
{
  if (safeguard_result_get_meeting (result) != NULL)
    add_attendance (result, safeguard_result_get_meeting (result)->meeting, out);
  add_decisions (result, out);
  add_matters_arising (result, out);
}
