/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What follows from a "no" to both danger and signs of harm. A later note or sign puts those
 * answers out of date, so they are judged against the whole record and not entry by entry. */
#include "safeguard-concern-internal.h"
#include "area/safeguard-area-record-private.h"

static gboolean
is_listed (const SafeguardConcernFile *file, const char *list, const char *id)
{
  const SafeguardNode *lists
      = safeguard_casework_rules_get_default (file->rules, "no-danger-or-harm");

  return safeguard_node_list_has (safeguard_node_get (lists, list), id);
}

const SafeguardCaseEntry *
safeguard_concern_find_answer (const SafeguardConcernFile *file, int fact)
{
  for (guint i = file->casework->entries->len; i-- > 0;)
    {
      const SafeguardConcernEntry *entry = file->casework->entries->pdata[i];

      if (safeguard_concern_get_truth (entry->facts, fact) != SAFEGUARD_TRUTH_UNKNOWN)
        return &entry->entry;
    }
  return NULL;
}

/* A review only confirms what its note said. */
static gboolean
is_note_or_sign (const SafeguardWorry *worry)
{
  gboolean has_sign = worry->report.signs != NULL && worry->report.signs->len > 0;

  return worry->details.notes != NULL || worry->details.nothing_fits || worry->details.is_unclear
         || (has_sign && worry->entry->reviews == NULL);
}

gboolean
safeguard_concern_is_up_to_date (const SafeguardConcernFile *file, const SafeguardCaseEntry *answer)
{
  for (guint i = 0; i < file->worries->len; i++)
    {
      const SafeguardWorry *worry = file->worries->pdata[i];

      if (is_note_or_sign (worry) && worry->report.entry != answer
          && !safeguard_case_entry_covers (answer, &worry->report))
        return FALSE;
    }
  return TRUE;
}

static const SafeguardCaseEntry *
find_denial (const SafeguardConcernFile *file, int fact)
{
  if (safeguard_concern_get_truth (file->latest, fact) != SAFEGUARD_TRUTH_ABSENT)
    return NULL;

  const SafeguardCaseEntry *answer = safeguard_concern_find_answer (file, fact);

  return safeguard_concern_is_up_to_date (file, answer) ? answer : NULL;
}

/* The later of the two answers, or NULL if either does not count. */
static const SafeguardCaseEntry *
find_ruling_out (const SafeguardConcernFile *file)
{
  const SafeguardCaseEntry *danger = find_denial (file, file->danger);
  const SafeguardCaseEntry *harm = danger != NULL ? find_denial (file, file->any_sign) : NULL;

  return harm == NULL || harm->position > danger->position ? harm : danger;
}

/* --- a child with no extra needs */

/* Whether @worry gives only a lasting status, such as having a protection plan. Its level then
 * describes help that the child already has. */
static gboolean
is_only_status (const SafeguardConcernFile *file, const SafeguardWorry *worry)
{
  const GArray *signs = worry->report.signs;

  if (signs == NULL || signs->len == 0 || worry->details.notes != NULL
      || worry->entry->reviews != NULL || worry->details.nothing_fits || worry->details.is_unclear
      || worry->report.meaning.severity >= SAFEGUARD_SEVERITY_POSSIBLE_HARM)
    return FALSE;
  for (guint i = 0; i < signs->len; i++)
    if (!is_listed (file, "status-facts", g_array_index (signs, SafeguardCaseSign, i).id))
      return FALSE;
  return TRUE;
}

/* Some facts, such as being in custody, have no level but are not universal either. */
static gboolean
is_universal (const SafeguardConcernFile *file, const SafeguardWorry *worry)
{
  const GArray *signs = worry->report.signs;

  for (guint i = 0; signs != NULL && i < signs->len; i++)
    {
      const char *id = g_array_index (signs, SafeguardCaseSign, i).id;

      if (safeguard_vocabulary_find (file->thresholds->vocabulary, id) != SAFEGUARD_NO_FACT
          && !is_listed (file, "universal-facts", id))
        return FALSE;
    }
  return worry->report.meaning.severity == SAFEGUARD_SEVERITY_NONE && !worry->details.nothing_fits
         && !worry->details.is_unclear && !safeguard_worry_is (worry, SAFEGUARD_REPORT_UNCHECKED);
}

