/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out who the partners are, and writes them into the rules that are about all of them. */
#include "safeguard-partner-ids-private.h"

#include <string.h>

#include "safeguard-node-remedy-private.h"
#include "safeguard-overlay-area-private.h"
#include "safeguard-short-private.h"

#define WORD "partners"
#define COUNCIL "local-authority"

static const char *const usual[] = {COUNCIL, "health", "police"};

static gboolean
has_text (const SafeguardNode *node, const char *text)
{
  for (const SafeguardNode *item = safeguard_node_first_child (node); item != NULL;
       item = item->next)
    if (item->key == NULL && g_strcmp0 (item->text, text) == 0)
      return TRUE;

  return node != NULL && g_strcmp0 (node->text, text) == 0;
}

static const SafeguardNode *
find_rule (const SafeguardLayers *layers, const char *section, const char *id)
{
  const SafeguardNode *rule = NULL;

  for (guint i = safeguard_layers_get_n_packs (layers); rule == NULL && i-- > 0;)
    rule = safeguard_node_find_rule (
        safeguard_pack_find (safeguard_layers_get_pack (layers, i), section), id);

  return rule;
}

static void
end_amendment (SafeguardLayers *layers, guint layer, SafeguardAmendment *pack)
{
  g_autoptr (GPtrArray) kin = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_pack_unref);

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    g_ptr_array_add (kin, safeguard_pack_ref (safeguard_layers_get_pack (layers, i)));
  safeguard_layers_replace_pack (layers, layer, safeguard_amendment_end (pack, kin));
}

GPtrArray *
safeguard_partners_list (const SafeguardLayers *layers)
{
  g_autoptr (GPtrArray) named = g_ptr_array_new ();
  g_autoptr (GHashTable) current = g_hash_table_new (g_str_hash, g_str_equal);
  GPtrArray *ids = g_ptr_array_new ();

  for (guint i = 0; i < G_N_ELEMENTS (usual); i++)
    if (find_rule (layers, "actors", usual[i]) != NULL)
      {
        g_ptr_array_add (named, (char *)usual[i]);
        g_hash_table_add (current, (char *)usual[i]);
      }
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    for (const SafeguardNode *actor = safeguard_node_first_child (
             safeguard_pack_find (safeguard_layers_get_pack (layers, i), "actors"));
         actor != NULL; actor = actor->next)
      {
        char *id = (char *)safeguard_rule_get_id (actor);
        gboolean is_partner = FALSE;

        if (id == NULL
            || (!safeguard_node_as_boolean (safeguard_node_get (actor, "partner"), NULL,
                                            &is_partner)
                && safeguard_node_get (actor, "off") == NULL))
          continue;
        if (!is_partner)
          g_hash_table_remove (current, id);
        else if (g_hash_table_add (current, id))
          g_ptr_array_add (named, id);
      }
  for (guint i = 0; i < named->len; i++)
    if (g_hash_table_remove (current, named->pdata[i]))
      g_ptr_array_add (ids, named->pdata[i]);
  if (ids->len == 0)
    for (guint i = 0; i < G_N_ELEMENTS (usual); i++)
      g_ptr_array_add (ids, (char *)usual[i]);

  return ids;
}

/* --- councils */

const char *const *
safeguard_partners_get_councils (const SafeguardLayers *layers)
{
  /* The overlay that sets up the partnership says which council is first. */
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const char *const *areas = safeguard_pack_get_areas (safeguard_layers_get_pack (layers, i));

      if (areas[1] != NULL)
        return areas;
    }

  return NULL;
}

