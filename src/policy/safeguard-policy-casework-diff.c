/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares the changes that two policies make to the default casework rules, and to how text is
 * read. */
#include "safeguard-policy-diff-private.h"

#include "casework/safeguard-casework-private.h"
#include "safeguard-compare-private.h"
#include "safeguard-policy-casework-private.h"

void
safeguard_casework_write_value (GString *text, const SafeguardNode *node)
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
      safeguard_casework_write_value (text, child);
    }
  g_string_append_c (text, node->kind == SAFEGUARD_NODE_LIST ? ']' : '}');
}

static void
free_pair (gpointer data)
{
  char **pair = data;

  g_free (pair[0]);
  g_free (pair[1]);
  g_free (pair);
}

/* Takes @path. A higher layer's value replaces a lower one's, or adds to it. */
static void
set_value (GTree *values, char *path, guint side, const SafeguardNode *node)
{
  char **pair = g_tree_lookup (values, path);
  GString *text = g_string_new (NULL);

  if (pair == NULL)
    g_tree_insert (values, path, pair = g_new0 (char *, 2));
  else
    g_free (path);
  if (pair[side] != NULL && safeguard_casework_is_addition (node))
    g_string_printf (text, "%s, then ", pair[side]);
  safeguard_casework_write_value (text, node);
  g_free (pair[side]);
  pair[side] = g_string_free (text, FALSE);
}

static void
add_rule (GTree *values, guint side, const SafeguardNode *rule)
{
  static const char *const wording[]
      = {"name", "ask", "says", "do",   "done",   "short", "headline",
         "why",  "who", "by",   "cite", "called", NULL};
  const char *part = rule->parent->key;

  if (rule->kind != SAFEGUARD_NODE_MAP || safeguard_casework_is_addition (rule))
    set_value (values, g_strjoin (".", "casework", part, rule->key, NULL), side, rule);
  else
    SAFEGUARD_NODE_FOREACH (value, rule)
      if (!g_strv_contains (wording, value->key) && !g_str_has_prefix (value->key, "x-"))
        set_value (values, g_strjoin (".", "casework", part, rule->key, value->key, NULL), side,
                   value);
}

/* Every layer's `known-harm` applies, so a higher one does not hide a lower one. */
static void
add_text_reading (GTree *values, guint side, const SafeguardPack *pack)
{
  const SafeguardNode *enabled = safeguard_pack_find (pack, "text-reading.enabled");
  const SafeguardNode *known = safeguard_pack_find (pack, "text-reading.known-harm");

  if (enabled != NULL)
    set_value (values, g_strdup ("text-reading.enabled"), side, enabled);
  SAFEGUARD_NODE_FOREACH (field, known)
    set_value (values, g_strconcat ("text-reading.known-harm.", field->text, NULL), side, field);
}

static gboolean
add_difference (gpointer path, gpointer value, gpointer out)
{
  char **pair = value;
  const char *first = pair[0] != NULL ? pair[0] : "the default";
  const char *second = pair[1] != NULL ? pair[1] : "the default";

  safeguard_differences_add_term (
      out, &(SafeguardComparedRule){"thresholds", path, SAFEGUARD_ASPECT_PROCEDURE, path}, "rule",
      first, second, (GListModel *const[]){NULL, NULL});
  return FALSE;
}

void
safeguard_policy_casework_diff (SafeguardLayers *const sides[2], SafeguardDifferences *out)
{
  g_autoptr (GTree) values
      = g_tree_new_full (safeguard_compare_string_keys, NULL, g_free, free_pair);

  for (guint side = 0; side < 2; side++)
    for (guint i = 0; i < safeguard_layers_get_n_packs (sides[side]); i++)
      {
        const SafeguardNode *section
            = safeguard_pack_find (safeguard_layers_get_pack (sides[side], i), "casework");

        add_text_reading (values, side, safeguard_layers_get_pack (sides[side], i));
        if (section == NULL)
          continue;
        SAFEGUARD_NODE_FOREACH (part, section)
          if (!g_str_has_prefix (part->key, "x-") && !g_str_equal (part->key, "reasons"))
            SAFEGUARD_NODE_FOREACH (rule, part)
              add_rule (values, side, rule);
      }
  g_tree_foreach (values, add_difference, out);
}
