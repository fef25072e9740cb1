/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "arrangements.h"

#include <string.h>

/* A child's way by the national time limits. The days are counted by hand: in January and February
 * 2026 there is no bank holiday after the first of January, and Good Friday is 3 April. */

typedef struct
{
  const char *name;
  const char *at;
  const char *events; /* "type=day", or "type=day/strand" */
  const char *level;
  const char *next; /* "id due state": what is owed, in order */
  const char *late; /* "id done": what was late or never done */
} Way;

#define REFERRED "referral-received=2026-01-05 referral-decided=2026-01-06 "
#define ENQUIRY REFERRED "strategy-discussion=2026-01-08 section-47-enquiry-completed=2026-01-20 "
#define PLAN ENQUIRY "initial-conference-held=2026-01-28 core-group-held=2026-02-11 "
/* Visited every six weeks for nearly a year. */
#define CARED_FOR                                                                                  \
  "became-looked-after=2024-12-02 placement-made=2024-12-02 "                                      \
  "looked-after-child-visited=2024-12-06 looked-after-child-visited=2025-01-17 "                   \
  "looked-after-child-visited=2025-02-28 looked-after-child-visited=2025-04-11 "                   \
  "looked-after-child-visited=2025-05-23 looked-after-child-visited=2025-07-04 "                   \
  "looked-after-child-visited=2025-08-15 looked-after-child-visited=2025-09-26 "                   \
  "looked-after-child-visited=2025-11-07 "
#define ASSESSED "assessment-completed=2026-02-20 "
#define AWAY "child-protection-plan-began=2026-11-02 transferred-out=2026-12-14 "

