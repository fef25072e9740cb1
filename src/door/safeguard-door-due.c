/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-request-private.h"

#include "safeguard-at-once-private.h"
#include "safeguard-clock-findings-private.h"
#include "safeguard-clock-holiday-end-private.h"
#include "safeguard-concern-steps-private.h"
#include "safeguard-event-time-private.h"
#include "safeguard-journey-steps-private.h"
#include "safeguard-json-private.h"
#include "safeguard-headline-date-private.h"
#include "safeguard-limit-screen-private.h"
#include "safeguard-list-private.h"
#include "safeguard-past-private.h"
#include "safeguard-phrase-private.h"

/* So long after a protection has ended whoever asks about it asks about the child. */
#define DAYS_OF_A_WEEK 7

/* The ruling on one clock: only the door gives it, so its type is not public. */
typedef struct
{
  SafeguardRuling parent_instance;

  SafeguardClock *clock;
  SafeguardAtOnce *at_once; /* or NULL */
  SafeguardCalendar *calendar;
  SafeguardPolicy *policy;
  const SafeguardTimescaleRule *part; /* what is owed first, before the clock; NULL: nothing */
  SafeguardDayNumber today;           /* nobody is asked to act on a day that has passed */
} SafeguardClockRuling;

typedef struct
{
  SafeguardRulingClass parent_class;
} SafeguardClockRulingClass;

static GType safeguard_clock_ruling_get_type (void);

G_DEFINE_FINAL_TYPE (SafeguardClockRuling, safeguard_clock_ruling, SAFEGUARD_TYPE_RULING)

static void
safeguard_clock_ruling_finalize (GObject *object)
{
  g_clear_pointer (&((SafeguardClockRuling *)object)->at_once, safeguard_at_once_free);
  g_clear_object (&((SafeguardClockRuling *)object)->clock);
  g_clear_object (&((SafeguardClockRuling *)object)->calendar);
  g_clear_object (&((SafeguardClockRuling *)object)->policy);

  G_OBJECT_CLASS (safeguard_clock_ruling_parent_class)->finalize (object);
}

static void
safeguard_clock_ruling_add_clocks (SafeguardRuling *ruling, GPtrArray *out)
{
  g_ptr_array_add (out, g_object_ref (((SafeguardClockRuling *)ruling)->clock));
}

static void
safeguard_clock_ruling_write_result (SafeguardRuling *ruling, SafeguardJson *builder)
{
  SafeguardClock *clock = ((SafeguardClockRuling *)ruling)->clock;
  const char *due = safeguard_clock_get_due_text (clock);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "clock", safeguard_clock_get_id (clock));
  safeguard_json_add_text (builder, "due", due);
  safeguard_clock_write_holiday_end (clock, builder);
  safeguard_at_once_write (((SafeguardClockRuling *)ruling)->at_once, builder);
  safeguard_json_end_object (builder);
}

/* Whether somebody still has to do it. */
static gboolean
is_owed (SafeguardClock *clock)
{
  return clock->dates.met.day == 0 && safeguard_clock_find_fallen (clock) == NULL
         && clock->started.day != 0
         && safeguard_clock_get_kind (clock) != SAFEGUARD_TIMESCALE_KIND_NOT_BEFORE;
}

/* A protection that ends is no task of whoever has until then: what comes next is. */
static gboolean
has_ended (const SafeguardClockRuling *self)
{
  SafeguardClock *clock = self->clock;
  SafeguardClockState state = safeguard_clock_get_state (clock);
  SafeguardMoment end = safeguard_due_to_latest (&clock->dates.due);

  safeguard_clock_find_holiday_end (clock, &end);

  return safeguard_clock_get_kind (clock) == SAFEGUARD_TIMESCALE_KIND_EXPIRY
         && (state == SAFEGUARD_CLOCK_STATE_EXPIRED
             || (state == SAFEGUARD_CLOCK_STATE_NOT_ASKED && end.day < self->today));
}

