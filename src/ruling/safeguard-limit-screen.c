/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Turns a timescale into a summary's headline, steps, reason and notices. */
#include "safeguard-limit-screen-private.h"

#include "safeguard-at-once-private.h"
#include "safeguard-clock-findings-private.h"
#include "safeguard-clock-holiday-end-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-short-headline-private.h"
#include "safeguard-summary-notices-private.h"
#include "safeguard-summary-step-private.h"
#include "safeguard-duty-source-private.h"

#include <string.h>

#define IN_FORCE "arrangements-in-force"

/* --- wording */

static char *
fill_words (const char *words, const char *name, const char *text)
{
  const char *const arguments[] = {name, text, NULL};

  return words != NULL ? safeguard_template_fill (words, arguments) : NULL;
}

gboolean
safeguard_limit_is_late (const SafeguardClock *clock)
{
  return clock != NULL && clock->state == SAFEGUARD_CLOCK_STATE_OVERDUE;
}

/* --- urgency */

/* Whether it recurs with no single date, as in "4 times in each year". */
static gboolean
is_recurring (const SafeguardClock *clock)
{
  return clock->rule->part != SAFEGUARD_PART_NOT_SAID || clock->rule->repeats.times > 1;
}

/* Whether its source sets no date. A date that is only unknown, as without school terms, does not
 * count. */
static gboolean
is_undated (const SafeguardClock *clock)
{
  return is_recurring (clock)
         || (clock->dates.due.day == 0 && clock->rule->limit.unit == SAFEGUARD_UNIT_NONE);
}

gboolean
safeguard_limit_is_now (SafeguardClock *clock)
{
  const char *by;

  return safeguard_clock_peek_at_once (clock, &by) != NULL && !is_recurring (clock)
         && (is_undated (clock) || clock->rule->limit.unit == SAFEGUARD_UNIT_AT_ONCE);
}

/* Whether a due date that is a range could be reached by the end of today. The earliest time of a
 * range is usually midnight, so the work must be done on the day before. */
static gboolean
is_range_near (const SafeguardLimitScreen *self, const SafeguardClock *clock)
{
  return clock->dates.due.range != 0 && clock->state == SAFEGUARD_CLOCK_STATE_RUNNING
         && clock->dates.due.instant <= safeguard_day_number_to_instant (self->at->day + 1);
}

SafeguardUrgency
safeguard_limit_screen_rate (const SafeguardLimitScreen *self, SafeguardClock *clock)
{
  SafeguardDayNumber day = clock->dates.due.day;

  if (day != 0 && safeguard_clock_suggests (clock, day))
    return SAFEGUARD_URGENCY_NEXT;
  if (safeguard_limit_is_now (clock))
    return SAFEGUARD_URGENCY_NOW;
  if (is_undated (clock))
    return SAFEGUARD_URGENCY_NEXT;

  return safeguard_limit_is_late (clock) || day == 0 || day == self->at->day
                 || is_range_near (self, clock)
             ? SAFEGUARD_URGENCY_TODAY
             : SAFEGUARD_URGENCY_BY;
}

static const char *
describe_frequency (const SafeguardClock *clock)
{
  return is_recurring (clock) || clock->rule->readings->len > 1
             ? clock->rule->limit_text
             : safeguard_phrase ("summary-no-day");
}

/* The due date of an order has passed, but the court may have let it run on. */
static gboolean
may_have_ended (const SafeguardLimitScreen *self, const SafeguardClock *clock)
{
  SafeguardMoment end;

  return clock != NULL && clock->dates.due.day < self->at->day
         && safeguard_clock_find_holiday_end (clock, &end);
}

char *
safeguard_limit_screen_say_by (const SafeguardLimitScreen *self, SafeguardClock *clock)
{
  SafeguardDayNumber due = clock != NULL ? clock->dates.due.day : 0;

  if (clock != NULL && is_undated (clock) && !safeguard_limit_is_now (clock))
    return g_strdup (describe_frequency (clock));
  if (clock != NULL && safeguard_clock_is_open_suggestion (clock))
    return safeguard_summary_say_by (clock);
  if (due == 0 || due == self->at->day || may_have_ended (self, clock)
      || is_range_near (self, clock))
    return g_strdup (self->when);

  g_autofree char *named = safeguard_summary_name_due (clock);
  g_autofree char *day = named == NULL ? safeguard_day_number_to_text (due) : NULL;

  return safeguard_phrase_fill (safeguard_limit_is_late (clock) ? "summary-was-due" : "summary-by",
                                "day", named != NULL ? named : day, (char *)NULL);
}

