/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the copies of a record's file that an erasure cannot reach. It never deletes one. */
#pragma once

#include <glib/gstdio.h>

/* Returns a description of each copy, such as "c-1.json.unsaved (left by a failed save...)".
 * @before is the state of the file at @path before it was replaced, or zeros if it was missing.
 * (transfer full) */
GStrv safeguard_file_list_copies (const char *path, const GStatBuf *before);
