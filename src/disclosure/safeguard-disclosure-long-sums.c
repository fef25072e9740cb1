/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-disclosure-long-sums-private.h"

#include <stdlib.h>
#include <string.h>

#define MIN_PARTS 4
/* The rows nearest to a total are searched first, because few rows allow any number of parts. */
#define N_NEAR_ROWS 20
/* Shared by all the totals of a table. */
#define MAX_STEPS 40000000
/* Further matches for one total are there by chance, and each would hide more counts. */
#define MAX_SUMS_FOR_TOTAL 8

/* One quarter would match too many sums by chance. */
#define MIN_QUARTERS 2
/* A set of quarters has a bit for each. */
#define ALL_QUARTERS ((1u << SAFEGUARD_N_QUARTERS) - 1)

/* A count, as the search of one set of quarters sees it. */
typedef struct
{
  guint id;
  gint64 quarters[SAFEGUARD_N_QUARTERS]; /* 0 outside that set */
  guint others;                          /* the quarters outside it that have a figure */
} Row;

typedef struct
{
  const Row *row;
  gint64 size; /* the sum of its quarters */
} Part;

typedef struct
{
  SafeguardDisclosure *disclosure;
  const Row *total;
  const Part *parts; /* those that it could have, largest first */
  guint n_parts;
  const gint64 *sizes_before; /* for each part and for the end, the sum of the earlier sizes */
  const Row **chosen;         /* the parts that are being tried */
  gint64 rest[SAFEGUARD_N_QUARTERS]; /* the total less those parts */
  guint n_steps_left, n_sums_left;
} Search;

static gint64
add_quarters (const gint64 *quarters)
{
  gint64 size = 0;

  for (guint q = 0; q < SAFEGUARD_N_QUARTERS; q++)
    size += quarters[q];

  return size;
}

static gboolean
fits_in (const gint64 *part, const gint64 *whole)
{
  for (guint q = 0; q < SAFEGUARD_N_QUARTERS; q++)
    if (part[q] > whole[q])
      return FALSE;

  return TRUE;
}

/* The quarters add up. The year's counts may not, if some are totals and others are snapshots. */
static void
add_sum (Search *self, guint n_chosen)
{
  guint others = self->total->others;

  for (guint i = 0; i < n_chosen; i++)
    others &= self->chosen[i]->others;
  /* They all have another quarter too, so the search of a larger set decides. */
  if (others != 0)
    return;

  gint64 rest = safeguard_disclosure_add_term (self->disclosure, self->total->id, 1);

  for (guint i = 0; i < n_chosen; i++)
    rest = safeguard_disclosure_add_term (self->disclosure, self->chosen[i]->id, -1);
  if (rest != 0)
    {
      safeguard_disclosure_cancel_sum (self->disclosure);
      return;
    }
  safeguard_disclosure_end_sum (self->disclosure);
  self->n_sums_left--;
}

static gboolean
is_finished (const Search *self)
{
  return self->n_steps_left == 0 || self->n_sums_left == 0;
}

/* The position of the first part at or after @from that is no larger than @size. */
static guint
skip_larger (const Search *self, guint from, gint64 size)
{
  for (guint end = self->n_parts; from < end;)
    {
      guint middle = from + (end - from) / 2;

      if (self->parts[middle].size > size)
        from = middle + 1;
      else
        end = middle;
    }

  return from;
}

/* Tries each way to make up the rest of the total from @n_more parts, at or after @from. */
static void
choose_parts (Search *self, guint from, guint n_chosen, guint n_more)
{
  gint64 size = add_quarters (self->rest);

  for (guint i = skip_larger (self, from, size); i + n_more <= self->n_parts && !is_finished (self);
       i++)
    {
      const Row *row = self->parts[i].row;

      /* Even the largest parts that are left fall short. */
      if (self->sizes_before[i + n_more] - self->sizes_before[i] < size)
        return;
      self->n_steps_left--;
      if (!fits_in (row->quarters, self->rest))
        continue;
      self->chosen[n_chosen] = row;
      if (n_more == 1)
        {
          add_sum (self, n_chosen + 1);
          continue;
        }
      for (guint q = 0; q < SAFEGUARD_N_QUARTERS; q++)
        self->rest[q] -= row->quarters[q];
      choose_parts (self, i + 1, n_chosen + 1, n_more - 1);
      for (guint q = 0; q < SAFEGUARD_N_QUARTERS; q++)
        self->rest[q] += row->quarters[q];
    }
}

static int
compare_parts (const void *first, const void *second)
{
  const Part *a = first, *b = second;

  return a->size != b->size ? (a->size < b->size ? 1 : -1) : (a->row > b->row) - (a->row < b->row);
}

