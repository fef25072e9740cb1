/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out which immediate actions an incident's reports still call for. */
#include "safeguard-incident-history-internal.h"
#include "kinds/common/safeguard-stored-note-private.h"

gboolean
safeguard_incident_history_is_open (SafeguardResult *result, const char *step)
{
  return safeguard_protective_steps_is_open (safeguard_incident_history_peek (result)->protection,
                                             step);
}

gboolean
safeguard_incident_history_is_new (SafeguardResult *result, const SafeguardIncidentAct *act)
{
  GPtrArray *acts = safeguard_incident_history_peek (result)->new_acts;

  return act != NULL ? g_ptr_array_find (acts, act, NULL) : acts->len > 0;
}

SafeguardRuling *
safeguard_incident_history_get_first_answer (SafeguardResult *result)
{
  return (SafeguardRuling *)safeguard_incident_history_peek (result)->first_answer;
}

/* Whether the report at @time was the first to be entered, and no other is dated earlier. */
static gboolean
is_first_report (const SafeguardIncidentHistory *self, SafeguardReportTime time)
{
  return time.position <= self->reports->first_position && !self->reports->has_earlier_report;
}

/* Before any decision, the facts of the first day are the incident itself. */
static gboolean
is_new (const SafeguardIncidentHistory *self, SafeguardReportTime time)
{
  if (self->progress == NULL)
    return time.at.day != 0
           && time.at.day > safeguard_event_get_day_number (self->events->pdata[0]);
  /* The first facts are often entered with no date, and earlier steps are entered after them. */
  if (self->reports->is_first_undated && time.position <= self->reports->first_position)
    time.at = SAFEGUARD_MOMENT_NONE;

  return !covers (self, self->progress, time);
}

/* Whether the report at @time is a further one, and is dated after the notification. */
static gboolean
follows_notification (const SafeguardIncidentHistory *self, SafeguardReportTime time)
{
  return self->notified != NULL && time.at.day > safeguard_event_get_day_number (self->notified)
         && !is_first_report (self, time);
}

/* Whether @act is the response to such a report, as a strategy discussion is. No milestone ends it.
 * See "Immediate actions" in doc/reference/incidents.md. */
static gboolean
answers_later_report (const SafeguardIncidentHistory *self, const SafeguardIncidentAct *act)
{
  if (safeguard_review_group_has ("answers-later-report", act->id))
    return TRUE;

  return safeguard_incident_ruling_count_children (self->facts) > 1
         && safeguard_review_group_has ("answers-further-child", act->id);
}

/* Whether a report at @time came too late for a milestone to end @act. Facts that are typed up
 * after the decision, with an earlier date, are still covered by the review that is sent. */
static gboolean
outlasts_milestones (const SafeguardIncidentHistory *self,
                     const SafeguardIncidentAct *act,
                     SafeguardReportTime time)
{
  if (self->milestones->len == 0)
    return is_new (self, time);
  if (follows_notification (self, time) && answers_later_report (self, act))
    return TRUE;

  SafeguardIncidentHistory at_first_milestone = *self;

  at_first_milestone.progress = self->milestones->pdata[0];
  if (!is_new (&at_first_milestone, time))
    return FALSE;
  if (safeguard_incident_history_find_end (self) == NULL)
    return TRUE;

  gboolean is_dated_back
      = time.at.day < safeguard_event_get_day_number (at_first_milestone.progress);

  return !is_dated_back || is_new (self, time);
}

const GPtrArray *
safeguard_incident_history_peek_milestones (SafeguardResult *result)
{
  return safeguard_incident_history_peek (result)->milestones;
}

SafeguardEvent *
safeguard_incident_history_find_reopening (SafeguardResult *result, const char *id)
{
  return g_hash_table_lookup (safeguard_incident_history_peek (result)->reopenings, id);
}

static gboolean
is_reopened (const SafeguardIncidentHistory *self, const SafeguardIncidentAct *act)
{
  g_autofree char *id
      = safeguard_item_make_id (SAFEGUARD_EVENT_IMMEDIATE_ACTION_DONE, act->id, NULL);

  return g_hash_table_contains (self->reopenings, id);
}

GHashTable *
safeguard_incident_history_peek_unchecked (SafeguardResult *result)
{
  return safeguard_incident_history_peek (result)->unchecked;
}

gboolean
safeguard_incident_history_has_later_note (SafeguardResult *result)
{
  return safeguard_incident_history_peek (result)->has_later_note;
}

gboolean
safeguard_incident_history_has_unchecked_report (SafeguardResult *result)
{
  const SafeguardIncidentHistory *self = safeguard_incident_history_peek (result);
  const SafeguardIncidentReport *report;

  for (guint i = 0; (report = get_report (self, i)) != NULL; i++)
    if (report->applies && g_hash_table_contains (self->unchecked, report->said->entry.event))
      return TRUE;

  return FALSE;
}

