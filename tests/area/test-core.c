/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What all kinds of record share: corrections, the stored format, errors and threads. */
#include "core-fixture.h"

#include <string.h>

#include "../threads.h"

#define FIELDS g_variant_new_parsed
#define HEAD                                                                                       \
  "{\"safeguard-record\": 1, \"kind\": \"incident\", \"id\": \"r\", \"area\": \"leeds\", "
#define AWARE "{\"id\": \"e1\", \"type\": \"authority-aware\", \"at\": \"2026-12-21\""

GDateTime *
time_after (int hours)
{
  g_autoptr (GDateTime) start = g_date_time_new_utc (2026, 12, 21, 12, 0, 0);

  return g_date_time_add_hours (start, hours);
}

SafeguardArea *
open_area (const char *name, int hours)
{
  static SafeguardCatalogue *catalogue = NULL;
  g_autoptr (GDateTime) now = time_after (hours);
  g_autoptr (GError) error = NULL;

  if (catalogue == NULL)
    catalogue = safeguard_catalogue_new (NULL, NULL);

  SafeguardArea *area = safeguard_area_open_full (name, catalogue, now, &error);

  g_assert_no_error (error);

  return area;
}

static SafeguardResult *
evaluate (SafeguardAreaRecord *record, GDateTime *at, GDateTime *known)
{
  g_autoptr (GError) error = NULL;
  SafeguardResult *result = safeguard_area_record_evaluate (record, at, known, &error);

  g_assert_no_error (error);

  return result;
}

char *
evaluate_to_json (SafeguardAreaRecord *record, GDateTime *at, GDateTime *known)
{
  g_autoptr (SafeguardResult) result = evaluate (record, at, known);

  return safeguard_ruling_to_json (SAFEGUARD_RULING (result));
}

static SafeguardAreaRecord *
load (const char *name, const char *text)
{
  g_autoptr (SafeguardArea) area = open_area (name, 5 * 24);
  g_autoptr (GError) error = NULL;
  SafeguardAreaRecord *record = safeguard_area_load (area, text, NULL, &error);

  g_assert_no_error (error);

  return record;
}

static char *
read_kept (const char *kind)
{
  g_autofree char *name = g_strconcat (kind, ".json", NULL);
  char *text = NULL;

  g_assert_true (g_file_get_contents (g_test_get_filename (G_TEST_DIST, "format-1", name, NULL),
                                      &text, NULL, NULL));

  return text;
}

static SafeguardAreaRecord *
load_kept (const char *kind)
{
  g_autofree char *text = read_kept (kind);

  return load (strcmp (kind, "concern") == 0 ? "stockport" : "leeds", text);
}

static void
assert_same_json (const char *actual, const char *expected)
{
  g_autoptr (JsonNode) first = json_from_string (actual, NULL);
  g_autoptr (JsonNode) second = json_from_string (expected, NULL);

  if (!json_node_equal (first, second))
    g_assert_cmpstr (actual, ==, expected);
}

/* @expected has the id and the date of each current event, and its actor if it has one. */
static void
assert_current (gpointer record, const char *expected)
{
  g_autoptr (GListModel) events = safeguard_area_record_dup_current_events (record);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < g_list_model_get_n_items (events); i++)
    {
      g_autoptr (SafeguardEvent) event = g_list_model_get_item (events, i);
      const char *by = safeguard_event_get_by (event);

      g_string_append_printf (text, "%s %s%s%s;", safeguard_event_get_id (event),
                              safeguard_event_get_when_text (event), by != NULL ? " " : "",
                              by != NULL ? by : "");
    }
  g_assert_cmpstr (text->str, ==, expected);
}

static void
assert_rejected (gboolean is_done, GError **error, SafeguardError code)
{
  g_assert_false (is_done);
  g_assert_error (*error, SAFEGUARD_ERROR, (int)code);
  g_clear_error (error);
}

/* Never edit the files in format-1: they stand for records that users have stored. */
static void
test_format_1 (void)
{
  static const char *const kinds[] = {"concern", "incident",    "dispute", "meeting", "fund",
                                      "audit",   "partnership", "risk",    "process"};

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      g_autofree char *text = read_kept (kinds[i]);
      g_autoptr (SafeguardAreaRecord) record = load_kept (kinds[i]);
      g_autofree char *saved = safeguard_area_record_to_json (record);
      g_autofree char *result = evaluate_to_json (record, NULL, NULL);

      g_assert_cmpstr (safeguard_area_record_get_kind (record), ==, kinds[i]);
      assert_same_json (saved, text);
      g_assert_null (strstr (result, "event-not-counted"));
    }
}

