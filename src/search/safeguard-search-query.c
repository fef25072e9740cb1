/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Turns a query into the stems to look for. */
#include "safeguard-search-index-private.h"

#include <string.h>

#include "safeguard-list-private.h"
#include "safeguard-place-names-private.h"

/* "King's Lynn and West Norfolk" */
#define MAX_PLACE_WORDS 6

typedef struct
{
  SafeguardPlaceNote *note;
  guint from, to; /* the words that name it */
} Place;

static gboolean
is_unknown (const SafeguardSearchIndex *index, const char *word)
{
  return !safeguard_search_words_ignore (index->words, word)
         && safeguard_search_words_find (index->words, word) == NULL;
}

/* Some places are also ordinary words. So the name has to be the whole query, or contain a word
 * that no rule has. A number is never read as a place. */
static char *
join_place_name (const SafeguardSearchIndex *index, char **words, guint from, guint to)
{
  g_autoptr (GString) name = g_string_new (NULL);
  gboolean may_be_place = from == 0 && words[to] == NULL;

  for (guint i = from; i < to; i++)
    {
      if (g_ascii_isdigit (*words[i]) || g_str_has_prefix (words[i], SAFEGUARD_SEARCH_SECTION))
        return NULL;
      may_be_place |= is_unknown (index, words[i]);
      g_string_append (name, i > from && strcmp (words[i], "s") != 0 ? " " : "");
      g_string_append (name, words[i]);
    }

  return may_be_place ? g_strdup (name->str) : NULL;
}

/* A postcode is personal data, so its second half must not be listed as not found. */
static gboolean
ends_postcode (const char *name, const char *next)
{
  return strpbrk (name, "0123456789") != NULL && next != NULL && g_ascii_isdigit (*next);
}

/* The longest name of a district or other place that is not itself a council. */
static Place
find_place (const SafeguardSearch *search, const SafeguardSearchIndex *index, char **words)
{
  guint n = g_strv_length (words);

  for (guint length = MIN (n, MAX_PLACE_WORDS); length > 0; length--)
    for (guint from = 0; from + length <= n; from++)
      {
        g_autofree char *name = join_place_name (index, words, from, from + length);
        SafeguardPlaceNote *note
            = name != NULL ? safeguard_catalogue_find_place (
                                 search->catalogue, name, safeguard_layers_get_on (index->layers))
                           : NULL;

        /* The reader of postcodes finds one anywhere in a name, and would take every word. */
        if (note != NULL && (length == 1 || strpbrk (name, "0123456789") == NULL))
          return (Place){note, from,
                         from + length + (ends_postcode (name, words[from + length]) ? 1 : 0)};
        g_clear_pointer (&note, safeguard_place_note_free);
      }

  return (Place){0};
}

static void
write_place (const SafeguardPlaceNote *note, SafeguardJson *json)
{
  g_autofree char *command
      = note->council != NULL ? g_strconcat ("safeguard policy show ", note->council, NULL) : NULL;

  safeguard_json_set_name (json, "named_place");
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "says", note->says);
  safeguard_json_add_text (json, "council", note->council);
  safeguard_json_add_text (json, "contact", note->contact);
  safeguard_json_add_text (json, "command", command);
  safeguard_json_end_object (json);
}

/* Adds the name of @council, which may be NULL, if the index has any of its rules. */
static void
add_council (const SafeguardSearchIndex *index, const char *council, GPtrArray *query)
{
  gboolean is_included = FALSE;

  for (guint i = 0; i < index->scopes->len; i++)
    is_included
        |= g_strcmp0 (((SafeguardSearchScope *)index->scopes->pdata[i])->area, council) == 0;
  if (!is_included)
    return;

  g_auto (GStrv) words = safeguard_search_split (council);

  for (char **word = words; *word != NULL; word++)
    if (safeguard_search_words_find (index->words, *word) != NULL)
      g_ptr_array_add (query, safeguard_search_words_find (index->words, *word));
}

/* "section 47(6)" is looked for in place of "section 47", if any rule has it. */
static gboolean
is_before_subsection (const SafeguardSearchIndex *index, char **word)
{
  return g_str_has_prefix (word[0], SAFEGUARD_SEARCH_SECTION) && word[1] != NULL
         && g_str_has_prefix (word[1], word[0]) && strspn (word[1] + strlen (word[0]), "(.") > 0
         && !is_unknown (index, word[1]);
}

/* Returns NULL if @word is not a typo. */
static SafeguardStem *
correct (const SafeguardSearch *search,
         const SafeguardSearchIndex *index,
         const char *word,
         SafeguardJson *json)
{
  const char *meant = safeguard_search_words_correct (index->words, word);

  if (meant == NULL || safeguard_catalogue_find_council (search->catalogue, word) != NULL)
    return NULL;
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "typed", word);
  safeguard_json_add_text (json, "taken_as", meant);
  safeguard_json_end_object (json);

  return safeguard_search_words_find (index->words, meant);
}

GPtrArray *
safeguard_search_read_query (const SafeguardSearch *search,
                             const SafeguardSearchIndex *index,
                             SafeguardJson *json)
{
  g_auto (GStrv) typed = safeguard_search_split (search->query);
  g_autoptr (GPtrArray) missing = g_ptr_array_new ();
  GPtrArray *query = g_ptr_array_new ();
  Place place = find_place (search, index, typed);
  g_autoptr (SafeguardPlaceNote) note = place.note;
  gboolean is_only_place = FALSE;

  for (guint i = place.from; i < place.to; i++)
    is_only_place |= is_unknown (index, typed[i]);
  if (note != NULL)
    write_place (note, json);
  if (is_only_place)
    add_council (index, note->council, query);
  safeguard_json_begin_list (json, "corrected");
  for (guint i = 0; typed[i] != NULL; i++)
    {
      if ((is_only_place && i >= place.from && i < place.to)
          || safeguard_search_words_ignore (index->words, typed[i])
          || is_before_subsection (index, typed + i))
        continue;

      SafeguardStem *stem = safeguard_search_words_find (index->words, typed[i]);

      if (stem == NULL)
        stem = correct (search, index, typed[i], json);
      if (stem != NULL)
        g_ptr_array_add (query, stem);
      else
        safeguard_texts_add_once (missing, typed[i]);
    }
  safeguard_json_end_array (json);
  g_ptr_array_add (missing, NULL);
  safeguard_json_add_texts (json, "not_found", (const char *const *)missing->pdata);

  return query;
}
