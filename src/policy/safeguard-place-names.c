/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Looks up what people give in place of a council, and says what it is. */
#include "safeguard-place-names-private.h"

#include <string.h>

#include "safeguard-authorities-private.h"
#include "safeguard-join-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-postcode-private.h"

#define ONS_CODE_LENGTH 9

typedef enum
{
  KIND_CODE,
  KIND_DISTRICT,
  KIND_ABOLISHED,
  KIND_NATION,
  KIND_OUTSIDE,
  KIND_OUTSIDE_TOWN,
  KIND_SHARED,
} Kind;

typedef struct
{
  Kind kind;
  const SafeguardNode *entry;
  const SafeguardNode *group; /* its council, the councils abolished with it, or its nation */
} Place;

typedef struct
{
  GHashTable *by_id; /* of Place, by each name and code */
  GPtrArray *names;  /* the ids that may be suggested for a typo; ends in NULL */
} Places;

/* --- reading the list */

/* Returns the id that the table keeps. */
static char *
add_id (Places *self, const char *name, Place place)
{
  g_auto (GStrv) spellings = safeguard_area_spellings (name);
  char *id = g_strdup (spellings[0]);

  /* The first place to claim a name keeps it. */
  if (g_hash_table_contains (self->by_id, id))
    {
      g_free (id);
      return NULL;
    }
  g_hash_table_insert (self->by_id, id, g_memdup2 (&place, sizeof place));

  return id;
}

static void
add_name (Places *self, const char *name, Place place)
{
  char *id = add_id (self, name, place);

  if (id != NULL)
    g_ptr_array_add (self->names, id);
}

static void
add_entry (Places *self, Place place)
{
  const SafeguardNode *also = safeguard_node_get (place.entry, "also");
  const SafeguardNode *codes = safeguard_node_get (place.entry, "codes");

  add_name (self, safeguard_node_say (place.entry, "name"), place);
  SAFEGUARD_NODE_FOREACH (name, also)
    add_name (self, name->text, place);
  SAFEGUARD_NODE_FOREACH (code, codes)
    add_id (self, code->text, place);
}

static void
add_entries (Places *self, Kind kind, const SafeguardNode *entries, const SafeguardNode *group)
{
  SAFEGUARD_NODE_FOREACH (entry, entries)
    add_entry (self, (Place){kind, entry, group});
}

static Places *
read_places (void)
{
  Places *self = g_new0 (Places, 1);

  self->by_id = g_hash_table_new (g_str_hash, g_str_equal);
  self->names = g_ptr_array_new ();
  add_entries (self, KIND_SHARED, safeguard_places_get_list ("shared"), NULL);
  SAFEGUARD_NODE_FOREACH (council, safeguard_places_get_list ("codes"))
    SAFEGUARD_NODE_FOREACH (code, council)
      add_id (self, code->text, (Place){KIND_CODE, code, council});
  SAFEGUARD_NODE_FOREACH (county, safeguard_places_get_list ("districts"))
    add_entries (self, KIND_DISTRICT, county, county);
  SAFEGUARD_NODE_FOREACH (group, safeguard_places_get_list ("abolished"))
    add_entries (self, KIND_ABOLISHED, safeguard_node_get (group, "councils"), group);
  SAFEGUARD_NODE_FOREACH (nation, safeguard_places_get_list ("nations"))
    {
      const SafeguardNode *councils = safeguard_node_get (nation, "councils");
      const SafeguardNode *towns = safeguard_node_get (nation, "towns");

      add_entry (self, (Place){KIND_NATION, nation, nation});
      if (councils != NULL)
        add_entries (self, KIND_OUTSIDE, councils, nation);
      SAFEGUARD_NODE_FOREACH (town, towns)
        add_id (self, town->text, (Place){KIND_OUTSIDE_TOWN, town, nation});
    }
  g_ptr_array_add (self->names, NULL);

  return self;
}

static const Places *
get_places (void)
{
  static gsize places = 0;

  if (g_once_init_enter (&places))
    g_once_init_leave (&places, (gsize)read_places ());

  return (const Places *)places;
}

const char *const *
safeguard_places_get_names (void)
{
  return (const char *const *)get_places ()->names->pdata;
}

/* --- finding a place */

static const Place *
find_listed (const char *name)
{
  g_auto (GStrv) spellings = safeguard_area_spellings (name);
  const Place *place = NULL;

  for (guint i = 0; place == NULL && spellings[i] != NULL; i++)
    place = g_hash_table_lookup (get_places ()->by_id, spellings[i]);

  return place;
}

/* NULL if no single council covers it. */
static const char *
get_council (const Place *place)
{
  if (place->kind == KIND_CODE || place->kind == KIND_DISTRICT)
    return place->group->key;
  if (place->kind != KIND_ABOLISHED)
    return NULL;

  const SafeguardNode *now = safeguard_node_get (place->group, "now");

  return now->n_children == 1 ? now->first->text : NULL;
}

