/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-door-update-private.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "links/safeguard-links-private.h"
#include "safeguard-answer-summary-private.h"
#include "safeguard-attributes-private.h"

/* Loads a record in the area that it names. @key is its place in the request. */
static SafeguardAreaRecord *
load (SafeguardArea *area, const SafeguardNode *node, const char *key, GError **error)
{
  const char *name = safeguard_node_say (node, "area");

  /* The usual error repeats the name, and text from a record could be personal. */
  if (name == NULL
      || safeguard_catalogue_find_area (safeguard_area_peek_catalogue (area), name) == NULL)
    {
      safeguard_field_error_with_remedy (
          error, SAFEGUARD_ERROR_UNKNOWN_AREA, key,
          "Give a whole stored record, and load the packs for its area.",
          "the record's area is not recognised");
      return NULL;
    }

  g_autoptr (SafeguardArea) own = g_str_equal (name, safeguard_area_get_id (area))
                                      ? g_object_ref (area)
                                      : safeguard_area_open_other (area, name, error);

  return own != NULL ? safeguard_area_load_node (own, node, error) : NULL;
}

SafeguardTable *
safeguard_request_update_record (SafeguardRequest *request,
                                 SafeguardAreaRecord *record,
                                 GError **error)
{
  const SafeguardNode *node = safeguard_node_require (request->root, "source", request->log);
  const SafeguardNode *fields = safeguard_node_get (request->root, "fields");
  const char *relation
      = safeguard_node_as_text (safeguard_node_get (request->root, "relation"), request->log);

  safeguard_node_is_map (node, request->log);
  safeguard_node_is_map (fields, request->log);

  g_autoptr (SafeguardAreaRecord) source = safeguard_request_check (request, error)
                                               ? load (record->area, node, "source", error)
                                               : NULL;

  return source != NULL
             ? safeguard_area_record_update_from_node (record, source, relation, fields, error)
             : NULL;
}

void
safeguard_updates_write (SafeguardTable *table, gboolean is_whole, SafeguardJson *json)
{
  if (is_whole)
    {
      safeguard_json_set_name (json, "value");
      safeguard_object_write_attribute (table, "", SAFEGUARD_DETAIL_WHOLE, json);
      return;
    }
  safeguard_json_begin_list (json, "updates");
  for (guint row = 0; row < safeguard_table_get_n_rows (table); row++)
    {
      safeguard_json_begin_object (json);
      for (guint column = 0; column < safeguard_table_get_n_columns (table); column++)
        safeguard_json_add_text (json, safeguard_table_get_column_id (table, column),
                                 safeguard_table_get_text (table, row, column));
      safeguard_json_end_object (json);
    }
  safeguard_json_end_array (json);
}

static void
write_text (gpointer record, SafeguardJson *json)
{
  g_autofree char *text = safeguard_area_record_to_json (record);

  safeguard_json_put_text (json, text);
}

gboolean
safeguard_request_update_inputs (SafeguardRequest *request,
                                 SafeguardArea *area,
                                 SafeguardJson *json,
                                 GError **error)
{
  static const char *const others[]
      = {"input", "input-text", "kept", "source", "relation", "fields"};
  const SafeguardNode *inputs = safeguard_node_get (request->root, "inputs");
  g_autoptr (GPtrArray) records = g_ptr_array_new_with_free_func (g_object_unref);
  SafeguardMoment now = safeguard_area_get_now (area);

  for (guint i = 0; i < G_N_ELEMENTS (others); i++)
    if (safeguard_node_get (request->root, others[i]) != NULL)
      return safeguard_field_error_with_remedy (
          error, SAFEGUARD_ERROR_WRONG_VALUE, others[i],
          "Give either a list of records, or one record and its source.",
          "it cannot be given with 'inputs'");
  safeguard_node_is_list (inputs, request->log);
  if (!safeguard_request_check (request, error))
    return FALSE;
  SAFEGUARD_NODE_FOREACH (node, inputs)
    {
      SafeguardAreaRecord *record = load (area, node, "inputs", error);

      if (record == NULL)
        return FALSE;
      g_ptr_array_add (records, record);
    }
  safeguard_records_update_all (records, &now, NULL, NULL);
  safeguard_door_begin_answer (json);
  safeguard_json_add_items (json, "record_texts", records, write_text);
  safeguard_answer_summary_printf (request, json,
                                   "Evaluate these copies to make a list. Do not save them.");
  safeguard_json_end_object (json);

  return TRUE;
}
