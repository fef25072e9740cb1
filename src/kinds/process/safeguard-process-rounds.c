/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Steps that come round again, such as a review, and the dates that people agree for them. */
#include "safeguard-process-internal.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-act-keys-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-reckoning-private.h"
#include "safeguard-typed-event-private.h"

#define MAX_SOONER_DAYS 366

/* The field of @from that gives a due date for @act, or NULL. @from may be NULL. */
static const char *
find_date_field (const SafeguardProcedure *procedure,
                 const SafeguardActRule *from,
                 const SafeguardActRule *act)
{
  const SafeguardTypedEvent *type
      = from != NULL ? safeguard_typed_events_find (
                           safeguard_procedure_peek_typed_events (procedure), from->id)
                     : NULL;

  for (guint i = 0; type != NULL && i < type->n_fields; i++)
    if (g_strcmp0 (type->fields[i].due_for, act->id) == 0)
      return type->fields[i].id;

  return NULL;
}

gboolean
safeguard_process_act_recurs (const SafeguardProceedingRuling *ruling, const SafeguardActRule *act)
{
  const GPtrArray *clocks = ruling->clocks.clocks;

  if (!act->repeats)
    return FALSE;
  for (guint i = 0; i < clocks->len; i++)
    {
      const SafeguardClock *clock = clocks->pdata[i];

      if (clock->rule->repeats.kind != SAFEGUARD_REPEATS_NEVER
          && g_strcmp0 (clock->rule->met_by[0], act->id) == 0)
        return TRUE;
    }

  return find_date_field (ruling->procedure, act, act) != NULL;
}

gboolean
safeguard_process_act_is_current (const SafeguardProceedingRuling *ruling,
                                  const SafeguardActRule *act)
{
  return ruling->progress->outcome == NULL
         && (act->stages->len == 0
             || safeguard_positions_contain (act->stages, (guint)ruling->progress->stage));
}

void
safeguard_process_item_repeat (SafeguardItemParts *parts, gboolean is_current)
{
  SafeguardClock *clock = parts->clock;

  if (clock != NULL)
    safeguard_item_parts_use_clock (parts, clock);
  parts->done = 0;
  parts->ended_by = NULL;
  if (!is_current)
    parts->state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
  if (safeguard_item_parts_is_open (parts) || parts->state == SAFEGUARD_ITEM_STATE_NOT_NEEDED)
    return;
  parts->state = SAFEGUARD_ITEM_STATE_DUE;
  parts->clock = NULL;
  parts->due = 0;
  if (clock == NULL)
    return;

  /* It has been done often enough for this period, so it is due by the end of the next. */
  SafeguardDue next = clock->dates.due;

  parts->citations = clock->rule->citations;
  if (clock->rule->repeats.kind == SAFEGUARD_REPEATS_TIMES_PER
      && safeguard_reckon_next (clock->rule,
                                safeguard_timescales_peek_calendar (clock->circumstances->set),
                                &clock->started, &next, NULL))
    parts->due = next.day;
}

/* An act's `x-safeguard-due-on` names a field that another act requires, and that may not be a
 * date. Published packs that can be pinned have this key, and `due-for` needs a date. */
static const char *
find_text_field (const SafeguardActRule *from, const char *due_on)
{
  gboolean is_required = from != NULL && due_on != NULL
                         && g_strv_contains ((const char *const *)from->particulars, due_on);

  return is_required ? due_on : NULL;
}

/* Returns 0 if there is none. The result already warns about a value that is not a date. */
static SafeguardDayNumber
find_agreed_date (SafeguardResult *result,
                  const SafeguardProcedure *procedure,
                  const SafeguardActRule *act)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);
  const char *due_on = safeguard_act_rule_say (act, procedure, "x-safeguard-due-on");
  SafeguardDayNumber agreed = 0;

  for (guint i = 0; i < events->len; i++)
    {
      const SafeguardActRule *from
          = safeguard_acts_find (procedure, safeguard_event_get_event_type (events->pdata[i]));
      const char *typed = find_date_field (procedure, from, act);
      const char *field = typed != NULL ? typed : find_text_field (from, due_on);
      const char *text
          = field != NULL ? safeguard_event_peek_particular (events->pdata[i], field) : NULL;
      SafeguardMoment date;

      if (from == NULL || (!g_hash_table_add (seen, (gpointer)from) && !from->repeats))
        continue;
      if (text != NULL && safeguard_field_read_date (field, text, &date, NULL))
        agreed = date.day;
      else if (from == act)
        agreed = 0;
    }

  return agreed;
}

/* The latest entry that counts and gives @field, or NULL. */
static SafeguardEvent *
find_last_answer (SafeguardResult *result, const SafeguardProcedure *procedure, const char *field)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);
  SafeguardEvent *last = NULL;

  for (guint i = 0; i < events->len; i++)
    {
      const SafeguardActRule *act
          = safeguard_acts_find (procedure, safeguard_event_get_event_type (events->pdata[i]));

      if (act != NULL && (g_hash_table_add (seen, (gpointer)act) || act->repeats)
          && safeguard_event_peek_particular (events->pdata[i], field) != NULL)
        last = events->pdata[i];
    }

  return last;
}

/* An act's `x-sooner` brings its suggested date forward while a field has a certain answer. */
static void
suggest_sooner_date (SafeguardItemParts *parts,
                     SafeguardResult *result,
                     const SafeguardProcedure *procedure,
                     const SafeguardActRule *act)
{
  const SafeguardTypedEvent *type
      = safeguard_typed_events_find (safeguard_procedure_peek_typed_events (procedure), act->id);
  const SafeguardNode *rule = type != NULL ? safeguard_node_get (type->node, "x-sooner") : NULL;
  const char *field = safeguard_node_say (rule, "field");
  gint64 days;

  if (!parts->suggested || field == NULL
      || !safeguard_node_as_integer (safeguard_node_get (rule, "days"), 1, MAX_SOONER_DAYS, NULL,
                                     &days))
    return;

  SafeguardEvent *last = find_last_answer (result, procedure, field);
  const char *answer = safeguard_node_say (rule, "answer");

  if (last == NULL || g_strcmp0 (safeguard_event_peek_particular (last, field), answer) != 0)
    return;

  SafeguardDayNumber due = safeguard_event_peek_moment (last)->day + (SafeguardDayNumber)days;

  if (due >= parts->due)
    return;
  if (parts->clock != NULL)
    parts->citations = parts->clock->rule->citations;
  parts->clock = NULL;
  parts->why = safeguard_node_say (rule, "why");
  parts->due = due;
}

void
safeguard_process_item_use_agreed_date (SafeguardItemParts *parts,
                                        SafeguardResult *result,
                                        const SafeguardProceedingRuling *ruling,
                                        const SafeguardActRule *act)
{
  if (act == NULL
      || (!safeguard_item_parts_is_open (parts) && parts->state != SAFEGUARD_ITEM_STATE_LATER))
    return;

  SafeguardDayNumber agreed = find_agreed_date (result, ruling->procedure, act);

  if (agreed == 0)
    suggest_sooner_date (parts, result, ruling->procedure, act);
  if (agreed == 0 || (parts->due != 0 && !parts->suggested && parts->due <= agreed))
    return;
  parts->clock = NULL;
  parts->citations = NULL;
  parts->basis = SAFEGUARD_BASIS_LOCAL;
  parts->why = "The record gives this as the agreed date.";
  parts->suggested = FALSE;
  parts->due = agreed;
  parts->state = safeguard_item_parts_find_state (parts, result->context.at.day);
}
