/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warns that an escalation to the lead safeguarding partners was read as another stage. */
#pragma once

#include "safeguard-escalation-private.h"

void safeguard_dispute_ruling_explain_lead_partners (SafeguardDisputeRuling *self,
                                                     SafeguardSummaryParts *out);
