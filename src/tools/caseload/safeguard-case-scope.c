/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-scope-private.h"

#include <string.h>

#include "safeguard-case-sources-private.h"
#include "safeguard-case-care-private.h"
#include "safeguard-caseload-private.h"
#include "safeguard-ledger-private.h"

#define BIT(field) SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_##field)
#define ANY_CARE (BIT (CARE) | BIT (CARE_EPISODE))

/* If one of these columns is empty in every row, it was not filled in. It does not mean "none". */
#define NEEDS_A_VALUE (BIT (NO_FURTHER_ACTION) | BIT (EARLIER_REFERRALS) | BIT (EARLIER_PLANS))

/* A file meets this need if it has any of the fields. */
typedef struct
{
  guint64 fields; /* 0: nothing is needed */
  const char *reason;
} Column;

/* The data that a measure needs. */
typedef struct
{
  Column subject;            /* what it counts. Without this, nobody expects the measure */
  SafeguardCaseEvent covers; /* the events that the files must cover */
  Column columns[2];         /* in the same file as the subject */
  Column events;             /* in any file */
  guint64 latest_only;       /* fields that have only the latest of those events */
  guint64 look_back;         /* it needs the previous 12 months, or one of these fields */
} Needs;

#define REFERRALS {BIT (REFERRAL), "the files have no referrals"}
#define PLANS {BIT (PLAN), "the files have no child protection plans"}
#define PLAN_ENDS {BIT (PLAN_ENDED), "the files have no column for the end date of a plan"}
#define CARE {ANY_CARE, "the files have no looked-after children"}

/* A measure with no entry is always counted. */
static const Needs needs[SAFEGUARD_MEASURE_N] = {
    [SAFEGUARD_MEASURE_ASSESSMENTS_IN_TIME]
    = {{BIT (ASSESSMENT) | BIT (ASSESSMENT_COMPLETED), "the files have no assessments"},
       SAFEGUARD_CASE_EVENT_ASSESSMENTS,
       .columns
       = {{BIT (ASSESSMENT_COMPLETED), "the files have no assessment completion dates"},
          {BIT (ASSESSMENT) | BIT (REFERRAL), "the files have no assessment start dates"}}},
    [SAFEGUARD_MEASURE_CONFERENCES_IN_TIME]
    = {{BIT (ENQUIRY) | BIT (CONFERENCE), "the files have no section 47 enquiries"},
       SAFEGUARD_CASE_EVENT_CONFERENCES,
       .columns = {{BIT (CONFERENCE), "the files have no dates of initial conferences"},
                   {BIT (ENQUIRY), "the files have no start dates of section 47 enquiries"}}},
    [SAFEGUARD_MEASURE_PLANS_REVIEWED]
    = {PLANS, SAFEGUARD_CASE_EVENT_OPEN_PLANS, .columns = {PLAN_ENDS},
       .events = {BIT (PLAN_REVIEW), "the files have no review conferences for this period"},
       .latest_only = BIT (LATEST_PLAN_REVIEW)},
    [SAFEGUARD_MEASURE_PLAN_REVIEWS_NOT_OVERDUE] = {PLANS, SAFEGUARD_CASE_EVENT_OPEN_PLANS},
    [SAFEGUARD_MEASURE_SECOND_PLANS]
    = {PLANS, SAFEGUARD_CASE_EVENT_PLAN_STARTS,
       .columns = {{BIT (EARLIER_PLANS), "the files do not give the number of previous plans"}}},
    [SAFEGUARD_MEASURE_ENDED_LONG_PLANS]
    = {PLANS, SAFEGUARD_CASE_EVENT_PLAN_ENDS, .columns = {PLAN_ENDS}},
    [SAFEGUARD_MEASURE_OPEN_LONG_PLANS]
    = {PLANS, SAFEGUARD_CASE_EVENT_OPEN_PLANS, .columns = {PLAN_ENDS}},
    [SAFEGUARD_MEASURE_RE_REFERRALS]
    = {REFERRALS, SAFEGUARD_CASE_EVENT_REFERRALS, .look_back = BIT (EARLIER_REFERRALS)},
    [SAFEGUARD_MEASURE_NO_FURTHER_ACTION]
    = {REFERRALS, SAFEGUARD_CASE_EVENT_REFERRALS,
       .columns
       = {{BIT (NO_FURTHER_ACTION), "the files do not say which referrals had no further action"}}},
    [SAFEGUARD_MEASURE_CARE_REVIEWED]
    = {CARE, SAFEGUARD_CASE_EVENT_OPEN_CARE,
       .events = {BIT (CARE_REVIEW), "the files have no looked-after reviews for this period"},
       .latest_only = BIT (LATEST_CARE_REVIEW)},
    [SAFEGUARD_MEASURE_CARE_REVIEWS_NOT_OVERDUE] = {CARE, SAFEGUARD_CASE_EVENT_OPEN_CARE},
    [SAFEGUARD_MEASURE_CARE_VISITED]
    = {CARE, SAFEGUARD_CASE_EVENT_OPEN_CARE,
       .columns = {{BIT (LATEST_VISIT), "the files do not record visits"}}},
};