void
safeguard_incident_history_end_old_acts (const SafeguardIncidentHistory *self,
                                         SafeguardIncident *incident,
                                         SafeguardMoment at)
{
  for (guint i = 0; i < self->reviews->acts->len; i++)
    {
      const SafeguardIncidentAct *act = self->reviews->acts->pdata[i];

      /* Ending an action that is not called for would hide the step that takes its place. */
      if (g_ptr_array_find (self->new_acts, act, NULL)
          || !safeguard_incident_ruling_calls_for (self->facts, act))
        continue;

      SafeguardEventParts parts = {.type = act->done_event, .when = at};
      g_autoptr (SafeguardEvent) event = safeguard_event_make (&parts, NULL);

      if (event != NULL)
        safeguard_record_store (SAFEGUARD_RECORD (incident), event);
    }
}

static gboolean
is_sign_of_harm (SafeguardResult *result, guint fact)
{
  const SafeguardIncidentHistory *self = safeguard_incident_history_peek (result);

  if (safeguard_incident_history_is_in_criteria (self, fact))
    return FALSE;

  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (result->context.policy, NULL);

  return thresholds != NULL
         && (safeguard_thresholds_is_sign (thresholds, get_id (self, fact))
             || safeguard_duties_is_grave (thresholds->duties, fact));
}

gboolean
safeguard_incident_history_has_task (SafeguardResult *result,
                                     const char *step,
                                     SafeguardEvent **response)
{
  *response = safeguard_protective_steps_find_end (
      safeguard_incident_history_peek (result)->protection, step);

  return *response != NULL || safeguard_incident_history_is_open (result, step);
}

GHashTable *
safeguard_incident_history_find_unchecked (const SafeguardIncidentHistory *self)
{
  const GPtrArray *reviews = safeguard_common_state (self->result)->note_reviews;
  GHashTable *notes = g_hash_table_new (NULL, NULL);
  const SafeguardIncidentReport *report;

  for (guint i = 0; reviews != NULL && i < reviews->len; i++)
    {
      const char *id = safeguard_fields_find (reviews->pdata[i], SAFEGUARD_FIELD_NOTE)->preset;

      g_hash_table_add (notes, safeguard_history_find (self->result->context.history, id));
    }
  for (guint i = 0; (report = get_report (self, i)) != NULL; i++)
    if (report->said->is_repeat && is_from (report, SAFEGUARD_EVENT_NOTE))
      g_hash_table_add (notes, report->said->entry.event);

  return notes;
}

/* What is needed while the reports are given to the engine. */
typedef struct
{

  GHashTable *done;         /* from an immediate action to its last event */
  SafeguardEvent *decision; /* the first on the criteria, or NULL */
} Reading;

static gboolean
is_unchecked (const SafeguardIncidentHistory *self, const SafeguardFactEntry *said)
{
  return g_hash_table_contains (self->unchecked, said->entry.event) && !said->is_again
         && self->reports->facts[said->fact].confirmed < said->entry.number;
}

/* The first facts describe the incident itself, however late they were entered. */
static void
call_for (const SafeguardIncidentHistory *self,
          const char *step,
          SafeguardReportTime time,
          gboolean is_unconfirmed)
{
  if (is_first_report (self, time) && self->aware != NULL
      && safeguard_event_get_day_number (self->aware) <= time.at.day)
    time.at = safeguard_moment_from_day (safeguard_event_get_day_number (self->aware));
  safeguard_protective_steps_add_report (self->protection, step, time,
                                         is_unconfirmed ? SAFEGUARD_REPORT_UNCHECKED : 0);
}

static void
report_note (SafeguardIncidentHistory *self, const Reading *reading, SafeguardEvent *note)
{
  SafeguardReportTime time = get_entry_time (
      safeguard_result_find_entry (self->result, note, SAFEGUARD_FIELD_NOTE_TEXT));

  for (guint i = 0; i < self->reviews->acts->len; i++)
    {
      const SafeguardIncidentAct *act = self->reviews->acts->pdata[i];
      SafeguardEvent *done = g_hash_table_lookup (reading->done, act->id);

      self->has_later_note |= done != NULL && !covers (self, done, time);
    }
  self->has_later_note |= safeguard_case_notes_is_on_open_case (self->result, note)
                          && !safeguard_text_danger_is_account (&self->result->context, note);
}

/* Returns the time of all the reports that call for @act. Once it has been done, an unchecked note
 * counts only if nothing else does, so that it does not bring the action back. */
