/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The parts of a summary that give the steps inside a review. */
#include "safeguard-review-returns-private.h"

#include "safeguard-clock-findings-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-ids-private.h"
#include "safeguard-incident-review-private.h"
#include "safeguard-list-private.h"
#include "safeguard-stage-private.h"
#include "safeguard-summary-rows-private.h"
#include "safeguard-summary-step-private.h"
#include "safeguard-duty-source-private.h"

#include <string.h>

#define RAPID_REVIEW "rapid-review"
#define PUBLICATION "publication"
#define PUBLISH "publish-local-review"
#define MAX_STEPS_SHOWN 4

/* Whether the model suggests a date for the duty that @binding already gives a date for. */
static gboolean
repeats_duty (SafeguardClock *suggestion, SafeguardClock *binding)
{
  return binding->rule->before
         && g_strv_equal ((const char *const *)suggestion->rule->met_by,
                          (const char *const *)binding->rule->met_by);
}

/* Whether @clock is an open duty in one of the stages, or a suggestion that leads up to @binding.
 */
static gboolean
is_open_step (SafeguardClock *clock, SafeguardClock *binding)
{
  if (!safeguard_clock_is_open_suggestion (clock))
    return safeguard_summary_is_owed (clock)
           && safeguard_timescale_rule_tell (clock->rule, "stage") != NULL;
  if (binding == NULL)
    return TRUE;

  /* A suggestion after the binding date would mislead. */
  return clock->dates.due.day <= binding->dates.due.day && !repeats_duty (clock, binding);
}

/* The open steps, earliest first. (transfer container) */
static GPtrArray *
list_steps (const GPtrArray *clocks, SafeguardClock *binding)
{
  GPtrArray *steps = g_ptr_array_new ();

  for (guint i = 0; i < clocks->len; i++)
    {
      SafeguardClock *clock = g_ptr_array_index (clocks, i);

      if (is_open_step (clock, binding))
        g_ptr_array_add (steps, clock);
    }
  g_ptr_array_sort (steps, safeguard_clock_compare_due);

  return steps;
}

static void
append_step (GString *text, const char *act, SafeguardClock *clock)
{
  g_autofree char *day = safeguard_clock_name_due (clock);

  g_string_append (g_string_append (text, text->len > 0 ? " " : ""), act);
  if (clock->state == SAFEGUARD_CLOCK_STATE_PAST_SUGGESTED)
    g_string_append_printf (text, " (the suggested date, %s, has passed).", day);
  else if (clock->state == SAFEGUARD_CLOCK_STATE_OVERDUE)
    g_string_append_printf (text, " today (overdue since %s).", day);
  else if (safeguard_clock_is_open_suggestion (clock))
    g_string_append_printf (text, " by %s (a suggested date).", day);
  else
    g_string_append_printf (text, " by %s.", day);
}

/* The timescale whose date is shown for @step: its own, or the review's if that ends sooner. */
static SafeguardClock *
limit_to_review (SafeguardProceedingRuling *self, SafeguardClock *step)
{
  const char *id = safeguard_timescale_rule_tell (step->rule, "stage");
  int stage = id != NULL ? safeguard_procedure_find_stage (self->procedure, id, NULL)
                         : SAFEGUARD_NO_STAGE;
  SafeguardClock *review = NULL;

  /* A step that counts back from a planned date keeps that date, even if the plan is late. */
  if (stage == SAFEGUARD_NO_STAGE || step->circumstances->given != NULL)
    return step;

  const GArray *ids = safeguard_procedure_get_stage (self->procedure, (guint)stage)->clocks;

  for (guint i = 0; i < self->clocks.clocks->len; i++)
    for (guint j = 0; j < ids->len; j++)
      {
        SafeguardClock *clock = g_ptr_array_index (self->clocks.clocks, i);

        if (safeguard_id_equal (clock->rule->id, g_array_index (ids, const char *, j))
            && safeguard_summary_is_owed (clock)
            && safeguard_timescale_rule_tell (clock->rule, "stage") == NULL
            && (review == NULL || clock->dates.due.day > review->dates.due.day))
          review = clock;
      }

  return review != NULL && review->dates.due.day < step->dates.due.day ? review : step;
}

/* "Working day 8 of 15.", starting with @start. Returns NULL if @clock is not running.
 * (transfer full) */
