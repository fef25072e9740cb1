/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Rules out a whole queue of open tasks at once. Trying each task against each entry would take
 * quadratic time in a record where tasks are never finished. */
#include "safeguard-casework-private.h"

/* It is quicker to try a few tasks one by one. */
#define MIN_BACKLOG 4

/* For how many of a queue's tasks a condition holds. */
typedef enum
{
  FOR_NONE,
  FOR_SOME, /* or it cannot be known without trying them */
  FOR_ALL,
} Extent;

static Extent find_extent (const SafeguardCasework *self,
                           const SafeguardCaseQueue *queue,
                           const SafeguardWhen *when);

static Extent
find_extent_of_list (const SafeguardCasework *self,
                     const SafeguardCaseQueue *queue,
                     const SafeguardWhen *list)
{
  Extent decisive = list->type == SAFEGUARD_WHEN_ALL ? FOR_NONE : FOR_ALL;
  Extent extent = FOR_ALL - decisive;

  if (safeguard_casework_lacks_words (self, list))
    return FOR_NONE;
  for (const SafeguardWhen *part = list->first; part != NULL && extent != decisive;
       part = part->next)
    {
      Extent own = find_extent (self, queue, part);

      extent = decisive == FOR_NONE ? MIN (extent, own) : MAX (extent, own);
    }
  return list->type == SAFEGUARD_WHEN_NONE ? FOR_ALL - extent : extent;
}

/* The entry being read must not have touched any of the tasks. @when may be NULL. */
static Extent
find_extent (const SafeguardCasework *self,
             const SafeguardCaseQueue *queue,
             const SafeguardWhen *when)
{
  if (when == NULL)
    return FOR_NONE;
  switch (when->type)
    {
    case SAFEGUARD_WHEN_ALL:
    case SAFEGUARD_WHEN_ANY:
    case SAFEGUARD_WHEN_NONE:
      return find_extent_of_list (self, queue, when);
    case SAFEGUARD_WHEN_NAMED:
    case SAFEGUARD_WHEN_REVISED:
    case SAFEGUARD_WHEN_WITHDRAWN:
    case SAFEGUARD_WHEN_STAGE_CLOSED:
      return FOR_NONE;
    case SAFEGUARD_WHEN_STARTED_WITH:
      return (queue->remembered >> when->value & 1) == 0     ? FOR_NONE
             : (queue->unremembered >> when->value & 1) == 0 ? FOR_ALL
                                                             : FOR_SOME;
    default:
      if (when->type > SAFEGUARD_WHEN_STARTED_WITH)
        return FOR_SOME;
      return safeguard_casework_holds (self, when, NULL) ? FOR_ALL : FOR_NONE;
    }
}

static gboolean
has_open_task_of (const GPtrArray *tasks, const SafeguardCaseQueue *queue)
{
  for (guint i = 0; i < tasks->len; i++)
    {
      const SafeguardCaseTask *task = tasks->pdata[i];

      if (task->queue == queue && task->ended_by == NULL)
        return TRUE;
    }
  return FALSE;
}

/* Whether the entry could end a task for a reason other than its step's conditions. */
static gboolean
may_end_otherwise (const SafeguardCasework *self, const SafeguardCaseQueue *queue)
{
  const SafeguardCaseEntry *entry = self->entry;
  gboolean is_asked_ending
      = safeguard_casework_said_any (self, &queue->asked_endings)
        || (entry->rule == NULL
            && safeguard_word_set_has (&queue->asked_endings, SAFEGUARD_NO_WORD));
  gboolean may_be_act = queue->step->act == NULL && (is_asked_ending || queue->has_other_act);
  gboolean ends_many = safeguard_casework_is (self, SAFEGUARD_TERM_ENDS_EVERYTHING)
                       || safeguard_casework_is (self, SAFEGUARD_TERM_WAIT_ENDS);
  gboolean has_special_task = queue->step->stage != NULL || has_open_task_of (self->touched, queue)
                              || has_open_task_of (self->reopened, queue);

  return entry->type == NULL || entry->tick != NULL || may_be_act || ends_many || has_special_task;
}

void
safeguard_case_queue_summarise_task (SafeguardCaseQueue *self, const SafeguardCaseTask *task)
{
  self->remembered |= task->remembered;
  self->unremembered |= ~task->remembered;
  self->has_other_act
      |= task->act != NULL && (task->asked == NULL || task->act != task->asked->step->event);
}

gboolean
safeguard_casework_can_skip_queue (const SafeguardCasework *self, const SafeguardCaseQueue *queue)
{
  return queue->tasks.length >= MIN_BACKLOG && !may_end_otherwise (self, queue)
         && find_extent (self, queue, queue->step->done_by) == FOR_NONE
         && find_extent (self, queue, queue->step->ended_by) == FOR_NONE;
}
