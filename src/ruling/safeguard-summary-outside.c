/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-summary-outside-private.h"

#include "safeguard-layers-place-private.h"
#include "safeguard-phrase-private.h"

/* @items may be NULL. The lists of a summary have no free function of their own. */
static void
keep_first (GPtrArray *items, guint n, GDestroyNotify free_item)
{
  while (items != NULL && items->len > n)
    free_item (g_ptr_array_steal_index (items, items->len - 1));
}

void
safeguard_summary_reword_outside_england (SafeguardSummaryParts *self,
                                          const SafeguardLayers *layers)
{
  const SafeguardPlaceNote *place = safeguard_layers_get_place (layers);
  gboolean is_now = self->danger || self->urgency == SAFEGUARD_URGENCY_NOW;
  const char *headline = is_now                                     ? "outside-now"
                         : self->urgency == SAFEGUARD_URGENCY_TODAY ? "outside-today"
                                                                    : "outside-if-concerned";

  keep_first (self->notices, 0, g_free);
  /* In danger, the first step is the call to 999. */
  keep_first (self->steps, self->danger ? 1 : 0, g_object_unref);
  keep_first (self->row_names, 0, g_free);
  keep_first (self->rows, 0, g_free);
  g_clear_pointer (&self->why, g_free);
  /* Keep a warning not to tell the family. Other advice about them describes England's process. */
  if (!self->danger && self->tell_family == SAFEGUARD_TELL_FAMILY_YES)
    safeguard_summary_set_family (self, safeguard_phrase ("outside-family"), self->tell_family);
  g_free (self->rule);
  self->rule = safeguard_phrase_fill ("outside-rule", "nation", place->nation, (char *)NULL);
  self->basis = SAFEGUARD_BASIS_MODEL;
  safeguard_summary_add_notice (self, place->says);
  if (!self->danger)
    {
      self->conditional = FALSE;
      safeguard_summary_set_headline (self, headline, headline);
      safeguard_summary_add_notice (self, safeguard_phrase ("outside-danger"));
    }
  g_ptr_array_add (self->steps,
                   safeguard_summary_step_new (safeguard_phrase ("outside-step"), NULL,
                                               is_now ? "now" : "today", 0, place->contact));
}
