/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Converts the command's file for a fund: a list of events, or one event per line. */
#include "safeguard-fund-internal.h"

#include <string.h>

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-fund-text-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-request-keys-private.h"

static gboolean
import_part (SafeguardAreaRecord *record, const SafeguardNode *root, GError **error)
{
  const SafeguardNode *list = safeguard_fund_find_list (root);

  if (list == NULL)
    return safeguard_area_record_import (record, root, error);

  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);

  if (list != root)
    safeguard_node_check_keys (root, safeguard_request_fund_keys, log);
  if (safeguard_node_get (root, "entries") != NULL && safeguard_node_get (root, "events") != NULL)
    safeguard_node_complain_with_remedy (root, log, SAFEGUARD_ERROR_DUPLICATE_KEY,
                                         "Put all the events under one of these keys.",
                                         "the fund has both \"entries\" and \"events\"");
  safeguard_node_is_list (list, log);
  if (!safeguard_issue_log_check (log, error)
      || !safeguard_area_record_set_id (record, safeguard_node_say (root, "id"), error))
    return FALSE;
  SAFEGUARD_NODE_FOREACH (event, list)
    if (!safeguard_area_record_import (record, event, error))
      return FALSE;

  return TRUE;
}

/* YAML in brackets is not JSON, so it cannot be read an event at a time. */
static gboolean
import_whole (SafeguardAreaRecord *record, SafeguardFundText *text, GError *failure, GError **error)
{
  const SafeguardTextPart whole = safeguard_fund_text_get_whole (text);
  g_autoptr (SafeguardDocument) document
      = SAFEGUARD_RECORD (record)->events->len == 0
                && g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_MALFORMED_TEXT)
            ? safeguard_fund_text_read (text, &whole, NULL)
            : NULL;

  if (document != NULL)
    return import_part (record, safeguard_document_get_root (document), error);
  g_propagate_error (error, g_error_copy (failure));

  return FALSE;
}

/* The command warns of such a line and leaves it out. A conversion would lose it for good. */
static gboolean
check_complete (SafeguardFundText *text, GError **error)
{
  const GPtrArray *cut = safeguard_fund_text_get_cut (text);

  return cut->len == 0
         || safeguard_field_error_with_remedy (
             error, SAFEGUARD_ERROR_MALFORMED_TEXT, NULL, "Complete the line or remove it.",
             "line %u is incomplete", safeguard_issue_get_line (cut->pdata[0]));
}

gboolean
safeguard_fund_convert (SafeguardAreaRecord *record, const char *json, GError **error)
{
  g_autoptr (GBytes) bytes = g_bytes_new_static (json, strlen (json));
  g_autoptr (SafeguardFundText) text = safeguard_fund_text_new ("record", bytes, error);
  g_autoptr (GError) failure = NULL;

  if (text == NULL)
    return FALSE;
  for (;;)
    {
      SafeguardTextPart part;
      g_autoptr (SafeguardDocument) document = safeguard_fund_text_next (text, &part, &failure);

      if (document == NULL)
        return failure != NULL ? import_whole (record, text, failure, error)
                               : check_complete (text, error);
      if (!import_part (record, safeguard_document_get_root (document), error))
        return FALSE;
    }
}
