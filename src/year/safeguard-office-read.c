/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* From an office's files to its records, step by step. */
#include "safeguard-office-private.h"

#include "safeguard-file-private.h"
#include "safeguard-office-beside-private.h"

#include <string.h>

/* Folders in folders, as by year and by group. */
#define DEEPEST 4

static gboolean
is_mapping (const char *name)
{
  g_autofree char *base = g_path_get_basename (name);

  return g_ascii_strcasecmp (base, SAFEGUARD_YEAR_MAPPING) == 0;
}

static gboolean
is_beside (const char *name, GBytes *bytes)
{
  return safeguard_office_is_report (name) || safeguard_office_is_writing (name, bytes);
}

static void
for_known_tables (SafeguardOffice *self, void (*step) (SafeguardOffice *, SafeguardOfficeTable *))
{
  for (guint i = 0; i < self->tables->len && self->refusal == NULL; i++)
    {
      SafeguardOfficeTable *table = self->tables->pdata[i];

      if (table->kind != NULL && !table->is_left_out)
        step (self, table);
    }
}

static void
find_tables (SafeguardOffice *self)
{
  safeguard_office_survey_days (self);
  for (guint i = 0; i < self->sheets->len && self->refusal == NULL; i++)
    safeguard_office_find_tables (self, self->sheets->pdata[i]);
  for (guint i = 0; i < self->tables->len; i++)
    safeguard_office_tidy_rows (self, self->tables->pdata[i]);
}

/* "Plan name | ...", "Date of export | ...": what an export says of itself above its table. */
static gboolean
is_preamble (const GPtrArray *tables, guint i)
{
  const SafeguardOfficeTable *table = tables->pdata[i],
                             *next = i + 1 < tables->len ? tables->pdata[i + 1] : NULL;

  return table->kind == NULL && table->columns->len == 2 && table->rows->len < 8 && next != NULL
         && next->sheet == table->sheet && next->kind != NULL
         && (i == 0 || ((SafeguardOfficeTable *)tables->pdata[i - 1])->sheet != table->sheet);
}

static gboolean
explains_colours (const SafeguardOfficeTable *table)
{
  guint n = 0;

  SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeRow, row, table->rows)
    SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeColumn, column, table->columns)
      n += safeguard_office_says ("colour", safeguard_office_cell (row, column->index)) ? 1 : 0;

  return table->kind == NULL && table->columns->len <= 3 && table->rows->len <= 6
         && n >= MAX (table->rows->len, 2);
}

static void
tell_tables (SafeguardOffice *self)
{
  for (guint i = 0; i < self->tables->len; i++)
    {
      const SafeguardOfficeTable *table = self->tables->pdata[i];
      SafeguardCellPlace at = safeguard_office_table_place (table, NULL);

      if (table->is_left_out || is_preamble (self->tables, i) || explains_colours (table))
        continue;
      if (table->kind != NULL)
        g_array_append_vals (self->records->sources,
                             &(SafeguardYearSource){at, table->kind->name, table->n_records}, 1);
      else
        safeguard_office_warn (self, at,
                               "the table is not recognised by its headings, and is left out");
      if (table->kind == NULL || table->rival != NULL)
        safeguard_office_ask_kind (self, table);
    }
}

static void
read_records (SafeguardOffice *self)
{
  for_known_tables (self, safeguard_office_leave_out_scale);
  for_known_tables (self, safeguard_office_place_names);
  safeguard_office_read_agencies (self);
  safeguard_office_read_groups (self);
  safeguard_office_learn_agencies (self);
  for_known_tables (self, safeguard_office_place_columns);
  for_known_tables (self, safeguard_office_fill_rows);
  for_known_tables (self, safeguard_office_find_group_of);
  safeguard_office_leave_out_copies (self);
  /* Actions come from meetings, audits and reviews, and are dated by them. */
  safeguard_office_read_meetings (self);
  safeguard_office_read_logs (self);
  safeguard_office_read_actions (self);
  safeguard_office_read_risks (self);
  safeguard_office_read_figures (self);
  safeguard_office_read_training (self);
  safeguard_office_read_fund (self);
  safeguard_office_finish_groups (self);
  tell_tables (self);
}

