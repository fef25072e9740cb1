/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Records of the kinds "meeting" and "fund". */
#include "arrangements.h"

#include <json-glib/json-glib.h>

#define NOW "2026-12-21T12:00:00"

static char *
read_source (const char *path)
{
  g_autofree char *whole = g_test_build_filename (G_TEST_DIST, "..", "..", path, NULL);
  char *text = NULL;

  g_assert_true (g_file_get_contents (whole, &text, NULL, NULL));

  return text;
}

/* The bundled packs and two of the example overlays. */
static SafeguardCatalogue *
get_catalogue (void)
{
  static SafeguardCatalogue *catalogue;
  const char *paths[] = {
      g_test_get_filename (G_TEST_DIST, "../../examples/overlay/rutland-arrangements.yaml", NULL),
      g_test_get_filename (G_TEST_DIST, "../../examples/overlay/kirklees-numbers.yaml", NULL),
      NULL};
  g_autoptr (GError) error = NULL;

  if (catalogue == NULL)
    catalogue = safeguard_catalogue_new (paths, &error);
  g_assert_no_error (error);

  return catalogue;
}

static SafeguardArea *
open_area (const char *name, const char *now)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GDateTime) time = london_time (now);
  SafeguardArea *area = safeguard_area_open_full (name, get_catalogue (), time, &error);

  g_assert_no_error (error);

  return area;
}

static SafeguardAreaRecord *
create (const char *name, const char *now, const char *kind)
{
  g_autoptr (SafeguardArea) area = open_area (name, now);

  return safeguard_area_create (area, kind, "r-1", NULL);
}

/* @line is "TYPE name=value...", "correct:ID name=value..." or "retract:ID". */
static gboolean
change (SafeguardAreaRecord *record, const char *line, GError **error)
{
  g_auto (GStrv) words = g_strsplit (line, " ", -1);
  GVariantDict dict;

  g_variant_dict_init (&dict, NULL);
  for (guint i = 1; words[i] != NULL; i++)
    {
      g_auto (GStrv) pair = g_strsplit (words[i], "=", 2);

      g_variant_dict_insert (&dict, pair[0], "s", pair[1]);
    }

  GVariant *fields = g_variant_dict_end (&dict);

  if (g_str_has_prefix (line, "correct:"))
    return safeguard_area_record_correct (record, words[0] + 8, "Mistake", fields, error);
  if (g_str_has_prefix (line, "retract:"))
    return safeguard_area_record_retract (record, words[0] + 8, "Mistake", fields, error);

  return safeguard_area_record_add (record, words[0], fields, error) != NULL;
}

/* Makes each of the changes, which are divided by semicolons. */
static void
apply (SafeguardAreaRecord *record, const char *script)
{
  g_auto (GStrv) lines = g_strsplit (script, "; ", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autoptr (GError) error = NULL;

      change (record, lines[i], &error);
      g_assert_no_error (error);
    }
}

static SafeguardResult *
evaluate (SafeguardAreaRecord *record)
{
  g_autoptr (GError) error = NULL;
  SafeguardResult *result = safeguard_area_record_evaluate (record, NULL, NULL, &error);

  g_assert_no_error (error);
  if (g_test_verbose ())
    {
      g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary ((gpointer)result);
      g_autofree char *text = safeguard_summary_to_text (summary);

      g_test_message ("%s", text);
    }

  return result;
}

/* The error must give @name, which is that of a field or of another event. */
static void
assert_rejected (SafeguardAreaRecord *record, const char *line, int code, const char *name)
{
  g_autoptr (GError) error = NULL;
  guint revision = safeguard_area_record_get_revision (record);
  g_autofree char *named = g_strdup_printf (" '%s'", name);

  g_assert_false (change (record, line, &error));
  g_test_message ("%s: %s", line, error->message);
  g_assert_error (error, SAFEGUARD_ERROR, code);
  g_assert_nonnull (strstr (error->message, named));
  g_assert_cmpuint (safeguard_area_record_get_revision (record), ==, revision);
}

