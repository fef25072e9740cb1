/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-rights-private.h"

/* Every right of every policy that the library brings is asked about each way: in the words of the
 * pack and in all that mean the same, as a question and as a decision on record. */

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

typedef void (*Ask) (SafeguardGovernance *governance,
                     const SafeguardRight *right,
                     const char *body,
                     const char *act,
                     const char *matter);

static SafeguardPolicy *
load (SafeguardCatalogue *catalogue, const char *area, const char *iso)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GDate) day = g_date_new ();
  SafeguardPolicy *policy;

  g_date_set_parse (day, iso);
  policy = safeguard_catalogue_get_policy (catalogue, area, day, &error);
  g_assert_no_error (error);

  return policy;
}

/* Every word that means the same as @word, itself too. */
static char **
list_words (gboolean of_acts, const char *word)
{
  g_auto (GStrv) all = safeguard_right_words (of_acts);
  g_autoptr (GStrvBuilder) same = g_strv_builder_new ();

  g_strv_builder_add (same, word);
  for (guint i = 0; all[i] != NULL; i++)
    if (strcmp (all[i], word) != 0
        && (of_acts ? safeguard_act_means (all[i], word) : safeguard_matter_means (all[i], word)))
      g_strv_builder_add (same, all[i]);

  return g_strv_builder_end (same);
}

static void
ask_in_all_words (SafeguardGovernance *governance, const SafeguardRight *right, Ask ask)
{
  g_auto (GStrv) acts = list_words (TRUE, right->act);
  g_auto (GStrv) matters
      = list_words (FALSE, right->matter != NULL ? right->matter : "action-plan");

  for (guint i = 0; right->bodies[i] != NULL; i++)
    for (guint j = 0; acts[j] != NULL; j++)
      for (guint k = 0; matters[k] != NULL; k++)
        ask (governance, right, right->bodies[i], acts[j], matters[k]);
}

static void
ask_every_right (Ask ask)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, &error);

  g_assert_no_error (error);
  for (gsize i = 0; i < G_N_ELEMENTS (policies); i++)
    {
      g_autoptr (SafeguardPolicy) policy = load (catalogue, policies[i].area, policies[i].day);
      SafeguardGovernance *governance = safeguard_policy_get_governance (policy, &error);
      const GPtrArray *rights;

      g_assert_no_error (error);
      rights = safeguard_governance_peek_assurance (governance)->rights;
      g_test_message ("%s on %s: %u rights", policies[i].area, policies[i].day, rights->len);
      g_assert_cmpuint (rights->len, >, 0);
      for (guint j = 0; j < rights->len; j++)
        if (safeguard_right_is_in_time (g_ptr_array_index (rights, j),
                                        safeguard_layers_get_on (governance->layers)))
          ask_in_all_words (governance, g_ptr_array_index (rights, j), ask);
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

static void
check_answer (SafeguardGovernance *governance,
              const SafeguardRight *right,
              const char *body,
              const char *act,
              const char *matter)
{
  SafeguardAnswer expected = right->forbidden     ? SAFEGUARD_ANSWER_NO
                             : right->gap != NULL ? SAFEGUARD_ANSWER_UNDECIDED
                                                  : SAFEGUARD_ANSWER_YES;
  SafeguardAnswer may = ask_may (governance, body, act, matter);

  if (may != expected)
    g_error ("%s: may %s %s %s? %u, where %u is said", right->id, body, act, matter, may, expected);
}

static void
test_may (void)
{
  ask_every_right (check_answer);
}

/* A decision on record breaks a rule where the question is answered with no, or where something
 * comes before it. */
static void
check_log (SafeguardGovernance *governance,
           const SafeguardRight *right,
           const char *body,
           const char *act,
           const char *matter)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *payload = g_strdup_printf ("{\"matter\": \"%s\"}", matter);
  g_autoptr (SafeguardDecisionLog) log = safeguard_decision_log_new (governance, "l", &error);
  g_autofree char *day = safeguard_day_number_to_iso (safeguard_layers_get_on (governance->layers));
  g_autoptr (SafeguardEvent) event
      = safeguard_event_new_full (act, day, NULL, NULL, body, payload, &error);
  g_assert_no_error (error);
  g_autoptr (SafeguardRightRuling) question
      = safeguard_governance_may (governance, body, act, matter, &error);
  g_auto (GStrv) before = safeguard_right_ruling_get_before (question);
  guint expected
      = safeguard_right_ruling_get_may (question) == SAFEGUARD_ANSWER_NO
        || (safeguard_right_ruling_get_may (question) == SAFEGUARD_ANSWER_YES && before[0] != NULL);

  safeguard_record_append (SAFEGUARD_RECORD (log), event, &error);
  g_assert_no_error (error);
  g_autoptr (SafeguardDecisionLogRuling) ruling
      = safeguard_governance_assess_decisions (governance, log, NULL, &error);
  g_assert_no_error (error);
  if (safeguard_decision_log_ruling_get_n_breaches (ruling) != expected)
    g_error ("%s: a decision of %s to %s %s is judged otherwise than the question", right->id, body,
             act, matter);
}

static void
test_decisions (void)
{
  ask_every_right (check_log);
}

/* A decision that is shared, or tied to something, is never told as one of its own. */
static void
check_terms (SafeguardGovernance *governance,
             const SafeguardRight *right,
             const char *body,
             const char *act,
             const char *matter)
{
  g_autofree char *terms = safeguard_right_terms_in_words (governance->assurance, right);
  g_autoptr (GError) error = NULL;

  if (terms == NULL || right->forbidden || right->gap != NULL || strcmp (act, right->act) != 0
      || strcmp (matter, right->matter) != 0)
    return;
  g_autoptr (SafeguardRightRuling) ruling
      = safeguard_governance_may (governance, body, act, matter, &error);
  g_assert_no_error (error);
  g_autoptr (GListModel) findings = safeguard_ruling_get_findings (SAFEGUARD_RULING (ruling));
  g_autoptr (SafeguardFinding) first = g_list_model_get_item (findings, 0);

  if (strstr (safeguard_finding_get_message (first), terms) == NULL)
    g_error ("%s: '%s' leaves out '%s'", right->id, safeguard_finding_get_message (first), terms);
}

static void
test_terms (void)
{
  ask_every_right (check_terms);
}

/* Nobody acts for an empty set: on that day nobody was a safeguarding partner in Stockport. */
static void
test_nobody (void)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, &error);
  g_assert_no_error (error);
  g_autoptr (SafeguardPolicy) policy = load (catalogue, "stockport", "2018-12-03");
  SafeguardGovernance *governance = safeguard_policy_get_governance (policy, &error);

  g_assert_no_error (error);
  g_assert_cmpint (ask_may (governance, "ofsted", "agree", "budget"), ==,
                   SAFEGUARD_ANSWER_UNDECIDED);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_func ("/governance/every-right/may", test_may);
  g_test_add_func ("/governance/every-right/decisions", test_decisions);

  g_test_add_func ("/governance/every-right/terms", test_terms);
  g_test_add_func ("/governance/every-right/nobody", test_nobody);

  return g_test_run ();
}
