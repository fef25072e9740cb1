/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the decisions and notifications that later facts about an incident have overtaken. */
#include "safeguard-incident-history-internal.h"

static gboolean
is_reported (const SafeguardIncidentHistory *self, guint fact)
{
  return self->reports->facts[fact].changed.at.day != 0;
}

gboolean
safeguard_incident_history_is_met_on (const SafeguardIncidentHistory *self,
                                      const SafeguardCriterion *criterion,
                                      SafeguardDayNumber day)
{
  g_autoptr (SafeguardFacts) facts = safeguard_facts_new (self->reviews->vocabulary);
  g_autofree SafeguardMatch *match = g_malloc0 (safeguard_table_get_match_size (criterion->table));

  for (guint i = 0; i < count_facts (self); i++)
    if (is_reported (self, i) && self->reports->facts[i].since <= day)
      safeguard_facts_set_flag (facts, i, TRUE, NULL);
  safeguard_reviews_add_shown (self->reviews, facts);
  safeguard_table_match (criterion->table, facts, match);

  return safeguard_match_get_state (match, 0) == SAFEGUARD_ROW_STATE_YES;
}

/* Whether @fact describes the incident, is a sign for @criterion, or is part of why it is met. */
static gboolean
affects_criterion (const SafeguardIncidentHistory *self,
                   guint fact,
                   const SafeguardCriterion *criterion,
                   SafeguardRowState state)
{
  return safeguard_review_group_has ("describes-incident", get_id (self, fact))
         || safeguard_incident_history_is_sign_for (self, criterion->table, fact)
         || (state == SAFEGUARD_ROW_STATE_YES && safeguard_table_uses (criterion->table, fact));
}

/* Extends @time to each report of @fact that a decision has to cover. */
static void
add_report_times (const SafeguardIncidentHistory *self,
                  guint fact,
                  gboolean counts_repeats,
                  SafeguardReportTime *time)
{
  const SafeguardIncidentReport *report;

  for (guint i = 0; (report = get_report (self, i)) != NULL; i++)
    {
      if ((guint)report->said->fact != fact || !report->applies)
        continue;
      if (safeguard_incident_history_counts (self, report)
          || is_from (report, SAFEGUARD_EVENT_NOTE_REVIEWED)
          || (counts_repeats && is_from (report, SAFEGUARD_EVENT_FACTS)))
        safeguard_report_time_add (time, report->time);
    }
}

SafeguardReportTime
safeguard_incident_history_get_criteria_time (const SafeguardIncidentHistory *self,
                                              SafeguardDayNumber *start)
{
  SafeguardReportTime time = {0};
  SafeguardDayNumber met = 0, latest = 0;

  for (guint i = 0; i < self->reviews->criteria->len; i++)
    {
      const SafeguardCriterion *criterion = self->reviews->criteria->pdata[i];
      SafeguardRowState state = self->facts->states[i];

      if (!criterion->rapid_review || state == SAFEGUARD_ROW_STATE_NO)
        continue;
      for (guint fact = 0; fact < count_facts (self); fact++)
        {
          SafeguardDayNumber since = self->reports->facts[fact].since;

          if (!is_reported (self, fact) || !affects_criterion (self, fact, criterion, state))
            continue;

          /* Harm that is reported again may be new, and the decision already contradicts it. */
          gboolean counts_repeats
              = state == SAFEGUARD_ROW_STATE_YES
                && safeguard_review_group_has ("describes-incident", get_id (self, fact));

          add_report_times (self, fact, counts_repeats, &time);
          latest = MAX (latest, since);
          if ((met == 0 || since < met)
              && safeguard_incident_history_is_met_on (self, criterion, since))
            met = since;
        }
    }
  *start = met != 0 ? met : latest;

  return time;
}

gboolean
safeguard_incident_history_needs_rapid_review (const SafeguardIncidentHistory *self)
{
  for (guint i = 0; i < self->reviews->criteria->len; i++)
    if (((SafeguardCriterion *)self->reviews->criteria->pdata[i])->rapid_review
        && self->facts->states[i] == SAFEGUARD_ROW_STATE_YES)
      return TRUE;

  return FALSE;
}

