/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-save-private.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

#include "safeguard-error-private.h"
#include "safeguard-file-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-seal-private.h"

/* Lists the digests of the CSV and JSON files in a folder, in the format of sha256sum. */
#define DIGESTS ".safeguard-digests"

/* --- inputs */

static GMutex inputs_lock;
static GHashTable *inputs; /* a set of paths */

static void
add_input (const char *path)
{
  g_mutex_lock (&inputs_lock);
  g_hash_table_add (inputs, g_strdup (path));
  g_mutex_unlock (&inputs_lock);
}

void
safeguard_cli_track_inputs (void)
{
  inputs = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  /* The shell may have redirected a file to it. */
  add_input ("/dev/stdin");
  safeguard_file_watch_inputs (add_input);
}

static gboolean
is_same_file (gpointer input, gpointer value, gpointer path)
{
  return safeguard_path_is_same_file (input, path);
}

void
safeguard_cli_forget_input (const char *path)
{
  g_hash_table_foreach_remove (inputs, is_same_file, (gpointer)path);
}

/* --- the list of files */

typedef struct
{
  char *path;
  char *name;      /* in the list of digests; NULL if the content is sealed */
  GBytes *content; /* NULL: the file is removed */
  SafeguardCliAudience audience;
  const char *old_digests;
} File;

struct _SafeguardCliFiles
{
  const SafeguardCommand *command;
  char *folder;
  GPtrArray *files;
  gboolean has_unsealed;
  char *old_digests;
};

static void
file_free (gpointer data)
{
  File *file = data;

  g_free (file->path);
  g_free (file->name);
  g_clear_pointer (&file->content, g_bytes_unref);
  g_free (file);
}

SafeguardCliFiles *
safeguard_cli_files_new (const SafeguardCommand *command, const char *folder)
{
  SafeguardCliFiles *self = g_new0 (SafeguardCliFiles, 1);

  self->command = command;
  self->folder = g_strdup (folder);
  self->files = g_ptr_array_new_with_free_func (file_free);

  return self;
}

void
safeguard_cli_files_free (SafeguardCliFiles *self)
{
  g_ptr_array_unref (self->files);
  g_free (self->folder);
  g_free (self->old_digests);
  g_free (self);
}

/* Takes @path and @content. */
static File *
file_new (char *path, GBytes *content, SafeguardCliAudience audience)
{
  File *file = g_new0 (File, 1);

  *file = (File){.path = path, .content = content, .audience = audience};

  return file;
}

void
safeguard_cli_files_add (SafeguardCliFiles *self,
                         const char *path,
                         GBytes *content,
                         SafeguardCliAudience audience)
{
  g_ptr_array_add (self->files, file_new (g_strdup (path), g_bytes_ref (content), audience));
}

void
safeguard_cli_files_add_text (SafeguardCliFiles *self,
                              const char *path,
                              char *text,
                              SafeguardCliAudience audience)
{
  g_ptr_array_add (self->files,
                   file_new (g_strdup (path), g_bytes_new_take (text, strlen (text)), audience));
}

void
safeguard_cli_files_add_unsealed (SafeguardCliFiles *self,
                                  const char *name,
                                  GBytes *content,
                                  SafeguardCliAudience audience)
{
  File *file = file_new (g_build_filename (self->folder, name, NULL),
                         content != NULL ? g_bytes_ref (content) : NULL, audience);

  file->name = g_strdup (name);
  g_ptr_array_add (self->files, file);
  self->has_unsealed = TRUE;
}

gboolean
safeguard_cli_files_add_picture (SafeguardCliFiles *self, const char *svg, GError **error)
{
  const SafeguardCommand *command = self->command;

  if (strcmp (command->svg, "-") == 0)
    return safeguard_output_fail (command->svg, "--svg cannot write to -",
                                  "Give a file name, or /dev/stdout.", error);
  safeguard_cli_files_add_text (self, command->svg, g_strdup (svg),
                                command->picture_is_public ? SAFEGUARD_CLI_PUBLIC
                                                           : SAFEGUARD_CLI_PRIVATE);

  return TRUE;
}

/* --- the digests of unsealed files */

