/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists the concern's tasks that have a timescale. */
#include "safeguard-journey-view-internal.h"

#include <string.h>

typedef struct
{
  const SafeguardStrands *strands;
  gboolean has_time;
  gboolean is_partial; /* the record covers only some kinds of work */
  GArray *duties;
} Lister;

static void
clear_duty (gpointer duty)
{
  g_clear_object (&((SafeguardJourneyDuty *)duty)->clock);
}

static gboolean
is_conference (const SafeguardCaseTask *task)
{
  return safeguard_case_limit_find (task->step->rule.id) == SAFEGUARD_CASE_LIMIT_CONFERENCE;
}

/* Whether the date for a conference has passed, and the record does not say if one was needed. */
static gboolean
may_have_missed_conference (const Lister *self, const SafeguardCaseTask *task, gboolean is_missed)
{
  if (!self->has_time || self->is_partial)
    return FALSE;
  if (is_missed)
    return is_conference (task);

  gboolean is_overdue
      = task->ended_by == NULL && task->clock->state == SAFEGUARD_CLOCK_STATE_OVERDUE;

  return is_overdue && is_conference (task)
         && safeguard_casework_find_open (self->strands->casework, "section-47-enquiry") == NULL;
}

static const char *
find_question (const Lister *self, const SafeguardCaseTask *task, gboolean is_missed)
{
  if (may_have_missed_conference (self, task, is_missed))
    return "conference-not-known";
  if (task->ended_by == NULL && g_str_equal (task->step->rule.id, SAFEGUARD_TIMESCALE_MOVED_IN)
      && safeguard_strands_find_open (self->strands, SAFEGUARD_STRAND_PLAN) == NULL)
    return "transfer-conference-not-known";

  return task->ended_by == NULL && task->clock->state == SAFEGUARD_CLOCK_STATE_NOT_ASKED
             ? "step-not-recorded"
             : NULL;
}

/* Whether a later event of a plan that is still open ended the task after its due date. */
static gboolean
was_overtaken (const Lister *self, const SafeguardCaseTask *task)
{
  const SafeguardStrand *plan = safeguard_strands_find_open (self->strands, SAFEGUARD_STRAND_PLAN);

  return plan != NULL && plan == g_hash_table_lookup (self->strands->by_period, task->period)
         && task->ended_by != NULL && !task->is_done
         && task->clock->dates.due.day < task->ended_by->at.day;
}

static void
add_task (Lister *self, const SafeguardCaseTask *task)
{
  const SafeguardClock *clock = task->clock;
  gboolean is_expiry = task->timescale->kind == SAFEGUARD_TIMESCALE_KIND_EXPIRY;
  gboolean is_unsure = clock->state == SAFEGUARD_CLOCK_STATE_NOT_ASKED;
  gboolean is_undone
      = task->ended_by != NULL && !task->is_done && !(is_expiry && task->ended_by->type == NULL);
  gboolean is_missed = is_undone && task->is_dropped && !task->step->is_implied
                       && clock->state == SAFEGUARD_CLOCK_STATE_OVERDUE
                       && clock->dates.due.day < task->ended_by->at.day;
  gboolean was_probably_done = is_unsure || task->step->is_implied;
  gboolean was_replaced = !task->is_dropped && !is_expiry;

  if (is_undone && was_probably_done)
    return;
  /* A child in a council's returns must get the same duties as in the caseload, which lists a
   * replaced one as not applicable. */
  if (is_undone && was_replaced && !self->is_partial)
    return;

  SafeguardJourneyDuty duty
      = {.strand = g_hash_table_lookup (self->strands->by_period, task->period),
         .question = find_question (self, task, is_missed),
         .is_next = task->ended_by == NULL && !is_expiry && !is_unsure};
  gboolean has_namesake
      = duty.strand != NULL && self->strands->latest[duty.strand->kind]->number > 1;
  gboolean can_be_late = self->has_time && !is_undone;

  duty.missed = is_missed && duty.question == NULL;
  /* The concern's own clock is shared, unless it needs another state or name. */
  if (can_be_late && !has_namesake)
    duty.clock = g_object_ref (task->clock);
  else
    duty.clock
        = safeguard_casework_make_clock (self->strands->casework, task, can_be_late && !is_unsure);
  if (is_undone)
    duty.clock->state = SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE;
  if (has_namesake)
    {
      g_autofree char *name
          = g_strdup_printf ("%s (%s)", safeguard_clock_get_name (duty.clock), duty.strand->label);

      safeguard_clock_give_name (duty.clock, name);
    }
  g_array_append_val (self->duties, duty);
}

