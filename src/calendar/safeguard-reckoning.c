/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-reckoning-private.h"

SafeguardCounting
safeguard_reckon_counting (const SafeguardTimescaleRule *rule, SafeguardCalendar *calendar)
{
  return (SafeguardCounting){.calendar = calendar,
                             .excludes = rule->excludes,
                             .school = rule->limit.unit == SAFEGUARD_UNIT_SCHOOL_DAYS};
}

/* A month that is too short ends the period on its last day: six months from 31 August 2025 are 28
 * February 2026. */
static SafeguardDayNumber
add_months (SafeguardDayNumber from, gint64 n)
{
  guint year, month, day;

  safeguard_day_number_to_ymd (from, &year, &month, &day);

  gint64 months = 12 * (gint64)year + month - 1 + n;
  if (months < 12 || months >= 12 * 10000)
    return 0;

  year = (guint)(months / 12);
  month = (guint)(months % 12) + 1;
  day = MIN (day, g_date_get_days_in_month ((GDateMonth)month, (GDateYear)year));
  safeguard_day_number_from_ymd (year, month, day, &from);

  return from;
}

SafeguardDayNumber
safeguard_reckon_add_calendar (SafeguardDayNumber day, const SafeguardLimit *limit, int n)
{
  gint64 count = (gint64)limit->count * n;

  /* More than the days of 9999 years lead out of them in any unit. */
  if (ABS (count) > 9999 * 366)
    return 0;

  if (limit->unit == SAFEGUARD_UNIT_MONTHS)
    return add_months (day, count);
  if (limit->unit == SAFEGUARD_UNIT_YEARS)
    return add_months (day, 12 * count);

  gint64 sum = day + (limit->unit == SAFEGUARD_UNIT_WEEKS ? 7 * count : count);

  return sum > 0 && sum <= G_MAXUINT32 ? (SafeguardDayNumber)sum : 0;
}

static gboolean
add_counted_days (const SafeguardTimescaleRule *rule,
                  SafeguardCalendar *calendar,
                  SafeguardDayNumber from,
                  SafeguardDayNumber *out,
                  GError **error)
{
  SafeguardCounting counting = safeguard_reckon_counting (rule, calendar);
  int n = (int)rule->limit.count;

  if (rule->day_one_same && safeguard_counting_counts (&counting, from))
    n--;
  *out = from;

  return n == 0 || safeguard_counting_add (&counting, from, rule->before ? -n : n, out, error);
}

static gboolean
add_limit (const SafeguardTimescaleRule *rule,
           SafeguardCalendar *calendar,
           SafeguardDayNumber from,
           SafeguardDayNumber *out,
           GError **error)
{
  int sign = rule->before ? -1 : 1;

  if (rule->limit.unit == SAFEGUARD_UNIT_SCHOOL_DAYS
      && safeguard_calendar_peek_school (calendar) == NULL)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_NEEDS_SCHOOL_CALENDAR, NULL, NULL,
                           "'%s' counts school days, but no school calendar is loaded", rule->id);
      return FALSE;
    }
  if (!safeguard_calendar_check (calendar, from, error))
    return FALSE;
  if (rule->limit.unit == SAFEGUARD_UNIT_DAY)
    {
      *out = rule->limit.count;
      return safeguard_calendar_check (calendar, *out, error);
    }
  if (rule->limit.unit == SAFEGUARD_UNIT_WORKING_DAYS
      || rule->limit.unit == SAFEGUARD_UNIT_SCHOOL_DAYS)
    return add_counted_days (rule, calendar, from, out, error);

  *out = safeguard_reckon_add_calendar (from, &rule->limit, sign);
  if (rule->day_one_same)
    *out -= (SafeguardDayNumber)sign;

  return safeguard_calendar_check (calendar, *out, error);
}

/* An event after hours, or on a day without office hours, is received on the next working day. */
static gboolean
find_day_of_receipt (const SafeguardTimescaleRule *rule,
                     SafeguardCalendar *calendar,
                     const SafeguardMoment *start,
                     SafeguardDayNumber *out,
                     GError **error)
{
  SafeguardCounting counting
      = {.calendar = calendar, .excludes = SAFEGUARD_EXCLUDES_STATUTORY, .school = FALSE};
  g_autoptr (GDateTime) time = safeguard_moment_to_clock (start);
  gboolean late;

  *out = start->day;
  if (rule->after_hours < 0)
    return TRUE;

  late = !safeguard_counting_counts (&counting, start->day);
  /* A date with no time counts as within hours, which gives the earlier due date. */
  if (!late && time != NULL)
    late = g_date_time_get_hour (time) * 60 + g_date_time_get_minute (time) >= rule->after_hours;

  return !late || safeguard_counting_add (&counting, start->day, 1, out, error);
}

