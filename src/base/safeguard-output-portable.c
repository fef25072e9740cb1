/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a file on Windows and in a browser, where GLib does the writing, syncing and renaming. */
#include "safeguard-output-system-private.h"

#include <errno.h>
#include <stdio.h>

gboolean
safeguard_output_replace (const SafeguardOutput *output,
                          const char *target,
                          const GStatBuf *checked,
                          GError **error)
{
  g_autoptr (GError) cause = NULL;
  gsize size;
  const char *data = g_bytes_get_data (output->content, &size);
  int mode = checked != NULL ? (int)(checked->st_mode & 0777) : output->is_private ? 0600 : 0666;

  if (g_file_set_contents_full (target, size > 0 ? data : "", (gssize)size,
                                G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, mode,
                                &cause))
    return TRUE;

  return safeguard_output_fail (output->path,
                                g_error_matches (cause, G_FILE_ERROR, G_FILE_ERROR_ACCES)
                                    ? "you do not have permission to write to the file, or it is "
                                      "open in another program, such as Excel"
                                    : cause->message,
                                NULL, error);
}

gboolean
safeguard_output_send (const SafeguardOutput *output, int descriptor, GError **error)
{
  gsize size;
  const char *data = g_bytes_get_data (output->content, &size);
  FILE *stream = g_fopen (output->path, "ab");

  if (stream == NULL)
    return safeguard_output_fail (output->path, g_strerror (errno), NULL, error);

  gboolean is_sent = size == 0 || fwrite (data, 1, size, stream) == size;

  return (fclose (stream) == 0 && is_sent)
         || safeguard_output_fail (output->path, g_strerror (errno), NULL, error);
}