static SafeguardVoteRuling *
peek_vote (SafeguardResult *result, guint position)
{
  g_autoptr (SafeguardVoteRuling) vote
      = g_list_model_get_item (safeguard_result_get_votes (result), position);

  return vote;
}

/* --- meetings */

#define TWO "attended person=p1 agency=local-authority; attended person=p2 agency=health; "
#define THREE TWO "attended person=p3 agency=police; "
#define AGREED "vote decision=budget local_authority=yes health=true police=yes"
#define OPENED "opened body=executive at=2026-12-01T10:00; "

static void
test_first_programs (void)
{
  static const char *const areas[] = {"leeds", "birmingham", "kirklees", "england", "rutland"};

  for (guint i = 0; i < G_N_ELEMENTS (areas); i++)
    {
      g_autoptr (SafeguardAreaRecord) meeting = create (areas[i], NOW, "meeting");
      g_autoptr (SafeguardAreaRecord) fund = create (areas[i], NOW, "fund");

      apply (meeting, "opened body=executive; " THREE
                      "vote decision=budget local_authority=no health=yes police=yes");
      apply (fund, "received at=2026-10-01 from=local-authority pence=12000000; "
                   "received at=2026-10-01 from=health pence=6000000; "
                   "received at=2026-10-01 from=police pence=2000000; "
                   "spent at=2026-11-01 heading=partnership-work pence=4500000");

      g_autoptr (SafeguardResult) met = evaluate (meeting), funded = evaluate (fund);
      SafeguardFundRuling *statement = safeguard_result_get_fund (funded);

      /* The example overlay for Rutland needs 4 members. */
      g_assert_cmpint (
          safeguard_meeting_ruling_get_quorate (safeguard_result_get_meeting (met)), ==,
          g_str_equal (areas[i], "rutland") ? SAFEGUARD_QUORATE_NO : SAFEGUARD_QUORATE_YES);
      g_assert_cmpint (safeguard_vote_ruling_get_outcome (peek_vote (met, 0)), ==,
                       SAFEGUARD_VOTE_OUTCOME_REFERRED);
      g_assert_cmpint (safeguard_fund_ruling_get_income_total (statement), ==, 20000000);
      g_assert_cmpint (safeguard_fund_ruling_get_expenditure_total (statement), ==, 4500000);
    }
}

