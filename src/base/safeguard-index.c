/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A hash table from ids to their positions in a list. */
#include "safeguard-index-private.h"
#include "safeguard-ids-private.h"

struct _SafeguardIndex
{
  GHashTable *positions; /* borrowed id -> position + 1 */
};

SafeguardIndex *
safeguard_index_new (void)
{
  SafeguardIndex *self = g_new0 (SafeguardIndex, 1);

  self->positions = g_hash_table_new (safeguard_id_hash, g_str_equal);

  return self;
}

SafeguardIndex *
safeguard_index_new_of (char **ids)
{
  SafeguardIndex *self = safeguard_index_new ();

  for (guint i = 0; ids[i] != NULL; i++)
    safeguard_index_add (self, ids[i], i);

  return self;
}

void
safeguard_index_free (SafeguardIndex *self)
{
  if (self == NULL)
    return;

  g_hash_table_unref (self->positions);
  g_free (self);
}

gboolean
safeguard_index_add (SafeguardIndex *self, const char *id, guint position)
{
  if (g_hash_table_contains (self->positions, id))
    return FALSE;
  safeguard_index_put (self, id, position);

  return TRUE;
}

void
safeguard_index_put (SafeguardIndex *self, const char *id, guint position)
{
  g_hash_table_replace (self->positions, (gpointer)id, GUINT_TO_POINTER (position + 1));
}

void
safeguard_index_remove (SafeguardIndex *self, const char *id)
{
  g_hash_table_remove (self->positions, id);
}

int
safeguard_index_find (const SafeguardIndex *self, const char *id)
{
  gpointer found = id != NULL ? g_hash_table_lookup (self->positions, id) : NULL;

  return found != NULL ? (int)GPOINTER_TO_UINT (found) - 1 : SAFEGUARD_NOWHERE;
}

static SafeguardIndex *
index_table (const char *table, gsize size, guint n)
{
  SafeguardIndex *index = safeguard_index_new ();

  for (guint i = 0; i < n; i++)
    safeguard_index_put (index, *(const char *const *)(gconstpointer)(table + i * size), i);

  return index;
}

int
safeguard_index_find_in (gsize *index, gconstpointer table, gsize size, guint n, const char *id)
{
  if (g_once_init_enter (index))
    g_once_init_leave (index, GPOINTER_TO_SIZE (index_table (table, size, n)));

  return safeguard_index_find (GSIZE_TO_POINTER (*index), id);
}
