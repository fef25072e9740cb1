/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Events that the rules infer from an entry. Nobody entered them, so no document may print one. */
#include "safeguard-area-internal.h"

#include "safeguard-event-fields-private.h"
#include "safeguard-json-private.h"

/* (transfer full) */
static char *
write_payload (SafeguardEvent *entry, const SafeguardInference *inference)
{
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();

  safeguard_json_begin_object (json);
  if (inference->field != NULL)
    safeguard_json_add_text (json, inference->field, inference->value);
  if (inference->child != NULL)
    safeguard_json_add_text (json, "child", inference->child);
  if (inference->keeps_fields)
    SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (entry, NULL))
      if (g_strcmp0 (value->key, inference->field) != 0)
        safeguard_field_write_member (value, json);
  safeguard_json_end_object (json);

  return safeguard_json_to_text (json);
}

SafeguardEvent *
safeguard_history_infer (SafeguardHistory *self, guint position, SafeguardInference inference)
{
  SafeguardEvent *entry = safeguard_history_get_events (self)->pdata[position];
  g_autofree char *payload = write_payload (entry, &inference);
  SafeguardEventParts parts = {.type = inference.type,
                               .when = *safeguard_event_peek_moment (entry),
                               .id = safeguard_event_get_id (entry),
                               .recorded = safeguard_event_get_recorded (entry),
                               .payload = payload,
                               .source = entry};
  SafeguardEvent *inferred = safeguard_event_make (&parts, NULL);

  if (inference.keeps_entry)
    safeguard_history_insert (self, position + 1, inferred);
  else
    safeguard_history_replace (self, position, inferred);

  return inferred;
}

gboolean
safeguard_history_has_source (SafeguardHistory *self, SafeguardEvent *event)
{
  SafeguardEvent *source = safeguard_event_peek_source (event);

  return source != NULL && safeguard_history_find (self, safeguard_event_get_id (event)) == source;
}
