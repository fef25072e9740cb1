/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the events of a child's journey from a request, and evaluates them as a concern. */
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/journey/safeguard-journey-view-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-journey-private.h"
#include "safeguard-request-record-private.h"
#include "safeguard-result-details-private.h"
#include "safeguard-ruling-findings-private.h"

/* The date that selects the editions: the requested one, or that of the last event. An impossible
 * date is reported when the events are read. */
SafeguardDayNumber
safeguard_journey_find_day (SafeguardRequest *request, const SafeguardNode *record)
{
  const SafeguardNode *events = safeguard_node_get (record, "events");
  SafeguardDayNumber last = 0;

  if (request->at.day != 0 || events == NULL || events->kind != SAFEGUARD_NODE_LIST)
    return request->at.day;
  SAFEGUARD_NODE_FOREACH (event, events)
    {
      const SafeguardNode *at
          = event->kind == SAFEGUARD_NODE_MAP ? safeguard_node_get (event, "at") : NULL;
      SafeguardMoment moment;

      if (at != NULL && at->kind == SAFEGUARD_NODE_SCALAR
          && safeguard_moment_parse (at->text, NULL, &moment, NULL))
        {
          safeguard_request_keep_moment (request, at, &moment);
          last = MAX (last, moment.day);
        }
    }

  return last;
}

static gboolean
is_date_error (const GError *failure)
{
  return g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_IMPOSSIBLE_DATE)
         || g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_IMPOSSIBLE_TIME)
         || g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_OUTSIDE_CALENDAR);
}

/* "Line 3, events[1].at"; (transfer full) */
static char *
describe_place (SafeguardIssue *issue)
{
  const char *path = safeguard_issue_get_path (issue);

  /* The events that were read from a note are on no line. */
  if (safeguard_issue_get_line (issue) == 0)
    return g_strdup ("The note");

  return g_strdup_printf ("Line %u%s%s", safeguard_issue_get_line (issue), path != NULL ? ", " : "",
                          path != NULL ? path : "");
}

/* Reports the event as left out and returns TRUE, if the rest can be used without it. That applies
 * to an impossible date and, in a lenient request, to an unknown event. */
static gboolean
leave_out (SafeguardRequest *request, SafeguardJourney *journey, const GError *failure)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (failure);
  gboolean unknown = request->leaves_out
                     && g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_EVENT);

  if (issue == NULL || (!unknown && !is_date_error (failure)))
    return FALSE;

  g_autofree char *place = describe_place (issue);

  safeguard_journey_add_unread (journey, place, safeguard_issue_get_message (issue));

  return TRUE;
}

/* The sign that an undated event counts as, or NULL if it can be left out. An undated protection
 * has no known end, but still shows that the child needed it. */
static const char *
find_sign_in (const SafeguardStepEntry *entry)
{
  switch (entry->step)
    {
    case SAFEGUARD_STEP_SIGN_OF_HARM:
    case SAFEGUARD_STEP_DANGER:
    case SAFEGUARD_STEP_OVERDOSE:
    case SAFEGUARD_STEP_HARM_SUSPECTED:
      return entry->id;
    case SAFEGUARD_STEP_POLICE_PROTECTION:
    case SAFEGUARD_STEP_PROTECTION_ORDER:
      return "signs-of-harm";
    default:
      return NULL;
    }
}

static const char *
get_text (const SafeguardNode *event, const char *key)
{
  const SafeguardNode *node
      = event->kind == SAFEGUARD_NODE_MAP ? safeguard_node_get (event, key) : NULL;

  return node != NULL && node->kind == SAFEGUARD_NODE_SCALAR ? node->text : NULL;
}

/* Takes an event that is not a step: the id of another sign of harm, or people's own words. An
 * event with "suggested-by" is words too. Returns whether it was about harm. */