/* `no-danger-or-harm` in england-casework.yaml lists the tasks that these answers end. */
static gboolean
can_be_ended_by (const SafeguardCaseTask *task, const SafeguardCaseEntry *answer)
{
  gboolean was_open = task->ended_by == NULL || task->ended_by->position > answer->position;

  if (!was_open || task->is_done || task->is_dropped)
    return FALSE;
  /* A reopened task stays until someone does it, or a decision names it. */
  if (task->reopened_by != NULL)
    return FALSE;
  /* A task that can wait asks about needs, and not about danger. */
  return task->urgency >= SAFEGUARD_URGENCY_TODAY;
}

/* Such a task ends without being done, because nobody did it. */
static gboolean
is_needless (const SafeguardConcernFile *file, const SafeguardCaseTask *task)
{
  return is_listed (file, "not-needed", task->step->rule.id) && task->report != NULL
         && is_only_status (file, (const SafeguardWorry *)task->report);
}

static void
end_task (SafeguardConcernFile *file,
          SafeguardCaseTask *task,
          const SafeguardCaseEntry *entry,
          gboolean is_done)
{
  if (task->ended_by == NULL)
    g_queue_unlink (&task->queue->tasks, &task->link);
  task->ended_by = entry;
  task->is_done = is_done;
  safeguard_casework_note_revival (file->casework, task);
}

gboolean
safeguard_concern_finish_finding_out (SafeguardConcernFile *file)
{
  const SafeguardCaseEntry *answer = find_ruling_out (file);
  gboolean has_finished = FALSE;

  if (answer == NULL)
    return FALSE;
  for (guint i = 0; i < file->worries->len; i++)
    if (!is_universal (file, file->worries->pdata[i])
        && !is_only_status (file, file->worries->pdata[i]))
      return FALSE;
  for (guint i = 0; i < file->casework->tasks->len; i++)
    {
      SafeguardCaseTask *task = file->casework->tasks->pdata[i];
      gboolean is_done = is_listed (file, "completes", task->step->rule.id);

      if (!can_be_ended_by (task, answer) || !(is_done || is_needless (file, task)))
        continue;
      end_task (file, task, answer, is_done);
      has_finished = TRUE;
    }
  return has_finished;
}

const SafeguardCaseEntry *
safeguard_concern_find_revival (const SafeguardConcernFile *file, const SafeguardCaseTask *task)
{
  if (task->ended_by != NULL || !is_needless (file, task)
      || safeguard_concern_find_answer (file, file->danger) == NULL
      || safeguard_concern_find_answer (file, file->any_sign) == NULL)
    return NULL;
  for (guint i = 0; i < file->worries->len; i++)
    {
      const SafeguardWorry *worry = file->worries->pdata[i];

      if (worry->report.entry->position > task->entry->position && is_note_or_sign (worry)
          && !is_only_status (file, worry))
        return worry->report.entry;
    }
  return NULL;
}

/* --- a lasting status in social care's own record */

static SafeguardTruth
get_latest (const SafeguardConcernFile *file, const char *id)
{
  return safeguard_concern_get_truth (file->latest,
                                      safeguard_vocabulary_find (file->thresholds->vocabulary, id));
}

/* Whether @worry gives only a status, and it is a lasting one that has not been withdrawn. */
static gboolean
gives_lasting_status (const SafeguardConcernFile *file, const SafeguardWorry *worry)
{
  if (!is_only_status (file, worry))
    return FALSE;
  for (guint i = 0; i < worry->report.signs->len; i++)
    {
      const char *id = g_array_index (worry->report.signs, SafeguardCaseSign, i).id;

      if (is_listed (file, "lasting-statuses", id)
          && get_latest (file, id) == SAFEGUARD_TRUTH_PRESENT)
        return TRUE;
    }
  return FALSE;
}

char *
safeguard_concern_name_status (const SafeguardConcernFile *file, SafeguardEvent *event)
{
  const SafeguardConcernEntry *entry
      = g_hash_table_lookup (file->by_id, safeguard_event_get_id (event));

  if (entry == NULL || entry->worries == NULL
      || !safeguard_event_is_of_type (event, SAFEGUARD_EVENT_FACTS))
    return NULL;
  for (const SafeguardWorry *worry = entry->worries; worry != NULL; worry = worry->next)
    if (!gives_lasting_status (file, worry))
      return NULL;

  g_autofree char *status = safeguard_worry_describe (file, entry->worries);

  return g_strdup_printf ("Status recorded (%s)", status);
}

/* A worry's own `reporter` is whoever gets the advice, so this reads the entries. */
static gboolean
has_outside_reporter (const SafeguardConcernFile *file)
{
  for (guint i = 0; i < file->n_entries; i++)
    {
      SafeguardEvent *event = file->entries[i].entry.event;
      const char *role = safeguard_concern_read_role (file, event, SAFEGUARD_FACT_REPORTER);

      if (event != NULL && safeguard_event_peek_particular (event, SAFEGUARD_FACT_REPORTER) != NULL
          && g_strcmp0 (role, SAFEGUARD_ROLE_SOCIAL_WORKER) != 0)
        return TRUE;
    }
  return FALSE;
}

