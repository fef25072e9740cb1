/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

#include "safeguard-output-private.h"

/* A locked file that is written completely or not at all. Other writers wait, or get an error. */
typedef struct _SafeguardHeldFile SafeguardHeldFile;

/* Waits for the lock, and creates the file if necessary. Returns NULL with FILE_UNWRITABLE. */
SafeguardHeldFile *safeguard_held_file_new (const char *path, GError **error);
/* Releases the lock. A newly created file is removed if nothing was written. */
void safeguard_held_file_free (SafeguardHeldFile *self);
/* Reads the whole file. Returns NULL with FILE_UNREADABLE. (transfer full) */
GBytes *safeguard_held_file_read (SafeguardHeldFile *self, GError **error);
/* Replaces the content atomically, keeping the permissions. On FILE_UNWRITABLE, the file is
 * unchanged. */
gboolean safeguard_held_file_replace (SafeguardHeldFile *self, GBytes *content, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardHeldFile, safeguard_held_file_free)
