/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compiles a condition to counted terms, usually just one. A fact that is tested in both
 * directions, as in "two of them under 5, otherwise three", splits the term. Each set of its cells
 * gets the term that holds throughout that set. */
#include "safeguard-counted-private.h"

/* Beyond this, splitting is no smaller than listing the prime implicants. */
#define MAX_TERMS 64
#define MAX_DIVISIONS 512
#define MAX_CLASSES 5
#define NO_FACT G_MAXUINT

typedef struct
{
  const SafeguardPartition *partition;
  SafeguardTerms *terms;
  guint n_divisions;
} Divider;

static SafeguardTerm *
make_constant (const SafeguardPartition *partition, gboolean holds)
{
  return safeguard_term_new_counted (partition, holds ? 0 : 1, NULL, 0);
}

static SafeguardTerm *
make_literal (const SafeguardPartition *partition, guint fact, guint64 cells)
{
  const SafeguardLiteral literal = {fact, cells};

  if (cells == 0 || cells == partition->facts[fact].full)
    return make_constant (partition, cells != 0);

  return safeguard_term_new (&literal, 1);
}

/* How many of the parts must hold (or, without @holds, must not) for it to hold (or not). */
static guint
get_count (const SafeguardCondition *condition, gboolean holds)
{
  guint n = condition->n_parts, count = (guint)condition->value;

  if (condition->kind == SAFEGUARD_CONDITION_ALL || condition->kind == SAFEGUARD_CONDITION_NOT)
    count = n;
  else if (condition->kind == SAFEGUARD_CONDITION_ANY)
    count = 1;
  if (holds)
    return count;

  return count > n ? 0 : n + 1 - count;
}

static SafeguardTerm *
make (const SafeguardPartition *partition, const SafeguardCondition *condition, gboolean holds)
{
  g_autofree SafeguardTerm **parts = NULL;
  guint64 cells;

  if (condition->kind <= SAFEGUARD_CONDITION_CHOICE)
    {
      cells = safeguard_partition_get_cells (partition, condition);
      return make_literal (partition, condition->fact,
                           holds ? cells : partition->facts[condition->fact].full & ~cells);
    }
  if (condition->kind == SAFEGUARD_CONDITION_NOT)
    return make (partition, condition->parts[0], !holds);

  parts = g_new (SafeguardTerm *, (gsize)condition->n_parts + 1);
  for (guint i = 0; i < condition->n_parts; i++)
    parts[i] = make (partition, condition->parts[i], holds);

  return safeguard_term_new_counted (partition, get_count (condition, holds), parts,
                                     condition->n_parts);
}

static int
compare_facts (gconstpointer a, gconstpointer b)
{
  const SafeguardLiteral *one = *(const SafeguardLiteral *const *)a;
  const SafeguardLiteral *two = *(const SafeguardLiteral *const *)b;
  int size = __builtin_popcountll (one->cells) - __builtin_popcountll (two->cells);

  if (one->fact != two->fact)
    return one->fact < two->fact ? -1 : 1;

  return size;
}

/* The first fact of which two literals differ and neither lies within the other. */
static guint
find_divided (const GPtrArray *literals)
{
  for (guint i = 1; i < literals->len; i++)
    {
      const SafeguardLiteral *one = g_ptr_array_index (literals, i - 1);
      const SafeguardLiteral *two = g_ptr_array_index (literals, i);

      if (one->fact == two->fact && (one->cells & ~two->cells) != 0)
        return one->fact;
    }

  return NO_FACT;
}

/* The cells of the fact, in sets that no literal divides; 0 if there are too many. */
static guint
list_classes (const SafeguardPartition *partition,
              const GPtrArray *literals,
              guint fact,
              guint64 classes[MAX_CLASSES])
{
  guint n = 1;

  classes[0] = partition->facts[fact].full;
  for (guint i = 0; i < literals->len; i++)
    {
      const SafeguardLiteral *literal = g_ptr_array_index (literals, i);

      for (guint j = n; j > 0 && literal->fact == fact; j--)
        {
          guint64 inside = classes[j - 1] & literal->cells;

          if (inside == 0 || inside == classes[j - 1])
            continue;
          if (n == MAX_CLASSES)
            return 0;
          classes[n++] = classes[j - 1] & ~literal->cells;
          classes[j - 1] = inside;
        }
    }

  return n;
}

/* What holds wherever the fact is in any of the classes of @set. */
static SafeguardTerm *
hold_throughout (const SafeguardPartition *partition,
                 const SafeguardTerm *term,
                 guint fact,
                 const guint64 *classes,
                 guint n_classes,
                 guint set)
{
  SafeguardTerm *parts[MAX_CLASSES + 1];
  guint64 cells = 0;
  guint n = 0;

  for (guint i = 0; i < n_classes; i++)
    if (set & (1u << i))
      {
        parts[n++] = safeguard_term_restrict (partition, term, fact, classes[i]);
        cells |= classes[i];
      }
  parts[n++] = make_literal (partition, fact, cells);

  return safeguard_term_new_counted (partition, n, parts, n);
}

/* Takes @term. */
static gboolean
add_divided (Divider *divider, SafeguardTerm *term)
{
  const SafeguardPartition *partition = divider->partition;
  g_autofree SafeguardTerm *owned = term;
  g_autoptr (GPtrArray) literals = g_ptr_array_new ();
  guint64 classes[MAX_CLASSES];
  guint fact, n_classes;

  if (safeguard_term_is_never (term))
    return TRUE;
  if (++divider->n_divisions > MAX_DIVISIONS)
    return FALSE;
  safeguard_term_list_literals (term, literals);
  g_ptr_array_sort (literals, compare_facts);
  fact = find_divided (literals);
  if (fact == NO_FACT)
    {
      g_ptr_array_add (divider->terms, g_steal_pointer (&owned));
      return divider->terms->len <= MAX_TERMS;
    }

  n_classes = list_classes (partition, literals, fact, classes);
  for (guint set = 1; set < 1u << n_classes; set++)
    if (!add_divided (divider, hold_throughout (partition, term, fact, classes, n_classes, set)))
      return FALSE;

  return n_classes > 0;
}

SafeguardTerms *
safeguard_terms_count (const SafeguardCondition *condition, const SafeguardPartition *partition)
{
  g_autoptr (GPtrArray) terms = safeguard_terms_new ();
  Divider divider = {partition, terms, 0};

  if (!add_divided (&divider, make (partition, condition, TRUE)))
    return NULL;
  g_ptr_array_sort (terms, safeguard_term_compare);

  return g_steal_pointer (&terms);
}
