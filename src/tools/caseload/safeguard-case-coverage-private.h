/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-duties-private.h"

/* Which events and dates the files cover. A missing event counts only within the period and
 * population that a file covers. Anything else is not known. */

typedef struct _SafeguardCaseRows SafeguardCaseRows;

/* The kind of a file. A reader that knows it sets the file's `source` before it calls
 * safeguard_case_rows_end_file(). Otherwise, it is identified from the headings. */
typedef enum
{
#define SOURCE(id, ...) SAFEGUARD_CASE_SOURCE_##id,
#include "safeguard-case-sources.def"
#undef SOURCE
} SafeguardCaseSource;

/* Each is covered only if the files have every such event, for all of the council's children. So
 * list 6 covers no referrals, and list 7 does not cover PLAN_REVIEWS, as it has only the latest. */
typedef enum
{
  SAFEGUARD_CASE_EVENT_REFERRALS,
  SAFEGUARD_CASE_EVENT_ASSESSMENTS, /* completed */
  SAFEGUARD_CASE_EVENT_ENQUIRIES,
  SAFEGUARD_CASE_EVENT_CONFERENCES,
  SAFEGUARD_CASE_EVENT_PLAN_STARTS,
  SAFEGUARD_CASE_EVENT_PLAN_ENDS,
  SAFEGUARD_CASE_EVENT_PLAN_REVIEWS,
  SAFEGUARD_CASE_EVENT_CARE_STARTS,
  SAFEGUARD_CASE_EVENT_CARE_ENDS,
  SAFEGUARD_CASE_EVENT_CARE_REVIEWS,
  SAFEGUARD_CASE_EVENT_PLACEMENTS,
  /* These need only the last day of the period. */
  SAFEGUARD_CASE_EVENT_OPEN_PLANS,
  SAFEGUARD_CASE_EVENT_OPEN_CASES,
  SAFEGUARD_CASE_EVENT_OPEN_CARE,
  SAFEGUARD_CASE_EVENT_N,
} SafeguardCaseEvent;

typedef enum
{
  SAFEGUARD_COVERED_NOT,
  SAFEGUARD_COVERED_IN_PART,
  SAFEGUARD_COVERED_LIKELY, /* all of it, but the file has too few dates to be sure */
  SAFEGUARD_COVERED_SURELY,
} SafeguardCovered;

/* The dates that one file covers for one kind of event. A range that ends on day 0 is empty. */
typedef struct
{
  SafeguardCaseYear likely, sure;
} SafeguardCaseCover;

/* Why a referral or enquiry could not be checked. */
typedef enum
{
  SAFEGUARD_CASE_GAP_ASSESSMENT,      /* it may have been assessed before the files start */
  SAFEGUARD_CASE_GAP_REFERRAL,        /* a case is open, but no file has its referral */
  SAFEGUARD_CASE_GAP_EARLIER_CASE,    /* its case has closed, but no file says when */
  SAFEGUARD_CASE_GAP_CONFERENCE_DATE, /* only the start of a plan shows the conference */
  SAFEGUARD_CASE_GAP_PLAN_STATUS,     /* the child's plan may have ended */
  SAFEGUARD_CASE_GAP_REPEAT,          /* it may be a re-referral */
  SAFEGUARD_CASE_GAP_N,
} SafeguardCaseGap;

/* Works out what each file covers. Call it once, after all the files are read. @as_at is the date
 * of the results, which may be the date of the export. */
void safeguard_case_rows_find_coverage (SafeguardCaseRows *self, SafeguardDayNumber as_at);

/* How much of @period the files cover together. It looks at no rows, so it is cheap. */
SafeguardCovered safeguard_case_rows_cover (const SafeguardCaseRows *self,
                                            SafeguardCaseEvent event,
                                            const SafeguardCaseYear *period);

/* The first date from which the files are likely to cover @event without a gap up to @until, or 0
 * if they do not cover @until. */
SafeguardDayNumber safeguard_case_rows_covered_since (const SafeguardCaseRows *self,
                                                      SafeguardCaseEvent event,
                                                      SafeguardDayNumber until);

/* List 5 selects by the date of the enquiry, so it omits the conferences of earlier enquiries.
 * Returns the date on which it starts, or 0 if another file reaches further back from @until. */
SafeguardDayNumber safeguard_case_rows_find_enquiries_cut_off (const SafeguardCaseRows *self,
                                                               SafeguardDayNumber until);
/* Whether some of those conferences are likely to have been held in @period. */
gboolean safeguard_case_rows_lack_conferences (const SafeguardCaseRows *self,
                                               const SafeguardCaseYear *period);

/* Why @period is not fully covered, as a clause such as "the files cover referrals only from
 * 28 May 2025 to 28 Nov 2025". NULL if it is likely to be covered. (transfer full) */
char *safeguard_case_rows_explain_cover (const SafeguardCaseRows *self,
                                         SafeguardCaseEvent event,
                                         const SafeguardCaseYear *period);
