/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-office-vocabulary-private.h"
#include "safeguard-report-private.h"

/* Which of the texts in a business unit's records may be published. A text is private unless
 * libsafeguard recognises it or the partnership has approved it. */

#define SAFEGUARD_REPORT_OTHER "Other"
/* Replaces a label that names an incident. */
#define SAFEGUARD_REPORT_SOME_REVIEW "Individual reviews"

typedef enum
{
  SAFEGUARD_LABEL_IS_WITHHELD,
  SAFEGUARD_LABEL_IS_DECLINED, /* the partnership has said that it is not to be published */
  SAFEGUARD_LABEL_IS_INCIDENT,
  SAFEGUARD_LABEL_IS_OWN,
  SAFEGUARD_LABEL_IS_RECOGNISED,
  SAFEGUARD_LABEL_IS_APPROVED,
} SafeguardLabelStatus;

typedef struct
{
  SafeguardLabelStatus status;
  const char *text; /* to publish; NULL if nothing may be */
} SafeguardLabel;

/* --- safeguard-report-labels.c */

/* Adds the names of the agencies, groups, priorities and fund headings in @policy. */
void safeguard_report_learn_names (SafeguardYearlyReport *self, SafeguardPolicy *policy);
/* The kind of label in the column with this id. A column that it does not know has prose. */
SafeguardLabelKind safeguard_label_kind_of_column (const char *id);
/* @text may be NULL. The result borrows from @self or @text. */
SafeguardLabel safeguard_report_decide_label (const SafeguardYearlyReport *self,
                                              SafeguardLabelKind kind,
                                              const char *text);
/* Whether a row of this table is left out if its label is private. Otherwise it is counted under
 * "Other". */
gboolean safeguard_report_omits_private_rows (const SafeguardListing *listing);
/* The line of safeguard-year.txt that approves @text. (transfer full) */
char *safeguard_label_to_approval (const char *text);

/* --- safeguard-report-names.c */

/* @records may be NULL. */
SafeguardIncidentNames *safeguard_incident_names_new (const SafeguardYearRecords *records);
void safeguard_incident_names_free (SafeguardIncidentNames *self);
/* @self and @text may be NULL. */
gboolean safeguard_incident_names_are_in (const SafeguardIncidentNames *self, const char *text);
/* @text with a notice in place of each passage that names an incident. (transfer full) */
char *safeguard_incident_names_remove (const SafeguardIncidentNames *self, const char *text);
