/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-journey-private.h"

#include <string.h>

#include "safeguard-case-gather-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-progress-private.h"
#include "safeguard-way-turns-private.h"

/* Makes a clock for each duty in a child's journey. Duties that councils' returns also cover use
 * the caseload's rules. Every other timescale runs from the event that starts it. */

typedef struct
{
  const SafeguardJourney *journey;
  const SafeguardPathway *way;
  SafeguardEventIndex *turns;
  SafeguardMoment at;
  GArray *duties;
  GArray *owed;
  guint n_unknown_visits;
  SafeguardDayNumber latest_unknown_visit; /* its due date */
  GHashTable *orders;                      /* see index_orders() */
  guint open_from, open_until; /* the events that find_closure() has ruled out for this timescale */
  GHashTable *first_steps;     /* from STEP_KEY() to the index of its first event */
} Finder;

/* One run of a timescale, from its start until it is met or stops applying. */
typedef struct
{
  SafeguardMoment from, done, ended;
  const char *ended_by;
  guint strand;
  gboolean again;                /* a repeat of a recurring duty */
  gboolean doubtful;             /* past its due date, but not known to be overdue */
  SafeguardDayNumber written;    /* the end date stated in the court order, or 0 */
  guint first_event, last_event; /* indexes, or SAFEGUARD_NO_EVENT */
} Round;

static void
owed_clear (gpointer data)
{
  g_clear_object (&((SafeguardJourneyDuty *)data)->clock);
}

static const SafeguardPathwayEvent *
event_at (const Finder *self, guint i)
{
  return &g_array_index (self->way->events, SafeguardPathwayEvent, i);
}

/* --- one clock */

static Round
begin_round (SafeguardMoment from, guint strand, guint first_event)
{
  return (Round){.from = from,
                 .done = SAFEGUARD_MOMENT_NONE,
                 .ended = SAFEGUARD_MOMENT_NONE,
                 .strand = strand,
                 .first_event = first_event,
                 .last_event = SAFEGUARD_NO_EVENT};
}

static void
end_round (const Finder *self, Round *round, const SafeguardPathwayEvent *event)
{
  round->ended = event->at;
  round->ended_by = event->type;
  round->last_event = (guint)(event - event_at (self, 0));
}

static void
end_with_strand (Round *round, const SafeguardStrand *strand)
{
  round->ended = safeguard_moment_from_day (strand->to);
  round->ended_by = strand->ended_by;
  round->last_event = strand->last_event;
}

static void
append (SafeguardRecord *record, const char *type, const SafeguardMoment *moment)
{
  if (moment->day != 0)
    safeguard_record_append_at (record, type, moment, NULL);
}

/* The rule for one round. A recurring duty gets a separate clock each time. */
static SafeguardTimescaleRule *
make_rule (const SafeguardTimescaleRule *rule, const Round *round)
{
  SafeguardTimescaleRule *once = safeguard_timescale_rule_dup (rule);

  g_clear_pointer (&once->national, safeguard_timescale_rule_unref);
  if (rule->national != NULL)
    once->national = make_rule (rule->national, round);
  if (round->again && rule->repeats.kind == SAFEGUARD_REPEATS_EVERY)
    {
      once->limit = once->stated = rule->repeats.every;
      once->at_latest.unit = SAFEGUARD_UNIT_NONE;
    }
  /* A fixed date or a number of times per year is itself the limit, so it stays. */
  if (once->repeats.kind == SAFEGUARD_REPEATS_EVERY)
    once->repeats.kind = SAFEGUARD_REPEATS_NEVER;
  if (round->written != 0)
    once->limit = once->stated = (SafeguardLimit){SAFEGUARD_UNIT_DAY, round->written};
  safeguard_timescale_rule_retell (once);
  if (round->ended.day != 0)
    {
      const char *types[] = {round->ended_by, NULL};

      g_strfreev (once->falls_away);
      once->falls_away = g_strdupv ((char **)types);
    }

  return once;
}

static void
report_failure (const Finder *self, const SafeguardTimescaleRule *rule, const GError *error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (error);

  g_ptr_array_add (
      self->way->told,
      safeguard_finding_new ("clock-not-worked-out", NULL, NULL, "clock", rule->name, "reason",
                             issue != NULL ? safeguard_issue_get_message (issue) : error->message,
                             (char *)NULL));
}

/* Adds the event that starts a rule's second limit. It is the last one under the same referral
 * before the round began, or otherwise the first after that. */
static void
append_second_start (const Finder *self,
                     const SafeguardTimescaleRule *rule,
                     const Round *round,
                     SafeguardRecord *record)
{
  guint referral = safeguard_pathway_find_referral (self->way, round->strand);
  SafeguardMoment found = SAFEGUARD_MOMENT_NONE;

  for (guint i = 0; rule->latest_starts != NULL && i < self->way->events->len; i++)
    {
      const SafeguardPathwayEvent *event
          = &g_array_index (self->way->events, SafeguardPathwayEvent, i);

      if ((strcmp (event->type, rule->latest_starts) == 0
           || strcmp (event->said, rule->latest_starts) == 0)
          && safeguard_pathway_find_referral (self->way, event->strand) == referral
          && (found.day == 0 || safeguard_moment_compare (&event->at, &round->from) <= 0))
        found = event->at;
    }
  append (record, rule->latest_starts, &found);
}

