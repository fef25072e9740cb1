/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Restarts a stage's timescales when a disagreement returns to that stage. */

/* A disagreement that returns to a stage gets the stage's whole timescale again. The first clock is
 * kept, because it shows whether the first stay ended in time. */
#include "safeguard-dispute-steps-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-stage-private.h"

static const SafeguardVisit *
get_visit (SafeguardProceedingRuling *self, guint index)
{
  return &g_array_index (self->progress->visits, SafeguardVisit, index);
}

static gboolean
starts_again (const SafeguardVisit *visit)
{
  return visit->is_reopening || safeguard_event_is_of_type (visit->event, "raised");
}

/* Whether an event of @type marks a move between stages. Those that the rules derive, such as
 * "entered-STAGE", are not acts. */
static gboolean
is_move (SafeguardProceedingRuling *self, const char *type)
{
  int position = safeguard_procedure_find_act (self->procedure, type, NULL);
  const SafeguardActRule *act = position != SAFEGUARD_NO_ACT
                                    ? safeguard_procedure_get_act (self->procedure, (guint)position)
                                    : NULL;

  return act == NULL || act->role == SAFEGUARD_ACT_BEGINS || act->role == SAFEGUARD_ACT_ESCALATES;
}

static void
append_move (SafeguardProceedingRuling *self,
             SafeguardRecord *record,
             const char *prefix,
             guint stage,
             const SafeguardMoment *when)
{
  g_autofree char *type
      = g_strconcat (prefix, safeguard_procedure_get_stage (self->procedure, stage)->id, NULL);

  if (when->day != 0)
    safeguard_record_append_at (record, type, when, NULL);
}

/* The events of @clock, as if it had started with the visit at @index. (transfer full) */
static SafeguardRecord *
list_since (SafeguardProceedingRuling *self, const SafeguardClock *clock, guint index)
{
  SafeguardRecord *record = SAFEGUARD_RECORD (safeguard_chronology_new ());
  const SafeguardMoment *start = &get_visit (self, index)->entered;
  const GPtrArray *events = clock->circumstances->events;

  safeguard_record_append_at (record, clock->rule->start.events[0], start, NULL);
  for (guint i = 0; i < events->len; i++)
    if (!is_move (self, safeguard_event_get_event_type (events->pdata[i]))
        && safeguard_moment_compare (safeguard_event_peek_moment (events->pdata[i]), start) >= 0)
      safeguard_record_store (record, events->pdata[i]);
  /* Several moves can have the same date, so these come from the visits. */
  for (guint i = index; i < self->progress->visits->len; i++)
    {
      const SafeguardVisit *visit = get_visit (self, i);

      if (i > index)
        {
          safeguard_record_append_at (record, safeguard_event_get_event_type (visit->event),
                                      &visit->entered, NULL);
          append_move (self, record, "entered-", visit->stage, &visit->entered);
        }
      append_move (self, record, "left-", visit->stage, &visit->left);
    }

  return record;
}

/* The last clock for the timescale @id, or NULL. */
static const SafeguardClock *
find_clock (SafeguardProceedingRuling *self, const char *id)
{
  for (guint i = self->clocks.clocks->len; i-- > 0;)
    if (g_str_equal (safeguard_clock_get_id (self->clocks.clocks->pdata[i]), id))
      return self->clocks.clocks->pdata[i];

  return NULL;
}

/* A timescale that is still running, such as one that several stages share, keeps its date. */
static void
restart (SafeguardProceedingRuling *self, const char *id, guint index)
{
  const SafeguardClock *clock = find_clock (self, id);

  if (clock == NULL || clock->dates.met.day == 0
      || safeguard_moment_compare (&clock->dates.met, &get_visit (self, index)->entered) > 0
      || clock->rule->start.kind != SAFEGUARD_START_EVENT
      || !is_move (self, clock->rule->start.events[0]))
    return;

  g_autoptr (SafeguardRecord) record = list_since (self, clock, index);
  SafeguardStartedClocks again;

  safeguard_started_clocks_init (&again);
  safeguard_started_clocks_start (&again, safeguard_procedure_peek_timescales (self->procedure),
                                  (const char *const[]){id, NULL}, record,
                                  &SAFEGUARD_RULING (self)->at);
  for (guint i = 0; i < again.clocks->len; i++)
    {
      safeguard_clock_give_holder (again.clocks->pdata[i], clock->holder);
      g_ptr_array_add (self->clocks.clocks, g_object_ref (again.clocks->pdata[i]));
    }
  safeguard_started_clocks_clear (&again);
}

