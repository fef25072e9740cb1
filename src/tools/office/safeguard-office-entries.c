/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A table whose keys have several parts, for finding a record that has been entered before. */
#include "safeguard-office-private.h"

#include <string.h>

/* A stored entry is followed in memory by its parts. */
typedef struct
{
  gconstpointer value;
  const gconstpointer *parts;
  guint n_parts;
} Entry;

static guint
hash_entry (gconstpointer data)
{
  const Entry *entry = data;
  guint64 hash = 0;

  /* Multiplying by 2^64 divided by the golden ratio spreads addresses that are close together. */
  for (guint i = 0; i < entry->n_parts; i++)
    hash = (hash + (hash >> 29) + (guintptr)entry->parts[i])
           * G_GUINT64_CONSTANT (0x9E3779B97F4A7C15);

  return (guint)(hash >> 32);
}

static gboolean
are_entries_equal (gconstpointer a, gconstpointer b)
{
  const Entry *one = a, *other = b;

  return one->n_parts == other->n_parts
         && memcmp (one->parts, other->parts, one->n_parts * sizeof *one->parts) == 0;
}

GHashTable *
safeguard_office_entries_new (void)
{
  return g_hash_table_new (hash_entry, are_entries_equal);
}

gconstpointer *
safeguard_office_find_entry (SafeguardOffice *self, const gconstpointer *parts, guint n_parts)
{
  Entry *entry = g_hash_table_lookup (self->entries, &(Entry){NULL, parts, n_parts});

  if (entry == NULL)
    {
      entry = safeguard_arena_reserve (&self->arena, sizeof *entry + n_parts * sizeof *parts);
      *entry = (Entry){NULL, memcpy (entry + 1, parts, n_parts * sizeof *parts), n_parts};
      g_hash_table_add (self->entries, entry);
    }

  return &entry->value;
}
