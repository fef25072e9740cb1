/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A finished concern adds nothing of its own to a list. A night marks it, and lists then skip it.
 */
#pragma once

#include "area/safeguard-area-private.h"
#include "loader/safeguard-loader-private.h"

/* --- safeguard-finished.c */

/* If @result is that of a finished concern, this returns the first time when that could change
 * under the same packs. Otherwise it returns the result's own time. */
gint64 safeguard_result_find_finished_until (SafeguardResult *result);
/* What a finished record still gives a list: the spelling of its teams, and what its source does
 * not record. A list needs only the first record that has this text. (transfer full) */
char *safeguard_finished_describe_group (const SafeguardAreaRecord *record,
                                         SafeguardResult *result);

/* --- safeguard-finished-files.c */

/* Whether @file is not a record, but a feed's marks that a binding has sent with the records. */
gboolean safeguard_file_has_sent_marks (const SafeguardBeside *file);

/* What is known about one of a list's files before it is loaded. */
typedef struct
{
  gboolean is_finished;         /* so the list is the same without it */
  SafeguardConcernName concern; /* if it was read, and has only that record; otherwise NULLs */
} SafeguardSurveyedFile;

/* Returns a SafeguardSurveyedFile for each of @files, for a list at the time in @options. Returns
 * NULL if the list needs them all. (transfer full) */
GArray *safeguard_files_find_finished (const SafeguardBeside *files,
                                       guint n_files,
                                       const SafeguardWalkReport *found,
                                       const SafeguardLoaderOptions *options);
