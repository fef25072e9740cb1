/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist items for a concern's timescales, in the words that the packs give them. */
#include "safeguard-concern-course-private.h"

#include "safeguard-at-once-private.h"
#include "safeguard-concern-events-private.h"
#include "safeguard-concern-steps-private.h"
#include "safeguard-limit-screen-private.h"
#include "safeguard-worded-item-private.h"

/* One run of a timescale. */
typedef struct
{
  SafeguardJourneyDuty owed; /* its clock is borrowed */
  gboolean is_open;
  const char *started_by;
} Run;

typedef struct
{
  SafeguardPlan *plan;
  SafeguardJourneyRuling *journey;  /* or NULL */
  SafeguardLimitScreen screen;      /* each item has its own output */
  const SafeguardJourneyDuty *next; /* the journey's most urgent timescale, or NULL */
  GHashTable *pressing;             /* the ids of the timescales that are certainly due by today */
} Maker;

/* --- the runs and their ids */

/* Events that are repeated on one day can start a timescale twice. The open run counts. */
static void
add_run (GArray *runs, GHashTable *places, Run run)
{
  char *key = safeguard_item_make_id (run.owed.clock->rule->id, NULL, run.started_by);
  guint place = GPOINTER_TO_UINT (g_hash_table_lookup (places, key));

  if (run.owed.clock->rule->kind == SAFEGUARD_TIMESCALE_KIND_NOT_BEFORE || place != 0)
    {
      if (place != 0 && run.is_open)
        g_array_index (runs, Run, place - 1) = run;
      g_free (key);
      return;
    }
  g_array_append_val (runs, run);
  g_hash_table_insert (places, key, GUINT_TO_POINTER (runs->len));
}

static int
find_place_in_packs (const SafeguardClock *clock)
{
  SafeguardTimescales *all = clock->circumstances->set;
  guint place = 0;

  while (place < safeguard_timescales_get_n (all)
         && !g_str_equal (safeguard_timescales_peek_nth (all, place)->id, clock->rule->id))
    place++;

  return (int)place;
}

static int
compare_runs (gconstpointer a, gconstpointer b)
{
  const SafeguardJourneyDuty *one = &((const Run *)a)->owed, *other = &((const Run *)b)->owed;

  if (one->first_event != other->first_event)
    return one->first_event < other->first_event ? -1 : 1;

  return find_place_in_packs (one->clock) - find_place_in_packs (other->clock);
}

/* (transfer full) */
static GArray *
list_runs (const Maker *self)
{
  SafeguardResult *result = self->plan->result;
  const GPtrArray *clocks
      = safeguard_level_ruling_peek_advice (safeguard_result_get_concern (result))->clocks.clocks;
  GArray *runs = g_array_new (FALSE, FALSE, sizeof (Run));
  g_autoptr (GHashTable) places = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) followed = g_hash_table_new (NULL, NULL);

  for (int is_lapsed = FALSE; self->journey != NULL && is_lapsed <= TRUE; is_lapsed++)
    {
      const GArray *all = is_lapsed ? self->journey->lapsed : self->journey->owed;

      for (guint i = 0; i < all->len; i++)
        {
          const SafeguardJourneyDuty *owed = &g_array_index (all, SafeguardJourneyDuty, i);

          g_hash_table_add (followed, owed->clock);
          add_run (runs, places,
                   (Run){*owed, !is_lapsed && safeguard_concern_is_owed (result, owed),
                         safeguard_concern_get_event_id (self->journey->way, owed->first_event)});
        }
    }
  for (guint i = 0; i < clocks->len; i++)
    {
      SafeguardJourneyDuty owed = {.clock = clocks->pdata[i],
                                   .strand = SAFEGUARD_NO_STRAND,
                                   .first_event = SAFEGUARD_NO_EVENT,
                                   .last_event = SAFEGUARD_NO_EVENT};

      if (!g_hash_table_contains (followed, owed.clock))
        add_run (
            runs, places,
            (Run){.owed = owed, .is_open = safeguard_result_is_clock_unmet (result, owed.clock)});
    }
  g_array_sort (runs, compare_runs);

  return runs;
}

