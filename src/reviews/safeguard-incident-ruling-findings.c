/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-reviews-private.h"

#include "safeguard-clock-findings-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-incident-subjects-private.h"
#include "safeguard-json-private.h"
#include "safeguard-list-private.h"
#include "safeguard-join-private.h"
#include "safeguard-incident-review-private.h"

/* "the Panel, the Department for Education and Ofsted"; (transfer full). */
static char *
list_names (SafeguardReviews *reviews, char **ids)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    safeguard_join_append (text, i, ids[i + 1] == NULL, safeguard_reviews_name (reviews, ids[i]));

  return g_string_free (text, FALSE);
}

/* The facts that a criterion rests on; (transfer full), ends in NULL. */
static char **
facts_of (SafeguardIncidentRuling *self, const SafeguardCriterion *criterion)
{
  g_autoptr (GStrvBuilder) ids = g_strv_builder_new ();
  g_autoptr (SafeguardTableTrace) trace
      = safeguard_table_trace_row (criterion->table, self->facts, 0);

  for (guint i = 0; i < trace->needs->len; i++)
    g_strv_builder_add (ids, safeguard_vocabulary_get_fact (
                                 self->reviews->vocabulary,
                                 g_array_index (trace->needs, SafeguardTableNeed, i).fact)
                                 ->id);

  return g_strv_builder_end (ids);
}

static void
add_met (SafeguardIncidentRuling *self, const SafeguardCriterion *criterion, GPtrArray *out)
{
  g_autofree char *to = list_names (self->reviews, criterion->to);
  g_auto (GStrv) facts = facts_of (self, criterion);

  g_ptr_array_add (
      out, safeguard_finding_new ("notifiable", criterion->citations, (const char *const *)facts,
                                  "row", criterion->id, "by",
                                  safeguard_reviews_name (self->reviews, criterion->by), "to", to,
                                  "force", criterion->is_advised ? "should" : "must", NULL));
}

static SafeguardClock *
find_clock (SafeguardIncidentRuling *self, const char *id)
{
  for (guint i = 0; i < self->clocks.clocks->len; i++)
    if (g_strcmp0 (safeguard_clock_get_id (g_ptr_array_index (self->clocks.clocks, i)), id) == 0)
      return g_ptr_array_index (self->clocks.clocks, i);

  return NULL;
}

/* When they can still be notified at the latest: by the limit for it, or today once that has
 * passed. */
static SafeguardMoment
last_moment (SafeguardIncidentRuling *self, const SafeguardClock *clock)
{
  SafeguardDayNumber today = SAFEGUARD_RULING (self)->at.day;

  return today > clock->dates.due.day ? safeguard_moment_from_day (today)
                                      : safeguard_due_to_moment (&clock->dates.due);
}

/* The chronology as it will be if they are notified then; NULL if they have been, or if the last
 * day for it is not known. */
static SafeguardRecord *
expect_notification (SafeguardIncidentRuling *self, const SafeguardCriterion *criterion)
{
  SafeguardClock *clock = find_clock (self, criterion->clocks[0]);
  const SafeguardTimescaleRule *rule
      = safeguard_timescales_find (self->reviews->timescales, criterion->clocks[0], NULL);

  if (clock == NULL || clock->dates.due.day == 0 || rule == NULL || rule->met_by[0] == NULL
      || clock->dates.met.day != 0 || self->reviews->procedure == NULL)
    return NULL;

  SafeguardRecord *expected = SAFEGUARD_RECORD (safeguard_chronology_new ());

  for (guint i = 0; i < safeguard_record_get_n_events (self->chronology); i++)
    safeguard_record_append (expected, safeguard_record_peek_event (self->chronology, i), NULL);

  const SafeguardMoment last = last_moment (self, clock);
  safeguard_record_append_at (expected, rule->met_by[0], &last, NULL);
  safeguard_procedure_append_implied (self->reviews->procedure, expected, expected, G_MAXINT64);

  return expected;
}

