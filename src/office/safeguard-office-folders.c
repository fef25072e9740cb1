/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds a business unit's files in the files and folders that someone has named. */
#include "safeguard-office-private.h"

#include "safeguard-file-private.h"
#include "safeguard-office-beside-private.h"

#include <string.h>

/* Folders in folders, as by year and by group. */
#define DEEPEST 4

typedef struct
{
  GPtrArray *files, *names, *folders, *unread;
  gsize n_bytes;
  SafeguardOfficeBeside *beside; /* NULL: tables alone are asked for */
  gboolean has_mapping;
  const char *top; /* the folder whose texts may be published; may be NULL */
} Gathered;

static gboolean
is_full (const Gathered *self)
{
  return self->files->len > SAFEGUARD_OFFICE_MAX_FILES
         || self->n_bytes > SAFEGUARD_OFFICE_MAX_BYTES;
}

static gboolean
add_file (Gathered *self, const char *path, const char *name, const char *found_in, GError **error)
{
  if (is_full (self) || (safeguard_office_is_mapping (name) && self->has_mapping))
    return TRUE;

  GBytes *bytes = safeguard_file_read (path, SAFEGUARD_OFFICE_MAX_BYTES + 1 - self->n_bytes, error);

  if (bytes == NULL)
    return FALSE;
  self->has_mapping |= safeguard_office_is_mapping (name);
  self->n_bytes += g_bytes_get_size (bytes);
  g_ptr_array_add (self->files, bytes);
  g_ptr_array_add (self->names, g_strdup (name));
  g_ptr_array_add (self->folders, g_strdup (found_in));

  return TRUE;
}

/* Takes @bytes. */
static void
add_beside (Gathered *self, GBytes *bytes, const char *name, const char *found_in)
{
  g_ptr_array_add (self->beside->files, bytes);
  g_ptr_array_add (self->beside->names, g_strdup (name));
  g_ptr_array_add (self->beside->folders, g_strdup (found_in));
}

/* Most documents are minutes and the like, which are never looked into: so they are mapped, and
 * count towards no limit. One that cannot be opened is empty. */
static void
add_unread (Gathered *self, const char *path, const char *name, const char *found_in)
{
  g_autoptr (GMappedFile) file
      = g_file_test (path, G_FILE_TEST_IS_REGULAR) ? g_mapped_file_new (path, FALSE, NULL) : NULL;

  safeguard_file_note_input (path);
  add_beside (self, file != NULL ? g_mapped_file_get_bytes (file) : g_bytes_new (NULL, 0), name,
              found_in);
}

static gboolean
has_tables (const char *name)
{
  static const char *const endings[]
      = {".xlsx", ".xlsm", ".xls", ".ods", ".csv", ".tsv", ".txt", NULL};
  g_autofree char *small = g_ascii_strdown (name, -1);
  const char *ending = strrchr (small, '.');

  return ending != NULL && g_strv_contains (endings, ending) && !safeguard_office_is_mapping (name);
}

static int
compare_names (gconstpointer a, gconstpointer b)
{
  return strcmp (*(const char *const *)a, *(const char *const *)b);
}

static void
add_folder (Gathered *self, const char *folder, const char *found_in, guint depth)
{
  g_autoptr (GError) failure = NULL;
  g_autoptr (GDir) dir = g_dir_open (folder, 0, &failure);
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  const char *found;

  if (dir == NULL)
    {
      g_ptr_array_add (self->unread, g_filename_display_basename (folder));
      g_ptr_array_add (self->unread, g_strdup ("the folder cannot be opened"));
      return;
    }
  /* A spreadsheet keeps "~$Book.xlsx" while it has the book open. */
  while ((found = g_dir_read_name (dir)) != NULL)
    if (*found != '.' && *found != '~')
      g_ptr_array_add (names, g_strdup (found));
  g_ptr_array_sort (names, compare_names);
  for (guint i = 0; i < names->len && !is_full (self); i++)
    {
      g_autofree char *path = g_build_filename (folder, names->pdata[i], NULL);

      if (g_file_test (path, G_FILE_TEST_IS_DIR) && depth < DEEPEST
          && !g_file_test (path, G_FILE_TEST_IS_SYMLINK))
        {
          g_autofree char *below = g_strconcat (found_in, "/", names->pdata[i], NULL);

          add_folder (self, path, below, depth + 1);
        }
      /* No document in a subfolder is published, but the report says so of a foreword. */
      else if (self->beside != NULL && safeguard_office_is_document (path)
               && (depth == 1 || safeguard_office_is_always_written (path)))
        add_unread (self, path, names->pdata[i], found_in);
      else if ((has_tables (names->pdata[i])
                || (self->beside != NULL && safeguard_office_is_json (names->pdata[i])))
               && (!g_file_test (path, G_FILE_TEST_IS_REGULAR)
                   || !add_file (self, path, names->pdata[i], found_in, NULL)))
        {
          g_ptr_array_add (self->unread, g_filename_display_name (names->pdata[i]));
          g_ptr_array_add (self->unread, g_strdup ("the file cannot be opened, and is left out"));
        }
    }
}

