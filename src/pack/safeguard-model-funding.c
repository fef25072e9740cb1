/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The model's fund is one unit. */
#include "safeguard-model-private.h"

void
safeguard_model_fit_funding (SafeguardModelFit *self)
{
  safeguard_model_yield (self, "funding");
}