/* A step can have several names, such as a first visit and a visit. */
static gboolean
is_same_step (const char *type, const char *other_type)
{
  const SafeguardStepEntry *one = safeguard_step_find_id (type);
  const SafeguardStepEntry *other = one != NULL ? safeguard_step_find_id (other_type) : NULL;

  return other != NULL && one->step == other->step && one->step >= SAFEGUARD_STEP_CONTACT;
}

static gboolean
can_start (const SafeguardTimescaleRule *rule, const char *type)
{
  /* Care begins with a placement, even if none is recorded. */
  if (rule != NULL && is_same_step (type, "became-looked-after")
      && g_str_equal (rule->id,
                      safeguard_case_limit_get_timescale (SAFEGUARD_CASE_LIMIT_FIRST_VISIT)))
    return TRUE;
  for (; rule != NULL; rule = rule->national)
    for (char **start = rule->start.events; *start != NULL; start++)
      if (g_str_equal (type, *start) || is_same_step (type, *start))
        return TRUE;

  return FALSE;
}

/* The id of the first stored event that can start @rule, or NULL. Retracted events count, so that
 * no later entry, correction or retraction changes it. */
static const char *
find_first_start (const SafeguardTimescaleRule *rule, SafeguardHistory *history)
{
  const GPtrArray *versions = safeguard_history_get_versions (history);

  for (guint i = 0; i < versions->len; i++)
    if (can_start (rule, safeguard_event_get_event_type (versions->pdata[i])))
      return safeguard_event_get_id (versions->pdata[i]);

  return NULL;
}

/* From each timescale to the event whose item has the timescale's own id, as it did in 1.3. A run
 * that no single event started can have no other id. (transfer container) */
static GHashTable *
index_first_starts (const GArray *runs, SafeguardTimescales *timescales, SafeguardHistory *history)
{
  GHashTable *starts = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < runs->len; i++)
    {
      const Run *run = &g_array_index (runs, Run, i);
      char *rule = run->owed.clock->rule->id;

      if (run->started_by == NULL)
        g_hash_table_insert (starts, rule, NULL);
      else if (!g_hash_table_contains (starts, rule))
        g_hash_table_insert (starts, rule,
                             (gpointer)find_first_start (
                                 safeguard_timescales_find (timescales, rule, NULL), history));
    }

  return starts;
}

/* --- an open item */

static gboolean
is_protection (const Maker *self, const Run *run)
{
  return self->journey != NULL && run->owed.clock == self->journey->protection.clock
         && run->owed.clock->dates.due.day != 0;
}

/* When to act if the record does not show whether the step is needed. (transfer full) (nullable) */
static char *
say_doubtful_date (const Maker *self, const Run *run)
{
  SafeguardDayNumber due = run->owed.clock->dates.due.day;

  if (due == 0
      || (!run->owed.unknown
          && (run->owed.clock->state != SAFEGUARD_CLOCK_STATE_NOT_ASKED
              || due >= self->screen.at->day)))
    return NULL;

  if (g_str_equal (run->owed.clock->rule->id, SAFEGUARD_TIMESCALE_MOVED_IN)
      && safeguard_concern_has_plan (self->plan->result))
    return NULL;

  g_autofree char *day = safeguard_day_number_to_text (due);

  if (due >= self->screen.at->day)
    return g_strdup_printf ("by %s if the child came with a child protection plan", day);

  return g_strdup_printf ("today if %s, as it was due on %s",
                          run->owed.unrecorded ? "not already done" : "it is needed", day);
}

