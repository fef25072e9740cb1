/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-output-private.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zip.h>

#include "safeguard-cli-append-private.h"
#include "safeguard-printed-page-private.h"
#include "safeguard-workbook-writer-private.h"

#define ELSEWHERE "Name another file, or move this one away."

int
safeguard_command_refuse (SafeguardCommand *command, const GError *error)
{
  if (command->json)
    {
      g_autoptr (JsonNode) node = safeguard_json_read_error (error);
      g_autofree char *text = safeguard_json_node_to_text (node);

      puts (text);
    }
  else
    safeguard_cli_print_line (stderr, "safeguard: %s", error->message);

  return SAFEGUARD_EXIT_REFUSED;
}

/* Excel takes a file for UTF-8 by its mark of byte order alone. Another program that reads it from
 * here knows its encoding, and text in ASCII needs none. */
int
safeguard_cli_print_csv (const char *text)
{
  struct stat file;
  gboolean is_new_file
      = fstat (STDOUT_FILENO, &file) == 0 && S_ISREG (file.st_mode) && file.st_size == 0;

  if (is_new_file && !g_str_is_ascii (text) && fputs ("\357\273\277", stdout) == EOF)
    return SAFEGUARD_EXIT_REFUSED;

  return fputs (text, stdout) != EOF ? SAFEGUARD_EXIT_ANSWERED : SAFEGUARD_EXIT_REFUSED;
}

gboolean
safeguard_cli_has_ending (const char *path, const char *ending)
{
  const char *own = strrchr (path, '.');

  return own != NULL && g_ascii_strcasecmp (own, ending) == 0;
}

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

gboolean
safeguard_cli_check_workbook_place (const char *path, GError **error)
{
  return !g_file_test (path, G_FILE_TEST_EXISTS) || is_replaceable (path)
         || safeguard_held_file_spare (path, "another program has saved it", ELSEWHERE, error);
}

/* Under another name until it is whole. */
gboolean
safeguard_cli_save (const char *path, GBytes *book, int mode, GError **error)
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
safeguard_cli_save_page (const char *path, const char *html, GError **error)
{
  g_autoptr (SafeguardHeldFile) file = safeguard_held_file_new (path, error);
  g_autoptr (GBytes) before = file != NULL ? safeguard_held_file_read (file, error) : NULL;
  g_autoptr (GBytes) page = g_bytes_new (html, strlen (html));
  gsize length = 0;

  if (before == NULL)
    return FALSE;

  const char *text = g_bytes_get_data (before, &length);

  if (length > 0 && g_strstr_len (text, (gssize)length, SAFEGUARD_PRINTED_PAGE_MARK) == NULL)
    return safeguard_held_file_spare (path, "another program has saved it", ELSEWHERE, error);
  if (length > 0 && !safeguard_printed_page_is_untouched (text, length))
    return safeguard_held_file_spare (path, "somebody has edited it since it was written",
                                      ELSEWHERE, error);

  return safeguard_held_file_replace (file, page, error);
}
