/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-unreadable-payload-private.h"

#include "safeguard-document-write-private.h"
#include "safeguard-unparsed-words-private.h"

gboolean
safeguard_event_has_unreadable_payload (SafeguardEvent *event)
{
  if (safeguard_event_peek_payload (event, NULL) != NULL)
    return FALSE;

  g_autofree char *text = g_strstrip (g_strdup (safeguard_event_get_payload (event)));

  return *text != '\0' && g_ascii_strcasecmp (text, "null") != 0;
}

char *
safeguard_event_recover_text (SafeguardEvent *event)
{
  return safeguard_unparsed_dup_values (safeguard_event_get_payload (event));
}

static void
write_recovered (gpointer event, SafeguardJson *json)
{
  g_autofree char *text = safeguard_event_recover_text (event);

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "payload", text);
  safeguard_json_end_object (json);
}

SafeguardDocument *
safeguard_event_recover_fields (SafeguardEvent *event, GError **error)
{
  return safeguard_event_has_unreadable_payload (event)
             ? safeguard_document_write ("payload", write_recovered, event, error)
             : safeguard_document_excerpt ("payload", NULL, NULL);
}
