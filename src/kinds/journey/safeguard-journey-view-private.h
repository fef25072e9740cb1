/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-concern-strands-private.h"
#include "safeguard-journey-private.h"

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

/* The reports of harm that nobody has answered. */
typedef struct
{
  const SafeguardWorry *danger, *sign, *standing; /* the first of each, or NULL */
  SafeguardDayNumber first, last;                 /* or 0 */
} SafeguardJourneyHarm;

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

struct _SafeguardJourneyRulingClass
{
  SafeguardRulingClass parent_class;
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
