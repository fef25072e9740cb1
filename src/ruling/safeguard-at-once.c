/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out what to do straight away for a timescale, and who to call. */
#include "safeguard-at-once-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-phrase-private.h"

/* From the first of these hours until the second, the advice says "tonight" instead of "today". */
#define EVENING 17
#define MORNING 5

const char *
safeguard_at_once_say_when (const SafeguardMoment *at, gboolean is_past)
{
  g_autoptr (GDateTime) time = safeguard_moment_to_clock (at);
  SafeguardMoment day = safeguard_moment_from_day (at->day);
  /* A date without a time is read as the end of that day, which does not mean that it is night. */
  int hour = time != NULL && at->instant != safeguard_moment_end (&day)
                 ? g_date_time_get_hour (time)
                 : MORNING;

  if (hour >= MORNING && hour < EVENING)
    return safeguard_phrase ("at-once-today");

  return is_past ? "that night" : safeguard_phrase ("at-once-tonight");
}

static gboolean
has_ended (SafeguardClock *clock)
{
  return (clock->dates.met.day != 0 && !safeguard_clock_repeats (clock))
         || safeguard_clock_get_state (clock) == SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE
         || safeguard_clock_find_fallen (clock) != NULL;
}

/* Nobody picks up waiting work until the office opens on the next working day. */
static SafeguardDayNumber
find_until (SafeguardClock *clock, SafeguardCalendar *calendar, const SafeguardMoment *at)
{
  SafeguardDayNumber due = clock->dates.due.day;
  SafeguardDayNumber next = calendar != NULL
                                ? safeguard_working_days_add (
                                      safeguard_calendar_peek_working_days (calendar), at->day, 1)
                                : 0;

  if (due <= at->day)
    return 0;

  return next != 0 ? MIN (due, next) : due;
}

SafeguardAtOnce *
safeguard_at_once_new (const SafeguardLayers *layers,
                       SafeguardCalendar *calendar,
                       SafeguardClock *clock,
                       const SafeguardMoment *at)
{
  const char *by = NULL;
  const char *act = safeguard_clock_peek_at_once (clock, &by);

  if (act == NULL || has_ended (clock))
    return NULL;

  SafeguardAtOnce *self = g_new0 (SafeguardAtOnce, 1);

  self->act = act;
  self->by = by;
  self->when = safeguard_at_once_say_when (at, FALSE);
  self->until = find_until (clock, calendar, at);
  self->ring = safeguard_whom_to_ring (layers, calendar, at);

  return self;
}

void
safeguard_at_once_free (SafeguardAtOnce *self)
{
  safeguard_whom_to_ring_free (self->ring);
  g_free (self);
}

void
safeguard_at_once_write (const SafeguardAtOnce *self, SafeguardJson *builder)
{
  if (self == NULL)
    return;

  g_autofree char *until = self->until != 0 ? safeguard_day_number_to_iso (self->until) : NULL;

  safeguard_json_set_name (builder, "at_once");
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "when", self->when);
  safeguard_json_add_text (builder, "do", self->act);
  safeguard_json_add_text (builder, "by", self->by);
  safeguard_json_add_text (builder, "safe_until", until);
  safeguard_whom_to_ring_write (self->ring, "ring", builder);
  safeguard_json_end_object (builder);
}
