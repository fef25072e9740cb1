/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Parts of the summary of an answer that is not a ruling. */
#include "safeguard-summary-answer-private.h"

#include "safeguard-phrase-private.h"

const char *const safeguard_danger_steps[3]
    = {"danger-call", "danger-ambulance", "danger-social-care"};

void
safeguard_answer_summary_set_source (SafeguardSummaryParts *parts, SafeguardSummary *other)
{
  parts->basis = safeguard_summary_get_basis (other);
  safeguard_summary_clear_rule (parts);
  parts->rule = g_strdup (safeguard_summary_get_rule (other));
}

void
safeguard_answer_summary_take_answer (SafeguardSummaryParts *parts,
                                      char *answer,
                                      gboolean is_danger)
{
  if (!is_danger)
    {
      parts->headline = answer;
      return;
    }
  if (answer != NULL)
    g_ptr_array_insert (parts->notices, 0, answer);
  g_free (parts->brief);
  parts->danger = TRUE;
  parts->conditional = FALSE;
  parts->urgency = SAFEGUARD_URGENCY_NOW;
  parts->brief = g_strdup (safeguard_phrase (safeguard_danger_steps[0]));
  parts->headline = g_strdup (safeguard_phrase ("danger-named"));
  for (guint i = 0; i < G_N_ELEMENTS (safeguard_danger_steps); i++)
    g_ptr_array_insert (parts->steps, (int)i,
                        safeguard_summary_step_new (safeguard_phrase (safeguard_danger_steps[i]),
                                                    NULL, NULL, 0, NULL));
}

SafeguardSummaryParts
safeguard_answer_summary_begin (void)
{
  return (SafeguardSummaryParts){.urgency = SAFEGUARD_URGENCY_NEXT,
                                 .basis = SAFEGUARD_BASIS_GUIDANCE,
                                 .notices = g_ptr_array_new (),
                                 .steps = g_ptr_array_new ()};
}
