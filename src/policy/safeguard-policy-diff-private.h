/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-difference-private.h"
#include "safeguard-policy-private.h"

/* As the members "first" and "second": "label", "area", "edition", "on", "layers", "digest". */
void safeguard_policy_diff_write_sides (SafeguardPolicyDiff *self, SafeguardJson *builder);
const char *const *safeguard_policy_diff_peek_labels (SafeguardPolicyDiff *self);
/* What the layers say under the keys that no room compares. */
void safeguard_policy_keys_diff (SafeguardLayers *first,
                                 SafeguardLayers *second,
                                 SafeguardDifferences *out);
void safeguard_policy_diff_write (SafeguardPolicyDiff *self, SafeguardJson *builder);
