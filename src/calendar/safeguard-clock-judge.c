/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-clock-private.h"

#include <string.h>

#include "safeguard-clock-holiday-end-private.h"

/* How what met the clock stands to its due day. */
typedef enum
{
  IN_TIME,
  LATE,
  CANNOT_TELL,
} Timeliness;

static gboolean
is_started (const SafeguardClock *self, gint64 at)
{
  const SafeguardMoment *start = &self->started;

  if (start->day == 0)
    return FALSE;
  /* What is counted back from an event runs before that event, and a milestone with the clock whose
   * due day it counts from. */
  if (self->rule->before || self->rule->start.kind == SAFEGUARD_START_DUE_OF)
    start = &self->began;
  if (start->day == 0)
    return TRUE;

  return safeguard_moment_start (start) <= at;
}

static gboolean
is_over (const SafeguardClock *self, gint64 at)
{
  return at > safeguard_due_get_last_instant (&self->dates.due);
}

static Timeliness
judge_met (const SafeguardClock *self)
{
  if (self->dates.due.day == 0)
    return IN_TIME;
  if (is_over (self, safeguard_moment_start (&self->dates.met)))
    return LATE;

  return self->dates.due.has_time
                 && safeguard_moment_end (&self->dates.met) > self->dates.due.instant
             ? CANNOT_TELL
             : IN_TIME;
}

gboolean
safeguard_clock_is_assumed (const SafeguardClock *self, SafeguardDayNumber day)
{
  const SafeguardTimescaleRule *rule = self->rule;

  if (!rule->assumed || day == 0 || safeguard_reckon_is_planned (rule, day))
    return FALSE;

  /* What was done once is a first day that is known. */
  return rule->limit.unit != SAFEGUARD_UNIT_DAY && rule->repeats.kind != SAFEGUARD_REPEATS_YEARLY
         && (rule->repeats.kind != SAFEGUARD_REPEATS_EVERY || self->dates.met.day == 0);
}

gboolean
safeguard_clock_binds_by (const SafeguardClock *self, SafeguardDayNumber day)
{
  return day != 0 && !safeguard_clock_is_assumed (self, day)
         && (!self->rule->proposed || safeguard_reckon_is_planned (self->rule, day));
}

gboolean
safeguard_clock_is_on_no_set_day (const SafeguardClock *self)
{
  SafeguardDayNumber day = self->dates.due.day;

  return self->rule->kind == SAFEGUARD_TIMESCALE_KIND_DUTY && !safeguard_clock_binds_by (self, day)
         && (day != 0 || (self->started.day != 0 && self->rule->part != SAFEGUARD_PART_NOT_SAID));
}

gboolean
safeguard_clock_suggests (const SafeguardClock *self, SafeguardDayNumber day)
{
  return self->rule->proposed && !safeguard_reckon_is_planned (self->rule, day)
         && safeguard_timescale_rule_get_basis (self->rule) == SAFEGUARD_BASIS_MODEL;
}

/**
 * safeguard_clock_is_suggested:
 * @self: a clock
 *
 * Checks whether the date is only suggested or proposed, as by the model arrangements. Such a date
 * is never overdue, so do not show it as a deadline. In JSON, this is the member `proposed`.
 *
 * Returns: %TRUE if the date is only a suggestion
 *
 * Since: 1.15
 */
gboolean
safeguard_clock_is_suggested (SafeguardClock *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CLOCK (self), FALSE);

  return self->rule->proposed && !safeguard_reckon_is_planned (self->rule, self->dates.due.day);
}

/* Not a date that only follows from an assumed start. */
static gboolean
has_suggested_date (const SafeguardClock *self)
{
  SafeguardDayNumber day = self->dates.due.day;

  return day != 0 && safeguard_clock_suggests (self, day)
         && !safeguard_clock_is_assumed (self, day);
}

gboolean
safeguard_clock_is_open_suggestion (const SafeguardClock *self)
{
  return has_suggested_date (self)
         && (self->state == SAFEGUARD_CLOCK_STATE_RUNNING
             || self->state == SAFEGUARD_CLOCK_STATE_PAST_SUGGESTED
             || (self->state == SAFEGUARD_CLOCK_STATE_NOT_ASKED && self->dates.met.day == 0));
}

static SafeguardClockState
judge_open (const SafeguardClock *self, gint64 at)
{
  if (has_suggested_date (self) && is_over (self, at))
    return SAFEGUARD_CLOCK_STATE_PAST_SUGGESTED;

  return safeguard_clock_binds_by (self, self->dates.due.day) && is_over (self, at)
             ? SAFEGUARD_CLOCK_STATE_OVERDUE
             : SAFEGUARD_CLOCK_STATE_RUNNING;
}

