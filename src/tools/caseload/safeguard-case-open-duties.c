/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Takes a caseload's open duties from the records that a sync would make from the same tables. */
#include "safeguard-case-open-duties-private.h"

#include <string.h>

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-case-concerns-private.h"
#include "safeguard-case-history-private.h"
#include "safeguard-export-sync-private.h"
#include "safeguard-list-private.h"

#define DUTY(name) SAFEGUARD_CASE_DUTY_##name
#define HELD(name) (1u << SAFEGUARD_EPISODE_##name)

typedef struct
{
  SafeguardCaseload *caseload;
  SafeguardArea *area;
  SafeguardSource source;
  GHashTable *too_large; /* the set of IDs that the source left out */
  SafeguardDayNumber reach[SAFEGUARD_CASE_DUTY_N];
  guint16 *other_duties; /* see safeguard_case_rows_find_other_duties() */
} Reader;

static void
clear_reader (Reader *self)
{
  g_clear_object (&self->area);
  g_free (self->other_duties);
  g_hash_table_unref (self->too_large);
  safeguard_source_clear (&self->source);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Reader, clear_reader)

/* Unlike a sync, a caseload can be given only a few of the tables. */
static gboolean
can_check (const SafeguardCaseRows *rows, SafeguardCaseLimit limit)
{
  static const guint32 needs[SAFEGUARD_CASE_DUTY_N] = {
      [DUTY (ASSESSMENT)] = HELD (ASSESSMENT),   [DUTY (PLAN_REVIEW)] = HELD (PLAN_REVIEW),
      [DUTY (CARE_REVIEW)] = HELD (CARE_REVIEW), [DUTY (CARE_VISIT)] = HELD (CARE_VISIT),
      [DUTY (PLAN_VISIT)] = HELD (PLAN_VISIT),   [DUTY (NEED_VISIT)] = HELD (NEED_VISIT),
  };
  SafeguardCaseDutyKind kind = safeguard_case_limit_get_duty (limit);

  return (rows->history->held_kinds & needs[kind]) == needs[kind]
         && (kind != DUTY (ASSESSMENT)
             || safeguard_case_rows_has_fields_for (rows, SAFEGUARD_CASE_KNOWS_COMPLETIONS))
         && (kind != DUTY (CONFERENCE)
             || safeguard_case_rows_has_fields_for (rows, SAFEGUARD_CASE_KNOWS_CONFERENCES));
}

static gboolean
uses_record (const Reader *self, guint32 child, SafeguardCaseLimit limit)
{
  return can_check (self->caseload->rows, limit)
         && (self->other_duties == NULL
             || (self->other_duties[child] >> safeguard_case_limit_get_duty (limit) & 1) == 0);
}

static void
add_doubt (const Reader *self,
           guint32 child,
           SafeguardCaseDutyKind duty,
           SafeguardUnknownReason reason)
{
  self->caseload->rows->n_doubted++;
  safeguard_unknown_work_add (self->caseload->unknown_work, child, duty, reason);
}

static void
add_too_large (const Reader *self, guint32 child)
{
  self->caseload->rows->n_too_large++;
  safeguard_unknown_work_add (self->caseload->unknown_work, child, SAFEGUARD_CASE_DUTY_N,
                              SAFEGUARD_UNKNOWN_TOO_LARGE);
}

/* Adds the child's open tasks to @tasks. Returns FALSE if the record has no result. */
static gboolean
evaluate (Reader *self, SafeguardSourceRecord *given, guint32 child, GArray *tasks)
{
  SafeguardCaseRows *rows = self->caseload->rows;
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardAreaRecord) record
      = safeguard_source_make_record (&self->source, given, self->area, &error);
  g_autoptr (SafeguardResult) result
      = record != NULL ? safeguard_area_record_evaluate_now (
                             record, safeguard_area_get_now (self->area), G_MAXINT64, NULL)
                       : NULL;
  g_autoptr (SafeguardDocument) doubts
      = given->may_be_due != NULL
            ? safeguard_document_read_record ("doubts", given->may_be_due,
                                              strlen (given->may_be_due), NULL)
            : NULL;
  static const SafeguardCaseFrame no_dates;

  /* An error could quote the rows, so the child's work is only counted as not known. */
  if (g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TOO_LARGE))
    add_too_large (self, child);
  else if (result == NULL)
    add_doubt (self, child, SAFEGUARD_CASE_DUTY_N, SAFEGUARD_UNKNOWN_RECORD);
  else
    safeguard_case_list_open_duties (
        result, doubts != NULL ? safeguard_document_get_root (doubts) : NULL, child, tasks);
  /* Other periods share the teams of the caseload that read the files. */
  if (self->caseload->reader == NULL)
    safeguard_case_rows_take_holder (rows, given->id, &no_dates, given->team,
                                     given->worker != NULL ? given->worker : "");

  return result != NULL;
}

/* Adds the child's open tasks to @tasks. Returns FALSE if they are not known. */
static gboolean
find_tasks (Reader *self, guint32 child, GArray *tasks)
{
  const char *id = self->caseload->rows->ids->pdata[child];
  SafeguardSourceRecord *given = g_hash_table_lookup (self->source.by_id, id);

  if (self->other_duties != NULL && self->other_duties[child] == G_MAXUINT16)
    return TRUE;
  if (!g_hash_table_contains (self->too_large, id))
    return given == NULL || evaluate (self, given, child, tasks);
  add_too_large (self, child);

  return FALSE;
}