/* Whether @name is one of the names of the council that covers @place. */
static gboolean
is_in_council (const Place *place, const char *name)
{
  g_auto (GStrv) spellings = safeguard_area_spellings (name);
  const SafeguardAuthority *council = safeguard_authorities_find (spellings[0]);

  return council != NULL && g_strcmp0 (council->id, get_council (place)) == 0;
}

/* Also accepts the end of an address: "Watford, Herts" or "Newport, Wales". */
static const Place *
find_place (const char *name)
{
  const Place *place = find_listed (name);
  const char *comma = strrchr (name, ',');

  if (place != NULL || comma == NULL)
    return place;

  g_autofree char *first = g_strndup (name, (gsize)(comma - name));
  const Place *inner = find_listed (first);
  const Place *outer = find_listed (comma + 1);

  if (outer != NULL && (outer->kind == KIND_NATION || outer->kind == KIND_OUTSIDE))
    return inner != NULL && inner->group == outer->group ? inner : outer;

  return inner != NULL && is_in_council (inner, comma + 1) ? inner : NULL;
}

static gboolean
ends_with_any (const char *id, const SafeguardNode *endings)
{
  SAFEGUARD_NODE_FOREACH (ending, endings)
    if (g_str_has_suffix (id, ending->text))
      return TRUE;

  return FALSE;
}

/* The nation of "North Wales", or of one of its councils' ONS codes; otherwise NULL. */
static const SafeguardNode *
find_nation (const char *name)
{
  g_auto (GStrv) spellings = safeguard_area_spellings (name);
  const char *id = spellings[0];

  if (strstr (id, "england") != NULL)
    return NULL;
  SAFEGUARD_NODE_FOREACH (nation, safeguard_places_get_list ("nations"))
    {
      const char *code = safeguard_node_say (nation, "code");
      g_auto (GStrv) own = safeguard_area_spellings (safeguard_node_say (nation, "name"));
      g_autofree char *ending = g_strconcat ("-", own[0], NULL);

      if ((g_str_has_suffix (id, ending)
           && !ends_with_any (id, safeguard_node_get (nation, "except")))
          || (code != NULL && strlen (id) == ONS_CODE_LENGTH
              && g_ascii_strncasecmp (id, code, strlen (code)) == 0))
        return nation;
    }

  return NULL;
}

/* The nation whose list under @key has the postcode @district or its area; otherwise NULL. */
static const SafeguardNode *
find_postcode_nation (const char *district, const char *key)
{
  g_autofree char *area = g_strndup (district, strcspn (district, "0123456789"));

  SAFEGUARD_NODE_FOREACH (nation, safeguard_places_get_list ("nations"))
    if (safeguard_node_list_has (safeguard_node_get (nation, key), area)
        || safeguard_node_list_has (safeguard_node_get (nation, key), district))
      return nation;

  return NULL;
}

const char *
safeguard_places_find_council (const char *name)
{
  const Place *place = find_place (name);

  return place != NULL ? get_council (place) : NULL;
}

gboolean
safeguard_places_has_town (const char *id)
{
  return safeguard_node_list_has (safeguard_places_get_list ("towns"), id);
}

gboolean
safeguard_places_is_divided (const char *name)
{
  const Place *place = find_place (name);

  return place != NULL && place->kind == KIND_ABOLISHED && get_council (place) == NULL;
}

gboolean
safeguard_places_is_region (const char *id)
{
  return safeguard_node_get (safeguard_places_get_list ("region-councils"), id) != NULL;
}

char *
safeguard_places_ask_for_council (const char *id)
{
  const SafeguardNode *regions = safeguard_places_get_list ("region-councils");
  const SafeguardNode *councils = safeguard_node_get (regions, id);

  if (councils == NULL)
    return NULL;
  if (councils->kind == SAFEGUARD_NODE_SCALAR)
    councils = safeguard_node_get (regions, councils->text);

  g_autofree char *name = safeguard_area_to_name (id);
  GString *text = g_string_append (g_string_new (name),
                                   " has several councils, so use one of them instead: ");
  guint i = 0;

  SAFEGUARD_NODE_FOREACH (council, councils)
    g_string_append (safeguard_join_separate (text, i++, council->next == NULL, " or "),
                     safeguard_authorities_find (council->text)->name);

  return g_string_free (g_string_append (text, ". If a child is in danger, call 999."), FALSE);
}

/* --- describing it */

/* @opening is a sentence that says where the place is. @url may be NULL. */
static SafeguardPlaceNote *
describe_outside (const SafeguardNode *nation, const char *opening, const char *url)
{
  SafeguardPlaceNote *note = g_new0 (SafeguardPlaceNote, 1);
  const char *contact = safeguard_node_say (nation, "contact");

  note->nation = g_strdup (safeguard_node_say (nation, "name"));
  note->is_outside_uk = safeguard_node_get (nation, "outside-uk") != NULL;
  note->contact = url != NULL ? g_strdup_printf ("%s (%s)", contact, url) : g_strdup (contact);
  note->says = safeguard_phrase_fill ("place-outside", "opening", opening, (char *)NULL);

  return note;
}

