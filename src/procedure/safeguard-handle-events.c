/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the danger in a dispute's or review's events, for the errors of a subject handle. */
#include "safeguard-handle-events-private.h"

SafeguardAnswer
safeguard_procedure_read_danger (const SafeguardProcedure *self, const char *type)
{
  const SafeguardActRule *act
      = type != NULL ? safeguard_procedure_peek_meant_act (self, type) : NULL;

  if (act != NULL && act->role == SAFEGUARD_ACT_RISK)
    return SAFEGUARD_ANSWER_YES;
  if (act != NULL && act->role == SAFEGUARD_ACT_RISK_ENDS)
    return SAFEGUARD_ANSWER_NO;

  return SAFEGUARD_ANSWER_UNDETERMINED;
}
