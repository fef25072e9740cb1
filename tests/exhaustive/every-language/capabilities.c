/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Uses each capability in test_capabilities.py. A call that fails gives NULL, and so a critical
 * warning. */
#include <stdio.h>
#include <string.h>

#include <json-glib/json-glib.h>
#include <safeguard/safeguard.h>

#define ROWS "[{\"id\": \"e1\", \"type\": \"referral-received\", \"at\": \"2026-08-03\"}]"
#define EVENTS SAFEGUARD_EVENTS (SAFEGUARD_FIELDS ("type", "referral-received", "at", "2026-08-03"))
#define LIVE SAFEGUARD_FIELDS ("live-from", "2026-08-01")

static SafeguardArea *area;
static GDateTime *now;
static GPtrArray *objects;
static JsonObject *answers;

/* The object lasts until the program ends. */
static gpointer
keep (gpointer object)
{
  g_assert_nonnull (object);
  g_ptr_array_add (objects, object);
  return object;
}

static void
put (const char *name, const char *text)
{
  json_object_set_string_member (answers, name, text);
}

static void
put_number (const char *name, gint64 number)
{
  g_autofree char *text = g_strdup_printf ("%" G_GINT64_FORMAT, number);

  put (name, text);
}

static void
put_result (const char *name, SafeguardResult *result)
{
  GListModel *items = safeguard_result_get_checklist (keep (result));

  for (guint i = 0; i < g_list_model_get_n_items (items); i++)
    {
      SafeguardChecklistItem *item = keep (g_list_model_get_item (items, i));

      if (g_str_equal (safeguard_checklist_item_get_id (item), "assessment"))
        put (name, safeguard_checklist_item_get_due_text (item));
    }
}

static void
put_due (const char *name, SafeguardAreaRecord *record)
{
  put_result (name, safeguard_area_record_evaluate (record, NULL, NULL, NULL));
}

static SafeguardAreaRecord *
make_case (void)
{
  SafeguardAreaRecord *record = keep (safeguard_area_create (area, "concern", "c-1", NULL));

  safeguard_area_record_add (record, "referral-received", SAFEGUARD_FIELDS ("at", "2026-08-03"),
                             NULL);
  return record;
}

static GBytes *
read_file (const char *path)
{
  return g_file_load_bytes (keep (g_file_new_for_path (path)), NULL, NULL, NULL);
}

static void
use_handle (void)
{
  SafeguardThresholds *handle = keep (safeguard_thresholds_new (area, NULL));
  const char *const present[] = {"significant-harm", NULL};
  SafeguardLevelRuling *level
      = keep (safeguard_thresholds_find_level (handle, present, NULL, 7, NULL));

  put_result ("ask", safeguard_thresholds_ask (handle, EVENTS, NULL, NULL));
  put_due ("start", keep (safeguard_thresholds_start (handle, EVENTS, NULL, NULL)));
  put ("level", safeguard_duty_get_id (safeguard_level_ruling_get_duty (level)));
}

static void
change_records (void)
{
  SafeguardAreaRecord *corrected = make_case (), *retracted = make_case (), *erased = make_case ();
  SafeguardAreaRecord *other = keep (safeguard_area_create (area, "concern", "c-2", NULL));
  SafeguardArea *kent = keep (safeguard_area_open_full ("kent", NULL, now, NULL));

  safeguard_area_record_correct (corrected, "e1", "Wrong", SAFEGUARD_FIELDS ("at", "2026-08-04"),
                                 NULL);
  safeguard_area_record_retract (retracted, "e1", "Wrong", NULL, NULL);
  safeguard_area_record_erase (erased, "e1", "Wrong", NULL, NULL);
  safeguard_area_record_add (other, "facts", SAFEGUARD_FIELDS ("record-keeper", "social-worker"),
                             NULL);
  keep (safeguard_area_record_update_from (other, make_case (), "same-child", NULL, NULL));
  put_due ("correct", corrected);
  put_number ("retract", safeguard_area_record_get_revision (retracted));
  put_number ("erase", safeguard_area_record_get_revision (erased));
  put_number ("update", safeguard_area_record_get_revision (other));
  put_number ("transfer", safeguard_area_record_get_revision (
                              keep (safeguard_area_transfer (kent, make_case (), NULL, NULL))));
}

static void
read_record (void)
{
  SafeguardAreaRecord *record = make_case ();
  g_autofree char *stored = safeguard_area_record_to_json (record);
  g_autofree char *schema = safeguard_area_record_describe (record, "referral-received", NULL);
  g_autoptr (JsonNode) described = json_from_string (schema, NULL);
  g_autoptr (GBytes) page
      = safeguard_area_record_document (record, "record", "html", NULL, NULL, NULL);
  SafeguardDueList *list = keep (safeguard_area_list_due (area, &record, 1, NULL, NULL));

  g_assert_true (safeguard_area_record_save (record, "c-1.json", NULL));
  g_assert_true (safeguard_area_record_set_extra (record, "x-n", "7", NULL));

  g_autofree char *extra = safeguard_area_record_find_extra (record, "x-n");

  put_due ("evaluate", record);
  put_due ("store", keep (safeguard_area_load (area, stored, NULL, NULL)));
  put_due ("save", keep (safeguard_area_load_file (area, "c-1.json", NULL)));
  put ("describe", json_object_get_string_member (json_node_get_object (described), "title"));
  put ("document",
       g_strstr_len (g_bytes_get_data (page, NULL), (gssize)g_bytes_get_size (page), "c-1") != NULL
           ? "has the id"
           : NULL);
  put ("extra", extra);
  put ("list", safeguard_summary_get_headline (safeguard_due_list_get_summary (list)));
}

