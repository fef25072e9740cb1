/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-casework-private.h"
#include "safeguard-result-private.h"
#include "safeguard-thresholds-private.h"

/* A concern that has been transferred. For any other, these do nothing or return NULL. */

/* Finds the rules of the earlier councils. Call it before the others. */
void safeguard_moves_read (SafeguardResult *result);
/* The rules of the earlier council that accepted @event, or NULL. Borrowed. */
SafeguardThresholds *safeguard_moves_find_rules (SafeguardResult *result, SafeguardEvent *event);
/* The fields of an event that only an earlier council has, or NULL. (transfer full) */
SafeguardFields *safeguard_moves_describe (const SafeguardContext *context, const char *type);
/* Rules that also have the earlier councils' own timescales, or NULL. (transfer full) */
SafeguardCaseworkRules *safeguard_moves_extend_rules (SafeguardResult *result,
                                                      SafeguardThresholds *thresholds);
/* Leaves one SafeguardCaseEntry for each move in @entries, which are in the order of entry. */
void safeguard_moves_join_departures (SafeguardResult *result,
                                      const SafeguardCaseworkRules *rules,
                                      GPtrArray *entries);
