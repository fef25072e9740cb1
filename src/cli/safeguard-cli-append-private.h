/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

#include "safeguard-output-private.h"

/* A FILE that is written to whole or not at all: whoever else wants to waits, or is told. */
typedef struct _SafeguardHeldFile SafeguardHeldFile;

/* Waits until nobody else holds it, and makes it if it is not there. NULL with FILE_UNWRITABLE. */
SafeguardHeldFile *safeguard_held_file_new (const char *path, GError **error);
/* Lets go of it; what was made and not written to is taken away again. */
void safeguard_held_file_free (SafeguardHeldFile *self);
/* All that it holds; (transfer full). NULL with FILE_UNREADABLE. */
GBytes *safeguard_held_file_read (SafeguardHeldFile *self, GError **error);
/* Puts @content in its place at once, with the same permissions; or leaves it as it was, with
 * FILE_UNWRITABLE. */
gboolean safeguard_held_file_replace (SafeguardHeldFile *self, GBytes *content, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardHeldFile, safeguard_held_file_free)
