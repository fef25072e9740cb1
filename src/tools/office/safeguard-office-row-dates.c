/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks about rows that may be missing from their year, because a date is absent or mistyped. */
#include "safeguard-office-row-dates-private.h"

#include "safeguard-ledger-private.h"
#include "safeguard-office-copies-private.h"
#include "safeguard-office-doubts-private.h"

/* A longer gap separates a date from the main body of dates. */
constexpr int MAX_GAP_IN_YEARS = 5;
/* A strategy can be due this long after the other dates. */
constexpr int MAX_YEARS_TO_DUE_DATE = 15;
/* Most actions are due within this time of being raised. */
constexpr int USUAL_DAYS_TO_DUE_DATE = 366;
/* Rows that are this close are in the same run of dates. */
constexpr int MAX_DAYS_BETWEEN_ROWS = 92;
/* Fewer dates than this could all be mistyped. */
constexpr guint MIN_DATES_IN_BODY = 3;

#define DATES(list, Type, start, end, start_field, end_field)                                      \
  {offsetof (SafeguardYearRecords, list), offsetof (Type, start), offsetof (Type, end),            \
   start_field, end_field}

const SafeguardRowDates safeguard_row_dates[] = {
    DATES (actions, SafeguardYearAction, raised, ended, "raised", "finished"),
    DATES (risks, SafeguardYearRisk, opened, closed, "opened", "closed"),
    DATES (audits, SafeguardYearAudit, done, reported, "done", "reported"),
    DATES (disputes, SafeguardYearDispute, raised, settled, "raised", "settled"),
    DATES (incidents, SafeguardYearIncident, known, published, "known", "published"),
    DATES (meetings, SafeguardYearMeeting, day, day, "day", "day"),
    DATES (courses, SafeguardYearCourse, day, day, "day", "day"),
    DATES (decisions, SafeguardYearDecision, day, day, "day", "day"),
    DATES (feedback, SafeguardYearFeedback, day, day, "day", "day"),
    DATES (entries, SafeguardYearEntry, day, day, "day", "day"),
    {},
};

/* If one of these were mistyped, it could hide overdue work. */
static const SafeguardRowDates other_dates[] = {
    DATES (actions, SafeguardYearAction, due, due, "due", "due"),
    DATES (incidents, SafeguardYearIncident, occurred, occurred, "occurred", "occurred"),
    DATES (incidents, SafeguardYearIncident, notified, notified, "notified", "notified"),
    DATES (incidents, SafeguardYearIncident, rapid_review, rapid_review, "rapid", "rapid"),
};

const GArray *
safeguard_row_dates_get_list (const SafeguardRowDates *self, const SafeguardYearRecords *records)
{
  return G_STRUCT_MEMBER (GArray *, records, self->list);
}

const SafeguardCellPlace *
safeguard_row_dates_get_record (const SafeguardRowDates *self,
                                const SafeguardYearRecords *records,
                                guint i)
{
  const GArray *list = safeguard_row_dates_get_list (self, records);

  return (gconstpointer)(list->data + (gsize)i * g_array_get_element_size ((GArray *)list));
}

SafeguardYearColumn *
safeguard_year_records_find_column (const SafeguardYearRecords *self,
                                    const SafeguardCellPlace *at,
                                    const char *field)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearColumn, column, self->columns)
    if (at->row > column->at.row && at->row <= column->last_row
        && (field != NULL ? g_strcmp0 (column->field, field) == 0
                          : at->column == 0 || at->column == column->at.column)
        && g_strcmp0 (at->file, column->at.file) == 0
        && g_strcmp0 (at->sheet, column->at.sheet) == 0)
      return column;

  return NULL;
}

