/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Assumes when the council became aware of an incident, if neither that date nor a referral is
 * recorded. */
#pragma once

#include "safeguard-incident-plan-private.h"

/* The date 0 means none. */
static inline SafeguardDayNumber
safeguard_earlier_day (SafeguardDayNumber one, SafeguardDayNumber other)
{
  return one == 0 || other == 0 ? one + other : MIN (one, other);
}

/* For evaluate(), after safeguard_incident_history_read(). The functions below need it. */
void safeguard_assumed_start_read (SafeguardResult *result);
/* The date by which the council must have known, or 0 if none is assumed. */
SafeguardDayNumber safeguard_assumed_start_get (SafeguardResult *result);
/* Says which of @clocks count from that date. Call it before they are used. */
void safeguard_assumed_start_mark_clocks (SafeguardResult *result, SafeguardStartedClocks *clocks);

/* --- safeguard-assumed-start-wording.c */

/* Says so in their items and in the answer. Call it once the items have their wording. */
void safeguard_assumed_start_describe (const SafeguardIncidentPlan *self);
