/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the facts of an incident mean for its review. */
#include "safeguard-incident-review-private.h"

#include <string.h>

#include "safeguard-clock-private.h"
#include "safeguard-review-terms-private.h"

#define NOTIFIED "notification-sent"
#define CRITERIA_NOT_MET "criteria-not-met"

static gboolean
has_id (char **ids, const char *id)
{
  return ids != NULL && g_strv_contains ((const char *const *)ids, id);
}

/* Whether it calls for a rapid review, or for a decision on a serious case review. */
static gboolean
calls_for_review (const SafeguardCriterion *criterion)
{
  for (char **id = criterion->clocks; id != NULL && *id != NULL; id++)
    if (safeguard_review_group_has ("decides-on-review", *id))
      return TRUE;

  return criterion->rapid_review;
}

static gboolean
has_review (const SafeguardReviews *reviews)
{
  for (guint i = 0; i < reviews->criteria->len; i++)
    if (calls_for_review (reviews->criteria->pdata[i]))
      return TRUE;

  return FALSE;
}

/* Whether the incident meets a criterion, but none that calls for a review. */
static gboolean
is_only_notifiable (const SafeguardIncidentRuling *self)
{
  gboolean is_met = FALSE;

  for (guint i = 0; i < self->reviews->criteria->len; i++)
    {
      if (self->states[i] != SAFEGUARD_ROW_STATE_YES)
        continue;
      if (calls_for_review (self->reviews->criteria->pdata[i]))
        return FALSE;
      is_met = TRUE;
    }

  return is_met && has_review (self->reviews);
}

/* With an @id of NULL, this asks about the rapid review, or the serious case review before 2018. */
static gboolean
rules_out (SafeguardIncidentRuling *self, const char *id)
{
  gboolean has_reason = FALSE;

  for (guint i = 0; i < self->reviews->criteria->len; i++)
    {
      const SafeguardCriterion *criterion = self->reviews->criteria->pdata[i];

      if (id != NULL ? !has_id (criterion->clocks, id)
                     : !calls_for_review (criterion) && has_review (self->reviews))
        continue;
      if (self->states[i] != SAFEGUARD_ROW_STATE_NO)
        return FALSE;
      has_reason = TRUE;
    }

  return has_reason;
}

gboolean
safeguard_incident_ruling_rules_out (SafeguardIncidentRuling *self, const char *id)
{
  SafeguardRuling *ruling = SAFEGUARD_RULING (self);

  return rules_out (self, id)
         && (!ruling->assumes
             || (ruling->baseline != NULL
                 && rules_out (SAFEGUARD_INCIDENT_RULING (ruling->baseline), id)));
}

guint
safeguard_review_ruling_count (SafeguardReviewRuling *self, const char *id)
{
  SafeguardProceedingRuling *ruling = SAFEGUARD_PROCEEDING_RULING (self);
  int act = safeguard_procedure_find_act (ruling->procedure, id, NULL);

  return act != SAFEGUARD_NO_ACT ? ruling->progress->counts[act] : 0;
}

/* Whether a step that follows the act @notified is recorded, other than a decision against a
 * review. */
static gboolean
has_work_after_notification (const SafeguardProceedingRuling *ruling, guint notified)
{
  for (guint i = 0; i < ruling->progress->n_acts; i++)
    {
      if (ruling->progress->counts[i] == 0)
        continue;

      const SafeguardActRule *act = safeguard_procedure_get_act (ruling->procedure, i);

      if (!g_str_equal (act->id, "no-review-decided")
          && safeguard_positions_contain (act->after, notified))
        return TRUE;
    }

  return FALSE;
}

/* People can notify an incident whatever its recorded facts are, and then a review follows. */
static gboolean
is_going_ahead (SafeguardReviewRuling *self, SafeguardIncidentRuling *incident)
{
  SafeguardProceedingRuling *ruling = SAFEGUARD_PROCEEDING_RULING (self);
  int notified = safeguard_procedure_find_act (ruling->procedure, NOTIFIED, NULL);

  if (safeguard_review_ruling_count (self, "criteria-met") > 0
      || safeguard_review_ruling_count (self, NOTIFIED) > 0)
    return TRUE;
  /* The partners voted to notify. */
  if (self->view != NULL && safeguard_ruling_get_answer (self->view) == SAFEGUARD_ANSWER_YES)
    return TRUE;
  if (notified != SAFEGUARD_NO_ACT)
    return has_work_after_notification (ruling, (guint)notified);

  /* The rules before June 2018 have no notification to the national panel. */
  gboolean has_left_first_stage = ruling->progress->visits->len > 1 || ruling->progress->stage > 0;
  if (has_left_first_stage && !safeguard_review_ruling_has_state (self, "only-learning-review"))
    return TRUE;

  /* Ofsted was also notified of incidents that did not call for a serious case review. */
  return safeguard_review_ruling_count (self, "ofsted-told") > 0 && !is_only_notifiable (incident);
}

gboolean
safeguard_review_ruling_is_not_needed (SafeguardReviewRuling *self,
                                       SafeguardIncidentRuling *incident)
{
  return safeguard_incident_ruling_rules_out (incident, NULL) && !is_going_ahead (self, incident);
}

void
safeguard_review_ruling_apply_facts (SafeguardReviewRuling *self, SafeguardIncidentRuling *incident)
{
  SafeguardProceedingRuling *ruling = SAFEGUARD_PROCEEDING_RULING (self);
  int not_met = safeguard_procedure_find_act (ruling->procedure, CRITERIA_NOT_MET, NULL);

  if (!safeguard_review_ruling_is_not_needed (self, incident))
    return;
  for (guint i = 0; i < ruling->clocks.clocks->len; i++)
    {
      SafeguardClock *clock = ruling->clocks.clocks->pdata[i];

      if (clock->state == SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE
          || safeguard_started_clocks_has (&incident->clocks, clock->rule->id)
          || !(has_id (clock->rule->falls_away, CRITERIA_NOT_MET)
               || safeguard_incident_ruling_rules_out (incident, clock->rule->id)))
        continue;
      ruling->clocks.clocks->pdata[i]
          = safeguard_clock_new_not_applicable (clock->circumstances, clock->rule);
      g_object_unref (clock);
    }
  if (ruling->progress->stage == 0 && ruling->progress->task == NULL && not_met != SAFEGUARD_NO_ACT)
    ruling->progress->task = safeguard_procedure_get_act (ruling->procedure, (guint)not_met)->task;
}

static gboolean
was_done (const SafeguardIncidentRuling *self, const SafeguardTimescaleRule *rule)
{
  for (guint i = 0; i < safeguard_record_get_n_events (self->chronology); i++)
    if (has_id (rule->met_by,
                safeguard_event_get_event_type (safeguard_record_peek_event (self->chronology, i))))
      return TRUE;

  return FALSE;
}

SafeguardEvent *
safeguard_incident_ruling_find_contradicted (SafeguardIncidentRuling *self)
{
  for (guint i = 0; i < self->clocks.clocks->len; i++)
    {
      SafeguardClock *clock = self->clocks.clocks->pdata[i];
      SafeguardEvent *event = safeguard_clock_find_fallen (clock);

      /* Once such an incident is notified, the decision can only be about the review. */
      if (event != NULL && g_str_equal (safeguard_event_get_event_type (event), CRITERIA_NOT_MET)
          && !(is_only_notifiable (self) && was_done (self, clock->rule)))
        return event;
    }

  return NULL;
}
