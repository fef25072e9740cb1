/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Turns a child's rows from a council's files into one case, with each linked to its referral. */
#include "safeguard-case-gather-private.h"

#include "safeguard-case-overlaps-private.h"
#include "safeguard-case-returns-private.h"

/* The rows are usually in order already. */
static void
sort (GArray *rows, GCompareFunc compare)
{
  for (guint i = 1; i < rows->len; i++)
    if (compare (safeguard_case_row_at (rows, i - 1), safeguard_case_row_at (rows, i)) > 0)
      {
        g_array_sort (rows, compare);
        return;
      }
}

/* Removes rows that start after @until, and clears later end dates, because they are not known
 * yet. */
static void
leave_out_later (GArray *rows, SafeguardDayNumber until)
{
  guint n = 0;

  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardCaseRow row = *safeguard_case_row_at (rows, i);

      if (row.to > until)
        row.to = 0;
      if (row.from != 0 ? row.from <= until : row.kind == SAFEGUARD_CASE_ASSESSMENT && row.to != 0)
        *safeguard_case_row_at (rows, n++) = row;
    }
  g_array_set_size (rows, n);
}

/* --- joining the looked-after return's episodes into periods of care */

static void
append (GArray *rows, const SafeguardCaseRow *episode, SafeguardCaseKind kind, guint8 says)
{
  guint8 kept = episode->says & (SAFEGUARD_CASE_SHORT_BREAKS | SAFEGUARD_CASE_VISITS_KNOWN);
  SafeguardCaseRow row = {.child = episode->child,
                          .episode = 0,
                          .kind = (guint8)kind,
                          .says = says | kept,
                          .from = episode->from,
                          .to = 0,
                          .earlier = 0};

  g_array_append_val (rows, row);
}

/* Short breaks are a separate period from any care before or after them. */
static gboolean
begins_care (GArray *rows, int open, const SafeguardCaseRow *episode)
{
  return open < 0 || (episode->says & SAFEGUARD_CASE_BEGINS_CARE) != 0
         || ((safeguard_case_row_at (rows, (guint)open)->says ^ episode->says)
             & SAFEGUARD_CASE_SHORT_BREAKS)
                != 0;
}

/* The rows must be sorted by date. */
static void
join_episodes (GArray *rows)
{
  int open = -1, latest = -1;
  SafeguardCaseRow last = {0};

  for (guint i = 0, n = rows->len; i < n; i++)
    {
      SafeguardCaseRow episode = *safeguard_case_row_at (rows, i);

      if (episode.kind != SAFEGUARD_CASE_CARE_EPISODE)
        continue;
      if (safeguard_case_episodes_are_rejoined (&last, &episode))
        {
          episode.says &= (guint8)~SAFEGUARD_CASE_BEGINS_CARE;
          open = latest;
          safeguard_case_row_at (rows, (guint)open)->to = 0;
        }
      last = episode;
      if (begins_care (rows, open, &episode))
        {
          gboolean is_start = open >= 0 || (episode.says & SAFEGUARD_CASE_BEGINS_CARE) != 0;

          if (open >= 0)
            safeguard_case_row_at (rows, (guint)open)->to = episode.from;
          /* If the file starts partway through care, the start date is unknown. */
          append (rows, &episode, SAFEGUARD_CASE_CARE, is_start ? 0 : SAFEGUARD_CASE_LATEST);
          open = latest = (int)rows->len - 1;
        }
      if ((episode.says & SAFEGUARD_CASE_MOVES) != 0)
        append (rows, &episode, SAFEGUARD_CASE_PLACEMENT, 0);
      if ((episode.says & SAFEGUARD_CASE_ENDS_CARE) != 0)
        {
          safeguard_case_row_at (rows, (guint)open)->to = episode.to;
          open = -1;
        }
    }
}

/* --- merging duplicates from several files */

static int
compare_rows (gconstpointer a, gconstpointer b)
{
  const SafeguardCaseRow *one = a, *two = b;

  if (one->kind != two->kind)
    return one->kind < two->kind ? -1 : 1;
  if (one->from != two->from)
    return one->from < two->from ? -1 : 1;
  /* Rows that the census links to a referral come first. */
  if ((one->episode == 0) != (two->episode == 0))
    return one->episode == 0 ? 1 : -1;

  return one->episode < two->episode ? -1 : one->episode > two->episode;
}

