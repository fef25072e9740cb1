/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Which answers and decisions still count when a sign is reported again. */
#include "history-fixture.h"

#include <string.h>

#define NO_HARM "immediate-danger=no significant-harm=no likely-significant-harm=no"
#define OVERDOSE                                                                                   \
  "03-02T10:00 facts overdose=yes; 03-03T10:00 facts seen-at-hospital=yes " NO_HARM ";"
#define NEGLECT "01-12T10:00 facts neglect=yes " NO_HARM ";"
#define MISSING "03-02T10:00 facts goes-missing=yes;"
#define DECISION "judgement duty=early-help by=social_worker reason=Assessed signs="
#define AGAIN "happened-again"
#define HARM "likely-significant-harm"

#define EMERGENCY SAFEGUARD_ACTION_EMERGENCY
#define REFER_NOW SAFEGUARD_ACTION_REFER_NOW
#define REFER SAFEGUARD_ACTION_REFER_TODAY
#define EARLY_HELP SAFEGUARD_ACTION_EARLY_HELP

typedef struct
{
  const char *name;
  const char *script;
  SafeguardAction action;
  const char *asked, *not_asked; /* facts, or NULL */
  guint warnings;
} Case;

static const Case cases[] = {
    {"overdose/treated", OVERDOSE, EARLY_HELP},
    {"overdose/fact", OVERDOSE "facts overdose=yes", EMERGENCY},
    {"overdose/event", OVERDOSE "overdose", EMERGENCY},
    {"overdose/note", OVERDOSE "note text=She_has_taken_an_overdose", EMERGENCY},
    {"overdose/same-day", "facts overdose=yes; facts seen-at-hospital=yes; facts overdose=yes",
     EMERGENCY},
    {"overdose/treated-again", OVERDOSE "facts overdose=yes; facts seen-at-hospital=yes", REFER,
     HARM},
    {"overdose/answers-in-same-event", OVERDOSE "facts overdose=yes seen-at-hospital=yes " NO_HARM,
     EARLY_HELP},
    {"overdose/retracted", OVERDOSE "facts overdose=yes; retract e3", EARLY_HELP},
    {"overdose/other-sign", OVERDOSE "facts neglect=yes", REFER, HARM},
    {"overdose/old-visit-entered-late", OVERDOSE "overdose; facts seen-at-hospital=yes at=03-04",
     EMERGENCY},
    {"overdose/earlier-one-found", OVERDOSE "overdose at=01-05", EMERGENCY},
    {"overdose/old-entry-corrected", OVERDOSE "correct e1 age=15", EARLY_HELP},
    {"overdose/old-answer-corrected", OVERDOSE "overdose; correct e2 age=15", EMERGENCY},

    {"again/no", OVERDOSE "facts overdose=yes; facts " AGAIN "=no", EARLY_HELP},
    {"again/yes", OVERDOSE "facts overdose=yes; facts " AGAIN "=yes", EMERGENCY},
    {"again/unknown", OVERDOSE "facts overdose=yes; facts " AGAIN "=unknown", EMERGENCY},
    {"again/same-event", OVERDOSE "facts overdose=yes " AGAIN "=no", EARLY_HELP},
    {"again/sent-twice", OVERDOSE "facts overdose=yes; facts overdose=yes; facts " AGAIN "=no",
     EMERGENCY},
    {"again/changed", OVERDOSE "facts overdose=yes; facts " AGAIN "=no; facts " AGAIN "=yes",
     EMERGENCY},
    {"again/retracted", OVERDOSE "facts overdose=yes; facts " AGAIN "=no; retract e4", EMERGENCY},
    {"again/third-report", OVERDOSE "facts overdose=yes; facts " AGAIN "=no; facts overdose=yes",
     EMERGENCY},
    {"again/only-that-day",
     OVERDOSE "12-14T10:00 facts overdose=yes; facts overdose=yes; facts " AGAIN "=no", EMERGENCY},
    {"again/not-since-this-morning",
     OVERDOSE "12-15T09:00 facts overdose=yes; facts overdose=yes; facts " AGAIN "=no", EMERGENCY},
    {"again/not-the-note", OVERDOSE "note text=overdose; facts overdose=yes; facts " AGAIN "=no",
     EMERGENCY},
    {"again/whole-form", OVERDOSE "facts overdose=yes; facts overdose=yes " AGAIN "=no", EMERGENCY},
    {"again/note", NEGLECT "note text=The_child_is_neglected; facts " AGAIN "=no", REFER},
    {"again/note-with-hint",
     "facts unexplained-injury=yes;" DECISION "unexplained-injury;"
     "note text=Unexplained_bruise_on_arm; facts " AGAIN "=no",
     REFER_NOW},
    {"again/note-with-news", NEGLECT "note text=Neglect._She_took_an_overdose; facts " AGAIN "=no",
     EMERGENCY},
    {"again/only-that-sign",
     NEGLECT OVERDOSE "facts overdose=yes; facts neglect=yes; facts " AGAIN "=no", EMERGENCY},
    {"again/not-a-first-report", NEGLECT "facts neglect=yes overdose=yes " AGAIN "=no", EMERGENCY},
    {"again/not-asked", "facts overdose=yes; facts " AGAIN "=no", EMERGENCY},
    {"again/lasting-fact", NEGLECT "02-02T10:00 facts disabled=yes; facts disabled=yes",
     SAFEGUARD_ACTION_CHILD_IN_NEED},

    {"missing/back", MISSING "03-03T10:00 facts child-back=yes", REFER, NULL, "child-back"},
    {"missing/after-fact", MISSING "03-03T10:00 facts child-back=yes; goes-missing", REFER,
     "child-back"},
    {"missing/after-event", MISSING "03-03T10:00 child-found-or-returned; facts goes-missing=yes",
     REFER, "child-back"},
    {"missing/after-note", MISSING "03-03T10:00 note text=child_found; goes-missing", REFER,
     "child-back"},

    {"harm/repeated", NEGLECT "neglect at=03-09; neglect at=12-09", REFER, HARM},
    {"harm/same-day", "facts " NO_HARM "; facts neglect=yes", REFER, HARM},
    {"harm/ruled-out-again", NEGLECT "neglect; facts " NO_HARM, EARLY_HELP, NULL, HARM},
    {"harm/reported-late", "12-10T10:00 facts neglect=no " NO_HARM "; neglect at=12-01", REFER,
     HARM},
    {"harm/added-by-correction",
     "12-01T10:00 facts age=6; 12-10T10:00 facts " NO_HARM "; correct e1 neglect=yes", REFER, HARM},
    {"harm/chronology-backwards", "facts at=03-10 " NO_HARM "; facts at=03-02 neglect=yes", REFER},
    {"harm/police-protection",
     "03-02T10:00 facts in-police-protection=no " NO_HARM "; taken-into-police-protection",
     REFER_NOW},

    {"danger/asked-again", NEGLECT "neglect", REFER, "immediate-danger"},
    {"danger/earlier-answer", "12-15T14:58 facts immediate-danger=no; facts neglect=yes", REFER,
     "immediate-danger"},
    {"danger/midnight",
     "12-15T09:00 facts " NO_HARM "; facts immediate-danger=yes at=12-15T00:00:00", EMERGENCY},
    {"danger/earlier-time",
     "12-15T09:00 facts " NO_HARM "; facts immediate-danger=yes at=12-15T08:00", EMERGENCY},
    {"danger/last-night",
     "12-15T00:10 facts " NO_HARM "; facts immediate-danger=yes at=12-14T23:50", EMERGENCY},
    {"danger/long-ago", NEGLECT "facts immediate-danger=yes at=01-02", EMERGENCY},

    {"decision/covers", "facts abuse=yes; " DECISION "abuse", EARLY_HELP},
    {"decision/same-day", "facts abuse=yes; " DECISION "abuse; facts abuse=yes at=12-15", REFER},
    {"decision/resent", "facts abuse=yes; " DECISION "abuse; facts abuse=yes; facts " AGAIN "=no",
     EARLY_HELP},
    {"decision/reported-late", "12-01T10:00 abuse; 12-10T10:00 " DECISION "abuse; abuse at=12-05",
     REFER},

    {"unused/no-start", NEGLECT "return-home-interview-held", EARLY_HELP, NULL, NULL, 1},
    {"unused/started", MISSING "child-found-or-returned; return-home-interview-held", REFER},
    {"unused/twice", "neglect; referral-received; referral-decided; referral-decided",
     SAFEGUARD_ACTION_CHILD_IN_NEED, NULL, NULL, 1},
    {"empty/facts", NEGLECT "facts recorded-by=u1", EARLY_HELP, NULL, NULL, 1},
    {"empty/review", "note text=neglect; note-reviewed note=e1", REFER, NULL, NULL, 1},
};