static gboolean
take_words (SafeguardRequest *request,
            SafeguardJourney *journey,
            const SafeguardNode *event,
            const SafeguardMoment *at)
{
  const char *type = get_text (event, "type"), *words = get_text (event, "suggested-by");
  const SafeguardStepEntry *entry
      = type != NULL && words != NULL ? safeguard_step_find (type) : NULL;

  if (type == NULL || !safeguard_journey_check_size (journey, NULL))
    return FALSE;

  const GPtrArray *events = SAFEGUARD_RECORD (journey)->events;
  const char *text = words != NULL ? words : type;
  SafeguardJourneyReport report = {.first = events->len, .at = *at};

  entry = safeguard_step_is_harm (entry) ? entry : NULL;
  report.is_fact = words == NULL && safeguard_journey_add_fact (journey, type, at);
  report.end = events->len;
  if (!report.is_fact)
    {
      /* With no reader, a mistyped event must not pass as a note. */
      if (words == NULL && !safeguard_door_allows_reading (request->door, request->document))
        return FALSE;

      g_autoptr (GPtrArray) taken = safeguard_journey_add_words (journey, text, entry, at);

      if (taken == NULL)
        return FALSE;
      safeguard_request_tell_taken (request, taken);
    }
  report.text = g_strdup (text);
  g_array_append_val (journey->reports, report);
  /* The words alone might not suggest the sign that the event names. */
  if (entry != NULL)
    {
      report.text = g_strdelimit (g_strdup (entry->id), "-", ' ');
      g_array_append_val (journey->reports, report);
    }

  return TRUE;
}

static gboolean
is_suggested (const SafeguardNode *event)
{
  const char *type = get_text (event, "type");

  return type != NULL && get_text (event, "suggested-by") != NULL
         && safeguard_step_is_harm (safeguard_step_find (type));
}

static SafeguardDayNumber
find_request_day (const SafeguardRequest *request)
{
  return request->at.day != 0  ? request->at.day
         : request->today != 0 ? request->today
         : request->on != 0    ? request->on
                               : request->judged_on;
}

/* A missing or wrong date does not make a sign of harm go away. It counts from the request's date.
 * Returns whether the event was one. */
static gboolean
keep_sign (SafeguardRequest *request, SafeguardJourney *journey, const SafeguardNode *event)
{
  const char *type = get_text (event, "type");
  const SafeguardStepEntry *entry = type != NULL ? safeguard_step_find (type) : NULL;
  const SafeguardMoment when = safeguard_moment_from_day (find_request_day (request));

  if (when.day == 0)
    return FALSE;
  if (entry == NULL || is_suggested (event))
    return take_words (request, journey, event, &when);

  return find_sign_in (entry) != NULL
         && safeguard_record_append_at (SAFEGUARD_RECORD (journey), find_sign_in (entry), &when,
                                        NULL);
}

/* Whether danger, suspected harm or emergency protection has a future date. Nobody plans those, so
 * it must be a typo. A sign of harm is asked about whatever its date. */
static gboolean
is_in_future (const SafeguardRequest *request, SafeguardEvent *event)
{
  const SafeguardStepEntry *entry = safeguard_step_find (safeguard_event_get_event_type (event));

  return request->today != 0 && safeguard_event_peek_moment (event)->day > request->today
         && entry != NULL && entry->step != SAFEGUARD_STEP_SIGN_OF_HARM
         && find_sign_in (entry) != NULL;
}

/* As take_words(), on the event's own date. */
static gboolean
take_dated_words (SafeguardRequest *request,
                  SafeguardJourney *journey,
                  const SafeguardNode *event,
                  GError **error)
{
  const char *text = get_text (event, "at");
  SafeguardMoment at;

  if (text == NULL)
    return FALSE;
  if (safeguard_moment_parse (text, NULL, &at, error))
    return take_words (request, journey, event, &at);
  safeguard_request_locate (safeguard_node_get (event, "at"), error);

  return FALSE;
}

static gboolean
has_no_day (const SafeguardNode *event)
{
  return event->kind == SAFEGUARD_NODE_MAP && safeguard_node_get (event, "at") == NULL
         && safeguard_node_get (event, "type") != NULL;
}

