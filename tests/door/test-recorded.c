/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <json-glib/json-glib.h>
#include <safeguard/safeguard.h>

#include <string.h>

/* What holds of every member of every kind of record: null is not recorded, and no refusal repeats
 * what somebody wrote. Each member that any request of the conformance vectors has is tried once a
 * verb. */

static SafeguardDoor *door;

/* A request, the place in it that is changed, and what was tried before. */
typedef struct
{
  JsonNode *request;
  const char *verb;
  GHashTable *tried; /* "assess input.present" */
  void (*try_member) (JsonNode *request, JsonObject *object, const char *name, const char *path);
  guint n_tried;
} Walk;

static char *
ask (JsonNode *request)
{
  g_autofree char *text = json_to_string (request, FALSE);

  return safeguard_door_answer (door, text);
}

static char *
code_of (const char *answer)
{
  g_autoptr (JsonNode) node = json_from_string (answer, NULL);
  JsonObject *object = json_node_get_object (node);

  return json_object_has_member (object, "error")
             ? g_strdup (json_object_get_string_member (
                   json_object_get_object_member (object, "error"), "code"))
             : NULL;
}

static void
visit (Walk *walk, JsonNode *node, const char *path, guint depth)
{
  if (JSON_NODE_HOLDS_ARRAY (node))
    {
      JsonArray *array = json_node_get_array (node);

      for (guint i = 0; i < json_array_get_length (array); i++)
        visit (walk, json_array_get_element (array, i), path, depth + 1);
      return;
    }
  if (!JSON_NODE_HOLDS_OBJECT (node))
    return;

  JsonObject *object = json_node_get_object (node);
  g_autoptr (GList) names = json_object_get_members (object);
  g_autoptr (GList) copies = g_list_copy_deep (names, (GCopyFunc)(void (*) (void))g_strdup, NULL);

  for (GList *name = copies; name != NULL; name = name->next)
    {
      g_autofree char *member = name->data;
      g_autofree char *below = g_strdup_printf ("%s.%s", path, member);

      if (g_hash_table_add (walk->tried, g_strdup (below)))
        {
          walk->try_member (walk->request, object, member, below);
          walk->n_tried++;
        }
      visit (walk, json_object_get_member (object, member), below, depth + 1);
    }
}

/* Every request about records, once a verb and member. */
static void
walk_vectors (void (*try_member) (JsonNode *, JsonObject *, const char *, const char *))
{
  g_autofree char *folder
      = g_test_build_filename (G_TEST_DIST, "..", "conformance", "vectors", NULL);
  g_autoptr (GDir) files = g_dir_open (folder, 0, NULL);
  Walk walk = {.try_member = try_member,
               .tried = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL)};
  const char *file;

  g_assert_nonnull (files);
  while ((file = g_dir_read_name (files)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, file, NULL);
      g_autoptr (JsonParser) parser = json_parser_new ();

      if (!json_parser_load_from_file (parser, path, NULL))
        continue;
      JsonArray *vectors = json_node_get_array (json_parser_get_root (parser));
      for (guint i = 0; i < json_array_get_length (vectors); i++)
        {
          JsonObject *vector = json_array_get_object_element (vectors, i);
          JsonObject *request = json_object_get_object_member (vector, "request");

          walk.request = json_object_get_member (vector, "request");
          walk.verb = json_object_get_string_member_with_default (request, "verb", "");
          if (!g_str_has_prefix (walk.verb, "policy"))
            visit (&walk, walk.request, walk.verb, 0);
        }
    }
  g_assert_cmpuint (walk.n_tried, >, 200);
  g_hash_table_unref (walk.tried);
}

/* A new record that is given no id gets a different one each time. */
static char *
ask_without_random_ids (JsonNode *request)
{
  g_autoptr (GRegex) uuid = g_regex_new ("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", 0, 0, NULL);
  g_autofree char *answer = ask (request);

  return g_regex_replace_literal (uuid, answer, -1, 0, "random", 0, NULL);
}

