/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-level-allegation-private.h"

#include "safeguard-concern-steps-private.h"
#include "safeguard-duty-step-private.h"
#include "safeguard-note-allegation-private.h"
#include "safeguard-summary-step-private.h"
#include "safeguard-text-private.h"

/* The wording in record-steps.yaml, or NULL. @key may be NULL. */
static const char *
word (SafeguardLevelRuling *advice, const char *section, const char *key)
{
  return key != NULL ? safeguard_concern_step_get (advice->thresholds->layers, section, key) : NULL;
}

void
safeguard_level_ruling_replace_accusing_headline (SafeguardLevelRuling *advice,
                                                  SafeguardSummaryParts *out)
{
  if (!safeguard_notes_assume_allegation (advice->assumed))
    return;

  const GPtrArray *steps = safeguard_duty_peek_steps (advice->duty);
  const SafeguardDutyStep *first = steps != NULL && steps->len > 0 ? steps->pdata[0] : NULL;

  if (first == NULL || word (advice, "if-alleged", first->id) == NULL)
    return;
  safeguard_text_replace (&out->headline, word (advice, "if-alleged", "headline"));
  safeguard_text_replace (&out->brief, word (advice, "if-alleged", "short"));
}

void
safeguard_level_ruling_ask_about_allegation (SafeguardLevelRuling *advice,
                                             SafeguardSummaryParts *out)
{
  gboolean has_step = FALSE;

  if (!safeguard_notes_assume_allegation (advice->assumed))
    return;
  for (guint i = 0; i < out->steps->len; i++)
    {
      SafeguardSummaryStep *step = out->steps->pdata[i];
      const char *act = word (advice, "if-alleged", step->rule);
      const char *done = word (advice, "done-if-alleged", step->rule);

      has_step |= act != NULL;
      if (act != NULL)
        safeguard_text_replace (&step->act, act);
      if (done != NULL)
        safeguard_text_replace (&step->source.done, done);
    }
  if (!has_step || out->danger)
    return;
  safeguard_text_take (&out->headline,
                       g_strconcat (out->headline,
                                    g_str_has_suffix (out->headline, ".") ? " " : ". ",
                                    word (advice, "if-alleged", "ask"), NULL));
}
