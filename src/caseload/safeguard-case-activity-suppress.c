/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-activity-private.h"

/* Whoever reads the activity knows that age bands and categories add up to their total, and that
 * the plans open a year ago and those begun are those ended and those open now, in all and often in
 * each category. That is no table of rows and columns, but each count stands in two sums at most:
 * the sums are the points of a graph, and the counts are arrows between them. A count can be
 * another only round a circle of suppressed arrows, which are raised along their way and lowered
 * against it. As in a table, what is 0 is published, so that none is lowered below 1; and no total
 * is lowered, which the measures might rule out.
 *
 * Where last year's column does not have the plans that were open when the period began, they
 * follow from the others all the same: they are counts too, which are never shown. */

#define N_COUNTS (2 * SAFEGUARD_ACTIVITY_N)

enum
{
  NO_SUM,
  AGES,                             /* of each count */
  CATEGORIES = AGES + N_COUNTS,     /* likewise */
  TURNOVER = CATEGORIES + N_COUNTS, /* of the plans of each category, ... */
  TURNOVER_OF_OTHERS = TURNOVER + SAFEGUARD_CASE_N_CATEGORIES, /* ... and of those that change */
  OPENING, /* the categories of the plans that were open at first */
  N_SUMS,
};

typedef struct
{
  guint ends[2];
  guint32 number;
  gboolean is_total;
  gboolean *suppressed;
} Arrow;

typedef struct
{
  Arrow arrows[(N_COUNTS + 1) * SAFEGUARD_ACTIVITY_N_CELLS];
  guint n_arrows;
  gboolean has_opening; /* it is not in last year's column, and follows from this year's */
  gboolean unshown;     /* TRUE, for its arrows */
} Graph;

static gboolean
turns_over (const SafeguardActivity *activity, guint cell)
{
  return activity->before[SAFEGUARD_ACTIVITY_PLANS_OPEN].cells[cell]
             + activity->now[SAFEGUARD_ACTIVITY_PLANS_BEGUN].cells[cell]
         == activity->now[SAFEGUARD_ACTIVITY_PLANS_ENDED].cells[cell]
                + activity->now[SAFEGUARD_ACTIVITY_PLANS_OPEN].cells[cell];
}

static guint
find_turnover (const Graph *self, const SafeguardActivity *activity, gboolean is_now, guint cell)
{
  if (self->has_opening)
    return is_now ? TURNOVER + cell - SAFEGUARD_ACTIVITY_CATEGORIES : NO_SUM;
  if (activity->before[SAFEGUARD_ACTIVITY_PLANS_OPEN].covered == SAFEGUARD_COVERED_NOT)
    return NO_SUM;
  if (turns_over (activity, cell))
    return TURNOVER + cell - SAFEGUARD_ACTIVITY_CATEGORIES;

  return turns_over (activity, SAFEGUARD_ACTIVITY_TOTAL) ? TURNOVER_OF_OTHERS : NO_SUM;
}

/* From the age bands through the total to the categories; the other way round for the plans that
 * are taken off. */
static void
add_count (Graph *self, SafeguardActivity *activity, guint place)
{
  gboolean is_now = place < SAFEGUARD_ACTIVITY_N;
  SafeguardActivityKind kind = place % SAFEGUARD_ACTIVITY_N;
  SafeguardActivityCount *count = is_now ? &activity->now[kind] : &activity->before[kind];
  gboolean of_plans
      = kind >= SAFEGUARD_ACTIVITY_PLANS_BEGUN && kind <= SAFEGUARD_ACTIVITY_PLANS_OPEN;
  gboolean turns = is_now || kind == SAFEGUARD_ACTIVITY_PLANS_OPEN;
  gboolean is_taken_off = of_plans && is_now && kind != SAFEGUARD_ACTIVITY_PLANS_BEGUN;

  for (guint cell = 0; cell < SAFEGUARD_ACTIVITY_N_CELLS; cell++)
    {
      guint from = NO_SUM, to = AGES + place;

      if (cell == SAFEGUARD_ACTIVITY_TOTAL)
        {
          from = AGES + place;
          to = of_plans ? CATEGORIES + place : NO_SUM;
        }
      else if (cell >= SAFEGUARD_ACTIVITY_CATEGORIES)
        {
          from = CATEGORIES + place;
          to = turns ? find_turnover (self, activity, is_now, cell) : NO_SUM;
        }
      if (count->cells[cell] > 0)
        self->arrows[self->n_arrows++]
            = (Arrow){{is_taken_off ? to : from, is_taken_off ? from : to},
                      count->cells[cell],
                      cell == SAFEGUARD_ACTIVITY_TOTAL,
                      &count->suppressed[cell]};
    }
}

