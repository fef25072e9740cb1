/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds whether the entries on an incident's record show that the other partners know about it. */
#pragma once

#include "safeguard-incident-plan-private.h"

/* Whether each partner other than the council has made an entry, or has been asked for a return. */
gboolean safeguard_incident_involves_other_partners (const SafeguardIncidentPlan *self);
