/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Review trackers: serious incidents, their rapid reviews and their local reviews. */
#include "safeguard-office-private.h"

#include "safeguard-office-row-dates-private.h"

#include <string.h>

/* A due date this soon after the notification is for the rapid review, not the local review. */
#define MAX_DAYS_TO_RAPID_REVIEW 45
#define MAX_DAYS_TO_EXTENDED_REVIEW 100

static const char *
get_heading (const SafeguardOfficeLine *line, const char *field)
{
  const SafeguardOfficeColumn *column = safeguard_office_find_column (line->table, field);

  return column != NULL ? column->heading : "";
}

static gboolean
is_empty (const SafeguardOfficeLine *line, const char *text)
{
  return *safeguard_office_key (line->office, text) == '\0';
}

/* Most cells are plain dates, which need not be searched for phrases. */
static gboolean
has_words (const char *text)
{
  return text[strspn (text, "0123456789/.- ")] != '\0';
}

/* A date that only adds detail. "Yes" and "Not needed" are not errors here. */
static SafeguardDayNumber
get_optional_date (const SafeguardOfficeLine *line, const char *field)
{
  const char *text = safeguard_office_get (line, field);

  return strpbrk (text, "0123456789") != NULL || safeguard_office_is_day (line->days.held, text)
             ? safeguard_office_get_day (line, field, NULL)
             : 0;
}

/* When a step was done, or 0 with the reason in @state. */
static SafeguardDayNumber
read_step (const SafeguardOfficeLine *line, const char *field, SafeguardStepState *state)
{
  const char *text = safeguard_office_get (line, field);
  SafeguardDayNumber day = safeguard_office_get_held_day (line->days.held, text);
  guint n_remarks = line->office->records->remarks->len;

  *state
      = safeguard_office_has (line, field) ? SAFEGUARD_STEP_NOT_DONE : SAFEGUARD_STEP_NOT_RECORDED;
  if (day != 0 || *text == '\0')
    return day;
  if (!g_ascii_isdigit (*text)
      && (safeguard_office_says ("not-applicable", text)
          || safeguard_office_mentions ("step-not-required", text)))
    {
      *state = SAFEGUARD_STEP_NOT_REQUIRED;
      return 0;
    }
  if (has_words (text)
      && (safeguard_office_says ("sent", text) || safeguard_office_says ("published", text)))
    return SAFEGUARD_SOME_DAY;
  day = safeguard_office_get_end (line, field);
  if (day == 0 && line->office->records->remarks->len > n_remarks)
    *state = SAFEGUARD_STEP_NOT_RECORDED;

  return day;
}

/* --- the rapid review */

static void
read_start (SafeguardOfficeLine *line, SafeguardYearIncident *incident)
{
  SafeguardDayNumber referred = get_optional_date (line, "referred");

  incident->occurred = get_optional_date (line, "occurred");
  incident->known = safeguard_office_get_day (line, "known", NULL);
  line->days.after = incident->known != 0 ? incident->known : incident->occurred;
  incident->notified
      = read_step (line, "notified", &incident->states[SAFEGUARD_INCIDENT_NOTIFICATION]);
  /* The partnership may get the referral after the local authority has notified the panel. */
  if (incident->known == 0
      && (incident->notified <= SAFEGUARD_SOME_DAY || referred <= incident->notified))
    incident->known = referred;
  if (line->days.after == 0)
    line->days.after = safeguard_year_incident_get_first_date (incident);
}

static void
read_rapid_review (const SafeguardOfficeLine *line, SafeguardYearIncident *incident)
{
  SafeguardStepState *state = &incident->states[SAFEGUARD_INCIDENT_RAPID_REVIEW];
  const char *text = safeguard_office_get (line, "rapid");

  incident->rapid_review_due = get_optional_date (line, "deadline");
  incident->meeting = get_optional_date (line, "meeting");
  incident->rapid_review = read_step (line, "rapid", state);
  /* "Held 3/3/26" */
  if (incident->rapid_review != 0 && has_words (text)
      && safeguard_office_mentions ("meeting-held", text)
      && !safeguard_office_mentions ("sent", text))
    {
      incident->meeting = safeguard_office_find_day (text, NULL, &line->days);
      incident->rapid_review = 0;
      *state = SAFEGUARD_STEP_NOT_RECORDED;
    }
}

