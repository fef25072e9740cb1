/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists the checklist items that a backdated entry replaced, so that none just disappears. */
#include "safeguard-acts-private.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"

/* Each late entry costs one evaluation. */
#define MAX_LATE_ENTRIES 3

/* The positions among @events of the kind's own events that were entered out of order. */
static GArray *
find_late_entries (const SafeguardResult *result, const GPtrArray *events)
{
  GArray *positions = g_array_new (FALSE, FALSE, sizeof (guint));
  const SafeguardMoment *latest = NULL;

  for (guint i = 0; i < events->len; i++)
    {
      const SafeguardMoment *at = safeguard_event_peek_moment (events->pdata[i]);

      if (safeguard_history_find (result->context.history,
                                  safeguard_event_get_id (events->pdata[i]))
          == NULL)
        continue;
      if (latest != NULL && safeguard_moment_compare (at, latest) < 0)
        g_array_append_val (positions, i);
      else if (latest == NULL || at->has_time || at->day > latest->day)
        latest = at;
    }
  if (positions->len > MAX_LATE_ENTRIES)
    g_array_remove_range (positions, 0, positions->len - MAX_LATE_ENTRIES);

  return positions;
}

/* The result of the first @length events, or NULL if the rules reject them. (transfer full) */
static SafeguardResult *
evaluate_earlier (const SafeguardResult *result, const GPtrArray *events, guint length)
{
  g_autoptr (SafeguardAreaRecord) record = safeguard_result_new_empty_record (result);

  for (guint i = 0; i < length; i++)
    g_ptr_array_add (SAFEGUARD_RECORD (record)->events, g_object_ref (events->pdata[i]));

  SafeguardResult *earlier
      = safeguard_area_record_evaluate_at (record, result->context.at, G_MAXINT64, NULL);

  /* It must not look further back itself. */
  if (earlier != NULL)
    g_clear_pointer (&earlier->stored, g_ptr_array_unref);

  return earlier;
}

/* @ids has those of the items in @plan. */
static void
add_missing (SafeguardPlan *plan, GHashTable *ids, SafeguardResult *earlier, SafeguardEvent *late)
{
  /* Only the kind's own items can be compared, because @plan does not have the others yet. */
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (g_object_unref);
  SafeguardPlan old = {.result = earlier, .items = items};

  safeguard_summary_parts_init (&old.answer);
  earlier->kind->propose (&earlier->context, earlier, &old);
  safeguard_plan_clear_proposal (&old);
  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

      if (!safeguard_item_parts_is_open (item) || !g_hash_table_add (ids, g_strdup (item->id)))
        continue;
      safeguard_plan_add (plan,
                          &(SafeguardItemParts){
                              .id = item->id,
                              .name = item->name,
                              .section = "Replaced steps",
                              .state = SAFEGUARD_ITEM_STATE_NOT_NEEDED,
                              .who = item->who,
                              .act = item->act,
                              .subject = item->subject,
                              .subject_field = item->subject_field,
                              .basis = item->citations != NULL ? item->basis : 0,
                              .citations = item->citations,
                              .started_by = item->started_by,
                              .ended_by = safeguard_event_get_id (late),
                              .ended_because = "An entry with an earlier date changed the steps.",
                          });
    }
}

void
safeguard_replaced_items_propose (SafeguardPlan *plan)
{
  const SafeguardResult *result = plan->result;

  if (result->stored == NULL)
    return;

  /* The result's own history has lost its notes, actions and imports. */
  g_autoptr (SafeguardHistory) history = safeguard_history_new ();

  for (guint i = 0; i < result->stored->len; i++)
    safeguard_history_apply (history, result->stored->pdata[i]);

  const GPtrArray *events = safeguard_history_get_events (history);
  g_autoptr (GArray) late = find_late_entries (result, events);
  g_autoptr (GHashTable) ids = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; late->len > 0 && i < plan->items->len; i++)
    g_hash_table_add (ids, g_strdup (safeguard_checklist_item_get_id (plan->items->pdata[i])));
  for (guint i = late->len; i-- > 0;)
    {
      guint position = g_array_index (late, guint, i);
      g_autoptr (SafeguardResult) earlier = evaluate_earlier (result, events, position);

      if (earlier != NULL)
        add_missing (plan, ids, earlier, events->pdata[position]);
    }
}
