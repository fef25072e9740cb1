/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Limits a concern's tasks to the types of activity that its journey covers. */
/* A journey can cover only some types of activity, as a census does. It cannot show whether other
 * work was done, so that work is left out. The caseload's rules for missing data say which
 * assessments, conferences, reviews and visits it does show. */
#include "safeguard-concern-internal.h"

#include "area/safeguard-area-record-private.h"
#include "safeguard-case-gather-private.h"

#define KNOWS(what) (1u << SAFEGUARD_CASE_KNOWS_##what)

/* (transfer full) (element-type SafeguardCaseDuty) */
static GArray *
list_duties (const SafeguardCoverage *self, const SafeguardCasework *casework)
{
  g_autoptr (SafeguardStrands) strands = safeguard_strands_new (casework, TRUE);
  g_autoptr (GArray) rows = safeguard_strands_list_rows (strands);
  SafeguardCaseYear year = {self->since, casework->at.day};
  SafeguardCaseEvaluator evaluator = {
      .rules = self->rules,
      .year = &year,
      .knows = self->held,
      .reviews_since = (self->held & SAFEGUARD_HELD_EARLIER_REVIEWS) != 0 ? 0 : self->since,
      .rows = rows,
      .duties = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseDuty)),
      .has_reviews_of_years = (self->held & KNOWS (CARE_REVIEWS)) != 0,
  };

  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardCaseRow *row = &g_array_index (rows, SafeguardCaseRow, i);

      if (row->kind == SAFEGUARD_CASE_CARE
          && (self->held & (SAFEGUARD_HELD_LATEST_VISIT | KNOWS (EVERY_VISIT)))
                 == SAFEGUARD_HELD_LATEST_VISIT)
        row->says |= SAFEGUARD_CASE_VISITS_KNOWN;
    }
  safeguard_case_gather (rows, year.to);
  safeguard_case_evaluate (&evaluator);

  return evaluator.duties;
}

/* The first entry on or after @day, or otherwise the last. */
static const SafeguardCaseEntry *
find_entry (const SafeguardCasework *casework, SafeguardDayNumber day)
{
  guint i = 0;

  while (i + 1 < casework->entries->len
         && ((SafeguardCaseEntry *)casework->entries->pdata[i])->at.day < day)
    i++;

  return casework->entries->pdata[i];
}

static gboolean
is_task_of (const SafeguardCaseTask *task, const SafeguardCaseDuty *duty)
{
  if (task->from.day != duty->from || task->timescale == NULL)
    return FALSE;

  SafeguardCaseLimit limit = safeguard_case_limit_find (task->step->rule.id);

  /* The task has the interval for the type of placement. */
  if (limit == SAFEGUARD_CASE_LIMIT_LASTING_VISIT)
    limit = SAFEGUARD_CASE_LIMIT_LATER_VISIT;

  return limit == duty->limit && (task->ended_by == NULL) == safeguard_case_duty_is_open (duty)
         && (task->is_done ? task->ended_by->at.day : 0) == duty->done;
}

/* Adds the duty's task to the set @shown. If a missing event kept the task from starting or ending,
 * it makes a new one. */
static void
show_duty (SafeguardCasework *casework, const SafeguardCaseDuty *duty, GHashTable *shown)
{
  const SafeguardCaseworkStep *step = safeguard_casework_rules_find (
      casework->rules, SAFEGUARD_CASEWORK_STEPS, safeguard_case_limit_get_timescale (duty->limit));

  if (duty->from == 0 || duty->state == SAFEGUARD_CASE_STATE_NOT_REQUIRED || step == NULL
      || step->timescale == NULL)
    return;

  SafeguardCaseTask *task = NULL;

  for (guint i = 0; task == NULL && i < casework->tasks->len; i++)
    if (is_task_of (casework->tasks->pdata[i], duty)
        && !g_hash_table_contains (shown, casework->tasks->pdata[i]))
      task = casework->tasks->pdata[i];
  if (task == NULL)
    task = safeguard_casework_add_task (casework, step, find_entry (casework, duty->from),
                                        duty->from);
  if (task->ended_by == NULL && !safeguard_case_duty_is_open (duty))
    {
      task->is_done = duty->done != 0;
      task->is_dropped = duty->state == SAFEGUARD_CASE_STATE_MISSED;
      task->ended_by = find_entry (casework, task->is_done      ? duty->done
                                             : task->is_dropped ? duty->due + 1
                                                                : duty->from);
      g_queue_unlink (&task->queue->tasks, &task->link);
    }
  g_hash_table_add (shown, task);
}

