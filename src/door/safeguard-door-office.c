/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A business unit's files in the JSON interface. */
#include "safeguard-door-office-private.h"

#include <string.h>

#include "feed/safeguard-feed-private.h"
#include "loader/safeguard-loader-private.h"
#include "safeguard-file-private.h"

#define MAX_MARKS_BYTES (256 * 1024 * 1024)
#define MARKS_START_BYTES 128

/* An uploaded file has a path too, but the other files in its folder have nothing to do with it. */
static gboolean
describes_files (const SafeguardNode *root)
{
  return safeguard_node_get (root, "files") != NULL || safeguard_node_get (root, "folders") != NULL
         || safeguard_node_get (root, "beside") != NULL;
}

/* They are read last, so they outrank the lines of a mapping file. */
static void
add_answers (GPtrArray *files, const char *const *answers)
{
  g_autofree char *text = g_strjoinv ("\n", (char **)answers);
  g_autoptr (GBytes) bytes = g_bytes_new (text, strlen (text));

  safeguard_office_files_add (files, SAFEGUARD_OFFICE_FILE_RECORDS, NULL, bytes,
                              "answers/" SAFEGUARD_YEAR_MAPPING, "");
}

GPtrArray *
safeguard_door_load_office (const SafeguardFileRequest *request,
                            GPtrArray *given,
                            gboolean for_report,
                            GArray **nights,
                            GError **error)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autofree const char **unread
      = safeguard_node_as_texts (safeguard_node_get (request->root, "unread"), log);
  g_autofree const char **answers
      = safeguard_node_as_texts (safeguard_node_get (request->root, "answers"), log);
  g_auto (SafeguardWalkReport) found = safeguard_walk_report_read (request->root, log);

  if (!safeguard_issue_log_check (log, error))
    return NULL;

  g_autoptr (GPtrArray) files = describes_files (request->root)
                                    ? g_ptr_array_ref (given)
                                    : safeguard_office_files_find (given, for_report);

  for (guint i = 0; i < files->len; i++)
    {
      SafeguardOfficeFile *file = files->pdata[i];

      if (safeguard_walk_report_is_misnamed (&found, file->name))
        file->role = SAFEGUARD_OFFICE_FILE_MISNAMED;
    }
  if (found.nights == NULL)
    safeguard_office_files_find_nights (files, &found);
  *nights = g_steal_pointer (&found.nights);
  safeguard_office_files_add_others (files, found.n_other_files);
  for (guint i = 0; unread != NULL && unread[i] != NULL; i++)
    safeguard_office_files_add (files, SAFEGUARD_OFFICE_FILE_UNREAD, NULL, NULL, unread[i], "");
  if (answers != NULL && answers[0] != NULL)
    add_answers (files, answers);

  return safeguard_office_files_load (files, request->monitor, error) ? g_steal_pointer (&files)
                                                                      : NULL;
}

SafeguardDayNumber
safeguard_door_find_sync_day (const SafeguardFileRequest *request, SafeguardDayNumber on)
{
  const char *text = safeguard_node_say (request->root, "today");
  SafeguardMoment today;

  return text != NULL && safeguard_moment_parse (text, NULL, &today, NULL) ? MIN (on, today.day)
                                                                           : on;
}

static void
write_file (const SafeguardOfficeFile *file, SafeguardJson *json)
{
  /* A path need not be UTF-8. */
  g_autofree char *path = file->path != NULL ? g_uri_escape_string (file->path, "/", FALSE) : NULL;

  safeguard_json_begin_object (json);
  safeguard_json_set_name (json, "position");
  if (file->position >= 0)
    safeguard_json_put_integer (json, file->position);
  else
    safeguard_json_put_null (json);
  safeguard_json_add_text (json, "path", path);
  safeguard_json_add_text (json, "name", file->name);
  safeguard_json_add_text (json, "folder", file->folder);
  safeguard_json_add_boolean (json, "beside", file->role == SAFEGUARD_OFFICE_FILE_BESIDE);
  safeguard_json_end_object (json);
}