/* Returns FALSE if the event was not added. */
static gboolean
add_event (SafeguardRequest *request,
           SafeguardJourney *journey,
           const SafeguardNode *node,
           GError **error)
{
  /* An issue in the request's log would reject the whole request. */
  if (has_no_day (node))
    {
      safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, NULL,
                                       "Add 'at', with the date of the event.",
                                       "the event has no date");
      safeguard_request_locate (node, error);
      return FALSE;
    }

  GError *failure = NULL;
  g_autoptr (SafeguardEvent) event = safeguard_record_read_event (request, node, &failure);

  if (event != NULL
      && ((is_suggested (node)
           && take_words (request, journey, node, safeguard_event_peek_moment (event)))
          || safeguard_record_append (SAFEGUARD_RECORD (journey), event, &failure)))
    {
      if (is_in_future (request, event))
        keep_sign (request, journey, node);
      return TRUE;
    }

  GError *of_date = NULL;

  if ((event != NULL || g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_WRONG_VALUE))
      && take_dated_words (request, journey, node, &of_date))
    {
      g_error_free (failure);
      return TRUE;
    }
  if (of_date != NULL)
    {
      g_error_free (failure);
      g_propagate_error (error, of_date);
      return FALSE;
    }
  if (event != NULL)
    safeguard_record_place_error (node, failure, error);
  else
    g_propagate_error (error, failure);

  return FALSE;
}

/* Returns FALSE if @failure, which is about the event @node, ends the request. */
static gboolean
recover (SafeguardRequest *request,
         SafeguardJourney *journey,
         const SafeguardNode *node,
         const GError *failure)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (failure);
  guint n_notes = safeguard_journey_count_notes (journey);

  if (issue != NULL && is_date_error (failure) && keep_sign (request, journey, node))
    {
      g_autofree char *place = has_no_day (node) ? NULL : describe_place (issue);

      safeguard_journey_add_undated (journey, find_request_day (request), place,
                                     safeguard_issue_get_message (issue));
    }
  else if (!leave_out (request, journey, failure))
    return FALSE;
  /* The summary already says how sure it is of danger in a note. */
  if (safeguard_journey_count_notes (journey) == n_notes)
    safeguard_request_hear (request, node);

  return TRUE;
}

static gboolean
read_events (SafeguardRequest *request,
             const SafeguardNode *record,
             SafeguardJourney *journey,
             GError **error)
{
  const SafeguardNode *events = safeguard_node_require (record, "events", request->log);

  if (events == NULL || !safeguard_node_is_list (events, request->log))
    return safeguard_request_check (request, error);
  SAFEGUARD_NODE_FOREACH (node, events)
    {
      GError *failure = NULL;

      if (add_event (request, journey, node, &failure))
        continue;
      if (!recover (request, journey, node, failure))
        {
          g_propagate_error (error, failure);
          return FALSE;
        }
      g_error_free (failure);
    }

  return TRUE;
}

static gboolean
read_rejected (SafeguardRequest *request,
               const SafeguardNode *record,
               SafeguardJourney *journey,
               GError **error)
{
  const SafeguardNode *list = safeguard_node_get (record, "rejected");

  if (list == NULL || !safeguard_node_is_list (list, request->log))
    return safeguard_request_check (request, error);
  SAFEGUARD_NODE_FOREACH (node, list)
    {
      const char *fact = safeguard_node_as_text (node, request->log);

      if (fact != NULL && !safeguard_journey_reject_suggestion (journey, fact, error)
          && !safeguard_request_leave_out (request, node, error))
        return FALSE;
    }

  return safeguard_request_check (request, error);
}

/* Reads "holds" and "since", which say what the record covers. */
static gboolean
read_held (SafeguardRequest *request,
           const SafeguardNode *record,
           SafeguardJourney *journey,
           GError **error)
{
  const SafeguardNode *holds = safeguard_node_get (record, "holds");
  const SafeguardNode *since = safeguard_node_get (record, "since");
  g_autofree const char **held
      = holds != NULL ? safeguard_node_as_texts (holds, request->log) : NULL;
  g_autoptr (GDate) day
      = since != NULL ? safeguard_record_require_day (request, record, "since") : NULL;

  if (!safeguard_request_check (request, error))
    return FALSE;
  if (held == NULL || safeguard_journey_set_held (journey, held, day, error))
    return TRUE;
  safeguard_request_locate (holds, error);

  return FALSE;
}

