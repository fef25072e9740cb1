/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-casework-rules-private.h"

/* Returns @node, a layer's version of a rule, with each `{add: ...}` joined to what the lower
 * layers have. The rules own the result. */
const SafeguardNode *safeguard_casework_join_additions (SafeguardCaseworkRules *rules,
                                                        SafeguardCaseworkPart part,
                                                        const SafeguardNode *node);
/* Whether its pack wrote @value, which is a rule or one of its keys, as an addition. */
gboolean safeguard_casework_is_addition (const SafeguardNode *value);
/* The highest layer's value of @key that is not an addition. If there is none, it returns NULL and
 * the key's default still applies. @key is NULL for a rule that is only a condition. */
const SafeguardNode *safeguard_casework_rule_get_base (gconstpointer rule, const char *key);