/* The id and the index of actions must not point into an erased event. */
static void
test_erasure (void)
{
  g_autoptr (SafeguardAreaRecord) record = load_kept ("fund");

  for (guint i = 0; i < 3; i++)
    {
      const char *id = safeguard_area_record_add (
          record, "action-agreed",
          FIELDS (
              "{'action': <'Z9'>, 'what': <'Call'>, 'owner': <'police'>, 'due': <'2027-03-01'>}"),
          NULL);
      g_autofree char *copy = g_strdup (id);

      g_assert_true (
          safeguard_area_record_correct (record, id, "Typo", FIELDS ("{'what': <'Write'>}"), NULL));
      g_assert_true (safeguard_area_record_erase (record, id, "Wrong record", NULL, NULL));
      g_assert_cmpstr (id, ==, copy);
    }

  g_autofree char *saved = safeguard_area_record_to_json (record);

  g_assert_null (strstr (saved, "Z9"));
}

static void
test_extras (void)
{
  static const char *const malformed[] = {"", "1, 2", "{", "\"open"};
  g_autoptr (SafeguardAreaRecord) record = load_kept ("fund");

  g_assert_true (
      safeguard_area_record_set_extra (record, "x-a", "{\"b\": null, \"c\": 1.50}", NULL));
  for (guint i = 0; i < G_N_ELEMENTS (malformed); i++)
    g_assert_false (safeguard_area_record_set_extra (record, "x-a", malformed[i], NULL));

  g_autofree char *value = safeguard_area_record_find_extra (record, "x-a");

  g_assert_cmpstr (value, ==, "{\"b\":null,\"c\":1.50}");
  g_assert_true (safeguard_area_record_set_extra (record, "x-a", NULL, NULL));
  g_assert_null (safeguard_area_record_find_extra (record, "x-a"));
}

static void
test_corrections (void)
{
  g_autoptr (SafeguardAreaRecord) record = load_kept ("incident");
  g_autoptr (GError) error = NULL;

  assert_current (record, "e1 2026-12-21 local-authority;e2 2026-12-22;");
  /* The id of a correction stands for its event. */
  g_assert_true (safeguard_area_record_correct (record, "e3", "Again",
                                                FIELDS ("{'at': <'2026-12-23'>}"), NULL));
  assert_current (record, "e1 2026-12-23 local-authority;e2 2026-12-22;");
  g_assert_true (
      safeguard_area_record_correct (record, "e1", "Not known", FIELDS ("{'by': <''>}"), NULL));
  assert_current (record, "e1 2026-12-23;e2 2026-12-22;");
  assert_rejected (
      safeguard_area_record_correct (record, "e1", " ", FIELDS ("{'by': <''>}"), &error), &error,
      SAFEGUARD_ERROR_MISSING_KEY);
  assert_rejected (
      safeguard_area_record_correct (record, "e1", "Why", FIELDS ("{'at': <''>}"), &error), &error,
      SAFEGUARD_ERROR_MISSING_KEY);
  assert_rejected (
      safeguard_area_record_correct (record, "e9", "Why", FIELDS ("{'by': <''>}"), &error), &error,
      SAFEGUARD_ERROR_UNKNOWN_ENTRY);
  g_assert_cmpuint (safeguard_area_record_get_revision (record), ==, 5);
}

static void
test_retractions (void)
{
  g_autoptr (SafeguardAreaRecord) record = load_kept ("incident");
  g_autoptr (GError) error = NULL;

  g_assert_true (safeguard_area_record_retract (record, "e1", "Wrong record",
                                                FIELDS ("{'recorded-by': <'w-1'>}"), NULL));
  assert_current (record, "e2 2026-12-22;");
  assert_rejected (safeguard_area_record_retract (record, "e1", "Again", NULL, &error), &error,
                   SAFEGUARD_ERROR_UNKNOWN_ENTRY);
  assert_rejected (safeguard_area_record_retract (record, "e4", "Undo", NULL, &error), &error,
                   SAFEGUARD_ERROR_UNKNOWN_ENTRY);
  assert_rejected (safeguard_area_record_add (record, "retracted", NULL, &error) != NULL, &error,
                   SAFEGUARD_ERROR_UNKNOWN_EVENT);

  g_autoptr (GListModel) stored = safeguard_record_get_events (SAFEGUARD_RECORD (record));

  g_assert_cmpuint (g_list_model_get_n_items (stored), ==, 4);
}

