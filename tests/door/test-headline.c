/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-request-private.h"

#include <json-glib/json-glib.h>
#include <string.h>

#include "safeguard-json-private.h"
#include "safeguard-policy-private.h"

/* What one line is made of is what the whole answer says, whatever is known and of whatever area.
 */

static const char *const facts[] = {"immediate-danger", "significant-harm",        "domestic-abuse",
                                    "additional-need",  "likely-significant-harm", "needs-unclear"};

#define N_CASES 729 /* each fact present, absent or unknown */

static GBytes *
make_case (guint number)
{
  g_autoptr (SafeguardJson) builder = safeguard_json_new ();

  safeguard_json_begin_object (builder);
  for (guint state = 1; state < 3; state++)
    {
      guint rest = number;

      safeguard_json_begin_list (builder, state == 1 ? "present" : "absent");
      for (guint i = 0; i < G_N_ELEMENTS (facts); i++, rest /= 3)
        if (rest % 3 == state)
          safeguard_json_put_text (builder, facts[i]);
      safeguard_json_end_array (builder);
    }
  safeguard_json_end_object (builder);
  char *text = safeguard_json_to_text (builder);

  return g_bytes_new_take (text, strlen (text));
}

static void
check_same (JsonObject *headline, JsonObject *whole)
{
  JsonObject *summary = json_object_get_object_member (headline, "summary");
  g_autoptr (GList) names = json_object_get_members (summary);

  g_assert_nonnull (names);
  for (GList *name = names; name != NULL; name = name->next)
    g_assert_true (json_node_equal (
        json_object_get_member (summary, name->data),
        json_object_get_member (json_object_get_object_member (whole, "summary"), name->data)));
}

static JsonNode *
answer (SafeguardDoor *door, const char *request, const SafeguardBeside *beside, gboolean headline)
{
  const SafeguardAside aside = {.beside = beside, .n_beside = 1, .headline = headline};
  g_autofree char *line = safeguard_door_answer_in_a_line (door, request, &aside);
  g_autoptr (GError) error = NULL;
  JsonNode *root = json_from_string (line, &error);

  g_assert_no_error (error);
  g_assert_null (strchr (line, '\n'));
  g_assert_cmpint (safeguard_door_line_is_error (line), ==,
                   json_object_has_member (json_node_get_object (root), "error"));

  return root;
}

static void
test_same (gconstpointer request)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, &error);
  g_autoptr (SafeguardDoor) door = safeguard_door_new (catalogue);
  guint n_answered = 0;

  g_assert_no_error (error);
  for (guint i = 0; i < N_CASES; i++)
    {
      g_autoptr (GBytes) bytes = make_case (i);
      const SafeguardBeside beside = {"input", NULL, bytes};
      g_autoptr (JsonNode) headline = answer (door, request, &beside, TRUE);
      g_autoptr (JsonNode) whole = answer (door, request, &beside, FALSE);

      if (json_object_has_member (json_node_get_object (whole), "error"))
        {
          g_assert_true (json_node_equal (headline, whole));
          continue;
        }
      check_same (json_node_get_object (headline), json_node_get_object (whole));
      n_answered++;
    }
  g_assert_cmpuint (n_answered, >, 0);
}

/* A batch skips the record if a case has only facts. Some facts start a timescale from their date.
 */
