/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-ruling-private.h"
#include "safeguard-timeline-private.h"

/* Adds the clocks, a list of SafeguardClock, under a heading. */
void
safeguard_timeline_add_clocks (SafeguardTimeline *self, GListModel *clocks, const char *strand);
/* Adds the dated steps of the checklist, and then the open steps that have no date. */
void safeguard_timeline_add_checklist (SafeguardTimeline *self, SafeguardResult *result);
/* Adds the stages so far. */
void safeguard_timeline_add_visits (SafeguardTimeline *timeline, SafeguardProceedingRuling *self);
/* Joins the phrases that are not NULL with semicolons. (transfer full) (nullable) */
char *safeguard_picture_join (const char *first, const char *second, const char *third);
/* Copies @text with a capital first letter. (transfer full) */
char *safeguard_picture_say (const char *text);
/* Starts a result's picture with its answer, its notices and @says, which may be NULL. */
SafeguardSvg *
safeguard_picture_begin (SafeguardRuling *ruling, const char *answer, const char *says);

/* What the picture of a case says above its rows, besides the summary. */
typedef struct
{
  SafeguardRuling *subject; /* the result that is drawn, which gives the id and the status */
  const char *dates;        /* a line about the due dates, or NULL */
  gboolean is_overdue;
  gboolean has_next_step;
} SafeguardCaseHeading;

/* Starts the picture of a case, with the summary of @answer. */
SafeguardSvg *safeguard_picture_begin_case (SafeguardRuling *answer,
                                            const SafeguardCaseHeading *heading);
/* Ends a picture with the policy that was used. (transfer full) */
char *safeguard_picture_end (SafeguardSvg *svg, SafeguardRuling *ruling);

/* "due by Wed 30 Oct 2019, 10 working days left", "done on ..."; (transfer full) */
char *safeguard_picture_say_clock (SafeguardClock *clock);
/* The next time limit that is open, with how many are @overdue; NULL if none is. (transfer full) */
char *safeguard_picture_say_next (SafeguardRuling *ruling, gboolean *overdue);
/* "5 working days from Mon 7 Oct 2019", or NULL if nothing is counted. (transfer full) */
char *safeguard_picture_say_limit (SafeguardClock *clock);

/* --- the pictures; each adds its rows */

void safeguard_picture_add_ladder (SafeguardSvg *svg, SafeguardRuling *ruling);
char *safeguard_picture_of_attendance (SafeguardRuling *ruling);
/* @result is the stored record's result that @ruling is part of, or NULL. */
char *safeguard_picture_of_fund (SafeguardRuling *ruling, SafeguardResult *result);