GBytes *
safeguard_cli_peek_file (const char *path)
{
  char *data;
  gsize size;

  return g_file_test (path, G_FILE_TEST_IS_REGULAR)
                 && g_file_get_contents (path, &data, &size, NULL)
             ? g_bytes_new_take (data, size)
             : NULL;
}

static char *
make_digest_line (const File *file, GBytes *content)
{
  g_autofree char *digest = g_compute_checksum_for_bytes (G_CHECKSUM_SHA256, content);

  return g_strconcat (digest, "  ", file->name, "\n", NULL);
}

static gboolean
is_listed (GBytes *old, gconstpointer data)
{
  const File *file = data;
  g_autofree char *line = make_digest_line (file, old);

  return strstr (file->old_digests, line) != NULL;
}

static char *
read_digests (const char *path)
{
  g_autoptr (GBytes) bytes = safeguard_cli_peek_file (path);

  return bytes != NULL && safeguard_seal_verify (bytes) == SAFEGUARD_SEAL_TEXT
             ? g_strndup (g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes))
             : g_strdup ("");
}

GStrv
safeguard_cli_files_list_earlier (const SafeguardCliFiles *self)
{
  g_autofree char *path = g_build_filename (self->folder, DIGESTS, NULL);
  g_autofree char *digests = read_digests (path);
  g_autoptr (GRegex) line
      = g_regex_new ("^[0-9a-f]{64}  ([\\w.-]+)$", G_REGEX_MULTILINE | G_REGEX_RAW, 0, NULL);
  g_autoptr (GStrvBuilder) names = g_strv_builder_new ();
  g_autoptr (GMatchInfo) match = NULL;

  for (g_regex_match (line, digests, 0, &match); g_match_info_matches (match);
       g_match_info_next (match, NULL))
    {
      g_autofree char *name = g_match_info_fetch (match, 1);
      g_autofree char *file = g_build_filename (self->folder, name, NULL);

      if (g_file_test (file, G_FILE_TEST_IS_REGULAR))
        g_strv_builder_add (names, name);
    }

  return g_strv_builder_end (names);
}

/* The list is written first and has both the old and the new digests, so that a run that is
 * interrupted between two files can be repeated. */
static void
add_digests (SafeguardCliFiles *self)
{
  char *path = g_build_filename (self->folder, DIGESTS, NULL);
  GString *digests = g_string_new (NULL);

  self->old_digests = read_digests (path);
  for (guint i = 0; i < self->files->len; i++)
    {
      File *file = self->files->pdata[i];

      if (file->name == NULL)
        continue;

      g_autoptr (GBytes) old = safeguard_cli_peek_file (file->path);
      g_autofree char *before = old != NULL ? make_digest_line (file, old) : NULL;
      g_autofree char *after
          = file->content != NULL ? make_digest_line (file, file->content) : NULL;

      file->old_digests = self->old_digests;
      if (before != NULL && g_strcmp0 (before, after) != 0
          && strstr (self->old_digests, before) != NULL)
        g_string_append (digests, before);
      if (after != NULL)
        g_string_append (digests, after);
    }
  safeguard_seal_append (SAFEGUARD_SEAL_TEXT, digests);
  g_ptr_array_insert (self->files, 0,
                      file_new (path, g_string_free_to_bytes (digests), SAFEGUARD_CLI_PUBLIC));
}

/* --- saving */

typedef gboolean (*Step) (const SafeguardOutput *output, GError **error);

static gboolean
apply (const SafeguardCliFiles *self, const File *file, Step step, GError **error)
{
  g_autofree gpointer *paths = g_hash_table_get_keys_as_array (inputs, NULL);
  g_autoptr (GBytes) nothing = g_bytes_new_static ("", 0);
  const SafeguardOutput output
      = {.path = file->path,
         .content = file->content != NULL ? file->content : nothing,
         .inputs = (const char *const *)paths,
         .is_private = file->audience == SAFEGUARD_CLI_PRIVATE,
         .force = self->command->force,
         .remedy
         = file->content == NULL
               ? "It is no longer part of this output. Move the file, or use --force to delete it."
           : self->folder != NULL ? "Name another folder, or use --force to replace the file."
                                  : "Name another file, or use --force to replace it.",
         .recognise = file->name != NULL ? is_listed : NULL,
         .data = file};

  return step (&output, error);
}

