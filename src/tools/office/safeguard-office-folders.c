/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds a business unit's files in the files and folders that someone has named. */
#include "safeguard-office-files-private.h"

#include "loader/safeguard-loader-private.h"
#include "safeguard-file-private.h"
#include "safeguard-office-formats-private.h"
#include "safeguard-office-report-files-private.h"
#include "safeguard-seal-private.h"

#include <glib/gstdio.h>
#include <string.h>

/* R_OK, which Windows does not define. */
#define MAY_READ 4
/* Further Word documents are named as not read, so that they never stop the trackers being read. */
#define MAX_WORD_FILES 500
#define MAX_WORD_BYTES (128 * 1024 * 1024)

typedef struct
{
  GPtrArray *files;
  gboolean for_report;
  const char *top;      /* the folder whose texts may be published; may be NULL */
  const char *found_in; /* the folder that is being walked, from describe_folder() */
  guint n_tables, n_word_files, n_others;
  gint64 n_word_bytes;
  gboolean has_concern;
} Search;

static gboolean
has_tables (const char *name)
{
  return safeguard_office_is_table_file (name) && !safeguard_office_is_mapping (name);
}

static gboolean
is_readable (const char *path)
{
  return g_file_test (path, G_FILE_TEST_IS_REGULAR) && g_access (path, MAY_READ) == 0;
}

/* A file that cannot be opened is added without its path, so it is read as empty. */
static void
add_report_attachment (Search *self, const char *path, const char *name, const char *found_in)
{
  safeguard_office_files_add (self->files, SAFEGUARD_OFFICE_FILE_BESIDE,
                              is_readable (path) ? path : NULL, NULL, name, found_in);
}

static void
add_found (Search *self, const char *path, const char *name, const char *found_in)
{
  gboolean can_read = is_readable (path);

  safeguard_office_files_add (
      self->files, can_read ? SAFEGUARD_OFFICE_FILE_RECORDS : SAFEGUARD_OFFICE_FILE_UNREAD, path,
      NULL, name, found_in);
  self->n_tables += can_read && has_tables (name);
}

/* The year leaves concerns out, and must say so. One file is enough for that. It is not named,
 * because the name may be a child's. */
static void
add_records (Search *self, const SafeguardFolderEntry *entry, const char *found_in)
{
  if (entry->content == SAFEGUARD_FILE_CONCERNS)
    {
      if (!self->has_concern)
        add_found (self, entry->path, "concerns about children", found_in);
      self->has_concern = TRUE;
    }
  /* A text file is read in any case, because it may be a table. */
  else if (entry->is_misnamed && !has_tables (entry->name))
    safeguard_office_files_add (self->files, SAFEGUARD_OFFICE_FILE_MISNAMED, entry->path, NULL,
                                entry->name, found_in);
  else
    add_found (self, entry->path, entry->name, found_in);
}

static void
add_unread (Search *self, const char *path, const char *name, const char *found_in)
{
  /* A broken link may have led to a folder. */
  gboolean is_folder = g_file_test (path, G_FILE_TEST_IS_DIR)
                       || (strchr (name, '.') == NULL && !g_file_test (path, G_FILE_TEST_EXISTS));
  g_autofree char *shown = g_strconcat (name, is_folder ? "/" : "", (char *)NULL);

  safeguard_office_files_add (self->files, SAFEGUARD_OFFICE_FILE_UNREAD, path, NULL, shown,
                              found_in);
}

static void
add_word_file (Search *self, const char *path, const char *name, const char *found_in)
{
  GStatBuf about;

  if (self->n_word_files == MAX_WORD_FILES || g_stat (path, &about) != 0
      || about.st_size > MAX_WORD_BYTES - self->n_word_bytes)
    {
      add_unread (self, path, name, found_in);
      return;
    }
  self->n_word_files++;
  self->n_word_bytes += about.st_size;
  add_found (self, path, name, found_in);
}

static gboolean
is_generated_page (const char *path)
{
  g_autoptr (GBytes) bytes = g_str_has_suffix (path, ".html") || g_str_has_suffix (path, ".svg")
                                 ? safeguard_file_peek (path, SAFEGUARD_OFFICE_MAX_BYTES)
                                 : NULL;

  return bytes != NULL && safeguard_seal_verify (bytes) != SAFEGUARD_SEAL_NONE;
}