/* --- steps */

/* The step's due date, or 0 if it recurs with no single date. */
static SafeguardDayNumber
find_due (const SafeguardClock *clock)
{
  return is_undated (clock) ? 0 : clock->dates.due.day;
}

/* Who to contact for a step, or NULL. (transfer full) */
static char *
name_contact (const SafeguardLimitScreen *self, const SafeguardNode *step)
{
  const SafeguardNode *contact = safeguard_node_get (step, "contact");
  gboolean contacts = FALSE;

  if (contact != NULL && strcmp (contact->text, SAFEGUARD_ALLEGATIONS) == 0)
    return safeguard_tell_designated_officer (self->layers, self->at);
  safeguard_node_as_boolean (contact, NULL, &contacts);

  return contacts ? g_strdup (self->ring->says) : NULL;
}

void
safeguard_limit_screen_add_step (const SafeguardLimitScreen *self,
                                 const SafeguardNode *step,
                                 const char *by,
                                 SafeguardDayNumber due)
{
  g_autofree char *contact = name_contact (self, step);

  g_ptr_array_add (self->out->steps,
                   safeguard_summary_step_new (safeguard_node_say (step, "do"),
                                               safeguard_node_say (step, "who"), by, due, contact));
}

/* The following step has its own due date, which assumes that this one is done today. */
static void
add_following_step (const SafeguardLimitScreen *self, const SafeguardNode *step)
{
  g_autoptr (SafeguardClock) clock
      = self->timescales != NULL && self->at->day != 0
            ? safeguard_timescales_start_from (self->timescales, safeguard_node_say (step, "clock"),
                                               self->at, NULL, G_MININT64, NULL)
            : NULL;
  g_autofree char *day = clock != NULL ? safeguard_clock_name_due (clock) : NULL;

  if (day == NULL)
    return;

  g_autofree char *by = safeguard_phrase_fill ("summary-by-provided", "day", day, "provided",
                                               safeguard_node_say (step, "provided"), (char *)NULL);

  safeguard_limit_screen_add_step (self, step, by, clock->dates.due.day);
}

/* Packs from before 1.4 have no `urgency`, so `by` gives the default. */
static SafeguardUrgency
read_urgency (const SafeguardNode *step)
{
  const char *urgency = safeguard_node_say (step, "urgency");
  const char *by = urgency != NULL ? urgency : safeguard_node_say (step, "by");

  if (g_strcmp0 (by, "now") == 0)
    return SAFEGUARD_URGENCY_NOW;

  return g_strcmp0 (by, "today") == 0 || g_strcmp0 (by, "{when}") == 0 ? SAFEGUARD_URGENCY_TODAY
                                                                       : SAFEGUARD_URGENCY_UNKNOWN;
}

/* By default, a step has its timescale's due date. */
void
safeguard_limit_screen_add_timed_step (const SafeguardLimitScreen *self,
                                       const SafeguardNode *step,
                                       SafeguardClock *clock)
{
  if (safeguard_node_get (step, "clock") != NULL)
    {
      add_following_step (self, step);
      return;
    }

  g_autofree char *by = fill_words (safeguard_node_say (step, "by"), "when", self->when);
  g_autofree char *own = by == NULL ? safeguard_limit_screen_say_by (self, clock) : NULL;

  if (by == NULL && clock != NULL)
    safeguard_summary_rest_on (self->out, self->layers, clock);

  safeguard_limit_screen_add_step (self, step, by != NULL ? by : own,
                                   by == NULL && clock != NULL ? find_due (clock) : 0);
  SAFEGUARD_SUMMARY_STEP (self->out->steps->pdata[self->out->steps->len - 1])->urgency
      = read_urgency (step);
}