static gboolean
add_hours (const SafeguardTimescaleRule *rule,
           SafeguardCalendar *calendar,
           const SafeguardMoment *start,
           SafeguardDue *out,
           GError **error)
{
  /* Elapsed time: a night on which the clocks change is an hour shorter or longer on the wall. */
  gint64 span = (gint64)rule->limit.count * G_TIME_SPAN_HOUR;
  if (!safeguard_calendar_check (calendar, start->day, error))
    return FALSE;

  gint64 earliest = start->has_time ? start->instant : safeguard_day_number_to_instant (start->day);

  /* A later round keeps the range of the round before it. */
  out->range += safeguard_moment_end (start) - earliest;
  out->instant = earliest + (rule->before ? -span : span);
  out->has_time = TRUE;
  out->day = safeguard_moment_from_instant (out->instant).day;

  return safeguard_calendar_check (calendar, out->day, error);
}

static SafeguardDayNumber
day_in_year (const SafeguardRepeats *repeats, guint year)
{
  SafeguardDayNumber day = 0;

  safeguard_day_number_from_ymd (year, repeats->month, repeats->day, &day);

  return day;
}

/* The first fixed day of a year that is later than @from. */
static gboolean
find_day_of_year (const SafeguardTimescaleRule *rule,
                  SafeguardCalendar *calendar,
                  SafeguardDayNumber from,
                  SafeguardDayNumber *out,
                  GError **error)
{
  const SafeguardRepeats *repeats = &rule->repeats;
  guint year, month, day;

  if (!safeguard_calendar_check (calendar, from, error))
    return FALSE;
  safeguard_day_number_to_ymd (from, &year, &month, &day);
  *out = day_in_year (repeats, day_in_year (repeats, year) > from ? year : year + 1);

  return safeguard_calendar_check (calendar, *out, error);
}

/* What was done met the round whose fixed day is the nearest, be it early or late; due is the next.
 * That earlier years lack theirs changes nothing. */
static gboolean
find_next_yearly (const SafeguardTimescaleRule *rule,
                  SafeguardCalendar *calendar,
                  SafeguardDayNumber start,
                  const SafeguardMoment *last,
                  SafeguardDayNumber *out,
                  GError **error)
{
  SafeguardDayNumber first = MAX (start, rule->since > 0 ? rule->since - 1 : 0), after;
  guint year, month, day;

  if (last != NULL)
    {
      if (!safeguard_calendar_check (calendar, last->day, error)
          || !find_day_of_year (rule, calendar, last->day - 1, &after, error))
        return FALSE;
      safeguard_day_number_to_ymd (after, &year, &month, &day);

      SafeguardDayNumber before = day_in_year (&rule->repeats, year - 1);

      first = MAX (first, last->day - before < after - last->day ? before : after);
    }

  return find_day_of_year (rule, calendar, first, out, error);
}

/* Periods are counted from the start; or, where the partnership says when its year begins, from the
 * first of that year's that is whole. */
static SafeguardDayNumber
find_first_period (const SafeguardRepeats *repeats, SafeguardDayNumber start)
{
  SafeguardDayNumber day = 0;
  guint year, month, day_of_month;

  if (repeats->begins_month == 0 || repeats->every.unit == SAFEGUARD_UNIT_WEEKS)
    return start;

  safeguard_day_number_to_ymd (start, &year, &month, &day_of_month);
  safeguard_day_number_from_ymd (year - 1, repeats->begins_month, repeats->begins_day, &day);
  for (int n = 1; day < start; n++)
    {
      SafeguardDayNumber first = day;

      safeguard_day_number_from_ymd (year - 1, repeats->begins_month, repeats->begins_day, &first);
      day = safeguard_reckon_add_calendar (first, &repeats->every, n);
    }

  return day;
}

/* The end of the period that @today lies in; of the first, if it comes before that. */
static gboolean
find_period (const SafeguardTimescaleRule *rule,
             SafeguardCalendar *calendar,
             SafeguardDayNumber start,
             SafeguardDayNumber today,
             SafeguardDayNumber *out,
             GError **error)
{
  const SafeguardRepeats *repeats = &rule->repeats;

  if (!safeguard_calendar_check (calendar, start, error))
    return FALSE;

  SafeguardDayNumber from = find_first_period (repeats, start), end;
  for (int n = 1;; n++)
    {
      end = safeguard_reckon_add_calendar (from, &repeats->every, n) - 1;
      if (end >= today || !safeguard_calendar_covers (calendar, end))
        break;
    }
  *out = end;

  return safeguard_calendar_check (calendar, end, error);
}

