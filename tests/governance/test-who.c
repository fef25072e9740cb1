/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <json-glib/json-glib.h>
#include <string.h>

#include "safeguard-assurance-private.h"
#include "safeguard-rights-private.h"
#include "safeguard-who-private.h"

/* Looking somebody up never disagrees with asking whether they may: of every policy that the
 * library brings, every matter and everybody. */

static const struct
{
  const char *area;
  const char *day;
} policies[] = {
    {"england", "2012-04-02"},
    {"england", "2018-10-01"},
    {"england", "2024-06-03"},
    {"england", "2026-06-01"},
    {"stockport", "2012-04-02"},
    {"stockport", "2018-03-01"},
    {"stockport", "2019-10-01"},
    {"salford", "2022-10-03"},
    {"cheshire-west-and-chester", "2019-10-01"},
};

typedef void (*CheckPolicy) (SafeguardGovernance *governance);

static void
check_every_policy (CheckPolicy check)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, &error);

  g_assert_no_error (error);
  for (gsize i = 0; i < G_N_ELEMENTS (policies); i++)
    {
      g_autoptr (GDate) day = g_date_new ();
      g_autoptr (SafeguardPolicy) policy = NULL;

      g_date_set_parse (day, policies[i].day);
      policy = safeguard_catalogue_get_policy (catalogue, policies[i].area, day, &error);
      g_assert_no_error (error);
      check (safeguard_policy_get_governance (policy, &error));
      g_assert_no_error (error);
    }
}

static SafeguardAnswer
ask_may (SafeguardGovernance *governance, const char *body, const char *act, const char *matter)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardRightRuling) ruling
      = safeguard_governance_may (governance, body, act, matter, &error);

  g_assert_no_error (error);

  return safeguard_right_ruling_get_may (ruling);
}

static gboolean
has_text (JsonArray *texts, const char *text)
{
  for (guint i = 0; i < json_array_get_length (texts); i++)
    if (strcmp (json_array_get_string_element (texts, i), text) == 0)
      return TRUE;

  return FALSE;
}

/* Bodies, actors and seats, each once. (transfer container) */
static GPtrArray *
list_everybody (SafeguardGovernance *governance)
{
  g_autofree const char **actors = safeguard_actors_list_ids (governance->actors);
  const char *const *const lists[] = {(const char *const *)governance->body_ids, actors,
                                      (const char *const *)governance->seat_ids};
  GPtrArray *everybody = g_ptr_array_new ();

  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    for (guint j = 0; lists[i][j] != NULL; j++)
      if (!g_ptr_array_find_with_equal_func (everybody, lists[i][j], g_str_equal, NULL))
        g_ptr_array_add (everybody, (gpointer)lists[i][j]);

  return everybody;
}

/* --- who decides */

static void
check_act (SafeguardGovernance *governance,
           const GPtrArray *everybody,
           const char *matter,
           JsonObject *act)
{
  const char *id = json_object_get_string_member (act, "act");
  JsonArray *may = json_object_get_array_member (act, "may");
  guint n = 0;

  for (guint i = 0; i < everybody->len; i++)
    {
      const char *who = g_ptr_array_index (everybody, i);
      gboolean told = has_text (may, who);

      n += told;
      if (told != (ask_may (governance, who, id, matter) == SAFEGUARD_ANSWER_YES))
        g_error ("who may %s %s: %s is %stold, and 'may' says otherwise", id, matter, who,
                 told ? "" : "not ");
    }
  g_assert_cmpuint (n, ==, json_array_get_length (may));
}

/* Whoever a document names may, unless the document leaves that open. */
static void
check_right (SafeguardGovernance *governance, JsonObject *right, const char *matter)
{
  JsonArray *who = json_object_get_array_member (right, "who");
  SafeguardAnswer expected = json_object_get_null_member (right, "gap")
                                 ? SAFEGUARD_ANSWER_YES
                                 : SAFEGUARD_ANSWER_UNDECIDED;

  for (guint i = 0; i < json_array_get_length (who); i++)
    g_assert_cmpint (ask_may (governance, json_array_get_string_element (who, i),
                              json_object_get_string_member (right, "act"), matter),
                     ==, expected);
}

