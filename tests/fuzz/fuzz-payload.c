/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Appends any text as an event's payload to each subject handle's input, and assesses that. The
 * first byte chooses the input and the type of event. */
#include "fuzz.h"

#include <safeguard/safeguard.h>
#include <string.h>

#include "safeguard-unreadable-payload-private.h"

#define DATE "2026-12-14"

typedef enum
{
  CONCERN,
  JOURNEY,
  INCIDENT,
  REVIEW,
  DISPUTE,
  FUND,
  MEETING,
  VOTE,
  RISK,
  ATTENDANCE,
  ASSURANCE,
  DECISIONS,
  INFORMATION,
  PARTNERSHIP,
  WORKSTREAM,
  CHECK,
  DUTIES,
  RECORD,
} Input;

static const struct
{
  Input input;
  const char *type;
} events[] = {
    {CONCERN, "referral-received"},
    {CONCERN, "step-done"},
    {CONCERN, "placement-made"},
    {CONCERN, "emergency-protection-order-extended"},
    {CONCERN, "section-47-enquiry-completed"},
    {JOURNEY, "referral-received"},
    {JOURNEY, "initial-conference-held"},
    {INCIDENT, "authority-aware"},
    {INCIDENT, "notification-sent"},
    {REVIEW, "information-requested"},
    {REVIEW, "information-received"},
    {REVIEW, "action-agreed"},
    {REVIEW, "put-on-hold"},
    {DISPUTE, "raised"},
    {DISPUTE, "escalated"},
    {DISPUTE, "redated"},
    {FUND, "received"},
    {FUND, "spent"},
    {FUND, "entry"},
    {FUND, "shares-pledged"},
    {MEETING, "left"},
    {VOTE, "signed-off"},
    {RISK, "raised"},
    {RISK, "scored"},
    {ATTENDANCE, "held"},
    {ATTENDANCE, "planned"},
    {ASSURANCE, "action-closed"},
    {ASSURANCE, "submitted"},
    {DECISIONS, "sign-off"},
    {INFORMATION, "requested"},
    {PARTNERSHIP, "in-force"},
    {WORKSTREAM, "plan-required"},
    {CHECK, "note"},
    {DUTIES, "report-published"},
    {RECORD, "note"},
};

static SafeguardArea *area;
static SafeguardPolicy *policy;
static SafeguardPolicy *older; /* it has the workstream and the checklist that the model lacks */
static GDateTime *now;

static void
set_up (void)
{
  g_autoptr (GDate) today = g_date_new_dmy (15, G_DATE_DECEMBER, 2026);
  g_autoptr (GDate) earlier = g_date_new_dmy (1, G_DATE_JUNE, 2012);
  g_autoptr (SafeguardArea) stockport = safeguard_area_open ("stockport", NULL);

  now = g_date_time_new_utc (2026, 12, 15, 12, 0, 0);
  area = safeguard_area_open_full ("kent", NULL, now, NULL);
  policy = safeguard_area_find_policy (area, today, NULL);
  older = safeguard_area_find_policy (stockport, earlier, NULL);
  g_assert_true (policy != NULL && older != NULL);
}

#define THRESHOLDS safeguard_policy_get_thresholds (policy, NULL)
#define JOURNEYS safeguard_policy_get_journeys (policy, NULL)
#define REVIEWS safeguard_policy_get_reviews (policy, NULL)
#define ESCALATION safeguard_policy_get_escalation (policy, NULL)
#define FUNDING safeguard_policy_get_funding (policy, NULL)
#define GOVERNANCE safeguard_policy_get_governance (policy, NULL)
#define OLDER_GOVERNANCE safeguard_policy_get_governance (older, NULL)
#define CHECKLIST safeguard_funding_get_tests (safeguard_policy_get_funding (older, NULL))

static gpointer
make_meeting (void)
{
  SafeguardMeeting *meeting = safeguard_meeting_new (GOVERNANCE, "executive", DATE, NULL);

  safeguard_meeting_add_attendee (meeting, "police", SAFEGUARD_PRESENCE_MEMBER, "police", NULL,
                                  NULL);

  return meeting;
}

