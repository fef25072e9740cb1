/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Rules out a queue's older open tasks, its backlog, by testing one sample of each kind. Trying
 * each task against each entry would take quadratic time in a record where tasks are never
 * finished. */
#include "safeguard-casework-internal.h"

/* The latest tasks are the likeliest to end, so they are always tried one by one. */
#define N_RECENT 3

/* What some of a backlog's tasks have in common. */
struct _SafeguardTaskSample
{
  SafeguardCaseReport report; /* only its signs, meaning and responses. It may have no answer */
  const SafeguardAskedStep *asked;
  const char *act;
  guint64 remembered;
  guint n_tasks;
  /* Of any that it has had: the latest start, and the last of their reports in the order of
   * reading.
   */
  SafeguardDayNumber last_start;
  guint last_report;
  SafeguardTaskSample *next;
};

/* --- testing a sample */

static SafeguardExtent
find_extent_of_list (const SafeguardCasework *self,
                     const SafeguardWhen *list,
                     const SafeguardTaskSample *sample)
{
  SafeguardExtent decisive
      = list->type == SAFEGUARD_WHEN_ALL ? SAFEGUARD_FOR_NONE : SAFEGUARD_FOR_ALL;
  SafeguardExtent extent = SAFEGUARD_FOR_ALL - decisive;

  if (safeguard_casework_lacks_words (self, list))
    return SAFEGUARD_FOR_NONE;
  for (const SafeguardWhen *part = list->first; part != NULL && extent != decisive;
       part = part->next)
    {
      SafeguardExtent own = safeguard_casework_find_extent (self, part, sample);

      extent = decisive == SAFEGUARD_FOR_NONE ? MIN (extent, own) : MAX (extent, own);
    }
  return list->type == SAFEGUARD_WHEN_NONE ? SAFEGUARD_FOR_ALL - extent : extent;
}

/* For a condition about a task or its report, which the entry being read has not touched. */
static SafeguardExtent
test_sample (const SafeguardCasework *self,
             const SafeguardWhen *when,
             const SafeguardTaskSample *sample)
{
  const SafeguardCaseReport *report = &sample->report;
  SafeguardWhenSubject subject = {report->meaning.answer != NULL ? report : NULL, &report->meaning,
                                  sample->asked, .remembered = sample->remembered};

  switch (when->type)
    {
    case SAFEGUARD_WHEN_NAMED:
    case SAFEGUARD_WHEN_REVISED:
    case SAFEGUARD_WHEN_WITHDRAWN:
    case SAFEGUARD_WHEN_STAGE_CLOSED:
      return SAFEGUARD_FOR_NONE;
    case SAFEGUARD_WHEN_STARTED_WITHIN:
      return self->at.day > sample->last_start + when->value ? SAFEGUARD_FOR_NONE
                                                             : SAFEGUARD_FOR_SOME;
    case SAFEGUARD_WHEN_WITH_REFERRAL:
      return self->last_report != NULL && self->last_report->position > sample->last_report
                 ? SAFEGUARD_FOR_NONE
                 : SAFEGUARD_FOR_SOME;
    case SAFEGUARD_WHEN_STARTED_WITH:
    case SAFEGUARD_WHEN_ASKED:
    case SAFEGUARD_WHEN_URGENCY:
    case SAFEGUARD_WHEN_PART_OF_RESPONSE:
    case SAFEGUARD_WHEN_OUTLASTS_CLOSURE:
    case SAFEGUARD_WHEN_OVERTAKEN:
    case SAFEGUARD_WHEN_FLAG:
    case SAFEGUARD_WHEN_SEVERITY:
    case SAFEGUARD_WHEN_KIND:
    case SAFEGUARD_WHEN_ONLY:
    case SAFEGUARD_WHEN_SIGN:
    case SAFEGUARD_WHEN_STEP_FOR:
    case SAFEGUARD_WHEN_ASKS:
    case SAFEGUARD_WHEN_ANSWERED:
      return safeguard_casework_holds (self, when, &subject) ? SAFEGUARD_FOR_ALL
                                                             : SAFEGUARD_FOR_NONE;
    default:
      return SAFEGUARD_FOR_SOME;
    }
}

SafeguardExtent
safeguard_casework_find_extent (const SafeguardCasework *self,
                                const SafeguardWhen *when,
                                const SafeguardTaskSample *sample)
{
  if (when == NULL)
    return SAFEGUARD_FOR_NONE;
  if (when->type <= SAFEGUARD_WHEN_NONE)
    return find_extent_of_list (self, when, sample);
  if (when->type < SAFEGUARD_WHEN_STARTED_WITH)
    return safeguard_casework_holds (self, when, NULL) ? SAFEGUARD_FOR_ALL : SAFEGUARD_FOR_NONE;
  if (when->type == SAFEGUARD_WHEN_CONSIDERED && !self->entry->is_limited)
    return SAFEGUARD_FOR_ALL;
  return sample != NULL ? test_sample (self, when, sample) : SAFEGUARD_FOR_SOME;
}

/* --- sorting tasks into samples */

/* Either may be NULL. */
static gboolean
are_same_signs (const GArray *a, const GArray *b)
{
  if (a == NULL || b == NULL || a->len != b->len)
    return a == b;
  for (guint i = 0; i < a->len; i++)
    {
      const SafeguardCaseSign *one = &g_array_index (a, SafeguardCaseSign, i),
                              *other = &g_array_index (b, SafeguardCaseSign, i);

      if (one->severity != other->severity || !g_str_equal (one->id, other->id))
        return FALSE;
    }
  return TRUE;
}

