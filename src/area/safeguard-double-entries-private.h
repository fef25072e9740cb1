/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-result-private.h"

/* Adds a notice if the same payment or referral was entered twice in a row. */
void safeguard_double_entries_add_notice (const SafeguardContext *context,
                                          SafeguardSummaryParts *parts);