static void
tell_clock (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  SafeguardClock *clock = ((SafeguardClockRuling *)ruling)->clock;
  const SafeguardMoment *at = ruling->at.day != 0 ? &ruling->at : &clock->started;
  SafeguardCalendar *calendar = ((SafeguardClockRuling *)ruling)->calendar;
  g_autoptr (SafeguardWhomToRing) ring = safeguard_whom_to_ring (ruling->layers, calendar, at);
  const SafeguardLimitScreen screen
      = {out,
         ruling->layers,
         calendar,
         at,
         ring,
         safeguard_at_once_say_when (at, out->is_past),
         safeguard_step_name_event,
         safeguard_policy_peek_timescales (((SafeguardClockRuling *)ruling)->policy)};
  gboolean dated = clock->dates.due.day != 0;

  if (has_ended ((SafeguardClockRuling *)ruling))
    {
      g_autofree char *day = safeguard_clock_name_latest (clock);
      g_autofree char *later = safeguard_clock_name_holiday_end (clock);

      gboolean lately
          = clock->dates.due.day + DAYS_OF_A_WEEK >= ((SafeguardClockRuling *)ruling)->today;
      g_autofree char *ended
          = safeguard_phrase_fill (later != NULL ? "summary-ended-or-later" : "summary-ended",
                                   "name", safeguard_clock_get_name (clock), "day", day, "later",
                                   later != NULL ? later : "", (char *)NULL);

      out->urgency = lately ? SAFEGUARD_URGENCY_NOW : SAFEGUARD_URGENCY_NEXT;
      if (!lately)
        {
          out->headline = g_steal_pointer (&ended);
          return;
        }
      safeguard_summary_add_safety_notice (out, ended);
      out->headline = safeguard_concern_finding_dup_headline (ruling->layers,
                                                              "whereabouts-not-known", screen.when);
      g_ptr_array_add (out->steps,
                       safeguard_summary_step_new (safeguard_phrase ("summary-find-and-protect"),
                                                   "social worker", screen.when, 0, ring->says));
      return;
    }
  if (safeguard_clock_get_kind (clock) == SAFEGUARD_TIMESCALE_KIND_EXPIRY
      && clock->dates.due.day != 0)
    {
      const SafeguardTimescaleRule *part = ((SafeguardClockRuling *)ruling)->part;

      safeguard_limit_screen_tell_end (&screen, clock, FALSE);
      if (part != NULL)
        safeguard_limit_screen_add_steps (&screen, part, NULL);
      safeguard_limit_screen_add_steps (&screen, clock->rule, clock);
      return;
    }
  if (!is_owed (clock) || safeguard_limit_screen_tell_undated (&screen, clock))
    return;

  g_autofree char *by = safeguard_limit_screen_say_by (&screen, clock);

  out->urgency = safeguard_limit_screen_rate (&screen, clock);
  safeguard_limit_screen_tell (&screen, clock->rule, clock, by);
  safeguard_limit_screen_add_steps (&screen, clock->rule, clock);
  if (dated && ruling->at.day == 0
      && clock->dates.due.day < ((SafeguardClockRuling *)ruling)->today)
    return;
  if (out->urgency == SAFEGUARD_URGENCY_BY)
    safeguard_limit_screen_add_notices (&screen, clock, clock);
  else
    safeguard_summary_add_safety_notice (out, safeguard_phrase ("summary-danger"));
}

/* A day that rests on one reading of the document is not told as certain. */
static void
safeguard_clock_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  const SafeguardClockRuling *self = (SafeguardClockRuling *)ruling;
  const char *rhythm = safeguard_policy_say_open_rhythm (self->policy, self->clock->rule->id);
  g_autoptr (GListModel) gaps = safeguard_ruling_get_undecided (ruling);

  tell_clock (ruling, out);
  safeguard_headline_date_set (out, self->clock->dates.due.day, FALSE, self->clock, ruling->at.day);
  safeguard_summary_add_open (out, rhythm);
  for (guint i = 0; rhythm == NULL && i < g_list_model_get_n_items (gaps); i++)
    safeguard_summary_add_open (out, safeguard_gap_get_says (safeguard_list_peek (gaps, i)));
}

static void
safeguard_clock_ruling_class_init (SafeguardClockRulingClass *klass)
{
  SafeguardRulingClass *ruling_class = SAFEGUARD_RULING_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = safeguard_clock_ruling_finalize;
  ruling_class->add_clocks = safeguard_clock_ruling_add_clocks;
  ruling_class->summarise = safeguard_clock_ruling_summarise;
  ruling_class->write_result = safeguard_clock_ruling_write_result;
}