/* The date in a text such as "Extension agreed to 15/1/27", unless it was only requested. */
static SafeguardDayNumber
read_extension (const SafeguardOfficeLine *line, const char *text)
{
  return safeguard_office_mentions ("not-granted", text)
                 && (!safeguard_office_mentions ("granted", text)
                     || safeguard_office_mentions ("against-review", text))
             ? 0
             : safeguard_office_read_day (text, &line->days, NULL);
}

static void
read_extensions (const SafeguardOfficeLine *line, SafeguardYearIncident *incident)
{
  SafeguardDayNumber start = safeguard_year_incident_get_first_date (incident);

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, line->table->columns)
    {
      const char *text = safeguard_office_cell (line->row, column->index);
      SafeguardDayNumber day = 0;

      if (safeguard_office_column_is (column, "extension"))
        day = read_extension (line, text);
      else if (has_words (text) && safeguard_office_mentions ("extension", text))
        {
          if (safeguard_office_column_is (column, "deadline"))
            day = read_extension (line, text);
          else if (column->field != NULL && read_extension (line, text) != 0)
            day = safeguard_office_find_day (text, "extended-to", &line->days);
        }
      if (day == 0)
        continue;
      if (safeguard_office_mentions ("rapid-review", column->heading)
          || (!safeguard_office_mentions ("local-review", column->heading)
              && day <= start + MAX_DAYS_TO_EXTENDED_REVIEW))
        incident->rapid_review_extended = MAX (incident->rapid_review_extended, day);
      else
        incident->review_due = MAX (incident->review_due, day);
    }
}

/* --- the decision and the local review */

static SafeguardReviewDecision
read_decision (const SafeguardOfficeLine *line)
{
  const char *text = safeguard_office_explain (line->office, line->table->sheet,
                                               safeguard_office_get (line, "decision"));
  const char *heading = get_heading (line, "decision");
  SafeguardReviewDecision decision = safeguard_office_read_review_decision (text);

  if (is_empty (line, text) || decision != SAFEGUARD_DECISION_UNKNOWN)
    return decision;
  if (safeguard_office_says ("not-applicable", text))
    return SAFEGUARD_DECISION_UNKNOWN;
  /* Meeting the criteria does not by itself mean that there will be a local review. */
  if (safeguard_office_mentions ("local-review", heading)
      && !safeguard_office_mentions ("criteria", heading)
      && (safeguard_office_begins ("yes", text) || safeguard_office_begins ("granted", text)))
    return SAFEGUARD_DECISION_LOCAL_REVIEW;
  if (safeguard_office_begins ("no", text))
    return SAFEGUARD_DECISION_NO_REVIEW;
  safeguard_office_warn (line->office, safeguard_office_place (line, "decision"),
                         "it is not clear whether this decision means a local review, so none is "
                         "counted. Write \"LCSPR\" or \"No LCSPR\"");

  return SAFEGUARD_DECISION_UNKNOWN;
}

/* Whether a step in the column @field belongs to a local review. A learning review can be
 * commissioned and published too. */
static gboolean
is_of_local_review (const SafeguardOfficeLine *line,
                    const char *field,
                    SafeguardReviewDecision decision)
{
  return decision != SAFEGUARD_DECISION_OTHER_REVIEW
         || safeguard_office_mentions ("local-review", get_heading (line, field));
}

static void
read_local_review (const SafeguardOfficeLine *line,
                   SafeguardReviewDecision decision,
                   SafeguardYearIncident *incident)
{
  SafeguardStepState *state = &incident->states[SAFEGUARD_INCIDENT_LOCAL_REVIEW], unused;

  incident->decided = get_optional_date (line, "decided");
  if (is_of_local_review (line, "commissioned", decision))
    incident->commissioned = read_step (line, "commissioned", &unused);
  if (safeguard_office_mentions ("not-published", safeguard_office_get (line, "published")))
    *state = SAFEGUARD_STEP_NOT_REQUIRED;
  else if (is_of_local_review (line, "published", decision))
    {
      incident->published = read_step (line, "published", state);
      /* "N/A" may only mean that there is no date yet. */
      if (*state == SAFEGUARD_STEP_NOT_REQUIRED)
        *state = SAFEGUARD_STEP_NOT_RECORDED;
    }
  incident->has_local_review
      = decision == SAFEGUARD_DECISION_LOCAL_REVIEW || incident->commissioned != 0;
  incident->review_due = MAX (incident->review_due, safeguard_office_get_day (line, "due", NULL));
  if (incident->review_due == 0 && decision == SAFEGUARD_DECISION_LOCAL_REVIEW)
    incident->review_due = safeguard_office_find_day (safeguard_office_get (line, "decision"),
                                                      "due-by", &line->days);
  /* A formula may fill in a due date for every row. */
  if (!incident->has_local_review && incident->published == 0
      && (decision != SAFEGUARD_DECISION_UNKNOWN
          || (incident->rapid_review == 0 && safeguard_office_has (line, "rapid"))))
    incident->review_due = 0;
  if (incident->has_local_review)
    incident->decision = "Local review";
  else if (decision == SAFEGUARD_DECISION_NO_REVIEW)
    incident->decision = "No further review";
}

