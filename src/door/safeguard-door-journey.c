/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-journey-private.h"
#include "safeguard-record-kinds-private.h"
#include "safeguard-words-private.h"

/* The day that picks the editions: the one that is asked for, or that of the last event. A day that
 * cannot be is told of when the events are read. */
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

/* TRUE if it is a day that cannot be, or for people something that no rule knows: that costs its
 * event and no other. */
static gboolean
leave_out (SafeguardRequest *request, SafeguardJourney *journey, const GError *failure)
{
  static const SafeguardError codes[]
      = {SAFEGUARD_ERROR_IMPOSSIBLE_DATE, SAFEGUARD_ERROR_IMPOSSIBLE_TIME,
         SAFEGUARD_ERROR_OUTSIDE_CALENDAR};
  SafeguardIssue *issue = safeguard_error_peek_issue (failure);
  gboolean unknown = request->leaves_out
                     && g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_EVENT);

  for (guint i = 0; issue != NULL && i < G_N_ELEMENTS (codes); i++)
    if (unknown || g_error_matches (failure, SAFEGUARD_ERROR, codes[i]))
      {
        const char *path = safeguard_issue_get_path (issue);
        g_autofree char *place
            = g_strdup_printf ("Line %u%s%s", safeguard_issue_get_line (issue),
                               path != NULL ? ", " : "", path != NULL ? path : "");

        safeguard_journey_add_unread (journey, place, safeguard_issue_get_message (issue));
        return TRUE;
      }

  return FALSE;
}

/* What it counts as if nobody can say of when it is; NULL: it can do without. How long a protection
 * lasts is not known then, and that the child needed one is. */
static const char *
find_sign_in (const SafeguardStepEntry *entry)
{
  switch (entry->step)
    {
    case SAFEGUARD_STEP_SIGN_OF_HARM:
    case SAFEGUARD_STEP_DANGER:
    case SAFEGUARD_STEP_OVERDOSE:
      return entry->id;
    case SAFEGUARD_STEP_POLICE_PROTECTION:
    case SAFEGUARD_STEP_PROTECTION_ORDER:
      return "signs-of-harm";
    default:
      return NULL;
    }
}

/* The step that a meaning of somebody's words is on a child's way; NULL: it is none. */
static const char *
find_step_of (const SafeguardMeaning *meaning)
{
  const SafeguardStepEntry *entry
      = meaning->fact != NULL ? safeguard_step_find_id (meaning->fact) : NULL;

  if (entry != NULL)
    return entry->id;

  switch (meaning->leads_to)
    {
    case SAFEGUARD_LEADS_TO_DANGER:
      return "immediate-danger";
    case SAFEGUARD_LEADS_TO_ENQUIRIES:
      return "significant-harm-suspected";
    case SAFEGUARD_LEADS_TO_SIGN:
      return "signs-of-harm";
    default:
      return NULL;
    }
}

/* The gravest step that the words of an event tell of; NULL: none. */
static const char *
find_sign_of_words (const SafeguardNode *type)
{
  g_autoptr (GPtrArray) taken = type != NULL && type->kind == SAFEGUARD_NODE_SCALAR
                                    ? safeguard_words_read (type->text)
                                    : g_ptr_array_new ();
  const SafeguardMeaning *gravest = NULL;

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);

      if (one->said == SAFEGUARD_SAID_PRESENT
          && (gravest == NULL || one->meaning->leads_to > gravest->leads_to))
        gravest = one->meaning;
    }

  return gravest != NULL ? find_step_of (gravest) : NULL;
}

/* A slip in its date makes no sign of harm go away: it counts from today, beside what is told of
 * the date. */
