/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Stores the severity and steps that a report about a child would call for in an empty record. */
#include "safeguard-first-answer-private.h"
#include "safeguard-list-private.h"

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

/* Either may be NULL, here and below. */
static gboolean
are_same_texts (char **a, char **b)
{
  return a == NULL || b == NULL ? a == b
                                : g_strv_equal ((const char *const *)a, (const char *const *)b);
}

static gboolean
are_same_citations (GListModel *a, GListModel *b)
{
  if (a == b || a == NULL || b == NULL)
    return a == b;
  for (guint i = 0; safeguard_list_peek (a, i) == safeguard_list_peek (b, i); i++)
    if (safeguard_list_peek (a, i) == NULL)
      return TRUE;
  return FALSE;
}

static gboolean
is_same_step (const SafeguardSummaryStep *a, const SafeguardSummaryStep *b)
{
  return g_strcmp0 (a->rule, b->rule) == 0 && g_strcmp0 (a->act, b->act) == 0
         && g_strcmp0 (a->who, b->who) == 0 && g_strcmp0 (a->by, b->by) == 0
         && g_strcmp0 (a->contact, b->contact) == 0 && g_strcmp0 (a->event, b->event) == 0
         && a->due == b->due && a->anywhere == b->anywhere && a->urgency == b->urgency
         && a->is_required == b->is_required && a->can_wait == b->can_wait
         && are_same_citations (a->citations, b->citations) && a->source.step == b->source.step
         && are_same_texts (a->source.facts, b->source.facts)
         && g_strcmp0 (a->source.done, b->source.done) == 0
         && a->source.calls_social_care == b->source.calls_social_care;
}

gboolean
safeguard_asked_step_equal (const SafeguardAskedStep *a, const SafeguardAskedStep *b)
{
  return a == b
         || (is_same_step (a->step, b->step) && g_strcmp0 (a->subject, b->subject) == 0
             && g_strcmp0 (a->name, b->name) == 0 && g_strcmp0 (a->why, b->why) == 0
             && g_strcmp0 (a->like, b->like) == 0 && are_same_texts (a->ended_by, b->ended_by)
             && a->urgency == b->urgency && a->is_emergency == b->is_emergency
             && a->is_part_of_response == b->is_part_of_response);
}

gboolean
safeguard_first_answer_equal (const SafeguardFirstAnswer *a, const SafeguardFirstAnswer *b)
{
  if (a == b)
    return TRUE;
  if (a->steps->len != b->steps->len)
    return FALSE;
  for (guint i = 0; i < a->steps->len; i++)
    if (!safeguard_asked_step_equal (&g_array_index (a->steps, SafeguardAskedStep, i),
                                     &g_array_index (b->steps, SafeguardAskedStep, i)))
      return FALSE;
  return a->severity == b->severity && a->action == b->action && a->urgency == b->urgency
         && are_same_citations (a->citations, b->citations) && g_strcmp0 (a->family, b->family) == 0
         && a->tell_family == b->tell_family && a->names_warning == b->names_warning
         && a->is_set_aside == b->is_set_aside;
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
