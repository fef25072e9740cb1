/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-clock-private.h"
#include "safeguard-layers-private.h"
#include "safeguard-summary-private.h"
#include "safeguard-timescales-private.h"
#include "safeguard-whom-to-ring-private.h"

/* Shows a timescale in a summary, using the packs' wording. */
typedef struct
{
  SafeguardSummaryParts *out;
  const SafeguardLayers *layers;
  SafeguardCalendar *calendar; /* or NULL */
  const SafeguardMoment *at;   /* its day is 0 if no date was given */
  const SafeguardWhomToRing *ring;
  const char *when;                           /* "tonight" or "today" */
  const char *(*name_event) (const char *id); /* an event's usual name, or NULL */
  SafeguardTimescales *timescales;            /* for later steps; NULL leaves them out */
  const char *started_by; /* the type of the event that started this round, or NULL */
} SafeguardLimitScreen;

gboolean safeguard_limit_is_late (const SafeguardClock *clock);
/* The step of @rule that has the due date, or otherwise the first. NULL if it has no steps. */
const SafeguardNode *safeguard_limit_find_act (const SafeguardTimescaleRule *rule);
/* Whether a child's safety requires it at once, rather than within some days. */
gboolean safeguard_limit_is_now (SafeguardClock *clock);
/* What people call @event. It needs only the layers and name_event. (transfer full) */
char *safeguard_limit_screen_name_event (const SafeguardLimitScreen *self, const char *event);
/* The urgency of @clock. */
SafeguardUrgency safeguard_limit_screen_rate (const SafeguardLimitScreen *self,
                                              SafeguardClock *clock);
/* Summarises a duty with no binding due date, such as four meetings a year, a reply with no time
 * limit or a suggested date. Returns FALSE for any other @clock. */
gboolean safeguard_limit_screen_tell_undated (const SafeguardLimitScreen *self,
                                              SafeguardClock *clock);
/* Such as "by Tue 2 Mar 2027", or "today" if it is due at once. @clock may be NULL.
 * (transfer full) */
char *safeguard_limit_screen_say_by (const SafeguardLimitScreen *self, SafeguardClock *clock);
/* Sets a timescale's headline and short headline. @by says when it is due. @clock may be NULL. */
void safeguard_limit_tell_headline (SafeguardSummaryParts *out,
                                    const SafeguardTimescaleRule *rule,
                                    const SafeguardClock *clock,
                                    const char *by);
/* As safeguard_limit_tell_headline(), and also sets the reason and the advice about the family.
 * @clock is NULL if the duty applies but no event has started its timescale. */
void safeguard_limit_screen_tell (const SafeguardLimitScreen *self,
                                  const SafeguardTimescaleRule *rule,
                                  SafeguardClock *clock,
                                  const char *by);
/* Adds the timescale's steps. @clock may be NULL, as above. */
void safeguard_limit_screen_add_steps (const SafeguardLimitScreen *self,
                                       const SafeguardTimescaleRule *rule,
                                       SafeguardClock *clock);
/* For a timescale that does not lead the summary, adds only its dated step, or otherwise its
 * first. */
void safeguard_limit_screen_add_act (const SafeguardLimitScreen *self, SafeguardClock *clock);
/* Adds one of the steps of @clock, unless it follows on a date that cannot be worked out. */
void safeguard_limit_screen_add_timed_step (const SafeguardLimitScreen *self,
                                            const SafeguardNode *step,
                                            SafeguardClock *clock);
/* Adds one step from a pack. */
void safeguard_limit_screen_add_step (const SafeguardLimitScreen *self,
                                      const SafeguardNode *step,
                                      const char *by,
                                      SafeguardDayNumber due);
/* Says when a protection ends, and what to do next. That is urgent if @at_once, or if it ends
 * before the office reopens. */
void safeguard_limit_screen_tell_end (const SafeguardLimitScreen *self,
                                      SafeguardClock *clock,
                                      gboolean at_once);
/* Warns that an unsafe child cannot wait for a future due date, and says how much time holidays
 * leave. @clock leads the summary, and @soonest is due first. Either may be NULL. */
void safeguard_limit_screen_add_notices (const SafeguardLimitScreen *self,
                                         SafeguardClock *clock,
                                         SafeguardClock *soonest);
/* Whether the headline of @rule says when its step is due. */
gboolean safeguard_limit_headline_has_time (const SafeguardTimescaleRule *rule);