static SafeguardJourneyDuty *
add_clock (Finder *self, const SafeguardTimescaleRule *rule, const Round *round)
{
  g_autoptr (SafeguardTimescaleRule) once = make_rule (rule, round);
  g_autoptr (SafeguardRecord) record = SAFEGUARD_RECORD (safeguard_chronology_new ());
  g_autoptr (SafeguardCircumstances) circumstances = NULL;
  g_autoptr (GError) error = NULL;
  SafeguardJourneyDuty owed = {.strand = round->strand};
  gboolean asked = self->at.has_time && !round->doubtful;

  if (once->met_by[0] != NULL)
    append (record, once->met_by[0], &round->done);
  if (once->national != NULL && once->national->met_by[0] != NULL
      && g_strcmp0 (once->national->met_by[0], once->met_by[0]) != 0)
    append (record, once->national->met_by[0], &round->done);
  append (record, round->ended_by, &round->ended);
  append_second_start (self, once, round, record);
  circumstances = safeguard_circumstances_new (self->journey->journeys->timescales, record, once,
                                               &round->from, asked ? self->at.instant : G_MININT64);
  owed.clock = safeguard_clock_new (circumstances, once, once, &error);
  if (owed.clock == NULL)
    {
      report_failure (self, rule, error);
      owed.clock = safeguard_clock_new_unreckoned (circumstances, once, once);
    }
  g_array_append_val (self->owed, owed);

  return &g_array_index (self->owed, SafeguardJourneyDuty, self->owed->len - 1);
}

/* --- duties shared with caseloads */

/* A caseload has only dates. These steps lead back from them to the events. */
static const struct
{
  SafeguardStep starts, meets;
} steps_of[SAFEGUARD_CASE_LIMIT_N] = {
    [SAFEGUARD_CASE_LIMIT_ASSESSMENT]
    = {SAFEGUARD_STEP_ASSESSMENT_STARTED, SAFEGUARD_STEP_ASSESSMENT_COMPLETED},
    [SAFEGUARD_CASE_LIMIT_CONFERENCE] = {SAFEGUARD_STEP_ENQUIRY, SAFEGUARD_STEP_CONFERENCE},
    [SAFEGUARD_CASE_LIMIT_FIRST_PLAN_REVIEW]
    = {SAFEGUARD_STEP_CONFERENCE, SAFEGUARD_STEP_PLAN_REVIEW},
    [SAFEGUARD_CASE_LIMIT_LATER_PLAN_REVIEW]
    = {SAFEGUARD_STEP_PLAN_REVIEW, SAFEGUARD_STEP_PLAN_REVIEW},
    [SAFEGUARD_CASE_LIMIT_FIRST_CARE_REVIEW] = {SAFEGUARD_STEP_CARE, SAFEGUARD_STEP_CARE_REVIEW},
    [SAFEGUARD_CASE_LIMIT_SECOND_CARE_REVIEW]
    = {SAFEGUARD_STEP_CARE_REVIEW, SAFEGUARD_STEP_CARE_REVIEW},
    [SAFEGUARD_CASE_LIMIT_LATER_CARE_REVIEW]
    = {SAFEGUARD_STEP_CARE_REVIEW, SAFEGUARD_STEP_CARE_REVIEW},
    [SAFEGUARD_CASE_LIMIT_FIRST_VISIT] = {SAFEGUARD_STEP_PLACEMENT, SAFEGUARD_STEP_VISIT},
    [SAFEGUARD_CASE_LIMIT_LATER_VISIT] = {SAFEGUARD_STEP_VISIT, SAFEGUARD_STEP_VISIT},
};

#define STEP_KEY(strand, step) GUINT_TO_POINTER ((strand) << 6 | (step))

/* The first @step on @day, preferably in @strand. */
static guint
find_on_day (const Finder *self, SafeguardDayNumber day, SafeguardStep step, guint strand)
{
  guint from = safeguard_pathway_find_day (self->way, day);
  guint first = safeguard_pathway_find_step (self->way, from, G_GUINT64_CONSTANT (1) << step);
  gpointer own;

  if (first == SAFEGUARD_NO_EVENT || event_at (self, first)->at.day != day)
    return SAFEGUARD_NO_EVENT;
  if (g_hash_table_lookup_extended (self->first_steps, STEP_KEY (strand, step), NULL, &own))
    for (guint i = MAX (first, GPOINTER_TO_UINT (own));
         i < self->way->events->len && event_at (self, i)->at.day == day; i++)
      if (event_at (self, i)->step == step && event_at (self, i)->strand == strand)
        return i;

  return first;
}

