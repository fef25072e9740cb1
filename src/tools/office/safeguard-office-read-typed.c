/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Fills the year's own tables from the fields that packs mark with `in-year`. */
#include "safeguard-office-typed-private.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/process/safeguard-kind-process-private.h"
#include "safeguard-error-parts-private.h"
#include "safeguard-feed-mark-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-office-stored-private.h"
#include "safeguard-proceeding-private.h"
#include "safeguard-string-chunk-printf-private.h"

/* The values of one event, or of all the events of a process, by their use. */
typedef struct
{
  SafeguardListingCell cells[SAFEGUARD_N_USES];
  SafeguardDayNumber days[SAFEGUARD_N_USES]; /* of the first event that could give each; or 0 */
} Values;

typedef struct
{
  SafeguardYearRecords *records;
  const SafeguardYearStored *stored;
  GHashTable *sheet_courses, *indicators; /* from make_key() to a position, from 1 */
} Reader;

/* Numbers are added to those that @self has, and later text replaces earlier text. */
static void
read_row (Values *self, const SafeguardTypedEntries *entries, guint row)
{
  for (guint i = 0; i < entries->type->n_fields; i++)
    {
      SafeguardYearUse use = entries->type->fields[i].use;
      SafeguardListingCell cell = safeguard_listing_read_cell (entries->table, row, i + 1);

      if (self->days[use] == 0)
        self->days[use] = safeguard_event_peek_moment (entries->events->pdata[row])->day;
      if (cell.text != NULL)
        self->cells[use].text = cell.text;
      self->cells[use].has_number |= cell.has_number;
      self->cells[use].number += cell.has_number ? cell.number : 0;
    }
}

static int
get_count (const Values *self, SafeguardYearUse use, int otherwise)
{
  return self->cells[use].has_number
             ? (int)MIN (self->cells[use].number, SAFEGUARD_TYPED_MAX_NUMBER)
             : otherwise;
}

static Values
read_all (SafeguardResult *result)
{
  const SafeguardTypedEntries *entries;
  Values values = {0};

  for (guint i = 0; (entries = safeguard_typed_entries_get (result, i)) != NULL; i++)
    for (guint row = 0; row < entries->events->len; row++)
      read_row (&values, entries, row);

  return values;
}

void
safeguard_year_audit_read_typed (SafeguardYearAudit *audit, SafeguardResult *result)
{
  Values values = read_all (result);

  audit->asked = get_count (&values, SAFEGUARD_USE_AUDIT_REQUESTED, audit->asked);
  audit->received = get_count (&values, SAFEGUARD_USE_AUDIT_CASES, audit->received);
  audit->good = get_count (&values, SAFEGUARD_USE_AUDIT_GOOD, audit->good);
}

/* (transfer full) */
static char *
make_key (const char *title, const char *agency, guint number)
{
  g_autofree char *key = g_strdup_printf ("%u\n%s\n%s", number, title != NULL ? title : "",
                                          agency != NULL ? agency : "");

  return g_utf8_casefold (key, -1);
}

/* --- courses and feedback */

static const char *
find_title (SafeguardResult *result)
{
  const char *title = safeguard_history_find_particular (result->context.history, "about");

  return title != NULL ? title : "Training";
}

/* The record replaces a sheet's row for the same course on the same date. */
static void
add_course (const Reader *self, const Values *values, GArray *learners)
{
  GArray *courses = self->records->courses;
  SafeguardDayNumber day = values->days[SAFEGUARD_USE_COURSE_ATTENDED];

  if (day == 0 || safeguard_year_records_withholds (self->records, "training", NULL))
    return;

  const char *title = find_title (self->stored->result);
  g_autofree char *key = make_key (title, NULL, day);
  guint position = GPOINTER_TO_UINT (g_hash_table_lookup (self->sheet_courses, key));

  if (!g_hash_table_remove (self->sheet_courses, key))
    position = g_array_set_size (courses, courses->len + 1)->len;

  SafeguardYearCourse *course = &g_array_index (courses, SafeguardYearCourse, position - 1);

  g_clear_pointer (&course->learners, g_array_unref);
  *course = (SafeguardYearCourse){
      .at = self->stored->at,
      .ref = safeguard_area_record_get_id (self->stored->record),
      .title = title,
      .day = day,
      .places = get_count (values, SAFEGUARD_USE_COURSE_PLACES, SAFEGUARD_NOT_COUNTED),
      .booked = get_count (values, SAFEGUARD_USE_COURSE_BOOKED, SAFEGUARD_NOT_COUNTED),
      .came = get_count (values, SAFEGUARD_USE_COURSE_ATTENDED, SAFEGUARD_NOT_COUNTED),
      .stayed_away = get_count (values, SAFEGUARD_USE_COURSE_ABSENT, SAFEGUARD_NOT_COUNTED),
      .learners = g_array_ref (learners),
      .confidence_before = SAFEGUARD_NOT_COUNTED,
      .confidence_after = SAFEGUARD_NOT_COUNTED,
      .asked_later = get_count (values, SAFEGUARD_USE_COURSE_SURVEYED, SAFEGUARD_NOT_COUNTED),
      .answered = get_count (values, SAFEGUARD_USE_COURSE_RESPONDED, SAFEGUARD_NOT_COUNTED),
      .changed = get_count (values, SAFEGUARD_USE_COURSE_CHANGED, SAFEGUARD_NOT_COUNTED),
  };
}

