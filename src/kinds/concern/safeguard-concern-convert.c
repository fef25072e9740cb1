/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Converts the file that the command `assess` reads. */
#include "safeguard-concern-internal.h"

#include <string.h>

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "kinds/common/safeguard-simple-file-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-request-keys-private.h"

typedef struct
{
  const SafeguardNode *node;
  const char *ignored;
} Judgement;

static void
write_judgement (gpointer item, SafeguardJson *json)
{
  const Judgement *self = item;

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "type", SAFEGUARD_EVENT_JUDGEMENT);
  SAFEGUARD_NODE_FOREACH (value, self->node)
    if (g_strcmp0 (value->key, self->ignored) != 0)
      {
        safeguard_json_set_name (json, strcmp (value->key, "when") == 0 ? "at" : value->key);
        safeguard_field_write_value (value, json);
      }
  safeguard_json_end_object (json);
}

gboolean
safeguard_file_import_judgement (SafeguardAreaRecord *record,
                                 const SafeguardNode *judgement,
                                 const char *ignored,
                                 GError **error)
{
  return safeguard_area_record_import_written (record, write_judgement,
                                               &(Judgement){judgement, ignored}, error);
}

/* Sets @date if the file has one. */
static gboolean
check_file (const SafeguardNode *file, SafeguardMoment *date, GError **error)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  const SafeguardNode *judgements = safeguard_node_get (file, "judgements");

  safeguard_node_as_moment (safeguard_node_get (file, "date"), log, date);
  safeguard_node_is_map (safeguard_node_get (file, "events"), log);
  if (safeguard_node_is_list (judgements, log))
    SAFEGUARD_NODE_FOREACH (judgement, judgements)
      if (safeguard_node_check_keys (judgement, safeguard_request_judgement_keys, log))
        safeguard_node_require (judgement, "when", log);

  return safeguard_issue_log_check (log, error);
}

gboolean
safeguard_concern_convert (SafeguardAreaRecord *record, const char *text, GError **error)
{
  g_autoptr (SafeguardDocument) document
      = safeguard_acts_read_file (record, text, safeguard_request_contact_keys, error);
  const SafeguardNode *file = document != NULL ? safeguard_document_get_root (document) : NULL;
  SafeguardMoment date = safeguard_moment_from_day (safeguard_area_get_now (record->area).day);

  if (file == NULL || !check_file (file, &date, error))
    return FALSE;

  const SafeguardNode *events = safeguard_node_get (file, "events");
  const SafeguardNode *judgements = safeguard_node_get (file, "judgements");

  if (!safeguard_case_events_convert (record, file, date, error))
    return FALSE;
  SAFEGUARD_NODE_FOREACH (event, events)
    if (!safeguard_file_import_date (record, event->key, event, error))
      return FALSE;
  SAFEGUARD_NODE_FOREACH (judgement, judgements)
    if (!safeguard_file_import_judgement (record, judgement, NULL, error))
      return FALSE;

  return TRUE;
}