/* So long after what met it last. */
static gboolean
find_next_every (const SafeguardTimescaleRule *rule,
                 SafeguardCalendar *calendar,
                 const SafeguardMoment *last,
                 SafeguardDue *out,
                 GError **error)
{
  SafeguardTimescaleRule round = *rule;
  SafeguardMoment from = *last;

  round.limit = rule->repeats.every;
  if (round.limit.unit == SAFEGUARD_UNIT_HOURS)
    return add_hours (&round, calendar, &from, out, error);
  out->from = from.day;

  return add_limit (&round, calendar, from.day, &out->day, error);
}

/* --- days that somebody set */

gboolean
safeguard_reckon_is_planned (const SafeguardTimescaleRule *rule, SafeguardDayNumber day)
{
  for (guint i = 0; rule->planned != NULL && i < rule->planned->len; i++)
    if (g_array_index (rule->planned, SafeguardDayNumber, i) == day)
      return TRUE;

  return FALSE;
}

/* How far ahead of the first day that was set something may have been for it: half a round. */
static SafeguardDayNumber
find_reach (const SafeguardTimescaleRule *rule, SafeguardDayNumber day)
{
  const SafeguardRepeats *repeats = &rule->repeats;
  SafeguardLimit year = {SAFEGUARD_UNIT_YEARS, 1};

  if (repeats->kind == SAFEGUARD_REPEATS_NEVER)
    return day;

  const SafeguardLimit *every = repeats->kind == SAFEGUARD_REPEATS_YEARLY ? &year : &repeats->every;

  return (safeguard_reckon_add_calendar (day, every, 1) - day) / MAX (repeats->times, 1) / 2;
}

static guint
find_distance (SafeguardDayNumber a, SafeguardDayNumber b)
{
  return a > b ? a - b : b - a;
}

/* The first of the days that were set which nothing has met; what was done met the nearest. FALSE
 * if there is none. */
static gboolean
find_planned (const SafeguardTimescaleRule *rule,
              const SafeguardMoment *last,
              SafeguardDayNumber *out)
{
  guint n = rule->planned != NULL ? rule->planned->len : 0, nearest = 0, next = 0;

  if (n == 0)
    return FALSE;

  const SafeguardDayNumber *days = (const SafeguardDayNumber *)(gconstpointer)rule->planned->data;

  if (last != NULL && last->day + find_reach (rule, days[0]) >= days[0])
    {
      for (guint i = 1; i < n; i++)
        if (find_distance (days[i], last->day) < find_distance (days[nearest], last->day))
          nearest = i;
      next = nearest + 1;
    }
  if (next == n)
    return FALSE;
  *out = days[next];

  return TRUE;
}

gboolean
safeguard_reckon_due (const SafeguardTimescaleRule *rule,
                      SafeguardCalendar *calendar,
                      const SafeguardMoment *start,
                      guint rounds,
                      const SafeguardMoment *last,
                      gint64 at,
                      SafeguardDue *out,
                      GError **error)
{
  *out = (SafeguardDue){.from = start->day};
  if (find_planned (rule, rounds > 0 ? last : NULL, &out->day))
    return safeguard_calendar_check (calendar, out->day, error);
  if (rule->part != SAFEGUARD_PART_NOT_SAID)
    return TRUE;
  if (rule->repeats.kind == SAFEGUARD_REPEATS_YEARLY)
    return find_next_yearly (rule, calendar, start->day, rounds > 0 ? last : NULL, &out->day,
                             error);
  if (rule->repeats.kind == SAFEGUARD_REPEATS_EVERY && rounds > 0)
    return find_next_every (rule, calendar, last, out, error);

  switch (rule->limit.unit)
    {
    case SAFEGUARD_UNIT_NONE:
      return TRUE;
    case SAFEGUARD_UNIT_HOURS:
      return add_hours (rule, calendar, start, out, error);
    case SAFEGUARD_UNIT_AT_ONCE:
      out->day = start->day;
      return safeguard_calendar_check (calendar, out->day, error);
    case SAFEGUARD_UNIT_PERIOD:
      return find_period (rule, calendar, start->day,
                          at != G_MININT64 ? safeguard_moment_from_instant (at).day : start->day,
                          &out->day, error);
    default:
      return find_day_of_receipt (rule, calendar, start, &out->from, error)
             && add_limit (rule, calendar, out->from, &out->day, error);
    }
}