/* A file that does not start as marks do is left out, or a list would take it for a record. */
static void
write_marks_in (const char *folder, SafeguardJson *json)
{
  g_autofree char *states = g_build_filename (folder, SAFEGUARD_NIGHT_STATE_FOLDER, NULL);
  g_autoptr (GPtrArray) paths = safeguard_finished_marks_list_files (states, NULL, MAX_MARKS_BYTES);

  for (guint i = 0; i < paths->len; i++)
    {
      g_autoptr (GBytes) start = safeguard_file_peek (paths->pdata[i], MARKS_START_BYTES);
      g_autofree char *path = g_uri_escape_string (paths->pdata[i], "/", FALSE);

      if (start != NULL && safeguard_bytes_are_finished_marks (start))
        safeguard_json_put_text (json, path);
    }
}

/* The marks of finished records in the folders that were searched. */
static void
write_marks (const GPtrArray *files, SafeguardJson *json)
{
  g_autoptr (GHashTable) folders = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  safeguard_json_begin_list (json, "marks");
  for (guint i = 0; i < files->len; i++)
    {
      const SafeguardOfficeFile *file = files->pdata[i];
      char *folder = file->position < 0 ? g_path_get_dirname (file->path) : NULL;

      if (folder != NULL && g_hash_table_add (folders, folder))
        write_marks_in (folder, json);
    }
  safeguard_json_end_array (json);
}

static char *
write_files (const GPtrArray *files, SafeguardWalkReport *found, gboolean is_for_list)
{
  g_autoptr (GPtrArray) unread = g_ptr_array_new ();
  g_autoptr (SafeguardJson) json = safeguard_json_new ();

  safeguard_json_begin_object (json);
  safeguard_json_begin_list (json, "files");
  for (guint i = 0; i < files->len; i++)
    {
      const SafeguardOfficeFile *file = files->pdata[i];

      if (file->role == SAFEGUARD_OFFICE_FILE_MISNAMED)
        safeguard_walk_report_add_misnamed (found, file->name);
      if (file->role == SAFEGUARD_OFFICE_FILE_OTHERS)
        found->n_other_files += file->n_others;
      else if (file->role == SAFEGUARD_OFFICE_FILE_UNREAD)
        g_ptr_array_add (unread, file->name);
      else
        write_file (file, json);
    }
  safeguard_json_end_array (json);
  g_ptr_array_add (unread, NULL);
  safeguard_json_add_texts (json, "unread", (const char *const *)unread->pdata);
  safeguard_walk_report_write (found, json);
  if (is_for_list)
    write_marks (files, json);
  safeguard_json_end_object (json);

  return safeguard_json_to_text (json);
}

char *
safeguard_door_find_office (const char *const *paths,
                            const char *const *names,
                            guint n_files,
                            gboolean for_report)
{
  g_autoptr (GPtrArray) given = safeguard_office_files_new ();

  for (guint i = 0; i < n_files; i++)
    safeguard_office_files_add (given, SAFEGUARD_OFFICE_FILE_RECORDS, paths[i], NULL,
                                names[i] != NULL ? names[i] : "", "");

  g_autoptr (GPtrArray) files = safeguard_office_files_find (given, for_report);
  g_auto (SafeguardWalkReport) found = {NULL, 0};

  safeguard_office_files_find_nights (files, &found);

  return write_files (files, &found, FALSE);
}

char *
safeguard_door_find_records (const char *const *paths, const char *const *names, guint n_files)
{
  g_autoptr (GPtrArray) files = safeguard_office_files_new ();
  g_auto (SafeguardWalkReport) found = {NULL, 0};

  for (guint i = 0; i < n_files; i++)
    {
      g_autoptr (GPtrArray) inside = NULL;

      if (paths[i] != NULL && g_file_test (paths[i], G_FILE_TEST_IS_DIR))
        inside = safeguard_folder_find_records (paths[i], &found);
      else
        safeguard_office_files_add (files, SAFEGUARD_OFFICE_FILE_RECORDS, paths[i], NULL,
                                    names[i] != NULL ? names[i] : "", "")
            ->position = (int)i;
      if (paths[i] != NULL && inside == NULL)
        safeguard_walk_report_add_nights (&found, paths[i]);
      for (guint j = 0; inside != NULL && j < inside->len; j++)
        {
          g_autofree char *name = g_filename_display_name (inside->pdata[j]);

          safeguard_office_files_add (files, SAFEGUARD_OFFICE_FILE_RECORDS, inside->pdata[j], NULL,
                                      name, "");
        }
    }

  return write_files (files, &found, TRUE);
}
