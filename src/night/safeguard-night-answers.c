/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Evaluates each planned record, for its danger, urgent news and open stages. */
#include "safeguard-night-internal.h"

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "casework/safeguard-casework-private.h"
#include "kinds/concern/safeguard-kind-concern-private.h"
#include "safeguard-allocation-private.h"
#include "safeguard-error-parts-private.h"
#include "safeguard-task-private.h"

static void
count_open (SafeguardNight *self, const char *key)
{
  gpointer n = g_hash_table_lookup (self->tally.open, key);

  g_hash_table_insert (self->tally.open, (gpointer)key,
                       GUINT_TO_POINTER (GPOINTER_TO_UINT (n) + 1));
}

/* The open periods of the stage @id, or NULL. */
static const GList *
find_periods (SafeguardResult *result, const char *id)
{
  const SafeguardConcernFile *file = safeguard_concern_peek_file (result);
  const GPtrArray *stages = file != NULL ? safeguard_casework_rules_list (file->casework->rules,
                                                                          SAFEGUARD_CASEWORK_STAGES)
                                         : NULL;

  for (guint i = 0; stages != NULL && i < stages->len; i++)
    if (g_str_equal (((const SafeguardCaseworkStage *)stages->pdata[i])->rule.id, id))
      return file->casework->periods[i].head;

  return NULL;
}

/* Finds the most urgent work that one of the rows in @news starts. */
static void
find_urgent_task (SafeguardPlannedRecord *planned, SafeguardResult *result, GHashTable *news)
{
  const GPtrArray *ranked = safeguard_result_peek_plan (result)->ranked;

  for (guint i = 0; i < ranked->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (ranked->pdata[i]);

      if (item->started_by != NULL && g_hash_table_contains (news, item->started_by)
          && (item->is_listed_as_protective || safeguard_task_is_protective (result, item)))
        {
          planned->urgent_row = g_strdup (item->started_by);
          item = safeguard_task_hide_name (result, item);
          planned->urgent_task = safeguard_task_describe (result, item);
          planned->urgent_id = g_strdup (item->id);
          return;
        }
    }
  SAFEGUARD_NODE_FOREACH (id, safeguard_night_get_rule ("urgent-stages"))
    for (const GList *link = find_periods (result, id->text); link != NULL; link = link->next)
      {
        const SafeguardCasePeriod *period = link->data;
        const GPtrArray *nodes = period->rule->rule.nodes;

        if (period->entry->event != NULL
            && g_hash_table_contains (news, safeguard_event_get_id (period->entry->event)))
          {
            planned->urgent_task
                = g_strconcat (safeguard_node_say (nodes->pdata[0], "name"), " has begun", NULL);
            planned->urgent_id = g_strdup (id->text);
            planned->urgent_row = g_strdup (safeguard_event_get_id (period->entry->event));
            return;
          }
      }
}

static SafeguardResult *
evaluate (const SafeguardNight *self, SafeguardAreaRecord *record, GError **error)
{
  SafeguardResult *result
      = safeguard_area_record_evaluate_now (record, self->now, G_MAXINT64, error);

  if (result != NULL)
    result->needs_only_open_work = TRUE;

  return result;
}

/* An inferred event can start work too, but it is not a row. (transfer full) */
static GStrv
list_protecting (SafeguardAreaRecord *record, SafeguardResult *result)
{
  GStrv rows = safeguard_protection_list_rows (result);
  guint n = 0;

  for (char **row = rows; *row != NULL; row++)
    if (safeguard_record_has_id (SAFEGUARD_RECORD (record), *row))
      rows[n++] = *row;
    else
      g_free (*row);
  rows[n] = NULL;

  return rows;
}

static gboolean
is_in_danger (SafeguardResult *result)
{
  return safeguard_summary_is_danger (safeguard_result_get_summary (result));
}

SafeguardResult *
safeguard_night_check_answer (SafeguardNight *self,
                              SafeguardPlannedRecord *planned,
                              SafeguardAreaRecord *record,
                              GHashTable *news)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardResult) result = evaluate (self, record, &error);

  if (result == NULL)
    {
      safeguard_night_add_failure (self, planned, error);
      return NULL;
    }
  planned->revision = safeguard_area_record_get_revision (record);
  planned->in_danger = is_in_danger (result);
  planned->is_open = safeguard_result_get_status (result) != SAFEGUARD_RECORD_STATUS_CLOSED;
  g_strfreev (planned->protecting);
  planned->protecting = list_protecting (record, result);
  if (news != NULL && g_hash_table_size (news) > 0)
    find_urgent_task (planned, result, news);
  if (!planned->is_omitted
      && (planned->in_danger || planned->urgent_task != NULL || planned->lost_row != NULL))
    {
      SafeguardAllocation allocation = safeguard_allocation_find (record, result);

      planned->team = g_strdup (allocation.team);
      planned->worker = g_strdup (allocation.worker);
    }
  if (planned->is_omitted
      && (safeguard_night_accepts (self, planned->id) || self->source.is_mapped))
    return g_steal_pointer (&result);
  if (planned->is_open && record->kind->is_about_child)
    count_open (self, SAFEGUARD_NIGHT_OPEN_CASES);
  SAFEGUARD_NODE_FOREACH (id, safeguard_night_get_rule ("lasting-stages"))
    if (find_periods (result, id->text) != NULL)
      count_open (self, id->text);

  return g_steal_pointer (&result);
}

void
safeguard_night_find_stored_danger (SafeguardNight *self)
{
  for (guint i = 0; i < self->records->len; i++)
    {
      SafeguardPlannedRecord *planned = self->records->pdata[i];

      if (planned->is_new || planned->text == NULL)
        continue;

      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardAreaRecord) record
          = safeguard_area_load_file (self->options->area, planned->path, &error);
      g_autoptr (SafeguardResult) result = record != NULL ? evaluate (self, record, &error) : NULL;

      planned->was_in_danger
          = result != NULL ? is_in_danger (result) : safeguard_error_has_danger (error);
    }
}