static void
refuse_nothing (const SafeguardYearRecords *records, GError **error)
{
  const SafeguardYearRemark *why = records->remarks->len > 0
                                       ? &g_array_index (records->remarks, SafeguardYearRemark, 0)
                                       : NULL;
  gboolean is_fault = why != NULL && why->kind == SAFEGUARD_YEAR_REMARK_FAULT;

  const SafeguardPlace place = {.source = why != NULL ? why->at.file : NULL};
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_WRONG_VALUE, &place,
      is_fault ? why->says
               : "found no records, expected a table with headings, such as Action, Owner and Due",
      "Name the office's workbook, or its folder of CSV files. safeguard year --new FILE.xlsx "
      "writes a workbook to begin with.");

  safeguard_error_set_issue (error, issue);
}

/* @unread, which may be NULL, has the name of each file that could not be opened, and why. */
static SafeguardYearRecords *
read_office (GBytes *const *files,
             const char *const *names,
             const GPtrArray *unread,
             GError **error)
{
  g_autoptr (SafeguardOffice) self = safeguard_office_new ();
  gsize n_bytes = 0;

  for (guint i = 0; unread != NULL && i < unread->len; i += 2)
    safeguard_office_warn (self,
                           (SafeguardCellPlace){safeguard_office_keep (self, unread->pdata[i])},
                           unread->pdata[i + 1]);
  for (guint i = 0; files[i] != NULL && self->refusal == NULL; i++)
    {
      g_autofree char *valid = g_utf8_make_valid (*names[i] != '\0' ? names[i] : "file", -1);
      const char *name = safeguard_office_keep (self, valid);

      n_bytes += g_bytes_get_size (files[i]);
      if (i == SAFEGUARD_OFFICE_MAX_FILES)
        safeguard_office_refuse (self, name, "files among them", SAFEGUARD_OFFICE_MAX_FILES);
      else if (n_bytes > SAFEGUARD_OFFICE_MAX_BYTES)
        safeguard_office_refuse (self, name, "bytes", SAFEGUARD_OFFICE_MAX_BYTES);
      /* Of an action log in Word it has to be said that it was not read. */
      else if (!is_beside (name, files[i])
               || (safeguard_office_is_document (name)
                   && !safeguard_office_is_always_written (name)))
        (is_mapping (name) ? safeguard_office_read_mapping : safeguard_office_add_file) (self, name,
                                                                                         files[i]);
    }
  if (self->refusal == NULL)
    find_tables (self);
  if (self->refusal == NULL)
    read_records (self);
  if (self->refusal != NULL)
    g_propagate_error (error, g_steal_pointer (&self->refusal));
  else if (self->records->sources->len == 0 && self->records->questions->len == 0)
    refuse_nothing (self->records, error);
  else
    return g_steal_pointer (&self->records);

  return NULL;
}

SafeguardYearRecords *
safeguard_year_records_read (GBytes *const *files, const char *const *names, GError **error)
{
  return read_office (files, names, NULL, error);
}

/* --- files and folders */

typedef struct
{
  GPtrArray *files, *names, *unread;
  gsize n_bytes;
  GPtrArray *beside, *beside_names; /* NULL: tables alone are asked for */
  gboolean has_mapping;
} Gathered;

static gboolean
is_full (const Gathered *self)
{
  return self->files->len > SAFEGUARD_OFFICE_MAX_FILES
         || self->n_bytes > SAFEGUARD_OFFICE_MAX_BYTES;
}

static gboolean
add_file (Gathered *self, const char *path, const char *name, GError **error)
{
  if (is_full (self) || (is_mapping (name) && self->has_mapping))
    return TRUE;

  GBytes *bytes = safeguard_file_read (path, SAFEGUARD_OFFICE_MAX_BYTES + 1 - self->n_bytes, error);

  if (bytes == NULL)
    return FALSE;
  self->has_mapping |= is_mapping (name);
  self->n_bytes += g_bytes_get_size (bytes);
  g_ptr_array_add (self->files, bytes);
  g_ptr_array_add (self->names, g_strdup (name));

  return TRUE;
}

/* Most documents are minutes and the like, which are never looked into: so they are mapped, and
 * count towards no limit. One that cannot be opened is empty. */
