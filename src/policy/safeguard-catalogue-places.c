/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the area that a name refers to. */
#include "safeguard-place-names-private.h"

#include "safeguard-authorities-private.h"
#include "safeguard-phrase-private.h"

/* An included area whose id is another of the authority's names. */
static const char *
find_held (const SafeguardEditions *editions, const SafeguardAuthority *authority)
{
  const char *held = safeguard_editions_find_area (editions, authority->id);

  for (guint i = 0; held == NULL && authority->also[i] != NULL; i++)
    held = safeguard_editions_find_area (editions, authority->also[i]);

  return held;
}

const char *
safeguard_catalogue_find_council (SafeguardCatalogue *self, const char *name)
{
  const SafeguardEditions *editions = safeguard_catalogue_peek_editions (self);
  const char *area = safeguard_editions_find_area (editions, name);
  const SafeguardAuthority *exact = area == NULL ? safeguard_authorities_find (name) : NULL;

  /* Stored records give the id, which needs no other spelling. */
  if (exact != NULL && g_str_equal (exact->id, name))
    {
      area = find_held (editions, exact);
      return area != NULL ? area : exact->id;
    }

  g_auto (GStrv) spellings = area == NULL ? safeguard_area_spellings (name) : NULL;

  for (guint i = 0; area == NULL && spellings[i] != NULL; i++)
    {
      const SafeguardAuthority *authority = safeguard_authorities_find (spellings[i]);

      area = safeguard_editions_find_area (editions, spellings[i]);
      if (area != NULL || authority == NULL)
        continue;
      if (authority->shares_names && !g_str_equal (authority->id, spellings[i])
          && safeguard_places_find_council (name) != NULL)
        return NULL;
      area = find_held (editions, authority);
      if (area == NULL)
        area = authority->id;
    }

  return area;
}

const char *
safeguard_catalogue_find_area (SafeguardCatalogue *self, const char *name)
{
  const char *area = safeguard_catalogue_find_council (self, name);
  const char *council = area == NULL ? safeguard_places_find_council (name) : NULL;

  return council != NULL ? safeguard_catalogue_find_council (self, council) : area;
}

/* Describes a short name of @council that another place has too. Returns NULL for any other name.
 */
static SafeguardPlaceNote *
describe_assumed (const char *name, const char *council)
{
  if (g_ascii_strcasecmp (name, council) == 0)
    return NULL;

  g_auto (GStrv) spellings = safeguard_area_spellings (name);
  const SafeguardAuthority *authority = safeguard_authorities_find (council);

  if (authority == NULL || authority->namesake == NULL
      || !g_strv_contains (authority->also, spellings[0]))
    return NULL;

  SafeguardPlaceNote *note = g_new0 (SafeguardPlaceNote, 1);

  note->council = g_strdup (council);
  note->has_namesake = TRUE;
  note->says = safeguard_phrase_fill ("place-assumed", "council", authority->name, "namesake",
                                      authority->namesake, (char *)NULL);

  return note;
}

SafeguardPlaceNote *
safeguard_catalogue_find_place (SafeguardCatalogue *self, const char *name, SafeguardDayNumber day)
{
  const char *council = safeguard_catalogue_find_council (self, name);

  return council == NULL ? safeguard_places_describe (name, day) : describe_assumed (name, council);
}

SafeguardPlaceNote *
safeguard_catalogue_find_place_on (SafeguardCatalogue *self,
                                   const char *name,
                                   SafeguardDayNumber day)
{
  SafeguardPlaceNote *note = safeguard_catalogue_find_place (self, name, day);
  const char *council
      = note != NULL ? note->council : safeguard_catalogue_find_council (self, name);
  const char *warning = safeguard_authorities_say_replaced (council, day);

  if (warning == NULL || (note != NULL && note->has_namesake))
    return note;
  if (note == NULL)
    {
      note = g_new0 (SafeguardPlaceNote, 1);
      note->council = g_strdup (council);
    }

  g_autofree char *before = note->says;

  note->says = before != NULL ? g_strjoin (" ", before, warning, NULL) : g_strdup (warning);
  note->has_namesake = TRUE;

  return note;
}

char *
safeguard_place_note_explain (const SafeguardPlaceNote *note)
{
  if (note->nation == NULL)
    return g_strdup (note->says);

  return safeguard_phrase_fill (note->is_outside_uk ? "place-outside-uk-error"
                                                    : "place-outside-error",
                                "says", note->says, "contact", note->contact, (char *)NULL);
}

void
safeguard_place_refuse (const SafeguardPlaceNote *note, GError **error)
{
  g_autofree char *message = safeguard_place_note_explain (note);
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_UNKNOWN_AREA, NULL, message,
      safeguard_phrase (note->nation != NULL ? "place-outside-remedy" : "place-remedy"));

  safeguard_error_set_issue (error, issue);
}

SafeguardPolicy *
safeguard_policy_take_for_place (SafeguardPolicy *policy, const SafeguardPlaceNote *note)
{
  if (policy == NULL || note == NULL)
    return policy;

  g_autoptr (SafeguardPolicy) taken = policy;
  g_autoptr (SafeguardLayers) layers
      = safeguard_layers_for_place (safeguard_policy_peek_layers (taken), note);

  return safeguard_policy_on (taken, layers);
}
