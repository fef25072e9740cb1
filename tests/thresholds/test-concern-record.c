/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Records of the kind "concern". The request "assess" is the reference for their results. */
#include "../london-zone.h"

#include <json-glib/json-glib.h>
#include <safeguard/safeguard.h>
#include <string.h>

#define TODAY "2026-12-22"
#define BRUISE "bruise on baby, mum says he fell"

static SafeguardCatalogue *catalogue;
static SafeguardDoor *door;

static GDateTime *
parse_time (const char *day, const char *time)
{
  g_autofree char *text = g_strconcat (day, "T", time, NULL);

  return g_date_time_new_from_iso8601 (text, london_zone ());
}

static SafeguardArea *
open_area (const char *name, const char *day)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GDateTime) now = parse_time (day, "15:00:00");
  SafeguardArea *area = safeguard_area_open_full (name, catalogue, now, &error);

  g_assert_no_error (error);

  return area;
}

static SafeguardAreaRecord *
create (const char *name)
{
  g_autoptr (SafeguardArea) area = open_area (name, TODAY);

  return safeguard_area_create (area, "concern", NULL, NULL);
}

static GVariant *
parse_fields (const char *text)
{
  return json_gvariant_deserialize_data (text, -1, "a{sv}", NULL);
}

/* @fields is JSON in single quotes. */
static const char *
try_add (SafeguardAreaRecord *record, const char *type, const char *fields, GError **error)
{
  g_autofree char *text = g_strdelimit (g_strdup (fields), "'", '"');

  return safeguard_area_record_add (record, type, parse_fields (text), error);
}

static const char *
add (SafeguardAreaRecord *record, const char *type, const char *fields)
{
  g_autoptr (GError) error = NULL;
  const char *id = try_add (record, type, fields, &error);

  g_assert_no_error (error);

  return id;
}

