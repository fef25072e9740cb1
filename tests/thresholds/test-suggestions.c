/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "arrangements.h"

#include <string.h>

/* A note suggests facts and a person confirms them. These properties hold for every note, whether
 * or not the reader understands it correctly. */

#define NOTE_FIELD 5
#define SEED 41

static const struct
{
  const char *area, *on;
} policies[] = {{"leeds", "2026-12-15"}, {"stockport", "2019-10-01"}, {"kent", "2026-12-15"}};

/* What someone may have answered before they wrote the note. */
static const char *const earlier_answers[] = {
    "",
    "-immediate-danger",
    "-immediate-danger -signs-of-harm -likely-significant-harm -significant-harm +good-progress",
    "+additional-need -likely-significant-harm -significant-harm",
    "+disabled",
    "+neglect",
};

typedef struct
{
  SafeguardPolicy *policies[G_N_ELEMENTS (policies)];
  GPtrArray *notes;
  GRand *random;
} Fixture;

static void
set_up (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *text = NULL;

  g_file_get_contents (data, &text, NULL, &error);
  g_assert_no_error (error);

  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);

  fixture->notes = g_ptr_array_new_with_free_func (g_free);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) fields = g_strsplit (lines[i], " | ", NOTE_FIELD + 1);

      if (lines[i][0] != '#' && g_strv_length (fields) == NOTE_FIELD + 1)
        g_ptr_array_add (fixture->notes, g_strdup (fields[NOTE_FIELD]));
    }
  g_assert_cmpuint (fixture->notes->len, >, 100);
  for (guint i = 0; i < G_N_ELEMENTS (policies); i++)
    fixture->policies[i] = load_policy (policies[i].area, policies[i].on);
  fixture->random = g_rand_new_with_seed (SEED);
}

static void
tear_down (Fixture *fixture, gconstpointer data)
{
  for (guint i = 0; i < G_N_ELEMENTS (policies); i++)
    g_object_unref (fixture->policies[i]);
  g_ptr_array_unref (fixture->notes);
  g_rand_free (fixture->random);
}

static SafeguardThresholds *
pick_thresholds (Fixture *fixture)
{
  return safeguard_policy_get_thresholds (
      fixture->policies[g_rand_int_range (fixture->random, 0, G_N_ELEMENTS (policies))], NULL);
}

/* Returns FALSE for the few notes that are too short to be accepted without being understood. */
static gboolean
add_note (SafeguardConcern *concern, const char *note)
{
  g_autoptr (GError) error = NULL;
  g_auto (GStrv) words = g_strsplit (note, " ", -1);

  g_test_message ("%s", note);
  if (safeguard_case_add_note (SAFEGUARD_CASE (concern), note, &error))
    return TRUE;
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_FACT);
  g_assert_cmpuint (g_strv_length (words), <, 5);

  return FALSE;
}

static SafeguardLevelRuling *
assess (SafeguardThresholds *thresholds, SafeguardConcern *concern)
{
  g_autoptr (GError) error = NULL;
  SafeguardLevelRuling *ruling = safeguard_thresholds_assess (thresholds, concern, &error);

  g_assert_no_error (error);

  return ruling;
}

static SafeguardSummary *
summarise (SafeguardThresholds *thresholds, SafeguardConcern *concern)
{
  g_autoptr (SafeguardLevelRuling) ruling = assess (thresholds, concern);

  return safeguard_ruling_get_summary (SAFEGUARD_RULING (ruling));
}

static SafeguardAction
find_action (SafeguardThresholds *thresholds, SafeguardConcern *concern)
{
  g_autoptr (SafeguardSummary) summary = summarise (thresholds, concern);

  return safeguard_summary_get_action (summary);
}

static GListModel *
list_suggestions (SafeguardThresholds *thresholds, SafeguardConcern *concern)
{
  g_autoptr (SafeguardLevelRuling) ruling = assess (thresholds, concern);

  return safeguard_ruling_get_suggestions (SAFEGUARD_RULING (ruling));
}

static void
assert_no_verified_harm (SafeguardLevelRuling *ruling)
{
  static const char *const of_harm[] = {"duty-owed",        "harm-comes-first", "sign-stands",
                                        "immediate-danger", "level-decided",    "level-at-least",
                                        "level-so-far",     "statute-applies",  NULL};
  g_autoptr (GListModel) findings = safeguard_ruling_get_findings (SAFEGUARD_RULING (ruling));

  for (guint i = 0; i < g_list_model_get_n_items (findings); i++)
    {
      g_autoptr (SafeguardFinding) finding = g_list_model_get_item (findings, i);

      if (g_strv_contains (of_harm, safeguard_finding_get_code (finding)))
        g_assert_false (safeguard_finding_is_verified (finding));
    }
}