/* --- steps with no date */

static void
pass_steps (SafeguardYearIncident *incident, SafeguardIncidentStep last)
{
  for (guint step = 0; step <= last; step++)
    if (incident->states[step] != SAFEGUARD_STEP_NOT_REQUIRED)
      incident->states[step] = SAFEGUARD_STEP_PASSED;
}

static void
read_response (const SafeguardOfficeLine *line, const char *text, SafeguardYearIncident *incident)
{
  if (is_empty (line, text) || safeguard_office_mentions ("extension", text)
      || safeguard_office_says ("no-day", text) || safeguard_office_says ("no", text)
      || safeguard_office_begins ("undecided", text) || safeguard_office_says ("open", text))
    return;
  pass_steps (incident, SAFEGUARD_INCIDENT_RAPID_REVIEW);
  if (!incident->has_local_review
      && safeguard_office_read_review_decision (text) == SAFEGUARD_DECISION_LOCAL_REVIEW)
    safeguard_office_warn (line->office, incident->at,
                           "the national panel's response mentions a local review, but the "
                           "decision does not. No local review is counted");
}

/* If the panel does not agree that there should be no local review, one may be due. */
static void
check_agreement (const SafeguardOfficeLine *line, const SafeguardYearIncident *incident)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, line->table->columns)
    {
      const char *text = safeguard_office_cell (line->row, column->index);

      if (!incident->has_local_review && safeguard_office_column_is (column, "response")
          && (safeguard_office_mentions ("disagreed", text)
              || (safeguard_office_mentions ("agreed", column->heading)
                  && safeguard_office_begins ("no", text)
                  && !safeguard_office_begins ("undecided", text) && !is_empty (line, text))))
        safeguard_office_warn (line->office, safeguard_office_place_in (line, column),
                               "the national panel did not agree with the decision. No local "
                               "review is counted until the decision is changed");
    }
}

static void
read_status (const SafeguardOfficeLine *line, const char *text, SafeguardYearIncident *incident)
{
  SafeguardStepState *local = &incident->states[SAFEGUARD_INCIDENT_LOCAL_REVIEW];

  if (safeguard_office_begins ("with-panel", text))
    pass_steps (incident, SAFEGUARD_INCIDENT_RAPID_REVIEW);
  if (!incident->has_local_review || incident->published != 0)
    return;
  if (safeguard_office_mentions ("not-published", text))
    *local = SAFEGUARD_STEP_NOT_REQUIRED;
  else if (safeguard_office_begins ("published", text)
           && !safeguard_office_mentions ("planned", text))
    incident->published
        = MAX (safeguard_office_find_day (text, NULL, &line->days), SAFEGUARD_SOME_DAY);
}

