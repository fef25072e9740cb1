/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether rows with the same date and title are one course or separate sessions. */
#include "safeguard-office-doubts-private.h"

#include <string.h>

#include "safeguard-office-copies-private.h"

/* A row is compared with this many of the latest sessions, and with any that has the same cells. */
#define SESSIONS_COMPARED 24

/* One of the courses that have the same date and title. */
typedef struct _Session
{
  guint position;           /* among the courses */
  SafeguardOfficeLine line; /* the row that gave its result, or otherwise its first row */
  guint time;               /* from read_time() */
  guint64 place;            /* a hash of the cells that say where it was, or 0 */
  guint64 place_headings;   /* a hash of their headings */
  const char *id;           /* a key for its reference, or NULL */
  struct _Session *previous;
} Session;

/* The minutes since midnight in "13:30", "1.30pm" or "15/05/2025 13:30"; 0 if there is no time. */
static guint
read_time (const char *text)
{
  g_auto (SafeguardTokens) tokens;

  safeguard_office_split_into (text, &tokens);
  for (const SafeguardToken *at = tokens.data; at < tokens.data + tokens.len; at++)
    {
      gboolean has_minutes
          = at[1].digits == 2 && (at[1].mark == ':' || (at[1].mark == '.' && at[2].mark != '.'));
      const char *half = at[has_minutes ? 2 : 1].word;
      gboolean is_pm = g_str_equal (half, "pm");

      if (at->digits > 0 && at->number < 24 && at->mark != '.'
          && (has_minutes || is_pm || g_str_equal (half, "am")))
        return (at->number + (is_pm && at->number < 12 ? 12 : 0)) * 60
               + (has_minutes ? at[1].number : 0);
    }

  return 0;
}

/* A workbook stores a time with no date as a fraction of a day. */
static guint
read_time_cell (const char *text)
{
  double fraction;

  if (safeguard_office_is_number (text) && safeguard_office_find_numbers (text, &fraction, 1) == 1
      && fraction > 0 && fraction < 1)
    return (guint)(fraction * 24 * 60 + 0.5);

  return read_time (text);
}

/* A form's "Completion time" has a date too, and is not when the session began. */
static gboolean
is_timestamp (const SafeguardOfficeLine *line, const char *text)
{
  return safeguard_office_get_held_day (line->days.held, text) != 0
         || (strlen (text) >= strlen ("DD/MM/YYYY") && safeguard_office_is_day (NULL, text));
}

static Session
describe (const SafeguardOfficeLine *line)
{
  const char *day = safeguard_office_get (line, "day");
  Session own
      = {.line = *line,
         .time = safeguard_office_get_held_day (line->days.held, day) != 0
                     ? GPOINTER_TO_UINT (g_hash_table_lookup (line->table->sheet->times, day))
                     : read_time (day)};

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, line->table->columns)
    {
      const char *text = safeguard_office_cell (line->row, column->index);
      gboolean is_unused = column->field == NULL || safeguard_office_column_is (column, "other");

      if (!is_unused || *text == '\0'
          || !safeguard_office_mentions ("session-heading", column->heading)
          || is_timestamp (line, text))
        continue;

      guint time = read_time_cell (text);

      if (time == 0)
        {
          /* Addition makes the order of the columns irrelevant. */
          own.place += safeguard_hash_text (text);
          own.place_headings += safeguard_hash_text (column->heading);
        }
      else if (own.time == 0)
        own.time = time;
    }

  return own;
}

guint
safeguard_office_find_time (const SafeguardOfficeLine *line)
{
  return describe (line).time;
}

static SafeguardYearCourse *
get_course (const Session *session)
{
  return &g_array_index (session->line.office->records->courses, SafeguardYearCourse,
                         session->position);
}

/* Where the latest session with the date and title of @course is kept. */
static Session **
find_latest (SafeguardOffice *self, const SafeguardYearCourse *course)
{
  const gconstpointer key[]
      = {self->records->courses, GUINT_TO_POINTER (course->day),
         safeguard_office_key (self, safeguard_office_remove_cancellation (self, course->title))};

  return (Session **)safeguard_office_find_entry (self, key, G_N_ELEMENTS (key));
}

