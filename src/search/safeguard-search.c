/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-search-index-private.h"

#include <string.h>

#include "safeguard-list-private.h"

static void
free_scope (gpointer item)
{
  SafeguardSearchScope *scope = item;

  g_ptr_array_unref (scope->packs);
  g_free (scope);
}

static SafeguardSearchScope *
add_scope (GPtrArray *scopes, SafeguardFoundIn found_in, const char *area, SafeguardDayNumber on)
{
  SafeguardSearchScope *scope = g_new (SafeguardSearchScope, 1);

  *scope = (SafeguardSearchScope){found_in, area, on, g_ptr_array_new ()};
  g_ptr_array_add (scopes, scope);

  return scope;
}

/* Whether one of the layers has @value, as @get reads it. */
static gboolean
has_layer (const SafeguardLayers *layers,
           const char *(*get) (const SafeguardPack *),
           const char *value)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    if (g_strcmp0 (get (safeguard_layers_get_pack (layers, i)), value) == 0)
      return TRUE;

  return FALSE;
}

/* The policy first, and then every other edition, the newest of each area first. */
static GPtrArray *
list_scopes (const SafeguardSearch *search)
{
  const SafeguardLayers *layers = search->layers;
  const char *asked = safeguard_layers_get_asked (layers);
  SafeguardDayNumber on = safeguard_layers_get_on (layers);
  GPtrArray *scopes = g_ptr_array_new_with_free_func (free_scope);
  SafeguardSearchScope *own
      = add_scope (scopes, SAFEGUARD_FOUND_IN_POLICY,
                   asked != NULL ? asked : safeguard_layers_get_area (layers), on);

  for (guint i = safeguard_layers_get_n_packs (layers); i > 0; i--)
    g_ptr_array_add (own->packs, safeguard_layers_get_pack (layers, i - 1));
  for (guint i = safeguard_editions_get_n_packs (search->editions); i > 0; i--)
    {
      SafeguardPack *pack = safeguard_editions_get_pack (search->editions, i - 1);
      const char *area = safeguard_pack_get_area (pack);

      if (safeguard_pack_is_overlay (pack)
          || has_layer (layers, safeguard_pack_get_id, safeguard_pack_get_id (pack)))
        continue;

      gboolean is_near
          = has_layer (layers, safeguard_pack_get_area, area) || strcmp (area, own->area) == 0;
      SafeguardSearchScope *scope = add_scope (
          scopes, is_near ? SAFEGUARD_FOUND_IN_OTHER_EDITION : SAFEGUARD_FOUND_IN_OTHER_AREA, area,
          CLAMP (on, safeguard_pack_get_from (pack), safeguard_last_day_of (pack)));

      g_ptr_array_add (scope->packs, pack);
    }

  return scopes;
}

/* Returns the stems to look for, and writes which words were corrected or not found.
 * (transfer container) */
static GPtrArray *
read_query (const char *text, SafeguardSearchWords *words, SafeguardJson *json)
{
  g_auto (GStrv) typed = safeguard_search_split (text);
  g_autoptr (GPtrArray) missing = g_ptr_array_new ();
  GPtrArray *query = g_ptr_array_new ();

  safeguard_json_begin_list (json, "corrected");
  for (char **word = typed; *word != NULL; word++)
    {
      SafeguardStem *stem = safeguard_search_words_stem (words, *word);

      if (stem == NULL)
        continue;
      if (stem->n_entries == 0)
        {
          const char *meant = safeguard_search_words_correct (words, *word);

          if (meant == NULL)
            {
              safeguard_texts_add_once (missing, *word);
              continue;
            }
          stem = safeguard_search_words_stem (words, meant);
          safeguard_json_begin_object (json);
          safeguard_json_add_text (json, "typed", *word);
          safeguard_json_add_text (json, "taken_as", meant);
          safeguard_json_end_object (json);
        }
      g_ptr_array_add (query, stem);
    }
  safeguard_json_end_array (json);
  g_ptr_array_add (missing, NULL);
  safeguard_json_add_texts (json, "not_found", (const char *const *)missing->pdata);

  return query;
}

