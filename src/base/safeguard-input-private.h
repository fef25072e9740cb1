/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* A copy with another @name, unless that is NULL. @cancellable, which may be NULL, interrupts its
 * reads. (transfer full) */
SafeguardInput *
safeguard_input_copy (SafeguardInput *self, const char *name, GCancellable *cancellable);
/* NULL unless it was made from bytes. (transfer none) */
GBytes *safeguard_input_peek_bytes (SafeguardInput *self);
/* Its size in bytes, or -1 if that is not known, as for a stream or a folder. */
gint64 safeguard_input_find_size (SafeguardInput *self);
/* Drop the stream without closing it, because it may be the caller's. NULL with FILE_UNREADABLE.
 * (transfer full) */
GInputStream *safeguard_input_open (SafeguardInput *self, GError **error);
/* What errors call it: its path if it has one, and otherwise its name. */
const char *safeguard_input_get_source (SafeguardInput *self);

/* Lists of inputs end in NULL. These two return an array whose pdata is such a list, and which
 * owns the inputs. The argument may be NULL. (transfer full) */
GPtrArray *safeguard_inputs_new_for_paths (const char *const *paths);
GPtrArray *safeguard_inputs_new_for_files (GFile *const *files);
/* An empty array that owns its inputs, and to which NULL may be added. */
GPtrArray *safeguard_inputs_new (void);
/* Their paths, or NULL if any input has none. (transfer container) */
const char **safeguard_inputs_list_paths (SafeguardInput *const *inputs);
/* The GBytes of each input, and then NULL. Fails with FILE_UNREADABLE, or with TOO_LARGE if more
 * than @max_bytes would have to be read into memory. (transfer full) */
GPtrArray *safeguard_inputs_load (SafeguardInput *const *inputs, gsize max_bytes, GError **error);
