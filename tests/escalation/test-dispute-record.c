/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The stages of a dispute record: what was said, whose turn it is, and the checklist. */
#include <safeguard/safeguard.h>
#include <string.h>

#define TWO_PARTIES "'parties': <['school', 'local-authority']>"

static SafeguardCatalogue *catalogue;

static SafeguardAreaRecord *
create (const char *name)
{
  g_autoptr (GDateTime) now = g_date_time_new_utc (2027, 2, 1, 12, 0, 0);
  g_autoptr (SafeguardArea) area = safeguard_area_open_full (name, catalogue, now, NULL);

  return safeguard_area_create (area, "dispute", "d-1", NULL);
}

static const char *
add (SafeguardAreaRecord *record, const char *type, const char *day, const char *fields)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *all
      = g_strdup_printf ("{'at': <'%s'>%s%s}", day, *fields != '\0' ? ", " : "", fields);
  g_autoptr (GVariant) parsed = g_variant_parse (NULL, all, NULL, NULL, NULL);
  const char *id = safeguard_area_record_add (record, type, parsed, &error);

  g_assert_no_error (error);

  return id;
}

static SafeguardResult *
evaluate (SafeguardAreaRecord *record, const char *day)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *text = g_strconcat (day, "T12:00:00Z", NULL);
  g_autoptr (GDateTime) at = g_date_time_new_from_iso8601 (text, NULL);
  SafeguardResult *result = safeguard_area_record_evaluate (record, at, NULL, &error);

  g_assert_no_error (error);

  return result;
}

/* @expected has the cells of a column of "stages", separated by bars. */
static void
assert_column (SafeguardResult *result, const char *id, const char *expected)
{
  SafeguardTable *table = safeguard_result_find_table (result, "stages");
  g_autoptr (GString) cells = g_string_new (NULL);

  for (guint row = 0; row < safeguard_table_get_n_rows (table); row++)
    {
      g_autofree char *cell = safeguard_table_format_cell (
          table, row, (guint)safeguard_table_find_column (table, id));

      g_string_append_printf (cells, "%s%s", row > 0 ? "|" : "", cell);
    }
  g_assert_cmpstr (cells->str, ==, expected);
}

/* Borrowed, or NULL. */
static SafeguardChecklistItem *
find_item (SafeguardResult *result, const char *id)
{
  GListModel *items = safeguard_result_get_checklist (result);

  for (guint i = 0; i < g_list_model_get_n_items (items); i++)
    {
      g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (items, i);

      if (strcmp (safeguard_checklist_item_get_id (item), id) == 0)
        return item;
    }

  return NULL;
}

static SafeguardItemState
get_state (SafeguardResult *result, const char *id)
{
  return safeguard_checklist_item_get_state (find_item (result, id));
}

/* The summary and the item @id must name the same people. */
static void
assert_turn (SafeguardAreaRecord *record, const char *day, const char *id, const char *who)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  g_autofree char *start = g_strdup_printf ("Waiting for %s to ", who);

  g_assert_cmpstr (safeguard_checklist_item_get_who (find_item (result, id)), ==, who);
  g_assert_cmpint (get_state (result, id), ==, SAFEGUARD_ITEM_STATE_DUE);
  g_assert_true (g_str_has_prefix (safeguard_summary_get_row (summary, "next"), start));
}

static SafeguardAreaRecord *
create_over_christmas (void)
{
  SafeguardAreaRecord *record = create ("rutland");

  add (record, "raised", "2026-12-14",
       "'by': <'school'>, " TWO_PARTIES ", 'challenge': <'=1+1 <b>'>, 'wanted': <'w1'>");
  add (record, "responded", "2026-12-15", "'by': <'local-authority'>, 'response': <'r1'>");
  add (record, "escalated", "2026-12-16",
       "'by': <'school'>, 'outcome': <'o1'>, 'challenge': <'c2'>");
  add (record, "escalated", "2026-12-22", "'reason': <'c3'>");
  add (record, "resolved", "2026-12-30", "'outcome': <'o3'>");

  return record;
}

