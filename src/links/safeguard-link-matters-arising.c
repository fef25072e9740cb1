/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What a meeting's matters arising mean for the records that they name. */
#include "safeguard-links-internal.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/meeting/safeguard-kind-meeting-private.h"
#include "safeguard-list-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-vote-steps-private.h"

static gboolean
is_confirmation (SafeguardEvent *event)
{
  return safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_DECISION_CONFIRMED;
}

const char *
safeguard_matter_get_record (SafeguardEvent *event)
{
  return is_confirmation (event)
                 || safeguard_meeting_event_get_type_of (event) == SAFEGUARD_MEETING_ACTION_REVIEWED
             ? safeguard_event_peek_particular (event, "meeting")
             : NULL;
}

gboolean
safeguard_matter_fits (SafeguardEvent *event, SafeguardLinkedRecord *record)
{
  if (record->start > safeguard_event_peek_moment (event)->day)
    return FALSE;
  if (is_confirmation (event))
    return record->record->kind == &safeguard_kind_meeting;

  g_autoptr (GPtrArray) agreed = safeguard_linked_record_list_about (
      record, SAFEGUARD_PLAN_EVENT_AGREED, safeguard_event_peek_particular (event, "action"));

  return agreed->len > 0;
}

/* --- actions */

gboolean
safeguard_event_completes_action (SafeguardEvent *event)
{
  return safeguard_event_is_of_type (event, SAFEGUARD_PLAN_EVENT_COMPLETED);
}

/* An action in the target, at the time of the meeting. */
typedef struct
{
  SafeguardPlanStatus status;       /* open, completed or dropped */
  const SafeguardLinkedEntry *last; /* the entry that set the status, or NULL */
  SafeguardDayNumber since;
  gboolean is_undated; /* it was completed, but no entry says when */
} Action;

static int
compare_events (gconstpointer a, gconstpointer b, gpointer record)
{
  SafeguardEvent *one = *(SafeguardEvent *const *)a, *other = *(SafeguardEvent *const *)b;
  int days
      = (int)safeguard_event_peek_moment (one)->day - (int)safeguard_event_peek_moment (other)->day;

  if (days != 0)
    return days;

  return (int)safeguard_linked_record_find (record, safeguard_event_get_id (one))->position
         - (int)safeguard_linked_record_find (record, safeguard_event_get_id (other))->position;
}

/* Whether an earlier call copied @entry from a part of the minutes that this one has not reached.
 */
static gboolean
is_ahead (SafeguardLink *self, const SafeguardLinkedEntry *entry)
{
  if (!entry->is_copy || g_hash_table_contains (self->target->applied, entry->origin))
    return FALSE;

  g_autoptr (GPtrArray) sources = safeguard_linked_record_list_copies (self->source, entry);

  return sources->len > 0;
}

