/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Calculates the position of the records at the end of a date. Other files display it. */
#pragma once

#include "safeguard-year-records-private.h"

/* Whether @day is known, and is @on or before it. */
gboolean safeguard_year_has_come (SafeguardDayNumber day, SafeguardDayNumber on);

/* Work that @ended on an unknown date had ended by @today, but not necessarily by @on. */
gboolean safeguard_year_may_have_been_open (SafeguardDayNumber ended,
                                            SafeguardDayNumber on,
                                            SafeguardDayNumber today);
/* Whether such work was also @due before @on. */
gboolean safeguard_year_may_have_been_late (SafeguardDayNumber due,
                                            SafeguardDayNumber ended,
                                            SafeguardDayNumber on,
                                            SafeguardDayNumber today);

gboolean safeguard_year_action_is_open (const SafeguardYearAction *self, SafeguardDayNumber on);
/* An action is not overdue on its due date. */
gboolean safeguard_year_action_is_late (const SafeguardYearAction *self, SafeguardDayNumber on);

gboolean safeguard_year_risk_is_open (const SafeguardYearRisk *self, SafeguardDayNumber on);
/* Likelihood times impact, or otherwise the typed score, which may be NOT_COUNTED. */
int safeguard_year_risk_get_score (const SafeguardYearRisk *self);

/* Rounds a half up. Returns NOT_COUNTED if @whole is 0, or either number is negative. */
int safeguard_year_find_percent (gint64 part, gint64 whole);

/* One agency's attendance at one group. NULL means all of them. */
typedef struct
{
  const char *agency, *group;
  guint expected, present; /* a deputy counts as present */
  guint deputies, apologies;
  SafeguardCellPlace at; /* of the last seat that was counted */
} SafeguardYearTurnout;

/* Counts the meetings between these dates, inclusive, for @group or for all if it is NULL. Each
 * agency has its groups and then its total. The totals for all agencies come last. (transfer full):
 * of SafeguardYearTurnout */
GArray *safeguard_year_count_attendance (const SafeguardYearRecords *records,
                                         const char *group,
                                         SafeguardDayNumber from,
                                         SafeguardDayNumber to);

/* The 1 April from which attendance and training are counted. It is in the year of @on, unless that
 * is after the records' year and has no attendance yet. Then it is in the records' year. */
SafeguardDayNumber safeguard_year_find_start (const SafeguardYearRecords *records,
                                              SafeguardDayNumber on);

/* Quarters counted from the year 0, so that they can be compared and subtracted. */
int safeguard_quarter_to_count (SafeguardQuarter self);
SafeguardQuarter safeguard_quarter_from_count (int count);
SafeguardQuarter safeguard_quarter_from_day (SafeguardDayNumber day);
/* "2025-26 Q3"; (transfer full) */
char *safeguard_quarter_to_text (SafeguardQuarter self);
/* The last quarter that has ended, within the years of the records. FALSE if their figures begin
 * later, or there are none. */
gboolean safeguard_year_find_quarter (const SafeguardYearRecords *records,
                                      SafeguardDayNumber on,
                                      SafeguardQuarter *out);
/* A figure that no file has is marked as missing, with its indicator's location. */
SafeguardYearFigure safeguard_year_indicator_get_figure (const SafeguardYearIndicator *self,
                                                         SafeguardQuarter quarter);

typedef struct
{
  double from, to;
  double change, percent; /* to one decimal place, rounding a half away from zero */
  gboolean has_percent;   /* FALSE for a percentage, or for a change from zero */
  const char *direction;  /* "up", "down", "same" */
  const char *judged;     /* "better" or "worse"; NULL if unchanged or not known */
} SafeguardYearChange;

/* From @quarters_before quarters earlier. FALSE unless both figures are given. */
gboolean safeguard_year_indicator_find_change (const SafeguardYearIndicator *self,
                                               SafeguardQuarter quarter,
                                               int quarters_before,
                                               SafeguardYearChange *out);