/* The round after one that was due on a day somebody set: on the next such day, or else as the rule
 * has it. */
static gboolean
find_next_planned (const SafeguardTimescaleRule *rule,
                   SafeguardCalendar *calendar,
                   const SafeguardMoment *start,
                   SafeguardDue *due,
                   GError **error)
{
  SafeguardMoment on = safeguard_moment_from_day (due->day);

  if (find_planned (rule, &on, &due->day))
    return TRUE;
  if (rule->part != SAFEGUARD_PART_NOT_SAID)
    return FALSE;
  if (rule->repeats.kind == SAFEGUARD_REPEATS_EVERY)
    return find_next_every (rule, calendar, &on, due, error);
  if (rule->repeats.kind == SAFEGUARD_REPEATS_YEARLY)
    return find_next_yearly (rule, calendar, start->day, &on, &due->day, error);

  return find_period (rule, calendar, start->day, due->day, &due->day, error)
         && find_period (rule, calendar, start->day, due->day + 1, &due->day, error);
}

SafeguardMoment
safeguard_due_to_moment (const SafeguardDue *self)
{
  return (SafeguardMoment){self->day, self->has_time, FALSE, self->instant};
}

gint64
safeguard_due_get_last_instant (const SafeguardDue *self)
{
  return self->has_time ? self->instant + self->range
                        : safeguard_day_number_to_instant (self->day + 1) - 1;
}

SafeguardMoment
safeguard_due_to_latest (const SafeguardDue *self)
{
  if (self->range == 0)
    return safeguard_due_to_moment (self);

  gint64 end = safeguard_due_get_last_instant (self) + 1;
  SafeguardMoment latest = safeguard_moment_from_instant (end - end % G_TIME_SPAN_SECOND);

  return end == safeguard_day_number_to_instant (latest.day)
             ? safeguard_moment_from_day (latest.day - 1)
             : latest;
}

gboolean
safeguard_due_is_earlier (const SafeguardDue *self, const SafeguardDue *other)
{
  if (self->day == 0 || self->day != other->day)
    return self->day != 0 && self->day < other->day;

  return self->has_time && (!other->has_time || self->instant < other->instant);
}

void
safeguard_due_limit_range (SafeguardDue *self, const SafeguardDue *other)
{
  if (self->range != 0 && other->day != 0)
    self->range = CLAMP (safeguard_due_get_last_instant (other) - self->instant, 0, self->range);
}

gboolean
safeguard_reckon_next (const SafeguardTimescaleRule *rule,
                       SafeguardCalendar *calendar,
                       const SafeguardMoment *start,
                       SafeguardDue *due,
                       GError **error)
{
  SafeguardMoment on = safeguard_due_to_moment (due);

  if (safeguard_reckon_is_planned (rule, due->day))
    return find_next_planned (rule, calendar, start, due, error);
  if (rule->repeats.kind == SAFEGUARD_REPEATS_EVERY)
    return find_next_every (rule, calendar, &on, due, error);
  if (rule->repeats.kind == SAFEGUARD_REPEATS_YEARLY)
    return find_day_of_year (rule, calendar, due->day, &due->day, error);

  /* The period that the day after the end of this one lies in. */
  return find_period (rule, calendar, start->day, due->day + 1, &due->day, error);
}

SafeguardDayNumber
safeguard_reckon_limit (SafeguardCalendar *calendar,
                        SafeguardMoment from,
                        const SafeguardLimit *wait)
{
  SafeguardTimescaleRule rule
      = {.limit = *wait, .after_hours = -1, .excludes = SAFEGUARD_EXCLUDES_STATUTORY};
  SafeguardDue due;

  return calendar != NULL
                 && safeguard_reckon_due (&rule, calendar, &from, 0, &SAFEGUARD_MOMENT_NONE,
                                          G_MININT64, &due, NULL)
             ? due.day
             : 0;
}

SafeguardDayNumber
safeguard_reckon_wait (SafeguardCalendar *calendar, SafeguardMoment from, const char *wait)
{
  SafeguardLimit limit;

  return wait != NULL && safeguard_limit_parse (wait, &limit)
             ? safeguard_reckon_limit (calendar, from, &limit)
             : 0;
}
