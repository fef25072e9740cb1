/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-alike-private.h"

#include "safeguard-counted-private.h"
#include "safeguard-table-inside-private.h"

/* All facts start in one class. Each position in a term splits its facts from the rest of their
 * class. */
typedef struct
{
  guint *classes; /* by fact */
  GArray *next;   /* of Next, by class */
  guint stamp;
  gint64 *budget;
} Likeness;

/* The new class for a class's facts at the current position. */
typedef struct
{
  guint stamp; /* the position that it is for. Older values are stale */
  guint class;
} Next;

static guint
new_class (Likeness *likeness)
{
  const Next next = {0, 0};

  g_array_append_val (likeness->next, next);

  return likeness->next->len - 1;
}

static guint
class_after (Likeness *likeness, guint class)
{
  if (g_array_index (likeness->next, Next, class).stamp != likeness->stamp)
    {
      const Next next = {likeness->stamp, new_class (likeness)};

      g_array_index (likeness->next, Next, class) = next;
    }

  return g_array_index (likeness->next, Next, class).class;
}

/* Splits off the facts for which the term's own literals require @cells. Returns the next higher
 * cells that it requires, or 0. */
static guint64
part_by_cells (Likeness *likeness, const SafeguardTerm *term, guint64 cells)
{
  guint64 higher = 0;

  likeness->stamp++;
  *likeness->budget -= term->n_literals;
  for (guint i = 0; i < term->n_literals; i++)
    {
      const SafeguardLiteral *literal = &term->literals[i];
      guint *class = &likeness->classes[literal->fact];

      if (literal->cells == cells)
        *class = class_after (likeness, *class);
      else if (literal->cells > cells && (higher == 0 || literal->cells < higher))
        higher = literal->cells;
    }

  return higher;
}

static void
part_by_term (Likeness *likeness, const SafeguardTerm *term)
{
  guint64 cells = 0;

  do
    cells = part_by_cells (likeness, term, cells);
  while (cells != 0);
  SAFEGUARD_TERM_FOREACH_PART (part, term)
  part_by_term (likeness, part);
}

guint *
safeguard_terms_list_alike (const SafeguardPartition *partition,
                            const SafeguardTerm *const *terms,
                            guint n_terms,
                            gint64 *budget)
{
  g_autoptr (GArray) next = g_array_new (FALSE, FALSE, sizeof (Next));
  Likeness likeness = {g_new0 (guint, (gsize)partition->n_facts + 1), next, 0, budget};

  new_class (&likeness);
  for (guint i = 0; i < n_terms; i++)
    part_by_term (&likeness, terms[i]);

  return likeness.classes;
}

/* --- of a table */

/* For each fact a number, which it shares with those at the same places of all rows. */
static guint *
list_classes (const SafeguardDecisionTable *table)
{
  g_autoptr (GPtrArray) terms = g_ptr_array_new ();
  gint64 budget = 0; /* no limit is needed, because the work is linear in the table */

  for (guint row = 0; row < table->n_rows; row++)
    {
      g_ptr_array_extend (terms, table->terms[row].sure, NULL, NULL);
      if (table->terms[row].maybe != table->terms[row].sure)
        g_ptr_array_extend (terms, table->terms[row].maybe, NULL, NULL);
    }

  return safeguard_terms_list_alike (table->partition, (const SafeguardTerm *const *)terms->pdata,
                                     terms->len, &budget);
}

typedef struct
{
  guint class;
  guint fact;
  guint64 full;
} Place;

static int
compare_places (const Place *one, const Place *two)
{
  if (one->class != two->class)
    return one->class < two->class ? -1 : 1;

  return one->full < two->full ? -1 : one->full > two->full;
}

static int
compare_places_and_facts (gconstpointer a, gconstpointer b)
{
  const Place *one = a, *two = b;
  int order = compare_places (one, two);

  return order != 0 ? order : one->fact < two->fact ? -1 : 1;
}

/* For each fact the first with the same places and values. */
static guint *
list_first_alike (const SafeguardDecisionTable *table)
{
  const SafeguardPartition *partition = table->partition;
  g_autofree guint *classes = list_classes (table);
  g_autofree Place *places = g_new (Place, (gsize)partition->n_facts + 1);
  guint *first = g_new0 (guint, (gsize)partition->n_facts + 1);

  for (guint fact = 0; fact < partition->n_facts; fact++)
    places[fact] = (Place){classes[fact], fact, partition->facts[fact].full};
  qsort (places, partition->n_facts, sizeof (Place), compare_places_and_facts);
  for (guint i = 0, run = 0; i < partition->n_facts; i++)
    {
      if (compare_places (&places[run], &places[i]) != 0)
        run = i;
      first[places[i].fact] = places[run].fact;
    }

  return first;
}

guint *
safeguard_table_list_alike (const SafeguardDecisionTable *table, const guint64 *domains)
{
  guint n_facts = table->partition->n_facts;
  guint *alike = g_new (guint, 2 * (gsize)n_facts + 1);
  /* Of facts that stand alike, the next that may be something else than all before it; or none: 0,
   * since it is a later one. */
  guint *next = alike + n_facts;
  gsize *kept = &((SafeguardDecisionTable *)table)->alike;

  if (g_once_init_enter (kept))
    g_once_init_leave (kept, (gsize)list_first_alike (table));

  const guint *first = (const guint *)*kept;

  for (guint fact = 0; fact < n_facts; fact++)
    {
      guint like = first[fact];

      next[fact] = 0;
      for (; domains[like] != domains[fact]; like = next[like])
        if (next[like] == 0)
          next[like] = fact;
      alike[fact] = like;
    }

  return alike;
}