/* The second of each pair is counted only if the first is not known, and the files record reviews.
 */
static const SafeguardMeasureKind substitutes[][2] = {
    {SAFEGUARD_MEASURE_PLANS_REVIEWED, SAFEGUARD_MEASURE_PLAN_REVIEWS_NOT_OVERDUE},
    {SAFEGUARD_MEASURE_CARE_REVIEWED, SAFEGUARD_MEASURE_CARE_REVIEWS_NOT_OVERDUE},
};

/* --- the dates that a file covers */

/* Fewer rows than this cannot show which dates a file covers. */
#define MIN_ROWS 10
/* A list of open cases describes about this many days before its last date. */
#define SNAPSHOT_DAYS 92

/* 1 April before the first date in a file. */
static SafeguardDayNumber
find_first_april (const SafeguardCaseRows *rows, const SafeguardCaseFile *file)
{
  SafeguardCaseYear first = {0, G_MAXUINT32};

  for (guint i = file->first_row; i < file->end_row; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (rows->rows, SafeguardCaseRow, i);

      first.to = MIN (first.to, row->from != 0 ? row->from : row->to);
    }

  return safeguard_case_year_find_april (&first);
}

/* Whether the measure describes only the last date of the period. */
static gboolean
is_snapshot (const Needs *need)
{
  return need->covers >= SAFEGUARD_CASE_EVENT_OPEN_PLANS;
}

/* Annex A states what its lists cover. If another file has too few dates to show what it covers, it
 * is taken to cover the years that it has.
 */
static SafeguardCaseYear
find_span (const SafeguardCaseRows *rows, const SafeguardCaseFile *file, const Needs *need)
{
  const SafeguardCaseCover *cover = &file->covers[need->covers];
  SafeguardCaseYear span = {cover->likely.from, G_MAXUINT32 - 1};
  guint n_rows = file->end_row - file->first_row;

  if (cover->sure.to != 0 || cover->likely.to == 0 || n_rows == 0
      || safeguard_case_file_get_source (file)->reach == SAFEGUARD_CASE_REACH_MONTHS)
    return cover->likely;
  if (n_rows < MIN_ROWS)
    span.from = MIN (span.from, find_first_april (rows, file));
  else if (is_snapshot (need))
    span.from -= MIN (SNAPSHOT_DAYS, span.from);
  else
    span.from = safeguard_case_year_find_april (&(SafeguardCaseYear){0, span.from});

  return span;
}

static gboolean
has_column (guint64 fields, const Column *column)
{
  return column->fields == 0 || (fields & column->fields) != 0;
}

/* Returns the reason why a file with the measure's subject cannot be used for it, or NULL. */
static const char *
check_file (const SafeguardCaseFile *file, const Needs *need)
{
  if (file->end_row == file->first_row && !file->says_year)
    return "the list has headings but no rows with dates";
  /* A census with no plans has no elements about plans either. */
  if (file->says_year && !has_column (file->filled, &need->subject))
    return NULL;
  for (guint i = 0; i < G_N_ELEMENTS (need->columns); i++)
    if (!has_column ((file->fields & (file->filled | ~NEEDS_A_VALUE)) | file->linked,
                     &need->columns[i]))
      return need->columns[i].reason;

  return NULL;
}

/* The dates that a file covers for a measure; 0 to 0 if it cannot be used. */
static SafeguardCaseYear
get_span (const SafeguardCaseRows *rows, guint index, const Needs *need)
{
  const SafeguardCaseFile *file = rows->files->pdata[index];

  return has_column (file->fields, &need->subject) && check_file (file, need) == NULL
             ? find_span (rows, file, need)
             : (SafeguardCaseYear){0, 0};
}

