/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Requests such as "assess" and "review", when their input is a stored record. */
#include "safeguard-stored-input-private.h"

#include <string.h>

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-audit-private.h"
#include "safeguard-hint-private.h"
#include "safeguard-past-private.h"
#include "safeguard-request-record-private.h"
#include "safeguard-result-details-private.h"

#define HINT_REQUEST SAFEGUARD_HINT ("request-type", "use the request type '")

typedef struct
{
  const char *request;
  const char *kind;
  GType (*get_type) (void); /* of the part of the result that answers the request */
  const char *event;        /* without which there is no such part */
} Reading;

/* The first row for a kind is the one that an error suggests. */
static const Reading readings[] = {
    {"assess", "concern", safeguard_level_ruling_get_type, "facts"},
    {"journey", "concern", safeguard_journey_ruling_get_type, NULL},
    {"incident", "incident", safeguard_incident_ruling_get_type, "facts"},
    {"review", "incident", safeguard_review_ruling_get_type, "authority-aware"},
    {"dispute", "dispute", safeguard_dispute_ruling_get_type, "raised"},
    {"meeting", "meeting", safeguard_meeting_ruling_get_type, "opened"},
    {"vote", "meeting", safeguard_vote_ruling_get_type, "vote"},
    {"vote", "incident", safeguard_vote_ruling_get_type, "vote"},
    {"fund-statement", "fund", safeguard_fund_ruling_get_type, "received"},
    {"audit", "audit", safeguard_audit_ruling_get_type, "opened"},
    {"risk", "risk", safeguard_risk_ruling_get_type, "raised"},
    {"partnership", "partnership", safeguard_partnership_ruling_get_type, "opened"},
    {"workstream", "process", safeguard_workstream_ruling_get_type, "opened"},
};

/* @request is NULL for any. */
static const Reading *
find_reading (const char *request, const char *kind)
{
  for (guint i = 0; i < G_N_ELEMENTS (readings); i++)
    if (strcmp (readings[i].kind, kind) == 0
        && (request == NULL || strcmp (readings[i].request, request) == 0))
      return &readings[i];

  return NULL;
}

static gboolean
reject (const SafeguardStoredInput *self,
        SafeguardError code,
        const char *path,
        const char *message,
        const char *remedy,
        GError **error)
{
  g_autoptr (SafeguardIssue) issue
      = safeguard_issue_new_advised (code, &(SafeguardPlace){.path = path}, message, remedy);

  safeguard_error_set_issue (error, issue);

  return safeguard_stored_input_place (self, error);
}

gboolean
safeguard_stored_input_reject_kind (const SafeguardStoredInput *self,
                                    const SafeguardRequest *request,
                                    SafeguardAreaRecord *record,
                                    GError **error)
{
  g_autofree char *message = g_strdup_printf ("'%s' cannot read a stored record of the kind '%s'",
                                              request->verb, record->kind->name);
  const char *type = find_reading (NULL, record->kind->name)->request;
  /* The command has its own name for some request types. */
  g_autofree char *remedy = g_strdup_printf (
      "For this record, " HINT_REQUEST SAFEGUARD_HINT ("%s", "%s") "'.", type, type);

  return reject (self, SAFEGUARD_ERROR_UNKNOWN_KIND, "kind", message, remedy, error);
}

static gboolean
reject_missing_event (const SafeguardStoredInput *self, const Reading *reading, GError **error)
{
  g_autofree char *message
      = g_strdup_printf ("the record has no valid event '%s' by this date", reading->event);

  return reject (self, SAFEGUARD_ERROR_MISSING_KEY, "events", message,
                 strcmp (reading->request, "meeting") == 0
                     ? "Add that event. For a vote outside a meeting, " HINT_REQUEST "vote'."
                     : "Add that event, or give a later date.",
                 error);
}

/* As for the older files, rules of a past date are applied at that date or at the last event. */
static void
move_to_past (SafeguardRequest *request, SafeguardAreaRecord *record)
{
  if (request->on == 0 || (request->at.day != 0 && !request->at_is_default))
    return;

  const GPtrArray *events
      = safeguard_history_get_events (safeguard_area_record_peek_history (record));
  SafeguardMoment last = safeguard_moment_from_day (request->on);

  for (guint i = 0; i < events->len; i++)
    last.day = MAX (last.day, safeguard_event_peek_moment (events->pdata[i])->day);
  if (last.day < request->today || request->today == 0)
    request->at = safeguard_moment_from_instant (safeguard_moment_end (&last));
}

