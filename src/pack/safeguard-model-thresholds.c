/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The model's levels of need are one unit, with their table. */
#include "safeguard-model-private.h"

void
safeguard_model_fit_thresholds (SafeguardModelFit *self)
{
  if (safeguard_model_find_local (self, "thresholds.levels", NULL) != NULL
      || safeguard_model_find_local (self, "thresholds.unnumbered-levels", NULL) != NULL)
    safeguard_model_drop (self, "thresholds");
}
