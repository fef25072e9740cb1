/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "area/safeguard-plan-private.h"
#include "kinds/dispute/safeguard-kind-dispute-private.h"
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
/* A copy of @text, with a capital and no full stop, that lasts as long as the records. */
const char *safeguard_year_keep_label (const SafeguardYearAsked *asked, const char *text);

/* An unfinished step from a stored record's checklist. Actions are listed separately. */
typedef struct
{
  const SafeguardYearStored *stored;
  SafeguardChecklistItem *item;
  const SafeguardItemParts *parts;
  SafeguardYearOwed owed; /* its due date is 0 if it has none, or only a suggested one */
} SafeguardYearTask;

/* For the owner and group that are asked for. Each record's tasks are together, most urgent first.
 * (transfer full) */
GArray *safeguard_year_find_tasks (const SafeguardYearAsked *asked);
/* The checklist item for one of an incident's national steps, or NULL. */
SafeguardChecklistItem *safeguard_year_find_incident_item (SafeguardResult *result,
                                                           SafeguardIncidentStep step);
/* Whether @act notifies the national panel or sends the rapid review. */
gboolean safeguard_year_is_urgent_act (const char *act);
gboolean safeguard_year_is_on_hold (SafeguardResult *result);

/* Whether @dispute was closed on the date asked for, even if it was reopened later. */
gboolean safeguard_year_is_dispute_closed (const SafeguardYearAsked *asked,
                                           const SafeguardYearDispute *dispute);
/* The entries for the steps in a sheet. */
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

/* Adds the deadlines of the stored records. */
void safeguard_year_add_due_stored_tasks (const SafeguardYearAsked *asked, GArray *owed);
/* Adds sentences for important steps that may have no due date, and so are never overdue. */
void safeguard_year_report_undated (const SafeguardYearAsked *asked, GPtrArray *lines);