char *
safeguard_year_find_mapping (const char *const *paths)
{
  g_autofree char *first = NULL;

  for (const char *const *path = paths; *path != NULL; path++)
    if (safeguard_office_is_mapping (*path))
      return g_strdup (*path);
  for (; *paths != NULL; paths++)
    {
      g_autofree char *folder = g_file_test (*paths, G_FILE_TEST_IS_DIR)
                                    ? g_strdup (*paths)
                                    : g_path_get_dirname (*paths);
      g_autofree char *mapping = g_build_filename (folder, SAFEGUARD_YEAR_MAPPING, NULL);

      if (g_file_test (mapping, G_FILE_TEST_IS_REGULAR))
        return g_steal_pointer (&mapping);
      if (first == NULL)
        first = g_steal_pointer (&mapping);
    }

  return first != NULL ? g_steal_pointer (&first) : g_strdup (SAFEGUARD_YEAR_MAPPING);
}

/* Last year's report may be kept anywhere. */
static gboolean
has_neighbours (const char *path)
{
  return !g_file_test (path, G_FILE_TEST_IS_DIR) && !safeguard_office_is_report (path);
}

/* Both paths are canonical. GFile is avoided, because it would add much of GIO to the web build. */
static gboolean
is_inside (const char *folder, const char *other)
{
  gsize length = strlen (other);

  return g_str_has_prefix (folder, other) && folder[length] != '\0'
         && (G_IS_DIR_SEPARATOR (folder[length]) || G_IS_DIR_SEPARATOR (other[length - 1]));
}

static guint
count_tables (const char *path, guint depth)
{
  g_autofree char *small = g_ascii_strdown (path, -1);
  g_autoptr (GDir) dir = depth <= DEEPEST ? g_dir_open (path, 0, NULL) : NULL;
  guint n = dir == NULL && !g_str_has_suffix (small, ".txt")
            && (has_tables (path) || safeguard_office_is_json (path));

  for (const char *name; dir != NULL && (name = g_dir_read_name (dir)) != NULL;)
    {
      g_autofree char *inside = g_build_filename (path, name, NULL);

      n += count_tables (inside, depth + 1);
    }

  return n;
}

/* A named folder itself, or the folder of a named file; NULL for last year's report. (transfer
 * full) */
static char *
find_folder (const char *path)
{
  g_autofree char *folder = has_neighbours (path) ? g_path_get_dirname (path) : g_strdup (path);

  return g_file_test (folder, G_FILE_TEST_IS_DIR) ? g_canonicalize_filename (folder, NULL) : NULL;
}

/* A wildcard may name a child's folder beside the records, so only one folder is the top folder. It
 * is the one that the most tables come from, among those that are not inside another. A folder that
 * is named first may be inside that of a file, as in "report office extra.csv". (transfer full) */
static char *
find_top_folder (const char *const *paths)
{
  g_autoptr (GPtrArray) folders = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GHashTable) counts = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) named = g_hash_table_new (g_str_hash, g_str_equal);
  const char *top = NULL, *first = NULL;

  if (paths[0] != NULL && paths[1] == NULL)
    return find_folder (paths[0]);
  for (const char *const *path = paths; *path != NULL; path++)
    {
      char *folder = find_folder (*path);

      if (folder == NULL)
        continue;

      guint n = GPOINTER_TO_UINT (g_hash_table_lookup (counts, folder)) + count_tables (*path, 1);

      g_ptr_array_add (folders, folder);
      g_hash_table_insert (counts, folder, GUINT_TO_POINTER (n));
      if (!has_neighbours (*path))
        g_hash_table_add (named, folder);
      if (path == paths && !has_neighbours (*path))
        first = folder;
    }
  for (guint i = 0; i < folders->len; i++)
    {
      const char *folder = folders->pdata[i];
      gboolean wins = top == NULL
                      || GPOINTER_TO_UINT (g_hash_table_lookup (counts, folder))
                             > GPOINTER_TO_UINT (g_hash_table_lookup (counts, top));

      for (guint j = 0; wins && j < folders->len; j++)
        wins = !is_inside (folder, folders->pdata[j])
               || (folder == first && !g_hash_table_contains (named, folders->pdata[j]));
      if (wins)
        top = folder;
    }

  return g_strdup (top);
}