static void
test_every_fact (void)
{
  static const char request[] = "{\"safeguard-request\": 1, \"verb\": \"assess\", \"policy\": "
                                "\"leeds\", \"model\": true, \"at\": \"2026-12-15T10:00\"}";
  static const char *const others[]
      = {"]", "], date: 2026-11-02", "], date: 2026-12-15, reporter: social-worker",
         ", looked-after], date: 2026-12-15, reporter: social-worker",
         "], facts: {age: 19}, reporter: social-worker"};
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);
  g_autoptr (SafeguardDoor) door = safeguard_door_new (catalogue);
  g_autoptr (GDate) day = g_date_new_dmy (15, G_DATE_DECEMBER, 2026);
  g_autoptr (SafeguardPolicy) policy
      = safeguard_catalogue_get_policy_with_model (catalogue, "leeds", day, NULL);
  const SafeguardVocabulary *vocabulary = safeguard_policy_peek_vocabulary (policy);

  for (guint i = 0; i < safeguard_vocabulary_get_n_facts (vocabulary); i++)
    {
      const SafeguardFactDeclaration *fact = safeguard_vocabulary_get_fact (vocabulary, i);

      for (guint j = 0; fact->type == SAFEGUARD_FACT_FLAG && j < G_N_ELEMENTS (others); j++)
        {
          char *text = g_strdup_printf ("{present: [%s%s}", fact->id, others[j]);
          g_autoptr (GBytes) bytes = g_bytes_new_take (text, strlen (text));
          const SafeguardBeside beside = {"input", NULL, bytes};
          g_autoptr (JsonNode) headline = answer (door, request, &beside, TRUE);
          g_autoptr (JsonNode) whole = answer (door, request, &beside, FALSE);

          g_test_message ("%s", text);
          check_same (json_node_get_object (headline), json_node_get_object (whole));
        }
    }
}

/* Of many cases each has its answer and its id, and what is asked of all of them is read once. */
static void
test_many (void)
{
  static const char request[] = "{\"safeguard-request\": 1, \"verb\": \"journey\", \"policy\": "
                                "\"england\", \"leave-out-unknown\": true}";
  static const struct
  {
    const char *record;
    const char *id;
  } rows[] = {
      {"{\"id\": \"a-1\", \"events\": [{\"type\": \"referral-received\", \"at\": \"2026-03-02\"}]}",
       "a-1"},
      {"{id: 17, events: [{type: referral-received, at: 3 March 2026}, {type: a, at: 2026-02-30}]}",
       "17"},
      {"{\"events\": []}", NULL},
      {"{\"id\": \"cut\", \"events\": [{\"type\"", "cut"},
      {"{\"id\": [1], \"events\": []}", NULL},
  };
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, &error);
  g_autoptr (SafeguardDoor) door = safeguard_door_new (catalogue);
  g_autoptr (SafeguardDocument) read = safeguard_document_read_request (request, &error);

  g_assert_no_error (error);
  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (GBytes) bytes = g_bytes_new_static (rows[i].record, strlen (rows[i].record));
      const SafeguardBeside beside = {"input", NULL, bytes};
      g_autofree char *id = NULL, *other_id = NULL;
      const SafeguardAside once = {.beside = &beside, .n_beside = 1, .request = read, .id = &id};
      const SafeguardAside anew = {.beside = &beside, .n_beside = 1, .id = &other_id};
      g_autofree char *answer = safeguard_door_answer_in_a_line (door, request, &once);
      g_autofree char *same = safeguard_door_answer_in_a_line (door, request, &anew);

      g_assert_cmpstr (answer, ==, same);
      g_assert_cmpstr (id, ==, rows[i].id);
      g_assert_cmpstr (other_id, ==, rows[i].id);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_data_func ("/door/headline/area",
                        "{\"safeguard-request\": 1, \"verb\": \"assess\", \"policy\": "
                        "\"stockport\", \"on\": \"2019-10-01\"}",
                        test_same);
  g_test_add_data_func ("/door/headline/in-part",
                        "{\"safeguard-request\": 1, \"verb\": \"assess\", \"policy\": \"kent\", "
                        "\"on\": \"2026-12-01\", \"lapsed\": true}",
                        test_same);
  g_test_add_data_func ("/door/headline/nation",
                        "{\"safeguard-request\": 1, \"verb\": \"assess\", \"policy\": \"england\", "
                        "\"on\": \"2026-12-01\"}",
                        test_same);

  g_test_add_func ("/headline/every-fact", test_every_fact);
  g_test_add_func ("/door/headline/many", test_many);

  return g_test_run ();
}
