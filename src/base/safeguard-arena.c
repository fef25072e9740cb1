/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-arena-private.h"

#include <string.h>

#define ALIGNMENT sizeof (gint64)
#define BLOCK_SIZE 8192

gpointer
safeguard_arena_reserve (SafeguardArena *self, gsize size)
{
  size = (MAX (size, 1) + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
  if (size > self->n_free)
    {
      self->n_free = MAX (size, BLOCK_SIZE);
      self->free = g_malloc (self->n_free);
      self->blocks = g_slist_prepend (self->blocks, self->free);
    }

  char *memory = self->free;

  self->free += size;
  self->n_free -= size;

  return memory;
}

gpointer
safeguard_arena_allocate (SafeguardArena *self, gsize size)
{
  return memset (safeguard_arena_reserve (self, size), 0, size);
}

char *
safeguard_arena_copy_text (SafeguardArena *self, const char *text)
{
  if (text == NULL)
    return NULL;

  gsize size = strlen (text) + 1;

  return memcpy (safeguard_arena_reserve (self, size), text, size);
}

void
safeguard_arena_clear (SafeguardArena *self)
{
  g_slist_free_full (self->blocks, g_free);
  *self = (SafeguardArena){NULL};
}
