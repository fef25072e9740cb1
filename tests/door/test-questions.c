/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "questions.h"

#include <string.h>

/* A made-up document, in the order in which it is asked for. */
static const char *const typed[][2] = {
    {"area", "Milton Keynes"},
    {"title", "Keeping Children Safe"},
    {"name", ""},
    {"first-day", "April 2027"},
    {"levels", "three"},
    {"level-1-name", "Universal"},
    {"level-1-duty", "1"},
    {"level-1-facts", "1 2"},
    {"level-1-page", "p. 4"},
    {"level-2-name", "Early help"},
    {"level-2-duty", "early help"},
    {"level-2-facts", "3-6"},
    {"level-2-page", ""},
    {"level-3-name", "Care"},
    {"level-3-duty", "4"},
    {"level-3-facts", "15-16, 27 and 28"},
    {"level-3-page", "section 3.2"},
    {"contacts", "3"},
    {"contact-1-name", "MASH"},
    {"contact-1-when", "1"},
    {"contact-1-hours", "8.30 to 5"},
    {"contact-1-for", "anybody"},
    {"contact-1-telephone", "01908 253169"},
    {"contact-1-page", "5"},
    {"contact-2-name", "Emergency team"},
    {"contact-2-when", "2"},
    {"contact-2-for", "not-stated"},
    {"contact-2-telephone", "01908 265545"},
    {"contact-2-page", "5"},
    {"contact-3-name", "Schools line"},
    {"contact-3-when", "1"},
    {"contact-3-hours", "9am-4:30pm"},
    {"contact-3-for", "teachers"},
    {"contact-3-telephone", "01908 111111"},
    {"contact-3-page", ""},
    {"steps", "4"},
    {"ladder-for", "anybody"},
    {"ladder-page", "7"},
    {"step-1-who", "the two workers"},
    {"step-1-side", "y"},
    {"step-1-limit", "2"},
    {"step-1-days", "working"},
    {"step-1-from", "1"},
    {"step-1-page", "7"},
    {"step-2-who", "team managers"},
    {"step-2-side", "yes"},
    {"step-2-limit", "five days"},
    {"step-2-days", "not-stated"},
    {"step-2-from", "not-stated"},
    {"step-2-page", "7"},
    {"step-3-who", "the independent scrutineer"},
    {"step-3-side", "no"},
    {"step-3-limit", "not-stated"},
    {"step-3-page", ""},
    {"step-4-who", "The Executive"},
    {"step-4-side", "no"},
    {"step-4-limit", "two weeks"},
    {"step-4-from", "step"},
    {"step-4-final", "yes"},
    {"step-4-page", "8"},
    {"body", "the Executive"},
    {"quorum-members", "3"},
    {"quorum-agencies", "1-3"},
    {"quorum-of-them", ""},
    {"quorum-chair", "no"},
    {"quorum-page", "9"},
    {"voters", "1,2,3"},
    {"vote-rule", "1"},
    {"votes-page", "9"},
    {"local-authority-gives", "£20,000"},
    {"health-gives", "12.5k"},
    {"police-gives", "not-stated"},
    {"givers", "1"},
    {"fund-page", "10"},
    {"giver-1-name", "Probation"},
    {"giver-1-gives", "500 a year"},
    {"giver-1-page", ""},
};

/* The whole of it, but for @changes: keys and answers, which end in NULL. */
static JsonNode *
interview_on (SafeguardCatalogue *catalogue, const char *const *changes)
{
  g_autoptr (JsonObject) answers = json_object_new ();

  for (guint i = 0; i < G_N_ELEMENTS (typed); i++)
    json_object_set_string_member (answers, typed[i][0], typed[i][1]);
  for (guint i = 0; changes[i] != NULL; i += 2)
    json_object_set_string_member (answers, changes[i], changes[i + 1]);

  return interview_with (catalogue, answers);
}

#define INTERVIEW(...) interview_on (the_catalogue (), (const char *const[]){__VA_ARGS__, NULL})

