/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists the agencies that a list of what is due can be filtered by. */
#include "safeguard-agency-list-private.h"

#include "safeguard-actors-partners-private.h"
#include "safeguard-compare-private.h"
#include "safeguard-diary-private.h"
#include "safeguard-organisation-private.h"

/* Whether it is one of several with its role, as Elm Academy is one of the schools. */
static gboolean
has_own_name (const SafeguardActors *actors, const SafeguardOrganisation *who)
{
  if (who->agency == NULL)
    return TRUE;
  if (who->is_general || who->kind == NULL)
    return FALSE;

  return !safeguard_organisation_is_actor (who)
         && !safeguard_actors_is_partner (actors, who->agency);
}

/* @names is from a key that all of an agency's spellings share, to the name to show. */
static void
add_once (GHashTable *names, const char *key, const char *name)
{
  if (!g_hash_table_contains (names, key))
    g_hash_table_insert (names, g_strdup (key), (char *)name);
}

static void
add_actor (GHashTable *names, const SafeguardActors *actors, const char *id)
{
  const char *name = safeguard_actors_name_member (actors, id);

  add_once (names, name, name);
}

static void
add_owners (GHashTable *names, const SafeguardOwners *owners)
{
  g_autoptr (GPtrArray) partners = safeguard_owners_list_partners (owners);

  for (guint i = 0; i < partners->len; i++)
    add_actor (names, owners->actors, partners->pdata[i]);
  for (guint i = 0; i < owners->exact->len; i++)
    {
      const SafeguardOrganisation *who = owners->exact->pdata[i];
      gboolean may_be_anyone = owners->has_unplaced && owners->has_post;

      if (may_be_anyone || safeguard_organisation_is_all_partners (who))
        continue;
      if (!owners->is_hidden && has_own_name (owners->actors, who))
        add_once (names, who->key, who->name);
      else if (who->agency != NULL)
        add_actor (names, owners->actors, who->agency);
    }
}

char **
safeguard_diary_list_agencies (SafeguardDiary *self)
{
  g_autoptr (GHashTable) names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < self->slots->len; i++)
    {
      const SafeguardDiaryEntry *entry = self->slots->pdata[i];

      if (entry == NULL || entry->owners == NULL || entry->owners->is_nameless)
        continue;
      if (g_hash_table_add (seen, entry->owners))
        add_owners (names, entry->owners);
    }

  GPtrArray *sorted = g_ptr_array_new ();
  GHashTableIter iter;
  gpointer name;

  g_hash_table_iter_init (&iter, names);
  while (g_hash_table_iter_next (&iter, NULL, &name))
    g_ptr_array_add (sorted, g_strdup (name));
  g_ptr_array_sort (sorted, safeguard_compare_strings);
  g_ptr_array_add (sorted, NULL);

  return (char **)g_ptr_array_free (sorted, FALSE);
}