/* A list keeps its type when it is empty. @keys has spaces between them. */
static void
check_types (GVariant *object, const char *type, const char *keys)
{
  g_auto (GStrv) names = g_strsplit (keys, " ", -1);

  for (char **name = names; *name != NULL; name++)
    {
      g_autoptr (GVariant) value = g_variant_lookup_value (object, *name, NULL);

      g_assert_cmpstr (g_variant_get_type_string (value), ==, type);
    }
}

static void
feed_records (void)
{
  SafeguardAreaRecord *fed = keep (safeguard_area_create (area, "concern", "c-1", NULL));
  g_autoptr (GVariant) report
      = safeguard_area_sync_folder (area, "rows.csv", "cases", LIVE, NULL, NULL);
  SafeguardInput *inputs[] = {keep (safeguard_input_new_for_path ("cases")), NULL};
  SafeguardDueList *list = keep (safeguard_due_list_read_by_team (inputs, now, NULL, NULL, NULL));
  g_autoptr (GVariant) team = g_variant_get_child_value (safeguard_due_list_get_teams (list), 0);
  const char *name = NULL;
  gint64 n_created = 0;

  keep (safeguard_area_record_sync (fed, ROWS, LIVE, NULL));
  put_due ("sync", fed);
  put_due ("typed copy", keep (safeguard_area_record_to_typed (fed, NULL)));
  put_due ("import", keep (safeguard_area_import_record (area, "concern", ROWS, NULL, NULL)));
  g_assert_true (g_variant_lookup (report, "created", "x", &n_created));
  check_types (report, "as", "in_danger omitted unread_files");
  check_types (report, "aa{sv}", "held urgent problems merged queries");
  check_types (report, "mv", "accept");
  check_types (team, "aa{sv}", "children gone");
  g_assert_true (g_variant_lookup (team, "team", "&s", &name));
  put_number ("sync a folder", n_created);
  put ("teams", name);
}

static void
put_report (const char *name, SafeguardAreaRecord *record, const char *period)
{
  SafeguardReport *report = keep (safeguard_area_report (area, &record, 1, period, NULL, NULL));

  put (name, safeguard_summary_get_headline (safeguard_report_get_summary (report)));
}

static void
use_tools (void)
{
  SafeguardArea *stockport = keep (safeguard_area_open_full ("stockport", NULL, now, NULL));
  SafeguardAreaRecord *fund = keep (safeguard_area_create (stockport, "fund", "f-1", NULL));
  SafeguardAreaRecord *meeting = keep (safeguard_area_create (area, "meeting", "m-1", NULL));
  SafeguardArrangements *rules = keep (safeguard_area_arrangements (area, NULL, NULL));
  g_autoptr (GBytes) rules_for_rows = read_file ("bank.yaml");
  g_autoptr (GBytes) extract = read_file ("april.csv");
  SafeguardFundMapping *mapping
      = keep (safeguard_fund_mapping_new (g_bytes_get_data (rules_for_rows, NULL), NULL));

  keep (safeguard_area_record_import_extract (fund, mapping, extract, NULL));
  safeguard_area_record_add (meeting, "opened",
                             SAFEGUARD_FIELDS ("at", "2026-08-03", "body", "executive"), NULL);
  put_number ("extract", safeguard_area_record_get_revision (fund));
  put_number ("arrangements", g_list_model_get_n_items (safeguard_arrangements_get_levels (rules)));
  put_report ("report", meeting, "2025-26");
  put_report ("board paper", meeting, "2026-27 Q2");
  keep (safeguard_area_year (area, &meeting, 1, NULL));
  put ("year", "made");
  keep (safeguard_caseload_read ((const char *const[]){"census.xml", NULL}, NULL, NULL, "leeds",
                                 NULL, NULL));
  put ("caseload", "made");
}

int
main (void)
{
  g_autoptr (JsonNode) root = json_node_new (JSON_NODE_OBJECT);

  json_node_take_object (root, answers = json_object_new ());
  objects = g_ptr_array_new_with_free_func (g_object_unref);
  now = safeguard_parse_time ("2026-11-09T08:00", NULL);
  area = keep (safeguard_area_open_full ("leeds", NULL, now, NULL));
  use_handle ();
  change_records ();
  read_record ();
  feed_records ();
  use_tools ();

  g_autofree char *text = json_to_string (root, FALSE);

  puts (text);
  g_ptr_array_unref (objects);
  g_date_time_unref (now);

  return 0;
}
