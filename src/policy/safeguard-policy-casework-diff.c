/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares the changes that two policies make to the default casework rules. */
#include "safeguard-policy-diff-private.h"

static void
write_value (GString *text, const SafeguardNode *node)
{
  if (node->kind == SAFEGUARD_NODE_SCALAR)
    {
      g_string_append (text, node->text);
      return;
    }
  g_string_append_c (text, node->kind == SAFEGUARD_NODE_LIST ? '[' : '{');
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      g_string_append (text, child == node->first ? "" : ", ");
      if (child->key != NULL)
        g_string_append_printf (text, "%s: ", child->key);
      write_value (text, child);
    }
  g_string_append_c (text, node->kind == SAFEGUARD_NODE_LIST ? ']' : '}');
}

/* (transfer full) */
static char *
describe (const SafeguardNode *node)
{
  GString *text = g_string_new (node == NULL ? "the default" : NULL);

  if (node != NULL)
    write_value (text, node);
  return g_string_free (text, FALSE);
}

/* Takes @path. A higher layer's value replaces a lower one's. */
static void
set_value (GTree *values, char *path, guint side, const SafeguardNode *node)
{
  const SafeguardNode **pair = g_tree_lookup (values, path);

  if (pair == NULL)
    g_tree_insert (values, path, pair = g_new0 (const SafeguardNode *, 2));
  else
    g_free (path);
  pair[side] = node;
}

static void
add_rule (GTree *values, guint side, const SafeguardNode *rule)
{
  static const char *const wording[] = {"name",     "ask", "says", "do", "done", "short",
                                        "headline", "why", "who",  "by", "cite", NULL};
  const char *part = rule->parent->key;

  if (rule->kind != SAFEGUARD_NODE_MAP)
    set_value (values, g_strjoin (".", "casework", part, rule->key, NULL), side, rule);
  else
    SAFEGUARD_NODE_FOREACH (value, rule)
      if (!g_strv_contains (wording, value->key) && !g_str_has_prefix (value->key, "x-"))
        set_value (values, g_strjoin (".", "casework", part, rule->key, value->key, NULL), side,
                   value);
}

static int
compare_paths (gconstpointer first, gconstpointer second, gpointer unused)
{
  return g_strcmp0 (first, second);
}

static gboolean
add_difference (gpointer path, gpointer value, gpointer out)
{
  const SafeguardNode **pair = value;
  g_autofree char *first = describe (pair[0]), *second = describe (pair[1]);

  safeguard_differences_add_term (
      out, &(SafeguardComparedRule){"thresholds", path, SAFEGUARD_ASPECT_PROCEDURE, path}, "rule",
      first, second, (GListModel *const[]){NULL, NULL});
  return FALSE;
}

void
safeguard_policy_casework_diff (SafeguardLayers *const sides[2], SafeguardDifferences *out)
{
  g_autoptr (GTree) values = g_tree_new_full (compare_paths, NULL, g_free, g_free);

  for (guint side = 0; side < 2; side++)
    for (guint i = 0; i < safeguard_layers_get_n_packs (sides[side]); i++)
      {
        const SafeguardNode *section
            = safeguard_pack_find (safeguard_layers_get_pack (sides[side], i), "casework");

        if (section == NULL)
          continue;
        SAFEGUARD_NODE_FOREACH (part, section)
          if (!g_str_has_prefix (part->key, "x-"))
            SAFEGUARD_NODE_FOREACH (rule, part)
              add_rule (values, side, rule);
      }
  g_tree_foreach (values, add_difference, out);
}
