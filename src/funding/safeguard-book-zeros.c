/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Amounts that were recorded as 0. The ledger has no entry for them, but they are known. */
#include "safeguard-book-private.h"

gboolean
safeguard_book_has_zero (const SafeguardBook *self, SafeguardZeroKind kind, guint index, gint year)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardZero, zero, self->zeros)
    if (zero->kind == kind && zero->index == index && zero->year == year)
      return TRUE;

  return FALSE;
}

static void
add (SafeguardBook *self, SafeguardZeroKind kind, int index, gint year)
{
  SafeguardZero zero = {kind, (guint)index, year};

  if (!safeguard_book_has_zero (self, kind, zero.index, year))
    g_array_append_val (self->zeros, zero);
}

void
safeguard_book_add_zero (SafeguardBook *self, const SafeguardFundAct *act, int heading)
{
  gint year = safeguard_fund_act_get_year (act);

  if (act->type == SAFEGUARD_FUND_PLEDGED)
    {
      for (gint i = 0; i < act->years; i++)
        add (self, SAFEGUARD_ZERO_PLEDGED, act->contributor, year + i);
      return;
    }
  add (self, SAFEGUARD_ZERO_HEADING, heading, safeguard_fund_act_get_day_year (act));
  if (act->contributor >= 0
      && safeguard_funding_get_contributor (self->funding, (guint)act->contributor)->heading
             == heading)
    add (self, SAFEGUARD_ZERO_PAID, act->contributor, year);
}