static const Way ways[] = {
    {"nothing", "2026-01-05", "", "-", "", ""},
    {"contact", "2026-01-05", "contact-received=2026-01-05", "contact", "", ""},
    {"referral, nothing done", "2026-01-06", "referral-received=2026-01-05", "referral",
     "referral-decision 2026-01-06 running, assessment 2026-03-09 running", ""},
    {"referral, not decided on", "2026-01-07", "referral-received=2026-01-05", "referral",
     "referral-decision 2026-01-06 overdue, assessment 2026-03-09 running", ""},
    {"no further action", "2026-04-01", "referral-received=2026-01-05 no-further-action=2026-01-06",
     "no-open-case", "", ""},
    {"no further action, decided late", "2026-04-01",
     "referral-received=2026-01-05 no-further-action=2026-01-08", "no-open-case", "",
     "referral-decision 2026-01-08"},
    {"assessed on the last day", "2026-04-01", REFERRED "assessment-completed=2026-03-09",
     "child-in-need", "", ""},
    {"assessed a day late", "2026-04-01", REFERRED "assessment-completed=2026-03-10",
     "child-in-need", "", "assessment 2026-03-10"},
    {"assessed again", "2026-06-01",
     REFERRED ASSESSED "assessment-started=2026-04-13 assessment-completed=2026-05-11",
     "child-in-need", "", ""},
    {"a second assessment that runs", "2026-04-20",
     REFERRED ASSESSED "assessment-started=2026-04-13", "child-in-need",
     "assessment 2026-06-17 running", ""},
    {"harm suspected", "2026-01-08", REFERRED "significant-harm-suspected=2026-01-08", "referral",
     "strategy-discussion - running, assessment 2026-03-09 running", ""},
    {"strategy discussion", "2026-01-12", REFERRED "strategy-discussion=2026-01-08",
     "section-47-enquiry",
     "section-47-enquiry - running, initial-conference 2026-01-29 running, assessment 2026-03-09 "
     "running",
     ""},
    {"a later discussion does not begin the count again", "2026-01-20",
     REFERRED "strategy-discussion=2026-01-08 strategy-discussion=2026-01-15", "section-47-enquiry",
     "section-47-enquiry - running, initial-conference 2026-01-29 running, assessment 2026-03-09 "
     "running",
     ""},
    {"conference overdue", "2026-02-02", REFERRED "strategy-discussion=2026-01-08",
     "section-47-enquiry",
     "section-47-enquiry - running, initial-conference 2026-01-29 overdue, assessment 2026-03-09 "
     "running",
     ""},
    {"a conference that may be required", "2026-01-29", ENQUIRY, "section-47-enquiry",
     "initial-conference 2026-01-29 running, assessment 2026-03-09 running", ""},
    {"one that may have been required", "2026-02-02", ENQUIRY, "section-47-enquiry",
     "initial-conference 2026-01-29 overdue, assessment 2026-03-09 running", ""},
    {"one that may have been required before the case was closed", "2026-03-02",
     ENQUIRY "case-closed=2026-02-20", "no-open-case", "", ""},
    {"no conference is required", "2026-02-02", ENQUIRY "conference-not-required=2026-01-20",
     "referral", "assessment 2026-03-09 running", ""},
    {"an enquiry that was completed ends with the case", "2026-01-26",
     ENQUIRY "case-closed=2026-01-22", "no-open-case", "", ""},
    {"one that was not stays open", "2026-01-26",
     REFERRED "strategy-discussion=2026-01-08 case-closed=2026-01-22", "section-47-enquiry",
     "section-47-enquiry - running, initial-conference 2026-01-29 running, assessment 2026-03-09 "
     "running",
     ""},
    {"conference held late", "2026-02-12",
     ENQUIRY "initial-conference-held=2026-01-30 core-group-held=2026-02-11 " ASSESSED,
     "child-protection-plan",
     "assessment 2026-03-09 running, first-review-conference 2026-04-30 running",
     "initial-conference 2026-01-30"},
    {"plan", "2026-03-02", PLAN ASSESSED, "child-protection-plan",
     "first-review-conference 2026-04-28 running", ""},
    {"core group overdue", "2026-02-12", ENQUIRY "initial-conference-held=2026-01-28",
     "child-protection-plan",
     "core-group 2026-02-11 overdue, assessment 2026-03-09 running, "
     "first-review-conference 2026-04-28 running",
     ""},
    {"a conference that made no plan", "2026-03-02",
     ENQUIRY "initial-conference-held=2026-01-28 no-child-protection-plan=2026-01-28 " ASSESSED,
     "child-in-need", "", ""},
    {"reviewed", "2026-05-01", PLAN ASSESSED "review-conference-held=2026-04-27",
     "child-protection-plan", "review-conference 2026-10-27 running", ""},
    {"plan ended with a review overdue", "2026-08-01",
     PLAN ASSESSED "child-protection-plan-ended=2026-05-11", "child-in-need", "",
     "first-review-conference -"},
    {"closed with the plan still open", "2026-03-10", PLAN ASSESSED "case-closed=2026-03-02",
     "child-protection-plan", "first-review-conference 2026-04-28 running", ""},
    {"looked after", "2026-01-06", "became-looked-after=2026-01-05", "looked-after",
     "looked-after-first-visit 2026-01-12 running, looked-after-first-review 2026-02-02 running, "
     "initial-health-assessment 2026-02-02 running",
     ""},
    {"looked after, visited and reviewed", "2026-03-02",
     "became-looked-after=2026-01-05 placement-made=2026-01-05 "
     "looked-after-child-visited=2026-01-09 looked-after-child-visited=2026-02-24 "
     "looked-after-review-held=2026-01-30",
     "looked-after",
     "looked-after-visit 2026-04-07 running, looked-after-second-review 2026-04-30 running",
     "looked-after-visit 2026-02-24"},
    {"a new placement begins the visits again", "2026-02-04",
     "became-looked-after=2026-01-05 looked-after-child-visited=2026-01-09 "
     "looked-after-review-held=2026-01-30 placement-made=2026-02-02",
     "looked-after",
     "initial-health-assessment 2026-02-02 overdue, looked-after-first-visit 2026-02-09 running, "
     "looked-after-second-review 2026-04-30 running",
     ""},
    {"visits eleven weeks apart, after the first year of a placement", "2026-06-01",
     CARED_FOR "looked-after-child-visited=2025-12-19 looked-after-child-visited=2026-03-09 "
               "looked-after-child-visited=2026-05-25",
     "looked-after", "looked-after-visit 2026-07-06 running",
     "looked-after-visit 2026-03-09, looked-after-visit 2026-05-25"},
    {"more than three months apart", "2026-06-01",
     CARED_FOR "looked-after-child-visited=2025-12-19 looked-after-child-visited=2026-03-20 "
               "looked-after-child-visited=2026-05-25",
     "looked-after", "looked-after-visit 2026-07-06 running",
     "looked-after-visit 2026-03-20, looked-after-visit 2026-05-25"},
    {"eleven weeks apart in the first year of the next placement", "2026-06-01",
     CARED_FOR "looked-after-child-visited=2025-12-19 placement-made=2026-02-02 "
               "looked-after-child-visited=2026-02-06 looked-after-child-visited=2026-04-24",
     "looked-after", "looked-after-visit 2026-06-05 running",
     "looked-after-visit 2026-02-06, looked-after-visit 2026-04-24"},
    {"the next visit keeps the earlier day", "2026-02-16",
     CARED_FOR "looked-after-child-visited=2025-12-19", "looked-after",
     "looked-after-visit 2026-01-30 overdue", ""},
    {"and is late after three months", "2026-03-20",
     CARED_FOR "looked-after-child-visited=2025-12-19", "looked-after",
     "looked-after-visit 2026-01-30 overdue", ""},
    {"a placement that is said to last", "2026-02-16",
     CARED_FOR "lasting-placement-a-year-old=2025-12-05 looked-after-child-visited=2025-12-19",
     "looked-after", "looked-after-visit-in-a-lasting-placement 2026-03-19 running", ""},
    {"visits kept elsewhere", "2026-03-02",
     "became-looked-after=2026-01-05 looked-after-review-held=2026-01-30", "looked-after",
     "initial-health-assessment 2026-02-02 overdue, looked-after-second-review 2026-04-30 running",
     ""},
    {"visits kept elsewhere, in two placements", "2026-03-10",
     "became-looked-after=2026-01-05 looked-after-review-held=2026-01-30 placement-made=2026-02-02 "
     "placement-made=2026-03-09",
     "looked-after",
     "initial-health-assessment 2026-02-02 overdue, looked-after-second-review 2026-04-30 running",
     ""},
    {"\"conference\" is the initial one, and then a review", "2026-05-01",
     ENQUIRY "conference=2026-01-28 core-group=2026-02-11 " ASSESSED "conference=2026-04-27",
     "child-protection-plan", "review-conference 2026-10-27 running", ""},
    {"\"moved\" is away where something is open", "2026-12-24",
     "child-protection-plan-began=2026-11-02 moved=2026-12-14", "child-protection-plan",
     "core-group 2026-11-16 overdue, conference-elsewhere 2027-01-07 running, "
     "first-review-conference 2027-02-02 running",
     ""},
    {"and in where nothing is", "2026-12-24",
     "moved=2026-12-21 child-protection-plan-began=2026-12-21", "child-protection-plan",
     "transfer-in-conference 2027-01-14 running, first-review-conference 2027-03-21 running", ""},
    /* Fifteen working days from Monday 2 March, and over Christmas from Monday 14 December. */
    {"moved away with a plan", "2026-08-01", PLAN ASSESSED "transferred-out=2026-03-02",
     "child-protection-plan",
     "conference-elsewhere 2026-03-23 overdue, first-review-conference 2026-04-28 overdue", ""},
    {"moved away over Christmas", "2026-12-24", AWAY, "child-protection-plan",
     "core-group 2026-11-16 overdue, conference-elsewhere 2027-01-07 running, "
     "first-review-conference 2027-02-02 running",
     ""},
    {"of which the other area was told later", "2026-12-24", AWAY "other-area-told=2026-12-18",
     "child-protection-plan",
     "core-group 2026-11-16 overdue, conference-elsewhere 2027-01-13 running, "
     "first-review-conference 2027-02-02 running",
     ""},
    {"a move that is recorded twice", "2026-12-24", AWAY "transferred-out=2026-12-16",
     "child-protection-plan",
     "core-group 2026-11-16 overdue, conference-elsewhere 2027-01-07 running, "
     "first-review-conference 2027-02-02 running",
     ""},
    {"in writing a plan is not taken over", "2026-12-24", AWAY "taken-over-elsewhere=2026-12-18",
     "child-protection-plan",
     "core-group 2026-11-16 overdue, conference-elsewhere 2027-01-07 running, "
     "first-review-conference 2027-02-02 running",
     ""},
    {"taken over at a conference", "2027-01-08", AWAY "conference-held-elsewhere=2027-01-06",
     "no-open-case", "", ""},
    {"moved away with a plan, and the case was closed", "2026-12-24",
     REFERRED ASSESSED "child-protection-plan-began=2026-11-02 transferred-out=2026-12-14 "
                       "case-closed=2026-12-15",
     "child-protection-plan",
     "core-group 2026-11-16 overdue, conference-elsewhere 2027-01-07 running, "
     "first-review-conference 2027-02-02 running",
     ""},
    {"moved away during an enquiry", "2026-01-13",
     REFERRED "strategy-discussion=2026-01-08 transferred-out=2026-01-12", "section-47-enquiry",
     "section-47-enquiry - running, initial-conference 2026-01-29 running", ""},
    {"of which the other area took over the enquiry", "2026-02-13",
     REFERRED "strategy-discussion=2026-01-08 transferred-out=2026-01-12 "
              "taken-over-elsewhere=2026-01-14",
     "no-open-case", "", ""},
    {"moved away, and referred here since", "2026-12-24",
     AWAY "referral-received=2026-12-22 referral-decided=2026-12-23", "child-protection-plan",
     "conference-elsewhere 2027-01-07 running, first-review-conference 2027-02-02 running", ""},
    {"moved away with the plan of a second conference", "2026-12-24",
     "strategy-discussion=2026-09-01 initial-conference-held=2026-09-10 "
     "no-child-protection-plan=2026-09-10 " AWAY,
     "child-protection-plan",
     "core-group 2026-11-16 overdue, conference-elsewhere 2027-01-07 running, "
     "first-review-conference 2027-02-02 running",
     ""},
    {"a child in need who moves", "2026-04-01", REFERRED ASSESSED "transferred-out=2026-03-02",
     "moved-away", "", ""},
    {"of whom the other area knows", "2026-04-01",
     REFERRED ASSESSED "transferred-out=2026-03-02 taken-over-elsewhere=2026-03-04", "no-open-case",
     "", ""},
    {"whose case was closed after the move", "2026-04-01",
     REFERRED ASSESSED "transferred-out=2026-03-02 case-closed=2026-03-04", "no-open-case", "", ""},
    {"a looked-after child who moves", "2026-01-14",
     "became-looked-after=2026-01-05 visit=2026-01-07 transferred-out=2026-01-12", "looked-after",
     "looked-after-first-review 2026-02-02 running, initial-health-assessment 2026-02-02 running, "
     "looked-after-visit 2026-02-18 running",
     ""},
    {"moved in with a plan", "2026-12-24",
     "transferred-in=2026-12-21 child-protection-plan-began=2026-12-21", "child-protection-plan",
     "transfer-in-conference 2027-01-14 running, first-review-conference 2027-03-21 running", ""},
    {"moved in with a plan, which is recorded first", "2026-12-24",
     "child-protection-plan-began=2026-12-21 transferred-in=2026-12-21", "child-protection-plan",
     "core-group 2027-01-07 running, transfer-in-conference 2027-01-14 running, "
     "first-review-conference 2027-03-21 running",
     ""},
    {"with a plan of that area, whose review it had to hold", "2026-12-24",
     "child-protection-plan-began=2026-11-02 transferred-in=2026-12-21", "child-protection-plan",
     "core-group 2026-11-16 overdue, transfer-in-conference 2027-01-14 running, "
     "first-review-conference 2027-02-02 running",
     ""},
    {"reviews count from the conference here", "2027-01-13",
     "transferred-in=2026-12-21 child-protection-plan-began=2026-12-21 "
     "transfer-in-conference=2027-01-12",
     "child-protection-plan",
     "core-group 2027-01-26 running, first-review-conference 2027-04-12 running", ""},
    {"moved in, with a plan or without", "2026-12-24", "transferred-in=2026-12-21", "transfer",
     "transfer-in-conference 2027-01-14 running", ""},

    {"police protection", "2026-12-24", "taken-into-police-protection=2026-12-24T02:00",
     "police-protection", "enquiries-in-protection - running", ""},
    {"police protection that is over", "2026-12-28",
     "taken-into-police-protection=2026-12-24T02:00", "harm-to-look-into",
     "enquiries-in-protection - running", ""},
    {"that the police ended sooner", "2026-12-24",
     "taken-into-police-protection=2026-12-23T20:00 police-protection-ended=2026-12-24T01:00",
     "harm-to-look-into", "enquiries-in-protection - running", ""},
    {"police protection, closed with an older referral", "2026-12-29",
     "referral-received=2026-11-02 referral-decided=2026-11-03 "
     "taken-into-police-protection=2026-12-21T02:00 case-closed=2026-12-28",
     "harm-to-look-into", "enquiries-in-protection - running", ""},
    {"enquiries begun while it lasted", "2026-12-24",
     "taken-into-police-protection=2026-12-23 strategy-discussion=2026-12-24T10:00",
     "police-protection", "section-47-enquiry - running, initial-conference 2027-01-19 running",
     ""},
    {"enquiries begun on that day, whatever is recorded first", "2026-12-24",
     "strategy-discussion=2026-12-23 taken-into-police-protection=2026-12-23", "police-protection",
     "section-47-enquiry - running, initial-conference 2027-01-18 running", ""},
    {"an open enquiry covers it", "2026-12-24",
     "strategy-discussion=2026-12-21 taken-into-police-protection=2026-12-23", "police-protection",
     "section-47-enquiry - running, initial-conference 2027-01-14 running", ""},
    {"an order that came of an enquiry", "2026-12-24",
     "strategy-discussion=2026-12-21 emergency-protection-order-made=2026-12-23",
     "emergency-protection-order",
     "section-47-enquiry - running, initial-conference 2027-01-14 running", ""},
    {"police protection, and then an order: one time to look into it", "2026-12-24",
     "taken-into-police-protection=2026-12-21 emergency-protection-order-made=2026-12-23",
     "emergency-protection-order", "enquiries-in-protection - running", ""},
    {"an order whose eight days are over", "2026-12-31",
     "strategy-discussion=2026-12-21 emergency-protection-order-made=2026-12-23",
     "section-47-enquiry", "section-47-enquiry - running, initial-conference 2027-01-14 running",
     ""},
    {"an order that was extended", "2027-01-05",
     "emergency-protection-order-made=2026-12-23 strategy-discussion=2026-12-23 "
     "emergency-protection-order-extended=2026-12-29",
     "emergency-protection-order",
     "section-47-enquiry - running, initial-conference 2027-01-18 running", ""},
    {"by seven days from the extension", "2027-01-06",
     "emergency-protection-order-made=2026-12-23 strategy-discussion=2026-12-23 "
     "emergency-protection-order-extended=2026-12-29",
     "section-47-enquiry", "section-47-enquiry - running, initial-conference 2027-01-18 running",
     ""},
    {"police protection, then looked after", "2026-12-28",
     "taken-into-police-protection=2026-12-24T02:00 accommodated=2026-12-24", "looked-after",
     "enquiries-in-protection - running, looked-after-first-visit 2026-12-31 running, "
     "looked-after-first-review 2027-01-26 running, initial-health-assessment 2027-01-26 running",
     ""},
    {"a care order of a child who is looked after begins nothing anew", "2026-01-14",
     "became-looked-after=2026-01-05 visit=2026-01-07 interim-care-order=2026-01-12",
     "looked-after",
     "looked-after-first-review 2026-02-02 running, initial-health-assessment 2026-02-02 running, "
     "looked-after-visit 2026-02-18 running",
     ""},

    {"harm after the case was closed", "2026-04-02",
     "referral-received=2026-01-05 no-further-action=2026-01-06 abuse=2026-04-01",
     "harm-to-look-into", "", ""},
    {"harm suspected, and an older referral closed", "2026-04-02",
     REFERRED ASSESSED "significant-harm-suspected=2026-03-30 case-closed=2026-03-31",
     "harm-to-look-into", "strategy-discussion - running", ""},
    {"two referrals, one named", "2026-03-20",
     "referral-received=2026-01-05/a referral-decided=2026-01-06/a "
     "referral-received=2026-02-02/b referral-decided=2026-02-03/b "
     "assessment-completed=2026-03-02/a",
     "child-in-need", "assessment 2026-04-08 running", ""},
    {"a child who went missing, and is back", "2026-01-12",
     REFERRED ASSESSED "child-found-or-returned=2026-01-10T09:00", "referral",
     "return-home-interview 2026-01-13T09:00:00+00:00 running, assessment 2026-03-09 running", ""},
};