static gboolean
remove_output (const SafeguardOutput *output, GError **error)
{
  return safeguard_output_check (output, error)
         && (g_unlink (output->path) == 0 || errno == ENOENT
             || safeguard_output_fail (output->path, g_strerror (errno), NULL, error));
}

static gboolean
check_all (const SafeguardCliFiles *self, GError **error)
{
  for (guint i = 0; i < self->files->len; i++)
    {
      const File *file = self->files->pdata[i];

      if (!apply (self, file, safeguard_output_check, error))
        return FALSE;
      for (guint j = 0; j < i; j++)
        if (safeguard_path_is_same_file (file->path, ((File *)self->files->pdata[j])->path))
          return safeguard_output_fail (file->path, "two outputs would be written to this file",
                                        "Give each output its own file.", error);
    }

  return TRUE;
}

gboolean
safeguard_cli_files_check (SafeguardCliFiles *self, GError **error)
{
  if (self->folder != NULL && g_mkdir_with_parents (self->folder, 0777) != 0)
    return safeguard_output_fail (self->folder, g_strerror (errno), NULL, error);
  if (self->has_unsealed && self->old_digests == NULL)
    add_digests (self);

  return check_all (self, error);
}

gboolean
safeguard_cli_files_save (SafeguardCliFiles *self, GError **error)
{
  if (!safeguard_cli_files_check (self, error))
    return FALSE;
  /* A file may be standard output itself. The command checks that stream when it exits. */
  fflush (stdout);
  for (guint i = 0; i < self->files->len; i++)
    {
      const File *file = self->files->pdata[i];

      if (apply (self, file, file->content != NULL ? safeguard_output_write : remove_output, error))
        continue;
      if (i > (self->has_unsealed ? 1 : 0))
        safeguard_cli_print_line (stderr, "safeguard: only some of the files were written.");
      return FALSE;
    }

  return TRUE;
}

gboolean
safeguard_cli_save (const SafeguardCommand *command,
                    const char *path,
                    GBytes *content,
                    SafeguardCliAudience audience,
                    GError **error)
{
  g_autoptr (SafeguardCliFiles) files = safeguard_cli_files_new (command, NULL);

  safeguard_cli_files_add (files, path, content, audience);

  return safeguard_cli_files_save (files, error);
}

gboolean
safeguard_cli_save_text (const SafeguardCommand *command,
                         const char *path,
                         const char *text,
                         SafeguardCliAudience audience,
                         GError **error)
{
  g_autoptr (GBytes) content = g_bytes_new_static (text, strlen (text));

  return safeguard_cli_save (command, path, content, audience, error);
}

static gboolean was_change_saved;

void
safeguard_cli_note_change_saved (void)
{
  was_change_saved = TRUE;
}

gboolean
safeguard_cli_was_change_saved (void)
{
  return was_change_saved;
}

void
safeguard_cli_warn_if_unchangeable (const char *path)
{
  const SafeguardOutput change = {.path = path, .force = TRUE, .is_held = TRUE};
  g_autofree char *name = g_filename_display_name (path);

  if (!safeguard_output_check (&change, NULL))
    safeguard_cli_print_line (
        stderr,
        "safeguard: warning: %s was created, but this computer cannot safely change it on this "
        "drive. Move it to a local disk. For records that a team shares, use a database.",
        name);
}

gboolean
safeguard_cli_explain_no_workbook (const char *path, const GError *cause, GError **error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (cause);

  if (cause->code != SAFEGUARD_ERROR_TOO_LARGE)
    return safeguard_output_fail (path, safeguard_issue_get_message (issue),
                                  safeguard_issue_get_remedy (issue), error);

  g_autofree char *name = g_filename_display_name (path);

  safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_TOO_LARGE,
                                   &(SafeguardPlace){.source = name},
                                   "Use CSV output, which does not have this limit.",
                                   "nothing was written: %s", safeguard_issue_get_message (issue));

  return FALSE;
}
