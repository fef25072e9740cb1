/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* How recorded steps change a result. June 2026 starts on a Monday and has no bank holiday. */
#include <safeguard/safeguard.h>
#include <string.h>

#define HARM "'significant-harm': <true>, 'immediate-danger': <false>"

static SafeguardArea *area;
static GDateTime *now;

static void
add (SafeguardAreaRecord *record, const char *type, int day, const char *fields)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *text
      = g_strdup_printf ("{'at': <'2026-06-%02d'>%s%s}", day, fields != NULL ? ", " : "",
                         fields != NULL ? fields : "");

  safeguard_area_record_add (record, type, g_variant_new_parsed (text), &error);
  g_assert_no_error (error);
}

static SafeguardResult *
evaluate (SafeguardAreaRecord *record)
{
  g_autoptr (GError) error = NULL;
  SafeguardResult *result = safeguard_area_record_evaluate (record, NULL, NULL, &error);

  g_assert_no_error (error);

  return result;
}

static SafeguardSummary *
summarise (SafeguardAreaRecord *record)
{
  g_autoptr (SafeguardResult) result = evaluate (record);

  return safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
}

/* Returns NULL if the timescale is not listed, and "" if it has no date. */
static const char *
find_due (GListModel *clocks, const char *id)
{
  for (guint i = 0; i < g_list_model_get_n_items (clocks); i++)
    {
      g_autoptr (SafeguardClock) clock = g_list_model_get_item (clocks, i);
      const char *due = safeguard_clock_get_due_text (clock);

      if (strcmp (safeguard_clock_get_id (clock), id) == 0)
        return due != NULL ? due : "";
    }

  return NULL;
}

static gboolean
offers (SafeguardAreaRecord *record, const char *act)
{
  g_autoptr (SafeguardResult) result = evaluate (record);
  GListModel *steps = safeguard_result_get_next_steps (result);

  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    {
      g_autoptr (SafeguardNextStep) step = g_list_model_get_item (steps, i);

      if (strcmp (safeguard_next_step_get_act (step), act) == 0)
        return TRUE;
    }

  return FALSE;
}

static SafeguardAreaRecord *
create_discussed (const char *facts)
{
  SafeguardAreaRecord *record = safeguard_area_create (area, "concern", NULL, NULL);

  add (record, "facts", 1, facts);
  add (record, "referral-received", 1, NULL);
  add (record, "strategy-discussion", 2, NULL);

  return record;
}

/* Whether the enquiry's own work leads the summary. */
static gboolean
has_moved_on (SafeguardAreaRecord *record)
{
  g_autoptr (SafeguardSummary) summary = summarise (record);
  g_autoptr (SafeguardSummaryStep) first
      = g_list_model_get_item (safeguard_summary_get_steps (summary), 0);

  return g_str_has_prefix (safeguard_summary_step_get_checklist_id (first), "see-in-enquiry@");
}

static void
test_discussed (void)
{
  g_autoptr (SafeguardAreaRecord) record = create_discussed (HARM);
  g_autoptr (SafeguardResult) result = evaluate (record);
  g_autoptr (SafeguardSummary) summary = summarise (record);
  GListModel *due = safeguard_result_get_due (result);

  /* 15 working days are three weeks. */
  g_assert_cmpstr (find_due (due, "initial-conference"), ==, "2026-06-23");
  g_assert_null (find_due (due, "referral-decision"));
  g_assert_true (offers (record, "initial-conference-held"));
  g_assert_true (has_moved_on (record));
  g_assert_cmpint (safeguard_summary_get_action (summary), ==, SAFEGUARD_ACTION_CHILD_IN_NEED);
  g_assert_cmpstr (safeguard_duty_get_id (
                       safeguard_level_ruling_get_duty (safeguard_result_get_concern (result))),
                   ==, "section-47");
}

static void
test_conference_is_listed_once (void)
{
  g_autoptr (SafeguardAreaRecord) record = create_discussed ("'age': <5>");
  g_autoptr (SafeguardSummary) summary = summarise (record);
  GListModel *steps = safeguard_summary_get_steps (summary);
  guint n_due = 0;

  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    {
      g_autoptr (SafeguardSummaryStep) step = g_list_model_get_item (steps, i);
      g_autoptr (GDate) due = safeguard_summary_step_get_due_day (step);

      if (due != NULL && g_date_get_month (due) == G_DATE_JUNE && g_date_get_day (due) == 23)
        n_due++;
    }
  g_assert_cmpuint (n_due, ==, 1);
}