static void
test_as_known (void)
{
  g_autoptr (SafeguardAreaRecord) record = load_kept ("incident");
  g_autoptr (GDateTime) known = time_after (48);
  g_autoptr (SafeguardRecord) then = safeguard_record_as_known (SAFEGUARD_RECORD (record), known);
  g_autofree char *of_copy = evaluate_to_json (SAFEGUARD_AREA_RECORD (then), NULL, NULL);
  g_autofree char *of_record = evaluate_to_json (record, NULL, known);

  assert_current (then, "e1 2026-12-12 local-authority;e2 2026-12-22;");
  g_assert_cmpstr (of_copy, ==, of_record);
}

static void
test_append (void)
{
  g_autoptr (SafeguardAreaRecord) record = load ("leeds", HEAD "\"events\": []}");
  SafeguardRecord *base = SAFEGUARD_RECORD (record);
  g_autoptr (SafeguardEvent) odd = safeguard_event_new_full ("facts", "2026-12-21", NULL, NULL,
                                                             NULL, "{\"in-aera\": true}", NULL);
  g_autoptr (SafeguardEvent) correction
      = safeguard_event_new_full ("authority-aware", "2026-12-22", NULL, NULL, NULL,
                                  "{\"corrects\": \"e1\", \"correction-reason\": \"Typo\"}", NULL);
  g_autoptr (GError) error = NULL;

  g_assert_true (safeguard_record_append_event (base, "authority-aware", "2026-12-21", NULL));
  assert_rejected (safeguard_record_append_event (base, "picnic", "2026-12-21", &error), &error,
                   SAFEGUARD_ERROR_UNKNOWN_EVENT);
  assert_rejected (safeguard_record_append (base, odd, &error), &error,
                   SAFEGUARD_ERROR_UNKNOWN_FACT);
  g_assert_true (safeguard_record_append (base, correction, NULL));
  assert_current (record, "e1 2026-12-22;");
}

static void
note_property (GString *names, GParamSpec *spec, SafeguardAreaRecord *record)
{
  g_string_append_printf (names, "%s %u;", spec->name, safeguard_area_record_get_revision (record));
}

static void
test_empty_record_cites_no_local_rule (void)
{
  static const char *const kinds[] = {"dispute", "meeting"};
  g_autoptr (SafeguardArea) area = open_area ("leeds", 0);

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, kinds[i], NULL, NULL);
      g_autoptr (SafeguardResult) result = evaluate (record, NULL, NULL);
      g_autoptr (SafeguardSummary) summary
          = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));

      g_assert_cmpint (safeguard_summary_get_basis (summary), !=, SAFEGUARD_BASIS_LOCAL);
    }
}

static void
test_notify (void)
{
  g_autoptr (GString) names = g_string_new (NULL);
  g_autoptr (SafeguardAreaRecord) record = load ("leeds", HEAD "\"events\": []}");

  g_signal_connect_swapped (record, "notify", G_CALLBACK (note_property), names);
  g_assert_nonnull (safeguard_area_record_add (record, "authority-aware", NULL, NULL));
  g_assert_null (safeguard_area_record_add (record, "picnic", NULL, NULL));
  g_assert_true (safeguard_area_record_retract (record, "e1", "Wrong record", NULL, NULL));
  g_assert_cmpstr (names->str, ==, "revision 1;current-events 1;revision 2;current-events 2;");
}