static void
check_matter (SafeguardGovernance *governance, const GPtrArray *everybody, const char *matter)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardJson) builder = safeguard_json_new ();
  gboolean good = safeguard_deciders_write (governance, matter, builder, &error);

  g_assert_no_error (error);
  g_assert_true (good);
  g_autofree char *written = safeguard_json_to_text (builder);
  g_autoptr (JsonNode) root = json_from_string (written, NULL);
  JsonObject *answer = json_node_get_object (root);
  JsonArray *acts = json_object_get_array_member (answer, "acts");

  g_assert_cmpstr (json_object_get_string_member (answer, "matter"), ==, matter);
  for (guint i = 0; i < json_array_get_length (acts); i++)
    {
      JsonObject *act = json_array_get_object_element (acts, i);
      JsonArray *rights = json_object_get_array_member (act, "rights");

      check_act (governance, everybody, matter, act);
      g_assert_cmpuint (json_array_get_length (rights), >, 0);
      for (guint j = 0; j < json_array_get_length (rights); j++)
        {
          JsonObject *right = json_array_get_object_element (rights, j);

          if (g_strcmp0 (json_object_get_string_member (right, "matter"), matter) == 0)
            check_right (governance, right, matter);
        }
    }
}

static void
check_matters (SafeguardGovernance *governance)
{
  const GPtrArray *rights = governance->assurance->rights;
  g_autoptr (GPtrArray) everybody = list_everybody (governance);
  g_autoptr (GHashTable) asked = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < rights->len; i++)
    {
      const SafeguardRight *right = g_ptr_array_index (rights, i);

      if (right->matter != NULL && g_hash_table_add (asked, right->matter))
        check_matter (governance, everybody, right->matter);
    }
  g_assert_cmpuint (g_hash_table_size (asked), >, 0);
}

static void
test_deciders (void)
{
  check_every_policy (check_matters);
}

/* --- who somebody is */

static void
check_decided (SafeguardGovernance *governance, const char *who, JsonObject *right)
{
  static const char *const answers[] = {[SAFEGUARD_ANSWER_YES] = "yes",
                                        [SAFEGUARD_ANSWER_NO] = "no",
                                        [SAFEGUARD_ANSWER_UNDECIDED] = "undecided"};
  const char *act = json_object_get_string_member (right, "act");

  if (!json_object_get_null_member (right, "matter"))
    g_assert_cmpstr (
        json_object_get_string_member (right, "may"), ==,
        answers[ask_may (governance, who, act, json_object_get_string_member (right, "matter"))]);
}

static void
check_everybody (SafeguardGovernance *governance)
{
  g_autoptr (GPtrArray) everybody = list_everybody (governance);

  for (guint i = 0; i < everybody->len; i++)
    {
      const char *who = g_ptr_array_index (everybody, i);
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardJson) builder = safeguard_json_new ();
      gboolean good = safeguard_who_write (governance, who, builder, &error);

      g_assert_no_error (error);
      g_assert_true (good);
      g_autofree char *written = safeguard_json_to_text (builder);
      g_autoptr (JsonNode) root = json_from_string (written, NULL);
      JsonObject *answer = json_node_get_object (root);
      JsonArray *decides = json_object_get_array_member (answer, "decides");

      g_assert_cmpstr (json_object_get_string_member (answer, "id"), ==, who);
      for (guint j = 0; j < json_array_get_length (decides); j++)
        check_decided (governance, who, json_array_get_object_element (decides, j));
    }
}

static void
test_everybody (void)
{
  check_every_policy (check_everybody);
}

/* --- what belongs to a post */

