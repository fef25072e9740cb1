/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the steps of a concern whose dates may be typos. A case can go through the same steps more
 * than once, so an early date is reported only if it was entered after the timescale's start. */
#include "safeguard-concern-internal.h"

#include "area/safeguard-area-record-private.h"
#include "safeguard-clock-findings-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-finding-message-private.h"

/* For each event, the earliest date of that event and those entered after it. (transfer full) */
static SafeguardDayNumber *
list_earliest (const GPtrArray *events)
{
  SafeguardDayNumber *days = g_new (SafeguardDayNumber, events->len + 1);

  days[events->len] = G_MAXINT;
  for (guint i = events->len; i-- > 0;)
    days[i] = MIN (days[i + 1], safeguard_event_peek_moment (events->pdata[i])->day);

  return days;
}

static SafeguardEvent *
find_early_step (const GPtrArray *events, const SafeguardDayNumber *earliest, SafeguardClock *clock)
{
  SafeguardEvent *early = NULL;
  guint end = 0;

  /* Skip the entries at the end that are all dated after the start. */
  for (guint step = 1U << g_bit_storage (events->len); step > 0; step /= 2)
    if (end + step <= events->len && earliest[end + step - 1] <= clock->started.day)
      end += step;
  for (guint i = end; i-- > 0;)
    {
      const char *type = safeguard_event_get_event_type (events->pdata[i]);
      int order = safeguard_moment_compare (safeguard_event_peek_moment (events->pdata[i]),
                                            &clock->started);

      if (order == 0 && g_strv_contains ((const char *const *)clock->rule->start.events, type))
        return early;
      if (order < 0 && early == NULL
          && g_strv_contains ((const char *const *)clock->rule->met_by, type))
        early = events->pdata[i];
    }

  return NULL;
}

static void
check_clock (SafeguardResult *result,
             const GPtrArray *events,
             const SafeguardDayNumber *earliest,
             SafeguardClock *clock,
             GPtrArray *out)
{
  if (!safeguard_result_is_clock_unmet (result, clock) || clock->rule->before
      || clock->rule->start.events == NULL)
    return;

  SafeguardEvent *step = find_early_step (events, earliest, clock);

  if (step != NULL)
    g_ptr_array_add (
        out, safeguard_finding_new_early (safeguard_clock_get_name (clock), step, &clock->started));
}

void
safeguard_concern_add_date_findings (const SafeguardContext *context,
                                     SafeguardResult *result,
                                     GPtrArray *out)
{
  const GPtrArray *events = safeguard_history_get_events (context->history);
  const GPtrArray *due
      = safeguard_level_ruling_peek_advice (safeguard_result_get_concern (result))->clocks.clocks;
  g_autofree SafeguardDayNumber *earliest = list_earliest (events);
  SafeguardMoment start;

  /* A clock that knows of the step gives the finding itself. */
  for (guint i = 0; i < due->len; i++)
    if (safeguard_clock_find_early (due->pdata[i], &start) == NULL)
      check_clock (result, events, earliest, due->pdata[i], out);

  char *note_date = safeguard_concern_explain_note_date (safeguard_concern_peek_file (result));

  if (note_date != NULL)
    g_ptr_array_add (
        out,
        safeguard_finding_take_message (
            safeguard_finding_new ("event-before-start", NULL, NULL, (char *)NULL), note_date));
}