static SafeguardCatalogue *
write_pack (const char *key, const char *text)
{
  g_autoptr (JsonNode) answer = INTERVIEW (key, text);

  g_assert_null (at (answer, "$.next"));

  return take_pack (the_catalogue (), answer, SAFEGUARD_ISSUE_SEVERITY_WARNING);
}

/* What stands at @path of the ruling. @input is written with ' for ". */
static const char *
judge (SafeguardCatalogue *catalogue,
       const char *verb,
       const char *time,
       const char *input,
       const char *path)
{
  g_autofree char *request
      = g_strdup_printf ("{'safeguard-request': 1, 'verb': '%s', 'policy': 'Milton Keynes', 'at': "
                         "'2027-06-08T%s', 'model': false, 'input': %s}",
                         verb, time, input);
  g_autoptr (JsonNode) ruling = ask_door (catalogue, g_strdelimit (request, "'", '"'));

  return at (ruling, path);
}

static void
test_order (void)
{
  g_autoptr (JsonObject) answers = json_object_new ();

  for (guint i = 0; i < G_N_ELEMENTS (typed); i++)
    {
      g_autoptr (JsonNode) answer = interview_with (the_catalogue (), answers);

      g_assert_cmpstr (at (answer, "$.next"), ==, typed[i][0]);
      g_assert_cmpint (
          json_object_get_boolean_member (find_question (answer, typed[i][0]), "may_not_say"), ==,
          i > 0);
      if (i == 0)
        g_assert_null (at (answer, "$.pack"));
      else
        g_object_unref (take_pack (the_catalogue (), answer, SAFEGUARD_ISSUE_SEVERITY_ERROR));
      json_object_set_string_member (answers, typed[i][0], typed[i][1]);
    }
}

static void
test_contact (void)
{
  static const char *const cases[][4] = {
      {"10:00", "{'present': ['significant-harm']}", "$.result.level.name", "Care"},
      {"10:00", "{'present': ['significant-harm']}", "$.result.statute", "section-47"},
      {"10:00", "{'present': ['significant-welfare-concern']}", "$.result.points_to.number", "3"},
      {"10:00", "{'present': ['significant-welfare-concern']}", "$.result.duty.id", "section-17"},
      {"10:00", "{'present': ['complex-needs']}", "$.result.points_to.name", "Early help"},
      {"10:00", "{'present': ['abuse', 'good-progress']}", "$.result.points_to.name", "Care"},
      {"08:30", "{'present': ['abuse']}", "$.summary.steps[0].contact", "MASH, 01908 253169"},
      {"17:00", "{'present': ['abuse']}", "$.summary.steps[0].contact",
       "Emergency team, 01908 265545"},
      {"10:00", "{'present': ['abuse'], 'facts': {'reporter': 'teacher'}}",
       "$.summary.steps[0].contact", "MASH. By telephone: Schools line, 01908 111111"},
  };
  g_autoptr (SafeguardCatalogue) catalogue = write_pack ("name", "");

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      const char *found = judge (catalogue, "assess", cases[i][0], cases[i][1], cases[i][2]);

      if (g_strcmp0 (found, cases[i][3]) != 0)
        g_error ("%s has %s at %s", cases[i][1], found, cases[i][2]);
    }
}

#define DISPUTE(parties)                                                                           \
  "{'id': 'd', 'parties': [" parties "], 'events': [{'type': 'raised', 'at': '2027-06-04'}]}"

static void
test_dispute (void)
{
  static const char *const cases[][3] = {
      {"anybody", DISPUTE ("'school', 'social care'"), "two-workers"},
      {"anybody", DISPUTE ("'police', 'health'"), "two-workers"},
      {"not-stated", DISPUTE ("'school', 'social care'"), "two-workers"},
      {"practitioners", DISPUTE ("'school', 'social care'"), "two-workers"},
      {"partners", DISPUTE ("'police', 'health'"), "two-workers"},
      {"partners", DISPUTE ("'school', 'social care'"), NULL},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (SafeguardCatalogue) catalogue = write_pack ("ladder-for", cases[i][0]);

      g_assert_cmpstr (judge (catalogue, "dispute", "10:00", cases[i][1], "$.result.stage"), ==,
                       cases[i][2]);
      /* Two working days from a Friday. */
      g_assert_cmpstr (judge (catalogue, "dispute", "10:00", cases[i][1], "$.clocks[*].due"), ==,
                       cases[i][2] != NULL ? "2027-06-08" : NULL);
    }
}