/* Writes the headline, reason and urgency. @doubt may be NULL. */
static void
word_open (const Maker *self, const Run *run, const SafeguardLimitScreen *screen, const char *doubt)
{
  SafeguardClock *clock = run->owed.clock;
  SafeguardSummaryParts *words = screen->out;
  gboolean is_enquiry_due = self->next != NULL && safeguard_journey_duty_is_immediate (self->next);
  g_autofree char *by = safeguard_limit_screen_say_by (screen, clock);

  if (is_protection (self, run))
    {
      safeguard_limit_screen_tell_end (screen, clock, FALSE);
      return;
    }
  words->urgency = safeguard_limit_screen_rate (screen, clock);
  if (safeguard_journey_duty_is_immediate (&run->owed))
    words->urgency = SAFEGUARD_URGENCY_NOW;
  else if (is_enquiry_due)
    words->urgency = MIN (words->urgency, SAFEGUARD_URGENCY_TODAY);
  else if (safeguard_limit_screen_tell_undated (screen, clock))
    {
      safeguard_summary_keep_steps (words, 0);
      return;
    }
  safeguard_limit_screen_tell (screen, clock->rule, clock, by);
  if (doubt == NULL)
    return;
  /* The packs' words for an overdue duty would state a guess as a fact. */
  safeguard_limit_tell_headline (words, clock->rule, NULL, doubt);
  g_clear_pointer (&words->brief, g_free);
}

/* While harm is being looked into, the answer must not advise telling the family first. */
static void
warn_of_harm (SafeguardSummaryParts *answer, const SafeguardSummaryParts *words)
{
  if (answer->danger)
    return;
  if (answer->tell_family != SAFEGUARD_TELL_FAMILY_NOT_FIRST)
    safeguard_summary_set_family (answer, words->family, SAFEGUARD_TELL_FAMILY_NOT_FIRST);
  safeguard_summary_merge_notices (answer, words);
}

/* If a later episode of the same kind is open, the event has to name this one. */
static void
name_strand (const Maker *self, const Run *run, SafeguardItemParts *item)
{
  if (run->owed.strand == SAFEGUARD_NO_STRAND || item->act == NULL
      || safeguard_step_find_id (item->act) == NULL)
    return;

  const SafeguardStrand *strand
      = safeguard_pathway_get_strand (self->journey->way, run->owed.strand);

  if (strand->to != 0
      || strand == safeguard_pathway_find_lasting (self->journey->way, strand->kind))
    return;
  item->subject = strand->label;
  item->subject_field = "strand";
}

/* --- an item that is not open */

/* Sets the state and the event. Returns the reason, unless the step was done. (transfer full) */
static char *
end_item (const Maker *self, const Run *run, SafeguardItemParts *item)
{
  const SafeguardJourneyDuty *owed = &run->owed;
  gboolean is_expired = owed->clock->state == SAFEGUARD_CLOCK_STATE_EXPIRED;
  guint place = owed->last_event;

  if (owed->clock->state == SAFEGUARD_CLOCK_STATE_NOT_STARTED)
    return NULL;
  if (place == SAFEGUARD_NO_EVENT && owed->strand != SAFEGUARD_NO_STRAND)
    place = safeguard_pathway_get_strand (self->journey->way, owed->strand)->last_event;

  SafeguardEvent *event
      = place != SAFEGUARD_NO_EVENT && !is_expired ? self->journey->way->kept->pdata[place] : NULL;
  SafeguardDayNumber due = owed->clock->dates.due.day;

  if (event == NULL && item->state != SAFEGUARD_ITEM_STATE_DONE && !is_expired
      && safeguard_concern_timescale_ends_at_death (self->plan->result, owed))
    event = safeguard_concern_find_death (self->plan->result);
  item->ended_by = event != NULL ? safeguard_event_get_id (event) : NULL;
  if (item->state == SAFEGUARD_ITEM_STATE_DONE)
    return NULL;

  gboolean was_overdue
      = event != NULL && due != 0 && due < safeguard_event_peek_moment (event)->day;

  item->state = owed->implied || owed->missed || was_overdue ? SAFEGUARD_ITEM_STATE_NOT_RECORDED
                                                             : SAFEGUARD_ITEM_STATE_NOT_NEEDED;
  item->due = item->state == SAFEGUARD_ITEM_STATE_NOT_RECORDED ? due : 0;
  if (event != NULL)
    return safeguard_concern_say_ended (self->plan->result, event);
  if (safeguard_concern_is_replaced_by_plan (self->plan->result, owed))
    {
      const SafeguardStrand *plan
          = safeguard_pathway_find_lasting (self->journey->way, SAFEGUARD_STRAND_PLAN);

      /* A plan that is known only as a fact has no event of its own. */
      if (plan != NULL)
        item->ended_by = safeguard_concern_get_event_id (self->journey->way, plan->first_event);
      return safeguard_plan_word_step (self->plan, "enquiry-on-plan", "not-needed", NULL);
    }

  return g_strdup (is_expired ? "The time allowed has ended."
                              : "This timescale no longer applies.");
}

