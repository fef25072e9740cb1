/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Takes England's rules out of a result for a child who is somewhere else. */
#include "safeguard-level-outside-england-private.h"

#include "safeguard-finding-equal-private.h"
#include "safeguard-layers-place-private.h"
#include "safeguard-level-ruling-private.h"
#include "safeguard-list-private.h"

#define NO_DUTIES "safeguard-no-duties"

/* (transfer full) */
static GListModel *
list_danger (SafeguardRuling *ruling)
{
  g_autoptr (GListModel) findings = safeguard_ruling_get_findings (ruling);
  GPtrArray *kept = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < g_list_model_get_n_items (findings); i++)
    if (safeguard_finding_is_danger (safeguard_list_peek (findings, i)))
      g_ptr_array_add (kept, g_object_ref (safeguard_list_peek (findings, i)));

  return safeguard_list_new_take (SAFEGUARD_TYPE_FINDING, kept);
}

void
safeguard_level_ruling_drop_englands_rules (SafeguardLevelRuling *self)
{
  SafeguardRuling *ruling = SAFEGUARD_RULING (self);

  if (!safeguard_layers_are_outside_england (ruling->layers))
    return;
  if (ruling->checked_summary == NULL)
    {
      SafeguardSummaryParts parts;

      safeguard_ruling_write_summary (ruling, &parts);
      ruling->checked_summary = g_memdup2 (&parts, sizeof parts);
    }

  g_autoptr (GListModel) danger = list_danger (ruling);
  g_autoptr (GListModel) no_clocks = safeguard_list_new_empty (SAFEGUARD_TYPE_CLOCK);

  safeguard_ruling_set_clocks (ruling, no_clocks);
  g_set_object (&ruling->findings, danger);
  g_object_set_data_full (G_OBJECT (self), NO_DUTIES,
                          safeguard_list_new_empty (SAFEGUARD_TYPE_DUTY), g_object_unref);
}

GListModel *
safeguard_level_ruling_peek_no_duties (SafeguardLevelRuling *self)
{
  return safeguard_layers_are_outside_england (SAFEGUARD_RULING (self)->layers)
             ? g_object_get_data (G_OBJECT (self), NO_DUTIES)
             : NULL;
}
