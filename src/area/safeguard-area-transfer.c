/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Moves a child's record to another council. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include "safeguard-catalogue-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-event-fields-private.h"

#define OVERLAYS "overlays"

SafeguardFields *
safeguard_transfer_describe (void)
{
  SafeguardFields *fields
      = safeguard_fields_for (SAFEGUARD_EVENT_TRANSFERRED, "Transferred to another council");

  safeguard_fields_add (fields, "from", "Previous council", SAFEGUARD_FIELD_ANY);
  safeguard_fields_add (fields, "to", "New council", SAFEGUARD_FIELD_ANY);
  safeguard_fields_add (fields, OVERLAYS, "Previous council's overlays", SAFEGUARD_FIELD_TEXTS)
      ->is_hidden = TRUE;
  safeguard_fields_add (fields, "reason", "Reason", SAFEGUARD_FIELD_TEXT);

  return fields;
}

static gboolean
check_date (const SafeguardContext *context,
            SafeguardEvent *event,
            SafeguardEvent *replaced,
            GError **error)
{
  const GPtrArray *events = safeguard_history_get_events (context->history);
  const SafeguardMoment *at = safeguard_event_peek_moment (event);
  gboolean is_in_order = safeguard_moment_compare (at, &context->at) <= 0;
  int side = 1, n = 0;

  for (guint i = 0; i < events->len; i++)
    if (events->pdata[i] == replaced)
      side = -1;
    else if (safeguard_event_is_of_type (events->pdata[i], SAFEGUARD_EVENT_TRANSFERRED))
      {
        is_in_order
            &= side * safeguard_moment_compare (at, safeguard_event_peek_moment (events->pdata[i]))
               >= 0;
        n++;
      }
  if (n >= SAFEGUARD_MAX_TRANSFERS)
    return safeguard_field_error (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                                  "a record can be transferred at most %d times",
                                  SAFEGUARD_MAX_TRANSFERS);

  return is_in_order
         || safeguard_field_error_with_remedy (
             error, SAFEGUARD_ERROR_WRONG_VALUE, "at",
             "Give the date when the new council was notified.",
             "transfers must be in date order, and cannot be in the future");
}

static gboolean
keeps_field (SafeguardEvent *event, SafeguardEvent *replaced, const char *name)
{
  return safeguard_node_equal (safeguard_event_peek_field (event, name),
                               safeguard_event_peek_field (replaced, name));
}

gboolean
safeguard_transfer_check (const SafeguardContext *context,
                          SafeguardEvent *event,
                          SafeguardEvent *replaced,
                          GError **error)
{
  if (event != NULL && replaced != NULL && !keeps_field (event, replaced, OVERLAYS))
    return safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, OVERLAYS,
                                              "Leave it out.", "the transfer sets this field");
  if (event != NULL && replaced != NULL && keeps_field (event, replaced, "from")
      && keeps_field (event, replaced, "to"))
    return check_date (context, event, replaced, error);

  return safeguard_field_error_with_remedy (
      error, SAFEGUARD_ERROR_WRONG_VALUE, "type",
      "Use transfer() to move the record, or to move it back.",
      "only a transfer can change a record's council");
}

SafeguardArea *
safeguard_transfer_find_area (SafeguardAreaRecord *record,
                              SafeguardArea *current,
                              const SafeguardMoment *at,
                              gint64 known,
                              SafeguardEvent *entry)
{
  SAFEGUARD_HOLD_RECORD (record);
  const GPtrArray *stored = SAFEGUARD_RECORD (record)->events;
  gboolean follows_entry = FALSE;
  const char *name = NULL;

  for (guint i = 0; name == NULL && i < stored->len; i++)
    {
      SafeguardEvent *event = stored->pdata[i];
      const char *id = safeguard_event_get_id (event);

      follows_entry |= entry != NULL && g_str_equal (id, safeguard_event_get_id (entry));
      if (!safeguard_event_is_of_type (event, SAFEGUARD_EVENT_TRANSFERRED)
          || safeguard_event_peek_particular (event, SAFEGUARD_FIELD_CORRECTS) != NULL)
        continue;

      SafeguardEvent *corrected
          = safeguard_history_find (safeguard_area_record_peek_history (record), id);

      if (corrected != NULL && safeguard_event_peek_recorded (corrected) <= known)
        event = corrected;
      if (follows_entry || safeguard_event_peek_recorded (event) > known
          || (at != NULL && safeguard_moment_compare (safeguard_event_peek_moment (event), at) > 0))
        name = safeguard_event_peek_particular (event, "from");
    }

  SafeguardArea *area = name != NULL && !safeguard_area_has_one_policy (current)
                            ? safeguard_area_open_other (current, name, NULL)
                            : NULL;

  return area != NULL ? area : g_object_ref (current);
}