/* The actor for @area: it has that `council`, or else the council's name. */
static const SafeguardNode *
find_council (const SafeguardNode *actors, const char *area, const SafeguardCouncilNames *names)
{
  g_autofree char *usual_id = g_strconcat (area, "-council", NULL);

  for (const SafeguardNode *actor = safeguard_node_first_child (actors); actor != NULL;
       actor = actor->next)
    {
      const char *id = safeguard_rule_get_id (actor);
      const char *council = safeguard_node_say (actor, "council");

      if (council == NULL && id != NULL && g_str_has_suffix (id, "-council"))
        council = id;
      if (council == NULL && safeguard_node_get (actor, "partner") != NULL)
        council = safeguard_node_say (actor, "name");
      if (id != NULL && council != NULL && !g_str_equal (id, COUNCIL)
          && (g_str_equal (council, area) || g_str_equal (council, usual_id)
              || g_strcmp0 (names->find (council), area) == 0))
        return actor;
    }

  return NULL;
}

static char *
name_council (const char *area, const SafeguardCouncilNames *names)
{
  g_autofree char *place = names->name (area);

  return g_strconcat (place, " Council", NULL);
}

static void
add_council (SafeguardAmendment *pack, const char *area, const SafeguardCouncilNames *names)
{
  const SafeguardNode *root = safeguard_amendment_get_root (pack);
  const SafeguardNode *actors = safeguard_node_get (root, "actors");
  const SafeguardNode *own = find_council (actors, area, names);

  /* These mistakes are reported when the actors are compiled. */
  if ((actors != NULL && actors->kind == SAFEGUARD_NODE_SCALAR)
      || (own != NULL && own->kind == SAFEGUARD_NODE_LIST))
    return;

  g_autofree char *id = g_strconcat (area, "-council", NULL), *name = name_council (area, names);
  SafeguardNode *actor
      = own != NULL && own->kind == SAFEGUARD_NODE_MAP
            ? (SafeguardNode *)own
            : safeguard_short_add_rule (pack, "actors", own != NULL ? own->key : id,
                                        safeguard_node_get (root, "overlays"));

  if (safeguard_node_get (actor, "name") == NULL)
    safeguard_amendment_add_text (
        pack, actor, "name", own != NULL && own->text != NULL && *own->text ? own->text : name);
  if (safeguard_node_get (actor, "partner") == NULL)
    safeguard_amendment_add_text (pack, actor, "partner", "true")->quoted = FALSE;
  safeguard_amendment_add_text (pack, actor, "council", area);
}

void
safeguard_partners_add_councils (SafeguardLayers *layers,
                                 const SafeguardCouncilNames *names,
                                 SafeguardIssueLog *log)
{
  const char *const *areas = safeguard_partners_get_councils (layers);
  guint layer = 0;

  if (areas == NULL)
    return;
  while (safeguard_pack_get_areas (safeguard_layers_get_pack (layers, layer)) != areas)
    layer++;

  SafeguardAmendment *pack = safeguard_amendment_new (safeguard_layers_get_pack (layers, layer));
  SafeguardNode *root = safeguard_amendment_get_root (pack);
  const SafeguardNode *twice = find_council (safeguard_node_get (root, "actors"), areas[0], names);
  g_autofree char *first = name_council (areas[0], names);

  if (twice != NULL)
    safeguard_node_complain_with_remedy (
        twice, log, SAFEGUARD_ERROR_DUPLICATE_ID, "Remove this actor, and use that id.",
        "the first council in 'overlays' already has the id '" COUNCIL "'");
  safeguard_amendment_add_text (pack, root, SAFEGUARD_PACK_FIRST_COUNCIL, first);
  for (guint i = 1; areas[i] != NULL; i++)
    add_council (pack, areas[i], names);
  end_amendment (layers, layer, pack);
  for (guint i = layer + 1; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardPack *other = safeguard_layers_get_pack (layers, i);
      const char *const *listed = safeguard_pack_get_areas (other);

      if (listed[1] != NULL && !g_strv_equal (listed, areas))
        safeguard_node_complain_with_remedy (
            safeguard_pack_find (other, "overlays"), log, SAFEGUARD_ERROR_WRONG_VALUE,
            "List the same councils in the same order, or give the older overlay an end date.",
            "another overlay in force has a different list of councils");
    }
}

/* --- rules */