static void
add_learners (const Reader *self, const Values *values, GArray *learners)
{
  SafeguardYearLearners one
      = {safeguard_year_records_find_name (self->records,
                                           values->cells[SAFEGUARD_USE_COURSE_AGENCY].text),
         get_count (values, SAFEGUARD_USE_COURSE_FROM_AGENCY, SAFEGUARD_NOT_COUNTED)};

  if (one.came != SAFEGUARD_NOT_COUNTED)
    g_array_append_val (learners, one);
}

/* In a process, a later event gives the @response. */
static void
add_feedback (const Reader *self, const Values *values, const Values *response)
{
  SafeguardYearFeedback one = {self->stored->at,
                               values->cells[SAFEGUARD_USE_FEEDBACK_WHO].text,
                               values->cells[SAFEGUARD_USE_FEEDBACK_HOW].text,
                               values->cells[SAFEGUARD_USE_FEEDBACK_SAID].text,
                               response->cells[SAFEGUARD_USE_FEEDBACK_CHANGED].text,
                               values->days[SAFEGUARD_USE_FEEDBACK_SAID]};

  if (one.said != NULL && !safeguard_year_records_withholds (self->records, "feedback", NULL))
    g_array_append_val (self->records->feedback, one);
}

/* --- the scorecard */

static SafeguardYearIndicator *
ensure_indicator (const Reader *self, const Values *values, SafeguardYearIndicatorKind kind)
{
  GArray *all = self->records->indicators;
  const char *title = values->cells[SAFEGUARD_USE_FIGURE_NAME].text;
  const char *agency = safeguard_year_records_find_name (
      self->records, values->cells[SAFEGUARD_USE_FIGURE_AGENCY].text);
  g_autofree char *key = make_key (title, agency, kind);
  guint position = GPOINTER_TO_UINT (g_hash_table_lookup (self->indicators, key));

  if (position == 0)
    {
      position = g_array_append_vals (all,
                                      &(SafeguardYearIndicator){self->stored->at, NULL, title,
                                                                agency, kind, .is_yearly = TRUE},
                                      1)
                     ->len;
      g_hash_table_insert (self->indicators, g_steal_pointer (&key), GUINT_TO_POINTER (position));
    }

  SafeguardYearIndicator *indicator = &g_array_index (all, SafeguardYearIndicator, position - 1);

  if (indicator->figures == NULL)
    indicator->figures = g_array_new (FALSE, TRUE, sizeof (SafeguardYearFigure));

  return indicator;
}

static int
compare_quarters (SafeguardQuarter a, SafeguardQuarter b)
{
  return (int)(a.year * 4 + a.number) - (int)(b.year * 4 + b.number);
}

static SafeguardYearFigure *
ensure_figure (const Reader *self, GArray *figures, SafeguardQuarter quarter)
{
  guint i = 0;

  while (i < figures->len
         && compare_quarters (g_array_index (figures, SafeguardYearFigure, i).quarter, quarter) < 0)
    i++;
  if (i == figures->len
      || compare_quarters (g_array_index (figures, SafeguardYearFigure, i).quarter, quarter) != 0)
    g_array_insert_vals (figures, i, &(SafeguardYearFigure){self->stored->at, quarter}, 1);

  return &g_array_index (figures, SafeguardYearFigure, i);
}

/* A later figure for the same quarter replaces the earlier one. */
static void
put_figure (const Reader *self,
            SafeguardYearIndicator *indicator,
            SafeguardQuarter quarter,
            double value)
{
  SafeguardYearFigure *figure = ensure_figure (self, indicator->figures, quarter);

  figure->at = self->stored->at;
  figure->state = SAFEGUARD_FIGURE_GIVEN;
  figure->value = value;
  figure->has_sign = indicator->kind == SAFEGUARD_INDICATOR_PERCENT;
  indicator->is_yearly &= indicator->kind == SAFEGUARD_INDICATOR_RATE && quarter.number == 4;
}

