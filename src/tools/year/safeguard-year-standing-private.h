/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-year-records-private.h"

/* How records stood at the end of a day: the arithmetic, apart from how it is shown. */

/* Whether @day is known, and is @on or before it. */
gboolean safeguard_year_has_come (SafeguardDayNumber day, SafeguardDayNumber on);

gboolean safeguard_year_action_is_open (const SafeguardYearAction *self, SafeguardDayNumber on);
/* Due on the day itself is not late. */
gboolean safeguard_year_action_is_late (const SafeguardYearAction *self, SafeguardDayNumber on);

gboolean safeguard_year_risk_is_open (const SafeguardYearRisk *self, SafeguardDayNumber on);
/* Likelihood times impact; without these the typed score, which may be NOT_COUNTED. */
int safeguard_year_risk_get_score (const SafeguardYearRisk *self);

/* A half is rounded up; NOT_COUNTED of nothing. */
int safeguard_year_find_percent (gint64 part, gint64 whole);

/* Of one agency at one group; NULL stands for all of them. */
typedef struct
{
  const char *agency, *group;
  guint expected, present; /* a deputy is present */
  guint deputies, apologies;
  SafeguardCellPlace at; /* of the last seat that was counted */
} SafeguardYearTurnout;

/* Of the meetings that were held on these days and between them, of @group or, if NULL, of all.
 * Agency by agency, each with its groups and then its total; the totals of all agencies come last.
 * (transfer full): of SafeguardYearTurnout */
GArray *safeguard_year_count_attendance (const SafeguardYearRecords *records,
                                         const char *group,
                                         SafeguardDayNumber from,
                                         SafeguardDayNumber to);

/* The 1 April from which attendance and training are counted on a day: that of its own year, or of
 * the records' if they tell of no meeting in a later one. */
SafeguardDayNumber safeguard_year_find_start (const SafeguardYearRecords *records,
                                              SafeguardDayNumber on);

/* Quarters counted from the year 0, so that they can be compared and subtracted. */
int safeguard_quarter_to_count (SafeguardQuarter self);
SafeguardQuarter safeguard_quarter_from_count (int count);
/* "2025-26 Q3"; (transfer full) */
char *safeguard_quarter_to_text (SafeguardQuarter self);
/* The last quarter that has ended, within the years of the records. FALSE if their figures begin
 * later, or there are none. */
gboolean safeguard_year_find_quarter (const SafeguardYearRecords *records,
                                      SafeguardDayNumber on,
                                      SafeguardQuarter *out);
/* One that no file has is missing, at the place of its indicator. */
SafeguardYearFigure safeguard_year_indicator_get_figure (const SafeguardYearIndicator *self,
                                                         SafeguardQuarter quarter);

typedef struct
{
  double from, to;
  double change, percent; /* to one decimal place, a half away from nought */
  gboolean has_percent;   /* a percentage has none, nor has what grew from nought */
  const char *direction;  /* "up", "down", "same" */
  const char *judged;     /* "better", "worse"; NULL: it is the same, or nobody says which way is */
} SafeguardYearChange;

/* From @quarters_before quarters earlier. FALSE unless both figures are given. */
gboolean safeguard_year_indicator_find_change (const SafeguardYearIndicator *self,
                                               SafeguardQuarter quarter,
                                               int quarters_before,
                                               SafeguardYearChange *out);