static const char *
add_note (SafeguardAreaRecord *record, const char *text)
{
  g_autoptr (GError) error = NULL;
  const char *id = safeguard_area_record_add (
      record, "note", g_variant_new_parsed ("{'text': <%s>}", text), &error);

  g_assert_no_error (error);

  return id;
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

static SafeguardAction
get_action (SafeguardAreaRecord *record)
{
  g_autoptr (SafeguardSummary) summary = summarise (record);

  return safeguard_summary_get_action (summary);
}

static SafeguardAnswer
get_danger (SafeguardAreaRecord *record)
{
  g_autoptr (SafeguardResult) result = evaluate (record);

  return safeguard_level_ruling_get_danger (safeguard_result_get_concern (result));
}

static gboolean
is_provisional (SafeguardAreaRecord *record)
{
  g_autoptr (SafeguardResult) result = evaluate (record);

  return safeguard_result_is_provisional (result);
}

static guint
count_warnings (SafeguardAreaRecord *record)
{
  g_autoptr (SafeguardResult) result = evaluate (record);
  g_autoptr (GListModel) findings = safeguard_ruling_get_findings (SAFEGUARD_RULING (result));
  guint n = 0;

  for (guint i = 0; i < g_list_model_get_n_items (findings); i++)
    {
      g_autoptr (SafeguardFinding) finding = g_list_model_get_item (findings, i);

      n += strcmp (safeguard_finding_get_code (finding), "event-not-counted") == 0;
    }

  return n;
}

static SafeguardAreaRecord *
load (SafeguardArea *area, const char *text)
{
  g_autoptr (GError) error = NULL;
  SafeguardAreaRecord *record = safeguard_area_load (area, text, "concern", &error);

  g_assert_no_error (error);

  return record;
}

static SafeguardAreaRecord *
reload (SafeguardAreaRecord *record)
{
  g_autofree char *stored = safeguard_area_record_to_json (record);

  return load (safeguard_area_record_get_area (record), stored);
}

static JsonNode *
get_member (JsonNode *node, const char *name)
{
  return json_object_get_member (json_node_get_object (node), name);
}

static const char *
get_text (JsonNode *node, const char *name)
{
  return json_object_get_string_member_with_default (json_node_get_object (node), name, NULL);
}

static JsonNode *
assess (const char *area, const char *day, const char *input)
{
  g_autofree char *request = g_strdup_printf (
      "{\"safeguard-request\": 1, \"verb\": \"assess\", \"policy\": \"%s\", \"on\": \"%s\", "
      "\"at\": \"%sT15:00\", \"today\": \"%s\", \"lapsed\": true, \"model\": true, "
      "\"leave-out-unknown\": true, \"input\": %s}",
      area, day, day, day, input);
  g_autofree char *answer = safeguard_door_answer (door, request);

  return json_from_string (answer, NULL);
}

static int
find_value (GType type, const char *nick)
{
  g_autoptr (GEnumClass) values = g_type_class_ref (type);

  return g_enum_get_value_by_nick (values, nick)->value;
}

/* --- facts */

static void
test_latest_fact_counts (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("leeds");

  add (record, "facts", "{'immediate_danger': true, 'age': '7', 'reporter': 'GP'}");
  g_assert_cmpint (get_danger (record), ==, SAFEGUARD_ANSWER_YES);
  add (record, "facts", "{'immediate-danger': 'no', 'at': '2026-12-20'}");
  g_assert_cmpint (get_danger (record), ==, SAFEGUARD_ANSWER_YES);
  add (record, "facts", "{'immediate-danger': 'unknown', 'age': 'unknown', 'reporter': 'unknown'}");
  g_assert_cmpint (get_danger (record), ==, SAFEGUARD_ANSWER_YES);
  add (record, "facts", "{'immediate-danger': false}");
  g_assert_cmpint (get_danger (record), ==, SAFEGUARD_ANSWER_NO);
  /* "Unknown" did not withdraw the report. */
  g_assert_cmpuint (count_warnings (record), ==, 1);
}

static void
test_same_day (void)
{
  static const struct
  {
    const char *yes, *no;
    SafeguardAnswer danger;
    guint warnings;
  } cases[] = {
      {"2026-12-20", "2026-12-20", SAFEGUARD_ANSWER_NO, 0},
      {"2026-12-20T09:00", "2026-12-20", SAFEGUARD_ANSWER_NO, 0},
      {"2026-12-20T09:00", "2026-12-20T10:00", SAFEGUARD_ANSWER_NO, 0},
      {"2026-12-20T10:00", "2026-12-20T09:00", SAFEGUARD_ANSWER_YES, 1},
      {"2026-12-20", "2026-12-21", SAFEGUARD_ANSWER_NO, 0},
      {TODAY, TODAY, SAFEGUARD_ANSWER_NO, 0},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create ("leeds");
      g_autofree char *yes
          = g_strdup_printf ("{'immediate-danger': true, 'at': '%s'}", cases[i].yes);
      g_autofree char *no
          = g_strdup_printf ("{'immediate-danger': false, 'at': '%s'}", cases[i].no);

      add (record, "facts", yes);
      add (record, "facts", no);
      g_assert_cmpint (get_danger (record), ==, cases[i].danger);
      g_assert_cmpuint (count_warnings (record), ==, cases[i].warnings);
    }
}

static void
test_new_sign_reopens_harm (void)
{
  static const char *const signs[][2]
      = {{"facts", "{'domestic-abuse': true}"}, {"domestic-abuse", "{}"}};

  for (guint i = 0; i < G_N_ELEMENTS (signs); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create ("leeds");

      add (record, "facts",
           "{'at': '2026-12-01', 'immediate-danger': false, 'significant-harm': false, "
           "'likely-significant-harm': false, 'signs-of-harm': false, 'domestic-abuse': false}");
      g_assert_cmpint (get_action (record), <, SAFEGUARD_ACTION_REFER_TODAY);
      add (record, signs[i][0], signs[i][1]);
      g_assert_cmpint (get_action (record), >=, SAFEGUARD_ACTION_REFER_TODAY);
    }
}

static void
test_rejected_events (void)
{
  static const struct
  {
    const char *type, *fields;
    SafeguardError code;
    const char *field;
  } cases[] = {
      {"fact", "{}", SAFEGUARD_ERROR_UNKNOWN_EVENT, "type"},
      {"facts", "{'significant-harms': true}", SAFEGUARD_ERROR_UNKNOWN_FACT, "significant-harms"},
      {"facts", "{'neglect': 'perhaps'}", SAFEGUARD_ERROR_WRONG_VALUE, "neglect"},
      {"facts", "{'age': -3}", SAFEGUARD_ERROR_OUT_OF_RANGE, "age"},
      {"facts", "{'reporter': 'astronaut'}", SAFEGUARD_ERROR_WRONG_VALUE, "reporter"},
      {"note", "{'text': ' '}", SAFEGUARD_ERROR_MISSING_KEY, "text"},
      {"note-reviewed", "{'note': 'e9'}", SAFEGUARD_ERROR_UNKNOWN_ENTRY, "note"},
      {"note-reviewed", "{'note': 'e1', 'overdose': 'rejected'}", SAFEGUARD_ERROR_UNKNOWN_FACT,
       "overdose"},
      {"note-reviewed", "{'note': 'e1', 'domestic-abuse': 'no'}", SAFEGUARD_ERROR_WRONG_VALUE,
       "domestic-abuse"},
      {"judgement", "{'level': 2, 'by': 'teacher'}", SAFEGUARD_ERROR_MISSING_KEY, "reason"},
      {"judgement", "{'by': 'teacher', 'reason': 'r'}", SAFEGUARD_ERROR_MISSING_KEY, "level"},
      {"judgement", "{'level': 9, 'by': 'teacher', 'reason': 'r'}", SAFEGUARD_ERROR_UNKNOWN_LEVEL,
       "level"},
      {"judgement", "{'duty': 'zzz', 'by': 'teacher', 'reason': 'r'}", SAFEGUARD_ERROR_WRONG_VALUE,
       "duty"},
      {"judgement", "{'duty': 'early-help', 'signs': ['age'], 'by': 'teacher', 'reason': 'r'}",
       SAFEGUARD_ERROR_WRONG_VALUE, "signs"},
  };
  g_autoptr (SafeguardAreaRecord) record = create ("stockport");

  add_note (record, BRUISE);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autofree char *event = g_strdup_printf ("'%s'", cases[i].type);
      g_autofree char *field = g_strdup_printf ("field '%s'", cases[i].field);

      g_assert_null (try_add (record, cases[i].type, cases[i].fields, &error));
      g_test_message ("%s", error->message);
      g_assert_error (error, SAFEGUARD_ERROR, (int)cases[i].code);
      g_assert_nonnull (strstr (error->message, event));
      g_assert_nonnull (strstr (error->message, field));
    }
  g_assert_cmpuint (safeguard_area_record_get_revision (record), ==, 1);
}

