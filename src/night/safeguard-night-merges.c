/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the child into whom a deleted child was merged. The tables do not record a merge, so it is
 * one if exactly one other child gains all of the deleted child's referrals, plans and care. */
#include "safeguard-night-internal.h"

typedef struct
{
  SafeguardPlannedRecord *record;
  guint n_rows;
  const SafeguardPlannedRecord *gainer; /* the last child to gain one of them */
  guint n_gained;                       /* by that child */
  guint n_matches;                      /* the children who gained them all */
} Deleted;

struct _SafeguardMerges
{
  GPtrArray *deleted; /* of Deleted */
  GHashTable *by_row; /* from a row's id to an array of those that had it */
};

SafeguardMerges *
safeguard_merges_new (void)
{
  SafeguardMerges *self = g_new (SafeguardMerges, 1);

  *self = (SafeguardMerges){
      g_ptr_array_new_with_free_func (g_free),
      g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_ptr_array_unref)};

  return self;
}

void
safeguard_merges_free (SafeguardMerges *self)
{
  g_hash_table_unref (self->by_row);
  g_ptr_array_unref (self->deleted);
  g_free (self);
}

void
safeguard_merges_add_deleted (SafeguardMerges *self,
                              SafeguardPlannedRecord *record,
                              const GPtrArray *rows)
{
  Deleted *deleted = g_new (Deleted, 1);

  *deleted = (Deleted){record, rows->len};
  g_ptr_array_add (self->deleted, deleted);
  for (guint i = 0; i < rows->len; i++)
    {
      GPtrArray *owners = g_hash_table_lookup (self->by_row, rows->pdata[i]);

      if (owners == NULL)
        g_hash_table_insert (self->by_row, g_strdup (rows->pdata[i]), owners = g_ptr_array_new ());
      g_ptr_array_add (owners, deleted);
    }
}

void
safeguard_merges_add_gain (SafeguardMerges *self,
                           const SafeguardPlannedRecord *record,
                           const char *row)
{
  const GPtrArray *owners = g_hash_table_lookup (self->by_row, row);

  for (guint i = 0; owners != NULL && i < owners->len; i++)
    {
      Deleted *deleted = owners->pdata[i];

      deleted->n_gained = deleted->gainer == record ? deleted->n_gained + 1 : 1;
      deleted->gainer = record;
      if (deleted->n_gained == deleted->n_rows)
        deleted->record->merged_into = ++deleted->n_matches == 1 ? record->id : NULL;
    }
}
