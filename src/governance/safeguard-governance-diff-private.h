/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-governance-private.h"
#include "safeguard-policy-difference-private.h"

/* Compares membership, quorums and votes. */
void safeguard_governance_diff (SafeguardGovernance *first,
                                SafeguardGovernance *second,
                                SafeguardDifferences *out);
/* Compares the rules for risks, rights, attendance, checklists and workstreams. */
void safeguard_assurance_rules_diff (const SafeguardAssuranceRules *first,
                                     const SafeguardAssuranceRules *second,
                                     SafeguardDifferences *out);
