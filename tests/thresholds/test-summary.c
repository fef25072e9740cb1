/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "arrangements.h"

#include <string.h>

/* The first screen of contacts on Thursday 24 December 2026, before a long weekend: how soon,
 * what to do, who begins, and the first day that is set. */

#define SAFE " -immediate-danger -likely-significant-harm -significant-harm"

static const struct
{
  const char *facts;
  const char *at; /* NULL: by day */
  SafeguardUrgency urgency;
  const char *headline; /* how it begins */
  const char *who;
  const char *due; /* NULL: nobody is late */
} contacts[] = {
    {"+non-mobile-baby-with-bruise", "2026-12-24T21:00:00", SAFEGUARD_URGENCY_NOW,
     "Call children's social care now", "the person who saw the injury", NULL},
    {"+immediate-danger", NULL, SAFEGUARD_URGENCY_NOW, "Call 999 now",
     "the person with the concern", NULL},
    {"+domestic-abuse", NULL, SAFEGUARD_URGENCY_TODAY,
     "Tell children's social care today, unless you can rule out significant harm",
     "the person with the concern", NULL},
    {"+child-told +abuse", "2026-12-24T14:50:00", SAFEGUARD_URGENCY_NOW,
     "Call social care before the child goes home", "the person who was told", NULL},
    {"+harmful-practice", NULL, SAFEGUARD_URGENCY_TODAY,
     "Tell children's social care today. Do not warn the family.", "the person with the concern",
     NULL},
    {"+self-harm", NULL, SAFEGUARD_URGENCY_TODAY,
     "Listen to the child now. Tell children's social care today", "an adult the child trusts",
     NULL},
    {"+overdose", NULL, SAFEGUARD_URGENCY_NOW,
     "Call 999 now. Ask for an ambulance, even if the child feels well.", "anyone present", NULL},
    {"+overdose +immediate-danger", NULL, SAFEGUARD_URGENCY_NOW,
     "Call 999 now. Ask for an ambulance, even if the child feels well.", "anyone present", NULL},
    {"+neglect +help-refused", NULL, SAFEGUARD_URGENCY_TODAY,
     "Tell children's social care today, even though the parents refused help",
     "safeguarding lead, or anyone concerned", "2026-12-29"},
    {"+young-carer", NULL, SAFEGUARD_URGENCY_NEXT, "Ask the council for a young carer's assessment",
     "the person with the concern", "2026-12-29"},
    {"+unborn-child +signs-of-harm", NULL, SAFEGUARD_URGENCY_TODAY,
     "Tell children's social care today. Do not wait for the birth.",
     "midwife, or anyone concerned", NULL},
    {"+homeless-at-16-or-17", NULL, SAFEGUARD_URGENCY_TODAY,
     "Ask social care for a safe place to stay tonight", "anyone present", NULL},
    {"+privately-fostered", NULL, SAFEGUARD_URGENCY_TODAY,
     "Tell the council about the private fostering today", "carer, parent or anyone who finds out",
     "2027-01-07"},
    {"+goes-missing", NULL, SAFEGUARD_URGENCY_TODAY,
     "Call the police now if the child is still missing", "parent or carer", NULL},
    {"+criminal-exploitation", NULL, SAFEGUARD_URGENCY_TODAY,
     "Tell children's social care today. Someone may be exploiting this child.",
     "the person who noticed", NULL},
    {"+needs-unclear", NULL, SAFEGUARD_URGENCY_NEXT,
     "Talk to the child today about what is happening", "the person who knows the child best",
     NULL},
    {"+single-need-met-by-universal" SAFE, NULL, SAFEGUARD_URGENCY_NEXT,
     "Offer help through school, health visitor or GP", "someone who knows the child", NULL},
    {"+disabled", NULL, SAFEGUARD_URGENCY_NEXT, "Ask social care to assess the child's needs",
     "the person with the concern", "2026-12-29"},
    /* What a child says is passed on before they go home, however long ago it was. */
    {"+sexual-abuse +child-told +harm-of-long-ago", NULL, SAFEGUARD_URGENCY_NOW,
     "Call social care before the child goes home", "the person who was told", NULL},
    {"+sexual-abuse +harm-of-long-ago", NULL, SAFEGUARD_URGENCY_TODAY,
     "Tell children's social care today. The alleged abuser may still have contact with children.",
     "the person with the concern", NULL},
    {"+signs-of-harm", NULL, SAFEGUARD_URGENCY_TODAY,
     "Tell children's social care today. You do not need to be sure.",
     "the person with the concern", "2026-12-29"},
};