static char *
count_days (SafeguardClock *clock, const char *start)
{
  int limit = (int)clock->rule->limit.count, day = limit - clock->slack;

  if (clock->state != SAFEGUARD_CLOCK_STATE_RUNNING || clock->slack_unit == NULL
      || clock->rule->limit.unit != SAFEGUARD_UNIT_WORKING_DAYS || day <= 0)
    return NULL;

  SafeguardDayNumber today = safeguard_moment_from_instant (clock->circumstances->at).day;
  SafeguardCounting counting = safeguard_reckon_counting (
      clock->rule, safeguard_timescales_peek_calendar (clock->circumstances->set));

  return safeguard_counting_between (&counting, today - 1, today) > 0
             ? g_strdup_printf ("%s %d of %d.", start, day, limit)
             : g_strdup_printf ("%d of the %d working days %s passed.", day, limit,
                                day == 1 ? "has" : "have");
}

/* Whether the advice to chase the missing returns already says what @clock would. */
static gboolean
is_covered_by_chasing (SafeguardProceedingRuling *self, const SafeguardClock *clock)
{
  if (strcmp (clock->rule->id, SAFEGUARD_CLOCK_AGENCY_RETURNS) != 0)
    return FALSE;

  /* Giving an agency longer does not change the area's own timescale, which can be overdue when no
   * return is. */
  return clock->state != SAFEGUARD_CLOCK_STATE_OVERDUE
         || safeguard_review_has_overdue_return (self);
}

static void
add_rows (SafeguardProceedingRuling *self,
          const GPtrArray *steps,
          gboolean chase,
          gboolean has_checklist,
          SafeguardSummaryParts *out)
{
  g_autoptr (GString) now = g_string_new (NULL);
  g_autoptr (GString) then = g_string_new (NULL);
  SafeguardClock *review = safeguard_review_find_clock (self, RAPID_REVIEW);
  g_autofree char *count = chase && review != NULL ? count_days (review, "Working day") : NULL;

  if (count != NULL)
    g_string_append_printf (now, "%s ", count);
  if (chase)
    safeguard_review_append_missing (self, now);
  for (guint i = 0; i < MIN (steps->len, MAX_STEPS_SHOWN); i++)
    {
      SafeguardClock *clock = g_ptr_array_index (steps, i);

      if (!chase || !is_covered_by_chasing (self, clock))
        append_step (now->len == 0 ? now : then, safeguard_clock_get_name (clock),
                     limit_to_review (self, clock));
    }
  if (now->len > 0)
    safeguard_summary_add_row (out, has_checklist && !chase ? SAFEGUARD_HIDDEN_ROW ("now") : "now",
                               now->str);
  if (then->len > 0)
    safeguard_summary_add_row (out, has_checklist ? SAFEGUARD_HIDDEN_ROW ("then") : "then",
                               then->str);
}

void
safeguard_review_add_timetable (SafeguardProceedingRuling *self,
                                const GPtrArray *clocks,
                                gboolean needs_returns,
                                SafeguardSummaryParts *out)
{
  SafeguardClock *review = safeguard_review_find_clock (self, RAPID_REVIEW);
  g_autoptr (GPtrArray) steps
      = list_steps (clocks, review != NULL && safeguard_summary_is_owed (review) ? review : NULL);

  add_rows (self, steps, needs_returns && self->returns->missing->len > 0, TRUE, out);
}

/* Whether the summary lists sending the report, or publishing it, as a step of its own. */
static gboolean
lists_publication (SafeguardProceedingRuling *self, SafeguardClock *binding)
{
  int publication = safeguard_procedure_find_stage (self->procedure, PUBLICATION, NULL);

  if (binding == NULL)
    return FALSE;
  if (binding->rule->before)
    return TRUE;

  gboolean has_reached_publication
      = publication != SAFEGUARD_NO_STAGE && self->progress->stage >= publication;

  return has_reached_publication && strcmp (binding->rule->id, PUBLISH) == 0;
}

/* A suggested date is not a due date. (transfer full) */
static SafeguardSummaryStep *
make_step (SafeguardProceedingRuling *self, SafeguardClock *clock)
{
  SafeguardClock *due = limit_to_review (self, clock);
  gboolean is_suggested = safeguard_clock_is_open_suggestion (clock);
  g_autofree char *act = g_strconcat (safeguard_clock_get_name (clock), ".", NULL);
  g_autofree char *day = safeguard_clock_name_due (due);
  g_autofree char *by = is_suggested && due->state != SAFEGUARD_CLOCK_STATE_PAST_SUGGESTED
                            ? g_strdup_printf ("suggested by %s", day)
                            : safeguard_summary_say_by (due);

  SafeguardSummaryStep *step
      = safeguard_summary_step_new (act, NULL, by, is_suggested ? 0 : due->dates.due.day, NULL);

  step->rule = g_strdup (clock->rule->id);
  step->clock = g_object_ref (clock);

  return step;
}

