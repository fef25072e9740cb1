/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds entries that describe a child but give no id, in an incident whose other entries do. */
#pragma once

#include "safeguard-incident-plan-private.h"

/* The first such entry, or NULL. Nothing shows whether it is about one of the named children. */
SafeguardEvent *safeguard_unnamed_child_find (SafeguardResult *result);
/* Whether there is one, and nobody has said that it is about a different child. */
gboolean safeguard_unnamed_child_is_in_doubt (SafeguardResult *result);
/* Adds a routine task that asks. */
void safeguard_unnamed_child_propose (const SafeguardIncidentPlan *self);