static void
test_unknown_stored_entries (void)
{
  g_autoptr (SafeguardArea) area = open_area ("leeds", TODAY);
  g_autofree char *text = g_strdelimit (
      g_strdup (
          "{'safeguard-record': 1, 'kind': 'concern', 'id': 'c', 'area': 'leeds', 'events': ["
          "{'type': 'facts', 'at': '" TODAY "', 'old-fact': 'yes', 'age': [1]},"
          "{'type': 'old-event', 'at': '" TODAY "'}, {'type': 'judgement', 'at': '" TODAY "'},"
          "{'type': 'note-reviewed', 'at': '" TODAY "', 'note': {}, 'age': 'confirmed'},"
          "{'type': 'note', 'at': '" TODAY "', 'suggested': [{}, [], 3], 'reading': {'age': []}},"
          "{'type': 'note', 'at': '" TODAY "', 'text': 'baby is not breathing'}]}"),
      "'", '"');
  g_autoptr (SafeguardAreaRecord) record = load (area, text);
  g_autoptr (SafeguardSummary) summary = summarise (record);

  g_assert_true (safeguard_summary_is_danger (summary));
  g_assert_cmpuint (count_warnings (record), ==, 5);
}

static void
test_decision (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("leeds");

  add (record, "facts", "{'at': '2026-12-01', 'domestic-abuse': true, 'immediate-danger': false}");
  g_assert_cmpint (get_action (record), >=, SAFEGUARD_ACTION_REFER_TODAY);
  add (record, "judgement",
       "{'at': '2026-12-03', 'duty': 'early-help', 'signs': ['domestic-abuse'], "
       "'by': 'social-worker', 'reason': 'Assessed'}");
  g_assert_cmpint (get_action (record), <, SAFEGUARD_ACTION_REFER_TODAY);
  add (record, "facts", "{'at': '2026-12-10', 'domestic-abuse': true}");
  g_assert_cmpint (get_action (record), >=, SAFEGUARD_ACTION_REFER_TODAY);
}

