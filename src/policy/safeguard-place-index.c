/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists the councils and other places that a search box can offer. */
#include "safeguard-place-index-private.h"

#include <string.h>

#include "safeguard-authorities-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-place-names-private.h"

static char *
to_id (const char *name)
{
  g_auto (GStrv) spellings = safeguard_area_spellings (name);

  return g_strdup (spellings[0]);
}

/* @within is the council or nation that is shown after the name, and may be NULL. */
static SafeguardPlaceEntry *
add_entry (GPtrArray *index, SafeguardPlaceKind kind, const char *name, const char *within)
{
  SafeguardPlaceEntry *entry = g_new0 (SafeguardPlaceEntry, 1);

  entry->kind = kind;
  entry->choice.label
      = within != NULL ? g_strdup_printf ("%s (%s)", name, within) : g_strdup (name);
  entry->label_id = to_id (entry->choice.label);
  entry->ids = g_ptr_array_new ();
  g_ptr_array_add (entry->ids, to_id (name));
  g_ptr_array_add (index, entry);

  return entry;
}

static void
add_other_names (SafeguardPlaceEntry *entry, const SafeguardNode *place)
{
  const SafeguardNode *also = safeguard_node_get (place, "also");

  SAFEGUARD_NODE_FOREACH (name, also)
    g_ptr_array_add (entry->ids, (gpointer)name->text);
}

static void
add_councils (GPtrArray *index)
{
  guint n_councils;
  const SafeguardAuthority *councils = safeguard_authorities_get_all (&n_councils);

  for (guint i = 0; i < n_councils; i++)
    {
      SafeguardPlaceEntry *entry
          = add_entry (index, SAFEGUARD_PLACE_KIND_COUNCIL, councils[i].name, NULL);

      entry->choice.council = councils[i].id;
      for (guint j = 0; councils[i].also[j] != NULL; j++)
        g_ptr_array_add (entry->ids, (gpointer)councils[i].also[j]);
    }
}

/* Takes @says. If it is NULL, the entry only names its council. */
static SafeguardPlaceEntry *
add_in_council (
    GPtrArray *index, SafeguardPlaceKind kind, const char *name, const char *council_id, char *says)
{
  const SafeguardAuthority *council = safeguard_authorities_find (council_id);
  SafeguardPlaceEntry *entry = add_entry (index, kind, name, council->name);

  entry->choice.council = council->id;
  entry->choice.says = says != NULL ? says
                                    : safeguard_phrase_fill ("place-council", "council",
                                                             council->name, (char *)NULL);

  return entry;
}

/* Adds a district or an abolished council, unless its council has the same name. */
static void
add_district (GPtrArray *index, const SafeguardNode *place)
{
  const char *name = safeguard_node_say (place, "name");
  g_auto (GStrv) spellings = safeguard_area_spellings (name);

  if (safeguard_authorities_has (spellings[g_strv_length (spellings) - 1]))
    return;

  g_autoptr (SafeguardPlaceNote) note = safeguard_places_describe (name, 0);

  add_other_names (add_in_council (index, SAFEGUARD_PLACE_KIND_IN_ENGLAND, name, note->council,
                                   g_strdup (note->says)),
                   place);
}

static void
add_shared (GPtrArray *index, const SafeguardNode *place, const SafeguardNode *councils)
{
  SAFEGUARD_NODE_FOREACH (council, councils)
    add_other_names (add_in_council (index, SAFEGUARD_PLACE_KIND_SHARED,
                                     safeguard_node_say (place, "name"), council->text, NULL),
                     place);
}

static void
add_abolished (GPtrArray *index, const SafeguardNode *group)
{
  const SafeguardNode *now = safeguard_node_get (group, "now");

  SAFEGUARD_NODE_FOREACH (place, safeguard_node_get (group, "councils"))
    {
      if (now->n_children == 1)
        add_district (index, place);
      else
        add_shared (index, place, now);
    }
}

static void
add_towns (GPtrArray *index, const SafeguardNode *towns)
{
  const char *council = safeguard_authorities_find (towns->key)->name;

  SAFEGUARD_NODE_FOREACH (town, towns)
    add_in_council (index, SAFEGUARD_PLACE_KIND_IN_ENGLAND, town->text, towns->key,
                    safeguard_phrase_fill ("place-main-town", "place", town->text, "council",
                                           council, (char *)NULL));
}

/* @nation is NULL if @name is the nation's own. */
static SafeguardPlaceEntry *
add_outside (GPtrArray *index, const char *name, const char *nation)
{
  SafeguardPlaceEntry *entry = add_entry (index, SAFEGUARD_PLACE_KIND_OUTSIDE, name, nation);
  /* The nation tells Newport in Wales from the other Newports. */
  g_autofree char *address = g_strjoin (", ", name, nation, (char *)NULL);
  g_autoptr (SafeguardPlaceNote) note = safeguard_places_describe (address, 0);

  if (note == NULL)
    note = safeguard_places_describe (name, 0);
  entry->choice.says = safeguard_place_note_explain (note);

  return entry;
}

static void
add_nation (GPtrArray *index, const SafeguardNode *nation)
{
  const char *name = safeguard_node_say (nation, "name");
  const SafeguardNode *councils = safeguard_node_get (nation, "councils");
  const SafeguardNode *towns = safeguard_node_get (nation, "towns");

  /* "Jersey or Guernsey" is not a place that anybody would choose. */
  if (strstr (name, " or ") == NULL)
    add_other_names (add_outside (index, name, NULL), nation);
  SAFEGUARD_NODE_FOREACH (council, councils)
    add_other_names (add_outside (index, safeguard_node_say (council, "name"), name), council);
  SAFEGUARD_NODE_FOREACH (town, towns)
    add_outside (index, town->text, name);
}

static int
compare_entries (gconstpointer a, gconstpointer b)
{
  const SafeguardPlaceEntry *first = *(const SafeguardPlaceEntry *const *)a;
  const SafeguardPlaceEntry *second = *(const SafeguardPlaceEntry *const *)b;

  return first->kind != second->kind ? (int)first->kind - (int)second->kind
                                     : strcmp (first->label_id, second->label_id);
}

static GPtrArray *
build_index (void)
{
  GPtrArray *index = g_ptr_array_new ();

  add_councils (index);
  SAFEGUARD_NODE_FOREACH (county, safeguard_places_get_list ("districts"))
    SAFEGUARD_NODE_FOREACH (district, county)
      add_district (index, district);
  SAFEGUARD_NODE_FOREACH (group, safeguard_places_get_list ("abolished"))
    add_abolished (index, group);
  SAFEGUARD_NODE_FOREACH (towns, safeguard_places_get_list ("main-towns"))
    add_towns (index, towns);
  SAFEGUARD_NODE_FOREACH (place, safeguard_places_get_list ("shared"))
    add_shared (index, place, safeguard_node_get (place, "councils"));
  SAFEGUARD_NODE_FOREACH (nation, safeguard_places_get_list ("nations"))
    add_nation (index, nation);
  g_ptr_array_sort (index, compare_entries);

  return index;
}

const GPtrArray *
safeguard_place_index_get (void)
{
  static gsize index = 0;

  if (g_once_init_enter (&index))
    g_once_init_leave (&index, (gsize)build_index ());

  return (const GPtrArray *)index;
}
