/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-danger-private.h"
#include "safeguard-request-private.h"

#include <json-glib/json-glib.h>
#include <string.h>

/* Whoever names danger is told of 999, whatever else is wrong with the record, the request or the
 * area; and who denies it is not. */

static SafeguardCatalogue *catalogue;
static SafeguardDoor *door;

#define ASK(verb) "{\"safeguard-request\": 1, \"verb\": \"" verb "\", \"today\": \"2026-12-24\", "

static const char *const named[] = {
    /* in a concern */
    ASK ("assess") "\"policy\": \"stockport\", \"input\": {\"present\": [\"immediate-danger\"], "
                   "\"hair\": \"red\"}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"present\": [\"In immediate danger!\", "
                   "\"xyzzy\"]}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"present\": [\"in\u00a0danger\", 7.5]}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"present\": [\"imediate-dangr\"]}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"present\": \"immediate-danger\"}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"presant\": [\"immediate-danger\"]}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"present\": [\"immediate-danger\"], "
                   "\"absent\": [\"immediate-danger\"]}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"absent\": [\"in danger\"], "
                   "\"facts\": {\"in danger\": \"yes\"}}}",
    ASK (
        "assess") "\"policy\": \"england\", \"input\": {\"facts\": {\"immediate-danger\": \"yes\", "
                  "\"immediate-danger\": \"yes\"}}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"facts\": {\"immediate-danger\": 1}, "
                   "\"date\": \"yesterday\"}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"facts\": {\"immediate-danger\": "
                   "{\"value\": true}}}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": [{\"fact\": \"immediate-danger\"}]}",
    ASK ("assess") "\"policy\": \"england\", \"present\": [\"life at risk\"]}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"0\": {\"present\": [\"danger\"]}}}",
    "{\"present\": [\"needs 999\"]}",
    /* areas and days */
    ASK ("assess") "\"policy\": \"london\", \"model\": false, \"input\": {\"present\": "
                   "[\"immediate-danger\"]}}",
    ASK ("assess") "\"policy\": \"Merseyside\", \"input\": {\"present\": [\"immediate-danger\"]}}",
    ASK ("assess") "\"policy\": \"stokport\", \"input\": {\"present\": [\"immediate-danger\"]}}",
    ASK ("assess") "\"policy\": \"england\", \"on\": \"1999-01-01\", \"input\": {\"present\": "
                   "[\"immediate-danger\"]}}",
    ASK (
        "assess") "\"policy\": \"england\", \"known-on\": \"1999-01-01\", \"input\": {\"present\": "
                  "[\"immediate-danger\"]}}",
    /* other verbs, and none */
    ASK ("asses") "\"policy\": \"england\", \"input\": {\"present\": [\"immediate-danger\"]}}",
    ASK ("incident") "\"policy\": \"england\", \"input\": {\"present\": [\"immediate-danger\", "
                     "\"xyzzy\"]}}",
    ASK ("journey") "\"policy\": \"england\", \"input\": {\"id\": \"c\", \"events\": [{\"type\": "
                    "\"immediate danger\", \"at\": \"2026-12-24\"}, {\"type\": \"xyzzy\", \"at\": "
                    "\"2026-12-24\"}]}}",
    ASK ("dispute") "\"policy\": \"london\", \"input\": {\"id\": \"d\", \"events\": [{\"type\": "
                    "\"immediate-risk\", \"at\": \"2026-12-32\"}]}}",
    ASK (
        "diary") "\"policy\": \"england\", \"inputs\": [{\"id\": \"a\", \"kind\": \"journey\", "
                 "\"events\": []}, {\"id\": \"b\", \"kind\": \"journeys\", \"events\": [{\"type\": "
                 "\"immediate-danger\", \"at\": \"2026-12-24\"}]}]}",
    /* texts */
    ASK ("assess") "\"policy\": \"england\", \"input-text\": \"present: [immediate-danger, [\"}",
    ASK ("assess") "\"policy\": \"england\", \"input-text\": \"{\\\"present\\\": "
                   "[\\\"immediate-danger\\\"\"}",
    ASK ("assess") "\"policy\": \"england\", \"input-text\": \"hair: red\\npresent:\\n- Immediate "
                   "danger\\n\"}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"id\": \"x, \"present\": "
                   "[\"immediate-danger\"]}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"facts\": {\"immediate-danger\":",
};

/* Each is refused, and nobody is said to be in danger. */
static const char *const unnamed[] = {
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"present\": [\"immediate manager\"]}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"absent\": [\"immediate-danger\"], "
                   "\"hair\": 1}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"absnet\": [\"immediate-danger\"]}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"facts\": {\"immediate-danger\": \"no\", "
                   "\"hair\": 1}}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"facts\": {\"in danger\": \"not known\", "
                   "\"hair\": 1}}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"facts\": [{\"fact\": "
                   "\"immediate-danger\", \"value\": false}]}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"absent\": [\"immediate-danger\"]",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"notes\": \"Asked whether in danger; "
                   "no.\"}}",
    ASK ("journey") "\"policy\": \"england\", \"input\": {\"id\": \"c\", \"events\": [{\"type\": "
                    "\"immediate-danger\", \"at\": \"2020-01-01\"}, {\"type\": "
                    "\"immediate-danger-ended\", \"at\": \"2020-01-02\"}, {\"type\": \"xyzzy\", "
                    "\"at\": \"2026-12-24\"}]}}",
    ASK ("explain") "\"code\": \"immediate-danger\", \"input\": {}, \"xyzzy\": 1}",
    ASK ("policy-check") "\"input-text\": \"safeguard-pack: 1\\nfacts:\\n  immediate-danger: {ask: "
                         "Is it so?}\\n\", \"xyzzy\": 1}",
    ASK ("due") "\"clock\": \"xyzzy\", \"from\": \"2026-12-24\"}",
    "",
};

/* Each is answered, and danger is asked about. */
static const char *const denied[] = {
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"present\": [\"not in danger now\"]}}",
    ASK ("assess") "\"policy\": \"england\", \"input\": {\"present\": [\"no immediate danger\"]}}",
};

static JsonNode *
ask (const char *request)
{
  g_autofree char *answer = safeguard_door_answer (door, request);
  g_autoptr (GError) error = NULL;
  JsonNode *node = json_from_string (answer, &error);

  g_assert_no_error (error);

  return node;
}

static void
test_named (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (named); i++)
    {
      g_autoptr (JsonNode) node = ask (named[i]);
      JsonObject *answer = json_node_get_object (node);

      g_test_message ("%s", named[i]);
      g_assert_true (json_object_has_member (answer, "error"));
      g_assert_true (json_object_has_member (answer, "danger"));

      JsonObject *danger = json_object_get_object_member (answer, "danger");
      g_assert_cmpstr (json_object_get_string_member (danger, "fact"), ==, "immediate-danger");
      g_assert_nonnull (strstr (json_object_get_string_member (danger, "says"), "999"));
      g_assert_cmpuint (json_array_get_length (json_object_get_array_member (danger, "do")), ==, 3);
      g_assert_cmpint (
          json_object_get_int_member (json_object_get_object_member (danger, "at"), "line"), >, 0);
    }
}

static void
test_unnamed (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (unnamed); i++)
    {
      g_autoptr (JsonNode) node = ask (unnamed[i]);
      JsonObject *answer = json_node_get_object (node);

      g_test_message ("%s", unnamed[i]);
      g_assert_true (json_object_has_member (answer, "error"));
      g_assert_false (json_object_has_member (answer, "danger"));
    }
}

