/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The demo: keeps a record for each of the five subjects, and prints the answer after each event.
 * Usage: demo [AREA] */
#include <locale.h>
#include <safeguard/safeguard.h>

#define MAX_FIELDS 4

typedef struct
{
  int days_ago;
  const char *label;
  const char *event;
  const char *fields[MAX_FIELDS][2]; /* names and values. Commas separate the items of a list */
} Entry;

typedef struct
{
  const char *title;
  const char *kind;
  const Entry *entries;
} Subject;

/* clang-format off */
static const Entry concern[] = {
    {120, "A teacher reports neglect", SAFEGUARD_CONCERN_EVENT_FACTS,
     {{"record-keeper", "social-worker"}, {"reporter", "teacher"}, {"age", "7"},
      {"neglect", "yes"}}},
    {120, "The referral is logged", SAFEGUARD_CONCERN_EVENT_REFERRAL_RECEIVED, {{NULL}}},
    {120, "The referral is accepted", SAFEGUARD_CONCERN_EVENT_REFERRAL_DECIDED, {{NULL}}},
    {117, "The child is seen", SAFEGUARD_CONCERN_EVENT_CHILD_SEEN, {{"alone", "yes"}}},
    {90, "The assessment is completed", SAFEGUARD_CONCERN_EVENT_ASSESSMENT_COMPLETED, {{NULL}}},
    {90, "A child in need plan begins", SAFEGUARD_CONCERN_EVENT_CHILD_IN_NEED_PLAN_BEGAN, {{NULL}}},
    {70, "Neglect is reported again", SAFEGUARD_CONCERN_EVENT_FACTS,
     {{"id", "repeat"}, {"neglect", "yes"}}},
    {70, "The plan covers it", SAFEGUARD_CONCERN_EVENT_REPORT_DECIDED,
     {{"covers", "repeat"}, {"outcome", "within-plan"}, {"reason", "Known"}}},
    {5, "The work is finished", SAFEGUARD_CONCERN_EVENT_CASE_CLOSED, {{NULL}}},
    {0},
};

static const Entry meeting[] = {
    {1, "The meeting opens", SAFEGUARD_MEETING_EVENT_OPENED, {{"body", "executive"}}},
    {1, "The council attends", SAFEGUARD_MEETING_EVENT_ATTENDED,
     {{"person", "p1"}, {"agency", "local-authority"}}},
    {1, "Health attends", SAFEGUARD_MEETING_EVENT_ATTENDED,
     {{"person", "p2"}, {"agency", "health"}}},
    {1, "The police attend", SAFEGUARD_MEETING_EVENT_ATTENDED,
     {{"person", "p3"}, {"agency", "police"}}},
    {1, "The police vote against it", SAFEGUARD_MEETING_EVENT_VOTE,
     {{"decision", "budget"}, {"local-authority", "yes"}, {"health", "yes"}, {"police", "no"}}},
    {0},
};

static const Entry incident[] = {
    {20, "The harm is reported", SAFEGUARD_INCIDENT_EVENT_FACTS,
     {{"child-seriously-harmed", "yes"}, {"abuse-or-neglect-known-or-suspected", "yes"},
      {"in-area", "yes"}}},
    {20, "The council is informed", SAFEGUARD_INCIDENT_EVENT_AUTHORITY_AWARE, {{NULL}}},
    {20, "Other children are made safe", SAFEGUARD_INCIDENT_EVENT_IMMEDIATE_ACTION_DONE,
     {{"action", "other-children"}}},
    {20, "A strategy discussion is held", SAFEGUARD_INCIDENT_EVENT_IMMEDIATE_ACTION_DONE,
     {{"action", "strategy-discussion"}}},
    {18, "The national panel is notified", SAFEGUARD_INCIDENT_EVENT_NOTIFICATION_SENT, {{NULL}}},
    {1, "The rapid review is sent", SAFEGUARD_INCIDENT_EVENT_RAPID_REVIEW_SENT, {{NULL}}},
    {0},
};

static const Entry dispute[] = {
    {6, "The school challenges a decision", SAFEGUARD_DISPUTE_EVENT_RAISED,
     {{"by", "school"}, {"parties", "school,local-authority"}}},
    {5, "Social care responds", SAFEGUARD_DISPUTE_EVENT_RESPONDED, {{"by", "local-authority"}}},
    {4, "The school escalates", SAFEGUARD_DISPUTE_EVENT_ESCALATED, {{"by", "school"}}},
    {3, "The child is in danger", SAFEGUARD_DISPUTE_EVENT_IMMEDIATE_RISK, {{NULL}}},
    {3, "The child is made safe", SAFEGUARD_DISPUTE_EVENT_IMMEDIATE_RISK_ENDED, {{NULL}}},
    {2, "The managers agree", SAFEGUARD_DISPUTE_EVENT_RESOLVED, {{NULL}}},
    {0},
};

static const Entry fund[] = {
    {0, "The council pays its share", SAFEGUARD_FUND_EVENT_RECEIVED,
     {{"from", "local-authority"}, {"pence", "12000000"}}},
    {0, "Health pays its share", SAFEGUARD_FUND_EVENT_RECEIVED,
     {{"from", "health"}, {"pence", "6000000"}}},
    {0, "The police pay their share", SAFEGUARD_FUND_EVENT_RECEIVED,
     {{"from", "police"}, {"pence", "2000000"}}},
    {0, "Training is paid for", SAFEGUARD_FUND_EVENT_SPENT,
     {{"heading", "training"}, {"pence", "4500000"}}},
    {0},
};

static const Subject subjects[] = {
    {"1. Thresholds: a child's case, from a teacher's concern to closure",
     SAFEGUARD_KIND_CONCERN, concern},
    {"2. Governance: the executive meets to agree its budget",
     SAFEGUARD_KIND_MEETING, meeting},
    {"3. Rapid reviews: a child is seriously harmed, and abuse is suspected",
     SAFEGUARD_KIND_INCIDENT, incident},
    {"4. Escalation: a school disagrees with children's social care",
     SAFEGUARD_KIND_DISPUTE, dispute},
    {"5. The pooled fund: three partners pay in",
     SAFEGUARD_KIND_FUND, fund},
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

/* Adds an event, and prints the answer as at noon on its date. A vote has its own answer. */
static gboolean
enter (SafeguardAreaRecord *record, const Entry *entry, GDateTime *today, GError **error)
{
  g_autoptr (GDateTime) then = g_date_time_add_days (today, -entry->days_ago);
  g_autofree char *date = g_date_time_format (then, "%F");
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

  g_print ("  %s  %-34s%s\n", date, entry->label, safeguard_summary_get_short (summary));

  return TRUE;
}

static gboolean
run (const char *name, GError **error)
{
  g_autoptr (GDateTime) today = g_date_time_new_now_utc ();
  g_autoptr (SafeguardArea) area = safeguard_area_open (name, error);

  if (area == NULL)
    return FALSE;
  for (gsize i = 0; i < G_N_ELEMENTS (subjects); i++)
    {
      g_autoptr (SafeguardAreaRecord) record
          = safeguard_area_create (area, subjects[i].kind, NULL, error);

      if (record == NULL)
        return FALSE;
      g_print ("\n%s\n", subjects[i].title);
      for (const Entry *entry = subjects[i].entries; entry->event != NULL; entry++)
        if (!enter (record, entry, today, error))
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