typedef struct
{
  SafeguardLayers *layers;
  GPtrArray *ids;
  SafeguardAmendment *pack;
} Expansion;

static void
add_once (const Expansion *self, SafeguardNode *list, const char *id)
{
  if (!has_text (list, id))
    safeguard_amendment_add_text (self->pack, list, NULL, id);
}

/* Makes the value of a key a list, if it is a single id. */
static SafeguardNode *
make_list (const Expansion *self, SafeguardNode *node)
{
  if (node->kind != SAFEGUARD_NODE_SCALAR)
    return node;

  SafeguardNode *list = safeguard_amendment_add (self->pack, (SafeguardNode *)node->parent,
                                                 node->key, SAFEGUARD_NODE_LIST, node);

  add_once (self, list, node->text);

  return list;
}

static gboolean
is_about_agencies (const SafeguardNode *node)
{
  static const char *const keys[]
      = {"voters", "present", "nominee-of", "yes", "no", "abstained", "absent", NULL};

  return node->key != NULL && g_strv_contains (keys, node->key);
}

static void
expand_word (const Expansion *self, SafeguardNode *node, gboolean is_inside)
{
  is_inside |= is_about_agencies (node);
  if (is_inside && node->key != NULL && has_text (node, WORD))
    {
      /* `present: partners` means all of them. */
      if (node->kind == SAFEGUARD_NODE_SCALAR && is_about_agencies (node)
          && !g_str_equal (node->key, "voters"))
        node = safeguard_amendment_add_text (
            self->pack,
            safeguard_amendment_add (self->pack, (SafeguardNode *)node->parent, node->key,
                                     SAFEGUARD_NODE_MAP, node),
            "all", WORD);
      node = make_list (self, node);
      SAFEGUARD_NODE_FOREACH (item, node)
        if (g_strcmp0 (item->text, WORD) == 0)
          safeguard_amendment_drop (self->pack, (SafeguardNode *)item);
      for (guint i = 0; i < self->ids->len; i++)
        add_once (self, node, self->ids->pdata[i]);
    }
  SAFEGUARD_NODE_FOREACH (child, node)
    expand_word (self, (SafeguardNode *)child, is_inside);
}

/* The model lists the usual three for "the partners", and the last two for "the other partners". An
 * overlay's own quorum may have been moved into the model, and stays as it was written. */
static void
fit_lists (const Expansion *self, SafeguardNode *node)
{
  gboolean has_council = has_text (node, COUNCIL);

  if (node->document != safeguard_amendment_get_root (self->pack)->document)
    return;
  if (node->n_children == (has_council ? 3U : 2U) && has_text (node, "health")
      && has_text (node, "police"))
    {
      while (node->first != NULL)
        safeguard_amendment_drop (self->pack, (SafeguardNode *)node->first);
      for (guint i = 0; i < self->ids->len; i++)
        if (has_council || !g_str_equal (self->ids->pdata[i], COUNCIL))
          add_once (self, node, self->ids->pdata[i]);
    }
  SAFEGUARD_NODE_FOREACH (child, node)
    fit_lists (self, (SafeguardNode *)child);
}

/* Any partner may do what each of the usual three may, and any council what the first may. */
static void
fit_acts (const Expansion *self, const SafeguardNode *node)
{
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      SafeguardNode *by = (SafeguardNode *)safeguard_node_get (child, "by");

      fit_acts (self, child);
      if (g_strcmp0 (node->key, "acts") != 0 || !has_text (by, COUNCIL))
        continue;
      for (guint i = 0; i < self->ids->len; i++)
        if ((has_text (by, "health") && has_text (by, "police"))
            || safeguard_node_get (find_rule (self->layers, "actors", self->ids->pdata[i]),
                                   "council")
                   != NULL)
          {
            by = make_list (self, by);
            add_once (self, by, self->ids->pdata[i]);
          }
    }
}

