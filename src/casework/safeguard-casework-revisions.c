/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds when revising a report would change nothing, because it still means the same.
 *
 * Such a revision starts no task. But it can end a task whose rule uses `revised`, and it chooses
 * each open task's step and urgency again. */
#include "safeguard-casework-internal.h"

/* Whether a condition will hold for any later entry, while the report's meaning stays the same. */
typedef enum
{
  NEVER,
  ALWAYS,
  SOMETIMES,
  DEPENDS_ON_REVISION,
} Outlook;

/* Whether an entry says @word, if at all, before its answers are applied. */
static gboolean
is_said_early (const SafeguardCaseworkRules *rules, guint word)
{
  static const char *const late[]
      = {"falls-short", "leaves-out-worse", "names-signs", "one-report-open"};
  const GPtrArray *steps = rules->parts[SAFEGUARD_CASEWORK_STEPS];

  for (guint i = 0; i < steps->len; i++)
    {
      const SafeguardCaseworkStep *step = steps->pdata[i];

      if (word == step->started || word == step->done || word == step->ended)
        return FALSE;
    }
  for (guint i = 0; i < SAFEGUARD_N_SEVERITIES; i++)
    if (word == rules->reports[i])
      return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (late); i++)
    if (word == safeguard_casework_rules_find_word (rules, NULL, late[i]))
      return FALSE;
  return TRUE;
}

/* If @all needs a word, makes each entry that says it revise its reports in full. */
static gboolean
watch_for_word (SafeguardCasework *self, const SafeguardWhen *all)
{
  for (const SafeguardWhen *part = all->first; part != NULL; part = part->next)
    if (part->type == SAFEGUARD_WHEN_WORD
        && (safeguard_word_set_has (&self->words->revising, part->value)
            || is_said_early (self->rules, part->value)))
      {
        safeguard_word_set_add (&self->words->revising, part->value);
        return TRUE;
      }
  return FALSE;
}

static Outlook
foresee (SafeguardCasework *self, const SafeguardWhen *when, const SafeguardWhenSubject *subject);

static Outlook
foresee_list (SafeguardCasework *self,
              const SafeguardWhen *list,
              const SafeguardWhenSubject *subject)
{
  Outlook decisive = list->type == SAFEGUARD_WHEN_ALL ? NEVER : ALWAYS;
  Outlook outlook = list->type == SAFEGUARD_WHEN_ANY ? NEVER : ALWAYS;

  for (const SafeguardWhen *part = list->first; part != NULL; part = part->next)
    {
      Outlook own = foresee (self, part, subject);

      if (own == decisive)
        return list->type == SAFEGUARD_WHEN_ANY ? ALWAYS : NEVER;
      if (own >= SOMETIMES)
        outlook = MAX (outlook, own);
    }
  if (outlook == DEPENDS_ON_REVISION && list->type == SAFEGUARD_WHEN_ALL
      && watch_for_word (self, list))
    return NEVER;
  return outlook;
}

/* @when may be NULL. */
static Outlook
foresee (SafeguardCasework *self, const SafeguardWhen *when, const SafeguardWhenSubject *subject)
{
  if (when == NULL)
    return NEVER;
  switch (when->type)
    {
    case SAFEGUARD_WHEN_ALL:
    case SAFEGUARD_WHEN_ANY:
    case SAFEGUARD_WHEN_NONE:
      return foresee_list (self, when, subject);
    case SAFEGUARD_WHEN_REVISED:
      return DEPENDS_ON_REVISION;
    case SAFEGUARD_WHEN_WITHDRAWN:
      return NEVER;
    case SAFEGUARD_WHEN_STARTED_WITH:
    case SAFEGUARD_WHEN_TASK:
    case SAFEGUARD_WHEN_ASKED:
    case SAFEGUARD_WHEN_URGENCY:
    case SAFEGUARD_WHEN_FLAG:
    case SAFEGUARD_WHEN_SEVERITY:
    case SAFEGUARD_WHEN_KIND:
    case SAFEGUARD_WHEN_ONLY:
    case SAFEGUARD_WHEN_SIGN:
    case SAFEGUARD_WHEN_ASKS:
      return safeguard_casework_holds (self, when, subject) ? ALWAYS : NEVER;
    default:
      return SOMETIMES;
    }
}