/* An area's own timescale may have only a name. */
static void
add_name (const SafeguardLimitScreen *self, SafeguardClock *clock)
{
  g_autofree char *by = safeguard_limit_screen_say_by (self, clock);
  g_autofree char *who = g_strdup (safeguard_clock_get_holder (clock));

  safeguard_summary_rest_on (self->out, self->layers, clock);
  safeguard_summary_add_step (self->out, safeguard_clock_get_name (clock),
                              who != NULL ? g_strdelimit (who, "-", ' ') : NULL, by,
                              find_due (clock));
}

/* @clock is NULL if the duty applies but no event has started its timescale. */
void
safeguard_limit_screen_add_steps (const SafeguardLimitScreen *self,
                                  const SafeguardTimescaleRule *rule,
                                  SafeguardClock *clock)
{
  const SafeguardNode *steps = safeguard_timescale_rule_find_screen (rule, "steps");

  if (steps == NULL && clock != NULL)
    add_name (self, clock);
  SAFEGUARD_NODE_FOREACH (step, steps)
    safeguard_limit_screen_add_timed_step (self, step, clock);
}

const SafeguardNode *
safeguard_limit_find_act (const SafeguardTimescaleRule *rule)
{
  const SafeguardNode *steps = safeguard_timescale_rule_find_screen (rule, "steps");
  const SafeguardNode *act = steps != NULL ? steps->first : NULL;

  SAFEGUARD_NODE_FOREACH (step, steps)
    if (safeguard_node_get (step, "by") == NULL && safeguard_node_get (step, "clock") == NULL)
      act = step;

  return act;
}

/* A timescale that does not lead the summary gets only one step. */
void
safeguard_limit_screen_add_act (const SafeguardLimitScreen *self, SafeguardClock *clock)
{
  const SafeguardNode *act = safeguard_limit_find_act (clock->rule);

  if (act != NULL)
    safeguard_limit_screen_add_timed_step (self, act, clock);
  else
    add_name (self, clock);
}

/* --- the headline, and why */

char *
safeguard_limit_screen_name_event (const SafeguardLimitScreen *self, const char *event)
{
  const char *step = self->name_event != NULL ? self->name_event (event) : NULL;
  const char *name = step != NULL ? step : safeguard_layers_name_event (self->layers, event);

  return name != NULL ? g_strdup (name) : g_strdelimit (g_strdup (event), "-", ' ');
}

/* Names the clock's start event. If it starts with the latest of several, names them all.
 * (transfer full) */
static char *
name_start (const SafeguardLimitScreen *self, const SafeguardClock *clock)
{
  const SafeguardTimescaleRule *rule = clock->rule;
  GString *text;

  /* A later round counts from the event that met the round before it. */
  if (self->started_by != NULL
      && g_strv_contains ((const char *const *)rule->met_by, self->started_by))
    return safeguard_limit_screen_name_event (self, self->started_by);
  if (clock->dates.at_latest && rule->latest_starts != NULL)
    return safeguard_limit_screen_name_event (self, rule->latest_starts);
  if (rule->start.events[0] == NULL)
    return g_strdelimit (g_strdup (rule->name), "-", ' ');
  text = g_string_new (NULL);
  for (guint i = 0;
       rule->start.events[i] != NULL && (i == 0 || rule->start.kind == SAFEGUARD_START_LATER_OF);
       i++)
    {
      g_autofree char *name = safeguard_limit_screen_name_event (self, rule->start.events[i]);

      g_string_append_printf (text, "%s%s", i > 0 ? " and " : "", name);
    }

  return g_string_free (text, FALSE);
}

/* "Referral, Thu 24 Dec 2026: 45 working days from then"; (transfer full) */
static char *
count (const SafeguardLimitScreen *self, const SafeguardClock *clock)
{
  const SafeguardTimescaleRule *rule = clock->rule;
  g_autofree char *day = safeguard_moment_to_text (&clock->started);

  /* For a recurring duty, the given date may be when it was last done. */
  if (rule->repeats.kind != SAFEGUARD_REPEATS_NEVER
      && g_strcmp0 (rule->start.events[0], IN_FORCE) == 0)
    {
      g_autofree char *rhythm = safeguard_timescale_rule_say_rhythm (rule);

      return safeguard_phrase_fill ("summary-counted-rhythm", "day", day, "limit", rhythm,
                                    (char *)NULL);
    }

  g_autofree char *start = name_start (self, clock);
  g_autofree char *named = safeguard_summary_make_sentence (start);
  g_autofree char *limit
      = rule->latest_starts != NULL
            ? safeguard_limit_to_text (clock->dates.at_latest ? &rule->at_latest : &rule->limit)
            : g_strdup (rule->limit_text);

  return safeguard_phrase_fill (rule->before ? "summary-counted-back" : "summary-counted", "event",
                                named, "day", day, "limit", limit, (char *)NULL);
}

