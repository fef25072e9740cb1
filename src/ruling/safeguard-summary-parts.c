/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The parts of a summary that is being written. */
#include "safeguard-summary-step-private.h"

void
safeguard_summary_parts_init (SafeguardSummaryParts *self)
{
  *self = (SafeguardSummaryParts){.notices = g_ptr_array_new (), .steps = g_ptr_array_new ()};
}

static gpointer
copy_text (gconstpointer text, gpointer unused)
{
  return g_strdup (text);
}

static GPtrArray *
copy_texts (GPtrArray *texts)
{
  return texts != NULL ? g_ptr_array_copy (texts, copy_text, NULL) : NULL;
}

SafeguardSummaryParts
safeguard_summary_parts_copy (const SafeguardSummaryParts *self)
{
  SafeguardSummaryParts copy = *self;

  copy.brief = g_strdup (self->brief);
  copy.headline = g_strdup (self->headline);
  copy.family = g_strdup (self->family);
  copy.why = g_strdup (self->why);
  copy.rule = g_strdup (self->rule);
  copy.notices = copy_texts (self->notices);
  copy.safety_notices = copy_texts (self->safety_notices);
  copy.caveats = copy_texts (self->caveats);
  copy.row_names = copy_texts (self->row_names);
  copy.rows = copy_texts (self->rows);
  copy.steps = g_ptr_array_new ();
  copy.limits = NULL;

  return copy;
}

static void
free_array (GPtrArray *array, GDestroyNotify free_element)
{
  if (array == NULL)
    return;
  g_ptr_array_set_free_func (array, free_element);
  g_ptr_array_unref (array);
}

void
safeguard_summary_parts_clear (SafeguardSummaryParts *self)
{
  g_free (self->brief);
  g_free (self->headline);
  g_free (self->family);
  g_free (self->why);
  g_free (self->rule);
  free_array (self->notices, g_free);
  free_array (self->safety_notices, g_free);
  free_array (self->caveats, g_free);
  free_array (self->row_names, g_free);
  free_array (self->rows, g_free);
  free_array (self->steps, g_object_unref);
  g_clear_object (&self->limits);
  *self = (SafeguardSummaryParts){0};
}

static void
add_to_group (SafeguardSummaryParts *self, GPtrArray **group, const char *notice)
{
  if (notice == NULL)
    return;
  if (*group == NULL)
    *group = g_ptr_array_new_with_free_func (g_free);
  g_ptr_array_add (*group, g_strdup (notice));
  safeguard_summary_add_notice (self, notice);
}

void
safeguard_summary_add_safety_notice (SafeguardSummaryParts *self, const char *notice)
{
  add_to_group (self, &self->safety_notices, notice);
}

void
safeguard_summary_add_caveat (SafeguardSummaryParts *self, const char *notice)
{
  add_to_group (self, &self->caveats, notice);
}

void
safeguard_summary_identify_step (SafeguardSummaryParts *parts,
                                 const char *rule,
                                 const char *event,
                                 SafeguardUrgency urgency)
{
  SafeguardSummaryStep *step = parts->steps->pdata[parts->steps->len - 1];

  g_free (step->rule);
  g_free (step->event);
  step->rule = g_strdup (rule);
  step->event = g_strdup (event);
  step->urgency = urgency;
}
