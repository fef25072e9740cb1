/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Runs a search for rules, and writes the results as JSON. */
#include "safeguard-search-index-private.h"

#include <string.h>

#include "safeguard-headline-private.h"
#include "safeguard-telephones-private.h"

GListModel *
safeguard_search_read_citations (const SafeguardSearchEntry *entry)
{
  if (entry->pack == NULL)
    return g_object_ref (entry->citations);

  /* Checking a pack reports what is wrong with a citation. */
  g_autoptr (SafeguardIssueLog) unused = safeguard_issue_log_new (FALSE);
  const SafeguardNode *cited = entry->node;

  while (cited != NULL && safeguard_node_get (cited, "cite") == NULL)
    cited = cited->parent;

  return safeguard_pack_read_citations (entry->pack, cited != NULL ? cited : entry->node, unused);
}

/* The rule whose path is @query, in the first scope that has one; otherwise NULL. */
static SafeguardSearchEntry *
find_by_path (const GPtrArray *entries, const char *query)
{
  for (guint i = 0; i < entries->len; i++)
    if (strcmp (((SafeguardSearchEntry *)entries->pdata[i])->path, query) == 0)
      return entries->pdata[i];

  return NULL;
}

/* If a contributor has no amount, finds it in the latest earlier edition that has one. */
static const SafeguardSearchEntry *
find_earlier_amount (const GPtrArray *entries, const SafeguardSearchEntry *entry)
{
  if (!safeguard_search_kind_is (entry->kind, "contributor")
      || safeguard_search_find_income (entry) != NULL)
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
  g_autoptr (GListModel) citations = safeguard_search_read_citations (entry);
  const SafeguardSearchEntry *earlier = find_earlier_amount (entries, entry);
  SafeguardBasis basis
      = entry->pack != NULL ? safeguard_pack_get_basis (entry->pack) : SAFEGUARD_BASIS_GUIDANCE;
  g_autofree char *text = safeguard_search_make_text (entry, earlier);
  g_autofree char *command = safeguard_search_make_command (
      entry, earlier, found_in != SAFEGUARD_FOUND_IN_POLICY || !search->is_today);

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "kind", entry->kind->name);
  safeguard_json_add_text (json, "id", entry->id);
  safeguard_json_add_text (json, "path", entry->path);
  safeguard_json_add_text (json, "title", entry->title);
  safeguard_json_add_text (json, "text", text);
  safeguard_json_add_text (json, "found_in", places[found_in]);
  safeguard_json_add_text (json, "area", entry->scope->area);
  safeguard_json_add_text (json, "edition",
                           entry->pack != NULL ? safeguard_pack_get_id (entry->pack)
                                               : SAFEGUARD_TELEPHONES_EDITION);
  safeguard_json_add_day (json, "on", entry->scope->on);
  safeguard_json_add_boolean (json, "all_words", entry->coverage >= 1);
  safeguard_basis_write (safeguard_citations_get_basis (citations, basis), json);
  safeguard_json_add_list (json, "citations", citations, safeguard_citation_write);
  safeguard_json_add_text (json, "command", command);
  if (with_details && entry->pack != NULL)
    safeguard_search_write_details (entry, json);
  safeguard_json_end_object (json);
}

static void
write_total (guint total, const SafeguardSearchEntry *first, SafeguardJson *json)
{
  g_autofree char *results = safeguard_headline_count (total, "result", "results");
  g_autofree char *headline
      = first == NULL ? g_strdup_printf ("The search found %s.", results)
                      : g_strdup_printf ("The search found %s. The closest match is '%s'.", results,
                                         first->title);

  safeguard_headline_keep (json, NULL, headline, NULL);
  safeguard_json_add_integer (json, "total", total);
}

/* Returns FALSE, and writes nothing, if the query is not the path of a rule. */
static gboolean
write_rule (const SafeguardSearch *search, SafeguardJson *json)
{
  static const char *const none[] = {NULL};

  if (strchr (search->query, '/') == NULL)
    return FALSE;

  SafeguardSearchIndex *index = safeguard_search_index_new_for_paths (search);
  SafeguardSearchEntry *entry = find_by_path (index->entries, search->query);
  gboolean is_found = entry != NULL;

  if (is_found)
    {
      entry->coverage = 1;
      safeguard_json_add_texts (json, "corrected", none);
      safeguard_json_add_texts (json, "not_found", none);
      write_total (1, entry, json);
      safeguard_json_begin_list (json, "results");
      write_result (search, index->entries, entry, TRUE, json);
      safeguard_json_end_array (json);
    }
  safeguard_search_index_free (index);

  return is_found;
}

void
safeguard_search_write (const SafeguardSearch *search, SafeguardJson *json)
{
  if (write_rule (search, json))
    return;

  SafeguardSearchIndex *index = safeguard_search_index_take (search);
  g_autoptr (GPtrArray) query = safeguard_search_read_query (search, index, json);
  g_autoptr (GPtrArray) found
      = safeguard_search_rank (index->entries, query, search->area_was_named);

  write_total (found->len, found->len > 0 ? found->pdata[0] : NULL, json);
  safeguard_json_begin_list (json, "results");
  for (guint i = 0; i < MIN (found->len, search->max_results); i++)
    write_result (search, index->entries, found->pdata[i], FALSE, json);
  safeguard_json_end_array (json);
  safeguard_search_index_give_back (search, index);
}
