/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-funding-private.h"

/* A subtotal has no account, so its own money goes to a heading under it. This adds that heading
 * for each contributor and reserve that needs one. Only while @self is being compiled. */
void safeguard_funding_open_subtotals (SafeguardFunding *self);
/* Like safeguard_funding_admit_contributor(), for a reserve. One is added only if the rules name
 * none. */
int safeguard_funding_admit_reserve (SafeguardFunding **self, const char *said, GError **error);
