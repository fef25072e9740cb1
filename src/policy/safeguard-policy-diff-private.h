/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-difference-private.h"
#include "safeguard-policy-private.h"

/* The subjects of differences, in the order of a release note. */
typedef struct
{
  const char *room; /* as safeguard_policy_difference_get_room() has it; NULL at the end */
  const char *heading;
} SafeguardDiffPart;

extern const SafeguardDiffPart safeguard_policy_diff_parts[];

/* Compares the rules of the module that reads @section, if there is one. */
void safeguard_policy_compare_room (SafeguardPolicy *first,
                                    SafeguardPolicy *second,
                                    const char *section,
                                    SafeguardDifferences *out);
/* As the members "first" and "second": "label", "area", "edition", "on", "layers", "digest". */
void safeguard_policy_diff_write_sides (SafeguardPolicyDiff *self, SafeguardJson *builder);
const char *const *safeguard_policy_diff_peek_labels (SafeguardPolicyDiff *self);
void safeguard_policy_casework_diff (SafeguardLayers *const sides[2], SafeguardDifferences *out);
/* Compares the keys that no module compares. */
void safeguard_policy_keys_diff (SafeguardLayers *first,
                                 SafeguardLayers *second,
                                 SafeguardDifferences *out);
void safeguard_policy_diff_write (SafeguardPolicyDiff *self, SafeguardJson *builder);