static void
test_quorum_of_vote (void)
{
  static const struct
  {
    const char *area, *script;
    const char *doubt; /* NULL if the vote is carried */
  } cases[] = {
      {"leeds", AGREED, NULL},
      {"leeds", OPENED THREE AGREED, NULL},
      {"leeds", OPENED TWO AGREED, "vote-quorum-unconfirmed"},
      {"rutland", OPENED THREE AGREED, "vote-not-quorate"},
      {"rutland", OPENED AGREED, "vote-quorum-unconfirmed"},
      {"leeds", THREE AGREED, "vote-quorum-unconfirmed"},
      {"leeds", OPENED TWO AGREED "; attended person=p3 agency=police", NULL},
      {"leeds", OPENED THREE AGREED "; retract:e4", "vote-quorum-unconfirmed"},
      {"leeds", OPENED THREE "left by=p3 at=2026-12-01T11:00; " AGREED " at=2026-12-01T10:30",
       NULL},
      {"leeds", OPENED THREE "left by=p3 at=2026-12-01T11:00; " AGREED " at=2026-12-01T11:30",
       "vote-quorum-unconfirmed"},
      {"leeds", OPENED THREE "arrived by=p3 at=2026-12-01T11:00; " AGREED " at=2026-12-01T11:30",
       NULL},
      {"leeds", OPENED THREE "arrived by=p3 at=2026-12-01T11:00; " AGREED, NULL},
      {"leeds", OPENED THREE AGREED " at=2026-12-01; left by=p3 at=2026-12-01T11:00",
       "vote-quorum-unconfirmed"},
      {"leeds", OPENED THREE AGREED "; left by=p3", "vote-quorum-unconfirmed"},
      {"leeds", OPENED THREE "left by=p3; " AGREED, "vote-quorum-unconfirmed"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create (cases[i].area, NOW, "meeting");

      g_test_message ("%s", cases[i].script);
      apply (record, cases[i].script);

      g_autoptr (SafeguardResult) result = evaluate (record);
      SafeguardVoteRuling *vote = peek_vote (result, 0);

      g_assert_cmpint (safeguard_vote_ruling_get_outcome (vote), ==,
                       cases[i].doubt == NULL ? SAFEGUARD_VOTE_OUTCOME_CARRIED
                                              : SAFEGUARD_VOTE_OUTCOME_UNDETERMINED);
      g_assert_cmpint (has_finding (result, "vote-carried"), ==, cases[i].doubt == NULL);
      g_assert_true (cases[i].doubt == NULL || has_finding (vote, cases[i].doubt));
    }
}

static void
test_attendance_not_entered (void)
{
  static const char *const scripts[]
      = {OPENED "item item=budget", OPENED TWO "retract:e2; retract:e3"};

  for (guint i = 0; i < G_N_ELEMENTS (scripts); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create ("leeds", NOW, "meeting");

      apply (record, scripts[i]);

      g_autoptr (SafeguardResult) result = evaluate (record);

      g_assert_cmpint (safeguard_meeting_ruling_get_quorate (safeguard_result_get_meeting (result)),
                       ==, SAFEGUARD_QUORATE_UNDETERMINED);
      g_assert_false (has_finding (result, "suggested-quorum-not-met"));
      g_assert_false (has_finding (result, "seats-absent"));
    }
}

static void
test_vote_without_attendance (void)
{
  static const struct
  {
    const char *script;
    gboolean is_reported;
  } cases[] = {
      {OPENED TWO AGREED, TRUE},
      {OPENED TWO "vote decision=budget police=abstain", TRUE},
      {OPENED TWO "vote decision=budget police=absent", FALSE},
      {OPENED TWO "attended person=p3 role=police-delegate; " AGREED, FALSE},
      {OPENED TWO "attended person=p3 as=substitute for=police-delegate; " AGREED, FALSE},
      {OPENED TWO "attended person=p3 agency=police as=observer; " AGREED, TRUE},
      {OPENED TWO "attended person=p3 agency=police as=adviser; " AGREED, TRUE},
      {OPENED THREE "left by=p3 time=11:00; " AGREED " time=11:30", TRUE},
      {OPENED THREE AGREED " time=10:30; arrived by=p3 time=11:00", TRUE},
      {OPENED THREE AGREED "; left by=p3", FALSE},
      {OPENED THREE "left by=p3; arrived by=p3; " AGREED, FALSE},
      {OPENED THREE "attended person=p4 agency=police; left by=p3; " AGREED, FALSE},
      {OPENED THREE "left by=p3 at=2026-12-01T11:00; " AGREED, FALSE},
      {OPENED THREE AGREED, FALSE},
      {OPENED AGREED, FALSE},
      {AGREED, FALSE},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create ("leeds", NOW, "meeting");

      g_test_message ("%s", cases[i].script);
      apply (record, cases[i].script);

      g_autoptr (SafeguardResult) result = evaluate (record);

      g_assert_cmpint (has_finding (result, "vote-without-attendance"), ==, cases[i].is_reported);
    }
}

/* Records that everyone on the attendance list attended, and returns how many had not yet. */
static guint
tick_members (SafeguardAreaRecord *record)
{
  g_autoptr (SafeguardResult) result = evaluate (record);
  g_autofree char *text = safeguard_ruling_to_json (SAFEGUARD_RULING (result));
  g_autoptr (JsonNode) root = json_from_string (text, NULL);
  JsonArray *members = json_object_get_array_member (
      json_object_get_object_member (json_node_get_object (root), "result"), "members");
  guint n = 0;

  for (guint i = 0; i < json_array_get_length (members); i++)
    {
      JsonObject *member = json_array_get_object_element (members, i);
      const char *key = json_object_get_null_member (member, "role") ? "agency" : "role";
      g_autofree char *line = g_strdup_printf ("attended person=p%u %s=%s", i, key,
                                               json_object_get_string_member (member, key));

      if (!json_object_get_null_member (member, "event"))
        continue;
      apply (record, line);
      n++;
    }

  return n;
}

/* A group is quorate when its whole list attends, even if its document names no members. */
static void
test_members (void)
{
  static const char *const areas[] = {"leeds", "stockport", "salford", "cheshire-west-and-chester"};
  static const char *const groups[]
      = {"executive", "rapid-review-panel", "quality-assurance", "practice-improvement"};

  for (guint i = 0; i < G_N_ELEMENTS (areas); i++)
    for (guint j = 0; j < G_N_ELEMENTS (groups); j++)
      {
        g_autoptr (SafeguardAreaRecord) record = create (areas[i], NOW, "meeting");
        g_autofree char *opened = g_strconcat ("opened body=", groups[j], (char *)NULL);

        g_test_message ("%s: %s", areas[i], groups[j]);
        apply (record, opened);
        g_assert_cmpuint (tick_members (record), >=, 3);
        g_assert_cmpuint (tick_members (record), ==, 0);

        g_autoptr (SafeguardResult) result = evaluate (record);

        g_assert_true (has_finding (result, "quorate"));
      }
}

/* A meeting that is not quorate must not delay a notification. */
static void
test_vote_to_notify (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("leeds", NOW, "meeting");

  apply (record, OPENED TWO AGREED "; vote decision=notify-serious-incident council=yes");

  g_autoptr (SafeguardResult) result = evaluate (record);
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  g_autoptr (SafeguardSummaryStep) step
      = g_list_model_get_item (safeguard_summary_get_steps (summary), 0);
  g_autoptr (GDate) due = safeguard_summary_step_get_due_day (step);

  /* 5 working days from the meeting, although the vote was entered later. */
  g_assert_cmpint (g_date_get_day (due), ==, 8);
  g_assert_cmpint (safeguard_summary_get_urgency (summary), >=, SAFEGUARD_URGENCY_BY);
  g_assert_cmpstrv (safeguard_summary_get_row_names (summary),
                    ((const char *[]){"quorum", "vote 1", "vote 2", NULL}));
}

static void
test_sign_off (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("leeds", NOW, "meeting");

  apply (record, AGREED " item=A; " AGREED " item=B; " AGREED " item=C; "
                        "signed-off by=lead-safeguarding-partners; "
                        "signed-off by=lead-safeguarding-partners vote=e3");

  g_autoptr (SafeguardResult) result = evaluate (record);

  for (guint i = 0; i < 3; i++)
    g_assert_cmpint (has_finding (peek_vote (result, i), "sign-off-needed"), ==, i == 1);
}

static void
test_meeting_errors (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("leeds", NOW, "meeting");

  assert_rejected (record, "attended person=p1 agency=polce", SAFEGUARD_ERROR_UNKNOWN_ACTOR,
                   "agency");
  apply (record, OPENED THREE "left by=p3; item item=budget");
  assert_rejected (record, "opened body=executive", SAFEGUARD_ERROR_DUPLICATE_EVENT, "type");
  assert_rejected (record, "attend", SAFEGUARD_ERROR_UNKNOWN_EVENT, "type");
  assert_rejected (record, "attended person=p1 agency=local-authority",
                   SAFEGUARD_ERROR_DUPLICATE_ID, "person");
  assert_rejected (record, "attended person=p4 as=substitute for=zzz", SAFEGUARD_ERROR_UNKNOWN_SEAT,
                   "for");
  assert_rejected (record, "left by=p9", SAFEGUARD_ERROR_UNKNOWN_PERSON, "by");
  assert_rejected (record, "retract:e4", SAFEGUARD_ERROR_UNKNOWN_PERSON, "left");
  assert_rejected (record, "item item=budget", SAFEGUARD_ERROR_DUPLICATE_ID, "item");
  assert_rejected (record, "vote decision=budget police=maybe", SAFEGUARD_ERROR_WRONG_VALUE,
                   "police");
  assert_rejected (record, "vote decision=budget conflicts=zzz", SAFEGUARD_ERROR_UNKNOWN_ACTOR,
                   "conflicts");
  assert_rejected (record, "signed-off by=polcie", SAFEGUARD_ERROR_UNKNOWN_ACTOR, "by");
  assert_rejected (record, "signed-off by=police vote=e1", SAFEGUARD_ERROR_UNKNOWN_ENTRY, "vote");
  apply (record,
         "attended person=p1 role=clerk; correct:e7 role=host; attended person=p1 role=clerk");
  assert_rejected (record, "attended person=P1 role=host", SAFEGUARD_ERROR_DUPLICATE_ID, "person");
  assert_rejected (record, "left by=budget", SAFEGUARD_ERROR_UNKNOWN_PERSON, "by");
  apply (record, "attended person=budget role=host; left by=budget");
}

/* --- funds */

static void
test_fund_corrections (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("leeds", NOW, "fund");

  apply (record, "received at=2026-05-01 from=police pence=500; "
                 "spent at=2026-08-01 heading=training pence=100 recorded-by=clerk; "
                 "pledged at=2026-08-01 from=health pence=900; "
                 "period-locked at=2026-07-01 period=2026-27-q1; "
                 "correct:e2 pence=150; correct:e3 pence=300");
  assert_rejected (record, "correct:e1 pence=1", SAFEGUARD_ERROR_PERIOD_LOCKED, "at");
  assert_rejected (record, "correct:e1 at=2026-08-01", SAFEGUARD_ERROR_PERIOD_LOCKED, "at");
  assert_rejected (record, "retract:e1", SAFEGUARD_ERROR_PERIOD_LOCKED, "at");
  assert_rejected (record, "correct:e2 at=2026-06-30", SAFEGUARD_ERROR_PERIOD_LOCKED, "at");
  assert_rejected (record, "spent at=2026-06-30 heading=training pence=1",
                   SAFEGUARD_ERROR_PERIOD_LOCKED, "at");
  assert_rejected (record, "waived from=health pence=301", SAFEGUARD_ERROR_OUT_OF_RANGE, "pence");
  assert_rejected (record, "received pence=1", SAFEGUARD_ERROR_MISSING_KEY, "from");
  assert_rejected (record, "paid commitment=c9 pence=1", SAFEGUARD_ERROR_UNKNOWN_ENTRY,
                   "commitment");
  assert_rejected (record, "spent heading=training pence=-1", SAFEGUARD_ERROR_OUT_OF_RANGE,
                   "pence");
  assert_rejected (record, "paid heading=training pence=0", SAFEGUARD_ERROR_OUT_OF_RANGE, "pence");
  apply (record, "waived from=health pence=300; corrected entry=e1 pence=400 reason=typo");
  assert_rejected (record, "correct:e3 pence=299", SAFEGUARD_ERROR_OUT_OF_RANGE, "waived");

  g_autofree char *stored = safeguard_area_record_to_json (record);
  g_autoptr (SafeguardAreaRecord) loaded
      = safeguard_area_load (safeguard_area_record_get_area (record), stored, NULL, NULL);
  g_autoptr (SafeguardResult) result = evaluate (loaded);
  SafeguardFundRuling *statement = safeguard_result_get_fund (result);

  g_assert_cmpint (safeguard_fund_ruling_get_income_total (statement), ==, 400);
  g_assert_cmpint (safeguard_fund_ruling_get_expenditure_total (statement), ==, 150);
  assert_rejected (loaded, "retract:e1", SAFEGUARD_ERROR_PERIOD_LOCKED, "at");
}

static void
test_future_due_date (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("leeds", NOW, "fund");

  apply (record, "due at=2027-01-29 from=police pence=500");

  g_autoptr (SafeguardResult) result = evaluate (record);
  g_autoptr (SafeguardClock) clock = g_list_model_get_item (safeguard_result_get_due (result), 0);
  g_autoptr (SafeguardNextStep) step
      = g_list_model_get_item (safeguard_result_get_next_steps (result), 0);

  g_assert_cmpstr (safeguard_clock_get_due_text (clock), ==, "2027-01-29");
  g_assert_cmpstr (safeguard_next_step_get_act (step), ==, "received");
  g_assert_true (safeguard_next_step_get_clock (step) == clock);
  g_assert_false (has_finding (result, "event-not-counted"));

  apply (record, "received at=2027-01-04 from=police pence=500");

  g_autoptr (SafeguardResult) early = evaluate (record);

  g_assert_cmpint (safeguard_fund_ruling_get_income_total (safeguard_result_get_fund (early)), ==,
                   0);
  g_assert_true (has_finding (early, "event-not-counted"));
}

/* --- both kinds */

/* A record accepts a change exactly when a reloaded copy does, and then still has a result. */
static void
test_random_changes (void)
{
  static const char *const kinds[] = {"meeting", "fund"};
  static const char *const changes[][10] = {
      {"opened body=executive", "attended agency=police person=p#", "left by=p#", "arrived by=p#",
       "item item=i#", AGREED, "signed-off by=police", "correct:e# person=p#", "retract:e#",
       "correct:e# at=2026-12-0#"},
      {"pledged from=police pence=#0", "received from=police pence=#", "waived from=police pence=#",
       "spent at=2026-0#-01 heading=own-# pence=#", "corrected entry=e# pence=# reason=typo",
       "period-locked period=2026-27-q1", "correct:e# pence=#", "retract:e#",
       "correct:e# at=2026-0#-01", "correct:e# pence=#0"},
  };
  g_autoptr (GRand) random = g_rand_new_with_seed (46);
  g_autoptr (SafeguardArea) area = open_area ("leeds", NOW);
  guint n_accepted = 0, n_changes = 0;

  for (guint run = 0; run < 40; run++)
    {
      g_autoptr (SafeguardAreaRecord) record
          = safeguard_area_create (area, kinds[run % 2], NULL, NULL);

      for (guint i = 0; i < 25; i++, n_changes++)
        {
          g_autofree char *line = g_strdup (changes[run % 2][g_rand_int_range (random, 0, 10)]);
          g_autofree char *stored = safeguard_area_record_to_json (record);
          g_autoptr (SafeguardAreaRecord) copy = safeguard_area_load (area, stored, NULL, NULL);

          for (char *digit = line; (digit = strchr (digit, '#')) != NULL;)
            *digit = (char)('0' + g_rand_int_range (random, 1, 7));

          gboolean accepted = change (record, line, NULL);
          g_autoptr (SafeguardResult) result = evaluate (record);

          g_assert_cmpint (accepted, ==, change (copy, line, NULL));
          n_accepted += accepted != FALSE;
        }
    }
  g_assert_cmpuint (n_accepted, >, n_changes / 3);
  g_assert_cmpuint (n_accepted, <, n_changes);
}

/* The change that fills in a step's form with the first choices. */
static char *
fill_in (SafeguardNextStep *step, gboolean all_fields)
{
  g_autoptr (JsonNode) root = json_from_string (safeguard_next_step_get_schema (step), NULL);
  JsonObject *properties
      = json_object_get_object_member (json_node_get_object (root), "properties");
  g_autofree char *required
      = json_to_string (json_object_get_member (json_node_get_object (root), "required"), FALSE);
  g_autoptr (GList) names = json_object_get_members (properties);
  GString *line = g_string_new (safeguard_next_step_get_act (step));
  static guint number;

  /* A flat form cannot say that it needs either a total or an uplift. */
  if (g_str_equal (line->str, "budget-proposed"))
    return g_string_free (g_string_append (line, " pence=100"), FALSE);
  for (GList *name = names; name != NULL; name = name->next)
    {
      JsonObject *field = json_object_get_object_member (properties, name->data);
      g_autofree char *quoted = g_strdup_printf ("\"%s\"", (char *)name->data);

      if (json_object_has_member (field, "items"))
        field = json_object_get_object_member (field, "items");
      if (g_str_equal (name->data, "at") || (!all_fields && strstr (required, quoted) == NULL))
        continue;
      g_string_append_printf (line, " %s=", (char *)name->data);
      if (json_object_has_member (field, "oneOf"))
        g_string_append (line, json_array_get_string_element (
                                   json_object_get_array_member (
                                       json_array_get_object_element (
                                           json_object_get_array_member (field, "oneOf"), 0),
                                       "enum"),
                                   0));
      else if (g_str_equal (name->data, "time"))
        g_string_append (line, "08:30");
      else if (g_str_equal (name->data, "completed-on") || g_str_equal (name->data, "held-on"))
        g_string_append (line, "2026-10-01");
      else if (g_str_equal (name->data, "spend-by") || g_str_equal (name->data, "due")
               || g_str_equal (name->data, "date"))
        g_string_append (line, "2027-03-31");
      else
        g_string_append_printf (line, "%u",
                                json_object_has_member (field, "minimum") ? 1 : ++number);
    }

  return g_string_free (line, FALSE);
}

static void
test_steps (void)
{
  static const char *const areas[][2] = {{"leeds", NOW},
                                         {"salford", NOW},
                                         {"stockport", "2019-12-02T12:00:00"},
                                         {"cheshire-west-and-chester", "2019-12-02T12:00:00"}};

  for (guint i = 0; i < G_N_ELEMENTS (areas) * 2; i++)
    {
      g_autoptr (SafeguardAreaRecord) record
          = create (areas[i / 2][0], areas[i / 2][1], i % 2 == 0 ? "meeting" : "fund");

      for (guint round = 0; round < 4; round++)
        {
          g_autoptr (SafeguardResult) result = evaluate (record);
          GListModel *steps = safeguard_result_get_next_steps (result);

          g_assert_cmpuint (g_list_model_get_n_items (steps), >, 0);
          for (guint j = 0; j < g_list_model_get_n_items (steps); j++)
            {
              g_autoptr (SafeguardNextStep) step = g_list_model_get_item (steps, j);
              g_autofree char *line = fill_in (step, round % 2 == 1);

              apply (record, line);
            }
        }
    }
}

/* Compares the result for the file @text with today's answer to @request. */
static void
compare_with_request (JsonObject *request, const char *text)
{
  const char *verb = json_object_get_string_member (request, "verb");
  gboolean is_fund = g_str_equal (verb, "fund-statement");
  g_autofree char *now
      = is_fund ? g_strdup_printf ("%d-03-31T23:00:00",
                                   atoi (json_object_get_string_member (request, "year")) + 1)
                : g_strdup ("2027-03-01T12:00:00");
  g_autoptr (JsonNode) node = json_node_init_object (json_node_alloc (), request);

  if (is_fund)
    json_object_set_string_member (request, "at", now);
  json_object_set_boolean_member (request, "model", TRUE);
  json_object_set_boolean_member (request, "lapsed", TRUE);

  g_autoptr (SafeguardDoor) door = safeguard_door_new (get_catalogue ());
  g_autofree char *asked = json_to_string (node, FALSE);
  g_autofree char *answer = safeguard_door_answer (door, asked);
  g_autoptr (SafeguardArea) area
      = open_area (json_object_get_string_member (request, "policy"), now);
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardAreaRecord) record
      = safeguard_area_load (area, text, is_fund ? "fund" : "meeting", &error);

  g_assert_no_error (error);

  g_autoptr (SafeguardResult) result = evaluate (record);
  g_autofree char *ours = safeguard_ruling_to_json (
      is_fund                      ? (gpointer)safeguard_result_get_fund (result)
      : g_str_equal (verb, "vote") ? (gpointer)peek_vote (result, 0)
                                   : (gpointer)safeguard_result_get_meeting (result));
  const char *texts[] = {answer, ours};
  g_autoptr (GPtrArray) results = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      g_autoptr (JsonNode) root = json_from_string (texts[i], NULL);

      g_assert_true (json_object_has_member (json_node_get_object (root), "result"));
      g_ptr_array_add (
          results,
          json_to_string (json_object_get_member (json_node_get_object (root), "result"), FALSE));
    }
  g_assert_cmpstr (results->pdata[0], ==, results->pdata[1]);
}