static gboolean
is_asked (SafeguardResult *result, const char *fact)
{
  g_autoptr (GListModel) questions = safeguard_ruling_get_questions (SAFEGUARD_RULING (result));

  for (guint i = 0; i < g_list_model_get_n_items (questions); i++)
    {
      g_autoptr (SafeguardQuestion) question = g_list_model_get_item (questions, i);

      if (g_strcmp0 (safeguard_question_get_fact (question), fact) == 0)
        return TRUE;
    }

  return FALSE;
}

static gboolean
is_in_form (SafeguardResult *result, const char *fact)
{
  GListModel *steps = safeguard_result_get_next_steps (result);
  g_autofree char *key = g_strdup_printf ("\"%s\":", fact);

  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    {
      g_autoptr (SafeguardNextStep) step = g_list_model_get_item (steps, i);

      if (strcmp (safeguard_next_step_get_act (step), "facts") == 0)
        return strstr (safeguard_next_step_get_schema (step), key) != NULL;
    }

  return FALSE;
}

static guint
count_warnings (SafeguardResult *result)
{
  g_autoptr (GListModel) findings = safeguard_ruling_get_findings (SAFEGUARD_RULING (result));
  guint n = 0;

  for (guint i = 0; i < g_list_model_get_n_items (findings); i++)
    {
      g_autoptr (SafeguardFinding) finding = g_list_model_get_item (findings, i);

      n += strcmp (safeguard_finding_get_code (finding), "event-not-counted") == 0;
    }

  return n;
}

