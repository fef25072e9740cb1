/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-timescale-rule-private.h"

/* When something is due: a day, and for a clock of hours an instant. */
typedef struct
{
  SafeguardDayNumber day; /* 0: nothing is due */
  gboolean has_time;
  gint64 instant;
  /* Hours that start on a date with no time end within a range. Then @instant is the earliest time,
   * and the latest is this many microseconds after it. */
  gint64 range;
  /* The day from which days are counted: the start's, or the next working day if it came after
   * hours. */
  SafeguardDayNumber from;
  /* A paused clock has no due date. This has the start of the pause and the time that remained, in
   * the limit's days or, for hours, in microseconds. */
  gboolean paused;
  SafeguardMoment paused_since;
  gint64 left;
} SafeguardDue;

/* The day or the instant; no moment if nothing is due. */
SafeguardMoment safeguard_due_to_moment (const SafeguardDue *self);
/* The same for the end of its range. If that is the end of a day, it is a date with no time. */
SafeguardMoment safeguard_due_to_latest (const SafeguardDue *self);
/* The last instant that is not overdue. There must be a due date. */
gint64 safeguard_due_get_last_instant (const SafeguardDue *self);
/* Whether both have a due date, and @self is earlier. A date ends after every time on that date. */
gboolean safeguard_due_is_earlier (const SafeguardDue *self, const SafeguardDue *other);
/* Shortens the range of @self, so that it does not end after @other. */
void safeguard_due_limit_range (SafeguardDue *self, const SafeguardDue *other);
/* The days that the limit counts. */
SafeguardCounting safeguard_reckon_counting (const SafeguardTimescaleRule *rule,
                                             SafeguardCalendar *calendar);
/* When a clock that starts at @start is due; @rounds is how often it was met already, and @last
 * when it was met last, for one that repeats. @at picks the period of one that counts in periods;
 * G_MININT64 takes the first. */
gboolean safeguard_reckon_due (const SafeguardTimescaleRule *rule,
                               SafeguardCalendar *calendar,
                               const SafeguardMoment *start,
                               guint rounds,
                               const SafeguardMoment *last,
                               gint64 at,
                               SafeguardDue *out,
                               GError **error);
/* The due day of the round after one that was due on @due. */
gboolean safeguard_reckon_next (const SafeguardTimescaleRule *rule,
                                SafeguardCalendar *calendar,
                                const SafeguardMoment *start,
                                SafeguardDue *due,
                                GError **error);
/* Whether that date was planned for it. */
gboolean safeguard_reckon_is_planned (const SafeguardTimescaleRule *rule, SafeguardDayNumber day);
/* The date @n periods after @day, or the month's last day if it is too short. Returns 0 outside the
 * years 1 to 9999. */
SafeguardDayNumber
safeguard_reckon_add_calendar (SafeguardDayNumber day, const SafeguardLimit *limit, int n);
/* The last date of @wait, such as "2 weeks". Returns 0 if it is NULL or "none", or if @calendar is
 * NULL or lacks the year. */
SafeguardDayNumber
safeguard_reckon_wait (SafeguardCalendar *calendar, SafeguardMoment from, const char *wait);
/* The same for a wait that has been read. */
SafeguardDayNumber safeguard_reckon_limit (SafeguardCalendar *calendar,
                                           SafeguardMoment from,
                                           const SafeguardLimit *wait);
