/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Scores the entries against a query, and puts the relevant ones in order. */
#include "safeguard-search-index-private.h"

#include <math.h>
#include <string.h>

/* A result has to match this share of what the best result matches. */
#define MIN_COVERAGE 0.6
/* What is added for a name that has only the words of the query, and for all of them in order. */
#define NAME_BONUS 0.5
#define PHRASE_BONUS 0.2
#define EXACT_BONUS 1.0
/* A contributor with an amount is a better answer than one without. */
#define AMOUNT_FACTOR 1.2
/* For an entry that has the words of a term such as "still birth", but not the term. */
#define SCATTERED_FACTOR 0.4
/* A lesser kind, such as a heading of the fund, does not come first just because of its title. */
#define MIN_WEIGHT_OF_TITLE 0.9

static gboolean
contains (const GPtrArray *stems, gconstpointer stem)
{
  return g_ptr_array_find ((GPtrArray *)stems, stem, NULL);
}

static gboolean
contains_phrase (const GPtrArray *name, const GPtrArray *query)
{
  for (guint at = 0; at + query->len <= name->len; at++)
    if (memcmp (name->pdata + at, query->pdata, query->len * sizeof (gpointer)) == 0)
      return TRUE;

  return FALSE;
}

/* @meant is the query with its synonyms. */
static double
score_name (const GPtrArray *name, const GPtrArray *query, const GPtrArray *meant)
{
  guint n_matched = 0;

  for (guint i = 0; i < name->len; i++)
    n_matched += contains (meant, name->pdata[i]) ? 1 : 0;
  if (n_matched == 0)
    return 0;

  double score = NAME_BONUS * n_matched / name->len;

  if (contains_phrase (name, query))
    score += name->len == query->len ? EXACT_BONUS : query->len > 1 ? PHRASE_BONUS : 0;
  else if (n_matched == name->len && name->len > query->len)
    score += EXACT_BONUS; /* the query is an abbreviation of the name */

  return score;
}

static gboolean
is_model (const SafeguardSearchEntry *entry)
{
  return entry->pack != NULL && safeguard_pack_get_basis (entry->pack) == SAFEGUARD_BASIS_MODEL;
}

static double
weigh_scope (const SafeguardSearchEntry *entry, gboolean area_was_named)
{
  if (is_model (entry))
    return area_was_named ? 0.8 : 0.55;
  if (entry->scope->found_in == SAFEGUARD_FOUND_IN_POLICY)
    return 1;
  if (entry->scope->found_in == SAFEGUARD_FOUND_IN_OTHER_EDITION)
    return 0.5;

  return area_was_named ? 0.4 : 0.6;
}

/* @rarity has a weight for each stem of @query. */
static void
score_entry (SafeguardSearchEntry *entry,
             const GPtrArray *query,
             const GPtrArray *meant,
             const GPtrArray *terms,
             const double *rarity)
{
  double all = 0, matched = 0, weighted = 0, name = 0;

  for (guint i = 0; i < query->len; i++)
    {
      guint weight = GPOINTER_TO_UINT (g_hash_table_lookup (entry->weights, query->pdata[i]));

      all += rarity[i];
      matched += weight > 0 ? rarity[i] : 0;
      weighted += rarity[i] * weight / 100;
    }
  entry->has_name = entry->has_title = FALSE;
  /* The title counts more than an id or another name. */
  for (guint i = 0; matched > 0 && i < entry->names->len; i++)
    {
      double score
          = score_name (entry->names->pdata[i], query, meant) * (i < entry->n_titles ? 1 : 0.6);
      gboolean is_same = (i > 0 || !entry->is_sentence)
                         && safeguard_search_words_are_same (query, entry->names->pdata[i]);

      entry->has_name |= is_same;
      entry->has_title
          |= is_same && i < entry->n_titles && entry->kind->weight >= MIN_WEIGHT_OF_TITLE;
      name = MAX (name, score);
    }
  entry->coverage = matched / all;
  entry->score = (weighted / all + name) * pow (entry->coverage, 2) * entry->kind->weight;
  if (safeguard_search_find_income (entry) != NULL)
    entry->score *= AMOUNT_FACTOR;
  for (guint i = 0; i < terms->len; i++)
    if (!g_hash_table_contains (entry->weights, terms->pdata[i]))
      entry->score *= SCATTERED_FACTOR;
}

/* How well the best entries match. */
typedef struct
{
  double anywhere;   /* coverage */
  double here;       /* coverage, leaving out other areas */
  double contact;    /* coverage of the policy's own contacts */
  gboolean has_name; /* one of the policy's own rules has the query as a name */
} Best;

static void
add_to_best (Best *best, const SafeguardSearchEntry *entry)
{
  best->anywhere = MAX (best->anywhere, entry->coverage);
  if (entry->scope->found_in != SAFEGUARD_FOUND_IN_OTHER_AREA)
    best->here = MAX (best->here, entry->coverage);
  if (entry->scope->found_in != SAFEGUARD_FOUND_IN_POLICY || is_model (entry))
    return;
  if (safeguard_search_kind_is (entry->kind, "contact"))
    best->contact = MAX (best->contact, entry->coverage);
  best->has_name |= entry->has_name;
}

/* A rule whose title is the query comes first, unless it would displace one of the policy's own
 * rules of that name. */