/* --- notes */

static void
test_review (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("stockport");

  add_note (record, BRUISE);

  g_autoptr (SafeguardSummary) guessed = summarise (record);

  g_assert_true (is_provisional (record));
  g_assert_null (strstr (safeguard_summary_get_why (guessed), "Known"));
  add (record, "note-reviewed",
       "{'note': 'e1', 'unexplained_injury': 'confirmed', 'domestic_abuse': 'rejected'}");
  g_assert_true (is_provisional (record));
  add (record, "note-reviewed", "{'note': 'e1', 'non-mobile-baby-with-bruise': 'rejected'}");
  g_assert_false (is_provisional (record));
  g_assert_cmpint (get_action (record), >=, SAFEGUARD_ACTION_REFER_TODAY);
  add (record, "note-reviewed", "{'note': 'e1', 'unexplained-injury': 'rejected'}");
  g_assert_false (is_provisional (record));
  g_assert_cmpint (get_action (record), <, SAFEGUARD_ACTION_REFER_TODAY);

  g_autoptr (SafeguardResult) result = evaluate (record);

  g_assert_cmpint (safeguard_level_ruling_get_harm (safeguard_result_get_concern (result)), ==,
                   SAFEGUARD_ANSWER_UNDETERMINED);

  /* The reviews were of other words. */
  g_assert_true (safeguard_area_record_correct (
      record, "e1", "Left something out",
      g_variant_new_parsed ("{'text': <%s>}", BRUISE ", and a second bruise"), NULL));
  g_assert_true (is_provisional (record));
  g_assert_cmpint (get_action (record), ==, safeguard_summary_get_action (guessed));
}

static void
test_stored_reading_is_used (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("leeds");

  add_note (record, "Trip consent form returned, paid in full.");

  g_autofree char *stored = safeguard_area_record_to_json (record);
  g_autoptr (GString) text = g_string_new (stored);
  g_autoptr (JsonNode) root = json_from_string (stored, NULL);
  JsonNode *note = json_array_get_element (json_node_get_array (get_member (root, "events")), 0);

  g_assert_cmpuint (json_array_get_length (json_node_get_array (get_member (note, "suggested"))),
                    ==, 0);
  g_assert_cmpuint (g_string_replace (text, "Trip consent form", "Not breathing", 0), ==, 1);

  g_autoptr (SafeguardAreaRecord) loaded
      = load (safeguard_area_record_get_area (record), text->str);

  g_assert_false (is_provisional (loaded));
  g_assert_cmpint (get_action (loaded), ==, SAFEGUARD_ACTION_RECORD);
}

/* Records @step with the first choice of each field, or the last. */
static void
submit (SafeguardAreaRecord *record, SafeguardNextStep *step, gboolean last, gboolean only_required)
{
  g_autoptr (JsonNode) schema = json_from_string (safeguard_next_step_get_schema (step), NULL);
  g_autofree char *required = json_to_string (get_member (schema, "required"), FALSE);
  g_autoptr (GError) error = NULL;
  GVariantBuilder values = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);
  JsonObjectIter iter;
  const char *name;
  JsonNode *field;

  json_object_iter_init (&iter, json_node_get_object (get_member (schema, "properties")));
  while (json_object_iter_next (&iter, &name, &field))
    {
      g_autofree char *quoted = g_strdup_printf ("\"%s\"", name);
      JsonNode *items = get_member (field, "items");
      JsonNode *one_of = get_member (items != NULL ? items : field, "oneOf");
      const char *value = strcmp (get_text (field, "type"), "integer") == 0 ? "1"
                          : strcmp (name, "for") == 0                       ? "2026-12-01"
                          : strcmp (name, "time") == 0                      ? "00:00"
                                                                            : "social-worker";

      g_assert_cmpstr (get_text (field, "type"), !=, "boolean");
      if (one_of != NULL)
        {
          JsonArray *choices = json_node_get_array (one_of);
          JsonNode *choice
              = json_array_get_element (choices, last ? json_array_get_length (choices) - 1 : 0);

          value = json_array_get_string_element (json_node_get_array (get_member (choice, "enum")),
                                                 0);
        }
      if (strcmp (name, "at") != 0 && (!only_required || strstr (required, quoted) != NULL))
        g_variant_builder_add (&values, "{sv}", name, g_variant_new_string (value));
    }
  safeguard_area_record_add (record, safeguard_next_step_get_act (step),
                             g_variant_builder_end (&values), &error);
  g_assert_no_error (error);
}