static void
keep_sign (SafeguardRequest *request, SafeguardJourney *journey, const SafeguardNode *event)
{
  const SafeguardNode *type
      = event->kind == SAFEGUARD_NODE_MAP ? safeguard_node_get (event, "type") : NULL;
  const SafeguardStepEntry *entry = type != NULL && type->kind == SAFEGUARD_NODE_SCALAR
                                        ? safeguard_step_find (type->text)
                                        : NULL;
  const SafeguardMoment when
      = safeguard_moment_from_day (request->at.day != 0 ? request->at.day : request->today);
  const char *sign = entry != NULL ? find_sign_in (entry) : find_sign_of_words (type);

  if (sign != NULL && when.day != 0)
    safeguard_record_append_at (SAFEGUARD_RECORD (journey), sign, &when, NULL);
}

/* A day after today is a slip as well, where it is of what nobody plans. A sign of harm is asked
 * about whatever its day. */
static gboolean
is_still_to_come (const SafeguardRequest *request, SafeguardEvent *event)
{
  const SafeguardStepEntry *entry = safeguard_step_find (safeguard_event_get_event_type (event));

  return request->today != 0 && safeguard_event_peek_moment (event)->day > request->today
         && entry != NULL && entry->step != SAFEGUARD_STEP_SIGN_OF_HARM
         && find_sign_in (entry) != NULL;
}

/* What happened in people's own words: "came to school with a black eye". TRUE if that is a step or
 * a sign of harm, each of which is an event of that moment. What is doubted counts as a sign here,
 * where nobody can be asked. */
static gboolean
take_words (SafeguardRequest *request, SafeguardJourney *journey, const SafeguardNode *event)
{
  const SafeguardNode *type = safeguard_node_get (event, "type");
  const char *at = safeguard_node_as_text (safeguard_node_get (event, "at"), request->log);
  g_autoptr (GPtrArray) taken = type != NULL && type->kind == SAFEGUARD_NODE_SCALAR
                                    ? safeguard_words_read (type->text)
                                    : NULL;
  gboolean understood = FALSE;

  for (guint i = 0; at != NULL && taken != NULL && i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);
      const char *step = one->said == SAFEGUARD_SAID_PRESENT || one->said == SAFEGUARD_SAID_DOUBTED
                             ? find_step_of (one->meaning)
                             : NULL;

      if (step != NULL)
        understood |= safeguard_record_append_event (SAFEGUARD_RECORD (journey), step, at, NULL);
    }
  if (understood)
    safeguard_request_tell_taken (request, taken);

  return understood;
}

static gboolean
has_no_day (const SafeguardNode *event)
{
  return event->kind == SAFEGUARD_NODE_MAP && safeguard_node_get (event, "at") == NULL
         && safeguard_node_get (event, "type") != NULL;
}

/* FALSE if the record has it not. */
static gboolean
add_event (SafeguardRequest *request,
           SafeguardJourney *journey,
           const SafeguardNode *node,
           GError **error)
{
  /* Among the complaints of the request it would end the answer. */
  if (has_no_day (node))
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, NULL, NULL,
                           "it does not say when: 'at' is missing");
      safeguard_request_locate (node, error);
      return FALSE;
    }

  GError *failure = NULL;
  g_autoptr (SafeguardEvent) event = safeguard_record_read_event (request, node, &failure);

  if (event != NULL && safeguard_record_append (SAFEGUARD_RECORD (journey), event, &failure))
    {
      if (is_still_to_come (request, event))
        keep_sign (request, journey, node);
      return TRUE;
    }
  if ((event != NULL || g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_WRONG_VALUE))
      && take_words (request, journey, node))
    {
      g_error_free (failure);
      return TRUE;
    }
  if (event != NULL)
    safeguard_record_place_error (node, failure, error);
  else
    g_propagate_error (error, failure);

  return FALSE;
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
      if (!leave_out (request, journey, failure))
        {
          g_propagate_error (error, failure);
          return FALSE;
        }
      safeguard_request_hear (request, node);
      keep_sign (request, journey, node);
      g_error_free (failure);
    }

  return TRUE;
}

/* "holds": [...] and "since": what the record would tell of. */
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
      || !read_events (request, subject->record, journey, error))
    return NULL;
  journey = safeguard_record_view_as_known (request, g_steal_pointer (&journey));

  return (SafeguardRuling *)safeguard_journeys_follow_at (journeys, journey, subject->at, error);
}
