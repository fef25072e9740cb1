/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist of any procedure, from its stages, acts and timescales. */
#include "area/safeguard-area-record-private.h"

#include "safeguard-common-internal.h"
#include "safeguard-act-keys-private.h"
#include "safeguard-acts-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-list-private.h"
#include "safeguard-side-stage-private.h"

typedef struct
{
  SafeguardDayNumber done; /* the date of its first event, or 0 */
  const char *done_by;     /* the id of that event */
  gboolean is_required;    /* another act or a timescale needs it */
  gboolean is_choice;      /* it leads to a stage that not every record reaches */
  gboolean is_passed;      /* an act that should follow it has been recorded */
  int section;             /* see find_section() */
  SafeguardClock *clock;   /* the timescale that the act mainly meets, or NULL */
} Step;

typedef struct
{
  SafeguardResult *result;
  SafeguardProceedingRuling *ruling;
  const SafeguardProcedure *procedure;
  const SafeguardProgress *progress;
  const GPtrArray *clocks;
  GHashTable *listed; /* the ids of the timescales that an item covers */
  Step *steps;        /* for each act */
  gboolean *visited;  /* for each stage */
  gboolean *ahead;    /* for each stage: it is the current one, or is expected to follow */
  SafeguardItemFilter filter;
  gpointer data;
  GPtrArray *out;
} Walk;

static void
add_item (SafeguardItemParts *parts, SafeguardItemFilter filter, gpointer data, GPtrArray *out)
{
  if (filter == NULL || filter (parts, out, data))
    g_ptr_array_add (out, safeguard_checklist_item_new (parts));
}

void
safeguard_checklist_add_clock (SafeguardResult *result,
                               SafeguardClock *clock,
                               const char *section,
                               SafeguardItemFilter filter,
                               gpointer data,
                               GPtrArray *out)
{
  SafeguardItemParts parts
      = {.id = clock->rule->id, .name = safeguard_clock_get_name (clock), .section = section};
  gboolean is_due = safeguard_result_is_clock_unmet (result, clock);

  safeguard_item_parts_use_clock (&parts, clock);
  if (parts.state == SAFEGUARD_ITEM_STATE_LATER && is_due)
    parts.state = SAFEGUARD_ITEM_STATE_DUE;
  else if (parts.state == SAFEGUARD_ITEM_STATE_DUE && !is_due)
    parts.state = SAFEGUARD_ITEM_STATE_NOT_RECORDED;
  for (char **type = clock->rule->met_by; parts.act == NULL && *type != NULL; type++)
    {
      g_autoptr (SafeguardFields) fields = result->kind->describe (&result->context, *type, NULL);

      parts.act = fields != NULL ? *type : NULL;
    }
  add_item (&parts, filter, data, out);
}

static gboolean
is_ruled_out (const Walk *walk, const SafeguardDecisionTable *when)
{
  return safeguard_procedure_judge (walk->procedure, when, walk->progress->counts,
                                    &walk->ruling->parties)
         == SAFEGUARD_ROW_STATE_NO;
}

/* Whether the stage's timescales have all ended because there is no duty after all. */
static gboolean
has_fallen_away (const Walk *walk, const SafeguardStageRule *stage)
{
  gboolean has_any = FALSE;

  for (guint i = 0; i < walk->clocks->len; i++)
    {
      SafeguardClock *clock = walk->clocks->pdata[i];

      if (!safeguard_stage_rule_has_clock (stage, clock->rule->id))
        continue;
      if (clock->state != SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE)
        return FALSE;
      has_any = TRUE;
    }

  return has_any;
}

/* The condition of a process's stage, unless it asks for the act that leads there. Every record is
 * expected to reach such a stage. */
static const SafeguardDecisionTable *
get_condition (const Walk *walk, guint position)
{
  const SafeguardStageRule *stage = safeguard_procedure_get_stage (walk->procedure, position);

  if (stage->when == NULL || stage->optional || !SAFEGUARD_IS_WORKSTREAM_RULING (walk->ruling))
    return stage->when;
  for (guint act = 0; act < walk->progress->n_acts; act++)
    if (safeguard_procedure_get_act (walk->procedure, act)->enters == (int)position
        && safeguard_table_uses (stage->when, act))
      return NULL;

  return stage->when;
}

