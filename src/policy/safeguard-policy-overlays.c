/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What overlays do to a policy: points decided, rules replaced, rules switched off. */
#include "safeguard-policy-show-private.h"

#include "safeguard-list-private.h"
#include "safeguard-local-decision-private.h"

static void
write_replaced (gpointer item, SafeguardJson *builder)
{
  const SafeguardReplaced *rule = item;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "rule", rule->path);
  safeguard_json_add_text (builder, "edition", rule->edition);
  safeguard_json_add_text (builder, "in_place_of", rule->below);
  safeguard_json_end_object (builder);
}

static void
write_switched_off (const SafeguardSwitchedOff *rule, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "rule", rule->id);
  safeguard_json_add_text (builder, "edition", safeguard_pack_get_id (rule->pack));
  safeguard_json_add_text (builder, "reason", rule->reason);
  safeguard_json_end_object (builder);
}

void
safeguard_policy_write_overlays (SafeguardPolicy *self, SafeguardJson *builder)
{
  SafeguardLayers *layers = safeguard_policy_peek_layers (self);
  g_autoptr (GListModel) decided = safeguard_policy_get_decided (self);
  g_autoptr (GArray) off = safeguard_layers_list_switched_off (layers);

  safeguard_json_add_list (builder, "decided", decided, safeguard_local_decision_write);
  safeguard_json_add_items (builder, "replaced", safeguard_layers_get_replaced (layers),
                            write_replaced);
  safeguard_json_begin_list (builder, "switched_off");
  for (guint i = 0; i < off->len; i++)
    write_switched_off (&g_array_index (off, SafeguardSwitchedOff, i), builder);
  safeguard_json_end_array (builder);
}

/* A list of due dates must say if a timescale is switched off, or its absence would go
 * unnoticed. */
void
safeguard_policies_write_clocks_off (const GPtrArray *policies, SafeguardJson *builder)
{
  g_autoptr (GHashTable) written = g_hash_table_new (NULL, NULL);

  safeguard_json_begin_list (builder, "switched_off");
  for (guint i = 0; i < policies->len; i++)
    {
      g_autoptr (GArray) off = safeguard_layers_list_switched_off (
          safeguard_policy_peek_layers (g_ptr_array_index (policies, i)));

      for (guint j = 0; j < off->len; j++)
        {
          const SafeguardSwitchedOff *rule = &g_array_index (off, SafeguardSwitchedOff, j);

          if (g_strcmp0 (rule->section, "timescales") == 0
              && g_hash_table_add (written, (gpointer)rule->off))
            write_switched_off (rule, builder);
        }
    }
  safeguard_json_end_array (builder);
}
