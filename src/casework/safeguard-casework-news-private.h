/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether a fed row was news when it arrived, or was only history. */
#pragma once

#include "safeguard-moment-private.h"

typedef struct
{
  SafeguardDayNumber live_from;  /* or 0; in a folder's first load, it is the day of that load */
  SafeguardDayNumber first_load; /* of this record */
} SafeguardFeedStart;

/* Every row is news after the record's first load. A child who is new to a live feed brings their
 * whole history, so only the recent rows are. @day is when the row happened or was recorded. */
static inline gboolean
safeguard_row_is_news (SafeguardDayNumber day, SafeguardDayNumber arrival, SafeguardFeedStart start)
{
  constexpr guint days_still_recent = 28;

  return arrival > start.first_load
         || (arrival > start.live_from && day + days_still_recent >= arrival);
}
