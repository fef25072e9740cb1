/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-screen-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-clock-findings-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-short-headline-private.h"
#include "safeguard-summary-step-private.h"
#include "safeguard-whom-to-ring-private.h"

#include <string.h>

static SafeguardClock *
find_owed (const GPtrArray *clocks, const char *id)
{
  for (guint i = 0; clocks != NULL && i < clocks->len; i++)
    {
      SafeguardClock *clock = g_ptr_array_index (clocks, i);

      if (g_strcmp0 (safeguard_clock_get_id (clock), id) == 0 && safeguard_summary_is_owed (clock))
        return clock;
    }

  return NULL;
}

/* Whether the clock has finished or no longer applies. */
static gboolean
is_over (const GPtrArray *clocks, const char *id)
{
  for (guint i = 0; i < clocks->len; i++)
    {
      SafeguardClock *clock = g_ptr_array_index (clocks, i);

      if (g_strcmp0 (safeguard_clock_get_id (clock), id) == 0)
        return clock->dates.due.day != 0 || safeguard_clock_find_fallen (clock) != NULL;
    }

  return FALSE;
}

static gboolean
is_late (SafeguardClock *clock)
{
  return safeguard_clock_get_state (clock) == SAFEGUARD_CLOCK_STATE_OVERDUE;
}

/* "by Tue 5 Jan 2027"; (transfer full) */
static char *
say_by (SafeguardClock *clock, const char *provided)
{
  g_autofree char *day = safeguard_clock_name_due (clock);

  return provided != NULL ? safeguard_phrase_fill ("summary-by-provided", "day", day, "provided",
                                                   provided, (char *)NULL)
                          : safeguard_summary_say_by (clock);
}

/* The clock that would run if the step's `provided` event happened now, or NULL. (transfer full) */
static SafeguardClock *
forecast_clock (const SafeguardScreenSubject *subject, const char *id)
{
  return subject->at->day != 0 ? safeguard_timescales_start_from (
                                     subject->timescales, id, subject->at, NULL, G_MININT64, NULL)
                               : NULL;
}

static gboolean
has_fact (const SafeguardFacts *facts, const char *id)
{
  int fact = safeguard_vocabulary_find (safeguard_facts_get_vocabulary (facts), id);

  return fact != SAFEGUARD_NO_FACT
         && safeguard_vocabulary_get_fact (safeguard_facts_get_vocabulary (facts), (guint)fact)
                    ->type
                == SAFEGUARD_FACT_FLAG
         && safeguard_facts_get_flag (facts, (guint)fact) == SAFEGUARD_TRUTH_PRESENT;
}

/* A step must not ask for a fact that is already recorded. */
static const char *
choose_wording (const SafeguardScreenSubject *subject, const SafeguardScreenStep *step)
{
  const SafeguardNode *wordings = safeguard_node_get (step->said, "if-known");

  if (wordings != NULL && subject->facts != NULL)
    SAFEGUARD_NODE_FOREACH (wording, wordings)
      {
        g_autofree const char **ids
            = safeguard_node_as_texts (safeguard_node_get (wording, "facts"), NULL);
        const char **id = ids;

        while (*id != NULL && has_fact (subject->facts, *id))
          id++;
        if (*id == NULL)
          return safeguard_node_say (wording, "do");
      }

  return safeguard_node_say (step->said, "do");
}

static void
add_dated_step (const SafeguardScreenSubject *subject,
                const SafeguardScreenStep *step,
                SafeguardClock *clock,
                const char *provided,
                SafeguardSummaryParts *out)
{
  SafeguardDayNumber day = clock->dates.due.day;
  g_autofree char *by = day != 0 ? say_by (clock, provided) : NULL;

  if (day == 0)
    return;
  safeguard_summary_rest_on (out, subject->layers, clock);
  safeguard_summary_add_step (out, choose_wording (subject, step),
                              safeguard_node_say (step->said, "who"), by, day);
  g_set_object (&SAFEGUARD_SUMMARY_STEP (out->steps->pdata[out->steps->len - 1])->clock, clock);
}