/* Such a child's status may be with another council. */
static gboolean
is_from_elsewhere (const SafeguardConcernFile *file)
{
  const SafeguardNode *lists
      = safeguard_casework_rules_get_default (file->rules, "no-danger-or-harm");

  SAFEGUARD_NODE_FOREACH (answer, safeguard_node_get (lists, "from-elsewhere"))
    if (get_latest (file, answer->key)
        == (g_str_equal (answer->text, "yes") ? SAFEGUARD_TRUTH_PRESENT : SAFEGUARD_TRUTH_ABSENT))
      return TRUE;
  return FALSE;
}

/* The last entry that gives a lasting status, or NULL if the record reports anything else. */
static const SafeguardCaseEntry *
find_status_alone (const SafeguardConcernFile *file)
{
  const SafeguardCaseEntry *status = NULL;

  for (guint i = 0; i < file->worries->len; i++)
    {
      const SafeguardWorry *worry = file->worries->pdata[i];

      if (gives_lasting_status (file, worry))
        status = worry->report.entry;
      else if (worry->details.notes != NULL || !is_universal (file, worry))
        return NULL;
    }
  return status == NULL || has_outside_reporter (file) || is_from_elsewhere (file) ? NULL : status;
}

static gboolean
is_for_report (const SafeguardConcernFile *file, const SafeguardCaseTask *task)
{
  return task->report != NULL && is_listed (file, "only-for-reports", task->step->rule.id);
}

static gboolean
is_for_status (const SafeguardConcernFile *file, const SafeguardCaseTask *task)
{
  return task->ended_by == NULL && task->reopened_by == NULL && is_for_report (file, task)
         && gives_lasting_status (file, (const SafeguardWorry *)task->report);
}

/* An ended task counts too, because the task for a status can take its place. */
static gboolean
has_other_undecided_report (const SafeguardConcernFile *file)
{
  for (guint i = 0; i < file->casework->tasks->len; i++)
    {
      const SafeguardCaseTask *task = file->casework->tasks->pdata[i];

      if (task->step->is_response && !task->is_done && is_for_report (file, task)
          && !gives_lasting_status (file, (const SafeguardWorry *)task->report))
        return TRUE;
    }
  return FALSE;
}

gboolean
safeguard_concern_settle_status (SafeguardConcernFile *file)
{
  const GPtrArray *tasks = file->casework->tasks;
  const SafeguardCaseEntry *status = find_status_alone (file);
  gboolean awaits_response = FALSE;

  if (status == NULL || has_other_undecided_report (file))
    return FALSE;
  for (guint i = 0; i < tasks->len; i++)
    awaits_response |= is_for_status (file, tasks->pdata[i])
                       && ((SafeguardCaseTask *)tasks->pdata[i])->step->is_response;
  for (guint i = 0; awaits_response && i < tasks->len; i++)
    {
      SafeguardCaseTask *task = tasks->pdata[i];

      if (is_for_status (file, task))
        end_task (file, task, task->entry->position > status->position ? task->entry : status,
                  FALSE);
    }
  return awaits_response;
}

/* --- a need that a lead has confirmed */

gboolean
safeguard_concern_is_settled_by_lead (const SafeguardConcernFile *file,
                                      const SafeguardCaseTask *task)
{
  gboolean has_need = FALSE;

  if (task->reopened_by != NULL || !is_listed (file, "follows-answer", task->step->rule.id)
      || find_ruling_out (file) == NULL)
    return FALSE;
  for (guint i = 0; i < file->worries->len; i++)
    {
      const SafeguardWorry *worry = file->worries->pdata[i];
      SafeguardSeverity severity = worry->report.meaning.severity;

      if (!safeguard_worry_is_current (file, worry))
        continue;
      /* A serious note that was rejected needs the second opinion first. */
      if (severity >= SAFEGUARD_SEVERITY_POSSIBLE_HARM
          || safeguard_worry_is (worry, SAFEGUARD_REPORT_SET_ASIDE | SAFEGUARD_REPORT_UNCLEAR))
        return FALSE;
      has_need |= severity > SAFEGUARD_SEVERITY_NONE
                  && safeguard_worry_is (worry, SAFEGUARD_REPORT_CONFIRMED)
                  && safeguard_reporter_is_own_lead (worry->details.reporter);
    }
  return has_need;
}
