/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-private.h"

/* The same policy, with the model's suggestion for each process or recurring duty that it lacks.
 * (transfer full) */
SafeguardPolicy *safeguard_policy_with_processes (SafeguardPolicy *self, GError **error);
/* The id of the policy's procedure that @name means, or NULL. Borrowed. */
const char *safeguard_policy_find_process (SafeguardPolicy *self, const char *name);
/* As safeguard_policy_compile(), with @unit as a layer above the national packs. Takes @unit, which
 * may be NULL. */
SafeguardPolicy *safeguard_policy_compile_with (SafeguardLayers *layers,
                                                SafeguardPack *unit,
                                                SafeguardIssueLog *log);
/* A process marked `x-outline` has our steps for work that its source only mentions. This removes
 * it if another layer gives it stages, so that the two are not merged. Call it before compiling.
 */
void safeguard_layers_drop_outlines (SafeguardLayers *layers);
/* The pack with the processes that libsafeguard suggests. */
SafeguardPack *safeguard_model_peek_processes (void);
/* Checks that each `adds-to` for a process names an act of the area or of the model. */
void safeguard_layers_check_added_acts (const SafeguardLayers *layers, SafeguardIssueLog *log);
/* Drops each process with `x-outline: until-model`, if @layers have the suggested one. */
void safeguard_layers_yield_to_model (SafeguardLayers *layers);