/* The report is signed off and shared with the family before it is sent and published. */
static void
insert_steps (SafeguardProceedingRuling *self, const GPtrArray *steps, SafeguardSummaryParts *out)
{
  guint place = 0;

  for (; place < out->steps->len; place++)
    {
      g_autoptr (GDate) due = safeguard_summary_step_get_due_day (out->steps->pdata[place]);

      if (due != NULL)
        break;
    }
  for (guint i = 0; i < MIN (steps->len, MAX_STEPS_SHOWN); i++)
    g_ptr_array_insert (out->steps, (int)(place + i), make_step (self, steps->pdata[i]));
  safeguard_summary_sort_steps (out);
}

static void
cite_rule (SafeguardProceedingRuling *self,
           SafeguardClock *binding,
           const GPtrArray *steps,
           SafeguardSummaryParts *out)
{
  const SafeguardLayers *layers = SAFEGUARD_RULING (self)->layers;
  g_autoptr (GListModel) citations
      = binding != NULL ? safeguard_clock_get_citations (binding)
                        : g_object_ref (safeguard_procedure_get_stage (self->procedure,
                                                                       (guint)self->progress->stage)
                                            ->citations);
  g_autofree char *says = binding != NULL ? g_strdup (safeguard_clock_get_limit (binding)) : NULL;
  guint n_suggested = 0;

  if (binding == NULL
      || !safeguard_summary_set_duty_source (out, layers, binding->rule->id, citations, NULL))
    safeguard_summary_set_rule (out, layers, citations, says, NULL);
  for (guint i = 0; i < steps->len; i++)
    n_suggested += safeguard_clock_is_open_suggestion (g_ptr_array_index (steps, i)) ? 1 : 0;
  if (steps->len == 0)
    return;

  g_autofree char *whose = safeguard_summary_say_whose (layers);
  g_autofree char *sentence
      = n_suggested == steps->len ? g_strdup ("Any earlier dates are suggestions.")
        : n_suggested == 0 ? g_strdup_printf ("Any earlier dates are from %s arrangements.", whose)
                           : NULL;

  if (sentence != NULL)
    {
      safeguard_summary_add_to_rule (out, sentence);
      return;
    }
  for (guint i = 0; i < steps->len; i++)
    if (!safeguard_clock_is_open_suggestion (g_ptr_array_index (steps, i)))
      {
        g_autofree char *own = g_strdup_printf ("The date for '%s' is from %s arrangements.",
                                                safeguard_clock_get_name (steps->pdata[i]), whose);

        safeguard_summary_add_to_rule (out, own);
      }
  safeguard_summary_add_to_rule (out, "The other earlier dates are suggestions.");
}

/* With the steps listed, the headline names the last one. While returns are missing, their row
 * gives the working day instead. */
static void
set_rapid_review_headline (SafeguardClock *clock, gboolean chase, SafeguardSummaryParts *out)
{
  if (clock->state == SAFEGUARD_CLOCK_STATE_OVERDUE)
    return;

  g_autofree char *by = safeguard_summary_say_by (clock);
  g_autofree char *count = chase ? NULL : count_days (clock, "Today is working day");

  g_free (out->headline);
  out->headline = g_strconcat ("Send the rapid review to the national panel ", by, ".",
                               count != NULL ? " " : NULL, count, NULL);
}

void
safeguard_review_tell_steps (SafeguardProceedingRuling *self,
                             SafeguardClock *binding,
                             SafeguardSummaryParts *out)
{
  g_autoptr (GPtrArray) steps = list_steps (self->clocks.clocks, binding);
  gboolean is_rapid = binding != NULL && strcmp (binding->rule->id, RAPID_REVIEW) == 0;
  gboolean needs_returns = self->progress->stage
                           <= safeguard_procedure_find_stage (self->procedure, RAPID_REVIEW, NULL);
  gboolean chase = needs_returns && self->returns->missing->len > 0;

  if (!needs_returns && lists_publication (self, binding))
    insert_steps (self, steps, out);
  else if (!out->ignores_rows)
    add_rows (self, steps, chase, FALSE, out);
  cite_rule (self, binding, steps, out);
  if (needs_returns)
    safeguard_review_tell_returns (self, out);
  if (is_rapid && steps->len > 0)
    set_rapid_review_headline (binding, chase, out);
  for (guint i = 0; i < steps->len; i++)
    {
      SafeguardClock *step = g_ptr_array_index (steps, i);

      if (safeguard_summary_is_owed (step)
          && (step->state == SAFEGUARD_CLOCK_STATE_OVERDUE
              || step->dates.due.day == SAFEGUARD_RULING (self)->at.day))
        out->urgency = MAX (out->urgency, SAFEGUARD_URGENCY_TODAY);
    }
}