/* --- the same events as a concern */

static SafeguardResult *
evaluate_as_concern (const SafeguardSubject *subject, SafeguardJourney *journey, GError **error)
{
  SafeguardSubject own = *subject;

  if (safeguard_policy_get_thresholds (own.policy, NULL) == NULL)
    own.policy = journey->journeys->policy;

  g_autoptr (SafeguardAreaRecord) record = safeguard_subject_new_record (&own, "concern");

  return safeguard_journey_fill_concern (journey, safeguard_node_get (own.record, "rejected"),
                                         record, error)
             ? (SafeguardResult *)safeguard_subject_evaluate (&own, record, G_TYPE_NONE, error)
             : NULL;
}

/* The member "suggested" is the journey's too. */
static void
show_details (SafeguardResult *result, SafeguardJourneyRuling *details)
{
  SafeguardFinding *undated
      = safeguard_ruling_find_own_finding (SAFEGUARD_RULING (details), "sign-without-date");

  safeguard_result_show_only (result, SAFEGUARD_RULING (details));
  SAFEGUARD_RULING (result)->lead = SAFEGUARD_RULING (details);
  if (undated != NULL)
    result->shown_notice = g_strdup (safeguard_finding_get_message (undated));
}

SafeguardRuling *
safeguard_subject_evaluate_journey (const SafeguardSubject *subject,
                                    SafeguardJourney *journey,
                                    GError **error)
{
  const char *verb = subject->request->verb;
  gboolean is_diary = g_strcmp0 (verb, "diary") == 0 || g_strcmp0 (verb, "redate") == 0;
  SafeguardResult *concern = evaluate_as_concern (subject, journey, error);

  /* A diary does not show the details, but an empty journey is not a new concern to ask about. */
  if (concern == NULL
      || (is_diary && safeguard_history_get_events (concern->context.history)->len > 0))
    return (SafeguardRuling *)concern;

  g_autoptr (SafeguardJourneyRuling) details
      = safeguard_journey_ruling_new (journey->journeys, journey, concern);

  /* Statistics use only the details. So does a policy that had to borrow its thresholds. */
  if (is_diary || g_strcmp0 (verb, "statistics") == 0
      || safeguard_policy_get_thresholds (subject->policy, NULL) == NULL)
    {
      details->owned = concern;
      return (SafeguardRuling *)g_steal_pointer (&details);
    }
  show_details (concern, details);

  return SAFEGUARD_RULING (concern);
}

gboolean
safeguard_result_show_journey (SafeguardResult *self, GError **error)
{
  SafeguardJourneys *journeys = safeguard_policy_get_journeys (self->context.policy, error);

  if (journeys == NULL)
    return FALSE;

  g_autoptr (SafeguardJourneyRuling) details = safeguard_journey_ruling_new (journeys, NULL, self);

  safeguard_result_show_only (self, SAFEGUARD_RULING (details));

  return TRUE;
}

SafeguardRuling *
safeguard_judge_journey (const SafeguardSubject *subject, GError **error)
{
  SafeguardRequest *request = subject->request;
  SafeguardJourneys *journeys = safeguard_policy_get_journeys (subject->policy, error);
  const char *id = safeguard_node_require_text (subject->record, "id", request->log);
  g_autoptr (SafeguardJourney) journey = NULL;

  if (journeys == NULL || !safeguard_request_check (request, error))
    return NULL;
  journey = safeguard_journey_new (journeys, id, error);
  if (journey == NULL || !read_held (request, subject->record, journey, error)
      || !read_events (request, subject->record, journey, error)
      || !read_rejected (request, subject->record, journey, error))
    return NULL;

  return safeguard_subject_evaluate_journey (subject, journey, error);
}
