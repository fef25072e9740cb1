/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Protects the sums of small counts in a series, as well as the counts themselves. The secret
 * counts are made to grow, each in proportion to its value, which changes every sum of them too.
 * Gaussian elimination then finds the other counts that must change, lowest rank first, and those
 * are hidden. There is always a solution, because all the counts can grow together. A hidden count
 * is at least 1, so a 1 must always grow. */
#include "safeguard-disclosure-model-private.h"

/* Arithmetic modulo a prime keeps fractions exact. The prime is larger than any count. */
#define PRIME G_GINT64_CONSTANT (2147483647)

typedef enum
{
  SERIES_SAFE,
  SERIES_WAITS,
  SERIES_GROWS,
} SeriesState;

/* --- choosing the series that grow in a round */

static gboolean
grows (const Count *count, const SeriesState *states)
{
  return count->is_secret && (count->value == 1 || states[count->series] == SERIES_GROWS);
}

/* A large total of small counts would grow with them. To keep the total, one series waits for a
 * later round and makes up for the others in this one. */
static void
spare_total (const SafeguardDisclosure *self, const Sum *sum, SeriesState *states)
{
  const Count *largest = NULL;
  gboolean has_several = FALSE;
  guint n_large = 0;

  for (guint i = sum->first; i < sum->end; i++)
    {
      const Count *count = get_count (self, get_term (self, i)->id);

      if (!count->is_secret)
        n_large++;
      else if (!grows (count, states))
        return;
      else if (count->value > 1)
        {
          has_several |= largest != NULL && largest->series != count->series;
          largest = largest == NULL || count->value > largest->value ? count : largest;
        }
    }
  if (n_large == 1 && has_several)
    states[largest->series] = SERIES_WAITS;
}

/* At least one waiting series grows. Returns TRUE if any is left for a later round. */
static gboolean
choose_series (const SafeguardDisclosure *self, SeriesState *states)
{
  gboolean any_waits = FALSE;

  for (guint i = 0; i <= self->n_series; i++)
    states[i] = states[i] == SERIES_WAITS ? SERIES_GROWS : SERIES_SAFE;
  for (guint i = 0; i < self->sums->len; i++)
    spare_total (self, get_sum (self, i), states);
  for (guint i = 0; i <= self->n_series; i++)
    any_waits |= states[i] == SERIES_WAITS;

  return any_waits;
}

/* --- finding the counts that must change */

/* Each unknown is the change in one count. Unknown 0 is the growth itself, and the rest follow with
 * the most valuable first. Each sum gives its last unknown in terms of earlier ones. */
typedef struct
{
  guint *unknown_of;    /* for each count; 0 if it grows */
  GPtrArray *solutions; /* for each unknown, Terms of earlier ones; NULL if it need not change */
  GTree *row;           /* the factor of each unknown in the current sum */
} Round;

static gint64
invert (gint64 number)
{
  gint64 inverse = 1;

  if (number == 1 || number == PRIME - 1)
    return number;
  for (gint64 power = PRIME - 2; power > 0; power /= 2, number = number * number % PRIME)
    if (power % 2 != 0)
      inverse = inverse * number % PRIME;

  return inverse;
}

static int
compare_unknowns (gconstpointer a, gconstpointer b)
{
  return GPOINTER_TO_UINT (a) < GPOINTER_TO_UINT (b) ? -1 : a != b;
}

static void
add_unknown (Round *round, guint unknown, gint64 factor)
{
  gpointer key = GUINT_TO_POINTER (unknown);
  gint64 now
      = ((GPOINTER_TO_INT (g_tree_lookup (round->row, key)) + factor) % PRIME + PRIME) % PRIME;

  if (now == 0)
    g_tree_remove (round->row, key);
  else
    g_tree_insert (round->row, key, GINT_TO_POINTER ((gint)now));
}

static Term
take_last (Round *round)
{
  GTreeNode *node = g_tree_node_last (round->row);
  const Term term
      = {GPOINTER_TO_UINT (g_tree_node_key (node)), GPOINTER_TO_INT (g_tree_node_value (node))};

  g_tree_remove (round->row, g_tree_node_key (node));

  return term;
}