static void
mark_ahead (Walk *walk, guint position)
{
  const GArray *next = safeguard_procedure_get_stage (walk->procedure, position)->leads_to;

  walk->ahead[position] = TRUE;
  for (guint i = 0; i < next->len; i++)
    {
      guint to = g_array_index (next, guint, i);
      const SafeguardStageRule *stage = safeguard_procedure_get_stage (walk->procedure, to);

      if (!walk->ahead[to] && (!stage->optional || stage->when != NULL)
          && !is_ruled_out (walk, get_condition (walk, to)) && !has_fallen_away (walk, stage))
        mark_ahead (walk, to);
    }
}

static void
mark_stages (Walk *walk)
{
  const SafeguardProgress *progress = walk->progress;
  int current = progress->stage;

  for (guint i = 0; i < progress->visits->len; i++)
    walk->visited[g_array_index (progress->visits, SafeguardVisit, i).stage] = TRUE;
  /* A review's stage also counts if it began out of order, or after closure. */
  for (guint i = 0; SAFEGUARD_IS_REVIEW_RULING (walk->ruling) && i < progress->n_acts; i++)
    {
      int stage = safeguard_procedure_get_act (walk->procedure, i)->enters;

      if (progress->counts[i] > 0 && stage != SAFEGUARD_NO_STAGE)
        walk->visited[stage] = TRUE;
    }
  if (current == SAFEGUARD_NO_STAGE && progress->outcome == NULL)
    current
        = safeguard_progress_find_next_stage (progress, walk->procedure, &walk->ruling->parties);
  if (current != SAFEGUARD_NO_STAGE)
    mark_ahead (walk, (guint)current);
}

static gboolean
is_on_route (const Walk *walk, guint stage)
{
  return walk->visited[stage] || walk->ahead[stage];
}

static gboolean
is_duty (SafeguardClock *clock)
{
  return safeguard_clock_get_kind (clock) == SAFEGUARD_TIMESCALE_KIND_DUTY;
}

static gboolean
is_step (const SafeguardActRule *act)
{
  return act->role == SAFEGUARD_ACT_PLAIN || act->role == SAFEGUARD_ACT_BEGINS;
}

/* The act whose item shows the timescale. Returns NULL if the timescale needs its own item, such as
 * one that is also met by moving to the next stage. */
static const SafeguardActRule *
find_act (const Walk *walk, SafeguardClock *clock)
{
  char **types = clock->rule->met_by;
  const SafeguardActRule *act
      = types[0] != NULL ? safeguard_acts_find (walk->procedure, types[0]) : NULL;

  if (act == NULL || !is_step (act) || (act->closes != NULL && types[1] != NULL))
    return NULL;

  return act;
}

/* An overdue date matters most, and then a binding one. */
static int
rank_clock (SafeguardClock *clock)
{
  if (clock->state == SAFEGUARD_CLOCK_STATE_OVERDUE)
    return 0;
  if (clock->state == SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE)
    return 4;

  return clock->dates.due.day == 0 ? 3 : clock->rule->proposed ? 2 : 1;
}

static void
mark_clocks (Walk *walk)
{
  for (guint i = 0; i < walk->clocks->len; i++)
    {
      SafeguardClock *clock = walk->clocks->pdata[i];
      int act = safeguard_procedure_find_act (walk->procedure, clock->rule->met_by[0], NULL);

      if (act == SAFEGUARD_NO_ACT || !is_duty (clock) || find_act (walk, clock) == NULL)
        continue;

      SafeguardClock *best = walk->steps[act].clock;

      if (best == NULL || rank_clock (clock) < rank_clock (best)
          || (rank_clock (clock) == rank_clock (best)
              && clock->dates.due.day < best->dates.due.day))
        walk->steps[act].clock = clock;
    }
}

static gboolean
is_running (SafeguardClock *clock)
{
  return clock != NULL && clock->state != SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE
         && clock->started.day != 0;
}

/* The first stage on the record's route that @act belongs to, or NO_STAGE. */
static int
find_section (const Walk *walk, const SafeguardActRule *act)
{
  const GArray *stages = act->stages->len > 0 ? act->stages : act->in;

  for (guint i = 0; i < stages->len; i++)
    if (is_on_route (walk, g_array_index (stages, guint, i)))
      return (int)g_array_index (stages, guint, i);
  if (stages->len > 0)
    return (int)g_array_index (stages, guint, 0);
  if (act->role == SAFEGUARD_ACT_BEGINS && walk->progress->visits->len > 0)
    return (int)g_array_index (walk->progress->visits, SafeguardVisit, 0).stage;

  return act->enters;
}

