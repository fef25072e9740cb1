/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-suppression-private.h"

/* Rows and columns are the points of a graph, suppressed cells the lines between them. Whoever
 * reads the table knows what each row and each column adds up to. A suppressed count can then be
 * another only together with others, round a circle of suppressed cells of which every second is
 * raised and the rest are lowered: a count on such a circle cannot be worked out, and one that is
 * on none can be. Totals count the other way round, being taken off. */

SafeguardCountTable *
safeguard_count_table_new (guint n_rows, guint n_columns)
{
  SafeguardCountTable *self = g_new0 (SafeguardCountTable, 1);
  gsize n = (gsize)(n_rows + 1) * (n_columns + 1);

  self->n_rows = n_rows;
  self->n_columns = n_columns;
  self->counts = g_new0 (gint64, n);
  self->suppressed = g_new0 (gboolean, n);

  return self;
}

void
safeguard_count_table_free (SafeguardCountTable *self)
{
  if (self == NULL)
    return;

  g_free (self->counts);
  g_free (self->suppressed);
  g_free (self);
}

guint
safeguard_count_table_at (const SafeguardCountTable *self, guint row, guint column)
{
  return row * (self->n_columns + 1) + column;
}

void
safeguard_count_table_add_up (SafeguardCountTable *self)
{
  guint all = safeguard_count_table_at (self, self->n_rows, self->n_columns);

  for (guint row = 0; row <= self->n_rows; row++)
    self->counts[safeguard_count_table_at (self, row, self->n_columns)] = 0;
  for (guint column = 0; column <= self->n_columns; column++)
    self->counts[safeguard_count_table_at (self, self->n_rows, column)] = 0;
  for (guint row = 0; row < self->n_rows; row++)
    for (guint column = 0; column < self->n_columns; column++)
      {
        gint64 count = self->counts[safeguard_count_table_at (self, row, column)];

        self->counts[safeguard_count_table_at (self, row, self->n_columns)] += count;
        self->counts[safeguard_count_table_at (self, self->n_rows, column)] += count;
        self->counts[all] += count;
      }
}

/* The totals of rows and columns are taken off; the total of totals is not. */
static gboolean
is_taken_off (const SafeguardCountTable *self, guint row, guint column)
{
  return (row == self->n_rows) != (column == self->n_columns);
}

/* A table may have thousands of groups and has few measures. The fewer of the two, rows or columns,
 * are hubs, and the others lie between them: for each two hubs the cheapest two between them are
 * kept, so that a way is found without looking through all. What a step costs only ever falls. */
typedef struct
{
  gint64 cost; /* -1: there is none */
  guint between;
} Bridge;

typedef struct
{
  SafeguardCountTable *table;
  gboolean rows_are_hubs;
  guint n_hubs, n_others;
  Bridge *bridges; /* two from each hub to each */
  gint64 *costs;   /* to each hub, on the way that is looked for; -1: no way yet */
  int *before;     /* the hub before it; -1: there is none */
  guint *between;  /* and what lies between the two */
  gboolean *done;
} Ways;

static guint
find_cell (const Ways *ways, guint hub, guint other)
{
  return ways->rows_are_hubs ? safeguard_count_table_at (ways->table, hub, other)
                             : safeguard_count_table_at (ways->table, other, hub);
}

/* What it costs to go through the cell: nothing if it is suppressed already, else what its count
 * tells; -1 where there is no going. From a row to a column the cell is raised, back it is lowered,
 * and below 1 it cannot be. What is 0 is published. */
static gint64
get_cost (const Ways *ways, guint hub, guint other, gboolean from_hub)
{
  const SafeguardCountTable *table = ways->table;
  guint cell = find_cell (ways, hub, other);
  gboolean taken_off
      = ways->rows_are_hubs ? is_taken_off (table, hub, other) : is_taken_off (table, other, hub);
  gboolean raised = (from_hub == ways->rows_are_hubs) != taken_off;

  if (table->counts[cell] == 0 || (!raised && table->counts[cell] < 2))
    return -1;

  return table->suppressed[cell] ? 0 : table->counts[cell];
}

static void
keep_bridge (Bridge *two, gint64 cost, guint between)
{
  const Bridge bridge = {cost, between};

  if (two[0].cost >= 0 && two[0].between == between)
    two[0].cost = MIN (two[0].cost, cost);
  else if (two[0].cost < 0 || cost < two[0].cost)
    {
      two[1] = two[0];
      two[0] = bridge;
    }
  else if (two[1].cost < 0 || cost < two[1].cost)
    two[1] = bridge;
}

static void
take_bridges (Ways *ways, guint other)
{
  for (guint from = 0; from < ways->n_hubs; from++)
    {
      gint64 there = get_cost (ways, from, other, TRUE);

      for (guint to = 0; there >= 0 && to < ways->n_hubs; to++)
        {
          gint64 on = from != to ? get_cost (ways, to, other, FALSE) : -1;

          if (on >= 0)
            keep_bridge (&ways->bridges[2 * (from * ways->n_hubs + to)], there + on, other);
        }
    }
}

static void
suppress_cell (Ways *ways, guint hub, guint other)
{
  guint cell = find_cell (ways, hub, other);

  if (ways->table->suppressed[cell])
    return;
  ways->table->suppressed[cell] = TRUE;
  take_bridges (ways, other);
}

