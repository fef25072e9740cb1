/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The fields of a booking. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

static void
add_choices (SafeguardField *step, const SafeguardPlan *plan)
{
  for (guint i = 0; i < plan->ranked->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->ranked->pdata[i]);
      gboolean is_ahead = safeguard_item_parts_is_open (item) || safeguard_plan_awaits (plan, item)
                          || (item->state == SAFEGUARD_ITEM_STATE_LATER && item->due != 0);

      if (is_ahead && !safeguard_id_is_chase (item->id)
          && safeguard_item_can_be_booked (plan->result, item))
        safeguard_field_add_choice (step, item->id, item->name);
    }
}

SafeguardFields *
safeguard_bookings_describe (const SafeguardPlan *plan)
{
  g_autoptr (SafeguardFields) fields
      = safeguard_fields_for (SAFEGUARD_EVENT_STEP_BOOKED, "Meeting or visit booked");
  SafeguardField *step
      = safeguard_fields_add (fields, SAFEGUARD_FIELD_STEP, "Which step is booked?",
                              plan != NULL ? SAFEGUARD_FIELD_CHOICE : SAFEGUARD_FIELD_TEXT);
  SafeguardField *when = safeguard_fields_add (fields, SAFEGUARD_FIELD_BOOKED_FOR,
                                               "When is it booked for?", SAFEGUARD_FIELD_DATE);

  step->is_required = TRUE;
  when->description = g_strdup ("Give the date, and the time if you know it.");
  if (plan == NULL)
    {
      safeguard_fields_add (fields, SAFEGUARD_FIELD_CANCELLED, "Has it been cancelled?",
                            SAFEGUARD_FIELD_BOOLEAN);
      return g_steal_pointer (&fields);
    }
  when->is_required = TRUE;
  add_choices (step, plan);

  return step->choices != NULL ? g_steal_pointer (&fields) : NULL;
}

gboolean
safeguard_booking_check (SafeguardEvent *event, GError **error)
{
  return g_strcmp0 (safeguard_event_peek_particular (event, SAFEGUARD_FIELD_CANCELLED), "true") == 0
         || safeguard_event_peek_particular (event, SAFEGUARD_FIELD_BOOKED_FOR) != NULL
         || safeguard_field_error (error, SAFEGUARD_ERROR_MISSING_KEY, SAFEGUARD_FIELD_BOOKED_FOR,
                                   NULL, "a booking needs a date, unless it is cancelled");
}