/* A rule without a citation has that of the rule that it is part of. (transfer full) */
static GListModel *
read_citations (const SafeguardSearchEntry *entry)
{
  /* Checking a pack reports what is wrong with a citation. */
  g_autoptr (SafeguardIssueLog) unused = safeguard_issue_log_new (FALSE);
  const SafeguardNode *cited = entry->node;

  while (cited != NULL && safeguard_node_get (cited, "cite") == NULL)
    cited = cited->parent;

  return safeguard_pack_read_citations (entry->pack, cited != NULL ? cited : entry->node, unused);
}

/* The rule whose path is @query, in the first scope that has one; NULL if @query is not a path. */
static SafeguardSearchEntry *
find_by_path (const GPtrArray *entries, const char *query)
{
  for (guint i = 0; strchr (query, '/') != NULL && i < entries->len; i++)
    if (strcmp (((SafeguardSearchEntry *)entries->pdata[i])->path, query) == 0)
      return entries->pdata[i];

  return NULL;
}

/* If a contributor has no amount, finds it in the latest earlier edition that has one. */
static const SafeguardSearchEntry *
find_earlier_amount (const GPtrArray *entries, const SafeguardSearchEntry *entry)
{
  if (safeguard_search_find_income (entry) != NULL)
    return NULL;
  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardSearchEntry *other = entries->pdata[i];

      if (other->kind == entry->kind && strcmp (other->path, entry->path) == 0
          && strcmp (other->scope->area, entry->scope->area) == 0
          && safeguard_pack_get_from (other->pack) < safeguard_pack_get_from (entry->pack)
          && safeguard_search_find_income (other) != NULL)
        return other;
    }

  return NULL;
}

static void
write_result (const SafeguardSearch *search,
              const GPtrArray *entries,
              const SafeguardSearchEntry *entry,
              gboolean with_details,
              SafeguardJson *json)
{
  static const char *const places[] = {"policy", "other-edition", "other-area"};
  SafeguardFoundIn found_in = entry->scope->found_in;
  g_autoptr (GListModel) citations = read_citations (entry);
  g_autofree char *text = safeguard_search_make_text (entry, find_earlier_amount (entries, entry));
  g_autofree char *command = safeguard_search_make_command (
      entry, found_in != SAFEGUARD_FOUND_IN_POLICY || !search->is_today);

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "kind", entry->kind->name);
  safeguard_json_add_text (json, "id", entry->id);
  safeguard_json_add_text (json, "path", entry->path);
  safeguard_json_add_text (json, "title", entry->title);
  safeguard_json_add_text (json, "text", text);
  safeguard_json_add_text (json, "found_in", places[found_in]);
  safeguard_json_add_text (json, "area", entry->scope->area);
  safeguard_json_add_text (json, "edition", safeguard_pack_get_id (entry->pack));
  safeguard_json_add_day (json, "on", entry->scope->on);
  safeguard_json_add_boolean (json, "all_words", entry->coverage >= 1);
  safeguard_basis_write (
      safeguard_citations_get_basis (citations, safeguard_pack_get_basis (entry->pack)), json);
  safeguard_json_add_list (json, "citations", citations, safeguard_citation_write);
  safeguard_json_add_text (json, "command", command);
  if (with_details)
    safeguard_search_write_details (entry, json);
  safeguard_json_end_object (json);
}

void
safeguard_search_write (const SafeguardSearch *search, SafeguardJson *json)
{
  g_autoptr (SafeguardSearchWords) words = safeguard_search_words_new ();
  g_autoptr (GPtrArray) scopes = list_scopes (search);
  g_autoptr (GPtrArray) entries = g_ptr_array_new_with_free_func (safeguard_search_entry_free);

  for (guint i = 0; i < scopes->len; i++)
    safeguard_search_add_entries (scopes->pdata[i], words, entries);

  SafeguardSearchEntry *named = find_by_path (entries, search->query);
  g_autoptr (GPtrArray) query = read_query (named != NULL ? "" : search->query, words, json);
  g_autoptr (GPtrArray) found = safeguard_search_rank (entries, query, search->area_was_named);

  if (named != NULL)
    {
      named->coverage = 1;
      g_ptr_array_add (found, named);
    }
  safeguard_json_add_integer (json, "total", found->len);
  safeguard_json_begin_list (json, "results");
  for (guint i = 0; i < MIN (found->len, search->max_results); i++)
    write_result (search, entries, found->pdata[i], named != NULL, json);
  safeguard_json_end_array (json);
}
