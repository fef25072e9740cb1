/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The short form `actors: {heads: head teachers}`, and the actors that other short forms name. */
#include "safeguard-short-private.h"

static gboolean
is_called (const SafeguardNode *name, const char *id)
{
  if (name == NULL)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (item, name)
    if (is_called (item, id))
      return TRUE;

  g_autofree char *own
      = name->kind == SAFEGUARD_NODE_SCALAR ? safeguard_short_make_id (name->text) : NULL;

  return g_strcmp0 (own, id) == 0;
}

static const char *
find_called (const SafeguardNode *rules, const char *id)
{
  SAFEGUARD_NODE_FOREACH (rule, rules)
    if (is_called (safeguard_node_get (rule, "name"), id)
        || is_called (safeguard_node_get (rule, "also"), id))
      return safeguard_rule_get_id (rule);

  return NULL;
}

const char *
safeguard_short_find_actor (SafeguardShort *self, const char *name)
{
  g_autofree char *id = safeguard_short_make_id (name);
  g_autofree char *path = g_strconcat ("actors/", id, NULL);
  const SafeguardNode *actor = *id != '\0' ? safeguard_short_find (self, path) : NULL;
  const char *found = actor != NULL ? safeguard_rule_get_id (actor) : NULL;

  for (guint i = self->layer + 1; found == NULL && i-- > 0;)
    found = find_called (safeguard_node_get (safeguard_short_get_root (self, i), "actors"), id);

  return found != NULL ? found : find_called (safeguard_short_find_adopted (self, "actors"), id);
}

void
safeguard_short_add_actor (SafeguardShort *self,
                           const char *id,
                           const char *name,
                           const SafeguardNode *at)
{
  g_autofree char *path = g_strconcat ("actors/", id, NULL);

  if (safeguard_short_find (self, path) == NULL)
    safeguard_amendment_add_text (self->own, safeguard_short_add_rule (self->own, "actors", id, at),
                                  "name", name);
}

void
safeguard_short_expand_actors (SafeguardShort *self)
{
  SafeguardNode *actors = safeguard_short_find_own (self, "actors");

  if (actors == NULL || actors->kind != SAFEGUARD_NODE_MAP)
    return;
  SAFEGUARD_NODE_FOREACH (name, actors)
    {
      if (name->kind != SAFEGUARD_NODE_SCALAR || safeguard_node_is_nothing (name)
          || !safeguard_short_count (self, name))
        continue;

      g_autofree char *path = g_strconcat ("actors/", name->key, NULL);
      SafeguardNode *actor = safeguard_short_add_rule (self->own, "actors", name->key, name);

      safeguard_amendment_add_text (self->own, actor, "name", name->text);
      /* A partner that is given another name is still a partner. */
      safeguard_short_inherit (self, actor, safeguard_short_find_below (self, path), NULL);
    }
}
