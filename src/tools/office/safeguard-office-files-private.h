/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "loader/safeguard-loader-private.h"
#include "safeguard-monitor-private.h"
#include "safeguard-year-records-private.h"

/* A business unit's files, whether they are on disk or in memory. */

typedef enum
{
  SAFEGUARD_OFFICE_FILE_RECORDS,
  /* It was found beside the records. It may be a written part or last year's report, but no table
   * is read from it. */
  SAFEGUARD_OFFICE_FILE_BESIDE,
  /* It was found, but cannot be opened or is of a type that is not read. The name of a folder ends
     in a slash. */
  SAFEGUARD_OFFICE_FILE_UNREAD,
  SAFEGUARD_OFFICE_FILE_MISNAMED, /* it was found with stored records under another extension */
  SAFEGUARD_OFFICE_FILE_OTHERS,   /* it only counts files that are plainly something else */
} SafeguardOfficeFileRole;

typedef struct
{
  SafeguardOfficeFileRole role;
  char *path;    /* NULL if it is only in memory */
  GBytes *bytes; /* NULL if it has not been loaded */
  char *name;
  /* Where it was found: "" if it was named, otherwise its folder. That is one name for the top
   * folder ("2025-26"), and has a slash for any other ("2025-26/cases"). */
  char *folder;
  /* After safeguard_office_files_find(): its position among the files that were given, or -1. */
  int position;
  guint n_others; /* for SAFEGUARD_OFFICE_FILE_OTHERS */
} SafeguardOfficeFile;

/* Returns an empty array of SafeguardOfficeFile. (transfer full) */
GPtrArray *safeguard_office_files_new (void);
/* The same with a file of records for each of @inputs, which all have names. Only the inputs
 * without a path are loaded. (transfer full) */
GPtrArray *safeguard_office_files_new_for_inputs (SafeguardInput *const *inputs, GError **error);
/* Adds a file, and copies the arguments. @path and @bytes may be NULL. */
SafeguardOfficeFile *safeguard_office_files_add (GPtrArray *files,
                                                 SafeguardOfficeFileRole role,
                                                 const char *path,
                                                 GBytes *bytes,
                                                 const char *name,
                                                 const char *folder);

void safeguard_office_files_add_others (GPtrArray *files, guint n_others);

/* Returns @given with each folder replaced by its tables and stored records, and with the mapping.
 * @for_report also finds the written parts and other JSON files. No file is loaded. (transfer full)
 */
GPtrArray *safeguard_office_files_find (const GPtrArray *given, gboolean for_report);
/* Adds the last syncs of any fed folders that @files are in to @found. */
void safeguard_office_files_find_nights (const GPtrArray *files, SafeguardWalkReport *found);
/* Marks @records as incomplete if one of @nights, which may be NULL, is out of date on @day. */
void safeguard_year_records_mark_unsynced (SafeguardYearRecords *records,
                                           const GArray *nights,
                                           SafeguardDayNumber day);
/* The path that the mapping of @given has, or would have. NULL if no file has a path.
 * (transfer full) */
char *safeguard_office_files_find_mapping (const GPtrArray *given);

/* Gives every file its bytes, or marks it as unread. Fails with FILE_UNREADABLE for a file that was
 * named, with TOO_LARGE, or with STOPPED. */
gboolean safeguard_office_files_load (GPtrArray *files, SafeguardMonitor *monitor, GError **error);
/* Reads the tables of loaded files. @for_report leaves simple JSON files to the caller.
 * @catalogue may be NULL. (transfer full) */
SafeguardYearRecords *safeguard_office_files_read_records (const GPtrArray *files,
                                                           gboolean for_report,
                                                           SafeguardCatalogue *catalogue,
                                                           GError **error);
/* Takes @records, which were read from @files for the report. Returns records that use no guess. If
 * there are any guesses, the result has the full reading in with_guesses. (transfer full) */
SafeguardYearRecords *safeguard_office_files_leave_out_guesses (const GPtrArray *files,
                                                                SafeguardYearRecords *records,
                                                                SafeguardCatalogue *catalogue,
                                                                GError **error);

/* Finds, loads and reads the records of a year. (transfer full) */
SafeguardYearRecords *safeguard_year_records_read_inputs (SafeguardInput *const *inputs,
                                                          SafeguardCatalogue *catalogue,
                                                          SafeguardMonitor *monitor,
                                                          GError **error);