/* Adds nothing if the clock has finished or never started. */
static void
add_clock_step (const SafeguardScreenSubject *subject,
                const SafeguardScreenStep *step,
                SafeguardSummaryParts *out)
{
  /* For a clock that has not started: the event that its date assumes will happen today. */
  const char *provided = safeguard_node_say (step->said, "provided");
  SafeguardClock *running = find_owed (subject->clocks, step->clock);
  SafeguardClock *open = step->if_open ? find_owed (subject->open, step->clock) : NULL;

  if (step->if_open && running == NULL && open != NULL)
    add_dated_step (subject, step, open, NULL, out);
  else if (!step->if_open && running != NULL)
    add_dated_step (subject, step, running, NULL, out);
  else if (!step->if_open && provided != NULL && !is_over (subject->clocks, step->clock))
    {
      g_autoptr (SafeguardClock) expected = forecast_clock (subject, step->clock);

      if (expected != NULL)
        add_dated_step (subject, step, expected, provided, out);
    }
}

static gboolean
is_any_met (const SafeguardScreenSubject *subject, char **rules)
{
  for (guint i = 0; rules != NULL && rules[i] != NULL; i++)
    if (subject->holds (subject->ruling, rules[i]))
      return TRUE;

  return FALSE;
}

/* NULL for an entry of a list that has no `id`. */
static const char *
get_id (const SafeguardNode *node)
{
  if (node->kind == SAFEGUARD_NODE_SCALAR)
    return node->text;

  return node->key != NULL ? node->key : safeguard_node_say (node, "id");
}

/* A step with no id is named after its place in the pack, which no record can change. */
static void
identify (const SafeguardScreen *screen, guint place, SafeguardSummaryStep *step)
{
  const char *id = get_id (((SafeguardScreenStep *)screen->steps->pdata[place])->said);

  if (step->rule == NULL)
    step->rule
        = id != NULL ? g_strdup (id) : g_strdup_printf ("%s-%u", get_id (screen->said), place + 1);
}

static void
add_steps (const SafeguardScreenSubject *subject,
           const SafeguardScreen *screen,
           SafeguardSummaryParts *out)
{
  const GPtrArray *steps = screen->steps;
  SafeguardCalendar *calendar = subject->timescales != NULL
                                    ? safeguard_timescales_peek_calendar (subject->timescales)
                                    : NULL;
  g_autoptr (SafeguardWhomToRing) ring = NULL;

  for (guint i = 0; i < steps->len; i++)
    {
      const SafeguardScreenStep *step = g_ptr_array_index (steps, i);
      guint n = out->steps->len;

      if (step->fits != NULL && !is_any_met (subject, step->fits))
        continue;
      if (step->contacts && ring == NULL)
        ring = safeguard_whom_to_ring (subject->layers, calendar, subject->at);
      if (step->said->kind == SAFEGUARD_NODE_SCALAR)
        subject->add_rule (subject->ruling, step->said->text, out);
      else if (step->clock != NULL)
        add_clock_step (subject, step, out);
      else
        g_ptr_array_add (out->steps,
                         safeguard_summary_step_new (safeguard_node_say (step->said, "do"),
                                                     safeguard_node_say (step->said, "who"),
                                                     safeguard_node_say (step->said, "by"), 0,
                                                     step->contacts ? ring->says : NULL));
      if (out->steps->len > n)
        identify (screen, i, out->steps->pdata[n]);
    }
}

#define RECENT_DAYS 3

/* Whether the clock started in the last few days. If @at has no date, assume that it did. */
static gboolean
is_recent (const SafeguardClock *clock, const SafeguardMoment *at)
{
  return at->day == 0 || at->day <= clock->started.day + RECENT_DAYS;
}

static gboolean
fits (const SafeguardScreen *screen, const SafeguardScreenSubject *subject)
{
  SafeguardClock *clock = find_owed (subject->clocks, screen->clock);
  const char *event = safeguard_node_say (screen->said, "recorded");

  if (event != NULL && !subject->holds (subject->ruling, event))
    return FALSE;
  if (screen->clock != NULL
      && (clock == NULL || (screen->late && !is_late (clock))
          || (screen->recent && !is_recent (clock, subject->at))))
    return FALSE;

  return is_any_met (subject, screen->fits);
}

