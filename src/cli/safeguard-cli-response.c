/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-response-private.h"

#include "safeguard-cli-output-private.h"
#include "safeguard-cli-progress-private.h"

/* --- asking */

SafeguardResponse *
safeguard_command_ask_paths (SafeguardCommand *self, SafeguardJson *request, GError **error)
{
  return safeguard_command_ask_about (self, request, self->rest, error);
}

SafeguardResponse *
safeguard_command_ask_about (SafeguardCommand *self,
                             SafeguardJson *request,
                             char **paths,
                             GError **error)
{
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_command_load (self, error);

  if (catalogue == NULL)
    return NULL;
  safeguard_json_end_object (request);

  g_autoptr (SafeguardDoor) door = safeguard_door_new (catalogue);
  g_autofree char *text = safeguard_json_to_text (request);
  guint n_paths = paths != NULL ? g_strv_length (paths) : 0;
  g_autofree SafeguardInput **inputs = g_new0 (SafeguardInput *, n_paths + 1);

  for (guint i = 0; i < n_paths; i++)
    inputs[i] = safeguard_input_new_for_path (paths[i]);
  safeguard_cli_begin_progress ();

  SafeguardResponse *response
      = safeguard_door_ask (door, text, inputs, NULL, safeguard_cli_show_progress, NULL, error);

  safeguard_cli_end_progress ();
  for (guint i = 0; i < n_paths; i++)
    g_object_unref (inputs[i]);

  return response;
}

/* --- standard output as a stream */

/* It writes through stdout, so that it stays in order with everything else that is printed, and so
 * that a failed write is reported when the command exits. */
G_DECLARE_FINAL_TYPE (
    SafeguardCliStdout, safeguard_cli_stdout, SAFEGUARD, CLI_STDOUT, GOutputStream)

struct _SafeguardCliStdout
{
  GOutputStream parent_instance;
};

G_DEFINE_TYPE (SafeguardCliStdout, safeguard_cli_stdout, G_TYPE_OUTPUT_STREAM)

static gssize
write_stdout (GOutputStream *stream,
              const void *buffer,
              gsize count,
              GCancellable *cancellable,
              GError **error)
{
  if (fwrite (buffer, 1, count, stdout) == count)
    return (gssize)count;
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_FAILED, "the answer could not be written");

  return -1;
}

static void
safeguard_cli_stdout_class_init (SafeguardCliStdoutClass *klass)
{
  G_OUTPUT_STREAM_CLASS (klass)->write_fn = write_stdout;
}

static void
safeguard_cli_stdout_init (SafeguardCliStdout *self)
{
}

/* --- printing */

void
safeguard_cli_print_place (SafeguardResponse *response)
{
  if (!g_strv_contains (safeguard_response_get_table_ids (response), "place"))
    return;

  g_autoptr (SafeguardTable) place = safeguard_response_make_table (response, "place", NULL);

  fflush (stdout);
  safeguard_cli_print_line (
      stderr, "%s",
      safeguard_table_get_text (place, 0, (guint)safeguard_table_find_column (place, "says")));
}

/* @error may be NULL. */
static int
finish (const GError *error)
{
  if (error != NULL && !ferror (stdout))
    safeguard_cli_print_error (error);

  return error == NULL ? SAFEGUARD_EXIT_ANSWERED : SAFEGUARD_EXIT_REFUSED;
}

int
safeguard_cli_print_response_json (SafeguardResponse *response)
{
  g_autoptr (GOutputStream) stream = g_object_new (safeguard_cli_stdout_get_type (), NULL);
  g_autoptr (GError) error = NULL;

  safeguard_response_write_json (response, stream, NULL, &error);

  return finish (error);
}

int
safeguard_cli_print_document (SafeguardResponse *response, const char *name)
{
  g_autoptr (GOutputStream) stream = g_object_new (safeguard_cli_stdout_get_type (), NULL);
  g_autoptr (GError) error = NULL;

  safeguard_response_write_document (response, name, stream, NULL, &error);

  return finish (error);
}

int
safeguard_cli_print_csv_document (SafeguardResponse *response, const char *name)
{
  g_autoptr (GError) error = NULL;
  GBytes *csv = safeguard_response_make_document (response, name, &error);
  gsize size;

  if (csv == NULL)
    return finish (error);

  /* This avoids a copy of what may be hundreds of megabytes. */
  char *data = g_bytes_unref_to_data (csv, &size);
  g_autofree char *text = g_realloc (data, size + 1);

  text[size] = '\0';

  return safeguard_cli_print_csv (text);
}
