/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Shared functions for applying the rules to a business unit's records. */
#include "safeguard-year-area-records-private.h"

#include "safeguard-catalogue-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-event-private.h"
#include "safeguard-offices-private.h"
#include "safeguard-timescales-private.h"

SafeguardPolicy *
safeguard_year_get_policy (const SafeguardYearAsked *asked, SafeguardDayNumber day, GError **error)
{
  return safeguard_catalogue_get_lapsed_on (asked->catalogue,
                                            asked->area != NULL ? asked->area : "england",
                                            day > SAFEGUARD_SOME_DAY ? day : asked->on, error);
}

SafeguardPolicy *
safeguard_year_get_local_policy (const SafeguardYearAsked *asked,
                                 SafeguardDayNumber day,
                                 GError **error)
{
  if (asked->area != NULL)
    return safeguard_year_get_policy (asked, day, error);
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_AREA, NULL, NULL,
                       "this depends on local rules, and no area was given");

  return NULL;
}

SafeguardYearAsked
safeguard_year_ask_about_meetings (const SafeguardYearAsked *asked)
{
  SafeguardYearAsked own = *asked;
  SafeguardDayNumber last = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearMeeting, meeting, asked->records->meetings)
    if (asked->area == NULL && meeting->record != NULL && meeting->day > last
        && meeting->day <= asked->on)
      {
        own.area = safeguard_area_get_id (safeguard_area_record_get_area (meeting->record));
        last = meeting->day;
      }

  return own;
}

const char *
safeguard_year_say_why (const GError *error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (error);

  /* The error's own message names a pack, which means nothing to a business unit. */
  if (g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NO_EDITION))
    return "libsafeguard does not include the rules that were in force then";

  return issue != NULL ? safeguard_issue_get_message (issue) : error->message;
}

GDateTime *
safeguard_year_get_moment (const SafeguardYearAsked *asked)
{
  SafeguardMoment day = safeguard_moment_from_day (asked->on);
  SafeguardMoment end = safeguard_moment_from_instant (safeguard_moment_end (&day));

  return safeguard_moment_to_date_time (&end);
}

char *
safeguard_year_find_body (SafeguardGovernance *governance, const char *group, GError **error)
{
  g_autofree char *id = group != NULL ? safeguard_offices_understand (governance, group) : NULL;

  /* The national panel is not one of the partnership's groups, even if one has a similar name. */
  if (id != NULL && strcmp (id, "panel") != 0
      && safeguard_governance_find_body (governance, id, NULL) != NULL)
    return g_steal_pointer (&id);
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_BODY, NULL, NULL,
                       "the area's rules have no group with this name");

  return NULL;
}

const char *
safeguard_year_find_actor (SafeguardGovernance *governance, const char *agency)
{
  return agency != NULL ? safeguard_actors_understand (governance->actors, agency, NULL) : NULL;
}

gboolean
safeguard_year_is_statutory (const SafeguardYearRecords *records, const char *agency)
{
  for (guint i = 0; i < records->agencies->len; i++)
    {
      const SafeguardYearAgency *one = &g_array_index (records->agencies, SafeguardYearAgency, i);

      if (g_strcmp0 (one->name, agency) == 0)
        return one->is_statutory;
    }

  return FALSE;
}

gboolean
safeguard_year_asks_for_partnership (const SafeguardYearAsked *asked)
{
  const GArray *groups = asked->records->groups;

  return asked->group == NULL || groups->len == 0
         || g_strcmp0 (asked->group, g_array_index (groups, SafeguardYearGroup, 0).name) == 0;
}

gboolean
safeguard_year_append_event (gpointer record,
                             const char *type,
                             SafeguardDayNumber day,
                             SafeguardWriteItem write,
                             gpointer item,
                             GError **error)
{
  g_autoptr (SafeguardDocument) payload
      = write != NULL ? safeguard_document_write_record ("payload", write, item, error) : NULL;

  if (write != NULL && payload == NULL)
    return FALSE;

  g_autoptr (SafeguardEvent) event = safeguard_event_make (
      &(SafeguardEventParts){
          .type = type, .when = safeguard_moment_from_day (day), .read = payload},
      error);

  return event != NULL && safeguard_record_append (SAFEGUARD_RECORD (record), event, error);
}

int
safeguard_year_count_working_days (SafeguardPolicy *policy,
                                   SafeguardDayNumber from,
                                   SafeguardDayNumber to)
{
  SafeguardCalendar *calendar
      = policy != NULL
            ? safeguard_timescales_peek_calendar (safeguard_policy_peek_timescales (policy))
            : NULL;

  if (calendar == NULL || from <= SAFEGUARD_SOME_DAY || to < from)
    return SAFEGUARD_NOT_COUNTED;

  g_autoptr (GDate) first = safeguard_day_number_to_date (from + 1);
  g_autoptr (GDate) behind = safeguard_day_number_to_date (to + 1);
  g_autoptr (GError) outside = NULL;
  int days = safeguard_calendar_count (calendar, first, behind, &outside);

  return outside == NULL ? days : SAFEGUARD_NOT_COUNTED;
}

const char *
safeguard_year_timing_to_text (SafeguardYearTiming timing)
{
  static const char *const words[] = {NULL, "not known", "due", "late", "in time", "done late"};

  return words[timing];
}

static SafeguardYearTiming
timing_of (SafeguardClockState state)
{
  switch (state)
    {
    case SAFEGUARD_CLOCK_STATE_RUNNING:
    case SAFEGUARD_CLOCK_STATE_PAST_SUGGESTED:
      return SAFEGUARD_YEAR_TIMING_DUE;
    case SAFEGUARD_CLOCK_STATE_OVERDUE:
      return SAFEGUARD_YEAR_TIMING_LATE;
    case SAFEGUARD_CLOCK_STATE_MET:
      return SAFEGUARD_YEAR_TIMING_IN_TIME;
    case SAFEGUARD_CLOCK_STATE_MET_LATE:
      return SAFEGUARD_YEAR_TIMING_DONE_LATE;
    case SAFEGUARD_CLOCK_STATE_UNDECIDED:
      return SAFEGUARD_YEAR_TIMING_NOT_KNOWN;
    default:
      return SAFEGUARD_YEAR_TIMING_NONE;
    }
}

SafeguardYearStep
safeguard_year_step_of_clock (SafeguardClock *clock)
{
  if (clock == NULL)
    return (SafeguardYearStep){SAFEGUARD_YEAR_TIMING_NONE};

  g_autoptr (GDate) due = safeguard_clock_get_due_day (clock);

  return (SafeguardYearStep){timing_of (safeguard_clock_get_state (clock)),
                             due != NULL ? safeguard_day_number_from_date (due) : 0};
}

void
safeguard_year_add_due_step (GArray *owed, SafeguardYearOwed one, const SafeguardYearStep *step)
{
  if (step->due == 0
      || (step->timing != SAFEGUARD_YEAR_TIMING_DUE && step->timing != SAFEGUARD_YEAR_TIMING_LATE))
    return;
  one.due = step->due;
  g_array_append_val (owed, one);
}

GArray *
safeguard_year_find_owed (const SafeguardYearAsked *asked)
{
  GArray *owed = g_array_new (FALSE, FALSE, sizeof (SafeguardYearOwed));

  safeguard_year_add_due_incidents (asked, owed);
  safeguard_year_add_due_disputes (asked, owed);
  safeguard_year_add_due_stored_tasks (asked, owed);
  safeguard_year_add_due_duties (asked, owed);

  return owed;
}
