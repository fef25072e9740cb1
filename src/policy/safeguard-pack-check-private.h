/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-private.h"

/* Adds the names of the sections that have a module's rules. They are borrowed. */
void safeguard_policy_add_room_sections (GPtrArray *names);

/* Checks of a pack against its lower layers, in addition to each module's own checks. */

/* Reports duties that no event meets, and starts with a missing event. */
void safeguard_pack_check_clocks (SafeguardLayers *layers, SafeguardIssueLog *log);
/* Steps of a stage that does not exist, and steps or stages that are due in an impossible order.
 * @procedures: of const SafeguardProcedure. */
void safeguard_pack_check_steps (const SafeguardLayers *layers,
                                 SafeguardTimescales *timescales,
                                 const GPtrArray *procedures,
                                 SafeguardIssueLog *log);
/* Reports the highest layer's gaps that are undeclared, have the wrong readings or name an unknown
 * place. */
void safeguard_pack_check_gaps (SafeguardLayers *layers, SafeguardIssueLog *log);
/* Reports unknown actors, groups and members in keys that no module looks up. */
void safeguard_pack_check_names (SafeguardLayers *layers, SafeguardIssueLog *log);
/* Reports answers to gaps that cannot be applied to the rules. @root is the pack's, and @layers
 * must have no errors. */
void safeguard_pack_check_answers (const SafeguardNode *root,
                                   SafeguardLayers *layers,
                                   SafeguardIssueLog *log);
/* Reports a name that is used once and is close to another, since these names have no list to
 * check. The acts of @procedures (const SafeguardProcedures) count as events. */
void safeguard_pack_check_alike (SafeguardLayers *layers,
                                 const GPtrArray *procedures,
                                 SafeguardIssueLog *log);
/* Reports unread sources, unfilled entries, dates beyond the published holidays of @layers and
 * facts with no source. @root is the pack's. */
void safeguard_pack_check_texts (const SafeguardNode *root,
                                 SafeguardLayers *layers,
                                 SafeguardIssueLog *log);
