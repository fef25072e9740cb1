/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Builds and evaluates terms of the form "at least N of these", without listing each case. */
#include "safeguard-counted-private.h"

#include <string.h>

/* A counted term that is being built. */
typedef struct
{
  const SafeguardPartition *partition;
  guint count;
  GArray *literals; /* of SafeguardLiteral */
  GPtrArray *parts; /* (element-type SafeguardTerm), owned */
} Maker;

const SafeguardTerm *
safeguard_term_get_part (const SafeguardTerm *self, const SafeguardTerm *after)
{
  const char *next = after != NULL ? (const char *)after + after->size
                                   : (const char *)&self->literals[self->n_literals];

  return next < (const char *)self + self->size ? (const SafeguardTerm *)(const void *)next : NULL;
}

gboolean
safeguard_term_is_always (const SafeguardTerm *self)
{
  return self->count == 0;
}

gboolean
safeguard_term_is_never (const SafeguardTerm *self)
{
  return self->count > self->n_literals + self->n_parts;
}

static SafeguardTerm *
make_block (guint count, const GArray *literals, const GPtrArray *parts)
{
  gsize size = sizeof (SafeguardTerm) + literals->len * sizeof (SafeguardLiteral);
  SafeguardTerm *self;
  char *next;

  for (guint i = 0; i < parts->len; i++)
    size += ((const SafeguardTerm *)g_ptr_array_index (parts, i))->size;
  self = g_malloc0 (size);
  self->n_literals = literals->len;
  self->n_parts = parts->len;
  self->count = count;
  self->size = (guint)size;
  for (guint i = 0; i < literals->len; i++)
    {
      self->literals[i] = g_array_index (literals, SafeguardLiteral, i);
      self->signature |= G_GUINT64_CONSTANT (1) << (self->literals[i].fact % 64);
    }
  next = (char *)&self->literals[self->n_literals];
  for (guint i = 0; i < parts->len; i++)
    {
      const SafeguardTerm *part = g_ptr_array_index (parts, i);

      memcpy (next, part, part->size);
      next += part->size;
      self->signature |= part->signature;
    }

  return self;
}

static void
make_constant (Maker *maker, gboolean holds)
{
  g_array_set_size (maker->literals, 0);
  g_ptr_array_set_size (maker->parts, 0);
  maker->count = holds ? 0 : 1;
}

/* Takes @child. */
static void
add_child (Maker *maker, SafeguardTerm *child)
{
  if (safeguard_term_is_always (child))
    maker->count -= maker->count > 0 ? 1 : 0;
  else if (safeguard_term_is_plain (child) && child->n_literals == 1)
    g_array_append_val (maker->literals, child->literals[0]);
  else if (!safeguard_term_is_never (child))
    {
      g_ptr_array_add (maker->parts, child);
      return;
    }
  g_free (child);
}

static guint
count_children (const Maker *maker)
{
  return maker->literals->len + maker->parts->len;
}

/* "All of a and all of b" is all of both, and "any of a or any of b" any of both. */
static void
flatten (Maker *maker, gboolean all)
{
  for (guint i = maker->parts->len; i > 0; i--)
    {
      const SafeguardTerm *part = g_ptr_array_index (maker->parts, i - 1);

      if (part->count != (all ? part->n_literals + part->n_parts : 1))
        continue;
      g_array_append_vals (maker->literals, part->literals, part->n_literals);
      SAFEGUARD_TERM_FOREACH_PART (inner, part)
      g_ptr_array_add (maker->parts, safeguard_term_copy (inner));
      maker->count += all ? part->count - 1 : 0;
      g_ptr_array_remove_index (maker->parts, i - 1);
    }
}

static int
compare_facts (gconstpointer a, gconstpointer b)
{
  const SafeguardLiteral *one = a, *two = b;

  if (one->fact != two->fact)
    return one->fact < two->fact ? -1 : 1;

  return one->cells < two->cells ? -1 : one->cells > two->cells;
}