static void
test_stages (void)
{
  g_autoptr (SafeguardAreaRecord) record = create_over_christmas ();
  g_autoptr (SafeguardResult) result = evaluate (record, "2027-01-05");

  assert_column (result, "number", "1|2|3");
  assert_column (result, "challenge", "=1+1 <b>|c2|c3");
  assert_column (result, "wanted", "w1||");
  assert_column (result, "response", "r1||");
  assert_column (result, "outcome", "o1||o3");
  assert_column (result, "state", "escalated|escalated|resolved");
  /* The model allows 2, 3 and 5 working days. The last are 23, 24, 29, 30 and 31 December. */
  assert_column (result, "suggested", "16 Dec 2026|21 Dec 2026|31 Dec 2026");
  assert_column (result, "due", "||");
  /* 15 and 16; 17, 18, 21 and 22; 23, 24, 29 and 30 December. */
  assert_column (result, "working_days", "2|4|4");
  g_assert_cmpint (get_state (result, "response/1"), ==, SAFEGUARD_ITEM_STATE_DONE);
  g_assert_cmpint (get_state (result, "response/2"), ==, SAFEGUARD_ITEM_STATE_NOT_RECORDED);
  g_assert_cmpint (get_state (result, "outcome/3"), ==, SAFEGUARD_ITEM_STATE_DONE);
  g_assert_cmpint (get_state (result, "stage/model-delegated-partners"), ==,
                   SAFEGUARD_ITEM_STATE_NOT_NEEDED);
}

static void
test_turns (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland");

  add (record, "raised", "2026-11-02",
       "'by': <'school'>, 'kind': <'between-practitioners'>, "
       "'parties': <['school', 'local-authority', 'police']>");
  assert_turn (record, "2026-11-02", "response/1", "the local authority and the police");
  add (record, "responded", "2026-11-03", "'by': <'police'>");
  assert_turn (record, "2026-11-03", "outcome/1", "the school");
  add (record, "responded", "2026-11-04", "'by': <'local-authority'>");
  assert_turn (record, "2026-11-04", "outcome/1", "the school");
  add (record, "responded", "2026-11-05", "'by': <'school'>");
  assert_turn (record, "2026-11-05", "response/1", "the local authority and the police");
  /* The school stays the challenger, whoever escalates. A suggested date is never overdue. */
  add (record, "escalated", "2026-11-06", "'by': <'police'>");
  assert_turn (record, "2026-12-01", "response/2", "the local authority and the police");
  add (record, "responded", "2026-12-02", "");
  assert_turn (record, "2026-12-02", "outcome/2", "the school");
  add (record, "escalated", "2026-12-03", "'to': <'stage-4'>");
  assert_turn (record, "2026-12-03", "outcome/4", "the delegated safeguarding partners");
}

/* Islington has adopted 5 working days at stage 1. */
static void
test_overdue (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("islington");

  add (record, "raised", "2026-10-27", "'by': <'school'>, " TWO_PARTIES);

  g_autoptr (SafeguardResult) in_time = evaluate (record, "2026-11-03");
  g_autoptr (SafeguardResult) late = evaluate (record, "2026-11-04");

  assert_column (late, "due", "3 Nov 2026");
  g_assert_cmpint (get_state (in_time, "outcome/1"), ==, SAFEGUARD_ITEM_STATE_DUE);
  g_assert_cmpint (get_state (late, "outcome/1"), ==, SAFEGUARD_ITEM_STATE_OVERDUE);
}

static void
test_retraction (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("hull");

  add (record, "raised", "2026-11-02", "'by': <'school'>, " TWO_PARTIES);

  g_autofree char *escalation = g_strdup (add (record, "escalated", "2026-11-03", ""));
  g_autofree char *response
      = g_strdup (add (record, "responded", "2026-11-04", "'response': <'a'>"));

  g_assert_true (safeguard_area_record_correct (
      record, response, "Typo", g_variant_new_parsed ("{'response': <'b'>}"), NULL));

  g_autoptr (SafeguardResult) before = evaluate (record, "2026-11-05");

  assert_column (before, "response", "|b");
  g_assert_true (safeguard_area_record_retract (record, escalation, "Wrong record", NULL, NULL));

  g_autoptr (SafeguardResult) after = evaluate (record, "2026-11-05");

  assert_column (after, "response", "b");
}

