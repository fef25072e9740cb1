/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Runs the scripts of records, and prints a JSON value for each step. The arguments are the scripts
 * and the packs. */
#include <json-glib/json-glib.h>
#include <safeguard/safeguard.h>
#include <stdio.h>

static const char *
get_text (JsonObject *object, const char *name)
{
  return json_object_get_string_member_with_default (object, name, NULL);
}

static GDateTime *
get_time (JsonObject *object, const char *name)
{
  const char *text = get_text (object, name);

  return text != NULL ? g_date_time_new_from_iso8601 (text, NULL) : NULL;
}

/* Opens the area of @step, or else of @script, at the time that @step gives. */
static SafeguardArea *
open_area (JsonObject *script, JsonObject *step, SafeguardCatalogue *catalogue)
{
  g_autoptr (GDateTime) now = get_time (step, "now");
  g_autoptr (GError) error = NULL;
  SafeguardArea *area = safeguard_area_open_full (
      get_text (json_object_has_member (step, "area") ? step : script, "area"), catalogue, now,
      &error);

  g_assert_no_error (error);

  return area;
}

static char *
change (SafeguardAreaRecord *record, JsonObject *step, GError **error)
{
  const char *action = get_text (step, "do");
  g_autoptr (GVariant) fields = g_variant_take_ref (
      json_gvariant_deserialize (json_object_get_member (step, "fields"), "a{sv}", NULL));

  if (g_str_equal (action, "add"))
    {
      const char *id = safeguard_area_record_add (record, get_text (step, "type"), fields, error);

      return id != NULL ? g_strdup_printf ("{\"id\": \"%s\"}", id) : NULL;
    }

  return (g_str_equal (action, "correct") ? safeguard_area_record_correct
          : g_str_equal (action, "erase") ? safeguard_area_record_erase
                                          : safeguard_area_record_retract) (
             record, get_text (step, "id"), get_text (step, "reason"), fields, error)
             ? g_strdup_printf ("{\"revision\": %u}", safeguard_area_record_get_revision (record))
             : NULL;
}

static char *
evaluate (SafeguardAreaRecord *record, JsonObject *step, GError **error)
{
  g_autoptr (GDateTime) at = get_time (step, "at");
  g_autoptr (GDateTime) known = get_time (step, "known");
  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, at, known, error);

  return result != NULL ? safeguard_ruling_to_json (SAFEGUARD_RULING (result)) : NULL;
}

static void
add_date (JsonObject *object, const char *name, GDate *date)
{
  char text[sizeof "2026-12-21"];

  if (date == NULL)
    {
      json_object_set_null_member (object, name);
      return;
    }
  g_date_strftime (text, sizeof text, "%Y-%m-%d", date);
  json_object_set_string_member (object, name, text);
  g_date_free (date);
}

static JsonObject *
read_item (SafeguardChecklistItem *item)
{
  JsonObject *object = json_object_new ();

  json_object_set_string_member (object, "id", safeguard_checklist_item_get_id (item));
  json_object_set_string_member (object, "name", safeguard_checklist_item_get_name (item));
  json_object_set_string_member (object, "section", safeguard_checklist_item_get_section (item));
  json_object_set_string_member (
      object, "state",
      safeguard_enum_get_id (SAFEGUARD_TYPE_ITEM_STATE,
                             (int)safeguard_checklist_item_get_state (item)));
  json_object_set_string_member (object, "who", safeguard_checklist_item_get_who (item));
  add_date (object, "due", safeguard_checklist_item_dup_due (item));
  json_object_set_boolean_member (object, "suggested",
                                  safeguard_checklist_item_is_suggested (item));
  add_date (object, "done", safeguard_checklist_item_dup_done (item));
  json_object_set_string_member (object, "act", safeguard_checklist_item_get_act (item));
  json_object_set_string_member (object, "subject", safeguard_checklist_item_get_subject (item));
  json_object_set_string_member (object, "to_do_label",
                                 safeguard_checklist_item_get_to_do_label (item));
  json_object_set_string_member (object, "done_label",
                                 safeguard_checklist_item_get_done_label (item));
  json_object_set_string_member (object, "started_by",
                                 safeguard_checklist_item_get_started_by (item));
  json_object_set_string_member (object, "ended_by", safeguard_checklist_item_get_ended_by (item));
  json_object_set_string_member (object, "ended_because",
                                 safeguard_checklist_item_get_ended_because (item));
  json_object_set_string_member (
      object, "urgency",
      safeguard_enum_get_id (SAFEGUARD_TYPE_URGENCY,
                             (int)safeguard_checklist_item_get_urgency (item)));
  json_object_set_string_member (
      object, "basis",
      safeguard_enum_get_id (SAFEGUARD_TYPE_BASIS, (int)safeguard_checklist_item_get_basis (item)));
  json_object_set_int_member (
      object, "citations",
      g_list_model_get_n_items (safeguard_checklist_item_get_citations (item)));
  json_object_set_member (object, "fields",
                          json_gvariant_serialize (safeguard_checklist_item_get_fields (item)));

  g_autoptr (GVariant) asks
      = g_variant_ref_sink (g_variant_new_strv (safeguard_checklist_item_get_asks (item), -1));

  json_object_set_member (object, "asks", json_gvariant_serialize (asks));
  json_object_set_string_member (object, "corrects", safeguard_checklist_item_get_corrects (item));
  json_object_set_int_member (
      object, "outcomes", g_list_model_get_n_items (safeguard_checklist_item_get_outcomes (item)));

  return object;
}

