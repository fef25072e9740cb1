/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Counts the activity in a period and in the same dates a year earlier, and makes its rows. */
#include "safeguard-case-activity-private.h"

#include "safeguard-caseload-care-private.h"
#include "safeguard-list-private.h"

#include <string.h>

static const struct
{
  const char *id, *name;
} kinds[SAFEGUARD_ACTIVITY_N] = {
    {"referrals", "Referrals"},
    {"assessments", "Assessments completed"},
    {"section-47-enquiries", "Section 47 enquiries"},
    {"initial-conferences", "Initial child protection conferences"},
    {"care-started", "Children who started to be looked after"},
    {"care-ended", "Children who ceased to be looked after"},
    {"missing-incidents", "Missing incidents"},
    {"away-incidents", "Absences without authorisation"},
    {"plans-begun", "Child protection plans started"},
    {"plans-ended", "Child protection plans ended"},
    {"plans-open", "Child protection plans open"},
    {"children-in-need", "Children in need"},
    {"looked-after", "Children looked after"},
};

const char *
safeguard_activity_get_id (SafeguardActivityKind kind)
{
  return kinds[kind].id;
}

const char *
safeguard_activity_get_name (SafeguardActivityKind kind)
{
  return kinds[kind].name;
}

/* By cell: the Department's age bands, and its categories of abuse. */
static const char *const groups[] = {
    NULL,           "Unborn",          "Under 1",      "1 to 4",       "5 to 9",
    "10 to 15",     "16 and over",     "Not recorded", "Neglect",      "Physical abuse",
    "Sexual abuse", "Emotional abuse", "Multiple",     "Not recorded",
};

G_STATIC_ASSERT (G_N_ELEMENTS (groups) == SAFEGUARD_ACTIVITY_N_CELLS);

#define NO_AGE (SAFEGUARD_ACTIVITY_CATEGORIES - 1)
#define NO_CATEGORY (SAFEGUARD_ACTIVITY_N_CELLS - 1)

/* --- counting */

typedef struct
{
  const SafeguardCaseRows *all;
  SafeguardCaseYear period;
  SafeguardActivityCount *counts;
  const SafeguardCaseChild *child;
  const guint32 *order;
  guint first, n_places; /* the child's rows, as the files have them */
  GArray *rows;          /* the same rows, merged */
} Counter;

static guint32
place_at (const Counter *self, guint i)
{
  return safeguard_case_order_get (self->order, self->first + i);
}

static const SafeguardCaseRow *
row_at (const Counter *self, guint i)
{
  return &g_array_index (self->all->rows, SafeguardCaseRow, place_at (self, i));
}

/* The index of the file that contains one of the child's rows. */
static guint
file_of (const Counter *self, guint i)
{
  guint file = 0;

  while (((const SafeguardCaseFile *)self->all->files->pdata[file])->end_row <= place_at (self, i))
    file++;

  return file;
}

static gboolean
has_last_day (const Counter *self, guint file, SafeguardActivityKind kind)
{
  const SafeguardCaseFile *listed = self->all->files->pdata[file];
  const SafeguardCaseCover *cover = &listed->covers[safeguard_activity_get_event (kind)];

  return safeguard_case_year_has (&cover->likely, self->period.to)
         || safeguard_case_year_has (&cover->sure, self->period.to);
}

/* The exact date is worked out only near the birthday. */
static gboolean
has_turned (SafeguardDayNumber birth, guint years, SafeguardDayNumber day)
{
  return birth + 366 * years <= day
         || (birth + 365 * years <= day && safeguard_case_add_months (birth, 12 * years) <= day);
}

static guint
find_age (const SafeguardCaseChild *child, SafeguardDayNumber day)
{
  static const guint birthdays[] = {0, 1, 5, 10, 16};
  guint band = 0;

  if (child->birth == 0)
    return child->is_expected ? SAFEGUARD_ACTIVITY_AGES : NO_AGE;
  while (band < G_N_ELEMENTS (birthdays) && has_turned (child->birth, birthdays[band], day))
    band++;

  return SAFEGUARD_ACTIVITY_AGES + band;
}

