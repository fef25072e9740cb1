/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The public calls that follow a dispute or a review with a subject handle. They read the events as
 * a record does. */
#include "safeguard-handles-internal.h"

#include "area/safeguard-area-record-private.h"
#include "kinds/common/safeguard-entry-names-private.h"
#include "kinds/dispute/safeguard-kind-dispute-private.h"
#include "safeguard-handle-policy-private.h"
#include "safeguard-incident-review-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-text-private.h"

/* (transfer full) */
static SafeguardRecord *
copy_without_events (SafeguardRecord *input)
{
  return G_TYPE_INSTANCE_GET_CLASS (input, SAFEGUARD_TYPE_RECORD, SafeguardRecordClass)
      ->copy_as_known (input, NULL);
}

/* --- disputes */

/* (transfer full) */
static SafeguardRecord *
merge_joint_escalations (SafeguardProceeding *dispute)
{
  SafeguardRecord *input = SAFEGUARD_RECORD (dispute);
  g_autoptr (GHashTable) joint
      = safeguard_events_find_joint_escalations (input->events, dispute->procedure);

  if (g_hash_table_size (joint) == 0)
    return g_object_ref (input);

  SafeguardRecord *copy = copy_without_events (input);

  for (guint i = 0; i < input->events->len; i++)
    if (!g_hash_table_contains (joint, input->events->pdata[i]))
      safeguard_record_store (copy, input->events->pdata[i]);

  return copy;
}

#define IS_FILLED(dispute) (SAFEGUARD_IS_DISPUTE (dispute) && (dispute)->escalation != NULL)

/**
 * safeguard_escalation_assess:
 * @self: ladders
 * @dispute: what happened
 * @error: return location for an error
 *
 * Says where a disagreement stands once everything on the record has happened. No
 * moment is named, so its clocks have dates and no states.
 *
 * Errors: %SAFEGUARD_ERROR_OTHER_POLICY if the record was made for the rules of
 * another area or other editions.
 *
 * Returns: (transfer full): the ruling
 *
 * Since: 1.0
 */
SafeguardDisputeRuling *
safeguard_escalation_assess (SafeguardEscalation *self, SafeguardDispute *dispute, GError **error)
{
  return safeguard_escalation_assess_at (self, dispute, NULL, error);
}

/**
 * safeguard_escalation_assess_at:
 * @self: ladders
 * @dispute: what happened
 * @at: (nullable): the moment that the ruling speaks for; %NULL if none is
 *   named
 * @error: return location for an error
 *
 * As [method@Escalation.assess], for a moment: what happened later is left out, and
 * clocks say whether they run, are met or are overdue.
 *
 * Errors: as for [method@Escalation.assess].
 *
 * Returns: (transfer full): the ruling
 *
 * Since: 1.0
 */
SafeguardDisputeRuling *
safeguard_escalation_assess_at (SafeguardEscalation *self,
                                SafeguardDispute *dispute,
                                GDateTime *at,
                                GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_ESCALATION (self) && self->layers != NULL, NULL);
  g_return_val_if_fail (IS_FILLED (dispute), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SAFEGUARD_HOLD_RECORD (dispute);

  if (!safeguard_proceeding_check_policy (SAFEGUARD_PROCEEDING (dispute), self->layers, error))
    return NULL;

  g_autoptr (SafeguardRecord) counted = merge_joint_escalations (SAFEGUARD_PROCEEDING (dispute));
  SafeguardDisputeRuling *ruling = safeguard_dispute_ruling_new (
      self, SAFEGUARD_DISPUTE (counted), safeguard_moment_from_date_time (at));

  safeguard_handle_use_agreed_dates (self, SAFEGUARD_PROCEEDING (dispute),
                                     SAFEGUARD_PROCEEDING_RULING (ruling));

  return ruling;
}

/* --- reviews */

static gboolean
may_list_agencies (SafeguardRecord *input)
{
  for (guint i = 0; i < input->events->len; i++)
    if (safeguard_agencies_may_be_listed (
            safeguard_event_peek_payload (input->events->pdata[i], NULL)))
      return TRUE;

  return FALSE;
}

/* @event, or a copy with its agencies as a list. @earlier has the events before it.
 * (transfer full) */
static SafeguardEvent *
divide_agencies (SafeguardAreaRecord *earlier, SafeguardEvent *event, gboolean *is_guess)
{
  const char *type = safeguard_event_get_event_type (event);
  g_autoptr (SafeguardDocument) payload = safeguard_agencies_divide (
      earlier, type, safeguard_event_peek_payload (event, NULL), is_guess);
  SafeguardEventParts parts = {.type = type,
                               .when = *safeguard_event_peek_moment (event),
                               .id = safeguard_event_get_id (event),
                               .by = safeguard_event_get_by (event),
                               .read = payload};

  return payload != NULL ? safeguard_event_make (&parts, NULL) : g_object_ref (event);
}

/* The review with each text of several agencies as a list. It sets @notice if that was a guess, or
 * could not be done. (transfer full) */
