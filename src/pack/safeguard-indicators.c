/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the indicators that a partnership adds to its levels of need. */
#include "safeguard-indicators-private.h"

#include "safeguard-node-remedy-private.h"
#include "safeguard-short-private.h"

static void
clear_indicator (gpointer data)
{
  SafeguardIndicator *self = data;

  g_free (self->fact);
  g_free (self->ask);
}

static void
add_indicator (GArray *out, SafeguardPack *pack, const SafeguardNode *node, SafeguardIssueLog *log)
{
  const char *text = safeguard_node_as_text (node, log);

  if (text == NULL)
    return;

  g_autofree char *fact = safeguard_short_make_id (node->key != NULL ? node->key : text);

  if (!g_ascii_isalpha (fact[0]))
    {
      safeguard_node_complain_with_remedy (
          node, log, SAFEGUARD_ERROR_WRONG_VALUE,
          "Reword it, or give it an id, as in {often-absent: 10 days off school}.",
          "an indicator must start with a letter");
      return;
    }

  SafeguardIndicator one
      = {g_steal_pointer (&fact),
         g_str_has_suffix (text, "?") ? g_strdup (text)
                                      : g_strconcat ("Does this apply: ", text, "?", NULL),
         node, pack};

  g_array_append_val (out, one);
}

GArray *
safeguard_indicators_collect (const SafeguardLayers *layers, SafeguardIssueLog *log)
{
  GArray *out = g_array_new (FALSE, FALSE, sizeof (SafeguardIndicator));

  g_array_set_clear_func (out, clear_indicator);
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (layers, i);
      const SafeguardNode *levels = safeguard_pack_find (pack, "thresholds.indicators");

      if (levels == NULL || !safeguard_node_is_map (levels, log))
        continue;
      SAFEGUARD_NODE_FOREACH (level, levels)
        if (level->kind == SAFEGUARD_NODE_MAP || safeguard_node_is_list (level, log))
          SAFEGUARD_NODE_FOREACH (node, level)
            add_indicator (out, pack, node, log);
    }

  return out;
}