/* --- the steps that go with a timescale */

/* Whether the run is the most urgent one, or the whole of which that is the first part. */
static gboolean
is_leading (const Maker *self, const Run *run)
{
  const SafeguardNode *after
      = safeguard_timescale_rule_find_screen (run->owed.clock->rule, "after");

  return self->next != NULL
         && (self->next->clock == run->owed.clock
             || (after != NULL && !safeguard_limit_is_late (self->next->clock)
                 && g_strcmp0 (after->text, self->next->clock->rule->id) == 0));
}

/* Once a meeting is due, the summary says to hold it and not to prepare for it. */
static gboolean
is_too_late_to_prepare (const Run *run,
                        const SafeguardItemParts *item,
                        const SafeguardSummaryStep *step)
{
  return item->urgency >= SAFEGUARD_URGENCY_TODAY && step->urgency < SAFEGUARD_URGENCY_TODAY
         && item->due != 0 && !run->owed.unknown
         && safeguard_timescale_rule_find_screen (run->owed.clock->rule, "late") == NULL;
}

/* The first event of the run that makes @step unnecessary, or NULL. */
static SafeguardEvent *
find_ending (const Maker *self, const Run *run, const char *step)
{
  g_auto (GStrv) types = safeguard_concern_step_list (self->screen.layers, step, "ended-by");
  guint64 steps = 0;

  for (char **type = types; *type != NULL; type++)
    if (safeguard_step_find_id (*type) != NULL)
      steps |= G_GUINT64_CONSTANT (1) << safeguard_step_find_id (*type)->step;
  if (steps == 0 || run->started_by == NULL)
    return NULL;

  guint place = safeguard_pathway_find_step (self->journey->way, run->owed.first_event, steps);

  return place < run->owed.last_event ? self->journey->way->kept->pdata[place] : NULL;
}

/* Asks for @step first, and keeps the due date of @main_item. (transfer full) (nullable) */
static char *
make_side_headline (const Maker *self,
                    const Run *run,
                    const SafeguardItemParts *main_item,
                    const SafeguardSummaryStep *step,
                    const char *rule)
{
  if (main_item->headline == NULL || is_protection (self, run)
      || (safeguard_limit_is_late (run->owed.clock)
          && safeguard_timescale_rule_find_screen (run->owed.clock->rule, "late") != NULL))
    return g_strdup (main_item->headline);

  char *own = safeguard_plan_word_step (
      self->plan, rule, "headline",
      (const char *const[]){"{by}", main_item->by != NULL ? main_item->by : "soon", NULL});

  return own != NULL ? own : g_strconcat (step->act, " ", main_item->headline, ".", NULL);
}

