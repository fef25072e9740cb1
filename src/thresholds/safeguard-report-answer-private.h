/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-first-answer-private.h"
#include "safeguard-notes-private.h"
#include "safeguard-thresholds-private.h"

/* One report about a child, with all that is known about it. */
typedef struct
{
  SafeguardFacts *facts;
  SafeguardNotes *notes;  /* or NULL */
  const char *duty;       /* that a professional chose, or NULL */
  const char *reporter;   /* the role of whoever gets the advice, or NULL */
  int age;                /* or -1 */
  SafeguardGrade grade;   /* the highest response of its indicators */
  gboolean needs_enquiry; /* a previous council's rules called for one */
  gboolean nothing_fits;
  gboolean is_unclear;  /* part of it was not understood */
  gboolean had_danger;  /* it reported immediate danger, which has ended */
  gboolean is_referred; /* the advice is for children's social care */
} SafeguardReportDetails;

/* The report's duty and steps in an empty record. (transfer full) */
SafeguardFirstAnswer *safeguard_thresholds_answer_report (SafeguardThresholds *self,
                                                          const SafeguardReportDetails *details);
/* Puts the @age, which may be -1, and the @reporter, which may be NULL, into @concern. */
void safeguard_concern_set_people (SafeguardConcern *concern, int age, const char *reporter);
/* Gives the steps of @summary the events that complete them, and asks for facts if no duty is
 * certain. */
void safeguard_level_ruling_complete_steps (SafeguardLevelRuling *self,
                                            gboolean is_referred,
                                            SafeguardSummaryParts *summary);
/* How to reach children's social care now, or NULL for a social worker. (transfer full) */
char *safeguard_level_ruling_dup_contact (SafeguardLevelRuling *self);
