/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks about each imported row that a later extract left out, for as long as the row counts. */
#include "safeguard-queries-private.h"

typedef struct
{
  const SafeguardFundAct *row, *report;
  gint64 pence;
} Missing;

static int
compare_missing (gconstpointer a, gconstpointer b)
{
  const Missing *one = a, *other = b;

  return (one->pence < other->pence) - (one->pence > other->pence);
}

/* Largest first. (transfer full) */
static GArray *
list_missing (const SafeguardBook *book, guint first_act)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (Missing));
  g_autoptr (GHashTable) listed = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) rows = NULL;

  for (guint i = first_act; i < book->acts->len; i++)
    {
      const SafeguardFundAct *act = book->acts->pdata[i];

      if (act->missing != NULL && rows == NULL)
        rows = safeguard_book_index_rows (book);
      for (char **id = act->missing; id != NULL && *id != NULL; id++)
        {
          const SafeguardFundAct *row = g_hash_table_lookup (rows, *id);

          if (row != NULL && g_hash_table_add (listed, *id))
            g_array_append_vals (
                all, &(Missing){row, act, safeguard_book_get_row_amount (book, row)}, 1);
        }
    }
  g_array_sort (all, compare_missing);

  return all;
}

static SafeguardFinding *
make_finding (const SafeguardBook *book, const Missing *missing)
{
  g_autofree char *row = safeguard_book_describe_row (book, missing->row);
  const char *report = missing->report->id != NULL ? missing->report->id : "'rows-missing'";

  return safeguard_finding_new ("row-missing", NULL, NULL, "row", row, "missing", missing->row->id,
                                "entry", report, (char *)NULL);
}

void
safeguard_book_list_missing_rows (const SafeguardBook *self, guint first_act, GPtrArray *findings)
{
  g_autoptr (GArray) all = list_missing (self, first_act);

  for (guint i = 0; i < MIN (all->len, SAFEGUARD_FUND_MAX_QUERIES); i++)
    g_ptr_array_add (findings, make_finding (self, &g_array_index (all, Missing, i)));
}

void
safeguard_fund_ruling_query_missing_rows (SafeguardFundRuling *self, const SafeguardBook *source)
{
  g_autoptr (GArray) all = list_missing (source, 0);

  for (guint i = 0; i < MIN (all->len, SAFEGUARD_FUND_MAX_QUERIES); i++)
    {
      const Missing *missing = &g_array_index (all, Missing, i);
      int payer = missing->row->contributor;

      safeguard_fund_ruling_add_query (self, payer >= 0 ? payer : SAFEGUARD_QUERY_NOBODY,
                                       make_finding (source, missing));
    }
}
