/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-unknown-keys-private.h"

#include "safeguard-keys-private.h"
#include "safeguard-list-private.h"

/* These only describe the document, so no answer loses a rule with one of their keys. */
static const char *const descriptions[]
    = {"definitions", "priorities", "commitments", "not-shown", "figures", "sources", NULL};
/* The top-level keys that can change an answer with a single value. */
static const char *const settings[]
    = {"needs-library", "area",     "overlays",  "builds-on", "adopts",
       "beside",        "replaced", "published", NULL};

/* Whether @key is at the top of a pack, and has a single value, as `author: Jo` does. */
static gboolean
is_remark (const SafeguardLayers *layers, const char *key)
{
  gboolean is_found = FALSE;

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardNode *value = safeguard_node_get (
          safeguard_pack_get_root (safeguard_layers_get_pack (layers, i)), key);

      if (value != NULL && value->kind != SAFEGUARD_NODE_SCALAR)
        return FALSE;
      is_found |= value != NULL;
    }

  return is_found;
}

/* Whether a rule under @node has @id. A rule is a map, under its id or in a list. */
static gboolean
has_rule (const SafeguardNode *node, const char *id)
{
  SAFEGUARD_NODE_FOREACH (member, node)
    {
      const SafeguardNode *own
          = member->kind == SAFEGUARD_NODE_MAP ? safeguard_node_get (member, "id") : NULL;
      const char *name = own != NULL ? own->text : member->key;

      if (member->kind == SAFEGUARD_NODE_MAP && g_strcmp0 (name, id) == 0)
        return TRUE;
      if (member->kind != SAFEGUARD_NODE_SCALAR && has_rule (member, id))
        return TRUE;
    }

  return FALSE;
}

/* Such a key has lost its indentation, as `agency-returns: 3 working days` has. */
static gboolean
is_known_id (const SafeguardLayers *layers, const char *key)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    SAFEGUARD_NODE_FOREACH (section,
                            safeguard_pack_get_root (safeguard_layers_get_pack (layers, i)))
      if (section->kind != SAFEGUARD_NODE_SCALAR && !g_strv_contains (descriptions, section->key)
          && !g_str_has_prefix (section->key, "x-") && has_rule (section, key))
        return TRUE;

  return FALSE;
}

static gboolean
may_hold_rule (const SafeguardLayers *layers, SafeguardIssue *issue)
{
  const char *path = safeguard_issue_get_path (issue);
  const char *nearest = safeguard_issue_get_nearest (issue);

  if (path == NULL)
    return TRUE;
  if (is_remark (layers, path))
    return (nearest != NULL && g_strv_contains (settings, nearest)) || is_known_id (layers, path);

  g_auto (GStrv) keys = g_strsplit_set (path, ".[", -1);

  return keys[0] == NULL
         || !(g_strv_contains (descriptions, keys[0])
              || g_strv_contains ((const char *const *)keys, "cite"));
}

/* The catalogue has warned of these, but in a log of its own. */
static void
check_dates (const SafeguardPack *pack, SafeguardIssueLog *log)
{
  const SafeguardNode *root = safeguard_pack_get_root (pack);

  safeguard_node_check_keys (safeguard_node_get (root, "in-force"), safeguard_pack_in_force_keys,
                             log);
  safeguard_node_check_keys (safeguard_node_get (root, "replaced"), safeguard_pack_replaced_keys,
                             log);
}

void
safeguard_unknown_keys_reject (const SafeguardLayers *layers, SafeguardIssueLog *log)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    check_dates (safeguard_layers_get_pack (layers, i), log);

  g_autoptr (GListModel) issues = safeguard_issue_log_to_list (log);

  for (guint i = 0; i < g_list_model_get_n_items (issues); i++)
    {
      SafeguardIssue *issue = safeguard_list_peek (issues, i);
      const SafeguardPlace place
          = {safeguard_issue_get_source (issue), safeguard_issue_get_line (issue),
             safeguard_issue_get_column (issue), safeguard_issue_get_path (issue)};

      if (safeguard_issue_get_code (issue) == SAFEGUARD_ERROR_UNKNOWN_KEY
          && safeguard_issue_get_severity (issue) == SAFEGUARD_ISSUE_SEVERITY_WARNING
          && may_hold_rule (layers, issue))
        safeguard_issue_log_add (log, SAFEGUARD_ERROR_UNKNOWN_KEY, &place,
                                 safeguard_issue_get_nearest (issue),
                                 "the key is unknown, so its rules cannot be used. A key of your "
                                 "own must start with 'x-'");
    }
}
