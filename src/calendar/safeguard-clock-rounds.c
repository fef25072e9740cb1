/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Counts how often a recurring duty was due, and how often it was done. */
#include "safeguard-clock-rounds-private.h"

#include "safeguard-compare-private.h"

void
safeguard_rounds_clear (SafeguardRounds *self)
{
  g_clear_pointer (&self->missed, g_array_unref);
}

/* The days on which it was done, in order. */
static GArray *
list_done (const SafeguardClock *self)
{
  const SafeguardCircumstances *circumstances = self->circumstances;
  GArray *days = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber));

  for (guint i = 0; i < circumstances->events->len; i++)
    {
      SafeguardEvent *event = g_ptr_array_index (circumstances->events, i);
      const SafeguardMoment *moment = safeguard_event_peek_moment (event);

      if (g_strv_contains ((const char *const *)self->rule->met_by,
                           safeguard_event_get_event_type (event))
          && safeguard_circumstances_had_happened (circumstances, moment)
          && moment->day >= self->started.day)
        g_array_append_val (days, moment->day);
    }
  g_array_sort (days, safeguard_compare_days);

  return days;
}

/* How many of the days lie from the one to the other, both included. */
static guint
count_between (const GArray *days, SafeguardDayNumber from, SafeguardDayNumber to)
{
  guint n = 0;

  for (guint i = 0; i < days->len; i++)
    n += g_array_index (days, SafeguardDayNumber, i) >= from
         && g_array_index (days, SafeguardDayNumber, i) <= to;

  return n;
}

/* The first date after @day on which it was done, or 0. */
static SafeguardDayNumber
find_done_after (const GArray *days, SafeguardDayNumber day)
{
  for (guint i = 0; i < days->len; i++)
    if (g_array_index (days, SafeguardDayNumber, i) > day)
      return g_array_index (days, SafeguardDayNumber, i);

  return 0;
}

typedef struct
{
  const SafeguardClock *clock;
  const GArray *done;
  SafeguardDayNumber from;
  SafeguardDayNumber to;
  SafeguardRounds *out;
} Count;

/* One round that was due by @day, in which it was done @n of @times. */
static void
add_round (const Count *self, SafeguardDayNumber day, guint n, guint times)
{
  if (day < self->from || day > self->to || !safeguard_clock_binds_by (self->clock, day))
    return;
  self->out->due += times;
  self->out->done += MIN (n, times);
  if (n < times)
    g_array_append_val (self->out->missed, day);
}

static gboolean
find_next (const Count *self, SafeguardDue *due)
{
  SafeguardDayNumber day = due->day;

  return safeguard_reckon_next (
             self->clock->rule,
             safeguard_timescales_peek_calendar (self->clock->circumstances->set),
             &self->clock->started, due, NULL)
         && due->day > day;
}

/* For a duty that is due a number of times in each period. */
static void
count_periods (const Count *self, SafeguardDue due)
{
  const SafeguardRepeats *repeats = &self->clock->rule->repeats;

  do
    {
      SafeguardDayNumber first = safeguard_reckon_add_calendar (due.day + 1, &repeats->every, -1);

      if (due.day <= self->to)
        add_round (self, due.day, count_between (self->done, first, due.day), repeats->times);
    }
  while (due.day <= self->to && find_next (self, &due));
}

/* For fixed or planned dates. Each completion counts for the nearest. */
static void
count_fixed_days (const Count *self, SafeguardDue due)
{
  SafeguardDayNumber after = 0;

  while (due.day <= self->to)
    {
      SafeguardDayNumber day = due.day;
      gboolean last = !find_next (self, &due);
      SafeguardDayNumber until = last ? G_MAXUINT32 : day + (due.day - day) / 2;

      add_round (self, day, count_between (self->done, after, until), 1);
      if (last)
        return;
      after = until + 1;
    }
}

/* For a duty that counts from its last completion. A late completion counts for the latest round
 * that was due. */
