/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-dispute-log-private.h"
#include "safeguard-result-private.h"
#include "safeguard-year-rules-private.h"

/* A row of a sheet is evaluated as a SafeguardAreaRecord, so that it gets the same due dates and
 * statuses as it would from the API. */

typedef struct
{
  const char *type;
  SafeguardDayNumber day; /* the event is left out if this is unknown or has not come yet */
  const char *fields;     /* a JSON object, or NULL */
} SafeguardYearEvent;

/* What is kept from a result. */
typedef struct
{
  gboolean has_result;
  SafeguardYearStep steps[SAFEGUARD_INCIDENT_N_STEPS];
  int working_days[2];
  char *stage, *note;
} SafeguardYearEvaluation;

typedef struct
{
  const char *kind;         /* "incident" or "dispute" */
  SafeguardDayNumber first; /* the date whose rules apply */
  const SafeguardYearEvent *events;
  guint n_events;
  int detail; /* anything else that @read depends on */
  void (*read) (SafeguardResult *result, gconstpointer item, SafeguardYearEvaluation *out);
  gconstpointer item;
} SafeguardYearRow;

/* Evaluates @row at the end of the date that is asked for. If that fails, the note says why. Every
 * table and the summary ask for each row, so the answer is cached. The caller frees the texts. */
void safeguard_year_evaluate_row (const SafeguardYearAsked *asked,
                                  const SafeguardYearRow *row,
                                  SafeguardYearEvaluation *out);
/* Evaluates any record at the end of that date. (transfer full) */
SafeguardResult *safeguard_year_evaluate_record (const SafeguardYearAsked *asked,
                                                 SafeguardAreaRecord *record,
                                                 GError **error);
/* The status and dates of @item, which may be NULL. A suggested date is left out. */
SafeguardYearStep safeguard_year_step_of_item (SafeguardChecklistItem *item);
/* The same for the outcome of the last stage of a dispute. */
SafeguardYearStep safeguard_year_step_of_stage (const SafeguardDisputeLog *log);
/* Adds @one to @owed if @item has not ended and has a deadline. The item gives any text that @one
 * lacks. */
void safeguard_year_owe_item (const SafeguardYearAsked *asked,
                              GArray *owed,
                              SafeguardYearOwed one,
                              SafeguardChecklistItem *item);
/* Each does that for the whole checklist of a stored record. */
void safeguard_year_owe_stored_incident (const SafeguardYearAsked *asked,
                                         const SafeguardYearIncident *incident,
                                         GArray *owed);
void safeguard_year_owe_stored_dispute (const SafeguardYearAsked *asked,
                                        const SafeguardYearDispute *dispute,
                                        GArray *owed);
/* Whether @dispute was closed on the date asked for, even if it was reopened later. */
gboolean safeguard_year_is_dispute_closed (const SafeguardYearAsked *asked,
                                           const SafeguardYearDispute *dispute);
/* The entries for the steps that a sheet has too. */
SafeguardYearOwed safeguard_year_describe_incident_step (const SafeguardYearIncident *incident,
                                                         SafeguardIncidentStep step);
SafeguardYearOwed safeguard_year_describe_dispute_step (const SafeguardYearAsked *asked,
                                                        const SafeguardYearDispute *dispute);

/* For meetings, votes and the fund, which have no national rules: the area that was asked for, with
 * the end of @day as its current time. Fails with UNKNOWN_AREA if there is none. (transfer full) */
SafeguardArea *safeguard_year_open_local_area (const SafeguardYearAsked *asked,
                                               SafeguardDayNumber day,
                                               GError **error);
/* Evaluates @record at its area's current time. (transfer full) */
SafeguardResult *safeguard_year_evaluate_now (SafeguardAreaRecord *record, GError **error);

/* Adds the deadlines of the stored records other than incidents and disputes. */
void safeguard_year_owe_stored (const SafeguardYearAsked *asked, GArray *owed);
/* Adds a sentence for those of them that report danger, whatever the owner and the group. */
void safeguard_year_tell_stored_dangers (const SafeguardYearAsked *asked, GPtrArray *lines);
/* Adds a sentence for unpaid pledges that have no due date, and so are never overdue. */
void safeguard_year_tell_pledges (const SafeguardYearAsked *asked, GPtrArray *lines);
/* Adds sentences for urgent steps of processes, and for risks to escalate. Neither needs a date. */
void
safeguard_year_tell_undated (const SafeguardYearAsked *asked, GPtrArray *urgent, GPtrArray *lines);