/* Gives @duty the dates of a task of its kind, which it removes. Returns FALSE if there is none. */
static gboolean
take_task (GArray *tasks, SafeguardCaseDuty *duty)
{
  for (guint i = 0; i < tasks->len; i++)
    {
      const SafeguardCaseDuty *task = &g_array_index (tasks, SafeguardCaseDuty, i);

      if (task->kind != safeguard_case_limit_get_duty (duty->limit))
        continue;
      if (task->due != duty->due)
        {
          duty->from = task->from;
          duty->due = task->due;
          duty->limit = task->limit;
          duty->state = duty->otherwise = task->state;
        }
      g_array_remove_index (tasks, i);
      return TRUE;
    }

  return FALSE;
}

/* Without the date of the export, work that fell due after the files end is not known. */
static void
remove_unchecked (const Reader *self, GArray *tasks)
{
  for (guint i = tasks->len; i-- > 0;)
    {
      const SafeguardCaseDuty *task = &g_array_index (tasks, SafeguardCaseDuty, i);
      gboolean is_used = uses_record (self, task->child, task->limit);

      if (is_used && !safeguard_case_duty_is_open (task))
        add_doubt (self, task->child, task->kind, SAFEGUARD_UNKNOWN_DOUBTED);
      if (!is_used || !safeguard_case_duty_is_open (task)
          || (self->reach[task->kind] != 0 && task->due >= self->reach[task->kind]))
        g_array_remove_index (tasks, i);
    }
}

/* Whether an open @duty, which was worked out for the measures, is still listed. @tasks is
 * NULL if there is no record to show that it has ended. */
static gboolean
keep_duty (const Reader *self, GArray *tasks, SafeguardCaseDuty *duty)
{
  if (uses_record (self, duty->child, duty->limit))
    return tasks == NULL || take_task (tasks, duty);
  if (self->other_duties != NULL)
    return TRUE;
  /* The table that would show it is absent or empty. */
  self->caseload->rows->n_uncovered[duty->kind]++;
  safeguard_unknown_work_add (self->caseload->unknown_work, duty->child, duty->kind,
                              SAFEGUARD_UNKNOWN_NOT_COVERED);

  return FALSE;
}

static void
replace_duties (Reader *self)
{
  const SafeguardCaseRows *rows = self->caseload->rows;
  g_autoptr (GArray) before = self->caseload->duties;
  g_autoptr (GArray) tasks = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseDuty));
  GArray *after = g_array_sized_new (FALSE, FALSE, sizeof (SafeguardCaseDuty), before->len);
  guint next = 0;

  for (guint32 child = 0; child < rows->ids->len; child++)
    {
      g_array_set_size (tasks, 0);

      gboolean is_known = find_tasks (self, child, tasks);

      remove_unchecked (self, tasks);
      for (; next < before->len && g_array_index (before, SafeguardCaseDuty, next).child == child;
           next++)
        {
          SafeguardCaseDuty duty = g_array_index (before, SafeguardCaseDuty, next);

          if (!safeguard_case_duty_is_open (&duty)
              || keep_duty (self, is_known ? tasks : NULL, &duty))
            g_array_append_val (after, duty);
        }
      g_array_append_vals (after, tasks->data, tasks->len);
    }
  self->caseload->duties = after;
}

gboolean
safeguard_caseload_take_open_duties (SafeguardCaseload *self,
                                     SafeguardCatalogue *catalogue,
                                     const char *area,
                                     GError **error)
{
  if (self->rows->history == NULL)
    return TRUE;

  SafeguardMoment day = safeguard_moment_from_day (self->year.to);
  g_autoptr (SafeguardCatalogue) usable
      = catalogue != NULL ? g_object_ref (catalogue) : safeguard_catalogue_new (NULL, error);
  SafeguardArea *opened
      = usable != NULL
            ? safeguard_area_new (area != NULL ? area : "england", usable,
                                  safeguard_moment_from_instant (safeguard_moment_end (&day)),
                                  error)
            : NULL;

  if (opened == NULL)
    return FALSE;

  g_auto (Reader) reader = {self, opened, .too_large = g_hash_table_new (g_str_hash, g_str_equal),
                            .other_duties = safeguard_case_rows_find_other_duties (self->rows)};
  SafeguardCaseRows then = *self->rows;

  safeguard_source_init (&reader.source, SAFEGUARD_DATES_NOT_KNOWN);
  reader.source.live_from = then.today = self->year.to;
  then.history = safeguard_case_history_copy_until (self->rows->history, self->year.to);
  safeguard_export_map_open_cases (&then, reader.too_large, &reader.source);
  safeguard_case_history_free (then.history);
  safeguard_case_rows_find_reach (self->rows, self->year.to, self->rows->is_undated, reader.reach);
  /* The tables may be older than a return that no longer has the child. */
  SAFEGUARD_ARRAY_FOREACH (const SafeguardUnknownWork, work, self->unknown_work)
    if (reader.other_duties != NULL && work->reason == SAFEGUARD_UNKNOWN_LOST)
      reader.other_duties[work->child] = G_MAXUINT16;
  replace_duties (&reader);

  return TRUE;
}
