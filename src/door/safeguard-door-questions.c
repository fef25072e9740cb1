/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-interview-private.h"
#include "safeguard-request-private.h"

/* What to ask somebody who writes a pack, and the pack of what was answered so far. */

gboolean
safeguard_door_policy_questions (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const SafeguardNode *answers = safeguard_node_get (request->root, "answers");

  if (safeguard_node_is_map (answers, request->log))
    SAFEGUARD_NODE_FOREACH (answer, answers)
      safeguard_node_as_text (answer, request->log);
  if (!safeguard_request_check (request, error))
    return FALSE;

  safeguard_door_begin_answer (builder);
  safeguard_interview_write (request->catalogue, answers, safeguard_request_get_asked_day (request),
                             builder);
  safeguard_json_end_object (builder);

  return TRUE;
}
