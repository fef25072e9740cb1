/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-journey-private.h"

#include "safeguard-finding-private.h"
#include "safeguard-reckoning-private.h"

/* Visits can be less frequent after the first year of a placement that will last until the child is
 * 18. Records seldom say whether it will. */
#define LASTING "looked-after-visit-in-a-lasting-placement"
#define FIRST_YEAR 12

/* The start date of the placement that needed the visit. The rows must be sorted by date. */
static SafeguardDayNumber
find_placed (const GArray *rows, const SafeguardCaseRow *care, SafeguardDayNumber day)
{
  guint from = 0, to = rows->len;

  while (from < to)
    {
      guint middle = from + (to - from) / 2;
      const SafeguardCaseRow *row = &g_array_index (rows, SafeguardCaseRow, middle);

      if (row->kind < SAFEGUARD_CASE_PLACEMENT
          || (row->kind == SAFEGUARD_CASE_PLACEMENT && row->from <= day))
        from = middle + 1;
      else
        to = middle;
    }
  for (; from > 0; from--)
    {
      const SafeguardCaseRow *row = &g_array_index (rows, SafeguardCaseRow, from - 1);

      if (row->kind != SAFEGUARD_CASE_PLACEMENT || row->from < care->from)
        break;
      if (row->strand == 0 || care->strand == 0 || row->strand == care->strand)
        return row->from;
    }

  return care->from;
}

/* Whether the record says that the placement is long-term, which ends the shorter interval. */
static gboolean
is_long_term (const SafeguardPathway *way, SafeguardDayNumber placed, const SafeguardCaseDuty *duty)
{
  SafeguardDayNumber until = duty->done != 0 ? MIN (duty->done, duty->due) : duty->due;

  guint from = 0, to = way->lasting->len;

  /* Find the first date on or after @placed. The dates are sorted. */
  while (from < to)
    {
      guint middle = from + (to - from) / 2;

      if (g_array_index (way->lasting, SafeguardDayNumber, middle) < placed)
        from = middle + 1;
      else
        to = middle;
    }

  return from < way->lasting->len
         && g_array_index (way->lasting, SafeguardDayNumber, from) <= until;
}

SafeguardVisitInterval
safeguard_journey_find_interval (const SafeguardJourney *self,
                                 const SafeguardPathway *way,
                                 const SafeguardCaseRow *care,
                                 const SafeguardCaseDuty *duty,
                                 SafeguardDayNumber until)
{
  const SafeguardTimescaleRule *lasting
      = safeguard_timescales_find (self->journeys->timescales, LASTING, NULL);
  SafeguardDayNumber placed = find_placed (way->rows, care, duty->from);

  if (lasting == NULL || duty->limit != SAFEGUARD_CASE_LIMIT_LATER_VISIT)
    return SAFEGUARD_VISIT_INTERVAL_SHORT;
  if (is_long_term (way, placed, duty))
    return SAFEGUARD_VISIT_INTERVAL_LONG;
  if (until <= duty->due || duty->due <= safeguard_case_add_months (placed, FIRST_YEAR)
      || until > safeguard_reckon_add_calendar (
             duty->from, lasting->national != NULL ? &lasting->national->limit : &lasting->limit,
             1))
    return SAFEGUARD_VISIT_INTERVAL_SHORT;

  return SAFEGUARD_VISIT_INTERVAL_UNKNOWN;
}

void
safeguard_journey_tell_intervals (const SafeguardJourney *self,
                                  const SafeguardPathway *way,
                                  guint n,
                                  SafeguardDayNumber latest)
{
  SafeguardTimescales *timescales = self->journeys->timescales;
  const SafeguardTimescaleRule *lasting = safeguard_timescales_find (timescales, LASTING, NULL);
  const SafeguardTimescaleRule *rule = safeguard_timescales_find (
      timescales, safeguard_case_limit_get_timescale (SAFEGUARD_CASE_LIMIT_LATER_VISIT), NULL);
  g_autofree char *number = g_strdup_printf ("%u", n);
  g_autofree char *when = NULL;

  if (n == 0 || lasting == NULL || rule == NULL)
    return;
  when = safeguard_day_number_to_text (latest);
  g_ptr_array_add (way->told,
                   safeguard_finding_new ("visit-interval-not-known", lasting->citations, NULL, "n",
                                          number, "when", when, "limit", rule->limit_text, "longer",
                                          lasting->limit_text, (char *)NULL));
}
