/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A result's due dates and next steps, from its ranked checklist. */
#include "safeguard-area-internal.h"

#include "safeguard-clock-private.h"
#include "safeguard-lazy-table-private.h"
#include "safeguard-next-step-private.h"

static gint64
get_deadline (const SafeguardClock *clock)
{
  if (clock->dates.due.day == 0)
    return G_MAXINT64;

  return clock->dates.due.has_time ? clock->dates.due.instant
                                   : safeguard_day_number_to_instant (clock->dates.due.day + 1) - 1;
}

static int
compare_due (gconstpointer a, gconstpointer b)
{
  gint64 first = get_deadline (*(gpointer const *)a), second = get_deadline (*(gpointer const *)b);

  return (first > second) - (first < second);
}

static gboolean
has_due_date (const SafeguardPlan *plan, const SafeguardItemParts *item)
{
  return item->clock != NULL
         && (safeguard_item_parts_is_open (item)
             || safeguard_result_is_clock_unmet (plan->result, item->clock));
}

static void
set_once (char **place, const char *text)
{
  char *copy = g_strdup (text);

  if (!g_atomic_pointer_compare_and_exchange (place, NULL, copy))
    g_free (copy);
}

GPtrArray *
safeguard_plan_list_due (SafeguardResult *result)
{
  const SafeguardPlan *plan = safeguard_result_peek_plan (result);
  g_autoptr (GHashTable) listed = NULL;
  GPtrArray *due = g_ptr_array_new ();

  for (guint i = 0; i < plan->ranked->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->ranked->pdata[i]);

      if (!has_due_date (plan, item)
          || !g_hash_table_add (safeguard_lazy_table_by_pointer (&listed), item->clock))
        continue;
      set_once (&item->clock->checklist_id, item->id);
      /* The owner of an item with a subject may identify a child, so calendars must not get it. */
      if (item->subject == NULL && safeguard_clock_get_holder_name (item->clock) == NULL)
        set_once (&item->clock->holder_name, item->who);
      g_ptr_array_add (due, g_object_ref (item->clock));
    }
  g_ptr_array_sort (due, compare_due);

  return due;
}

/* Takes the kind's own form for @act from @offered, or makes one. Returns NULL if the record does
 * not accept the event. */
static SafeguardNextStep *
take_step (const SafeguardPlan *plan, GPtrArray *offered, const char *act)
{
  SafeguardResult *result = plan->result;
  guint place;

  if (safeguard_next_steps_find (offered, act, &place))
    return g_ptr_array_steal_index (offered, place);

  g_autoptr (SafeguardFields) fields = g_str_equal (act, SAFEGUARD_EVENT_STEP_DONE)
                                           ? safeguard_step_done_describe (plan)
                                           : result->kind->describe (&result->context, act, NULL);

  if (fields == NULL && safeguard_plain_notes_include (result->kind, &result->context, act))
    fields = safeguard_plain_notes_describe ();
  if (fields == NULL)
    return NULL;
  safeguard_result_add_step (result, offered, fields, NULL);

  return g_ptr_array_steal_index (offered, offered->len - 1);
}

static void
offer_item (const SafeguardPlan *plan,
            const SafeguardItemParts *item,
            const GPtrArray *own_forms,
            GPtrArray *offered,
            GPtrArray *steps)
{
  if (!safeguard_item_parts_is_open (item) || item->act == NULL
      || safeguard_next_steps_find (steps, item->act, NULL)
      || safeguard_steps_find_for_item (own_forms, item) != NULL)
    return;

  SafeguardNextStep *step = take_step (plan, offered, item->act);

  if (step == NULL)
    return;
  safeguard_next_step_set_item (step, item->id, item->clock);
  g_ptr_array_add (steps, step);
}

static void
offer_advice (const SafeguardPlan *plan, GPtrArray *steps)
{
  if (safeguard_next_steps_find (steps, SAFEGUARD_EVENT_STEP_DONE, NULL))
    return;

  g_autoptr (SafeguardFields) fields = safeguard_step_done_describe (plan);
  const GPtrArray *choices = safeguard_fields_find (fields, SAFEGUARD_FIELD_STEP)->choices;

  if (choices != NULL && choices->len > 0)
    safeguard_result_add_step (plan->result, steps, fields, NULL);
}

/* Any open task's form comes before these. */
static void
offer_awaited (const SafeguardPlan *plan, GPtrArray *steps)
{
  g_autoptr (GPtrArray) none = g_ptr_array_new ();

  for (guint i = 0; i < plan->ranked->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->ranked->pdata[i]);
      SafeguardNextStep *step = safeguard_plan_awaits (plan, item)
                                        && !safeguard_next_steps_find (steps, item->act, NULL)
                                    ? take_step (plan, none, item->act)
                                    : NULL;

      if (step != NULL)
        g_ptr_array_add (steps, step);
    }
}

static void
offer_booking (const SafeguardPlan *plan, GPtrArray *steps)
{
  if (plan->answer.danger
      || !safeguard_bookings_include (plan->result->kind, SAFEGUARD_EVENT_STEP_BOOKED))
    return;

  g_autoptr (SafeguardFields) fields = safeguard_bookings_describe (plan);

  if (fields != NULL)
    safeguard_result_add_step (plan->result, steps, fields, NULL);
}

/* Takes out the forms that the kind made for one task each, which no other task can share. */
static GPtrArray *
take_own_forms (GPtrArray *offered)
{
  GPtrArray *own = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < offered->len;)
    if (safeguard_next_step_get_checklist_id (offered->pdata[i]) != NULL)
      g_ptr_array_add (own, g_ptr_array_steal_index (offered, i));
    else
      i++;

  return own;
}

GPtrArray *
safeguard_plan_list_steps (SafeguardResult *result)
{
  const SafeguardPlan *plan = safeguard_result_peek_plan (result);
  GPtrArray *offered = g_ptr_array_new_with_free_func (g_object_unref);
  GPtrArray *steps = g_ptr_array_new_with_free_func (g_object_unref);

  result->kind->add_steps (&result->context, result, offered);
  safeguard_actions_add_steps (result, result->actions, offered);
  safeguard_recommendations_add_steps (result, offered);

  GPtrArray *own = take_own_forms (offered);

  /* The summary leaves out a minor task that can wait, so its step must not come first. */
  for (guint i = 0; steps->len == 0 && i < plan->ranked->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->ranked->pdata[i]);

      if (!item->is_minor || MAX (item->urgency, item->stated_urgency) >= SAFEGUARD_URGENCY_TODAY)
        offer_item (plan, item, own, offered, steps);
    }
  for (guint i = 0; i < plan->ranked->len; i++)
    offer_item (plan, safeguard_checklist_item_peek_parts (plan->ranked->pdata[i]), own, offered,
                steps);
  g_ptr_array_extend_and_steal (steps, offered);
  g_ptr_array_extend_and_steal (steps, own);
  offer_awaited (plan, steps);
  offer_advice (plan, steps);
  offer_booking (plan, steps);
  safeguard_plan_link_outcomes (plan, steps);
  /* The review of a note comes first, because the advice depends on it. */
  for (guint i = 0, n = 0; i < steps->len; i++)
    if (g_str_equal (safeguard_next_step_get_act (steps->pdata[i]), SAFEGUARD_EVENT_NOTE_REVIEWED))
      g_ptr_array_insert (steps, (int)n++, g_ptr_array_steal_index (steps, i));

  return steps;
}
