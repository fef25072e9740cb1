/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-result-private.h"

/* Adds a notice for each reason why events of an incident or a dispute had no effect. @used has the
 * ids of the acts that the caller counts even if they are repeated or follow closure. It ends in
 * NULL. */
void safeguard_unused_acts_summarise (SafeguardResult *result,
                                      const char *const *used,
                                      SafeguardSummaryParts *parts);
