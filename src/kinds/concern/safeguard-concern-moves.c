/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Applies each earlier council's rules to its own part of a transferred concern. */
#include "safeguard-concern-moves-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-concern-advice-private.h"
#include "safeguard-concern-events-private.h"
#include "safeguard-history-head-private.h"
#include "safeguard-step-wording-private.h"
#include "safeguard-worded-item-private.h"

typedef struct
{
  SafeguardEvent *event;           /* "transferred" */
  guint n_before;                  /* the events that were entered before it */
  SafeguardPolicy *policy;         /* of the council that the child left; owned */
  SafeguardThresholds *thresholds; /* NULL if that is the current council, or is not in the packs */
  SafeguardEvent *report; /* its last report, if its rules ask for more than the current ones */
  SafeguardAction action; /* what they ask for */
  GListModel *citations;  /* of that duty; owned, or NULL */
  gboolean needs_handover;
} Move;

typedef struct
{
  Move all[SAFEGUARD_MAX_TRANSFERS];
  guint n;
  SafeguardResult *owner;
  GHashTable *next;    /* from an event's id to the first Move that was entered after it */
  GPtrArray *journeys; /* under the earlier rules. Their clocks need them */
} Moves;

static void
free_moves (gpointer moves)
{
  Moves *self = moves;

  g_ptr_array_unref (self->journeys);
  for (guint i = 0; i < self->n; i++)
    {
      g_clear_object (&self->all[i].policy);
      g_clear_object (&self->all[i].citations);
    }
  g_hash_table_unref (self->next);
  g_free (self);
}

static Moves *
peek_moves (SafeguardResult *result)
{
  return result->attached[SAFEGUARD_ATTACHED_MOVES];
}

#define FOREACH_MOVE(move, moves)                                                                  \
  for (Move *move = (moves) != NULL ? (moves)->all : NULL;                                         \
       move != NULL && move < (moves)->all + (moves)->n; move++)

/* Without a council's packs, its own entries get the usual warning that they were not understood.
 */
static Moves *
list_moves (const SafeguardContext *context)
{
  const GPtrArray *events = safeguard_history_get_events (context->history);
  Moves *self = NULL;

  for (guint i = 0, done = 0;
       i < events->len && (self == NULL || self->n < SAFEGUARD_MAX_TRANSFERS); i++)
    {
      if (!safeguard_event_is_of_type (events->pdata[i], SAFEGUARD_EVENT_TRANSFERRED)
          || safeguard_event_peek_particular (events->pdata[i], "from") == NULL)
        continue;
      if (self == NULL)
        {
          self = g_new0 (Moves, 1);
          self->next = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
          self->journeys = g_ptr_array_new_with_free_func (g_object_unref);
        }

      Move *move = &self->all[self->n++];
      const char *from = safeguard_event_peek_particular (events->pdata[i], "from");

      *move = (Move){.event = events->pdata[i], .n_before = i};
      if (!g_str_equal (from, safeguard_area_get_id (context->area)))
        move->policy = safeguard_catalogue_get_best (safeguard_area_peek_catalogue (context->area),
                                                     from, context->at.day, TRUE, NULL);
      if (move->policy != NULL)
        move->thresholds = safeguard_policy_get_thresholds (move->policy, NULL);
      for (; done < i; done++)
        g_hash_table_insert (self->next, g_strdup (safeguard_event_get_id (events->pdata[done])),
                             move);
    }

  return self;
}

void
safeguard_moves_share (SafeguardResult *result, SafeguardResult *earlier)
{
  safeguard_result_attach (earlier, SAFEGUARD_ATTACHED_MOVES, peek_moves (result), NULL);
}

SafeguardThresholds *
safeguard_moves_find_rules (SafeguardResult *result, SafeguardEvent *event)
{
  Moves *self = peek_moves (result);
  const Move *move
      = self != NULL ? g_hash_table_lookup (self->next, safeguard_event_get_id (event)) : NULL;

  return move != NULL ? move->thresholds : NULL;
}

static SafeguardThresholds *
find_type (Moves *self, const char *type)
{
  FOREACH_MOVE (move, self)
    if (move->thresholds != NULL
        && safeguard_timescales_check_event (move->thresholds->timescales, type, NULL, NULL))
      return move->thresholds;

  return NULL;
}

gboolean
safeguard_moves_have_type (SafeguardResult *result, const char *type)
{
  return find_type (peek_moves (result), type) != NULL;
}

