/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out which year's due date each entry for a yearly duty meets. An entry meets the oldest due
 * date that has passed without one. If there is none, it meets the nearest. */
#include "safeguard-clock-rounds-private.h"

#include "safeguard-compare-private.h"

constexpr SafeguardDayNumber HALF_A_YEAR = 182;

typedef struct
{
  SafeguardDayNumber day;
  SafeguardDayNumber named; /* the due date that the entry names, or 0 */
} Entry;

static int
compare_entries (gconstpointer a, gconstpointer b)
{
  return safeguard_compare_days (&((const Entry *)a)->day, &((const Entry *)b)->day);
}

static SafeguardDayNumber
read_named (SafeguardEvent *event)
{
  const char *text = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_ROUND);
  SafeguardDayNumber day;

  return text != NULL && safeguard_day_number_parse (text, NULL, &day, NULL) ? day : 0;
}

/* In date order. @begins gets the date of the event "rounds-begin", or 0. (transfer full) */
static GArray *
list_entries (const SafeguardCircumstances *self,
              const SafeguardTimescaleRule *rule,
              SafeguardDayNumber start,
              SafeguardDayNumber *begins)
{
  GArray *entries = g_array_new (FALSE, FALSE, sizeof (Entry));

  *begins = 0;
  for (guint i = 0; i < self->events->len; i++)
    {
      SafeguardEvent *event = self->events->pdata[i];
      const SafeguardMoment *moment = safeguard_event_peek_moment (event);
      const char *type = safeguard_event_get_event_type (event);

      if (g_str_equal (type, SAFEGUARD_EVENT_ROUNDS_BEGIN))
        *begins = moment->day;
      else if (g_strv_contains ((const char *const *)rule->met_by, type) && moment->day >= start
               && safeguard_circumstances_had_happened (self, moment))
        g_array_append_vals (entries, (&(Entry){moment->day, read_named (event)}), 1);
    }
  g_array_sort (entries, compare_entries);

  return entries;
}

/* The due date after the one nearest to @met, or the first if @met is 0. Returns 0 if there is
 * none. */
static SafeguardDayNumber
find_due_after (const SafeguardCircumstances *self,
                const SafeguardTimescaleRule *rule,
                const SafeguardMoment *start,
                SafeguardDayNumber met)
{
  const SafeguardMoment last = met != 0 ? safeguard_moment_from_day (met) : SAFEGUARD_MOMENT_NONE;
  SafeguardDue due;

  return safeguard_reckon_due (rule, safeguard_timescales_peek_calendar (self->set), start,
                               met != 0, &last, G_MININT64, &due, NULL)
                 && due.day > met
             ? due.day
             : 0;
}

GArray *
safeguard_yearly_rounds_list_met (const SafeguardCircumstances *circumstances,
                                  const SafeguardTimescaleRule *rule,
                                  const SafeguardMoment *start)
{
  SafeguardDayNumber begins, met = 0, previous = 0;
  g_autoptr (GArray) entries = list_entries (circumstances, rule, start->day, &begins);
  GArray *days = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber));

  for (guint i = 0; i < entries->len; i++)
    {
      const Entry *entry = &g_array_index (entries, Entry, i);
      SafeguardDayNumber open = find_due_after (circumstances, rule, start, met);

      if (entry->named == 0 && previous != 0
          && entry->day <= previous + SAFEGUARD_MAX_DAYS_BETWEEN_REPEATS)
        continue;
      /* A year from before the records begin is not known to have been missed. */
      begins = begins != 0 ? begins : entry->day;
      while (open != 0 && open < begins)
        open = find_due_after (circumstances, rule, start, open);

      /* A mistyped year must not meet a due date beyond the coming one. */
      SafeguardDayNumber day = entry->named != 0 ? MIN (entry->named, entry->day + HALF_A_YEAR)
                               : open != 0       ? MIN (open, entry->day)
                                                 : entry->day;

      g_array_append_val (days, day);
      met = MAX (met, day);
      previous = entry->day;
    }
  g_array_sort (days, safeguard_compare_days);

  return days;
}
