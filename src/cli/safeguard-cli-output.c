/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-output-private.h"

#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

int
safeguard_command_refuse (SafeguardCommand *command, const GError *error)
{
  if (command->json)
    {
      g_autoptr (JsonNode) node = safeguard_json_read_error (error);
      g_autofree char *text = safeguard_json_node_to_text (node);

      puts (text);
    }
  else
    safeguard_cli_print_error (error);

  return SAFEGUARD_EXIT_REFUSED;
}

/* Excel recognises UTF-8 only by its byte order mark. A program that reads from a pipe does not
 * need one, and nor does ASCII. */
int
safeguard_cli_print_csv (const char *text)
{
  struct stat file;
  gboolean is_new_file
      = fstat (STDOUT_FILENO, &file) == 0 && S_ISREG (file.st_mode) && file.st_size == 0;

  if (is_new_file && !g_str_is_ascii (text) && fputs ("\357\273\277", stdout) == EOF)
    return SAFEGUARD_EXIT_REFUSED;

  return fputs (text, stdout) != EOF ? SAFEGUARD_EXIT_ANSWERED : SAFEGUARD_EXIT_REFUSED;
}

gboolean
safeguard_cli_has_ending (const char *path, const char *ending)
{
  const char *own = strrchr (path, '.');

  return own != NULL && g_ascii_strcasecmp (own, ending) == 0;
}
