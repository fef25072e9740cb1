/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-adopts-private.h"
#include "safeguard-escalation-private.h"
#include "safeguard-event-private.h"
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

/* Returns the record's note if it suggests danger that no event records; otherwise NULL. */
static const char *
find_dangerous_note (const SafeguardSubject *subject)
{
  const SafeguardVocabulary *dangers = safeguard_door_get_danger (subject->request->door);
  const char *note = safeguard_node_say (subject->record, "note");

  if (note == NULL)
    return NULL;
  SAFEGUARD_NODE_FOREACH (event, safeguard_node_get (subject->record, "events"))
    {
      const char *type = safeguard_node_say (event, "type");

      if (type != NULL && safeguard_danger_is_name (dangers, type))
        return NULL;
    }

  g_autoptr (GPtrArray) taken = safeguard_words_read (note);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);

      if (one->meaning->leads_to == SAFEGUARD_LEADS_TO_DANGER
          && (one->said == SAFEGUARD_SAID_PRESENT || one->said == SAFEGUARD_SAID_DOUBTED))
        return note;
    }

  return NULL;
}

static gboolean
add_danger (const SafeguardSubject *subject,
            SafeguardEscalation *escalation,
            SafeguardDispute *dispute,
            GError **error)
{
  SafeguardDayNumber day = subject->request->at.day != 0
                               ? subject->request->at.day
                               : safeguard_layers_get_on (escalation->layers);
  SafeguardEventParts parts = {.type = "immediate-risk", .when = safeguard_moment_from_day (day)};
  g_autoptr (SafeguardEvent) event = safeguard_event_make_at (&parts, NULL, error);

  return event != NULL && safeguard_record_append (SAFEGUARD_RECORD (dispute), event, error);
}

/* Makes the result provisional if each "immediate-risk" event has "suggested-by", which gives the
 * words that suggest it. */
static void
assume_danger (const SafeguardSubject *subject, const char *note, SafeguardRuling *ruling)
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
      if (words == NULL || g_strcmp0 (type, "escalated") == 0)
        continue;

      g_autoptr (GPtrArray) taken = safeguard_words_read_note (words, &traits);

      safeguard_notes_add (notes, dangers, taken, &traits);
    }
  if (note != NULL)
    {
      SafeguardNoteTraits traits;
      g_autoptr (GPtrArray) taken = safeguard_words_read_note (note, &traits);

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

  const char *dangerous_note = find_dangerous_note (subject);

  if (dangerous_note != NULL && !add_danger (subject, escalation, dispute, error))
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
    assume_danger (subject, dangerous_note, ruling);

  return ruling;
}