static void
test_convert_examples (void)
{
  static const char *const files[][4] = {
      {"meeting.json", "meeting", "stockport", NULL},
      {"vote.json", "vote", "cheshire-west-and-chester", NULL},
      {"fund.json", "fund-statement", "stockport", "2017-18"},
      {"fund.jsonl", "fund-statement", "stockport", "2012-13"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (files); i++)
    {
      g_autofree char *path = g_build_filename ("examples", "files", files[i][0], NULL);
      g_autofree char *text = read_source (path);
      g_autoptr (JsonObject) request = json_object_new ();

      json_object_set_int_member (request, "safeguard-request", 1);
      json_object_set_string_member (request, "verb", files[i][1]);
      json_object_set_string_member (request, "policy", files[i][2]);
      json_object_set_string_member (request, "input-text", text);
      if (files[i][3] != NULL)
        json_object_set_string_member (request, "year", files[i][3]);
      compare_with_request (request, text);
    }
}

static void
test_convert_vectors (void)
{
  static const char *const files[] = {"meeting", "vote", "fund", "governance", "model-governance"};
  static const char *const verbs[] = {"meeting", "vote", "fund-statement", NULL};
  guint n_compared = 0;

  for (guint i = 0; i < G_N_ELEMENTS (files); i++)
    {
      g_autofree char *path = g_strdup_printf ("tests/conformance/vectors/%s.json", files[i]);
      g_autofree char *text = read_source (path);
      g_autoptr (JsonNode) root = json_from_string (text, NULL);
      JsonArray *vectors = json_node_get_array (root);

      for (guint j = 0; j < json_array_get_length (vectors); j++)
        {
          JsonObject *vector = json_array_get_object_element (vectors, j);
          JsonObject *request = json_object_get_object_member (vector, "request");

          if (!g_strv_contains (verbs, json_object_get_string_member (request, "verb"))
              || json_object_has_member (request, "on")
              || json_object_has_member (json_object_get_object_member (vector, "expect"), "error"))
            continue;

          g_autofree char *input
              = json_to_string (json_object_get_member (request, "input"), FALSE);

          g_test_message ("%s", json_object_get_string_member (vector, "name"));
          compare_with_request (request, input);
          n_compared++;
        }
    }
  g_assert_cmpuint (n_compared, >=, 15);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/area/meeting-and-fund/first-programs", test_first_programs);
  g_test_add_func ("/area/meeting/quorum-of-vote", test_quorum_of_vote);
  g_test_add_func ("/area/meeting/attendance-not-entered", test_attendance_not_entered);
  g_test_add_func ("/area/meeting/vote-without-attendance", test_vote_without_attendance);
  g_test_add_func ("/area/meeting/members", test_members);
  g_test_add_func ("/area/meeting/vote-to-notify", test_vote_to_notify);
  g_test_add_func ("/area/meeting/sign-off", test_sign_off);
  g_test_add_func ("/area/meeting/errors", test_meeting_errors);
  g_test_add_func ("/area/fund/corrections", test_fund_corrections);
  g_test_add_func ("/area/fund/future-due-date", test_future_due_date);
  g_test_add_func ("/area/meeting-and-fund/random-changes", test_random_changes);
  g_test_add_func ("/area/meeting-and-fund/steps", test_steps);
  g_test_add_func ("/area/meeting-and-fund/convert-examples", test_convert_examples);
  g_test_add_func ("/area/meeting-and-fund/convert-vectors", test_convert_vectors);

  return g_test_run ();
}
