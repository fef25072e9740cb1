/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads and converts a meeting's simple file. */
#include "safeguard-meeting-internal.h"

#include <string.h>

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "kinds/common/safeguard-simple-file-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-request-keys-private.h"

typedef struct
{
  const char *type;
  const char *at;
  const SafeguardNode *fields;
  GHashTable *skipped;
} OldEntry;

static gboolean
is_kept (const OldEntry *self, const SafeguardNode *node)
{
  return self->skipped == NULL || !g_hash_table_contains (self->skipped, node);
}

static gboolean
is_empty (const OldEntry *self, const SafeguardNode *list)
{
  SAFEGUARD_NODE_FOREACH (entry, list)
    if (is_kept (self, entry))
      return FALSE;

  return TRUE;
}

static void
write_entry (gpointer item, SafeguardJson *json)
{
  static const char *const not_fields[] = {"at", "present", "events", "items", NULL};
  const OldEntry *self = item;
  const char *at = safeguard_node_say (self->fields, "at");
  const SafeguardNode *present = safeguard_node_get (self->fields, "present");

  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "type", self->type);
  safeguard_json_add_text (json, "at", at != NULL ? at : self->at);
  SAFEGUARD_NODE_FOREACH (value, self->fields)
    if (!g_strv_contains (not_fields, value->key) && is_kept (self, value))
      {
        safeguard_json_set_name (json, strcmp (value->key, "id") == 0 ? "item" : value->key);
        safeguard_field_write_value (value, json);
      }
  if (present != NULL && is_empty (self, present))
    safeguard_json_add_boolean (json, SAFEGUARD_FIELD_NOBODY_ATTENDED, TRUE);
  safeguard_json_end_object (json);
}

/* @list may be NULL. */
static gboolean
import_list (SafeguardAreaRecord *record,
             const SafeguardNode *list,
             const char *type,
             const OldEntry *head,
             GError **error)
{
  SAFEGUARD_NODE_FOREACH (entry, list)
    if (is_kept (head, entry)
        && !safeguard_area_record_import_written (
            record, write_entry, &(OldEntry){type, head->at, entry, head->skipped}, error))
      return FALSE;

  return TRUE;
}

gboolean
safeguard_meeting_import (SafeguardAreaRecord *record,
                          const SafeguardNode *root,
                          GHashTable *skipped,
                          GError **error)
{
  OldEntry head = {"opened", safeguard_node_say (root, "at"), root, skipped};

  return safeguard_area_record_import_written (record, write_entry, &head, error)
         && import_list (record, safeguard_node_get (root, "present"), "attended", &head, error)
         && import_list (record, safeguard_node_get (root, "items"), "item", &head, error);
}

static gboolean
read_attendee (SafeguardFileReader *self, const SafeguardNode *entry, GError **error)
{
  if (safeguard_node_check_keys (entry, safeguard_request_attendee_keys, self->log)
      && self->checked == NULL)
    safeguard_node_require_text (entry, "person", self->log);
  if (!safeguard_issue_log_check (self->log, error))
    return FALSE;
  if (self->checked == NULL || safeguard_meeting_read_attendee (self->checked, entry, error))
    return TRUE;

  gboolean is_seat = g_error_matches (*error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_SEAT);
  gboolean is_agency = g_error_matches (*error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_ACTOR);
  const SafeguardNode *field = safeguard_node_get (entry, is_seat     ? "for"
                                                          : is_agency ? "agency"
                                                                      : "person");

  if (self->skipped != NULL)
    g_hash_table_add (self->skipped, (gpointer)(is_seat ? field : entry));

  /* A result can name the agency or the seat, but never the person. */
  gboolean can_be_named = field != NULL && (is_seat || is_agency);

  return self->recover (self->data, field != NULL ? field : entry,
                        can_be_named ? field->text : "an attendee", error);
}

gboolean
safeguard_meeting_read_file (SafeguardFileReader *self, const SafeguardNode *file, GError **error)
{
  const char *body = NULL, *at = NULL;

  if (safeguard_node_check_keys (file, safeguard_request_meeting_keys, self->log))
    {
      body = safeguard_node_require_text (file, "body", self->log);
      at = safeguard_node_require_text (file, "at", self->log);
    }
  if (!safeguard_issue_log_check (self->log, error))
    return FALSE;
  if (self->governance != NULL
      && (self->checked = safeguard_meeting_new (self->governance, body, at, error)) == NULL)
    return self->recover (self->data, safeguard_node_get (file, "body"), NULL, error);
  if (safeguard_node_is_list (safeguard_node_require (file, "present", self->log), self->log))
    SAFEGUARD_NODE_FOREACH (entry, safeguard_node_get (file, "present"))
      if (!read_attendee (self, entry, error))
        return FALSE;

  return safeguard_issue_log_check (self->log, error);
}

gboolean
safeguard_meeting_read_items (SafeguardFileReader *self, const SafeguardNode *file, GError **error)
{
  if (safeguard_node_is_list (safeguard_node_get (file, "items"), self->log))
    SAFEGUARD_NODE_FOREACH (item, safeguard_node_get (file, "items"))
      {
        if (!safeguard_node_check_keys (item, safeguard_request_item_keys, self->log))
          break;

        const char *id = safeguard_node_require_text (item, "id", self->log);

        if (self->checked == NULL)
          continue;

        const char *at = safeguard_node_as_text (safeguard_node_get (item, "at"), self->log);

        if (!safeguard_issue_log_check (self->log, error))
          return FALSE;
        if (!safeguard_meeting_add_item (self->checked, id, at, error))
          return self->recover (self->data, safeguard_node_get (item, at != NULL ? "at" : "id"),
                                NULL, error);
      }

  return safeguard_issue_log_check (self->log, error);
}

static gboolean
import_vote_or_meeting (SafeguardAreaRecord *record,
                        SafeguardFileReader *reader,
                        const SafeguardNode *root,
                        GError **error)
{
  gboolean is_vote
      = safeguard_node_get (root, "decision") != NULL || safeguard_node_get (root, "votes") != NULL;

  if (is_vote)
    return safeguard_vote_event_import (record, root, NULL,
                                        safeguard_area_get_now (record->area).day, error);

  return safeguard_meeting_read_file (reader, root, error)
         && safeguard_meeting_read_items (reader, root, error)
         && safeguard_meeting_import (record, root, NULL, error);
}

gboolean
safeguard_meeting_convert (SafeguardAreaRecord *record, const char *text, GError **error)
{
  g_autoptr (SafeguardDocument) document
      = safeguard_document_read_record ("record", text, strlen (text), error);
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  SafeguardFileReader reader = {.log = log};

  if (document == NULL)
    return FALSE;

  const SafeguardNode *root = safeguard_document_get_root (document);
  const SafeguardNode *events = safeguard_node_get (root, "events");

  safeguard_node_is_list (events, log);
  if (!safeguard_issue_log_check (log, error)
      || !import_vote_or_meeting (record, &reader, root, error))
    return FALSE;
  SAFEGUARD_NODE_FOREACH (event, events)
    if (!safeguard_area_record_import (record, event, error))
      return FALSE;

  return TRUE;
}
