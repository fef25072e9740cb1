/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds whether someone had acted on a report before an answer was entered, whatever its date. */
#include "safeguard-concern-internal.h"
#include "area/safeguard-area-record-private.h"

static int
compare_entered (gconstpointer a, gconstpointer b)
{
  guint one = (*(SafeguardCaseEntry *const *)a)->entered;
  guint other = (*(SafeguardCaseEntry *const *)b)->entered;

  return (one > other) - (one < other);
}

GPtrArray *
safeguard_concern_list_actions (const SafeguardConcernFile *file, const char *list)
{
  const SafeguardNode *events = safeguard_casework_rules_get_default (file->rules, list);
  GPtrArray *actions = NULL;

  for (guint i = 0; i < file->n_entries; i++)
    {
      SafeguardCaseEntry *entry = &file->entries[i].entry;

      if (entry->rule == NULL || !safeguard_node_list_has (events, entry->rule->rule.id))
        continue;
      if (actions == NULL)
        actions = g_ptr_array_new ();
      g_ptr_array_add (actions, entry);
    }
  if (actions != NULL)
    g_ptr_array_sort (actions, compare_entered);
  return actions;
}

SafeguardConcernEntry *
safeguard_concern_find_covered (const SafeguardConcernFile *file, const SafeguardNode *id)
{
  SafeguardEvent *event = id->kind == SAFEGUARD_NODE_SCALAR
                              ? safeguard_history_find (file->result->context.history, id->text)
                              : NULL;

  return event != NULL ? g_hash_table_lookup (file->by_id, safeguard_event_get_id (event)) : NULL;
}

/* A note and its reviews are one report. */
const SafeguardCaseEntry *
safeguard_concern_find_only_covered (const SafeguardConcernFile *file, SafeguardEvent *event)
{
  const SafeguardCaseEntry *found = NULL;

  SAFEGUARD_NODE_FOREACH (id, safeguard_event_peek_field (event, SAFEGUARD_FIELD_COVERS))
    {
      const SafeguardConcernEntry *listed = safeguard_concern_find_covered (file, id);
      const SafeguardCaseEntry *origin
          = listed != NULL ? safeguard_case_entry_get_origin (&listed->entry) : found;

      if (found != NULL && origin != found)
        return NULL;
      found = origin;
    }
  return found;
}

/* The engine may not have read @action yet, so this looks at the event itself. */
static gboolean
names_only_others (const SafeguardConcernFile *file,
                   const SafeguardCaseEntry *action,
                   const SafeguardWorry *worry)
{
  const SafeguardCaseEntry *origin = safeguard_case_entry_get_origin (&worry->entry->entry);
  const SafeguardNode *ids = safeguard_event_peek_field (action->event, SAFEGUARD_FIELD_COVERS);

  SAFEGUARD_NODE_FOREACH (id, ids)
    {
      const SafeguardConcernEntry *named = safeguard_concern_find_covered (file, id);

      if (named != NULL && safeguard_case_entry_get_origin (&named->entry) == origin)
        return FALSE;
    }
  return ids != NULL && ids->first != NULL;
}

/* The position of the first of @actions that was entered after @worry. */
static guint
find_first_after (const GPtrArray *actions, const SafeguardWorry *worry)
{
  guint first = 0;

  for (guint last = actions->len; first < last;)
    {
      guint middle = first + (last - first) / 2;

      if (((const SafeguardCaseEntry *)actions->pdata[middle])->entered > worry->report.entered)
        last = middle;
      else
        first = middle + 1;
    }
  return first;
}

guint
safeguard_worry_find_action (const SafeguardConcernFile *file,
                             const SafeguardWorry *worry,
                             const GPtrArray *actions,
                             guint limit)
{
  if (actions == NULL)
    return limit;
  for (guint i = find_first_after (actions, worry); i < actions->len; i++)
    {
      const SafeguardCaseEntry *action = actions->pdata[i];

      if (action->entered >= limit)
        break;
      if (safeguard_case_entry_covers (action, &worry->report)
          && !names_only_others (file, action, worry))
        return action->entered;
    }
  return limit;
}

gboolean
safeguard_worry_was_acted_on (const SafeguardConcernFile *file,
                              const SafeguardWorry *worry,
                              const GPtrArray *actions,
                              const SafeguardConcernEntry *answer)
{
  guint limit = answer != NULL ? answer->entry.entered : G_MAXUINT;

  return safeguard_worry_find_action (file, worry, actions, limit) < limit;
}