static void
append (SafeguardJourney *journey, const char *word)
{
  g_autoptr (GError) error = NULL;
  g_auto (GStrv) parts = g_strsplit_set (word, "=/", 3);
  g_autofree char *payload
      = parts[2] != NULL ? g_strdup_printf ("{\"strand\": \"%s\"}", parts[2]) : NULL;
  g_autoptr (SafeguardEvent) event
      = safeguard_event_new_full (parts[0], parts[1], NULL, NULL, NULL, payload, &error);

  g_assert_no_error (error);
  safeguard_record_append (SAFEGUARD_RECORD (journey), event, &error);
  g_assert_no_error (error);
}

static SafeguardJourneyRuling *
follow (const char *events, const char *day)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardPolicy) policy = load_policy ("england", "2026-01-05");
  SafeguardJourneys *journeys = safeguard_policy_get_journeys (policy, &error);
  g_autoptr (SafeguardJourney) journey = safeguard_journey_new (journeys, "c-1", &error);
  g_auto (GStrv) words = g_strsplit (events, " ", -1);
  g_autofree char *noon = g_strconcat (day, "T12:00:00", NULL);
  g_autoptr (GDateTime) at = london_time (noon);
  SafeguardJourneyRuling *ruling;

  g_assert_no_error (error);
  g_assert_cmpstr (safeguard_journey_get_id (journey), ==, "c-1");
  for (guint i = 0; words[i] != NULL; i++)
    if (*words[i] != '\0')
      append (journey, words[i]);
  ruling = safeguard_journeys_follow_at (journeys, journey, at, &error);
  g_assert_no_error (error);

  return ruling;
}