/* The latest unbroken run of covered dates within @period; 0 to 0 if there is none. */
static SafeguardCaseYear
find_covered (const SafeguardCaseRows *rows, const Needs *need, const SafeguardCaseYear *period)
{
  SafeguardCaseYear run = {0, 0};

  for (guint i = 0; i < rows->files->len; i++)
    {
      SafeguardCaseYear span = get_span (rows, i, need);

      if (span.from <= period->to && span.to >= period->from)
        run.from = run.to = MAX (run.to, MIN (span.to, period->to));
    }
  for (SafeguardDayNumber before = 0; run.from != before;)
    {
      before = run.from;
      for (guint i = 0; i < rows->files->len; i++)
        {
          SafeguardCaseYear span = get_span (rows, i, need);

          if (span.from < run.from && span.to + 1 >= run.from)
            run.from = MAX (span.from, period->from);
        }
    }

  return run;
}

/* --- reasons */

/* Returns the reason why no file covers @period, or NULL if it is only their dates. */
static const char *
find_missing_column (const SafeguardCaseRows *rows,
                     const Needs *need,
                     const SafeguardCaseYear *period)
{
  const char *reason = NULL;
  gboolean has_usable = FALSE;

  for (guint i = 0; i < rows->files->len; i++)
    {
      const SafeguardCaseFile *file = rows->files->pdata[i];
      SafeguardCaseYear span = find_span (rows, file, need);

      if (!has_column (file->fields, &need->subject))
        continue;
      if (check_file (file, need) == NULL)
        has_usable = TRUE;
      else if (span.from <= period->to && span.to >= period->from)
        return check_file (file, need);
      else
        reason = check_file (file, need);
    }

  return has_usable ? NULL : reason;
}

/* Whether a file can have the measure's events for the year in which @date falls. */
static gboolean
reaches_date (const SafeguardCaseRows *rows,
              const SafeguardCaseFile *file,
              const Needs *need,
              SafeguardDayNumber date)
{
  gint year = safeguard_day_number_get_financial_year (date);
  guint n_rows = file->end_row - file->first_row;

  if (!file->is_return || (!file->says_year && n_rows < MIN_ROWS))
    return n_rows > 0;
  if ((gint)file->year <= year || has_column (file->fields, &need->subject))
    return (gint)file->year == year;
  /* A table of reviews alone may have several years. */
  for (guint i = file->first_row; i < file->end_row; i++)
    if (g_array_index (rows->rows, SafeguardCaseRow, i).from <= date)
      return TRUE;

  return FALSE;
}

/* Returns the reason why the files lack the measure's events up to @date, or NULL. */
static const char *
check_events (const SafeguardCaseRows *rows, const Needs *need, SafeguardDayNumber date)
{
  for (guint i = 0; i < rows->files->len; i++)
    {
      const SafeguardCaseFile *file = rows->files->pdata[i];

      if (has_column (file->fields, &need->events) && reaches_date (rows, file, need, date))
        return NULL;
    }

  return (rows->fields & need->latest_only) != 0
             ? "the files have only the latest review, so they cannot show whether earlier reviews "
               "were on time"
             : need->events.reason;
}

/* Whether the files have the 12 months before @dates, or a count of what happened in them. */
static gboolean
can_look_back (const SafeguardCaseRows *rows, const Needs *need, const SafeguardCaseYear *dates)
{
  const SafeguardCaseYear whole = {safeguard_case_find_year_before (dates->from), dates->to};
  Needs counted = *need;

  counted.columns[G_N_ELEMENTS (counted.columns) - 1] = (Column){need->look_back, ""};

  SafeguardCaseYear run = find_covered (rows, &counted, dates);

  return (run.from == dates->from && run.to == dates->to)
         || find_covered (rows, need, &whole).from == whole.from;
}

/* Adds "@text DATE" or "@text DATE to DATE" to the reason. */
static void
add_reason (SafeguardMeasureScope *scope, const char *text, const SafeguardCaseYear *dates)
{
  g_autofree char *from = safeguard_day_number_to_text (dates->from);
  g_autofree char *to = safeguard_day_number_to_text (dates->to);
  gboolean is_range = dates->from != dates->to;
  gsize used = strlen (scope->reason);

  g_snprintf (scope->reason + used, sizeof scope->reason - used, "%s %s%s%s", text, from,
              is_range ? " to " : "", is_range ? to : "");
}

/* --- the scope of a measure */

static SafeguardMeasureScope
make_unknown (const char *reason, gboolean is_expected)
{
  SafeguardMeasureScope scope = {SAFEGUARD_SCOPE_NOT_KNOWN, .is_expected = is_expected};

  g_strlcpy (scope.reason, reason != NULL ? reason : "", sizeof scope.reason);

  return scope;
}

