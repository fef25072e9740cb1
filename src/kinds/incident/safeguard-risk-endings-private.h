/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lets `immediate-risk-ended` end danger that a fact or a confirmed note reported. */
#pragma once

#include "safeguard-result-private.h"

/* Infers a "no" to danger after each ending that can only mean one child's. Call it before the
 * facts are read. */
void safeguard_risk_endings_infer (SafeguardResult *result);
/* Whether the event at @position of @events, which are in the history's order, is such an ending.
 */
gboolean safeguard_risk_ending_is_for_facts (const GPtrArray *events, guint position);
