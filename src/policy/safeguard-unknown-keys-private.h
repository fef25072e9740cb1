/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Rejects a policy if a key that we do not know may hold one of its rules. */
#pragma once

#include "safeguard-issue-private.h"
#include "safeguard-layers-private.h"

/* Adds an error to @log for each of its warnings about such a key. Call it once the rules have been
 * compiled. Other unknown keys stay as warnings. */
void safeguard_unknown_keys_reject (const SafeguardLayers *layers, SafeguardIssueLog *log);
