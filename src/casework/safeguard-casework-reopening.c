/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Brings back tasks that ended without being done. */
#include "safeguard-casework-internal.h"

void
safeguard_casework_resume_task (SafeguardCasework *self, SafeguardCaseTask *task)
{
  if (task->is_dropped)
    g_queue_unlink (&task->queue->dropped, &task->link);
  g_queue_push_tail_link (&task->queue->tasks, &task->link);
  self->n_resumed++;
  task->ended_by = NULL;
  safeguard_casework_note_revival (self, task);
  task->is_dropped = task->is_drifting = task->is_in_backlog = FALSE;
  if (task->report == NULL || !task->step->is_response)
    return;
  safeguard_casework_count_response (self, task->report, 1);
  task->report->is_dismissed = FALSE;
  safeguard_casework_restore_warning (self, task->report);
}

static void
mark_reopened (SafeguardCasework *self, SafeguardCaseTask *task, SafeguardCaseEntry *entry)
{
  if (task->reopened_by == NULL)
    g_ptr_array_add (self->reopened, task);
  task->reopened_by = entry;
  task->period = NULL;
  entry->has_effect = TRUE;
}

static void
reopen (SafeguardCasework *self, SafeguardCaseTask *task)
{
  if (task->is_done || safeguard_casework_is_stopped (self, task->queue->item)
      || (task->report == NULL && task->timescale != NULL
          && task->timescale->kind != SAFEGUARD_TIMESCALE_KIND_DUTY))
    return;
  if (task->ended_by == NULL)
    {
      task->early_reopening = self->entry;
      return;
    }
  safeguard_casework_resume_task (self, task);
  mark_reopened (self, task, self->entry);
}

gboolean
safeguard_casework_keep_reopened (SafeguardCasework *self, SafeguardCaseTask *task)
{
  if (task->early_reopening == NULL || self->entry->entered > task->early_reopening->entered)
    return FALSE;
  mark_reopened (self, task, g_steal_pointer (&task->early_reopening));
  return TRUE;
}

/* An item's id leaves out the entry if it was the first to start that timescale. */
static const char *
find_start (const SafeguardCasework *self, const char *id)
{
  const SafeguardCaseEntry *first = NULL;

  if (safeguard_case_tick_get_start (id) != NULL)
    return safeguard_case_tick_get_start (id);
  for (guint i = 0; i < self->tasks->len; i++)
    {
      const SafeguardCaseTask *task = self->tasks->pdata[i];

      if (!task->is_done && task->entry->event != NULL && g_str_equal (task->queue->item, id)
          && (first == NULL || task->entry->entered < first->entered))
        first = task->entry;
    }
  return first != NULL ? safeguard_event_get_id (first->event) : NULL;
}

void
safeguard_casework_reopen_tasks (SafeguardCasework *self)
{
  const char *id = self->entry->reopens, *start = find_start (self, id);

  for (guint i = 0; start != NULL && i < self->tasks->len; i++)
    {
      SafeguardCaseTask *task = self->tasks->pdata[i];

      if (task->entry->event != NULL && safeguard_case_tick_is_for (id, task->queue->item)
          && g_str_equal (safeguard_event_get_id (task->entry->event), start))
        reopen (self, task);
    }
}

void
safeguard_casework_name_entry (SafeguardCasework *self, SafeguardCaseEntry *entry)
{
  entry->named_by = self->entry;
  for (guint i = 0; i < self->reopened->len; i++)
    {
      SafeguardCaseTask *task = self->reopened->pdata[i];

      if (task->ended_by != NULL)
        continue;
      g_ptr_array_add (self->touched, task);
      if (task->reopened_by != entry || task->report == NULL)
        continue;
      safeguard_casework_list_report (self, task->report);
      if (task->step->is_response)
        safeguard_casework_name_report (self, task->report);
    }
}
