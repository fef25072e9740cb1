/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Says which process a record follows, and what that process is about. */
#include "safeguard-kind-process-private.h"

#include "area/safeguard-result-private.h"
#include "safeguard-proceeding-private.h"

static const SafeguardProcedure *
find_procedure (SafeguardResult *result)
{
  const SafeguardProceedingRuling *ruling
      = safeguard_result_find_part (result, SAFEGUARD_TYPE_WORKSTREAM_RULING);

  return ruling != NULL ? ruling->procedure : NULL;
}

gboolean
safeguard_stored_process_is_about (SafeguardResult *result, const char *subject)
{
  const SafeguardProcedure *procedure = find_procedure (result);

  if (procedure == NULL)
    return FALSE;

  g_autofree char *path = g_strconcat ("governance.procedures.",
                                       safeguard_procedure_get_id (procedure), ".about", NULL);
  const SafeguardNode *about
      = safeguard_layers_get (safeguard_procedure_peek_layers (procedure), path, NULL);

  return about != NULL && g_strcmp0 (about->text, subject) == 0;
}

const char *
safeguard_stored_process_get_id (SafeguardResult *result)
{
  const SafeguardProcedure *procedure = find_procedure (result);

  return procedure != NULL ? safeguard_procedure_get_id (procedure) : NULL;
}