/* Adds a step that has no event of its own, and that ends with @main_item. */
static void
add_side_step (const Maker *self,
               const Run *run,
               const SafeguardItemParts *main_item,
               const SafeguardSummaryStep *step,
               const char *name)
{
  g_autofree char *id = safeguard_item_make_id (run->owed.clock->rule->id, name, run->started_by);
  g_autofree char *group = safeguard_item_make_id (run->owed.clock->rule->id, name, NULL);
  gboolean is_shown = (is_leading (self, run) && !is_too_late_to_prepare (run, main_item, step))
                      || is_protection (self, run) || step->contact != NULL;
  SafeguardEvent *ending = find_ending (self, run, group);
  g_autofree char *because
      = ending != NULL ? safeguard_concern_say_ended (self->plan->result, ending) : NULL;
  g_autofree char *headline = make_side_headline (self, run, main_item, step, group);
  SafeguardItemParts item
      = {.id = id,
         .name = step->act,
         .section = main_item->section,
         .state = run->is_open ? SAFEGUARD_ITEM_STATE_DUE : SAFEGUARD_ITEM_STATE_NOT_RECORDED,
         .who = step->who,
         .urgency = is_shown ? main_item->urgency : SAFEGUARD_URGENCY_NEXT,
         .citations = run->owed.clock->rule->citations,
         .started_by = run->started_by,
         .ended_by = main_item->ended_by,
         .ended_because = main_item->ended_because,
         .by = step->by,
         .stated_urgency = MAX (step->urgency, SAFEGUARD_URGENCY_NEXT),
         .contact = step->contact,
         .is_minor = !is_shown,
         .group = group,
         .rank_day = main_item->due,
         .headline = headline,
         .done_label = safeguard_concern_step_get (self->screen.layers, group, "done"),
         .brief = main_item->brief != NULL ? main_item->brief
                  : main_item->headline != NULL
                          && g_utf8_strlen (main_item->headline, -1) <= SAFEGUARD_BRIEF_MAX_LETTERS
                      ? main_item->headline
                      : NULL,
         .why = main_item->why};

  if (main_item->state == SAFEGUARD_ITEM_STATE_DONE)
    item.ended_because = "It was part of a step that is now done.";
  if (main_item->state == SAFEGUARD_ITEM_STATE_DONE
      || main_item->state == SAFEGUARD_ITEM_STATE_NOT_NEEDED)
    item.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
  if (ending != NULL)
    {
      item.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      item.ended_by = safeguard_event_get_id (ending);
      item.ended_because = because;
    }
  safeguard_plan_add (self->plan, &item);
}

/* The step that follows has its own timescale, which has not started yet. */
static void
add_forecast (const Maker *self, const Run *run, const SafeguardSummaryStep *step, const char *rule)
{
  g_autofree char *id = safeguard_item_make_id (run->owed.clock->rule->id, rule, run->started_by);
  g_autofree char *group = safeguard_item_make_id (run->owed.clock->rule->id, rule, NULL);
  SafeguardItemParts item
      = {.id = id,
         .name = step->act,
         .state = SAFEGUARD_ITEM_STATE_LATER,
         .who = step->who,
         .due = step->due,
         .citations = safeguard_timescales_find (self->screen.timescales, rule, NULL)->citations,
         .started_by = run->started_by,
         .by = step->by,
         .is_forecast = TRUE,
         .group = group};

  safeguard_plan_add (self->plan, &item);
}

/* Adds the steps that the pack lists before the timescale's own step, or those after it. */
static void
add_side_steps (const Maker *self,
                const Run *run,
                const SafeguardItemParts *main_item,
                gboolean after)
{
  SafeguardClock *clock = run->owed.clock;
  const SafeguardNode *steps = safeguard_timescale_rule_find_screen (clock->rule, "steps");
  guint n = 0;
  gboolean is_after = FALSE;

  if (steps == NULL || run->started_by == NULL)
    return;
  SAFEGUARD_NODE_FOREACH (node, steps)
    {
      const char *following = safeguard_node_say (node, "clock");

      is_after |= node == safeguard_limit_find_act (clock->rule);
      if (node == safeguard_limit_find_act (clock->rule) || (following != NULL && !run->is_open))
        continue;

      g_auto (SafeguardSummaryParts) words = {0};
      SafeguardLimitScreen screen = self->screen;
      g_autofree char *name
          = following == NULL && ++n > 1 ? g_strdup_printf ("prepare-%u", n) : g_strdup ("prepare");

      if (is_after != after)
        continue;
      safeguard_summary_parts_init (&words);
      screen.out = &words;
      safeguard_limit_screen_add_timed_step (&screen, node, clock);
      if (following == NULL)
        add_side_step (self, run, main_item, words.steps->pdata[0], name);
      else if (words.steps->len > 0)
        add_forecast (self, run, words.steps->pdata[0], following);
    }
}

