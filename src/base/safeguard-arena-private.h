/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Memory for many small things that are all freed together. */
#pragma once

#include <glib.h>

/* An arena that is all zeros is empty. */
typedef struct
{
  GSList *blocks;
  char *free;
  gsize n_free;
} SafeguardArena;

/* Memory that lasts until the arena is cleared. */
gpointer safeguard_arena_reserve (SafeguardArena *self, gsize size);
/* The same, filled with zeros. */
gpointer safeguard_arena_allocate (SafeguardArena *self, gsize size);
/* Returns NULL if @text is NULL. */
char *safeguard_arena_copy_text (SafeguardArena *self, const char *text);
void safeguard_arena_clear (SafeguardArena *self);
