/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-report-private.h"

/* What someone should read before the report is published. */

typedef struct
{
  const char *text;
  const char *part;  /* the id of the first section that has it, or "title" */
  const char *file;  /* may be NULL */
  const char *basis; /* "written", "approved" or "recognised"; NULL if it is withheld */
} SafeguardReportText;

/* It borrows from its report. */
struct _SafeguardReportProof
{
  GArray *published; /* of SafeguardReportText: every text from the files that the public gets */
  GArray *withheld;  /* of SafeguardReportText: those that would be published once approved */
  GPtrArray *owned;
};

SafeguardReportProof *safeguard_report_proof_new (const SafeguardYearlyReport *report);
void safeguard_report_proof_free (SafeguardReportProof *self);

/* Adds "published" and "withheld" to the object that @builder is in. */
void safeguard_report_proof_write (const SafeguardReportProof *self, SafeguardJson *builder);
/* The same two lists as tables. (transfer full) */
SafeguardListing *safeguard_report_proof_list_published (const SafeguardReportProof *self);
SafeguardListing *safeguard_report_proof_list_withheld (const SafeguardReportProof *self);
