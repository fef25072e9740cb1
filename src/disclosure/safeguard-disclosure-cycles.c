/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Protects small counts in sums that form a graph, such as a table's rows and columns. */

/* If each count is subtracted in at most one sum and added in at most one, the sums are the nodes
 * of a graph and the counts are its edges. A count can then change only as part of a cycle. This
 * file hides the cheapest cycle through each secret count.
 *
 * A table may have thousands of rows and few columns. The sum of such a row is a leaf: it has at
 * most one edge to each hub, and none to another leaf. The search visits only hubs. For each pair
 * of hubs it keeps the two cheapest bridges, which are paths through one leaf. */
#include "safeguard-disclosure-model-private.h"

/* A step along an edge. 2 * id raises the count, and 2 * id + 1 goes the other way and lowers it.
 * 0 is no step. */
typedef guint Step;

#define REVERSE(step) ((step) ^ 1)
#define NO_PATH G_MAXINT64

/* The end of a path: its last step, and the one before that if it came over a bridge. */
typedef struct
{
  gint64 cost;
  guint64 order; /* breaks ties */
  Step into_leaf, last;
} Path;

typedef struct
{
  SafeguardDisclosure *model;
  guint n_steps;
  guint n_hubs;  /* node 0 is the open end of the counts that are in only one sum */
  guint *origin; /* the node that each step leaves */
  Step *exits;   /* the steps out of each node, except those from a hub to a leaf */
  guint *first_exit;
  Path *bridges; /* two for each pair of hubs */
  gboolean *visited;
} Graph;

static guint
get_target (const Graph *self, Step step)
{
  return self->origin[REVERSE (step)];
}

/* The cost is the information that is lost. A total is hidden last. It is never lowered, because
 * other published figures might rule that out. */
static inline gint64
get_cost (const Graph *self, Step step)
{
  const Count *count = get_count (self->model, step / 2);
  gboolean is_total = count->rank >= SAFEGUARD_RANK_TOTAL;

  if (step % 2 == 1 && (count->value < 2 || is_total))
    return NO_PATH;

  return is_shown (count) ? count->value + (is_total ? (gint64)G_MAXUINT32 : 0) : 0;
}

static gint64
add_costs (gint64 a, gint64 b)
{
  return a == NO_PATH || b == NO_PATH ? NO_PATH : a + b;
}

static Path *
get_bridges (const Graph *self, guint from, guint to)
{
  return &self->bridges[2 * ((gsize)from * self->n_hubs + to)];
}

static inline void
offer_bridge (Path *best, Path bridge)
{
  if (bridge.cost < best[0].cost)
    {
      if (best[0].last != bridge.last)
        best[1] = best[0];
      best[0] = bridge;
    }
  else if (best[0].last != bridge.last && bridge.cost < best[1].cost)
    best[1] = bridge;
}

/* Costs only fall, so a bridge never has to be removed. */
static void
update_bridges (Graph *self, guint leaf)
{
  for (guint i = self->first_exit[leaf]; i < self->first_exit[leaf + 1]; i++)
    {
      Step in = REVERSE (self->exits[i]);
      gint64 cost = get_cost (self, in);

      for (guint j = self->first_exit[leaf]; cost != NO_PATH && j < self->first_exit[leaf + 1]; j++)
        if (j != i)
          offer_bridge (
              get_bridges (self, self->origin[in], get_target (self, self->exits[j])),
              (Path){add_costs (cost, get_cost (self, self->exits[j])), 0, in, self->exits[j]});
    }
}

static gboolean
is_better (const Path *a, const Path *b)
{
  return a->cost < b->cost || (a->cost == b->cost && a->cost != NO_PATH && a->order < b->order);
}

static void
offer_path (Path *best, Path path)
{
  if (is_better (&path, best))
    *best = path;
}

/* Of two equally cheap paths, the better is the one that is completed first when all the steps are
 * tried in turn, again and again. */
static guint64
get_next_order (const Graph *self, guint64 order, Step step)
{
  guint64 next = order - order % self->n_steps + step;

  return next > order ? next : next + self->n_steps;
}

static void
visit_hub (const Graph *self, guint hub, Step own, Path *paths)
{
  const Path here = paths[hub];
  guint own_leaf = MAX (self->origin[own], get_target (self, own));

  for (guint i = self->first_exit[hub]; i < self->first_exit[hub + 1]; i++)
    {
      Step step = self->exits[i];

      if (step / 2 != own / 2)
        offer_path (&paths[get_target (self, step)],
                    (Path){add_costs (here.cost, get_cost (self, step)),
                           get_next_order (self, here.order, step), 0, step});
    }
  for (guint to = 0; to < self->n_hubs; to++)
    {
      const Path *bridge = get_bridges (self, hub, to);

      if (self->origin[bridge->last] == own_leaf)
        bridge++;
      if (bridge->cost != NO_PATH)
        offer_path (&paths[to],
                    (Path){here.cost + bridge->cost, here.order, bridge->into_leaf, bridge->last});
    }
}

/* Dijkstra's algorithm, from the hubs that already have a path. It does not use the edge @own. */
static void
extend_paths (const Graph *self, Step own, Path *paths)
{
  for (guint i = 0; i < self->n_hubs; i++)
    self->visited[i] = FALSE;
  for (;;)
    {
      const Path *nearest = NULL;

      for (guint i = 0; i < self->n_hubs; i++)
        if (!self->visited[i] && paths[i].cost != NO_PATH
            && (nearest == NULL || is_better (&paths[i], nearest)))
          nearest = &paths[i];
      if (nearest == NULL || (guint)(nearest - paths) == self->origin[own])
        return;
      self->visited[nearest - paths] = TRUE;
      visit_hub (self, (guint)(nearest - paths), own, paths);
    }
}