static Round
make_round_of_duty (const Finder *self, const SafeguardCaseDuty *duty, guint place)
{
  SafeguardStep starts = steps_of[duty->limit].starts, meets = steps_of[duty->limit].meets;
  Round round = begin_round (safeguard_moment_from_day (duty->from), place,
                             find_on_day (self, duty->from, starts, place));
  const SafeguardStrand *strand
      = place != SAFEGUARD_NO_STRAND ? safeguard_pathway_get_strand (self->way, place) : NULL;

  if (strand != NULL
      && (round.first_event == SAFEGUARD_NO_EVENT
          || (starts != meets && strand->from == duty->from)))
    round.first_event = strand->first_event;
  if (duty->done != 0)
    round.done = safeguard_moment_from_day (duty->done);

  return round;
}

/* Whether the referral that @enquiry belongs to ended before the child moved away. */
static gboolean
closed_before_move (const SafeguardPathway *way, const SafeguardStrand *enquiry)
{
  guint end = enquiry->parent != SAFEGUARD_NO_STRAND
                  ? safeguard_pathway_get_strand (way, enquiry->parent)->last_event
                  : SAFEGUARD_NO_EVENT;

  return end != SAFEGUARD_NO_EVENT
         && safeguard_pathway_find_step (way, end + 1, SAFEGUARD_STEP_BIT (MOVED_OUT))
                != SAFEGUARD_NO_EVENT;
}

/* Finds why a duty stopped applying: its strand or the parent strand ended, or the child changed
 * placement. */
static void
find_end (const Finder *self, const SafeguardCaseDuty *duty, Round *round)
{
  for (guint i = round->strand; i != SAFEGUARD_NO_STRAND && round->ended_by == NULL;
       i = safeguard_pathway_get_strand (self->way, i)->parent)
    {
      const SafeguardStrand *strand = safeguard_pathway_get_strand (self->way, i);
      gboolean outlasts_closure
          = strand->kind == SAFEGUARD_STRAND_CARE
            || (strand->kind == SAFEGUARD_STRAND_ENQUIRY
                && (self->way->away == 0 || closed_before_move (self->way, strand)));

      /* A closure does not end care, an unfinished enquiry, or work that began after it. */
      if (self->journey->held == 0
          && (strand->to == 0 ? outlasts_closure
                              : strand->last_event < round->first_event
                                    && strand->kind == SAFEGUARD_STRAND_REFERRAL))
        break;
      if (strand->to != 0)
        end_with_strand (round, strand);
    }
  if (duty->kind == SAFEGUARD_CASE_DUTY_CARE_VISIT)
    {
      const SafeguardPathwayEvent *moved
          = safeguard_event_index_find_placement (self->turns, round->strand, duty->from);

      if (moved != NULL)
        end_round (self, round, moved);
    }
}

/* Some steps are often recorded in another system. If a record never mentions @step and continues
 * past @due, that does not show that it was missed. */
static gboolean
may_be_recorded_elsewhere (const Finder *self, SafeguardStep step, SafeguardDayNumber due)
{
  return self->journey->held == 0 && self->way->last > due
         && !safeguard_event_index_has_step (self->turns, step);
}

static gboolean
is_unrecorded (const Finder *self, const SafeguardCaseDuty *duty)
{
  if (duty->limit == SAFEGUARD_CASE_LIMIT_FIRST_CARE_REVIEW)
    return may_be_recorded_elsewhere (self, SAFEGUARD_STEP_CARE_REVIEW, duty->due);

  return duty->limit == SAFEGUARD_CASE_LIMIT_FIRST_VISIT
         && may_be_recorded_elsewhere (self, SAFEGUARD_STEP_VISIT, duty->due);
}

/* The record does not say whether a completed enquiry needs a conference. */
static gboolean
may_need_no_conference (const Finder *self, const SafeguardCaseDuty *duty, guint strand)
{
  return duty->limit == SAFEGUARD_CASE_LIMIT_CONFERENCE && strand != SAFEGUARD_NO_STRAND
         && safeguard_pathway_get_strand (self->way, strand)->enquired;
}

/* Returns FALSE for a visit that another timescale covers, or that may have been on time. An
 * outstanding visit keeps the earlier due date, but is not called late. */
static gboolean
counts (Finder *self, const SafeguardCaseRow *row, const SafeguardCaseDuty *duty, Round *round)
{
  SafeguardDayNumber until = duty->done != 0         ? duty->done
                             : round->ended.day != 0 ? round->ended.day
                                                     : self->at.day;

  if (duty->kind != SAFEGUARD_CASE_DUTY_CARE_VISIT)
    return TRUE;
  switch (safeguard_journey_find_interval (self->journey, self->way, row, duty, until))
    {
    case SAFEGUARD_VISIT_INTERVAL_LONG:
      return FALSE;
    case SAFEGUARD_VISIT_INTERVAL_UNKNOWN:
      self->n_unknown_visits++;
      self->latest_unknown_visit = duty->due;
      round->doubtful = duty->state == SAFEGUARD_CASE_STATE_OVERDUE;
      return round->doubtful;
    case SAFEGUARD_VISIT_INTERVAL_SHORT:
      return TRUE;
    }
  g_return_val_if_reached (TRUE);
}

