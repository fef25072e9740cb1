/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the tasks that have waited too long, although they are not urgent and cannot be overdue.
 * Only the oldest open task of each step is checked. */
#include "safeguard-casework-private.h"

static const char *
find_limit (const SafeguardCasework *self, const SafeguardCaseTask *task)
{
  const SafeguardCaseworkStep *step = task->step;

  if (step->suggests != NULL && task->suggested == 0)
    return NULL;
  if (step->drifts_after == NULL && step->suggests == NULL)
    step = self->rules->other;
  return step != NULL ? safeguard_casework_choose (self, step->drifts_after, NULL) : NULL;
}

SafeguardDayNumber
safeguard_casework_find_drift_day (const SafeguardCasework *self, const SafeguardCaseTask *task)
{
  if (task->urgency >= SAFEGUARD_URGENCY_TODAY
      || (task->timescale != NULL && task->timescale->limit.unit != SAFEGUARD_UNIT_NONE)
      || safeguard_casework_is_quiet (self, task) || safeguard_casework_is_awaited (self, task))
    return 0;

  SafeguardDayNumber from = MAX (MAX (task->from.day, task->suggested),
                                 MAX (task->entry->imported_on, self->delay_reviewed));

  /* Nobody could tick a task in the previous system. */
  if (task->act == NULL && task->report == NULL)
    from = MAX (from, self->moved_on);
  if (task->reopened_by != NULL)
    from = MAX (from, task->reopened_by->at.day);

  SafeguardDayNumber last
      = safeguard_case_task_count (task, safeguard_moment_from_day (from), find_limit (self, task));

  return last != 0 ? last + 1 : 0;
}

static SafeguardCaseTask *
peek_oldest (const SafeguardCasework *self, guint queue)
{
  const GList *link = ((const SafeguardCaseQueue *)self->queues->pdata[queue])->tasks.head;

  return link != NULL ? link->data : NULL;
}

const SafeguardCaseTask *
safeguard_casework_mark_drift (SafeguardCasework *self)
{
  const SafeguardCaseTask *first = NULL;
  SafeguardDayNumber first_day = 0;

  for (guint i = 0; i < self->queues->len; i++)
    {
      SafeguardCaseTask *task = peek_oldest (self, i);
      SafeguardDayNumber day = task != NULL && !task->is_drifting && task->suggested < self->at.day
                                   ? safeguard_casework_find_drift_day (self, task)
                                   : 0;

      if (day == 0 || day > self->at.day)
        continue;
      task->is_drifting = TRUE;
      if (first == NULL || day < first_day)
        {
          first = task;
          first_day = day;
        }
    }
  return first;
}

SafeguardCaseTask *
safeguard_casework_find_drifting (const SafeguardCasework *self)
{
  for (guint i = 0; i < self->queues->len; i++)
    if (peek_oldest (self, i) != NULL && peek_oldest (self, i)->is_drifting)
      return peek_oldest (self, i);
  return NULL;
}

void
safeguard_casework_reset_drift (SafeguardCasework *self)
{
  SafeguardCaseTask *task;

  while ((task = safeguard_casework_find_drifting (self)) != NULL)
    task->is_drifting = FALSE;
  self->delay_reviewed = self->at.day;
}