/* As SafeguardOfficeBeside has it. (transfer full) */
static char *
describe_folder (const Gathered *self, const char *folder)
{
  g_autofree char *whole = g_canonicalize_filename (folder, NULL);
  g_autofree char *name = g_strdelimit (g_path_get_basename (whole), "/", '.');

  return g_strconcat (g_strcmp0 (whole, self->top) == 0 ? "" : "./", name, NULL);
}

/* Of the files in the folder of @path, the texts and reports that were not read yet. @seen has the
 * folders, and the names of the files. */
static void
add_neighbours (Gathered *self, const char *path, GHashTable *seen)
{
  g_autofree char *folder = g_path_get_dirname (path);
  g_autoptr (GDir) dir = g_hash_table_add (seen, g_strconcat (folder, "/", NULL))
                             ? g_dir_open (folder, 0, NULL)
                             : NULL;
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  const char *found;

  while (dir != NULL && (found = g_dir_read_name (dir)) != NULL)
    if (*found != '.' && *found != '~' && !g_hash_table_contains (seen, found)
        && (g_str_has_suffix (found, ".txt") || g_str_has_suffix (found, ".TXT")
            || safeguard_office_is_report (found) || safeguard_office_is_document (found)))
      g_ptr_array_add (names, g_strdup (found));
  g_ptr_array_sort (names, compare_names);

  g_autofree char *found_in = names->len > 0 ? describe_folder (self, folder) : NULL;

  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *its = g_build_filename (folder, names->pdata[i], NULL);

      if (safeguard_office_is_document (its) || !g_file_test (its, G_FILE_TEST_IS_REGULAR)
          || !add_file (self, its, names->pdata[i], found_in, NULL))
        add_unread (self, its, names->pdata[i], found_in);
    }
}

static void
find_beside (Gathered *self, const char *const *paths)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  guint n_named = self->files->len;

  for (guint i = 0; i < n_named; i++)
    if (strchr (self->folders->pdata[i], '/') == NULL)
      g_hash_table_add (seen, g_strdup (self->names->pdata[i]));
  for (const char *const *path = paths; *path != NULL; path++)
    if (has_neighbours (*path))
      add_neighbours (self, *path, seen);
  for (guint i = 0; i < self->files->len; i++)
    if (safeguard_office_is_json (self->names->pdata[i])
        || safeguard_office_is_beside (self->names->pdata[i], self->files->pdata[i]))
      add_beside (self, g_bytes_ref (self->files->pdata[i]), self->names->pdata[i],
                  self->folders->pdata[i]);
  g_ptr_array_set_size (self->files, (int)n_named);
  for (guint i = n_named; i-- > 0;)
    if (safeguard_office_is_json (self->names->pdata[i]))
      {
        g_ptr_array_remove_index (self->files, i);
        g_ptr_array_remove_index (self->names, i);
      }
}

SafeguardYearRecords *
safeguard_year_records_read_paths (const char *const *paths, GError **error)
{
  return safeguard_year_records_read_beside (paths, NULL, error);
}

SafeguardYearRecords *
safeguard_year_records_read_beside (const char *const *paths,
                                    SafeguardOfficeBeside *beside,
                                    GError **error)
{
  g_autoptr (GPtrArray) files = g_ptr_array_new_with_free_func ((GDestroyNotify)g_bytes_unref);
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) unread = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *mapping = safeguard_year_find_mapping (paths);
  g_autoptr (GPtrArray) folders = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *top = beside != NULL ? find_top_folder (paths) : NULL;
  Gathered gathered = {files, names, folders, unread, .beside = beside, .top = top};

  for (const char *const *path = paths; *path != NULL; path++)
    {
      gboolean is_folder = g_file_test (*path, G_FILE_TEST_IS_DIR);
      g_autofree char *name
          = is_folder ? describe_folder (&gathered, *path) : g_path_get_basename (*path);

      if (is_folder)
        add_folder (&gathered, *path, name, 1);
      else if (!add_file (&gathered, *path, name, "", error))
        return NULL;
    }
  if (g_file_test (mapping, G_FILE_TEST_IS_REGULAR)
      && !add_file (&gathered, mapping, SAFEGUARD_YEAR_MAPPING, "", error))
    return NULL;
  if (beside != NULL)
    find_beside (&gathered, paths);
  g_ptr_array_add (files, NULL);

  return safeguard_office_read_files ((GBytes *const *)files->pdata,
                                      (const char *const *)names->pdata, unread, error);
}
