/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Ends a record's earlier steps when an event shows that the work has moved past them. */
#include "safeguard-common-internal.h"

#include "area/safeguard-area-record-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-join-private.h"
#include "safeguard-list-private.h"
#include "safeguard-step-wording-private.h"

/* The notice about undone tasks counts any further ones. */
#define MAX_NAMED 5

gboolean
safeguard_milestone_precedes (const SafeguardMilestone *self, SafeguardEvent *event)
{
  SafeguardEntry entry = safeguard_entry_order_find (self->order, event, NULL);

  if (safeguard_entry_is_dated_before (&self->entry, &entry))
    return TRUE;

  return entry.number > self->entry.number
         && (safeguard_is_case_event (safeguard_event_get_event_type (event))
             || g_str_equal (safeguard_event_get_event_type (event), SAFEGUARD_EVENT_IMMEDIATE_RISK)
             || !safeguard_entry_is_dated_before (&entry, &self->entry));
}

gboolean
safeguard_milestone_can_end (const SafeguardMilestone *self, const SafeguardItemParts *item)
{
  SafeguardEvent *start
      = item->started_by != NULL ? safeguard_history_find (self->history, item->started_by) : NULL;
  gboolean is_agreed_action
      = item->started_by != NULL && g_strcmp0 (item->subject_field, "action") == 0;
  gboolean began_later = (start != NULL && safeguard_milestone_precedes (self, start))
                         || (item->clock != NULL
                             && item->clock->started.day >= safeguard_entry_get_day (&self->entry));

  return item->urgency < SAFEGUARD_URGENCY_NOW && !is_agreed_action && !began_later;
}

void
safeguard_milestone_end (const SafeguardMilestone *self, SafeguardChecklistItem *item)
{
  SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (item);
  const char *id = safeguard_event_get_id (self->entry.event);

  if (parts.state == SAFEGUARD_ITEM_STATE_DONE
      || (parts.ended_by != NULL && !g_str_equal (parts.ended_by, id)))
    return;
  parts.state = SAFEGUARD_ITEM_STATE_NOT_RECORDED;
  parts.ended_by = id;
  parts.ended_because = self->because;
  safeguard_checklist_item_set_parts (item, &parts);
}

void
safeguard_milestone_name_undone (SafeguardPlan *plan, const GPtrArray *items)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  guint n_named = items->len > MAX_NAMED ? MAX_NAMED - 1 : items->len;

  if (items->len == 0)
    return;
  for (guint i = 0; i < n_named; i++)
    g_ptr_array_add (names,
                     g_strdup_printf ("'%s'", safeguard_checklist_item_get_name (items->pdata[i])));
  if (n_named < items->len)
    g_ptr_array_add (names, g_strdup_printf ("%u other tasks", items->len - n_named));

  g_autofree char *list = safeguard_join (names, " and ");

  g_ptr_array_add (plan->answer.notices,
                   g_strdup_printf ("%s ended without being recorded as done: %s.",
                                    items->len == 1 ? "This" : "These", list));
}

/* --- breaches */

/* From the id of each timescale to whether all its items are not recorded. (transfer container) */
static GHashTable *
index_not_recorded (const GPtrArray *items)
{
  GHashTable *index = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);
      gboolean is_missing = item->state == SAFEGUARD_ITEM_STATE_NOT_RECORDED;

      if (item->clock != NULL
          && !(is_missing && g_hash_table_contains (index, item->clock->rule->id)))
        g_hash_table_insert (index, item->clock->rule->id, GINT_TO_POINTER (is_missing));
    }

  return index;
}

static gboolean
is_not_recorded (gconstpointer data, gconstpointer index)
{
  const SafeguardClock *clock = data;

  return clock->state == SAFEGUARD_CLOCK_STATE_OVERDUE
         && g_hash_table_lookup ((gpointer)index, clock->rule->id) != NULL;
}

static void
remove_matches (GListModel **list, GEqualFunc matches, gconstpointer data)
{
  g_autoptr (GListModel) all = *list;
  GPtrArray *kept = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < g_list_model_get_n_items (all); i++)
    if (!matches (safeguard_list_peek (all, i), data))
      g_ptr_array_add (kept, g_list_model_get_item (all, i));
  *list = safeguard_list_new_take (g_list_model_get_item_type (all), kept);
}

void
safeguard_record_milestones_remove_clocks (SafeguardResult *result)
{
  SafeguardRuling *whole = SAFEGUARD_RULING (result);
  g_autoptr (GHashTable) index = index_not_recorded (safeguard_result_peek_plan (result)->items);

  for (guint i = 0; i < whole->parts->len; i++)
    {
      SafeguardRuling *part = whole->parts->pdata[i];

      /* This fills in the part's clocks and its own findings. */
      g_object_unref (safeguard_ruling_get_findings (part));
      remove_matches (&part->clocks, is_not_recorded, index);
      g_clear_object (&part->findings);
    }
  g_set_object (&safeguard_common_state (result)->all_clocks, whole->clocks);
  g_clear_object (&whole->clocks);
  g_clear_object (&whole->own_findings);
  g_clear_object (&whole->findings);
  g_clear_pointer (&result->plan, safeguard_plan_free);
}

GListModel *
safeguard_record_milestones_list_clocks (SafeguardResult *result)
{
  GListModel *all = safeguard_common_state (result)->all_clocks;

  return all != NULL ? g_object_ref (all) : safeguard_ruling_get_clocks (SAFEGUARD_RULING (result));
}

void
safeguard_record_milestones_remove_findings (SafeguardResult *result,
                                             GEqualFunc match,
                                             gconstpointer data)
{
  const GPtrArray *parts = SAFEGUARD_RULING (result)->parts;

  for (guint i = 0; i < parts->len; i++)
    remove_matches (&((SafeguardRuling *)parts->pdata[i])->own_findings, match, data);
}

/* --- danger */

/* (transfer full) */
static char *
word_risk (const SafeguardPlan *plan, const char *key, const char *day)
{
  return safeguard_step_wording_fill (SAFEGUARD_RULING (plan->result)->layers, "common",
                                      "earlier-risk", key, (const char *[]){"{day}", day, NULL});
}

void
safeguard_milestone_ask_about_risk (SafeguardPlan *plan,
                                    SafeguardChecklistItem *item,
                                    SafeguardEvent *report)
{
  SafeguardDayNumber reported = safeguard_event_peek_moment (report)->day;

  if (reported >= plan->result->context.at.day)
    return;

  g_autofree char *day = safeguard_day_number_to_text (reported);
  g_autofree char *label = word_risk (plan, "do", day);
  SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (item);

  parts.to_do_label = label;
  safeguard_checklist_item_set_parts (item, &parts);
  g_free (plan->answer.headline);
  g_free (plan->answer.brief);
  plan->answer.headline = word_risk (plan, "headline", day);
  plan->answer.brief = word_risk (plan, "short", day);
}
