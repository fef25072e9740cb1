/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "questions.h"

#include <string.h>

/* Interviews in which anything is typed. Each answer is understood or has a problem; the pack
 * passes the check, wherever the interview stops; and no child is owed less by it than in any area.
 */

static const char *const areas[]
    = {"Milton Keynes", "Essex",  "Stockport", "Salford", "Sutton", "East Sussex",
       "Cheshire East", "London", "Wigan",     "no",      "null",   "Ambridge"};
static const char *const texts[] = {"the Executive",
                                    "Executive",
                                    "team managers",
                                    "Team Managers",
                                    "social care",
                                    "the police",
                                    "police",
                                    "school",
                                    "whistleblowing",
                                    "parties",
                                    "otherwise",
                                    "raised",
                                    "decided",
                                    "contributions",
                                    "stage",
                                    "nspcc",
                                    "the",
                                    "no",
                                    "007",
                                    "~",
                                    "\"a\": [b, {c}] # d",
                                    "one\ntwo",
                                    "*steps",
                                    "\\",
                                    "%s%n",
                                    "{by}",
                                    "é",
                                    "安全",
                                    "\t\a",
                                    "",
                                    "2027-04-01",
                                    "1/4/20",
                                    "April 2021",
                                    "2030",
                                    "01632 960 001",
                                    "01632 960 002",
                                    "9-5",
                                    "5",
                                    "1 day",
                                    "two weeks",
                                    "48 hours",
                                    "at once",
                                    "3 school days",
                                    "£20,000",
                                    "0",
                                    "1,2",
                                    "999999999k"};
static const char *const contacts[] = {"\"immediate-danger\", \"good-progress\"",
                                       "\"significant-harm\", \"additional-need\"",
                                       "\"abuse\", \"complex-needs\"",
                                       "\"neglect\", \"good-progress\"",
                                       "\"disabled\", \"bullying\"",
                                       "\"young-carer\"",
                                       "\"additional-need\""};
static const char *const duties[]
    = {"universal",      "early-help",   "section-17", "possible-harm",
       "suspected-harm", "medical-help", "section-47", "immediate-protection"};

#define ANY(rand, list) (list)[g_rand_int_range (rand, 0, G_N_ELEMENTS (list))]

static char *
make_up (GRand *rand, JsonObject *question)
{
  const char *kind = json_object_get_string_member (question, "kind");
  int n = (int)json_array_get_length (json_object_get_array_member (question, "choices"));
  int way = g_rand_int_range (rand, 0, 10);

  if (way == 0)
    return g_strdup ("not-stated");
  if (way > 1 && n > 0)
    return g_str_equal (kind, "choice")
               ? g_strdup_printf ("%d", g_rand_int_range (rand, 1, n + 1))
               : g_strdup_printf ("%d, %d, %d", g_rand_int_range (rand, 1, n + 1),
                                  g_rand_int_range (rand, 1, n + 1),
                                  g_rand_int_range (rand, 1, n / 2 + 1));
  if (way > 1 && g_str_equal (kind, "number"))
    return g_strdup_printf ("%d", g_rand_int_range (rand, 0, 5));

  return g_strdup (ANY (rand, texts));
}

static JsonNode *
assess (SafeguardCatalogue *catalogue, const char *area, const char *present)
{
  g_autofree char *request = g_strdup_printf ("{\"safeguard-request\": 1, \"verb\": \"assess\", "
                                              "\"policy\": \"%s\", \"at\": \"2031-06-09T10:00\","
                                              " \"input\": {\"present\": [%s]}}",
                                              area, present);

  return ask_door (catalogue, request);
}

static int
rank (JsonNode *ruling)
{
  for (int i = 0; i < (int)G_N_ELEMENTS (duties); i++)
    if (g_strcmp0 (at (ruling, "$.result.duty.id"), duties[i]) == 0)
      return i;

  return -1;
}

static void
hold_against_england (SafeguardCatalogue *catalogue,
                      const char *area,
                      JsonObject *answers,
                      const char *pack)
{
  for (guint i = 0; i < G_N_ELEMENTS (contacts); i++)
    {
      g_autoptr (JsonNode) own = assess (catalogue, area, contacts[i]);
      g_autoptr (JsonNode) national = assess (the_catalogue (), "england", contacts[i]);
      const char *level = at (own, "$.result.points_to.number");

      g_assert_cmpint (rank (national), >, 0);
      g_assert_cmpint (rank (own), >=, rank (national));
      g_assert_cmpstr (at (own, "$.result.emergency"), ==, at (national, "$.result.emergency"));
      /* A pack that has no level of child protection tells its levels as the least. */
      if (level == NULL || i == 0 || i > 2 || strstr (pack, "\n  in-part:") != NULL)
        continue;

      /* Of harm; danger is told apart from the level. Three duties stop short of section 47. */
      g_autofree char *key = g_strdup_printf ("level-%s-duty", level);
      const char *duty = json_object_get_string_member_with_default (answers, key, "");

      if (strlen (duty) == 1 && strchr ("123", *duty) != NULL)
        g_error ("%s is at level %s in\n%s", contacts[i], level, pack);
    }
}

static void
go_through (guint32 seed)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
  g_autoptr (JsonObject) answers = json_object_new ();
  const char *area = ANY (rand, areas);
  int left = seed % 4 == 0 ? g_rand_int_range (rand, 0, 60) : G_MAXINT;

  json_object_set_string_member (answers, "area", area);

  g_autoptr (JsonNode) answer = interview_with (the_catalogue (), answers);

  for (const char *key; left-- > 0 && (key = at (answer, "$.next")) != NULL;)
    {
      g_autofree char *text = make_up (rand, find_question (answer, key));

      json_object_set_string_member (answers, key, text);
      json_node_unref (answer);
      answer = interview_with (the_catalogue (), answers);

      JsonObject *question = find_question (answer, key);
      gboolean has_problem = !json_object_get_null_member (question, "problem");

      g_assert_cmpint (has_problem, ==, at (answer, "$.next") == key);
      g_assert_true (*text == '\0'
                     || has_problem == json_object_get_null_member (question, "understood"));
      if (has_problem)
        json_object_remove_member (answers, key);
    }

  g_autoptr (SafeguardCatalogue) catalogue
      = take_pack (the_catalogue (), answer,
                   at (answer, "$.next") == NULL ? SAFEGUARD_ISSUE_SEVERITY_WARNING
                                                 : SAFEGUARD_ISSUE_SEVERITY_ERROR);

  hold_against_england (catalogue, area, answers, at (answer, "$.pack"));
}

static void
test_random (void)
{
  for (guint32 seed = 1; seed <= (g_test_slow () ? 150 : 12); seed++)
    go_through (seed);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/questions/random", test_random);

  return g_test_run ();
}
