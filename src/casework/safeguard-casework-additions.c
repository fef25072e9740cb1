/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lets a pack add to a list or to advice, and so keep whatever the lower layers have. */
#include "safeguard-casework-internal.h"

/* What @value adds, or NULL. A field or a piece of advice can also have the id "add". */
static const SafeguardNode *
get_added (const SafeguardNode *value)
{
  const SafeguardNode *added = value->n_children == 1 ? safeguard_node_get (value, "add") : NULL;

  if (added == NULL)
    return NULL;
  if (g_str_equal (value->key, "advice"))
    return added->kind == SAFEGUARD_NODE_MAP && safeguard_node_say (added, "do") == NULL ? added
                                                                                         : NULL;
  if (added->kind != SAFEGUARD_NODE_LIST)
    return NULL;
  /* Only the first value that holds is used, so one at the end might never be. */
  SAFEGUARD_NODE_FOREACH (item, added)
    if (safeguard_node_get (item, "then") != NULL)
      return NULL;

  return added;
}

/* A copy keeps the parent that it has in its pack. */
gboolean
safeguard_casework_is_addition (const SafeguardNode *value)
{
  return get_added (safeguard_node_get (value->parent, value->key)) != NULL;
}

const SafeguardNode *
safeguard_casework_rule_get_base (gconstpointer rule, const char *key)
{
  const GPtrArray *nodes = ((const SafeguardCaseworkRule *)rule)->nodes;

  for (guint i = nodes->len; i-- > 0;)
    {
      const SafeguardNode *value
          = key != NULL ? safeguard_node_get (nodes->pdata[i], key) : nodes->pdata[i];

      if (value != NULL && !safeguard_casework_is_addition (value))
        return value;
    }

  return NULL;
}

/* A list or map that is being filled. */
typedef struct
{
  SafeguardCaseworkRules *rules;
  SafeguardNode *node;
  const SafeguardNode **end;
} Builder;

static Builder
begin (SafeguardCaseworkRules *rules, const SafeguardNode *original, SafeguardNodeKind kind)
{
  SafeguardNode *node = safeguard_casework_rules_allocate (rules, sizeof *node);

  *node = *original;
  node->kind = kind;
  node->first = NULL;
  node->n_children = 0;

  return (Builder){rules, node, &node->first};
}

/* The copy keeps its document and line, for citations and errors. */
static void
append (Builder *self, const SafeguardNode *child)
{
  SafeguardNode *copy = safeguard_casework_rules_allocate (self->rules, sizeof *copy);

  *copy = *child;
  copy->next = NULL;
  /* The path of an item is its position in its parent. */
  if (self->node->kind == SAFEGUARD_NODE_LIST)
    {
      copy->key = NULL;
      copy->parent = self->node;
    }
  *self->end = copy;
  self->end = &copy->next;
  self->node->n_children++;
}

/* @lower may be NULL. */
static const SafeguardNode *
join (SafeguardCaseworkRules *rules, const SafeguardNode *lower, const SafeguardNode *value)
{
  const SafeguardNode *added = get_added (value);

  if (added == NULL)
    return value;

  Builder joined = begin (rules, value, added->kind);

  if (lower != NULL && lower->kind == added->kind)
    {
      SAFEGUARD_NODE_FOREACH (child, lower)
        if (child->key == NULL || safeguard_node_get (added, child->key) == NULL)
          append (&joined, child);
    }
  else if (lower != NULL)
    append (&joined, lower);
  SAFEGUARD_NODE_FOREACH (child, added)
    append (&joined, child);

  return joined.node;
}

const SafeguardNode *
safeguard_casework_join_additions (SafeguardCaseworkRules *rules,
                                   SafeguardCaseworkPart part,
                                   const SafeguardNode *node)
{
  const SafeguardCaseworkRule *rule = safeguard_casework_rules_find (rules, part, node->key);

  if (part == SAFEGUARD_CASEWORK_TERMS || part == SAFEGUARD_CASEWORK_OFFERS
      || part == SAFEGUARD_CASEWORK_ADVICE)
    return join (rules, rule != NULL ? rule->nodes->pdata[rule->nodes->len - 1] : NULL, node);
  if (node->kind != SAFEGUARD_NODE_MAP)
    return node;

  Builder joined = begin (rules, node, node->kind);

  SAFEGUARD_NODE_FOREACH (value, node)
    append (&joined, join (rules, safeguard_casework_rule_get (rule, value->key), value));

  return joined.node;
}
