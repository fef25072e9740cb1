/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-caseload-private.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <zip.h>

#include "safeguard-cli-append-private.h"
#include "safeguard-workbook-writer-private.h"

/* The workbook of a caseload, saved. */

/* Whether it is one of ours, and nobody has saved it since: any other may be somebody's work. */
static gboolean
is_replaceable (const char *path)
{
  zip_t *zip = zip_open (path, ZIP_RDONLY, NULL);
  zip_file_t *part = zip != NULL ? zip_fopen (zip, "docProps/core.xml", 0) : NULL;
  char text[2048] = "";
  gboolean is_read = part != NULL && zip_fread (part, text, sizeof text - 1) > 0;

  g_clear_pointer (&part, zip_fclose);
  g_clear_pointer (&zip, zip_discard);

  return is_read && strstr (text, "<cp:lastModifiedBy>" SAFEGUARD_WORKBOOK_AUTHOR "<") != NULL;
}

/* Under another name until it is whole; @mode is its own, not that of a file that it replaces. */
static gboolean
save (const char *path, GBytes *book, int mode, GError **error)
{
  g_autofree char *draft = g_strconcat (path, ".XXXXXX", NULL);
  g_autoptr (GError) cause = NULL;
  int file = g_mkstemp_full (draft, O_WRONLY, mode);

  if (file < 0)
    return safeguard_held_file_refuse (path, g_strerror (errno), error);
  g_close (file, NULL);
  if (g_file_set_contents_full (draft, g_bytes_get_data (book, NULL),
                                (gssize)g_bytes_get_size (book), G_FILE_SET_CONTENTS_NONE, mode,
                                &cause)
      && g_rename (draft, path) == 0)
    return TRUE;

  const char *why = cause != NULL ? cause->message : g_strerror (errno);

  g_unlink (draft);

  return safeguard_held_file_refuse (path, why, error);
}

gboolean
safeguard_cli_caseload_write_workbook (const char *path,
                                       const GPtrArray *periods,
                                       const GPtrArray *befores,
                                       guint threshold,
                                       GError **error)
{
  g_autoptr (GError) cause = NULL;

  if (g_file_test (path, G_FILE_TEST_EXISTS) && !is_replaceable (path))
    return safeguard_held_file_refuse (path, "another program has saved it: name another file",
                                       error);

  g_autoptr (GBytes) book
      = safeguard_case_periods_to_workbook (periods, befores, threshold, &cause);

  if (book != NULL)
    return save (path, book, threshold > 0 ? 0666 : 0600, error);

  g_autofree char *why = g_strconcat (cause->message, "; --csv gives each of its lists", NULL);

  return safeguard_held_file_refuse (path, why, error);
}
