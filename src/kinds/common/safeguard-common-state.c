/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the code in this folder works out about a result, whatever its kind. */
#include "safeguard-common-internal.h"

void
safeguard_common_state_clear (gpointer state)
{
  SafeguardCommonState *self = state;

  g_clear_pointer (&self->entry_order, safeguard_entry_order_free);
  g_clear_pointer (&self->statements, safeguard_statements_free);
  g_clear_pointer (&self->note_reviews, g_ptr_array_unref);
  g_clear_pointer (&self->doubtful_notes, g_hash_table_unref);
  g_clear_pointer (&self->confirmations, g_ptr_array_unref);
  g_clear_pointer (&self->imports, g_array_unref);
  g_clear_object (&self->all_clocks);
}

const SafeguardHarmUnderReview *
safeguard_harm_under_review_peek (const SafeguardResult *result)
{
  static const SafeguardHarmUnderReview none;
  const SafeguardHarmUnderReview *harm = safeguard_common_state (result)->under_review;

  return harm != NULL ? harm : &none;
}