/* Once a year has a total, none of its quarters is missing. */
static void
put_yearly_total (const Reader *self, SafeguardYearIndicator *indicator, guint year, double value)
{
  SafeguardYearFigure *figure = NULL;

  for (guint i = 1; i <= 4; i++)
    {
      figure = ensure_figure (self, indicator->figures, (SafeguardQuarter){year, i});
      if (figure->state == SAFEGUARD_FIGURE_MISSING)
        figure->state = SAFEGUARD_FIGURE_NOT_COLLECTED;
    }
  figure->has_yearly_total = TRUE;
  figure->yearly_total = value;
}

static void
add_figures (const Reader *self, const Values *values)
{
  static const SafeguardYearUse uses[]
      = {[SAFEGUARD_INDICATOR_NUMBER] = SAFEGUARD_USE_FIGURE_TOTAL,
         [SAFEGUARD_INDICATOR_ON_THE_DAY] = SAFEGUARD_USE_FIGURE_SNAPSHOT,
         [SAFEGUARD_INDICATOR_PERCENT] = SAFEGUARD_USE_FIGURE_PERCENTAGE,
         [SAFEGUARD_INDICATOR_RATE] = SAFEGUARD_USE_FIGURE_RATE};

  if (values->cells[SAFEGUARD_USE_FIGURE_NAME].text == NULL
      || safeguard_year_records_withholds (self->records, "figures", NULL))
    return;

  SafeguardDayNumber day = (SafeguardDayNumber)get_count (
      values, SAFEGUARD_USE_FIGURE_DATE, (int)values->days[SAFEGUARD_USE_FIGURE_NAME]);
  guint year, month, day_of_month;

  safeguard_day_number_to_ymd (day, &year, &month, &day_of_month);

  SafeguardQuarter quarter
      = {(guint)safeguard_day_number_get_financial_year (day), (month + 8) % 12 / 3 + 1};

  for (guint kind = 0; kind < G_N_ELEMENTS (uses); kind++)
    if (values->cells[uses[kind]].has_number)
      put_figure (self, ensure_indicator (self, values, kind), quarter,
                  values->cells[uses[kind]].number);
  if (values->cells[SAFEGUARD_USE_FIGURE_YEARLY_TOTAL].has_number)
    put_yearly_total (self, ensure_indicator (self, values, SAFEGUARD_INDICATOR_NUMBER),
                      quarter.year, values->cells[SAFEGUARD_USE_FIGURE_YEARLY_TOTAL].number);
}

/* --- a course with several sessions */

/* A new entry for a second session is rejected, but a stored record may have one. */
static SafeguardEvent *
find_other_session (SafeguardResult *result, const SafeguardTypedEntries *entries)
{
  return entries->events->len == 1
             ? safeguard_course_find_other_session (result->context.history, entries->type,
                                                    entries->events->pdata[0])
             : NULL;
}

/* A row from a feed cannot be retracted, so it needs other advice. */
static gboolean
is_fed (SafeguardEvent *event)
{
  return (safeguard_event_get_row_origin (event).flags & SAFEGUARD_ROW_FED) != 0;
}

static void
report_other_session (const Reader *self,
                      SafeguardResult *result,
                      const SafeguardTypedEntries *entries)
{
  SafeguardEvent *other = find_other_session (result, entries);

  if (other == NULL)
    return;

  g_autofree char *date = safeguard_day_number_to_text (safeguard_event_peek_moment (other)->day);
  const char *removal = is_fed (other) ? "delete the source's row" : "retract entry";
  const SafeguardYearRemark remark
      = {self->stored->at, SAFEGUARD_YEAR_REMARK_FAULT,
         safeguard_texts_print (self->records->texts,
                                "the course has a second session on %s, whose learners are not "
                                "counted. Was it held again? If so, "
                                "start another record for it. Then %s %s",
                                date, removal, safeguard_event_get_id (other))};

  g_array_append_val (self->records->remarks, remark);
}

static gboolean
has_event_between (SafeguardResult *result,
                   const char *type,
                   SafeguardDayNumber first,
                   SafeguardDayNumber last)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardDayNumber day = safeguard_event_peek_moment (events->pdata[i])->day;

      if (safeguard_event_is_of_type (events->pdata[i], type) && day >= first && day <= last)
        return TRUE;
    }

  return FALSE;
}

