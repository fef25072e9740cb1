/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-fund-ruling-private.h"

/* The earlier contributor whose name is nearly that of @contributor, or -1. */
int safeguard_funding_find_lookalike (const SafeguardFunding *self, guint contributor);
/* Adds a finding for each misspelt contributor that affects this year's figures or an unpaid
 * promise. */
void safeguard_fund_ruling_add_misspelt (SafeguardFundRuling *self, GPtrArray *out);
