/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-analysis-private.h"

#include "safeguard-counted-private.h"
#include "safeguard-regions-private.h"
#include "safeguard-table-inside-private.h"

void
safeguard_region_free (SafeguardRegion *self)
{
  g_free (self->text);
  g_strfreev (self->facts);
  g_strfreev (self->conditions);
  g_clear_pointer (&self->condition, safeguard_condition_unref);
  g_free (self->term);
  g_free (self);
}

void
safeguard_regions_free (SafeguardRegions *self)
{
  if (self == NULL)
    return;

  g_ptr_array_unref (self->regions);
  g_free (self);
}

void
safeguard_overlap_free (SafeguardOverlap *self)
{
  g_free (self->text);
  g_free (self);
}

SafeguardRegions *
safeguard_table_find_silent (const SafeguardDecisionTable *self)
{
  SafeguardRegions *regions = g_new0 (SafeguardRegions, 1);
  g_autoptr (GPtrArray) avoid = g_ptr_array_new ();
  SafeguardRemainder remainder;

  for (guint row = 0; row < self->n_rows; row++)
    g_ptr_array_extend (avoid, self->terms[row].maybe, NULL, NULL);
  safeguard_remainder_init (&remainder, self->partition);
  safeguard_remainder_add (&remainder, NULL, (const SafeguardTerm **)avoid->pdata, avoid->len);
  safeguard_remainder_finish (&remainder);

  regions->complete = remainder.complete && remainder.found->len <= SAFEGUARD_MAX_REGIONS;
  regions->regions = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_region_free);
  for (guint i = 0; i < MIN (remainder.found->len, SAFEGUARD_MAX_REGIONS); i++)
    {
      const SafeguardTerm *term = g_ptr_array_index (remainder.found, i);
      SafeguardRegion *region = g_new0 (SafeguardRegion, 1);

      region->n_facts = term->n_literals;
      region->text = safeguard_term_get_text (term, self->partition);
      region->outcome = SAFEGUARD_OUTCOME_UNDECIDED;
      g_ptr_array_add (regions->regions, region);
    }
  safeguard_remainder_clear (&remainder);

  return regions;
}

GArray *
safeguard_table_find_impossible (const SafeguardDecisionTable *self)
{
  GArray *rows = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint row = 0; row < self->n_rows; row++)
    if (self->terms[row].maybe->len == 0)
      g_array_append_val (rows, row);

  return rows;
}

/* Whether no case within @domains escapes the rows @among, nor the terms already in @avoid. */
static gboolean
leaves_no_case (const SafeguardDecisionTable *self,
                guint row,
                guint64 *domains,
                GPtrArray *avoid,
                const gboolean *among,
                gint64 *budget)
{
  *budget -= self->n_rows;
  for (guint other = 0; other < self->n_rows; other++)
    if (other != row && among[other])
      g_ptr_array_extend (avoid, self->terms[other].sure, NULL, NULL);

  return safeguard_escape_find (self->partition, domains, (const SafeguardTerm **)avoid->pdata,
                                avoid->len, budget)
         == SAFEGUARD_ESCAPE_NONE;
}

/* Whether rows @among fire wherever the term, and @and if it is not NULL, holds. */
static gboolean
is_term_covered (const SafeguardDecisionTable *self,
                 guint row,
                 const SafeguardTerm *term,
                 const SafeguardTerm *and,
                 const gboolean *among,
                 gint64 *budget)
{
  const SafeguardTerm *const both[] = {term, and};
  g_autofree guint64 *domains = safeguard_partition_get_full (self->partition, NULL);
  g_autoptr (GPtrArray) outside = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) avoid = g_ptr_array_new ();

  for (guint i = 0; i < 2 && both[i] != NULL; i++)
    if (!safeguard_term_is_plain (both[i]))
      {
        g_ptr_array_add (outside, safeguard_term_negate (self->partition, both[i]));
        g_ptr_array_add (avoid, g_ptr_array_index (outside, outside->len - 1));
      }
    else
      for (guint j = 0; j < both[i]->n_literals; j++)
        {
          domains[both[i]->literals[j].fact] &= both[i]->literals[j].cells;
          if (domains[both[i]->literals[j].fact] == 0)
            return TRUE;
        }

  return leaves_no_case (self, row, domains, avoid, among, budget);
}