static gboolean
add_entry (const SafeguardFolderEntry *entry, gpointer data)
{
  Search *self = data;
  const char *path = entry->path, *name = entry->name;
  g_autofree char *found_in = g_strconcat (self->found_in, entry->subfolder, NULL);
  gboolean is_written = safeguard_office_is_always_written (name);

  if (entry->content == SAFEGUARD_FILE_DAMAGED && !entry->can_read && !is_written)
    add_unread (self, path, name, found_in);
  else if (entry->content != SAFEGUARD_FILE_OTHER && entry->can_read)
    add_records (self, entry, found_in);
  else if (safeguard_office_is_temporary_file (name) || is_generated_page (path))
    self->n_others++;
  else if (safeguard_office_is_word_file (name) && !is_written)
    add_word_file (self, path, name, found_in);
  /* Documents in subfolders are never published. A foreword there is still added, so that the
   * report can say that it was left out. */
  else if (self->for_report && safeguard_office_is_document (name)
           && (*entry->subfolder == '\0' || is_written))
    add_report_attachment (self, path, name, found_in);
  else if (has_tables (name) || (self->for_report && safeguard_office_is_json (name)))
    add_found (self, path, name, found_in);
  else if (is_written || safeguard_record_file_has_extension (name)
           || (self->for_report
               && (safeguard_office_is_document (name)
                   || !safeguard_office_may_have_actions (name))))
    self->n_others++;
  else if (!safeguard_office_is_mapping (name))
    add_unread (self, path, name, found_in);

  /* One table too many is enough for the importer to reject the files. */
  return self->n_tables <= SAFEGUARD_OFFICE_MAX_FILES;
}

/* The paths around which other files are looked for. Ends in NULL. (transfer container) */
static const char **
list_paths (const GPtrArray *given, gboolean for_report)
{
  const char **paths = g_new0 (const char *, given->len + 1);

  for (guint i = 0, n = 0; i < given->len; i++)
    {
      const SafeguardOfficeFile *file = given->pdata[i];

      if (file->path != NULL && file->role == SAFEGUARD_OFFICE_FILE_RECORDS
          && !(for_report && safeguard_office_is_census (file->name)))
        paths[n++] = file->path;
    }

  return paths;
}

static char *
find_mapping (const char *const *paths)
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

  return g_steal_pointer (&first);
}

char *
safeguard_office_files_find_mapping (const GPtrArray *given)
{
  g_autofree const char **paths = list_paths (given, FALSE);

  return find_mapping (paths);
}

/* Whether @path is a file whose folder may have other files for the report. Last year's report does
 * not count, because it may be kept anywhere. */
static gboolean
needs_folder_search (const char *path)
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

static gboolean
count_table (const SafeguardFolderEntry *entry, gpointer n_tables)
{
  g_autofree char *small = g_ascii_strdown (entry->path, -1);

  *(guint *)n_tables += !g_str_has_suffix (small, ".txt")
                        && (has_tables (entry->path) || safeguard_office_is_json (entry->path));

  return TRUE;
}

static guint
count_tables (const char *path)
{
  guint n = 0;

  if (g_file_test (path, G_FILE_TEST_IS_DIR))
    safeguard_folder_walk (path, count_table, &n);
  else
    count_table (&(SafeguardFolderEntry){path}, &n);

  return n;
}

/* A named folder itself, or the folder of a named file; NULL for last year's report. (transfer
 * full) */
static char *
find_folder (const char *path)
{
  g_autofree char *folder
      = needs_folder_search (path) ? g_path_get_dirname (path) : g_strdup (path);

  return g_file_test (folder, G_FILE_TEST_IS_DIR) ? g_canonicalize_filename (folder, NULL) : NULL;
}