static SafeguardReportTime
report_act (const SafeguardIncidentHistory *self,
            const Reading *reading,
            const SafeguardIncidentAct *act)
{
  SafeguardReportTime all = {0}, guessed = {0};
  const SafeguardIncidentReport *report;
  gboolean is_override = act->even_if != NULL && act->unless != NULL
                         && safeguard_table_is_met (act->unless, self->facts->facts);

  for (guint i = 0; (report = get_report (self, i)) != NULL; i++)
    {
      guint fact = (guint)report->said->fact;

      if ((safeguard_table_uses (act->when, fact)
           || safeguard_incident_history_is_sign_for (self, act->when, fact)
           || (is_override && g_strv_contains (act->even_if, get_id (self, fact))))
          && safeguard_incident_history_counts (self, report))
        {
          gboolean is_guess = is_unchecked (self, report->said);

          call_for (self, act->id, report->time, is_guess);
          safeguard_report_time_add (
              is_guess && g_hash_table_contains (reading->done, act->id) ? &guessed : &all,
              report->time);
        }
    }
  /* What was done for the first child does not cover one who was reported afterwards. */
  for (guint i = 1; i < safeguard_incident_ruling_count_children (self->facts); i++)
    if (safeguard_children_peek (self->result, i)->id != NULL
        && safeguard_incident_ruling_calls_for (self->facts->children->pdata[i], act))
      {
        SafeguardReportTime time = safeguard_incident_history_get_child_time (
            self, safeguard_children_peek (self->result, i));

        call_for (self, act->id, time, FALSE);
        safeguard_report_time_add (&all, time);
      }

  return all.at.day != 0 ? all : guessed;
}

static gboolean
is_sign_for_criteria (const SafeguardIncidentHistory *self, guint fact)
{
  for (guint i = 0; i < self->reviews->criteria->len; i++)
    if (safeguard_incident_history_is_sign_for (
            self, ((SafeguardCriterion *)self->reviews->criteria->pdata[i])->table, fact))
      return TRUE;

  return FALSE;
}

/* A record may have only its steps until a new concern arrives, so that can be its first report. */
static gboolean
describes_incident (const SafeguardIncidentHistory *self, SafeguardReportTime time)
{
  const SafeguardIncidentReport *report;

  for (guint i = 0; is_first_report (self, time) && (report = get_report (self, i)) != NULL; i++)
    if (report->time.position == time.position
        && (safeguard_incident_history_is_in_criteria (self, (guint)report->said->fact)
            || is_sign_for_criteria (self, (guint)report->said->fact)))
      return TRUE;

  return FALSE;
}

/* Facts that are typed up later, with an earlier date, do not follow the decision. */
static gboolean
follows_decision (const SafeguardIncidentHistory *self,
                  const Reading *reading,
                  SafeguardReportTime time)
{
  if (reading->decision == NULL || time.at.day < safeguard_event_get_day_number (reading->decision))
    return FALSE;
  /* As in is_new(). */
  if (self->reports->is_first_undated && is_first_report (self, time))
    time.at = SAFEGUARD_MOMENT_NONE;

  return !covers (self, reading->decision, time) && !describes_incident (self, time);
}

/* No step of the review protects a child, so only its own answer ends a later concern. Until the
 * decision on the criteria, a sign of abuse is taken to describe the incident itself. */
static gboolean
is_later_concern (const SafeguardIncidentHistory *self,
                  const Reading *reading,
                  const SafeguardIncidentReport *report)
{
  return follows_decision (self, reading, report->time)
         || (!is_first_report (self, report->time)
             && report->time.at.day > MAX (get_report (self, 0)->time.at.day,
                                           safeguard_incident_state (self->result)->harm.day)
             && !is_sign_for_criteria (self, (guint)report->said->fact));
}

static void
report_sign (const SafeguardIncidentHistory *self,
             const Reading *reading,
             const SafeguardIncidentReport *report)
{
  if (!is_sign_of_harm (self->result, (guint)report->said->fact))
    return;
  if (safeguard_incident_history_counts (self, report)
      && (is_new (self, report->time) || is_later_concern (self, reading, report))
      && !(self->has_later_note && is_unchecked (self, report->said)))
    call_for (self, "new-concern", report->time, FALSE);
  else if (report->time.at.day > safeguard_event_get_day_number (self->events->pdata[0])
           || (reading->decision != NULL && !covers (self, reading->decision, report->time))
           || (self->ending != NULL && !covers (self, self->ending, report->time)))
    call_for (self, "covered-concern", report->time, FALSE);
}