/* Returns FALSE if the date is outside the period. */
static gboolean
count_on (Counter *self, SafeguardActivityKind kind, SafeguardDayNumber day)
{
  SafeguardActivityCount *count = &self->counts[kind];

  if (count->covered == SAFEGUARD_COVERED_NOT || !safeguard_case_year_has (&self->period, day))
    return FALSE;
  count->cells[SAFEGUARD_ACTIVITY_TOTAL]++;
  count->cells[find_age (self->child, day)]++;

  return TRUE;
}

/* Uses the period's own file, or otherwise the latest that has a category. A plan's start counts
 * under its initial category. An open or ended plan counts under its latest. */
static guint
find_category (const Counter *self, const SafeguardCaseRow *plan, SafeguardActivityKind kind)
{
  guint found = 0, best = 0;

  for (guint i = 0; i < self->n_places; i++)
    {
      if (row_at (self, i)->kind != SAFEGUARD_CASE_PLAN || row_at (self, i)->from != plan->from)
        continue;

      guint said = safeguard_case_rows_get_category (self->all, place_at (self, i),
                                                     kind != SAFEGUARD_ACTIVITY_PLANS_BEGUN);
      guint file = file_of (self, i);
      guint rank = ((const SafeguardCaseFile *)self->all->files->pdata[file])->year
                   + (has_last_day (self, file, kind) ? G_MAXUINT16 : 0);

      if (said == 0 || rank < best || (rank == best && said < found))
        continue;
      found = said;
      best = rank;
    }

  return found != 0 ? SAFEGUARD_ACTIVITY_CATEGORIES + found - 1 : NO_CATEGORY;
}

static void
count_plan (Counter *self, const SafeguardCaseRow *plan)
{
  const SafeguardDayNumber days[]
      = {plan->from, (plan->says & SAFEGUARD_CASE_LOST) == 0 ? plan->to : 0,
         plan->to == 0 ? self->period.to : 0};

  for (guint i = 0; i < G_N_ELEMENTS (days); i++)
    {
      SafeguardActivityKind kind = SAFEGUARD_ACTIVITY_PLANS_BEGUN + i;

      if (count_on (self, kind, days[i]))
        self->counts[kind].cells[find_category (self, plan, kind)]++;
    }
}

static SafeguardDayNumber
conference_of (const SafeguardCaseRow *row)
{
  return row->kind == SAFEGUARD_CASE_ENQUIRY    ? row->to
         : row->kind == SAFEGUARD_CASE_MOVED_IN ? row->from
                                                : 0;
}

/* Two enquiries may lead to one conference. */
static void
count_conference (Counter *self, const SafeguardCaseRow *row)
{
  for (const SafeguardCaseRow *other = (const SafeguardCaseRow *)self->rows->data; other != row;
       other++)
    if (conference_of (other) == conference_of (row))
      return;
  count_on (self, SAFEGUARD_ACTIVITY_CONFERENCES, conference_of (row));
}

/* Whether any file shows that the case closed by the last day. */
static gboolean
is_closed (const Counter *self, const SafeguardCaseRow *referral)
{
  for (guint i = 0; i < self->n_places; i++)
    {
      const SafeguardCaseRow *row = row_at (self, i);

      if (row->kind == SAFEGUARD_CASE_REFERRAL && row->from == referral->from
          && (row == referral || row->episode == 0 || referral->episode == 0)
          && ((row->to != 0 && row->to <= self->period.to)
              || (row->says & SAFEGUARD_CASE_NO_FURTHER_ACTION) != 0))
        return TRUE;
    }

  return FALSE;
}

/* Uses only files that would record a closure, because a list of referrals leaves every case open.
 * The Department counts a case beyond the 18th birthday, although its duties have ended. */
static gboolean
is_in_need (const Counter *self)
{
  if (self->child->death != 0 && self->child->death <= self->period.to)
    return FALSE;
  for (guint i = 0; i < self->n_places; i++)
    if (row_at (self, i)->kind == SAFEGUARD_CASE_REFERRAL
        && row_at (self, i)->from <= self->period.to
        && has_last_day (self, file_of (self, i), SAFEGUARD_ACTIVITY_IN_NEED)
        && !is_closed (self, row_at (self, i)))
      return TRUE;

  return FALSE;
}

/* One child can have many incidents, so they are not broken down by age. */
static void
count_incidents (Counter *self,
                 const SafeguardCareCounter *care,
                 SafeguardActivityKind kind,
                 SafeguardCareTopic topic)
{
  SafeguardActivityCount *count = &self->counts[kind];
  guint n
      = count->covered != SAFEGUARD_COVERED_NOT ? safeguard_care_count_incidents (care, topic) : 0;

  count->cells[SAFEGUARD_ACTIVITY_TOTAL] += n;
  count->cells[NO_AGE] += n;
  count->n_children += n > 0 ? 1 : 0;
}