/* Finds the top folder, whose texts may be published. There is only one, because a wildcard could
 * also match a folder about a child. It is the folder with the most tables, among those that are
 * not inside another. A folder that is named first still counts if it is only inside the folder of
 * a named file, as in "report office extra.csv". (transfer full) */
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

      guint n = GPOINTER_TO_UINT (g_hash_table_lookup (counts, folder)) + count_tables (*path);

      g_ptr_array_add (folders, folder);
      g_hash_table_insert (counts, folder, GUINT_TO_POINTER (n));
      if (!needs_folder_search (*path))
        g_hash_table_add (named, folder);
      if (path == paths && !needs_folder_search (*path))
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

/* The name of @folder, for SafeguardOfficeFile.folder. It starts with "./" unless it is the top
 * folder. (transfer full) */
static char *
describe_folder (const Search *self, const char *folder)
{
  g_autofree char *whole = g_canonicalize_filename (folder, NULL);
  g_autofree char *name = g_strdelimit (g_path_get_basename (whole), "/", '.');

  return g_strconcat (g_strcmp0 (whole, self->top) == 0 ? "" : "./", name, NULL);
}

/* Adds the texts and reports in the folder of @path. @seen has the folders that have been searched,
 * and the names of the files that are already known. */
static void
add_neighbours (Search *self, const char *path, GHashTable *seen)
{
  g_autofree char *folder = g_path_get_dirname (path);
  g_autoptr (GPtrArray) names = g_hash_table_add (seen, g_strconcat (folder, "/", NULL))
                                    ? safeguard_folder_list (folder)
                                    : NULL;
  g_autofree char *found_in = names != NULL ? describe_folder (self, folder) : NULL;

  for (guint i = 0; names != NULL && i < names->len; i++)
    {
      const char *name = names->pdata[i];
      g_autofree char *neighbour = g_build_filename (folder, name, NULL);

      if (!g_hash_table_contains (seen, name)
          && (g_str_has_suffix (name, ".txt") || g_str_has_suffix (name, ".TXT")
              || safeguard_office_is_report (name) || safeguard_office_is_document (name)))
        add_report_attachment (self, neighbour, name, found_in);
    }
}

static void
add_all_neighbours (Search *self, const char *const *paths)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < self->files->len; i++)
    {
      const SafeguardOfficeFile *file = self->files->pdata[i];

      if (file->role == SAFEGUARD_OFFICE_FILE_RECORDS && strchr (file->folder, '/') == NULL)
        g_hash_table_add (seen, g_strdup (file->name));
    }
  for (; *paths != NULL; paths++)
    if (needs_folder_search (*paths))
      add_neighbours (self, *paths, seen);
}

GPtrArray *
safeguard_office_files_find (const GPtrArray *given, gboolean for_report)
{
  g_autofree const char **paths = list_paths (given, for_report);
  g_autofree char *top = for_report ? find_top_folder (paths) : NULL;
  g_autofree char *mapping = find_mapping (paths);
  Search search = {safeguard_office_files_new (), for_report, top};
  gboolean has_mapping = FALSE;

  for (guint i = 0; i < given->len; i++)
    {
      const SafeguardOfficeFile *file = given->pdata[i];
      gboolean is_records = file->role == SAFEGUARD_OFFICE_FILE_RECORDS;
      gboolean is_mapping = is_records && safeguard_office_is_mapping (file->name);

      if (is_records && file->path != NULL && g_file_test (file->path, G_FILE_TEST_IS_DIR))
        {
          g_autofree char *found_in = describe_folder (&search, file->path);

          search.found_in = found_in;
          safeguard_folder_walk (file->path, add_entry, &search);
          continue;
        }
      /* A wildcard may name the mappings of several folders. */
      if (is_mapping && has_mapping && file->path != NULL)
        continue;

      SafeguardOfficeFile *copy = safeguard_office_files_add (
          search.files, file->role, file->path, file->bytes, file->name, file->folder);

      copy->position = (int)i;
      has_mapping |= is_mapping;
    }
  if (!has_mapping && mapping != NULL && g_file_test (mapping, G_FILE_TEST_IS_REGULAR))
    safeguard_office_files_add (search.files, SAFEGUARD_OFFICE_FILE_RECORDS, mapping, NULL,
                                SAFEGUARD_YEAR_MAPPING, "");
  if (for_report)
    add_all_neighbours (&search, paths);
  safeguard_office_files_add_others (search.files, search.n_others);

  return search.files;
}
