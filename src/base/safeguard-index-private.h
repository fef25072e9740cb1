/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Where the things of a list stand, by their ids: what is looked up once for each of many is not
 * searched for. Ids are borrowed. */
typedef struct _SafeguardIndex SafeguardIndex;

#define SAFEGUARD_NOWHERE (-1)

SafeguardIndex *safeguard_index_new (void);
/* Of @ids, which end in NULL. */
SafeguardIndex *safeguard_index_new_of (char **ids);
void safeguard_index_free (SafeguardIndex *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardIndex, safeguard_index_free)

/* The first of an id stays. FALSE if there was one. */
gboolean safeguard_index_add (SafeguardIndex *self, const char *id, guint position);
/* The last of an id stays. */
void safeguard_index_put (SafeguardIndex *self, const char *id, guint position);
void safeguard_index_remove (SafeguardIndex *self, const char *id);
/* SAFEGUARD_NOWHERE if there is none; also of NULL. */
int safeguard_index_find (const SafeguardIndex *self, const char *id);
/* The same of a table that is part of the program, whose @n entries of @size bytes begin with their
 * id. @index is 0 at first, and keeps what is made of the table when somebody first asks. */
int
safeguard_index_find_in (gsize *index, gconstpointer table, gsize size, guint n, const char *id);
