/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-pack-private.h"
#include "safeguard-request-private.h"

/* @node is the scenario. It takes @issues, which list the unexpected answers. */
SafeguardScenario *safeguard_scenario_new (const SafeguardNode *node, GListModel *issues);
void safeguard_scenario_write (gpointer scenario, SafeguardJson *builder);

/* Runs the scenarios in a text against @pack. If that is NULL, the pack that they name must be in
 * the catalogue. Returns a list of SafeguardScenario, or fails if the text is not a scenarios file.
 * (transfer full) */
GListModel *safeguard_scenarios_run (
    SafeguardDoor *door, const char *name, GBytes *text, SafeguardPack *pack, GError **error);

/* Reports where @found does not match a scenario's @expected. An object needs every expected key, a
 * list the same number of items, and {"$some": [...]} a match for each. @where names @found in
 * messages. */
void safeguard_expectation_compare (const SafeguardNode *expected,
                                    const SafeguardNode *found,
                                    const char *where,
                                    SafeguardIssueLog *log);
