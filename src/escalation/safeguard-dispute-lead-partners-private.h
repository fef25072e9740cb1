/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Notices for a process that does not lead to the lead safeguarding partners as a user expects. */
#pragma once

#include "safeguard-escalation-private.h"

void safeguard_dispute_ruling_explain_lead_partners (SafeguardDisputeRuling *self,
                                                     SafeguardSummaryParts *out);
