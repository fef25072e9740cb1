/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gathers the files of a list or a request from a caller's inputs and folders. */
#include "safeguard-loader-private.h"

#include "safeguard-fund-text-private.h"
#include "safeguard-input-private.h"
#include "safeguard-issue-remedy-private.h"

/* No record is larger than a fund, and all inputs share that limit. Each reader has its own limit
 * too. (transfer full) */
static GBytes *
load_record (SafeguardInput *input, gsize *n_loaded, GError **error)
{
  g_autoptr (GError) failure = NULL;
  g_autoptr (GPtrArray) files = safeguard_inputs_load (
      (SafeguardInput *[]){input, NULL}, SAFEGUARD_FUND_MAX_BYTES - *n_loaded, &failure);

  if (files != NULL)
    {
      *n_loaded = MIN (*n_loaded + g_bytes_get_size (files->pdata[0]), SAFEGUARD_FUND_MAX_BYTES);
      return g_bytes_ref (files->pdata[0]);
    }
  if (*n_loaded > 0 && g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TOO_LARGE))
    safeguard_error_set_with_remedy (
        error, SAFEGUARD_ERROR_TOO_LARGE,
        &(SafeguardPlace){.source = safeguard_input_get_source (input)},
        "Give fewer or smaller files.",
        "the files are larger than %" G_GSIZE_FORMAT " MiB in total",
        (gsize)SAFEGUARD_FUND_MAX_BYTES >> 20);
  else
    g_propagate_error (error, g_steal_pointer (&failure));

  return NULL;
}

void
safeguard_list_files_clear (SafeguardListFiles *self)
{
  for (guint i = 0; i < self->files->len; i++)
    g_bytes_unref (g_array_index (self->files, SafeguardBeside, i).bytes);
  g_array_unref (self->files);
  g_ptr_array_unref (self->texts);
  safeguard_walk_report_clear (&self->found);
}

/* The files are left unread, so that only one is in memory at a time. */
static void
add_folder (SafeguardListFiles *self, const char *folder)
{
  GPtrArray *paths = safeguard_folder_find_records (folder, &self->found);

  for (guint i = 0; i < paths->len; i++)
    {
      char *name = g_filename_display_name (paths->pdata[i]);
      SafeguardBeside file
          = {.name = name, .path = paths->pdata[i], .bytes = g_bytes_new_static ("", 0)};

      g_ptr_array_add (self->texts, name);
      g_array_append_val (self->files, file);
    }
  g_ptr_array_extend_and_steal (self->texts, paths);
  self->has_folder = TRUE;
}

SafeguardListFiles
safeguard_list_files_load (SafeguardInput *const *inputs,
                           gboolean reads_folders,
                           GError **first_failure)
{
  SafeguardListFiles self = {.files = g_array_new (FALSE, FALSE, sizeof (SafeguardBeside)),
                             .texts = g_ptr_array_new_with_free_func (g_free)};
  gsize n_loaded = 0;

  for (SafeguardInput *const *input = inputs; *input != NULL; input++)
    {
      SafeguardBeside file = {.name = safeguard_input_get_source (*input),
                              .path = safeguard_input_get_path (*input)};

      if (reads_folders && file.path != NULL && g_file_test (file.path, G_FILE_TEST_IS_DIR))
        add_folder (&self, file.path);
      else
        file.bytes = load_record (*input, &n_loaded, *first_failure == NULL ? first_failure : NULL);
      if (file.bytes != NULL && file.path != NULL)
        safeguard_walk_report_add_nights (&self.found, file.path);
      if (file.bytes != NULL)
        g_array_append_val (self.files, file);
    }
  if (self.has_folder && self.files->len == 0 && *first_failure == NULL)
    safeguard_error_set_with_remedy (
        first_failure, SAFEGUARD_ERROR_WRONG_VALUE,
        &(SafeguardPlace){.source = safeguard_input_get_source (*inputs)},
        "Give a folder that contains records, or name the files.", "the folder has no records");

  return self;
}