static void
add_duty (Finder *self, const SafeguardCaseRow *row, const SafeguardCaseDuty *duty)
{
  guint strand = safeguard_pathway_find_strand (self->way, row->strand);
  SafeguardTimescaleRule *rule = safeguard_timescales_find (
      self->journey->journeys->timescales, safeguard_case_limit_get_timescale (duty->limit), NULL);
  gboolean undone
      = duty->state == SAFEGUARD_CASE_STATE_OVERDUE || duty->state == SAFEGUARD_CASE_STATE_MISSED;
  gboolean asked = undone && may_need_no_conference (self, duty, strand);
  gboolean unknown = asked || (undone && is_unrecorded (self, duty));

  if (duty->from == 0 || rule == NULL)
    return;

  Round round = make_round_of_duty (self, duty, strand);
  SafeguardJourneyDuty *owed;

  if (duty->state == SAFEGUARD_CASE_STATE_ENDED || duty->state == SAFEGUARD_CASE_STATE_MISSED
      || duty->state == SAFEGUARD_CASE_STATE_NOT_REQUIRED)
    find_end (self, duty, &round);
  /* Do not ask about an unknown duty that no longer applies. A child who moves to another placement
   * still needs the visit. */
  if (duty->state == SAFEGUARD_CASE_STATE_NOT_REQUIRED
      || (unknown && !asked && duty->state == SAFEGUARD_CASE_STATE_MISSED && row->to != 0))
    return;
  if (!counts (self, row, duty, &round))
    return;
  owed = add_clock (self, rule, &round);
  owed->missed = !unknown && duty->state == SAFEGUARD_CASE_STATE_MISSED && round.ended.day != 0;
  owed->unknown = unknown;
  owed->unrecorded = unknown && !asked;
}

static void
take_duties (const SafeguardCaseRow *row, guint first, gpointer data)
{
  Finder *self = data;

  for (guint i = first; i < self->duties->len; i++)
    {
      SafeguardCaseDuty duty = g_array_index (self->duties, SafeguardCaseDuty, i);

      /* A duty that is past its due date may be turned into a question. An overlay's earlier date
       * must not do that while the national timescale is still running. */
      if (duty.due != 0)
        duty.due = safeguard_case_rules_find_national_due (self->journey->journeys->rules,
                                                           duty.limit, duty.from);
      if (duty.state == SAFEGUARD_CASE_STATE_OVERDUE && self->at.day != 0
          && self->at.day <= duty.due)
        duty.state = SAFEGUARD_CASE_STATE_RUNNING;
      add_duty (self, row, &duty);
    }
}

/* A referral from before the record starts may already have been assessed. If nothing followed it,
 * ask, because silence would imply that nothing is due. */
static void
ask_for_earlier_assessments (Finder *self)
{
  const SafeguardTimescaleRule *rule = safeguard_timescales_find (
      self->journey->journeys->timescales,
      safeguard_case_limit_get_timescale (SAFEGUARD_CASE_LIMIT_ASSESSMENT), NULL);

  if (rule == NULL || (self->journey->held & (1u << SAFEGUARD_CASE_KNOWS_ASSESSMENTS)) == 0)
    return;
  SAFEGUARD_FOREACH_CASE_ROW (referral, self->way->rows, SAFEGUARD_CASE_REFERRAL)
  {
    guint strand = safeguard_pathway_find_strand (self->way, referral->strand);
    Round round
        = begin_round (safeguard_moment_from_day (referral->from), strand, SAFEGUARD_NO_EVENT);

    if (referral->from < self->journey->since && referral->to == 0
        && !safeguard_event_index_went_on (self->turns, strand))
      add_clock (self, rule, &round)->unknown = TRUE;
  }
}

static void
add_duties (Finder *self)
{
  guint32 held = self->journey->held;
  SafeguardCaseYear year = {self->journey->since, self->at.day != 0 ? self->at.day : G_MAXUINT32};
  SafeguardCaseEvaluator judge = {
      .rules = self->journey->journeys->rules,
      .year = &year,
      .knows = held != 0 ? held : G_MAXUINT32,
      .reviews_since
      = held == 0 || (held & SAFEGUARD_HELD_EARLIER_REVIEWS) != 0 ? 0 : self->journey->since,
      .rows = self->way->rows,
      .duties = self->duties,
      .judged = take_duties,
      .data = self,
      .is_complete = held == 0,
      .has_reviews_of_years = (held & 1u << SAFEGUARD_CASE_KNOWS_CARE_REVIEWS) != 0,
  };

  if ((held & SAFEGUARD_HELD_LATEST_VISIT) != 0)
    for (guint i = 0; i < self->way->rows->len; i++)
      g_array_index (self->way->rows, SafeguardCaseRow, i).says |= SAFEGUARD_CASE_VISITS_KNOWN;
  safeguard_case_gather (self->way->rows, year.to);
  safeguard_case_evaluate (&judge);
  safeguard_journey_tell_intervals (self->journey, self->way, self->n_unknown_visits,
                                    self->latest_unknown_visit);
  ask_for_earlier_assessments (self);
}