void
safeguard_dispute_restart_stages (SafeguardProceedingRuling *self)
{
  guint n_visits = self->progress->visits->len;
  guint n_stages = safeguard_procedure_get_n_stages (self->procedure);

  for (guint stage = 0; n_visits > 1 && stage < n_stages; stage++)
    {
      const GArray *ids = safeguard_procedure_get_stage (self->procedure, stage)->clocks;
      guint last = 0, n_stays = 0;

      for (guint i = 0; i < n_visits; i++)
        {
          const SafeguardVisit *visit = get_visit (self, i);

          /* Every timescale has already started again after a closure. */
          if (starts_again (visit))
            n_stays = 0;
          if (visit->stage != stage)
            continue;
          last = i;
          n_stays++;
        }
      for (guint i = 0; n_stays > 1 && i < ids->len; i++)
        restart (self, g_array_index (ids, const char *, i), last);
    }
}

/* --- the stays before a reopening */

/* Each reopening costs another pass over the events. */
constexpr guint MAX_KEPT_REOPENINGS = 20;

/* The result for the events of @dispute that come before @end. (transfer full) */
static SafeguardProceedingRuling *
evaluate_before (SafeguardProceedingRuling *self, SafeguardDispute *dispute, SafeguardEvent *end)
{
  SafeguardRecord *whole = SAFEGUARD_RECORD (dispute);
  g_autoptr (SafeguardDispute) part = g_object_new (SAFEGUARD_TYPE_DISPUTE, NULL);
  SafeguardProceedingRuling *earlier = g_object_new (SAFEGUARD_TYPE_DISPUTE_RULING, NULL);
  g_autofree guint *order = safeguard_record_order (whole);
  guint n = safeguard_record_get_n_events (whole);

  safeguard_proceeding_copy (SAFEGUARD_PROCEEDING (part), SAFEGUARD_PROCEEDING (dispute));
  for (guint i = 0; i < n && safeguard_record_peek_event (whole, order[i]) != end; i++)
    safeguard_record_store (SAFEGUARD_RECORD (part), safeguard_record_peek_event (whole, order[i]));
  safeguard_proceeding_ruling_set_up (earlier, self->procedure, SAFEGUARD_PROCEEDING (part),
                                      SAFEGUARD_RULING (self)->at);
  safeguard_dispute_restart_stages (earlier);

  return earlier;
}

void
safeguard_dispute_keep_earlier_clocks (SafeguardDisputeRuling *self, SafeguardDispute *dispute)
{
  SafeguardProceedingRuling *ruling = SAFEGUARD_PROCEEDING_RULING (self);

  for (guint i = 1; i < ruling->progress->visits->len; i++)
    {
      if (!starts_again (get_visit (ruling, i)))
        continue;
      if (self->before_reopenings == NULL)
        self->before_reopenings = g_ptr_array_new_with_free_func (g_object_unref);
      if (self->before_reopenings->len == MAX_KEPT_REOPENINGS)
        return;
      g_ptr_array_add (self->before_reopenings,
                       evaluate_before (ruling, dispute, get_visit (ruling, i)->event));
    }
}

const GPtrArray *
safeguard_dispute_ruling_peek_clocks_of (SafeguardDisputeRuling *self, const SafeguardVisit *visit)
{
  SafeguardProceedingRuling *ruling = SAFEGUARD_PROCEEDING_RULING (self);
  guint index = (guint)(visit - get_visit (ruling, 0)), n_before = 0;

  if (self->before_reopenings == NULL)
    return ruling->clocks.clocks;

  guint next = index + 1;

  while (next < ruling->progress->visits->len && !starts_again (get_visit (ruling, next)))
    next++;
  if (next == ruling->progress->visits->len)
    return ruling->clocks.clocks;
  for (guint i = 1; i <= index && n_before < MAX_KEPT_REOPENINGS; i++)
    n_before += starts_again (get_visit (ruling, i));

  return n_before < self->before_reopenings->len
             ? SAFEGUARD_PROCEEDING_RULING (self->before_reopenings->pdata[n_before])->clocks.clocks
             : NULL;
}