void
safeguard_incident_history_overrule_decisions (SafeguardIncidentHistory *self,
                                               SafeguardResult *result)
{
  gboolean is_notified = FALSE;

  if (!safeguard_incident_history_needs_rapid_review (self))
    return;
  for (guint i = 0; i < self->events->len; i++)
    {
      SafeguardEvent *event = self->events->pdata[i];

      is_notified |= is_one_of (self, event, TYPES (NOTIFIED));
      if (is_notified && is_one_of (self, event, TYPES (NOT_MET))
          && g_hash_table_add (self->outdated, event))
        safeguard_unused_events_add (
            result, event, "the panel was notified and the recorded facts meet the criteria");
      if (is_notified && is_one_of (self, event, TYPES ("rapid-review-sent")))
        return;
    }
}

/* Whether the facts show a death in care or a care leaver's death. */
static gboolean
needs_ofsted (const SafeguardIncidentHistory *self)
{
  for (guint i = 0; i < self->reviews->criteria->len; i++)
    if (!((SafeguardCriterion *)self->reviews->criteria->pdata[i])->rapid_review
        && self->facts->states[i] == SAFEGUARD_ROW_STATE_YES)
      return TRUE;

  return FALSE;
}

/* Whether the person was an adult, or abuse and neglect are recorded as not suspected. */
static gboolean
is_review_excluded (const SafeguardIncidentHistory *self)
{
  int abuse = safeguard_vocabulary_find (self->reviews->vocabulary, ABUSE);

  for (guint i = 0; i < self->reviews->criteria->len; i++)
    {
      const SafeguardCriterion *criterion = self->reviews->criteria->pdata[i];
      const SafeguardFacts *facts = safeguard_incident_ruling_find_closest (self->facts, i)->facts;
      gboolean is_denied
          = abuse != SAFEGUARD_NO_FACT
            && safeguard_facts_get_flag (facts, (guint)abuse) == SAFEGUARD_TRUTH_ABSENT;

      if (criterion->rapid_review && !is_denied
          && !safeguard_adult_rule_excludes (self->reviews->adults, criterion->id, facts))
        return FALSE;
    }

  return safeguard_incident_ruling_rules_out (self->facts, NULL);
}

static gboolean
was_abuse_denied (const SafeguardIncidentHistory *self)
{
  for (guint i = 0; i < self->events->len; i++)
    {
      const char *answer = safeguard_event_peek_particular (self->events->pdata[i], ABUSE);

      if (answer != NULL && safeguard_word_to_answer (answer) == 0)
        return TRUE;
    }

  return FALSE;
}

void
safeguard_incident_history_find_notifications_to_ofsted (SafeguardIncidentHistory *self)
{
  SafeguardDayNumber met = G_MAXUINT32;

  if (!needs_ofsted (self) || self->notified == NULL)
    return;
  if (safeguard_incident_history_needs_rapid_review (self) && was_abuse_denied (self))
    safeguard_incident_history_get_criteria_time (self, &met);
  else if (!is_review_excluded (self))
    return;

  SafeguardEvent *review = find_first (self, safeguard_review_group ("holds-rapid-review"));

  if (review != NULL && safeguard_event_get_day_number (review) < met)
    return;
  for (guint i = 0; i < self->events->len; i++)
    if (is_one_of (self, self->events->pdata[i], TYPES (NOTIFIED))
        && safeguard_event_get_day_number (self->events->pdata[i]) < met)
      {
        g_hash_table_add (self->outdated, self->events->pdata[i]);
        self->restored = met != G_MAXUINT32 ? met : self->restored;
      }
}

void
safeguard_incident_history_find_outdated (SafeguardIncidentHistory *self)
{
  if (find_first (self, safeguard_review_group ("ends-duties")) == NULL)
    return;

  SafeguardDayNumber start;
  SafeguardReportTime time = safeguard_incident_history_get_criteria_time (self, &start);
  SafeguardEvent *reviewed
      = self->notified != NULL
            ? find_first (self, safeguard_review_group ("completes-rapid-review"))
            : NULL;
  SafeguardEvent *accepted = find_first (self, safeguard_review_group ("accepts-criteria"));

  /* Whatever follows a completed rapid review did not remove a duty. */
  for (guint i = 0; i < self->events->len && self->events->pdata[i] != reviewed; i++)
    {
      SafeguardEvent *event = self->events->pdata[i];

      if (!is_one_of (self, event, safeguard_review_group ("ends-duties"))
          || covers (self, event, time))
        continue;
      g_hash_table_add (self->outdated, event);
      self->last_outdated = safeguard_event_get_day_number (event);
      if (start >= safeguard_event_get_day_number (event)
          && (accepted == NULL || safeguard_event_get_day_number (accepted) >= start))
        self->restored = start;
    }
}