static gboolean
waits_for_choice (const Walk *walk, const SafeguardActRule *act)
{
  for (guint i = 0; !act->any && i < act->after->len; i++)
    {
      guint before = g_array_index (act->after, guint, i);

      if (walk->steps[before].is_choice && walk->progress->counts[before] == 0)
        return TRUE;
    }

  return FALSE;
}

static void
mark_required (Walk *walk, const GArray *acts, gboolean is_passed)
{
  for (guint i = 0; i < acts->len; i++)
    {
      Step *step = &walk->steps[g_array_index (acts, guint, i)];

      step->is_required = TRUE;
      step->is_passed = step->is_passed || is_passed;
    }
}

static void
mark_done (Walk *walk, const GPtrArray *events)
{
  for (guint i = 0; events != NULL && i < events->len; i++)
    {
      const SafeguardActRule *act = safeguard_acts_find (
          walk->procedure, safeguard_event_get_event_type (events->pdata[i]));
      SafeguardDayNumber day = safeguard_event_peek_moment (events->pdata[i])->day;

      if (act == NULL)
        continue;

      int position = safeguard_procedure_find_act (walk->procedure, act->id, NULL);
      Step *step = &walk->steps[position];

      if (walk->progress->counts[position] > 0 && (step->done == 0 || day < step->done))
        {
          step->done = day;
          step->done_by = safeguard_event_get_id (events->pdata[i]);
        }
    }
}

static void
mark_choices (Walk *walk)
{
  for (guint i = 0; i < safeguard_procedure_get_n_stages (walk->procedure); i++)
    {
      const SafeguardDecisionTable *when = get_condition (walk, i);

      for (guint act = 0; when != NULL && act < walk->progress->n_acts; act++)
        walk->steps[act].is_choice |= safeguard_table_uses (when, act);
    }
}

/* Whether the record can come to @act without a further decision. */
static gboolean
is_reached (const Walk *walk, const SafeguardActRule *act)
{
  int section = find_section (walk, act);

  return act->provided && !waits_for_choice (walk, act)
         && (section == SAFEGUARD_NO_STAGE || is_on_route (walk, (guint)section));
}

static gboolean
has_to_do (const Walk *walk, guint position)
{
  return safeguard_act_rule_say (safeguard_procedure_get_act (walk->procedure, position),
                                 walk->procedure, "to-do")
         != NULL;
}

/* An act that closes a process before its last stage is only an early exit. */
static gboolean
is_ending (const Walk *walk, const SafeguardActRule *act)
{
  const GArray *stages = act->stages->len > 0 ? act->stages : act->in;

  return act->closes != NULL
         && (stages->len == 0
             || safeguard_positions_contain (
                 stages, safeguard_procedure_get_n_stages (walk->procedure) - 1));
}

static gboolean
is_skipped (const Walk *walk, int stage)
{
  return stage != SAFEGUARD_NO_STAGE && !is_on_route (walk, (guint)stage)
         && !safeguard_procedure_get_stage (walk->procedure, (guint)stage)->optional
         && (walk->progress->outcome != NULL || stage < walk->progress->stage);
}

/* Whether a process asks for an act, even if it has no timescale. It asks for those with `to-do`,
 * unless they follow an optional act that has not happened. It also asks for the first way into
 * each stage, and the first way to close. */
static gboolean
is_milestone (const Walk *walk, guint position)
{
  const SafeguardActRule *act = safeguard_procedure_get_act (walk->procedure, position);

  if (!SAFEGUARD_IS_WORKSTREAM_RULING (walk->ruling))
    return FALSE;
  if (has_to_do (walk, position))
    {
      for (guint i = 0; i < act->expects->len; i++)
        if (walk->progress->counts[g_array_index (act->expects, guint, i)] == 0
            && !has_to_do (walk, g_array_index (act->expects, guint, i)))
          return FALSE;
      return TRUE;
    }
  for (guint i = 0; i < position; i++)
    {
      const SafeguardActRule *other = safeguard_procedure_get_act (walk->procedure, i);

      if (act->closes != NULL ? is_ending (walk, other) : other->enters == act->enters)
        return FALSE;
    }

  return is_ending (walk, act)
         || (act->enters != SAFEGUARD_NO_STAGE
             && !safeguard_procedure_get_stage (walk->procedure, (guint)act->enters)->optional);
}