/* The caseload merges referrals of the same day, but each has its own task in a journey. */
static void
show_twins (const GPtrArray *tasks, const SafeguardCaseDuty *duty, GHashTable *shown)
{
  if (duty->limit != SAFEGUARD_CASE_LIMIT_ASSESSMENT || !safeguard_case_duty_is_open (duty))
    return;
  for (guint i = 0; i < tasks->len; i++)
    if (is_task_of (tasks->pdata[i], duty))
      g_hash_table_add (shown, tasks->pdata[i]);
}

/* For a task with a timescale that list_duties() did not show. */
static gboolean
is_covered (const SafeguardCoverage *self, const SafeguardCaseTask *task)
{
  static const struct
  {
    const char *data;
    guint32 held;
  } needs[] = {
      {"decisions", SAFEGUARD_HELD_DECISIONS},
      {"enquiries", SAFEGUARD_HELD_ENQUIRIES},
      {"core-groups", SAFEGUARD_HELD_CORE_GROUPS},
      {"conferences", KNOWS (CONFERENCES)},
      {"health", 0},
  };
  const char *id = task->step->rule.id;
  SafeguardCaseLimit limit = safeguard_case_limit_find (id);

  if (limit != SAFEGUARD_CASE_LIMIT_N)
    return safeguard_case_limit_get_duty (limit) == SAFEGUARD_CASE_DUTY_CARE_VISIT
               ? (self->held & KNOWS (EVERY_VISIT)) != 0
               : limit >= SAFEGUARD_CASE_LIMIT_PLAN_VISIT
                     && (self->held & SAFEGUARD_HELD_NO_PLAN_VISITS) == 0
                     && safeguard_case_entry_get_field (task->ended_by, "latest") == NULL;
  /* Councils' files give only the conference's date, which is then used for the move too. */
  if (g_str_equal (id, SAFEGUARD_TIMESCALE_MOVED_IN) && task->is_done
      && task->ended_by->at.day == task->from.day)
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (needs); i++)
    if (safeguard_journey_timescale_has (id, "needs", needs[i].data))
      return (self->held & needs[i].held) != 0;

  return TRUE;
}

/* The response to a report always stays, and so does the end of emergency protection. */
static gboolean
can_leave_out (const SafeguardCaseTask *task)
{
  return task->report == NULL
         && (task->timescale != NULL
                 ? task->timescale->kind != SAFEGUARD_TIMESCALE_KIND_EXPIRY
                 : task->ended_by == NULL && task->urgency != SAFEGUARD_URGENCY_NOW);
}

/* A task with no timescale goes with the timescales of its stage, or else of its entry. */
static gpointer
get_owner (const SafeguardCaseTask *task)
{
  return task->period != NULL ? (gpointer)task->period : (gpointer)task->entry->event;
}

void
safeguard_concern_apply_coverage (SafeguardConcernFile *file)
{
  const SafeguardCoverage *self = &file->result->context.asked.coverage;

  if (self->held == 0)
    return;

  g_autoptr (GArray) duties = list_duties (self, file->casework);
  g_autoptr (GHashTable) covered = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) uncovered = g_hash_table_new (NULL, NULL);
  GPtrArray *tasks = file->casework->tasks;
  guint n = 0;

  for (guint i = 0; i < duties->len; i++)
    show_duty (file->casework, &g_array_index (duties, SafeguardCaseDuty, i), covered);
  for (guint i = 0; i < duties->len; i++)
    show_twins (tasks, &g_array_index (duties, SafeguardCaseDuty, i), covered);
  for (guint i = 0; i < tasks->len; i++)
    {
      SafeguardCaseTask *task = tasks->pdata[i];

      if (task->timescale == NULL || !can_leave_out (task))
        continue;

      GHashTable *set
          = g_hash_table_contains (covered, task) || is_covered (self, task) ? covered : uncovered;

      /* If the record covers some work but never mentions it, that work was not done. */
      if (task->clock == NULL || task->clock->state == SAFEGUARD_CLOCK_STATE_NOT_ASKED)
        {
          g_clear_object (&task->clock);
          task->clock = safeguard_casework_make_clock (file->casework, task, TRUE);
        }
      g_hash_table_add (set, task);
      if (task->ended_by != NULL)
        continue;
      g_hash_table_add (set, task->entry->event);
      g_hash_table_add (set, get_owner (task));
    }
  for (guint i = 0; i < tasks->len; i++)
    {
      SafeguardCaseTask *task = tasks->pdata[i];
      gpointer key = task->timescale != NULL ? task : get_owner (task);

      if (!can_leave_out (task) || !g_hash_table_contains (uncovered, key)
          || g_hash_table_contains (covered, key))
        {
          tasks->pdata[n++] = task;
          continue;
        }
      if (task->ended_by == NULL)
        g_queue_unlink (&task->queue->tasks, &task->link);
      g_clear_object (&task->clock);
    }
  g_ptr_array_set_size (tasks, (int)n);
}
