/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-way-private.h"

/* The strands of a way while it is made: how one begins and ends, and which of them an event
 * belongs to. */

/* What is going on: the event, and the strand that it names. */
typedef struct
{
  SafeguardWay *way;
  const SafeguardStepEntry *entry;
  SafeguardMoment at;
  const char *label;        /* NULL: it names none */
  const char *under;        /* what begins names the referral that it comes under; or NULL */
  gboolean no_plan;         /* of a conference: it made none */
  gboolean latest;          /* there may have been others of its kind before */
  guint strand;             /* where it was put */
  SafeguardDayNumber begun; /* of what it decides or finishes: the first day; 0: it does neither */
  guint event;              /* its place among the events */
} SafeguardHappening;

/* Goes back through the places of one kind. */
#define SAFEGUARD_FOREACH_OPEN(place, way, kind)                                                   \
  for (guint n_##place = (way)->open[kind]->len, place;                                            \
       n_##place > 0 && (place = g_array_index ((way)->open[kind], guint, n_##place - 1), TRUE);   \
       n_##place--)

void safeguard_strand_free (gpointer strand);
SafeguardStrand *safeguard_way_strand_at (const SafeguardWay *self, guint place);
/* The row of the referral, enquiry, plan or care itself, which began with it. */
SafeguardCaseRow *safeguard_way_own_row (const SafeguardWay *self, guint strand);
/* The first assessment of a strand that is not completed, which it then is; NULL if there is none.
 */
SafeguardCaseRow *safeguard_way_take_assessment (const SafeguardWay *self, guint strand);

guint safeguard_happening_begin (SafeguardHappening *self, SafeguardStrandKind kind, guint parent);
void safeguard_happening_end (SafeguardHappening *self, guint strand);
SafeguardCaseRow *
safeguard_happening_add_row (SafeguardHappening *self, SafeguardCaseKind kind, guint strand);
/* What ends on a day still takes what happens on it. */
gboolean safeguard_happening_is_open (const SafeguardHappening *self,
                                      const SafeguardStrand *strand);
/* The one that is open, of those that the event names; of several the one that began last, which is
 * told. SAFEGUARD_NO_STRAND if there is none. */
guint safeguard_happening_find_open (SafeguardHappening *self, SafeguardStrandKind kind);
/* The same if it has not ended, not even today. */
guint safeguard_happening_find_lasting (SafeguardHappening *self, SafeguardStrandKind kind);
/* The referral that something new comes under: one that is named, or open, or the latest. What
 * begins may have a name of its own. */
guint safeguard_happening_find_referral (SafeguardHappening *self);
/* FALSE if none of the kind is open. */
gboolean safeguard_happening_end_open (SafeguardHappening *self, SafeguardStrandKind kind);
