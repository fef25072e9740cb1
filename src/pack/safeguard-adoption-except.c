/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The units of the model that `except` can leave as suggestions. */
#include "safeguard-adoption-private.h"

#include "safeguard-nearest-private.h"
#include "safeguard-node-remedy-private.h"

typedef struct
{
  GPtrArray *names;
  GPtrArray *nodes; /* for each name; a name may be listed several times */
} Units;

static void
add_unit (Units *units, const char *name, const SafeguardNode *node)
{
  if (node == NULL)
    return;
  g_ptr_array_add (units->names, g_strdup (name));
  g_ptr_array_add (units->nodes, (gpointer)node);
}

static const SafeguardNode *
first_at (const SafeguardNode *root, const char *path)
{
  const SafeguardNode *node = safeguard_node_find_rule_path (root, path);

  return node != NULL ? node->first : NULL;
}

/* Whether a vote, the risk register or another group needs the group @id. */
static gboolean
is_needed (const SafeguardNode *node, const char *id)
{
  if (node->kind == SAFEGUARD_NODE_SCALAR)
    return g_str_equal (node->text, id);
  if (g_strcmp0 (node->key, "seats") == 0 || g_strcmp0 (node->key, "rights") == 0)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (child, node)
    if (is_needed (child, id))
      return TRUE;

  return FALSE;
}

/* Adds each reference to the group @id in the seats or rights that start at @rule, so that they are
 * left out with the group. */
static void
add_group_references (Units *units, const SafeguardNode *rule, const char *id)
{
  for (; rule != NULL; rule = rule->next)
    {
      const SafeguardNode *body = safeguard_node_get (rule, "body");

      if (body != NULL && g_strcmp0 (body->text, id) == 0)
        add_unit (units, id, rule);
      else if (body != NULL)
        SAFEGUARD_NODE_FOREACH (item, body)
          if (g_strcmp0 (item->text, id) == 0)
            add_unit (units, id, item);
    }
}

static void
add_governance (Units *units, const SafeguardNode *governance)
{
  const SafeguardNode *node;

  add_unit (units, "attendance", safeguard_node_get (governance, "attendance"));
  add_unit (units, "audits", safeguard_node_get (governance, "expectations"));
  add_unit (units, "audits", safeguard_node_get (governance, "grades"));
  add_unit (units, "risks", safeguard_node_get (governance, "risks"));
  add_unit (units, "quorums", safeguard_node_get (governance, "other-groups"));
  add_unit (units, "votes", safeguard_node_get (governance, "votes"));
  add_unit (units, "votes", safeguard_node_get (governance, "other-votes"));
  add_unit (units, safeguard_node_say (governance, "other-votes"),
            safeguard_node_get (governance, "other-votes"));
  for (node = first_at (governance, "votes"); node != NULL; node = node->next)
    add_unit (units, node->key, node);
  for (node = first_at (governance, "bodies"); node != NULL; node = node->next)
    {
      g_autofree char *quorum = g_strconcat (node->key, "-quorum", NULL);

      add_unit (units, "quorums", safeguard_node_get (node, "quorum"));
      add_unit (units, quorum, safeguard_node_get (node, "quorum"));
      if (is_needed (governance, node->key))
        continue;
      add_unit (units, node->key, node);
      add_group_references (units, first_at (governance, "seats"), node->key);
      add_group_references (units, first_at (governance, "rights"), node->key);
    }
}

static void
add_units (Units *units, const SafeguardNode *root)
{
  const SafeguardNode *node;

  add_unit (units, "levels", safeguard_node_get (root, "thresholds"));
  add_unit (units, "thresholds", safeguard_node_get (root, "thresholds"));
  add_unit (units, "fund", safeguard_node_get (root, "funding"));
  add_unit (units, "funding", safeguard_node_get (root, "funding"));
  add_unit (units, "escalation", safeguard_node_get (root, "escalation"));
  for (node = first_at (root, "escalation/ladders"); node != NULL; node = node->next)
    add_unit (units, node->key, node);
  for (node = first_at (root, "escalation/first-screens"); node != NULL; node = node->next)
    add_unit (units, safeguard_node_say (node, "fits"), node);
  add_unit (units, "reviews", safeguard_node_get (root, "reviews"));
  for (node = first_at (root, "timescales"); node != NULL; node = node->next)
    if (safeguard_node_get (node, "stage") != NULL)
      {
        add_unit (units, "reviews", node);
        add_unit (units, node->key, node);
      }
  add_unit (units, "governance", safeguard_node_get (root, "governance"));
  add_governance (units, safeguard_node_get (root, "governance"));
}

static void
reject (const SafeguardNode *name, const Units *units, SafeguardIssueLog *log)
{
  g_autoptr (GPtrArray) once = g_ptr_array_new ();

  for (guint i = 0; i < units->names->len; i++)
    if (!g_ptr_array_find_with_equal_func (once, units->names->pdata[i], g_str_equal, NULL))
      g_ptr_array_add (once, units->names->pdata[i]);
  g_ptr_array_add (once, NULL);

  g_autofree char *choices = g_strjoinv (", ", (char **)once->pdata);

  safeguard_node_complain_full (
      name, log,
      &(SafeguardComplaint){SAFEGUARD_ERROR_WRONG_VALUE, "Use one of the listed values.",
                            safeguard_nearest (name->text, (const char *const *)once->pdata)},
      "'%.60s' is not a part of the model that can be left out. The choices are: %s", name->text,
      choices);
}

void
safeguard_adoption_leave_out (SafeguardAmendment *model,
                              const SafeguardNode *except,
                              SafeguardIssueLog *log)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) nodes = g_ptr_array_new ();
  g_autoptr (GHashTable) dropped = g_hash_table_new (NULL, NULL);
  Units units = {names, nodes};
  gboolean is_list = except->kind == SAFEGUARD_NODE_LIST;

  add_units (&units, safeguard_amendment_get_root (model));
  for (const SafeguardNode *name = is_list ? except->first : except; name != NULL;
       name = is_list ? name->next : NULL)
    {
      if (!g_ptr_array_find_with_equal_func (names, name->text, g_str_equal, NULL))
        {
          reject (name, &units, log);
          return;
        }
      for (guint i = 0; i < names->len; i++)
        if (g_str_equal (names->pdata[i], name->text)
            && g_hash_table_add (dropped, nodes->pdata[i]))
          safeguard_amendment_drop (model, nodes->pdata[i]);
    }
}
