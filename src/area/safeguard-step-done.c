/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The event that completes advice that has no event of its own. */
#include "safeguard-area-internal.h"

#include <string.h>

#include "safeguard-former-text-private.h"
#include "safeguard-join-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-summary-notices-private.h"

#define MAX_LISTED 8

static gboolean
takes_step_done (const SafeguardItemParts *item)
{
  if (item->act == NULL)
    return item->corrects == NULL || !safeguard_item_parts_is_open (item);

  return g_str_equal (item->act, SAFEGUARD_EVENT_STEP_DONE);
}

/* Such a tick ends a task without doing it, so it is never the form's default. */
static void
add_withdrawals (SafeguardField *step, const SafeguardPlan *plan)
{
  for (guint i = 0; i < plan->ranked->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->ranked->pdata[i]);
      gboolean is_awaited = safeguard_plan_awaits (plan, item);

      if (is_awaited && takes_step_done (item))
        safeguard_field_add_choice (
            step, item->id, safeguard_checklist_item_get_to_do_label (plan->ranked->pdata[i]));
      if (item->tick_label == NULL || !(safeguard_item_parts_is_open (item) || is_awaited)
          || takes_step_done (item))
        continue;

      g_autofree char *label
          = g_strdup_printf ("%s, instead of: %s", item->tick_label,
                             safeguard_checklist_item_get_to_do_label (plan->ranked->pdata[i]));

      safeguard_field_add_choice (step, item->id, label);
    }
}

SafeguardFields *
safeguard_step_done_describe (const SafeguardPlan *plan)
{
  SafeguardFields *fields = safeguard_fields_for (SAFEGUARD_EVENT_STEP_DONE, "Step done");
  SafeguardField *step
      = safeguard_fields_add (fields, SAFEGUARD_FIELD_STEP, "Which step was done?",
                              plan != NULL ? SAFEGUARD_FIELD_CHOICE : SAFEGUARD_FIELD_TEXT);

  step->is_required = TRUE;
  for (guint i = 0; plan != NULL && i < plan->ranked->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->ranked->pdata[i]);

      if (!safeguard_item_parts_is_open (item) || !takes_step_done (item))
        continue;
      if (step->preset == NULL)
        step->preset = g_strdup (item->id);
      safeguard_field_add_choice (
          step, item->id, safeguard_checklist_item_get_to_do_label (plan->ranked->pdata[i]));
    }
  /* Nobody has to record advice, but they can. */
  for (guint i = 0; plan != NULL && i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      if (item->state == SAFEGUARD_ITEM_STATE_ADVICE && takes_step_done (item))
        safeguard_field_add_choice (
            step, item->id, safeguard_checklist_item_get_to_do_label (plan->items->pdata[i]));
    }
  if (plan != NULL)
    add_withdrawals (step, plan);
  safeguard_fields_add (fields, "by", "Who did this?", SAFEGUARD_FIELD_TEXT);

  return fields;
}

/* The id of the item that @event completes, or NULL. A step from an area's old text means the step
 * that replaced it. (transfer full) */
static char *
find_item_id (const SafeguardResult *result, SafeguardEvent *event)
{
  const char *id = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_STEP);
  const SafeguardNode *replaced
      = safeguard_former_text_find (safeguard_policy_peek_layers (result->context.policy), "steps");

  if (id == NULL || replaced == NULL)
    return g_strdup (id);

  /* The entry that started the item may follow its rule. */
  gsize length = strcspn (id, "@");
  g_autofree char *rule = g_strndup (id, length);
  const char *current = safeguard_node_say (replaced, rule);

  return g_strconcat (current != NULL ? current : rule, id + length, NULL);
}

GHashTable *
safeguard_step_done_index (const SafeguardResult *result)
{
  GHashTable *events = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < result->steps_done->len; i++)
    {
      SafeguardEvent *event = result->steps_done->pdata[i];
      g_autofree char *id = find_item_id (result, event);
      SafeguardEvent *other = id != NULL ? g_hash_table_lookup (events, id) : NULL;
      const SafeguardMoment *latest
          = other != NULL ? safeguard_event_peek_moment (other) : &result->context.at;

      if (id != NULL && safeguard_moment_compare (safeguard_event_peek_moment (event), latest) <= 0)
        g_hash_table_insert (events, g_steal_pointer (&id), event);
    }

  return events;
}

/* (transfer full) */
static char *
say_unused (SafeguardEvent *event)
{
  return g_strdup_printf ("Entry %s marks a step as done, but has no effect. That step is not on "
                          "the checklist, or needs its own type of entry.",
                          safeguard_event_get_id (event));
}

/* Appends a sentence that starts with @opening, unless there are no @ids. */
static void
append_ids (GString *text, const char *opening, const GPtrArray *ids)
{
  guint n = MIN (ids->len, MAX_LISTED);

  for (guint i = 0; i < n; i++)
    {
      if (i == 0)
        g_string_append_printf (text, " %s ", opening);
      safeguard_join_separate (text, i, i + 1 == ids->len, " and ");
      g_string_append_printf (text, "'%s'", (const char *)ids->pdata[i]);
    }
  if (ids->len > n)
    g_string_append_printf (text, " and %u more", ids->len - n);
  if (n > 0)
    g_string_append_c (text, '.');
}