/* Merges a row that has no referral into another of the same kind and date. */
static void
merge_duplicates (GArray *rows)
{
  guint n = 0;

  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardCaseRow row = *safeguard_case_row_at (rows, i);
      SafeguardCaseRow *before = n > 0 ? safeguard_case_row_at (rows, n - 1) : NULL;

      if (before != NULL && row.episode == 0 && before->kind == row.kind
          && before->from == row.from)
        safeguard_case_row_merge (before, &row);
      else
        *safeguard_case_row_at (rows, n++) = row;
    }
  g_array_set_size (rows, n);
}

/* --- linking rows to referrals */

static void
number_referrals (GArray *rows)
{
  guint16 last = 0;

  for (guint i = 0; i < rows->len; i++)
    if (safeguard_case_row_at (rows, i)->kind == SAFEGUARD_CASE_REFERRAL)
      last = MAX (last, safeguard_case_row_at (rows, i)->episode);
  for (guint i = 0; i < rows->len; i++)
    if (safeguard_case_row_at (rows, i)->kind == SAFEGUARD_CASE_REFERRAL
        && safeguard_case_row_at (rows, i)->episode == 0)
      safeguard_case_row_at (rows, i)->episode = ++last;
}

/* A referral with no further action closes on the day that it is made. */
static gboolean
closed_before (const SafeguardCaseRow *referral, SafeguardDayNumber day)
{
  if (referral->to != 0)
    return referral->to < day;

  return (referral->says & SAFEGUARD_CASE_NO_FURTHER_ACTION) != 0 && referral->from < day;
}

/* The latest referral that was open on @day. */
static guint16
find_referral (GArray *rows, SafeguardDayNumber day)
{
  guint16 episode = 0;
  SafeguardDayNumber latest = 0;

  for (guint i = 0;
       i < rows->len && safeguard_case_row_at (rows, i)->kind == SAFEGUARD_CASE_REFERRAL; i++)
    if (safeguard_case_row_at (rows, i)->from <= day
        && safeguard_case_row_at (rows, i)->from >= latest
        && !closed_before (safeguard_case_row_at (rows, i), day))
      {
        latest = safeguard_case_row_at (rows, i)->from;
        episode = safeguard_case_row_at (rows, i)->episode;
      }

  return episode;
}

static gboolean
follows_referral (SafeguardCaseKind kind)
{
  return kind == SAFEGUARD_CASE_ASSESSMENT || kind == SAFEGUARD_CASE_NEED_PLAN
         || kind == SAFEGUARD_CASE_ENQUIRY || kind == SAFEGUARD_CASE_MOVED_IN
         || kind == SAFEGUARD_CASE_PLAN;
}

/* Work recorded under a referral with no further action contradicts that outcome, and must still be
 * checked. */
static void
close_without_action (GArray *rows)
{
  for (guint i = 0;
       i < rows->len && safeguard_case_row_at (rows, i)->kind == SAFEGUARD_CASE_REFERRAL; i++)
    {
      SafeguardCaseRow *referral = safeguard_case_row_at (rows, i);
      gboolean closes = referral->to == 0 && closed_before (referral, referral->from + 1);

      for (guint j = i + 1; closes && j < rows->len; j++)
        closes = !follows_referral (safeguard_case_row_at (rows, j)->kind)
                 || safeguard_case_row_at (rows, j)->episode != referral->episode;
      if (closes)
        referral->to = referral->from;
    }
}

static int
compare_episodes (gconstpointer a, gconstpointer b)
{
  const SafeguardCaseRow *one = a, *two = b;

  if (one->kind == two->kind && follows_referral (one->kind) && one->episode != two->episode)
    return one->episode < two->episode ? -1 : 1;

  return compare_rows (a, b);
}

void
safeguard_case_gather (GArray *rows, SafeguardDayNumber until)
{
  leave_out_later (rows, until);
  safeguard_case_join_returns (rows);
  sort (rows, compare_rows);
  safeguard_case_find_copies (rows);
  safeguard_case_find_starts (rows);
  sort (rows, compare_rows);
  safeguard_case_mark_earlier_cases (rows);
  merge_duplicates (rows);
  join_episodes (rows);
  sort (rows, compare_rows);
  merge_duplicates (rows);
  safeguard_case_join_overlaps (rows);
  sort (rows, compare_rows);
  number_referrals (rows);
  for (guint i = 0; i < rows->len; i++)
    {
      SafeguardCaseRow *row = safeguard_case_row_at (rows, i);

      if (row->episode == 0 && follows_referral (row->kind))
        row->episode = find_referral (rows, row->from);
    }
  close_without_action (rows);
  safeguard_case_join_conferences (rows);
  sort (rows, compare_episodes);
}
