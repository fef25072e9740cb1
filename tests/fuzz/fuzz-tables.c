/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Any bytes, as a folder of a council's tables. A form feed divides the files. A dry run maps them
 * to rows, and gives either a report in JSON or one of our errors. */
#include "fuzz.h"

#include <glib/gstdio.h>
#include <string.h>

#include "safeguard-export-sync-private.h"
#include "safeguard-node-private.h"

static constexpr guint MAX_FILES = 40;

static SafeguardArea *
get_area (void)
{
  static SafeguardArea *area = NULL;

  if (area == NULL)
    {
      g_autoptr (GDateTime) now = g_date_time_new_utc (2026, 11, 9, 2, 0, 0);
      g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);

      area = safeguard_area_open_full ("leeds", catalogue, now, NULL);
      g_assert_nonnull (area);
    }

  return area;
}

/* A table is known by its headings, so the names do not matter. Returns the paths. */
static GPtrArray *
write_files (const char *folder, const char *text, size_t size)
{
  GPtrArray *paths = g_ptr_array_new_with_free_func (g_free);

  for (size_t start = 0, length; start < size && paths->len < MAX_FILES; start += length + 1)
    {
      const char *end = memchr (text + start, '\f', size - start);
      char *path = g_strdup_printf ("%s/%02u.csv", folder, paths->len);

      length = end != NULL ? (size_t)(end - text) - start : size - start;
      g_assert_true (g_file_set_contents_full (path, text + start, (gssize)length,
                                               G_FILE_SET_CONTENTS_NONE, 0600, NULL));
      g_ptr_array_add (paths, path);
    }

  return paths;
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *folder = g_dir_make_tmp ("tables-XXXXXX", &error);

  g_assert_no_error (error);

  g_autoptr (GPtrArray) paths = write_files (folder, (const char *)data, size);
  g_autofree char *cases = g_build_filename (folder, "cases", NULL);
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();
  gboolean is_synced = safeguard_export_sync (&(SafeguardFolderSync){.area = get_area (),
                                                                     .kind = "concern",
                                                                     .file = folder,
                                                                     .folder = cases,
                                                                     .live_from = "2026-11-02",
                                                                     .is_dry_run = TRUE},
                                              json, &error);
  g_autofree char *report = is_synced ? safeguard_json_to_text (json) : NULL;

  for (guint i = 0; i < paths->len; i++)
    g_unlink (paths->pdata[i]);
  /* This also shows that the dry run wrote nothing. */
  g_assert_cmpint (g_rmdir (folder), ==, 0);
  if (report == NULL)
    {
      g_assert_true (error->domain == SAFEGUARD_ERROR);
      return 0;
    }

  g_autoptr (SafeguardDocument) read
      = safeguard_document_read_record ("report", report, strlen (report), &error);

  g_assert_false (g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_MALFORMED_TEXT));
  g_assert_true ((read != NULL) == (error == NULL));

  return 0;
}
