/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A part of a result has the summary of the whole, for as long as the part lasts. */
#include <safeguard/safeguard.h>

#define ON_DAY "{'at': <'2026-06-01'>"
#define MAX_EVENTS 4

typedef struct
{
  const char *kind, *part;
  const char *events[MAX_EVENTS + 1][2];
} History;

static const History histories[] = {
    {"concern",
     "concern",
     {{"facts", ON_DAY ", 'record-keeper': <'safeguarding-lead'>, 'significant-harm': <true>}"},
      {"referral-sent", ON_DAY "}"},
      {"referral-decided", ON_DAY "}"},
      {"case-closed", ON_DAY "}"}}},
    {"incident", "incident", {{"authority-aware", ON_DAY "}"}}},
    {"incident", "review", {{"facts", ON_DAY ", 'immediate-danger': <true>}"}}},
    {"dispute", "dispute", {{"raised", ON_DAY ", 'kind': <'between-practitioners'>}"}}},
    {"meeting", "meeting", {{"opened", ON_DAY ", 'body': <'executive'>}"}}},
    {"fund", "fund"},
};

static SafeguardResult *
evaluate (const History *history)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardArea) area = safeguard_area_open ("rutland", &error);
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, history->kind, "r", &error);
  g_autoptr (GDateTime) at = g_date_time_new_utc (2026, 12, 22, 12, 0, 0);

  for (guint i = 0; history->events[i][0] != NULL; i++)
    {
      safeguard_area_record_add (record, history->events[i][0],
                                 g_variant_new_parsed (history->events[i][1], NULL), &error);
      g_assert_no_error (error);
    }

  SafeguardResult *result = safeguard_area_record_evaluate (record, at, NULL, &error);

  g_assert_no_error (error);
  return result;
}

static void
assert_has_summary (SafeguardRuling *part, const char *headline, SafeguardUrgency urgency)
{
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (part);

  g_assert_cmpstr (safeguard_summary_get_headline (summary), ==, headline);
  g_assert_cmpint (safeguard_summary_get_urgency (summary), ==, urgency);
  g_assert_nonnull (safeguard_summary_get_questions (summary));
}

static void
test_part (gconstpointer data)
{
  const History *history = data;
  SafeguardResult *result = evaluate (history);
  SafeguardSummary *whole = safeguard_result_get_summary (result);
  g_autofree char *headline = g_strdup (safeguard_summary_get_headline (whole));
  SafeguardUrgency urgency = safeguard_summary_get_urgency (whole);
  g_autoptr (SafeguardRuling) part = NULL;

  g_object_get (result, history->part, &part, NULL);
  assert_has_summary (part, headline, urgency);
  g_assert_finalize_object (result);
  assert_has_summary (part, headline, urgency);
}

static gpointer
count_questions (gpointer summary)
{
  return GUINT_TO_POINTER (g_list_model_get_n_items (safeguard_summary_get_questions (summary)));
}

/* A summary lists its questions when they are first read, which may be as its result is freed. */
static void
test_questions_outlive_the_result (void)
{
  const History history = {"concern", NULL, {{"facts", ON_DAY ", 'neglect': <true>}"}}};
  g_autoptr (SafeguardResult) kept = evaluate (&history);
  gpointer expected = count_questions (safeguard_result_get_summary (kept));

  g_assert_cmpuint (GPOINTER_TO_UINT (expected), >, 0);
  for (guint i = 0; i < 20; i++)
    {
      SafeguardResult *result = evaluate (&history);
      g_autoptr (SafeguardSummary) summary = g_object_ref (safeguard_result_get_summary (result));
      GThread *reader = i > 0 ? g_thread_new (NULL, count_questions, summary) : NULL;
      gpointer watched = result;

      if (reader == NULL)
        g_object_add_weak_pointer (watched, &watched);
      g_object_unref (result);
      g_assert_true (reader != NULL ? g_thread_join (reader) == expected : watched == NULL);
      g_assert_true (count_questions (summary) == expected);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (histories); i++)
    {
      g_autofree char *path = g_strconcat ("/part-summaries/", histories[i].part, NULL);

      g_test_add_data_func (path, &histories[i], test_part);
    }
  g_test_add_func ("/part-summaries/questions", test_questions_outlive_the_result);
  return g_test_run ();
}