static Session *
add_session (const Session *own, const SafeguardYearCourse *values, Session **latest)
{
  SafeguardOffice *self = own->line.office;
  const int none = SAFEGUARD_NOT_COUNTED;
  Session *session = safeguard_arena_reserve (&self->arena, sizeof *session);
  SafeguardYearCourse course = {
      .at = values->at,
      .title = values->title,
      .day = values->day,
      .places = none,
      .booked = none,
      .came = none,
      .stayed_away = none,
      .learners = g_array_new (FALSE, FALSE, sizeof (SafeguardYearLearners)),
      .confidence_before = none,
      .confidence_after = none,
      .asked_later = none,
      .answered = none,
      .changed = none,
  };

  *session = *own;
  session->position = self->records->courses->len;
  session->previous = *latest;
  g_array_append_val (self->records->courses, course);

  return *latest = session;
}

/* An empty cell does not show that a time or place differs. */
static gboolean
are_apart (const Session *a, const Session *b)
{
  return (a->time != 0 && b->time != 0 && a->time != b->time)
         || (a->place_headings == b->place_headings && a->place != b->place);
}

static void
update_session (Session *session, const Session *own, gboolean is_outranked)
{
  if (!is_outranked)
    session->line = own->line;
  if (own->time != 0 && (!is_outranked || session->time == 0))
    session->time = own->time;
  if (own->id != NULL && (!is_outranked || session->id == NULL))
    session->id = own->id;
  if (own->place != 0 && (!is_outranked || session->place == 0))
    {
      session->place = own->place;
      session->place_headings = own->place_headings;
    }
}

/* --- bookings */

/* A learner's time and place may be those of a session, or when they signed in and where they work.
 */
static gboolean
are_sessions (const SafeguardOfficeLine *line)
{
  static const SafeguardOfficeChoice choices[]
      = {{"sessions", "yes"}, {"one course", "no, they are one course"}, {NULL}};
  SafeguardOffice *self = line->office;
  gconstpointer *known
      = safeguard_office_find_entry (self, (gconstpointer[]){choices, line->table}, 2);

  if (*known == NULL)
    {
      SafeguardOfficeDoubt doubt
          = {"bookings",
             safeguard_office_place (line, NULL),
             safeguard_office_print (self, "times in %s",
                                     safeguard_office_digest_table (self, line->table)),
             "Learners on one course and date have different times or places. Are these separate "
             "sessions?",
             choices,
             .about = "and other bookings with different times or places"};

      *known = &choices[safeguard_office_decide (self, &doubt) == 0 ? 0 : 1];
    }

  return *known == &choices[0];
}

SafeguardYearCourse *
safeguard_office_find_booked_course (const SafeguardOfficeLine *line,
                                     const SafeguardYearCourse *values)
{
  Session own = describe (line), **latest = find_latest (line->office, values);
  const gconstpointer key[]
      = {latest, GUINT_TO_POINTER (own.time), GSIZE_TO_POINTER ((gsize)own.place)};
  gconstpointer *known = safeguard_office_find_entry (line->office, key, G_N_ELEMENTS (key));

  if (*known != NULL)
    return get_course (*known);
  if (*latest == NULL || (are_apart (&own, *latest) && are_sessions (line)))
    add_session (&own, values, latest);
  else
    update_session (*latest, &own, TRUE);

  return get_course (*known = *latest);
}

/* --- logs */

static gboolean
has_result (const SafeguardYearCourse *course)
{
  return course->came > 0 || course->is_cancelled;
}

static gboolean
disagree (double a, double b)
{
  return a >= 0 && b >= 0 && ABS (a - b) > 1e-9;
}

/* The number in which the row differs from what is known about the session; or NULL. */
static const char *
find_other_number (const Session *own, const SafeguardYearCourse *a, const Session *session)
{
  const SafeguardYearCourse *b = get_course (session);
  /* A log may count the bookings that were withdrawn, which a list of learners leaves out. */
  gboolean is_logged = safeguard_office_table_is (session->line.table, "training");

  if (disagree (a->confidence_before, b->confidence_before)
      || disagree (a->confidence_after, b->confidence_after)
      || disagree (a->asked_later, b->asked_later) || disagree (a->answered, b->answered)
      || disagree (a->changed, b->changed))
    return "the evaluation";
  if (has_result (a) != has_result (b) || !is_logged)
    return NULL;
  if (disagree (a->places, b->places) || disagree (a->booked, b->booked)
      || disagree (a->stayed_away, b->stayed_away))
    return "the places or bookings";

  return safeguard_office_find_unused_conflict (&own->line, &session->line);
}

/* How a row is related to a session. A later value outranks an earlier one. */
typedef enum
{
  SEPARATE,
  DOUBTFUL,
  PLAN_ELSEWHERE, /* one is a plan, with another time or place, and the other is a result */
  SAME,
} Relation;

