/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The requests "review" and "dispute". A record only warns of an event that does not fit, so each
 * request reads its events strictly. That also gives an error its position. */
#include "safeguard-request-record-private.h"

#include "safeguard-acts-private.h"
#include "safeguard-dispute-extras-private.h"
#include "safeguard-dispute-import-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-request-note-private.h"
#include "safeguard-result-details-private.h"
#include "safeguard-review-vote-private.h"
#include "safeguard-vote-event-private.h"

typedef struct
{
  const SafeguardSubject *subject;
  GPtrArray *events;
} Proceeding;

static void
write_proceeding (gpointer item, SafeguardJson *json)
{
  static const char *const copied[] = {"kind", "about", "parties", "note", NULL};
  const Proceeding *self = item;
  const SafeguardSubject *subject = self->subject;

  safeguard_json_begin_object (json);
  SAFEGUARD_NODE_FOREACH (member, subject->record)
    if (g_strv_contains (copied, member->key))
      {
        safeguard_json_set_name (json, member->key);
        safeguard_field_write_value (member, json);
      }
  if (subject->record == subject->request->note_record)
    safeguard_json_add_text (json, "converted", "note");
  safeguard_json_add_items (json, "events", self->events, safeguard_record_write_event);
  safeguard_json_end_object (json);
}

/* A dispute's note describes the latest position, so without a time it follows every event. */
static SafeguardAreaRecord *
new_dispute (SafeguardSubject subject, const GPtrArray *events)
{
  SafeguardMoment last
      = safeguard_moment_from_day (safeguard_request_get_note_time (subject.request).day);

  for (guint i = 0; i < events->len; i++)
    last.day = MAX (last.day, safeguard_event_peek_moment (events->pdata[i])->day);
  if (last.day != 0)
    last = safeguard_moment_from_instant (safeguard_moment_end (&last));

  g_autoptr (GDateTime) now = safeguard_moment_to_clock (&last);

  if (subject.at == NULL)
    subject.at = now;

  return safeguard_subject_new_record (&subject, "dispute");
}

static gboolean
import_review (Proceeding *self, SafeguardVote *vote, SafeguardAreaRecord *record, GError **error)
{
  g_autoptr (SafeguardDocument) document
      = safeguard_document_write ("record", write_proceeding, self, error);
  const SafeguardNode *file = document != NULL ? safeguard_document_get_root (document) : NULL;

  if (file == NULL
      || !safeguard_acts_convert (record, file, safeguard_node_get (file, "events"),
                                  (const char *const[]){"parties", NULL}, "authority-aware", error))
    return FALSE;

  SafeguardDayNumber start = safeguard_events_find_first_day (
      SAFEGUARD_RECORD (record)->events, safeguard_area_get_now (record->area).day);

  return vote == NULL
         || safeguard_vote_event_import (record, safeguard_node_get (self->subject->record, "vote"),
                                         vote, start, error);
}

/* A record would only warn of a wrong vote, but the request rejects it. */
static SafeguardVote *
read_vote (const SafeguardSubject *subject, const SafeguardNode *node, GError **error)
{
  g_autoptr (SafeguardVote) vote = safeguard_subject_read_vote (subject, node, error);

  if (vote == NULL || safeguard_review_check_decision (safeguard_vote_get_decision (vote), error))
    return g_steal_pointer (&vote);
  safeguard_request_locate (safeguard_node_get (node, "decision"), error);

  return NULL;
}

SafeguardRuling *
safeguard_judge_review (const SafeguardSubject *subject, GError **error)
{
  SafeguardReviews *reviews = safeguard_policy_get_reviews (subject->policy, error);
  g_autoptr (SafeguardReview) review
      = reviews != NULL
            ? safeguard_record_read_review (subject->request, subject->record, reviews, error)
            : NULL;
  const SafeguardNode *node = safeguard_node_get (subject->record, "vote");
  g_autoptr (SafeguardVote) vote = NULL;

  if (review == NULL || (node != NULL && (vote = read_vote (subject, node, error)) == NULL))
    return NULL;

  g_autoptr (SafeguardAreaRecord) record = safeguard_subject_new_record (subject, "incident");

  if (import_review (&(Proceeding){subject, SAFEGUARD_RECORD (review)->events}, vote, record,
                     error))
    return safeguard_subject_evaluate (subject, record, SAFEGUARD_TYPE_REVIEW_RULING, error);
  safeguard_request_locate (subject->record, error);

  return NULL;
}

/* (transfer full) */
static SafeguardResult *
evaluate_dispute (const SafeguardSubject *subject, GPtrArray *events, GError **error)
{
  g_autoptr (SafeguardAreaRecord) record = new_dispute (*subject, events);
  g_autoptr (SafeguardDocument) file = safeguard_document_write (
      "record", write_proceeding, &(Proceeding){subject, events}, error);
  g_autoptr (SafeguardNote) risk = NULL;
  g_autoptr (GPtrArray) harm = NULL;

  if (file == NULL
      || !safeguard_dispute_import (record, safeguard_document_get_root (file), &risk, &harm,
                                    error))
    {
      safeguard_request_locate (subject->record, error);
      return NULL;
    }

  SafeguardResult *result = (SafeguardResult *)safeguard_subject_evaluate (
      subject, record, SAFEGUARD_TYPE_DISPUTE_RULING, error);

  if (result == NULL || risk == NULL)
    return result;
  /* The answer lists the words that suggest a risk, at its own time. */
  for (guint i = 0; i < risk->events->len; i++)
    ((SafeguardNoteEvent *)risk->events->pdata[i])->at = result->context.at;
  safeguard_request_report_note (subject->request, risk);
  if (harm->len > 0)
    safeguard_request_tell_taken (subject->request, harm);

  return result;
}

SafeguardRuling *
safeguard_judge_dispute (const SafeguardSubject *subject, GError **error)
{
  SafeguardEscalation *escalation = safeguard_policy_get_escalation (subject->policy, error);
  g_autoptr (SafeguardDispute) dispute
      = escalation != NULL
            ? safeguard_record_read_dispute (subject->request, subject->record, escalation, error)
            : NULL;
  g_autoptr (SafeguardResult) result
      = dispute != NULL ? evaluate_dispute (subject, SAFEGUARD_RECORD (dispute)->events, error)
                        : NULL;

  if (result == NULL)
    return NULL;
  /* Before its first event a record has no process, but the member "result" still describes it. */
  if (result->shown == NULL)
    {
      g_autoptr (SafeguardDisputeRuling) process
          = safeguard_escalation_assess_at (escalation, dispute, subject->at, error);

      if (process == NULL)
        return NULL;
      safeguard_result_show_only (result, SAFEGUARD_RULING (process));
    }

  return SAFEGUARD_RULING (g_steal_pointer (&result));
}