static char *
list_clocks (GListModel *clocks, gboolean next)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < g_list_model_get_n_items (clocks); i++)
    {
      g_autoptr (SafeguardClock) clock = g_list_model_get_item (clocks, i);
      const char *day
          = next ? safeguard_clock_get_due_text (clock) : safeguard_clock_get_met_text (clock);

      g_string_append_printf (text, "%s%s %s", i > 0 ? ", " : "", safeguard_clock_get_id (clock),
                              day != NULL ? day : "-");
      if (next)
        g_string_append (text, safeguard_clock_get_state (clock) == SAFEGUARD_CLOCK_STATE_OVERDUE
                                   ? " overdue"
                                   : " running");
    }
  g_object_unref (clocks);

  return g_string_free (text, FALSE);
}

static void
test_way (gconstpointer data)
{
  const Way *way = data;
  g_autoptr (SafeguardJourneyRuling) ruling = follow (way->events, way->at);
  g_autofree char *next = list_clocks (safeguard_journey_ruling_get_next (ruling), TRUE);
  g_autofree char *late = list_clocks (safeguard_journey_ruling_get_late (ruling), FALSE);
  const char *level = safeguard_journey_ruling_get_level (ruling);

  g_assert_cmpstr (level != NULL ? level : "-", ==, way->level);
  g_assert_cmpstr (next, ==, way->next);
  g_assert_cmpstr (late, ==, way->late);
}