/* Returns whether the question is unanswered. */
static gboolean
ask_about_row (SafeguardOffice *self, SafeguardOfficeDoubt doubt, const char *topic, guint64 hash)
{
  doubt.subject
      = safeguard_office_print (self, "%s %s", topic, safeguard_office_name_hash (self, hash));
  doubt.is_about_rows = TRUE;
  doubt.about = safeguard_office_print (self, "the %s", topic);
  if (safeguard_office_decide (self, &doubt) != SAFEGUARD_UNANSWERED)
    return FALSE;
  g_array_append_vals (self->records->doubted_rows, &(SafeguardYearDoubtedRow){doubt.at}, 1);

  return TRUE;
}

/* --- dates that are far from the others */

typedef struct
{
  int first, last;
} Years;

/* Returns 0 if @record has no known date at @offset. */
static int
get_year (const SafeguardCellPlace *record, gsize offset)
{
  SafeguardDayNumber day = G_STRUCT_MEMBER (SafeguardDayNumber, record, offset);

  return day > SAFEGUARD_SOME_DAY ? safeguard_day_number_get_financial_year (day) : 0;
}

static guint
count_year (GHashTable *counts, int year)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (counts, GINT_TO_POINTER (year)));
}

/* The furthest year that can be reached from @year with no long gap. @step is 1 or -1. */
static int
find_edge (GHashTable *counts, int year, int step)
{
  for (int next = year + step; ABS (next - year) <= MAX_GAP_IN_YEARS; next += step)
    if (count_year (counts, next) > 0)
      year = next;

  return year;
}

/* The years around that of most records. They extend to this list's busiest year if it is earlier,
 * because a whole log may be old. */
static Years
find_main_years (const SafeguardYearRecords *records, const SafeguardRowDates *dates, gsize offset)
{
  g_autoptr (GHashTable) counts = g_hash_table_new (NULL, NULL);
  int usual = (int)records->year, busiest = usual;

  for (guint i = 0; i < safeguard_row_dates_get_list (dates, records)->len; i++)
    {
      int year = get_year (safeguard_row_dates_get_record (dates, records, i), offset);
      guint n = count_year (counts, year) + 1;

      if (year == 0)
        continue;
      g_hash_table_insert (counts, GINT_TO_POINTER (year), GUINT_TO_POINTER (n));
      if (n >= MIN_DATES_IN_BODY && n > count_year (counts, busiest))
        busiest = year;
    }

  return (Years){find_edge (counts, MIN (usual, busiest), -1), find_edge (counts, usual, 1)};
}

/* Whether one wrong digit, or two swapped ones, can turn one year into the other. */
static gboolean
is_typo_of (int typed, int meant)
{
  guint n_wrong = 0;

  for (int unit = 1; unit <= 1000; unit *= 10)
    n_wrong += typed / unit % 10 != meant / unit % 10;

  return n_wrong == 1 || typed == meant / 100 * 100 + meant % 10 * 10 + meant / 10 % 10;
}

/* The date of the record at @i if it is in the main @years, and in the same sheet as @place.
 * Otherwise 0. */
static SafeguardDayNumber
get_usual_date (const SafeguardYearRecords *records,
                const SafeguardRowDates *dates,
                gsize offset,
                guint i,
                const SafeguardCellPlace *place,
                Years years)
{
  const SafeguardCellPlace *record = i < safeguard_row_dates_get_list (dates, records)->len
                                         ? safeguard_row_dates_get_record (dates, records, i)
                                         : NULL;

  if (record == NULL || g_strcmp0 (record->file, place->file) != 0
      || g_strcmp0 (record->sheet, place->sheet) != 0 || get_year (record, offset) < years.first)
    return 0;

  return G_STRUCT_MEMBER (SafeguardDayNumber, record, offset);
}

/* Whether a typo in the year of @day could have moved it from a date between @first and @last. */
static gboolean
may_mean (SafeguardDayNumber day, Years years, int first, int last)
{
  GDate date;

  g_date_clear (&date, 1);
  g_date_set_julian (&date, day);
  for (int typed = g_date_get_year (&date), year = years.first; year <= years.last + 1; year++)
    {
      int meant = (int)day + (year - typed) * 1461 / 4;

      if (is_typo_of (typed, year) && meant >= first && meant <= last)
        return TRUE;
    }

  return FALSE;
}

