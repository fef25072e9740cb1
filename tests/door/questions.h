/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib/gstdio.h>
#include <json-glib/json-glib.h>
#include <safeguard/safeguard.h>

/* What the tests of policy-questions share. */

static inline SafeguardCatalogue *
the_catalogue (void)
{
  static SafeguardCatalogue *catalogue;

  if (catalogue == NULL)
    catalogue = safeguard_catalogue_new (NULL, NULL);

  return catalogue;
}

static inline JsonNode *
ask_door (SafeguardCatalogue *catalogue, const char *request)
{
  g_autoptr (SafeguardDoor) door = safeguard_door_new (catalogue);
  g_autofree char *text = safeguard_door_answer (door, request);
  JsonNode *answer = json_from_string (text, NULL);

  if (json_object_has_member (json_node_get_object (answer), "error"))
    g_error ("%s is refused: %s", request, text);

  return answer;
}

/* The text at a path such as "$.result.level.id", a number in figures; NULL for null or nothing.
 * Lasts as long as the program. */
static inline const char *
at (JsonNode *node, const char *path)
{
  g_autoptr (JsonNode) found = json_path_query (path, node, NULL);
  JsonArray *all = json_node_get_array (found);
  JsonNode *first = json_array_get_length (all) > 0 ? json_array_get_element (all, 0) : NULL;

  if (first == NULL || JSON_NODE_HOLDS_NULL (first))
    return NULL;

  g_autofree char *written = json_to_string (first, FALSE);

  return g_intern_string (
      json_node_get_value_type (first) == G_TYPE_STRING ? json_node_get_string (first) : written);
}

static inline JsonNode *
interview_with (SafeguardCatalogue *catalogue, JsonObject *answers)
{
  g_autoptr (JsonNode) node = json_node_init_object (json_node_alloc (), answers);
  g_autofree char *text = json_to_string (node, FALSE);
  g_autofree char *request = g_strdup_printf (
      "{\"safeguard-request\": 1, \"verb\": \"policy-questions\", \"today\": \"2026-12-26\","
      " \"answers\": %s}",
      text);

  return ask_door (catalogue, request);
}

/* Borrowed; NULL if it is not asked. */
static inline JsonObject *
find_question (JsonNode *answer, const char *key)
{
  JsonArray *screens = json_object_get_array_member (json_node_get_object (answer), "screens");

  for (guint i = 0; i < json_array_get_length (screens); i++)
    {
      JsonArray *questions
          = json_object_get_array_member (json_array_get_object_element (screens, i), "questions");

      for (guint j = 0; j < json_array_get_length (questions); j++)
        if (g_str_equal (
                json_object_get_string_member (json_array_get_object_element (questions, j), "key"),
                key))
          return json_array_get_object_element (questions, j);
    }

  return NULL;
}

/* @under with the pack of @answer, of which the check has nothing to say as grave as @refused. */
static inline SafeguardCatalogue *
take_pack (SafeguardCatalogue *under, JsonNode *answer, SafeguardIssueSeverity refused)
{
  const char *pack = json_object_get_string_member (json_node_get_object (answer), "pack");
  g_autofree char *folder = g_dir_make_tmp ("questions-XXXXXX", NULL);
  g_autofree char *path = g_build_filename (folder, at (answer, "$.file"), NULL);
  g_autoptr (GError) error = NULL;

  g_assert_true (g_file_set_contents_full (path, pack, -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL));

  g_autoptr (GListModel) issues = safeguard_catalogue_check_pack (under, path);
  SafeguardCatalogue *catalogue = safeguard_catalogue_with_pack (under, path, &error);

  g_remove (path);
  g_rmdir (folder);
  for (guint i = 0; i < g_list_model_get_n_items (issues); i++)
    {
      g_autoptr (SafeguardIssue) issue = g_list_model_get_item (issues, i);
      SafeguardIssueSeverity severity = safeguard_issue_get_severity (issue);

      if (severity == SAFEGUARD_ISSUE_SEVERITY_ERROR || severity == refused)
        g_error ("%s\nline %u: %s", pack, safeguard_issue_get_line (issue),
                 safeguard_issue_get_message (issue));
    }
  g_assert_no_error (error);

  return catalogue;
}