/* A period in which something has to happen so many times. */
static SafeguardClockState
judge_times (const SafeguardClock *self, gint64 at)
{
  const SafeguardRepeats *repeats = &self->rule->repeats;
  SafeguardDayNumber from
      = safeguard_reckon_add_calendar (self->dates.due.day + 1, &repeats->every, -1);

  if (safeguard_circumstances_count_met (self->circumstances, self->rule, from, self->dates.due.day)
      >= repeats->times)
    return SAFEGUARD_CLOCK_STATE_MET;

  return judge_open (self, at);
}

/* What a source puts at the start of each year, say, has no due day; once it was done, it is done
 * for that year, and nobody has to think of it again until the next is near. */
static gboolean
is_done_for_the_year (const SafeguardClock *self, gint64 at)
{
  static const SafeguardLimit most_of_a_year = {SAFEGUARD_UNIT_MONTHS, 9};

  return self->rule->part != SAFEGUARD_PART_NOT_SAID && self->dates.due.day == 0
         && self->dates.met.day != 0
         && safeguard_moment_from_instant (at).day
                < safeguard_reckon_add_calendar (self->dates.met.day, &most_of_a_year, 1);
}

static SafeguardClockState
judge_duty (const SafeguardClock *self, gint64 at)
{
  static const SafeguardClockState states[] = {[IN_TIME] = SAFEGUARD_CLOCK_STATE_MET,
                                               [LATE] = SAFEGUARD_CLOCK_STATE_MET_LATE,
                                               [CANNOT_TELL] = SAFEGUARD_CLOCK_STATE_UNDECIDED};

  if (self->rule->repeats.kind == SAFEGUARD_REPEATS_TIMES_PER && self->dates.due.day != 0
      && !safeguard_reckon_is_planned (self->rule, self->dates.due.day))
    return judge_times (self, at);
  if (self->dates.met.day != 0 && self->rule->repeats.kind == SAFEGUARD_REPEATS_NEVER)
    {
      SafeguardClockState state = states[judge_met (self)];

      return state == SAFEGUARD_CLOCK_STATE_MET_LATE
                     && !safeguard_clock_binds_by (self, self->dates.due.day)
                 ? SAFEGUARD_CLOCK_STATE_MET
                 : state;
    }

  return is_done_for_the_year (self, at) ? SAFEGUARD_CLOCK_STATE_MET : judge_open (self, at);
}

/* Between the due date and @end, only the order says whether it is still in force. */
static SafeguardClockState
judge_holiday_end (const SafeguardClock *self, const SafeguardMoment *end, gint64 at)
{
  if (self->dates.met.day != 0 && safeguard_moment_compare (&self->dates.met, end) <= 0)
    return SAFEGUARD_CLOCK_STATE_MET;
  if (!is_over (self, at))
    return SAFEGUARD_CLOCK_STATE_RUNNING;

  return at > end->instant ? SAFEGUARD_CLOCK_STATE_EXPIRED : SAFEGUARD_CLOCK_STATE_UNDECIDED;
}

static SafeguardClockState
judge_expiry (const SafeguardClock *self, gint64 at)
{
  SafeguardMoment end;

  if (safeguard_clock_find_holiday_end (self, &end))
    return judge_holiday_end (self, &end, at);
  /* What ended the protection in time ended it; after that it had lapsed by itself. */
  if (self->dates.met.day != 0 && judge_met (self) != LATE)
    return judge_met (self) == IN_TIME ? SAFEGUARD_CLOCK_STATE_MET
                                       : SAFEGUARD_CLOCK_STATE_UNDECIDED;
  if (self->dates.due.day == 0)
    return SAFEGUARD_CLOCK_STATE_RUNNING;

  return is_over (self, at) ? SAFEGUARD_CLOCK_STATE_EXPIRED : SAFEGUARD_CLOCK_STATE_RUNNING;
}

/* Reached is when the due day begins, not when it is over: the thing may be done on that day. */
static SafeguardClockState
judge_not_before (const SafeguardClock *self, gint64 at)
{
  if (self->dates.due.day == 0)
    return self->dates.met.day != 0 ? SAFEGUARD_CLOCK_STATE_MET : SAFEGUARD_CLOCK_STATE_RUNNING;

  gint64 due = self->dates.due.has_time ? self->dates.due.instant
                                        : safeguard_day_number_to_instant (self->dates.due.day);

  if (self->dates.met.day == 0)
    return at >= due + self->dates.due.range ? SAFEGUARD_CLOCK_STATE_EXPIRED
                                             : SAFEGUARD_CLOCK_STATE_RUNNING;
  if (safeguard_moment_end (&self->dates.met) < due)
    return SAFEGUARD_CLOCK_STATE_MET_EARLY;

  return safeguard_moment_start (&self->dates.met) >= due + self->dates.due.range
             ? SAFEGUARD_CLOCK_STATE_MET
             : SAFEGUARD_CLOCK_STATE_UNDECIDED;
}