static void
test_later_harm (void)
{
  static const struct
  {
    const char *type, *fields, *step;
    SafeguardUrgency urgency;
  } rows[] = {
      {"facts", "'sexual-abuse': <true>", "strategy-discussion@e4", SAFEGUARD_URGENCY_NOW},
      {"facts", "'significant-harm': <true>", "decide-on-harm@e4", SAFEGUARD_URGENCY_TODAY},
      {"facts", "'immediate-danger': <true>", "call-999@e4", SAFEGUARD_URGENCY_NOW},
      {"neglect", NULL, "decide-on-harm@e4", SAFEGUARD_URGENCY_TODAY},
      {"note", "'text': <'he says dad hits him with a belt'>", "check-note@e4",
       SAFEGUARD_URGENCY_NOW},
      {"significant-harm-suspected", NULL, "decide-on-harm@e4", SAFEGUARD_URGENCY_TODAY},
      {"taken-into-police-protection", NULL, "police-protection", SAFEGUARD_URGENCY_NOW},
  };

  /* The discussion was on the 2nd. */
  for (int day = 2; day <= 3; day++)
    for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
      {
        g_autoptr (SafeguardAreaRecord) record = create_discussed (HARM);

        add (record, rows[i].type, day, rows[i].fields);

        g_autoptr (SafeguardSummary) summary = summarise (record);
        GListModel *steps = safeguard_summary_get_steps (summary);
        guint n_found = 0;

        for (guint j = 0; j < g_list_model_get_n_items (steps); j++)
          {
            g_autoptr (SafeguardSummaryStep) step = g_list_model_get_item (steps, j);

            n_found += g_str_equal (safeguard_summary_step_get_checklist_id (step), rows[i].step);
          }
        g_test_message ("%s on day %d", rows[i].type, day);
        g_assert_cmpuint (n_found, ==, 1);
        g_assert_cmpint (safeguard_summary_get_urgency (summary), ==, rows[i].urgency);
        g_assert_cmpint (safeguard_summary_get_action (summary), >=, SAFEGUARD_ACTION_REFER_TODAY);
      }
}

static void
test_still_urgent (void)
{
  static const char *const facts[]
      = {"'immediate-danger': <true>", HARM ", 'suicidal': <true>", HARM ", 'goes-missing': <true>",
         HARM ", 'access-refused': <true>"};

  for (guint i = 0; i < G_N_ELEMENTS (facts); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create_discussed (facts[i]);
      g_autoptr (SafeguardSummary) summary = summarise (record);

      g_assert_cmpint (safeguard_summary_get_urgency (summary), ==, SAFEGUARD_URGENCY_NOW);
      g_assert_false (has_moved_on (record));
      g_assert_cmpint (safeguard_summary_is_danger (summary), ==, i == 0);
    }
}

static void
test_referral_alone (void)
{
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", NULL, NULL);

  add (record, "referral-received", 3, NULL);

  g_autoptr (SafeguardResult) result = evaluate (record);

  g_assert_cmpstr (find_due (safeguard_result_get_due (result), "referral-decision"), ==,
                   "2026-06-04");
  /* 45 working days are nine weeks. */
  g_assert_cmpstr (find_due (safeguard_result_get_due (result), "assessment"), ==, "2026-08-05");
}

static void
test_same_as_journey (void)
{
  g_autoptr (SafeguardPolicy) policy = safeguard_area_find_policy (area, NULL, NULL);
  SafeguardJourneys *journeys = safeguard_policy_get_journeys (policy, NULL);
  const char *const facts[] = {NULL, HARM, "'good-progress': <true>"};
  guint compared = 0;

  for (const char *const *type = safeguard_journeys_get_events (journeys); *type != NULL; type++)
    for (guint i = 0; i < G_N_ELEMENTS (facts); i++)
      {
        g_autoptr (SafeguardAreaRecord) record
            = safeguard_area_create (area, "concern", NULL, NULL);
        g_autofree char *schema = safeguard_area_record_describe (record, *type, NULL);
        g_autoptr (SafeguardJourney) journey = safeguard_journey_new (journeys, "c-1", NULL);

        if (schema == NULL)
          continue;
        if (facts[i] != NULL)
          add (record, "facts", 1, facts[i]);
        add (record, *type, 2, NULL);
        g_assert_true (
            safeguard_record_append_event (SAFEGUARD_RECORD (journey), *type, "2026-06-02", NULL));

        g_autoptr (SafeguardResult) result = evaluate (record);
        g_autoptr (SafeguardJourneyRuling) ruling
            = safeguard_journeys_follow_at (journeys, journey, now, NULL);
        g_autoptr (GListModel) next = safeguard_journey_ruling_get_next (ruling);

        for (guint j = 0; j < g_list_model_get_n_items (next); j++, compared++)
          {
            g_autoptr (SafeguardClock) clock = g_list_model_get_item (next, j);
            const char *id = safeguard_clock_get_id (clock);

            g_test_message ("%s starts %s", *type, id);
            g_assert_cmpstr (find_due (safeguard_result_get_due (result), id), ==,
                             find_due (next, id));
          }
      }
  g_assert_cmpuint (compared, >, 30);
}

