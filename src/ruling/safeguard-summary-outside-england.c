/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Rewords a summary for a child who is outside England. */
#include "safeguard-summary-outside-england-private.h"

#include "safeguard-layers-place-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-summary-step-private.h"

/* Removes the steps that depend on England's law, and keeps their urgency. Returns the position of
 * the first one, which is where the call to local services goes. */
static guint
remove_english_steps (SafeguardSummaryParts *self)
{
  guint first = self->steps->len;

  /* In danger, the first step is the call to 999. */
  for (guint i = self->steps->len; i > (self->danger ? 1 : 0); i--)
    {
      SafeguardSummaryStep *step = g_ptr_array_index (self->steps, i - 1);

      if (safeguard_summary_step_is_anywhere (step))
        continue;
      if (step->urgency == SAFEGUARD_URGENCY_NOW)
        self->urgency = SAFEGUARD_URGENCY_NOW;
      g_object_unref (g_ptr_array_steal_index (self->steps, i - 1));
      first = i - 1;
    }

  return first;
}

void
safeguard_summary_reword_outside_england (SafeguardSummaryParts *self,
                                          const SafeguardLayers *layers)
{
  const SafeguardPlaceNote *place = safeguard_layers_get_place (layers);
  guint position = remove_english_steps (self);
  gboolean is_now = self->danger || self->urgency == SAFEGUARD_URGENCY_NOW;
  const char *headline = is_now                                     ? "outside-now"
                         : self->urgency == SAFEGUARD_URGENCY_TODAY ? "outside-today"
                                                                    : "outside-if-concerned";
  const char *act = safeguard_phrase (place->is_outside_uk ? "outside-uk-step" : "outside-step");

  safeguard_summary_remove_notices (self);
  safeguard_summary_remove_rows (self);
  safeguard_summary_set_why (self, NULL, NULL);
  /* Keep a warning not to tell the family. Other advice about them describes England's process. */
  if (!self->danger && self->tell_family == SAFEGUARD_TELL_FAMILY_YES)
    safeguard_summary_set_family (self, safeguard_phrase ("outside-family"), self->tell_family);
  safeguard_summary_clear_rule (self);
  self->rule = safeguard_phrase_fill ("outside-rule", "nation", place->nation, (char *)NULL);
  self->basis = SAFEGUARD_BASIS_MODEL;
  safeguard_summary_add_safety_notice (self, place->says);
  if (!self->danger)
    {
      self->conditional = FALSE;
      self->layout.headline_has_step = self->layout.headline_has_time = FALSE;
      safeguard_summary_set_headline (self, headline, headline);
      safeguard_summary_add_safety_notice (self, safeguard_phrase ("outside-danger"));
    }

  SafeguardSummaryStep *call
      = safeguard_summary_step_new (act, NULL, is_now ? "now" : "today", 0, place->contact);

  call->urgency = is_now ? SAFEGUARD_URGENCY_NOW : SAFEGUARD_URGENCY_TODAY;
  call->rule = g_strdup ("tell-local-services");
  g_ptr_array_insert (self->steps, (int)position, call);
}
