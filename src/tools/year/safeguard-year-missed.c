/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-missed-private.h"

#include "safeguard-ledger-private.h"

const char *
safeguard_timed_step_get_name (SafeguardTimedStep step)
{
  static const char *const names[SAFEGUARD_N_TIMED_STEPS]
      = {"notification", "rapid review", "local review", "dispute"};

  return names[step];
}

static void
add_if_missed (GArray *all,
               SafeguardYearMissed one,
               const SafeguardYearStep *step,
               SafeguardDayNumber first)
{
  gboolean is_recent = step->done >= first;

  one.timing = step->timing;
  one.due = step->due;
  one.done = step->done;
  if (step->timing == SAFEGUARD_YEAR_TIMING_LATE
      || (step->timing == SAFEGUARD_YEAR_TIMING_DONE_LATE && is_recent)
      || (step->timing == SAFEGUARD_YEAR_TIMING_NOT_KNOWN && (step->may_be_overdue || is_recent)))
    g_array_append_val (all, one);
}

/* Whether @step was done on an unknown date, which could be @first or later. */
static gboolean
may_be_done_since (const SafeguardYearIncident *incident,
                   SafeguardTimedStep step,
                   SafeguardDayNumber first)
{
  const SafeguardDayNumber done[]
      = {incident->notified, incident->rapid_review, incident->published};

  for (guint later = step + 1; later < G_N_ELEMENTS (done); later++)
    if (done[later] > SAFEGUARD_SOME_DAY && done[later] < first)
      return FALSE;

  return done[step] == SAFEGUARD_SOME_DAY;
}

static gboolean
has_undated_step (const SafeguardYearIncident *incident, SafeguardDayNumber first)
{
  for (SafeguardTimedStep step = 0; step < SAFEGUARD_TIMED_DISPUTE; step++)
    if (may_be_done_since (incident, step, first))
      return TRUE;

  return FALSE;
}

/* Whether the row shows that every step was done before @first. */
static gboolean
was_finished_before (const SafeguardYearIncident *incident, SafeguardDayNumber first)
{
  return !has_undated_step (incident, first)
         && safeguard_year_incident_is_finished (incident, first - 1);
}

static void
add_incident (const SafeguardYearAsked *asked,
              const SafeguardYearIncident *incident,
              SafeguardDayNumber first,
              GArray *all)
{
  SafeguardYearIncidentJudged judged;

  if (!safeguard_year_judge_incident (asked, incident, &judged))
    return;

  SafeguardYearStep *steps[] = {&judged.notification, &judged.rapid_review, &judged.local_review};

  for (SafeguardTimedStep step = 0; step < G_N_ELEMENTS (steps); step++)
    {
      SafeguardYearMissed one = {step, .ref = incident->ref, .at = &incident->at,
                                 .is_undated = may_be_done_since (incident, step, first)};

      steps[step]->may_be_overdue |= steps[step]->due <= asked->on && one.is_undated;
      add_if_missed (all, one, steps[step], first);
    }
  g_free (judged.note);
}

static void
add_dispute (const SafeguardYearAsked *asked,
             const SafeguardYearDispute *dispute,
             SafeguardDayNumber first,
             GArray *all)
{
  SafeguardYearDisputeJudged judged;

  /* One that was settled on an unknown date may have been open in this period. */
  if ((dispute->settled > SAFEGUARD_SOME_DAY && dispute->settled < first)
      || !safeguard_year_judge_dispute (asked, dispute, &judged))
    return;
  /* A dispute that cannot be timed may have missed its timescale. */
  if (judged.settling.timing == SAFEGUARD_YEAR_TIMING_NONE && dispute->record == NULL)
    judged.settling.timing = SAFEGUARD_YEAR_TIMING_NOT_KNOWN;
  judged.settling.may_be_overdue = judged.settling.done == 0;

  SafeguardYearStep earlier = safeguard_year_find_late_stage (asked, dispute);
  gboolean is_late_now
      = judged.settling.timing == SAFEGUARD_YEAR_TIMING_LATE
        || (judged.settling.due != 0 && judged.settling.done > judged.settling.due);

  /* The row gives the dates of the stage that was late. */
  add_if_missed (all,
                 (SafeguardYearMissed){SAFEGUARD_TIMED_DISPUTE, .ref = dispute->ref,
                                       .at = &dispute->at,
                                       .is_undated = dispute->settled == SAFEGUARD_SOME_DAY},
                 !is_late_now && earlier.done >= first ? &earlier : &judged.settling, first);
  g_free (judged.stage);
  g_free (judged.note);
}

GArray *
safeguard_year_find_missed (const SafeguardYearAsked *asked, SafeguardDayNumber first)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (SafeguardYearMissed));

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearIncident, incident, asked->records->incidents)
    if (incident->record != NULL || !was_finished_before (incident, first))
      add_incident (asked, incident, first, all);
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearDispute, dispute, asked->records->disputes)
    add_dispute (asked, dispute, first, all);

  return all;
}

void
safeguard_year_report_done_late (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  SafeguardDayNumber first
      = safeguard_financial_year_begin (safeguard_day_number_get_financial_year (asked->on));
  g_autoptr (GArray) missed = g_array_new (FALSE, FALSE, sizeof (SafeguardYearMissed));
  g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);

  if (!safeguard_year_asks_for_incidents (asked))
    return;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearIncident, one, asked->records->incidents)
    if (MAX (one->notified, MAX (one->rapid_review, one->published)) >= first)
      add_incident (asked, one, first, missed);
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearMissed, one, missed)
    if (one->timing == SAFEGUARD_YEAR_TIMING_DONE_LATE)
      g_ptr_array_add (texts,
                       g_strdup_printf ("%s of %s", safeguard_timed_step_get_name (one->step),
                                        safeguard_year_name (one->ref, "an incident")));
  safeguard_year_report_some (lines, "Done late since 1 April", texts);
}

/* The missed steps of the rows in which one may have been done after the date. (transfer full) */
static GArray *
find_undated_steps (const SafeguardYearAsked *asked)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (SafeguardYearMissed));
  SafeguardDayNumber next = asked->on + 1;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearIncident, one, asked->records->incidents)
    if (safeguard_year_asks_for_incidents (asked) && has_undated_step (one, next))
      add_incident (asked, one, next, all);
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearDispute, one, asked->records->disputes)
    if (one->settled == SAFEGUARD_SOME_DAY && safeguard_year_asks_for_dispute (asked, one))
      add_dispute (asked, one, next, all);

  return all;
}

void
safeguard_year_name_undated_steps (const SafeguardYearAsked *asked, GPtrArray *names)
{
  if (!safeguard_year_may_have_been_open (SAFEGUARD_SOME_DAY, asked->on, asked->today))
    return;

  g_autoptr (GArray) missed = find_undated_steps (asked);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearMissed, one, missed)
    {
      if (!one->is_undated || one->due >= asked->on)
        continue;

      const char *step = safeguard_timed_step_get_name (one->step);

      g_ptr_array_add (
          names,
          one->step == SAFEGUARD_TIMED_DISPUTE
              ? g_strjoin (" ", step, one->ref, NULL)
              : g_strdup_printf ("%s of %s", step, safeguard_year_name (one->ref, "an incident")));
    }
}
