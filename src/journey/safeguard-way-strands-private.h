/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-way-private.h"

/* Starts and ends strands while a pathway is being built, and finds the strand for each event. */

/* The event that is being applied, and the strand that it names. */
typedef struct
{
  SafeguardPathway *way;
  const SafeguardStepEntry *entry;
  SafeguardMoment at;
  const char *label;        /* or NULL */
  const char *under;        /* the referral that a new strand belongs to, or NULL */
  gboolean no_plan;         /* the conference made no plan */
  gboolean latest;          /* there may have been others of its kind before */
  guint strand;             /* the strand that it was assigned to */
  SafeguardDayNumber begun; /* the start of the work that it decides or finishes, or 0 */
  guint event;              /* the event's index */
} SafeguardEventContext;

/* Loops backwards over the indexes of the open strands of one kind. The body may end its strand. */
#define SAFEGUARD_FOREACH_OPEN(place, way, kind)                                                   \
  for (guint place, before_##place = safeguard_strand_link_get_place ((way)->open[kind].tail);     \
       (place = before_##place) != SAFEGUARD_NO_STRAND                                             \
       && (before_##place = safeguard_strand_link_get_place (                                      \
               safeguard_pathway_strand_at (way, place)->link.prev),                               \
          TRUE);)

static inline guint
safeguard_strand_link_get_place (const GList *link)
{
  return link != NULL ? GPOINTER_TO_UINT (link->data) : SAFEGUARD_NO_STRAND;
}

void safeguard_strand_free (gpointer strand);
SafeguardStrand *safeguard_pathway_strand_at (const SafeguardPathway *self, guint place);
/* The row that was added when the referral, enquiry, plan or care began. */
SafeguardCaseRow *safeguard_pathway_own_row (const SafeguardPathway *self, guint strand);
/* Takes a strand's first unfinished assessment, for the caller to complete. Returns NULL if there
 * is none. */
SafeguardCaseRow *safeguard_pathway_take_assessment (const SafeguardPathway *self, guint strand);

guint
safeguard_event_context_begin (SafeguardEventContext *self, SafeguardStrandKind kind, guint parent);
void safeguard_event_context_end (SafeguardEventContext *self, guint strand);
/* Records that an open strand never existed. */
void safeguard_pathway_drop (SafeguardPathway *self, guint strand);
SafeguardCaseRow *
safeguard_event_context_add_row (SafeguardEventContext *self, SafeguardCaseKind kind, guint strand);
/* Finds the open strand that the event names, or SAFEGUARD_NO_STRAND. If there are several, it
 * picks the latest and reports the guess. A strand still accepts events on the day that it ends. */
guint safeguard_event_context_find_open (SafeguardEventContext *self, SafeguardStrandKind kind);
/* The same, but excludes a strand that ended on the event's date. */
guint safeguard_event_context_find_lasting (SafeguardEventContext *self, SafeguardStrandKind kind);
/* The referral for a new strand: the named one, an open one, or otherwise the latest. The event's
 * label may name the new strand itself. */
guint safeguard_event_context_find_referral (SafeguardEventContext *self);
/* Returns FALSE if no strand of that kind is open. */
gboolean safeguard_event_context_end_open (SafeguardEventContext *self, SafeguardStrandKind kind);
