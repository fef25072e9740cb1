/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out the child's age on any date. */
#include "safeguard-concern-internal.h"
#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-whole-number-private.h"

#include <string.h>

#define MAX_AGE 150
#define MAX_PREGNANCY_MONTHS 11
#define DAYS_BIRTH_IS_NEAR 28

/* A month alone means its last day, which makes the child as young as they can be. Returns 0 if the
 * field is missing or is not a date. */
static SafeguardDayNumber
read_date (SafeguardEvent *event, const char *field, SafeguardDayNumber *earliest)
{
  const char *text = safeguard_event_peek_particular (event, field);
  SafeguardMoment moment;

  if (text == NULL)
    return 0;

  gboolean is_month = strlen (text) == strlen ("2026-12") && text[4] == '-';
  g_autofree char *whole = g_strconcat (text, is_month ? "-01" : "", NULL);

  if (!safeguard_moment_parse (whole, NULL, &moment, NULL))
    return 0;
  *earliest = moment.day;
  return is_month ? safeguard_casework_add_months (moment.day, 1) - 1 : moment.day;
}

static gboolean
is_given (SafeguardEvent *event, const char *field)
{
  const char *text = safeguard_event_peek_particular (event, field);

  return text != NULL && g_ascii_strcasecmp (text, "unknown") != 0
         && g_ascii_strcasecmp (text, "not known") != 0;
}

gboolean
safeguard_concern_check_birth (SafeguardEvent *event, SafeguardDayNumber today, GError **error)
{
  static const char *const fields[] = {SAFEGUARD_FIELD_BIRTH, SAFEGUARD_FIELD_EXPECTED_BIRTH};
  SafeguardDayNumber day;

  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    if (!is_given (event, fields[i]))
      continue;
    else if (read_date (event, fields[i], &day) == 0)
      return safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, fields[i],
                                                "Write it as YYYY-MM-DD, YYYY-MM or 'unknown'.",
                                                "the value is not a date or a month");
    else if (day > (i == 0 ? today : safeguard_casework_add_months (today, MAX_PREGNANCY_MONTHS)))
      return safeguard_field_error_with_remedy (
          error, SAFEGUARD_ERROR_OUT_OF_RANGE, fields[i],
          "Check the year. For an unborn baby, use 'expected-birth'.",
          "the date is too far in the future");
  return TRUE;
}

static int
compare_births (gconstpointer a, gconstpointer b)
{
  return (int)((const SafeguardBirth *)a)->given - (int)((const SafeguardBirth *)b)->given;
}

/* A later entry can show that the child was younger all along, but never makes an earlier report
 * less serious. An age that is given again does not put off the next birthday. */
static void
reconcile (GArray *all)
{
  SafeguardBirth *births = (SafeguardBirth *)all->data;
  SafeguardDayNumber latest = 0;

  for (guint i = 1; i < all->len; i++)
    if (births[i].born < births[i - 1].born + 365)
      births[i].born = MIN (births[i].born, births[i - 1].born);
  for (guint i = all->len; i-- > 0;)
    births[i].born = latest = MAX (latest, births[i].born);
}

static void
warn (SafeguardConcernFile *file,
      const SafeguardConcernEntry *entry,
      const char *what,
      const char *problem)
{
  safeguard_result_take_warning (
      file->result, g_strdup_printf ("The %s in entry %s %s. Correct the entry.", what,
                                     safeguard_case_entry_get_id (&entry->entry), problem));
}

/* @what is the name of the field in a warning. */
static gboolean
is_possible (SafeguardAgeChecker *checker,
             SafeguardConcernEntry *entry,
             const char *what,
             SafeguardDayNumber born)
{
  const char *problem = safeguard_age_checker_check (checker, &entry->entry, born);

  if (problem != NULL)
    warn (checker->file, entry, what, problem);
  entry->has_wrong_age |= problem != NULL;
  return problem == NULL;
}

static void
note_birth (SafeguardConcernFile *file, SafeguardDayNumber born)
{
  if (born != 0 && (file->born_by == 0 || born < file->born_by))
    file->born_by = born;
}