/* --- other timescales */

static gboolean
is_caseload_duty (const char *timescale)
{
  for (guint i = 0; i < SAFEGUARD_CASE_LIMIT_N; i++)
    if (strcmp (safeguard_case_limit_get_timescale ((SafeguardCaseLimit)i), timescale) == 0)
      return TRUE;

  return FALSE;
}

/* Whether the record covers the events that @timescale needs. */
static gboolean
is_covered_by_record (const Finder *self, const char *timescale)
{
  static const struct
  {
    const char *data;
    guint32 held;
  } kept[] = {
      {"decisions", SAFEGUARD_HELD_DECISIONS},
      {"enquiries", SAFEGUARD_HELD_ENQUIRIES},
      {"core-groups", SAFEGUARD_HELD_CORE_GROUPS},
      {"conferences", 1u << SAFEGUARD_CASE_KNOWS_CONFERENCES},
  };

  for (guint i = 0; self->journey->held != 0 && i < G_N_ELEMENTS (kept); i++)
    if (safeguard_journey_timescale_has (timescale, "needs", kept[i].data))
      return (self->journey->held & kept[i].held) != 0;

  return TRUE;
}

/* Whether later events show that the duty was met, although nobody recorded when. For example, an
 * assessed referral must have been decided. */
static gboolean
was_done_by_now (const Finder *self, const char *timescale, guint strand)
{
  const SafeguardStrand *found
      = strand != SAFEGUARD_NO_STRAND ? safeguard_pathway_get_strand (self->way, strand) : NULL;

  if (found == NULL)
    return FALSE;
  if (safeguard_journey_timescale_has (timescale, "shown-by", "end-of-episode"))
    return found->to != 0;

  return safeguard_journey_timescale_has (timescale, "shown-by", "later-work")
         && safeguard_event_index_went_on (self->turns, strand);
}

/* An order ends on the date stated in it. An impossible date is treated as a typo, and the
 * statutory limit applies. This margin allows for an order that runs on past a holiday. */
#define ORDER_MARGIN_DAYS 7

static SafeguardDayNumber
find_written_end (const Finder *self, const SafeguardTimescaleRule *rule, guint event)
{
  const char *until;
  SafeguardMoment moment;
  SafeguardDayNumber from = event_at (self, event)->at.day;
  gboolean extended = strcmp (rule->id, SAFEGUARD_TIMESCALE_ORDER_EXTENDED) == 0;
  /* An extension may be made on any day of the order. */
  guint most = rule->limit.count * (extended ? 2 : 1) + ORDER_MARGIN_DAYS;

  if (!extended && strcmp (rule->id, SAFEGUARD_TIMESCALE_ORDER) != 0)
    return 0;
  until = safeguard_event_peek_particular (g_ptr_array_index (self->way->kept, event), "until");
  if (until == NULL || !safeguard_moment_parse (until, NULL, &moment, NULL) || moment.day < from
      || moment.day > from + most)
    return 0;

  return moment.day;
}

/* Lists the last days of each strand's orders, newest first. It leaves out an order that a newer
 * one outlasts. */
static void
index_orders (Finder *self)
{
  g_clear_pointer (&self->orders, g_hash_table_unref);
  self->orders = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify)g_slist_free);
  for (guint i = self->owed->len; i > 0; i--)
    {
      const SafeguardJourneyDuty *owed = &g_array_index (self->owed, SafeguardJourneyDuty, i - 1);
      GSList *last
          = g_slist_last (g_hash_table_lookup (self->orders, GUINT_TO_POINTER (owed->strand)));
      gpointer day = GUINT_TO_POINTER (owed->clock->dates.due.day);

      if (strcmp (owed->clock->rule->id, SAFEGUARD_TIMESCALE_ORDER) != 0)
        continue;
      if (last == NULL)
        g_hash_table_insert (self->orders, GUINT_TO_POINTER (owed->strand),
                             g_slist_prepend (NULL, day));
      else if (GPOINTER_TO_UINT (day) > GPOINTER_TO_UINT (last->data))
        last->next = g_slist_prepend (NULL, day);
    }
}

/* An extension counts from the order's last day, or from its own date if that is unknown. */
static SafeguardMoment
find_end_of_order (const Finder *self, const SafeguardPathwayEvent *extension)
{
  for (const GSList *day = g_hash_table_lookup (self->orders, GUINT_TO_POINTER (extension->strand));
       day != NULL; day = day->next)
    if (GPOINTER_TO_UINT (day->data) >= extension->at.day)
      return safeguard_moment_from_day (GPOINTER_TO_UINT (day->data));

  return extension->at;
}

/* The duty to investigate continues after the strand in which it arose has ended. */
static gboolean
outlasts_strand (const SafeguardPathwayEvent *start)
{
  return start->step == SAFEGUARD_STEP_HARM_SUSPECTED
         || start->step == SAFEGUARD_STEP_POLICE_PROTECTION
         || start->step == SAFEGUARD_STEP_PROTECTION_ORDER;
}