/* A log may keep an old row. That row is in doubt only if a typo would explain its year, and it is
 * between recent rows or would then follow on from one. Incidents can be many months apart, so it
 * is enough for one of those to come after a recent row. */
static gboolean
may_be_recent (const SafeguardYearRecords *records,
               const SafeguardRowDates *dates,
               gsize offset,
               guint i,
               Years years)
{
  const SafeguardCellPlace *record = safeguard_row_dates_get_record (dates, records, i);
  SafeguardDayNumber day = G_STRUCT_MEMBER (SafeguardDayNumber, record, offset);
  int before = (int)get_usual_date (records, dates, offset, i - 1, record, years);
  int after = (int)get_usual_date (records, dates, offset, i + 1, record, years);
  int near = MAX (before, after);

  if (before != 0 && (after != 0 || dates->list == offsetof (SafeguardYearRecords, incidents)))
    return may_mean (day, years, 0, G_MAXINT);

  return may_mean (day, years, near - MAX_DAYS_BETWEEN_ROWS, near + MAX_DAYS_BETWEEN_ROWS);
}

/* Whether the date at @offset is the one that an incident's timescales run from. */
static gboolean
starts_incident (const SafeguardRowDates *dates, const SafeguardCellPlace *record, gsize offset)
{
  if (dates->list != offsetof (SafeguardYearRecords, incidents))
    return FALSE;

  const SafeguardYearIncident *incident = (gconstpointer)record;

  return offset
         == (incident->known > SAFEGUARD_SOME_DAY ? offsetof (SafeguardYearIncident, known)
                                                  : offsetof (SafeguardYearIncident, occurred));
}

/* Whether an action that is due after the main @years is plausibly a long-term one. */
static gboolean
is_long_term (const SafeguardYearAction *action, Years years)
{
  gboolean is_dated = action->raised > SAFEGUARD_SOME_DAY;

  return safeguard_day_number_get_financial_year (action->due) <= years.last + MAX_YEARS_TO_DUE_DATE
         && !may_mean (action->due, years, (int)action->raised,
                       is_dated ? (int)action->raised + USUAL_DAYS_TO_DUE_DATE : G_MAXINT);
}

/* Finance's totals can show that no payment is missing from @years. */
static void
let_totals_answer (SafeguardYearQuestion *question, Years years)
{
  question->parts = SAFEGUARD_PARTS_BOTH_SIDES;
  question->first_year = (guint)years.first;
  question->last_year = (guint)years.last;
}

/* A payment of nothing changes no figure, whatever its year. */
static gboolean
is_empty_payment (const SafeguardRowDates *dates, const SafeguardCellPlace *record)
{
  return dates->list == offsetof (SafeguardYearRecords, entries)
         && ((const SafeguardYearEntry *)record)->pence == 0;
}

/* Such as a payment in 2052, for 2025. Work that takes time @may_be_old. */
static void
ask_about_strays (SafeguardOffice *self,
                  const SafeguardRowDates *dates,
                  gsize offset,
                  const char *field,
                  gboolean may_be_old)
{
  static const SafeguardOfficeChoice choices[] = {{"correct", "the date is correct"}, {NULL}};
  const SafeguardYearRecords *records = self->records;
  GArray *questions = records->questions;
  Years years = find_main_years (records, dates, offset);
  gboolean is_due_date = g_str_equal (field, "due");

  for (guint i = 0; i < safeguard_row_dates_get_list (dates, records)->len; i++)
    {
      const SafeguardCellPlace *record = safeguard_row_dates_get_record (dates, records, i);
      int year = get_year (record, offset);
      gboolean is_stray = year > years.last
                              ? !(is_due_date && is_long_term ((gconstpointer)record, years))
                              : year != 0 && year < years.first
                                    && (!may_be_old || starts_incident (dates, record, offset))
                                    && may_be_recent (records, dates, offset, i, years);
      const SafeguardYearColumn *column
          = is_stray ? safeguard_year_records_find_column (records, record, field) : NULL;

      if (column == NULL || is_empty_payment (dates, record))
        continue;

      guint n_before = questions->len;
      SafeguardOfficeDoubt doubt
          = {column->kind,
             {record->file, record->sheet, record->row, column->at.column},
             .asks = "This date is many years from the others. If its year is mistyped, correct "
                     "the file. Or can you confirm that the date is correct?",
             .choices = choices};

      ask_about_row (self, doubt, "distant date",
                     safeguard_hash_mix (safeguard_hash_text (column->kind),
                                         G_STRUCT_MEMBER (SafeguardDayNumber, record, offset)));
      if (questions->len > n_before && g_str_equal (column->kind, "fund"))
        let_totals_answer (&g_array_index (questions, SafeguardYearQuestion, n_before), years);
    }
}

