/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <json-glib/json-glib.h>
#include <safeguard/safeguard.h>

#include <string.h>

/* A catalogue compiles a policy once for all days on which the same editions and decisions hold,
 * and of the packs that came with the library a room only when it is asked for. Every question of
 * the vectors, put to any area on any day, is to be answered byte for byte as by a catalogue that
 * never saw another day, and that compiled all rooms because it has the same packs from files. */

#define N_DAYS 150
#define N_QUESTIONS 12
#define FIRST_YEAR 2009
#define LAST_YEAR 2028

typedef struct
{
  SafeguardDoor *shared;
  const char *const *paths; /* of the packs that no library brings */
  const char *const *all;   /* with those that it does */
  GPtrArray *questions;     /* of JsonNode */
  GPtrArray *areas;
  GPtrArray *bounds; /* of GDate: the first and last days of editions */
  GRand *random;
} Days;

static SafeguardDoor *
open_door (const char *const *paths)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (paths, &error);

  g_assert_no_error (error);

  return safeguard_door_new (catalogue);
}

/* Whose packs they are is what it asks. */
static gboolean
is_about_packs (JsonNode *request)
{
  return g_strcmp0 (json_object_get_string_member_with_default (json_node_get_object (request),
                                                                "verb", NULL),
                    "policy-new")
         == 0;
}

/* Of every vector whose request names one policy. */
static void
add_questions (GPtrArray *questions, const char *path)
{
  g_autoptr (JsonParser) parser = json_parser_new ();
  g_autoptr (GError) error = NULL;
  JsonArray *vectors;

  json_parser_load_from_file (parser, path, &error);
  g_assert_no_error (error);
  vectors = json_node_get_array (json_parser_get_root (parser));
  for (guint i = 0; i < json_array_get_length (vectors); i++)
    {
      JsonNode *request
          = json_object_get_member (json_array_get_object_element (vectors, i), "request");
      JsonNode *policy = JSON_NODE_HOLDS_OBJECT (request)
                             ? json_object_get_member (json_node_get_object (request), "policy")
                             : NULL;

      if (policy != NULL && JSON_NODE_HOLDS_VALUE (policy) && !is_about_packs (request))
        g_ptr_array_add (questions, json_node_copy (request));
    }
}

static GPtrArray *
read_questions (void)
{
  GPtrArray *questions = g_ptr_array_new_with_free_func ((GDestroyNotify)json_node_unref);
  g_autofree char *folder = g_test_build_filename (G_TEST_DIST, "vectors", NULL);
  g_autoptr (GDir) files = g_dir_open (folder, 0, NULL);
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  const char *name;

  while ((name = g_dir_read_name (files)) != NULL)
    if (g_str_has_suffix (name, ".json"))
      g_ptr_array_add (names, g_build_filename (folder, name, NULL));
  for (guint i = 0; i < names->len; i++)
    add_questions (questions, g_ptr_array_index (names, i));
  g_assert_cmpuint (questions->len, >, 100);

  return questions;
}

static void
list_areas (Days *days)
{
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (days->paths, NULL);
  g_autoptr (GListModel) editions = safeguard_catalogue_get_editions (catalogue);
  g_auto (GStrv) areas = safeguard_catalogue_get_areas (catalogue);

  for (guint i = 0; areas[i] != NULL; i++)
    g_ptr_array_add (days->areas, g_strdup (areas[i]));
  g_ptr_array_add (days->areas, g_strdup ("hull")); /* which the national rules answer for */
  for (guint i = 0; i < g_list_model_get_n_items (editions); i++)
    {
      g_autoptr (SafeguardEdition) edition = g_list_model_get_item (editions, i);
      GDate *last = safeguard_edition_get_last_day (edition);

      g_ptr_array_add (days->bounds, safeguard_edition_get_first_day (edition));
      if (last != NULL)
        g_ptr_array_add (days->bounds, last);
    }
}

/* Any day, or one beside the first or the last of an edition. */
static char *
pick_day (Days *days)
{
  g_autoptr (GDate) day = g_date_new_dmy (1, G_DATE_JANUARY, FIRST_YEAR);
  char text[11];

  if (g_rand_boolean (days->random))
    g_date_add_days (day,
                     (guint)g_rand_int_range (days->random, 0, (LAST_YEAR - FIRST_YEAR + 1) * 365));
  else
    {
      const GDate *bound = g_ptr_array_index (
          days->bounds, (guint)g_rand_int_range (days->random, 0, (int)days->bounds->len));

      g_date_set_julian (day, g_date_get_julian (bound) - 2
                                  + (guint)g_rand_int_range (days->random, 0, 5));
    }
  g_date_strftime (text, sizeof text, "%Y-%m-%d", day);

  return g_strdup (text);
}

