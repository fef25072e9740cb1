/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists the ways to get a different answer, such as "level 4, if significant harm were present". */
#include "safeguard-ways-private.h"

#include "safeguard-explain-private.h"

/* The most ways that are listed. */
#define MAX_WAYS 1024

static int
compare_steps (gconstpointer a, gconstpointer b)
{
  const SafeguardStep *one = a, *two = b;

  if (one->fact != two->fact)
    return one->fact < two->fact ? -1 : 1;
  if (one->cells != two->cells)
    return one->cells < two->cells ? -1 : 1;

  return 0;
}

static int
compare_ways (gconstpointer a, gconstpointer b)
{
  const GArray *one = *(GArray *const *)a, *two = *(GArray *const *)b;
  int order = 0;

  for (guint i = 0; i < one->len && order == 0; i++)
    order = compare_steps (&g_array_index (one, SafeguardStep, i),
                           &g_array_index (two, SafeguardStep, i));

  return order;
}

void
safeguard_way_sort (GArray *way)
{
  if (way->len > 1)
    g_array_sort (way, compare_steps);
}

guint
safeguard_way_hash (gconstpointer way)
{
  const GArray *steps = way;
  guint64 hash = 0;

  for (guint i = 0; i < steps->len; i++)
    {
      const SafeguardStep *step = &g_array_index (steps, SafeguardStep, i);

      hash = (hash * 1000003 + step->fact) * 1000003 + step->cells;
    }

  return (guint)(hash ^ hash >> 32);
}

gboolean
safeguard_way_equal (gconstpointer a, gconstpointer b)
{
  const GArray *one = a, *two = b;

  return one->len == two->len && compare_ways (&one, &two) == 0;
}

/* --- expanding interchangeable facts */

/* A change that applies to a number of interchangeable facts. */
typedef struct
{
  SafeguardStep step;
  guint count;
  guint n_alike; /* only in the first of several with the same fact */
} Wanted;

/* A fact that could be one of them. */
typedef struct
{
  guint32 fact;
  guint wanted; /* the first Wanted whose fact is interchangeable with it */
  guint before; /* how many earlier facts are interchangeable with it */
} Candidate;

typedef struct
{
  GArray *wanted;     /* of Wanted */
  GArray *candidates; /* of Candidate, ascending by fact */
  GArray *way;        /* the way so far */
  guint length;
  GPtrArray *ways;
  guint most; /* the limit on the length of @ways */
} Writer;

static void
list_wanted (Writer *writer, const GArray *way)
{
  for (guint i = 0; i < way->len; i++)
    {
      const Wanted wanted = {g_array_index (way, SafeguardStep, i), 1, 0};
      Wanted *last
          = i > 0 ? &g_array_index (writer->wanted, Wanted, writer->wanted->len - 1) : NULL;

      if (last != NULL && compare_steps (&last->step, &wanted.step) == 0)
        last->count++;
      else
        g_array_append_val (writer->wanted, wanted);
    }
}

static void
list_candidates (Writer *writer, const guint *alike, guint n_facts)
{
  g_autofree guint *places
      = g_new0 (guint, (gsize)n_facts + 1); /* its index among the wanted, plus 1 */

  for (guint i = writer->wanted->len; i > 0; i--)
    places[g_array_index (writer->wanted, Wanted, i - 1).step.fact] = i;
  for (guint32 fact = 0; fact < n_facts; fact++)
    if (places[alike[fact]] != 0)
      {
        guint place = places[alike[fact]] - 1;
        const Candidate candidate
            = {fact, place, g_array_index (writer->wanted, Wanted, place).n_alike++};

        g_array_append_val (writer->candidates, candidate);
      }
}

static void write_from (Writer *writer, guint from);

/* Tries each remaining change on the candidate. Returns how many interchangeable facts need a
 * change. */
static guint
write_candidate (Writer *writer, guint at)
{
  const Candidate *candidate = &g_array_index (writer->candidates, Candidate, at);
  guint32 first = g_array_index (writer->wanted, Wanted, candidate->wanted).step.fact;
  guint count = 0;

  for (guint i = candidate->wanted; i < writer->wanted->len; i++)
    {
      Wanted *wanted = &g_array_index (writer->wanted, Wanted, i);
      const SafeguardStep step = {candidate->fact, wanted->step.cells};

      if (wanted->step.fact != first)
        break;
      count += wanted->count;
      if (wanted->count == 0)
        continue;
      wanted->count--;
      g_array_append_val (writer->way, step);
      write_from (writer, at + 1);
      g_array_set_size (writer->way, writer->way->len - 1);
      wanted->count++;
    }

  return count;
}