/* A review still lists the steps that it needed for stages that it has since skipped, or will not
 * reach because it is closed. */
static void
mark_once_required (const Walk *walk)
{
  const GArray *visits = walk->progress->visits;

  if (!SAFEGUARD_IS_REVIEW_RULING (walk->ruling))
    return;

  g_autofree gboolean *ahead
      = g_new0 (gboolean, safeguard_procedure_get_n_stages (walk->procedure) + 1);
  Walk earlier = *walk;

  earlier.ahead = ahead;
  for (guint i = 0; i < visits->len; i++)
    mark_ahead (&earlier, g_array_index (visits, SafeguardVisit, i).stage);
  for (guint i = 0; i < walk->progress->n_acts; i++)
    {
      const SafeguardActRule *act = safeguard_procedure_get_act (walk->procedure, i);

      if (act->enters != SAFEGUARD_NO_STAGE && is_reached (&earlier, act))
        mark_required (&earlier, act->expects, FALSE);
    }
}

/* An act that closing expects is needed once a review has reached that act's stage in another way.
 */
static void
mark_required_to_close (const Walk *walk)
{
  for (guint i = 0; SAFEGUARD_IS_REVIEW_RULING (walk->ruling) && i < walk->progress->n_acts; i++)
    {
      const SafeguardActRule *act = safeguard_procedure_get_act (walk->procedure, i);

      for (guint j = 0; act->closes != NULL && j < act->expects->len; j++)
        {
          guint expected = g_array_index (act->expects, guint, j);
          int stage = safeguard_procedure_get_act (walk->procedure, expected)->enters;

          if (stage != SAFEGUARD_NO_STAGE && walk->visited[stage])
            walk->steps[expected].is_required = TRUE;
        }
    }
}

static void
mark_steps (Walk *walk)
{
  mark_done (walk, safeguard_history_get_events (walk->result->context.history));
  mark_done (walk, walk->result->context.action_events);
  mark_choices (walk);
  mark_clocks (walk);
  for (guint i = 0; i < walk->progress->n_acts; i++)
    {
      const SafeguardActRule *act = safeguard_procedure_get_act (walk->procedure, i);
      Step *step = &walk->steps[i];

      step->section = find_section (walk, act);
      step->is_required |= act->role == SAFEGUARD_ACT_BEGINS || is_milestone (walk, i);
      step->is_passed |= walk->progress->counts[i] > 0;
      if (step->done == 0
          && !(is_reached (walk, act)
               && (act->enters != SAFEGUARD_NO_STAGE || step->clock != NULL)))
        continue;
      mark_required (walk, act->expects, step->done != 0);
      if (!act->any)
        mark_required (walk, act->after, step->done != 0);
    }
  /* A process also lists whatever leads up to a required act. */
  for (guint i = walk->progress->n_acts; SAFEGUARD_IS_WORKSTREAM_RULING (walk->ruling) && i-- > 0;)
    if (walk->steps[i].is_required)
      {
        const SafeguardActRule *act = safeguard_procedure_get_act (walk->procedure, i);

        mark_required (walk, act->expects, FALSE);
        if (!act->any)
          mark_required (walk, act->after, FALSE);
      }
}

static gboolean
is_listed (const Walk *walk, const SafeguardActRule *act, const Step *step, SafeguardClock *clock)
{
  if (!is_step (act))
    return FALSE;
  if (step->done != 0 || step->is_passed || is_running (clock))
    return TRUE;
  if (SAFEGUARD_IS_WORKSTREAM_RULING (walk->ruling) && step->is_required
      && is_skipped (walk, find_section (walk, act)))
    return TRUE;

  return !step->is_choice && (step->is_required || clock != NULL) && is_reached (walk, act);
}