/* Confirms or rejects whatever the next steps ask about. */
static void
review_all (SafeguardAreaRecord *record, gboolean reject)
{
  for (guint round = 0; is_provisional (record); round++)
    {
      g_autoptr (SafeguardResult) result = evaluate (record);
      g_autoptr (SafeguardNextStep) step
          = g_list_model_get_item (safeguard_result_get_next_steps (result), 0);

      g_assert_cmpuint (round, <, 2);
      g_assert_cmpstr (safeguard_next_step_get_act (step), ==, "note-reviewed");
      submit (record, step, reject, FALSE);
    }
}

static void
check_note (SafeguardArea *area, const char *text)
{
  g_autoptr (JsonNode) string = json_node_init_string (json_node_alloc (), text);
  g_autofree char *quoted = json_to_string (string, FALSE);
  g_autofree char *input = g_strdup_printf ("{\"present\": [%s]}", quoted);
  g_autoptr (JsonNode) answer = assess (safeguard_area_get_id (area), TODAY, input);
  JsonNode *expected = get_member (answer, "summary");
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", NULL, NULL);

  g_test_message ("%s", text);
  add_note (record, text);

  g_autoptr (SafeguardAreaRecord) loaded = reload (record);
  g_autoptr (SafeguardSummary) before = summarise (record), after = summarise (loaded);
  g_autofree char *before_text = safeguard_summary_to_text (before);
  g_autofree char *after_text = safeguard_summary_to_text (after);
  SafeguardAction action = safeguard_summary_get_action (before);

  g_assert_cmpstr (before_text, ==, after_text);
  g_assert_cmpint (action, >=, find_value (SAFEGUARD_TYPE_ACTION, get_text (expected, "action")));
  g_assert_cmpint (safeguard_summary_get_urgency (before), >=,
                   find_value (SAFEGUARD_TYPE_URGENCY, get_text (expected, "urgency")));
  g_assert_cmpint (safeguard_summary_is_danger (before), >=,
                   json_node_get_boolean (get_member (expected, "danger")));
  g_assert_null (strstr (before_text, "Reported:"));

  /* Rejecting one note hides nothing in another, even if the words are the same. */
  review_all (loaded, TRUE);
  add_note (loaded, text);
  g_assert_cmpint (get_action (loaded), >=, action);
  review_all (record, FALSE);
  g_assert_cmpint (get_action (record), >=, action);
  g_assert_cmpuint (count_warnings (record), ==, 0);
}

