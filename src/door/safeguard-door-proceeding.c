/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The requests "review" and "dispute". */
#include "safeguard-checked-input-private.h"
#include "safeguard-dispute-extras-private.h"
#include "safeguard-request-note-private.h"
#include "safeguard-result-private.h"

/* A record would only warn of a wrong vote, but the request rejects it. */
static gboolean
check_vote (const SafeguardSubject *subject,
            SafeguardReviews *reviews,
            SafeguardReview *review,
            GError **error)
{
  const SafeguardNode *vote = safeguard_node_get (subject->record, "vote");

  if (vote == NULL)
    return TRUE;

  g_autoptr (SafeguardRuling) view
      = safeguard_record_assess_vote (subject->request, vote, subject->policy, error);
  g_autoptr (SafeguardReviewRuling) ruling
      = view != NULL
            ? safeguard_reviews_follow_with_view (reviews, review, view, subject->at, error)
            : NULL;

  if (view != NULL && ruling == NULL)
    safeguard_request_locate (safeguard_node_get (vote, "decision"), error);

  return ruling != NULL;
}

SafeguardRuling *
safeguard_judge_review (const SafeguardSubject *subject, GError **error)
{
  SafeguardReviews *reviews = safeguard_policy_get_reviews (subject->policy, error);
  g_autoptr (SafeguardReview) review
      = reviews != NULL
            ? safeguard_record_read_review (subject->request, subject->record, reviews, error)
            : NULL;

  if (review == NULL || !check_vote (subject, reviews, review, error))
    return NULL;

  g_autoptr (SafeguardAreaRecord) converted
      = safeguard_checked_input_convert (subject, review, error);

  return converted != NULL
             ? safeguard_subject_evaluate (subject, converted, SAFEGUARD_TYPE_REVIEW_RULING, error)
             : NULL;
}

/* Lists in the answer the words of the note that suggest a risk. */
static void
report_risk (const SafeguardSubject *subject, SafeguardMoment now)
{
  const char *text = safeguard_node_say (subject->record, "note");

  if (text == NULL)
    return;

  g_autoptr (GPtrArray) harm = NULL;
  g_autoptr (SafeguardNote) note = safeguard_note_find_risk (text, &now, &harm);

  safeguard_request_report_note (subject->request, note);
  if (harm->len > 0)
    safeguard_request_tell_taken (subject->request, harm);
}

SafeguardRuling *
safeguard_judge_dispute (const SafeguardSubject *subject, GError **error)
{
  SafeguardEscalation *escalation = safeguard_policy_get_escalation (subject->policy, error);
  g_autoptr (SafeguardDispute) dispute
      = escalation != NULL
            ? safeguard_record_read_dispute (subject->request, subject->record, escalation, error)
            : NULL;
  g_autoptr (SafeguardAreaRecord) converted
      = dispute != NULL ? safeguard_checked_input_convert (subject, dispute, error) : NULL;
  SafeguardResult *result = converted != NULL ? (SafeguardResult *)safeguard_subject_evaluate (
                                subject, converted, SAFEGUARD_TYPE_DISPUTE_RULING, error)
                                              : NULL;

  if (result == NULL)
    return NULL;
  report_risk (subject, result->context.at);
  if (result->shown != NULL)
    return SAFEGUARD_RULING (result);

  /* Before its first event a record has no process, but the request still describes it. */
  g_object_unref (result);

  return (SafeguardRuling *)safeguard_escalation_assess_at (escalation, dispute, subject->at,
                                                            error);
}
