/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the documents that a record offers, and who they can be addressed to. */
#include "safeguard-composer-private.h"

struct _SafeguardAddressees
{
  GPtrArray *ids;
  GHashTable *names; /* by id */
};

void
safeguard_addressees_add (SafeguardAddressees *self, const char *id, const char *name)
{
  if (g_hash_table_contains (self->names, id))
    return;

  char *copy = g_strdup (id);

  g_ptr_array_add (self->ids, copy);
  g_hash_table_insert (self->names, copy, g_strdup (name != NULL ? name : id));
}
