/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-difference-private.h"
#include "safeguard-policy-private.h"

/* What differences are of, in the order in which a release note tells them. */
typedef struct
{
  const char *room; /* as safeguard_policy_difference_get_room() has it; NULL at the end */
  const char *heading;
} SafeguardDiffPart;

extern const SafeguardDiffPart safeguard_policy_diff_parts[];

/* What they have differently in the room whose rules stand under @section, if any room's do. */
void safeguard_policy_compare_room (SafeguardPolicy *first,
                                    SafeguardPolicy *second,
                                    const char *section,
                                    SafeguardDifferences *out);
/* As the members "first" and "second": "label", "area", "edition", "on", "layers", "digest". */
void safeguard_policy_diff_write_sides (SafeguardPolicyDiff *self, SafeguardJson *builder);
const char *const *safeguard_policy_diff_peek_labels (SafeguardPolicyDiff *self);
/* What the layers say under the keys that no room compares. */
void safeguard_policy_keys_diff (SafeguardLayers *first,
                                 SafeguardLayers *second,
                                 SafeguardDifferences *out);
void safeguard_policy_diff_write (SafeguardPolicyDiff *self, SafeguardJson *builder);
