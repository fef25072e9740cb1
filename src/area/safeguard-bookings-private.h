/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The dates for which meetings and visits are booked. No subject's rules see a booking, so it
 * cannot move or end a deadline. */
#pragma once

#include "safeguard-plan-private.h"

#define SAFEGUARD_EVENT_STEP_BOOKED "step-booked"
#define SAFEGUARD_FIELD_BOOKED_FOR "for"
#define SAFEGUARD_FIELD_CANCELLED "cancelled"

/* --- safeguard-bookings.c */

/* The id of the task that chases the item @id. (transfer full) */
char *safeguard_chase_make_id (const char *id);
/* The id of the item that @id chases, or @id itself if it is not that of a chase. */
const char *safeguard_chase_skip (const char *id);
gboolean safeguard_id_is_chase (const char *id);

/* Whether @type is the event for a booking in this kind of record. */
gboolean safeguard_bookings_include (const SafeguardKind *kind, const char *type);
gboolean safeguard_item_can_be_booked (const SafeguardResult *result,
                                       const SafeguardItemParts *item);

/* Every member is 0 if there is no booking. */
typedef struct
{
  SafeguardEvent *event;
  SafeguardMoment when;    /* of the meeting or visit */
  SafeguardDayNumber made; /* the date of the entry */
} SafeguardBooking;

/* What @event booked, whether or not that still applies. A cancellation books nothing. */
SafeguardBooking safeguard_booking_read (SafeguardEvent *event);
/* Whether the booking or cancellation @event is about @item. */
gboolean safeguard_booking_names (const SafeguardResult *result,
                                  SafeguardEvent *event,
                                  const SafeguardItemParts *item);
/* The booking that applies to @item now. */
SafeguardBooking safeguard_booking_find (const SafeguardResult *result,
                                         const SafeguardItemParts *item);
/* Whether the entry at @position in the result's entries is a booking that fits no item. */
gboolean safeguard_booking_is_unused (const SafeguardPlan *plan, guint position);

/* --- safeguard-booking-form.c */

/* With a @plan, this is the form for a new booking, whose choices are the steps that can be booked.
 * It is NULL if there are none. (transfer full) */
SafeguardFields *safeguard_bookings_describe (const SafeguardPlan *plan);
gboolean safeguard_booking_check (SafeguardEvent *event, GError **error);

/* --- safeguard-booking-words.c */

/* Call this once the items have their urgencies. */
void safeguard_bookings_apply (SafeguardPlan *plan);
/* Whether @notice says that a booking is too late. That is only for the record's keeper. */
gboolean safeguard_plan_is_booking_warning (const SafeguardPlan *plan, const char *notice);
