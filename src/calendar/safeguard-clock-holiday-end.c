/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds how long an order may run if its last day is a public holiday. */
#include "safeguard-clock-holiday-end-private.h"

#include "safeguard-json-private.h"

/* The calendar lists only the weekday that replaces a holiday on a Saturday. But section 45(2)
 * names Christmas Day, and 26 December is a bank holiday on a Saturday too (Banking and Financial
 * Dealings Act 1971, Schedule 1). That Schedule does not list 1 January for England. */
static gboolean
is_public_holiday (SafeguardCalendar *calendar, SafeguardDayNumber number)
{
  SafeguardDayKind kind = safeguard_calendar_kind_of (calendar, number);
  guint year, month, day;

  safeguard_day_number_to_ymd (number, &year, &month, &day);

  return kind == SAFEGUARD_DAY_KIND_SUNDAY || kind == SAFEGUARD_DAY_KIND_BANK_HOLIDAY
         || (month == G_DATE_DECEMBER && (day == 25 || day == 26));
}

/* An end date that was copied from the order is the court's own, so it does not move. */
static gboolean
may_run_on (const SafeguardClock *self)
{
  gboolean allowed = FALSE;

  if (self->rule->kind != SAFEGUARD_TIMESCALE_KIND_EXPIRY || self->dates.due.day == 0
      || self->dates.due.has_time || self->rule->limit.unit == SAFEGUARD_UNIT_DAY)
    return FALSE;
  safeguard_node_as_boolean (safeguard_node_get (self->rule->node, "noon-after-holiday"), NULL,
                             &allowed);

  return allowed;
}

gboolean
safeguard_clock_find_holiday_end (const SafeguardClock *self, SafeguardMoment *out)
{
  if (!may_run_on (self))
    return FALSE;

  SafeguardCalendar *calendar = safeguard_timescales_peek_calendar (self->circumstances->set);
  SafeguardDayNumber day = self->dates.due.day;

  while (is_public_holiday (calendar, day))
    day++;
  if (day == self->dates.due.day)
    return FALSE;
  /* The clocks change only on Sundays, so noon is 12 hours after midnight. */
  *out = safeguard_moment_from_instant (safeguard_day_number_to_instant (day)
                                        + 12 * G_TIME_SPAN_HOUR);

  return TRUE;
}

void
safeguard_clock_write_holiday_end (const SafeguardClock *self, SafeguardJson *builder)
{
  SafeguardMoment end;

  if (self == NULL || !safeguard_clock_find_holiday_end (self, &end))
    return;

  g_autofree char *text = safeguard_moment_to_iso (&end);

  safeguard_json_add_text (builder, "may_run_until", text);
}

char *
safeguard_clock_name_holiday_end (const SafeguardClock *self)
{
  SafeguardMoment end;

  if (!safeguard_clock_find_holiday_end (self, &end))
    return NULL;

  g_autofree char *day = safeguard_day_number_to_text (end.day);

  return g_strconcat ("noon on ", day, NULL);
}