/* Returns the reason why a measure is not counted in place of another, or NULL. */
static const char *
check_substitute (const SafeguardCaseRows *rows,
                  SafeguardMeasureKind kind,
                  const SafeguardCaseYear *period)
{
  for (guint i = 0; i < G_N_ELEMENTS (substitutes); i++)
    {
      const Needs *full = &needs[substitutes[i][0]];

      if (substitutes[i][1] != kind)
        continue;
      if (safeguard_case_rows_find_scope (rows, substitutes[i][0], period).status
          != SAFEGUARD_SCOPE_NOT_KNOWN)
        return "it is counted only if the files cannot show whether every review was on time";
      if ((rows->fields & full->latest_only) == 0 && check_events (rows, full, period->to) != NULL)
        return full->events.reason;
    }

  return NULL;
}

/* Some measures depend on events before their period, which a file that covers it may lack. */
static void
check_earlier_events (const SafeguardCaseRows *rows,
                      SafeguardMeasureKind kind,
                      SafeguardMeasureScope *scope)
{
  const char *text;
  SafeguardDayNumber since;

  if (kind == SAFEGUARD_MEASURE_CONFERENCES_IN_TIME
      && safeguard_case_rows_lack_conferences (rows, &scope->dates))
    {
      text = "the files have no conferences for enquiries that started before";
      since = safeguard_case_rows_find_enquiries_cut_off (rows, scope->dates.to);
    }
  else if (kind == SAFEGUARD_MEASURE_CARE_REVIEWED && rows->reviews_cut_off != 0
           && scope->dates.from < safeguard_case_add_months (rows->reviews_cut_off, 6))
    {
      text = "the files have no reviews before";
      since = rows->reviews_cut_off;
    }
  else
    return;
  scope->status = SAFEGUARD_SCOPE_TOO_HIGH;
  scope->reason[0] = '\0';
  add_reason (scope, text, &(SafeguardCaseYear){since, since});
}

SafeguardMeasureScope
safeguard_case_rows_find_scope (const SafeguardCaseRows *self,
                                SafeguardMeasureKind kind,
                                const SafeguardCaseYear *period)
{
  while (safeguard_measure_entries[kind].is_reading)
    kind--;
  if (safeguard_care_is_measure (kind))
    return safeguard_care_find_scope (self, kind, period);

  const Needs *need = &needs[kind];
  const SafeguardCaseYear wanted = {is_snapshot (need) ? period->to : period->from, period->to};
  SafeguardMeasureScope scope = {SAFEGUARD_SCOPE_KNOWN, *period, TRUE, ""};

  if (need->subject.fields == 0)
    return scope;
  if (!has_column (self->fields, &need->subject))
    {
      /* An empty list has the columns, but does not add to the fields of all the files. */
      const char *empty = find_missing_column (self, need, &wanted);

      return make_unknown (empty != NULL ? empty : need->subject.reason, empty != NULL);
    }

  const char *not_needed = check_substitute (self, kind, period);

  if (not_needed != NULL)
    return make_unknown (not_needed, FALSE);

  SafeguardCaseYear run = find_covered (self, need, &wanted);
  const char *no_events = need->events.fields != 0 ? check_events (self, need, period->to) : NULL;

  if (run.to == 0)
    {
      const char *no_column = find_missing_column (self, need, &wanted);

      scope = make_unknown (no_column != NULL && no_events != NULL ? no_events : no_column, TRUE);
      scope.lacks_dates = scope.reason[0] == '\0';
      if (scope.lacks_dates)
        add_reason (&scope, "the files do not cover", &wanted);
      return scope;
    }
  if (no_events != NULL)
    return make_unknown (no_events, TRUE);
  if (run.from != wanted.from || run.to != wanted.to)
    {
      scope.status = SAFEGUARD_SCOPE_IN_PART;
      scope.dates = run;
      add_reason (&scope, "the files cover only", &run);
    }
  check_earlier_events (self, kind, &scope);
  if (need->look_back != 0 && !can_look_back (self, need, &scope.dates))
    {
      add_reason (&scope,
                  scope.status == SAFEGUARD_SCOPE_IN_PART
                      ? ", and not the 12 months before"
                      : "the files do not cover the 12 months before",
                  &(SafeguardCaseYear){scope.dates.from, scope.dates.from});
      scope.status = SAFEGUARD_SCOPE_TOO_LOW;
    }

  return scope;
}

SafeguardMeasureScope
safeguard_caseload_find_scope (const SafeguardCaseload *self, SafeguardMeasureKind kind)
{
  if ((self->rows->unreliable >> kind & 1) != 0)
    return safeguard_care_describe_unreliable (kind);

  return safeguard_case_rows_find_scope (self->rows, kind, &self->year);
}

const char *
safeguard_scope_status_get_id (SafeguardScopeStatus status)
{
  static const char *const ids[] = {"known", "in-part", "too-low", "too-high", "not-known"};

  return ids[status];
}
