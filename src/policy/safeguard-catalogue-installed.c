/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the folders of installed packs, and gives each its priority. */
#include "safeguard-catalogue-private.h"

#include <string.h>

#include "safeguard-releases-private.h"

/* The file that gives the date of the published packs in its folder. */
#define VERSION_FILE "safeguard-packs.version"
#define MAX_LETTERS 20

static void
clear_folder (gpointer data)
{
  SafeguardPackFolder *folder = data;

  g_free (folder->path);
}

/* Older published packs must not undo the library's corrections. A version is a date with the year
 * first, so versions can be compared as strings. */
static gboolean
is_outdated (const char *version)
{
  return strcmp (version, safeguard_releases_get_own ()) < 0;
}

/* The version is shown in answers, so it must be valid. */
static gboolean
is_version (const char *text)
{
  gsize length = strlen (text);

  return length > 0 && length <= MAX_LETTERS && strspn (text, "0123456789.") == length;
}

static void
add_folder (GArray *folders, const char *path, SafeguardPrecedence precedence)
{
  g_autofree char *file = g_build_filename (path, VERSION_FILE, NULL);
  g_autofree char *version = NULL;
  gboolean is_published = g_file_get_contents (file, &version, NULL, NULL);
  SafeguardPackFolder folder
      = {g_strdup (path),
         is_published && is_outdated (g_strstrip (version)) ? SAFEGUARD_PRECEDENCE_OUTDATED
                                                            : precedence,
         is_published, NULL};

  if (is_published && is_version (version))
    folder.version = g_intern_string (version);
  g_array_append_val (folders, folder);
}

/* Adds one data folder. Its own packs take priority over the packages in its subfolders. Hidden
 * folders are skipped. */
static void
add_data_folder (GArray *folders, const char *data_folder)
{
  g_autofree char *path = g_build_filename (data_folder, "safeguard", "packs", NULL);
  g_autoptr (GDir) directory = g_path_is_absolute (path) ? g_dir_open (path, 0, NULL) : NULL;
  SafeguardPrecedence precedence = SAFEGUARD_PRECEDENCE_INSTALLED + 2 * folders->len;
  const char *name;

  if (directory == NULL)
    return;

  while ((name = g_dir_read_name (directory)) != NULL)
    {
      g_autofree char *inner = g_build_filename (path, name, NULL);

      if (*name != '.' && g_file_test (inner, G_FILE_TEST_IS_DIR))
        add_folder (folders, inner, precedence);
    }
  add_folder (folders, path, precedence + 1);
}

GArray *
safeguard_catalogue_find_folders (void)
{
  GArray *folders = g_array_new (FALSE, FALSE, sizeof (SafeguardPackFolder));
  const char *const *shared = g_get_system_data_dirs ();

  g_array_set_clear_func (folders, clear_folder);
  for (guint i = g_strv_length ((char **)shared); i > 0; i--)
    add_data_folder (folders, shared[i - 1]);
  add_data_folder (folders, g_get_user_data_dir ());

  return folders;
}
