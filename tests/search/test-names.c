/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-catalogue-private.h"
#include "safeguard-search-index-private.h"

/* A summary has room for about this many results. */
#define FIRST_FEW 4

typedef struct
{
  SafeguardSearchWords *words;
  GPtrArray *entries;
  guint n_names;
} Index;

/* Several rules may have one name, such as a seat on each of several bodies. A role that is
 * also a body is listed once. */
static void
assert_found (Index *index, const SafeguardNode *rule, const char *name)
{
  g_autoptr (GPtrArray) query = safeguard_search_words_read (index->words, name);
  g_autoptr (GPtrArray) found = safeguard_search_rank (index->entries, query, TRUE);
  gboolean is_listed = FALSE, is_near_top = FALSE;

  for (guint i = 0; i < found->len; i++)
    {
      const SafeguardSearchEntry *entry = found->pdata[i];

      is_listed |= entry->node == rule
                   || (g_strcmp0 (entry->id, rule->key) == 0
                       && g_ascii_strcasecmp (entry->title, name) == 0);
      is_near_top |= i < FIRST_FEW && g_ascii_strcasecmp (entry->title, name) == 0;
    }
  if (!is_listed || !is_near_top)
    {
      g_test_message ("'%s' on line %u is %s", name, rule->line, is_listed ? "low" : "not found");
      g_test_fail ();
    }
  index->n_names++;
}

static void
find_names_below (Index *index, const SafeguardNode *node)
{
  const char *name = safeguard_node_say (node, "name");

  if (name != NULL && safeguard_node_get (node, "off") == NULL)
    assert_found (index, node, name);
  /* The labels in a form are not rules. */
  SAFEGUARD_NODE_FOREACH (child, node)
    if (g_strcmp0 (child->key, "fields") != 0)
      find_names_below (index, child);
}

static void
test_names (gconstpointer edition)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, &error);
  SafeguardPack *pack
      = safeguard_editions_find (safeguard_catalogue_peek_editions (catalogue), edition);
  g_autoptr (SafeguardPolicy) policy = safeguard_catalogue_get_policy_on (
      catalogue, safeguard_pack_get_area (pack), safeguard_pack_get_from (pack), &error);

  g_assert_no_error (error);

  const SafeguardLayers *layers = safeguard_policy_peek_layers (policy);
  g_autoptr (GPtrArray) packs = g_ptr_array_new ();
  g_autoptr (SafeguardSearchWords) words = safeguard_search_words_new ();
  g_autoptr (GPtrArray) entries = g_ptr_array_new_with_free_func (safeguard_search_entry_free);
  SafeguardSearchScope scope = {SAFEGUARD_FOUND_IN_POLICY, safeguard_pack_get_area (pack),
                                safeguard_pack_get_from (pack), packs};
  Index index = {words, entries, 0};

  for (guint i = safeguard_layers_get_n_packs (layers); i > 0; i--)
    g_ptr_array_add (packs, safeguard_layers_get_pack (layers, i - 1));
  safeguard_search_add_entries (&scope, words, entries);
  find_names_below (&index, safeguard_pack_get_root (safeguard_layers_get_own (layers)));
  g_assert_cmpuint (index.n_names, >, 200);
}

static void
test_word_endings (void)
{
  static const char *const same[][2] = {
      {"contributions", "Contributor"},
      {"notification", "notified"},
      {"notifies", "notify"},
      {"referrals", "referred"},
      {"agencies", "agency"},
      {"children's", "child"},
      {"CAFÉ", "cafe"},
      {"£13,800", "13800"},
      {"agreement", "agreed"},
      {"meetings", "meet"},
      {"escalating", "escalation"},
  };
  g_autoptr (SafeguardSearchWords) words = safeguard_search_words_new ();

  for (guint i = 0; i < G_N_ELEMENTS (same); i++)
    {
      g_autoptr (GPtrArray) one = safeguard_search_words_read (words, same[i][0]);
      g_autoptr (GPtrArray) other = safeguard_search_words_read (words, same[i][1]);

      g_assert_cmpuint (one->len, ==, 1);
      g_assert_cmpstr (((SafeguardStem *)one->pdata[0])->text, ==,
                       ((SafeguardStem *)other->pdata[0])->text);
    }

  g_autoptr (GPtrArray) different = safeguard_search_words_read (words, "police policy");

  g_assert_true (different->pdata[0] != different->pdata[1]);
}

static void
test_numbers (void)
{
  static const char *const cases[][2] = {
      {"S.47", "section 47"},
      {"s 16E duty", "section 16e|duty"},
      {"47(1)(b)", "section 47|section 47(1)|section 47(1)(b)"},
      {"sections 44, 45(2) and more", "section 44|section 45|section 45(2)|and|more"},
      {"section 7, 45 days", "section 7|45|days"},
      {"a child's 5 rights", "a|child|s|5|rights"},
      {"47( s", "47|s"},
      {"0161 496 0000 or 0161-496-0001", "01614960000|or|01614960001"},
      {"0 to 5", "0|to|5"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_auto (GStrv) words = safeguard_search_split (cases[i][0]);
      g_autofree char *joined = g_strjoinv ("|", words);

      g_assert_cmpstr (joined, ==, cases[i][1]);
    }
}

int
main (int argc, char **argv)
{
  static const char *const editions[] = {"stockport-2010", "stockport-2017", "stockport-2019",
                                         "salford-2022", "cheshire-west-and-chester-2019"};

  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/search/word-endings", test_word_endings);
  g_test_add_func ("/search/numbers", test_numbers);
  for (guint i = 0; i < G_N_ELEMENTS (editions); i++)
    {
      g_autofree char *path = g_strconcat ("/search/names/", editions[i], NULL);

      g_test_add_data_func (path, editions[i], test_names);
    }

  return g_test_run ();
}