static void
solve_for (Round *round, Term last)
{
  GArray *terms = g_array_new (FALSE, FALSE, sizeof (Term));
  gint64 by = PRIME - invert (last.factor);

  while (g_tree_nnodes (round->row) > 0)
    {
      Term term = take_last (round);

      term.factor = (gint32)(term.factor * by % PRIME);
      g_array_append_val (terms, term);
    }
  round->solutions->pdata[last.id] = terms;
}

/* The remainder of a sum grows too, so that it is protected. */
static void
eliminate (const SafeguardDisclosure *self, Round *round, const Sum *sum)
{
  add_unknown (round, 0, -sum->remainder);
  for (guint i = sum->first; i < sum->end; i++)
    {
      const Term *term = get_term (self, i);
      guint unknown = round->unknown_of[term->id];

      add_unknown (round, unknown,
                   term->factor * (unknown == 0 ? get_count (self, term->id)->value : 1));
    }
  while (g_tree_nnodes (round->row) > 0)
    {
      Term last = take_last (round);
      const GArray *terms = round->solutions->pdata[last.id];

      if (terms == NULL)
        solve_for (round, last);
      for (guint i = 0; terms != NULL && i < terms->len; i++)
        add_unknown (round, g_array_index (terms, Term, i).id,
                     (gint64)last.factor * g_array_index (terms, Term, i).factor);
    }
}

static int
compare_worth (gconstpointer first, gconstpointer second, gpointer self)
{
  const Count *a = get_count (self, *(const guint *)first);
  const Count *b = get_count (self, *(const guint *)second);

  if (is_shown (a) != is_shown (b))
    return is_shown (a) ? -1 : 1;

  return a->rank != b->rank ? b->rank - a->rank : (a->value < b->value) - (a->value > b->value);
}

static void
free_terms (gpointer terms)
{
  if (terms != NULL)
    g_array_unref (terms);
}

static void
hide_changed_counts (SafeguardDisclosure *self, const SeriesState *states)
{
  g_autoptr (GArray) ids = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autofree guint *unknown_of = g_new0 (guint, self->n_counts);
  g_autofree gint64 *changes = g_new0 (gint64, self->n_counts);
  g_autoptr (GPtrArray) solutions = g_ptr_array_new_with_free_func (free_terms);
  g_autoptr (GTree) row = g_tree_new (compare_unknowns);
  Round round = {unknown_of, solutions, row};

  for (guint id = 1; id < self->n_counts; id++)
    if (!grows (get_count (self, id), states))
      g_array_append_val (ids, id);
  g_array_sort_with_data (ids, compare_worth, self);
  for (guint i = 0; i < ids->len; i++)
    unknown_of[g_array_index (ids, guint, i)] = i + 1;
  g_ptr_array_set_size (solutions, (gint)ids->len + 1);
  for (guint i = 0; i < self->sums->len; i++)
    eliminate (self, &round, get_sum (self, i));
  changes[0] = 1;
  for (guint i = 1; i <= ids->len; i++)
    {
      const GArray *terms = solutions->pdata[i];

      for (guint j = 0; terms != NULL && j < terms->len; j++)
        {
          const Term *term = &g_array_index (terms, Term, j);

          changes[i] = (changes[i] + term->factor * changes[term->id]) % PRIME;
        }
      if (changes[i] != 0)
        get_count (self, g_array_index (ids, guint, i - 1))->is_hidden = TRUE;
    }
}

static int
compare_lengths (gconstpointer first, gconstpointer second)
{
  const Sum *a = first, *b = second;

  return (int)(a->end - a->first) - (int)(b->end - b->first);
}

void
safeguard_disclosure_protect_series (SafeguardDisclosure *self)
{
  g_autofree SeriesState *states = g_new0 (SeriesState, self->n_series + 1);
  gboolean any_waits = TRUE;

  for (guint id = 1; id < self->n_counts; id++)
    if (get_count (self, id)->is_secret)
      states[get_count (self, id)->series] = SERIES_WAITS;
  /* The few long sums come last, so that they do not make the other rows long. */
  g_array_sort (self->sums, compare_lengths);
  while (any_waits)
    {
      any_waits = choose_series (self, states);
      hide_changed_counts (self, states);
    }
}
