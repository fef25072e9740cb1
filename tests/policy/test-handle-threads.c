/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Several threads share a subject handle and its results, even after the policy is freed. */
#include <safeguard/safeguard.h>

#define N_THREADS 4
#define N_ROUNDS 5

typedef struct
{
  SafeguardThresholds *thresholds;
  SafeguardReviews *reviews;
  SafeguardLevelRuling *death; /* its summary is checked against a record when it is read */
  GDateTime *at;
} Shared;

static void
assert_overdue (gpointer result, const char *id, const char *due)
{
  g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (result);
  g_autofree char *json = safeguard_ruling_to_json (result);
  guint n_found = 0;

  for (guint i = 0; i < g_list_model_get_n_items (clocks); i++)
    {
      g_autoptr (SafeguardClock) clock = g_list_model_get_item (clocks, i);

      if (!g_str_equal (safeguard_clock_get_id (clock), id))
        continue;
      n_found++;
      g_assert_cmpstr (safeguard_clock_get_due_text (clock), ==, due);
      g_assert_cmpint (safeguard_clock_get_state (clock), ==, SAFEGUARD_CLOCK_STATE_OVERDUE);
    }
  g_assert_cmpuint (n_found, ==, 1);
  g_assert_nonnull (json);
}

static void
add_event (gpointer input, const char *type, const char *date)
{
  g_assert_true (safeguard_record_append_event (input, type, date, NULL));
}

static void
ask_about_second_referral (const Shared *shared)
{
  g_autoptr (SafeguardConcern) concern = safeguard_concern_new (shared->thresholds);
  g_autoptr (GError) error = NULL;

  g_assert_true (safeguard_case_add_present (SAFEGUARD_CASE (concern), "neglect", NULL));
  g_assert_true (
      safeguard_case_add_note (SAFEGUARD_CASE (concern), "often hungry at school", NULL));
  add_event (concern, "referral-received", "2026-09-07");
  add_event (concern, "referral-decided", "2026-09-11");
  add_event (concern, "referral-received", "2026-09-21");

  g_autoptr (SafeguardLevelRuling) result
      = safeguard_thresholds_assess_at (shared->thresholds, concern, shared->at, NULL);

  assert_overdue (result, "referral-decision", "2026-09-22");
  g_assert_false (
      safeguard_record_append_event (SAFEGUARD_RECORD (concern), "overdose", "?", &error));

  g_autofree char *advice = safeguard_error_dup_danger (error);

  g_assert_nonnull (advice);
}

static void
ask_about_referred_incident (const Shared *shared)
{
  static const char *const facts[]
      = {"child-died", "abuse-or-neglect-known-or-suspected", "in-area"};
  g_autoptr (SafeguardIncident) incident = safeguard_incident_new (shared->reviews);

  for (guint i = 0; i < G_N_ELEMENTS (facts); i++)
    g_assert_true (safeguard_case_add_present (SAFEGUARD_CASE (incident), facts[i], NULL));
  add_event (incident, "referral-received", "2026-09-07");

  g_autoptr (SafeguardIncidentRuling) result
      = safeguard_reviews_assess_at (shared->reviews, incident, shared->at, NULL);

  assert_overdue (result, "notify-panel", "2026-09-14");
}

static gpointer
ask (gpointer data)
{
  const Shared *shared = data;

  for (guint i = 0; i < N_ROUNDS; i++)
    {
      g_autoptr (SafeguardSummary) summary
          = safeguard_ruling_get_summary (SAFEGUARD_RULING (shared->death));

      g_assert_cmpint (safeguard_summary_get_urgency (summary), ==, SAFEGUARD_URGENCY_NOW);
      ask_about_second_referral (shared);
      ask_about_referred_incident (shared);
    }

  return NULL;
}

static void
test_threads (gconstpointer frees_policy)
{
  g_autoptr (GDate) on = g_date_new_dmy (7, G_DATE_SEPTEMBER, 2026);
  g_autoptr (GDateTime) at = g_date_time_new_utc (2026, 9, 30, 12, 0, 0);
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);
  g_autoptr (SafeguardPolicy) policy
      = safeguard_catalogue_get_policy_with_model (catalogue, "leeds", on, NULL);
  Shared shared = {g_object_ref (safeguard_policy_get_thresholds (policy, NULL)),
                   g_object_ref (safeguard_policy_get_reviews (policy, NULL)), NULL, at};
  GThread *threads[N_THREADS];

  shared.death = safeguard_thresholds_assess_facts (
      shared.thresholds, (const char *[]){"child-died", NULL}, NULL, NULL);
  for (guint i = 0; i < N_THREADS; i++)
    threads[i] = g_thread_new ("ask", ask, &shared);
  if (GPOINTER_TO_INT (frees_policy))
    {
      g_clear_object (&catalogue);
      g_clear_object (&policy);
    }
  for (guint i = 0; i < N_THREADS; i++)
    g_thread_join (threads[i]);
  g_clear_object (&catalogue);
  g_clear_object (&policy);
  g_object_unref (shared.death);

  /* Nothing else keeps a handle alive. */
  g_object_add_weak_pointer (G_OBJECT (shared.thresholds), (gpointer *)&shared.thresholds);
  g_object_add_weak_pointer (G_OBJECT (shared.reviews), (gpointer *)&shared.reviews);
  g_object_unref (shared.thresholds);
  g_object_unref (shared.reviews);
  g_assert_null (shared.thresholds);
  g_assert_null (shared.reviews);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_data_func ("/policy/handle-threads/with-policy", GINT_TO_POINTER (FALSE),
                        test_threads);
  g_test_add_data_func ("/policy/handle-threads/policy-freed", GINT_TO_POINTER (TRUE),
                        test_threads);

  return g_test_run ();
}
