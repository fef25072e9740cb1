/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes to a device on Windows or in a browser, and replaces a file in the memory of a browser. */
#include "safeguard-output-system-private.h"

#include <errno.h>
#include <stdio.h>

#ifndef G_OS_WIN32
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

  return safeguard_output_fail (output->path, cause->message, NULL, error);
}
#endif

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