/* Run with "-m thorough" to try every labelled note. */
static void
test_labelled_notes (void)
{
  static const char *const files[] = {"tests/words/notes-for-tuning.txt",
                                      "tests/words/notes-held-out.txt",
                                      "src/words/learn/notes/community.txt",
                                      "src/words/learn/notes/contrasts.txt",
                                      "src/words/learn/notes/health.txt",
                                      "src/words/learn/notes/indicators.txt",
                                      "src/words/learn/notes/primary-schools.txt",
                                      "src/words/learn/notes/secondary-schools.txt",
                                      "src/words/learn/notes/short.txt"};
  static const char *const names[] = {"neglect",
                                      "immediate danger",
                                      "baby with a bruise",
                                      "neglect, overdose",
                                      "toddler",
                                      "care leaver, 21",
                                      "zzz"};
  g_autoptr (GRand) random = g_rand_new_with_seed (46);
  g_autoptr (SafeguardArea) leeds = open_area ("leeds", TODAY),
                            stockport = open_area ("stockport", TODAY);

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    check_note (leeds, names[i]);
  for (guint i = 0; i < G_N_ELEMENTS (files); i++)
    {
      g_autofree char *text = NULL;

      g_assert_true (g_file_get_contents (
          g_test_get_filename (G_TEST_DIST, "../..", files[i], NULL), &text, NULL, NULL));

      g_auto (GStrv) lines = g_strsplit_set (text, "\n", -1);
      int n = (int)g_strv_length (lines);

      for (int j = 0; j < (g_test_thorough () ? n : 25); j++)
        {
          const char *line = lines[g_test_thorough () ? j : g_rand_int_range (random, 0, n)];
          const char *bar = g_strrstr (line, " | ");

          if (*line != '#' && bar != NULL)
            check_note (j % 2 ? leeds : stockport, bar + 3);
        }
    }
}

/* --- steps */

/* The only warning is for a form of questions with no answers. */
static void
check_submitted (SafeguardAreaRecord *record,
                 SafeguardNextStep *step,
                 gboolean last,
                 gboolean only_required)
{
  static const char *const questions[] = {"facts", "note-reviewed", NULL};
  g_autoptr (SafeguardAreaRecord) copy = reload (record);

  submit (copy, step, last, only_required);
  g_assert_cmpuint (count_warnings (copy), ==,
                    only_required
                        && g_strv_contains (questions, safeguard_next_step_get_act (step)));
}

static void
test_steps (void)
{
  static const char *const areas[][2] = {{"stockport", "2019-10-07"},
                                         {"salford", TODAY},
                                         {"cheshire-west", TODAY},
                                         {"leeds", TODAY},
                                         {"england", TODAY}};

  for (guint i = 0; i < G_N_ELEMENTS (areas); i++)
    {
      g_autoptr (SafeguardArea) area = open_area (areas[i][0], areas[i][1]);
      g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", NULL, NULL);
      static const char *const stages[][3] = {
          /* An event, its fields, and the first step after it. */
          {NULL, NULL, "facts"},
          {"facts", "{'significant-harm': true, 'neglect': true}", "referral-received"},
          {"referral-received", "{'recorded-by': 'u1'}", "strategy-discussion"},
          {"note", "{'text': '" BRUISE "'}", "note-reviewed"},
      };

      for (guint j = 0; j < G_N_ELEMENTS (stages); j++)
        {
          if (stages[j][0] != NULL)
            add (record, stages[j][0], stages[j][1]);

          g_autoptr (SafeguardResult) result = evaluate (record);
          GListModel *steps = safeguard_result_get_next_steps (result);
          g_autoptr (SafeguardNextStep) first = g_list_model_get_item (steps, 0);
          gboolean offers_referral = FALSE;

          g_assert_cmpstr (safeguard_next_step_get_act (first), ==, stages[j][2]);
          for (guint k = 0; k < g_list_model_get_n_items (steps); k++)
            {
              g_autoptr (SafeguardNextStep) step = g_list_model_get_item (steps, k);

              offers_referral
                  |= strcmp (safeguard_next_step_get_act (step), "referral-received") == 0;
              check_submitted (record, step, FALSE, TRUE);
              check_submitted (record, step, FALSE, FALSE);
              check_submitted (record, step, TRUE, FALSE);
            }
          /* Once social care has the case, a note needs no second referral. */
          g_assert_cmpint (offers_referral, ==, j < 2);
        }
    }
}

static gboolean
starts_with_999 (const GError *error)
{
  const char *end = strchr (error->message, '\n');

  return end != NULL && g_strstr_len (error->message, end - error->message, "999") != NULL;
}

