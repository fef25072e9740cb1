/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Who owns the summary from safeguard_result_get_summary(). */
#include <safeguard/safeguard.h>

#define N_THREADS 4

static SafeguardResult *
evaluate_incident (void)
{
  g_autoptr (SafeguardArea) area = safeguard_area_open ("rutland", NULL);
  g_autoptr (SafeguardAreaRecord) record
      = safeguard_area_create (area, SAFEGUARD_KIND_INCIDENT, "r-1", NULL);

  g_assert_nonnull (
      safeguard_area_record_add (record, SAFEGUARD_INCIDENT_EVENT_AUTHORITY_AWARE, NULL, NULL));

  return safeguard_area_record_evaluate (record, NULL, NULL, NULL);
}

static void
test_freed_with_result (void)
{
  SafeguardResult *result = evaluate_incident ();
  SafeguardSummary *summary = safeguard_result_get_summary (result);

  g_assert_true (safeguard_result_get_summary (result) == summary);
  g_object_add_weak_pointer (G_OBJECT (summary), (gpointer *)&summary);
  g_assert_finalize_object (result);
  g_assert_null (summary);
}

static void
test_outlives_result (void)
{
  SafeguardResult *result = evaluate_incident ();
  SafeguardSummary *owned = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  g_autofree char *expected = safeguard_summary_to_text (owned);
  g_autoptr (SafeguardSummary) kept = g_object_ref (safeguard_result_get_summary (result));

  g_object_unref (owned);
  g_assert_finalize_object (result);

  g_autofree char *text = safeguard_summary_to_text (kept);

  g_assert_cmpuint (g_list_model_get_n_items (safeguard_summary_get_questions (kept)), >, 0);
  g_assert_cmpstr (text, ==, expected);
}

static gpointer
get_summary (gpointer result)
{
  return safeguard_result_get_summary (result);
}

static void
test_threads_share_one (void)
{
  g_autoptr (SafeguardResult) result = evaluate_incident ();
  GThread *threads[N_THREADS];

  for (guint i = 0; i < N_THREADS; i++)
    threads[i] = g_thread_new (NULL, get_summary, result);
  for (guint i = 0; i < N_THREADS; i++)
    g_assert_true (g_thread_join (threads[i]) == safeguard_result_get_summary (result));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/result-summary/freed-with-result", test_freed_with_result);
  g_test_add_func ("/result-summary/outlives-result", test_outlives_result);
  g_test_add_func ("/result-summary/threads-share-one", test_threads_share_one);

  return g_test_run ();
}
