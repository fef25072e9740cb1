/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides when an incident's timescales start if nobody recorded when the council became aware. */
#pragma once

#include "safeguard-incident-plan-private.h"

/* The date 0 means none. */
static inline SafeguardDayNumber
safeguard_earlier_day (SafeguardDayNumber one, SafeguardDayNumber other)
{
  return one == 0 || other == 0 ? one + other : MIN (one, other);
}

/* The recorded date of awareness, or 0. It picks the rules, so it cannot depend on them. For an
 * entry with no date, it is the first day on which the council seems to have known. */
SafeguardDayNumber safeguard_incident_find_day_of_awareness (const GPtrArray *events);

/* For evaluate(), after safeguard_incident_history_read(). The functions below need it. */
void safeguard_assumed_start_read (SafeguardResult *result);
/* The date by which the council must have known, or 0 if it is recorded or nothing shows it. */
SafeguardDayNumber safeguard_assumed_start_get (SafeguardResult *result);
/* Whether the time for notifying the panel counts from the referral, which is not marked as
 * assumed. */
gboolean safeguard_assumed_start_is_referral (SafeguardResult *result);
/* Whether the date replaces an entry of awareness that was added with no date. */
gboolean safeguard_assumed_start_overrules_tick (SafeguardResult *result);
/* Whether the national panel has been notified. */
gboolean safeguard_assumed_start_is_notified (SafeguardResult *result);
/* An entry of awareness with the date for notifying the panel, for the rules. (transfer full)
 * (nullable) */
SafeguardEvent *safeguard_assumed_start_make_event (SafeguardResult *result);
/* Telling Ofsted of a death does not wait for a suspicion of abuse, so it can count from an earlier
 * date. Call it before safeguard_incident_history_restart(). */
void safeguard_assumed_start_advance_clocks (SafeguardResult *result,
                                             SafeguardStartedClocks *clocks);
/* Says which of @clocks count from that date. Call it before they are used. */
void safeguard_assumed_start_mark_clocks (SafeguardResult *result, SafeguardStartedClocks *clocks);

/* --- safeguard-assumed-start-wording.c */

/* Says so in their items and in the answer. Call it once the items have their wording. */
void safeguard_assumed_start_describe (const SafeguardIncidentPlan *self);