/* The council's own work with a child ends with the case. A report that is due to someone else,
 * such as the police or the national panel, does not. */
static const SafeguardPathwayEvent *
find_closure (Finder *self, const SafeguardTimescaleRule *rule, guint from, guint until)
{
  gboolean is_of_care = safeguard_journey_timescale_has (rule->id, "ends-with", "care");

  if (!is_of_care && !safeguard_journey_timescale_has (rule->id, "ends-with", "case"))
    return NULL;
  if (from + 1 < self->open_from || from >= self->open_until)
    self->open_from = self->open_until = from + 1;
  for (; self->open_until < until; self->open_until++)
    {
      const SafeguardPathwayEvent *event = event_at (self, self->open_until);

      if ((event->closes && event->step != SAFEGUARD_STEP_NO_FURTHER_ACTION)
          || (is_of_care && event->step == SAFEGUARD_STEP_CARE_ENDED))
        return event;
    }

  return NULL;
}

/* Whether @round had ended, and the timescale had started again, before the event at @done. */
static gboolean
is_for_later_round (const Finder *self, const Round *round, guint done)
{
  for (guint i = round->last_event; i < done; i++)
    if (safeguard_event_index_starts (self->turns, i))
      return TRUE;

  return FALSE;
}

static Round
make_round (Finder *self, const SafeguardTimescaleRule *rule, guint from, guint done)
{
  const SafeguardPathwayEvent *start = event_at (self, from);
  const SafeguardStrand *strand = start->strand != SAFEGUARD_NO_STRAND
                                      ? safeguard_pathway_get_strand (self->way, start->strand)
                                      : NULL;
  Round round = begin_round (start->at, start->strand, from);
  const SafeguardPathwayEvent *fallen;

  round.written = find_written_end (self, rule, from);
  /* The other area counts from when it was told, if that was later. */
  if (strcmp (rule->id, SAFEGUARD_TIMESCALE_MOVED_OUT) == 0
      && self->way->told_elsewhere.day > start->at.day)
    round.from = self->way->told_elsewhere;
  if (strcmp (rule->id, SAFEGUARD_TIMESCALE_ORDER_EXTENDED) == 0)
    round.from = find_end_of_order (self, start);
  fallen = safeguard_event_index_find_cancelling (self->turns, from);
  if (fallen == NULL && strand == NULL)
    fallen = find_closure (self, rule, from, done);
  if (fallen != NULL)
    end_round (self, &round, fallen);
  /* Emergency protection is not a duty. It ends only by expiring, or by an event that ends it. */
  else if (strand != NULL && strand->to != 0 && strand->to >= start->at.day
           && rule->kind == SAFEGUARD_TIMESCALE_KIND_DUTY && !outlasts_strand (start))
    end_with_strand (&round, strand);
  if (done < self->way->events->len && !is_for_later_round (self, &round, done))
    {
      round.done = event_at (self, done)->at;
      round.ended = SAFEGUARD_MOMENT_NONE;
      round.ended_by = NULL;
    }

  return round;
}

static void
add_round (Finder *self, const SafeguardTimescaleRule *rule, const Round *round)
{
  SafeguardJourneyDuty *owed;

  if (round->done.day == 0 && was_done_by_now (self, rule->id, round->strand))
    return;
  owed = add_clock (self, rule, round);
  if (safeguard_clock_get_state (owed->clock) == SAFEGUARD_CLOCK_STATE_OVERDUE
      && strcmp (rule->id, "core-group") == 0)
    owed->unknown = owed->unrecorded
        = may_be_recorded_elsewhere (self, SAFEGUARD_STEP_CORE_GROUP, owed->clock->dates.due.day);
  if (strcmp (rule->id, SAFEGUARD_TIMESCALE_MOVED_IN) == 0 && round->done.day == 0
      && round->ended.day == 0)
    owed->unknown = !safeguard_pathway_has_plan_elsewhere (self->way);
}

static void
start_clocks (Finder *self, const SafeguardTimescaleRule *rule, guint from)
{
  gboolean renews = safeguard_timescale_rule_renews_itself (rule);
  guint done = safeguard_event_index_find_met (self->turns, from);
  Round round = make_round (self, rule, from, done);

  round.again = renews && from > 0 && safeguard_event_index_meets (self->turns, from);
  add_round (self, rule, &round);
  /* If it started again before it was met, the later rounds follow from that start. */
  for (guint i = from + 1; i < done; i++)
    if (safeguard_event_index_starts (self->turns, i)
        && safeguard_event_index_find_met (self->turns, i) == done
        && !safeguard_event_index_is_repeat (self->turns, i))
      return;
  while (!renews && rule->repeats.kind == SAFEGUARD_REPEATS_EVERY && done < self->way->events->len)
    {
      guint strand = round.strand;
      guint next = safeguard_event_index_find_met (self->turns, done);

      round = make_round (self, rule, done, next);
      round.again = TRUE;
      round.strand = strand;
      add_round (self, rule, &round);
      done = next;
    }
}