static void
test_case (gconstpointer data)
{
  const Case *one = data;
  g_autoptr (SafeguardAreaRecord) record = history_make ("rutland", "concern", "");
  g_autoptr (SafeguardResult) result = history_evaluate (record, one->script);
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));

  g_assert_cmpint (safeguard_summary_get_action (summary), ==, one->action);
  g_assert_cmpuint (count_warnings (result), ==, one->warnings);
  g_assert_false (is_asked (result, AGAIN));
  if (one->asked != NULL)
    g_assert_true (is_asked (result, one->asked) && is_in_form (result, one->asked));
  if (one->not_asked != NULL)
    g_assert_false (is_asked (result, one->not_asked));
}

/* No step for the new episode has a date from the old one, and it can be referred. */
static void
test_new_steps (void)
{
  g_autoptr (SafeguardAreaRecord) record = history_make (
      "rutland", "concern",
      MISSING "03-02T11:00 referral-received; 03-02T12:00 referral-decided;"
              "03-03T10:00 child-found-or-returned; 03-04T10:00 return-home-interview-held;"
              "03-05T10:00 child-seen; 03-20T10:00 assessment-completed; 03-21T10:00 case-closed");
  g_autoptr (SafeguardResult) result = history_evaluate (record, "goes-missing; neglect");
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  GListModel *steps = safeguard_summary_get_steps (summary);
  GListModel *next = safeguard_result_get_next_steps (result);
  guint n_dates = 0, n_referrals = 0;

  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    {
      g_autoptr (SafeguardSummaryStep) step = g_list_model_get_item (steps, i);
      g_autoptr (GDate) due = safeguard_summary_step_get_due_day (step);

      n_dates += due != NULL;
      g_assert_true (due == NULL || g_date_get_month (due) == G_DATE_DECEMBER);
    }
  for (guint i = 0; i < g_list_model_get_n_items (next); i++)
    {
      g_autoptr (SafeguardNextStep) step = g_list_model_get_item (next, i);

      n_referrals += strcmp (safeguard_next_step_get_act (step), "referral-received") == 0;
    }
  g_assert_cmpuint (n_dates, >, 0);
  g_assert_cmpuint (n_referrals, ==, 1);
}

