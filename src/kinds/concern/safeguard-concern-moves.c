/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Applies each earlier council's rules to its own part of a transferred concern. */
#include "safeguard-concern-internal.h"

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-catalogue-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-step-wording-private.h"

typedef struct
{
  SafeguardEvent *event;           /* "transferred" */
  SafeguardPolicy *policy;         /* of the council that the child left; owned */
  SafeguardThresholds *thresholds; /* NULL if that is the current council, or is not in the packs */
} Move;

struct _SafeguardMoves
{
  Move all[SAFEGUARD_MAX_TRANSFERS];
  guint n;
  GHashTable *next; /* from an event's id to the first Move that was entered after it */
};

void
safeguard_moves_free (SafeguardMoves *self)
{
  for (guint i = 0; i < self->n; i++)
    g_clear_object (&self->all[i].policy);
  g_hash_table_unref (self->next);
  g_free (self);
}

static SafeguardMoves *
peek_moves (SafeguardResult *result)
{
  return safeguard_concern_state (result)->moves;
}

#define FOREACH_MOVE(move, moves)                                                                  \
  for (Move *move = (moves) != NULL ? (moves)->all : NULL;                                         \
       move != NULL && move < (moves)->all + (moves)->n; move++)

/* Without a council's packs, its own entries get the usual warning that they were not understood.
 */
static SafeguardMoves *
list_moves (const SafeguardContext *context)
{
  const GPtrArray *events = safeguard_history_get_events (context->history);
  SafeguardMoves *self = NULL;

  for (guint i = 0, done = 0;
       i < events->len && (self == NULL || self->n < SAFEGUARD_MAX_TRANSFERS); i++)
    {
      if (!safeguard_event_is_of_type (events->pdata[i], SAFEGUARD_EVENT_TRANSFERRED)
          || safeguard_event_peek_particular (events->pdata[i], "from") == NULL)
        continue;
      if (self == NULL)
        {
          self = g_new0 (SafeguardMoves, 1);
          self->next = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
        }

      Move *move = &self->all[self->n++];
      const char *from = safeguard_event_peek_particular (events->pdata[i], "from");

      *move = (Move){.event = events->pdata[i]};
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

SafeguardThresholds *
safeguard_moves_find_rules (SafeguardResult *result, SafeguardEvent *event)
{
  SafeguardMoves *self = peek_moves (result);
  const Move *move
      = self != NULL ? g_hash_table_lookup (self->next, safeguard_event_get_id (event)) : NULL;

  return move != NULL ? move->thresholds : NULL;
}

static SafeguardThresholds *
find_type (SafeguardMoves *self, const char *type)
{
  FOREACH_MOVE (move, self)
    if (move->thresholds != NULL
        && safeguard_timescales_check_event (move->thresholds->timescales, type, NULL, NULL))
      return move->thresholds;

  return NULL;
}

SafeguardFields *
safeguard_moves_describe (const SafeguardContext *context, const char *type)
{
  SafeguardMoves *self = list_moves (context);
  SafeguardThresholds *thresholds = find_type (self, type);
  SafeguardFields *fields
      = thresholds != NULL ? safeguard_timescale_event_describe (thresholds, type, NULL) : NULL;

  g_clear_pointer (&self, safeguard_moves_free);

  return fields;
}

static gboolean
is_same_day (const Move *one, const Move *other)
{
  return safeguard_event_peek_moment (one->event)->day
         == safeguard_event_peek_moment (other->event)->day;
}

void
safeguard_moves_read (SafeguardResult *result)
{
  SafeguardMoves *self = list_moves (&result->context);

  safeguard_concern_state (result)->moves = self;
  FOREACH_MOVE (move, self)
    safeguard_transfer_warn (result, move->event);
}

SafeguardCaseworkRules *
safeguard_moves_extend_rules (SafeguardResult *result, SafeguardThresholds *thresholds)
{
  SafeguardMoves *self = peek_moves (result);

  if (self == NULL)
    return NULL;

  g_autoptr (GPtrArray) earlier = g_ptr_array_new ();

  FOREACH_MOVE (move, self)
    if (move->thresholds != NULL)
      g_ptr_array_add (earlier, move->thresholds);
  return safeguard_thresholds_extend_casework (thresholds, earlier);
}

/* A transfer cannot be retracted, so another on the same date replaces it. If that goes back to the
 * first council, the child has not moved. */
static gboolean
is_undone (const SafeguardMoves *self, const Move *move)
{
  const Move *first = move;

  while (first > self->all && is_same_day (first - 1, move))
    first--;

  return (move + 1 < self->all + self->n && is_same_day (move + 1, move))
         || g_strcmp0 (safeguard_event_peek_particular (first->event, "from"),
                       safeguard_event_peek_particular (move->event, "to"))
                == 0;
}

/* The previous council may have recorded the same move as a departure, which would end the work.
 * The first such entry becomes the transfer. */
static void
join_departure (const SafeguardNode *rule, GPtrArray *entries, guint place)
{
  const SafeguardCaseEntry *transfer = entries->pdata[place];

  for (guint i = place; i-- > 0;)
    {
      SafeguardCaseEntry *entry = entries->pdata[i];
      const char *other = safeguard_node_say (safeguard_node_get (rule, "becomes"), entry->type);

      if (safeguard_node_list_has (safeguard_node_get (rule, "since"), entry->type))
        return;
      if (other != NULL)
        entry->type = other;
      else if (safeguard_node_list_has (safeguard_node_get (rule, "departures"), entry->type))
        {
          g_ptr_array_remove_index (entries, place);
          place = i;
          entry->type = transfer->type;
          entry->timescales = transfer->timescales;
        }
    }
}

/* A departure can be entered after its transfer. This moves it back to its own date, and returns
 * the transfer's new place. */
static guint
gather_departures (const SafeguardNode *rule, GPtrArray *entries, guint place)
{
  SafeguardDayNumber day = ((SafeguardCaseEntry *)entries->pdata[place])->at.day;

  for (guint i = place + 1; i < entries->len; i++)
    {
      const SafeguardCaseEntry *entry = entries->pdata[i];
      guint own_place = place;

      if (entry->at.day >= day
          || !safeguard_node_list_has (safeguard_node_get (rule, "departures"), entry->type))
        continue;
      while (own_place > 0
             && ((SafeguardCaseEntry *)entries->pdata[own_place - 1])->at.day > entry->at.day)
        own_place--;
      g_ptr_array_insert (entries, (int)own_place, g_ptr_array_steal_index (entries, i));
      place++;
    }
  return place;
}

void
safeguard_moves_join_departures (SafeguardResult *result,
                                 const SafeguardCaseworkRules *rules,
                                 GPtrArray *entries)
{
  SafeguardMoves *self = peek_moves (result);

  FOREACH_MOVE (move, self)
    {
      const SafeguardNode *rule = safeguard_casework_rules_get_default (rules, "transfer");
      guint place = 0;

      while (((SafeguardCaseEntry *)entries->pdata[place])->event != move->event)
        place++;
      if (is_undone (self, move))
        g_ptr_array_remove_index (entries, place);
      else
        join_departure (rule, entries, gather_departures (rule, entries, place));
    }
}
