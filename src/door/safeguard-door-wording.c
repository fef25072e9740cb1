/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request type "policy-wording", which gives the wording of a document. */
#include "safeguard-answer-summary-private.h"

#include "safeguard-wording-private.h"

gboolean
safeguard_door_policy_wording (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const char *name = safeguard_node_require_text (request->root, "name", request->log);

  if (!safeguard_request_check (request, error))
    return FALSE;

  g_autofree char *yaml = safeguard_wording_to_yaml (name, error);

  if (yaml == NULL)
    return FALSE;
  safeguard_door_begin_answer (builder);
  safeguard_json_add_text (builder, "name", name);
  safeguard_json_add_text (builder, "yaml", yaml);
  safeguard_answer_summary_printf (request, builder, "%s",
                                   "Copy the lines that you want to change into an overlay.");
  safeguard_json_end_object (builder);

  return TRUE;
}
