/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-diff-private.h"

/* One vocabulary for the facts of both; borrowed. NULL with CONDITION_TOO_LARGE. */
const SafeguardJoinedVocabulary *safeguard_policy_diff_peek_joined (SafeguardPolicyDiff *self,
                                                                    GError **error);
/* The gaps of the first (0) or second (1) policy. Borrowed. */
const SafeguardGaps *safeguard_policy_diff_peek_gaps (SafeguardPolicyDiff *self, guint side);
/* Compares two results, one of which may be NULL. For each side, @unheard has the borrowed ids in
 * the record that its policy does not define. It may be NULL. */
SafeguardPolicyComparison *safeguard_policy_comparison_new (SafeguardPolicyDiff *diff,
                                                            SafeguardRuling *first,
                                                            SafeguardRuling *second,
                                                            GPtrArray *const unheard[2]);
/* Fails with OTHER_POLICY unless it compares the two policies of @diff, in that order. */
gboolean safeguard_policy_comparison_check_policies (SafeguardPolicyComparison *self,
                                                     SafeguardPolicyDiff *diff,
                                                     GError **error);
/* Members of the object that @builder is in; with or without the whole rulings. */
void safeguard_policy_comparison_write (SafeguardPolicyComparison *self,
                                        gboolean with_rulings,
                                        SafeguardJson *builder);
void safeguard_policy_impact_write (SafeguardPolicyImpact *self, SafeguardJson *builder);
/* Before it is shared: sets the whole results whose parts were compared, for JSON. */
void safeguard_policy_comparison_set_results (SafeguardPolicyComparison *self,
                                              SafeguardRuling *const results[2]);
