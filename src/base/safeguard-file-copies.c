/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-file-copies-private.h"

#include "safeguard-output-system-private.h"
#include "safeguard-shown-private.h"

/* Matches the names of the unsaved files and drafts of @target. (transfer full) */
static GRegex *
match_leftovers (const char *target)
{
  g_autofree char *name = g_filename_display_basename (target);
  g_autofree char *escaped = g_regex_escape_string (name, -1);
  g_autofree char *pattern = g_strdup_printf (
      "^\\.?%s(\\.[0-9]+)?(\\" SAFEGUARD_UNSAVED_SUFFIX "|\\" SAFEGUARD_DRAFT_SUFFIX ")$", escaped);

  return g_regex_new (pattern, 0, 0, NULL);
}

/* Windows gives no inode numbers. */
static gboolean
is_link_to (const char *path, const GStatBuf *file)
{
  GStatBuf state;

  return file->st_nlink > 1 && file->st_ino != 0 && g_stat (path, &state) == 0
         && state.st_ino == file->st_ino && state.st_dev == file->st_dev;
}

static void
add_file (GStrvBuilder *copies, const char *path, const char *what)
{
  g_autofree char *name = g_filename_display_name (path);
  g_autofree char *shown = safeguard_shown_name (name);
  g_autofree char *line = g_strdup_printf ("%s (%s)", shown, what);

  g_strv_builder_add (copies, line);
}

/* Returns the number of hard links that it found. */
static guint
search_folder (GStrvBuilder *copies, const char *target, const GStatBuf *before)
{
  g_autofree char *folder = g_path_get_dirname (target);
  g_autoptr (GDir) names = g_dir_open (folder, 0, NULL);
  g_autoptr (GRegex) leftovers = match_leftovers (target);
  guint n_links = 0;

  if (names == NULL)
    add_file (copies, folder, "this folder could not be searched for copies");
  for (const char *name; names != NULL && (name = g_dir_read_name (names)) != NULL;)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      g_autofree char *valid = g_filename_display_name (name);

      if (is_link_to (path, before))
        {
          add_file (copies, path, "a hard link");
          n_links++;
        }
      else if (g_regex_match (leftovers, valid, 0, NULL))
        add_file (copies, path, "left by a failed save, so compare it with the record first");
    }

  return n_links;
}

static void
add_distant_links (GStrvBuilder *copies, guint n_links, const GStatBuf *before)
{
  g_autoptr (GString) line = g_string_new (NULL);

  g_string_printf (line, "%u hard link%s elsewhere on this drive", n_links,
                   n_links == 1 ? "" : "s");
  if (before->st_ino != 0)
    g_string_append_printf (line, " (inode %" G_GUINT64_FORMAT ")", (guint64)before->st_ino);
  g_strv_builder_add (copies, line->str);
}

GStrv
safeguard_file_list_copies (const char *path, const GStatBuf *before)
{
  g_autofree char *target = safeguard_path_follow_links (path);
  g_autoptr (GStrvBuilder) copies = g_strv_builder_new ();
  guint n_names = (guint)before->st_nlink, n_found = 1 + search_folder (copies, target, before);

  if (n_names > n_found)
    add_distant_links (copies, n_names - n_found, before);

  return g_strv_builder_end (copies);
}