#define MEETING(third)                                                                             \
  "{'body': 'executive', 'at': '2027-06-08T10:00', 'present': [{'person': 'a', 'agency': "         \
  "'council', 'as': 'member'}, {'person': 'b', 'agency': 'health', 'as': 'member'}" third "]}"
#define WITH(agency) MEETING (", {'person': 'c', 'agency': '" agency "', 'as': 'member'}")
#define VOTE(police)                                                                               \
  "{'decision': 'decision', 'at': '2027-06-08', 'votes': {'local-authority': 'yes', 'health': "    \
  "'yes', 'police': '" police "'}}"

static void
test_meeting (void)
{
  static const char *const cases[][6] = {
      {"name", "", "meeting", WITH ("police"), "$.result.quorate", "yes"},
      {"name", "", "meeting", WITH ("school"), "$.result.quorate", "no"},
      {"quorum-of-them", "two", "meeting", WITH ("school"), "$.result.quorate", "yes"},
      {"quorum-of-them", "two", "meeting", MEETING (""), "$.result.quorate", "no"},
      {"quorum-of-them", "not-stated", "meeting", WITH ("school"), "$.result.quorate", "undecided"},
      {"quorum-agencies", "", "meeting", WITH ("school"), "$.result.quorate", "yes"},
      {"name", "", "vote", VOTE ("no"), "$.result.outcome", "carried"},
      {"vote-rule", "all", "vote", VOTE ("no"), "$.result.outcome", "not-carried"},
      {"vote-rule", "all", "vote", VOTE ("abstain"), "$.result.outcome", "undecided"},
      {"vote-rule", "not-stated", "vote", VOTE ("yes"), "$.result.outcome", "undecided"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (SafeguardCatalogue) catalogue = write_pack (cases[i][0], cases[i][1]);

      g_assert_cmpstr (judge (catalogue, cases[i][2], "10:00", cases[i][3], cases[i][4]), ==,
                       cases[i][5]);
    }
}

static void
test_fund (void)
{
  g_autoptr (SafeguardCatalogue) catalogue = write_pack ("name", "");
  g_autoptr (JsonNode) shares
      = ask_door (catalogue, "{\"safeguard-request\": 1, \"verb\": \"fund-shares\", \"policy\": "
                             "\"milton-keynes\", \"on\": \"2027-06-08\"}");

  /* £20,000, £12,500 and £500. */
  g_assert_cmpstr (at (shares, "$.pence"), ==, "3300000");
  g_assert_cmpstr (at (shares, "$.undecided[0].says"), ==,
                   "the document gives no amount for the police");
}

/* NULL: it is a problem. */
static const char *const readings[][3] = {
    {"area", "hull city council", "Kingston upon Hull"},
    {"area", "Borchester Safeguarding Partnership", "Borchester, a new area"},
    {"area", "Milton Keyns", "Milton Keyns, a new area (or did you mean Milton Keynes?)"},
    {"area", "England", NULL},
    {"area", "not-stated", NULL},
    {"area", "???", NULL},
    {"first-day", "1/4/27", "1 Apr 2027"},
    {"first-day", "from 1st April 2027", "1 Apr 2027"},
    {"first-day", "Sept 2027", "1 Sep 2027, because no exact date was given"},
    {"first-day", "04/2027", "1 Apr 2027, because no exact date was given"},
    {"first-day", "2027-04", "1 Apr 2027, because no exact date was given"},
    {"first-day", "2027", "1 Jan 2027, because no exact date was given"},
    {"first-day", "April 27", NULL},
    {"first-day", "31/4/2027", NULL},
    {"first-day", "1999", NULL},
    {"title", "  ", NULL},
    {"title", "a\033b", NULL},
    {"title", "The document does not say", "the document does not say"},
    {"levels", "Four", "4"},
    {"levels", "10", NULL},
    {"levels", "-1", NULL},
    {"levels", "3.5", NULL},
    {"level-2-duty", "CHILD IN NEED (section 17)", "Child in need (section 17)"},
    {"level-2-duty", "6", NULL},
    {"level-1-facts", "does the child have a single need that universal services can meet?,1",
     "Is the child making good progress with universal services alone? Does the child have a "
     "single need that universal services can meet?"},
    {"level-1-facts", "1, 99", NULL},
    {"level-1-facts", "1, thriving", NULL},
    {"level-2-facts", "significant-harm", NULL},
    {"level-2-facts", "abuse", NULL},
    {"level-2-facts", "immediate-danger", NULL},
    {"level-3-duty", "universal", NULL},
    {"level-1-page", "pp. 12-13", "page 12-13"},
    {"level-1-page", "para 3.2", "para 3.2"},
    {"contact-1-hours", "9-5", "09:00-17:00"},
    {"contact-1-hours", "08:45 – 16:45", "08:45-16:45"},
    {"contact-1-hours", "9.00 to 05.00pm", "09:00-17:00"},
    {"contact-1-hours", "from 8am until noon", "08:00-12:00"},
    {"contact-1-hours", "5pm to 9am", NULL},
    {"contact-1-telephone", "101", "101"},
    {"contact-1-telephone", "999", NULL},
    {"contact-1-telephone", "253169", NULL},
    {"step-1-limit", "5", "5 days"},
    {"step-1-limit", "Within 5 Working Days", "5 working days"},
    {"step-1-limit", "twenty-one days", "21 days"},
    {"step-1-limit", "a fortnight", "2 weeks"},
    {"step-1-limit", "two working weeks", "10 working days"},
    {"step-1-limit", "1 calendar day", "1 day"},
    {"step-1-limit", "72 clock hours", "72 hours"},
    {"step-1-limit", "3 school days", "3 school days"},
    {"step-1-limit", "a year", "1 year"},
    {"step-1-limit", "0 working weeks", NULL},
    {"step-1-limit", "48hrs", "48 hours"},
    {"step-1-limit", "immediately", "at once"},
    {"step-1-limit", "soon", NULL},
    {"step-1-limit", "0", NULL},
    {"step-1-limit", "5-10 days", NULL},
    {"step-1-limit", "2 years", NULL},
    {"quorum-of-them", "4", NULL},
    {"health-gives", "20k", "£20,000"},
    {"health-gives", "£1.25m", "£1,250,000"},
    {"health-gives", "£20,000.50 per annum", "£20,000.50"},
    {"health-gives", "nothing", "£0"},
    {"health-gives", "-5", NULL},
    {"health-gives", "20%", NULL},
    {"health-gives", "99999999999k", NULL},
    {"health-gives", "20.000", NULL},
    {"health-gives", "£20.500 a year", NULL},
    {"health-gives", "1.250m", "£1,250,000"},
    {"level-3-duty", "child in need", "Child in need (section 17)"},
    {"level-3-duty", "S.17", "Child in need (section 17)"},
    {"level-3-duty", "Child Protection", "Child protection (section 47)"},
    {"level-3-duty", "s47", "Child protection (section 47)"},
    {"level-3-duty", "s20", NULL},
    {"contact-1-for", "professionals", "All professionals"},
    {"contact-1-for", "everyone", "Anyone"},
    {"contact-1-for", "all teachers", NULL},
    {"contact-1-for", "parents and members of the public", "The public; Parents"},
    {"voters", "council, police", "The council; The police"},
    {"voters", "council, health and police", "The council; Health; The police"},
    {"voters", "The Local Authority, the ICB, and the police", "The council; Health; The police"},
    {"voters", "all three", "The council; Health; The police"},
    {"voters", "all", "The council; Health; The police; Schools; Probation; The voluntary sector"},
    {"voters", "council or police", NULL},
    {"voters", "all but police", NULL},
    {"vote-rule", "unanimous", "All of them"},
    {"vote-rule", "Simple majority", "More than half of them"},
    {"vote-rule", "two thirds majority", NULL},
    {"step-1-limit", "same day", "at once, which is met until the end of the same day"},
    {"step-1-limit", "no later than 7 working days", "7 working days"},
    {"step-1-limit", "two working weeks", "10 working days"},
    {"step-1-limit", "by the next working day", "1 working day"},
    {"step-1-limit", "within a maximum of 48 hours.", "48 hours"},
    {"step-1-limit", "no sooner than 7 days", NULL},
    {"contact-1-hours", "Monday to Friday 9am to 5pm", "09:00-17:00"},
    {"contact-1-hours", "8.30am – 5pm (Mon–Fri)", "08:30-17:00"},
    {"contact-1-hours", "8-8", "08:00-20:00"},
    {"contact-1-hours", "9am to 8am", NULL},
    {"contact-1-hours", "17:00-09:00", NULL},
    {"contact-1-hours", "Monday to Thursday 9am to 5pm", NULL},
    {"first-day", "April 2025 - March 2027",
     "1 Apr 2025, because no exact date was given; the end date is not recorded in the pack"},
    {"first-day", "2025/26",
     "1 Apr 2025, because no exact date was given; the end date is not recorded in the pack"},
    {"first-day", "2025-2028",
     "1 Jan 2025, because no exact date was given; the end date is not recorded in the pack"},
    {"first-day", "2025-09-01 to 2027-03-31",
     "1 Sep 2025; the end date is not recorded in the pack"},
    {"first-day", "April 2027 - March 2025", NULL},
    {"first-day", "2025/24", NULL},
    {"level-3-facts", "29", "Is the child in danger right now?"},
    {"level-3-facts", "30", "Has the child talked or thought about suicide?"},
    {"level-3-facts", "31", "Are there signs of sexual abuse?"},
    {"level-3-facts", "32",
     "Does a non-mobile baby have a bruise or other injury, whatever the explanation?"},
    {"level-2-facts", "sexual-abuse", NULL},
};

static void
test_readings (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (readings); i++)
    {
      g_autoptr (JsonNode) answer = INTERVIEW (readings[i][0], readings[i][1]);
      JsonObject *question = find_question (answer, readings[i][0]);
      const char *understood = json_object_get_string_member (question, "understood");

      if (g_strcmp0 (understood, readings[i][2]) != 0)
        {
          g_test_message ("'%s' is read as '%s'", readings[i][1],
                          understood != NULL ? understood : "");
          g_test_fail ();
        }
      else if (understood == NULL)
        {
          g_assert_nonnull (json_object_get_string_member (question, "problem"));
          g_assert_cmpstr (at (answer, "$.next"), ==, readings[i][0]);
        }
    }
}