/* --- how long what lasted */

static char *
list_episodes (GListModel *episodes)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < g_list_model_get_n_items (episodes); i++)
    {
      g_autoptr (SafeguardJourneyEpisode) episode = g_list_model_get_item (episodes, i);
      const char *strand = safeguard_journey_episode_get_strand (episode);

      g_string_append_printf (text, "%s%s%s%s %u", i > 0 ? ", " : "",
                              safeguard_journey_episode_get_id (episode), strand != NULL ? " " : "",
                              strand != NULL ? strand : "",
                              safeguard_journey_episode_get_n_days (episode));
    }
  g_object_unref (episodes);

  return g_string_free (text, FALSE);
}

static void
test_levels (void)
{
  g_autoptr (SafeguardJourneyRuling) ruling = follow (
      PLAN ASSESSED "child-protection-plan-ended=2026-04-27 case-closed=2026-05-04", "2026-05-14");
  g_autofree char *levels = list_episodes (safeguard_journey_ruling_get_levels (ruling));
  g_autofree char *episodes = list_episodes (safeguard_journey_ruling_get_episodes (ruling));

  g_assert_cmpstr (levels, ==,
                   "referral 3, section-47-enquiry 20, child-protection-plan 89, child-in-need 7, "
                   "no-open-case 10");
  g_assert_cmpstr (episodes, ==,
                   "referral referral-1 46, child-in-need referral-1 73, "
                   "section-47-enquiry enquiry-1 20, child-protection-plan plan-1 89");
}

static void
test_episode (void)
{
  g_autoptr (SafeguardJourneyRuling) ruling = follow (PLAN, "2026-03-02");
  g_autoptr (GListModel) episodes = safeguard_journey_ruling_get_episodes (ruling);
  g_autoptr (SafeguardJourneyEpisode) plan = g_list_model_get_item (episodes, 2);
  g_autoptr (GDate) first = safeguard_journey_episode_get_first_day (plan);
  g_autoptr (GDate) last = safeguard_journey_episode_get_last_day (plan);
  g_autofree char *clocks = list_clocks (safeguard_journey_episode_get_clocks (plan), TRUE);

  g_assert_cmpstr (safeguard_journey_episode_get_name (plan), ==, "Child protection plan");
  g_assert_cmpuint (g_date_get_day (first), ==, 28);
  g_assert_null (last);
  g_assert_cmpstr (clocks, ==,
                   "core-group 2026-02-11 running, first-review-conference 2026-04-28 running");
}

/* --- what is told */

