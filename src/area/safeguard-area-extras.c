/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Stores and reads the extra JSON members that an application adds to a record. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include <string.h>

#include "safeguard-document-write-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-event-fields-private.h"

typedef struct
{
  const SafeguardNode *old, *changes;
} Merge;

static void
write_merged (gpointer merge, SafeguardJson *json)
{
  const Merge *self = merge;

  safeguard_json_begin_object (json);
  SAFEGUARD_NODE_FOREACH (value, self->old)
    {
      const SafeguardNode *change = safeguard_node_get (self->changes, value->key);

      if (change == NULL || !safeguard_node_is_nothing (change))
        safeguard_field_write_member (change != NULL ? change : value, json);
    }
  SAFEGUARD_NODE_FOREACH (value, self->changes)
    if (!safeguard_node_is_nothing (value) && safeguard_node_get (self->old, value->key) == NULL)
      safeguard_field_write_member (value, json);
  safeguard_json_end_object (json);
}

static gboolean
check_name (const char *name, GError **error)
{
  if (g_str_equal (name, SAFEGUARD_RECORD_OVERLAYS_KEY))
    return safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_UNKNOWN_KEY, "name",
                                              "Use another name.", "the library sets this member");

  return (g_str_has_prefix (name, "x-") && g_utf8_validate (name, -1, NULL))
         || safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_UNKNOWN_KEY, "name",
                                               "Use a name that starts with 'x-'.",
                                               "you can only set your own members of a record");
}

gboolean
safeguard_area_record_merge_extras (SafeguardAreaRecord *self,
                                    const SafeguardNode *changes,
                                    GError **error)
{
  SAFEGUARD_HOLD_RECORD (self);
  Merge merge = {self->extras != NULL ? safeguard_document_get_root (self->extras) : NULL, changes};

  SAFEGUARD_NODE_FOREACH (value, changes)
    if (!check_name (value->key, error))
      return FALSE;

  g_autoptr (SafeguardDocument) merged
      = safeguard_document_write ("record", write_merged, &merge, error);

  if (merged == NULL)
    return FALSE;
  if (!safeguard_event_check_size (safeguard_document_get_root (merged), NULL))
    return safeguard_field_error (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                                  "together, your own members are over the limit for one event");
  g_clear_pointer (&self->extras, safeguard_document_unref);
  self->extras = g_steal_pointer (&merged);

  return TRUE;
}

/**
 * safeguard_area_record_set_extra:
 * @self: a record
 * @name: the name of your own member, which starts with `x-`
 * @value: (nullable): its value as JSON, or %NULL or "null" to remove the member
 * @error: return location for an error
 *
 * Sets a member that is stored with the record. The revision stays the same. No rule reads it,
 * unless it is the `x-may-be-due` that a sync of a council's tables writes.
 *
 * Errors: %SAFEGUARD_ERROR_UNKNOWN_KEY for any other name; %SAFEGUARD_ERROR_MALFORMED_TEXT;
 * %SAFEGUARD_ERROR_TOO_LARGE if the members together are over the limit for one event.
 *
 * Returns: %TRUE if the member was set
 *
 * Since: 1.4
 */
gboolean
safeguard_area_record_set_extra (SafeguardAreaRecord *self,
                                 const char *name,
                                 const char *value,
                                 GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (self) && name != NULL, FALSE);
  g_return_val_if_fail (error == NULL || *error == NULL, FALSE);

  if (!check_name (name, error)
      || (value != NULL && !safeguard_encoding_check ("value", value, strlen (value), error)))
    return FALSE;

  g_autofree char *text = g_strdup_printf ("[%s]", value != NULL ? value : "null");
  g_autoptr (SafeguardDocument) read = safeguard_document_read ("value", text, strlen (text), NULL);
  const SafeguardNode *list = read != NULL ? safeguard_document_get_root (read) : NULL;

  if (list == NULL || list->n_children != 1)
    return safeguard_field_error (error, SAFEGUARD_ERROR_MALFORMED_TEXT, "value", NULL,
                                  "the value cannot be read as JSON");

  SafeguardNode member = *list->first;

  member.key = name;

  return safeguard_area_record_merge_extras (
      self,
      &(SafeguardNode){
          .kind = SAFEGUARD_NODE_MAP, .document = read, .first = &member, .n_children = 1},
      error);
}

/**
 * safeguard_area_record_find_extra:
 * @self: a record
 * @name: the name of your own member
 *
 * Gets a member that was loaded with the record, or set with [method@AreaRecord.set_extra].
 *
 * Returns: (transfer full) (nullable): its value as JSON, or %NULL if there is no such member
 *
 * Since: 1.4
 */
char *
safeguard_area_record_find_extra (SafeguardAreaRecord *self, const char *name)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (self) && name != NULL, NULL);

  SAFEGUARD_HOLD_RECORD (self);
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();
  const SafeguardNode *value
      = self->extras != NULL ? safeguard_node_get (safeguard_document_get_root (self->extras), name)
                             : NULL;

  if (value == NULL)
    return NULL;
  safeguard_field_write_value (value, json);

  return safeguard_json_to_text (json);
}
