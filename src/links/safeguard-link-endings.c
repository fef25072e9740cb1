/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Stops another record's entries from ending work in a concern.
 *
 * Trying each entry in turn would take quadratic time. So all the entries with one ending, such as
 * a return home, are tried together. */
#include "safeguard-links-internal.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/concern/safeguard-kind-concern-private.h"
#include "safeguard-list-private.h"

static char *
name_task (const SafeguardCaseTask *task)
{
  return g_strconcat (task->queue->item, "@", safeguard_case_entry_get_id (task->entry), NULL);
}

/* A report can have two emergencies with one task, which stays open if only one of them ends. */
static void
add_unended_signs (const SafeguardConcernFile *file, const SafeguardWorry *worry, GHashTable *work)
{
  const char *id = safeguard_case_entry_get_id (worry->report.entry);

  if (safeguard_concern_get_truth (worry->details.facts, file->danger) == SAFEGUARD_TRUTH_PRESENT)
    g_hash_table_add (work, g_strconcat ("danger ", id, NULL));
  SAFEGUARD_NODE_FOREACH (ending, safeguard_link_rules_get ("concern", "endings"))
    {
      int fact = safeguard_vocabulary_find (file->thresholds->vocabulary, ending->text);

      if (fact != SAFEGUARD_NO_FACT && safeguard_concern_is_outcome (file, (guint)fact)
          && safeguard_worry_awaits (file, worry, (guint)fact)
          && safeguard_concern_get_truth (worry->details.facts, fact) != SAFEGUARD_TRUTH_PRESENT)
        g_hash_table_add (work, g_strconcat (ending->text, " ", id, NULL));
    }
}

GHashTable *
safeguard_concern_list_work (SafeguardResult *result)
{
  GHashTable *work = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  const GPtrArray *items = safeguard_list_peek_all (safeguard_result_peek_checklist (result));
  const GPtrArray *tasks = safeguard_concern_peek_file (result)->casework->tasks;
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));

  for (guint i = 0; i < items->len; i++)
    if (safeguard_item_parts_is_open (safeguard_checklist_item_peek_parts (items->pdata[i])))
      g_hash_table_add (
          work, safeguard_case_tick_dup_step (safeguard_checklist_item_get_id (items->pdata[i])));
  /* One item can show several reports' tasks. */
  for (guint i = 0; i < tasks->len; i++)
    {
      const SafeguardCaseTask *task = tasks->pdata[i];
      const SafeguardWorry *worry = (const SafeguardWorry *)task->report;

      if (task->ended_by != NULL)
        continue;
      g_hash_table_add (work, name_task (task));
      if (worry != NULL && worry->details.facts != NULL)
        add_unended_signs (safeguard_concern_peek_file (result), worry, work);
    }
  for (int level = (int)safeguard_summary_get_tell_family (summary);
       level > SAFEGUARD_TELL_FAMILY_YES; level--)
    g_hash_table_add (work, g_strdup_printf ("warning %d", level));

  return work;
}

static SafeguardResult *
try_arrivals (SafeguardLink *self, const GPtrArray *arrivals)
{
  g_autoptr (SafeguardAreaRecord) trial
      = safeguard_area_record_copy (self->target->record, self->target->result->revision);

  for (guint i = 0; i < arrivals->len; i++)
    {
      const SafeguardOffer *offer = arrivals->pdata[i];

      if (!offer->is_withheld)
        safeguard_record_store (SAFEGUARD_RECORD (trial), offer->event);
    }

  return self->error == NULL
             ? safeguard_area_record_evaluate_now (trial, self->now, G_MAXINT64, &self->error)
             : NULL;
}

static gboolean
is_missing (gpointer name, gpointer unused, gpointer work)
{
  return !g_hash_table_contains (work, name);
}

/* The first date on which @trial ends one of the tasks in @kept, or 0. */
static SafeguardDayNumber
find_first_loss (SafeguardResult *trial, GHashTable *kept)
{
  const GPtrArray *tasks = safeguard_concern_peek_file (trial)->casework->tasks;
  SafeguardDayNumber first = 0;

  for (guint i = 0; i < tasks->len; i++)
    {
      const SafeguardCaseTask *task = tasks->pdata[i];
      g_autofree char *name = name_task (task);

      if (task->ended_by != NULL && g_hash_table_contains (kept, name)
          && (first == 0 || task->ended_by->at.day < first))
        first = task->ended_by->at.day;
    }

  return first;
}

/* Lets in only the entries with @ending that are dated before @day. Returns whether there are any.
 */
static gboolean
admit (SafeguardLink *self, const GPtrArray *arrivals, const char *ending, SafeguardDayNumber day)
{
  gboolean has_any = FALSE;

  for (guint i = 0; i < arrivals->len; i++)
    {
      SafeguardOffer *offer = arrivals->pdata[i];

      if (g_strcmp0 (offer->ending, ending) != 0 || safeguard_link_is_accepted (self, offer->entry))
        continue;
      offer->is_withheld = offer->at.day >= day;
      has_any |= !offer->is_withheld;
    }

  return has_any;
}

/* Tries all the entries with @ending, and then those from before the first loss. Returns NULL if
 * none can arrive. */
static SafeguardResult *
try_ending (SafeguardLink *self, const GPtrArray *arrivals, const char *ending, GHashTable *kept)
{
  for (SafeguardDayNumber before = G_MAXINT; admit (self, arrivals, ending, before);)
    {
      g_autoptr (SafeguardResult) trial = try_arrivals (self, arrivals);
      g_autoptr (GHashTable) work = trial != NULL ? safeguard_concern_list_work (trial) : NULL;

      if (trial == NULL || g_hash_table_find (kept, is_missing, work) == NULL)
        return g_steal_pointer (&trial);
      before = before == G_MAXINT ? find_first_loss (trial, kept) : 0;
    }

  return NULL;
}

SafeguardResult *
safeguard_link_withhold_endings (SafeguardLink *self, const GPtrArray *arrivals)
{
  g_autoptr (GPtrArray) endings = g_ptr_array_new ();

  for (guint i = 0; i < arrivals->len; i++)
    {
      SafeguardOffer *offer = arrivals->pdata[i];

      offer->is_withheld
          = offer->ending != NULL && !safeguard_link_is_accepted (self, offer->entry);
      if (offer->is_withheld
          && !g_ptr_array_find_with_equal_func (endings, offer->ending, g_str_equal, NULL))
        g_ptr_array_add (endings, (gpointer)offer->ending);
    }

  g_autoptr (SafeguardResult) result
      = arrivals->len > 0 ? try_arrivals (self, arrivals) : g_object_ref (self->target->result);

  if (self->error != NULL)
    return NULL;

  g_autoptr (GHashTable) kept = safeguard_concern_list_work (self->target->result);
  g_autoptr (GHashTable) left = safeguard_concern_list_work (result);

  /* A worse report can replace a task, and an accepted entry can end one. */
  g_hash_table_foreach_remove (kept, is_missing, left);
  for (guint i = 0; i < endings->len; i++)
    {
      g_autoptr (SafeguardResult) trial = try_ending (self, arrivals, endings->pdata[i], kept);

      if (trial != NULL)
        g_set_object (&result, trial);
    }

  return self->error == NULL ? g_steal_pointer (&result) : NULL;
}
