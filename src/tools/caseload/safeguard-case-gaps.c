/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether a missing assessment or conference counts against a child's case. */
#include "safeguard-case-gaps-private.h"

#include "safeguard-case-period-private.h"
#include "safeguard-case-sources-private.h"

/* --- assessments */

/* The files have every assessment completed from this date to @until, or to their own date if that
 * is earlier. Returns 0 if they do not show how far back they reach. */
static SafeguardDayNumber
find_assessments_since (const SafeguardCaseRows *self, SafeguardDayNumber until)
{
  SafeguardDayNumber last = 0;
  gboolean has_list = FALSE;

  for (guint i = 0; i < self->files->len; i++)
    {
      const SafeguardCaseFile *file = self->files->pdata[i];
      const SafeguardCaseCover *cover = &file->covers[SAFEGUARD_CASE_EVENT_ASSESSMENTS];

      if (cover->likely.to == 0)
        continue;
      /* The dataset has several years, so it covers at least as much as a census would. */
      if (file->source == SAFEGUARD_CASE_SOURCE_SSD)
        return MIN (safeguard_case_find_year_before (until + 1),
                    self->since != 0 ? self->since : until);
      if (file->source == SAFEGUARD_CASE_SOURCE_TABLE && cover->sure.to == 0)
        return 0;
      has_list |= !file->is_return;
      if (cover->likely.from <= until)
        last = MAX (last, MIN (cover->likely.to, until));
    }
  if (!has_list)
    return 0;

  return last != 0
             ? safeguard_case_rows_covered_since (self, SAFEGUARD_CASE_EVENT_ASSESSMENTS, last)
             : until + 1;
}

static gboolean
has_row_under (const GArray *rows, SafeguardCaseKind kind, const SafeguardCaseRow *referral)
{
  SAFEGUARD_FOREACH_CASE_ROW (row, rows, kind)
  if (row->episode == referral->episode)
    return TRUE;

  return FALSE;
}

static void
mark_referral (const SafeguardCaseRows *self,
               const GArray *rows,
               SafeguardCaseRow *referral,
               SafeguardDayNumber until)
{
  if (referral->to != 0
      || (referral->says & (SAFEGUARD_CASE_NO_FURTHER_ACTION | SAFEGUARD_CASE_NOT_ASSESSED)) != 0
      || has_row_under (rows, SAFEGUARD_CASE_ASSESSMENT, referral))
    return;

  SafeguardDayNumber since = find_assessments_since (self, until);

  if ((referral->says & (SAFEGUARD_CASE_NOT_A_REFERRAL | SAFEGUARD_CASE_CLOSED_LATER)) == 0
      && referral->from >= since)
    {
      /* A list in May reaches back into the previous financial year. */
      if (since != 0)
        referral->says |= SAFEGUARD_CASE_NOT_ASSESSED;
    }
  /* No format checks a case that is older than this. */
  else if (safeguard_case_rows_has_fields_for (self, SAFEGUARD_CASE_KNOWS_ASSESSMENTS)
           && (referral->from + 366 > until || (self->since != 0 && referral->from >= self->since)))
    referral->says |= SAFEGUARD_CASE_LOST;
}

/* --- conferences */

static gboolean
knows_plans_on (const SafeguardCaseRows *self, SafeguardDayNumber date)
{
  for (guint i = 0; i < self->files->len; i++)
    {
      const SafeguardCaseFile *file = self->files->pdata[i];

      if (file->covers[SAFEGUARD_CASE_EVENT_OPEN_PLANS].likely.to >= date)
        return TRUE;
    }

  return FALSE;
}

/* A child who already has a plan needs no initial conference. A plan starts at a conference, so a
 * later plan shows that one was held. */
