/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Events that the stages' timescales use, but that are not acts, such as a hospital's report. A
 * record accepts them, and they do not change its stage. */
#include "safeguard-procedure-inside-private.h"

#include <string.h>

#include "safeguard-stage-event-private.h"

static gboolean
lists (const SafeguardNode *texts, const char *text)
{
  return texts != NULL
         && (g_strcmp0 (texts->text, text) == 0 || safeguard_node_list_has (texts, text));
}

/* Whether it is another word for an act. Records that use it mean that act. */
static gboolean
is_other_word (const SafeguardProcedure *self, const char *section, const char *event)
{
  g_autofree char *path = g_strconcat (section, ".acts", NULL);

  for (guint i = 0; i < self->acts->len; i++)
    {
      const SafeguardActRule *act = g_ptr_array_index (self->acts, i);

      if (act->also != NULL && g_strv_contains ((const char *const *)act->also, event))
        return TRUE;
    }
  for (guint i = 0; i < safeguard_layers_get_n_packs (self->layers); i++)
    {
      const SafeguardNode *acts
          = safeguard_pack_find (safeguard_layers_get_pack (self->layers, i), path);

      SAFEGUARD_NODE_FOREACH (act, acts)
        if (lists (safeguard_node_get (act, "also"), event))
          return TRUE;
    }

  return FALSE;
}

static void
take_event (SafeguardProcedure *self, const char *section, const char *event)
{
  if (event == NULL || safeguard_index_find (self->act_by_id, event) != SAFEGUARD_NOWHERE
      || safeguard_stage_event_parse (event).stage != NULL || is_other_word (self, section, event))
    return;

  SafeguardActRule *act = safeguard_act_rule_new (event);

  g_strdelimit (act->name, "-", ' ');
  act->role = SAFEGUARD_ACT_REMARK;
  act->repeats = TRUE;
  act->undeclared = TRUE;
  safeguard_procedure_take_act (self, act);
}

static void
take_events (SafeguardProcedure *self, const char *section, char **events)
{
  for (guint i = 0; events[i] != NULL; i++)
    take_event (self, section, events[i]);
}

static void
take_events_of (SafeguardProcedure *self, const char *section, const char *clock)
{
  const SafeguardTimescaleRule *rule
      = clock != NULL ? safeguard_timescales_find (self->timescales, clock, NULL) : NULL;

  for (; rule != NULL; rule = rule->national)
    {
      take_events (self, section, rule->start.events);
      take_event (self, section, rule->latest_starts);
      take_events (self, section, rule->met_by);
      take_events (self, section, rule->falls_away);
      take_events (self, section, rule->stands_again);
      take_event (self, section, rule->paused_by);
      take_event (self, section, rule->resumed_by);
    }
}

gboolean
safeguard_procedure_is_step_of (const SafeguardTimescaleRule *rule, const char *stage)
{
  const SafeguardNode *node = safeguard_timescale_rule_find_told (rule, "stage");

  return node != NULL && g_strcmp0 (safeguard_node_say (node, "stage"), stage) == 0;
}

void
safeguard_procedure_name_events (SafeguardProcedure *self, const char *section, GArray *stages)
{
  g_autoptr (GPtrArray) steps = g_ptr_array_new (); /* the few timescales that belong to a stage */

  for (guint i = 0; stages->len > 0 && i < safeguard_timescales_get_n (self->timescales); i++)
    {
      const SafeguardTimescaleRule *rule = safeguard_timescales_peek_nth (self->timescales, i);

      if (safeguard_timescale_rule_find_told (rule, "stage") != NULL)
        g_ptr_array_add (steps, (gpointer)rule);
    }
  for (guint i = 0; i < stages->len; i++)
    {
      const SafeguardNode *clocks
          = safeguard_node_get (g_array_index (stages, SafeguardRule, i).node, "clocks");

      for (guint j = 0; j < steps->len; j++)
        {
          const SafeguardTimescaleRule *rule = g_ptr_array_index (steps, j);

          if (safeguard_procedure_is_step_of (rule, g_array_index (stages, SafeguardRule, i).id))
            take_events_of (self, section, rule->id);
        }
      if (clocks == NULL)
        continue;
      take_events_of (self, section, clocks->text);
      SAFEGUARD_NODE_FOREACH (clock, clocks)
        take_events_of (self, section, clock->text);
    }
}
