/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-way-private.h"

/* Starts and ends strands while a way is being built, and finds the strand for each event. */

/* The event that is being applied, and the strand that it names. */
typedef struct
{
  SafeguardWay *way;
  const SafeguardStepEntry *entry;
  SafeguardMoment at;
  const char *label;        /* or NULL */
  const char *under;        /* the referral that a new strand belongs to, or NULL */
  gboolean no_plan;         /* the conference made no plan */
  gboolean latest;          /* there may have been others of its kind before */
  guint strand;             /* the strand that it was assigned to */
  SafeguardDayNumber begun; /* the start of the work that it decides or finishes, or 0 */
  guint event;              /* the event's index */
} SafeguardHappening;

/* Loops backwards over the strand indexes of one kind. */
#define SAFEGUARD_FOREACH_OPEN(place, way, kind)                                                   \
  for (guint n_##place = (way)->open[kind]->len, place;                                            \
       n_##place > 0 && (place = g_array_index ((way)->open[kind], guint, n_##place - 1), TRUE);   \
       n_##place--)

void safeguard_strand_free (gpointer strand);
SafeguardStrand *safeguard_way_strand_at (const SafeguardWay *self, guint place);
/* The row that was added when the referral, enquiry, plan or care began. */
SafeguardCaseRow *safeguard_way_own_row (const SafeguardWay *self, guint strand);
/* Takes a strand's first unfinished assessment, for the caller to complete. Returns NULL if there
 * is none. */
SafeguardCaseRow *safeguard_way_take_assessment (const SafeguardWay *self, guint strand);

guint safeguard_happening_begin (SafeguardHappening *self, SafeguardStrandKind kind, guint parent);
void safeguard_happening_end (SafeguardHappening *self, guint strand);
SafeguardCaseRow *
safeguard_happening_add_row (SafeguardHappening *self, SafeguardCaseKind kind, guint strand);
/* A strand still accepts events on the day that it ends. */
gboolean safeguard_happening_is_open (const SafeguardHappening *self,
                                      const SafeguardStrand *strand);
/* Finds the open strand that the event names, or SAFEGUARD_NO_STRAND. If there are several, it
 * picks the latest and reports the guess. */
guint safeguard_happening_find_open (SafeguardHappening *self, SafeguardStrandKind kind);
/* The same, but excludes a strand that ended on the event's date. */
guint safeguard_happening_find_lasting (SafeguardHappening *self, SafeguardStrandKind kind);
/* The referral for a new strand: the named one, an open one, or otherwise the latest. The event's
 * label may name the new strand itself. */
guint safeguard_happening_find_referral (SafeguardHappening *self);
/* Returns FALSE if no strand of that kind is open. */
gboolean safeguard_happening_end_open (SafeguardHappening *self, SafeguardStrandKind kind);
