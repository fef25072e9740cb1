/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-event-private.h"

/* Whether @event was entered over three months after it happened, as when an old record is moved
 * from another system. Such an entry raises no new question. */
static inline gboolean
safeguard_event_is_old_history (SafeguardEvent *event)
{
  const SafeguardDayNumber three_months = 92;
  gint64 recorded = safeguard_event_peek_recorded (event);

  return recorded != G_MININT64
         && safeguard_moment_from_instant (recorded).day
                > safeguard_event_get_day_number (event) + three_months;
}