GArray *
safeguard_concern_list_births (SafeguardConcernFile *file)
{
  SafeguardResult *result = file->result;
  GArray *births = g_array_new (FALSE, FALSE, sizeof (SafeguardBirth));
  SafeguardBirth exact = {0}, expected = {0};
  SafeguardDayNumber youngest = 0;
  SafeguardAgeChecker checker = {file};

  for (guint i = 0; i < safeguard_history_get_events (result->context.history)->len; i++)
    {
      SafeguardConcernEntry *entry = &file->entries[i];
      SafeguardEvent *event = entry->entry.event;
      const char *text = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_AGE);
      SafeguardDayNumber given = safeguard_event_peek_moment (event)->day, day, earliest;
      gint64 age;

      note_birth (file, read_date (event, SAFEGUARD_FIELD_BIRTH, &earliest));
      /* People give 0 for an unborn baby too. */
      if (text != NULL && safeguard_whole_number_parse (text, 1, MAX_AGE, &age))
        note_birth (file, safeguard_concern_count_back (given, (guint)age));
      if (text != NULL && safeguard_whole_number_parse (text, 0, MAX_AGE, &age)
          && is_possible (&checker, entry, "age", safeguard_concern_count_back (given, (guint)age)))
        g_array_append_vals (
            births, &(SafeguardBirth){given, safeguard_concern_count_back (given, (guint)age)}, 1);
      if ((day = read_date (event, SAFEGUARD_FIELD_EXPECTED_BIRTH, &earliest)) != 0
          && (entry->has_due_date = is_possible (&checker, entry, "due date", day)))
        {
          expected.born = day + 1;
          file->casework->birth_near = earliest - DAYS_BIRTH_IS_NEAR;
        }
      if (!is_given (event, SAFEGUARD_FIELD_BIRTH))
        continue;
      if ((day = read_date (event, SAFEGUARD_FIELD_BIRTH, &earliest)) == 0)
        warn (file, entry, "date of birth", "could not be read");
      else if ((entry->has_birth = is_possible (&checker, entry, "date of birth", day)))
        {
          exact.born = CLAMP (given, earliest, day);
          youngest = MAX (youngest, exact.born);
          checker.date_of_birth = earliest;
        }
    }
  g_array_sort (births, compare_births);
  reconcile (births);
  if (births->len > 0)
    youngest = MAX (youngest, g_array_index (births, SafeguardBirth, 0).born);

  /* A mistyped year must not turn a child into an adult. */
  if (exact.born != 0 && youngest > exact.born + SAFEGUARD_MAX_AGE_DISAGREEMENT_DAYS)
    {
      exact.born = youngest;
      safeguard_result_take_warning (
          result, g_strdup ("The date of birth disagrees with another entry about the child's age. "
                            "The younger age is used until you correct one of them."));
    }
  if (exact.born != 0 || expected.born != 0)
    return g_array_append_vals (g_array_set_size (births, 0), exact.born != 0 ? &exact : &expected,
                                1);

  return births;
}

static SafeguardDayNumber
find_birth (const GArray *births, SafeguardDayNumber day)
{
  guint low = 0;

  for (guint high = births->len; high - low > 1;)
    {
      guint middle = (low + high) / 2;

      if (g_array_index (births, SafeguardBirth, middle).given <= day)
        low = middle;
      else
        high = middle;
    }
  return births->len > 0 ? g_array_index (births, SafeguardBirth, low).born : 0;
}

int
safeguard_concern_read_age (const SafeguardConcernFile *file,
                            SafeguardEvent *event,
                            SafeguardDayNumber day,
                            guint *entered)
{
  const char *field = SAFEGUARD_FIELD_BIRTH,
             *text = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_AGE);
  SafeguardDayNumber earliest, born = read_date (event, field, &earliest);
  gint64 age;

  if (born == 0)
    {
      if (text == NULL || !safeguard_whole_number_parse (text, 0, MAX_AGE, &age))
        return -1;
      field = SAFEGUARD_FIELD_AGE;
      born = safeguard_concern_count_back (safeguard_event_peek_moment (event)->day, (guint)age);
    }
  *entered
      = safeguard_entry_order_find (safeguard_entry_order_peek (file->result), event, field).number;
  age = 0;
  while (age < MAX_AGE && safeguard_concern_count_back (day, (guint)age + 1) >= born)
    age++;
  return (int)age;
}

int
safeguard_concern_find_age (SafeguardDayNumber day, gpointer file)
{
  const GArray *births = ((SafeguardConcernFile *)file)->births;
  SafeguardDayNumber born = find_birth (births, day);
  guint now[3], then[3];

  if (born == 0)
    return -1;
  if (born > day)
    {
      /* A child whose age is given as 0 may have been born before that entry. */
      gboolean is_estimated_from_age = g_array_index (births, SafeguardBirth, 0).given != 0;

      return is_estimated_from_age ? 0 : -1;
    }
  safeguard_day_number_to_ymd (day, &now[0], &now[1], &now[2]);
  safeguard_day_number_to_ymd (born, &then[0], &then[1], &then[2]);

  gboolean is_before_birthday = now[1] < then[1] || (now[1] == then[1] && now[2] < then[2]);

  return (int)(now[0] - then[0]) - (is_before_birthday ? 1 : 0);
}

/* No birthday matters after 25. */
void
safeguard_concern_add_birthdays (SafeguardResult *result, GArray *times)
{
  SafeguardDayNumber born
      = find_birth (safeguard_concern_peek_file (result)->births, result->context.at.day);

  for (guint age = 0; born != 0 && age <= 25; age++)
    {
      GDate date;

      g_date_clear (&date, 1);
      g_date_set_julian (&date, born);
      g_date_add_years (&date, age);

      SafeguardDayNumber day = g_date_get_julian (&date);

      day += safeguard_concern_find_age (day, safeguard_concern_peek_file (result)) < (int)age;
      if (day > result->context.at.day)
        g_array_append_vals (times, &(gint64){safeguard_day_number_to_instant (day)}, 1);
    }
}