static void
test_review_headline (void)
{
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "incident", NULL, NULL);

  add (record, "authority-aware", 1, NULL);
  add (record, "facts", 1,
       "'child-seriously-harmed': <true>, 'abuse-or-neglect-known-or-suspected': <true>, "
       "'in-area': <true>");
  add (record, "notification-sent", 2, NULL);

  g_autoptr (SafeguardResult) result = evaluate (record);
  g_autoptr (SafeguardSummary) whole = summarise (record);
  g_autoptr (SafeguardSummary) review
      = safeguard_ruling_get_summary (SAFEGUARD_RULING (safeguard_result_get_review (result)));

  g_assert_cmpstr (find_due (safeguard_result_get_due (result), "rapid-review"), ==, "2026-06-23");
  /* Nobody has recorded that the child is safe, so that comes before the review's date. */
  g_assert_cmpint (safeguard_summary_get_urgency (whole), ==, SAFEGUARD_URGENCY_TODAY);
  g_assert_true (g_str_has_suffix (safeguard_summary_get_headline (whole),
                                   safeguard_summary_get_headline (review)));
  g_assert_cmpint (safeguard_summary_get_action (whole), ==, SAFEGUARD_ACTION_REFER_NOW);
}

static void
test_dispute_at_risk (void)
{
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "dispute", NULL, NULL);

  add (record, "raised", 1, "'by': <'school'>, 'kind': <'between-practitioners'>");
  g_assert_true (offers (record, "at-risk"));
  g_assert_false (offers (record, "at-risk-ended"));
  add (record, "at-risk", 2, NULL);
  g_assert_false (offers (record, "at-risk"));
  g_assert_true (offers (record, "at-risk-ended"));
  g_assert_true (offers (record, "immediate-risk"));
}

/* A referral on Monday 1 June needs a decision by Tuesday 2 June. */
static void
test_steps_without_facts (void)
{
  for (int day = 2; day <= 3; day++)
    {
      g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", NULL, NULL);

      add (record, "referral-received", 1, NULL);

      g_autoptr (SafeguardSummary) waiting = summarise (record);

      g_assert_nonnull (strstr (safeguard_summary_get_headline (waiting), "referral"));
      g_assert_null (safeguard_summary_get_row (waiting, "level"));
      g_assert_cmpstr (safeguard_summary_get_row_names (waiting)[0], ==, "stage");
      g_assert_null (safeguard_summary_get_row_names (waiting)[1]);
      add (record, "referral-decided", day, NULL);

      g_autoptr (SafeguardResult) result = evaluate (record);
      g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (SAFEGUARD_RULING (result));
      g_autoptr (SafeguardClock) decision = g_list_model_get_item (clocks, 1);

      g_assert_cmpuint (g_list_model_get_n_items (clocks), ==, 2);
      g_assert_cmpstr (safeguard_clock_get_id (decision), ==, "referral-decision");
      g_assert_cmpint (safeguard_clock_get_state (decision), ==,
                       day == 2 ? SAFEGUARD_CLOCK_STATE_MET : SAFEGUARD_CLOCK_STATE_MET_LATE);
      g_assert_null (find_due (safeguard_result_get_due (result), "referral-decision"));
    }
}