static void
test_danger (void)
{
  g_autoptr (SafeguardAreaRecord) record = create_over_christmas ();

  add (record, "immediate-risk", "2026-12-23", "");

  g_autoptr (SafeguardResult) result = evaluate (record, "2026-12-23");
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  g_autoptr (SafeguardChecklistItem) first
      = g_list_model_get_item (safeguard_result_get_checklist (result), 0);

  g_assert_cmpstr (safeguard_checklist_item_get_id (first), ==, "immediate-risk");
  g_assert_true (safeguard_summary_is_danger (summary));
  g_assert_null (safeguard_summary_get_row (summary, "next"));
}

static gboolean
is_danger_on (SafeguardAreaRecord *record, const char *day)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));

  g_assert_cmpint (safeguard_summary_is_provisional (summary), ==,
                   safeguard_summary_is_danger (summary));

  return safeguard_summary_is_danger (summary);
}

static void
test_danger_in_words (void)
{
  static const char *const places[][2] = {{"escalated", "challenge"},
                                          {"escalated", "wanted"},
                                          {"responded", "response"},
                                          {"resolved", "outcome"},
                                          {"acknowledged", "reason"}};

  for (guint i = 0; i < G_N_ELEMENTS (places); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create ("kent");
      g_autofree char *words = g_strdup_printf ("'%s': <'The baby is home alone'>", places[i][1]);

      add (record, "raised", "2026-12-21", TWO_PARTIES ", 'challenge': <'Attendance has fallen'>");
      add (record, places[i][0], "2026-12-22", words);
      add (record, "immediate-risk-ended", "2026-12-24", "'reason': <'The baby is home alone'>");
      g_assert_false (is_danger_on (record, "2026-12-21"));
      g_assert_true (is_danger_on (record, "2026-12-23"));
      g_assert_false (is_danger_on (record, "2026-12-24"));
    }
}

/* A file that was converted before the dispute was raised has only a description. */
static void
test_danger_in_description (void)
{
  static const char stored[]
      = "{\"safeguard-record\": 1, \"kind\": \"dispute\", \"id\": \"d-1\", \"area\": \"kent\", "
        "\"events\": [{\"id\": \"e1\", \"type\": \"described\", \"at\": \"2026-12-21\", "
        "\"about\": \"The baby is home alone\"}]}";
  g_autoptr (GDateTime) now = g_date_time_new_utc (2027, 2, 1, 12, 0, 0);
  g_autoptr (SafeguardArea) area = safeguard_area_open_full ("kent", catalogue, now, NULL);
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_load (area, stored, NULL, NULL);

  g_assert_true (is_danger_on (record, "2026-12-22"));
}

static guint
count_steps (const char *fields, const char *later_event)
{
  g_autoptr (SafeguardAreaRecord) record = create ("kent");

  add (record, "raised", "2026-12-21", fields);
  add (record, later_event, "2026-12-22", "");

  g_autoptr (SafeguardResult) result = evaluate (record, "2026-12-22");
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));

  return g_list_model_get_n_items (safeguard_summary_get_steps (summary));
}

static void
test_risk_not_known (void)
{
  static const struct
  {
    const char *event;
    guint n_extra_steps;
  } rows[]
      = {{"responded", 1}, {"escalated", 1}, {"at-risk", 0}, {"at-risk-ended", 0}, {"resolved", 1}};

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    g_assert_cmpuint (count_steps (TWO_PARTIES ", 'risk-not-known': <true>", rows[i].event), ==,
                      count_steps (TWO_PARTIES ", 'risk-not-known': <false>", rows[i].event)
                          + rows[i].n_extra_steps);
}

