/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The partners' votes and views in an incident, and what they decide. */
#pragma once

#include "safeguard-result-private.h"

/* Adds the result of each vote to @votes. Returns the last one about notifying, or NULL. A later
 * count of the partners' views replaces it only to make notifying due. (transfer full) */
SafeguardRuling *safeguard_incident_votes_assess (SafeguardResult *result, GPtrArray *votes);