/* Keeps one literal per fact, in a term that needs all of them or any one. */
static void
merge_literals (Maker *maker, gboolean all)
{
  GArray *literals = maker->literals;
  guint n = 0;

  for (guint i = 0; i < literals->len; i++)
    {
      const SafeguardLiteral *next = &g_array_index (literals, SafeguardLiteral, i);
      SafeguardLiteral *last = n > 0 ? &g_array_index (literals, SafeguardLiteral, n - 1) : NULL;

      if (last == NULL || last->fact != next->fact)
        {
          g_array_index (literals, SafeguardLiteral, n++) = *next;
          continue;
        }
      last->cells = all ? last->cells & next->cells : last->cells | next->cells;
      if (last->cells == 0 || last->cells == maker->partition->facts[last->fact].full)
        {
          make_constant (maker, !all);
          return;
        }
    }
  if (all)
    maker->count -= literals->len - n;
  g_array_set_size (literals, n);
}

static SafeguardTerm *
finish (Maker *maker)
{
  SafeguardTerm *self;
  gboolean all;

  if (maker->count == 0 || maker->count > count_children (maker))
    make_constant (maker, maker->count == 0);
  all = maker->count == count_children (maker);
  if (all || maker->count == 1)
    flatten (maker, all);
  g_array_sort (maker->literals, compare_facts);
  if (all || maker->count == 1)
    merge_literals (maker, all);

  /* A term with only one part is that part. */
  if (maker->literals->len == 0 && maker->parts->len == 1)
    self = safeguard_term_copy (g_ptr_array_index (maker->parts, 0));
  else
    self = make_block (maker->count, maker->literals, maker->parts);
  g_array_unref (maker->literals);
  g_ptr_array_unref (maker->parts);

  return self;
}

static Maker
start (const SafeguardPartition *partition, guint count)
{
  Maker maker = {partition, count, g_array_new (FALSE, FALSE, sizeof (SafeguardLiteral)),
                 g_ptr_array_new_with_free_func (g_free)};

  return maker;
}

SafeguardTerm *
safeguard_term_new_counted (const SafeguardPartition *partition,
                            guint count,
                            SafeguardTerm *const *children,
                            guint n_children)
{
  Maker maker = start (partition, count);

  for (guint i = 0; i < n_children; i++)
    add_child (&maker, children[i]);

  return finish (&maker);
}

SafeguardTerm *
safeguard_term_and (const SafeguardPartition *partition,
                    const SafeguardTerm *a,
                    const SafeguardTerm *b)
{
  SafeguardTerm *const both[] = {safeguard_term_copy (a), safeguard_term_copy (b)};

  return safeguard_term_new_counted (partition, 2, both, 2);
}

/* Fewer than `count` of n items hold if at least n + 1 - `count` of them do not. */
SafeguardTerm *
safeguard_term_negate (const SafeguardPartition *partition, const SafeguardTerm *self)
{
  Maker maker = start (partition, self->n_literals + self->n_parts + 1 - self->count);

  for (guint i = 0; i < self->n_literals; i++)
    {
      SafeguardLiteral literal = self->literals[i];

      literal.cells = partition->facts[literal.fact].full & ~literal.cells;
      g_array_append_val (maker.literals, literal);
    }
  SAFEGUARD_TERM_FOREACH_PART (part, self)
  g_ptr_array_add (maker.parts, safeguard_term_negate (partition, part));

  return finish (&maker);
}

static SafeguardTerm *
restrict_plain (const SafeguardTerm *self, guint fact, guint64 cells)
{
  SafeguardTerm *rest = safeguard_term_copy (self);
  guint n = 0;

  for (guint i = 0; i < self->n_literals; i++)
    if (self->literals[i].fact != fact)
      rest->literals[n++] = self->literals[i];
    else if ((self->literals[i].cells & cells) == 0)
      {
        /* "At least one of none" is never true. */
        rest->n_literals = 0;
        rest->count = 1;
        rest->size = sizeof *rest;
        return rest;
      }
  rest->n_literals = rest->count = n;
  rest->size = (guint)(sizeof *rest + n * sizeof (SafeguardLiteral));

  return rest;
}