static SafeguardThresholds *thresholds;

static SafeguardSummary *
sum_up (SafeguardConcern *concern, const char *at)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GDateTime) moment = london_time (at != NULL ? at : "2026-12-24T10:00:00");
  g_autoptr (SafeguardLevelRuling) ruling
      = safeguard_thresholds_assess_at (thresholds, concern, moment, &error);

  g_assert_no_error (error);

  return safeguard_ruling_get_summary (SAFEGUARD_RULING (ruling));
}

/* The first day that a step sets; NULL if none does. (transfer full) */
static char *
first_due (SafeguardSummary *summary)
{
  GListModel *steps = safeguard_summary_get_steps (summary);

  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    {
      g_autoptr (SafeguardSummaryStep) step = g_list_model_get_item (steps, i);
      g_autoptr (GDate) day = safeguard_summary_step_get_due_day (step);

      if (day != NULL)
        return g_strdup_printf ("%04d-%02u-%02d", g_date_get_year (day), g_date_get_month (day),
                                g_date_get_day (day));
    }

  return NULL;
}

static void
test_contacts (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (contacts); i++)
    {
      g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);

      record_facts (concern, contacts[i].facts);
      g_autoptr (SafeguardSummary) summary = sum_up (concern, contacts[i].at);
      g_autoptr (SafeguardSummaryStep) first
          = g_list_model_get_item (safeguard_summary_get_steps (summary), 0);
      g_autofree char *due = first_due (summary);

      g_test_message ("%s: %s", contacts[i].facts, safeguard_summary_get_headline (summary));
      g_assert_cmpint (safeguard_summary_get_urgency (summary), ==, contacts[i].urgency);
      g_assert_true (
          g_str_has_prefix (safeguard_summary_get_headline (summary), contacts[i].headline));
      g_assert_nonnull (first);
      g_assert_cmpstr (safeguard_summary_step_get_who (first), ==, contacts[i].who);
      g_assert_cmpstr (due, ==, contacts[i].due);
      g_assert_cmpint (g_utf8_strlen (safeguard_summary_get_short (summary), -1), <, 50);
      g_assert_nonnull (safeguard_summary_get_family (summary));
      g_assert_nonnull (safeguard_summary_get_why (summary));
      g_assert_cmpint (safeguard_summary_is_danger (summary), ==,
                       strstr (contacts[i].headline, "999") != NULL);
      /* In danger nothing is asked. */
      g_assert_true ((g_list_model_get_n_items (safeguard_summary_get_questions (summary)) == 0)
                     == safeguard_summary_is_danger (summary));
    }
}

static void
test_at_night_the_duty_team_is_rung (void)
{
  g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);

  record_facts (concern, "+non-mobile-baby-with-bruise");
  for (guint night = 0; night < 2; night++)
    {
      g_autoptr (SafeguardSummary) summary
          = sum_up (concern, night != 0 ? "2026-12-24T21:00:00" : "2026-12-24T10:00:00");
      g_autoptr (SafeguardSummaryStep) first
          = g_list_model_get_item (safeguard_summary_get_steps (summary), 0);
      const char *contact = safeguard_summary_step_get_contact (first);

      g_assert_true ((strstr (contact, "emergency duty team") != NULL) == (night != 0));
    }
}

static void
test_a_decision_goes_on (void)
{
  static const char *const signs[] = {"domestic-abuse", NULL};
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);

  record_facts (concern, "+domestic-abuse");
  record_events (concern, "domestic-abuse=2026-12-08");
  safeguard_concern_record_decision (concern, "early-help", signs, "social worker", "2026-12-10",
                                     "no significant harm", &error);
  g_assert_no_error (error);
  g_autoptr (SafeguardSummary) summary = sum_up (concern, NULL);
  g_assert_cmpint (safeguard_summary_get_urgency (summary), ==, SAFEGUARD_URGENCY_NEXT);
  g_assert_cmpstr (safeguard_summary_get_headline (summary), ==,
                   "Follow what was agreed on Thu 10 Dec 2026");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (SafeguardPolicy) policy = load_policy ("england", "2026-12-24");
  thresholds = safeguard_policy_get_thresholds (policy, NULL);

  g_test_add_func ("/thresholds/summary/contacts", test_contacts);
  g_test_add_func ("/thresholds/summary/at-night", test_at_night_the_duty_team_is_rung);
  g_test_add_func ("/thresholds/summary/a-decision-goes-on", test_a_decision_goes_on);

  return g_test_run ();
}