/* An empty cell means "not done", unless the rest of the row shows otherwise. */
static void
explain_gaps (const SafeguardOfficeLine *line,
              SafeguardReviewDecision decision,
              SafeguardYearIncident *incident)
{
  SafeguardStepState *states = incident->states;
  const char *criteria = safeguard_office_get (line, "criteria");
  SafeguardDayNumber closed;

  if (incident->notified == 0 && incident->rapid_review == 0 && incident->meeting == 0
      && states[SAFEGUARD_INCIDENT_NOTIFICATION] != SAFEGUARD_STEP_NOT_RECORDED
      && (safeguard_office_says ("no", criteria)
          || safeguard_office_mentions ("not-notifiable", criteria)
          || safeguard_office_mentions ("not-notifiable", safeguard_office_get (line, "decision"))))
    states[SAFEGUARD_INCIDENT_NOTIFICATION] = SAFEGUARD_STEP_NOT_REQUIRED;
  if (states[SAFEGUARD_INCIDENT_NOTIFICATION] == SAFEGUARD_STEP_NOT_REQUIRED
      && incident->meeting == 0)
    states[SAFEGUARD_INCIDENT_RAPID_REVIEW] = SAFEGUARD_STEP_NOT_REQUIRED;
  if (states[SAFEGUARD_INCIDENT_NOTIFICATION] == SAFEGUARD_STEP_NOT_RECORDED
      && (incident->meeting != 0 || incident->rapid_review_due != 0))
    pass_steps (incident, SAFEGUARD_INCIDENT_NOTIFICATION);
  /* The decision is made at the meeting, before the review is sent. */
  if (decision >= SAFEGUARD_DECISION_NO_REVIEW)
    pass_steps (incident, incident->meeting != 0 ? SAFEGUARD_INCIDENT_NOTIFICATION
                                                 : SAFEGUARD_INCIDENT_RAPID_REVIEW);
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, line->table->columns)
    {
      const char *text = safeguard_office_cell (line->row, column->index);

      if (safeguard_office_column_is (column, "response"))
        read_response (line, text, incident);
      else if (*text != '\0' && safeguard_office_holds_notes (column))
        read_status (line, safeguard_office_explain (line->office, line->table->sheet, text),
                     incident);
    }
  check_agreement (line, incident);
  if (safeguard_office_get_status (line, &closed) == SAFEGUARD_ENDING_NONE)
    return;
  pass_steps (incident, SAFEGUARD_INCIDENT_RAPID_REVIEW);
  if (states[SAFEGUARD_INCIDENT_LOCAL_REVIEW] == SAFEGUARD_STEP_NOT_DONE)
    states[SAFEGUARD_INCIDENT_LOCAL_REVIEW] = SAFEGUARD_STEP_NOT_RECORDED;
}

static gboolean
read_incident (SafeguardOfficeLine *line, gpointer tables)
{
  SafeguardYearIncident incident
      = {safeguard_office_place (line, NULL), safeguard_office_get_ref (line),
         safeguard_office_get_title (line), safeguard_office_get_text (line, "decision")};

  read_start (line, &incident);
  read_rapid_review (line, &incident);
  if (incident.ref == NULL && safeguard_year_incident_get_first_date (&incident) == 0
      && incident.notified == 0)
    return safeguard_office_lacks (line, "known", "date on which the incident became known");

  SafeguardReviewDecision decision = read_decision (line);

  /* "LCSPR in progress" */
  if (incident.decision == NULL
      && safeguard_office_read_review_decision (safeguard_office_get (line, "status"))
             == SAFEGUARD_DECISION_LOCAL_REVIEW)
    decision = SAFEGUARD_DECISION_LOCAL_REVIEW;
  read_extensions (line, &incident);
  read_local_review (line, decision, &incident);
  explain_gaps (line, decision, &incident);
  /* Under "Publication date", an open case may have the date that is planned. */
  if (incident.published > SAFEGUARD_SOME_DAY && safeguard_office_is_said_open (line)
      && !safeguard_office_mentions ("published", get_heading (line, "published")))
    safeguard_office_doubt_column (line->office,
                                   safeguard_office_find_column (line->table, "published"),
                                   "a case with a date in this column is marked as open");
  safeguard_office_check_incident_date (line, &incident);
  g_array_append_val (line->office->records->incidents, incident);
  g_ptr_array_add (tables, line->table);

  return TRUE;
}

/* --- sanity checks */

#define DATE(member) G_STRUCT_OFFSET (SafeguardYearIncident, member)

/* Pairs of dates that can only be in one order. */
static const struct
{
  const char *earlier_field, *later_field;
  glong earlier, later;
  const char *fault; /* after "this incident was" */
} orders[] = {
    {"occurred", "known", DATE (occurred), DATE (known), "known before it happened"},
    {"known", "notified", DATE (known), DATE (notified), "notified before it was known"},
    {"occurred", "notified", DATE (occurred), DATE (notified), "notified before it happened"},
    {"notified", "rapid", DATE (notified), DATE (rapid_review), "reviewed before it was notified"},
    {"notified", "deadline", DATE (notified), DATE (rapid_review_due),
     "due for review before it was notified"},
    {"meeting", "rapid", DATE (meeting), DATE (rapid_review),
     "sent to the panel before its rapid review meeting"},
    {"rapid", "published", DATE (rapid_review), DATE (published),
     "published before its rapid review was sent"},
};