static void
test_own_fields (void)
{
#define OWN                                                                                        \
  "\"x-n\": 7, \"x-s\": \"007\", \"x-t\": \"true\", \"x-b\": false, \"x-d\": 1.5, \"x-l\": [1, "   \
  "\"2\"], \"x-o\": {\"k\": true}"
#define RECORDED "\"recorded\": \"2026-12-26T12:00:00+00:00\""
  g_autoptr (SafeguardAreaRecord) record = load ("leeds", HEAD OWN ", \"events\": []}");

  g_assert_nonnull (safeguard_area_record_add (
      record, "authority-aware",
      FIELDS ("{'at': <'2026-12-21'>, 'x-n': <7>, 'x-s': <'007'>, 'x-t': <'true'>, 'x-b': <false>, "
              "'x-d': <1.5>, 'x-l': <[<1>, <'2'>]>, 'x-o': <{'k': <true>}>}"),
      NULL));
  g_assert_true (safeguard_area_record_correct (record, "e1", "Typo",
                                                FIELDS ("{'at': <'2026-12-22'>}"), NULL));

  g_autofree char *saved = safeguard_area_record_to_json (record);
  g_autoptr (SafeguardAreaRecord) loaded = load ("leeds", saved);
  g_autofree char *again = safeguard_area_record_to_json (loaded);

  assert_same_json (again, HEAD OWN
                    ", \"events\": [" AWARE ", " OWN ", " RECORDED "}, "
                    "{\"id\": \"e2\", \"type\": \"authority-aware\", \"at\": \"2026-12-22\", " OWN
                    ", \"corrects\": \"e1\", \"correction-reason\": \"Typo\", " RECORDED "}]}");
}

/* "Quillon Vesk" stands for a name typed into the wrong box. */
static void
test_errors (void)
{
  static const struct
  {
    const char *kind, *type, *fields, *named;
  } cases[] = {
      {"incident", "Quillon Vesk", "@a{sv} {}", "event"},
      {"incident", "facts", "{'Quillon Vesk': <true>}", "'facts'"},
      {"incident", "facts", "{'in-area': <'Quillon Vesk'>}", "'facts', field 'in-area'"},
      {"incident", "authority-aware", "{'at': <'Quillon Vesk'>}", "'authority-aware', field 'at'"},
      {"concern", "note-reviewed", "{'note': <'Quillon Vesk'>}", "'note-reviewed'"},
      {"meeting", "attended", "{'person': <'p1'>, 'as': <'Quillon Vesk'>}",
       "'attended', field 'as'"},
      {"meeting", "attended", "{'person': <'Quillon'>, 'for': <'Quillon Vesk'>}",
       "'attended', field 'for'"},
      {"fund", "received", "{'from': <'health'>, 'pence': <'Quillon Vesk'>}",
       "'received', field 'pence'"},
      {"fund", "spent",
       "{'clause': <'Quillon Vesk'>, 'heading': <'partnership-work'>, 'pence': <1>}",
       "'spent', field 'clause'"},
  };
  g_autoptr (SafeguardArea) area = open_area ("leeds", 0);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (SafeguardAreaRecord) record
          = safeguard_area_create (area, cases[i].kind, NULL, NULL);
      g_autoptr (GError) error = NULL;
      GVariant *fields = g_variant_parse (NULL, cases[i].fields, NULL, NULL, NULL);

      g_assert_null (safeguard_area_record_add (record, cases[i].type, fields, &error));
      g_variant_unref (fields);
      g_test_message ("%s", error->message);
      g_assert_nonnull (strstr (error->message, cases[i].named));
      g_assert_false (g_regex_match_simple ("quillon|vesk|'safeguard | --[a-z]", error->message,
                                            G_REGEX_CASELESS, 0));
    }
}

/* Forked workers start with the same state in GLib's global generator. */
static void
test_random_ids (void)
{
  g_autoptr (SafeguardArea) area = open_area ("leeds", 0);
  g_autoptr (GHashTable) ids = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < 20; i++)
    {
      g_random_set_seed (1);

      g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", NULL, NULL);

      g_assert_true (g_uuid_string_is_valid (safeguard_area_record_get_id (record)));
      g_assert_true (g_hash_table_add (ids, g_strdup (safeguard_area_record_get_id (record))));
    }
}

