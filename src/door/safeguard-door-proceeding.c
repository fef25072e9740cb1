/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-adopts-private.h"
#include "safeguard-escalation-private.h"
#include "safeguard-record-kinds-private.h"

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

/* Makes the result provisional if each "immediate-risk" event has "suggested-by", which gives the
 * words that suggest it. */
static void
assume_danger (const SafeguardSubject *subject, SafeguardRuling *ruling)
{
  SafeguardVocabulary *dangers
      = (SafeguardVocabulary *)safeguard_door_get_danger (subject->request->door);
  g_autoptr (SafeguardNotes) notes = safeguard_notes_new ();
  g_autoptr (SafeguardFacts) confirmed = safeguard_facts_new (dangers);

  SAFEGUARD_NODE_FOREACH (event, safeguard_node_get (subject->record, "events"))
    {
      const char *type = safeguard_node_say (event, "type");
      const char *words = safeguard_node_say (event, "suggested-by");
      SafeguardNoteTraits traits;

      if (words == NULL && type != NULL && safeguard_danger_is_name (dangers, type))
        return;
      if (words == NULL)
        continue;

      g_autoptr (GPtrArray) taken = safeguard_words_read_note (words, &traits);

      safeguard_notes_add (notes, dangers, taken, &traits);
    }
  ruling->notes = safeguard_notes_settle (notes, confirmed);
  ruling->assumes = ruling->notes != NULL;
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

  SafeguardRuling *ruling
      = (SafeguardRuling *)safeguard_escalation_assess_at (escalation, dispute, subject->at, error);

  if (ruling == NULL)
    return NULL;

  const char *asked = safeguard_layers_get_asked (ruling->layers);

  SAFEGUARD_DISPUTE_RULING (ruling)->adopted_from = safeguard_adopts_find_start (
      safeguard_catalogue_peek_editions (subject->request->catalogue),
      asked != NULL ? asked : safeguard_layers_get_area (ruling->layers),
      safeguard_layers_get_on (ruling->layers));
  if (SAFEGUARD_PROCEEDING_RULING (ruling)->progress->risk)
    assume_danger (subject, ruling);

  return ruling;
}
