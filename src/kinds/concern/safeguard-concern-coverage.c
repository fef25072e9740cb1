/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A journey can cover only some types of activity, as a census does. It cannot show whether other
 * work was done, so that work is left off its checklist. */
#include "safeguard-concern-coverage-private.h"

#define COVERAGE_KEY "safeguard-concern-coverage"

void
safeguard_concern_set_coverage (SafeguardArea *area, SafeguardJourneyRuling *journey)
{
  g_object_set_data_full (G_OBJECT (area), COVERAGE_KEY, g_object_ref (journey), g_object_unref);
}

/* (transfer full) */
static char *
make_key (const SafeguardClock *clock)
{
  return g_strdup_printf ("%s %u", clock->rule->id, clock->started.day);
}

/* (transfer full) */
static GHashTable *
index_duties (const SafeguardJourneyRuling *journey)
{
  GHashTable *duties = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < journey->owed->len; i++)
    {
      const SafeguardJourneyDuty *duty = &g_array_index (journey->owed, SafeguardJourneyDuty, i);

      if (!duty->unknown && !duty->missed)
        g_hash_table_insert (duties, make_key (duty->clock), duty->clock);
    }

  return duties;
}

/* The response to a report always stays, and so does the end of emergency protection. */
static gboolean
can_leave_out (const SafeguardCaseTask *task)
{
  return task->ended_by == NULL && task->report == NULL
         && (task->timescale != NULL ? task->timescale->kind != SAFEGUARD_TIMESCALE_KIND_EXPIRY
                                     : task->urgency != SAFEGUARD_URGENCY_NOW);
}

/* A task with no timescale goes with the timescales of its stage, or else of its entry. */
static gpointer
get_owner (const SafeguardCaseTask *task)
{
  return task->period != NULL ? (gpointer)task->period : (gpointer)task->entry->event;
}

/* Work that ended before the record starts still looks open, so the next round started no task.
 * This gives the last task of a step the journey's later clock. Returns whether there is one. */
static gboolean
use_later_round (SafeguardCaseTask *task, GHashTable *duties)
{
  SafeguardClock *first = NULL;
  GHashTableIter iter;
  gpointer value;

  g_hash_table_iter_init (&iter, duties);
  while (task == task->queue->last && g_hash_table_iter_next (&iter, NULL, &value))
    {
      SafeguardClock *clock = value;

      if (g_str_equal (clock->rule->id, task->clock->rule->id)
          && clock->started.day > task->clock->started.day
          && (clock->state == SAFEGUARD_CLOCK_STATE_RUNNING
              || clock->state == SAFEGUARD_CLOCK_STATE_OVERDUE)
          && (first == NULL || clock->started.day < first->started.day))
        first = clock;
    }

  return first != NULL && g_set_object (&task->clock, first);
}

void
safeguard_concern_apply_coverage (SafeguardConcernFile *file)
{
  const SafeguardJourneyRuling *journey
      = g_object_get_data (G_OBJECT (file->result->context.area), COVERAGE_KEY);

  if (journey == NULL)
    return;

  g_autoptr (GHashTable) duties = index_duties (journey);
  g_autoptr (GHashTable) covered = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) uncovered = g_hash_table_new (NULL, NULL);
  GPtrArray *tasks = file->casework->tasks;
  guint n = 0;

  for (guint i = 0; i < tasks->len; i++)
    {
      SafeguardCaseTask *task = tasks->pdata[i];

      if (task->clock == NULL || !can_leave_out (task))
        continue;

      g_autofree char *key = make_key (task->clock);
      GHashTable *set = g_hash_table_contains (duties, key) ? covered : uncovered;

      g_hash_table_add (set == uncovered && use_later_round (task, duties) ? covered : set, task);
      g_hash_table_add (set, task->entry->event);
      g_hash_table_add (set, get_owner (task));
    }
  for (guint i = 0; i < tasks->len; i++)
    {
      SafeguardCaseTask *task = tasks->pdata[i];
      gpointer key = task->clock != NULL ? task : get_owner (task);

      if (can_leave_out (task) && g_hash_table_contains (uncovered, key)
          && !g_hash_table_contains (covered, key))
        {
          g_queue_unlink (&task->queue->tasks, &task->link);
          g_clear_object (&task->clock);
        }
      else
        tasks->pdata[n++] = task;
    }
  g_ptr_array_set_size (tasks, (int)n);
}
