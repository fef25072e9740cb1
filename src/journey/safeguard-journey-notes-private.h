/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-journey-steps-private.h"
#include "safeguard-notes-private.h"
#include "safeguard-moment-private.h"

/* Events in people's own words. They suggest signs of harm, and are kept apart from the recorded
 * events until an event with the fact's id confirms them. */
typedef struct _SafeguardJourneyNotes SafeguardJourneyNotes;

SafeguardJourneyNotes *safeguard_journey_notes_copy (const SafeguardJourneyNotes *self);
void safeguard_journey_notes_free (SafeguardJourneyNotes *self);

/* Adds what @words suggest happened @at. @named is a sign of harm that they are already known to
 * suggest, or NULL. Returns what the reader found, of SafeguardTaken, or NULL if they suggest no
 * harm. (transfer full) */
GPtrArray *safeguard_journey_add_words (SafeguardJourney *self,
                                        const char *words,
                                        const SafeguardStepEntry *named,
                                        const SafeguardMoment *at);
/* Records a fact of the policy that has no event of its own. Returns FALSE unless @id is the id of
 * a sign of harm, or of a fact that earlier words suggest. */
gboolean
safeguard_journey_add_fact (SafeguardJourney *self, const char *id, const SafeguardMoment *at);
/* Returns FALSE with UNKNOWN_FACT if the policy has no such fact. */
gboolean
safeguard_journey_reject_suggestion (SafeguardJourney *self, const char *fact, GError **error);

/* All the notes, settled. Returns NULL if there are none. (transfer full) */
SafeguardNotes *safeguard_journey_settle_notes (SafeguardJourney *self);
