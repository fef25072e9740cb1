/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The demo: starts a record from each subject's handle, and prints the answer after each event.
 * Usage: demo [AREA] */
#include <locale.h>
#include <safeguard/safeguard.h>

#define MAX_FIELDS 5

typedef struct
{
  int working_days_ago;
  const char *label;
  const char *event;
  const char *fields[MAX_FIELDS][2]; /* names and values. Commas separate the items of a list */
} Entry;

typedef struct
{
  const char *title;
  SafeguardAreaRecord *(*start) (SafeguardArea *area, GError **error);
  const Entry *entries;
} Subject;

static SafeguardAreaRecord *
start_concern (SafeguardArea *area, GError **error)
{
  g_autoptr (SafeguardThresholds) handle = safeguard_thresholds_new (area, error);

  return handle != NULL ? safeguard_thresholds_start (handle, NULL, NULL, error) : NULL;
}

static SafeguardAreaRecord *
start_meeting (SafeguardArea *area, GError **error)
{
  g_autoptr (SafeguardGovernance) handle = safeguard_governance_new (area, error);

  return handle != NULL ? safeguard_governance_start (handle, "meeting", NULL, NULL, error) : NULL;
}

static SafeguardAreaRecord *
start_incident (SafeguardArea *area, GError **error)
{
  g_autoptr (SafeguardReviews) handle = safeguard_reviews_new (area, error);

  return handle != NULL ? safeguard_reviews_start (handle, NULL, NULL, error) : NULL;
}

static SafeguardAreaRecord *
start_dispute (SafeguardArea *area, GError **error)
{
  g_autoptr (SafeguardEscalation) handle = safeguard_escalation_new (area, error);

  return handle != NULL ? safeguard_escalation_start (handle, NULL, NULL, error) : NULL;
}

static SafeguardAreaRecord *
start_fund (SafeguardArea *area, GError **error)
{
  g_autoptr (SafeguardFunding) handle = safeguard_funding_new (area, error);

  return handle != NULL ? safeguard_funding_start (handle, NULL, NULL, error) : NULL;
}

/* clang-format off */
static const Entry concern[] = {
    {85, "Neglect is reported", SAFEGUARD_CONCERN_EVENT_FACTS,
     {{"record-keeper", "social-worker"}, {"reporter", "teacher"}, {"age", "7"},
      {"neglect", "yes"}, {"significant-welfare-concern", "yes"}}},
    {85, "Referral logged", SAFEGUARD_CONCERN_EVENT_REFERRAL_RECEIVED, {{NULL}}},
    {85, "Referral accepted", SAFEGUARD_CONCERN_EVENT_REFERRAL_DECIDED, {{NULL}}},
    {82, "Child seen", SAFEGUARD_CONCERN_EVENT_CHILD_SEEN, {{"alone", "yes"}}},
    {64, "Assessment completed", SAFEGUARD_CONCERN_EVENT_ASSESSMENT_COMPLETED, {{NULL}}},
    {64, "Child in need plan", SAFEGUARD_CONCERN_EVENT_CHILD_IN_NEED_PLAN_BEGAN, {{NULL}}},
    {50, "New report of neglect", SAFEGUARD_CONCERN_EVENT_FACTS,
     {{"id", "repeat"}, {"neglect", "yes"}}},
    {50, "The plan covers it", SAFEGUARD_CONCERN_EVENT_REPORT_DECIDED,
     {{"covers", "repeat"}, {"outcome", "within-plan"}, {"reason", "Known"}}},
    {5, "Work finished", SAFEGUARD_CONCERN_EVENT_CASE_CLOSED, {{NULL}}},
    {0},
};

