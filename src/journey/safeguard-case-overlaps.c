/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Merges a child's overlapping cases, plans and periods of care in a council's files. */
#include "safeguard-case-overlaps-private.h"

#include "safeguard-case-duties-private.h"
#include "safeguard-case-returns-private.h"

/* The longest time from an assessment to the plan that it leads to. */
#define DAYS_TO_A_PLAN 183

/* Marks a row for removal. */
#define GONE G_MAXUINT8

static void
remove_marked (GArray *rows)
{
  guint n = 0;

  for (guint i = 0; i < rows->len; i++)
    if (safeguard_case_row_at (rows, i)->kind != GONE)
      *safeguard_case_row_at (rows, n++) = *safeguard_case_row_at (rows, i);
  g_array_set_size (rows, n);
}

/* --- assessments without a start */

static gboolean
is_under (const SafeguardCaseRow *row, const SafeguardCaseRow *other)
{
  return row->episode == 0 || other->episode == 0 || row->episode == other->episode;
}

/* The latest row of @kind that was still open when @done was completed. */
static SafeguardCaseRow *
find_start (GArray *rows, const SafeguardCaseRow *done, SafeguardCaseKind kind)
{
  SafeguardCaseRow *found = NULL;

  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardCaseRow *row = safeguard_case_row_at (rows, i);

      if (row->kind == kind && row->from != 0 && row->from <= done->to && is_under (row, done)
          && (row->to == 0 || row->to >= done->to) && (found == NULL || row->from >= found->from))
        found = row;
    }

  return found;
}

void
safeguard_case_find_starts (GArray *rows)
{
  gboolean changed = FALSE;

  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardCaseRow *row = safeguard_case_row_at (rows, i);
      SafeguardCaseRow *begun;

      if (row->from != 0)
        continue;
      changed = TRUE;
      begun = find_start (rows, row, SAFEGUARD_CASE_ASSESSMENT);
      if (begun != NULL && (begun->to == 0 || begun->to == row->to))
        {
          begun->to = row->to;
          row->kind = GONE;
          continue;
        }
      begun = find_start (rows, row, SAFEGUARD_CASE_REFERRAL);
      if (begun != NULL)
        row->from = begun->from;
      else
        row->kind = GONE;
    }
  if (changed)
    remove_marked (rows);
}

/* --- a case that was exported twice */

static gboolean
is_copy (const SafeguardCaseRow *referral, const SafeguardCaseRow *other)
{
  return referral->from == other->from && other->episode != 0
         && ((referral->says ^ other->says) & SAFEGUARD_CASE_NO_FURTHER_ACTION) == 0;
}

void
safeguard_case_find_copies (GArray *rows)
{
  for (guint i = 1;
       i < rows->len && safeguard_case_row_at (rows, i)->kind == SAFEGUARD_CASE_REFERRAL; i++)
    {
      guint16 episode = safeguard_case_row_at (rows, i)->episode;

      if (episode == 0
          || !is_copy (safeguard_case_row_at (rows, i - 1), safeguard_case_row_at (rows, i)))
        continue;
      for (guint j = 0; j < rows->len; j++)
        if (safeguard_case_row_at (rows, j)->episode == episode)
          safeguard_case_row_at (rows, j)->episode = 0;
    }
}

/* --- overlapping periods */

/* A list of children in need gives the date when a case or plan began. That is not a new referral
 * if the case was already open. Otherwise the case starts with the previous assessment, or on that
 * date. */
static void
join_case (GArray *rows, SafeguardCaseRow *row)
{
  SafeguardCaseRow *open = NULL;
  SafeguardDayNumber from = row->from;

  SAFEGUARD_FOREACH_CASE_ROW (other, rows, SAFEGUARD_CASE_REFERRAL)
  if (other != row && (other->says & SAFEGUARD_CASE_LATEST) == 0 && other->from <= row->from
      && (other->says & SAFEGUARD_CASE_NO_FURTHER_ACTION) == 0
      && (other->to == 0 || other->to >= row->from) && (open == NULL || other->from >= open->from))
    open = (SafeguardCaseRow *)other;
  row->says &= (guint8)~SAFEGUARD_CASE_LATEST;
  if (open != NULL)
    {
      open->to = MAX (open->to, row->to);
      row->kind = GONE;
      return;
    }
  row->says |= SAFEGUARD_CASE_NOT_A_REFERRAL;
  SAFEGUARD_FOREACH_CASE_ROW (assessment, rows, SAFEGUARD_CASE_ASSESSMENT)
  if (assessment->from <= from && assessment->from + DAYS_TO_A_PLAN >= from)
    row->from = MIN (row->from, assessment->from);
}

/* A list of children in need has only the latest case. If that started with a referral, the child's
 * earlier cases have closed. */
void
safeguard_case_mark_earlier_cases (GArray *rows)
{
  SafeguardDayNumber start = 0;

  for (guint i = 0;
       i < rows->len && safeguard_case_row_at (rows, i)->kind == SAFEGUARD_CASE_REFERRAL; i++)
    if (i > 0 && safeguard_case_row_at (rows, i)->from == safeguard_case_row_at (rows, i - 1)->from
        && ((safeguard_case_row_at (rows, i)->says ^ safeguard_case_row_at (rows, i - 1)->says)
            & SAFEGUARD_CASE_LATEST)
               != 0)
      start = safeguard_case_row_at (rows, i)->from;
  for (guint i = 0;
       i < rows->len && safeguard_case_row_at (rows, i)->kind == SAFEGUARD_CASE_REFERRAL; i++)
    if (safeguard_case_row_at (rows, i)->from < start && safeguard_case_row_at (rows, i)->to == 0)
      safeguard_case_row_at (rows, i)->says |= SAFEGUARD_CASE_CLOSED_LATER;
}