/* The error, if @record has several sessions and any is from @first to @last. Otherwise NULL. */
static const char *
check_sessions (SafeguardAreaRecord *record, SafeguardDayNumber first, SafeguardDayNumber last)
{
  if (!g_str_equal (safeguard_area_record_get_kind (record), "process"))
    return NULL;

  /* The reading of the files has already reported a record that cannot be evaluated. */
  g_autoptr (SafeguardResult) result = safeguard_office_evaluate_stored (record, NULL);
  const SafeguardTypedEntries *entries;

  if (result == NULL)
    return NULL;
  for (guint i = 0; (entries = safeguard_typed_entries_get (result, i)) != NULL; i++)
    {
      SafeguardEvent *other = find_other_session (result, entries);

      if (other == NULL || !has_event_between (result, entries->type->id, first, last))
        continue;

      return is_fed (other) ? "the course has more than one session. In the source system, give "
                              "each session its own record, and delete any row that is a mistake"
                            : "the course has more than one session. Keep one, and retract the "
                              "entries for the others. Start a record for each other session that "
                              "was held";
    }

  return NULL;
}

void
safeguard_year_records_mark_second_sessions (SafeguardYearRecords *self,
                                             SafeguardDayNumber first,
                                             SafeguardDayNumber last)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, self->counted)
    {
      const char *says = check_sessions (stored->record, first, last);

      if (says == NULL)
        continue;

      /* The whole record is treated as one column of a table. */
      const SafeguardYearColumn column = {.at = stored->at,
                                          .kind = "training",
                                          .error = {stored->at, SAFEGUARD_YEAR_REMARK_FAULT, says}};

      g_array_append_val (self->columns, column);
    }
}

/* --- each record */

/* A process is one course. In any other record, each event is separate. */
static void
add_result (const Reader *self, SafeguardResult *result)
{
  g_autoptr (GArray) learners = g_array_new (FALSE, TRUE, sizeof (SafeguardYearLearners));
  gboolean is_process = safeguard_stored_process_get_id (result) != NULL;
  const SafeguardTypedEntries *entries;
  Values whole = read_all (result);

  for (guint i = 0; (entries = safeguard_typed_entries_get (result, i)) != NULL; i++)
    for (guint row = 0; row < entries->events->len; row++)
      {
        Values values = {0};

        read_row (&values, entries, row);
        add_figures (self, &values);
        add_feedback (self, &values, is_process ? &whole : &values);
        if (is_process)
          add_learners (self, &values, learners);
        else
          add_course (self, &values, learners);
      }
  for (guint i = 0; is_process && (entries = safeguard_typed_entries_get (result, i)) != NULL; i++)
    report_other_session (self, result, entries);
  if (is_process)
    add_course (self, &whole, learners);
}

gboolean
safeguard_stored_has_typed_fields (SafeguardResult *result)
{
  return result != NULL && safeguard_typed_entries_get (result, 0) != NULL;
}

/* The result at the end of @on, which the records own. If that fails, the earlier result is used.
 */
static SafeguardResult *
evaluate_later (SafeguardYearRecords *self, SafeguardYearStored *stored, SafeguardDayNumber on)
{
  SafeguardMoment day = safeguard_moment_from_day (MIN (on, stored->last));
  g_autoptr (GError) error = NULL;

  if (day.day <= stored->result->context.at.day)
    return stored->result;
  stored->later = safeguard_area_record_evaluate_at (
      stored->record, safeguard_moment_from_instant (safeguard_moment_end (&day)), G_MAXINT64,
      &error);
  if (stored->later == NULL)
    g_array_append_vals (
        self->remarks,
        &(SafeguardYearRemark){
            stored->at, SAFEGUARD_YEAR_REMARK_FAULT,
            safeguard_texts_print (self->texts,
                                   "its entries after the end of the year cannot be evaluated (%s)",
                                   g_strdelimit (safeguard_error_remove_tags (error), "\n", ' '))},
        1);

  return safeguard_stored_has_typed_fields (stored->later) ? stored->later : stored->result;
}

void
safeguard_year_records_add_typed (SafeguardYearRecords *self, SafeguardDayNumber today)
{
  g_autoptr (GHashTable) courses = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) indicators = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  guint n_courses = 0, n_indicators = 0;

  if (self->counted->len == 0)
    return;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearCourse, one, self->courses)
    g_hash_table_insert (courses, make_key (one->title, NULL, one->day),
                         GUINT_TO_POINTER (++n_courses));
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearIndicator, one, self->indicators)
    g_hash_table_insert (indicators, make_key (one->title, one->agency, one->kind),
                         GUINT_TO_POINTER (++n_indicators));
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, self->counted)
    if (safeguard_stored_has_typed_fields (stored->result))
      add_result (&(Reader){self, stored, courses, indicators},
                  evaluate_later (self, stored, today));
}