static SafeguardRecord *
read_lists (SafeguardReviews *reviews, SafeguardRecord *input, SafeguardMoment at, char **notice)
{
  if (!may_list_agencies (input))
    return g_object_ref (input);

  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardPolicy) policy = safeguard_handle_dup_policy (reviews);
  g_autoptr (SafeguardArea) area
      = policy != NULL ? safeguard_handle_open_area (policy, input, at, &error) : NULL;
  g_autoptr (SafeguardAreaRecord) record
      = area != NULL ? safeguard_area_record_new (area, &safeguard_kind_incident, "review") : NULL;
  g_autoptr (SafeguardRecord) copy = copy_without_events (input);
  gboolean ok = record != NULL, is_guess = FALSE;

  for (guint i = 0; ok && i < input->events->len; i++)
    {
      g_autoptr (SafeguardEvent) event
          = divide_agencies (record, input->events->pdata[i], &is_guess);

      safeguard_record_store (copy, event);
      ok = safeguard_area_record_import_event (record, event, NULL, &error);
    }
  if (!ok)
    *notice = safeguard_handle_describe_failure (error);
  else if (is_guess)
    *notice = g_strdup ("The text in 'agencies' could be one name or several. To be sure that each "
                        "is chased, give the names as a list.");

  return g_object_ref (ok ? copy : input);
}

static SafeguardReviewRuling *
follow (SafeguardReviews *self,
        SafeguardReview *review,
        SafeguardRuling *view,
        SafeguardMoment at,
        GError **error)
{
  SAFEGUARD_HOLD_RECORD (review);
  g_autofree char *notice = NULL;
  g_autoptr (SafeguardRecord) read = read_lists (self, SAFEGUARD_RECORD (review), at, &notice);
  SafeguardReviewRuling *ruling
      = safeguard_reviews_follow_events (self, SAFEGUARD_REVIEW (read), view, at, error);

  if (ruling == NULL)
    return NULL;
  SAFEGUARD_RULING (ruling)->left_out = g_steal_pointer (&notice);
  safeguard_handle_use_agreed_dates (self, SAFEGUARD_PROCEEDING (read),
                                     SAFEGUARD_PROCEEDING_RULING (ruling));

  return ruling;
}

#define IS_REVIEW(review)                                                                          \
  (SAFEGUARD_IS_REVIEW (review) && SAFEGUARD_PROCEEDING (review)->procedure != NULL)

/**
 * safeguard_reviews_follow:
 * @self: rules for serious incidents
 * @review: what happened
 * @error: return location for an error
 *
 * Says where a review stands once everything on the record has happened. No moment
 * is named, so its clocks have dates and no states.
 *
 * Errors: %SAFEGUARD_ERROR_OTHER_POLICY if the record was made for the rules of
 * another area or other editions.
 *
 * Returns: (transfer full): the ruling
 *
 * Since: 1.0
 */
SafeguardReviewRuling *
safeguard_reviews_follow (SafeguardReviews *self, SafeguardReview *review, GError **error)
{
  return safeguard_reviews_follow_at (self, review, NULL, error);
}

/**
 * safeguard_reviews_follow_at:
 * @self: rules for serious incidents
 * @review: what happened
 * @at: (nullable): the moment that the ruling speaks for; %NULL if none is
 *   named
 * @error: return location for an error
 *
 * As [method@Reviews.follow], for a moment: what happened later is left out, and
 * clocks say whether they run, are met or are overdue.
 *
 * Errors: as for [method@Reviews.follow].
 *
 * Returns: (transfer full): the ruling
 *
 * Since: 1.0
 */
SafeguardReviewRuling *
safeguard_reviews_follow_at (SafeguardReviews *self,
                             SafeguardReview *review,
                             GDateTime *at,
                             GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_REVIEWS (self) && self->layers != NULL, NULL);
  g_return_val_if_fail (IS_REVIEW (review), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return follow (self, review, NULL, safeguard_moment_from_date_time (at), error);
}

/**
 * safeguard_reviews_follow_with_view:
 * @self: rules for serious incidents
 * @review: what happened
 * @view: the ruling on the decision whether the incident is notified
 *   (`notify-serious-incident`), such as a [class@VoteRuling]
 * @at: (nullable): the moment that the ruling speaks for; without one its clocks have
 *   dates and no states
 * @error: return location for an error
 *
 * As [method@Reviews.follow], with the partners' view whether the incident is notified.
 * The view is told beside what was done and changes nothing that happened: a
 * notification against it stands, and the ruling says so. Where the documents leave
 * the view open, the ruling says what they leave open.
 *
 * Errors: as for [method@Reviews.follow], and %SAFEGUARD_ERROR_OTHER_POLICY if the view was
 * ruled on by other editions, %SAFEGUARD_ERROR_UNFIT_RULING if the ruling is about
 * something else or of a later moment.
 *
 * Returns: (transfer full): the ruling
 *
 * Since: 1.0
 */
SafeguardReviewRuling *
safeguard_reviews_follow_with_view (SafeguardReviews *self,
                                    SafeguardReview *review,
                                    SafeguardRuling *view,
                                    GDateTime *at,
                                    GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_REVIEWS (self) && self->layers != NULL, NULL);
  g_return_val_if_fail (IS_REVIEW (review), NULL);
  g_return_val_if_fail (safeguard_ruling_is_filled (view), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return follow (self, review, view, safeguard_moment_from_date_time (at), error);
}
