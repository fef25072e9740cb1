/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recognises a stage that an area adds to the start of a review, such as a local referral. */
#pragma once

#include "safeguard-procedure-private.h"

/* Whether @stage is a way from a review's first stage to a national one. It is listed last, but the
 * review has got no further. @stage may be SAFEGUARD_NO_STAGE. */
gboolean safeguard_procedure_is_side_stage (const SafeguardProcedure *self, int stage);
