/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-year-private.h"

#include <string.h>

#include "safeguard-cli-output-private.h"
#include "safeguard-cli-save-private.h"
#include "safeguard-cli-system-private.h"
#include "safeguard-ledger-private.h"

/* The pages and workbooks of a year, saved: never over a file of the office. */

/* Of the name of a page, in bytes. */
#define LONGEST_NAME 80

gboolean
safeguard_cli_year_is_folder (const char *path)
{
  g_autofree char *name = g_path_get_basename (path);

  return path[0] != '\0'
         && (g_file_test (path, G_FILE_TEST_IS_DIR) || strchr (name, '.') == NULL
             || strchr (SAFEGUARD_SLASHES, path[strlen (path) - 1]) != NULL);
}

/* The folders in a folder are read with it. */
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

  for (; *inputs != NULL; inputs++)
    {
      if (safeguard_path_is_same_file (path, *inputs))
        return safeguard_output_fail (path, "this file is also an input", "Name another file.",
                                      error);
      if (is_within (path, *inputs) || is_within (target, *inputs))
        return safeguard_output_fail (path, "in this folder it would be read as records next time",
                                      "Name a place outside the folder of the records.", error);
    }

  return TRUE;
}

typedef struct
{
  const SafeguardYearAsked *asked;
  guint next;
} Sheets;

/* The tables that are named. If none is, the first table and all others that have rows. */
static SafeguardListing *
next_sheet (gpointer data)
{
  const SafeguardYearSubject *subjects = safeguard_year_get_subjects ();
  Sheets *self = data;
  gboolean all = safeguard_cli_year_count_tables () == 0;

  while (subjects[self->next].name != NULL)
    {
      guint i = self->next++;
      g_autoptr (SafeguardListing) listing
          = all || safeguard_cli_year_asks_for (i) ? subjects[i].list (self->asked) : NULL;

      if (listing != NULL && (!all || i == 0 || safeguard_listing_get_n_rows (listing) > 0))
        return g_steal_pointer (&listing);
    }

  return NULL;
}

static gboolean
save_workbook (const SafeguardCommand *command,
               const char *path,
               const SafeguardYearAsked *asked,
               GError **error)
{
  if (!safeguard_cli_year_check_apart (path, command->rest, error))
    return FALSE;

  g_autoptr (GError) cause = NULL;
  g_autoptr (GBytes) book = safeguard_listings_make_workbook (next_sheet, &(Sheets){asked}, &cause);

  return book != NULL ? safeguard_cli_save (command, path, book, SAFEGUARD_CLI_PRIVATE, error)
                      : safeguard_cli_explain_no_workbook (path, cause, error);
}

/* "quality-and-performance-group.html": letters and digits alone, whatever a cell holds, and
 * unlike those in @taken, which gets it. */
static const char *
name_page (const char *group, GHashTable *taken)
{
  g_autofree char *plain = g_str_to_ascii (group, "C");
  g_autoptr (GString) stem = g_string_new (NULL);
  g_autoptr (GRegex) device = g_regex_new ("^(|con|prn|aux|nul|com\\d|lpt\\d)$", 0, 0, NULL);

  for (const char *letter = plain; *letter != '\0' && stem->len < LONGEST_NAME; letter++)
    if (g_ascii_isalnum (*letter))
      {
        if (stem->len > 0 && !g_ascii_isalnum (letter[-1]))
          g_string_append_c (stem, '-');
        g_string_append_c (stem, g_ascii_tolower (*letter));
      }
  /* Windows keeps these names for itself. */
  if (g_regex_match (device, stem->str, 0, NULL))
    g_string_append (stem, stem->len > 0 ? "-group" : "group");

  char *name = g_strconcat (stem->str, ".html", NULL);

  if (g_hash_table_contains (taken, name))
    {
      g_free (name);
      name = g_strdup_printf ("%s_%u.html", stem->str, g_hash_table_size (taken) + 1);
    }
  g_hash_table_add (taken, name);

  return name;
}

static void
add_page (SafeguardCliFiles *files, const char *path, const SafeguardYearAsked *asked)
{
  safeguard_cli_files_add_text (files, path, safeguard_year_write_page (asked),
                                SAFEGUARD_CLI_PRIVATE);
}

static gboolean
add_pages (SafeguardCliFiles *files,
           const char *folder,
           const SafeguardYearAsked *asked,
           GError **error)
{
  g_autoptr (GPtrArray) groups = safeguard_year_find_groups (asked->records);
  g_autoptr (GHashTable) taken = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  if (groups->len == 0)
    return safeguard_output_fail (
        folder, "the records name no group; a name that ends in .html gives one page", NULL, error);
  for (guint i = 0; i < groups->len; i++)
    {
      SafeguardYearAsked its = *asked;
      g_autofree char *path = g_build_filename (folder, name_page (groups->pdata[i], taken), NULL);

      its.group = groups->pdata[i];
      if (safeguard_year_asks_group (asked, its.group))
        add_page (files, path, &its);
    }

  return TRUE;
}

gboolean
safeguard_cli_year_save (const SafeguardCommand *command,
                         const char *path,
                         const SafeguardYearAsked *asked,
                         GError **error)
{
  gboolean is_folder = safeguard_cli_year_is_folder (path);

  if (!is_folder && safeguard_cli_has_ending (path, ".xlsx"))
    return save_workbook (command, path, asked, error);

  g_autoptr (SafeguardCliFiles) files = safeguard_cli_files_new (command, is_folder ? path : NULL);

  if (!is_folder)
    add_page (files, path, asked);
  else if (!add_pages (files, path, asked, error))
    return FALSE;

  return safeguard_cli_files_save (files, error);
}

gboolean
safeguard_cli_year_save_new (const SafeguardCommand *command,
                             const char *path,
                             SafeguardDayNumber on,
                             GError **error)
{
  g_autoptr (GError) cause = NULL;
  g_autoptr (GBytes) book = safeguard_year_write_new_workbook (
      (guint)safeguard_day_number_get_financial_year (on), &cause);

  return book != NULL ? safeguard_cli_save (command, path, book, SAFEGUARD_CLI_PUBLIC, error)
                      : safeguard_cli_explain_no_workbook (path, cause, error);
}