static gboolean
is_like (const SafeguardCaseTask *task, const SafeguardTaskSample *sample)
{
  const SafeguardCaseReport *one = task->report, *other = &sample->report;

  if (task->remembered != sample->remembered || g_strcmp0 (task->act, sample->act) != 0)
    return FALSE;
  if (one == NULL || other->meaning.answer == NULL)
    return one == NULL && other->meaning.answer == NULL;
  return one->meaning.flags == other->meaning.flags
         && (one->n_responses == 0) == (other->n_responses == 0)
         && are_same_signs (one->signs, other->signs)
         && safeguard_case_report_means (other, one->meaning)
         && (task->asked != NULL && sample->asked != NULL
                 ? safeguard_asked_step_equal (task->asked, sample->asked)
                 : task->asked == sample->asked);
}

static void
sort_task (SafeguardCasework *self, SafeguardCaseTask *task)
{
  SafeguardTaskSample **place = &task->queue->samples;

  while (*place != NULL && ((*place)->n_tasks == 0 || !is_like (task, *place)))
    if ((*place)->n_tasks == 0)
      *place = (*place)->next;
    else
      place = &(*place)->next;
  if (*place == NULL)
    {
      *place = safeguard_casework_allocate (self, sizeof (SafeguardTaskSample));
      **place = (SafeguardTaskSample){
          .asked = task->asked, .act = task->act, .remembered = task->remembered};
      if (task->report != NULL)
        (*place)->report = *task->report;
    }
  task->sample = *place;
  task->sample->n_tasks++;
  task->sample->last_start = MAX (task->sample->last_start, task->from.day);
  if (task->report != NULL)
    task->sample->last_report = MAX (task->sample->last_report, task->report->entry->position);
}

void
safeguard_case_task_forget_sample (SafeguardCaseTask *self)
{
  if (self->sample == NULL)
    return;
  self->sample->n_tasks--;
  self->sample = NULL;
  self->next_unsorted = self->queue->unsorted;
  self->queue->unsorted = self;
}

void
safeguard_case_report_forget_samples (const SafeguardCaseReport *self)
{
  for (SafeguardCaseTask *task = self->live_tasks; task != NULL; task = task->next_live)
    safeguard_case_task_forget_sample (task);
}

/* Brings the samples up to date, and returns the first task after the backlog, or NULL. */
static GList *
update_backlog (SafeguardCasework *self, SafeguardCaseQueue *queue)
{
  GList *recent = queue->tasks.tail;

  for (SafeguardCaseTask *task = g_steal_pointer (&queue->unsorted); task != NULL;
       task = task->next_unsorted)
    if (task->is_in_backlog && task->ended_by == NULL)
      sort_task (self, task);
  for (guint i = 1; i < N_RECENT; i++)
    recent = recent->prev;
  for (const GList *link = recent->prev;
       link != NULL && !((SafeguardCaseTask *)link->data)->is_in_backlog; link = link->prev)
    {
      ((SafeguardCaseTask *)link->data)->is_in_backlog = TRUE;
      sort_task (self, link->data);
    }
  while (recent != NULL && ((SafeguardCaseTask *)recent->data)->is_in_backlog)
    recent = recent->next;
  return recent;
}

/* --- testing a backlog */

static gboolean
may_tick (const char *tick, const SafeguardCaseQueue *queue)
{
  SAFEGUARD_NODE_FOREACH (item, safeguard_casework_rule_get (queue->step, "formerly"))
    if (safeguard_case_tick_is_for (tick, item->text))
      return TRUE;
  return safeguard_case_tick_is_for (tick, queue->item);
}

/* Whether the entry could end a task for a reason that a sample does not show. */
static gboolean
may_end_otherwise (const SafeguardCasework *self, const SafeguardCaseQueue *queue)
{
  const SafeguardCaseworkStep *step = queue->step;

  return self->entry->type == NULL || step->stage != NULL
         || (self->entry->tick != NULL && may_tick (self->entry->tick, queue))
         || (step->is_social_cares && safeguard_casework_is (self, SAFEGUARD_TERM_WAIT_ENDS))
         || (safeguard_casework_is (self, SAFEGUARD_TERM_ENDS_EVERYTHING)
             && safeguard_casework_is_stopped (self, queue->item));
}

static gboolean
may_end_sample (const SafeguardCasework *self,
                const SafeguardCaseworkStep *step,
                const SafeguardTaskSample *sample)
{
  return (step->act == NULL && safeguard_casework_said_event (self, sample->act))
         || safeguard_casework_find_extent (self, step->done_by, sample) != SAFEGUARD_FOR_NONE
         || safeguard_casework_find_extent (self, step->ended_by, sample) != SAFEGUARD_FOR_NONE;
}

GList *
safeguard_casework_skip_backlog (SafeguardCasework *self, SafeguardCaseQueue *queue)
{
  if (queue->tasks.length <= 2 * N_RECENT || may_end_otherwise (self, queue))
    return queue->tasks.head;

  GList *recent = update_backlog (self, queue);

  for (const SafeguardTaskSample *sample = queue->samples; sample != NULL; sample = sample->next)
    if (sample->n_tasks > 0 && may_end_sample (self, queue->step, sample))
      return queue->tasks.head;
  return recent;
}