/* By when at the latest that is due which is counted from the notification. */
static void
write_what_follows (SafeguardIncidentRuling *self,
                    const SafeguardCriterion *criterion,
                    SafeguardJson *builder)
{
  g_autoptr (SafeguardRecord) expected = criterion->clocks != NULL && criterion->clocks[0] != NULL
                                             ? expect_notification (self, criterion)
                                             : NULL;

  safeguard_json_begin_list (builder, "follows");
  for (guint i = 1; expected != NULL && criterion->clocks[i] != NULL; i++)
    {
      SafeguardClock *clock = find_clock (self, criterion->clocks[i]);
      g_autoptr (SafeguardClock) latest
          = clock != NULL && clock->dates.due.day == 0 ? safeguard_timescales_start (
                self->reviews->timescales, criterion->clocks[i], expected, G_MININT64, NULL)
                                                       : NULL;

      if (latest == NULL)
        continue;
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "clock", criterion->clocks[i]);
      safeguard_json_add_text (builder, "latest", safeguard_clock_get_due_text (latest));
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

/* Who tells whom, and the limits for it, of each criterion that is met. */
void
safeguard_incident_ruling_write_notifications (SafeguardIncidentRuling *self,
                                               SafeguardJson *builder)
{
  static const char *const none[] = {NULL};

  safeguard_json_begin_list (builder, "notifications");
  for (guint i = 0; i < self->reviews->criteria->len; i++)
    {
      const SafeguardCriterion *criterion = g_ptr_array_index (self->reviews->criteria, i);
      g_autofree char *to = list_names (self->reviews, criterion->to);

      if (self->states[i] != SAFEGUARD_ROW_STATE_YES)
        continue;
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "row", criterion->id);
      safeguard_json_add_text (builder, "by", criterion->by);
      safeguard_json_add_text (builder, "by_name",
                               safeguard_reviews_name (self->reviews, criterion->by));
      safeguard_json_add_texts (builder, "to", (const char *const *)criterion->to);
      safeguard_json_add_text (builder, "to_name", to);
      safeguard_json_add_texts (builder, "clocks",
                                criterion->clocks != NULL ? (const char *const *)criterion->clocks
                                                          : none);
      write_what_follows (self, criterion, builder);
      safeguard_json_add_list (builder, "citations", criterion->citations,
                               safeguard_citation_write);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

static void
add_finding (GPtrArray *out, const char *code, GListModel *citations)
{
  g_ptr_array_add (out, safeguard_finding_new (code, citations, NULL, NULL));
}

static void
add_rapid_review (SafeguardIncidentRuling *self, GPtrArray *out)
{
  SafeguardReviews *reviews = self->reviews;

  switch (safeguard_incident_ruling_get_rapid_review (self))
    {
    case SAFEGUARD_ANSWER_YES:
      if (reviews->together != NULL)
        g_ptr_array_add (out, safeguard_finding_new ("decide-together", reviews->together_citations,
                                                     NULL, "rule", reviews->together, NULL));
      add_finding (out, "rapid-review-required", reviews->after_citations);
      break;
    case SAFEGUARD_ANSWER_NO:
      if (safeguard_incident_ruling_find_notifier (self) == NULL)
        add_finding (out, "no-rapid-review", reviews->after_citations);
      break;
    case SAFEGUARD_ANSWER_UNDETERMINED:
      add_finding (out, "rapid-review-undetermined", reviews->after_citations);
      break;
    case SAFEGUARD_ANSWER_UNDECIDED:
      add_finding (out, "rapid-review-undecided", reviews->after_citations);
      break;
    }
}

/* What may still turn out to be due, so that nobody waits for the answer past the day. */
static void
add_conditional (SafeguardIncidentRuling *self, GPtrArray *out)
{
  for (guint i = 0; i < self->conditional.clocks->len; i++)
    {
      SafeguardClock *clock = g_ptr_array_index (self->conditional.clocks, i);
      SafeguardDayNumber due = clock->dates.due.day;

      if (due == 0 || safeguard_started_clocks_has (&self->clocks, safeguard_clock_get_id (clock)))
        continue;

      g_autofree char *text = safeguard_clock_describe_due (clock);
      g_autoptr (GListModel) citations = safeguard_clock_get_citations (clock);
      g_ptr_array_add (out,
                       safeguard_finding_new ("if-notifiable-due", citations, NULL, "name",
                                              safeguard_clock_get_name (clock), "due", text, NULL));
    }
}

static void
add_answer (SafeguardIncidentRuling *self, GPtrArray *out)
{
  switch (safeguard_incident_ruling_get_notifiable (self))
    {
    case SAFEGUARD_ANSWER_YES:
      add_rapid_review (self, out);
      break;
    case SAFEGUARD_ANSWER_NO:
      if (safeguard_incident_ruling_find_notifier (self) == NULL)
        add_finding (out, "not-notifiable", self->reviews->otherwise_citations);
      break;
    case SAFEGUARD_ANSWER_UNDETERMINED:
      /* If only an open clock is in the way, the answer still depends on the rule for a "no". */
      add_finding (out, "notifiable-undetermined",
                   safeguard_incident_criteria_notify (self) == SAFEGUARD_ANSWER_NO
                       ? self->reviews->otherwise_citations
                       : NULL);
      break;
    case SAFEGUARD_ANSWER_UNDECIDED:
      add_finding (out, "notifiable-undecided", NULL);
      break;
    }
}

gboolean
safeguard_incident_ruling_is_harm_ruled_out (SafeguardIncidentRuling *self)
{
  for (guint i = 0; i < self->reviews->shown->len; i++)
    if (safeguard_facts_get_flag (self->facts,
                                  g_array_index (self->reviews->shown, SafeguardShownFact, i).fact)
        != SAFEGUARD_TRUTH_ABSENT)
      return FALSE;

  return TRUE;
}

static void
add_notifier (SafeguardIncidentRuling *self, GPtrArray *out)
{
  const SafeguardIncidentAct *act = safeguard_incident_ruling_find_notifier (self);

  if (act != NULL)
    g_ptr_array_add (
        out, safeguard_finding_new ("notified-elsewhere", act->citations, NULL, "by",
                                    safeguard_reviews_name (self->reviews, act->notifies), NULL));
}

static const char *const danger_facts[] = {"immediate-danger", NULL};

SafeguardTruth
safeguard_incident_ruling_get_danger (SafeguardIncidentRuling *self)
{
  int danger = safeguard_vocabulary_find (self->reviews->vocabulary, danger_facts[0]);

  return danger != SAFEGUARD_NO_FACT ? safeguard_facts_get_flag (self->facts, (guint)danger)
                                     : SAFEGUARD_TRUTH_UNKNOWN;
}

/* Another child may be at risk from whoever harmed this one. */
static void
add_danger (SafeguardIncidentRuling *self, GPtrArray *out)
{
  if (safeguard_incident_ruling_get_danger (self) == SAFEGUARD_TRUTH_PRESENT)
    safeguard_procedure_add_danger (self->reviews->procedure, danger_facts, out);
}

void
safeguard_incident_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardIncidentRuling *self = SAFEGUARD_INCIDENT_RULING (ruling);

  add_danger (self, out);
  safeguard_incident_ruling_add_acts (self, FALSE, out);
  add_notifier (self, out);
  for (guint i = 0; i < self->reviews->criteria->len; i++)
    if (self->states[i] == SAFEGUARD_ROW_STATE_YES)
      add_met (safeguard_incident_ruling_find_closest (self, i),
               g_ptr_array_index (self->reviews->criteria, i), out);
  add_answer (self, out);
  if (safeguard_adult_rule_excludes (self->reviews->adults, NULL, self->facts))
    g_ptr_array_add (out,
                     safeguard_finding_new ("person-is-adult", self->reviews->adults->citations,
                                            NULL, "says", self->reviews->adults->says, NULL));
  add_conditional (self, out);
  safeguard_incident_ruling_add_acts (self, TRUE, out);
  safeguard_started_clocks_add_failures (&self->clocks, out);
  safeguard_ruling_add_matched_events (ruling, out);
}