static void
test_facts_do_not_lower_a_step (void)
{
  static const char *const facts[]
      = {"'reporter': <'social-worker'>", "'immediate-danger': <false>"};

  for (guint i = 0; i < G_N_ELEMENTS (facts); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", NULL, NULL);

      add (record, "child-death-known", 1, NULL);

      g_autoptr (SafeguardSummary) before = summarise (record);

      add (record, "facts", 1, facts[i]);

      g_autoptr (SafeguardSummary) after = summarise (record);

      g_assert_cmpint (safeguard_summary_get_urgency (after), ==, SAFEGUARD_URGENCY_NOW);
      g_assert_cmpstr (safeguard_summary_get_headline (after), ==,
                       safeguard_summary_get_headline (before));
    }
}

static gboolean
has_step (SafeguardSummary *summary, SafeguardSummaryStep *wanted)
{
  GListModel *steps = safeguard_summary_get_steps (summary);

  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    {
      g_autoptr (SafeguardSummaryStep) step = g_list_model_get_item (steps, i);

      if (g_str_equal (safeguard_summary_step_get_act (step),
                       safeguard_summary_step_get_act (wanted)))
        return TRUE;
    }

  return FALSE;
}

static void
test_needs_do_not_hide_a_step (gconstpointer day)
{
  static const char *const events[] = {"strategy-discussion", "child-death-known",
                                       "allegation-known", "risk-to-unborn-child-known"};
  static const char *const facts[] = {"'young-carer': <true>", "'disabled': <true>",
                                      "'signs-of-harm': <false>", "'neglect': <true>", HARM};

  for (guint i = 0; i < G_N_ELEMENTS (events); i++)
    for (guint j = 0; j < G_N_ELEMENTS (facts); j++)
      {
        g_autoptr (SafeguardAreaRecord) record
            = safeguard_area_create (area, "concern", NULL, NULL);

        g_test_message ("%s, then %s", events[i], facts[j]);
        add (record, events[i], GPOINTER_TO_INT (day), NULL);

        g_autoptr (SafeguardSummary) before = summarise (record);
        g_autoptr (SafeguardSummaryStep) first
            = g_list_model_get_item (safeguard_summary_get_steps (before), 0);

        add (record, "facts", MAX (2, GPOINTER_TO_INT (day)), facts[j]);

        g_autoptr (SafeguardSummary) after = summarise (record);

        g_assert_cmpint (safeguard_summary_get_urgency (after), >=,
                         safeguard_summary_get_urgency (before));
        g_assert_cmpint (safeguard_summary_get_action (after), >=,
                         safeguard_summary_get_action (before));
        g_assert_true (has_step (after, first));
      }
}

static void
test_due_step_leads_a_question (void)
{
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", NULL, NULL);

  add (record, "referral-received", 1, NULL);

  g_autoptr (SafeguardSummary) before = summarise (record);

  add (record, "facts", 2, "'immediate-danger': <false>");

  g_autoptr (SafeguardSummary) after = summarise (record);

  g_assert_cmpstr (safeguard_summary_get_headline (after), ==,
                   safeguard_summary_get_headline (before));
  g_assert_cmpint (safeguard_summary_get_urgency (after), ==, SAFEGUARD_URGENCY_TODAY);
  g_assert_cmpuint (g_list_model_get_n_items (safeguard_summary_get_steps (after)), ==,
                    g_list_model_get_n_items (safeguard_summary_get_steps (before)));
}

static void
test_headline_keeps_urgent_step (void)
{
  static const struct
  {
    const char *events[3], *fact;
    SafeguardUrgency urgency;
    SafeguardAction action;
  } rows[] = {
      {{"referral-received", "referral-decided"},
       "'young-carer': <true>",
       SAFEGUARD_URGENCY_BY,
       SAFEGUARD_ACTION_CHILD_IN_NEED},
      {{"child-death-known"},
       "'neglect': <true>",
       SAFEGUARD_URGENCY_NOW,
       SAFEGUARD_ACTION_REFER_TODAY},
  };

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", NULL, NULL);

      for (const char *const *type = rows[i].events; *type != NULL; type++)
        add (record, *type, 2, NULL);

      g_autoptr (SafeguardSummary) before = summarise (record);

      add (record, "facts", 3, rows[i].fact);

      g_autoptr (SafeguardSummary) after = summarise (record);

      g_assert_cmpint (safeguard_summary_get_urgency (after), ==, rows[i].urgency);
      g_assert_cmpint (safeguard_summary_get_action (after), ==, rows[i].action);
      g_assert_nonnull (
          strstr (safeguard_summary_get_headline (after), safeguard_summary_get_headline (before)));
    }
}