static void
add_unread (Gathered *self, const char *path, const char *name)
{
  g_autoptr (GMappedFile) file
      = g_file_test (path, G_FILE_TEST_IS_REGULAR) ? g_mapped_file_new (path, FALSE, NULL) : NULL;

  g_ptr_array_add (self->beside,
                   file != NULL ? g_mapped_file_get_bytes (file) : g_bytes_new (NULL, 0));
  g_ptr_array_add (self->beside_names, g_strdup (name));
}

static gboolean
has_tables (const char *name)
{
  static const char *const endings[]
      = {".xlsx", ".xlsm", ".xls", ".ods", ".csv", ".tsv", ".txt", NULL};
  g_autofree char *small = g_ascii_strdown (name, -1);
  const char *ending = strrchr (small, '.');

  return ending != NULL && g_strv_contains (endings, ending) && !is_mapping (name);
}

static int
compare_names (gconstpointer a, gconstpointer b)
{
  return strcmp (*(const char *const *)a, *(const char *const *)b);
}

static void
add_folder (Gathered *self, const char *folder, guint depth)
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
        add_folder (self, path, depth + 1);
      /* Further down, Police.docx may be what the police wrote of a child. */
      else if (self->beside != NULL && safeguard_office_is_document (path)
               && (depth == 1 || safeguard_office_is_always_written (path)))
        add_unread (self, path, names->pdata[i]);
      else if ((has_tables (names->pdata[i])
                || (self->beside != NULL && safeguard_office_is_json (names->pdata[i])))
               && (!g_file_test (path, G_FILE_TEST_IS_REGULAR)
                   || !add_file (self, path, names->pdata[i], NULL)))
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
    if (is_mapping (*path))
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
  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *its = g_build_filename (folder, names->pdata[i], NULL);

      if (safeguard_office_is_document (its) || !g_file_test (its, G_FILE_TEST_IS_REGULAR)
          || !add_file (self, its, names->pdata[i], NULL))
        add_unread (self, its, names->pdata[i]);
    }
}

static void
find_beside (Gathered *self, const char *const *paths)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  guint n_named = self->files->len;

  for (guint i = 0; i < n_named; i++)
    g_hash_table_add (seen, g_strdup (self->names->pdata[i]));
  for (; *paths != NULL; paths++)
    if (!g_file_test (*paths, G_FILE_TEST_IS_DIR) && !safeguard_office_is_report (*paths))
      add_neighbours (self, *paths, seen);
  for (guint i = 0; i < self->files->len; i++)
    if (safeguard_office_is_json (self->names->pdata[i])
        || is_beside (self->names->pdata[i], self->files->pdata[i]))
      {
        g_ptr_array_add (self->beside, g_bytes_ref (self->files->pdata[i]));
        g_ptr_array_add (self->beside_names, g_strdup (self->names->pdata[i]));
      }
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
  return safeguard_year_records_read_beside (paths, NULL, NULL, error);
}

SafeguardYearRecords *
safeguard_year_records_read_beside (const char *const *paths,
                                    GPtrArray *beside,
                                    GPtrArray *beside_names,
                                    GError **error)
{
  g_autoptr (GPtrArray) files = g_ptr_array_new_with_free_func ((GDestroyNotify)g_bytes_unref);
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) unread = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *mapping = safeguard_year_find_mapping (paths);
  Gathered gathered = {files, names, unread, .beside = beside, .beside_names = beside_names};

  for (const char *const *path = paths; *path != NULL; path++)
    {
      g_autofree char *name = g_path_get_basename (*path);

      if (g_file_test (*path, G_FILE_TEST_IS_DIR))
        add_folder (&gathered, *path, 1);
      else if (!add_file (&gathered, *path, name, error))
        return NULL;
    }
  if (g_file_test (mapping, G_FILE_TEST_IS_REGULAR)
      && !add_file (&gathered, mapping, SAFEGUARD_YEAR_MAPPING, error))
    return NULL;
  if (beside != NULL)
    find_beside (&gathered, paths);
  g_ptr_array_add (files, NULL);

  return read_office ((GBytes *const *)files->pdata, (const char *const *)names->pdata, unread,
                      error);
}