static void
count_care (Counter *self, const SafeguardCareCounter *care)
{
  const SafeguardCaseRow *started = safeguard_care_find_started (care);
  const SafeguardCaseRow *ended = safeguard_care_find_ended (care);

  if (started != NULL)
    count_on (self, SAFEGUARD_ACTIVITY_CARE_STARTED, started->from);
  if (ended != NULL)
    count_on (self, SAFEGUARD_ACTIVITY_CARE_ENDED, ended->to);
  count_incidents (self, care, SAFEGUARD_ACTIVITY_MISSING_INCIDENTS, SAFEGUARD_CARE_MISSING);
  count_incidents (self, care, SAFEGUARD_ACTIVITY_AWAY_INCIDENTS, SAFEGUARD_CARE_AWAY);
}

static void
count_child (Counter *self)
{
  gboolean looked_after = FALSE;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardCaseRow, row, self->rows)
    {
      if (safeguard_case_row_is_referral (row))
        count_on (self, SAFEGUARD_ACTIVITY_REFERRALS, row->from);
      else if (row->kind == SAFEGUARD_CASE_ASSESSMENT)
        count_on (self, SAFEGUARD_ACTIVITY_ASSESSMENTS, row->to);
      else if (row->kind == SAFEGUARD_CASE_ENQUIRY)
        count_on (self, SAFEGUARD_ACTIVITY_ENQUIRIES, row->from);
      else if (row->kind == SAFEGUARD_CASE_PLAN)
        count_plan (self, row);
      else if (row->kind == SAFEGUARD_CASE_CARE)
        looked_after |= row->to == 0 && (row->says & SAFEGUARD_CASE_SHORT_BREAKS) == 0;
      if (conference_of (row) != 0)
        count_conference (self, row);
    }
  if (is_in_need (self))
    count_on (self, SAFEGUARD_ACTIVITY_IN_NEED, self->period.to);
  if (looked_after)
    count_on (self, SAFEGUARD_ACTIVITY_LOOKED_AFTER, self->period.to);
}

static void
count_children (Counter *self)
{
  const SafeguardCaseRows *all = self->all;
  g_autofree guint32 *starts = NULL;
  g_autofree guint32 *order = safeguard_case_rows_order (all, &starts);

  gboolean has_care = (all->fields
                       & (SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_CARE)
                          | SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_CARE_EPISODE)))
                      != 0;
  SafeguardCareCounter care;

  safeguard_care_counter_init (&care, all, &self->period, NULL);
  care.rows = self->rows;
  self->order = order;
  for (guint32 child = 0; child < all->ids->len; child++)
    {
      self->child = &g_array_index (all->children, SafeguardCaseChild, child);
      self->first = starts[child];
      self->n_places = starts[child + 1] - starts[child];
      g_array_set_size (self->rows, self->n_places);
      for (guint i = 0; i < self->n_places; i++)
        g_array_index (self->rows, SafeguardCaseRow, i) = *row_at (self, i);
      care.child = child;
      care.is_lost = safeguard_case_rows_gather (all, child, self->rows, self->period.to)
                     == SAFEGUARD_CASE_LOST_WHOLLY;
      count_child (self);
      if (has_care)
        count_care (self, &care);
    }
}

/* Skips any count whose coverage is below @least. */
static void
count_period (Counter *self, SafeguardCovered least)
{
  gboolean any = FALSE;

  for (guint i = 0; i < SAFEGUARD_ACTIVITY_N; i++)
    {
      SafeguardCovered covered = safeguard_activity_cover (self->all, i, &self->period);

      if (i == SAFEGUARD_ACTIVITY_CONFERENCES
          && safeguard_case_rows_lack_conferences (self->all, &self->period))
        covered = MIN (covered, SAFEGUARD_COVERED_IN_PART);
      self->counts[i].covered = covered >= least ? covered : SAFEGUARD_COVERED_NOT;
      any |= covered >= least;
    }
  if (any)
    count_children (self);
}