/* Asks why the timescale was missed, if the packs have such a step. It has no due date. */
static void
add_overrun (const Maker *self, const Run *run, const SafeguardItemParts *main_item)
{
  const SafeguardClock *clock = run->owed.clock;
  SafeguardDayNumber due = clock->dates.due.day;
  g_autofree char *step = safeguard_item_make_id (clock->rule->id, "overrun", NULL);

  if (run->started_by == NULL || due == 0 || due >= self->screen.at->day
      || safeguard_concern_step_get (self->screen.layers, step, "name") == NULL)
    return;

  const SafeguardPathway *way = self->journey->way;
  SafeguardResult *result = self->plan->result;
  g_autofree char *id = safeguard_item_make_id (clock->rule->id, "overrun", run->started_by);
  g_autofree char *because = NULL;
  SafeguardItemParts item = {.id = id,
                             .state = SAFEGUARD_ITEM_STATE_DUE,
                             .section = main_item->section,
                             .urgency = SAFEGUARD_URGENCY_NEXT,
                             .citations = clock->rule->citations,
                             .started_by = run->started_by,
                             .group = step};
  SafeguardEvent *end = main_item->ended_by != NULL
                            ? safeguard_history_find (result->context.history, main_item->ended_by)
                            : NULL;
  const char *reason = end != NULL ? safeguard_event_peek_particular (end, "reason") : NULL;

  if (main_item->done > due && reason != NULL && *reason != '\0')
    {
      item.state = SAFEGUARD_ITEM_STATE_DONE;
      item.done = main_item->done;
      item.ended_by = main_item->ended_by;
      end = NULL;
    }
  else if (main_item->done > due)
    {
      guint closure = safeguard_pathway_find_step (way, run->owed.first_event,
                                                   SAFEGUARD_STEP_BIT (CLOSED)
                                                       | SAFEGUARD_STEP_BIT (NO_FURTHER_ACTION));

      end = closure != SAFEGUARD_NO_EVENT ? way->kept->pdata[closure] : NULL;
    }
  else if (end == NULL && main_item->state != SAFEGUARD_ITEM_STATE_OVERDUE)
    return;
  if (end != NULL)
    {
      item.state = safeguard_event_peek_moment (end)->day > due ? SAFEGUARD_ITEM_STATE_NOT_RECORDED
                                                                : SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      item.ended_by = safeguard_event_get_id (end);
      item.ended_because = because = safeguard_concern_say_ended (result, end);
    }
  safeguard_plan_add_worded (self->plan, step, NULL, item);
}

/* --- all the items */

gboolean
safeguard_concern_is_due_today (const SafeguardPlan *plan, const SafeguardClock *clock)
{
  return clock->dates.due.day == plan->result->context.at.day && !clock->dates.due.has_time
         && clock->state == SAFEGUARD_CLOCK_STATE_RUNNING && !clock->rule->proposed
         && clock->rule->kind == SAFEGUARD_TIMESCALE_KIND_DUTY && !plan->answer.is_past;
}

