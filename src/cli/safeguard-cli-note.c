/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-note-private.h"

#include <string.h>

#include "safeguard-json-private.h"

/* What somebody writes of a child, in place of a file. */

/* A name without blanks that has a slash or a known ending is a file. */
static gboolean
names_file (const char *text)
{
  static const char *const endings[]
      = {".json", ".jsonl", ".ndjson", ".yaml", ".yml", ".csv", ".tsv", ".xlsx", ".txt", NULL};

  if (strcmp (text, "-") == 0)
    return TRUE;
  if (strpbrk (text, " \t\n") != NULL)
    return FALSE;
  for (guint i = 0; endings[i] != NULL; i++)
    if (strlen (text) > strlen (endings[i])
        && g_ascii_strcasecmp (text + strlen (text) - strlen (endings[i]), endings[i]) == 0)
      return TRUE;

  return strpbrk (text, "/\\") != NULL;
}

/* A file may have no ending, and among the words of a note may stand "him/her". */
gboolean
safeguard_cli_is_note (char *const *rest)
{
  if (rest[0] == NULL || rest[1] == NULL)
    return rest[0] != NULL && !names_file (rest[0]) && !g_file_test (rest[0], G_FILE_TEST_EXISTS);
  for (guint i = 0; rest[i] != NULL; i++)
    if (!names_file (rest[i]))
      return TRUE;

  return FALSE;
}

int
safeguard_cli_ask_note (SafeguardCommand *command, SafeguardCliPrint print)
{
  g_autofree char *note = g_strjoinv (" ", command->rest);

  if (!safeguard_command_check_policy (command, 1, G_MAXUINT))
    return SAFEGUARD_EXIT_MISUSED;

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  safeguard_json_set_name (request, "leave-out-unknown");
  safeguard_json_put_boolean (request, TRUE);
  safeguard_json_set_name (request, "input");
  safeguard_json_begin_object (request);
  safeguard_json_begin_list (request, "present");
  safeguard_json_put_text (request, note);
  safeguard_json_end_array (request);
  safeguard_json_end_object (request);

  return safeguard_command_ask (command, request, NULL, print);
}

/* 'marks on his arm': an injury that needs explaining */
void
safeguard_cli_print_taken (JsonObject *answer, SafeguardPage *page)
{
  guint n = safeguard_json_length (answer, "taken");
  const char *last = NULL;
  g_autoptr (GString) text = g_string_new (NULL);

  if (n > 0)
    safeguard_page_heading (page, "What was understood");
  for (guint i = 0; i < n; i++)
    {
      JsonObject *taken = safeguard_json_element (answer, "taken", i);
      const char *said = safeguard_json_text (taken, "said");
      const char *words = safeguard_json_text (taken, "words");

      /* The same words may speak of several things. */
      if (g_strcmp0 (words, last) != 0 && last != NULL)
        {
          safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ", text->str);
          g_string_truncate (text, 0);
        }
      if (text->len == 0)
        g_string_append_printf (text, "'%s': ", words);
      else
        g_string_append (text, "; ");
      last = words;
      g_string_append (text, safeguard_json_text (taken, "for"));
      if (safeguard_json_text (taken, "or_else") != NULL)
        g_string_append_printf (text, " (if %s is meant, say so)",
                                safeguard_json_text (taken, "or_else"));
      if (strcmp (said, "of-something-else") == 0)
        g_string_append (text, ", in a story; not counted");
      else if (strcmp (said, "present") != 0)
        g_string_append (text, ", which is not clear; it is asked about");
    }
  if (n > 0)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ", text->str);
}