static gboolean
is_dropped (const Finder *self, guint strand)
{
  return strand != SAFEGUARD_NO_STRAND && safeguard_pathway_get_strand (self->way, strand)->dropped;
}

/* Police protection followed by an order needs only one enquiry. An enquiry counts if it began on
 * that day, or was under way when the order was made. */
static gboolean
has_enquiry (const Finder *self, guint protection)
{
  const SafeguardPathwayEvent *start = event_at (self, protection);
  const guint64 enquiries = SAFEGUARD_STEP_BIT (ENQUIRY);

  for (guint i = 0; i < self->way->events->len; i++)
    {
      if (i < protection)
        i = MIN (protection, safeguard_pathway_find_step (self->way, i, enquiries));

      const SafeguardPathwayEvent *event = event_at (self, i);
      const SafeguardStrand *enquiry
          = event->step == SAFEGUARD_STEP_ENQUIRY && event->strand != SAFEGUARD_NO_STRAND
                ? safeguard_pathway_get_strand (self->way, event->strand)
                : NULL;

      if (i > protection && event->strand != start->strand
          && (event->step == SAFEGUARD_STEP_POLICE_PROTECTION
              || event->step == SAFEGUARD_STEP_PROTECTION_ORDER))
        return TRUE;
      if (event->step == SAFEGUARD_STEP_ENQUIRY && event->at.day >= start->at.day)
        return i < protection;
      if (enquiry != NULL && start->step == SAFEGUARD_STEP_PROTECTION_ORDER
          && (enquiry->to == 0 || enquiry->to >= start->at.day))
        return TRUE;
    }

  return FALSE;
}

/* Councils' files give only the conference's date, which is then used for the move too. No
 * timescale can be counted from that. */
static gboolean
is_held_on_day_of_move (const Finder *self, guint move)
{
  guint held = safeguard_event_index_find_met (self->turns, move);

  return held < self->way->events->len
         && event_at (self, held)->at.day == event_at (self, move)->at.day;
}

/* A starting event does not always bring the duty. For example, a child who moved away without a
 * plan needs no conference. */
static gboolean
brings_duty (const Finder *self, const SafeguardTimescaleRule *rule, guint event)
{
  if (strcmp (rule->id, SAFEGUARD_TIMESCALE_MOVED_OUT) == 0)
    return event_at (self, event)->strand != SAFEGUARD_NO_STRAND;
  if (strcmp (rule->id, SAFEGUARD_TIMESCALE_MOVED_IN) == 0)
    return !is_held_on_day_of_move (self, event);

  return strcmp (rule->id, SAFEGUARD_TIMESCALE_PROTECTED) != 0 || !has_enquiry (self, event);
}

/* A timescale that counts from the earlier or later of two events runs once, using both. */
static void
add_joint (Finder *self, SafeguardRecord *everything, SafeguardTimescaleRule *rule)
{
  gint64 at = self->at.has_time ? self->at.instant : G_MININT64;
  SafeguardTimescales *timescales = self->journey->journeys->timescales;
  g_autoptr (SafeguardCircumstances) circumstances
      = safeguard_circumstances_new (timescales, everything, NULL, NULL, at);
  SafeguardJourneyDuty owed = {.clock = safeguard_clock_new (circumstances, rule, rule, NULL),
                               .strand = SAFEGUARD_NO_STRAND};

  if (owed.clock != NULL && safeguard_clock_has_begun (owed.clock))
    g_array_append_val (self->owed, owed);
  else
    g_clear_object (&owed.clock);
}

static SafeguardRecord *
list_everything (const Finder *self)
{
  SafeguardRecord *everything = SAFEGUARD_RECORD (safeguard_chronology_new ());

  for (guint i = 0; i < self->way->events->len; i++)
    {
      const SafeguardPathwayEvent *event = event_at (self, i);

      append (everything, event->type, &event->at);
      if (strcmp (event->said, event->type) != 0)
        append (everything, event->said, &event->at);
    }

  return everything;
}

static void
add_timescale (Finder *self, SafeguardRecord *everything, SafeguardTimescaleRule *rule)
{
  if (rule->before
      || (rule->start.kind != SAFEGUARD_START_EVENT
          && strcmp (rule->id, SAFEGUARD_TIMESCALE_PROTECTED) != 0))
    {
      add_joint (self, everything, rule);
      return;
    }
  if (!safeguard_event_index_take_rule (self->turns, rule))
    return;
  if (strcmp (rule->id, SAFEGUARD_TIMESCALE_ORDER_EXTENDED) == 0)
    index_orders (self);
  self->open_until = 0;
  for (guint j = 0; j < self->way->events->len; j++)
    {
      guint strand = event_at (self, j)->strand;

      if (!safeguard_event_index_starts (self->turns, j)
          || safeguard_event_index_is_repeat (self->turns, j))
        continue;
      if (!is_dropped (self, strand) && brings_duty (self, rule, j))
        start_clocks (self, rule, j);
    }
}

