/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The parts of a summary that is being written. */
#include "safeguard-summary-step-private.h"

#include "safeguard-phrase-private.h"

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
  if (self->why_source.citation != NULL)
    g_object_ref (self->why_source.citation);
  copy.rule = g_strdup (self->rule);
  copy.rule_source = self->rule_source != NULL ? g_object_ref (self->rule_source) : NULL;
  copy.level = g_strdup (self->level);
  copy.notices = g_ptr_array_new ();
  copy.notice_kinds = NULL;
  safeguard_summary_merge_notices (&copy, self);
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
  safeguard_summary_set_why (self, NULL, NULL);
  g_free (self->level);
  safeguard_summary_clear_rule (self);
  free_array (self->notices, g_free);
  g_clear_pointer (&self->notice_kinds, g_hash_table_unref);
  free_array (self->row_names, g_free);
  free_array (self->rows, g_free);
  free_array (self->steps, g_object_unref);
  g_clear_object (&self->limits);
  *self = (SafeguardSummaryParts){0};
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

void
safeguard_summary_add_step (SafeguardSummaryParts *self,
                            const char *act,
                            const char *who,
                            const char *by,
                            SafeguardDayNumber due)
{
  g_ptr_array_add (self->steps, safeguard_summary_step_new (act, who, by, due, NULL));
}

void
safeguard_summary_keep_steps (SafeguardSummaryParts *self, guint n)
{
  while (self->steps->len > n)
    g_object_unref (g_ptr_array_steal_index (self->steps, self->steps->len - 1));
}

void
safeguard_summary_sort_steps (SafeguardSummaryParts *self)
{
  for (guint i = 1; i < self->steps->len; i++)
    {
      SafeguardDayNumber due = SAFEGUARD_SUMMARY_STEP (self->steps->pdata[i])->due;
      guint place = 0;

      while (place < i && SAFEGUARD_SUMMARY_STEP (self->steps->pdata[place])->due <= due)
        place++;
      if (due != 0 && place < i)
        g_ptr_array_insert (self->steps, (int)place, g_ptr_array_steal_index (self->steps, i));
    }
}

void
safeguard_summary_add_open (SafeguardSummaryParts *self, const char *says)
{
  if (says != NULL)
    g_ptr_array_add (self->notices,
                     safeguard_phrase_fill ("summary-left-open", "says", says, (char *)NULL));
}

void
safeguard_summary_set_headline (SafeguardSummaryParts *self,
                                const char *headline,
                                const char *brief)
{
  g_free (self->headline);
  g_free (self->brief);
  self->headline = g_strdup (safeguard_phrase (headline));
  self->brief = brief != NULL ? g_strdup (safeguard_phrase (brief)) : NULL;
}

void
safeguard_summary_set_family (SafeguardSummaryParts *self,
                              const char *text,
                              SafeguardTellFamily tell)
{
  g_free (self->family);
  self->family = g_strdup (text);
  self->tell_family = tell;
}
