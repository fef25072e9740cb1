/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-copies-private.h"

#include "safeguard-cli-private.h"
#include "safeguard-file-copies-private.h"

gboolean
safeguard_cli_report_copies (const char *path, const GStatBuf *before)
{
  g_auto (GStrv) copies = safeguard_file_list_copies (path, before);

  if (copies[0] == NULL)
    return FALSE;
  /* Below the answer, which may begin with danger. */
  fflush (stdout);
  safeguard_cli_print_line (stderr, "safeguard: the record was changed, but these copies may "
                                    "still have the erased text. Delete them:");
  for (char **copy = copies; *copy != NULL; copy++)
    fprintf (stderr, "  %s\n", *copy);
  if (before->st_nlink > 1 && before->st_ino != 0)
    fprintf (stderr,
             "To list the hard links, use 'find FOLDER -xdev -inum %" G_GUINT64_FORMAT "'.\n",
             (guint64)before->st_ino);

  return TRUE;
}