static void
test_denied (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (denied); i++)
    {
      g_autoptr (JsonNode) node = ask (denied[i]);
      JsonObject *answer = json_node_get_object (node);
      JsonObject *summary = json_object_get_object_member (answer, "summary");
      JsonObject *first
          = json_array_get_object_element (json_object_get_array_member (answer, "questions"), 0);

      g_test_message ("%s", denied[i]);
      g_assert_false (json_object_get_boolean_member (summary, "danger"));
      g_assert_cmpstr (json_object_get_string_member (first, "fact"), ==, "immediate-danger");
    }
}

static void
test_place (void)
{
  g_test_summary (
      "Where it stands, in the text of whoever wrote it, without what is said beside it");

  g_autoptr (JsonNode) node
      = ask (ASK ("assess") "\"input-name\": \"contact.json\", \"input-text\": \"{\\n \\\"id\\\": "
                            "\\\"Zoe\\\", \\\"presant\\\": [\\\"in danger\\\"]}\"}");
  JsonObject *danger = json_object_get_object_member (json_node_get_object (node), "danger");
  JsonObject *at = json_object_get_object_member (danger, "at");
  g_autofree char *text = json_to_string (node, FALSE);

  g_assert_cmpstr (json_object_get_string_member (danger, "source"), ==, "contact.json");
  g_assert_cmpint (json_object_get_int_member (at, "line"), ==, 2);
  g_assert_cmpstr (json_object_get_string_member (at, "path"), ==, "presant[0]");
  g_assert_null (strstr (text, "Zoe"));

  g_autoptr (JsonNode) other
      = ask (ASK ("assess") "\"policy\": \"england\", \"input\": {\"zoe\": [\"in danger\"]}}");
  g_autofree char *unsaid = json_to_string (other, FALSE);

  g_assert_nonnull (strstr (unsaid, "\"input.…[0]\""));
  g_assert_null (strstr (unsaid, "zoe"));
}

/* --- any damage */

