/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Updates one record from another. */
#include "safeguard-links-internal.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-camel-case-private.h"
#include "safeguard-list-private.h"
#include "safeguard-listing-table-private.h"

static gboolean
reject (SafeguardLink *link, const char *field, const char *problem, const char *remedy)
{
  return safeguard_field_error_with_remedy (&link->error, SAFEGUARD_ERROR_WRONG_VALUE, field,
                                            remedy, "%s", problem);
}

/* Two agencies, or two years, may use the same id for different records. */
static gboolean
is_same_record (SafeguardLink *link)
{
  const SafeguardAreaRecord *target = link->target->record, *source = link->source->record;
  const GPtrArray *ours = safeguard_linked_record_get_entries (link->target);
  const GPtrArray *theirs = safeguard_linked_record_get_entries (link->source);

  return target->kind == source->kind && g_str_equal (target->id, source->id)
         && (ours->len == 0 || theirs->len == 0
             || g_str_equal (((SafeguardLinkedEntry *)ours->pdata[0])->origin,
                             ((SafeguardLinkedEntry *)theirs->pdata[0])->origin));
}

static gboolean
check_pair (SafeguardLink *link, const char *relation)
{
  const SafeguardAreaRecord *target = link->target->record, *source = link->source->record;
  gboolean is_concern = target->kind == &safeguard_kind_concern;

  if (is_concern != (source->kind == &safeguard_kind_concern))
    return reject (link, "source", "a concern can only share entries with another concern",
                   "Add what the other record needs as a new event.");
  if (is_same_record (link))
    return reject (link, "source", "these are two copies of the same record",
                   "Keep one copy, and add any missing events to it.");
  if (is_concern)
    return g_strcmp0 (relation, "same-child") == 0 || g_strcmp0 (relation, "sibling") == 0
           || reject (link, "relation",
                      relation == NULL ? "two concerns need a relation"
                                       : "the relation is not recognised",
                      "Give 'same-child' or 'sibling'.");
  if (relation != NULL)
    return reject (link, "relation", "only concerns have a relation", "Leave it out.");

  return safeguard_area_shares_partnership (target->area, safeguard_area_get_id (source->area))
         || safeguard_field_error_with_remedy (
             &link->error, SAFEGUARD_ERROR_OTHER_POLICY, "source",
             "If the councils share a partnership, open the area with its overlay.",
             "the source belongs to '%s', which is not in this record's partnership",
             safeguard_area_get_id (source->area));
}

static gboolean
read_accepted (SafeguardLink *link, const SafeguardNode *value)
{
  if (value->kind == SAFEGUARD_NODE_LIST)
    {
      SAFEGUARD_NODE_FOREACH (id, value)
        if (!read_accepted (link, id))
          return FALSE;
      return TRUE;
    }

  SafeguardLinkedEntry *entry = value->kind == SAFEGUARD_NODE_SCALAR
                                    ? safeguard_linked_record_find (link->source, value->text)
                                    : NULL;

  if (entry == NULL)
    return safeguard_field_error_with_remedy (
        &link->error, SAFEGUARD_ERROR_UNKNOWN_ENTRY, "accept",
        "Give a list of values from the column 'source_event'.",
        "the source has no event with this id");
  g_hash_table_add (link->accepted, entry);

  return TRUE;
}

static gboolean
read_field (SafeguardLink *link, const SafeguardNode *value)
{
  g_autofree char *words = safeguard_camel_case_to_id (value->key);
  g_autofree char *name = safeguard_name_to_id (words != NULL ? words : value->key);
  gboolean accepts = g_str_equal (name, "accept");

  if (!accepts && !g_str_equal (name, SAFEGUARD_FIELD_RECORDED_BY))
    return safeguard_field_error_with_remedy (
        &link->error, SAFEGUARD_ERROR_UNKNOWN_KEY, safeguard_field_name_safely (value->key),
        "Give only 'accept' and 'recorded-by'.", "an update does not have that field");
  if (safeguard_value_is_empty (value))
    return TRUE;
  if (accepts)
    return read_accepted (link, value);
  if (value->kind != SAFEGUARD_NODE_SCALAR)
    return safeguard_field_error (&link->error, SAFEGUARD_ERROR_WRONG_TYPE,
                                  SAFEGUARD_FIELD_RECORDED_BY, NULL, "the value must be a string");
  link->recorded_by = value->text;

  return safeguard_event_check_size (value, &link->error);
}