static SafeguardClockState
judge_state (const SafeguardClock *self, gint64 at)
{
  if (self->rule->start.kind == SAFEGUARD_START_NOT_STATED)
    return SAFEGUARD_CLOCK_STATE_UNDECIDED;
  if (safeguard_clock_find_fallen (self) != NULL)
    return SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE;
  if (at == G_MININT64)
    return self->unreckoned ? SAFEGUARD_CLOCK_STATE_UNDECIDED : SAFEGUARD_CLOCK_STATE_NOT_ASKED;
  if (!is_started (self, at))
    return SAFEGUARD_CLOCK_STATE_NOT_STARTED;
  if (self->unreckoned)
    return SAFEGUARD_CLOCK_STATE_UNDECIDED;
  if (self->dates.due.paused)
    return SAFEGUARD_CLOCK_STATE_PAUSED;

  switch (self->rule->kind)
    {
    case SAFEGUARD_TIMESCALE_KIND_EXPIRY:
      return judge_expiry (self, at);
    case SAFEGUARD_TIMESCALE_KIND_NOT_BEFORE:
      return judge_not_before (self, at);
    case SAFEGUARD_TIMESCALE_KIND_DUTY:
    default:
      return judge_duty (self, at);
    }
}

/* Minutes for the last hour before a limit of hours, or the first after it. */
static void
measure_span (SafeguardClock *self, gint64 span)
{
  gboolean short_span = ABS (span) < G_TIME_SPAN_HOUR;
  self->slack_unit = short_span ? "minutes" : "hours";
  self->slack = (int)(span / (short_span ? G_TIME_SPAN_MINUTE : G_TIME_SPAN_HOUR));
}

static void
measure_hours (SafeguardClock *self, const SafeguardMoment *moment)
{
  const SafeguardDue *due = &self->dates.due;

  /* Time left counts to the start of a range, and lateness counts from its end. */
  if (moment->has_time)
    measure_span (self, CLAMP (moment->instant, due->instant, due->instant + due->range)
                            - moment->instant);
}

/* What was left of the limit when the clock was paused. */
static void
measure_pause (SafeguardClock *self)
{
  SafeguardUnit unit = safeguard_dates_pick_limit (&self->dates, self->rule).limit.unit;
  gboolean counted = unit == SAFEGUARD_UNIT_WORKING_DAYS || unit == SAFEGUARD_UNIT_SCHOOL_DAYS;

  if (unit == SAFEGUARD_UNIT_HOURS)
    {
      measure_span (self, self->dates.due.left);
      return;
    }
  self->slack_unit = counted ? safeguard_unit_to_text (unit, 2) : "days";
  self->slack = (int)self->dates.due.left;
}

static void
measure_days (SafeguardClock *self, SafeguardDayNumber day)
{
  SafeguardTimescaleRule rule = safeguard_dates_pick_limit (&self->dates, self->rule);
  SafeguardUnit unit = rule.limit.unit;
  SafeguardDayNumber due = self->dates.due.day;
  SafeguardCounting counting = safeguard_reckon_counting (
      &rule, safeguard_timescales_peek_calendar (self->circumstances->set));

  if (unit != SAFEGUARD_UNIT_WORKING_DAYS && unit != SAFEGUARD_UNIT_SCHOOL_DAYS)
    {
      self->slack_unit = "days";
      self->slack = (int)due - (int)day;
      return;
    }

  self->slack_unit = safeguard_unit_to_text (unit, 2);
  self->slack = day <= due ? (int)safeguard_counting_between (&counting, day, due)
                           : -(int)safeguard_counting_between (&counting, due, day);
}

static char *
make_amount_text (const SafeguardClock *self, guint amount)
{
  /* "1 working day": every unit of slack ends in an s. */
  int length = (int)strlen (self->slack_unit) - (amount == 1);

  return g_strdup_printf ("%u %.*s", amount, length, self->slack_unit);
}

/* From so many days on people count in months. */
#define MANY_DAYS 62

static char *
count (guint n, const char *unit)
{
  return g_strdup_printf ("%u %s%s", n, unit, n == 1 ? "" : "s");
}