static guint
find_tier (const SafeguardSearchEntry *entry, const Best *best)
{
  gboolean is_in_policy = entry->scope->found_in == SAFEGUARD_FOUND_IN_POLICY;

  if (!entry->has_title || (best->has_name && (!is_in_policy || is_model (entry))))
    return 0;

  return is_in_policy ? 2 : 1;
}

static int
compare_entries (gconstpointer a, gconstpointer b)
{
  const SafeguardSearchEntry *one = *(SafeguardSearchEntry *const *)a;
  const SafeguardSearchEntry *other = *(SafeguardSearchEntry *const *)b;
  /* Rounded, so that every platform gives the same order. */
  long difference = lround (other->score * 1e6) - lround (one->score * 1e6);

  if (one->tier != other->tier)
    return (int)other->tier - (int)one->tier;

  return difference != 0 ? (difference > 0 ? 1 : -1) : (int)one->position - (int)other->position;
}

/* Another area's rule is no answer for this area, unless it matches more of the query or defines
 * the term. Another council's contact would send a concern to the wrong place. */
static gboolean
is_wanted (const SafeguardSearchEntry *entry, const Best *best, gboolean named)
{
  gboolean is_elsewhere = entry->scope->found_in == SAFEGUARD_FOUND_IN_OTHER_AREA;
  gboolean defines = entry->tier > 0 && safeguard_search_kind_is (entry->kind, "definition");

  if (is_elsewhere && safeguard_search_kind_is (entry->kind, "contact")
      && (named || entry->coverage <= best->contact))
    return FALSE;
  if (is_elsewhere && named && entry->coverage <= best->here && !defines)
    return FALSE;

  return entry->coverage > 0
         && entry->coverage
                >= MIN_COVERAGE * (named && !is_elsewhere ? best->here : best->anywhere);
}

/* Keeps only the best edition of each rule. An old edition never comes before the current one,
 * unless it matches more of the query. */
static GPtrArray *
drop_other_editions (const GPtrArray *sorted)
{
  g_autoptr (GHashTable) current = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  GPtrArray *kept = g_ptr_array_new ();

  for (guint i = 0; i < sorted->len; i++)
    {
      SafeguardSearchEntry *entry = sorted->pdata[i];

      if (entry->scope->found_in == SAFEGUARD_FOUND_IN_POLICY)
        g_hash_table_insert (current, entry->path, entry);
    }
  for (guint i = 0; i < sorted->len; i++)
    {
      SafeguardSearchEntry *entry = sorted->pdata[i];
      const SafeguardSearchEntry *now = g_hash_table_lookup (current, entry->path);

      if (entry->scope->found_in == SAFEGUARD_FOUND_IN_OTHER_EDITION && now != NULL
          && now->coverage >= entry->coverage)
        continue;
      if (g_hash_table_add (seen, g_strconcat (entry->scope->area, " ", entry->path, NULL))
          || entry == now)
        g_ptr_array_add (kept, entry);
    }

  return kept;
}

/* Many packs declare the same fact or role, and a body or seat is a role too. Each is listed once.
 */
static GPtrArray *
drop_repeated_names (const GPtrArray *sorted)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  GPtrArray *kept = g_ptr_array_new ();

  for (guint i = 0; i < sorted->len; i++)
    {
      SafeguardSearchEntry *entry = sorted->pdata[i];
      gboolean is_new = g_hash_table_add (seen, g_strconcat (entry->id, " ", entry->title, NULL));
      gboolean is_elsewhere = entry->scope->found_in != SAFEGUARD_FOUND_IN_POLICY;

      if (is_new
          || !(g_str_has_prefix (entry->path, "actors/")
               || (is_elsewhere && g_str_has_prefix (entry->path, "facts/"))))
        g_ptr_array_add (kept, entry);
    }

  return kept;
}

GPtrArray *
safeguard_search_rank (const GPtrArray *entries, const GPtrArray *query, gboolean area_was_named)
{
  g_autoptr (GPtrArray) found = g_ptr_array_new ();
  g_autoptr (GPtrArray) meant = safeguard_search_words_expand (query);
  g_autoptr (GPtrArray) terms = safeguard_search_words_find_terms (query);
  g_autofree double *rarity = g_new (double, query->len);
  Best best = {0};

  if (query->len == 0)
    return g_steal_pointer (&found);
  g_ptr_array_extend (meant, (GPtrArray *)query, NULL, NULL);
  for (guint i = 0; i < query->len; i++)
    rarity[i] = log (1 + (double)entries->len / ((SafeguardStem *)query->pdata[i])->n_entries);
  for (guint i = 0; i < entries->len; i++)
    {
      SafeguardSearchEntry *entry = entries->pdata[i];

      score_entry (entry, query, meant, terms, rarity);
      entry->score *= weigh_scope (entry, area_was_named);
      add_to_best (&best, entry);
    }
  for (guint i = 0; i < entries->len; i++)
    {
      SafeguardSearchEntry *entry = entries->pdata[i];

      entry->tier = find_tier (entry, &best);
      if (is_wanted (entry, &best, area_was_named))
        g_ptr_array_add (found, entry);
    }
  g_ptr_array_sort (found, compare_entries);

  g_autoptr (GPtrArray) newest = drop_other_editions (found);

  return drop_repeated_names (newest);
}