static int
find_nearest (const Ways *ways)
{
  int nearest = -1;

  for (guint i = 0; i < ways->n_hubs; i++)
    if (!ways->done[i] && ways->costs[i] >= 0
        && (nearest < 0 || ways->costs[i] < ways->costs[nearest]))
      nearest = (int)i;

  return nearest;
}

/* The cheapest ways to all hubs from those that have a cost already, past @without. */
static void
find_ways (Ways *ways, guint without)
{
  for (guint i = 0; i < ways->n_hubs; i++)
    {
      ways->before[i] = -1;
      ways->done[i] = FALSE;
    }
  for (int here = find_nearest (ways); here >= 0; here = find_nearest (ways))
    {
      ways->done[here] = TRUE;
      for (guint to = 0; to < ways->n_hubs; to++)
        {
          const Bridge *bridge = &ways->bridges[2 * ((guint)here * ways->n_hubs + to)];

          if (bridge->cost >= 0 && bridge->between == without)
            bridge++;
          if (ways->done[to] || bridge->cost < 0
              || (ways->costs[to] >= 0 && ways->costs[to] <= ways->costs[here] + bridge->cost))
            continue;
          ways->costs[to] = ways->costs[here] + bridge->cost;
          ways->before[to] = here;
          ways->between[to] = bridge->between;
        }
    }
}

/* Suppresses the way that was found to a hub; where it begins. */
static guint
suppress_way (Ways *ways, guint hub)
{
  while (ways->before[hub] >= 0)
    {
      guint before = (guint)ways->before[hub], between = ways->between[hub];

      suppress_cell (ways, hub, between);
      suppress_cell (ways, before, between);
      hub = before;
    }

  return hub;
}

/* What a circle through the cell costs that leaves by it towards the hub, or comes back by it; -1:
 * there is none. @last: the other hub beside it. */
static gint64
find_circle (Ways *ways, guint hub, guint other, gboolean to_hub, guint *last)
{
  gint64 least = -1;

  if (get_cost (ways, hub, other, !to_hub) < 0)
    return -1;
  for (guint i = 0; i < ways->n_hubs; i++)
    ways->costs[i]
        = to_hub ? (i == hub ? 0 : -1) : (i != hub ? get_cost (ways, i, other, FALSE) : -1);
  find_ways (ways, other);
  *last = hub;
  if (!to_hub)
    return ways->costs[hub];
  for (guint i = 0; i < ways->n_hubs; i++)
    {
      gint64 back = i != hub && ways->costs[i] >= 0 ? get_cost (ways, i, other, TRUE) : -1;

      if (back < 0 || (least >= 0 && least <= ways->costs[i] + back))
        continue;
      least = ways->costs[i] + back;
      *last = i;
    }

  return least;
}

/* Puts a suppressed cell on a circle, the one that tells least. There always is one: the cell and
 * its three totals can all be raised together. A total of all is 0 only where everything is. */
static void
protect (Ways *ways, guint hub, guint other)
{
  guint last;
  gint64 one = find_circle (ways, hub, other, TRUE, &last);
  gint64 two = one != 0 ? find_circle (ways, hub, other, FALSE, &last) : -1;

  if (one == 0 || two == 0 || (one < 0 && two < 0))
    return;
  if (one >= 0 && (two < 0 || one <= two))
    {
      find_circle (ways, hub, other, TRUE, &last);
      suppress_cell (ways, last, other);
      suppress_way (ways, last);
    }
  else
    suppress_cell (ways, suppress_way (ways, last), other);
}

static void
ways_init (Ways *ways, SafeguardCountTable *table)
{
  gboolean rows_are_hubs = table->n_rows < table->n_columns;
  guint n_hubs = MIN (table->n_rows, table->n_columns) + 1;

  *ways = (Ways){
      table,
      rows_are_hubs,
      n_hubs,
      MAX (table->n_rows, table->n_columns) + 1,
      g_new (Bridge, (gsize)2 * n_hubs * n_hubs),
      g_new (gint64, n_hubs),
      g_new (int, n_hubs),
      g_new0 (guint, n_hubs),
      g_new (gboolean, n_hubs),
  };
  for (guint i = 0; i < 2 * n_hubs * n_hubs; i++)
    ways->bridges[i] = (Bridge){-1, 0};
  for (guint i = 0; i < ways->n_others; i++)
    take_bridges (ways, i);
}

static void
ways_clear (Ways *ways)
{
  g_free (ways->bridges);
  g_free (ways->costs);
  g_free (ways->before);
  g_free (ways->between);
  g_free (ways->done);
}

void
safeguard_count_table_suppress (SafeguardCountTable *self, gint64 threshold)
{
  guint n_cells = (self->n_rows + 1) * (self->n_columns + 1);
  Ways ways;
  g_autofree gboolean *small = g_new0 (gboolean, n_cells);

  for (guint i = 0; i < n_cells; i++)
    small[i] = self->suppressed[i]
        = self->suppressed[i] || (self->counts[i] > 0 && self->counts[i] < threshold);
  ways_init (&ways, self);
  for (guint row = 0; row <= self->n_rows; row++)
    for (guint column = 0; column <= self->n_columns; column++)
      if (small[safeguard_count_table_at (self, row, column)])
        protect (&ways, ways.rows_are_hubs ? row : column, ways.rows_are_hubs ? column : row);
  ways_clear (&ways);
}
