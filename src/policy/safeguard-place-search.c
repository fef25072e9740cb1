/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Matches typed text against the index of places. Only a whole name with one meaning is a match.
 * Anything else is a suggestion, because the wrong council has the wrong telephone number. */
#include "safeguard-place-index-private.h"

#include <string.h>

#include "safeguard-authorities-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-place-names-private.h"
#include "safeguard-postcode-private.h"

#define MAX_SUGGESTIONS 10
/* Longer than any label. */
#define MAX_QUERY_BYTES 200

typedef gboolean (*EntryTest) (const SafeguardPlaceEntry *entry, const char *id);

/* --- ways to match, best first */

/* Returns the rest of @name after @start, or NULL. Gaps between words do not count. */
static const char *
skip_start (const char *name, const char *start)
{
  for (; *start != '\0'; start++)
    {
      if (*start == '-')
        continue;
      name += strspn (name, "-");
      if (*name++ != *start)
        return NULL;
    }

  return name;
}

static gboolean
has_label (const SafeguardPlaceEntry *entry, const char *id)
{
  return g_str_equal (entry->label_id, id);
}

static gboolean
has_name (const SafeguardPlaceEntry *entry, const char *id)
{
  for (guint i = 0; i < entry->ids->len; i++)
    if (g_strcmp0 (skip_start (entry->ids->pdata[i], id), "") == 0)
      return TRUE;

  return FALSE;
}

static gboolean
label_starts_with (const SafeguardPlaceEntry *entry, const char *id)
{
  return g_str_has_prefix (entry->label_id, id);
}

static gboolean
name_starts_with (const SafeguardPlaceEntry *entry, const char *id)
{
  for (guint i = 0; i < entry->ids->len; i++)
    if (skip_start (entry->ids->pdata[i], id) != NULL)
      return TRUE;

  return FALSE;
}

static gboolean
later_word_starts_with (const SafeguardPlaceEntry *entry, const char *id)
{
  for (const char *gap = entry->ids->pdata[0]; (gap = strchr (gap, '-')) != NULL; gap++)
    if (g_str_has_prefix (gap + 1, id))
      return TRUE;

  return FALSE;
}

/* For an address, such as "Leeds, West Yorkshire". */
static gboolean
name_starts_query (const SafeguardPlaceEntry *entry, const char *id)
{
  const char *name = entry->ids->pdata[0];

  return g_str_has_prefix (id, name) && id[strlen (name)] == '-';
}

static gboolean
has_similar_name (const SafeguardPlaceEntry *entry, const char *id)
{
  for (guint i = 0; i < entry->ids->len; i++)
    {
      const char *name = entry->ids->pdata[i];

      if (name[0] == id[0] && safeguard_nearly_alike (id, name))
        return TRUE;
    }

  return FALSE;
}

/* --- searching */

static void
suggest (SafeguardPlaceSearch *self, EntryTest test, const char *id)
{
  const GPtrArray *index = safeguard_place_index_get ();

  for (guint i = 0; i < index->len && self->suggestions->len < MAX_SUGGESTIONS; i++)
    {
      SafeguardPlaceEntry *entry = index->pdata[i];

      if (test (entry, id) && !g_ptr_array_find (self->suggestions, &entry->choice, NULL))
        g_ptr_array_add (self->suggestions, &entry->choice);
    }
}

/* Returns the spelling that is a whole name, or NULL. */
static const char *
suggest_whole_names (SafeguardPlaceSearch *self, char **spellings)
{
  suggest (self, has_label, spellings[0]);
  if (self->suggestions->len > 0)
    return spellings[0];
  for (guint i = 0; spellings[i] != NULL; i++)
    {
      suggest (self, has_name, spellings[i]);
      if (self->suggestions->len > 0)
        return spellings[i];
    }

  return NULL;
}

static void
suggest_parts (SafeguardPlaceSearch *self, const char *id)
{
  suggest (self, label_starts_with, id);
  suggest (self, name_starts_with, id);
  suggest (self, later_word_starts_with, id);
}

/* Whether @id is a short name, such as Kingston, that another place has too. */
static gboolean
has_namesake (const char *id)
{
  const SafeguardAuthority *council = safeguard_authorities_find (id);

  return council != NULL && council->namesake != NULL && !g_str_equal (council->id, id);
}

static const char *
get_label (const SafeguardPlaceSearch *self, guint i)
{
  return ((const SafeguardPlaceChoice *)self->suggestions->pdata[i])->label;
}

static void
choose (SafeguardPlaceSearch *self, const SafeguardPlaceChoice *choice)
{
  self->status = choice->council != NULL ? SAFEGUARD_PLACE_FOUND : SAFEGUARD_PLACE_OUTSIDE_ENGLAND;
  self->match = choice->council != NULL ? choice : NULL;
  self->says = choice->says != NULL ? g_strdup (choice->says)
                                    : safeguard_phrase_fill ("place-council", "council",
                                                             choice->label, (char *)NULL);
}