static void
set_why (const SafeguardLimitScreen *self,
         const SafeguardTimescaleRule *rule,
         const SafeguardClock *clock)
{
  const char *said
      = safeguard_node_as_text (safeguard_timescale_rule_find_screen (rule, "why"), NULL);
  g_autofree char *counted = said == NULL && clock != NULL ? count (self, clock) : NULL;

  safeguard_summary_set_why (
      self->out,
      said != NULL      ? said
      : counted != NULL ? counted
                        : rule->name,
      counted != NULL ? safeguard_duty_source_cite_date (self->layers, rule->id, rule->citations)
                      : rule->citations);
}

gboolean
safeguard_limit_headline_has_time (const SafeguardTimescaleRule *rule)
{
  const char *headline
      = safeguard_node_as_text (safeguard_timescale_rule_find_screen (rule, "headline"), NULL);

  return headline == NULL || strstr (headline, "{by}") != NULL;
}

void
safeguard_limit_tell_headline (SafeguardSummaryParts *out,
                               const SafeguardTimescaleRule *rule,
                               const SafeguardClock *clock,
                               const char *by)
{
  const SafeguardNode *late = safeguard_limit_is_late (clock)
                                  ? safeguard_timescale_rule_find_screen (rule, "late")
                                  : NULL;
  const char *headline = safeguard_node_as_text (
      late != NULL ? late : safeguard_timescale_rule_find_screen (rule, "headline"), NULL);
  const char *act
      = safeguard_node_as_text (safeguard_timescale_rule_find_screen (rule, "short"), NULL);

  g_autofree char *due = late != NULL ? safeguard_clock_name_due ((SafeguardClock *)clock) : NULL;
  g_autofree char *dated = due != NULL ? fill_words (headline, "day", due) : NULL;

  g_free (out->headline);
  g_free (out->brief);
  out->headline = headline != NULL ? fill_words (dated != NULL ? dated : headline, "by", by)
                                   : safeguard_phrase_fill ("summary-act", "act", rule->name, "by",
                                                            by, (char *)NULL);
  out->brief = act != NULL ? safeguard_short_headline_new (act, by, safeguard_limit_is_late (clock))
                           : NULL;
}

void
safeguard_limit_screen_tell (const SafeguardLimitScreen *self,
                             const SafeguardTimescaleRule *rule,
                             SafeguardClock *clock,
                             const char *by)
{
  safeguard_limit_tell_headline (self->out, rule, clock, by);
  self->out->family = g_strdup (
      safeguard_node_as_text (safeguard_timescale_rule_find_screen (rule, "family"), NULL));
  set_why (self, rule, clock);
}

gboolean
safeguard_limit_screen_tell_undated (const SafeguardLimitScreen *self, SafeguardClock *clock)
{
  if (safeguard_limit_screen_rate (self, clock) != SAFEGUARD_URGENCY_NEXT)
    return FALSE;

  self->out->urgency = SAFEGUARD_URGENCY_NEXT;

  g_autofree char *when
      = safeguard_clock_suggests (clock, clock->dates.due.day) && !is_undated (clock)
            ? safeguard_summary_say_by (clock)
            : g_strdup (describe_frequency (clock));

  self->out->headline = safeguard_phrase_fill (
      "summary-limit", "name", safeguard_clock_get_name (clock), "limit", when, (char *)NULL);
  add_name (self, clock);

  return TRUE;
}

/* Whether the protection is counted in hours, or ends by the next working day. Deciding where the
 * child will be safe then cannot wait for the office to open. */