/* Adds every way that completes the current one with candidates from @from onwards, in order. */
static void
write_from (Writer *writer, guint from)
{
  if (writer->way->len == writer->length)
    {
      g_ptr_array_add (writer->ways, g_array_copy (writer->way));
      return;
    }
  for (guint i = from; i < writer->candidates->len && writer->ways->len < writer->most; i++)
    {
      const Candidate *candidate = &g_array_index (writer->candidates, Candidate, i);
      guint n_alike = g_array_index (writer->wanted, Wanted, candidate->wanted).n_alike;

      /* Skipping this one would leave too few interchangeable facts. */
      if (write_candidate (writer, i) + candidate->before >= n_alike)
        return;
    }
}

/* For each fact, whether others are interchangeable with it. (transfer full) */
static gboolean *
list_shared (const guint *alike, guint n_facts)
{
  gboolean *shared = g_new0 (gboolean, (gsize)n_facts + 1);

  for (guint fact = 0; fact < n_facts; fact++)
    if (alike[fact] != fact)
      shared[alike[fact]] = TRUE;

  return shared;
}

static gboolean
is_shared (const GArray *way, const gboolean *shared)
{
  for (guint i = 0; i < way->len; i++)
    if (shared[g_array_index (way, SafeguardStep, i).fact])
      return TRUE;

  return FALSE;
}

/* Expands @found, with a limit for each way and for the total. */
static GPtrArray *
write_ways (const GPtrArray *found, const guint *alike, guint n_facts, guint each, guint all)
{
  GPtrArray *ways = g_ptr_array_new_with_free_func ((GDestroyNotify)g_array_unref);
  g_autofree gboolean *shared = list_shared (alike, n_facts);

  for (guint i = 0; i < found->len && ways->len < all; i++)
    {
      GArray *way = g_ptr_array_index (found, i);

      /* Most ways have no interchangeable facts, and need no expanding. */
      if (!is_shared (way, shared))
        {
          g_ptr_array_add (ways, g_array_ref (way));
          continue;
        }

      g_autoptr (GArray) wanted = g_array_new (FALSE, FALSE, sizeof (Wanted));
      g_autoptr (GArray) candidates = g_array_new (FALSE, FALSE, sizeof (Candidate));
      g_autoptr (GArray) steps = g_array_new (FALSE, FALSE, sizeof (SafeguardStep));
      Writer writer = {.wanted = wanted,
                       .candidates = candidates,
                       .way = steps,
                       .length = way->len,
                       .ways = ways,
                       .most = MIN (all, ways->len + MIN (each, all))};

      list_wanted (&writer, way);
      list_candidates (&writer, alike, n_facts);
      write_from (&writer, 0);
    }

  return ways;
}

/* --- merging */

/* Merges two ways that differ only in one fact's cells, so "under 12" and "12" become "at most 12".
 * It compares from the end, because neighbouring ways start alike. */
static gboolean
merge (GArray *into, const GArray *other)
{
  guint at = into->len;

  for (guint i = into->len; i > 0; i--)
    {
      const SafeguardStep *a = &g_array_index (into, SafeguardStep, i - 1);
      const SafeguardStep *b = &g_array_index (other, SafeguardStep, i - 1);

      if (a->fact != b->fact || (a->cells != b->cells && at < into->len))
        return FALSE;
      if (a->cells != b->cells)
        at = i - 1;
    }
  if (at < into->len)
    g_array_index (into, SafeguardStep, at).cells |= g_array_index (other, SafeguardStep, at).cells;

  return at < into->len;
}

static void
merge_all (GPtrArray *ways)
{
  for (gboolean again = TRUE; again;)
    {
      again = FALSE;
      for (guint i = 0; i < ways->len; i++)
        for (guint j = ways->len - 1; j > i; j--)
          if (merge (g_ptr_array_index (ways, i), g_ptr_array_index (ways, j)))
            {
              g_ptr_array_remove_index (ways, j);
              again = TRUE;
            }
    }
}

GPtrArray *
safeguard_ways_write_out (const GPtrArray *found,
                          const guint *alike,
                          guint n_facts,
                          gboolean *complete)
{
  GPtrArray *ways = write_ways (found, alike, n_facts, MAX_WAYS, MAX_WAYS);

  *complete = ways->len < MAX_WAYS;
  if (!*complete)
    {
      /* The first ways overall must be among the first from each expansion. */
      g_ptr_array_unref (ways);
      ways = write_ways (found, alike, n_facts, SAFEGUARD_MAX_CHANGES, G_MAXUINT);
    }
  g_ptr_array_sort (ways, compare_ways);
  if (ways->len > MAX_WAYS)
    g_ptr_array_set_size (ways, MAX_WAYS);
  merge_all (ways);

  return ways;
}