static gboolean
read_fields (SafeguardLink *link, const SafeguardNode *fields)
{
  SAFEGUARD_NODE_FOREACH (value, fields)
    if (!read_field (link, value))
      return FALSE;

  return TRUE;
}

/* As safeguard_link_concerns(), for every other kind. */
static GPtrArray *
link_business (SafeguardLink *link)
{
  SafeguardLinkedRecord *target = link->target, *source = link->source;
  const GPtrArray *stored = SAFEGUARD_RECORD (target->record)->events;
  const GPtrArray *ours = safeguard_linked_record_get_entries (target);
  const GPtrArray *theirs = safeguard_linked_record_get_entries (source);
  g_autoptr (GPtrArray) in_order
      = safeguard_history_sort_events (safeguard_area_record_peek_history (source->record));
  guint n_before = stored->len;
  g_autoptr (GPtrArray) pair = g_ptr_array_new ();
  GPtrArray *events = g_ptr_array_new ();

  g_ptr_array_add (pair, target);
  g_ptr_array_add (pair, source);
  safeguard_linked_records_find_settlements (pair);
  if (source->record->kind == &safeguard_kind_partnership)
    safeguard_link_fill_posts (link);
  for (guint i = 0; target->record->kind == &safeguard_kind_meeting && i < ours->len; i++)
    safeguard_link_fill_action (link, ours->pdata[i]);
  for (guint i = 0; i < theirs->len; i++)
    safeguard_link_follow_changes (link, theirs->pdata[i]);
  safeguard_linked_record_clear_result (target);
  safeguard_linked_records_find_settlements (pair);
  for (guint i = 0; i < in_order->len; i++)
    safeguard_link_add_progress (
        link, safeguard_linked_record_find (source, safeguard_event_get_id (in_order->pdata[i])));
  for (guint i = 0; i < theirs->len; i++)
    safeguard_link_follow_action (link, theirs->pdata[i]);
  if (link->error == NULL)
    link->error = source->failure != NULL ? g_steal_pointer (&source->failure)
                                          : g_steal_pointer (&target->failure);
  for (guint i = n_before; i < stored->len; i++)
    g_ptr_array_add (events, stored->pdata[i]);

  return events;
}

static SafeguardTable *
make_table (const GArray *rows)
{
  static const SafeguardListingColumn columns[] = {
      {"source_event", "Entry in the source", SAFEGUARD_COLUMN_TEXT},
      {"event", "Entry in this record", SAFEGUARD_COLUMN_TEXT},
      {"outcome", "Outcome", SAFEGUARD_COLUMN_TEXT},
      {"why", "Why", SAFEGUARD_COLUMN_TEXT},
      {NULL},
  };
  /* In the order of SafeguardLinkOutcome. */
  static const char *const outcomes[] = {"added", "changed", "left", "to-decide"};
  SafeguardListing *table = safeguard_listing_new ("updates", "Updates", columns);
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardLinkRow, row, rows)
    {
      /* Several parts of one entry can raise the same question. */
      if (row->event == NULL && row->why != NULL
          && !g_hash_table_add (seen, g_strjoin (" ", row->why, row->source_event, NULL)))
        continue;
      safeguard_listing_put_text (table, row->source_event);
      safeguard_listing_put_text (table, row->event);
      safeguard_listing_put_text (table, outcomes[row->outcome]);
      safeguard_listing_put_text (table, row->why);
    }

  return safeguard_listing_into_table (table);
}

static SafeguardLinkedRecord *
link_copy (SafeguardAreaRecord *record)
{
  g_autoptr (SafeguardAreaRecord) copy = safeguard_area_record_copy (record, G_MAXUINT);

  return safeguard_linked_record_new (copy);
}