/* A plan gives way to its result. Two results are separate if both their attendance and their time
 * or place differ. If only one of those does, a person must say. */
static Relation
relate (const Session *own, const SafeguardYearCourse *a, const Session *session, const char **what)
{
  const SafeguardYearCourse *b = get_course (session);
  gboolean is_apart = are_apart (own, session);
  const char *number = find_other_number (own, a, session);

  if (a->is_cancelled && b->is_cancelled)
    return is_apart ? SEPARATE : SAME;
  if (is_apart && (a->is_cancelled || b->is_cancelled))
    return SEPARATE;
  *what = "whether the course was held";
  if (a->is_cancelled || b->is_cancelled)
    {
      const SafeguardYearCourse *other = a->is_cancelled ? b : a;

      return other->came > 0 || other->is_said_held ? DOUBTFUL : SAME;
    }
  *what = "the number who attended";
  if (a->came > 0 && b->came > 0 && a->came != b->came)
    return is_apart ? SEPARATE : DOUBTFUL;
  *what = number != NULL ? number : is_apart ? "the time or place" : "the reference";
  if (has_result (a) != has_result (b))
    {
      gboolean was_held = (has_result (a) ? b : a)->is_said_held;

      return number != NULL || (is_apart && was_held) ? DOUBTFUL : is_apart ? PLAN_ELSEWHERE : SAME;
    }

  gboolean are_plans = safeguard_office_has (&own->line, "came") && a->came <= 0;

  if (is_apart)
    return a->came <= 0 && (are_plans || number != NULL) ? SEPARATE : DOUBTFUL;

  /* Another table may have references of its own. */
  return number != NULL
                 || (own->id != NULL && session->id != NULL && own->id != session->id
                     && own->line.table == session->line.table)
             ? DOUBTFUL
             : SAME;
}

/* Returns the session that the row is about, or NULL if it is a new one. */
static Session *
match (const Session *own,
       const SafeguardYearCourse *values,
       Session *latest,
       gboolean *is_outranked)
{
  Relation closest = SEPARATE;
  Session *found = NULL, *session = latest;
  const char *difference = NULL;

  for (guint i = 0; i < SESSIONS_COMPARED && session != NULL && closest != SAME; i++)
    {
      const char *what = NULL;
      Relation relation = relate (own, values, session, &what);

      if (relation > closest)
        {
          closest = relation;
          found = session;
          difference = what;
        }
      session = session->previous;
    }
  *is_outranked = found != NULL && has_result (get_course (found)) && !has_result (values);
  if (closest != DOUBTFUL)
    return found;

  gboolean is_booked = safeguard_office_table_is (found->line.table, "bookings");
  /* Attendance is counted whatever its date, so a question about it cannot wait. */
  gboolean was_attended = values->came > 0 || get_course (found)->came > 0;
  SafeguardPairAnswer answer = safeguard_office_choose_row (&(SafeguardRowPair){
      &own->line, &found->line, difference, .day = was_attended ? 0 : values->day,
      .other_total = is_booked ? (guint)get_course (found)->came : 0});

  if (answer == SAFEGUARD_PAIR_BOTH
      || (answer == SAFEGUARD_PAIR_UNANSWERED && are_apart (own, found)))
    {
      *is_outranked = FALSE;
      return NULL;
    }
  *is_outranked = answer == SAFEGUARD_PAIR_OTHER;
  if (answer == SAFEGUARD_PAIR_THIS)
    get_course (found)->is_cancelled = FALSE;

  return found;
}

SafeguardYearCourse *
safeguard_office_find_logged_course (const SafeguardOfficeLine *line,
                                     const SafeguardYearCourse *values,
                                     gboolean *is_outranked)
{
  SafeguardOffice *self = line->office;
  const SafeguardOfficeColumn *ref = safeguard_office_find_column (line->table, "ref");
  Session own = describe (line), **latest = find_latest (self, values);
  const gconstpointer key[]
      = {latest, line->table, GSIZE_TO_POINTER ((gsize)safeguard_office_hash_row (line))};
  gconstpointer *twin = safeguard_office_find_entry (self, key, G_N_ELEMENTS (key));

  *is_outranked = TRUE;
  if (*twin != NULL)
    return get_course (*twin);
  if (values->ref != NULL && (ref == NULL || !safeguard_office_is_row_number (line, ref)))
    own.id = safeguard_office_fold_once (self, values->ref);

  Session *session = match (&own, values, *latest, is_outranked);

  if (session != NULL)
    update_session (session, &own, *is_outranked);
  else
    session = add_session (&own, values, latest);

  return get_course (*twin = session);
}