/* Asks about work that the record could not show, with the date on which it would be due. */
static void
add_unknown (Lister *self, SafeguardCaseTask task)
{
  task.timescale = task.step->timescale;

  SafeguardJourneyDuty duty
      = {safeguard_casework_make_clock (self->strands->casework, &task, FALSE),
         g_hash_table_lookup (self->strands->by_period, task.period), "step-not-recorded", -1};

  g_array_append_val (self->duties, duty);
}

/* A referral from before the record starts may already have been assessed. If nothing followed it,
 * ask, because silence would imply that nothing is due. */
static void
ask_for_earlier_assessment (Lister *self, const SafeguardJourney *journey)
{
  const SafeguardStrand *referral
      = safeguard_strands_find_open (self->strands, SAFEGUARD_STRAND_REFERRAL);
  const GPtrArray *entries = self->strands->casework->entries;

  if (referral == NULL || referral->from >= journey->since
      || (journey->held & 1u << SAFEGUARD_CASE_KNOWS_ASSESSMENTS) == 0)
    return;
  for (guint i = referral->entry->position; i < entries->len; i++)
    if (safeguard_case_entry_get_step (entries->pdata[i]) > SAFEGUARD_STEP_DECISION)
      return;
  for (const SafeguardCaseTask *task = referral->period->tasks; task != NULL;
       task = task->next_of_period)
    if (task->timescale != NULL
        && safeguard_case_limit_find (task->step->rule.id) == SAFEGUARD_CASE_LIMIT_ASSESSMENT)
      add_unknown (self, *task);
}

static int
compare_begun (gconstpointer a, gconstpointer b)
{
  const SafeguardClock *one = ((const SafeguardJourneyDuty *)a)->clock;
  const SafeguardClock *other = ((const SafeguardJourneyDuty *)b)->clock;
  int order = safeguard_moment_compare (&one->started, &other->started);

  return order != 0 ? order : strcmp (one->rule->id, other->rule->id);
}

GArray *
safeguard_journey_list_duties (const SafeguardStrands *strands,
                               const SafeguardJourney *journey,
                               gboolean has_time)
{
  Lister self = {strands, has_time, journey != NULL && journey->held != 0,
                 g_array_new (FALSE, FALSE, sizeof (SafeguardJourneyDuty))};
  const GPtrArray *tasks = strands->casework->tasks;
  int place = 0;

  g_array_set_clear_func (self.duties, clear_duty);
  for (guint i = 0; i < tasks->len; i++)
    {
      const SafeguardCaseTask *task = tasks->pdata[i];

      if (safeguard_concern_shows_clock (task)
          && task->clock->state == SAFEGUARD_CLOCK_STATE_NOT_ASKED && was_overtaken (&self, task))
        add_unknown (&self, *task);
      else if (safeguard_concern_shows_clock (task))
        add_task (&self, task);
      else if (task->ended_by == NULL && task->is_unknown && task->step->timescale != NULL)
        add_unknown (&self, *task);
    }
  if (self.is_partial)
    ask_for_earlier_assessment (&self, journey);
  g_array_sort (self.duties, compare_begun);
  for (guint i = 0; i < self.duties->len; i++)
    if (g_array_index (self.duties, SafeguardJourneyDuty, i).place == 0)
      g_array_index (self.duties, SafeguardJourneyDuty, i).place = place++;

  return self.duties;
}