static void
add_item (const Maker *self, const Run *run, const char *id)
{
  SafeguardClock *clock = run->owed.clock;
  const char *act = clock->rule->met_by[0];
  g_auto (SafeguardSummaryParts) words = {0};
  SafeguardLimitScreen screen = self->screen;
  g_autofree char *doubt = run->is_open ? say_doubtful_date (self, run) : NULL;
  g_autofree char *done
      = act != NULL ? safeguard_concern_name_event (self->plan->result, act) : NULL;
  g_autofree char *because = NULL;
  /* A step that may not be needed must not hide one that is, or repeat it. */
  gboolean is_repeat = doubt != NULL && g_hash_table_contains (self->pressing, clock->rule->id);
  g_autofree char *group = safeguard_item_make_id (
      clock->rule->id, doubt != NULL && !is_repeat ? "doubtful" : NULL, NULL);
  SafeguardEvent *start
      = run->started_by != NULL
            ? safeguard_history_find (self->plan->result->context.history, run->started_by)
            : NULL;

  screen.started_by = start != NULL ? safeguard_event_get_event_type (start) : NULL;
  safeguard_summary_parts_init (&words);
  screen.out = &words;
  if (run->is_open)
    word_open (self, run, &screen, doubt);
  safeguard_limit_screen_add_act (&screen, clock);
  if (words.steps->len == 0)
    safeguard_summary_add_step (&words, safeguard_clock_get_name (clock), NULL, NULL, 0);

  const SafeguardSummaryStep *step = words.steps->pdata[words.steps->len - 1];
  SafeguardItemParts item
      = {.id = id,
         .name = safeguard_clock_get_name (clock),
         .who = step->who,
         .act = act,
         .to_do_label = step->act,
         .done_label = done,
         .urgency = words.urgency,
         .started_by = run->started_by,
         .by = doubt != NULL ? doubt
               : safeguard_concern_is_due_today (self->plan, clock)
                       && step->urgency < SAFEGUARD_URGENCY_NOW
                   ? safeguard_plan_peek_due_today (self->plan)
                   : step->by,
         .stated_urgency = is_protection (self, run) ? words.urgency : step->urgency,
         .contact = step->contact,
         .is_minor = is_repeat,
         .group = group,
         .headline = words.headline,
         .brief = words.brief,
         .why = words.why};

  safeguard_item_parts_use_clock (&item, clock);
  if (run->is_open)
    name_strand (self, run, &item);
  else
    because = end_item (self, run, &item);
  item.ended_because = because;
  /* The words for a step with no due date say "today", which is wrong until it has started. */
  if (clock->state == SAFEGUARD_CLOCK_STATE_NOT_STARTED)
    item.by = NULL;
  if (run->is_open && !safeguard_item_parts_is_open (&item))
    item.state = SAFEGUARD_ITEM_STATE_DUE;
  if (run->is_open
      && (is_protection (self, run) || safeguard_journey_duty_is_immediate (&run->owed)))
    {
      item.action = SAFEGUARD_ACTION_REFER_NOW;
      warn_of_harm (&self->plan->answer, &words);
    }
  add_side_steps (self, run, &item, FALSE);
  safeguard_plan_add (self->plan, &item);
  if (words.steps->len > 1)
    add_side_step (self, run, &item, words.steps->pdata[0], "check-order");
  add_side_steps (self, run, &item, TRUE);
  add_overrun (self, run, &item);
}

/* (transfer container) */
static GHashTable *
index_pressing (const Maker *self, const GArray *runs)
{
  GHashTable *ids = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < runs->len; i++)
    {
      const Run *run = &g_array_index (runs, Run, i);
      SafeguardDayNumber due = run->owed.clock->dates.due.day;

      if (!run->is_open || due == 0 || due > self->screen.at->day)
        continue;

      g_autofree char *doubt = say_doubtful_date (self, run);

      if (doubt == NULL)
        g_hash_table_add (ids, run->owed.clock->rule->id);
    }

  return ids;
}