static gboolean
has_opening (const SafeguardActivity *activity, gboolean is_year)
{
  for (guint kind = SAFEGUARD_ACTIVITY_PLANS_BEGUN; kind <= SAFEGUARD_ACTIVITY_PLANS_OPEN; kind++)
    if (activity->now[kind].covered == SAFEGUARD_COVERED_NOT)
      return FALSE;

  return !is_year
         || activity->before[SAFEGUARD_ACTIVITY_PLANS_OPEN].covered == SAFEGUARD_COVERED_NOT;
}

/* Less than 0, where plans changed their category, is no small number of children. */
static void
add_opening (Graph *self, const SafeguardActivity *activity, guint cell, guint threshold)
{
  gboolean is_total = cell == SAFEGUARD_ACTIVITY_TOTAL;
  gint64 number = (gint64)activity->now[SAFEGUARD_ACTIVITY_PLANS_OPEN].cells[cell]
                  + activity->now[SAFEGUARD_ACTIVITY_PLANS_ENDED].cells[cell]
                  - activity->now[SAFEGUARD_ACTIVITY_PLANS_BEGUN].cells[cell];

  self->arrows[self->n_arrows++]
      = (Arrow){{is_total ? NO_SUM : OPENING,
                 is_total ? OPENING : TURNOVER + cell - SAFEGUARD_ACTIVITY_CATEGORIES},
                number < 0 ? threshold : (guint32)number,
                FALSE,
                &self->unshown};
}

/* What it tells; -1 where there is no going. A total is the last to be given up. */
static gint64
get_cost (const Arrow *arrow, gboolean lowered)
{
  if (lowered && (arrow->number < 2 || arrow->is_total))
    return -1;

  return *arrow->suppressed ? 0 : arrow->number + (arrow->is_total ? (gint64)G_MAXUINT32 : 0);
}

typedef struct
{
  gint64 costs[N_SUMS];    /* -1: there is no way yet */
  const Arrow *by[N_SUMS]; /* the last arrow on it */
} Ways;

/* The cheapest way back to where @own is entered; its cost, or -1. */
static gint64
find_circle (const Graph *self, const Arrow *own, guint lowered, Ways *ways)
{
  gboolean changed = get_cost (own, lowered) >= 0;

  for (guint i = 0; i < N_SUMS; i++)
    {
      ways->costs[i] = i == own->ends[!lowered] ? 0 : -1;
      ways->by[i] = NULL;
    }
  while (changed)
    {
      changed = FALSE;
      for (guint i = 0; i < 2 * self->n_arrows; i++)
        {
          const Arrow *arrow = &self->arrows[i / 2];
          gint64 before = ways->costs[arrow->ends[i % 2]], cost = get_cost (arrow, i % 2);
          guint to = arrow->ends[1 - i % 2];

          if (arrow == own || before < 0 || cost < 0
              || (ways->costs[to] >= 0 && ways->costs[to] <= before + cost))
            continue;
          ways->costs[to] = before + cost;
          ways->by[to] = arrow;
          changed = TRUE;
        }
    }

  return ways->costs[own->ends[lowered]];
}

/* There always is a circle: with one child more, in each sum a count that is not 0 is raised. */
static void
protect (const Graph *self, const Arrow *own)
{
  Ways ways[2];
  gint64 raising = find_circle (self, own, 0, &ways[0]);
  gint64 lowering = find_circle (self, own, 1, &ways[1]);
  guint lowered = lowering >= 0 && (raising < 0 || lowering < raising) ? 1 : 0;

  for (guint sum = own->ends[lowered]; ways[lowered].by[sum] != NULL;)
    {
      const Arrow *arrow = ways[lowered].by[sum];

      *arrow->suppressed = TRUE;
      sum = arrow->ends[arrow->ends[0] == sum ? 1 : 0];
    }
}

void
safeguard_activity_suppress (SafeguardActivity *self, gboolean is_year, guint threshold)
{
  Graph graph = {.has_opening = has_opening (self, is_year), .unshown = TRUE};

  for (guint i = 0; i < N_COUNTS; i++)
    add_count (&graph, self, i);
  for (guint cell = 0; graph.has_opening && cell < SAFEGUARD_ACTIVITY_N_CELLS; cell++)
    if (cell == SAFEGUARD_ACTIVITY_TOTAL || cell >= SAFEGUARD_ACTIVITY_CATEGORIES)
      add_opening (&graph, self, cell, threshold);
  for (guint i = 0; i < graph.n_arrows; i++)
    *graph.arrows[i].suppressed |= graph.arrows[i].number < threshold;
  for (guint i = 0; i < graph.n_arrows; i++)
    if (graph.arrows[i].suppressed == &graph.unshown
            ? graph.arrows[i].number > 0 && graph.arrows[i].number < threshold
            : *graph.arrows[i].suppressed)
      protect (&graph, &graph.arrows[i]);
}
