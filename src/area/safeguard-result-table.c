/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A result's tables and checklist, for display. */
#include "safeguard-area-internal.h"

#include "safeguard-listing-table-private.h"

#include "safeguard-list-private.h"
#include "safeguard-summary-private.h"

/**
 * safeguard_result_find_table:
 * @self: a result
 * @id: the id of a table
 *
 * Finds one of the tables in [method@Result.get_tables].
 *
 * Returns: (transfer none) (nullable): the table, or %NULL if the result has none with that id
 *
 * Since: 1.3
 */
SafeguardTable *
safeguard_result_find_table (SafeguardResult *self, const char *id)
{
  g_return_val_if_fail (SAFEGUARD_IS_RESULT (self), NULL);
  g_return_val_if_fail (id != NULL, NULL);

  GListModel *tables = safeguard_result_get_tables (self);

  for (guint i = 0; tables != NULL && i < g_list_model_get_n_items (tables); i++)
    if (g_str_equal (safeguard_table_get_id (safeguard_list_peek (tables, i)), id))
      return safeguard_list_peek (tables, i);

  return NULL;
}

static void
put_item (SafeguardListing *listing, SafeguardChecklistItem *object)
{
  const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (object);
  g_autofree char *source = safeguard_summary_cite (NULL, item->citations);

  safeguard_listing_put_text (listing, item->section);
  safeguard_listing_put_text (listing, item->name);
  safeguard_listing_put_text (listing,
                              safeguard_enum_get_id (SAFEGUARD_TYPE_ITEM_STATE, (int)item->state));
  safeguard_listing_put_text (listing, item->who);
  safeguard_listing_put_day (listing, item->due);
  safeguard_listing_put_number (listing, TRUE, item->suggested);
  safeguard_listing_put_day (listing, item->done);
  safeguard_listing_put_text (listing, item->subject);
  safeguard_listing_put_text (listing, item->act);
  safeguard_listing_put_text (listing, item->id);
  safeguard_listing_put_text (listing, safeguard_checklist_item_get_to_do_label (object));
  safeguard_listing_put_text (listing, safeguard_checklist_item_get_done_label (object));
  safeguard_listing_put_text (listing,
                              safeguard_enum_get_id (SAFEGUARD_TYPE_URGENCY, (int)item->urgency));
  safeguard_listing_put_text (listing,
                              safeguard_enum_get_id (SAFEGUARD_TYPE_BASIS, (int)item->basis));
  safeguard_listing_put_text (listing, source);
  safeguard_listing_put_text (listing, item->started_by);
  safeguard_listing_put_text (listing, item->ended_by);
  safeguard_listing_put_text (listing, item->ended_because);
}

GObject *
safeguard_result_make_checklist_table (SafeguardResult *self)
{
  static const SafeguardListingColumn columns[] = {
      {"section", "Section", SAFEGUARD_COLUMN_TEXT},
      {"name", "Step", SAFEGUARD_COLUMN_TEXT},
      {"state", "Status", SAFEGUARD_COLUMN_TEXT},
      {"who", "Who", SAFEGUARD_COLUMN_TEXT},
      {"due", "Due", SAFEGUARD_COLUMN_DAY},
      {"suggested", "Date is only suggested", SAFEGUARD_COLUMN_BOOLEAN},
      {"done", "Done", SAFEGUARD_COLUMN_DAY},
      {"subject", "About", SAFEGUARD_COLUMN_TEXT},
      {"act", "Event type", SAFEGUARD_COLUMN_TEXT},
      {"id", "Id", SAFEGUARD_COLUMN_TEXT},
      {"to_do_label", "To do", SAFEGUARD_COLUMN_TEXT},
      {"done_label", "Wording when done", SAFEGUARD_COLUMN_TEXT},
      {"urgency", "Urgency", SAFEGUARD_COLUMN_TEXT},
      {"basis", "Basis", SAFEGUARD_COLUMN_TEXT},
      {"source", "Source", SAFEGUARD_COLUMN_TEXT},
      {"started_by", "Started by entry", SAFEGUARD_COLUMN_TEXT},
      {"ended_by", "Ended by entry", SAFEGUARD_COLUMN_TEXT},
      {"ended_because", "Why it ended", SAFEGUARD_COLUMN_TEXT},
      {NULL},
  };
  const GPtrArray *items = safeguard_list_peek_all (safeguard_result_peek_checklist (self));
  SafeguardListing *listing = safeguard_listing_new ("checklist", "Checklist", columns);

  for (guint i = 0; i < items->len; i++)
    put_item (listing, items->pdata[i]);

  return G_OBJECT (safeguard_listing_into_table (listing));
}

void
safeguard_result_write_checklist (SafeguardResult *self, SafeguardJson *json)
{
  safeguard_json_add_list (json, "checklist", safeguard_result_peek_checklist (self),
                           safeguard_checklist_item_write);
}

void
safeguard_result_write_tables (SafeguardResult *self, SafeguardJson *json)
{
  safeguard_json_add_list (json, "tables", safeguard_result_get_tables (self),
                           safeguard_table_write);
}