SafeguardFields *
safeguard_moves_describe (const SafeguardContext *context, const char *type)
{
  Moves *self = list_moves (context);
  SafeguardThresholds *thresholds = find_type (self, type);
  SafeguardFields *fields
      = thresholds != NULL ? safeguard_timescale_event_describe (thresholds, type, NULL) : NULL;

  g_clear_pointer (&self, free_moves);

  return fields;
}

/* --- the response */

/* What @policy asks for, given the entries before @move. */
static SafeguardAction
assess (SafeguardResult *result, Move *move, SafeguardPolicy *policy)
{
  const SafeguardContext *context = &result->context;
  g_autoptr (SafeguardResult) earlier
      = safeguard_result_new (result->kind, context->area, context->id, policy, context->at,
                              safeguard_history_head (context->history, move->n_before));

  safeguard_moves_share (result, earlier);
  safeguard_concern_assess (earlier, safeguard_policy_get_thresholds (policy, NULL));

  SafeguardLevelRuling *advice
      = safeguard_level_ruling_peek_advice (safeguard_result_get_concern (earlier));

  if (policy == move->policy && advice->duty != NULL)
    g_set_object (&move->citations, safeguard_duty_get_citations (advice->duty));

  return advice->action;
}

static gboolean
is_same_day (const Move *one, const Move *other)
{
  return safeguard_event_peek_moment (one->event)->day
         == safeguard_event_peek_moment (other->event)->day;
}

/* Whether the council passed the record on that day, without adding to it. */
static gboolean
only_passed_through (const Moves *self, const Move *move)
{
  return move > self->all && is_same_day (move - 1, move)
         && move->n_before == move[-1].n_before + 1;
}

void
safeguard_moves_read (SafeguardResult *result)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  Moves *self = list_moves (&result->context);

  if (self == NULL)
    return;
  self->owner = result;
  safeguard_result_attach (result, SAFEGUARD_ATTACHED_MOVES, self, free_moves);
  FOREACH_MOVE (move, self)
    {
      safeguard_transfer_warn (result, move->event);
      if (move->thresholds == NULL || only_passed_through (self, move)
          || (move->action = assess (result, move, move->policy)) < SAFEGUARD_ACTION_EARLY_HELP
          || move->action <= assess (result, move, result->context.policy))
        continue;
      for (guint i = 0; i < move->n_before; i++)
        {
          const char *type = safeguard_event_get_event_type (events->pdata[i]);

          if (i == 0 || safeguard_is_case_event (type)
              || g_str_equal (type, SAFEGUARD_EVENT_OBSERVED)
              || safeguard_thresholds_is_sign (move->thresholds, type))
            move->report = events->pdata[i];
        }
    }
}

static gboolean
has_report (SafeguardResult *result, const Move *move)
{
  return move->report != NULL
         && safeguard_history_find (result->context.history, safeguard_event_get_id (move->report))
                != NULL;
}

void
safeguard_moves_fill (SafeguardFactsFill *fill)
{
  Moves *self = peek_moves (fill->result);

  FOREACH_MOVE (move, self)
    if (has_report (fill->result, move) && move->action >= SAFEGUARD_ACTION_REFER_TODAY)
      safeguard_facts_fill_value (fill, move->report,
                                  move->action > SAFEGUARD_ACTION_REFER_NOW
                                      ? SAFEGUARD_FACT_DANGER
                                      : SAFEGUARD_FACT_ANY_SIGN,
                                  "yes", SAFEGUARD_SAYS_OCCURRED);
}

SafeguardLevel *
safeguard_moves_suggest (SafeguardResult *result, SafeguardThresholds *thresholds)
{
  gboolean needs_enquiry = FALSE;
  Moves *self = peek_moves (result);

  FOREACH_MOVE (move, self)
    if (has_report (result, move))
      {
        SafeguardObservation seen
            = {.entry = safeguard_episodes_find_entry (safeguard_case_events_peek_episodes (result),
                                                       move->report),
               .id = SAFEGUARD_EVENT_TRANSFERRED,
               .citations = move->citations,
               .says = safeguard_step_wording_peek (SAFEGUARD_RULING (result)->layers, "concern",
                                                    "previous-response", "why"),
               .grade
               = move->action >= SAFEGUARD_ACTION_REFER_TODAY     ? SAFEGUARD_GRADE_CHILD_PROTECTION
                 : move->action == SAFEGUARD_ACTION_CHILD_IN_NEED ? SAFEGUARD_GRADE_CHILD_IN_NEED
                                                                  : SAFEGUARD_GRADE_TARGETED_HELP};

        g_array_append_val (safeguard_observed_peek (result), seen);
        needs_enquiry |= move->action >= SAFEGUARD_ACTION_REFER_NOW;
      }

  SafeguardLevel *level = safeguard_observed_suggest (result, thresholds);

  if (needs_enquiry)
    g_object_set_data (G_OBJECT (level), SAFEGUARD_LEVEL_NEEDS_ENQUIRY, GINT_TO_POINTER (TRUE));

  return level;
}