static void
safeguard_clock_ruling_init (SafeguardClockRuling *self)
{
}

/* "from" is the start as a whole. An event of a composite start that is given by itself stands for
 * itself, and "from" for the rest. */
static gboolean
is_composed (const SafeguardTimescaleRule *rule, SafeguardRecord *record, guint *n_given)
{
  SafeguardMoment moment;

  *n_given = 0;
  for (guint i = 0; rule->start.events[i] != NULL; i++)
    *n_given += safeguard_record_find_first (record, rule->start.events[i], &moment) ? 1 : 0;

  return rule->start.kind == SAFEGUARD_START_LATER_OF
         || rule->start.kind == SAFEGUARD_START_EARLIER_OF;
}

static gboolean
add_rest (const SafeguardTimescaleRule *rule,
          const SafeguardMoment *from,
          SafeguardRecord *record,
          GError **error)
{
  SafeguardMoment moment;

  for (guint i = 0; rule->start.events[i] != NULL; i++)
    if (!safeguard_record_find_first (record, rule->start.events[i], &moment)
        && !safeguard_record_append_at (record, rule->start.events[i], from, error))
      return FALSE;

  return TRUE;
}

/* Whether the event that starts the clock is given with another day than "from". */
static gboolean
says_otherwise (const SafeguardTimescaleRule *rule,
                const SafeguardMoment *from,
                SafeguardRecord *record)
{
  SafeguardMoment moment = SAFEGUARD_MOMENT_NONE;

  return safeguard_record_find_first (record, rule->start.events[0], &moment)
         && safeguard_moment_compare (&moment, from) != 0;
}

static SafeguardClock *
start (SafeguardRequest *request,
       SafeguardPolicy *policy,
       const char *id,
       const SafeguardMoment *from,
       GError **error)
{
  g_autoptr (SafeguardChronology) others = safeguard_chronology_new ();
  g_autoptr (SafeguardTimescales) of_day = NULL;
  SafeguardTimescales *timescales = safeguard_policy_peek_timescales (policy);

  SafeguardTimescaleRule *rule = safeguard_timescales_understand (timescales, id, error);
  gint64 at = request->at.has_time ? request->at.instant : G_MININT64;
  guint n_given;

  if (rule == NULL)
    {
      safeguard_request_locate (safeguard_node_get (request->root, "clock"), error);
      return NULL;
    }
  if (rule->repeats.kind != SAFEGUARD_REPEATS_NEVER)
    timescales = of_day = safeguard_policy_find_timescales_of_day (policy);
  if (!safeguard_request_fill_events (request, safeguard_node_get (request->root, "events"), policy,
                                      SAFEGUARD_RECORD (others), error))
    return NULL;

  if (is_composed (rule, SAFEGUARD_RECORD (others), &n_given) && n_given > 0)
    return add_rest (rule, from, SAFEGUARD_RECORD (others), error) ? safeguard_timescales_start (
               timescales, rule->id, SAFEGUARD_RECORD (others), at, error)
                                                                   : NULL;
  if (n_given > 0 && says_otherwise (rule, from, SAFEGUARD_RECORD (others)))
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_CONTRADICTION, NULL, NULL,
                           "'%s' starts this timescale, but 'from' gives a different start",
                           rule->start.events[0]);
      safeguard_request_locate (safeguard_node_get (request->root, "events"), error);
      return NULL;
    }

  return safeguard_timescales_start_from (timescales, rule->id, from, SAFEGUARD_RECORD (others), at,
                                          error);
}

/* A regional layer has hardly a timescale: what it does not know the national rules do, which hold
 * in every area of England. Takes the place of @policy then. */
static SafeguardClock *
start_nationally (SafeguardRequest *request,
                  SafeguardPolicy **policy,
                  const char *id,
                  const SafeguardMoment *from,
                  GError **error)
{
  if (*policy == NULL
      || !g_error_matches (*error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_TIMESCALE))
    return NULL;

  SafeguardDayNumber on = safeguard_layers_get_on (safeguard_policy_peek_layers (*policy));
  g_autoptr (SafeguardPolicy) national
      = safeguard_request_get_policy_of (request, "england", on, NULL);
  SafeguardClock *clock = national != NULL ? start (request, national, id, from, NULL) : NULL;

  if (clock != NULL)
    {
      g_clear_error (error);
      g_set_object (policy, national);
    }

  return clock;
}

