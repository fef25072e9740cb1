/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"
#include "safeguard-request-private.h"

/* The verbs that read files, which stand beside the request as the bytes that they are. */

typedef struct
{
  GBytes *const *bytes; /* of each file; ends in NULL */
  guint n;
  SafeguardCaseWatch watch; /* or NULL */
  gpointer watch_data;
} SafeguardCaseFiles;

/* As safeguard_door_answer(). (transfer full) */
char *safeguard_door_answer_files (SafeguardDoor *door,
                                   const char *request,
                                   const SafeguardCaseFiles *files);

/* Each answers the request @root, whose verb, format and keys have been checked. (transfer full) */
char *safeguard_door_answer_caseload (SafeguardDoor *door,
                                      const SafeguardNode *root,
                                      const SafeguardCaseFiles *files,
                                      GError **error);
char *safeguard_door_answer_year (SafeguardDoor *door,
                                  const SafeguardNode *root,
                                  const SafeguardCaseFiles *files,
                                  GError **error);
char *safeguard_door_answer_report (SafeguardDoor *door,
                                    const SafeguardNode *root,
                                    const SafeguardCaseFiles *files,
                                    GError **error);

/* The names under "files", one for each; NULL if none were given. (transfer container) */
const char **safeguard_case_files_read_names (const SafeguardCaseFiles *self,
                                              const SafeguardNode *root,
                                              SafeguardIssueLog *log);
/* FALSE if there is none. */
gboolean safeguard_case_files_require (const SafeguardCaseFiles *self, GError **error);
/* Of files that are small: the watcher is told of each before any is read. */
gboolean safeguard_case_files_tell_watcher (const SafeguardCaseFiles *files, GError **error);
/* Takes @book, which is NULL where it could not be made. */
gboolean safeguard_door_add_workbook (GBytes *book, SafeguardJson *builder);