/* One wrong date is a typo. If half of the rows are wrong, a column has probably been misread. */
static void
check_order (SafeguardOffice *self,
             SafeguardOfficeTable *table,
             const SafeguardYearIncident *incidents,
             guint n,
             guint order)
{
  guint n_pairs = 0, n_wrong = 0;

  for (guint i = 0; i < n; i++)
    {
      SafeguardDayNumber earlier
          = G_STRUCT_MEMBER (SafeguardDayNumber, incidents + i, orders[order].earlier);
      SafeguardDayNumber later
          = G_STRUCT_MEMBER (SafeguardDayNumber, incidents + i, orders[order].later);

      if (MIN (earlier, later) <= SAFEGUARD_SOME_DAY)
        continue;
      n_pairs++;
      if (later >= earlier)
        continue;
      n_wrong++;
      safeguard_office_warn (
          self, incidents[i].at,
          safeguard_office_print (self,
                                  "check the dates, because they say that this incident was %s",
                                  orders[order].fault));
    }
  if (n_wrong == 0 || n_wrong * 2 < n_pairs)
    return;

  const char *reason
      = safeguard_office_print (self, "in %u of %u rows, the incident would have been %s", n_wrong,
                                n_pairs, orders[order].fault);

  safeguard_office_doubt_column (
      self, safeguard_office_find_column (table, orders[order].earlier_field), reason);
  safeguard_office_doubt_column (
      self, safeguard_office_find_column (table, orders[order].later_field), reason);
}

/* Counts the rows that have a due date, and those in which it is too soon for a local review. */
static void
count_early_dates (SafeguardOfficeLine *line, guint *n_dates, guint *n_early)
{
  static const char *const starts[] = {"notified", "known", "referred", "occurred"};
  SafeguardDayNumber start = 0;

  for (guint i = 0; i < G_N_ELEMENTS (starts) && start == 0; i++)
    start = safeguard_office_read_day (safeguard_office_get (line, starts[i]), &line->days, NULL);
  line->days.after = start;

  SafeguardDayNumber due
      = safeguard_office_read_day (safeguard_office_get (line, "due"), &line->days, NULL);

  *n_dates += start != 0 && due != 0;
  *n_early += start != 0 && due != 0 && due <= start + MAX_DAYS_TO_RAPID_REVIEW;
}

/* "Deadline" and "Report due" can mean either review. */
static void
check_due_column (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  SafeguardOfficeColumn *due = safeguard_office_find_column (table, "due");
  guint n_dates = 0, n_early = 0;

  if (due == NULL || due->is_mapped)
    return;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    if (*safeguard_office_cell (row, due->index) != '\0')
      count_early_dates (&(SafeguardOfficeLine){self,
                                                table,
                                                row,
                                                {table->sheet->month_first, self->records->year,
                                                 .held = table->sheet->held}},
                         &n_dates, &n_early);
  if (n_early * 2 <= n_dates)
    return;
  if (safeguard_office_find_column (table, "deadline") == NULL)
    due->field = safeguard_office_find_field (table->kind, "deadline");
  safeguard_office_doubt_column (self, due, "its dates are only weeks after the notification");
}

void
safeguard_office_read_incidents (SafeguardOffice *self)
{
  g_autoptr (GPtrArray) tables = g_ptr_array_new (); /* of each incident */

  for (guint i = 0; i < self->tables->len; i++)
    if (safeguard_office_table_is (self->tables->pdata[i], "incidents"))
      check_due_column (self, self->tables->pdata[i]);
  safeguard_office_each (self, "incidents", read_incident, tables);
  for (guint first = 0, end = 0; first < tables->len; first = end)
    {
      while (end < tables->len && tables->pdata[end] == tables->pdata[first])
        end++;
      for (guint order = 0; order < G_N_ELEMENTS (orders); order++)
        check_order (self, tables->pdata[first],
                     &g_array_index (self->records->incidents, SafeguardYearIncident, first),
                     end - first, order);
    }
}
