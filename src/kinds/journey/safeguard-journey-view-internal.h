/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the files of this folder share. No other module includes it. */
#pragma once

#include "safeguard-journey-private.h"
#include "safeguard-journey-view-private.h"

/* A journey's result is a view of an evaluated concern. Nothing here decides what is due. */

#define SAFEGUARD_TIMESCALE_PROTECTED "enquiries-in-protection"

typedef struct
{
  SafeguardClock *clock;
  const SafeguardStrand *strand; /* or NULL */
  const char *question; /* the code of a finding about what the record does not say, or NULL */
  int place;            /* its index in the result's clocks, or -1 if it is not one of them */
  gboolean is_next;
  gboolean missed; /* it was not done in time, and no longer applies */
} SafeguardJourneyDuty;

/* The reports of harm that nobody has answered. */
typedef struct
{
  const SafeguardWorry *danger, *sign, *standing; /* the first of each, or NULL */
  SafeguardDayNumber first, last;                 /* or 0 */
} SafeguardJourneyHarm;

struct _SafeguardJourneyRulingClass
{
  SafeguardRulingClass parent_class;
};

/* --- safeguard-journey-duties.c */

/* Lists each SafeguardJourneyDuty in order of its start. (transfer full) */
GArray *safeguard_journey_list_duties (const SafeguardStrands *strands,
                                       const SafeguardJourney *journey,
                                       gboolean has_time);

/* --- safeguard-journey-protection.c */

/* Also ends each expired protection on its last day. */
SafeguardProtection safeguard_journey_find_protection (const SafeguardStrands *strands,
                                                       const GArray *owed);
/* @unasked means that no enquiry is recorded. */
void safeguard_protection_add_findings (const SafeguardProtection *self,
                                        gboolean unasked,
                                        GPtrArray *out);
void safeguard_protection_write (const SafeguardProtection *self, SafeguardJson *builder);

/* --- safeguard-journey-harm.c */

SafeguardJourneyHarm safeguard_journey_find_harm (const SafeguardConcernFile *file,
                                                  gboolean only_confirmed);
/* @later is a sign of harm that is dated after the result, or NULL. */
void safeguard_journey_ruling_add_harm (SafeguardJourneyRuling *self,
                                        const SafeguardConcernFile *file,
                                        SafeguardEvent *later);

/* --- safeguard-journey-findings.c */

void safeguard_journey_ruling_make_findings (SafeguardJourneyRuling *self,
                                             const SafeguardConcernFile *file,
                                             const SafeguardJourney *journey);

/* --- safeguard-journey-episode.c and safeguard-journey-levels.c */

SafeguardJourneyEpisode *safeguard_journey_episode_new (const char *id,
                                                        const char *name,
                                                        const char *strand,
                                                        SafeguardDayNumber from,
                                                        SafeguardDayNumber to,
                                                        SafeguardDayNumber today,
                                                        GPtrArray *clocks);
void safeguard_journey_episode_write (gpointer episode, SafeguardJson *builder);
/* Each strand from its first day to its last, with the clocks of @owed. (transfer full) */
GPtrArray *safeguard_journey_make_episodes (const SafeguardStrands *strands,
                                            const GArray *owed,
                                            SafeguardDayNumber today);
/* Divides the journey into periods, by the highest level that applied on each date. @unanswered is
 * the date of the first harm that nobody has investigated, or 0. (transfer full) */
GPtrArray *safeguard_journey_make_levels (const SafeguardStrands *strands,
                                          SafeguardDayNumber unanswered,
                                          SafeguardDayNumber today);
