/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Stops an incident's result from saying "no" to a duty whose clock is open. */
#pragma once

#include "safeguard-result-private.h"

/* @incident is the part of @result, or a subject handle's answer for the same input. */
void safeguard_incident_follow_open_duties (SafeguardResult *result,
                                            SafeguardIncidentRuling *incident);