/* Handles a code, an address, a postcode or a name such as Yorkshire. */
static void
use_note (SafeguardPlaceSearch *self, const SafeguardPlaceNote *note, const char *query)
{
  g_autofree char *postcode = safeguard_postcode_find_district (query);

  self->says = safeguard_place_note_explain (note);
  if (note->council != NULL)
    {
      g_auto (GStrv) name
          = safeguard_area_spellings (safeguard_authorities_find (note->council)->name);

      suggest (self, has_label, name[0]);
      self->match = self->suggestions->pdata[0];
    }
  self->status = note->council != NULL  ? SAFEGUARD_PLACE_FOUND
                 : note->nation != NULL ? SAFEGUARD_PLACE_OUTSIDE_ENGLAND
                 : postcode != NULL     ? SAFEGUARD_PLACE_POSTCODE
                                        : SAFEGUARD_PLACE_AMBIGUOUS;
}

/* Returns the name of a region that has several councils, or NULL. */
static const char *
find_region (const char *id)
{
  SAFEGUARD_NODE_FOREACH (region, safeguard_places_get_list ("regions"))
    {
      g_auto (GStrv) spellings = safeguard_area_spellings (region->text);

      if (g_str_equal (spellings[0], id))
        return region->text;
    }

  return NULL;
}

static void
search_inexact (SafeguardPlaceSearch *self, const char *query, char **spellings)
{
  const char *shortest = spellings[g_strv_length (spellings) - 1];
  const char *region = find_region (shortest);
  g_autoptr (SafeguardPlaceNote) note = safeguard_places_describe (query, 0);

  if (note != NULL)
    use_note (self, note, query);
  else if (region != NULL)
    {
      self->status = SAFEGUARD_PLACE_AMBIGUOUS;
      self->says = safeguard_phrase_fill ("place-region", "place", region, (char *)NULL);
    }
  suggest_parts (self, spellings[0]);
  if (self->status == SAFEGUARD_PLACE_POSTCODE)
    suggest (self, name_starts_query, spellings[0]);
  if (self->says != NULL)
    return;
  if (self->suggestions->len == 0)
    suggest_parts (self, shortest);
  if (self->suggestions->len == 0 && !safeguard_places_has_town (shortest))
    suggest (self, has_similar_name, shortest);
  if (self->suggestions->len == 0)
    suggest (self, name_starts_query, shortest);
  if (self->suggestions->len == 1)
    self->says
        = safeguard_phrase_fill ("place-did-you-mean", "place", get_label (self, 0), (char *)NULL);
  else if (self->suggestions->len > 1)
    self->says = safeguard_phrase_fill ("place-did-you-mean-two", "place", get_label (self, 0),
                                        "other", get_label (self, 1), (char *)NULL);
}

static void
search (SafeguardPlaceSearch *self, const char *query)
{
  g_autofree char *abbreviated = g_ascii_strncasecmp (query, "saint ", strlen ("saint ")) == 0
                                     ? g_strconcat ("st", query + strlen ("saint"), (char *)NULL)
                                     : g_strdup (query);
  g_auto (GStrv) spellings = safeguard_area_spellings (abbreviated);

  if (*spellings[0] == '\0')
    return;

  const char *name = suggest_whole_names (self, spellings);

  if (name == NULL)
    {
      search_inexact (self, query, spellings);
      return;
    }

  gboolean is_ambiguous = self->suggestions->len > 1 || has_namesake (spellings[0]);

  suggest_parts (self, name);
  if (is_ambiguous && self->suggestions->len > 1)
    {
      self->status = SAFEGUARD_PLACE_AMBIGUOUS;
      self->says = safeguard_phrase_fill ("place-ambiguous", "place", get_label (self, 0), "other",
                                          get_label (self, 1), (char *)NULL);
    }
  else
    choose (self, self->suggestions->pdata[0]);
}

SafeguardPlaceSearch *
safeguard_place_search_new (const char *query)
{
  SafeguardPlaceSearch *self = g_new0 (SafeguardPlaceSearch, 1);

  self->status = SAFEGUARD_PLACE_NOT_FOUND;
  self->suggestions = g_ptr_array_new ();
  if (strlen (query) <= MAX_QUERY_BYTES)
    search (self, query);
  if (self->says == NULL)
    self->says = g_strdup (safeguard_phrase ("place-not-found"));

  return self;
}

void
safeguard_place_search_free (SafeguardPlaceSearch *self)
{
  g_ptr_array_unref (self->suggestions);
  g_free (self->says);
  g_free (self);
}