static const struct
{
  const char *name, *events, *code;
} told[] = {
    {"where it stands", REFERRED, "journey-stands"},
    {"danger", REFERRED "immediate-danger=2026-01-07", "immediate-danger"},
    {"a sign of harm", REFERRED "neglect=2026-01-07", "harm-comes-first"},
    {"a sign that is reason by itself", REFERRED "abuse=2026-01-07", "strategy-discussion-owed"},
    {"talk of suicide", REFERRED "suicidal=2026-01-07", "sign-not-answered"},
    {"medical help for it", REFERRED "suicidal=2026-01-07", "duty-owed"},
    {"such a sign, and no open case", "abuse=2026-01-07", "sign-stands"},
    {"a guess",
     "referral-received=2026-01-05 referral-received=2026-01-12 no-further-action=2026-01-12",
     "strand-guessed"},
    {"a review of no plan", REFERRED "review-conference-held=2026-01-07", "step-without-beginning"},
    {"visits not on record", "became-looked-after=2026-01-05 looked-after-review-held=2026-01-30",
     "step-not-recorded"},
    {"open after closure", PLAN "case-closed=2026-03-02", "open-after-closure"},
    {"an enquiry open after closure",
     REFERRED "strategy-discussion=2026-01-08 case-closed=2026-01-22", "open-after-closure"},
    {"a year too late", REFERRED "assessment-completed=2027-02-02", "events-dated-later"},
    {"danger a year too late", REFERRED "immediate-danger=2027-01-07", "harm-comes-first"},
    {"a conference that may have been required", ENQUIRY "case-closed=2026-02-20",
     "conference-not-known"},
    {"visits that may have been in time",
     CARED_FOR "looked-after-child-visited=2025-12-19 looked-after-child-visited=2026-03-09",
     "visit-interval-not-known"},
    {"moved in", "transferred-in=2026-02-02", "moved-in-with-a-plan"},
    {"moved, and nobody says where to", "moved=2026-02-02", "move-guessed"},
    {"moved in, and referred", "transferred-in=2026-02-02 referral-received=2026-02-02",
     "moved-in-with-a-plan"},
    {"moved away with a plan", PLAN "transferred-out=2026-03-02", "moved-out-with-a-plan"},
    {"moved away during an enquiry",
     REFERRED "strategy-discussion=2026-01-08 transferred-out=2026-01-12", "moved-out-with-a-plan"},
    {"moved away again, and no conference there as yet",
     PLAN "transferred-out=2026-03-02 conference-held-elsewhere=2026-03-20 "
          "child-protection-plan-began=2026-04-01 transferred-out=2026-05-01",
     "moved-out-with-a-plan"},
    {"moved away with a plan, which no word of an enquiry ends",
     PLAN "transferred-out=2026-03-02 conference-not-required=2026-03-20", "moved-out-with-a-plan"},
    {"moved away during an enquiry, which two areas share",
     REFERRED "strategy-discussion=2026-01-08 transferred-out=2026-01-12", "enquiry-between-areas"},
    {"moved in during one", "strategy-discussion=2026-01-08 transferred-in=2026-01-12",
     "enquiry-between-areas"},
    {"a child in need who moves", REFERRED ASSESSED "transferred-out=2026-03-02",
     "moved-with-work-open"},
    {"new danger where the child lives now", PLAN "transferred-out=2026-03-02 abuse=2026-03-04",
     "harm-in-another-area"},
    {"moved in, and nothing says whether with a plan", "transferred-in=2026-02-02",
     "transfer-conference-not-known"},
    {"moved in with a plan", "transferred-in=2026-05-20 child-protection-plan-began=2026-05-20",
     "plan-from-elsewhere"},
    {"police protection", "taken-into-police-protection=2026-05-31", "police-protection-lasts"},
    {"an order", "emergency-protection-order-made=2026-05-31", "protection-order-lasts"},
    {"police protection that is over", "taken-into-police-protection=2026-05-20",
     "whereabouts-not-known"},
    {"a sign of harm after a decision", REFERRED "neglect=2026-01-07", "sign-not-answered"},
    {"a conference elsewhere of a child who never had a plan",
     REFERRED "conference-held-elsewhere=2026-03-20", "step-without-beginning"},
    {"a conference elsewhere of a child who never moved",
     PLAN "conference-held-elsewhere=2026-03-20", "plan-end-assumed"},
    {"never done", PLAN "child-protection-plan-ended=2026-05-11", "step-missed"},
};

static void
test_told (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (told); i++)
    {
      g_autoptr (SafeguardJourneyRuling) ruling = follow (told[i].events, "2026-06-01");
      g_autoptr (SafeguardFinding) finding = find_finding (ruling, told[i].code);

      g_test_message ("%s", told[i].name);
      g_assert_nonnull (finding);
    }
}

/* Of a child who moved there is nothing to ask where the record has the answer. */
static void
test_taken_over (void)
{
  static const char *const answered[]
      = {"transferred-in=2026-02-02 initial-conference-held=2026-02-16",
         "transferred-in=2026-02-02 conference-not-required=2026-02-03",
         ENQUIRY "transferred-in=2026-01-21 initial-conference-held=2026-01-28",
         PLAN "child-protection-plan-ended=2026-02-20 transferred-out=2026-03-02",
         PLAN "transferred-out=2026-03-02 conference-held-elsewhere=2026-03-20",
         PLAN "transferred-out=2026-03-02 transferred-out=2026-03-03 contact-received=2026-03-10 "
              "conference-held-elsewhere=2026-03-20",
         REFERRED "strategy-discussion=2026-01-08 transferred-out=2026-01-12 "
                  "conference-not-required=2026-01-20",
         PLAN "transferred-out=2026-03-02 transferred-in=2026-04-01 "
              "transfer-in-conference=2026-04-10",
         PLAN "transferred-out=2026-03-02 child-protection-plan-began=2026-04-01 "
              "transferred-out=2026-05-01 conference-held-elsewhere=2026-05-10"};

  for (guint i = 0; i < G_N_ELEMENTS (answered); i++)
    {
      g_autoptr (SafeguardJourneyRuling) ruling = follow (answered[i], "2026-06-01");

      g_test_message ("%s", answered[i]);
      g_assert_null (find_finding (ruling, "moved-in-with-a-plan"));
      g_assert_null (find_finding (ruling, "moved-out-with-a-plan"));
      g_assert_null (find_finding (ruling, "plan-end-assumed"));
    }
}

