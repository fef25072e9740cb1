/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The requests "meeting" and "vote". Each evaluates its input as a record of the kind "meeting". */
#include "safeguard-request-record-private.h"

#include "kinds/meeting/safeguard-kind-meeting-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-record-private.h"
#include "safeguard-request-keys-private.h"
#include "kinds/common/safeguard-simple-file-private.h"
#include "safeguard-vote-private.h"
#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"

/* --- the record */

/* @checked has the input's `events`. @skipped has the nodes of a meeting that a comparison leaves
 * out. (transfer full) */
static SafeguardAreaRecord *
convert (const SafeguardSubject *subject,
         SafeguardRecord *checked,
         GHashTable *skipped,
         GError **error)
{
  g_autoptr (SafeguardAreaRecord) record = safeguard_subject_new_record (subject, "meeting");
  gboolean ok
      = SAFEGUARD_IS_VOTE (checked)
            ? safeguard_vote_event_import (record, subject->record, SAFEGUARD_VOTE (checked),
                                           safeguard_area_get_now (record->area).day, error)
            : safeguard_meeting_import (record, subject->record, skipped, error);

  for (guint i = 0; ok && i < checked->events->len; i++)
    ok = safeguard_area_record_import_event (record, checked->events->pdata[i], NULL, error);
  if (ok)
    return g_steal_pointer (&record);
  safeguard_request_locate (subject->record, error);

  return NULL;
}

static gboolean
is_on_later_day (GDateTime *at, const GPtrArray *events)
{
  SafeguardDayNumber day = safeguard_moment_from_date_time (at).day;

  for (guint i = 0; i < events->len; i++)
    if (safeguard_event_peek_moment (events->pdata[i])->day >= day)
      return FALSE;

  return TRUE;
}

/* The request's time never hides part of the input, so it only counts if it is on a later day. */
static SafeguardRuling *
evaluate (const SafeguardSubject *subject,
          gpointer checked,
          GHashTable *skipped,
          GType shown,
          GError **error)
{
  g_autoptr (SafeguardAreaRecord) record = convert (subject, checked, skipped, error);
  SafeguardSubject whole = *subject;

  if (record == NULL)
    return NULL;
  if (subject->at != NULL && !is_on_later_day (subject->at, SAFEGUARD_RECORD (record)->events))
    {
      record->asked.quorum_time = safeguard_moment_from_date_time (subject->at);
      whole.at = NULL;
    }

  return safeguard_subject_evaluate (&whole, record, shown, error);
}

/* --- reading */

static gboolean
recover (gpointer request, const SafeguardNode *node, const char *name, GError **error)
{
  if (name != NULL && safeguard_request_overhears (request, name, error))
    return TRUE;
  if (safeguard_issue_get_line (safeguard_error_peek_issue (*error)) == 0)
    safeguard_request_locate (node, error);

  return FALSE;
}

/* Returns the vote or the meeting, as it was known. (transfer full) */
static gpointer
read_file (SafeguardRequest *request,
           const SafeguardNode *file,
           GType type,
           SafeguardGovernance *governance,
           GHashTable *skipped,
           GError **error)
{
  SafeguardFileReader reader = {request->log, governance, recover, request, skipped, NULL};
  gboolean is_vote = type == SAFEGUARD_TYPE_VOTE;
  GError *failure = NULL;

  if ((is_vote ? safeguard_vote_read_file : safeguard_meeting_read_file) (&reader, file, &failure)
      && safeguard_record_read_events (request, file, reader.checked, &failure)
      && (is_vote || safeguard_meeting_read_items (&reader, file, &failure)))
    return safeguard_record_view_as_known (request, reader.checked);
  g_clear_object (&reader.checked);
  g_propagate_error (error, failure);

  return NULL;
}

/* --- a meeting */

SafeguardMeeting *
safeguard_record_read_meeting (SafeguardRequest *request,
                               const SafeguardNode *node,
                               SafeguardGovernance *governance,
                               GError **error)
{
  return read_file (request, node, SAFEGUARD_TYPE_MEETING, governance, NULL, error);
}

SafeguardRuling *
safeguard_judge_meeting (const SafeguardSubject *subject, GError **error)
{
  SafeguardGovernance *governance = safeguard_policy_get_governance (subject->policy, error);
  g_autoptr (GHashTable) skipped = g_hash_table_new (NULL, NULL);
  g_autoptr (SafeguardMeeting) meeting
      = governance != NULL ? read_file (subject->request, subject->record, SAFEGUARD_TYPE_MEETING,
                                        governance, skipped, error)
                           : NULL;

  if (meeting == NULL)
    return NULL;
  /* In a comparison, the input can also have keys that label it. */
  SAFEGUARD_NODE_FOREACH (member, subject->record)
    if (!g_strv_contains (safeguard_request_meeting_keys, member->key))
      g_hash_table_add (skipped, (gpointer)member);

  SafeguardRuling *ruling
      = safeguard_meeting_check_size (meeting, error)
            ? evaluate (subject, meeting, skipped, SAFEGUARD_TYPE_MEETING_RULING, error)
            : NULL;

  if (ruling == NULL)
    {
      const SafeguardNode *items = safeguard_node_get (subject->record, "items");

      safeguard_request_place_at (items != NULL ? items : subject->record, error);
      return NULL;
    }
  if (ruling->at.day == 0)
    ruling->at = ruling->lead->at;

  return ruling;
}

/* --- a vote */

SafeguardVote *
safeguard_subject_read_vote (const SafeguardSubject *subject,
                             const SafeguardNode *node,
                             GError **error)
{
  SafeguardGovernance *governance = safeguard_policy_get_governance (subject->policy, error);

  return governance != NULL
             ? read_file (subject->request, node, SAFEGUARD_TYPE_VOTE, governance, NULL, error)
             : NULL;
}

SafeguardRuling *
safeguard_record_assess_vote (SafeguardRequest *request,
                              const SafeguardNode *node,
                              SafeguardPolicy *policy,
                              GError **error)
{
  const SafeguardSubject subject = {.request = request, .policy = policy};
  g_autoptr (SafeguardVote) vote = safeguard_subject_read_vote (&subject, node, error);

  return vote != NULL ? SAFEGUARD_RULING (safeguard_vote_ruling_new (vote)) : NULL;
}

SafeguardRuling *
safeguard_judge_vote (const SafeguardSubject *subject, GError **error)
{
  g_autoptr (SafeguardVote) vote = safeguard_subject_read_vote (subject, subject->record, error);

  return vote != NULL ? evaluate (subject, vote, NULL, SAFEGUARD_TYPE_VOTE_RULING, error) : NULL;
}