static SafeguardJourneyDuty *
owed_at (const Finder *self, guint i)
{
  return &g_array_index (self->owed, SafeguardJourneyDuty, i);
}

/* An overlay's timescale may start and end with other events than the national one, so each runs by
 * itself. Two clocks are for the same duty if they start together, or if there are no others. */
static void
add_with_national (Finder *self, SafeguardRecord *everything, const SafeguardTimescaleRule *rule)
{
  g_autoptr (SafeguardTimescaleRule) alone = safeguard_timescale_rule_dup (rule);
  guint first = self->owed->len;

  g_clear_pointer (&alone->national, safeguard_timescale_rule_unref);
  add_timescale (self, everything, rule->national);

  guint end = self->owed->len, kept = end;

  add_timescale (self, everything, alone);

  gboolean is_pair = end == first + 1 && self->owed->len == end + 1;

  for (guint i = end, j = first; i < self->owed->len; i++)
    {
      SafeguardJourneyDuty local = *owed_at (self, i);
      int order = is_pair ? 0 : -1;

      owed_at (self, i)->clock = NULL;
      while (!is_pair && j < end
             && (order = safeguard_moment_compare (&owed_at (self, j)->clock->started,
                                                   &local.clock->started))
                    < 0)
        j++;
      if (order != 0)
        {
          *owed_at (self, kept++) = local;
          continue;
        }
      owed_at (self, j)->clock = safeguard_clock_pick (local.clock, owed_at (self, j)->clock);
      j++;
    }
  g_array_set_size (self->owed, kept);
}

static void
add_others (Finder *self)
{
  SafeguardTimescales *timescales = self->journey->journeys->timescales;
  g_autoptr (SafeguardRecord) everything = list_everything (self);

  for (guint i = 0; i < safeguard_timescales_get_n (timescales); i++)
    {
      const SafeguardTimescaleRule *rule = safeguard_timescales_peek_nth (timescales, i);

      if (is_caseload_duty (rule->id) || !is_covered_by_record (self, rule->id))
        continue;
      if (rule->national != NULL)
        add_with_national (self, everything, rule);
      else
        add_timescale (self, everything, (SafeguardTimescaleRule *)rule);
    }
}

/* --- all duties */

static int
compare_begun (gconstpointer a, gconstpointer b)
{
  const SafeguardClock *one = ((const SafeguardJourneyDuty *)a)->clock;
  const SafeguardClock *other = ((const SafeguardJourneyDuty *)b)->clock;
  int order = safeguard_moment_compare (&one->started, &other->started);

  return order != 0 ? order : strcmp (one->rule->id, other->rule->id);
}

/* If there are several plans, for example, each clock's name says which it belongs to. */
static void
name_clocks (const Finder *self)
{
  guint numbers[SAFEGUARD_STRAND_N] = {0};

  for (guint i = 0; i < self->way->strands->len; i++)
    numbers[safeguard_pathway_get_strand (self->way, i)->kind]++;
  for (guint i = 0; i < self->owed->len; i++)
    {
      const SafeguardJourneyDuty *owed = &g_array_index (self->owed, SafeguardJourneyDuty, i);
      const SafeguardStrand *strand = owed->strand != SAFEGUARD_NO_STRAND
                                          ? safeguard_pathway_get_strand (self->way, owed->strand)
                                          : NULL;

      if (strand == NULL || numbers[strand->kind] < 2)
        continue;

      g_autofree char *name
          = g_strdup_printf ("%s (%s)", safeguard_clock_get_name (owed->clock), strand->label);
      safeguard_clock_give_name (owed->clock, name);
    }
}

GArray *
safeguard_journey_list_duties (const SafeguardJourney *self,
                               const SafeguardPathway *way,
                               const SafeguardMoment *at)
{
  g_autoptr (GArray) duties = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseDuty));
  g_autoptr (SafeguardEventIndex) turns = safeguard_event_index_new (way);
  g_autoptr (GHashTable) first_steps = g_hash_table_new (NULL, NULL);
  GArray *list = g_array_new (FALSE, FALSE, sizeof (SafeguardJourneyDuty));
  Finder finder = {self, way, turns, *at, duties, list, 0, 0, .first_steps = first_steps};

  for (guint i = way->events->len; i-- > 0;)
    g_hash_table_insert (first_steps,
                         STEP_KEY (event_at (&finder, i)->strand, event_at (&finder, i)->step),
                         GUINT_TO_POINTER (i));
  g_array_set_clear_func (finder.owed, owed_clear);
  add_duties (&finder);
  add_others (&finder);
  g_clear_pointer (&finder.orders, g_hash_table_unref);
  g_array_sort (finder.owed, compare_begun);
  name_clocks (&finder);
  for (guint i = 0, place = 0; i < finder.owed->len; i++)
    {
      SafeguardJourneyDuty *owed = &g_array_index (finder.owed, SafeguardJourneyDuty, i);

      owed->place = place;
      place += owed->unknown ? 0 : 1;
    }

  return finder.owed;
}