/* Records that name it, in two pieces around the words that do. */
static const struct
{
  const char *verb;
  const char *before;
  const char *words;
  const char *after;
} records[] = {
    {"assess", "{\"id\": \"c-1\", \"date\": \"2026-12-24\", \"absent\": [\"good-progress\"], ",
     "\"present\": [\"immediate-danger\"",
     ", \"additional-need\"], \"facts\": {\"neglect\": false}}"},
    {"assess", "{\"absent\": [\"complex-needs\"], ", "\"facts\": {\"in danger\": true",
     ", \"neglect\": \"yes\"}, \"date\": \"2026-12-24\"}"},
    {"incident", "{\"aware\": {\"local-authority\": \"2026-12-21\"}, ",
     "\"present\": [\"immediate-danger\"", ", \"child-died\", \"in-area\"]}"},
    {"journey", "{\"id\": \"c-1\", ", "\"events\": [{\"type\": \"immediate-danger\"",
     ", \"at\": \"2026-12-24\"}, {\"type\": \"referral\", \"at\": \"2026-12-24\"}]}"},
};

/* Puts in, takes out or changes a few letters, none of which is an answer of its own, as "0" is. */
static void
damage (GString *text, GRand *random)
{
  static const char signs[] = "\"{}[],:\\ \n'x\xc3\xff\x01";

  for (int n = g_rand_int_range (random, 0, 4); n > 0 && text->len > 0; n--)
    {
      gssize at = g_rand_int_range (random, 0, (gint32)text->len);
      gssize n_erased = g_rand_int_range (random, 1, 9);
      char sign = signs[g_rand_int_range (random, 0, sizeof signs - 1)];

      switch (g_rand_int_range (random, 0, 3))
        {
        case 0:
          g_string_insert_c (text, at, sign);
          break;
        case 1:
          text->str[at] = sign;
          break;
        default:
          g_string_erase (text, at, MIN ((gssize)text->len - at, n_erased));
        }
    }
}

static GBytes *
make_text (guint number, GRand *random)
{
  guint which = number % G_N_ELEMENTS (records);
  g_autoptr (GString) text = g_string_new (records[which].before);
  g_autoptr (GString) after = g_string_new (records[which].after);

  damage (text, random);
  damage (after, random);
  g_string_append (text, records[which].words);
  g_string_append (text, after->str);
  if (g_rand_int_range (random, 0, 4) == 0)
    {
      gsize length = 0;
      char *other
          = g_convert (text->str, (gssize)text->len, "UTF-16LE", "UTF-8", NULL, &length, NULL);

      if (other != NULL)
        return g_bytes_new_take (other, length);
    }

  return g_bytes_new (text->str, text->len);
}

static void
test_any_damage (void)
{
  g_test_summary (
      "A record that names danger is never answered without 999, in any area or in none");

  static const char *const names[]
      = {"Merseyside", "Merseyside Police", "NHS Cheshire", "Bramhall", "stokport", "", "a\\nb"};
  g_autofree const char **areas
      = safeguard_editions_get_areas (safeguard_catalogue_peek_editions (catalogue));
  guint n_areas = g_strv_length ((char **)areas);
  g_autoptr (GRand) random = g_rand_new_with_seed (999);

  for (guint i = 0; i < 6000; i++)
    {
      guint which = (guint)g_rand_int_range (random, 0, (gint32)(n_areas + G_N_ELEMENTS (names)));
      const char *area = which < n_areas ? areas[which] : names[which - n_areas];
      const char *on = i % 5 == 0 ? "\"on\": \"2016-02-30\", " : "";
      g_autofree char *request = g_strdup_printf (
          "{\"safeguard-request\": 1, \"verb\": \"%s\", \"policy\": \"%s\", %s\"lapsed\": %s, "
          "\"leave-out-unknown\": %s, \"today\": \"2026-12-24\"}",
          records[i % G_N_ELEMENTS (records)].verb, area, on, i % 2 == 0 ? "true" : "false",
          i % 3 == 0 ? "true" : "false");
      g_autoptr (GBytes) text = make_text (i, random);
      const SafeguardBeside beside = {"record", NULL, text};
      const SafeguardAside aside = {.beside = &beside, .n_beside = 1};
      g_autofree char *answer = safeguard_door_answer_in_a_line (door, request, &aside);

      if (strstr (answer, "999") == NULL)
        g_error ("%s\n%.*s\n%s", request, (int)g_bytes_get_size (text),
                 (const char *)g_bytes_get_data (text, NULL), answer);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  catalogue = safeguard_catalogue_new (NULL, NULL);
  door = safeguard_door_new (catalogue);

  g_test_add_func ("/danger/named", test_named);
  g_test_add_func ("/danger/unnamed", test_unnamed);
  g_test_add_func ("/danger/denied", test_denied);
  g_test_add_func ("/danger/place", test_place);
  g_test_add_func ("/danger/any-damage", test_any_damage);

  int status = g_test_run ();
  g_clear_object (&door);
  g_clear_object (&catalogue);

  return status;
}
