/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Tells the board of serious incidents and local reviews, even if every timescale was met. */
#include "safeguard-board-points-private.h"

#include "safeguard-report-public-private.h"

static gboolean
is_in_period (const SafeguardBoardPage *self, SafeguardDayNumber day)
{
  return day >= self->making->first && day <= self->making->asked.on;
}

static gboolean
is_below_criteria (const SafeguardYearIncident *incident)
{
  return incident->states[SAFEGUARD_INCIDENT_NOTIFICATION] == SAFEGUARD_STEP_NOT_REQUIRED
         && incident->notified == 0 && incident->rapid_review == 0 && !incident->has_local_review;
}

static gboolean
is_unpublished (const SafeguardYearIncident *incident, SafeguardDayNumber on)
{
  return (incident->published == 0 || incident->published > on)
         && incident->states[SAFEGUARD_INCIDENT_LOCAL_REVIEW] == SAFEGUARD_STEP_NOT_DONE;
}

/* Each is about a child, so a small number is not shown. */
static void
add_count (SafeguardBoardPage *self, guint n, const char *noun, const char *predicate)
{
  if (n == 0)
    return;
  if (safeguard_report_is_small (n) || self->making->records->has_bare_incident)
    safeguard_board_add_point (self, SAFEGUARD_BOARD_FOR_INFORMATION, "At least one %s was %s.",
                               noun, predicate);
  else
    safeguard_board_add_point (self, SAFEGUARD_BOARD_FOR_INFORMATION, "%u %ss were %s.", n, noun,
                               predicate);
}

void
safeguard_board_add_incident_points (SafeguardBoardPage *self)
{
  SafeguardDayNumber on = self->making->asked.on;
  guint n_new = 0, n_decided = 0, n_open = 0;

  if (safeguard_board_is_too_short (self->report))
    return;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearIncident, one, self->making->records->incidents)
    {
      SafeguardDayNumber first = safeguard_year_incident_get_first_date (one);
      /* A sheet may not date the decision, which is made at the rapid review. */
      SafeguardDayNumber decided
          = one->decided > SAFEGUARD_SOME_DAY ? one->decided : one->rapid_review;

      n_new += is_in_period (self, first) && !is_below_criteria (one);
      if (!one->has_local_review || MAX (first, decided) > on)
        continue;
      if (is_in_period (self, MAX (first, decided)))
        n_decided++;
      else
        n_open += is_unpublished (one, on);
    }
  self->topic = "incidents";
  add_count (self, n_new, "serious incident", "reported in this period");
  add_count (self, n_decided, "local review", "decided on in this period");
  add_count (self, n_open, "earlier local review",
             safeguard_report_print (self->report, "not yet published on %s", self->date));
}
