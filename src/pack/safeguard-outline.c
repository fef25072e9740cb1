/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-outline-private.h"

/* The process that @rule is, or whose stage or act it is. Other rules give some other node. */
static const SafeguardNode *
find_process (const SafeguardNode *rule)
{
  const SafeguardNode *list = rule != NULL ? rule->parent : NULL;
  const char *key = list != NULL ? list->key : NULL;

  return g_strcmp0 (key, "acts") == 0 || g_strcmp0 (key, "stages") == 0 ? list->parent : rule;
}

static gboolean
is_task (const SafeguardNode *act)
{
  return safeguard_node_get (act, "to-do") != NULL;
}

static gboolean
has_suggested_task (const SafeguardNode *acts, const SafeguardNode *listed)
{
  SAFEGUARD_NODE_FOREACH (act, acts)
    if (is_task (act) && !safeguard_node_list_has (listed, act->key))
      return TRUE;

  return FALSE;
}

gboolean
safeguard_outline_is_suggestion (const SafeguardNode *rule, const SafeguardNode *citation)
{
  const SafeguardNode *process = find_process (rule);
  const SafeguardNode *listed = safeguard_node_get (process, "x-from-document");

  /* Packs before 1.11 have no list, so they do not show which steps their document requires. */
  if (listed == NULL || safeguard_node_get (process, "x-outline") == NULL)
    return FALSE;
  /* An overlay that changes a step gives its own source. */
  if (citation->document != listed->document)
    return FALSE;

  const SafeguardNode *acts = safeguard_node_get (process, "acts");

  if (acts == NULL)
    return FALSE;
  if (rule->parent == acts && safeguard_node_list_has (listed, rule->key))
    return FALSE;

  return has_suggested_task (acts, listed);
}