static SafeguardSummary *
summarise (const char *script)
{
  g_autoptr (SafeguardAreaRecord) record = history_make ("rutland", "concern", "");
  g_autoptr (SafeguardResult) result = history_evaluate (record, script);

  return safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
}

#define BABY "note text=Baby_is_not_breathing;"
#define KNIFE "note text=Dad_has_a_knife_and_is_attacking_her_now;"

static void
test_family_and_service (void)
{
  static const struct
  {
    const char *script;
    gboolean tells_family;
    SafeguardEmergencyService service;
  } rows[] = {
      {"neglect", TRUE},
      {BABY, TRUE, SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE},
      {NEGLECT "facts signs-of-harm=yes", FALSE},
      {"12-15T09:00 neglect; facts signs-of-harm=yes", FALSE},
      {NEGLECT "facts signs-of-harm=yes; neglect", FALSE},
      {NEGLECT "facts significant-harm=yes", FALSE},
      {"12-14T09:00 neglect; facts significant-harm=yes", FALSE},
      {"03-02T10:00 " BABY "facts immediate-danger=yes", FALSE},
      {"12-15T14:00 " BABY "facts immediate-danger=yes", FALSE,
       SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE},
      {"03-02T10:00 " BABY KNIFE, FALSE, SAFEGUARD_EMERGENCY_SERVICE_POLICE},
      {BABY "facts immediate-danger=no;" KNIFE, FALSE, SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE},
      {BABY "immediate-danger-ended;" KNIFE, FALSE, SAFEGUARD_EMERGENCY_SERVICE_POLICE},
      {BABY KNIFE, FALSE, SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE},
  };

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      g_autoptr (SafeguardSummary) summary = summarise (rows[i].script);

      g_test_message ("%s", rows[i].script);
      g_assert_cmpint (safeguard_summary_get_tell_family (summary), ==,
                       rows[i].tells_family ? SAFEGUARD_TELL_FAMILY_YES
                                            : SAFEGUARD_TELL_FAMILY_NOT_FIRST);
      g_assert_cmpint (safeguard_summary_get_emergency_service (summary), ==, rows[i].service);
    }
}

static void
test_two_services (void)
{
  g_autoptr (SafeguardSummary) summary = summarise ("03-02T10:00 overdose;" KNIFE);

  g_assert_nonnull (strstr (safeguard_summary_get_headline (summary), "ambulance"));
  g_assert_nonnull (strstr (safeguard_summary_get_headline (summary), "police"));
}

static void
test_need_after_assessment (void)
{
  g_autoptr (SafeguardSummary) alone = summarise ("facts family-without-a-home=yes");
  g_autoptr (SafeguardSummary) after
      = summarise ("03-02T10:00 referral-received; 03-05T10:00 child-seen;"
                   "04-02T10:00 assessment-completed; 04-03T10:00 case-closed;"
                   "facts family-without-a-home=yes");

  g_assert_cmpstr (safeguard_summary_get_headline (after), ==,
                   safeguard_summary_get_headline (alone));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_set_nonfatal_assertions ();
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = g_strconcat ("/episodes/", cases[i].name, NULL);

      g_test_add_data_func (path, &cases[i], test_case);
    }
  g_test_add_func ("/episodes/new-steps", test_new_steps);
  g_test_add_func ("/episodes/family-and-service", test_family_and_service);
  g_test_add_func ("/episodes/two-services", test_two_services);
  g_test_add_func ("/episodes/need-after-assessment", test_need_after_assessment);

  return g_test_run ();
}
