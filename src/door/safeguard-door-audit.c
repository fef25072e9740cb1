/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request type "audit". */
#include "safeguard-stored-input-private.h"

gboolean
safeguard_door_audit (SafeguardRequest *request, SafeguardJson *json, GError **error)
{
  g_auto (SafeguardStoredInput) stored = {NULL};

  if (safeguard_stored_input_from_request (&stored, request))
    return safeguard_stored_input_answer (&stored, request, json, error);

  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_MISSING_KEY, &(SafeguardPlace){.path = "input"},
      "the input is missing, or is not a stored record",
      "Give a saved record of the kind 'audit'. It starts with \"safeguard-record\": 1.");

  safeguard_error_set_issue (error, issue);

  return FALSE;
}
