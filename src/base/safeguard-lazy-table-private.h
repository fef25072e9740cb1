/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Hash tables that are NULL until something is added. Most of a short record's tables stay empty.
 */
#pragma once

#include <glib.h>

/* Returns *@table, after making it if necessary. Its keys are pointers or numbers. */
static inline GHashTable *
safeguard_lazy_table_by_pointer (GHashTable **table)
{
  return *table != NULL ? *table : (*table = g_hash_table_new (NULL, NULL));
}

/* The same for borrowed strings. */
static inline GHashTable *
safeguard_lazy_table_by_text (GHashTable **table)
{
  return *table != NULL ? *table : (*table = g_hash_table_new (g_str_hash, g_str_equal));
}

static inline gpointer
safeguard_lazy_table_lookup (GHashTable *table, gconstpointer key)
{
  return table != NULL ? g_hash_table_lookup (table, key) : NULL;
}
