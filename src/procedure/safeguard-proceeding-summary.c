/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Turns a matter's current stage into a step of the summary. */
#include "safeguard-proceeding-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-limit-screen-private.h"
#include "safeguard-list-private.h"
#include "safeguard-screen-private.h"
#include "safeguard-stage-private.h"

#include <string.h>

static gboolean
is_clock_of (const SafeguardStageRule *stage, SafeguardClock *clock)
{
  for (guint i = 0; i < stage->clocks->len; i++)
    if (strcmp (g_array_index (stage->clocks, const char *, i), safeguard_clock_get_id (clock))
        == 0)
      return TRUE;

  return FALSE;
}

/* Only a review lists steps apart from its due date. */
static gboolean
has_steps (SafeguardProceedingRuling *self)
{
  return g_str_has_prefix (safeguard_procedure_get_place (self->procedure), "reviews/");
}

/* A step inside a review never takes the headline from the review's own due date. */
static gboolean
may_lead (SafeguardProceedingRuling *self, SafeguardClock *clock)
{
  return safeguard_summary_is_owed (clock)
         && (!has_steps (self) || safeguard_timescale_rule_tell (clock->rule, "stage") == NULL);
}

/* The stage's dated duty, or NULL if its source sets none. */
static SafeguardClock *
find_clock (SafeguardProceedingRuling *self, const SafeguardStageRule *stage)
{
  for (guint i = 0; i < self->clocks.clocks->len; i++)
    {
      SafeguardClock *clock = g_ptr_array_index (self->clocks.clocks, i);

      if (may_lead (self, clock) && is_clock_of (stage, clock))
        return clock;
    }

  return NULL;
}

SafeguardClock *
safeguard_proceeding_ruling_find_stage_clock (SafeguardProceedingRuling *self)
{
  if (self->progress->stage == SAFEGUARD_NO_STAGE)
    return NULL;

  const SafeguardStageRule *stage
      = safeguard_procedure_get_stage (self->procedure, (guint)self->progress->stage);
  SafeguardClock *found = find_clock (self, stage);

  for (guint i = 0; found == NULL && i < self->clocks.clocks->len; i++)
    {
      SafeguardClock *clock = g_ptr_array_index (self->clocks.clocks, i);

      if (safeguard_clock_is_open_suggestion (clock) && is_clock_of (stage, clock))
        found = clock;
    }

  return found;
}

SafeguardClock *
safeguard_proceeding_ruling_add_stage (SafeguardProceedingRuling *self,
                                       const char *by,
                                       SafeguardSummaryParts *out)
{
  if (self->progress->stage == SAFEGUARD_NO_STAGE)
    return NULL;

  const SafeguardStageRule *stage
      = safeguard_procedure_get_stage (self->procedure, (guint)self->progress->stage);
  const char *act = self->progress->task != NULL ? self->progress->task
                                                 : safeguard_node_say (stage->node, "do");
  g_autofree char *holder = safeguard_proceeding_ruling_get_holder_name (self);
  SafeguardClock *clock = find_clock (self, stage);
  SafeguardDayNumber day = clock != NULL ? clock->dates.due.day : 0;
  g_autofree char *due = day != 0 ? safeguard_summary_say_by (clock) : g_strdup (by);

  if (day != 0)
    safeguard_summary_rest_on (out, SAFEGUARD_RULING (self)->layers, clock);
  safeguard_screen_add_rule (out, act != NULL ? act : stage->name, *holder != '\0' ? holder : NULL,
                             due, day, NULL);

  return clock;
}

/* A duty that is due before the stage's own comes first. @stage_clock may be NULL. */
static SafeguardClock *
find_sooner (SafeguardProceedingRuling *self, SafeguardClock *stage_clock)
{
  SafeguardClock *found = stage_clock;

  for (guint i = 0; i < self->clocks.clocks->len; i++)
    {
      SafeguardClock *clock = g_ptr_array_index (self->clocks.clocks, i);

      if (may_lead (self, clock) && (found == NULL || clock->dates.due.day < found->dates.due.day))
        found = clock;
    }

  return found;
}

static void
add_other_clocks (SafeguardProceedingRuling *self,
                  SafeguardClock *stage_clock,
                  SafeguardSummaryParts *out)
{
  GPtrArray *others = g_ptr_array_new ();

  for (guint i = 0; i < self->clocks.clocks->len; i++)
    if (g_ptr_array_index (self->clocks.clocks, i) != stage_clock
        && may_lead (self, g_ptr_array_index (self->clocks.clocks, i)))
      g_ptr_array_add (others, g_object_ref (g_ptr_array_index (self->clocks.clocks, i)));

  g_autoptr (GListModel) list = safeguard_list_new_take (SAFEGUARD_TYPE_CLOCK, others);
  safeguard_summary_add_clocks (out, SAFEGUARD_RULING (self)->layers, list);
}

static void
summarise_clock (SafeguardProceedingRuling *self, SafeguardClock *clock, SafeguardSummaryParts *out)
{
  g_autofree char *due = safeguard_summary_say_by (clock);
  gboolean today = clock->dates.due.day == SAFEGUARD_RULING (self)->at.day;

  safeguard_limit_tell_headline (out, clock->rule, clock, due);
  out->urgency = today || safeguard_clock_get_state (clock) == SAFEGUARD_CLOCK_STATE_OVERDUE
                     ? SAFEGUARD_URGENCY_TODAY
                     : SAFEGUARD_URGENCY_BY;
}

SafeguardClock *
safeguard_proceeding_ruling_find_soonest (SafeguardProceedingRuling *self)
{
  const SafeguardStageRule *stage
      = safeguard_procedure_get_stage (self->procedure, (guint)self->progress->stage);

  return find_sooner (self, find_clock (self, stage));
}

gboolean
safeguard_proceeding_ruling_tell_day (SafeguardProceedingRuling *self, SafeguardSummaryParts *out)
{
  SafeguardClock *clock = safeguard_proceeding_ruling_find_soonest (self);

  if (clock != NULL)
    summarise_clock (self, clock, out);

  return clock != NULL;
}

void
safeguard_proceeding_ruling_tell_stage (SafeguardProceedingRuling *self,
                                        const char *by,
                                        SafeguardSummaryParts *out)
{
  const SafeguardStageRule *stage
      = safeguard_procedure_get_stage (self->procedure, (guint)self->progress->stage);
  SafeguardClock *own = find_clock (self, stage);
  SafeguardClock *clock = find_sooner (self, own);

  out->urgency = SAFEGUARD_URGENCY_NEXT;
  if (clock != own)
    add_other_clocks (self, own, out);
  safeguard_proceeding_ruling_add_stage (self, by, out);
  if (clock == own)
    add_other_clocks (self, own, out);
  safeguard_summary_set_why (out, stage->name, stage->citations);
  out->headline = g_strdup (stage->name);
  if (clock != NULL)
    summarise_clock (self, clock, out);
}