/* The state of a step that has no event, and no timescale that decides it. */
static SafeguardItemState
find_state (const Walk *walk, const SafeguardActRule *act, const Step *step)
{
  const GArray *stages = act->stages->len > 0 ? act->stages : act->in;
  int current = walk->progress->stage;
  gboolean is_ahead = FALSE;
  guint missing;

  if (step->is_passed)
    return SAFEGUARD_ITEM_STATE_NOT_RECORDED;
  if (walk->progress->outcome != NULL
      || (act->enters != SAFEGUARD_NO_STAGE && !is_on_route (walk, (guint)act->enters)))
    return SAFEGUARD_ITEM_STATE_NOT_NEEDED;

  /* An area's own route, such as a local referral, puts off none of the first stage's work. */
  gboolean is_first_stage_work = safeguard_procedure_is_side_stage (walk->procedure, current)
                                 && safeguard_positions_contain (stages, 0);
  gboolean fits_current_stage
      = stages->len == 0 || is_first_stage_work
        || (current != SAFEGUARD_NO_STAGE && safeguard_positions_contain (stages, (guint)current));

  if (fits_current_stage)
    {
      gboolean can_be_done_now = safeguard_progress_is_in_order (walk->progress, act, &missing)
                                 && !is_ruled_out (walk, act->when);

      return can_be_done_now ? SAFEGUARD_ITEM_STATE_DUE : SAFEGUARD_ITEM_STATE_LATER;
    }
  for (guint i = 0; i < stages->len; i++)
    is_ahead = is_ahead || walk->ahead[g_array_index (stages, guint, i)];

  return is_ahead ? SAFEGUARD_ITEM_STATE_LATER : SAFEGUARD_ITEM_STATE_NOT_RECORDED;
}

/* Whether the record has moved on from the stage that @act belongs to. */
static gboolean
is_behind (const Walk *walk, const SafeguardActRule *act)
{
  const GArray *visits = walk->progress->visits;
  int section = find_section (walk, act);

  return section != SAFEGUARD_NO_STAGE && walk->visited[section] && visits->len > 0
         && g_array_index (visits, SafeguardVisit, visits->len - 1).stage != (guint)section;
}

/* The state of a step that has no event. @parts has the state of @clock, which may be NULL. */
static SafeguardItemState
settle_state (const Walk *walk,
              const SafeguardActRule *act,
              const Step *step,
              const SafeguardItemParts *parts,
              SafeguardClock *clock)
{
  SafeguardItemState own = find_state (walk, act, step);

  switch (parts->state)
    {
    case SAFEGUARD_ITEM_STATE_OVERDUE:
      return parts->state;
    case SAFEGUARD_ITEM_STATE_DONE: /* another event met the timescale */
    case SAFEGUARD_ITEM_STATE_NOT_NEEDED:
      if (step->is_passed)
        return SAFEGUARD_ITEM_STATE_NOT_RECORDED;
      if (clock->rule->proposed && is_behind (walk, act))
        return SAFEGUARD_ITEM_STATE_NOT_RECORDED;
      return SAFEGUARD_ITEM_STATE_NOT_NEEDED;
    case SAFEGUARD_ITEM_STATE_DUE:
      /* A duty with a due date can outlast its stage. */
      return parts->due != 0 && !parts->suggested && own != SAFEGUARD_ITEM_STATE_LATER
                 ? parts->state
                 : own;
    default:
      return own;
    }
}

/* (transfer full) (nullable) */
static char *
name_who (const Walk *walk, const SafeguardActRule *act, const SafeguardStageRule *stage)
{
  const SafeguardActors *actors = safeguard_procedure_peek_actors (walk->procedure);

  if (act->by[0] != NULL && act->by[1] == NULL)
    return safeguard_actors_list (actors, (const char *const *)act->by);

  if (stage == NULL)
    return NULL;

  const char *gap = NULL;
  SafeguardDayNumber today = walk->result->context.at.day;
  g_autofree const char **holders = safeguard_stage_rule_list_holders (stage, today, &gap);
  guint n = 0, n_all = 0;

  /* Someone who shares a stage may have no part in this step. */
  for (; holders != NULL && holders[n_all] != NULL; n_all++)
    if (g_strv_contains ((const char *const *)act->by, holders[n_all]))
      holders[n++] = holders[n_all];
  if (n == 0 || n == n_all)
    return safeguard_stage_rule_name_holders (stage, actors, today);
  holders[n] = NULL;

  return safeguard_actors_list (actors, holders);
}

