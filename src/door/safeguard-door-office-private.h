/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-door-files-private.h"
#include "safeguard-office-files-private.h"

/* Returns the files of a request for a year or a report, loaded. Paths in @given are searched,
 * unless the request itself says what its files are. @nights gets the last syncs of any fed
 * folders, or NULL. (transfer full) */
GPtrArray *safeguard_door_load_office (const SafeguardFileRequest *request,
                                       GPtrArray *given,
                                       gboolean for_report,
                                       GArray **nights,
                                       GError **error);
/* The date on which a fed folder must be up to date, for an answer about @on. An answer that looks
 * ahead is not out of date yet. */
SafeguardDayNumber safeguard_door_find_sync_day (const SafeguardFileRequest *request,
                                                 SafeguardDayNumber on);
/* The JSON of safeguard_plain_find_files(). (transfer full) */
char *safeguard_door_find_office (const char *const *paths,
                                  const char *const *names,
                                  guint n_files,
                                  gboolean for_report);
/* The same for a diary, which reads only records. (transfer full) */
char *
safeguard_door_find_records (const char *const *paths, const char *const *names, guint n_files);
