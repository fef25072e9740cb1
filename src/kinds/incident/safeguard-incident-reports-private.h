/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-episodes-private.h"
#include "safeguard-result-private.h"

/* The latest time and the latest stored position of some reports. The day is 0 if there are none.
 */
typedef struct
{
  SafeguardMoment at;
  guint position;
} SafeguardReportTime;

typedef struct
{
  SafeguardReportTime changed;  /* the reports that were not repeats */
  SafeguardReportTime answered; /* every "yes" in a `facts` event */
  SafeguardReportTime noted;    /* every note that suggests the fact */
  SafeguardReportTime reviewed; /* every review that confirms it */
  SafeguardDayNumber since;     /* the first report after the last "no", or 0 */
  gboolean was_denied;
} SafeguardFactReports;

/* When each fact of an incident was reported. It borrows the events of the history. */
typedef struct
{
  SafeguardFactReports *facts; /* for each fact in the vocabulary */
  const SafeguardEpisodes *episodes;
  guint first_position; /* of the first facts or note */
  gboolean is_first_undated;
  SafeguardReportTime unchecked; /* the notes that were left out */
  SafeguardReportTime worrying;  /* those of them that may describe something new */
} SafeguardIncidentReports;

/* It leaves out any fact that is not present in @facts. */
SafeguardIncidentReports *safeguard_incident_reports_new (SafeguardHistory *history,
                                                          const SafeguardEpisodes *episodes,
                                                          const SafeguardFacts *facts);
/* The same for the whole record, without the notes that still have a question to answer. Returns
 * NULL if there are no such notes. */
SafeguardIncidentReports *safeguard_incident_reports_new_checked (SafeguardResult *result,
                                                                  const SafeguardFacts *facts);
void safeguard_incident_reports_free (SafeguardIncidentReports *self);
/* Whether @event was entered after the reports in @time, and is not dated before them. */
gboolean safeguard_incident_reports_are_covered (const SafeguardIncidentReports *self,
                                                 SafeguardReportTime time,
                                                 SafeguardEvent *event);
void safeguard_report_time_add (SafeguardReportTime *self, SafeguardReportTime other);