static void
test_nothing_is_known (Fixture *fixture, gconstpointer data)
{
  static const char *const judgements[] = {"significant-harm", "likely-significant-harm",
                                           "abuse-or-neglect-known-or-suspected", NULL};

  for (guint i = 0; i < fixture->notes->len; i++)
    {
      SafeguardThresholds *thresholds = pick_thresholds (fixture);
      g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);

      if (!add_note (concern, g_ptr_array_index (fixture->notes, i)))
        continue;

      g_autoptr (SafeguardLevelRuling) ruling = assess (thresholds, concern);
      g_autoptr (SafeguardSummary) summary
          = safeguard_ruling_get_summary (SAFEGUARD_RULING (ruling));
      g_autoptr (GListModel) suggestions
          = safeguard_ruling_get_suggestions (SAFEGUARD_RULING (ruling));

      g_assert_true (safeguard_summary_is_provisional (summary));
      g_assert_cmpint (safeguard_summary_get_action (summary), >=, SAFEGUARD_ACTION_RECORD);
      g_assert_cmpint (safeguard_level_ruling_get_harm (ruling), ==, SAFEGUARD_ANSWER_UNDETERMINED);
      g_assert_null (safeguard_level_ruling_get_level (ruling));
      g_assert_null (safeguard_level_ruling_get_statute (ruling));
      assert_no_verified_harm (ruling);
      /* Programs written for 1.2 raise their alerts from the duty. */
      if (safeguard_summary_get_action (summary) >= SAFEGUARD_ACTION_EARLY_HELP)
        g_assert_nonnull (safeguard_level_ruling_get_duty (ruling));
      g_assert_cmpint (safeguard_level_ruling_is_emergency (ruling), ==,
                       safeguard_summary_get_action (summary) == SAFEGUARD_ACTION_EMERGENCY);
      for (guint j = 0; j < g_list_model_get_n_items (suggestions); j++)
        {
          g_autoptr (SafeguardSuggestion) one = g_list_model_get_item (suggestions, j);
          const char *fact = safeguard_suggestion_get_fact (one);
          g_autofree char *truth = safeguard_case_get_fact (SAFEGUARD_CASE (concern), fact, NULL);

          g_assert_cmpstr (truth, ==, "unknown");
          g_assert_false (g_strv_contains (judgements, fact));
          g_assert_cmpint (safeguard_suggestion_get_state (one), ==,
                           SAFEGUARD_SUGGESTION_STATE_OPEN);
        }
    }
}

/* Adding a note, and then confirming its suggestions one by one, in any order. */
static void
test_never_lower (Fixture *fixture, gconstpointer data)
{
  guint n_confirmed = 0;

  for (guint i = 0; i < fixture->notes->len; i++)
    {
      SafeguardThresholds *thresholds = pick_thresholds (fixture);
      g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);

      record_facts (
          concern,
          earlier_answers[g_rand_int_range (fixture->random, 0, G_N_ELEMENTS (earlier_answers))]);

      SafeguardAction before = find_action (thresholds, concern);

      if (!add_note (concern, g_ptr_array_index (fixture->notes, i)))
        continue;

      g_autoptr (GListModel) suggestions = list_suggestions (thresholds, concern);
      guint n = g_list_model_get_n_items (suggestions);
      guint first = (guint)g_rand_int_range (fixture->random, 0, (int)n + 1);

      for (guint j = 0; j <= n; j++)
        {
          SafeguardAction now = find_action (thresholds, concern);
          g_autoptr (SafeguardSuggestion) one
              = j < n ? g_list_model_get_item (suggestions, (first + j) % n) : NULL;

          g_assert_cmpint (now, >=, before);
          before = now;
          /* A fact that was answered "no" cannot also be added as present. */
          n_confirmed += one != NULL
                         && safeguard_case_add_present (SAFEGUARD_CASE (concern),
                                                        safeguard_suggestion_get_fact (one), NULL);
        }
    }
  g_assert_cmpuint (n_confirmed, >, 300);
}

static void
reject (SafeguardConcern *concern, const char *fact)
{
  g_autoptr (GError) error = NULL;

  safeguard_case_reject_suggestion (SAFEGUARD_CASE (concern), fact, &error);
  g_assert_no_error (error);

  g_autofree char *truth = safeguard_case_get_fact (SAFEGUARD_CASE (concern), fact, NULL);

  g_assert_cmpstr (truth, ==, "unknown");
}