static gboolean
ends_soon (const SafeguardLimitScreen *self, const SafeguardClock *clock)
{
  SafeguardDayNumber next
      = self->calendar != NULL
            ? safeguard_working_days_add (safeguard_calendar_peek_working_days (self->calendar),
                                          self->at->day, 1)
            : 0;

  return clock->rule->stated.unit == SAFEGUARD_UNIT_HOURS || clock->dates.due.day <= next;
}

void
safeguard_limit_screen_tell_end (const SafeguardLimitScreen *self,
                                 SafeguardClock *clock,
                                 gboolean at_once)
{
  gboolean now = at_once || ends_soon (self, clock);
  g_autofree char *by = now ? g_strdup (self->when) : safeguard_limit_screen_say_by (self, clock);
  g_autofree char *day = safeguard_clock_name_latest (clock);
  g_autofree char *later = safeguard_clock_name_holiday_end (clock);
  gboolean unsure = may_have_ended (self, clock);
  const char *phrase = unsure          ? "summary-may-have-ended"
                       : later != NULL ? "summary-may-run-on"
                                       : "summary-ends";
  g_autofree char *ends
      = safeguard_phrase_fill (phrase, "name", safeguard_clock_get_name (clock), "day", day,
                               "later", later != NULL ? later : "", (char *)NULL);

  self->out->urgency = now ? SAFEGUARD_URGENCY_NOW : SAFEGUARD_URGENCY_BY;
  safeguard_summary_add_safety_notice (self->out, ends);
  if (unsure)
    safeguard_summary_add_step (self->out, safeguard_phrase ("summary-check-order"),
                                "social worker", "now", 0);
  safeguard_limit_screen_tell (self, clock->rule, clock, by);
}

/* --- notices */

/* Somebody may leave a decision until the office is open again. */
static void
ask_until (const SafeguardLimitScreen *self, SafeguardClock *clock)
{
  g_autoptr (SafeguardAtOnce) at_once
      = self->at->day != 0 ? safeguard_at_once_new (self->layers, self->calendar, clock, self->at)
                           : NULL;

  if (at_once == NULL || at_once->until == 0 || clock->dates.due.day > at_once->until)
    return;

  g_autofree char *day = safeguard_whom_to_ring_say_return (at_once->until, self->at);

  safeguard_summary_ask_if_safe_until (self->out, day, at_once->ring->says);
}

/* Warn about bank holidays if at most this many working days remain. Someone who sends invitations
 * may not realise how little time is left. */
#define MAX_DAYS_LEFT 10

static void
warn_of_holidays (const SafeguardLimitScreen *self, SafeguardClock *clock)
{
  SafeguardDayNumber due = clock->dates.due.day;
  guint working = 0;
  guint holidays = 0;

  /* Working days leave holidays out already. */
  if (self->calendar == NULL || self->at->day == 0
      || clock->rule->stated.unit == SAFEGUARD_UNIT_WORKING_DAYS)
    return;
  for (SafeguardDayNumber day = self->at->day + 1; day <= due && working <= MAX_DAYS_LEFT; day++)
    {
      SafeguardDayKind kind = safeguard_calendar_kind_of (self->calendar, day);

      working += kind == SAFEGUARD_DAY_KIND_WORKING ? 1 : 0;
      holidays += kind == SAFEGUARD_DAY_KIND_BANK_HOLIDAY ? 1 : 0;
    }
  if (holidays == 0 || working == 0 || working > MAX_DAYS_LEFT)
    return;

  g_autofree char *days = g_strdup_printf ("%u working day%s", working, working == 1 ? "" : "s");
  g_autofree char *text = safeguard_phrase_fill ("summary-holidays", "days", days, (char *)NULL);

  safeguard_summary_add_notice (self->out, text);
}

void
safeguard_limit_screen_add_notices (const SafeguardLimitScreen *self,
                                    SafeguardClock *clock,
                                    SafeguardClock *soonest)
{
  const char *by;

  if (soonest == NULL || safeguard_clock_peek_at_once (soonest, &by) != NULL)
    safeguard_summary_add_safety_notice (self->out, safeguard_phrase ("summary-last-day"));
  if (clock != NULL)
    warn_of_holidays (self, clock);
  if (soonest != NULL && !self->out->is_past)
    ask_until (self, soonest);
}
