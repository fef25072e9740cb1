/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-changed-clause-private.h"

#include "safeguard-counted-private.h"
#include "safeguard-regions-private.h"

typedef struct
{
  const SafeguardPartition *partition;
  const GPtrArray *avoid;
  GPtrArray *found;
  gboolean *complete;
} Search;

static void
changed_clause_free (SafeguardChangedClause *self)
{
  g_free (self->term);
  g_free (self->example);
  g_free (self);
}

/* The number of facts needed to describe a case that meets @term but none of @avoid. That is the
 * term's own, and each that would decide the case alone. */
static guint
count_facts_to_describe (const SafeguardTerm *term,
                         const SafeguardPartition *partition,
                         const GPtrArray *avoid)
{
  g_autofree gboolean *told = g_new0 (gboolean, (gsize)partition->n_facts + 1);
  guint n = term->n_literals;

  for (guint i = 0; i < term->n_literals; i++)
    told[term->literals[i].fact] = TRUE;
  for (guint i = 0; i < avoid->len; i++)
    {
      const SafeguardTerm *other = g_ptr_array_index (avoid, i);

      if (other->n_literals != 1 || other->n_parts > 0 || told[other->literals[0].fact])
        continue;
      told[other->literals[0].fact] = TRUE;
      n++;
    }

  return n;
}

/* Adds @clause if there is a case in which it holds, with @base, and none of those to avoid does.
 */
static void
add_if_it_matters (Search *search, const SafeguardTerm *clause, const SafeguardTerm *base)
{
  g_autoptr (GPtrArray) avoid = g_ptr_array_copy ((GPtrArray *)search->avoid, NULL, NULL);
  g_autofree SafeguardTerm *outside
      = base != NULL ? safeguard_term_negate (search->partition, base) : NULL;
  g_autofree guint64 *domains = safeguard_partition_get_full (search->partition, clause);
  gint64 budget = SAFEGUARD_ESCAPE_BUDGET;
  SafeguardEscape escape;

  if (outside != NULL)
    g_ptr_array_add (avoid, outside);
  escape = safeguard_escape_find (search->partition, domains, (const SafeguardTerm **)avoid->pdata,
                                  avoid->len, &budget);
  if (escape == SAFEGUARD_ESCAPE_GIVEN_UP)
    *search->complete = FALSE;
  if (escape != SAFEGUARD_ESCAPE_FOUND)
    return;

  SafeguardChangedClause *changed = g_new0 (SafeguardChangedClause, 1);

  changed->term = safeguard_term_copy (clause);
  changed->example = g_steal_pointer (&domains);
  g_ptr_array_add (search->found, changed);
}

static gboolean
has_literal (const SafeguardTerm *term, const SafeguardLiteral *literal)
{
  for (guint i = 0; i < term->n_literals; i++)
    if (term->literals[i].fact == literal->fact && term->literals[i].cells == literal->cells)
      return TRUE;

  return FALSE;
}

static guint
count_shared (const SafeguardTerm *one, const SafeguardTerm *two)
{
  guint n = 0;

  for (guint i = 0; i < one->n_literals; i++)
    n += has_literal (two, &one->literals[i]) ? 1 : 0;

  return n;
}

/* The other table's most similar list with the same required count. */
static const SafeguardTerm *
find_counterpart (const SafeguardTerm *term, const GPtrArray *others)
{
  const SafeguardTerm *nearest = NULL;
  guint most = 0;

  for (guint i = 0; i < others->len; i++)
    {
      const SafeguardTerm *other = g_ptr_array_index (others, i);
      guint shared
          = other->count == term->count && other->n_parts == 0 && !safeguard_term_is_plain (other)
                ? count_shared (term, other)
                : 0;

      if (shared > most)
        {
          nearest = other;
          most = shared;
        }
    }

  return nearest;
}

/* For "at least 3 of 28": if the other table's list is not met, one of the items that only this
 * list has must be present. */
static gboolean
add_counted (Search *search, const SafeguardTerm *term, const GPtrArray *others)
{
  const SafeguardTerm *other = term->n_parts == 0 ? find_counterpart (term, others) : NULL;

  if (other == NULL)
    return FALSE;

  for (guint i = 0; i < term->n_literals; i++)
    if (!has_literal (other, &term->literals[i]))
      {
        g_autofree SafeguardTerm *clause = safeguard_term_new (&term->literals[i], 1);

        add_if_it_matters (search, clause, term);
      }

  return TRUE;
}

/* The part of a plain term that no equally high term in the other table requires, or NULL. */
static SafeguardTerm *
find_unasked (const SafeguardTerm *term, const GPtrArray *others)
{
  g_autoptr (GArray) unasked = g_array_new (FALSE, FALSE, sizeof (SafeguardLiteral));

  for (guint i = 0; i < term->n_literals; i++)
    {
      gboolean asked = FALSE;

      for (guint j = 0; j < others->len && !asked; j++)
        asked = safeguard_term_asks (g_ptr_array_index (others, j), term->literals[i].fact);
      if (!asked)
        g_array_append_val (unasked, term->literals[i]);
    }

  return unasked->len > 0
             ? safeguard_term_new ((SafeguardLiteral *)(void *)unasked->data, unasked->len)
             : NULL;
}

/* "At least 2 of 12" may be expanded into pairs. A new item makes all its pairs new, so report the
 * item instead. */
static void
join_pairs (SafeguardChangedClause *changed, const GPtrArray *row, const GPtrArray *others)
{
  g_autofree SafeguardTerm *unasked = find_unasked (changed->term, others);
  guint n = 0;

  for (guint i = 0; unasked != NULL && i < row->len; i++)
    n += safeguard_term_absorbs (unasked, g_ptr_array_index (row, i)) ? 1 : 0;
  if (n < 2)
    return;

  g_free (changed->term);
  changed->term = g_steal_pointer (&unasked);
}

GPtrArray *
safeguard_term_find_changed_clauses (const SafeguardTerm *term,
                                     const GPtrArray *row,
                                     const SafeguardPartition *partition,
                                     const GPtrArray *others,
                                     const GPtrArray *avoid,
                                     gboolean *complete)
{
  Search search = {partition, avoid, NULL, complete};

  if (count_facts_to_describe (term, partition, avoid) <= SAFEGUARD_MOST_TOLD_FACTS)
    return NULL;

  search.found = g_ptr_array_new_with_free_func ((GDestroyNotify)changed_clause_free);
  if (safeguard_term_is_plain (term))
    {
      add_if_it_matters (&search, term, NULL);
      for (guint i = 0; i < search.found->len; i++)
        join_pairs (g_ptr_array_index (search.found, i), row, others);
    }
  else if (!add_counted (&search, term, others))
    g_clear_pointer (&search.found, g_ptr_array_unref);

  return search.found;
}