/* On one day, times decide which came first, and otherwise the order of the file. */
static const struct
{
  const char *events, *code;
  gboolean stands;
} same_day[] = {
    {"abuse=2026-01-07 referral-decided=2026-01-07 no-further-action=2026-01-07",
     "harm-comes-first", TRUE},
    {"referral-decided=2026-01-07 abuse=2026-01-07", "harm-comes-first", TRUE},
    {"abuse=2026-01-07T09:00 referral-decided=2026-01-07", "harm-comes-first", TRUE},
    {"abuse=2026-01-07T11:00 referral-decided=2026-01-07T10:00", "harm-comes-first", TRUE},
    {"abuse=2026-01-07T09:00 strategy-discussion=2026-01-07T10:00", "harm-comes-first", FALSE},
    {"abuse=2026-01-07T11:00 strategy-discussion=2026-01-07T10:00", "harm-comes-first", TRUE},
    {"abuse=2026-01-06 neglect=2026-01-07 referral-decided=2026-01-07", "harm-comes-first", TRUE},
    {"abuse=2026-01-07 referral-decided=2026-01-08", "harm-comes-first", TRUE},
    {"immediate-danger=2026-01-07 immediate-danger-ended=2026-01-07", "immediate-danger", FALSE},
    {"immediate-danger=2026-01-06 immediate-danger=2026-01-07 immediate-danger-ended=2026-01-07",
     "sign-not-answered", TRUE},
    {"immediate-danger=2026-01-06 immediate-danger-ended=2026-01-07 immediate-danger=2026-01-07",
     "immediate-danger", TRUE},
};

static void
test_same_day (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (same_day); i++)
    {
      g_autofree char *events
          = g_strconcat ("referral-received=2026-01-07 ", same_day[i].events, NULL);
      g_autoptr (SafeguardJourneyRuling) ruling = follow (events, "2026-01-09");
      g_autoptr (SafeguardFinding) finding = find_finding (ruling, same_day[i].code);

      g_test_message ("%s", same_day[i].events);
      g_assert_cmpint (finding != NULL, ==, same_day[i].stands);
    }
}

/* What began before a sign was known is not about it, however it ends. */
static const struct
{
  const char *events;
  gboolean stands;
} newer[] = {
    {REFERRED "abuse=2026-02-02 assessment-completed=2026-02-03", TRUE},
    {REFERRED "abuse=2026-02-02 no-further-action=2026-02-03", TRUE},
    {REFERRED "abuse=2026-02-02 case-closed=2026-02-03", TRUE},
    {"referral-received=2026-01-05 abuse=2026-01-07 referral-decided=2026-01-08", TRUE},
    {ENQUIRY "abuse=2026-01-27 initial-conference-held=2026-01-28", TRUE},
    {REFERRED "strategy-discussion=2026-01-08 abuse=2026-01-19 "
              "section-47-enquiry-completed=2026-01-20",
     TRUE},
    {PLAN "abuse=2026-04-20 review-conference-held=2026-04-21", TRUE},
    {PLAN "abuse=2026-04-20 core-group-held=2026-04-21 child-protection-plan-ended=2026-04-22",
     TRUE},
    {PLAN "abuse=2026-04-20 assessment-completed=2026-04-21", TRUE},
    {"child-protection-plan-began=2026-01-12 abuse=2026-04-20 assessment-completed=2026-04-21",
     TRUE},
    {PLAN "abuse=2026-04-20 strategy-discussion=2026-04-21", FALSE},
    {PLAN "abuse=2026-04-20 section-47-enquiry-started=2026-04-21", FALSE},
    {PLAN "abuse=2026-04-20 signs-of-harm-decided=2026-04-21", FALSE},
    {PLAN "signs-of-harm-decided=2026-04-19 abuse=2026-04-20", TRUE},
    {PLAN ASSESSED "abuse=2026-04-20 assessment-started=2026-04-21 assessment-completed=2026-05-11",
     TRUE},
    {PLAN ASSESSED "assessment-started=2026-04-13 abuse=2026-04-20 neglect=2026-04-21 "
                   "assessment-completed=2026-05-11",
     TRUE},
    {"abuse=2026-01-05 referral-received=2026-01-05 referral-decided=2026-01-06", TRUE},
    {"neglect=2026-01-05 referral-received=2026-01-05 referral-decided=2026-01-06", FALSE},
};