static void
add_once (GPtrArray *ids, const char *id)
{
  if (!g_ptr_array_find_with_equal_func (ids, id, g_str_equal, NULL))
    g_ptr_array_add (ids, (gpointer)id);
}

/* (transfer full) */
static char *
add_open_steps (const SafeguardPlan *plan, const char *notice)
{
  g_autoptr (GPtrArray) steps = g_ptr_array_new ();
  g_autoptr (GPtrArray) events = g_ptr_array_new ();
  g_autoptr (GPtrArray) entries = g_ptr_array_new ();
  GString *text = g_string_new (notice);

  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      if (!safeguard_item_parts_is_open (item))
        continue;
      if (takes_step_done (item))
        g_ptr_array_add (steps, (gpointer)item->id);
      else if (item->act != NULL)
        add_once (events, item->act);
      else
        add_once (entries, item->corrects);
    }
  append_ids (text,
              steps->len == 1 ? "The open step that it can name is"
                              : "The open steps that it can name are",
              steps);
  append_ids (text,
              steps->len > 0 ? "The other open steps are recorded with"
                             : "The open steps are recorded with",
              events);
  append_ids (text, "To give the missing answer, correct", entries);
  if (steps->len + events->len + entries->len == 0)
    g_string_append (text, " No step is open.");

  return g_string_free (text, FALSE);
}

static gboolean
has_ended_item (gconstpointer item, gconstpointer id)
{
  return g_strcmp0 (safeguard_checklist_item_peek_parts ((gpointer)item)->ended_by, id) == 0;
}

gboolean
safeguard_step_done_names_retracted (const SafeguardResult *result, SafeguardEvent *event)
{
  const char *step = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_STEP);
  const char *mark = step != NULL ? strchr (step, '@') : NULL;

  for (guint i = result->log->len; mark != NULL && i-- > 0;)
    {
      SafeguardEvent *later = result->log->pdata[i];
      const char *target = safeguard_event_peek_particular (later, SAFEGUARD_FIELD_CORRECTS);

      if (g_strcmp0 (safeguard_event_get_id (later), safeguard_event_get_id (event)) == 0)
        break;
      if (safeguard_event_is_of_type (later, SAFEGUARD_EVENT_RETRACTED)
          && g_strcmp0 (target, mark + 1) == 0)
        return TRUE;
    }

  return FALSE;
}

static void
warn_of_unused (SafeguardPlan *plan, GHashTable *unused)
{
  const GPtrArray *events = plan->result->steps_done;

  for (guint i = events->len; i-- > 0;)
    {
      g_autofree char *id = find_item_id (plan->result, events->pdata[i]);

      if ((id != NULL && !g_hash_table_contains (unused, id))
          || g_ptr_array_find_with_equal_func (
              plan->items, safeguard_event_get_id (events->pdata[i]), has_ended_item, NULL)
          || safeguard_step_done_names_retracted (plan->result, events->pdata[i])
          || safeguard_feed_notices_is_order_tick (plan->result, events->pdata[i]))
        continue;

      g_autofree char *notice = say_unused (events->pdata[i]);

      safeguard_summary_take_entry_notice (&plan->answer, add_open_steps (plan, notice));
      return;
    }
}

void
safeguard_step_done_apply (SafeguardPlan *plan)
{
  g_autoptr (GHashTable) events = safeguard_step_done_index (plan->result);

  for (guint i = 0; i < plan->items->len; i++)
    {
      SafeguardItemParts item = *safeguard_checklist_item_peek_parts (plan->items->pdata[i]);
      SafeguardEvent *event = g_hash_table_lookup (events, item.id);
      gboolean is_open = safeguard_item_parts_is_open (&item);

      if (takes_step_done (&item) || !is_open)
        g_hash_table_remove (events, item.id);
      if (!takes_step_done (&item) || item.state == SAFEGUARD_ITEM_STATE_DONE
          || (event == NULL && !is_open))
        continue;
      item.act = SAFEGUARD_EVENT_STEP_DONE;
      if (event != NULL)
        {
          item.state = SAFEGUARD_ITEM_STATE_DONE;
          item.done = safeguard_event_peek_moment (event)->day;
          item.ended_by = safeguard_event_get_id (event);
          item.ended_because = NULL;
        }
      safeguard_checklist_item_set_parts (plan->items->pdata[i], &item);
    }
  warn_of_unused (plan, events);
}

void
safeguard_step_done_warn (SafeguardResult *result, SafeguardEvent *event)
{
  char *warning = say_unused (event);

  result->unused_step_warning = warning;
  safeguard_result_take_warning (result, warning);
}

char *
safeguard_step_done_complete_warning (SafeguardResult *result, const char *warning)
{
  return warning == result->unused_step_warning
             ? add_open_steps (safeguard_result_peek_plan (result), warning)
             : g_strdup (warning);
}
