/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Each escalation process is a unit. */
#include "safeguard-model-private.h"

void
safeguard_model_fit_escalation (SafeguardModelFit *self)
{
  safeguard_model_yield (self, "escalation");
}