SafeguardTerm *
safeguard_term_restrict (const SafeguardPartition *partition,
                         const SafeguardTerm *self,
                         guint fact,
                         guint64 cells)
{
  Maker maker;

  if (safeguard_term_is_plain (self))
    return restrict_plain (self, fact, cells);

  maker = start (partition, self->count);
  for (guint i = 0; i < self->n_literals; i++)
    if (self->literals[i].fact != fact)
      g_array_append_val (maker.literals, self->literals[i]);
    else if (self->literals[i].cells & cells)
      maker.count -= maker.count > 0 ? 1 : 0;
  SAFEGUARD_TERM_FOREACH_PART (part, self)
  add_child (&maker, safeguard_term_restrict (partition, part, fact, cells));

  return finish (&maker);
}

SafeguardTermState
safeguard_term_count_state (const SafeguardTerm *self, const guint64 *domains)
{
  guint sure = 0, possible = 0;

  for (guint i = 0; i < self->n_literals; i++)
    {
      guint64 domain = domains[self->literals[i].fact];

      possible += (domain & self->literals[i].cells) != 0 ? 1 : 0;
      sure += (domain & ~self->literals[i].cells) == 0 ? 1 : 0;
    }
  SAFEGUARD_TERM_FOREACH_PART (part, self)
  {
    SafeguardTermState state = safeguard_term_get_state (part, domains);

    possible += state != SAFEGUARD_TERM_KILLED ? 1 : 0;
    sure += state == SAFEGUARD_TERM_SATISFIED ? 1 : 0;
  }
  if (sure >= self->count)
    return SAFEGUARD_TERM_SATISFIED;

  return possible < self->count ? SAFEGUARD_TERM_KILLED : SAFEGUARD_TERM_OPEN;
}

const SafeguardLiteral *
safeguard_term_find_open (const SafeguardTerm *self, const guint64 *domains)
{
  const SafeguardLiteral *open = NULL;

  if (safeguard_term_get_state (self, domains) != SAFEGUARD_TERM_OPEN)
    return NULL;
  for (guint i = 0; i < self->n_literals; i++)
    {
      const SafeguardLiteral *literal = &self->literals[i];

      if ((domains[literal->fact] & ~literal->cells) != 0
          && (domains[literal->fact] & literal->cells) != 0)
        return literal;
    }
  SAFEGUARD_TERM_FOREACH_PART (part, self)
  if (open == NULL)
    open = safeguard_term_find_open (part, domains);

  return open;
}

const SafeguardLiteral *
safeguard_terms_find_open (const SafeguardTerms *self, const guint64 *domains)
{
  const SafeguardLiteral *open = NULL;

  for (guint i = 0; i < self->len && open == NULL; i++)
    open = safeguard_term_find_open (g_ptr_array_index (self, i), domains);

  return open;
}

gboolean
safeguard_term_waits_for (const SafeguardTerm *self, guint fact, const guint64 *domains)
{
  if (safeguard_term_get_state (self, domains) != SAFEGUARD_TERM_OPEN)
    return FALSE;
  for (guint i = 0; i < self->n_literals; i++)
    if (self->literals[i].fact == fact && (domains[fact] & ~self->literals[i].cells) != 0)
      return TRUE;
  SAFEGUARD_TERM_FOREACH_PART (part, self)
  if (safeguard_term_waits_for (part, fact, domains))
    return TRUE;

  return FALSE;
}

void
safeguard_term_list_literals (const SafeguardTerm *self, GPtrArray *literals)
{
  for (guint i = 0; i < self->n_literals; i++)
    g_ptr_array_add (literals, (gpointer)&self->literals[i]);
  SAFEGUARD_TERM_FOREACH_PART (part, self)
  safeguard_term_list_literals (part, literals);
}

gboolean
safeguard_term_asks (const SafeguardTerm *self, guint fact)
{
  if (safeguard_term_has_fact (self, fact))
    return TRUE;
  SAFEGUARD_TERM_FOREACH_PART (part, self)
  if (safeguard_term_asks (part, fact))
    return TRUE;

  return FALSE;
}