static void
test_quorum_as_a_share (void)
{
  static const char *const shares[] = {"half", "50%", "Two thirds", "2/3"};

  for (guint i = 0; i < G_N_ELEMENTS (shares); i++)
    {
      g_autoptr (JsonNode) answer = INTERVIEW ("quorum-members", shares[i]);
      JsonObject *question = find_question (answer, "quorum-members");

      g_assert_nonnull (strstr (json_object_get_string_member (question, "problem"),
                                "Give the number of members"));
    }
}

static void
test_holders (void)
{
  static const char *const cases[][2] = {
      {"the panel", "panel-2"},
      {"Panel.", "panel-2"},
      {"the review panel", "review-panel"},
      {"the national panel", "panel"},
      {"The Child Safeguarding Practice Review Panel", "panel"},
      {"the independent scrutineer", "independent-scrutineer"},
      {"the LADO", "designated-officer"},
      {"the council", "local-authority"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (JsonNode) answer = INTERVIEW ("step-3-who", cases[i][0]);
      g_autofree char *line = g_strdup_printf ("holder: %s\n", cases[i][1]);

      if (strstr (at (answer, "$.pack"), line) == NULL)
        g_error ("'%s' is not %s", cases[i][0], cases[i][1]);
      g_object_unref (take_pack (the_catalogue (), answer, SAFEGUARD_ISSUE_SEVERITY_WARNING));
    }
}

static void
test_too_long (void)
{
  g_autofree char *text = g_strnfill (301, 'a');
  g_autoptr (JsonNode) refused = INTERVIEW ("title", text);
  g_autoptr (JsonNode) taken = INTERVIEW ("title", text + 1);

  g_assert_cmpstr (at (refused, "$.next"), ==, "title");
  g_assert_null (at (taken, "$.next"));
}

static void
test_text_stays_text (void)
{
  static const char *const texts[]
      = {"no",       "Null",     "007",     "2027-04-01",          "a: \"b\" # c", "one\ntwo: 2",
         "*a &b !c", "{x}, [y]", "C:\\new", "Tŷ\xe2\x80\xa8Hafan", "- a",          "100%s"};

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      g_autoptr (SafeguardCatalogue) catalogue = write_pack ("level-3-name", texts[i]);

      g_assert_cmpstr (judge (catalogue, "assess", "10:00", "{'present': ['significant-harm']}",
                              "$.result.level.name"),
                       ==, texts[i]);
    }
}

