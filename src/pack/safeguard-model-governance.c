/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Each group, quorum and vote is a unit. So are the rules for risks and for attendance. */
#include "safeguard-model-private.h"

void
safeguard_model_fit_governance (SafeguardModelFit *self)
{
  safeguard_model_yield (self, "governance");
}