/* Shows the last part that answers the request. Fails if there is none. */
static gboolean
show_part (const SafeguardStoredInput *self,
           SafeguardResult *result,
           const Reading *reading,
           GError **error)
{
  const GPtrArray *parts = SAFEGUARD_RULING (result)->parts;
  guint n = 0;

  if (reading->get_type () == SAFEGUARD_TYPE_JOURNEY_RULING)
    return safeguard_result_show_journey (result, error);
  for (guint i = 0; i < parts->len; i++)
    if (G_OBJECT_TYPE (parts->pdata[i]) == reading->get_type ())
      {
        result->shown = parts->pdata[i];
        n++;
      }
  if (SAFEGUARD_IS_VOTE_RULING (result->shown))
    SAFEGUARD_RULING (result)->lead = result->shown;
  if (SAFEGUARD_IS_VOTE_RULING (result->shown) && n > 1)
    result->shown_notice
        = g_strdup_printf ("The record has %u votes. This result is for the latest.", n);

  return n > 0 || reject_missing_event (self, reading, error);
}

SafeguardResult *
safeguard_stored_input_evaluate_as (const SafeguardStoredInput *self,
                                    SafeguardRequest *request,
                                    const char *type,
                                    GError **error)
{
  g_autoptr (SafeguardAreaRecord) record = safeguard_stored_input_load (self, request, error);
  const Reading *reading = record != NULL ? find_reading (type, record->kind->name) : NULL;

  if (record != NULL && reading == NULL)
    safeguard_stored_input_reject_kind (self, request, record, error);
  if (reading == NULL)
    return NULL;
  move_to_past (request, record);

  g_autoptr (SafeguardResult) result
      = safeguard_stored_input_evaluate (self, request, record, error);

  return result != NULL && show_part (self, result, reading, error) ? g_steal_pointer (&result)
                                                                    : NULL;
}

gboolean
safeguard_stored_input_answer (const SafeguardStoredInput *self,
                               SafeguardRequest *request,
                               SafeguardJson *json,
                               GError **error)
{
  g_autoptr (SafeguardResult) result
      = safeguard_stored_input_evaluate_as (self, request, request->verb, error);
  SafeguardRuling *ruling = (SafeguardRuling *)result;

  if (result == NULL)
    return FALSE;
  if (!SAFEGUARD_IS_VOTE_RULING (result->shown) && !SAFEGUARD_IS_MEETING_RULING (result->shown))
    safeguard_request_mark_past (request, 0, ruling);
  if (request->first_screen)
    safeguard_ruling_write_first_screen (ruling, json);
  else
    safeguard_ruling_write (ruling, json, request->explain);
  if (request->draws)
    request->picture = safeguard_ruling_to_svg (ruling);

  return TRUE;
}

const char *
safeguard_stored_input_find_request_type (const SafeguardNode *stored)
{
  const char *kind = safeguard_node_say (stored, "kind");
  const Reading *reading = kind != NULL ? find_reading (NULL, kind) : NULL;

  return reading != NULL ? reading->request : NULL;
}

SafeguardRuling *
safeguard_subject_evaluate_stored (const SafeguardSubject *subject,
                                   const char *type,
                                   GError **error)
{
  g_auto (SafeguardStoredInput) input = {NULL};
  g_autoptr (SafeguardArea) area = safeguard_subject_new_area (subject);
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_load_node (area, subject->record, error);
  const Reading *reading = record != NULL ? find_reading (type, record->kind->name) : NULL;
  g_autoptr (SafeguardRuling) result
      = reading != NULL ? safeguard_subject_evaluate (subject, record, reading->get_type (), error)
                        : NULL;

  safeguard_stored_input_from_node (&input, subject->record);
  if (record != NULL && reading == NULL)
    safeguard_stored_input_reject_kind (&input, subject->request, record, error);
  else if (result == NULL)
    safeguard_stored_input_place (&input, error);
  else if (show_part (&input, SAFEGUARD_RESULT (result), reading, error))
    return g_steal_pointer (&result);

  return NULL;
}

gboolean
safeguard_request_list_stored_tables (SafeguardRequest *request, GPtrArray *out, GError **error)
{
  g_auto (SafeguardStoredInput) stored = {NULL};

  g_ptr_array_set_size (out, 0);
  if (!safeguard_stored_input_from_request (&stored, request))
    return TRUE;

  g_autoptr (SafeguardAreaRecord) record = safeguard_stored_input_load (&stored, request, error);
  g_autoptr (SafeguardResult) result
      = record != NULL ? safeguard_stored_input_evaluate (&stored, request, record, error) : NULL;

  if (result == NULL)
    return FALSE;

  GListModel *tables = safeguard_result_get_tables (result);

  g_ptr_array_add (out, safeguard_result_make_checklist_table (result));
  for (guint i = 0; i < g_list_model_get_n_items (tables); i++)
    g_ptr_array_add (out, g_list_model_get_item (tables, i));

  return TRUE;
}