static void
test_damaged (void)
{
  static const struct
  {
    const char *text;
    SafeguardError code;
    const char *path;
  } cases[] = {
      {"", SAFEGUARD_ERROR_EMPTY_DOCUMENT, ""},
      {HEAD "\"events\": [" AWARE, SAFEGUARD_ERROR_MALFORMED_TEXT, ""},
      {"{\"present\": []}", SAFEGUARD_ERROR_MISSING_KEY, "safeguard-record:"},
      {"{\"safeguard-record\": 4, \"entries\": {}}", SAFEGUARD_ERROR_NEWER_FORMAT,
       "safeguard-record:"},
      {"{\"safeguard-record\": 1, \"kind\": \"case\", \"id\": \"r\", \"area\": \"leeds\", "
       "\"events\": []}",
       SAFEGUARD_ERROR_UNKNOWN_KIND, "kind:"},
      {"{\"safeguard-record\": 1, \"kind\": \"fund\", \"id\": \"r\", \"area\": \"salford\", "
       "\"events\": []}",
       SAFEGUARD_ERROR_OTHER_POLICY, "area:"},
      {HEAD "\"evnets\": []}", SAFEGUARD_ERROR_UNKNOWN_KEY, ""},
      {HEAD "\"events\": [7]}", SAFEGUARD_ERROR_WRONG_TYPE, "events[0]:"},
      {HEAD "\"events\": [{\"type\": \"facts\"}]}", SAFEGUARD_ERROR_MISSING_KEY, "events[0].at:"},
      {HEAD "\"events\": [" AWARE ", \"recorded\": \"Quillon\"}]}", SAFEGUARD_ERROR_IMPOSSIBLE_DATE,
       "events[0].recorded:"},
      {HEAD "\"events\": [" AWARE "}, " AWARE "}]}", SAFEGUARD_ERROR_DUPLICATE_EVENT,
       "events[1].id:"},
      {HEAD "\"events\": [" AWARE ", \"corrects\": \"e7\", \"correction-reason\": \"Quillon\"}]}",
       SAFEGUARD_ERROR_UNKNOWN_ENTRY, "events[0].corrects:"},
  };
  g_autoptr (SafeguardArea) area = open_area ("leeds", 0);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GError) error = NULL;

      g_assert_null (safeguard_area_load (area, cases[i].text, NULL, &error));
      g_assert_error (error, SAFEGUARD_ERROR, (int)cases[i].code);
      g_assert_true (g_str_has_prefix (error->message, cases[i].path));
      g_assert_null (strstr (error->message, "Quillon"));
      /* The usual remedies of these codes are about funds and packs. */
      g_assert_null (strstr (error->message, "that the policy has"));
    }
}

static void
test_unknown_event_loads (void)
{
  g_autoptr (SafeguardAreaRecord) record = load (
      "leeds", HEAD "\"events\": [" AWARE "}, {\"type\": \"picnic\", \"at\": \"2026-12-21\"}]}");
  g_autofree char *result = evaluate_to_json (record, NULL, NULL);

  g_assert_nonnull (strstr (result, "event-not-counted"));
  g_assert_true (safeguard_area_record_retract (record, "e2", "No longer used", NULL, NULL));
}

static void
test_byte_order_mark (void)
{
  g_autoptr (SafeguardArea) area = open_area ("leeds", 0);
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_load (
      area, "\357\273\277" HEAD "\r\n\"events\": [" AWARE "}]}\r\n", "incident", NULL);

  g_assert_cmpstr (safeguard_area_record_get_id (record), ==, "r");
  assert_current (record, "e1 2026-12-21;");
}

/* The text is longer than the 8 MiB that are read in one piece. */
static void
test_long_text (void)
{
  g_autofree char *filler = g_strnfill (100000, 'a');
  g_autoptr (GString) text = g_string_new ("\357\273\277" HEAD "\"events\": [");
  g_autoptr (GError) error = NULL;

  for (guint i = 0; i < 90; i++)
    g_string_append_printf (text,
                            "%s{\"type\": \"facts\", \"at\": \"2026-12-21\", \"x-a\": "
                            "\"]}\\\",\\\\\", \"x-b\": \"%s\"}",
                            i > 0 ? ",\n" : "", filler);
  g_string_append (text, "], \"x-last\": 1}");

  g_autoptr (SafeguardAreaRecord) record = load ("leeds", text->str);
  g_autofree char *saved = safeguard_area_record_to_json (record);
  SafeguardArea *area = safeguard_area_record_get_area (record);

  g_assert_cmpuint (safeguard_area_record_get_revision (record), ==, 90);
  g_assert_nonnull (strstr (saved, "\"x-last\":1"));
  memcpy (g_strrstr (text->str, "2026-12-21"), "2026-13", 7);
  g_assert_null (safeguard_area_load (area, text->str, NULL, &error));
  g_assert_true (g_str_has_prefix (error->message, "events[89].at:"));
  g_clear_error (&error);
  text->str[500000] = '\0';
  assert_rejected (safeguard_area_load (area, text->str, NULL, &error) != NULL, &error,
                   SAFEGUARD_ERROR_MALFORMED_TEXT);
}

