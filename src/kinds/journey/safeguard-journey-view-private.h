/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What other modules may call to show a concern as a journey. */
#pragma once

#include "kinds/concern/safeguard-kind-concern-private.h"

/* The latest police protection or emergency protection order. Its date is an expiry, not a deadline
 * for anyone. */
typedef struct
{
  const SafeguardStrand *strand; /* NULL if there was none */
  SafeguardClock *clock;         /* its expiry. Borrowed, or NULL if no source gives one */
  SafeguardMoment ended;         /* has no day while the protection lasts */
  gboolean lost; /* it is over, and nothing on record says where the child has been since */
  const SafeguardCaseEntry *undated; /* an extension whose end is only assumed, or NULL */
} SafeguardProtection;

/* A request's concern owns its view, but a comparison can keep the view for longer. So once the
 * view is made, it must not follow a pointer into the casework. */
struct _SafeguardJourneyRuling
{
  SafeguardRuling parent_instance;

  SafeguardJourneys *journeys;
  char *id;
  GWeakRef concern;       /* for the summary */
  SafeguardResult *owned; /* the same concern, unless that owns the view */
  SafeguardStrands *strands;
  GArray *owed; /* of SafeguardJourneyDuty */
  SafeguardProtection protection;
  GPtrArray *findings;
  GPtrArray *episodes, *levels; /* of SafeguardJourneyEpisode */
  gboolean has_danger;
  gboolean assumes_harm; /* only a note suggests it */
};

/* --- safeguard-journey-concern.c */

/* Adds the journey's events and notes to an empty concern. @rejected is a list of facts that the
 * notes do not mean, or NULL. */
gboolean safeguard_journey_fill_concern (SafeguardJourney *self,
                                         const SafeguardNode *rejected,
                                         SafeguardAreaRecord *record,
                                         GError **error);

/* --- safeguard-journey-ruling.c */

/* @journey is the source of @concern's events, or NULL for a stored concern. */
SafeguardJourneyRuling *safeguard_journey_ruling_new (SafeguardJourneys *journeys,
                                                      SafeguardJourney *journey,
                                                      SafeguardResult *concern);
