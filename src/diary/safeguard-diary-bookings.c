/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives each booking its own calendar event, beside that of the due date. */
#include "safeguard-diary-checklist-private.h"

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-agreed-date-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-timescales-private.h"
#include "safeguard-work-title-private.h"

/* From the event of each booking that still applies to its item. (transfer container) */
static GHashTable *
index_current (SafeguardResult *result)
{
  const GPtrArray *items = safeguard_result_peek_plan (result)->items;
  GHashTable *current = g_hash_table_new (NULL, NULL);

  for (guint i = items->len; i-- > 0;)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);
      SafeguardEvent *event
          = (safeguard_item_parts_is_open (item) || item->state == SAFEGUARD_ITEM_STATE_LATER)
                    && !safeguard_id_is_chase (item->id)
                ? safeguard_booking_find (result, item).event
                : NULL;

      if (event != NULL)
        g_hash_table_insert (current, event, (gpointer)item);
    }

  return current;
}

/* @item is NULL if the booking has ended. The event is named after the entry, so a correction moves
 * it. */
static SafeguardDiaryEntry *
make_entry (char *record,
            SafeguardResult *result,
            const SafeguardBooking *booking,
            const SafeguardItemParts *item)
{
  const SafeguardContext *context = &result->context;
  SafeguardAgreedDate date
      = {.id = SAFEGUARD_EVENT_STEP_BOOKED,
         .name = item != NULL ? safeguard_work_title_find (item->id) : "Meeting or visit",
         .starts = "date-set",
         .met_by = SAFEGUARD_EVENT_STEP_BOOKED,
         .agreed = MIN (booking->when.day, context->at.day),
         .due = booking->when.day};
  g_autoptr (SafeguardClock) clock = safeguard_agreed_date_start_clock (
      &date, safeguard_policy_peek_timescales (context->policy), context->at.instant);
  SafeguardDiaryEntry *entry = safeguard_diary_entry_new (record, clock, 1);

  entry->key = safeguard_item_make_id (SAFEGUARD_EVENT_STEP_BOOKED, NULL,
                                       safeguard_event_get_id (booking->event));
  entry->due.has_time = booking->when.has_time;
  entry->due.instant = booking->when.instant;
  entry->has_no_timescale = entry->is_booking = TRUE;
  entry->is_still_booked = item != NULL;

  return entry;
}

void
safeguard_diary_list_bookings (char *record, SafeguardResult *result, GPtrArray *out)
{
  g_autoptr (GHashTable) current = NULL;

  for (guint i = 0; result->entries != NULL && i < result->entries->len; i++)
    {
      SafeguardBooking booking = safeguard_booking_read (result->entries->pdata[i]);

      if (booking.event == NULL)
        continue;
      if (current == NULL)
        current = index_current (result);
      g_ptr_array_add (
          out, make_entry (record, result, &booking, g_hash_table_lookup (current, booking.event)));
    }
}
