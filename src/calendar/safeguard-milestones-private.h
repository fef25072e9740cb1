/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-switched-off-private.h"
#include "safeguard-timescale-rule-private.h"

/* Checks timescales that count from another's due date, once all are compiled. @sections has the
 * SafeguardRule for each SafeguardTimescaleRule in @rules. Reports missing and circular references,
 * and returns the remaining rules. One that counts from a SafeguardOffTimescale in @off is kept,
 * but has no start. (transfer full) */
GPtrArray *safeguard_milestones_check (const GArray *sections,
                                       GPtrArray *rules,
                                       const GPtrArray *off,
                                       SafeguardIssueLog *log);