static void
test_rejecting_everything (Fixture *fixture, gconstpointer data)
{
  guint n_serious = 0;

  for (guint i = 0; i < fixture->notes->len; i++)
    {
      SafeguardThresholds *thresholds = pick_thresholds (fixture);
      g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);

      if (!add_note (concern, g_ptr_array_index (fixture->notes, i))
          || find_action (thresholds, concern) < SAFEGUARD_ACTION_REFER_TODAY)
        continue;

      g_autoptr (GListModel) suggestions = list_suggestions (thresholds, concern);

      for (guint j = 0; j < g_list_model_get_n_items (suggestions); j++)
        {
          g_autoptr (SafeguardSuggestion) one = g_list_model_get_item (suggestions, j);

          reject (concern, safeguard_suggestion_get_fact (one));
        }
      reject (concern, "immediate-danger");
      reject (concern, "signs-of-harm");

      g_autoptr (SafeguardSummary) summary = summarise (thresholds, concern);

      g_assert_cmpint (safeguard_summary_get_urgency (summary), ==, SAFEGUARD_URGENCY_TODAY);
      g_assert_cmpint (safeguard_summary_get_action (summary), >=, SAFEGUARD_ACTION_RECORD);
      g_assert_cmpint (safeguard_summary_get_action (summary), <, SAFEGUARD_ACTION_REFER_TODAY);

      g_autofree char *text = safeguard_summary_to_text (summary);

      g_assert_nonnull (strstr (text, "Talk to your safeguarding lead today"));
      n_serious++;
    }
  g_assert_cmpuint (n_serious, >, 100);
}

static void
test_confirming (Fixture *fixture, gconstpointer data)
{
  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (fixture->policies[0], NULL);
  g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);
  g_autoptr (GError) error = NULL;

  g_assert_true (add_note (concern, "no food in the house"));

  g_autoptr (SafeguardSummary) before = summarise (thresholds, concern);
  g_autoptr (GListModel) open = list_suggestions (thresholds, concern);
  g_autoptr (SafeguardSuggestion) neglect = g_list_model_get_item (open, 0);

  g_assert_cmpstr (safeguard_suggestion_get_fact (neglect), ==, "neglect");
  g_assert_nonnull (strstr (safeguard_suggestion_get_words (neglect), "no food"));
  g_assert_cmpint (safeguard_suggestion_get_said (neglect), ==, SAFEGUARD_MENTION_STATED);
  g_assert_true (safeguard_summary_is_conditional (before));

  record_facts (concern, "+neglect +likely-significant-harm");

  g_autoptr (SafeguardLevelRuling) ruling = assess (thresholds, concern);
  g_autoptr (SafeguardSummary) after = safeguard_ruling_get_summary (SAFEGUARD_RULING (ruling));
  g_autoptr (GListModel) checked = safeguard_ruling_get_suggestions (SAFEGUARD_RULING (ruling));
  g_autoptr (SafeguardSuggestion) confirmed = g_list_model_get_item (checked, 0);
  g_autoptr (SafeguardFinding) duty = find_finding (ruling, "duty-owed");

  g_assert_cmpint (safeguard_suggestion_get_state (confirmed), ==,
                   SAFEGUARD_SUGGESTION_STATE_CONFIRMED);
  g_assert_false (safeguard_summary_is_conditional (after));
  g_assert_cmpint (safeguard_level_ruling_get_harm (ruling), ==, SAFEGUARD_ANSWER_YES);
  g_assert_true (safeguard_finding_is_verified (duty));
  /* The earlier result has not changed. */
  g_assert_cmpint (safeguard_suggestion_get_state (neglect), ==, SAFEGUARD_SUGGESTION_STATE_OPEN);

  g_assert_false (safeguard_case_reject_suggestion (SAFEGUARD_CASE (concern), "negelct", &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_FACT);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  /* The argument is a file of labelled notes. */
  g_assert_cmpint (argc, ==, 2);
  g_test_add ("/suggestions/nothing-is-known", Fixture, argv[1], set_up, test_nothing_is_known,
              tear_down);
  g_test_add ("/suggestions/never-lower", Fixture, argv[1], set_up, test_never_lower, tear_down);
  g_test_add ("/suggestions/rejecting-everything", Fixture, argv[1], set_up,
              test_rejecting_everything, tear_down);
  g_test_add ("/suggestions/confirming", Fixture, argv[1], set_up, test_confirming, tear_down);

  return g_test_run ();
}
