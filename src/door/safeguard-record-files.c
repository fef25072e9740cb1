/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-record-files-private.h"

#include <glib/gstdio.h>
#include <string.h>

#include "safeguard-compare-private.h"
#include "safeguard-file-private.h"
#include "safeguard-stored-input-private.h"

/* Enough of a file to see whether it starts with a stored record. */
#define MAX_START_BYTES 4096

static gboolean
has_ending (const char *name, const char *ending)
{
  const char *own = strrchr (name, '.');

  return own != NULL && g_ascii_strcasecmp (own, ending) == 0;
}

/* JSON Lines can also be a fund's events or test cases, which are not records. */
static gboolean
may_have_records (const char *path)
{
  if (!has_ending (path, ".jsonl"))
    return has_ending (path, ".json") || has_ending (path, ".yaml") || has_ending (path, ".yml");

  g_autoptr (GBytes) start = g_file_test (path, G_FILE_TEST_IS_REGULAR)
                                 ? safeguard_file_read (path, MAX_START_BYTES, NULL)
                                 : NULL;

  return start == NULL || safeguard_bytes_are_stored_record (start);
}

/* Adds @folder to @seen. Returns FALSE if it was there already, under any name. */
static gboolean
visit (GHashTable *seen, const char *folder)
{
  GStatBuf about;

  /* Windows gives every file the number 0. */
  return g_stat (folder, &about) != 0 || about.st_ino == 0
         || g_hash_table_add (seen, g_strdup_printf ("%" G_GUINT64_FORMAT " %" G_GUINT64_FORMAT,
                                                     (guint64)about.st_dev, (guint64)about.st_ino));
}

static void
add_folder (GPtrArray *files, const char *folder, GHashTable *seen)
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
      if (may_have_records (path))
        g_ptr_array_add (files, g_strdup (path));
      else if (g_file_test (path, G_FILE_TEST_IS_DIR) && visit (seen, path))
        add_folder (files, path, seen);
    }
}

void
safeguard_record_files_add_folder (GPtrArray *files, const char *folder)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autofree char *above = g_canonicalize_filename (folder, NULL);

  /* A link to a folder that contains this one is not followed. */
  for (gsize length = G_MAXSIZE; strlen (above) < length;)
    {
      char *parent = g_path_get_dirname (above);

      visit (seen, above);
      length = strlen (above);
      g_free (above);
      above = parent;
    }
  add_folder (files, folder, seen);
}