static gboolean
overdose_needs_treatment (const SafeguardIncidentHistory *self,
                          const SafeguardIncidentReport *report)
{
  /* Children with ids are assessed separately. */
  if (self->facts->children != NULL)
    return safeguard_incident_ruling_has_open_overdose (self->facts);
  if (get_reports (self, "seen-at-hospital").since != 0)
    return FALSE;

  SafeguardFactReports death = get_reports (self, DIED);

  /* An overdose that is reported after a death may be another child's. */
  return death.since == 0 || death.changed.position < report->time.position;
}

static void
report_overdose (const SafeguardIncidentHistory *self,
                 const Reading *reading,
                 const SafeguardIncidentReport *report)
{
  if (!report->applies || !is_from (report, SAFEGUARD_EVENT_FACTS)
      || !g_str_equal (get_id (self, (guint)report->said->fact), OVERDOSE))
    return;

  if (overdose_needs_treatment (self, report))
    safeguard_protective_steps_add_report (
        self->protection, is_later_concern (self, reading, report) ? "later-overdose" : OVERDOSE,
        report->time, 0);
}

/* An action that a later report overtook needs no notice. One that could never count does. */
static void
explain_early_action (const SafeguardIncidentHistory *self, SafeguardEvent *done, guint position)
{
  if (covers (self, done, (SafeguardReportTime){.position = position}))
    safeguard_unused_events_add (self->result, done,
                                 "it is dated before the report that calls for it. If the facts "
                                 "were known earlier, correct their date");
  else if (position <= self->reports->first_position)
    safeguard_unused_events_add (self->result, done,
                                 "it was entered before the facts that call for it. If it covers "
                                 "them, record it again");
}

/* The type under which the engine gets @event. Completing an action says nothing about a new
 * concern if the action was agreed separately, or only informs another organisation. @agreed
 * collects the keys of the agreed actions. */
static const char *
classify_response (const SafeguardIncidentHistory *self, SafeguardEvent *event, GHashTable *agreed)
{
  const char *type = safeguard_rapid_review_get_type_of (self->reviews, event);
  const char *action = safeguard_event_peek_particular (event, "action");

  if (event == self->imported_review)
    return "reviewed";
  if (action == NULL)
    return type;

  g_autofree char *key = safeguard_immediate_action_make_key (action);

  if (g_str_equal (type, SAFEGUARD_EVENT_IMMEDIATE_ACTION_DONE)
      && (g_hash_table_contains (agreed, key)
          || safeguard_review_group_has ("ends-when-sent", key)))
    return "other-action-done";
  if (g_str_equal (type, SAFEGUARD_EVENT_ACTION_AGREED))
    {
      g_hash_table_add (agreed, g_steal_pointer (&key));
      g_hash_table_add (agreed,
                        safeguard_immediate_action_make_key (safeguard_event_get_id (event)));
    }

  return type;
}

void
safeguard_incident_history_follow_protection (SafeguardIncidentHistory *self)
{
  const GPtrArray *acts = self->reviews->acts;
  g_autoptr (SafeguardRapidReview) rapid = safeguard_rapid_review_new (self->result);
  g_autoptr (GHashTable) agreed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autofree SafeguardReportTime *times = g_new (SafeguardReportTime, acts->len);
  Reading reading = {rapid->done, find_first (self, safeguard_review_group ("decides-criteria"))};
  const SafeguardIncidentReport *report;

  self->protection = safeguard_protective_steps_new (self->reviews);
  for (guint i = 0; i < self->events->len; i++)
    {
      SafeguardEvent *event = self->events->pdata[i];

      if (g_hash_table_contains (self->unchecked, event))
        report_note (self, &reading, event);
      safeguard_protective_steps_add_event (self->protection,
                                            safeguard_result_find_entry (self->result, event, NULL),
                                            classify_response (self, event, agreed));
    }
  for (guint i = 0; i < acts->len; i++)
    times[i] = report_act (self, &reading, acts->pdata[i]);
  for (guint i = 0; (report = get_report (self, i)) != NULL; i++)
    {
      report_sign (self, &reading, report);
      report_overdose (self, &reading, report);
    }
  safeguard_protective_steps_follow (self->protection, self->result->context.at);
  for (guint i = 0; i < acts->len; i++)
    {
      SafeguardIncidentAct *act = acts->pdata[i];
      SafeguardEvent *done = g_hash_table_lookup (rapid->done, act->id);

      if (!safeguard_incident_ruling_calls_for (self->facts, act)
          || (done != NULL && !safeguard_protective_steps_is_open (self->protection, act->id)))
        continue;
      if (outlasts_milestones (self, act, times[i]) || is_reopened (self, act))
        g_ptr_array_add (self->new_acts, act);
      if (done != NULL && !self->has_later_note)
        explain_early_action (self, done, times[i].position);
    }
}
