/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Commands that read many records, from files and folders. */
#include "safeguard-cli-json-private.h"
#include "safeguard-cli-stored-private.h"

#include <string.h>

#include "safeguard-compare-private.h"

static gboolean
is_record_name (const char *name)
{
  const char *ending = strrchr (name, '.');

  return ending != NULL
         && (g_ascii_strcasecmp (ending, ".json") == 0 || g_ascii_strcasecmp (ending, ".yaml") == 0
             || g_ascii_strcasecmp (ending, ".yml") == 0);
}

/* Adds the records in @folder and its subfolders, in order of name. A folder that cannot be listed
 * is added itself, so that reading it gives the error. */
static void
add_folder (GPtrArray *files, const char *folder)
{
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  const char *name;

  if (dir == NULL)
    g_ptr_array_add (files, g_strdup (folder));
  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    if (name[0] != '.')
      g_ptr_array_add (names, g_strdup (name));
  g_ptr_array_sort (names, safeguard_compare_strings);
  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *path = g_build_filename (folder, names->pdata[i], NULL);

      /* A copy has no spare room. */
      if (is_record_name (names->pdata[i]))
        g_ptr_array_add (files, g_strdup (path));
      else if (g_file_test (path, G_FILE_TEST_IS_DIR)
               && !g_file_test (path, G_FILE_TEST_IS_SYMLINK))
        add_folder (files, path);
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
      add_folder (files, *path);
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
