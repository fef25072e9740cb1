/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"
#include "safeguard-svg-private.h"

/* A period, such as a timescale, a stay in a stage or an episode. The date 0 means none. */
typedef struct
{
  const char *strand; /* the heading for it and its neighbours; borrowed, or NULL */
  char *name;
  char *says;
  char *more;               /* or NULL */
  SafeguardDayNumber from;  /* when it began */
  SafeguardDayNumber due;   /* its due date */
  SafeguardDayNumber until; /* when it ended */
  gboolean stays;           /* it is a stay, so nothing is completed at its end */
  gboolean runs;            /* it continues to the result's time */
  gboolean late;            /* it ran past its due date */
} SafeguardSpan;

/* Spans in order, on one time axis. */
typedef struct
{
  GArray *spans;          /* of SafeguardSpan */
  SafeguardDayNumber now; /* the moment that is asked for; 0: none was named */
  char *moment;           /* the same in words */
} SafeguardTimeline;

void safeguard_timeline_init (SafeguardTimeline *self, const SafeguardMoment *at);
void safeguard_timeline_clear (SafeguardTimeline *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardTimeline, safeguard_timeline_clear)
/* Takes the texts of @span. */
void safeguard_timeline_add (SafeguardTimeline *self, const SafeguardSpan *span);
/* Draws any spans. If a heading has too many, late ones take priority, and then running ones. */
void safeguard_timeline_draw (const SafeguardTimeline *self, SafeguardSvg *svg);

/* Adds an axis from @from to @to above the next rows, with as many dates as fit. */
void safeguard_svg_add_days (SafeguardSvg *self, SafeguardDayNumber from, SafeguardDayNumber to);