static Action
read_action (SafeguardLink *self, const char *reference, const SafeguardMoment *until)
{
  static const char *const types[] = {SAFEGUARD_PLAN_EVENT_COMPLETED, SAFEGUARD_PLAN_EVENT_DROPPED,
                                      SAFEGUARD_PLAN_EVENT_MODERATED,
                                      SAFEGUARD_PLAN_EVENT_SIGNED_OFF, SAFEGUARD_PLAN_EVENT_AGREED};
  Action action = {SAFEGUARD_PLAN_OPEN, NULL, self->target->start};
  g_autoptr (GPtrArray) events = safeguard_linked_record_list_about (
      self->target, SAFEGUARD_LINK_PLAN_COMPLETED, SAFEGUARD_LINK_PLAN_COMPLETED);
  gboolean is_agreed = FALSE;

  for (guint i = 0; i < G_N_ELEMENTS (types); i++)
    g_ptr_array_extend_and_steal (
        events, safeguard_linked_record_list_about (self->target, types[i], reference));
  g_ptr_array_sort_with_data (events, compare_events, self->target);
  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const SafeguardMoment *at = safeguard_event_peek_moment (event);
      const SafeguardLinkedEntry *entry
          = safeguard_linked_record_find (self->target, safeguard_event_get_id (event));
      gboolean is_about_all = safeguard_event_is_of_type (event, SAFEGUARD_LINK_PLAN_COMPLETED);

      if (is_ahead (self, entry) || safeguard_moment_compare (at, until) > 0
          || (is_about_all && !is_agreed))
        continue;
      if (safeguard_event_is_of_type (event, SAFEGUARD_PLAN_EVENT_AGREED))
        is_agreed = TRUE;
      else if (safeguard_event_completes_action (event))
        action = (Action){SAFEGUARD_PLAN_COMPLETED, entry, at->day};
      else if (safeguard_event_is_of_type (event, SAFEGUARD_PLAN_EVENT_DROPPED))
        action = (Action){SAFEGUARD_PLAN_DROPPED, entry, at->day};
      else if (g_strcmp0 (safeguard_event_peek_particular (event, "outcome"), "returned") == 0)
        action = (Action){SAFEGUARD_PLAN_OPEN, entry, at->day};
      /* Accepting it, signing it off or completing the whole plan also ends an open action. */
      else if (action.status == SAFEGUARD_PLAN_OPEN)
        action = (Action){SAFEGUARD_PLAN_COMPLETED, entry, action.since, TRUE};
    }

  return action;
}

/* 0 if the field is not a date. */
static SafeguardDayNumber
read_day (SafeguardEvent *event, const char *field)
{
  SafeguardDayNumber day = 0;

  return safeguard_event_read_day (event, field, &day, NULL) ? day : 0;
}

static void
set_doubt (GPtrArray *offers, const char *doubt, const char *problem)
{
  for (guint i = 0; i < offers->len; i++)
    {
      ((SafeguardOffer *)offers->pdata[i])->doubt = doubt;
      ((SafeguardOffer *)offers->pdata[i])->problem = problem;
    }
}

/* @done is the date of completion that the minutes give. */
static gboolean
completion_date_fits (SafeguardDayNumber done, const Action *action, const SafeguardOffer *offer)
{
  /* Minutes cannot report a completion that is still to come. */
  if (done > offer->at.day)
    return FALSE;
  /* The action's own record already has a date of completion, so the two must agree. */
  if (offer->is_redundant)
    return done == action->since;

  return done >= action->since;
}

static const char *
offer_review (SafeguardLink *self,
              const SafeguardLinkedEntry *entry,
              SafeguardEvent *event,
              GPtrArray *offers)
{
  static const char differs[] = "the action has a different status in";
  const char *reference = safeguard_event_peek_particular (event, "action");
  const char *said = safeguard_event_peek_particular (event, "status"), *problem = NULL;
  SafeguardPlanStatus status = g_strcmp0 (said, "completed") == 0 ? SAFEGUARD_PLAN_COMPLETED
                               : g_strcmp0 (said, "dropped") == 0 ? SAFEGUARD_PLAN_DROPPED
                                                                  : SAFEGUARD_PLAN_OPEN;
  Action action = read_action (self, reference, safeguard_event_peek_moment (event));
  gboolean has_ended_otherwise = action.status != SAFEGUARD_PLAN_OPEN && action.status != status;
  SafeguardDayNumber done = read_day (event, SAFEGUARD_FIELD_COMPLETED_ON),
                     due = read_day (event, "due");
  SafeguardOffer *reopening
      = safeguard_link_offer (self, entry, SAFEGUARD_PLAN_EVENT_MODERATED, offers);
  SafeguardOffer *offer = safeguard_link_offer (self, entry, SAFEGUARD_PLAN_EVENT_CHANGED, offers);
  g_autofree char *reason = g_strconcat ("See ", self->source->record->id, NULL);

  safeguard_json_add_text (reopening->json, "action", reference);
  safeguard_json_add_text (reopening->json, "outcome", "returned");
  reopening->is_redundant = !has_ended_otherwise;
  safeguard_json_add_text (offer->json, "action", reference);
  offer->is_redundant
      = status != SAFEGUARD_PLAN_OPEN && action.status == status && !action.is_undated;
  if (status == SAFEGUARD_PLAN_COMPLETED)
    {
      offer->type = SAFEGUARD_PLAN_EVENT_COMPLETED;
      if (done != 0 && !completion_date_fits (done, &action, offer))
        problem = "the date of completion does not fit the action's dates in";
      else if (done != 0 && done < offer->at.day)
        offer->at = reopening->at = safeguard_moment_from_day (done);
    }
  else if (status == SAFEGUARD_PLAN_DROPPED)
    {
      offer->type = SAFEGUARD_PLAN_EVENT_DROPPED;
      safeguard_json_add_text (offer->json, "reason", reason);
    }
  else if (due != 0)
    safeguard_json_add_day (offer->json, "due", due);
  else
    g_ptr_array_remove (offers, offer);

  /* A conference's actions are reviewed at the next one. */
  if (self->target->record->kind != &safeguard_kind_meeting
      && safeguard_linked_record_is_private (self->target))
    set_doubt (offers, "about-a-child",
               "the action may be about a child, so record its progress in");
  /* Later minutes replace earlier ones. */
  if (!has_ended_otherwise || g_hash_table_contains (self->target->applied, action.last->origin))
    return problem;
  /* A list must not lose a meeting's action that the members say is still open. */
  if (self->is_automatic && status == SAFEGUARD_PLAN_OPEN && !action.last->is_copy
      && self->target->record->kind == &safeguard_kind_meeting)
    set_doubt (offers, NULL, differs);
  else
    set_doubt (offers, "differs", differs);

  return problem;
}

