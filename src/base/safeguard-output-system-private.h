/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib/gstdio.h>

#include "safeguard-output-private.h"

#define SAFEGUARD_DRAFT_SUFFIX ".draft"
#define SAFEGUARD_UNSAVED_SUFFIX ".unsaved"
/* This stops a search for a free name on a drive that says that every name is taken. */
#define SAFEGUARD_MAX_UNSAVED 10000
#define SAFEGUARD_OUTPUT_CHANGED "another program changed the file while it was being written"

/* The path of the hidden file beside @target, such as ".c-1.json.draft". (transfer full) */
char *safeguard_path_beside (const char *target, const char *suffix);
/* Sets FILE_UNWRITABLE for an old @draft of @path that cannot be removed, and returns FALSE. */
gboolean safeguard_output_fail_draft (const char *path, const char *draft, GError **error);
/* The path at which to keep a draft of @target: "c-1.json.unsaved" if @number is 1, and then
 * "c-1.json.2.unsaved" and so on. (transfer full) */
char *safeguard_path_for_unsaved (const char *target, guint number);
/* Sets FILE_UNWRITABLE for a drive that may have deleted the old file, and returns FALSE. @kept is
 * the unsaved file that has the new content. If there is none, the error names @draft instead. */
gboolean safeguard_output_fail_unsaved (const SafeguardOutput *output,
                                        const char *problem,
                                        const char *kept,
                                        const char *draft,
                                        GError **error);

/* The parts of writing a file that depend on the operating system. Each fails with
 * FILE_UNWRITABLE. */

/* Puts the content at @target, which is the path of @output after following symbolic links.
 * @checked is the state of the old file when it was checked, or NULL if there was none. */
gboolean safeguard_output_replace (const SafeguardOutput *output,
                                   const char *target,
                                   const GStatBuf *checked,
                                   GError **error);
/* Sends the content to a pipe or a device: to @descriptor, or to the path if that is -1. */
gboolean safeguard_output_send (const SafeguardOutput *output, int descriptor, GError **error);