/* --- rows with no date */

static const SafeguardOfficeChoice leave_out[] = {{"nothing", "leave it out"}, {NULL}};

static void
ask_about_undated_courses (SafeguardOffice *self)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearCourse, course, self->records->courses)
    {
      gboolean is_missed
          = course->day == 0 && safeguard_year_course_went_ahead (course)
            && (course->came > 0 || (course->is_said_held && course->is_said_past))
            && (course->is_said_past || !course->is_self_paced)
            && !(course->title != NULL && safeguard_office_mentions ("self-paced", course->title));
      const SafeguardYearColumn *column
          = is_missed ? safeguard_year_records_find_column (self->records, &course->at, "day")
                      : NULL;

      if (column != NULL)
        ask_about_row (
            self,
            (SafeguardOfficeDoubt){column->kind, course->at,
                                   .asks = "This course went ahead, but has no date. "
                                           "Add its date to the file. Or should it be "
                                           "left out of every year?",
                                   .choices = leave_out},
            "undated course",
            safeguard_hash_mix (safeguard_hash_text (course->title), (guint)MAX (course->came, 0)));
    }
}

void
safeguard_office_check_incident_date (const SafeguardOfficeLine *line,
                                      const SafeguardYearIncident *incident)
{
  /* A tracker of local reviews may have only these dates. */
  gboolean has_review_date
      = MAX (incident->decided, MAX (incident->commissioned, incident->published))
            > SAFEGUARD_SOME_DAY
        || incident->review_due != 0;
  gboolean has_data = FALSE;

  if (safeguard_year_incident_get_first_date (incident) > SAFEGUARD_SOME_DAY || has_review_date
      || incident->states[SAFEGUARD_INCIDENT_NOTIFICATION] == SAFEGUARD_STEP_NOT_REQUIRED)
    return;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, line->table->columns)
    has_data |= column->field != NULL && !safeguard_office_column_is (column, "ref")
                && *safeguard_office_cell (line->row, column->index) != '\0';
  line->office->records->has_bare_incident |= !has_data;
  if (has_data)
    ask_about_row (line->office,
                   (SafeguardOfficeDoubt){"incidents", incident->at,
                                          .asks = "This incident has no date that can be read, so "
                                                  "its timescales cannot be checked. Add the date "
                                                  "on which it became known. Or should it be left "
                                                  "out of every year?",
                                          .choices = leave_out},
                   "undated incident", safeguard_office_hash_row (line));
}

void
safeguard_office_ask_about_dates (SafeguardOffice *self)
{
  ask_about_undated_courses (self);
  if (self->records->year == 0)
    return;
  for (const SafeguardRowDates *dates = safeguard_row_dates; dates->start_field != NULL; dates++)
    {
      gboolean takes_time = dates->end != dates->start;

      ask_about_strays (self, dates, dates->start, dates->start_field, takes_time);
      if (takes_time)
        ask_about_strays (self, dates, dates->end, dates->end_field, TRUE);
    }
  for (guint i = 0; i < G_N_ELEMENTS (other_dates); i++)
    ask_about_strays (self, &other_dates[i], other_dates[i].start, other_dates[i].start_field,
                      TRUE);
}