static gpointer
make_input (Input input)
{
  const char *const parties[] = {"health", "police", NULL};
  g_autoptr (GDate) from = g_date_new_dmy (1, G_DATE_APRIL, 2026);
  g_autoptr (GDate) to = g_date_new_dmy (31, G_DATE_MARCH, 2027);

  switch (input)
    {
    case CONCERN:
      return safeguard_concern_new (THRESHOLDS);
    case JOURNEY:
      return safeguard_journey_new (JOURNEYS, "c-1", NULL);
    case INCIDENT:
      return safeguard_incident_new (REVIEWS);
    case REVIEW:
      return safeguard_review_new (REVIEWS, "r-1", NULL, NULL);
    case DISPUTE:
      return safeguard_dispute_new (ESCALATION, "d-1", "between-partners", parties, NULL);
    case FUND:
      return safeguard_fund_new (FUNDING, "f-1", NULL);
    case MEETING:
      return make_meeting ();
    case VOTE:
      return safeguard_vote_new (OLDER_GOVERNANCE, "summon", NULL);
    case RISK:
      return safeguard_risk_new (GOVERNANCE, "r-1", NULL);
    case ATTENDANCE:
      return safeguard_attendance_new (GOVERNANCE, "executive", from, to, NULL);
    case ASSURANCE:
      return safeguard_assurance_new (GOVERNANCE, "a-1", from, to, NULL);
    case DECISIONS:
      return safeguard_decision_log_new (GOVERNANCE, "d-1", NULL);
    case INFORMATION:
      return safeguard_information_log_new (GOVERNANCE, "i-1", NULL);
    case PARTNERSHIP:
      return safeguard_partnership_new (GOVERNANCE);
    case WORKSTREAM:
      return safeguard_workstream_new (OLDER_GOVERNANCE, "w-1", "remedies", NULL, NULL);
    case CHECK:
      return safeguard_check_new (CHECKLIST);
    case DUTIES:
      return safeguard_chronology_new ();
    case RECORD:
      return safeguard_area_create (area, "concern", "c-1", NULL);
    }
  g_assert_not_reached ();
}

static gpointer
assess (Input input, gpointer given, GError **error)
{
  switch (input)
    {
    case CONCERN:
      return safeguard_thresholds_assess_at (THRESHOLDS, given, now, error);
    case JOURNEY:
      return safeguard_journeys_follow_at (JOURNEYS, given, now, error);
    case INCIDENT:
      return safeguard_reviews_assess_at (REVIEWS, given, now, error);
    case REVIEW:
      return safeguard_reviews_follow_at (REVIEWS, given, now, error);
    case DISPUTE:
      return safeguard_escalation_assess_at (ESCALATION, given, now, error);
    case FUND:
      return safeguard_funding_assess_at (FUNDING, given, "2026-27", now, error);
    case MEETING:
      return safeguard_governance_assess_meeting_at (GOVERNANCE, given, now, error);
    case VOTE:
      return safeguard_governance_assess_vote (OLDER_GOVERNANCE, given, error);
    case RISK:
      return safeguard_governance_assess_risk (GOVERNANCE, given, now, error);
    case ATTENDANCE:
      return safeguard_governance_assess_attendance (GOVERNANCE, given, now, error);
    case ASSURANCE:
      return safeguard_governance_assess_assurance (GOVERNANCE, given, now, error);
    case DECISIONS:
      return safeguard_governance_assess_decisions (GOVERNANCE, given, now, error);
    case INFORMATION:
      return safeguard_governance_assess_information (GOVERNANCE, given, now, error);
    case PARTNERSHIP:
      return safeguard_governance_assess_partnership (GOVERNANCE, given, now, error);
    case WORKSTREAM:
      return safeguard_governance_follow (OLDER_GOVERNANCE, given, now, error);
    case CHECK:
      return safeguard_checklist_assess (CHECKLIST, given, now, error);
    case DUTIES:
      return safeguard_policy_assess_duties (policy, given, now);
    case RECORD:
      return safeguard_area_record_evaluate (given, now, NULL, error);
    }
  g_assert_not_reached ();
}

static gboolean
has_notice_about (SafeguardRuling *result, const char *type)
{
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (result);
  g_autofree char *quoted = g_strdup_printf ("'%s'", type);

  for (const char *const *notice = safeguard_summary_get_notices (summary); *notice != NULL;
       notice++)
    if (strstr (*notice, quoted) != NULL)
      return TRUE;

  return FALSE;
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  if (size == 0)
    return 0;
  if (policy == NULL)
    set_up ();

  guint chosen = data[0] % G_N_ELEMENTS (events);
  const char *type = events[chosen].type;
  g_autofree char *payload = g_utf8_make_valid ((const char *)data + 1, (gssize)size - 1);
  g_autoptr (SafeguardRecord) input = make_input (events[chosen].input);
  g_autoptr (SafeguardEvent) event
      = safeguard_event_new_full (type, DATE, NULL, NULL, "police", payload, NULL);
  g_autoptr (GError) error = NULL;

  g_assert_true (input != NULL && event != NULL);

  g_autoptr (SafeguardRuling) result = safeguard_record_append (input, event, &error)
                                           ? assess (events[chosen].input, input, &error)
                                           : NULL;

  g_assert_true ((result == NULL) == (error != NULL));
  if (result == NULL)
    {
      g_assert_true (g_utf8_validate (error->message, -1, NULL));
      return 0;
    }

  g_autofree char *json = safeguard_ruling_to_json (result);

  g_assert_true (g_utf8_validate (json, -1, NULL));
  /* A payload is never dropped in silence. */
  if (safeguard_event_has_unreadable_payload (event))
    g_assert_true (has_notice_about (result, type));

  return 0;
}