static const SafeguardEditions *
peek_editions (SafeguardArea *area)
{
  return safeguard_catalogue_peek_editions (safeguard_area_peek_catalogue (area));
}

/* The ids of the user's own overlays for @area. (transfer container) */
static GPtrArray *
list_overlays (SafeguardArea *area)
{
  const GPtrArray *packs
      = safeguard_editions_get_overlays (peek_editions (area), safeguard_area_get_id (area));
  GPtrArray *ids = g_ptr_array_new ();

  for (guint i = 0; i < packs->len; i++)
    if (!safeguard_pack_is_bundled (packs->pdata[i]))
      g_ptr_array_add (ids, (gpointer)safeguard_pack_get_id (packs->pdata[i]));

  return ids;
}

/* Writes the overlays of @area, and any others in @named, which may be NULL. */
static void
write_overlays (SafeguardArea *area, char **named, SafeguardJson *json)
{
  g_autoptr (GPtrArray) loaded = list_overlays (area);
  g_autoptr (GPtrArray) ids = g_ptr_array_copy (loaded, NULL, NULL);

  for (char **id = named; id != NULL && *id != NULL; id++)
    if (!g_ptr_array_find_with_equal_func (loaded, *id, g_str_equal, NULL))
      g_ptr_array_add (ids, *id);
  g_ptr_array_add (ids, NULL);
  if (ids->pdata[0] != NULL)
    safeguard_json_add_texts (json, OVERLAYS, (const char *const *)ids->pdata);
}

void
safeguard_transfer_write_overlays (SafeguardArea *area, SafeguardJson *json)
{
  write_overlays (area, NULL, json);
}

static const char *
find_missing_overlay (SafeguardArea *area, const SafeguardNode *map)
{
  const SafeguardNode *ids = safeguard_node_get (map, OVERLAYS);

  SAFEGUARD_NODE_FOREACH (id, ids)
    if (id->kind == SAFEGUARD_NODE_SCALAR
        && safeguard_editions_find (peek_editions (area), id->text) == NULL)
      return id->text;

  return NULL;
}

static gboolean
reject_overlay (const char *id, GError **error)
{
  return safeguard_field_error_with_remedy (
      error, SAFEGUARD_ERROR_MISSING_LAYER, OVERLAYS,
      "Open the new area with that pack too, so that the child keeps their due dates.",
      "the previous council's overlay '%s' is not loaded", id);
}

gboolean
safeguard_transfer_check_overlays (SafeguardArea *area, const SafeguardNode *map, GError **error)
{
  const char *id = find_missing_overlay (area, map);

  return id == NULL || reject_overlay (id, error);
}

/* Only an overlay that the caller has is required. Any other gives a warning in the result. */
static gboolean
check_loaded_overlays (SafeguardArea *from, SafeguardArea *to, GError **error)
{
  g_autoptr (GPtrArray) ids = list_overlays (from);

  for (guint i = 0; i < ids->len; i++)
    if (safeguard_editions_find (peek_editions (to), ids->pdata[i]) == NULL)
      return reject_overlay (ids->pdata[i], error);

  return TRUE;
}

void
safeguard_transfer_warn (SafeguardResult *result, SafeguardEvent *event)
{
  const char *id
      = find_missing_overlay (result->context.area, safeguard_event_peek_payload (event, NULL));

  if (id != NULL)
    safeguard_result_take_safety_warning (
        result,
        g_strdup_printf ("The previous council's own rules ('%s') are not loaded. They may set "
                         "earlier due dates or a higher response, so check with that council.",
                         id));
}

typedef struct
{
  SafeguardArea *from, *to;
  const SafeguardNode *fields;
  char **overlays; /* those that the record names */
} Transfer;

static void
write_fields (gpointer transfer, SafeguardJson *json)
{
  const Transfer *self = transfer;

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "from", safeguard_area_get_id (self->from));
  safeguard_json_add_text (json, "to", safeguard_area_get_id (self->to));
  write_overlays (self->from, self->overlays, json);
  SAFEGUARD_NODE_FOREACH (field, self->fields)
    {
      safeguard_json_set_name (json, field->key);
      safeguard_field_write_value (field, json);
    }
  safeguard_json_end_object (json);
}