guint
safeguard_term_count_literals (const SafeguardTerm *self)
{
  guint n = self->n_literals;

  SAFEGUARD_TERM_FOREACH_PART (part, self)
  n += safeguard_term_count_literals (part);

  return n;
}

int
safeguard_term_compare_counts (const SafeguardTerm *a, const SafeguardTerm *b)
{
  const SafeguardTerm *one = safeguard_term_get_part (a, NULL);
  const SafeguardTerm *two = safeguard_term_get_part (b, NULL);
  int order = 0;

  if (a->count != b->count)
    return a->count < b->count ? -1 : 1;
  if (a->n_parts != b->n_parts)
    return a->n_parts < b->n_parts ? -1 : 1;
  for (; one != NULL && order == 0; one = safeguard_term_get_part (a, one))
    {
      order = safeguard_term_compare (&one, &two);
      two = safeguard_term_get_part (b, two);
    }

  return order;
}

/* --- the nearest way to meet it */

typedef struct
{
  guint missing;
  const SafeguardLiteral *literal; /* or */
  const SafeguardTerm *part;
} Way;

static int
compare_ways (gconstpointer a, gconstpointer b)
{
  const Way *one = a, *two = b;

  return one->missing < two->missing ? -1 : one->missing > two->missing;
}

static gboolean
literal_reaches (const SafeguardLiteral *literal, const guint64 *domains, SafeguardTermState least)
{
  guint64 domain = domains[literal->fact];

  return least == SAFEGUARD_TERM_SATISFIED ? (domain & ~literal->cells) == 0
                                           : (domain & literal->cells) != 0;
}

/* The cheapest of the literals and parts, as many as must hold. */
static GArray *
choose_ways (const SafeguardTerm *self, const guint64 *domains, SafeguardTermState least)
{
  GArray *ways = g_array_new (FALSE, FALSE, sizeof (Way));

  for (guint i = 0; i < self->n_literals; i++)
    {
      const SafeguardLiteral *literal = &self->literals[i];
      Way way = {literal_reaches (literal, domains, least) ? 0 : 1, literal, NULL};

      g_array_append_val (ways, way);
    }
  SAFEGUARD_TERM_FOREACH_PART (part, self)
  {
    Way way = {safeguard_term_count_missing (part, domains, least), NULL, part};

    g_array_append_val (ways, way);
  }
  /* g_array_sort() keeps the order of equals. */
  g_array_sort (ways, compare_ways);
  g_array_set_size (ways, MIN (self->count, ways->len));

  return ways;
}

guint
safeguard_term_count_missing (const SafeguardTerm *self,
                              const guint64 *domains,
                              SafeguardTermState least)
{
  g_autoptr (GArray) ways = NULL;
  guint missing = 0;

  if (safeguard_term_is_never (self))
    return G_MAXUINT;
  ways = choose_ways (self, domains, least);
  for (guint i = 0; i < ways->len; i++)
    missing += g_array_index (ways, Way, i).missing;

  return missing;
}

static void
spread_nearest (const SafeguardTerm *self, const guint64 *domains, Maker *maker)
{
  g_autoptr (GArray) ways = choose_ways (self, domains, SAFEGUARD_TERM_SATISFIED);

  for (guint i = 0; i < ways->len; i++)
    {
      const Way *way = &g_array_index (ways, Way, i);

      if (way->literal != NULL)
        g_array_append_vals (maker->literals, way->literal, 1);
      else
        spread_nearest (way->part, domains, maker);
    }
}

SafeguardTerm *
safeguard_term_get_nearest (const SafeguardPartition *partition,
                            const SafeguardTerm *self,
                            const guint64 *domains)
{
  Maker maker;

  if (safeguard_term_is_never (self))
    return NULL;
  maker = start (partition, 0);
  spread_nearest (self, domains, &maker);
  maker.count = maker.literals->len;

  return finish (&maker);
}
