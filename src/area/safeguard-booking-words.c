/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Puts bookings into the words of a checklist and the notices of its summary. */
#include "safeguard-area-internal.h"

#include "safeguard-clock-private.h"
#include "safeguard-join-private.h"
#include "safeguard-summary-notices-private.h"

#define NOTICE_TOO_LATE "late-booking"

static const SafeguardItemParts *
get_item (const SafeguardPlan *plan, guint position)
{
  return safeguard_checklist_item_peek_parts (plan->items->pdata[position]);
}

/* The item at @position if it has a deadline, or otherwise the next in its section that has one. */
static const SafeguardItemParts *
find_deadline (const SafeguardPlan *plan, guint position)
{
  const SafeguardItemParts *own = get_item (plan, position);

  if (safeguard_item_has_deadline (own))
    return own;
  for (guint i = position + 1; own->section != NULL && i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = get_item (plan, i);

      if (g_strcmp0 (own->section, item->section) == 0 && safeguard_item_parts_is_open (item)
          && safeguard_item_has_deadline (item))
        return item;
    }

  return NULL;
}

static gboolean
is_after_deadline (const SafeguardMoment *when, const SafeguardItemParts *item)
{
  const SafeguardDue *due = item->clock != NULL ? &item->clock->dates.due : NULL;

  if (when->has_time && due != NULL && due->has_time && due->day == item->due)
    return when->instant > due->instant + due->range;

  return when->day > item->due;
}

/* Returns NULL if the booking is in time. (transfer full) */
static char *
say_too_late (const SafeguardPlan *plan, guint position, const SafeguardMoment *when)
{
  const SafeguardItemParts *own = get_item (plan, position);
  const SafeguardItemParts *limit = find_deadline (plan, position);
  SafeguardDayNumber today = plan->result->context.at.day;
  g_autofree char *booked = safeguard_moment_to_text (when);

  if (when->day >= today && limit != NULL && is_after_deadline (when, limit))
    {
      g_autofree char *due = safeguard_day_number_to_text (limit->due);

      return g_strdup_printf (
          "The booking for %s is after the due date for '%s', which stays as %s.%s", booked,
          limit->name, due, limit->due >= today ? " Ask for an earlier date." : "");
    }
  if (when->day > today && own->due == 0 && own->urgency >= SAFEGUARD_URGENCY_TODAY)
    return g_strdup_printf ("The booking for %s is too late, because that step is for today.",
                            booked);

  return NULL;
}

static void
warn_if_too_late (SafeguardPlan *plan, guint position, const SafeguardMoment *when)
{
  g_autofree char *notice = say_too_late (plan, position, when);

  if (notice == NULL)
    return;
  safeguard_summary_add_safety_notice (&plan->answer, notice);
  safeguard_summary_identify_notice (&plan->answer, notice, NOTICE_TOO_LATE);
}

gboolean
safeguard_plan_is_booking_warning (const SafeguardPlan *plan, const char *notice)
{
  guint position;

  return g_ptr_array_find_with_equal_func (plan->answer.notices, notice, g_str_equal, &position)
         && g_strcmp0 (safeguard_summary_peek_notice_kind (&plan->answer, position)->id,
                       NOTICE_TOO_LATE)
                == 0;
}

static void
reword (SafeguardChecklistItem *item, const SafeguardMoment *when, SafeguardDayNumber today)
{
  SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (item);
  g_autofree char *booked = safeguard_moment_to_text (when);
  g_autofree char *words
      = when->day >= today
            ? g_strdup_printf ("Booked for %s.", booked)
            : g_strdup_printf ("It was booked for %s. Record what happened, or a new date.",
                               booked);
  g_autofree char *label
      = g_strjoin (" ", safeguard_checklist_item_get_to_do_label (item), words, NULL);
  g_autofree char *group_label
      = parts.group_label != NULL ? g_strjoin (" ", parts.group_label, words, NULL) : NULL;

  parts.to_do_label = label;
  parts.group_label = group_label;
  parts.headline = parts.after_headline = NULL;
  parts.headline_has_step = parts.is_minor = FALSE;
  /* A step that waits with no date is usually left out of the summary. */
  parts.is_forecast |= parts.state == SAFEGUARD_ITEM_STATE_LATER && parts.due == 0;
  safeguard_checklist_item_set_parts (item, &parts);
}

/* One notice names them all. */
static void
warn_of_unused (SafeguardPlan *plan)
{
  const GPtrArray *entries = plan->result->entries;
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  for (guint i = 0; i < entries->len; i++)
    if (safeguard_booking_is_unused (plan, i))
      g_ptr_array_add (ids, (char *)safeguard_event_get_id (entries->pdata[i]));
  if (ids->len == 0)
    return;

  g_autofree char *list = safeguard_join (ids, " and ");

  safeguard_summary_take_entry_notice (
      &plan->answer,
      g_strdup_printf ("The booking in %s %s has no effect. Give a date, and a meeting or visit "
                       "that is on the checklist.",
                       ids->len == 1 ? "entry" : "each of the entries", list));
}

/* The item that @item chases, or otherwise @item. */
static const SafeguardItemParts *
find_chased (const SafeguardPlan *plan, const SafeguardItemParts *item)
{
  for (guint i = 0; safeguard_id_is_chase (item->id) && i < plan->items->len; i++)
    if (g_str_equal (get_item (plan, i)->id, safeguard_chase_skip (item->id)))
      return get_item (plan, i);

  return item;
}

void
safeguard_bookings_apply (SafeguardPlan *plan)
{
  const SafeguardResult *result = plan->result;

  if (plan->answer.danger || result->entries == NULL
      || !g_ptr_array_find_with_equal_func (result->entries, SAFEGUARD_EVENT_STEP_BOOKED,
                                            (GEqualFunc)safeguard_event_is_of_type, NULL)
      || !safeguard_bookings_include (result->kind, SAFEGUARD_EVENT_STEP_BOOKED))
    return;
  warn_of_unused (plan);
  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = get_item (plan, i);

      if (!safeguard_item_parts_is_open (item) && item->state != SAFEGUARD_ITEM_STATE_LATER)
        continue;

      const SafeguardItemParts *late = find_chased (plan, item);
      SafeguardBooking booking = safeguard_booking_find (result, late);

      if (booking.event == NULL)
        continue;
      /* The late item gives the warning for its chase. */
      if (late == item)
        warn_if_too_late (plan, i, &booking.when);
      reword (plan->items->pdata[i], &booking.when, result->context.at.day);
    }
}
