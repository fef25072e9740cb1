/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Maps ids to their positions in a list, to avoid repeated searches. The ids are borrowed. */
typedef struct _SafeguardIndex SafeguardIndex;

#define SAFEGUARD_NOWHERE (-1)

SafeguardIndex *safeguard_index_new (void);
/* Of @ids, which end in NULL. */
SafeguardIndex *safeguard_index_new_of (char **ids);
void safeguard_index_free (SafeguardIndex *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardIndex, safeguard_index_free)

/* Keeps any existing position for the id, and then returns FALSE. */
gboolean safeguard_index_add (SafeguardIndex *self, const char *id, guint position);
/* Replaces any existing position for the id. */
void safeguard_index_put (SafeguardIndex *self, const char *id, guint position);
void safeguard_index_remove (SafeguardIndex *self, const char *id);
/* Returns SAFEGUARD_NOWHERE if the id is NULL or not found. */
int safeguard_index_find (const SafeguardIndex *self, const char *id);
/* The same for a static table of @n entries of @size bytes, each starting with its id. @index
 * starts as 0, and caches the index on first use. */
int
safeguard_index_find_in (gsize *index, gconstpointer table, gsize size, guint n, const char *id);