static void
test_text_is_not_in_errors (void)
{
  static const char *const fields[]
      = {"{'challenge': <['Zyxquill']>}", "{'challenge': <'Zyxquill'>, 'at': <'never'>}",
         "{'response': <'Zyxquill'>}"};
  g_autoptr (SafeguardAreaRecord) record = create ("rutland");

  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    {
      g_autoptr (GError) error = NULL;

      g_assert_null (safeguard_area_record_add (record, "escalated",
                                                g_variant_new_parsed (fields[i]), &error));
      g_assert_null (strstr (error->message, "Zyxquill"));
    }
}

/* Whatever happens, the table has the stages that the rules found, and each item has its own id. */
static void
test_any_events (void)
{
  static const char *const areas[] = {"rutland", "leeds", "salford", "stockport", "derby"};
  static const char *const types[]
      = {"escalated",    "escalated", "responded", "responded",
         "acknowledged", "resolved",  "decided",   "adviser-commissioned",
         "reopened"};
  g_autoptr (GRand) random = g_rand_new_with_seed (20261227);

  for (guint round = 0; round < 40; round++)
    {
      g_autoptr (SafeguardAreaRecord) record = create (areas[round % G_N_ELEMENTS (areas)]);
      g_autoptr (GHashTable) ids = g_hash_table_new (g_str_hash, g_str_equal);

      add (record, "raised", "2026-11-02",
           round % 2 == 0 ? "'kind': <'between-partners'>" : "'kind': <'between-practitioners'>");
      for (guint i = 0; i < 6; i++)
        {
          g_autofree char *day = g_strdup_printf ("2026-11-0%d", g_rand_int_range (random, 2, 6));

          add (record, types[g_rand_int_range (random, 0, G_N_ELEMENTS (types))], day, "");
        }

      g_autoptr (SafeguardResult) result = evaluate (record, "2026-12-01");
      g_autoptr (GListModel) visits = safeguard_proceeding_ruling_get_visits (
          SAFEGUARD_PROCEEDING_RULING (safeguard_result_get_dispute (result)));
      GListModel *items = safeguard_result_get_checklist (result);

      g_assert_cmpuint (safeguard_table_get_n_rows (safeguard_result_find_table (result, "stages")),
                        ==, g_list_model_get_n_items (visits));
      for (guint i = 0; i < g_list_model_get_n_items (items); i++)
        {
          g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (items, i);

          g_assert_true (g_hash_table_add (ids, (gpointer)safeguard_checklist_item_get_id (item)));
        }
    }
}

static void
test_year (void)
{
  g_autoptr (SafeguardAreaRecord) record = create_over_christmas ();
  g_autofree char *json = safeguard_area_record_to_json (record);
  g_autoptr (GBytes) whole = g_bytes_new (json, strlen (json));
  g_autoptr (GBytes) cut = g_bytes_new (json, strlen (json) / 2);
  g_autoptr (SafeguardYear) year
      = safeguard_year_read_bytes ((GBytes *[]){whole, whole, cut, NULL}, NULL, catalogue, NULL);

  g_assert_cmpstr (safeguard_year_get_name (year), ==, "Rutland, 2026-27");
  /* The copy and the damaged file. */
  g_assert_cmpuint (g_list_model_get_n_items (safeguard_year_get_issues (year)), ==, 2);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  catalogue
      = safeguard_catalogue_new ((const char *[]){g_getenv ("SAFEGUARD_TEST_OVERLAY"), NULL}, NULL);
  g_test_add_func ("/escalation/stages", test_stages);
  g_test_add_func ("/escalation/turns", test_turns);
  g_test_add_func ("/escalation/overdue", test_overdue);
  g_test_add_func ("/escalation/retraction", test_retraction);
  g_test_add_func ("/escalation/danger", test_danger);
  g_test_add_func ("/escalation/danger-in-words", test_danger_in_words);
  g_test_add_func ("/escalation/danger-in-description", test_danger_in_description);
  g_test_add_func ("/escalation/risk-not-known", test_risk_not_known);
  g_test_add_func ("/escalation/text-is-not-in-errors", test_text_is_not_in_errors);
  g_test_add_func ("/escalation/any-events", test_any_events);
  g_test_add_func ("/escalation/year", test_year);

  int status = g_test_run ();

  g_object_unref (catalogue);

  return status;
}