static gboolean
check_request (SafeguardArea *area,
               SafeguardAreaRecord *record,
               const SafeguardNode *fields,
               GError **error)
{
  if (!record->kind->can_transfer)
    return safeguard_field_error_with_remedy (
        error, SAFEGUARD_ERROR_UNKNOWN_KIND, "kind",
        record->kind->instead_of_transfer != NULL ? record->kind->instead_of_transfer
                                                  : "Create a new record in the other area.",
        "only a concern can be transferred. This %s record stays in its own area",
        record->kind->name);
  if (g_str_equal (safeguard_area_get_id (area), safeguard_area_get_id (record->area)))
    return safeguard_field_error_with_remedy (
        error, SAFEGUARD_ERROR_WRONG_VALUE, "area", "Use the area that the child has moved to.",
        "the record already belongs to '%s'", safeguard_area_get_id (area));
  for (const char *const *name = (const char *const[]){"from", "to", "id", OVERLAYS, NULL};
       *name != NULL; name++)
    if (safeguard_node_get (fields, *name) != NULL)
      return safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_UNKNOWN_KEY, *name,
                                                "Leave it out.", "the transfer sets this field");

  return safeguard_area_record_check_rows_count (record, error)
         && safeguard_area_record_check_room (record, error);
}

SafeguardAreaRecord *
safeguard_area_transfer_node (SafeguardArea *self,
                              SafeguardAreaRecord *record,
                              const SafeguardNode *fields,
                              GError **error)
{
  SAFEGUARD_HOLD_RECORD (record);
  g_autoptr (SafeguardDocument) all
      = check_request (self, record, fields, error)
            ? safeguard_document_write ("fields", write_fields,
                                        &(Transfer){record->area, self, fields, record->overlays},
                                        error)
            : NULL;

  if (all == NULL || !check_loaded_overlays (record->area, self, error))
    return NULL;

  SafeguardContext context = {.area = self,
                              .at = safeguard_area_get_now (self),
                              .history = safeguard_area_record_peek_history (record)};
  SafeguardEventChange change = {.fields = safeguard_document_get_root (all), .now = context.at};
  g_autoptr (SafeguardFields) table = safeguard_transfer_describe ();
  g_autoptr (SafeguardAreaRecord) moved
      = safeguard_area_record_new (self, record->kind, record->id);

  safeguard_record_take_events (SAFEGUARD_RECORD (moved), SAFEGUARD_RECORD (record));
  safeguard_area_record_make_plain (moved);

  g_autofree char *id = safeguard_area_record_make_event_id (moved);
  g_autoptr (SafeguardEvent) event
      = safeguard_event_draft (NULL, &context, table, &change, NULL, id, error);

  if (event == NULL || !check_date (&context, event, NULL, error))
    return NULL;
  moved->extras = record->extras != NULL ? safeguard_document_ref (record->extras) : NULL;
  safeguard_record_overlays_add (moved, NULL);
  safeguard_record_store (SAFEGUARD_RECORD (moved), event);

  return g_steal_pointer (&moved);
}

/**
 * safeguard_area_transfer:
 * @self: the area that the child has moved to
 * @record: a concern from another area, which does not change
 * @fields: (nullable): `at`, `by`, `reason`, `recorded-by` and your own fields, as an `a{sv}`. A
 *   floating reference is consumed
 * @error: return location for an error
 *
 * Copies a record to this area, and adds the event `transferred`. `at` is when this council was
 * notified, and the default is now. Earlier events keep their old rules and due dates, and the
 * duties on moving in begin.
 *
 * Errors: %SAFEGUARD_ERROR_UNKNOWN_KIND unless @record is a concern; %SAFEGUARD_ERROR_WRONG_VALUE
 * if it is already in this area, or if `at` is in the future or before its last transfer;
 * %SAFEGUARD_ERROR_MISSING_LAYER if this area lacks an overlay that @record was opened with.
 *
 * Returns: (transfer full): the record in this area
 *
 * Since: 1.4
 */
SafeguardAreaRecord *
safeguard_area_transfer (SafeguardArea *self,
                         SafeguardAreaRecord *record,
                         GVariant *fields,
                         GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA (self) && safeguard_area_peek_catalogue (self) != NULL,
                        NULL);
  g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (record) && record->kind != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  g_autoptr (GVariant) owned = fields != NULL ? g_variant_ref_sink (fields) : NULL;
  g_autoptr (SafeguardDocument) read = safeguard_fields_read_variant (owned, error);
  SafeguardAreaRecord *moved
      = read != NULL
            ? safeguard_area_transfer_node (self, record, safeguard_document_get_root (read), error)
            : NULL;

  if (moved == NULL)
    safeguard_error_add_event_danger (error, record, NULL, owned, read);

  return moved;
}
