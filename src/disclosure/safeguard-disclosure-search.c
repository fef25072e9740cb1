/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Protects small counts in sums of any shape. The search moves a secret count by one, and then
 * moves other counts by one until every sum holds again. It hides all the counts that it moved. */
#include "safeguard-disclosure-model-private.h"

/* After this many moves for one count, every count that sums connect it to is hidden. */
#define MAX_TRIES 2000

typedef struct
{
  GArray *sums; /* a Term for each sum that includes the count, whose id is that of the sum */
  int moved;
  gboolean is_safe;
} State;

typedef struct
{
  SafeguardDisclosure *model;
  State *states;
  GArray *imbalances; /* of int, for each sum */
  GArray *moved;      /* the ids of the counts that are moved */
  guint tries;
  gboolean has_too_many_sums;
} Search;

static void
find_sums (Search *self, guint id)
{
  const SafeguardDisclosure *model = self->model;

  if (model->finder != NULL && !model->finder (id, model->finder_data))
    self->has_too_many_sums = TRUE;
  for (guint sum = self->imbalances->len; sum < model->sums->len; sum++)
    for (guint i = get_sum (model, sum)->first; i < get_sum (model, sum)->end; i++)
      {
        const Term use = {sum, get_term (model, i)->factor};

        g_array_append_val (self->states[get_term (model, i)->id].sums, use);
      }
  g_array_set_size (self->imbalances, model->sums->len);
}

static void
shift (Search *self, guint id, int by)
{
  State *state = &self->states[id];

  state->moved += by;
  for (guint i = 0; i < state->sums->len; i++)
    {
      const Term *use = &g_array_index (state->sums, Term, i);

      g_array_index (self->imbalances, int, use->id) += use->factor * by;
    }
}

static void
move (Search *self, guint id, int by)
{
  find_sums (self, id);
  shift (self, id, by);
  g_array_append_val (self->moved, id);
}

static void
undo_move (Search *self)
{
  guint id = g_array_index (self->moved, guint, self->moved->len - 1);

  shift (self, id, -self->states[id].moved);
  g_array_set_size (self->moved, self->moved->len - 1);
}

static const GArray *
get_sums_of_moved (const Search *self, guint i)
{
  return self->states[g_array_index (self->moved, guint, i)].sums;
}

/* Returns how far out the first broken sum is, or 0 if every sum holds. */
static int
find_broken_sum (const Search *self, const Sum **sum)
{
  for (guint i = 0; i < self->moved->len; i++)
    {
      const GArray *sums = get_sums_of_moved (self, i);

      for (guint j = 0; j < sums->len; j++)
        {
          guint index = g_array_index (sums, Term, j).id;

          if (g_array_index (self->imbalances, int, index) != 0)
            {
              *sum = get_sum (self->model, index);
              return g_array_index (self->imbalances, int, index);
            }
        }
    }

  return 0;
}

/* Hidden counts come first, then those of the lowest rank, then the smallest. */
static int
compare_costs (gconstpointer first, gconstpointer second, gpointer model)
{
  const Count *a = get_count (model, ((const Term *)first)->id);
  const Count *b = get_count (model, ((const Term *)second)->id);

  if (is_shown (a) != is_shown (b))
    return is_shown (a) ? 1 : -1;

  return a->rank != b->rank ? a->rank - b->rank : (a->value > b->value) - (a->value < b->value);
}

/* Moves a count, and then others until every sum holds. On failure it undoes its moves. */
static gboolean
try_move (Search *self, guint id, int by)
{
  const Sum *sum = NULL;

  if (self->states[id].moved != 0 || get_count (self->model, id)->value + by < 1
      || self->tries == MAX_TRIES)
    return FALSE;
  self->tries++;
  move (self, id, by);

  int imbalance = find_broken_sum (self, &sum);

  if (imbalance == 0)
    return TRUE;

  g_autoptr (GArray) terms = g_array_new (FALSE, FALSE, sizeof (Term));

  g_array_append_vals (terms, get_term (self->model, sum->first), sum->end - sum->first);
  g_array_sort_with_data (terms, compare_costs, self->model);
  for (guint i = 0; i < terms->len; i++)
    {
      const Term *term = &g_array_index (terms, Term, i);

      if (try_move (self, term->id, imbalance > 0 ? -term->factor : term->factor))
        return TRUE;
    }
  undo_move (self);

  return FALSE;
}

/* This is always safe, because all these counts could be twice as large. */
static void
move_all_connected (Search *self, guint id)
{
  move (self, id, 1);
  for (guint i = 0; i < self->moved->len; i++)
    for (guint j = 0; j < get_sums_of_moved (self, i)->len; j++)
      {
        /* A copy, because a move may add sums. */
        Sum sum = *get_sum (self->model, g_array_index (get_sums_of_moved (self, i), Term, j).id);

        for (guint k = sum.first; k < sum.end; k++)
          if (self->states[get_term (self->model, k)->id].moved == 0)
            move (self, get_term (self->model, k)->id, 1);
      }
}

static void
protect (Search *self, guint id)
{
  gboolean found = FALSE;

  for (int by = 1; by >= -1 && !found; by -= 2)
    {
      self->tries = 0;
      found = try_move (self, id, by);
    }
  if (!found)
    move_all_connected (self, id);
  while (self->moved->len > 0)
    {
      guint moved = g_array_index (self->moved, guint, self->moved->len - 1);

      get_count (self->model, moved)->is_hidden = TRUE;
      self->states[moved].is_safe = TRUE;
      undo_move (self);
    }
}

void
safeguard_disclosure_protect_by_search (SafeguardDisclosure *self)
{
  guint n = self->n_counts;
  g_autofree State *states = g_new0 (State, n);
  g_autoptr (GArray) imbalances = g_array_new (FALSE, TRUE, sizeof (int));
  g_autoptr (GArray) moved = g_array_new (FALSE, FALSE, sizeof (guint));
  Search search = {.model = self,
                   .states = states,
                   .imbalances = imbalances,
                   .moved = moved,
                   .tries = 0,
                   .has_too_many_sums = FALSE};

  for (guint id = 1; id < n; id++)
    states[id].sums = g_array_new (FALSE, FALSE, sizeof (Term));
  for (guint id = 1; id < n && !search.has_too_many_sums; id++)
    if (get_count (self, id)->is_secret && !states[id].is_safe)
      protect (&search, id);
  for (guint id = 1; id < n; id++)
    {
      if (search.has_too_many_sums)
        get_count (self, id)->is_hidden = TRUE;
      g_array_unref (states[id].sums);
    }
}