/* Gives @partner the seats and the place in the fund that the model gives the police. */
static void
add_places (const Expansion *self, const char *partner)
{
  static const struct
  {
    const char *subject, *section, *suffix, *name;
  } places[] = {
      {"governance", "seats", "-lead", "the lead safeguarding partner for "},
      {"governance", "seats", "-delegate", "the delegated safeguarding partner for "},
      {"governance", "seats", "-officer", "a senior officer for "},
      {"funding", "headings", "-contribution", ""},
      {"funding", "contributors", "", ""},
  };
  const char *called = safeguard_node_say (find_rule (self->layers, "actors", partner), "name");
  g_autofree char *heading = g_strconcat (partner, "-contribution", NULL);

  for (guint i = 0; called != NULL && i < G_N_ELEMENTS (places); i++)
    {
      g_autofree char *like = g_strconcat ("police", places[i].suffix, NULL);
      g_autofree char *id = g_strconcat (partner, places[i].suffix, NULL);
      g_autofree char *name = g_strconcat (places[i].name, called, NULL);
      const SafeguardNode *section = safeguard_node_get (
          safeguard_node_get (safeguard_amendment_get_root (self->pack), places[i].subject),
          places[i].section);
      const SafeguardNode *base = safeguard_node_get (section, like);

      if (base == NULL)
        continue;

      SafeguardNode *rule = safeguard_amendment_add (self->pack, (SafeguardNode *)section, id,
                                                     SAFEGUARD_NODE_MAP, base);

      SAFEGUARD_NODE_FOREACH (value, base)
        safeguard_amendment_set (self->pack, rule, value->key, value);
      safeguard_amendment_add_text (self->pack, rule, "name", name);
      if (safeguard_node_get (base, "agency") != NULL)
        safeguard_amendment_add_text (self->pack, rule, "agency", partner);
      if (safeguard_node_get (base, "heading") != NULL)
        safeguard_amendment_add_text (self->pack, rule, "heading", heading);
    }
}

static void
rename_rule (const Expansion *self, const char *path, const char *name)
{
  const SafeguardNode *rule
      = safeguard_node_find_rule_path (safeguard_amendment_get_root (self->pack), path);

  if (name != NULL && safeguard_node_get (rule, "name") != NULL)
    safeguard_amendment_add_text (self->pack, (SafeguardNode *)rule, "name", name);
}

/* Corrects the names that assume three partners or one council. */
static void
fit_names (const Expansion *self)
{
  const SafeguardNode *first
      = safeguard_layers_get (self->layers, SAFEGUARD_PACK_FIRST_COUNCIL, NULL);

  if (self->ids->len != G_N_ELEMENTS (usual))
    rename_rule (self, "actors/safeguarding-partners", "the safeguarding partners together");
  if (first != NULL)
    rename_rule (self, "funding/contributors/" COUNCIL, first->text);
}

/* The id of the area's own council, or NULL if it is the first or only one. */
static const char *
find_own_council (const Expansion *self)
{
  for (guint i = 0; i < self->ids->len; i++)
    {
      const char *area
          = safeguard_node_say (find_rule (self->layers, "actors", self->ids->pdata[i]), "council");

      if (area != NULL
          && (g_strcmp0 (area, safeguard_layers_get_area (self->layers)) == 0
              || g_strcmp0 (area, safeguard_layers_get_asked (self->layers)) == 0))
        return self->ids->pdata[i];
    }

  return NULL;
}

/* Gives @own the first council's part in a row of a vote. The first counts as any other partner. */
static void
fit_vote_row (const Expansion *self, const SafeguardNode *row, const char *own)
{
  static const char *const ballots[] = {"yes", "no"};
  SafeguardNode *when = (SafeguardNode *)safeguard_node_get (row, "when");

  for (guint i = 0; i < G_N_ELEMENTS (ballots); i++)
    {
      const SafeguardNode *voters = safeguard_node_get (when, ballots[i]);
      SafeguardNode *others = (SafeguardNode *)safeguard_node_get (voters, "any");

      if (has_text (voters, COUNCIL))
        safeguard_amendment_add_text (self->pack, when, ballots[i], own);
      else if (has_text (others, own))
        add_once (self, others, COUNCIL);
    }
}

