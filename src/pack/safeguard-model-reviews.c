/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Each step of a review is a unit. */
#include "safeguard-model-private.h"

void
safeguard_model_fit_reviews (SafeguardModelFit *self)
{
  safeguard_model_yield (self, "reviews");
}