static void
try_null (JsonNode *request, JsonObject *object, const char *name, const char *path)
{
  g_autoptr (JsonNode) kept = json_node_copy (json_object_get_member (object, name));

  json_object_set_null_member (object, name);
  g_autofree char *with_null = ask_without_random_ids (request);
  json_object_remove_member (object, name);
  g_autofree char *without = ask_without_random_ids (request);
  json_object_set_member (object, name, g_steal_pointer (&kept));
  g_autofree char *null_code = code_of (with_null);
  g_autofree char *code = code_of (without);

  /* Of two refusals the places differ: the line of the null is there. A misspelt key is refused
   * whatever it holds. */
  if (g_strcmp0 (null_code, "unknown-key") == 0
      || (g_strcmp0 (null_code, code) == 0 && (code != NULL || strcmp (with_null, without) == 0)))
    return;
  g_test_message ("%s: null is not as if it were left out: %s instead of %s", path,
                  null_code != NULL ? null_code : "an answer", code != NULL ? code : "another");
  g_test_fail ();
}

static void
test_null_is_not_recorded (void)
{
  walk_vectors (try_null);
}

/* What nobody may find in a log. */
static const char *const persons[]
    = {"Zoe Quist", "zoe quist", "14/03/2011", "2011-03-45", "QX4471Z", "4471447144", NULL};

static void
check_silent (JsonNode *request, const char *person, const char *path)
{
  g_autofree char *answer = ask (request);
  g_autofree char *code = code_of (answer);

  if (code == NULL || strstr (answer, person) == NULL)
    return;
  g_test_message ("%s: %s repeats '%s': %s", path, code, person, answer);
  g_test_fail ();
}

static void
try_persons (JsonNode *request, JsonObject *object, const char *name, const char *path)
{
  JsonNode *member = json_object_get_member (object, name);
  g_autoptr (JsonNode) kept = json_node_copy (member);
  /* How an extract is read says nothing of anybody, and neither does a day without work. */
  gboolean is_option = object == json_node_get_object (request) || strstr (path, ".mapping") != NULL
                       || strstr (path, ".holidays") != NULL;

  for (guint i = 0; persons[i] != NULL && !is_option; i++)
    {
      if (JSON_NODE_HOLDS_ARRAY (kept) && json_array_get_length (json_node_get_array (kept)) > 0)
        {
          g_autoptr (JsonArray) array = json_array_new ();

          json_array_add_string_element (array, persons[i]);
          json_object_set_array_member (object, name, json_array_ref (array));
          check_silent (request, persons[i], path);
        }
      json_object_set_string_member (object, name, persons[i]);
      check_silent (request, persons[i], path);
      /* As the key of what stands there. */
      json_object_remove_member (object, name);
      json_object_set_member (object, persons[i], json_node_copy (kept));
      check_silent (request, persons[i], path);
      json_object_remove_member (object, persons[i]);
    }
  json_object_set_member (object, name, g_steal_pointer (&kept));
}

static void
test_no_refusal_repeats_a_person (void)
{
  walk_vectors (try_persons);
}

/* Whatever a text holds, what is answered is JSON: a control character is written as an escape. */
static void
test_answers_are_json (void)
{
  g_autofree char *answer = safeguard_door_answer (
      door, "{\"safeguard-request\": 1, \"verb\": \"dispute\", \"policy\": \"england\", "
            "\"on\": \"2019-10-01\", \"input\": {\"id\": \"a\\u001fb\\u007f\", "
            "\"kind\": \"between-partners\", \"events\": []}}");

  g_assert_nonnull (strstr (answer, "a\\u001fb\\u007f"));
  for (const char *c = answer; *c != '\0'; c++)
    g_assert_true (((guint8)*c >= 0x20 && *c != 0x7f) || *c == '\n');
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_autofree char *packs = g_test_build_filename (G_TEST_DIST, "..", "conformance", "packs", NULL);
  const char *const paths[] = {packs, NULL};
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (paths, NULL);

  door = safeguard_door_new (catalogue);
  g_test_add_func ("/recorded/null-is-not-recorded", test_null_is_not_recorded);
  g_test_add_func ("/recorded/no-refusal-repeats-a-person", test_no_refusal_repeats_a_person);
  g_test_add_func ("/recorded/answers-are-json", test_answers_are_json);
  int status = g_test_run ();
  g_clear_object (&door);

  return status;
}