/* Each council decides on its own legal duties, such as notifying an incident in its area. */
static void
fit_votes (const Expansion *self, const SafeguardNode *root)
{
  const SafeguardNode *votes
      = safeguard_node_get (safeguard_node_get (root, "governance"), "votes");
  const char *own = find_own_council (self);

  for (const SafeguardNode *vote = safeguard_node_first_child (votes); own != NULL && vote != NULL;
       vote = vote->next)
    for (const SafeguardNode *row = safeguard_node_first_child (safeguard_node_get (vote, "rows"));
         row != NULL; row = row->next)
      if (safeguard_node_get (vote, "duty") != NULL && row->document == root->document)
        fit_vote_row (self, row, own);
}

static void
replace_council (const Expansion *self, SafeguardNode *node, const char *own)
{
  if (node->kind == SAFEGUARD_NODE_SCALAR && g_strcmp0 (node->text, COUNCIL) == 0
      && !has_text (node->parent, own))
    {
      SafeguardNode *parent = (SafeguardNode *)node->parent;

      if (node->key == NULL)
        safeguard_amendment_drop (self->pack, node);
      safeguard_amendment_add_text (self->pack, parent, node->key, own);
    }
  SAFEGUARD_NODE_FOREACH (child, node)
    replace_council (self, (SafeguardNode *)child, own);
}

/* A conference is held by the child's own council. */
static void
fit_conference (const Expansion *self, const SafeguardNode *root)
{
  const SafeguardNode *quorum = safeguard_node_get (
      safeguard_node_find_rule_path (root, "governance/bodies/" SAFEGUARD_CHILD_CONFERENCE),
      "quorum");
  const char *own = find_own_council (self);

  if (quorum != NULL && own != NULL)
    replace_council (self, (SafeguardNode *)quorum, own);
}

static gboolean
is_usual (const char *id)
{
  return g_str_equal (id, usual[0]) || g_str_equal (id, usual[1]) || g_str_equal (id, usual[2]);
}

/* An older pack may have its own actor with the id `partners`. */
static gboolean
is_word_taken (const SafeguardLayers *layers)
{
  g_autoptr (GArray) actors = safeguard_layers_collect (layers, "actors", NULL);

  for (guint i = 0; i < actors->len; i++)
    if (has_text (safeguard_node_get (g_array_index (actors, SafeguardRule, i).node, "also"), WORD))
      return TRUE;

  return find_rule (layers, "actors", WORD) != NULL;
}

void
safeguard_partners_expand (SafeguardLayers *layers)
{
  g_autoptr (GPtrArray) ids = safeguard_partners_list (layers);
  /* The usual partners are listed first. */
  gboolean are_usual = ids->len == G_N_ELEMENTS (usual) && is_usual (ids->pdata[ids->len - 1]);

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (layers, i);
      gboolean is_model = g_str_equal (safeguard_pack_get_area (pack), "model");
      gboolean is_national = safeguard_pack_get_basis (pack) == SAFEGUARD_BASIS_GUIDANCE;

      if (are_usual && (is_national || safeguard_pack_is_bundled (pack)))
        continue;

      const Expansion self = {layers, ids, safeguard_amendment_new (pack)};
      SafeguardNode *root = safeguard_amendment_get_root (self.pack);

      if (!is_national && !is_word_taken (layers))
        expand_word (&self, root, FALSE);
      if (!are_usual && (is_model || is_national))
        {
          fit_acts (&self, root);
          fit_names (&self);
        }
      if (!are_usual && is_model)
        {
          fit_lists (&self, root);
          fit_votes (&self, root);
        }
      fit_conference (&self, root);
      for (guint j = 0; is_model && j < ids->len; j++)
        if (!is_usual (ids->pdata[j]))
          add_places (&self, ids->pdata[j]);
      end_amendment (layers, i, self.pack);
    }
}