static SafeguardPlaceNote *
describe_in_nation (const SafeguardNode *nation, const char *name, const char *url)
{
  g_autofree char *opening
      = safeguard_phrase_fill ("place-in-nation", "place", name, "nation",
                               safeguard_node_say (nation, "name"), (char *)NULL);

  return describe_outside (nation, opening, url);
}

/* A postcode is personal data, so the note never repeats it. */
static SafeguardPlaceNote *
describe_postcode (const char *district)
{
  const SafeguardNode *border = find_postcode_nation (district, "border");
  const SafeguardNode *nation = find_postcode_nation (district, "postcodes");

  if (nation != NULL && border == NULL)
    {
      g_autofree char *opening = safeguard_phrase_fill (
          "place-postcode-outside", "nation", safeguard_node_say (nation, "name"), (char *)NULL);

      return describe_outside (nation, opening, NULL);
    }

  SafeguardPlaceNote *note = g_new0 (SafeguardPlaceNote, 1);

  note->says = border != NULL
                   ? safeguard_phrase_fill ("place-postcode-border", "nation",
                                            safeguard_node_say (border, "name"), (char *)NULL)
                   : g_strdup (safeguard_phrase ("place-postcode"));

  return note;
}

static void
describe_abolished (const Place *place, SafeguardDayNumber day, SafeguardPlaceNote *note)
{
  const SafeguardNode *now = safeguard_node_get (place->group, "now");
  const char *year = safeguard_node_get (place->group, "year")->text;
  const char *before = safeguard_node_say (place->group, "before");
  g_autofree char *last_day = g_strconcat (year, "-03-31", NULL);
  g_autofree char *asked = day != 0 ? safeguard_day_number_to_iso (day) : NULL;
  gboolean existed = asked != NULL && strcmp (asked, last_day) <= 0;
  g_autofree char *first = safeguard_area_to_name (now->first->text);
  g_autofree char *second
      = now->first->next != NULL ? safeguard_area_to_name (now->first->next->text) : NULL;
  g_autofree char *successor
      = safeguard_phrase_fill (second != NULL ? "place-divided" : "place-successor", "council",
                               first, "other", second != NULL ? second : "", (char *)NULL);

  note->former = existed ? g_strdup (before) : NULL;
  note->says = safeguard_phrase_fill (!existed         ? "place-abolished"
                                      : before != NULL ? "place-abolished-later"
                                                       : "place-was-district",
                                      "place", safeguard_node_say (place->entry, "name"), "year",
                                      year, "before", before != NULL ? before : first, "successor",
                                      successor, (char *)NULL);
}

static SafeguardPlaceNote *
describe_listed (const Place *place, SafeguardDayNumber day)
{
  const char *name = place->kind == KIND_CODE || place->kind == KIND_OUTSIDE_TOWN
                         ? place->entry->text
                         : safeguard_node_say (place->entry, "name");

  if (place->kind == KIND_OUTSIDE_TOWN)
    {
      g_autofree char *opening
          = safeguard_phrase_fill ("place-town", "place", name, "nation",
                                   safeguard_node_say (place->group, "name"), (char *)NULL);

      return describe_outside (place->group, opening, NULL);
    }
  if (place->kind == KIND_OUTSIDE)
    return describe_in_nation (place->group, name, safeguard_node_say (place->entry, "url"));
  if (place->kind == KIND_NATION)
    {
      g_autofree char *opening
          = safeguard_phrase_fill ("place-nation", "nation", name, (char *)NULL);

      return describe_outside (place->group, opening, NULL);
    }

  SafeguardPlaceNote *note = g_new0 (SafeguardPlaceNote, 1);

  note->council = g_strdup (get_council (place));
  if (place->kind == KIND_SHARED)
    note->says = g_strdup (safeguard_node_say (place->entry, "says"));
  else if (place->kind == KIND_ABOLISHED)
    describe_abolished (place, day, note);
  else
    {
      g_autofree char *council = safeguard_area_to_name (note->council);

      note->says
          = safeguard_phrase_fill (place->kind == KIND_CODE ? "place-code" : "place-district",
                                   "place", name, "council", council, (char *)NULL);
    }

  return note;
}

SafeguardPlaceNote *
safeguard_places_describe (const char *name, SafeguardDayNumber day)
{
  const Place *place = find_place (name);

  if (place != NULL)
    return describe_listed (place, day);

  g_autofree char *district = safeguard_postcode_find_district (name);

  if (district != NULL)
    return describe_postcode (district);

  const SafeguardNode *nation = find_nation (name);

  return nation != NULL ? describe_in_nation (nation, safeguard_phrase ("place-unnamed"), NULL)
                        : NULL;
}