/* A period of care ends when the next begins. A period with no known start is merged into the open
 * one. */
static void
join_care (SafeguardCaseRow *open, SafeguardCaseRow *row)
{
  gboolean has_start = (row->says & SAFEGUARD_CASE_LATEST) == 0;

  /* A later file can have the start and end of care that an earlier return shows as open. */
  if (open->to != 0 && (has_start || row->from >= open->to))
    return;
  if (!has_start)
    {
      guint8 start = open->says & SAFEGUARD_CASE_LATEST;

      safeguard_case_row_merge (open, row);
      open->says = (guint8)((open->says & ~SAFEGUARD_CASE_LATEST) | start);
      row->kind = GONE;
      return;
    }
  open->to = row->from;
  open->says |= SAFEGUARD_CASE_LOST;
  row->says |= open->says & SAFEGUARD_CASE_VISITS_KNOWN;
}

/* Two open plans are really one plan with an extra category. */
static void
join_plan (SafeguardCaseRow *open, SafeguardCaseRow *row)
{
  if (open->to != 0 || row->to != 0)
    return;
  open->says |= row->says;
  row->kind = GONE;
}

static void
join_kind (GArray *rows,
           SafeguardCaseKind kind,
           void (*join) (SafeguardCaseRow *open, SafeguardCaseRow *row))
{
  SafeguardCaseRow *open = NULL;

  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardCaseRow *row = safeguard_case_row_at (rows, i);

      if (row->kind != kind)
        continue;
      if (open != NULL)
        join (open, row);
      if (row->kind != GONE)
        open = row;
    }
}

void
safeguard_case_join_overlaps (GArray *rows)
{
  for (guint i = 0; i < rows->len; i++)
    if (safeguard_case_row_at (rows, i)->kind == SAFEGUARD_CASE_REFERRAL
        && (safeguard_case_row_at (rows, i)->says & SAFEGUARD_CASE_LATEST) != 0)
      join_case (rows, safeguard_case_row_at (rows, i));
  join_kind (rows, SAFEGUARD_CASE_CARE, join_care);
  join_kind (rows, SAFEGUARD_CASE_PLAN, join_plan);
  remove_marked (rows);
}

/* --- conferences */

/* The enquiry that led to the conference. Prefers one with the conference's date, then the latest
 * that is waiting for a conference. */
static SafeguardCaseRow *
find_enquiry (GArray *rows, const SafeguardCaseRow *conference)
{
  SafeguardCaseRow *found = NULL;

  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardCaseRow *row = safeguard_case_row_at (rows, i);

      if (row->kind != SAFEGUARD_CASE_ENQUIRY)
        continue;
      if (row->to == conference->from)
        return row;
      if (row->to == 0 && row->from <= conference->from && row->episode == conference->episode
          && (row->says & SAFEGUARD_CASE_NOT_REQUIRED) == 0)
        found = row;
    }

  return found;
}

void
safeguard_case_join_conferences (GArray *rows)
{
  gboolean changed = FALSE;

  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardCaseRow *row = safeguard_case_row_at (rows, i);
      SafeguardCaseRow *enquiry
          = row->kind == SAFEGUARD_CASE_MOVED_IN ? find_enquiry (rows, row) : NULL;

      if (enquiry == NULL)
        continue;
      enquiry->to = row->from;
      row->kind = GONE;
      changed = TRUE;
    }
  if (changed)
    remove_marked (rows);
}

/* --- ending work when a child dies or turns 18 */

static gboolean
is_ended (const SafeguardCaseRow *row, gboolean care)
{
  return row->kind == SAFEGUARD_CASE_CARE
         || (!care
             && (row->kind == SAFEGUARD_CASE_REFERRAL || row->kind == SAFEGUARD_CASE_NEED_PLAN
                 || row->kind == SAFEGUARD_CASE_PLAN));
}

/* An assessment or enquiry with no referral has no closure to end it. */
static gboolean
is_open_without_referral (const SafeguardCaseRow *row, gboolean care)
{
  return !care && row->episode == 0 && row->to == 0
         && (row->kind == SAFEGUARD_CASE_ASSESSMENT || row->kind == SAFEGUARD_CASE_ENQUIRY);
}

/* A last review or visit can be up to this many days after a child dies or turns 18. */
#define DAYS_TO_WIND_UP 92

gboolean
safeguard_case_row_outlasts (const SafeguardCaseRow *row, SafeguardDayNumber day)
{
  gboolean winds_up = row->kind == SAFEGUARD_CASE_PLAN_REVIEW
                      || row->kind == SAFEGUARD_CASE_CARE_REVIEW
                      || row->kind == SAFEGUARD_CASE_VISIT;

  return row->from > day + (winds_up ? DAYS_TO_WIND_UP : 0);
}

gboolean
safeguard_case_end (GArray *rows, SafeguardDayNumber day, gboolean care)
{
  for (guint i = 0; i < rows->len; i++)
    if (safeguard_case_row_outlasts (safeguard_case_row_at (rows, i), day)
        && (!care || safeguard_case_row_at (rows, i)->kind == SAFEGUARD_CASE_CARE))
      return FALSE;
  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardCaseRow *row = safeguard_case_row_at (rows, i);

      if (is_ended (row, care) && row->to == 0)
        row->to = day;
      else if (is_open_without_referral (row, care))
        row->kind = GONE;
    }
  remove_marked (rows);

  return TRUE;
}