static void
test_result_is_a_ruling (void)
{
  static const char *const drawn[] = {"concern", "incident", "dispute", "fund"};

  for (guint i = 0; i < G_N_ELEMENTS (drawn); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = load_kept (drawn[i]);
      g_autoptr (SafeguardResult) result = evaluate (record, NULL, NULL);
      g_autofree char *svg = safeguard_ruling_to_svg (SAFEGUARD_RULING (result));
      g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();

      g_assert_nonnull (strstr (svg, "<svg"));
      g_assert_true (safeguard_diary_put (diary, "r", SAFEGUARD_RULING (result), NULL));

      g_autoptr (GListModel) dated = safeguard_diary_get_entries (diary, NULL, NULL);
      g_autoptr (GListModel) undated = safeguard_diary_get_undated (diary);

      g_assert_cmpuint (g_list_model_get_n_items (dated) + g_list_model_get_n_items (undated), >=,
                        g_list_model_get_n_items (safeguard_result_get_due (result)));
    }

  g_autoptr (SafeguardAreaRecord) meeting = load_kept ("meeting");
  g_autoptr (SafeguardResult) result = evaluate (meeting, NULL, NULL);

  g_assert_cmpint (safeguard_ruling_get_answer (SAFEGUARD_RULING (result)), ==,
                   SAFEGUARD_ANSWER_YES);
}

static gpointer
make_shared (void)
{
  return load_kept ("incident");
}

static void
write_shared (gpointer record, guint n)
{
  const char *id = safeguard_area_record_add (record, "facts", FIELDS ("{'x-n': <%u>}", n), NULL);

  g_assert_true (safeguard_area_record_retract (record, id, "Wrong record", NULL, NULL));
}

static void
read_shared (gpointer record)
{
  g_autofree char *saved = safeguard_area_record_to_json (record);
  g_autoptr (SafeguardAreaRecord) loaded
      = safeguard_area_load (safeguard_area_record_get_area (record), saved, NULL, NULL);
  g_autoptr (SafeguardResult) result = evaluate (record, NULL, NULL);

  g_assert_nonnull (loaded);
  g_assert_cmpuint (g_list_model_get_n_items (safeguard_result_get_due (result)), >, 0);
}

int
main (int argc, char **argv)
{
  static const SharedKind shared[] = {{"area-record", make_shared, write_shared, read_shared}};

  /* For test_record_schema.py. */
  if (g_strcmp0 (argv[1], "--print-records") == 0)
    {
      print_random_records ();
      return 0;
    }
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/area/erasure", test_erasure);
  g_test_add_func ("/area/extras", test_extras);
  g_test_add_func ("/area/format-1", test_format_1);
  g_test_add_func ("/area/corrections", test_corrections);
  g_test_add_func ("/area/retractions", test_retractions);
  g_test_add_func ("/area/as-known", test_as_known);
  g_test_add_func ("/area/append", test_append);
  g_test_add_func ("/area/notify", test_notify);
  g_test_add_func ("/area/own-fields", test_own_fields);
  g_test_add_func ("/area/errors", test_errors);
  g_test_add_func ("/area/random-ids", test_random_ids);
  g_test_add_func ("/area/damaged", test_damaged);
  g_test_add_func ("/area/unknown-event-loads", test_unknown_event_loads);
  g_test_add_func ("/area/byte-order-mark", test_byte_order_mark);
  g_test_add_func ("/area/empty-record-cites-no-local-rule", test_empty_record_cites_no_local_rule);
  g_test_add_func ("/area/long-text", test_long_text);
  g_test_add_func ("/area/result-is-a-ruling", test_result_is_a_ruling);
  add_shared_kinds (shared, G_N_ELEMENTS (shared));
  add_property_tests ();

  return g_test_run ();
}
