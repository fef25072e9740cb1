/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Commands that read many records, from files and folders. */
#include "safeguard-cli-json-private.h"
#include "safeguard-cli-output-private.h"
#include "safeguard-cli-stored-private.h"

#include <safeguard/safeguard-plain.h>
#include <string.h>

/* Adds the paths of the records in @folder and its subfolders. */
static void
add_folder (GPtrArray *files, const char *folder, gboolean reads_lines)
{
  g_autofree char *text = safeguard_plain_find_files ("diary", &folder, &folder, 1);
  g_autoptr (JsonNode) node = json_from_string (text, NULL);
  JsonObject *found = json_node_get_object (node);

  for (guint i = 0; i < safeguard_json_length (found, "files"); i++)
    {
      g_autofree char *path = g_uri_unescape_string (
          safeguard_json_text (safeguard_json_element (found, "files", i), "path"), NULL);

      if (reads_lines || !safeguard_cli_has_ending (path, ".jsonl"))
        g_ptr_array_add (files, g_steal_pointer (&path));
    }
}

/* The library asks for a policy when it reaches a record that names no area. */
static gboolean
lacks_policy (SafeguardCommand *self, JsonNode *answer)
{
  JsonObject *error = safeguard_json_object (json_node_get_object (answer), "error");

  return self->policy == NULL && g_strcmp0 (safeguard_json_text (error, "code"), "missing-key") == 0
         && g_strcmp0 (safeguard_json_text (error, "source"), "request") == 0;
}

int
safeguard_command_ask_records (SafeguardCommand *self,
                               SafeguardJson *request,
                               SafeguardCliPrint print)
{
  g_autoptr (GPtrArray) files = g_ptr_array_new_with_free_func (g_free);

  for (char **path = self->rest; *path != NULL; path++)
    if (strcmp (*path, "-") != 0 && g_file_test (*path, G_FILE_TEST_IS_DIR))
      add_folder (files, *path, g_strcmp0 (self->verb->ask, "diary") == 0);
    else
      g_ptr_array_add (files, g_strdup (*path));
  if (files->len == 0)
    return safeguard_command_misuse (self,
                                     "the folder has no .json or .yaml files\n"
                                     "Give a folder that contains records, or name the files.");
  g_ptr_array_add (files, NULL);

  g_autoptr (JsonNode) answer
      = safeguard_command_answer_files (self, request, (const char *const *)files->pdata);

  if (lacks_policy (self, answer))
    return safeguard_command_misuse (
        self, "--policy is missing, and a file does not name its own area\n"
              "Give the area whose arrangements apply, such as --policy stockport.");

  return safeguard_command_print (self, answer, print);
}