static void
test_newer (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (newer); i++)
    {
      g_autoptr (SafeguardJourneyRuling) ruling = follow (newer[i].events, "2026-05-12");
      g_autoptr (SafeguardFinding) first = find_finding (ruling, "harm-comes-first");
      g_autoptr (SafeguardFinding) act = find_finding (ruling, "sign-not-answered");

      g_test_message ("%s", newer[i].events);
      g_assert_cmpint (first != NULL, ==, newer[i].stands);
      g_assert_cmpint (act != NULL, ==, newer[i].stands);
      if (newer[i].stands)
        g_assert_cmpstr (safeguard_journey_ruling_get_level (ruling), !=, "no-open-case");
    }
}

/* A decision that names a sign is about that one alone. */
static void
test_decision_about_a_sign (void)
{
  static const char *const about[]
      = {"{\"about\": \"neglect\"}", "{\"about\": \"abuse\"}", "{\"about\": \"tea\"}"};
  static const char *const left[] = {"Signs of abuse", "Signs of neglect", "Signs of abuse"};

  for (guint i = 0; i < G_N_ELEMENTS (about); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardPolicy) policy = load_policy ("england", "2026-01-05");
      SafeguardJourneys *journeys = safeguard_policy_get_journeys (policy, &error);
      g_autoptr (SafeguardJourney) journey = safeguard_journey_new (journeys, "c-1", &error);
      g_autoptr (SafeguardEvent) decided = safeguard_event_new_full (
          "signs-of-harm-decided", "2026-01-08", NULL, NULL, NULL, about[i], &error);
      g_autoptr (SafeguardJourneyRuling) ruling = NULL;
      g_autoptr (SafeguardFinding) finding = NULL;

      g_assert_no_error (error);
      record_events (journey, "referral-received=2026-01-05 abuse=2026-01-05 neglect=2026-01-06");
      g_assert_true (safeguard_record_append (SAFEGUARD_RECORD (journey), decided, &error));
      ruling = safeguard_journeys_follow (journeys, journey, &error);
      g_assert_no_error (error);
      finding = find_finding (ruling, "sign-not-answered");
      g_assert_nonnull (finding);
      g_assert_nonnull (strstr (safeguard_finding_get_message (finding), left[i]));
    }
}

/* What was dealt with is no alarm any more. */
static void
test_answered (void)
{
  g_autoptr (SafeguardJourneyRuling) ruling
      = follow (REFERRED "immediate-danger=2026-01-07 neglect=2026-01-07 "
                         "strategy-discussion=2026-01-08 immediate-danger-ended=2026-01-08",
                "2026-01-09");

  g_assert_null (find_finding (ruling, "immediate-danger"));
  g_assert_null (find_finding (ruling, "harm-comes-first"));
}

static void
test_refused (void)
{
  g_autoptr (SafeguardPolicy) policy = load_policy ("england", "2026-01-05");
  g_autoptr (SafeguardPolicy) other = load_policy ("stockport", "2019-10-01");
  SafeguardJourneys *journeys = safeguard_policy_get_journeys (policy, NULL);
  g_autoptr (SafeguardJourney) journey = safeguard_journey_new (journeys, "c-1", NULL);
  g_autoptr (GError) error = NULL;
  const char *const held[] = {"assessments", "biscuits", NULL};

  g_assert_null (safeguard_journey_new (journeys, "", &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_WRONG_VALUE);
  g_clear_error (&error);
  g_assert_false (safeguard_record_append_event (SAFEGUARD_RECORD (journey), "tea-party",
                                                 "2026-01-05", &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_EVENT);
  g_clear_error (&error);
  g_assert_false (safeguard_journey_set_held (journey, held, NULL, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_WRONG_VALUE);
  g_clear_error (&error);
  g_assert_null (
      safeguard_journeys_follow (safeguard_policy_get_journeys (other, NULL), journey, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_OTHER_POLICY);
}

static void
test_without_a_moment (void)
{
  g_autoptr (SafeguardPolicy) policy = load_policy ("england", "2026-01-05");
  SafeguardJourneys *journeys = safeguard_policy_get_journeys (policy, NULL);
  g_autoptr (SafeguardJourney) journey = safeguard_journey_new (journeys, "c-1", NULL);
  g_autoptr (SafeguardJourneyRuling) ruling = NULL;
  g_autofree char *next = NULL;

  g_assert_true (g_strv_contains (safeguard_journeys_get_events (journeys), "referral-received"));
  record_events (journey, "referral-received=2026-01-05 referral-decided=2026-01-05");
  ruling = safeguard_journeys_follow (journeys, journey, NULL);
  next = list_clocks (safeguard_journey_ruling_get_next (ruling), TRUE);
  g_assert_cmpstr (next, ==, "assessment 2026-03-09 running");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (ways); i++)
    {
      g_autofree char *path = g_strconcat ("/journey/way/", ways[i].name, NULL);

      g_test_add_data_func (path, &ways[i], test_way);
    }
  g_test_add_func ("/journey/levels", test_levels);
  g_test_add_func ("/journey/episode", test_episode);
  g_test_add_func ("/journey/told", test_told);
  g_test_add_func ("/journey/taken-over", test_taken_over);
  g_test_add_func ("/journey/same-day", test_same_day);
  g_test_add_func ("/journey/newer", test_newer);
  g_test_add_func ("/journey/decision-about-a-sign", test_decision_about_a_sign);
  g_test_add_func ("/journey/answered", test_answered);
  g_test_add_func ("/journey/refused", test_refused);
  g_test_add_func ("/journey/without-a-moment", test_without_a_moment);

  return g_test_run ();
}