/* Works on a copy, so that an error changes nothing. */
static SafeguardTable *
update (SafeguardAreaRecord *self,
        SafeguardLinkedRecord *source,
        const char *relation,
        const SafeguardNode *fields,
        gboolean *is_changed,
        GError **error)
{
  SAFEGUARD_HOLD_RECORD (self);
  g_autoptr (SafeguardLinkedRecord) target = link_copy (self);
  g_autoptr (GHashTable) accepted = g_hash_table_new (NULL, NULL);
  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (SafeguardLinkRow));
  g_autoptr (GPtrArray) events = NULL;
  SafeguardLink link
      = {target, source, safeguard_area_get_now (self->area), .accepted = accepted, .rows = rows};

  if (safeguard_area_record_check_typed (self, &link.error) && check_pair (&link, relation)
      && read_fields (&link, fields))
    events = relation != NULL ? safeguard_link_concerns (&link, g_str_equal (relation, "sibling"))
                              : link_business (&link);
  if (events == NULL || link.error != NULL)
    {
      g_propagate_error (error, link.error);
      return NULL;
    }
  for (guint i = 0; i < events->len; i++)
    safeguard_record_store (SAFEGUARD_RECORD (self), events->pdata[i]);
  *is_changed = events->len > 0;
  if (*is_changed)
    {
      g_clear_pointer (&self->state, self->kind->free_state);
      safeguard_record_overlays_add (self, NULL);
    }

  return make_table (rows);
}

SafeguardTable *
safeguard_area_record_update_from_node (SafeguardAreaRecord *self,
                                        SafeguardAreaRecord *source,
                                        const char *relation,
                                        const SafeguardNode *fields,
                                        GError **error)
{
  /* Holding both locks could deadlock with an update in the other direction. */
  g_autoptr (SafeguardLinkedRecord) copy = link_copy (source);
  gboolean is_changed = FALSE;
  SafeguardTable *table
      = update (self, copy, relation != NULL && *relation != '\0' ? relation : NULL, fields,
                &is_changed, error);

  if (is_changed)
    safeguard_area_record_notify (self);

  return table;
}

/**
 * safeguard_area_record_update_from:
 * @self: the record to update
 * @source: another record, which does not change
 * @relation: (nullable): "same-child" or "sibling" for two concerns, and otherwise %NULL
 * @fields: (nullable): `recorded-by` and `accept`, as an `a{sv}`. A floating reference is consumed
 * @error: return location for an error
 *
 * Adds the entries of @source that affect this record, such as a referrer's reports or the progress
 * that a meeting heard about an action. Call it again whenever @source changes. Nothing is added
 * twice, and an error changes nothing.
 *
 * The table has the columns `source_event`, `event`, `outcome` and `why`. The outcome is `added`,
 * `changed`, `left` or `to-decide`. **Show every `to-decide` row to a person.** If they approve an
 * entry that was withheld, call again with its `source_event` in the list `accept`.
 *
 * Errors: %SAFEGUARD_ERROR_WRONG_VALUE if the records cannot have this relation, as when the ages
 * disagree, or if children's social care does not keep the concern; %SAFEGUARD_ERROR_OTHER_POLICY
 * if records of other kinds are from different partnerships; %SAFEGUARD_ERROR_UNKNOWN_ENTRY for an
 * unknown id in `accept`; %SAFEGUARD_ERROR_TOO_LARGE if the record has no room. If either record
 * reports immediate danger, the first line of the error's message says to call 999.
 *
 * Returns: (transfer full): what happened to each entry
 *
 * Since: 1.6
 */
SafeguardTable *
safeguard_area_record_update_from (SafeguardAreaRecord *self,
                                   SafeguardAreaRecord *source,
                                   const char *relation,
                                   GVariant *fields,
                                   GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (self) && self->kind != NULL, NULL);
  g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (source) && source->kind != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  g_autoptr (GVariant) owned = fields != NULL ? g_variant_ref_sink (fields) : NULL;
  g_autoptr (SafeguardDocument) read = safeguard_fields_read_variant (owned, error);
  SafeguardTable *table
      = read != NULL ? safeguard_area_record_update_from_node (
                           self, source, relation, safeguard_document_get_root (read), error)
                     : NULL;

  if (table != NULL || error == NULL)
    return table;

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (source, NULL, NULL, NULL);
  g_autoptr (SafeguardSummary) summary
      = result != NULL ? safeguard_ruling_get_summary (SAFEGUARD_RULING (result)) : NULL;

  safeguard_error_add_event_danger (
      error, summary != NULL && safeguard_summary_is_danger (summary) ? source : self, NULL, owned,
      read);

  return NULL;
}