void
safeguard_activity_count_all (SafeguardActivityCount counts[SAFEGUARD_ACTIVITY_N],
                              const SafeguardCaseload *caseload,
                              const SafeguardCaseYear *period)
{
  g_autoptr (GArray) rows = g_array_sized_new (FALSE, FALSE, sizeof (SafeguardCaseRow), 64);
  Counter counter = {caseload->rows, *period, counts, .rows = rows};

  for (guint i = 0; i < SAFEGUARD_ACTIVITY_N; i++)
    counts[i] = (SafeguardActivityCount){.covered = SAFEGUARD_COVERED_IN_PART};
  count_children (&counter);
}

void
safeguard_activity_count (SafeguardActivity *self, const SafeguardCaseload *caseload)
{
  g_autoptr (GArray) rows = g_array_sized_new (FALSE, FALSE, sizeof (SafeguardCaseRow), 64);
  Counter counter = {caseload->rows, caseload->year, self->now, .rows = rows};

  memset (self, 0, sizeof *self);
  count_period (&counter, SAFEGUARD_COVERED_IN_PART);
  counter.period = safeguard_case_year_find_before (&caseload->year);
  counter.counts = self->before;
  count_period (&counter, SAFEGUARD_COVERED_SURELY);
  /* Last year is only for comparison, so it is left out if this year is. */
  for (guint i = 0; i < SAFEGUARD_ACTIVITY_N; i++)
    if (self->now[i].covered == SAFEGUARD_COVERED_NOT)
      self->before[i] = self->now[i];
}

/* --- rows */

static gint64
number_of (const SafeguardActivityCount *count, guint cell)
{
  return count->covered == SAFEGUARD_COVERED_NOT ? SAFEGUARD_ACTIVITY_UNKNOWN
         : count->suppressed[cell]               ? SAFEGUARD_ACTIVITY_SUPPRESSED
                                                 : (gint64)count->cells[cell];
}

/* A breakdown is shown if any of its groups has a child. The cell for "not recorded" must also have
 * a child of its own. */
static gboolean
is_shown (const SafeguardActivityCount *now, const SafeguardActivityCount *before, guint cell)
{
  gboolean is_age = cell < SAFEGUARD_ACTIVITY_CATEGORIES;
  guint first = is_age ? SAFEGUARD_ACTIVITY_AGES : SAFEGUARD_ACTIVITY_CATEGORIES;
  guint none = is_age ? NO_AGE : NO_CATEGORY;
  gboolean any = cell == SAFEGUARD_ACTIVITY_TOTAL;

  for (guint i = first; i < none; i++)
    any |= now->cells[i] > 0 || before->cells[i] > 0;

  return any && (cell != none || now->cells[cell] > 0 || before->cells[cell] > 0);
}

/* To one decimal place. An age band has no rate, because that needs the population of that age. */
static double
find_rate (gint64 number, guint cell, guint population)
{
  if (population == 0 || (cell >= SAFEGUARD_ACTIVITY_AGES && cell <= NO_AGE))
    return SAFEGUARD_ACTIVITY_UNKNOWN;

  gint64 tenths = (number * 200000 / population + 1) / 2;

  return number < 0 ? (double)number : (double)tenths / 10;
}

/* The counts about care are listed last, after the number of children looked after. */
static guint
find_listed (guint position)
{
  const guint n_care = SAFEGUARD_ACTIVITY_PLANS_BEGUN - SAFEGUARD_ACTIVITY_CARE_STARTED;

  if (position < SAFEGUARD_ACTIVITY_CARE_STARTED)
    return position;

  return position + n_care < SAFEGUARD_ACTIVITY_N
             ? position + n_care
             : SAFEGUARD_ACTIVITY_CARE_STARTED + position + n_care - SAFEGUARD_ACTIVITY_N;
}

GArray *
safeguard_activity_list (const SafeguardActivity *self, const SafeguardCaseload *caseload)
{
  GArray *rows = g_array_new (FALSE, FALSE, sizeof (SafeguardActivityRow));

  for (guint i = 0; i < SAFEGUARD_ACTIVITY_N; i++)
    for (guint cell = 0; cell < SAFEGUARD_ACTIVITY_N_CELLS; cell++)
      {
        guint kind = find_listed (i);
        const SafeguardActivityCount *now = &self->now[kind], *before = &self->before[kind];
        const SafeguardActivityRow row = {
            kinds[kind].id,
            kinds[kind].name,
            cell == SAFEGUARD_ACTIVITY_TOTAL ? NULL
            : cell <= NO_AGE                 ? "age"
                                             : "category",
            groups[cell],
            number_of (now, cell),
            number_of (before, cell),
            find_rate (number_of (now, cell), cell, caseload->population),
            now->covered == SAFEGUARD_COVERED_IN_PART,
            kind,
        };

        if (now->covered != SAFEGUARD_COVERED_NOT && is_shown (now, before, cell))
          g_array_append_val (rows, row);
      }

  return rows;
}

