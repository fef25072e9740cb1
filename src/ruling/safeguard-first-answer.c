/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Stores the severity and steps that a report about a child would call for in an empty record. */
#include "safeguard-first-answer-private.h"

const char *const safeguard_severity_ids[]
    = {"none", "early-help", "need", "possible-harm", "suspected-harm", "significant-harm", NULL};

static void
clear_step (gpointer data)
{
  SafeguardAskedStep *asked = data;

  g_object_unref (asked->step);
  g_free (asked->subject);
  g_free (asked->name);
  g_free (asked->why);
  g_strfreev (asked->ended_by);
}

static void
clear_answer (gpointer data)
{
  SafeguardFirstAnswer *self = data;

  g_array_unref (self->steps);
  g_clear_object (&self->citations);
  g_free (self->family);
}

SafeguardFirstAnswer *
safeguard_first_answer_new (void)
{
  SafeguardFirstAnswer *self = g_atomic_rc_box_new0 (SafeguardFirstAnswer);

  self->steps = g_array_new (FALSE, FALSE, sizeof (SafeguardAskedStep));
  g_array_set_clear_func (self->steps, clear_step);
  return self;
}

SafeguardFirstAnswer *
safeguard_first_answer_ref (SafeguardFirstAnswer *self)
{
  return g_atomic_rc_box_acquire (self);
}

void
safeguard_first_answer_unref (gpointer self)
{
  g_atomic_rc_box_release_full (self, clear_answer);
}

const SafeguardAskedStep *
safeguard_first_answer_find (const SafeguardFirstAnswer *self, const char *id)
{
  for (guint i = 0; i < self->steps->len; i++)
    {
      const SafeguardAskedStep *asked = &g_array_index (self->steps, SafeguardAskedStep, i);

      if (g_str_equal (asked->step->rule, id) || g_strcmp0 (asked->like, id) == 0)
        return asked;
    }
  return NULL;
}

gboolean
safeguard_summary_step_waits (const SafeguardSummaryStep *step)
{
  const SafeguardDutyStep *rule = step->source.step;

  return rule != NULL && rule->clock != NULL && rule->counts_from == NULL
         && (rule->by == NULL || rule->done_by != NULL);
}
