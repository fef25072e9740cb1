/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* `safeguard document`: a Word file or a web page from a record. */
#include "safeguard-cli-save-private.h"

#include <string.h>

#include "safeguard-cli-day-private.h"
#include "safeguard-cli-stored-private.h"

static struct
{
  char *output;
  char *to;
} options;

static const GOptionEntry option_entries[] = {
    {"output", 0, 0, G_OPTION_ARG_FILENAME, &options.output,
     "write the document to this .docx or .html file", "FILE"},
    {"to", 0, 0, G_OPTION_ARG_STRING, &options.to, "address the letter to this agency", "AGENCY"},
    {NULL},
};

/* The format that the name of the output asks for, or NULL. */
static const char *
find_format (const char *path)
{
  const char *ending = path != NULL ? strrchr (path, '.') : NULL;

  if (ending == NULL)
    return NULL;
  if (g_ascii_strcasecmp (ending, ".html") == 0 || g_ascii_strcasecmp (ending, ".htm") == 0)
    return "html";

  return g_ascii_strcasecmp (ending, ".docx") == 0 ? "docx" : NULL;
}

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  static const SafeguardColumn columns[]
      = {{"Name", "name", NULL, TRUE}, {"--to", "to", NULL, TRUE}, {"Title", "title"}, {NULL}};

  if (!page->summarised)
    safeguard_cli_print_summary (answer, page);
  safeguard_page_list (page, NULL, columns, answer, "documents");
  safeguard_page_field (page, "written to", safeguard_json_text (answer, "file"));
}

/* Moves the content of @answer into the output file. */
static gboolean
save (SafeguardCommand *command, JsonObject *answer, GError **error)
{
  const char *encoded = safeguard_json_text (answer, "content");
  gsize size;

  if (encoded == NULL)
    return TRUE;

  guchar *data = g_base64_decode (encoded, &size);
  g_autoptr (GBytes) content = g_bytes_new_take (data, size);
  g_autofree char *shown = g_filename_display_name (options.output);
  gboolean is_private
      = safeguard_json_boolean (safeguard_json_object (answer, "document"), "confidential");

  json_object_remove_member (answer, "content");
  if (!safeguard_cli_save (command, options.output, content,
                           is_private ? SAFEGUARD_CLI_PRIVATE : SAFEGUARD_CLI_PUBLIC, error))
    return FALSE;
  if (!command->json)
    json_object_set_string_member (answer, "file", shown);

  return TRUE;
}

/* @name is NULL to list the documents. The record is the command's only argument. */
static int
ask (SafeguardCommand *command, const char *name)
{
  gboolean is_stored = safeguard_command_take_stored (command);

  if (!is_stored && command->policy == NULL && g_file_test (command->rest[0], G_FILE_TEST_EXISTS)
      && !safeguard_command_check_policy (command, 1, 1))
    return SAFEGUARD_EXIT_MISUSED;

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);
  g_autofree char *now = is_stored ? NULL : safeguard_cli_now ();

  safeguard_command_add (request, "now", now);
  if (name != NULL)
    {
      safeguard_json_set_name (request, "document");
      safeguard_json_begin_object (request);
      safeguard_command_add (request, "name", name);
      safeguard_command_add (request, "format", find_format (options.output));
      safeguard_command_add (request, "to", options.to);
      safeguard_json_end_object (request);
    }

  g_autoptr (JsonNode) answer = safeguard_command_answer (command, request, command->rest[0]);
  JsonObject *object = json_node_get_object (answer);
  g_autoptr (GError) error = NULL;

  if (save (command, object, &error))
    return safeguard_command_print (command, answer, print);
  /* A file that cannot be written must not hide danger. */
  if (!command->json
      && safeguard_json_boolean (safeguard_json_object (object, "summary"), "danger"))
    safeguard_command_print (command, answer, print);

  g_autoptr (JsonNode) failure = safeguard_json_read_error (error);

  return safeguard_command_print (command, failure, print);
}

static int
run (SafeguardCommand *command)
{
  if (!safeguard_command_check_arguments (command, 1, 2))
    return SAFEGUARD_EXIT_MISUSED;
  if (command->rest[1] == NULL && (options.output != NULL || options.to != NULL))
    return safeguard_command_misuse (command,
                                     "give both the name of a document and a record\n"
                                     "To list a record's documents, give only the record.");
  if (command->rest[1] == NULL)
    return ask (command, NULL);
  if (find_format (options.output) == NULL)
    return safeguard_command_misuse (command, "--output must name a .docx or .html file\n"
                                              "For example, use --output document.docx.");
  if (!g_utf8_validate (command->rest[0], -1, NULL)
      || (options.to != NULL && !g_utf8_validate (options.to, -1, NULL)))
    return safeguard_command_misuse (command,
                                     "the name of the document or agency is not valid UTF-8\n"
                                     "Type it again, with the terminal set to UTF-8.");

  g_autofree char *name = command->rest[0];

  command->rest[0] = g_steal_pointer (&command->rest[1]);

  return ask (command, name);
}

const SafeguardCliVerb safeguard_cli_document = {
    .name = "document",
    .ask = "record-document",
    .arguments = "[NAME] RECORD",
    .summary = "write a letter, report or minutes from a record",
    .details = "RECORD is a stored record, or one of the other commands' files with --policy.\n"
               "Without NAME, the command lists the documents that a stored record offers.\n"
               "Anything that the record does not say is highlighted for you to fill in. Only\n"
               "you can read the file of a document about a case.\n\n"
               "Examples:\n"
               "  safeguard document meeting-record.json\n"
               "  safeguard document minutes meeting-record.json --output minutes.docx",
    .options = {option_entries, safeguard_cli_force_options, safeguard_cli_policy_options,
                safeguard_cli_at_options, safeguard_cli_packs_options, safeguard_cli_json_options},
    .run = run,
};
