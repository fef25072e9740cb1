/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request type "form": the questions about a concern or an incident, with the answers so
 * far. */
#include "area/safeguard-result-private.h"
#include "safeguard-form-private.h"
#include "safeguard-record-kinds-private.h"
#include "safeguard-stored-input-private.h"

static gboolean
write_form (SafeguardPolicy *policy,
            SafeguardRuling *ruling,
            SafeguardJson *builder,
            GError **error)
{
  g_autoptr (GDateTime) at = safeguard_moment_to_clock (&ruling->at);
  g_autoptr (SafeguardForm) form = safeguard_form_new_of_ruling (policy, ruling, at, error);

  if (form == NULL)
    return FALSE;
  safeguard_door_begin_answer_of (policy, builder);
  safeguard_form_write (form, builder);
  safeguard_ruling_write_suggestions (ruling, builder);
  safeguard_json_end_object (builder);

  return TRUE;
}

gboolean
safeguard_door_form (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  static const char *const abouts[] = {"contact", "incident", NULL};
  static const char *const records[] = {"assess", "incident"}; /* the request type for each */
  const SafeguardNode *about = safeguard_node_require (request->root, "about", request->log);
  int chosen = about != NULL ? safeguard_node_as_choice (about, abouts, request->log) : -1;

  /* An invalid choice has been reported. */
  if (!safeguard_request_check (request, error) || chosen < 0)
    return FALSE;

  const SafeguardRecordKind *kind = safeguard_record_kind_get (records[chosen]);
  g_auto (SafeguardStoredInput) stored = {NULL};

  if (safeguard_stored_input_from_request (&stored, request))
    {
      g_autoptr (SafeguardResult) result
          = safeguard_stored_input_evaluate_as (&stored, request, kind->name, error);

      return result != NULL
             && write_form (result->context.policy, SAFEGUARD_RULING (result), builder, error);
    }
  request->spares = request->leaves_out && kind->spares;
  if (!safeguard_request_read_input (request, kind->keys, error))
    return FALSE;

  g_autoptr (GDateTime) at = safeguard_moment_to_clock (&request->at);
  SafeguardSubject subject = {.request = request,
                              .record = request->input,
                              .question = request->root,
                              .policy = NULL,
                              .at = at};
  g_autoptr (SafeguardRuling) ruling = safeguard_subject_judge (&subject, kind, error);
  g_autoptr (SafeguardPolicy) policy = subject.policy;

  if (ruling == NULL)
    {
      safeguard_request_place (request, "policy", error);
      return FALSE;
    }

  return write_form (policy, ruling, builder, error);
}