/* The screen's text under @key, with its clock's due date filled in. */
static char *
fill_day (const SafeguardScreen *screen, const char *key, SafeguardClock *clock)
{
  const char *text = safeguard_node_say (screen->said, key);
  g_autofree char *by = clock != NULL ? say_by (clock, NULL) : NULL;

  return text != NULL ? safeguard_template_fill (text, (const char *[]){"by", by, NULL}) : NULL;
}

/* A due date goes first, wherever the pack's wording has it. */
static char *
fill_short (const SafeguardScreen *screen, SafeguardClock *clock)
{
  const char *text = safeguard_node_say (screen->said, "short");

  if (text == NULL || clock == NULL)
    return fill_day (screen, "short", clock);

  g_autofree char *act = safeguard_template_fill (text, (const char *[]){"by", "", NULL});
  g_autofree char *by = say_by (clock, NULL);
  gboolean has_date = strlen (act) < strlen (text);

  return has_date ? safeguard_short_headline_new (g_strstrip (act), by, is_late (clock))
                  : g_steal_pointer (&act);
}

static void
show (const SafeguardScreen *screen,
      const SafeguardScreenSubject *subject,
      SafeguardSummaryParts *out)
{
  SafeguardClock *clock = find_owed (subject->clocks, screen->clock);
  const char *why = safeguard_node_say (screen->said, "why");

  out->urgency = screen->urgency;
  if (out->urgency == SAFEGUARD_URGENCY_UNKNOWN && clock != NULL)
    out->urgency = is_late (clock) ? SAFEGUARD_URGENCY_TODAY : SAFEGUARD_URGENCY_BY;
  out->headline = fill_day (screen, "headline", clock);
  out->brief = fill_short (screen, clock);
  out->family = g_strdup (safeguard_node_say (screen->said, "family"));
  out->tell_family
      = safeguard_tell_family_read (safeguard_node_get (screen->said, "tell-family"), NULL);
  safeguard_summary_set_why (out, why, why != NULL ? screen->citations : NULL);
  add_steps (subject, screen, out);
}

void
safeguard_screen_add_rule (SafeguardSummaryParts *out,
                           const char *act,
                           const char *who,
                           const char *by,
                           SafeguardDayNumber due,
                           const char *contact)
{
  g_autofree char *first = g_utf8_substring (act, 0, 1);
  g_autofree char *capital = g_utf8_strup (first, -1);
  g_autofree char *sentence = g_strconcat (capital, act + strlen (first),
                                           g_str_has_suffix (act, ".") ? "" : ".", (char *)NULL);

  g_ptr_array_add (out->steps, safeguard_summary_step_new (sentence, who, by, due, contact));
}

const SafeguardScreen *
safeguard_screens_show (const GPtrArray *screens,
                        const SafeguardScreenSubject *subject,
                        SafeguardSummaryParts *out)
{
  for (guint i = 0; i < screens->len; i++)
    if (fits (g_ptr_array_index (screens, i), subject))
      {
        if (subject->steps_only)
          add_steps (subject, g_ptr_array_index (screens, i), out);
        else
          show (g_ptr_array_index (screens, i), subject, out);
        return g_ptr_array_index (screens, i);
      }

  return NULL;
}

void
safeguard_screen_show_danger (const SafeguardScreenSubject *subject, SafeguardSummaryParts *out)
{
  g_autoptr (SafeguardScreen) screen = safeguard_screen_read_danger (subject->layers);

  out->danger = TRUE;
  if (screen == NULL)
    return;

  guint first = out->steps->len;

  show (screen, subject, out);
  for (guint i = first; i < out->steps->len; i++)
    {
      SafeguardSummaryStep *step = out->steps->pdata[i];

      step->urgency = SAFEGUARD_URGENCY_NOW;
      g_set_object (&step->citations, screen->citations);
    }
}