char *
safeguard_caseload_tell_population (const SafeguardCaseload *self)
{
  return self->population_year != 0
             ? g_strdup_printf ("Rates are based on the local authority's population of %u "
                                "children in mid-%d (" SAFEGUARD_POPULATION_CREDIT ").",
                                self->population, self->population_year)
             : NULL;
}

const SafeguardListingColumn safeguard_activity_columns[] = {
    {"id", "ID", SAFEGUARD_COLUMN_TEXT, TRUE},
    {"name", "Activity"},
    {"by", "Breakdown"},
    {"group", "Group"},
    {"number", "Number", SAFEGUARD_COLUMN_COUNT},
    {"last_year", "Last year", SAFEGUARD_COLUMN_COUNT},
    {"change", "Change", SAFEGUARD_COLUMN_COUNT},
    {"rate", "Rate per 10,000", SAFEGUARD_COLUMN_NUMBER},
    {"in_part", "Covers only part of the period", SAFEGUARD_COLUMN_BOOLEAN},
    {NULL},
};

/* --- JSON */

/* Writes null if the number is suppressed, and nothing if it is not known. */
static void
write_number (SafeguardJson *builder, const char *name, gint64 number)
{
  if (number == SAFEGUARD_ACTIVITY_UNKNOWN)
    return;
  safeguard_json_set_name (builder, name);
  if (number == SAFEGUARD_ACTIVITY_SUPPRESSED)
    safeguard_json_put_null (builder);
  else
    safeguard_json_put_integer (builder, number);
}

static void
write_row (const SafeguardActivityRow *row, SafeguardJson *builder)
{
  char rate[G_ASCII_DTOSTR_BUF_SIZE];

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", row->id);
  safeguard_json_add_text (builder, "name", row->name);
  if (row->by != NULL)
    {
      safeguard_json_add_text (builder, "by", row->by);
      safeguard_json_add_text (builder, "group", row->group);
    }
  if (row->by == NULL && safeguard_care_get_definition (row->id) != NULL)
    safeguard_json_add_text (builder, "definition", safeguard_care_get_definition (row->id));
  write_number (builder, "number", row->number);
  write_number (builder, "last_year", row->last_year);
  if (safeguard_activity_row_has_change (row))
    safeguard_json_add_integer (builder, "change", row->number - row->last_year);
  else if (safeguard_activity_row_hides_change (row))
    write_number (builder, "change", SAFEGUARD_ACTIVITY_SUPPRESSED);
  if (row->rate < 0)
    write_number (builder, "rate", (gint64)row->rate);
  else
    {
      safeguard_json_set_name (builder, "rate");
      safeguard_json_put_plain (builder, g_ascii_formatd (rate, sizeof rate, "%.1f", row->rate));
    }
  if (row->in_part)
    safeguard_json_add_boolean (builder, "in_part", TRUE);
  safeguard_json_end_object (builder);
}

void
safeguard_caseload_write_activity (const SafeguardCaseload *self,
                                   const GArray *rows,
                                   SafeguardJson *builder)
{
  safeguard_json_set_name (builder, "activity");
  safeguard_json_begin_object (builder);
  if (self->population != 0)
    safeguard_json_add_integer (builder, "population", self->population);
  if (self->population_year != 0)
    {
      safeguard_json_add_integer (builder, "population_year", self->population_year);
      safeguard_json_add_text (builder, "population_by", SAFEGUARD_POPULATION_CREDIT);
    }
  safeguard_listing_write_columns (safeguard_activity_columns,
                                   G_N_ELEMENTS (safeguard_activity_columns) - 1, builder);
  safeguard_json_begin_list (builder, "rows");
  for (guint i = 0; i < rows->len; i++)
    write_row (&g_array_index (rows, SafeguardActivityRow, i), builder);
  safeguard_json_end_array (builder);
  safeguard_json_end_object (builder);
}