/* Looks for the sums with the fewest parts first. Sorts @parts. */
static void
search (
    SafeguardDisclosure *disclosure, const Row *total, Part *parts, guint n_parts, guint n_steps)
{
  g_autofree gint64 *sizes_before = g_new0 (gint64, n_parts + 1);
  g_autofree const Row **chosen = g_new (const Row *, n_parts);
  Search self = {.disclosure = disclosure,
                 .total = total,
                 .parts = parts,
                 .n_parts = n_parts,
                 .sizes_before = sizes_before,
                 .chosen = chosen,
                 .n_steps_left = n_steps,
                 .n_sums_left = MAX_SUMS_FOR_TOTAL};

  qsort (parts, n_parts, sizeof *parts, compare_parts);
  for (guint i = 0; i < n_parts; i++)
    sizes_before[i + 1] = sizes_before[i] + parts[i].size;
  memcpy (self.rest, total->quarters, sizeof self.rest);
  for (guint n = MIN_PARTS; n <= n_parts && !is_finished (&self); n++)
    choose_parts (&self, 0, 0, n);
}

/* Lists up to @most rows that could be parts of the row at @at, nearest first. Returns how many. */
static guint
list_parts (const Row *rows, guint n_rows, guint at, Part *parts, guint most)
{
  guint n = 0;

  for (guint apart = 1; apart < n_rows && n < most; apart++)
    for (guint side = 0; side < 2 && n < most; side++)
      {
        gboolean is_in_table = side == 0 ? at + apart < n_rows : apart <= at;
        const Row *row = is_in_table ? &rows[side == 0 ? at + apart : at - apart] : NULL;

        if (row != NULL && fits_in (row->quarters, rows[at].quarters))
          parts[n++] = (Part){row, add_quarters (row->quarters)};
      }

  return n;
}

static void
search_rows (SafeguardDisclosure *self, const Row *rows, guint n_rows, guint max_steps)
{
  /* In a very long table, even listing every total's parts would be over the limit. */
  guint n_steps = max_steps / 2 / MAX (n_rows, 1), most = MIN (n_rows, n_steps / N_NEAR_ROWS);
  g_autofree Part *parts = g_new (Part, MAX (most, N_NEAR_ROWS));

  for (guint i = 0; i < n_rows; i++)
    {
      guint n_near = list_parts (rows, n_rows, i, parts, N_NEAR_ROWS);

      if (n_near < MIN_PARTS)
        continue;
      search (self, &rows[i], parts, n_near, n_steps);

      guint n_all = list_parts (rows, n_rows, i, parts, most);

      if (n_all > n_near)
        search (self, &rows[i], parts, n_all, n_steps);
    }
}

static guint
list_quarters (const SafeguardQuarterlyCount *count)
{
  guint set = 0;

  for (guint q = 0; q < SAFEGUARD_N_QUARTERS; q++)
    set |= (count->quarters[q] >= 0 ? 1u : 0) << q;

  return set;
}

/* Fills @rows with the counts that have every quarter in @set, and returns how many there are.
 * Returns 0 if the set is too small, or if they all have another quarter too. */
static guint
select_rows (const SafeguardQuarterlyCount *counts, guint n_counts, guint set, Row *rows)
{
  guint n = 0, shared = ALL_QUARTERS, n_quarters = 0;

  for (guint q = 0; q < SAFEGUARD_N_QUARTERS; q++)
    n_quarters += set >> q & 1;
  for (guint i = 0; i < n_counts && n_quarters >= MIN_QUARTERS; i++)
    {
      guint own = list_quarters (&counts[i]);

      if ((own & set) != set)
        continue;
      shared &= own;
      rows[n] = (Row){counts[i].id, .others = own & ~set};
      for (guint q = 0; q < SAFEGUARD_N_QUARTERS; q++)
        rows[n].quarters[q] = (set >> q & 1) != 0 ? counts[i].quarters[q] : 0;
      n++;
    }

  return shared == set ? n : 0;
}

void
safeguard_disclosure_add_long_sums (SafeguardDisclosure *self,
                                    const SafeguardQuarterlyCount *counts,
                                    guint n_counts)
{
  g_autofree Row *rows = g_new (Row, n_counts);
  guint n_smaller_sets = 0;

  for (guint set = 0; set < ALL_QUARTERS; set++)
    n_smaller_sets += select_rows (counts, n_counts, set, rows) > MIN_PARTS;
  /* The smaller sets share a limit of their own, so that a gap loses no sum of complete rows. */
  for (guint set = ALL_QUARTERS; set > 0; set--)
    {
      guint n_rows = select_rows (counts, n_counts, set, rows);

      if (n_rows > MIN_PARTS)
        search_rows (self, rows, n_rows,
                     set == ALL_QUARTERS ? MAX_STEPS : MAX_STEPS / n_smaller_sets);
    }
}
