/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-record-files-private.h"

#include <string.h>

#include "safeguard-compare-private.h"

static gboolean
is_record_name (const char *name)
{
  const char *ending = strrchr (name, '.');

  return ending != NULL
         && (g_ascii_strcasecmp (ending, ".json") == 0 || g_ascii_strcasecmp (ending, ".yaml") == 0
             || g_ascii_strcasecmp (ending, ".yml") == 0);
}

void
safeguard_record_files_add_folder (GPtrArray *files, const char *folder)
{
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  const char *name;

  if (dir == NULL)
    g_ptr_array_add (files, g_strdup (folder));
  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    if (name[0] != '.')
      g_ptr_array_add (names, g_strdup (name));
  g_ptr_array_sort (names, safeguard_compare_strings);
  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *path = g_build_filename (folder, names->pdata[i], NULL);

      /* A copy has no spare room. */
      if (is_record_name (names->pdata[i]))
        g_ptr_array_add (files, g_strdup (path));
      else if (g_file_test (path, G_FILE_TEST_IS_DIR)
               && !g_file_test (path, G_FILE_TEST_IS_SYMLINK))
        safeguard_record_files_add_folder (files, path);
    }
}
