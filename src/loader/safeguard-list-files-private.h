/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gathers the files of a list or a request from a caller's inputs and folders. */
#pragma once

#include <safeguard/safeguard-input.h>

#include "safeguard-folder-private.h"

/* A file or an attachment, as unchecked bytes. A JSON string cannot carry half a character or a
 * NUL, and the parser must reject those at their own position. */
typedef struct
{
  const char *name; /* its name in errors */
  const char *path; /* NULL if it is not from a file */
  GBytes *bytes;    /* see safeguard_loader_read_file() */
} SafeguardBeside;

/* Reports the progress of long work. */
typedef void (*SafeguardProgressFunc) (guint done, guint all, gpointer data);

typedef struct
{
  GArray *files;    /* of SafeguardBeside */
  GPtrArray *texts; /* the names and paths of those that were found in folders */
  SafeguardWalkReport found;
  gboolean has_folder;
} SafeguardListFiles;

/* Keeps the inputs that could be read, because they may report danger. @first_failure is set if any
 * could not. @inputs must outlive the result. */
SafeguardListFiles safeguard_list_files_load (SafeguardInput *const *inputs,
                                              gboolean reads_folders,
                                              GError **first_failure);
void safeguard_list_files_clear (SafeguardListFiles *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardListFiles, safeguard_list_files_clear)