static void
test_danger_in_rejected_input (void)
{
  static const struct
  {
    const char *type;
    const char *fields;
    gboolean is_danger;
  } events[] = {
      {"facts", "{'immediate-danger': <true>, 'hair': <'red'>}", TRUE},
      {"facts", "{'immediate_danger': <'yes'>, 'at': <'2026-02-30'>}", TRUE},
      {"fcts", "{'immediate-danger': <true>}", TRUE},
      {"note", "{'text': <'baby is not breathing'>, 'at': <'soon'>}", TRUE},
      {"facts", "{'immediate-danger': <true>, 'x-map': <{1: 2}>}", TRUE},
      {"facts", "['immediate-danger']", TRUE},
      {"facts", "{'immediate-danger': <false>, 'x-map': <{1: 2}>}", FALSE},
      {"facts", "{'immediate-danger': <false>, 'hair': <'red'>}", FALSE},
      {"facts", "{'neglect': <true>, 'hair': <'red'>}", FALSE},
      {"two\nlines", "{'two\\nlines': <true>}", FALSE},
  };
  g_autoptr (SafeguardArea) area = open_area ("leeds", TODAY);

  for (guint i = 0; i < G_N_ELEMENTS (events); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create ("leeds");
      g_autoptr (GVariant) fields = g_variant_parse (NULL, events[i].fields, NULL, NULL, NULL);
      g_autoptr (GError) error = NULL;

      g_test_message ("%s", events[i].fields);
      g_assert_nonnull (fields);
      g_assert_null (safeguard_area_record_add (record, events[i].type, fields, &error));
      g_assert_cmpint (starts_with_999 (error), ==, events[i].is_danger);
      g_assert_cmpint (strchr (error->message, '\n') != NULL, ==, events[i].is_danger);
    }
  for (int is_danger = 0; is_danger < 2; is_danger++)
    {
      g_autoptr (SafeguardAreaRecord) record = create ("leeds");
      g_autoptr (GError) error = NULL;

      add (record, "facts", is_danger ? "{'immediate-danger': true}" : "{'neglect': true}");

      g_autofree char *text = safeguard_area_record_to_json (record);

      *strrchr (text, ']') = '\0';
      g_assert_null (safeguard_area_load (area, text, NULL, &error));
      g_assert_cmpint (starts_with_999 (error), ==, is_danger);
    }
}

static void
test_suggested_level (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("kent");

  add (record, "observed", "{'indicators': ['self-harm/minor-self-harm', 'nothing-fits']}");
  g_assert_cmpint (get_action (record), ==, SAFEGUARD_ACTION_EARLY_HELP);
  add (record, "observed", "{'indicators': ['housing/worse', 'housing/worse']}");
  g_assert_cmpint (get_action (record), ==, SAFEGUARD_ACTION_REFER_TODAY);

  g_autoptr (SafeguardResult) result = evaluate (record);
  SafeguardLevel *level
      = safeguard_level_ruling_get_suggested_level (safeguard_result_get_concern (result));

  g_assert_cmpstr (safeguard_level_get_response (level), ==, "child-protection");
  g_assert_cmpint (safeguard_level_get_number (level), ==, 4);
  g_assert_cmpint (safeguard_level_get_basis (level), ==, SAFEGUARD_BASIS_MODEL);
  g_assert_cmpuint (g_strv_length ((char **)safeguard_level_get_reasons (level)), ==, 2);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  catalogue = safeguard_catalogue_new (NULL, NULL);
  door = safeguard_door_new (catalogue);
  g_test_add_func ("/concern/latest-fact-counts", test_latest_fact_counts);
  g_test_add_func ("/concern/same-day", test_same_day);
  g_test_add_func ("/concern/new-sign-reopens-harm", test_new_sign_reopens_harm);
  g_test_add_func ("/concern/rejected-events", test_rejected_events);
  g_test_add_func ("/concern/danger-in-rejected-input", test_danger_in_rejected_input);
  g_test_add_func ("/concern/unknown-stored-entries", test_unknown_stored_entries);
  g_test_add_func ("/concern/decision", test_decision);
  g_test_add_func ("/concern/review", test_review);
  g_test_add_func ("/concern/stored-reading-is-used", test_stored_reading_is_used);
  g_test_add_func ("/concern/labelled-notes", test_labelled_notes);
  g_test_add_func ("/concern/steps", test_steps);
  g_test_add_func ("/concern/suggested-level", test_suggested_level);

  int status = g_test_run ();

  g_object_unref (door);
  g_object_unref (catalogue);

  return status;
}
