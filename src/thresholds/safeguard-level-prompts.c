/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Fits a concern's headline and first question to the sign that was reported.
 *
 * A mild answer starts with a general question about harm. That does not suit every child, such as
 * one who is absent or not yet born, so a sign can have its own `prompt`. */
#include "safeguard-level-prompts-private.h"

#include "safeguard-duty-step-private.h"
#include "safeguard-text-private.h"

static const SafeguardSignPrompt *
find_question (SafeguardLevelRuling *self)
{
  /* Words that were not understood may describe something else too. */
  if (self->nothing_fits || safeguard_level_ruling_is_unclear (self)
      || (self->duty != NULL && !safeguard_level_ruling_asks_before_low (self)))
    return NULL;

  const SafeguardSignPrompt *prompt
      = safeguard_duties_find_prompt (self->thresholds->duties, self->in_law, FALSE);

  /* A note may describe something else too, so it cannot wait. Nor can a social worker, because
   * social care decides on every contact on the day that it arrives. */
  gboolean can_wait
      = self->duty == NULL && self->assumed == NULL
        && safeguard_level_ruling_get_audience (self) != SAFEGUARD_AUDIENCE_SOCIAL_WORKER;

  return prompt != NULL && prompt->is_routine && !can_wait ? NULL : prompt;
}

void
safeguard_level_ruling_fit_headline (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  const SafeguardSignPrompt *prompt = find_question (self);

  /* A note has its own headline. */
  if (prompt == NULL || self->assumed != NULL)
    return;
  safeguard_text_replace (&out->headline, prompt->headline);
  if (prompt->is_routine)
    out->urgency = SAFEGUARD_URGENCY_NEXT;
}

static void
make_routine (SafeguardSummaryStep *step)
{
  safeguard_text_replace (&step->by, "as soon as you can");
  step->urgency = SAFEGUARD_URGENCY_NEXT;
}

void
safeguard_level_ruling_fit_question (SafeguardLevelRuling *self, SafeguardSummaryStep *step)
{
  const SafeguardSignPrompt *prompt = find_question (self);

  /* A sign's question may say to tell social care, so it does not suit a social worker. */
  if (prompt == NULL
      || safeguard_level_ruling_get_audience (self) == SAFEGUARD_AUDIENCE_SOCIAL_WORKER)
    return;
  safeguard_text_replace (&step->act, prompt->act);
  if (prompt->is_routine)
    make_routine (step);
}

void
safeguard_level_ruling_fit_general_steps (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  const SafeguardSignPrompt *prompt = find_question (self);

  if (prompt == NULL || !prompt->is_routine)
    return;
  for (guint i = 0; i < out->steps->len; i++)
    {
      SafeguardSummaryStep *step = out->steps->pdata[i];

      if (step->rule != NULL && step->source.step == NULL)
        make_routine (step);
    }
}

void
safeguard_level_ruling_lead_with_sign (SafeguardLevelRuling *self, SafeguardSummaryParts *out)
{
  const SafeguardSignPrompt *prompt
      = safeguard_duties_find_prompt (self->thresholds->duties, self->in_law, TRUE);
  SafeguardSummaryStep *step
      = prompt != NULL ? safeguard_summary_find_step (out, prompt->step) : NULL;
  guint place = 0;

  if (step == NULL || step->urgency <= out->urgency)
    return;
  g_ptr_array_find (out->steps, step, &place);
  g_ptr_array_insert (out->steps, 0, g_ptr_array_steal_index (out->steps, place));
  out->urgency = step->urgency;
  out->conditional = FALSE;
  safeguard_text_replace (&out->headline, prompt->headline);
  safeguard_text_replace (&out->brief, NULL);
}
