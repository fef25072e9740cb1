/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads and evaluates the attendance at a board's or group's meetings over a period. */
#include "safeguard-record-kinds-private.h"
#include "safeguard-request-keys-private.h"
#include "safeguard-whole-number-private.h"

/* The event's own keys. The attendees are its payload. */
static const char *const event_keys[] = {"at", "held", "recorded", NULL};

/* Reads {"at", "held", "present": [...]} as an event. The caller handles planned meetings, which
 * are just dates. */
static SafeguardEvent *
read_meeting (SafeguardRequest *request, const SafeguardNode *node, GError **error)
{
  const char *at = safeguard_node_require_text (node, "at", request->log);
  const SafeguardNode *held_node = safeguard_node_get (node, "held");
  gboolean held = TRUE;
  g_autoptr (SafeguardDocument) payload = NULL;
  g_autoptr (GDateTime) recorded = NULL;
  SafeguardMoment moment;

  safeguard_node_check_keys (node, safeguard_request_held_meeting_keys, request->log);
  safeguard_node_as_boolean (held_node, request->log, &held);

  const SafeguardNode *present = held ? safeguard_node_require (node, "present", request->log)
                                      : safeguard_node_get (node, "present");
  /* The payload's reader cannot report errors, so check it here. */
  g_free (safeguard_node_as_texts (present, request->log));
  if (safeguard_node_as_moment (safeguard_node_get (node, "recorded"), request->log, &moment))
    {
      SafeguardMoment end = safeguard_moment_from_instant (safeguard_moment_end (&moment));

      recorded = safeguard_moment_to_clock (&end);
    }
  if (!safeguard_request_check (request, error))
    return NULL;
  payload = safeguard_document_excerpt ("payload", node, event_keys);

  return safeguard_event_make_at (&(SafeguardEventParts){.type = held ? "held" : "not-held",
                                                         .recorded = recorded,
                                                         .read = payload},
                                  at, error);
}

static gboolean
add_meeting (SafeguardRequest *request,
             const SafeguardNode *node,
             gboolean planned,
             SafeguardRecord *record,
             GError **error)
{
  const char *day = planned ? safeguard_node_as_text (node, request->log) : NULL;
  g_autoptr (SafeguardEvent) event = NULL;
  GError *failure = NULL;

  if ((planned && day == NULL) || (!planned && !safeguard_node_is_map (node, request->log)))
    return safeguard_request_check (request, error);
  event = planned ? safeguard_event_new ("planned", day, &failure)
                  : read_meeting (request, node, &failure);
  if (event != NULL && safeguard_record_append (record, event, &failure))
    return TRUE;

  return safeguard_request_refuse (node, failure, error);
}

static gboolean
add_meetings (SafeguardRequest *request,
              const SafeguardNode *list,
              gboolean planned,
              SafeguardRecord *record,
              GError **error)
{
  if (list == NULL || !safeguard_node_is_list (list, request->log))
    return safeguard_request_check (request, error);
  SAFEGUARD_NODE_FOREACH (child, list)
    if (!add_meeting (request, child, planned, record, error))
      return FALSE;

  return TRUE;
}

/* A number is the member's minimum attendance, as a percentage. A word is their class. */
static gboolean
add_class (SafeguardRequest *request,
           const SafeguardNode *node,
           SafeguardAttendance *attendance,
           GError **error)
{
  const char *text = safeguard_node_as_text (node, request->log);
  char *end = NULL;
  gint64 number;
  gboolean good;

  if (text == NULL)
    return safeguard_request_check (request, error);
  number = safeguard_whole_number_read (text, &end);
  if (!node->quoted && *text != '\0' && *end == '\0')
    good = safeguard_attendance_set_minimum (attendance, node->key, (int)CLAMP (number, -1, 101),
                                             error);
  else
    good = safeguard_attendance_set_class (attendance, node->key, text, error);
  if (!good)
    safeguard_request_locate (node, error);

  return good;
}

static gboolean
add_classes (SafeguardRequest *request,
             const SafeguardNode *classes,
             SafeguardAttendance *attendance,
             GError **error)
{
  if (classes == NULL || !safeguard_node_is_map (classes, request->log))
    return safeguard_request_check (request, error);
  SAFEGUARD_NODE_FOREACH (child, classes)
    if (!add_class (request, child, attendance, error))
      return FALSE;

  return TRUE;
}

static SafeguardAttendance *
read_attendance (SafeguardRequest *request,
                 const SafeguardNode *record,
                 SafeguardGovernance *governance,
                 GError **error)
{
  const char *body = safeguard_node_require_text (record, "body", request->log);
  g_autoptr (GDate) from = safeguard_record_require_day (request, record, "from");
  g_autoptr (GDate) to = safeguard_record_require_day (request, record, "to");
  const SafeguardNode *meetings = safeguard_node_require (record, "meetings", request->log);
  g_autoptr (SafeguardAttendance) attendance = NULL;

  if (!safeguard_request_check (request, error))
    return NULL;
  attendance = safeguard_attendance_new (governance, body, from, to, error);
  if (attendance == NULL)
    {
      safeguard_request_locate (safeguard_node_get (record, "body"), error);
      return NULL;
    }
  /* The classes come first, because they can add members. */
  if (!add_classes (request, safeguard_node_get (record, "classes"), attendance, error)
      || !add_meetings (request, meetings, FALSE, SAFEGUARD_RECORD (attendance), error)
      || !add_meetings (request, safeguard_node_get (record, "planned"), TRUE,
                        SAFEGUARD_RECORD (attendance), error))
    return NULL;

  return safeguard_record_view_as_known (request, g_steal_pointer (&attendance));
}

SafeguardRuling *
safeguard_judge_attendance (const SafeguardSubject *subject, GError **error)
{
  SafeguardGovernance *governance = safeguard_policy_get_governance (subject->policy, error);
  g_autoptr (SafeguardAttendance) attendance
      = governance != NULL ? read_attendance (subject->request, subject->record, governance, error)
                           : NULL;

  return attendance != NULL ? (SafeguardRuling *)safeguard_governance_assess_attendance (
                                  governance, attendance, subject->at, error)
                            : NULL;
}