/* "1 year and 9 months": the whole months between two days; NULL where they are close. */
static char *
make_long_text (SafeguardDayNumber from, SafeguardDayNumber to)
{
  if (to < from || to - from < MANY_DAYS)
    return NULL;

  g_autoptr (GDate) first = safeguard_day_number_to_date (from);
  g_autoptr (GDate) last = safeguard_day_number_to_date (to);
  int n = 12 * (g_date_get_year (last) - g_date_get_year (first)) + (int)g_date_get_month (last)
          - (int)g_date_get_month (first)
          - (g_date_get_day (last) < g_date_get_day (first) ? 1 : 0);
  g_autofree char *years = count ((guint)n / 12, "year");
  g_autofree char *months = count ((guint)n % 12, "month");

  if (n < 12)
    return g_steal_pointer (&months);

  return n % 12 == 0 ? g_steal_pointer (&years) : g_strconcat (years, " and ", months, NULL);
}

/* How much there is left on @day, or how late it is. */
static char *
make_left_text (const SafeguardClock *self, SafeguardDayNumber day, gboolean late)
{
  guint amount = (guint)ABS (self->slack);
  SafeguardDayNumber due = self->dates.due.day;
  g_autofree char *exact = make_amount_text (self, MAX (amount, 1));
  /* What is still to come is counted to the day. */
  g_autofree char *longer = late ? make_long_text (due, day) : NULL;
  const char *text = longer != NULL ? longer : exact;

  if (amount == 0 && late)
    return g_strdup_printf ("less than %s late", text);
  if (late)
    return g_strconcat (text, " late", NULL);
  if (amount == 0 && self->dates.due.range != 0)
    return g_strdup ("due now");
  if (amount == 0)
    return self->dates.due.has_time ? g_strdup_printf ("less than %s", text)
                                    : g_strdup ("due today");

  return g_strdup (text);
}

void
safeguard_clock_judge (SafeguardClock *self)
{
  gint64 at = self->circumstances->at;
  SafeguardMoment moment;
  gboolean met;

  self->state = judge_state (self, at);
  if (self->state == SAFEGUARD_CLOCK_STATE_PAUSED)
    {
      measure_pause (self);
      g_autofree char *amount = make_amount_text (self, (guint)self->slack);
      self->left = g_strdup_printf ("paused with %s left", amount);
      return;
    }
  met = self->state == SAFEGUARD_CLOCK_STATE_MET || self->state == SAFEGUARD_CLOCK_STATE_MET_LATE;
  if (self->dates.due.day == 0 || self->state == SAFEGUARD_CLOCK_STATE_NOT_ASKED
      || self->state == SAFEGUARD_CLOCK_STATE_NOT_STARTED
      || self->state == SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE
      || self->state == SAFEGUARD_CLOCK_STATE_UNDECIDED
      || (self->rule->kind == SAFEGUARD_TIMESCALE_KIND_DUTY
          && !safeguard_clock_binds_by (self, self->dates.due.day)))
    return;

  moment = met && self->dates.met.day != 0 ? self->dates.met : safeguard_moment_from_instant (at);
  if (self->dates.due.has_time)
    measure_hours (self, &moment);
  else
    measure_days (self, moment.day);
  if (self->slack_unit == NULL)
    return;

  if (self->state == SAFEGUARD_CLOCK_STATE_RUNNING)
    self->left = make_left_text (self, moment.day, FALSE);
  else if (self->state == SAFEGUARD_CLOCK_STATE_OVERDUE
           || self->state == SAFEGUARD_CLOCK_STATE_MET_LATE)
    self->left = make_left_text (self, moment.day, TRUE);
}

int
safeguard_clock_count_days_late (const SafeguardClock *self)
{
  if (self->state == SAFEGUARD_CLOCK_STATE_MET_LATE)
    return (int)self->dates.met.day - (int)self->dates.due.day;
  if (self->state == SAFEGUARD_CLOCK_STATE_OVERDUE)
    return (int)safeguard_moment_from_instant (self->circumstances->at).day
           - (int)self->dates.due.day;

  return -1;
}

gboolean
safeguard_clock_repeats (SafeguardClock *self)
{
  return self->rule->repeats.kind != SAFEGUARD_REPEATS_NEVER;
}

gboolean
safeguard_clock_has_begun (SafeguardClock *self)
{
  gint64 at = self->circumstances->at;

  if (self->started.day == 0 || self->state == SAFEGUARD_CLOCK_STATE_NOT_STARTED)
    return FALSE;
  if (at == G_MININT64 || self->rule->start.kind == SAFEGUARD_START_DUE_OF)
    return TRUE;

  return (self->started.has_time ? self->started.instant
                                 : safeguard_day_number_to_instant (self->started.day))
         <= at;
}

gboolean
safeguard_clock_counts_back (SafeguardClock *self)
{
  return self->rule->before;
}