/* The brief result, with its changes. */
static char *
compare (SafeguardAreaRecord *record, JsonObject *step, GError **error)
{
  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, NULL);
  g_autofree char *earlier = json_to_string (json_object_get_member (step, "earlier"), FALSE);
  g_autoptr (GListModel) changes = safeguard_result_changes_since_json (result, earlier, error);

  if (changes == NULL)
    return NULL;

  g_autofree char *brief = safeguard_result_to_brief_json (result);
  g_autoptr (JsonNode) root = json_from_string (brief, NULL);
  JsonArray *written = json_array_new ();

  for (guint i = 0; i < g_list_model_get_n_items (changes); i++)
    {
      g_autoptr (SafeguardResultChange) one = g_list_model_get_item (changes, i);
      JsonObject *object = json_object_new ();

      json_object_set_string_member (object, "kind", safeguard_result_change_get_kind (one));
      json_object_set_string_member (object, "checklist_id",
                                     safeguard_result_change_get_checklist_id (one));
      json_object_set_string_member (object, "before", safeguard_result_change_get_before (one));
      json_object_set_string_member (object, "after", safeguard_result_change_get_after (one));
      json_object_set_string_member (object, "text", safeguard_result_change_get_text (one));
      json_array_add_object_element (written, object);
    }
  json_object_set_array_member (json_node_get_object (root), "changes", written);

  return json_to_string (root, FALSE);
}

/* The checklist and the tables. */
static char *
list (SafeguardAreaRecord *record, JsonObject *step, GError **error)
{
  g_autoptr (GDateTime) at = get_time (step, "at");
  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, at, NULL, error);

  if (result == NULL)
    return NULL;

  GListModel *checklist = safeguard_result_get_checklist (result);
  GListModel *tables = safeguard_result_get_tables (result);
  JsonArray *items = json_array_new (), *written = json_array_new ();
  g_autoptr (JsonObject) object = json_object_new ();
  g_autoptr (JsonNode) root = json_node_init_object (json_node_alloc (), object);

  for (guint i = 0; i < g_list_model_get_n_items (checklist); i++)
    {
      g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (checklist, i);

      json_array_add_object_element (items, read_item (item));
    }
  for (guint i = 0; i < g_list_model_get_n_items (tables); i++)
    {
      g_autoptr (SafeguardTable) table = g_list_model_get_item (tables, i);
      g_autofree char *text = safeguard_table_to_json (table, NULL);

      g_assert_true (safeguard_result_find_table (result, safeguard_table_get_id (table)) == table);
      json_array_add_element (written, json_from_string (text, NULL));
    }
  json_object_set_array_member (object, "checklist", items);
  json_object_set_array_member (object, "tables", written);

  return json_to_string (root, FALSE);
}

static char *
reload (SafeguardAreaRecord **record, SafeguardArea *area, GError **error)
{
  g_autofree char *stored = safeguard_area_record_to_json (*record);
  g_autoptr (SafeguardAreaRecord) loaded = safeguard_area_load (area, stored, NULL, error);

  if (loaded == NULL)
    return NULL;
  g_set_object (record, loaded);

  return safeguard_area_record_to_json (loaded);
}

static char *
transfer (SafeguardAreaRecord **record, SafeguardArea *area, GError **error)
{
  g_autoptr (SafeguardAreaRecord) moved = safeguard_area_transfer (area, *record, NULL, error);

  if (moved == NULL)
    return NULL;
  g_set_object (record, moved);

  return safeguard_area_record_to_json (moved);
}

static void
run (JsonArray *scripts, guint position, JsonNode *node, gpointer catalogue)
{
  JsonObject *script = json_node_get_object (node);
  JsonArray *steps = json_object_get_array_member (script, "steps");
  g_autoptr (SafeguardArea) area = open_area (script, script, catalogue);
  g_autoptr (SafeguardAreaRecord) record
      = safeguard_area_create (area, get_text (script, "kind"), get_text (script, "id"), NULL);

  for (guint i = 0; i < json_array_get_length (steps); i++)
    {
      JsonObject *step = json_array_get_object_element (steps, i);
      const char *action = get_text (step, "do");
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardArea) later
          = json_object_has_member (step, "now") ? open_area (script, step, catalogue) : NULL;
      g_autofree char *value = g_str_equal (action, "transfer") ? transfer (&record, later, &error)
                               : g_str_equal (action, "reload") ? reload (&record, later, &error)
                               : g_str_equal (action, "evaluate") ? evaluate (record, step, &error)
                               : g_str_equal (action, "compare")  ? compare (record, step, &error)
                               : g_str_equal (action, "list")     ? list (record, step, &error)
                                                                  : change (record, step, &error);

      if (value != NULL)
        puts (value);
      else
        printf ("{\"error\": \"%s\"}\n", safeguard_enum_get_id (SAFEGUARD_TYPE_ERROR, error->code));
    }
}

int
main (int argc, char **argv)
{
  g_autoptr (JsonParser) parser = json_parser_new ();
  g_autoptr (GError) error = NULL;

  g_assert_cmpint (argc, >=, 2);
  json_parser_load_from_file (parser, argv[1], &error);
  g_assert_no_error (error);

  g_autoptr (SafeguardCatalogue) catalogue
      = safeguard_catalogue_new_installed ((const char *const *)argv + 2, NULL, &error);

  g_assert_no_error (error);
  json_array_foreach_element (json_node_get_array (json_parser_get_root (parser)), run, catalogue);

  return 0;
}