static void
mark_enquiry (const SafeguardCaseRows *self, const GArray *rows, SafeguardCaseRow *enquiry)
{
  if (enquiry->to != 0 || (enquiry->says & (SAFEGUARD_CASE_NOT_REQUIRED | SAFEGUARD_CASE_LOST)) != 0
      || !safeguard_case_rows_has_fields_for (self, SAFEGUARD_CASE_KNOWS_CONFERENCES))
    return;
  SAFEGUARD_FOREACH_CASE_ROW (plan, rows, SAFEGUARD_CASE_PLAN)
  if (plan->from <= enquiry->from && (plan->to == 0 || plan->to > enquiry->from))
    {
      enquiry->says |= plan->to != 0 || knows_plans_on (self, enquiry->from)
                           ? SAFEGUARD_CASE_NOT_REQUIRED
                           : SAFEGUARD_CASE_LOST | SAFEGUARD_CASE_MAY_HAVE_PLAN;
      return;
    }
  SAFEGUARD_FOREACH_CASE_ROW (plan, rows, SAFEGUARD_CASE_PLAN)
  if (plan->from > enquiry->from && (enquiry->episode == 0 || plan->episode == enquiry->episode))
    enquiry->says |= SAFEGUARD_CASE_LOST | SAFEGUARD_CASE_LED_TO_PLAN;
  SAFEGUARD_FOREACH_CASE_ROW (referral, rows, SAFEGUARD_CASE_REFERRAL)
  if (referral->episode == enquiry->episode && (referral->says & SAFEGUARD_CASE_CLOSED_LATER) != 0)
    enquiry->says |= SAFEGUARD_CASE_LOST | SAFEGUARD_CASE_CLOSED_LATER;
}

void
safeguard_case_rows_mark_gaps (const SafeguardCaseRows *self,
                               GArray *rows,
                               SafeguardDayNumber until)
{
  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardCaseRow *row = &g_array_index (rows, SafeguardCaseRow, i);

      if (row->kind == SAFEGUARD_CASE_REFERRAL)
        mark_referral (self, rows, row, until);
      else if (row->kind == SAFEGUARD_CASE_ENQUIRY)
        mark_enquiry (self, rows, row);
    }
}

/* SAFEGUARD_CASE_GAP_N if the row is lost for another reason. */
static SafeguardCaseGap
find_gap (const SafeguardCaseRow *row)
{
  if (row->kind == SAFEGUARD_CASE_ENQUIRY && (row->says & SAFEGUARD_CASE_LED_TO_PLAN) != 0)
    return SAFEGUARD_CASE_GAP_CONFERENCE_DATE;
  if (row->kind == SAFEGUARD_CASE_ENQUIRY && (row->says & SAFEGUARD_CASE_MAY_HAVE_PLAN) != 0)
    return SAFEGUARD_CASE_GAP_PLAN_STATUS;
  if ((row->says & SAFEGUARD_CASE_CLOSED_LATER) != 0)
    return SAFEGUARD_CASE_GAP_EARLIER_CASE;
  if (row->kind != SAFEGUARD_CASE_REFERRAL)
    return SAFEGUARD_CASE_GAP_N;

  return (row->says & SAFEGUARD_CASE_NOT_A_REFERRAL) != 0 ? SAFEGUARD_CASE_GAP_REFERRAL
                                                          : SAFEGUARD_CASE_GAP_ASSESSMENT;
}

void
safeguard_case_count_gaps (const GArray *rows,
                           const SafeguardCaseYear *period,
                           guint counts[SAFEGUARD_CASE_GAP_N])
{
  for (guint i = 0; i < rows->len; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (rows, SafeguardCaseRow, i);

      if (row->kind != SAFEGUARD_CASE_REFERRAL && row->kind != SAFEGUARD_CASE_ENQUIRY)
        continue;
      if ((row->says & SAFEGUARD_CASE_LOST) != 0 && find_gap (row) != SAFEGUARD_CASE_GAP_N)
        counts[find_gap (row)]++;
      /* Referrals come first, in date order. */
      if (i == 0 && row->kind == SAFEGUARD_CASE_REFERRAL && row->earlier == 0
          && (row->says & SAFEGUARD_CASE_MAY_BE_REPEAT) != 0
          && safeguard_case_year_has (period, row->from))
        counts[SAFEGUARD_CASE_GAP_REPEAT]++;
    }
}
