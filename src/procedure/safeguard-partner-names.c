/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives a statutory partner its local name, such as "Kent County Council". */
#include "safeguard-partner-names-private.h"

#include "safeguard-actors-inside-private.h"
#include "safeguard-authorities-private.h"
#include "safeguard-place-lists-private.h"
#include "safeguard-places-private.h"

static const struct
{
  const char *pack, *id, *name, *until;
} published[] = {
#define PARTNER(pack, id, name, until) {pack, id, name, until},
#include "../packs/authorities/partners.def"
#undef PARTNER
};

static const char *
find_published (const SafeguardLayers *layers, const char *id)
{
  for (guint i = 0; safeguard_layers_get_lapsed (layers) == 0 && i < G_N_ELEMENTS (published); i++)
    {
      SafeguardDayNumber until;

      if (g_str_equal (published[i].id, id)
          && g_str_equal (published[i].pack, safeguard_layers_get_edition (layers))
          && (published[i].until == NULL
              || (safeguard_day_number_parse (published[i].until, NULL, &until, NULL)
                  && safeguard_layers_get_on (layers) <= until)))
        return published[i].name;
    }

  return NULL;
}

/* The lists do not have formal titles, apart from which councils are counties. */
static char *
name_council (const SafeguardAuthority *council)
{
  gboolean is_county
      = safeguard_node_get (safeguard_places_get_list ("districts"), council->id) != NULL;

  return g_strconcat (council->name,
                      is_county                                     ? " County Council"
                      : g_str_equal (council->id, "city-of-london") ? " Corporation"
                                                                    : " Council",
                      NULL);
}

char *
safeguard_partner_make_name (const SafeguardActors *actors,
                             const SafeguardLayers *layers,
                             const char *id)
{
  const char *usual = safeguard_actors_name (actors, id), *home = actors->homes[0];
  const char *name = find_published (layers, id);

  /* A pack has named it. */
  if (home == NULL || safeguard_common_names_find (usual) == NULL)
    return g_strdup (usual);
  if (name == NULL && g_str_equal (id, SAFEGUARD_ROLE_POLICE))
    name = safeguard_places_name_force (home);
  if (name == NULL && g_str_equal (id, SAFEGUARD_ROLE_COUNCIL) && actors->first_council == NULL
      && safeguard_authorities_has (home))
    return name_council (safeguard_authorities_find (home));

  return g_strdup (name != NULL ? name : safeguard_actors_name_member (actors, id));
}