void
safeguard_concern_add_timescale_items (SafeguardPlan *plan)
{
  SafeguardResult *result = plan->result;
  const SafeguardMoment *at = &result->context.at;
  SafeguardThresholds *thresholds = safeguard_result_get_concern (result)->thresholds;
  SafeguardCalendar *calendar = safeguard_timescales_peek_calendar (thresholds->timescales);
  Maker self = {.plan = plan, .journey = safeguard_concern_case_peek_journey (result)};
  g_autoptr (GArray) runs = list_runs (&self);

  if (runs->len == 0)
    return;

  g_autoptr (SafeguardWhomToRing) ring = safeguard_whom_to_ring (thresholds->layers, calendar, at);
  g_autoptr (GPtrArray) next
      = self.journey != NULL ? safeguard_journey_ruling_pick_next (self.journey) : NULL;
  g_autoptr (GHashTable) firsts
      = index_first_starts (runs, thresholds->timescales, result->context.history);

  self.next = next != NULL && next->len > 0 ? next->pdata[0] : NULL;
  self.screen
      = (SafeguardLimitScreen){.layers = thresholds->layers,
                               .calendar = calendar,
                               .at = at,
                               .ring = ring,
                               .when = safeguard_at_once_say_when (at, plan->answer.is_past),
                               .name_event = safeguard_step_name_event,
                               .timescales = thresholds->timescales};

  g_autoptr (GHashTable) pressing = index_pressing (&self, runs);

  self.pressing = pressing;
  for (guint i = 0; i < runs->len; i++)
    {
      const Run *run = &g_array_index (runs, Run, i);
      const char *rule = run->owed.clock->rule->id;
      gboolean is_first = g_strcmp0 (g_hash_table_lookup (firsts, rule), run->started_by) == 0;
      g_autofree char *id = safeguard_item_make_id (rule, NULL, is_first ? NULL : run->started_by);

      add_item (&self, run, id);
    }
}

/* Whether @other is still to do or was done since @item started. Advice answers
 * a report, which may have come later on the same day, or have been entered late. */
static gboolean
is_covered_by (const SafeguardPlan *plan,
               const SafeguardItemParts *item,
               const SafeguardItemParts *other)
{
  SafeguardEvent *start
      = item->started_by != NULL
            ? safeguard_history_find (plan->result->context.history, item->started_by)
            : NULL;
  SafeguardEvent *end
      = other->ended_by != NULL
            ? safeguard_history_find (plan->result->context.history, other->ended_by)
            : NULL;
  const SafeguardEpisodes *episodes = safeguard_case_events_peek_episodes (plan->result);

  if (item->advice_place != 0 && start != NULL && end != NULL
      && safeguard_episodes_find_entry (episodes, end).number
             < safeguard_episodes_find_entry (episodes, start).number)
    return FALSE;

  return safeguard_item_parts_is_open (other)
         || (start != NULL && other->done != 0
             && (other->done >= safeguard_event_peek_moment (start)->day + (item->advice_place != 0)
                 || g_strcmp0 (other->started_by, item->started_by) == 0));
}

/* From each group to an open item, or otherwise to its last item. (transfer container) */
static GHashTable *
index_groups (const SafeguardPlan *plan)
{
  GHashTable *groups = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (int is_open = FALSE; is_open <= TRUE; is_open++)
    for (guint i = 0; i < plan->items->len; i++)
      {
        const SafeguardItemParts *item
            = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

        if (item->group != NULL && safeguard_item_parts_is_open (item) == is_open)
          g_hash_table_insert (groups, g_strdup (item->group), plan->items->pdata[i]);
      }

  return groups;
}

void
safeguard_concern_end_duplicate_items (SafeguardPlan *plan)
{
  g_autoptr (GHashTable) groups = NULL;

  for (guint i = 0; i < plan->items->len; i++)
    {
      SafeguardItemParts item = *safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      if (item.group == NULL || !safeguard_item_parts_is_open (&item)
          || safeguard_concern_step_get (SAFEGUARD_RULING (plan->result)->layers, item.group,
                                         "covered-by")
                 == NULL)
        continue;
      if (groups == NULL)
        groups = index_groups (plan);

      g_auto (GStrv) steps = safeguard_concern_step_list (SAFEGUARD_RULING (plan->result)->layers,
                                                          item.group, "covered-by");

      for (char **step = steps; *step != NULL; step++)
        {
          SafeguardChecklistItem *other = g_hash_table_lookup (groups, *step);

          if (other == NULL
              || !is_covered_by (plan, &item, safeguard_checklist_item_peek_parts (other)))
            continue;

          g_autofree char *because = g_strconcat (
              "Another step covers this: ", safeguard_checklist_item_get_to_do_label (other), NULL);

          item.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
          item.ended_because = because;
          safeguard_checklist_item_set_parts (plan->items->pdata[i], &item);
          break;
        }
    }
}
