/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-door-files-private.h"

#include "safeguard-case-periods-private.h"
#include "safeguard-case-trend-private.h"
#include "safeguard-caseload-tables-private.h"

/* The keys of a caseload request. The strings are borrowed from it. */
typedef struct
{
  SafeguardCaseOptions said;
  const char **periods; /* NULL if there is no "period" */
  gboolean is_list;     /* "period" is a list, so the answer has one too */
  gboolean future;      /* a period may start after "on" */
  gboolean trend;
  SafeguardCaseTableOptions tables;
  gint64 max_rows; /* of each list of children in JSON */
  const char *child;
  gboolean has_at;
  SafeguardMoment at;

  /* What to add to the JSON. */
  const char *csv;
  SafeguardCaseFilter csv_filter;
  gboolean deadlines, workbook, svg, ics, jsonl, html;
} SafeguardCaseloadRequest;

/* Checks each value, and that the keys can be used together. Clear @self even if it fails. */
gboolean safeguard_caseload_request_read (SafeguardCaseloadRequest *self,
                                          const SafeguardNode *root,
                                          GError **error);
void safeguard_caseload_request_clear (SafeguardCaseloadRequest *self);

/* Why the request cannot have a picture, or NULL if it can. */
const SafeguardCaseloadProblem *
safeguard_caseload_request_check_picture (const SafeguardCaseloadRequest *self);
/* The same for a calendar, and for the duties of each child. */
const SafeguardCaseloadProblem *
safeguard_caseload_request_check_list (const SafeguardCaseloadRequest *self);

/* The journey of the request's child. (transfer full) */
SafeguardResponse *safeguard_door_answer_child (const SafeguardCaseloadRequest *request,
                                                SafeguardCaseload *caseload,
                                                GError **error);

/* The member "deadlines": the columns of safeguard_caseload_get_column(). */
void safeguard_door_write_all_deadlines (SafeguardCaseload *caseload, SafeguardJson *builder);