/* Returns the cheapest path back to where @own began. @paths gets the paths to the hubs. */
static Path
find_cycle (const Graph *self, Step own, Path *paths)
{
  guint start = get_target (self, own), goal = self->origin[own];
  Path best = {NO_PATH, 0, 0, 0};

  if (get_cost (self, own) == NO_PATH)
    return best;
  for (guint i = 0; i < self->n_hubs; i++)
    paths[i] = (Path){i == start ? 0 : NO_PATH, 0, 0, 0};
  for (guint i = self->first_exit[start]; start >= self->n_hubs && i < self->first_exit[start + 1];
       i++)
    if (self->exits[i] != REVERSE (own))
      paths[get_target (self, self->exits[i])]
          = (Path){get_cost (self, self->exits[i]), 0, 0, self->exits[i]};
  extend_paths (self, own, paths);
  if (goal < self->n_hubs)
    return paths[goal];
  for (guint i = self->first_exit[goal]; i < self->first_exit[goal + 1]; i++)
    {
      Step in = REVERSE (self->exits[i]);

      if (self->exits[i] != own)
        offer_path (
            &best, (Path){add_costs (paths[self->origin[in]].cost, get_cost (self, in)), 0, 0, in});
    }

  return best;
}

static void
hide_edge (Graph *self, Step step)
{
  Count *count = get_count (self->model, step / 2);
  guint leaf = MAX (self->origin[step], get_target (self, step));

  if (step == 0 || count->is_hidden)
    return;
  count->is_hidden = TRUE;
  if (leaf >= self->n_hubs)
    update_bridges (self, leaf);
}

/* Returns FALSE if there is no cycle, which happens only if the sums do not hold. */
static gboolean
protect (Graph *self, guint id, Path *paths)
{
  Step own = get_target (self, 2 * id) < self->n_hubs ? 2 * id : 2 * id + 1;
  Path end = find_cycle (self, own, paths);

  if (end.cost == 0)
    return TRUE;

  Path other_way = find_cycle (self, REVERSE (own), paths + self->n_hubs);

  if (other_way.cost < end.cost)
    {
      own = REVERSE (own);
      end = other_way;
      paths += self->n_hubs;
    }
  if (end.cost == NO_PATH)
    return FALSE;
  for (;;)
    {
      guint before = self->origin[end.into_leaf != 0 ? end.into_leaf : end.last];

      hide_edge (self, end.last);
      hide_edge (self, end.into_leaf);
      if (before == get_target (self, own))
        return TRUE;
      end = paths[before];
    }
}

static gboolean
link_sums (const SafeguardDisclosure *model, guint *origin)
{
  for (guint sum = 0; sum < model->sums->len; sum++)
    for (guint i = get_sum (model, sum)->first; i < get_sum (model, sum)->end; i++)
      {
        Step step = 2 * get_term (model, i)->id + (get_term (model, i)->factor > 0 ? 1 : 0);

        if (origin[step] != 0)
          return FALSE;
        origin[step] = sum + 1;
      }

  return TRUE;
}

static void
list_exits (Graph *self, guint n_nodes)
{
  for (Step step = 2; step < self->n_steps; step++)
    if (get_target (self, step) < self->n_hubs)
      self->first_exit[self->origin[step]]++;
  for (guint node = 1; node <= n_nodes; node++)
    self->first_exit[node] += self->first_exit[node - 1];
  for (Step step = self->n_steps - 1; step >= 2; step--)
    if (get_target (self, step) < self->n_hubs)
      self->exits[--self->first_exit[self->origin[step]]] = step;
}

gboolean
safeguard_disclosure_protect_by_cycles (SafeguardDisclosure *self)
{
  guint n_steps = 2 * self->n_counts, n_nodes = self->sums->len + 1;
  guint n_hubs = n_nodes - self->n_leaves;
  g_autofree guint *origin = g_new0 (guint, n_steps);

  if (!link_sums (self, origin))
    return FALSE;

  gsize n_bridges = (gsize)2 * n_hubs * n_hubs;
  g_autofree Step *exits = g_new (Step, n_steps);
  g_autofree guint *first_exit = g_new0 (guint, n_nodes + 1);
  g_autofree Path *bridges = g_new (Path, n_bridges);
  g_autofree gboolean *visited = g_new (gboolean, n_hubs);
  g_autofree Path *paths = g_new (Path, (gsize)2 * n_hubs);
  Graph graph = {.model = self,
                 .n_steps = n_steps,
                 .n_hubs = n_hubs,
                 .origin = origin,
                 .exits = exits,
                 .first_exit = first_exit,
                 .bridges = bridges,
                 .visited = visited};

  list_exits (&graph, n_nodes);
  for (gsize i = 0; i < n_bridges; i++)
    bridges[i] = (Path){NO_PATH, 0, 0, 0};
  for (guint leaf = n_hubs; leaf < n_nodes; leaf++)
    update_bridges (&graph, leaf);
  for (guint id = 1; id < self->n_counts; id++)
    if (get_count (self, id)->is_secret && !protect (&graph, id, paths))
      return FALSE;

  return TRUE;
}