static void
add_random_facts (SafeguardAreaRecord *record, GRand *random)
{
  static const char *const facts[] = {"young-carer",
                                      "disabled",
                                      "privately-fostered",
                                      "additional-need",
                                      "bullying",
                                      "parent-in-prison",
                                      "significant-welfare-concern",
                                      "homeless-at-16-or-17",
                                      "neglect",
                                      "domestic-abuse",
                                      "self-harm",
                                      "suicidal",
                                      "goes-missing",
                                      "sexual-abuse",
                                      "significant-harm",
                                      "access-refused",
                                      "immediate-danger"};
  g_autoptr (SafeguardSummary) before = summarise (record);

  for (guint i = 0; i < 3; i++)
    {
      g_autofree char *fact = g_strdup_printf (
          "'%s': <true>", facts[g_rand_int_range (random, 0, G_N_ELEMENTS (facts))]);

      g_test_message ("then %s", fact);
      add (record, "facts", 3, fact);

      g_autoptr (SafeguardSummary) after = summarise (record);

      g_assert_cmpint (safeguard_summary_get_urgency (after), >=,
                       safeguard_summary_get_urgency (before));
      g_set_object (&before, after);
    }
}

/* Each stage is tried alone, and after each part of the usual route. */
static void
test_facts_never_lower_urgency (void)
{
  static const char *const route[]
      = {"referral-received", "referral-decided", "strategy-discussion", "initial-conference-held"};
  g_autoptr (SafeguardPolicy) policy = safeguard_area_find_policy (area, NULL, NULL);
  SafeguardJourneys *journeys = safeguard_policy_get_journeys (policy, NULL);
  g_autoptr (GRand) random = g_rand_new_with_seed (1989);
  guint n_tried = 0;

  for (const char *const *type = safeguard_journeys_get_events (journeys); *type != NULL; type++)
    for (guint n = 0; n <= G_N_ELEMENTS (route); n++)
      {
        g_autoptr (SafeguardAreaRecord) record
            = safeguard_area_create (area, "concern", NULL, NULL);
        g_autofree char *schema = safeguard_area_record_describe (record, *type, NULL);

        if (schema == NULL)
          continue;
        g_test_message ("%s after %u steps", *type, n);
        /* These say nothing about harm, so the result asks about it today until someone answers. */
        if (g_str_has_prefix (*type, "seen-") || g_str_equal (*type, "immediate-danger-ended"))
          add (record, "neglect", 2, NULL);
        for (guint i = 0; i < n; i++)
          add (record, route[i], 2, NULL);
        add (record, *type, g_rand_int_range (random, 2, 4), NULL);
        add_random_facts (record, random);
        n_tried++;
      }
  g_assert_cmpuint (n_tried, >, 100);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  now = g_date_time_new_utc (2026, 6, 3, 12, 0, 0);
  area = safeguard_area_open_full ("leeds", NULL, now, NULL);
  g_assert_nonnull (area);
  g_test_add_func ("/area/progress/discussed", test_discussed);
  g_test_add_func ("/area/progress/conference-is-listed-once", test_conference_is_listed_once);
  g_test_add_func ("/area/progress/later-harm", test_later_harm);
  g_test_add_func ("/area/progress/still-urgent", test_still_urgent);
  g_test_add_func ("/area/progress/referral-alone", test_referral_alone);
  g_test_add_func ("/area/progress/steps-without-facts", test_steps_without_facts);
  g_test_add_func ("/area/progress/facts-do-not-lower-a-step", test_facts_do_not_lower_a_step);
  g_test_add_data_func ("/area/progress/needs-do-not-hide-a-step", GINT_TO_POINTER (1),
                        test_needs_do_not_hide_a_step);
  g_test_add_data_func ("/area/progress/needs-do-not-hide-a-new-step", GINT_TO_POINTER (3),
                        test_needs_do_not_hide_a_step);
  g_test_add_func ("/area/progress/due-step-leads-a-question", test_due_step_leads_a_question);
  g_test_add_func ("/area/progress/headline-keeps-urgent-step", test_headline_keeps_urgent_step);
  g_test_add_func ("/area/progress/facts-never-lower-urgency", test_facts_never_lower_urgency);
  g_test_add_func ("/area/progress/same-as-journey", test_same_as_journey);
  g_test_add_func ("/area/progress/review-headline", test_review_headline);
  g_test_add_func ("/area/progress/dispute-at-risk", test_dispute_at_risk);

  int status = g_test_run ();

  g_object_unref (area);
  g_date_time_unref (now);

  return status;
}
