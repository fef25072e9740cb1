/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Follows the timescales that start again, such as a second period of police protection. */
#include "safeguard-handles-internal.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-concern-endings-private.h"
#include "safeguard-list-private.h"

#define MAX_UNDONE_NOTICES 3

/* The events that replace the timescale of @clock. It is NULL if the handle follows no rounds. */
static const SafeguardNode *
find_rule (const SafeguardClock *clock)
{
  return safeguard_node_get (safeguard_handle_defaults_get ("rounds"), clock->rule->id);
}

static gboolean
is_round_of (const SafeguardHandleCheck *self,
             const SafeguardItemParts *item,
             const SafeguardClock *clock)
{
  return item->clock != NULL && g_str_equal (item->clock->rule->id, clock->rule->id)
         && find_rule (clock) != NULL && safeguard_handle_has_certain_deadline (self, item);
}

gboolean
safeguard_handle_is_round (const SafeguardHandleCheck *self,
                           const SafeguardItemParts *item,
                           const GPtrArray *clocks)
{
  for (guint i = 0; i < clocks->len; i++)
    if (is_round_of (self, item, clocks->pdata[i]))
      return TRUE;

  return FALSE;
}

/* Whether @event is of one of @types, and came after the start of @clock. */
static gboolean
is_later_event (SafeguardEvent *event, const SafeguardClock *clock, const SafeguardNode *types)
{
  SAFEGUARD_NODE_FOREACH (type, types)
    if (safeguard_event_is_of_type (event, type->text))
      return safeguard_moment_compare (safeguard_event_peek_moment (event), &clock->started) > 0;

  return FALSE;
}

gboolean
safeguard_handle_is_replaced (const SafeguardHandleCheck *self, const SafeguardClock *clock)
{
  const GPtrArray *events = safeguard_history_get_events (self->result->context.history);
  const SafeguardNode *types = find_rule (clock);

  if (types != NULL && clock->state == SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE)
    return TRUE;
  for (guint i = 0; types != NULL && i < events->len; i++)
    if (is_later_event (events->pdata[i], clock, types))
      return TRUE;

  return FALSE;
}

/* Whether an event showed that there was another round, before the event that met @clock. */
static gboolean
was_met_in_next_round (const SafeguardHandleCheck *self, const SafeguardClock *clock)
{
  const SafeguardNode *starts
      = safeguard_node_get (safeguard_handle_defaults_get ("next-round"), clock->rule->id);

  if (starts == NULL || clock->dates.met.day == 0)
    return FALSE;

  g_autoptr (GPtrArray) events = safeguard_history_sort_events (self->result->context.history);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];

      if (safeguard_event_get_day_number (event) >= clock->dates.met.day
          && g_strv_contains ((const char *const *)clock->rule->met_by,
                              safeguard_event_get_event_type (event)))
        return FALSE;
      if (is_later_event (event, clock, starts))
        return TRUE;
    }

  return FALSE;
}

/* The record's rounds of one of the handle's clocks. Each may be NULL. */
typedef struct
{
  const SafeguardItemParts *own; /* the one that the handle has */
  const SafeguardItemParts *latest;
  gboolean has_later_start; /* another round may have started before the handle's was met */
} Rounds;

static Rounds
find_rounds (const SafeguardHandleCheck *self, const SafeguardClock *own)
{
  const GPtrArray *items = self->items;
  Rounds found = {.has_later_start = was_met_in_next_round (self, own)};

  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

      if (!is_round_of (self, item, own))
        continue;
      if (item->clock->started.day == own->started.day
          && (found.own == NULL || safeguard_item_parts_is_open (item)))
        found.own = item;
      if (found.latest == NULL || item->clock->started.day >= found.latest->clock->started.day)
        found.latest = item;
      found.has_later_start |= item->clock->started.day > own->started.day
                               && item->clock->started.day <= own->dates.met.day;
    }

  return found;
}

/* A period that has expired, such as police protection, is no longer an open task. */
static gboolean
is_unfinished (const SafeguardItemParts *item)
{
  gboolean has_expired
      = item->clock->state == SAFEGUARD_CLOCK_STATE_EXPIRED && item->ended_by == NULL;

  return has_expired || safeguard_item_parts_is_open (item);
}

/* A call with no time has no findings about lateness, so a late round has to stay as the clock. */
static gboolean
is_only_sign_of_lateness (const SafeguardClock *own)
{
  return own->state == SAFEGUARD_CLOCK_STATE_NOT_ASKED && own->dates.met.day > own->dates.due.day;
}

/* Whether one of the handle's endings, such as a declined interview or a closure, has ended @item.
 */
static gboolean
was_ended (const SafeguardHandleCheck *self, const SafeguardItemParts *item)
{
  SafeguardEvent *ending
      = item != NULL && item->ended_by != NULL
            ? safeguard_history_find (
                  safeguard_handle_peek_result (self, item->clock)->context.history, item->ended_by)
            : NULL;

  return ending != NULL && safeguard_concern_is_ending (ending);
}

void
safeguard_handle_take_latest_rounds (SafeguardHandleCheck *self, GPtrArray *clocks)
{
  for (guint i = 0; i < clocks->len; i++)
    {
      const SafeguardClock *own = clocks->pdata[i];

      if (find_rule (own) == NULL || own->started.day == 0)
        continue;

      Rounds rounds = find_rounds (self, own);
      gboolean is_still_open = rounds.own != NULL && safeguard_item_parts_is_open (rounds.own);
      gboolean has_later_round = rounds.latest != NULL && is_unfinished (rounds.latest)
                                 && rounds.latest->clock->started.day > own->started.day;

      /* The handle's own rules would take a later round's interview for this one's. */
      gboolean was_held_after_all = own->dates.met.day != 0 && !rounds.has_later_start;

      if (was_ended (self, rounds.own) && !was_held_after_all)
        {
          rounds.own->clock->state = SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE;
          g_set_object ((SafeguardClock **)&clocks->pdata[i], rounds.own->clock);
          self->has_new_clocks = TRUE;
        }
      if (has_later_round && !is_still_open && !is_only_sign_of_lateness (clocks->pdata[i]))
        safeguard_handle_take_clock (self, clocks, i, rounds.latest->clock);
    }
}

/* Whether one of @clocks shows that @round was done, although the record had ended it. */
static gboolean
shows_done (const GPtrArray *clocks, const SafeguardClock *round)
{
  for (guint i = 0; i < clocks->len; i++)
    if (safeguard_handle_is_same_deadline (clocks->pdata[i], round)
        && ((const SafeguardClock *)clocks->pdata[i])->dates.met.day != 0)
      return TRUE;

  return FALSE;
}

void
safeguard_handle_name_undone_rounds (const SafeguardHandleCheck *self,
                                     SafeguardSummaryParts *summary)
{
  const GPtrArray *items = self->items;
  guint n_named = 0;

  for (guint i = items->len; i-- > 0 && n_named < MAX_UNDONE_NOTICES;)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

      if (!item->is_ended_undone || item->clock == NULL || !is_round_of (self, item, item->clock))
        continue;
      if (shows_done (safeguard_list_peek_all (self->clocks), item->clock)
          || shows_done (self->missed, item->clock))
        continue;

      g_autofree char *due = safeguard_day_number_to_text (item->clock->dates.due.day);
      g_autofree char *notice
          = g_strdup_printf ("%s: this was due on %s, and ended without being recorded as done.",
                             item->clock->rule->name, due);

      n_named++;
      safeguard_summary_add_notice (summary, notice);
    }
}
