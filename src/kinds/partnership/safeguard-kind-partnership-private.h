/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What other modules may call for a partnership's record. */
#pragma once

#include "area/safeguard-plan-private.h"

#define SAFEGUARD_EVENT_DUTY_DONE "duty-done"
/* A partnership's record gives no id for a meeting. So a date that it agreed, or a `duty-done`, is
 * taken to be for a meeting that was held up to this many days earlier. */
#define SAFEGUARD_SAME_MEETING_DAYS 14

/* Fails with UNKNOWN_EVENT unless @type completes a duty. (transfer full) */
SafeguardFields *
safeguard_duties_describe (const SafeguardContext *context, const char *type, GError **error);
/* The id of the duty whose current round is @item, or NULL for any other item of @plan. */
const char *safeguard_duty_item_get_id (const SafeguardPlan *plan, SafeguardChecklistItem *item);
/* Such as "Overdue". */
const char *safeguard_duty_item_describe_state (const SafeguardItemParts *item);
/* Such as "3 of 4 meetings in the year from 1 July 2026". @clock is an item's, and may be NULL.
 * (transfer full) (nullable) */
char *safeguard_duty_item_say_count (SafeguardResult *result, const SafeguardClock *clock);