/* Without the level of child protection, the highest that is left is not told as that of abuse. */
static void
test_levels_cut_short (void)
{
  g_autoptr (SafeguardCatalogue) catalogue = write_pack ("levels", "2");
  const char *contact = "{'present': ['abuse', 'complex-needs']}";

  g_assert_cmpstr (judge (catalogue, "assess", "10:00", contact, "$.result.duty.id"), ==,
                   "suspected-harm");
  g_assert_null (judge (catalogue, "assess", "10:00", contact, "$.result.level"));
}

static void
test_level_without_questions (void)
{
  g_autoptr (JsonNode) answer = INTERVIEW ("level-2-facts", "not-stated");

  g_assert_nonnull (strstr (at (answer, "$.pack"), "where: thresholds/levels/early-help\n"));
  g_object_unref (take_pack (the_catalogue (), answer, SAFEGUARD_ISSUE_SEVERITY_WARNING));
}

static void
test_editions (void)
{
  g_autoptr (JsonNode) early = INTERVIEW ("area", "Stockport", "first-day", "2020");
  g_autoptr (JsonNode) later = INTERVIEW ("area", "Stockport");
  g_autoptr (SafeguardCatalogue) installed = write_pack ("name", "");
  g_autoptr (JsonNode) again
      = interview_on (installed, (const char *const[]){"first-day", "May 2027", NULL});
  g_autoptr (JsonNode) next
      = interview_on (installed, (const char *const[]){"first-day", "2029", NULL});

  g_assert_cmpstr (at (early, "$.next"), ==, "first-day");
  g_assert_nonnull (strstr (at (later, "$.pack"), "builds-on: [england, greater-manchester]"));
  g_assert_cmpstr (at (again, "$.file"), ==, "milton-keynes-2027.yaml");
  g_assert_null (at (again, "$.next"));
  g_assert_cmpstr (at (next, "$.next"), ==, "first-day");
  g_object_unref (take_pack (installed, next, SAFEGUARD_ISSUE_SEVERITY_ERROR));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/questions/readings", test_readings);
  g_test_add_func ("/questions/order", test_order);
  g_test_add_func ("/questions/contact", test_contact);
  g_test_add_func ("/questions/dispute", test_dispute);
  g_test_add_func ("/questions/meeting", test_meeting);
  g_test_add_func ("/questions/fund", test_fund);
  g_test_add_func ("/questions/quorum-as-a-share", test_quorum_as_a_share);
  g_test_add_func ("/questions/holders", test_holders);
  g_test_add_func ("/questions/too-long", test_too_long);
  g_test_add_func ("/questions/text-stays-text", test_text_stays_text);
  g_test_add_func ("/questions/levels-cut-short", test_levels_cut_short);
  g_test_add_func ("/questions/level-without-questions", test_level_without_questions);
  g_test_add_func ("/questions/editions", test_editions);

  return g_test_run ();
}
