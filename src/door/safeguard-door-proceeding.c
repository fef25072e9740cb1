/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-dispute-extras-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-event-private.h"
#include "safeguard-record-kinds-private.h"
#include "safeguard-record-private.h"
#include "safeguard-request-note-private.h"

#include <string.h>

/* What goes on for weeks: the review of an incident, and a dispute. */

/* The door puts the two together: what the partners' votes came to, and the review. */
static SafeguardRuling *
follow_with_view (const SafeguardSubject *subject,
                  SafeguardReviews *reviews,
                  SafeguardReview *review,
                  GError **error)
{
  const SafeguardNode *vote = safeguard_node_get (subject->record, "vote");
  g_autoptr (SafeguardRuling) view
      = safeguard_record_assess_vote (subject->request, vote, subject->policy, error);
  SafeguardRuling *ruling = view != NULL ? (SafeguardRuling *)safeguard_reviews_follow_with_view (
                                reviews, review, view, subject->at, error)
                                         : NULL;

  if (view != NULL && ruling == NULL)
    safeguard_request_locate (safeguard_node_get (vote, "decision"), error);

  return ruling;
}

SafeguardRuling *
safeguard_judge_review (const SafeguardSubject *subject, GError **error)
{
  SafeguardReviews *reviews = safeguard_policy_get_reviews (subject->policy, error);
  g_autoptr (SafeguardReview) review
      = reviews != NULL
            ? safeguard_record_read_review (subject->request, subject->record, reviews, error)
            : NULL;

  if (review == NULL)
    return NULL;
  if (safeguard_node_get (subject->record, "vote") != NULL)
    return follow_with_view (subject, reviews, review, error);

  return (SafeguardRuling *)safeguard_reviews_follow_at (reviews, review, subject->at, error);
}

/* A note describes the position now, so a risk in it comes after every event that has happened. */
static SafeguardMoment
find_note_time (const SafeguardRequest *request, SafeguardDispute *dispute)
{
  SafeguardMoment time = safeguard_request_get_note_time (request);
  gint64 at = request->at.day != 0 ? request->at.instant : G_MAXINT64;

  for (guint i = 0; i < safeguard_record_get_n_events (SAFEGUARD_RECORD (dispute)); i++)
    {
      const SafeguardMoment *event = safeguard_event_peek_moment (
          safeguard_record_peek_event (SAFEGUARD_RECORD (dispute), i));

      if (safeguard_progress_has_happened (event, at)
          && (safeguard_moment_compare (event, &time) > 0
              || (event->day == time.day && !time.has_time)))
        time = *event;
    }

  return time.day != 0
             ? time
             : safeguard_moment_from_day (safeguard_layers_get_on (dispute->escalation->layers));
}

static void
write_suggested_by (gpointer words, SafeguardJson *json)
{
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "suggested-by", words);
  safeguard_json_end_object (json);
}

static gboolean
add_suggested (SafeguardDispute *dispute, const SafeguardNoteEvent *suggested, GError **error)
{
  g_autoptr (SafeguardDocument) payload = safeguard_document_write_record (
      "payload", write_suggested_by, suggested->suggested_by, error);
  SafeguardEventParts parts = {.type = suggested->type, .when = suggested->at, .read = payload};
  g_autoptr (SafeguardEvent) event
      = payload != NULL ? safeguard_event_make_at (&parts, NULL, error) : NULL;

  return event != NULL && safeguard_record_append (SAFEGUARD_RECORD (dispute), event, error);
}

/* Assesses @dispute with any risk or danger in the record's note, unless the events already show it
 * and it has not ended. @danger gets the words if danger was added. */
static SafeguardDisputeRuling *
assess (const SafeguardSubject *subject, SafeguardDispute *dispute, char **danger, GError **error)
{
  const char *text = safeguard_node_say (subject->record, "note");
  g_autoptr (SafeguardDisputeRuling) recorded
      = safeguard_escalation_assess_at (dispute->escalation, dispute, subject->at, error);

  if (recorded == NULL || text == NULL || SAFEGUARD_PROCEEDING_RULING (recorded)->progress->risk)
    return g_steal_pointer (&recorded);

  SafeguardMoment now = find_note_time (subject->request, dispute);
  g_autoptr (GPtrArray) harm = NULL;
  g_autoptr (SafeguardNote) note = safeguard_note_find_risk (text, &now, &harm);
  const SafeguardNoteEvent *risk = note->events->len > 0 ? note->events->pdata[0] : NULL;

  if (risk != NULL && strcmp (risk->type, SAFEGUARD_EVENT_AT_RISK) != 0)
    *danger = g_strdup (risk->suggested_by);
  else if (SAFEGUARD_PROCEEDING_RULING (recorded)->progress->at_risk)
    risk = NULL;
  if (risk != NULL && !add_suggested (dispute, risk, error))
    return NULL;
  safeguard_request_report_note (subject->request, note);
  if (harm->len > 0)
    safeguard_request_tell_taken (subject->request, harm);

  return risk != NULL
             ? safeguard_escalation_assess_at (dispute->escalation, dispute, subject->at, error)
             : g_steal_pointer (&recorded);
}

/* Makes the result provisional if each "immediate-risk" event has "suggested-by", which gives the
 * words that suggest it. If @note is not NULL, only those words of the record's note do. */
static void
assume_danger (const SafeguardSubject *subject, const char *note, SafeguardRuling *ruling)
{
  SafeguardVocabulary *dangers
      = (SafeguardVocabulary *)safeguard_door_get_danger (subject->request->door);
  g_autoptr (GPtrArray) texts = g_ptr_array_new ();

  SAFEGUARD_NODE_FOREACH (event, safeguard_node_get (subject->record, "events"))
    {
      const char *type = safeguard_node_say (event, "type");
      const char *words = safeguard_node_say (event, "suggested-by");

      if (note != NULL)
        break;
      if (words == NULL && type != NULL && safeguard_danger_is_name (dangers, type))
        return;
      if (words != NULL && g_strcmp0 (type, "escalated") != 0)
        g_ptr_array_add (texts, (gpointer)words);
    }
  if (note != NULL)
    g_ptr_array_add (texts, (gpointer)note);
  safeguard_ruling_assume_danger (ruling, dangers, texts);
}

SafeguardRuling *
safeguard_judge_dispute (const SafeguardSubject *subject, GError **error)
{
  SafeguardEscalation *escalation = safeguard_policy_get_escalation (subject->policy, error);
  g_autoptr (SafeguardDispute) dispute
      = escalation != NULL
            ? safeguard_record_read_dispute (subject->request, subject->record, escalation, error)
            : NULL;

  if (dispute == NULL)
    return NULL;
  dispute->events_from_note = subject->record == subject->request->note_record;

  g_autofree char *dangerous_note = NULL;
  SafeguardRuling *ruling = (SafeguardRuling *)assess (subject, dispute, &dangerous_note, error);

  if (ruling == NULL)
    return NULL;
  safeguard_dispute_ruling_find_adoption (SAFEGUARD_DISPUTE_RULING (ruling),
                                          subject->request->catalogue);
  if (SAFEGUARD_PROCEEDING_RULING (ruling)->progress->risk)
    assume_danger (subject, dangerous_note, ruling);

  return ruling;
}
