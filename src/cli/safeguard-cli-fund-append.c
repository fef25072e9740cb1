/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes new events into a fund's file for --append, instead of to standard output. */
#include "safeguard-held-file-private.h"
#include "safeguard-cli-fund-private.h"

#include "safeguard-cli-held-private.h"
#include "safeguard-cli-save-private.h"
#include "safeguard-fund-append-private.h"
#include "safeguard-fund-text-private.h"
#include "safeguard-request-private.h"

#include <string.h>

/* The events that the answer says to append, as JSON strings ending in NULL. (transfer full) */
static char **
list_events (JsonObject *answer)
{
  g_autoptr (GStrvBuilder) texts = g_strv_builder_new ();
  guint n = safeguard_json_length (answer, "events");

  for (guint i = 0; i < n; i++)
    {
      g_autofree char *text
          = safeguard_cli_write_event (safeguard_json_element (answer, "events", i));

      g_strv_builder_add (texts, text);
    }
  if (safeguard_json_object (answer, "event") != NULL)
    {
      g_autofree char *text = safeguard_cli_write_event (safeguard_json_object (answer, "event"));

      g_strv_builder_add (texts, text);
    }

  return g_strv_builder_end (texts);
}

static gboolean
replace (SafeguardHeldFile *file, GBytes *content, GError **error)
{
  if (!safeguard_held_file_replace (file, content, error))
    return FALSE;
  safeguard_cli_note_change_saved ();

  return TRUE;
}

/* @record is NULL if nothing changed. */
static gboolean
write_record (SafeguardHeldFile *file, const char *record, GError **error)
{
  if (record == NULL)
    return TRUE;

  char *text = g_strconcat (record, "\n", NULL);
  g_autoptr (GBytes) bytes = g_bytes_new_take (text, strlen (text));

  return replace (file, bytes, error);
}

static gboolean
write_events (SafeguardHeldFile *file, const char *name, JsonObject *answer, GError **error)
{
  if (json_object_has_member (answer, "record_text"))
    return write_record (file, safeguard_json_text (answer, "record_text"), error);

  g_auto (GStrv) events = list_events (answer);

  if (events[0] == NULL)
    return TRUE;

  g_autoptr (GBytes) before
      = safeguard_held_file_read (file, SAFEGUARD_FUND_MAX_BYTES, NULL, error);
  g_autoptr (GBytes) after
      = before != NULL
            ? safeguard_fund_append_to_text (name, before, (const char *const *)events, error)
            : NULL;

  return after != NULL && replace (file, after, error);
}

/* The file is locked from reading to writing, so that the second of two imports sees the first's
 * events. */
int
safeguard_cli_append_answer (SafeguardCommand *command,
                             const char *path,
                             SafeguardJson *request,
                             const char *const *files,
                             SafeguardCliPrint print)
{
  if (strcmp (path, "-") == 0)
    return safeguard_command_misuse (command, "--append cannot use standard input\n"
                                              "Give the name of a file.");

  g_autoptr (GError) error = NULL;
  g_autofree char *name = g_filename_display_name (path);
  g_autoptr (SafeguardHeldFile) file = safeguard_held_file_new (path, FALSE, &error);
  g_autoptr (JsonNode) answer = NULL;
  gboolean is_new = !g_file_test (path, G_FILE_TEST_EXISTS);

  if (file != NULL)
    {
      g_autoptr (GDateTime) clock = g_date_time_new_now_utc ();
      g_autofree char *now = g_date_time_format_iso8601 (clock);

      if (g_str_equal (command->verb->ask, "fund-import"))
        safeguard_command_add (request, "now", now);
      safeguard_cli_set_held_file (path, file);
      answer = safeguard_command_answer_files (command, request, files);
      safeguard_cli_set_held_file (NULL, NULL);
      write_events (file, name, json_node_get_object (answer), &error);
    }
  if (error != NULL)
    {
      g_clear_pointer (&answer, json_node_unref);
      answer = safeguard_json_read_error (error);
    }
  else if (is_new && g_file_test (path, G_FILE_TEST_EXISTS))
    safeguard_cli_warn_if_unchangeable (path);

  return safeguard_command_print (command, answer, print);
}