/* What cannot wait for the due day, at the moment that is asked for, or else when it starts. */
static SafeguardAtOnce *
find_at_once (SafeguardRequest *request,
              SafeguardPolicy *policy,
              SafeguardClock *clock,
              const SafeguardMoment *from)
{
  SafeguardTimescales *timescales = safeguard_policy_peek_timescales (policy);

  return safeguard_at_once_new (safeguard_policy_peek_layers (policy),
                                safeguard_timescales_peek_calendar (timescales), clock,
                                request->at.day != 0 ? &request->at : from);
}

static const SafeguardTimescaleRule *
find_part (SafeguardPolicy *policy, const SafeguardClock *clock)
{
  const SafeguardNode *after = safeguard_timescale_rule_find_screen (clock->rule, "after");

  return after != NULL ? safeguard_timescales_find (safeguard_policy_peek_timescales (policy),
                                                    after->text, NULL)
                       : NULL;
}

/* If not even the national guidance covers the start, the date is at fault and not the area. */
static void
blame_early_start (SafeguardRequest *request, const SafeguardMoment *from, GError **error)
{
  if (error == NULL || request->on != 0
      || !g_error_matches (*error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NO_EDITION))
    return;

  g_autoptr (SafeguardPolicy) national
      = safeguard_request_get_policy_of (request, "england", from->day, NULL);

  if (national == NULL)
    safeguard_request_locate (safeguard_node_get (request->root, "from"), error);
}

gboolean
safeguard_door_due (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const SafeguardNode *root = request->root;
  const char *id = safeguard_node_require_text (root, "clock", request->log);
  SafeguardMoment from = SAFEGUARD_MOMENT_NONE;

  safeguard_node_as_moment (safeguard_node_require (root, "from", request->log), request->log,
                            &from);
  if (!safeguard_request_check (request, error))
    return FALSE;
  if (!safeguard_moment_check_unambiguous (safeguard_node_say (root, "from"), NULL, error))
    {
      safeguard_request_place (request, "from", error);
      return FALSE;
    }
  /* The position at a given time is the same whenever it is asked for. */
  if (request->at.day != 0 && !request->at_is_default)
    request->today = request->at.day;
  safeguard_request_move_to_past (request);

  /* National guidance answers unless an area is named. */
  g_autoptr (SafeguardPolicy) policy
      = safeguard_request_get_policy (request, "england", from.day, error);

  if (policy == NULL)
    blame_early_start (request, &from, error);

  GError *problem = NULL;
  SafeguardClock *clock = policy != NULL ? start (request, policy, id, &from, &problem) : NULL;

  if (clock == NULL)
    clock = start_nationally (request, &policy, id, &from, &problem);
  if (clock == NULL)
    {
      if (problem != NULL)
        g_propagate_error (error, problem);
      safeguard_request_place (request, "from", error);
      return FALSE;
    }

  g_autoptr (SafeguardRuling) ruling = g_object_new (safeguard_clock_ruling_get_type (), NULL);
  ((SafeguardClockRuling *)ruling)->clock = clock;
  ((SafeguardClockRuling *)ruling)->at_once = find_at_once (request, policy, clock, &from);
  g_set_object (&((SafeguardClockRuling *)ruling)->calendar,
                safeguard_timescales_peek_calendar (safeguard_policy_peek_timescales (policy)));
  g_set_object (&((SafeguardClockRuling *)ruling)->policy, policy);
  ((SafeguardClockRuling *)ruling)->part = find_part (policy, clock);
  ((SafeguardClockRuling *)ruling)->today = request->today;
  safeguard_ruling_set_up (ruling, safeguard_policy_peek_layers (policy), request->at);
  if (((SafeguardClockRuling *)ruling)->at_once != NULL || request->at.day != 0)
    safeguard_request_mark_past (request, from.day, ruling);
  safeguard_ruling_write (ruling, builder, request->explain);

  return TRUE;
}