static gboolean
keeps_its_ending (SafeguardCasework *self, const SafeguardCaseTask *task)
{
  const SafeguardCaseworkStep *step = task->step;
  const SafeguardWhen *const conditions[] = {step->done_by,
                                             step->ended_by,
                                             step->stays_overdue,
                                             step->quiet,
                                             step->replaced_by,
                                             self->rules->terms[SAFEGUARD_TERM_REPLACES_TASK],
                                             self->rules->terms[SAFEGUARD_TERM_DROPS_REOPENED]};
  SafeguardWhenSubject subject
      = {task->report, &task->report->meaning, task->asked, task, task->remembered};
  /* A task that was dropped can only be completed. */
  guint n = task->is_dropped ? 1 : G_N_ELEMENTS (conditions);

  for (guint i = 0; i < n; i++)
    if (foresee (self, conditions[i], &subject) == DEPENDS_ON_REVISION)
      return FALSE;
  return TRUE;
}

static gboolean
has_urgency (const SafeguardCaseTask *task, const char *name)
{
  SafeguardUrgency urgency = safeguard_casework_read_urgency (name, task->asked);

  return task->step->is_response ? task->urgency == urgency : task->urgency >= urgency;
}

static gboolean
keeps_its_urgency (SafeguardCasework *self, const SafeguardCaseTask *task)
{
  SafeguardWhenSubject subject = {task->report, &task->report->meaning, task->asked};

  for (const SafeguardWhenValue *value = task->step->urgency; value != NULL; value = value->next)
    {
      Outlook outlook = value->when != NULL ? foresee (self, value->when, &subject) : ALWAYS;

      if (outlook != NEVER && !has_urgency (task, value->text))
        return FALSE;
      if (outlook == ALWAYS)
        return TRUE;
    }
  return has_urgency (task, NULL);
}

/* Whether the open @task stays as it is when its report asks for it again. */
static gboolean
is_up_to_date (SafeguardCasework *self, const SafeguardCaseTask *task)
{
  const SafeguardCaseReport *report = task->report;
  const GArray *all = report->meaning.answer->steps;
  gboolean is_asked = g_ptr_array_find (self->rules->unasked_steps, task->step, NULL);

  for (guint i = 0; i < all->len; i++)
    {
      const SafeguardAskedStep *asked = &g_array_index (all, SafeguardAskedStep, i);

      if (!safeguard_casework_is_task_for (self, task, asked)
          || foresee (self, task->step->for_report,
                      &(SafeguardWhenSubject){report, &report->meaning, asked})
                 == NEVER)
        continue;
      if (task->asked == NULL || !safeguard_asked_step_equal (task->asked, asked))
        return FALSE;
      is_asked = TRUE;
    }
  return !is_asked || keeps_its_urgency (self, task);
}

gboolean
safeguard_casework_is_steady (SafeguardCasework *self, const SafeguardCaseReport *report)
{
  for (const SafeguardCaseTask *task = report->live_tasks; task != NULL; task = task->next_live)
    {
      gboolean is_open = task->ended_by == NULL;
      gboolean can_end = is_open || (task->is_dropped && task->ended_by->at.day >= self->at.day);

      if ((can_end && !keeps_its_ending (self, task)) || (is_open && !is_up_to_date (self, task)))
        return FALSE;
    }
  return TRUE;
}

gboolean
safeguard_casework_can_skip_revisions (const SafeguardCasework *self)
{
  return !safeguard_casework_said_any (self, &self->words->revising)
         && !safeguard_casework_is (self, SAFEGUARD_TERM_ENDS_EVERYTHING)
         && !safeguard_casework_is (self, SAFEGUARD_TERM_WAIT_ENDS);
}

gboolean
safeguard_case_report_means (const SafeguardCaseReport *self, SafeguardReportMeaning meaning)
{
  SafeguardReportFlags kept = SAFEGUARD_REPORT_KNOWN | SAFEGUARD_REPORT_REPEAT;

  return meaning.severity == self->meaning.severity
         && (meaning.flags | kept) == (self->meaning.flags | kept)
         && safeguard_first_answer_equal (meaning.answer, self->meaning.answer);
}