/* --- decisions */

/* Whether @group is the meeting's own, or one above it. */
static gboolean
reports_to (const SafeguardMeeting *meeting, const char *group)
{
  const SafeguardBody *body = meeting->body;

  /* The count ends a loop in the rules. */
  for (guint i = 0; body != NULL && i <= meeting->governance->bodies->len; i++)
    {
      if (g_strcmp0 (body->id, group) == 0)
        return TRUE;
      body = body->reports_to != NULL
                 ? safeguard_governance_find_body (meeting->governance, body->reports_to, NULL)
                 : NULL;
    }

  return FALSE;
}

/* Rules often leave out who a subgroup reports to, so an executive or a board can confirm any
 * decision that is not from above it. */
static gboolean
may_confirm (const SafeguardMeetingRuling *later, const SafeguardMeetingRuling *earlier)
{
  static const char *const senior[] = {"executive", "board", "partnership", NULL};

  if (later == NULL || earlier == NULL)
    return TRUE;

  const SafeguardBody *body = later->meeting->body;

  return reports_to (earlier->meeting, body->id)
         || (body->kind != NULL && g_strv_contains (senior, body->kind)
             && !reports_to (later->meeting, earlier->meeting->body->id));
}

/* A result's agreed decisions. They are marked as confirmed when that is offered. */
struct _SafeguardLinkedDecisions
{
  GArray *all;
  GPtrArray *agreed;
  GHashTable *by_words; /* of arrays like @agreed */
  guint n_waiting;
  gboolean lacks_quorum;
};

void
safeguard_linked_decisions_free (SafeguardLinkedDecisions *self)
{
  g_hash_table_unref (self->by_words);
  g_ptr_array_unref (self->agreed);
  g_array_unref (self->all);
  g_free (self);
}

