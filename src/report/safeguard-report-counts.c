/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A count is safe where it could be another: where it and other suppressed counts can each be moved
 * by one so that every sum still holds. What is 0 is published, so that none is lowered below 1. */
#include "safeguard-report-sums-private.h"

/* Of the search for one count. After them all is suppressed that is tied to it by sums. */
#define MOST_TRIES 2000

typedef SafeguardReportCount Count;
typedef SafeguardReportSum Sum;

typedef struct
{
  SafeguardReportSums *sums;
  GPtrArray *moved; /* the counts of the search that is under way */
  guint tries;
} Search;

static gboolean
is_on_the_left (const Sum *sum, const Count *count)
{
  for (guint i = 0; i < sum->n_left; i++)
    if (sum->counts->pdata[i] == count)
      return TRUE;

  return FALSE;
}

static void
move (Search *self, Count *count, int by)
{
  safeguard_report_sums_explore (self->sums, count);
  count->moved += by;
  for (guint i = 0; i < count->sums->len; i++)
    {
      Sum *sum = count->sums->pdata[i];

      sum->surplus += is_on_the_left (sum, count) ? -by : by;
    }
}

static const Sum *
find_wrong_sum (const Search *self)
{
  for (guint i = 0; i < self->moved->len; i++)
    {
      const Count *count = self->moved->pdata[i];

      for (guint j = 0; j < count->sums->len; j++)
        if (((const Sum *)count->sums->pdata[j])->surplus != 0)
          return count->sums->pdata[j];
    }

  return NULL;
}

/* What is suppressed already comes first, then the smallest; a total is the last to be given up. */
static int
compare_costs (gconstpointer first, gconstpointer second)
{
  const Count *a = *(Count *const *)first, *b = *(Count *const *)second;

  if (a->is_hidden != b->is_hidden)
    return b->is_hidden - a->is_hidden;

  return a->is_total != b->is_total ? a->is_total - b->is_total
                                    : (a->value > b->value) - (a->value < b->value);
}

/* Moves @count, and others until all sums hold again; else it leaves all as it was. */
static gboolean
try_move (Search *self, Count *count, int by)
{
  if (count->moved != 0 || count->value + by < 1 || self->tries == MOST_TRIES)
    return FALSE;
  self->tries++;
  move (self, count, by);
  g_ptr_array_add (self->moved, count);

  const Sum *wrong = find_wrong_sum (self);

  if (wrong == NULL)
    return TRUE;

  g_autoptr (GPtrArray) others = g_ptr_array_copy (wrong->counts, NULL, NULL);
  int surplus = wrong->surplus > 0 ? 1 : -1;

  g_ptr_array_sort (others, compare_costs);
  for (guint i = 0; i < others->len; i++)
    if (try_move (self, others->pdata[i],
                  is_on_the_left (wrong, others->pdata[i]) ? surplus : -surplus))
      return TRUE;
  g_ptr_array_remove_index (self->moved, self->moved->len - 1);
  move (self, count, -by);

  return FALSE;
}

static void
take_along (Search *self, Count *count)
{
  if (count->moved == 0)
    {
      move (self, count, 1);
      g_ptr_array_add (self->moved, count);
    }
}

/* They could all be twice as large. */
static void
take_all_tied (Search *self, Count *own)
{
  take_along (self, own);
  for (guint i = 0; i < self->moved->len; i++)
    for (guint j = 0; j < ((Count *)self->moved->pdata[i])->sums->len; j++)
      {
        const Sum *sum = ((Count *)self->moved->pdata[i])->sums->pdata[j];

        for (guint k = 0; k < sum->counts->len; k++)
          take_along (self, sum->counts->pdata[k]);
      }
}

static void
protect (Search *self, Count *own)
{
  gboolean is_safe = FALSE;

  for (int by = 1; by >= -1 && !is_safe; by -= 2)
    {
      self->tries = 0;
      is_safe = try_move (self, own, by);
    }
  if (!is_safe)
    take_all_tied (self, own);
  for (guint i = 0; i < self->moved->len; i++)
    {
      Count *count = self->moved->pdata[i];

      count->is_hidden = count->is_safe = TRUE;
      move (self, count, -count->moved);
    }
  g_ptr_array_set_size (self->moved, 0);
}

static GArray *
list_year_counts (const SafeguardReportSums *sums)
{
  GArray *listed = g_array_new (FALSE, FALSE, sizeof (SafeguardReportYearCount));

  for (guint year = 0; year < 2; year++)
    for (guint i = 0; i < sums->lists[year]->len; i++)
      {
        const Count *count = sums->lists[year]->pdata[i];
        SafeguardReportYearCount one
            = {count->is_known ? count->value : NAN, year == 0, count->is_hidden,
               count->fellows != NULL, count->is_indicator};

        g_array_append_val (listed, one);
      }

  return listed;
}

GArray *
safeguard_report_suppress_counts (const SafeguardYearlyReport *self,
                                  const GArray *tables,
                                  const GPtrArray *internal,
                                  GHashTable *labels)
{
  g_autoptr (SafeguardReportSums) sums = safeguard_report_sums_new (self, tables, internal);
  g_autoptr (GPtrArray) moved = g_ptr_array_new ();
  Search search = {sums, moved, 0};

  for (guint i = 0; i < sums->counts->len; i++)
    {
      Count *count = sums->counts->pdata[i];

      if (count->is_hidden && !count->is_safe && !safeguard_report_sums_are_spent (sums))
        protect (&search, count);
    }
  /* Sums were left unseen: nothing that may stand in one is shown. */
  for (guint i = 0; i < sums->counts->len && safeguard_report_sums_are_spent (sums); i++)
    ((Count *)sums->counts->pdata[i])->is_hidden = TRUE;
  for (guint i = 0; i < sums->counts->len; i++)
    {
      const Count *count = sums->counts->pdata[i];

      if (count->is_hidden && count->cell != NULL)
        safeguard_report_hide (count->cell);
      if (count->is_hidden && count->label != NULL)
        g_hash_table_add (labels, (gpointer)count->label);
    }

  return list_year_counts (sums);
}
