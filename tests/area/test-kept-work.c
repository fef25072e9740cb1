/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Work that is kept for the next question is never used for another area or date. */
#include <json-glib/json-glib.h>
#include <safeguard/safeguard.h>

#define N_THREADS 4
#define N_ROUNDS 8

/* Checks the answer to the first or the second of two questions. */
typedef void (*Check) (gpointer shared, gboolean is_second);

typedef struct
{
  Check check;
  gpointer shared;
  guint first_round;
} Turns;

/* Each question comes twice in a row, so that kept work is both used and replaced. */
static gpointer
take_turns (gpointer data)
{
  const Turns *turns = data;

  for (guint i = 0; i < N_ROUNDS; i++)
    turns->check (turns->shared, (turns->first_round + i) / 2 % 2 == 1);

  return NULL;
}

static void
alternate (Check check, gpointer shared)
{
  Turns turns[N_THREADS];
  GThread *threads[N_THREADS];

  take_turns (&(Turns){check, shared, 0});
  for (guint i = 0; i < N_THREADS; i++)
    {
      turns[i] = (Turns){check, shared, i};
      threads[i] = g_thread_new ("alternate", take_turns, &turns[i]);
    }
  for (guint i = 0; i < N_THREADS; i++)
    g_thread_join (threads[i]);
}

/* Stockport's own arrangements have expired, and Rutland has only the model. */
static void
check_basis (gpointer door, gboolean is_rutland)
{
  g_autofree char *request
      = g_strdup_printf ("{\"safeguard-request\": 1, \"verb\": \"arrangements\", \"policy\": "
                         "\"%s\", \"now\": \"2026-12-21T18:00\", \"attribute\": \"basis\"}",
                         is_rutland ? "rutland" : "stockport");
  g_autofree char *answer = safeguard_door_answer (door, request);
  g_autoptr (JsonNode) root = json_from_string (answer, NULL);

  g_assert_cmpstr (json_object_get_string_member (json_node_get_object (root), "value"), ==,
                   is_rutland ? "model" : "expired");
}

static void
test_areas_on_one_door (void)
{
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);
  g_autoptr (SafeguardDoor) door = safeguard_door_new (catalogue);

  alternate (check_basis, door);
}

/* Returns NULL if the checklist does not have the duty, or gives it no date. */
static const char *
find_due_date (SafeguardResult *result, const char *duty)
{
  GListModel *items = safeguard_result_get_checklist (result);

  for (guint i = 0; i < g_list_model_get_n_items (items); i++)
    {
      g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (items, i);

      if (g_strcmp0 (safeguard_checklist_item_get_subject (item), duty) == 0)
        return safeguard_checklist_item_get_due_text (item);
    }

  return NULL;
}

/* Both subgroups report each quarter, but one of those duties ends on 15 February. */
static void
check_reports (gpointer record, gboolean has_ended)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GDateTime) at = safeguard_parse_time (has_ended ? "2020-02-16" : "2020-02-15", NULL);
  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, at, NULL, &error);

  g_assert_no_error (error);
  g_assert_cmpstr (find_due_date (result, "practice-improvement-report"), ==, "2019-12-31");
  g_assert_cmpstr (find_due_date (result, "quality-assurance-report"), ==,
                   has_ended ? NULL : "2019-12-31");
}

static void
test_before_and_after_a_duty_ends (void)
{
  g_autoptr (GError) error = NULL;
  const char *paths[] = {g_test_get_filename (G_TEST_DIST, "ended-duty.yaml", NULL), NULL};
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (paths, &error);

  g_assert_no_error (error);

  g_autoptr (GDateTime) now = safeguard_parse_time ("2020-02-01", NULL);
  g_autoptr (SafeguardArea) area = safeguard_area_open_full ("stockport", catalogue, now, &error);

  g_assert_no_error (error);

  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "partnership", "p", NULL);

  safeguard_area_record_add (record, "opened", SAFEGUARD_FIELDS ("at", "2019-10-01"), &error);
  g_assert_no_error (error);
  alternate (check_reports, record);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/kept-work/areas-on-one-door", test_areas_on_one_door);
  g_test_add_func ("/kept-work/before-and-after-a-duty-ends", test_before_and_after_a_duty_ends);

  return g_test_run ();
}