/* What an agency may and owes stands under the agency, not under each of its officers. */
static void
check_post (SafeguardGovernance *governance, const char *who, JsonObject *answer)
{
  JsonArray *owes = json_object_get_array_member (answer, "owes");
  JsonArray *decides = json_object_get_array_member (answer, "decides");

  for (guint i = 0; i < json_array_get_length (owes); i++)
    {
      JsonObject *owed = json_array_get_object_element (owes, i);

      if (!json_object_get_null_member (owed, "for")
          && safeguard_rights_is_agency (governance, json_object_get_string_member (owed, "for")))
        g_error ("%s owes '%s', which is its agency's", who,
                 json_object_get_string_member (owed, "id"));
    }
  for (guint i = 0; i < json_array_get_length (decides); i++)
    {
      JsonObject *right = json_array_get_object_element (decides, i);
      JsonArray *holders = json_object_get_array_member (right, "who");
      gboolean own = FALSE;

      for (guint j = 0; j < json_array_get_length (holders); j++)
        own = own || has_text (holders, who)
              || !safeguard_rights_is_agency (governance,
                                              json_array_get_string_element (holders, j));
      if (!own)
        g_error ("%s has the right '%s', which is its agency's", who,
                 json_object_get_string_member (right, "right"));
    }
}

static void
check_posts (SafeguardGovernance *governance)
{
  for (guint i = 0; i < governance->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (governance->seats, i);
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardJson) builder = safeguard_json_new ();

      if (safeguard_rights_is_agency (governance, seat->id))
        continue;
      safeguard_who_write (governance, seat->id, builder, &error);
      g_assert_no_error (error);
      g_autofree char *written = safeguard_json_to_text (builder);
      g_autoptr (JsonNode) root = json_from_string (written, NULL);

      check_post (governance, seat->id, json_node_get_object (root));
    }
}

static void
test_posts (void)
{
  check_every_policy (check_posts);
}

/* --- found by the name that is printed */

/* Whether the answer is of it, or has it among the seats of one name. */
static gboolean
is_of (JsonObject *answer, const char *id)
{
  JsonArray *seats = json_object_has_member (answer, "seats")
                         ? json_object_get_array_member (answer, "seats")
                         : NULL;

  for (guint i = 0; seats != NULL && i < json_array_get_length (seats); i++)
    if (g_str_equal (json_object_get_string_member (json_array_get_object_element (seats, i), "id"),
                     id))
      return TRUE;

  return g_str_equal (json_object_get_string_member (answer, "id"), id);
}

static void
check_name (SafeguardGovernance *governance, const char *id, const char *name)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardJson) builder = safeguard_json_new ();

  if (!safeguard_who_write (governance, name, builder, &error))
    g_error ("'%s' is not found by its name: %s", name, error->message);

  g_autofree char *written = safeguard_json_to_text (builder);
  g_autoptr (JsonNode) root = json_from_string (written, NULL);

  if (!is_of (json_node_get_object (root), id))
    {
      g_test_message ("%s: '%s' finds '%s', and not '%s'",
                      safeguard_layers_get_edition (governance->layers), name,
                      json_object_get_string_member (json_node_get_object (root), "id"), id);
      g_test_fail ();
    }
}

static void
check_names (SafeguardGovernance *governance)
{
  static const char *const sections[] = {"agencies", "reports", "audits"};

  for (guint i = 0; i < governance->bodies->len; i++)
    {
      const SafeguardBody *body = g_ptr_array_index (governance->bodies, i);

      check_name (governance, body->id, body->name);
    }
  for (guint i = 0; i < governance->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (governance->seats, i);

      check_name (governance, seat->id, seat->name);
    }
  for (guint i = 0; i < G_N_ELEMENTS (sections); i++)
    {
      g_autoptr (GPtrArray) list = safeguard_provisions_list (governance->assurance, sections[i]);

      for (guint j = 0; j < list->len; j++)
        {
          const SafeguardProvision *provision = g_ptr_array_index (list, j);

          check_name (governance, provision->id, provision->name);
        }
    }
}

static void
test_names (void)
{
  check_every_policy (check_names);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_func ("/governance/who/deciders", test_deciders);
  g_test_add_func ("/governance/who/everybody", test_everybody);

  g_test_add_func ("/governance/who/posts", test_posts);
  g_test_add_func ("/governance/who/names", test_names);

  return g_test_run ();
}
