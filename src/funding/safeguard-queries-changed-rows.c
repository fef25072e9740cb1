/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warnings about an imported row that may be a new version of another, so that both are counted. */
#include "safeguard-queries-private.h"

#include "safeguard-outlook-private.h"

typedef struct
{
  const SafeguardFundAct *row, *old;
  gint64 pence; /* of @old */
  guint n_rows; /* more than 1 if @old was divided. @row is then the first part */
} Pair;

gint64
safeguard_book_get_row_amount (const SafeguardBook *self, const SafeguardFundAct *act)
{
  gint64 pence = safeguard_book_get_amount (self, act);

  if (pence >= 0 || act->postings == NULL || act->postings->len == 0)
    return MAX (pence, 0);

  return ABS (MAX (g_array_index (act->postings, SafeguardNamedPosting, 0).pence, -G_MAXINT64));
}

GHashTable *
safeguard_book_index_rows (const SafeguardBook *self)
{
  GHashTable *rows = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < self->acts->len; i++)
    {
      SafeguardFundAct *act = self->acts->pdata[i];

      if (act->id != NULL && safeguard_book_get_row_amount (self, act) > 0)
        g_hash_table_insert (rows, (gpointer)act->id, act);
    }

  return rows;
}

char *
safeguard_book_describe_row (const SafeguardBook *self, const SafeguardFundAct *act)
{
  g_autofree char *pence = safeguard_pence_to_text (safeguard_book_get_row_amount (self, act));
  g_autofree char *when = safeguard_day_number_to_text (act->moment.day);

  return g_strdup_printf ("%s under '%s' on %s", pence, safeguard_book_name_subject (self, act),
                          when);
}

static int
compare_pairs (gconstpointer a, gconstpointer b)
{
  const Pair *one = a, *other = b;

  return (one->pence < other->pence) - (one->pence > other->pence);
}

/* Those in which both rows still count, largest first. (transfer full) */
static GArray *
list_pairs (const SafeguardBook *book, guint first_act)
{
  GArray *pairs = g_array_new (FALSE, FALSE, sizeof (Pair));
  g_autoptr (GHashTable) rows = NULL;
  g_autoptr (GHashTable) positions = g_hash_table_new (NULL, NULL); /* of each old row, from 1 */

  for (guint i = first_act; i < book->acts->len; i++)
    {
      const SafeguardFundAct *row = book->acts->pdata[i];

      if (row->may_replace == NULL || row->id == NULL
          || safeguard_book_get_row_amount (book, row) == 0)
        continue;
      if (rows == NULL)
        rows = safeguard_book_index_rows (book);
      for (char **id = row->may_replace; *id != NULL; id++)
        {
          const SafeguardFundAct *old = g_hash_table_lookup (rows, *id);
          guint position = GPOINTER_TO_UINT (g_hash_table_lookup (positions, old));

          if (position > 0)
            g_array_index (pairs, Pair, position - 1).n_rows++;
          else if (old != NULL && old != row)
            {
              g_array_append_vals (
                  pairs, &(Pair){row, old, safeguard_book_get_row_amount (book, old), 1}, 1);
              g_hash_table_insert (positions, (gpointer)old, GUINT_TO_POINTER (pairs->len));
            }
        }
    }
  g_array_sort (pairs, compare_pairs);

  return pairs;
}

static SafeguardFinding *
make_finding (const SafeguardBook *book, const Pair *pair)
{
  g_autofree char *first = safeguard_book_describe_row (book, pair->row);
  g_autofree char *row
      = pair->n_rows == 1
            ? g_strdup (first)
            : g_strdup_printf ("journal of %u rows that starts with %s", pair->n_rows, first);
  g_autofree char *old = safeguard_book_describe_row (book, pair->old);

  return safeguard_finding_new ("row-may-be-replaced", NULL, NULL, "row", row, "earlier", old,
                                "entry", pair->row->id, "replaced", pair->old->id, (char *)NULL);
}

void
safeguard_book_match_changed_rows (const SafeguardBook *self, guint first_act, GPtrArray *findings)
{
  g_autoptr (GArray) pairs = list_pairs (self, first_act);

  for (guint i = 0; i < MIN (pairs->len, SAFEGUARD_FUND_MAX_QUERIES); i++)
    g_ptr_array_add (findings, make_finding (self, &g_array_index (pairs, Pair, i)));
}

void
safeguard_fund_ruling_query_changed_rows (SafeguardFundRuling *self, const SafeguardBook *source)
{
  g_autoptr (GArray) pairs = list_pairs (source, 0);

  for (guint i = 0, n = 0; i < pairs->len; i++)
    {
      const Pair *pair = &g_array_index (pairs, Pair, i);

      if (!safeguard_fund_ruling_is_recent (self, pair->row)
          && !safeguard_fund_ruling_is_recent (self, pair->old))
        continue;
      self->maybe_replaced = safeguard_pence_add (self->maybe_replaced, pair->pence);
      if (n++ < SAFEGUARD_FUND_MAX_QUERIES)
        safeguard_fund_ruling_add_query (
            self, pair->old->contributor >= 0 ? pair->old->contributor : SAFEGUARD_QUERY_NOBODY,
            make_finding (source, pair));
    }
}
