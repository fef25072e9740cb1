/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Saves a year's pages and workbooks, without overwriting the business unit's files. */
#include "safeguard-cli-year-private.h"

#include <string.h>

#include "safeguard-cli-output-private.h"
#include "safeguard-cli-save-private.h"
#include "safeguard-cli-system-private.h"

/* What the name of the document for a group starts with. */
#define GROUPS "groups/"

gboolean
safeguard_cli_year_is_folder (const char *path)
{
  g_autofree char *name = g_path_get_basename (path);

  return path[0] != '\0'
         && (g_file_test (path, G_FILE_TEST_IS_DIR) || strchr (name, '.') == NULL
             || strchr (SAFEGUARD_SLASHES, path[strlen (path) - 1]) != NULL);
}

gboolean
safeguard_cli_year_is_output (const char *path)
{
  return strcmp (path, "-") != 0
         && (safeguard_cli_year_is_folder (path) || safeguard_cli_has_ending (path, ".xlsx")
             || safeguard_cli_has_ending (path, ".html")
             || safeguard_cli_has_ending (path, ".htm"));
}

/* Subfolders are read too. */
static gboolean
is_within (const char *path, const char *folder)
{
  g_autofree char *whole = g_canonicalize_filename (path, NULL);
  g_autofree char *above = g_path_get_dirname (whole);

  return strcmp (above, whole) != 0
         && (safeguard_path_is_same_file (above, folder) || is_within (above, folder));
}

gboolean
safeguard_cli_year_check_apart (const char *path, char **inputs, GError **error)
{
  g_autofree char *target = safeguard_path_follow_links (path);

  for (; inputs != NULL && *inputs != NULL; inputs++)
    {
      if (safeguard_path_is_same_file (path, *inputs))
        return safeguard_output_fail (path, "this file is also an input", "Name another file.",
                                      error);
      if (is_within (path, *inputs) || is_within (target, *inputs))
        return safeguard_output_fail (path,
                                      "a file in this folder would be read as records next time",
                                      "Choose a location outside the records folder.", error);
    }

  return TRUE;
}

static SafeguardCliAudience
get_audience (SafeguardResponse *response, const char *name)
{
  return safeguard_response_is_document_private (response, name) ? SAFEGUARD_CLI_PRIVATE
                                                                 : SAFEGUARD_CLI_PUBLIC;
}

gboolean
safeguard_cli_year_save_file (const SafeguardCommand *command,
                              SafeguardResponse *response,
                              const char *stem,
                              const char *path,
                              GError **error)
{
  gboolean is_workbook = safeguard_cli_has_ending (path, ".xlsx");

  if (is_workbook && !safeguard_cli_year_check_apart (path, command->rest, error))
    return FALSE;

  g_autofree char *name = g_strconcat (stem, is_workbook ? ".xlsx" : ".html", NULL);
  g_autoptr (GError) cause = NULL;
  g_autoptr (GBytes) content
      = safeguard_response_make_document (response, name, is_workbook ? &cause : error);

  if (content == NULL)
    return is_workbook && safeguard_cli_explain_no_workbook (path, cause, error);

  return safeguard_cli_save (command, path, content, get_audience (response, name), error);
}

gboolean
safeguard_cli_year_save_agenda (const SafeguardCommand *command,
                                SafeguardResponse *response,
                                const char *path,
                                GError **error)
{
  if (!safeguard_cli_year_check_apart (path, command->rest, error))
    return FALSE;

  g_autoptr (GBytes) file = safeguard_response_make_document (response, "agenda.docx", error);

  return file != NULL && safeguard_cli_save (command, path, file, SAFEGUARD_CLI_PRIVATE, error);
}

gboolean
safeguard_cli_year_save_pages (const SafeguardCommand *command,
                               SafeguardResponse *response,
                               const char *folder,
                               GError **error)
{
  g_autoptr (SafeguardCliFiles) files = safeguard_cli_files_new (command, folder);
  guint n_pages = 0;

  for (const char *const *name = safeguard_response_get_document_names (response); *name != NULL;
       name++)
    {
      if (!g_str_has_prefix (*name, GROUPS))
        continue;

      g_autofree char *path = g_build_filename (folder, *name + strlen (GROUPS), NULL);
      g_autoptr (GBytes) page = safeguard_response_make_document (response, *name, error);

      if (page == NULL)
        return FALSE;
      safeguard_cli_files_add (files, path, page, get_audience (response, *name));
      n_pages++;
    }
  if (n_pages == 0)
    return safeguard_output_fail (folder, "the records do not name any group",
                                  "To write a single page, give a file name that ends in .html.",
                                  error);

  return safeguard_cli_files_save (files, error);
}
