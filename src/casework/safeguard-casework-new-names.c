/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Keeps the meaning of an older pack's own names, after the default rules have begun to use them.
 */
#include "safeguard-casework-internal.h"

#include <string.h>

#include "safeguard-pack-private.h"

/* The version of the library that added @name, or NULL if it is not under `new-names`. */
static const char *
find_first_version (const SafeguardCaseworkRules *self, const char *name)
{
  SAFEGUARD_NODE_FOREACH (names, safeguard_node_get (self->defaults, "new-names"))
    if (safeguard_node_list_has (names, name))
      return names->key;
  return NULL;
}

/* @version may be NULL. */
static gint64
get_minor_version (const char *version)
{
  const char *dot = version != NULL ? strchr (version, '.') : NULL;

  return dot != NULL ? g_ascii_strtoll (dot + 1, NULL, 10) : 0;
}

gboolean
safeguard_casework_rules_is_new_name (const SafeguardCaseworkRules *self, const char *name)
{
  return find_first_version (self, name) != NULL;
}

gboolean
safeguard_casework_predates_name (const SafeguardCaseworkRules *self,
                                  const SafeguardNode *node,
                                  const char *name)
{
  const char *version
      = safeguard_node_say (safeguard_document_get_root (node->document), "needs-library");

  return get_minor_version (version) < get_minor_version (find_first_version (self, name));
}

/* Whether @name is a key or a value anywhere under @node, which may be NULL. */
static gboolean
mentions (const SafeguardNode *node, const char *name)
{
  if (node != NULL && node->kind == SAFEGUARD_NODE_SCALAR)
    return g_strcmp0 (node->text, name) == 0;
  SAFEGUARD_NODE_FOREACH (child, node)
    if (g_strcmp0 (child->key, name) == 0 || mentions (child, name))
      return TRUE;
  return FALSE;
}

/* Whether one of @rules has @name as its id, or under @key if that is not NULL. */
static gboolean
defines (const SafeguardNode *rules, const char *key, const char *name)
{
  SAFEGUARD_NODE_FOREACH (rule, rules)
    if (g_strcmp0 (rule->key, name) == 0
        || (key != NULL && mentions (safeguard_node_get (rule, key), name)))
      return TRUE;
  return FALSE;
}

/* Whether @pack has something that the rules could not tell apart from our @name in @part. */
static gboolean
has_own (SafeguardPack *pack,
         const SafeguardNode *casework,
         SafeguardCaseworkPart part,
         const char *name)
{
  const SafeguardNode *facts = safeguard_pack_find (pack, "facts");
  const SafeguardNode *timescales = safeguard_pack_find (pack, "timescales");
  const SafeguardNode *events = safeguard_node_get (casework, "events");

  if (part == SAFEGUARD_CASEWORK_STATES)
    return defines (facts, "also", name);
  if (part == SAFEGUARD_CASEWORK_STEPS)
    return defines (safeguard_node_get (casework, "steps"), "item", name)
           || defines (safeguard_node_get (casework, "advice"), NULL, name)
           || defines (timescales, NULL, name)
           || mentions (safeguard_pack_find (pack, "thresholds"), name);

  /* A condition reads a fact, a field, a term and an event by the same word. */
  return defines (events, "also", name) || defines (events, "fields", name)
         || defines (safeguard_node_get (casework, "terms"), NULL, name)
         || defines (facts, "also", name) || mentions (timescales, name);
}

static void
find_taken_in (SafeguardCaseworkRules *self,
               SafeguardPack *pack,
               const char *section,
               SafeguardCaseworkPart part,
               const SafeguardNode *usual)
{
  const SafeguardNode *casework = safeguard_pack_find (pack, section);
  const SafeguardNode *id = safeguard_pack_find (pack, "id");

  SAFEGUARD_NODE_FOREACH (rule, usual)
    if (safeguard_casework_predates_name (self, id, rule->key)
        && has_own (pack, casework, part, rule->key))
      g_hash_table_add (self->taken[part], (gpointer)rule->key);
}

void
safeguard_casework_find_taken_names (SafeguardCaseworkRules *self, const char *section)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (self->layers); i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (self->layers, i);

      if (safeguard_pack_is_bundled (pack))
        continue;
      find_taken_in (self, pack, section, SAFEGUARD_CASEWORK_EVENTS,
                     safeguard_node_get (self->defaults, "events"));
      find_taken_in (self, pack, section, SAFEGUARD_CASEWORK_STEPS,
                     safeguard_node_get (self->defaults, "steps"));
      find_taken_in (self, pack, section, SAFEGUARD_CASEWORK_STATES,
                     safeguard_node_get (self->defaults, "states"));
    }
}

gboolean
safeguard_casework_is_taken (const SafeguardCaseworkRules *self,
                             SafeguardCaseworkPart part,
                             const char *name)
{
  return g_hash_table_size (self->taken[part]) > 0
         && g_hash_table_contains (self->taken[part], name);
}

gboolean
safeguard_casework_gives_way (const SafeguardCaseworkRules *self,
                              SafeguardCaseworkPart part,
                              const SafeguardNode *node,
                              const char *name)
{
  /* Our state stays, but does not stand for the pack's fact. */
  if (node->document != self->defaults->document || part == SAFEGUARD_CASEWORK_STATES)
    return FALSE;

  return safeguard_casework_is_taken (
      self, part == SAFEGUARD_CASEWORK_OFFERS ? SAFEGUARD_CASEWORK_EVENTS : part, name);
}