static char *
pick_question (Days *days, const char *area, const char *day)
{
  JsonNode *question = g_ptr_array_index (
      days->questions, (guint)g_rand_int_range (days->random, 0, (int)days->questions->len));
  g_autoptr (JsonNode) request = json_node_copy (question);
  JsonObject *object = json_object_new ();
  GList *members = json_object_get_members (json_node_get_object (request));

  for (GList *member = members; member != NULL; member = member->next)
    json_object_set_member (
        object, member->data,
        json_node_copy (json_object_get_member (json_node_get_object (request), member->data)));
  g_list_free (members);
  json_object_set_string_member (object, "policy", area);
  json_object_set_string_member (object, "on", day);
  json_object_set_boolean_member (object, "lapsed", g_rand_boolean (days->random));
  json_node_take_object (request, object);

  return json_to_string (request, FALSE);
}

/* That a pack came from a file is no difference. */
static char *
ask (SafeguardDoor *door, const char *question)
{
  g_autofree char *answer = safeguard_door_answer (door, question);
  GString *text = g_string_new (answer);
  g_autofree char *folder = g_strconcat (g_getenv ("SAFEGUARD_TEST_PACKS"), "/", NULL);
  const char *member = strstr (answer, "\"packs_version\"");
  g_autofree char *version = member != NULL ? g_strndup (member, strcspn (member, ",\n"))
                                            : g_strdup ("\"packs_version\"");

  g_string_replace (text, folder, "", 0);
  g_string_replace (text, version, "\"packs_version\"", 0);
  g_string_replace (text, "\"bundled\" : true", "\"bundled\" : false", 0);

  return g_string_free (text, FALSE);
}

static void
check_same (const char *question, const char *answer, const char *expected)
{
  gsize same = 0;

  while (answer[same] == expected[same] && answer[same] != '\0')
    same++;
  if (answer[same] == expected[same])
    return;

  same = same > 100 ? same - 100 : 0;
  g_test_message ("%s\nis answered ...%.400s\nand alone ...%.400s", question, answer + same,
                  expected + same);
  g_test_fail ();
}

static void
test_days (gconstpointer data)
{
  Days *days = (Days *)data;
  guint n_rulings = 0;

  for (guint i = 0; i < N_DAYS; i++)
    {
      const char *area = g_ptr_array_index (days->areas, i % days->areas->len);
      g_autofree char *day = pick_day (days);
      /* A user's own national pack leaves out a law that has been announced but has not started. */
      gboolean has_law_to_come = strcmp (day, "2026-11-04") >= 0 && strcmp (day, "2027-04-01") < 0;
      g_autoptr (SafeguardDoor) alone = open_door (has_law_to_come ? days->paths : days->all);

      for (guint j = 0; j < N_QUESTIONS; j++)
        {
          g_autofree char *question = pick_question (days, area, day);
          g_autofree char *expected = ask (alone, question);
          g_autofree char *answer = ask (days->shared, question);

          check_same (question, answer, expected);
          n_rulings += strstr (answer, "\"error\"") == NULL ? 1 : 0;
        }
    }
  /* That refusals are alike says little. */
  g_assert_cmpuint (n_rulings, >, N_DAYS * N_QUESTIONS / 5);
}

/* One day after another of a year, all under one compiled policy, is a matter of microseconds; what
 * is told here is only that each says its own. */
static void
test_own_day (void)
{
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);
  g_autoptr (GDate) day = g_date_new_dmy (1, G_DATE_JANUARY, 2020);
  g_autoptr (SafeguardPolicy) first = NULL;

  for (guint i = 0; i < 1500; i++, g_date_add_days (day, 1))
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardPolicy) policy
          = safeguard_catalogue_get_policy (catalogue, "stockport", day, &error);
      g_autoptr (GDate) on = NULL;

      g_assert_no_error (error);
      on = safeguard_policy_get_on (policy);
      g_assert_cmpint (g_date_compare (on, day), ==, 0);
      if (first == NULL)
        first = g_object_ref (policy);
    }
  g_clear_object (&catalogue);
  g_assert_cmpstr (safeguard_policy_get_area (first), ==, "stockport");
  g_assert_nonnull (safeguard_policy_get_thresholds (first, NULL));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_autofree char *packs = g_test_build_filename (G_TEST_DIST, "packs", NULL);
  const char *bundled = g_getenv ("SAFEGUARD_TEST_PACKS");
  const char *const paths[] = {packs, NULL};
  /* The short packs stay bundled, because a user's own copy of one counts as confirmed. */
  const char *const all[] = {bundled, packs, NULL};
  Days days = {.shared = open_door (paths),
               .paths = paths,
               .all = all,
               .questions = read_questions (),
               .areas = g_ptr_array_new_with_free_func (g_free),
               .bounds = g_ptr_array_new_with_free_func ((GDestroyNotify)g_date_free),
               .random = g_rand_new_with_seed (2019)};
  int status;

  list_areas (&days);
  g_test_add_data_func ("/shared-days/same-answers", &days, test_days);
  g_test_add_func ("/shared-days/own-day", test_own_day);
  status = g_test_run ();

  g_object_unref (days.shared);
  g_ptr_array_unref (days.questions);
  g_ptr_array_unref (days.areas);
  g_ptr_array_unref (days.bounds);
  g_rand_free (days.random);

  return status;
}
