/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-places-private.h"

#include <string.h>

#include "safeguard-authorities-private.h"
#include "safeguard-place-lists-private.h"
#include "safeguard-tokens-private.h"

typedef struct
{
  const char *id;
  const char *also; /* ids, with blanks between them */
  const char *initials;
  const char *covers;   /* likewise */
  const char *together; /* the id of the whole region, if any */
  const char *name;
} Force;

static const Force forces[] = {
#define FORCE(id, also, initials, covers, together, name)                                          \
  {id, also, initials, covers, together, name},
#include "safeguard-police-forces.def"
#undef FORCE
};

/* The keys of the first three tables are normalised names. */
typedef struct
{
  GHashTable *places, *forces, *trusts;
  GHashTable *trusts_by_council;
  GHashTable *words;
} Index;

static gboolean
has_id (const char *ids, const char *id)
{
  gsize length = strlen (id);

  for (const char *found = strstr (ids, id); found != NULL && length > 0;
       found = strstr (found + 1, id))
    if ((found == ids || found[-1] == ' ') && (found[length] == ' ' || found[length] == '\0'))
      return TRUE;

  return FALSE;
}

static const Force *
find_force (const char *area)
{
  for (guint i = 0; i < G_N_ELEMENTS (forces); i++)
    if (has_id (forces[i].covers, area) || has_id (forces[i].together, area))
      return &forces[i];

  return NULL;
}

const char *
safeguard_places_find_force (const char *area)
{
  const Force *force = find_force (area);

  return force != NULL ? force->id : NULL;
}

const char *
safeguard_places_name_force (const char *area)
{
  const Force *force = find_force (area);

  return force != NULL ? force->name : NULL;
}

gboolean
safeguard_places_are_force_initials (const char *word)
{
  for (guint i = 0; i < G_N_ELEMENTS (forces); i++)
    if (has_id (forces[i].initials, word))
      return TRUE;

  return FALSE;
}

/* A later place replaces an earlier one with the same name. */
static void
add_place (Index *self, const char *name, SafeguardNamedPlace place)
{
  g_autoptr (GPtrArray) words = safeguard_tokens_new (name);

  g_hash_table_insert (self->places, safeguard_tokens_join (words),
                       g_memdup2 (&place, sizeof place));
  for (guint i = 0; i < words->len; i++)
    g_hash_table_add (self->words, g_strdup (words->pdata[i]));
}

static void
add_force (Index *self, const Force *force)
{
  g_autofree char *all = g_strjoin (" ", force->id, force->also, force->initials, NULL);
  g_auto (GStrv) names = g_strsplit (all, " ", -1);

  for (char **name = names; *name != NULL; name++)
    if (**name != '\0')
      g_hash_table_insert (self->forces, safeguard_tokens_normalise (*name), (char *)force->id);
  /* "Metropolitan" is also in the names of councils. */
  if (!safeguard_token_is (force->id, SAFEGUARD_TOKEN_STYLE))
    add_place (self, force->id, (SafeguardNamedPlace){NULL, force->id});
}

static void
add_districts (Index *self, const SafeguardNode *county)
{
  const char *force = safeguard_places_find_force (county->key);

  SAFEGUARD_NODE_FOREACH (district, county)
    {
      SafeguardNamedPlace place = {safeguard_node_say (district, "name"), force};
      const SafeguardNode *also = safeguard_node_get (district, "also");

      add_place (self, place.council, place);
      SAFEGUARD_NODE_FOREACH (name, also)
        add_place (self, name->text, place);
    }
}

static void
add_council (Index *self, const SafeguardAuthority *council, const SafeguardNode *districts)
{
  SafeguardNamedPlace place = {council->id, safeguard_places_find_force (council->id),
                               safeguard_node_get (districts, council->id) != NULL};

  add_place (self, council->id, place);
  for (const char *const *name = council->also; *name != NULL; name++)
    add_place (self, *name, place);
}

static void
add_trust (Index *self, const char *names, const char *councils)
{
  SafeguardChildrensTrust *trust = g_new (SafeguardChildrensTrust, 1);

  *trust = (SafeguardChildrensTrust){g_strsplit (names, "|", -1), g_strsplit (councils, " ", -1)};
  for (char **name = trust->names; *name != NULL; name++)
    g_hash_table_insert (self->trusts, safeguard_tokens_normalise (*name), trust);
  for (char **council = trust->councils; *council != NULL; council++)
    g_hash_table_insert (self->trusts_by_council, *council, trust);
}

static gpointer
make_index (gpointer unused)
{
  Index *self = g_new (Index, 1);
  const SafeguardNode *districts = safeguard_places_get_list ("districts");
  guint n_councils;
  const SafeguardAuthority *councils = safeguard_authorities_get_all (&n_councils);

  self->places = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->forces = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->trusts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->trusts_by_council = g_hash_table_new (g_str_hash, g_str_equal);
  self->words = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (forces); i++)
    add_force (self, &forces[i]);
  SAFEGUARD_NODE_FOREACH (county, districts)
    add_districts (self, county);
  for (guint i = 0; i < n_councils; i++)
    add_council (self, &councils[i], districts);
#define TRUST(names, councils) add_trust (self, names, councils);
#include "safeguard-childrens-trusts.def"
#undef TRUST

  return self;
}

static const Index *
get_index (void)
{
  static GOnce once = G_ONCE_INIT;

  return g_once (&once, make_index, NULL);
}

const SafeguardNamedPlace *
safeguard_places_take (GPtrArray *words, guint *position)
{
  return safeguard_tokens_take (words, get_index ()->places, position);
}

const char *
safeguard_places_take_force (GPtrArray *words)
{
  return safeguard_tokens_take (words, get_index ()->forces, NULL);
}

const SafeguardChildrensTrust *
safeguard_places_take_trust (GPtrArray *words)
{
  return safeguard_tokens_take (words, get_index ()->trusts, NULL);
}

const SafeguardChildrensTrust *
safeguard_places_find_trust (const char *council)
{
  return g_hash_table_lookup (get_index ()->trusts_by_council, council);
}

gboolean
safeguard_places_have_word (const char *word)
{
  return g_hash_table_contains (get_index ()->words, word)
         || safeguard_token_is (word, SAFEGUARD_TOKEN_REGION);
}