static void
count_from_last (const Count *self, SafeguardDue due, SafeguardDayNumber last)
{
  while (due.day <= self->to)
    {
      SafeguardDayNumber day = due.day, done = find_done_after (self->done, last);
      SafeguardDue next = due;

      if (!find_next (self, &next))
        return;
      if (done == 0 || done >= next.day)
        {
          add_round (self, day, 0, 1);
          due = next;
          continue;
        }
      add_round (self, day, 1, 1);
      last = done;
      due = (SafeguardDue){.day = done, .from = done};
      if (!find_next (self, &due))
        return;
    }
}

gboolean
safeguard_clock_count_rounds (const SafeguardClock *self,
                              SafeguardDayNumber from,
                              SafeguardDayNumber to,
                              SafeguardRounds *out)
{
  const SafeguardTimescaleRule *rule = self->rule;
  gint64 at = self->circumstances != NULL ? self->circumstances->at : G_MININT64;

  *out = (SafeguardRounds){.missed = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber))};
  if (at == G_MININT64 || self->started.day == 0 || rule->kind != SAFEGUARD_TIMESCALE_KIND_DUTY
      || rule->repeats.kind == SAFEGUARD_REPEATS_NEVER
      || rule->repeats.every.unit == SAFEGUARD_UNIT_HOURS)
    return FALSE;

  /* A day is over when the next begins. */
  SafeguardDayNumber over = safeguard_moment_from_instant (at).day - 1;
  g_autoptr (GArray) done
      = rule->repeats.kind == SAFEGUARD_REPEATS_YEARLY
            ? safeguard_yearly_rounds_list_met (self->circumstances, rule, &self->started)
            : list_done (self);
  const Count count = {
      .clock = self, .done = done, .from = from, .to = to != 0 ? MIN (to, over) : over, .out = out};
  /* If the start is unknown, the rounds begin with the first completion. */
  gboolean from_first
      = rule->assumed && rule->repeats.kind == SAFEGUARD_REPEATS_EVERY && done->len > 0;
  SafeguardMoment start
      = from_first ? safeguard_moment_from_day (g_array_index (done, SafeguardDayNumber, 0))
                   : self->started;
  SafeguardDue due;

  if (!safeguard_reckon_due (rule, safeguard_timescales_peek_calendar (self->circumstances->set),
                             &start, 0, NULL, G_MININT64, &due, NULL)
      || due.day == 0)
    return FALSE;
  if (from_first && rule->planned == NULL)
    add_round (&count, start.day, 1, 1);
  if (rule->planned != NULL || rule->repeats.kind == SAFEGUARD_REPEATS_YEARLY)
    count_fixed_days (&count, due);
  else if (rule->repeats.kind == SAFEGUARD_REPEATS_TIMES_PER)
    count_periods (&count, due);
  else
    count_from_last (&count, due, from_first ? start.day : start.day - 1);

  return out->due > 0;
}

char *
safeguard_clock_say_count (const SafeguardClock *self, gboolean is_meeting)
{
  const SafeguardRepeats *repeats = &self->rule->repeats;
  SafeguardDayNumber last = self->dates.due.day;

  if (repeats->kind != SAFEGUARD_REPEATS_TIMES_PER || last == 0
      || safeguard_reckon_is_planned (self->rule, last))
    return NULL;

  SafeguardDayNumber first = safeguard_reckon_add_calendar (last + 1, &repeats->every, -1);
  const char *noun = !is_meeting ? "" : repeats->times == 1 ? " meeting" : " meetings";
  guint year, month, day;

  safeguard_day_number_to_ymd (first, &year, &month, &day);

  return g_strdup_printf (
      "%u of %u%s in the %s from %u %s %u",
      safeguard_circumstances_count_met (self->circumstances, self->rule, first, last),
      repeats->times, noun, repeats->period, day, safeguard_months[month - 1], year);
}