static void
add_act (const Walk *walk, guint position, const SafeguardStageRule *stage)
{
  const SafeguardActRule *act = safeguard_procedure_get_act (walk->procedure, position);
  const Step *step = &walk->steps[position];
  SafeguardClock *clock = step->clock;

  if (!is_listed (walk, act, step, clock))
    return;

  gboolean has_holder = clock != NULL && safeguard_clock_get_holder_name (clock) != NULL;
  g_autofree char *who = has_holder ? NULL : name_who (walk, act, stage);
  SafeguardItemParts parts = {.id = act->id,
                              .name = act->name,
                              .section = stage != NULL ? stage->name : NULL,
                              .state = SAFEGUARD_ITEM_STATE_LATER,
                              .who = who,
                              .act = act->id,
                              .citations = clock == NULL ? act->citations : NULL,
                              .ended_by = step->done_by};

  if (clock != NULL)
    safeguard_item_parts_use_clock (&parts, clock);
  parts.done = step->done;
  parts.state
      = step->done != 0 ? SAFEGUARD_ITEM_STATE_DONE : settle_state (walk, act, step, &parts, clock);
  add_item (&parts, walk->filter, walk->data, walk->out);
}

/* Whether @clock is a duty in @stage that no act's item shows. If @stage is NULL, any stage counts.
 */
static gboolean
needs_own_item (const Walk *walk, const SafeguardStageRule *stage, SafeguardClock *clock)
{
  if (!is_running (clock))
    return FALSE;
  if (stage != NULL && !safeguard_stage_rule_has_clock (stage, clock->rule->id))
    return FALSE;
  return is_duty (clock) && find_act (walk, clock) == NULL;
}

/* Whether the act at @index leads to a stage after the one at @position. */
static gboolean
ends_stage (const Walk *walk, guint index, int position)
{
  return safeguard_procedure_get_act (walk->procedure, index)->enters > position;
}

/* @position is NO_STAGE for the steps that belong to no stage. */
static void
add_section (const Walk *walk, int position)
{
  const SafeguardStageRule *stage
      = position != SAFEGUARD_NO_STAGE
            ? safeguard_procedure_get_stage (walk->procedure, (guint)position)
            : NULL;

  /* The acts that end the stage come last. */
  for (guint i = 0; i < walk->progress->n_acts; i++)
    if (walk->steps[i].section == position && !ends_stage (walk, i, position))
      add_act (walk, i, stage);
  for (guint i = 0; i < walk->progress->n_acts; i++)
    if (walk->steps[i].section == position && ends_stage (walk, i, position))
      add_act (walk, i, stage);
  for (guint i = 0; i < walk->clocks->len; i++)
    {
      SafeguardClock *clock = walk->clocks->pdata[i];

      if (!needs_own_item (walk, stage, clock))
        continue;

      gboolean is_newly_listed = g_hash_table_add (walk->listed, clock->rule->id);

      if (is_newly_listed)
        safeguard_checklist_add_clock (walk->result, clock, stage != NULL ? stage->name : NULL,
                                       walk->filter, walk->data, walk->out);
    }
}

void
safeguard_checklist_add_procedure (SafeguardResult *result,
                                   SafeguardProceedingRuling *ruling,
                                   SafeguardItemFilter filter,
                                   gpointer data,
                                   GPtrArray *out)
{
  guint n_stages = safeguard_procedure_get_n_stages (ruling->procedure);
  g_autoptr (GListModel) clocks = safeguard_record_milestones_list_clocks (result);
  g_autoptr (GHashTable) listed = g_hash_table_new (g_str_hash, g_str_equal);
  g_autofree Step *steps = g_new0 (Step, ruling->progress->n_acts + 1);
  g_autofree gboolean *visited = g_new0 (gboolean, n_stages + 1);
  g_autofree gboolean *ahead = g_new0 (gboolean, n_stages + 1);
  Walk walk = {.result = result,
               .ruling = ruling,
               .procedure = ruling->procedure,
               .progress = ruling->progress,
               .clocks = safeguard_list_peek_all (clocks),
               .listed = listed,
               .steps = steps,
               .visited = visited,
               .ahead = ahead,
               .filter = filter,
               .data = data,
               .out = out};

  mark_stages (&walk);
  mark_steps (&walk);
  mark_once_required (&walk);
  mark_required_to_close (&walk);
  for (guint i = 0; i < n_stages; i++)
    add_section (&walk, (int)i);
  add_section (&walk, SAFEGUARD_NO_STAGE);
}