static const Entry meeting[] = {
    {1, "Meeting opens", SAFEGUARD_MEETING_EVENT_OPENED, {{"body", "executive"}}},
    {1, "Council attends", SAFEGUARD_MEETING_EVENT_ATTENDED,
     {{"person", "p1"}, {"agency", "local-authority"}}},
    {1, "Health attends", SAFEGUARD_MEETING_EVENT_ATTENDED,
     {{"person", "p2"}, {"agency", "health"}}},
    {1, "Police attend", SAFEGUARD_MEETING_EVENT_ATTENDED,
     {{"person", "p3"}, {"agency", "police"}}},
    {1, "Police vote against", SAFEGUARD_MEETING_EVENT_VOTE,
     {{"decision", "budget"}, {"local-authority", "yes"}, {"health", "yes"}, {"police", "no"}}},
    {0},
};

static const Entry incident[] = {
    {14, "Harm is reported", SAFEGUARD_INCIDENT_EVENT_FACTS,
     {{"child-seriously-harmed", "yes"}, {"abuse-or-neglect-known-or-suspected", "yes"},
      {"in-area", "yes"}}},
    {14, "Council informed", SAFEGUARD_INCIDENT_EVENT_AUTHORITY_AWARE, {{NULL}}},
    {14, "Other children safe", SAFEGUARD_INCIDENT_EVENT_IMMEDIATE_ACTION_DONE,
     {{"action", "other-children"}}},
    {14, "Strategy discussion", SAFEGUARD_INCIDENT_EVENT_IMMEDIATE_ACTION_DONE,
     {{"action", "strategy-discussion"}}},
    {12, "Panel notified", SAFEGUARD_INCIDENT_EVENT_NOTIFICATION_SENT, {{NULL}}},
    {1, "No further review", SAFEGUARD_INCIDENT_EVENT_NO_REVIEW_DECIDED, {{NULL}}},
    {1, "Rapid review sent", SAFEGUARD_INCIDENT_EVENT_RAPID_REVIEW_SENT, {{NULL}}},
    {0},
};

static const Entry dispute[] = {
    {6, "School challenges", SAFEGUARD_DISPUTE_EVENT_RAISED,
     {{"by", "school"}, {"parties", "school,local-authority"}}},
    {5, "Social care responds", SAFEGUARD_DISPUTE_EVENT_RESPONDED, {{"by", "local-authority"}}},
    {4, "School escalates", SAFEGUARD_DISPUTE_EVENT_ESCALATED, {{"by", "school"}}},
    {3, "Child is in danger", SAFEGUARD_DISPUTE_EVENT_IMMEDIATE_RISK, {{NULL}}},
    {3, "Child is made safe", SAFEGUARD_DISPUTE_EVENT_IMMEDIATE_RISK_ENDED, {{NULL}}},
    {2, "Managers agree", SAFEGUARD_DISPUTE_EVENT_RESOLVED, {{NULL}}},
    {0},
};

static const Entry fund[] = {
    {1, "Council pays in", SAFEGUARD_FUND_EVENT_RECEIVED,
     {{"from", "local-authority"}, {"pounds", "120000"}}},
    {1, "Health pays in", SAFEGUARD_FUND_EVENT_RECEIVED,
     {{"from", "health"}, {"pounds", "60000"}}},
    {1, "Police pay in", SAFEGUARD_FUND_EVENT_RECEIVED,
     {{"from", "police"}, {"pounds", "20000"}}},
    {1, "Training is paid for", SAFEGUARD_FUND_EVENT_SPENT,
     {{"heading", "training"}, {"pounds", "45000"}}},
    {0},
};

static const Subject subjects[] = {
    {"1. Thresholds: a child's case, from a teacher's concern to closure",
     start_concern, concern},
    {"2. Governance: the executive meets to agree its budget",
     start_meeting, meeting},
    {"3. Rapid reviews: a child is seriously harmed, and abuse is suspected",
     start_incident, incident},
    {"4. Escalation: a school disagrees with children's social care",
     start_dispute, dispute},
    {"5. The pooled fund: three partners pay in",
     start_fund, fund},
};
/* clang-format on */