gboolean
safeguard_table_is_covered (const SafeguardDecisionTable *self,
                            guint row,
                            const gboolean *among,
                            gint64 *budget)
{
  const SafeguardTerms *own = self->terms[row].maybe;

  for (guint i = 0; i < own->len; i++)
    if (!is_term_covered (self, row, g_ptr_array_index (own, i), NULL, among, budget))
      return FALSE;

  return own->len > 0;
}

gboolean
safeguard_table_are_both_covered (const SafeguardDecisionTable *self,
                                  guint row,
                                  guint other,
                                  const gboolean *among,
                                  gint64 *budget)
{
  const SafeguardTerms *own = self->terms[row].maybe, *others = self->terms[other].maybe;

  for (guint i = 0; i < own->len; i++)
    for (guint j = 0; j < others->len; j++)
      if (!is_term_covered (self, row, g_ptr_array_index (own, i), g_ptr_array_index (others, j),
                            among, budget))
        return FALSE;

  return TRUE;
}

/* Whether rows that outrank it fire wherever the row may. */
static gboolean
is_shadowed (const SafeguardDecisionTable *self, guint row, gint64 *budget)
{
  g_autofree gboolean *among = g_new0 (gboolean, self->n_rows);

  for (guint other = 0; other < row; other++)
    among[other]
        = self->pick == SAFEGUARD_PICK_FIRST || self->rows[other].rank > self->rows[row].rank;

  return safeguard_table_is_covered (self, row, among, budget);
}

GArray *
safeguard_table_find_shadowed (const SafeguardDecisionTable *self, gint64 *budget)
{
  GArray *rows = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint row = 0; row < self->n_rows && self->pick != SAFEGUARD_PICK_ONLY; row++)
    if (is_shadowed (self, row, budget))
      g_array_append_val (rows, row);

  return rows;
}

/* The cells as a text; NULL if no case of them meets both terms. */
static char *
find_case_of_both (const SafeguardDecisionTable *self,
                   const SafeguardTerm *one,
                   const SafeguardTerm *two,
                   gint64 *budget)
{
  g_autofree guint64 *domains = safeguard_partition_get_full (self->partition, NULL);
  g_autofree SafeguardTerm *both = safeguard_term_and (self->partition, one, two);
  g_autofree SafeguardTerm *outside = safeguard_term_negate (self->partition, both);
  const SafeguardTerm *avoid[] = {outside};
  SafeguardRemainder remainder;
  char *text = NULL;

  if (safeguard_term_is_plain (both))
    return safeguard_term_get_text (both, self->partition);
  if (safeguard_term_is_never (both)
      || safeguard_escape_find (self->partition, domains, avoid, 1, budget)
             != SAFEGUARD_ESCAPE_FOUND)
    return NULL;

  safeguard_remainder_init (&remainder, self->partition);
  safeguard_remainder_add_cells (&remainder, domains);
  text = safeguard_term_get_text (g_ptr_array_index (remainder.found, 0), self->partition);
  safeguard_remainder_clear (&remainder);

  return text;
}

/* The first case in which alternatives of both rows hold, as text; NULL if there is none. */
static char *
find_common (const SafeguardDecisionTable *self, guint first, guint second, gint64 *budget)
{
  const SafeguardTerms *a = self->terms[first].maybe, *b = self->terms[second].maybe;
  char *text = NULL;

  for (guint i = 0; i < a->len && text == NULL; i++)
    for (guint j = 0; j < b->len && text == NULL && *budget > 0; j++)
      {
        *budget -= 8;
        text = find_case_of_both (self, g_ptr_array_index (a, i), g_ptr_array_index (b, j), budget);
      }

  return text;
}

GPtrArray *
safeguard_table_find_overlaps (const SafeguardDecisionTable *self, gint64 *budget)
{
  GPtrArray *overlaps = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_overlap_free);

  for (guint i = 0; i < self->n_rows && self->pick == SAFEGUARD_PICK_ONLY; i++)
    for (guint j = i + 1; j<self->n_rows && * budget> 0; j++)
      {
        SafeguardOverlap overlap = {i, j, find_common (self, i, j, budget)};

        if (overlap.text != NULL)
          g_ptr_array_add (overlaps, g_memdup2 (&overlap, sizeof overlap));
      }

  return overlaps;
}