/* --- the case and its timescales */

/* (transfer full) (nullable) */
static SafeguardJourneyRuling *
follow (SafeguardPolicy *policy, const GPtrArray *steps, SafeguardMoment at)
{
  SafeguardJourneys *rules = safeguard_policy_get_journeys (policy, NULL);

  if (rules == NULL || steps->len == 0)
    return NULL;

  g_autoptr (SafeguardJourney) journey = safeguard_journey_new (rules, "concern", NULL);

  journey->is_for_checklist = TRUE;
  for (guint i = 0; i < steps->len; i++)
    safeguard_record_store (SAFEGUARD_RECORD (journey), steps->pdata[i]);

  return safeguard_journey_ruling_new (journey, at);
}

/* Leaves out the new council's own steps on the day of the move. (transfer full) (nullable) */
static SafeguardJourneyRuling *
follow_to_move (SafeguardPolicy *policy, const GPtrArray *steps, guint place, SafeguardEvent *moved)
{
  const SafeguardMoment *at = safeguard_event_peek_moment (moved);
  g_autoptr (GPtrArray) before = g_ptr_array_new ();

  for (guint i = 0; i < steps->len; i++)
    if (i < place
        || safeguard_moment_compare (safeguard_event_peek_moment (steps->pdata[i]), at) < 0)
      g_ptr_array_add (before, steps->pdata[i]);

  return follow (policy, before, safeguard_moment_from_instant (safeguard_moment_end (at)));
}

/* The previous council may have recorded the same move as a departure, which would end the work.
 * Removes that from the @steps before @place. Returns the event that dates the move. */
static SafeguardEvent *
remove_departure (GPtrArray *steps, guint *place)
{
  static const char *const stops[]
      = {SAFEGUARD_EVENT_MOVED_IN, SAFEGUARD_EVENT_REFERRAL, "case-closed", NULL};
  static const char *const departures[]
      = {SAFEGUARD_EVENT_MOVED_OUT, "other-area-told", "taken-over-elsewhere", NULL};
  SafeguardEvent *first = g_ptr_array_steal_index (steps, *place);

  for (guint i = *place;
       i-- > 0 && !g_strv_contains (stops, safeguard_event_get_event_type (steps->pdata[i]));)
    if (g_strv_contains (departures, safeguard_event_get_event_type (steps->pdata[i])))
      {
        g_object_unref (first);
        first = g_ptr_array_steal_index (steps, i);
        *place = i;
      }
    else if (safeguard_event_is_of_type (steps->pdata[i], "conference-held-elsewhere"))
      {
        g_autoptr (SafeguardEvent) held = steps->pdata[i];

        steps->pdata[i] = safeguard_event_retype (held, "initial-conference-held", NULL);
      }

  return first;
}

/* A transfer cannot be retracted, so another on the same date replaces it. If that goes back to the
 * first council, the child has not moved. */
static gboolean
is_undone (const Moves *self, const Move *move)
{
  const Move *first = move;

  while (first > self->all && is_same_day (first - 1, move))
    first--;

  return (move + 1 < self->all + self->n && is_same_day (move + 1, move))
         || g_strcmp0 (safeguard_event_peek_particular (first->event, "from"),
                       safeguard_event_peek_particular (move->event, "to"))
                == 0;
}

/* Replaces the timescales in @own that began before @move with those in @old. */
static void
take_timescales (
    Moves *self, const Move *move, const SafeguardPathway *way, GArray *own, const GArray *old)
{
  guint n_own = own->len;

  for (guint i = n_own + old->len; i-- > 0;)
    {
      SafeguardJourneyDuty owed = i < n_own ? g_array_index (own, SafeguardJourneyDuty, i)
                                            : g_array_index (old, SafeguardJourneyDuty, i - n_own);
      const char *start = safeguard_concern_get_event_id (way, owed.first_event);

      if (start == NULL || g_hash_table_lookup (self->next, start) != move
          || owed.clock->rule->kind != SAFEGUARD_TIMESCALE_KIND_DUTY)
        continue;
      if (i < n_own)
        g_array_remove_index (own, i);
      else
        {
          g_object_ref (owed.clock);
          g_array_insert_val (own, n_own, owed);
        }
    }
}