/* @record must have a result. */
static SafeguardLinkedDecisions *
peek_decisions (SafeguardLinkedRecord *record)
{
  SafeguardResult *result = record->result;
  SafeguardLinkedDecisions *self = record->decisions;
  const GPtrArray *items = safeguard_result_peek_plan (result)->items;

  if (self != NULL)
    return self;
  self = g_new0 (SafeguardLinkedDecisions, 1);
  self->all = safeguard_meeting_list_decisions (result);
  self->agreed = g_ptr_array_new ();
  self->by_words = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL,
                                             (GDestroyNotify)g_ptr_array_unref);
  SAFEGUARD_ARRAY_FOREACH (SafeguardMeetingDecision, one, self->all)
    {
      /* Its missing votes may yet show that it was agreed. */
      self->n_waiting += one->vote != NULL && one->lacks_quorum && one->settled == 0
                         && !one->vote->vote->is_replaced
                         && one->vote->counted == SAFEGUARD_VOTE_OUTCOME_UNDETERMINED;
      if (!one->is_agreed)
        continue;
      g_ptr_array_add (self->agreed, one);
      safeguard_link_index_add (self->by_words, one->what, one);
      self->n_waiting += one->is_in_doubt && one->confirmed == 0 && one->settled == 0;
    }
  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

      self->lacks_quorum |= (g_str_equal (item->id, SAFEGUARD_MEETING_STEP_QUORUM)
                             || g_str_equal (item->id, SAFEGUARD_MEETING_STEP_AUTHORITY))
                            && safeguard_item_parts_is_open (item);
    }
  record->decisions = self;

  return self;
}

static void
offer_step (SafeguardLink *self,
            const SafeguardLinkedEntry *entry,
            const char *step,
            gboolean is_needed,
            GPtrArray *offers)
{
  SafeguardOffer *offer = safeguard_link_offer (self, entry, SAFEGUARD_EVENT_STEP_DONE, offers);

  safeguard_json_add_text (offer->json, SAFEGUARD_FIELD_STEP, step);
  offer->is_redundant = !is_needed;
}

static const char *
offer_confirmation (SafeguardLink *self,
                    const SafeguardLinkedEntry *entry,
                    SafeguardEvent *event,
                    GPtrArray *offers)
{
  SafeguardResult *later = safeguard_linked_record_evaluate (self->source);
  SafeguardResult *earlier = safeguard_linked_record_evaluate (self->target);

  if (later == NULL || earlier == NULL || !safeguard_meeting_can_confirm (later, event))
    return NULL;
  if (!may_confirm (safeguard_result_get_meeting (later), safeguard_result_get_meeting (earlier)))
    return "only the same group or one above it can confirm the decisions in";

  SafeguardLinkedDecisions *decisions = peek_decisions (self->target);
  const char *what = safeguard_event_peek_particular (event, "what");
  const GPtrArray *named
      = what != NULL ? g_hash_table_lookup (decisions->by_words, what) : decisions->agreed;
  SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;

  if (named == NULL)
    return "the confirmation matches no decision in";
  for (guint i = 0; i < named->len; i++)
    {
      SafeguardMeetingDecision *one = named->pdata[i];
      g_autofree char *step = safeguard_item_make_id (SAFEGUARD_VOTE_STEP_CONFIRM,
                                                      safeguard_event_get_id (one->event), NULL);
      gboolean is_needed = one->is_in_doubt && (one->settled == 0 || one->settled > day)
                           && (one->confirmed == 0 || one->confirmed > day);

      offer_step (self, entry, step, is_needed, offers);
      decisions->n_waiting -= is_needed && one->confirmed == 0 && one->settled == 0;
      one->confirmed = is_needed ? day : one->confirmed;
    }
  offer_step (self, entry, SAFEGUARD_MEETING_STEP_QUORUM,
              decisions->lacks_quorum && decisions->n_waiting == 0, offers);
  decisions->lacks_quorum &= decisions->n_waiting > 0;

  return NULL;
}

const char *
safeguard_link_offer_matter (SafeguardLink *self,
                             const SafeguardLinkedEntry *entry,
                             GPtrArray *offers)
{
  SafeguardEvent *event = safeguard_linked_record_get_current (self->source, entry);

  if (!safeguard_name_matches (safeguard_matter_get_record (event), self->target->record->id,
                               SAFEGUARD_NAME_OF_PERSON))
    return NULL;
  if (!safeguard_matter_fits (event, self->target))
    return "the matter arising matches nothing in";

  return (is_confirmation (event) ? offer_confirmation : offer_review) (self, entry, event, offers);
}