static GVariant *
make_fields (const Entry *entry, const char *date)
{
  GVariantDict fields;

  g_variant_dict_init (&fields, NULL);
  g_variant_dict_insert_value (&fields, "at", g_variant_new_string (date));
  for (gsize i = 0; i < MAX_FIELDS && entry->fields[i][0] != NULL; i++)
    {
      g_auto (GStrv) items = g_strsplit (entry->fields[i][1], ",", -1);
      GVariant *value = g_strv_length (items) > 1
                            ? g_variant_new_strv ((const char *const *)items, -1)
                            : g_variant_new_string (entry->fields[i][1]);

      g_variant_dict_insert_value (&fields, entry->fields[i][0], value);
    }

  return g_variant_dict_end (&fields);
}

/* If the area's own rules do not decide the level, the library suggests one. */
static void
show_level (SafeguardLevelRuling *details)
{
  SafeguardLevel *level = safeguard_level_ruling_get_level (details);
  SafeguardLevel *shown
      = level != NULL ? level : safeguard_level_ruling_get_suggested_level (details);

  g_print ("%32sLevel of need: %s%s\n", "",
           shown != NULL ? safeguard_level_get_name (shown) : "not decided yet",
           shown != level ? " (suggested)" : "");
}

/* Adds an event, and prints the answer as at noon on its date. A vote has its own answer. */
static gboolean
enter (SafeguardAreaRecord *record,
       const Entry *entry,
       SafeguardCalendar *calendar,
       const GDate *today,
       GError **error)
{
  g_autoptr (GDate) then
      = safeguard_calendar_add (calendar, today, -entry->working_days_ago, error);
  char date[sizeof "2027-01-01"];

  if (then == NULL)
    return FALSE;
  g_date_strftime (date, sizeof date, "%Y-%m-%d", then);

  g_autofree char *noon = g_strconcat (date, "T12:00", NULL);
  g_autoptr (GDateTime) at = safeguard_parse_time (noon, error);

  if (at == NULL
      || !safeguard_area_record_add (record, entry->event, make_fields (entry, date), error))
    return FALSE;

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, at, NULL, error);
  if (result == NULL)
    return FALSE;

  g_autoptr (SafeguardRuling) answer
      = g_str_equal (entry->event, SAFEGUARD_MEETING_EVENT_VOTE)
            ? g_list_model_get_item (safeguard_result_get_votes (result), 0)
            : g_object_ref (SAFEGUARD_RULING (result));
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (answer);

  g_print ("  %02d/%02u  %-23s%s\n", g_date_get_day (then), g_date_get_month (then), entry->label,
           safeguard_summary_get_short (summary));
  if (entry == &concern[0])
    show_level (safeguard_result_get_concern (result));

  return TRUE;
}

static gboolean
run (const char *name, GError **error)
{
  g_autoptr (GDateTime) now = g_date_time_new_now_utc ();
  g_autoptr (GDate) today = g_date_new_dmy ((GDateDay)g_date_time_get_day_of_month (now),
                                            (GDateMonth)g_date_time_get_month (now),
                                            (GDateYear)g_date_time_get_year (now));
  g_autoptr (SafeguardArea) area = safeguard_area_open (name, error);
  g_autoptr (SafeguardPolicy) policy = area ? safeguard_area_find_policy (area, NULL, error) : NULL;
  SafeguardCalendar *calendar = policy ? safeguard_policy_get_calendar (policy, error) : NULL;

  if (calendar == NULL)
    return FALSE;
  for (gsize i = 0; i < G_N_ELEMENTS (subjects); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = subjects[i].start (area, error);

      if (record == NULL)
        return FALSE;
      g_print ("\n%s\n", subjects[i].title);
      for (const Entry *entry = subjects[i].entries; entry->event != NULL; entry++)
        if (!enter (record, entry, calendar, today, error))
          return FALSE;
    }

  return TRUE;
}

int
main (int argc, char **argv)
{
  g_autoptr (GError) error = NULL;

  setlocale (LC_CTYPE, "");
  if (run (argc > 1 ? argv[1] : "leeds", &error))
    return 0;
  g_printerr ("%s\n", error->message);

  return 1;
}
