/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-places-private.h"

#include <string.h>

/* Matches agencies that are named after a place to an area. */

typedef struct
{
  const char *id;
  const char *also; /* ids, with blanks between them */
  const char *initials;
  const char *covers;   /* likewise */
  const char *together; /* the id of the whole region, if any */
} Force;

static const Force forces[] = {
#define FORCE(id, also, initials, covers, together) {id, also, initials, covers, together},
#include "safeguard-police-forces.def"
#undef FORCE
};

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

/* "hull" is in "kingston-upon-hull", and "kent" in "kent-and-medway". */
static gboolean
has_words (const char *id, const char *words)
{
  static const char *const small[] = {"and", "of", "upon", "on", "", NULL};
  g_auto (GStrv) all = g_strsplit (id, "-", -1), asked = g_strsplit (words, "-", -1);
  guint n = 0;

  for (guint i = 0; asked[i] != NULL; i++)
    {
      if (g_strv_contains (small, asked[i]))
        continue;
      if (!g_strv_contains ((const char *const *)all, asked[i]))
        return FALSE;
      n++;
    }

  return n > 0;
}

static gboolean
is_authority (const char *id)
{
  for (guint i = 0; i < G_N_ELEMENTS (forces); i++)
    if (has_id (forces[i].covers, id))
      return TRUE;

  return FALSE;
}

static gboolean
is_force (const Force *force, const char *place)
{
  return strcmp (force->id, place) == 0 || has_id (force->also, place);
}

/* A board's name can include several forces' names, as in "Cheshire and Merseyside". */
static gboolean
is_policed_from (const char *place, const char *area)
{
  for (guint i = 0; i < G_N_ELEMENTS (forces); i++)
    if ((has_id (forces[i].covers, area) || strcmp (forces[i].together, area) == 0)
        && (is_force (&forces[i], place)
            || (!is_authority (place) && has_words (place, forces[i].id))))
      return TRUE;

  return FALSE;
}

static gboolean
is_council_of (const char *place, const char *area)
{
  for (guint i = 0; i < G_N_ELEMENTS (forces); i++)
    if (strcmp (forces[i].together, area) == 0 && has_id (forces[i].covers, place))
      return TRUE;

  return strcmp (place, area) == 0
         || (!is_authority (place) && (has_words (area, place) || has_words (place, area)));
}

static gboolean
is_known (const char *place)
{
  for (guint i = 0; i < G_N_ELEMENTS (forces); i++)
    {
      g_auto (GStrv) ids = g_strsplit (forces[i].covers, " ", -1);

      if (is_force (&forces[i], place))
        return TRUE;
      for (guint j = 0; ids[j] != NULL; j++)
        if (has_words (ids[j], place))
          return TRUE;
    }

  return FALSE;
}

SafeguardPlaceMatch
safeguard_place_of (const char *place, const char *area, gboolean of_council)
{
  g_autofree char *id = g_strdelimit (g_strdup (place), " ", '-');

  if (strcmp (area, SAFEGUARD_ENGLAND) != 0
      && (is_council_of (id, area) || (!of_council && is_policed_from (id, area))))
    return SAFEGUARD_PLACE_HERE;
  if (!is_known (id))
    return SAFEGUARD_PLACE_UNKNOWN;

  return strcmp (area, SAFEGUARD_ENGLAND) == 0 ? SAFEGUARD_PLACE_HERE : SAFEGUARD_PLACE_ELSEWHERE;
}

const char *
safeguard_place_of_force (const char *initials)
{
  for (guint i = 0; i < G_N_ELEMENTS (forces); i++)
    if (has_id (forces[i].initials, initials))
      return forces[i].id;

  return NULL;
}
