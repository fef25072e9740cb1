/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-level-death-private.h"

#include "safeguard-concern-steps-private.h"
#include "safeguard-duty-step-private.h"
#include "safeguard-summary-notices-private.h"
#include "safeguard-summary-step-private.h"
#include "safeguard-text-private.h"

gboolean
safeguard_level_ruling_child_has_died (SafeguardLevelRuling *self)
{
  int fact = safeguard_vocabulary_find (self->thresholds->vocabulary, "child-died");

  return fact != SAFEGUARD_NO_FACT
         && safeguard_facts_get_flag (self->facts, (guint)fact) == SAFEGUARD_TRUTH_PRESENT;
}

const char *
safeguard_step_word_after_death (const SafeguardLayers *layers, const char *step)
{
  return step != NULL ? safeguard_concern_step_get (layers, "after-death", step) : NULL;
}

const char *
safeguard_level_ruling_find_death_headline (SafeguardLevelRuling *self)
{
  const GPtrArray *steps = safeguard_duty_peek_steps (self->duty);

  if (steps == NULL || steps->len == 0 || !safeguard_level_ruling_child_has_died (self))
    return NULL;

  const SafeguardDutyStep *first = steps->pdata[0];
  gboolean is_now = safeguard_duty_peek_urgency (self->duty) == SAFEGUARD_URGENCY_NOW;

  /* The short headline for an emergency names the service, and does not mention the child. */
  if (self->harm.danger == SAFEGUARD_ANSWER_YES)
    return safeguard_duty_peek_texts (self->duty)->brief;

  return safeguard_concern_step_get (self->thresholds->layers,
                                     is_now ? "now-after-death" : "today-after-death", first->id);
}

void
safeguard_summary_word_after_death (SafeguardSummaryParts *self, const SafeguardLayers *layers)
{
  const char *family = safeguard_concern_step_get (layers, "review-after-death", "family");

  if (self->danger && family != NULL)
    safeguard_summary_set_family (self, family, self->tell_family);
  safeguard_summary_word_notices_after_death (self);
}

void
safeguard_level_ruling_word_after_death (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  if (!safeguard_level_ruling_child_has_died (self))
    return;
  safeguard_summary_word_after_death (out, self->thresholds->layers);
  for (guint i = 0; i < out->steps->len; i++)
    {
      SafeguardSummaryStep *step = out->steps->pdata[i];
      const char *text = safeguard_step_word_after_death (self->thresholds->layers, step->rule);

      if (text != NULL)
        safeguard_text_replace (&step->act, text);
    }
}