SafeguardJourneyRuling *
safeguard_moves_follow (SafeguardResult *result, SafeguardJourney *journey, gboolean has_plan)
{
  const SafeguardContext *context = &result->context;
  Moves *self = peek_moves (result);

  if (self == NULL)
    return safeguard_journey_ruling_new (journey, context->at);

  g_autoptr (GPtrArray) steps = g_ptr_array_new_with_free_func (g_object_unref);
  /* Results for part of the history share @self, and need no timescales. */
  gboolean is_whole = self->owner == result;
  guint place;

  for (guint i = 0; i < SAFEGUARD_RECORD (journey)->events->len; i++)
    g_ptr_array_add (steps, g_object_ref (SAFEGUARD_RECORD (journey)->events->pdata[i]));
  FOREACH_MOVE (move, self)
    if (is_undone (self, move))
      g_ptr_array_remove (steps, move->event);
    else if (g_ptr_array_find (steps, move->event, &place))
      {
        g_autoptr (SafeguardEvent) moved = remove_departure (steps, &place);
        g_autoptr (SafeguardJourneyRuling) then
            = is_whole ? follow_to_move (context->policy, steps, place, moved) : NULL;

        if ((has_plan
             && (then == NULL
                 || safeguard_pathway_find_step (
                        then->way, 0, SAFEGUARD_STEP_BIT (PLAN_ENDED) | SAFEGUARD_STEP_BIT (CLOSED))
                        == SAFEGUARD_NO_EVENT))
            || (then != NULL
                && safeguard_pathway_find_lasting (then->way, SAFEGUARD_STRAND_PLAN) != NULL))
          g_ptr_array_insert (steps, (int)place,
                              safeguard_event_retype (moved, SAFEGUARD_EVENT_MOVED_IN,
                                                      safeguard_area_get_id (context->area)));
        else if (then != NULL)
          move->needs_handover
              = safeguard_concern_has_episode (then->way, SAFEGUARD_STRAND_EARLY_HELP);
      }

  SafeguardJourneyRuling *own = follow (context->policy, steps, context->at);

  FOREACH_MOVE (move, self)
    {
      SafeguardJourneyRuling *old
          = is_whole && move->thresholds != NULL ? follow (move->policy, steps, context->at) : NULL;

      if (old == NULL)
        continue;
      g_ptr_array_add (self->journeys, old);
      take_timescales (self, move, own->way, own->owed, old->owed);
      take_timescales (self, move, own->way, own->lapsed, old->lapsed);
    }

  return own;
}

gboolean
safeguard_moves_predate (SafeguardResult *result, const SafeguardClock *clock)
{
  Moves *self = peek_moves (result);

  FOREACH_MOVE (move, self)
    if (clock->started.day != 0
        && clock->started.day < safeguard_event_peek_moment (move->event)->day)
      return move->thresholds != NULL
             && safeguard_timescales_find (move->thresholds->timescales, clock->rule->id, NULL)
                    == NULL;

  return FALSE;
}

void
safeguard_moves_add_items (SafeguardPlan *plan)
{
  Moves *self = peek_moves (plan->result);

  FOREACH_MOVE (move, self)
    if (move->needs_handover)
      {
        const Move *next = move + 1;

        while (next < self->all + self->n && is_undone (self, next))
          next++;

        SafeguardEvent *end = next < self->all + self->n
                                  ? next->event
                                  : safeguard_concern_case_find_closure (plan->result);
        gboolean has_ended = end != NULL
                             && safeguard_event_peek_moment (end)->day
                                    >= safeguard_event_peek_moment (move->event)->day;
        g_autofree char *id
            = safeguard_item_make_id ("take-over", NULL, safeguard_event_get_id (move->event));
        g_autofree char *because
            = has_ended ? safeguard_concern_say_ended (plan->result, end) : NULL;
        g_autofree char *why = safeguard_plan_word_step (plan, "take-over", "why", NULL);

        safeguard_plan_add_worded (
            plan, "take-over", NULL,
            (SafeguardItemParts){.id = id,
                                 .why = why,
                                 .group = "take-over",
                                 .state = has_ended ? SAFEGUARD_ITEM_STATE_NOT_RECORDED
                                                    : SAFEGUARD_ITEM_STATE_DUE,
                                 .urgency = SAFEGUARD_URGENCY_TODAY,
                                 .started_by = safeguard_event_get_id (move->event),
                                 .ended_by = has_ended ? safeguard_event_get_id (end) : NULL,
                                 .ended_because = because});
      }
}
