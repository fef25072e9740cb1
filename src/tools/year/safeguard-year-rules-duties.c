/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A partnership's recurring duties. No sheet records whether they were done, so each shows its next
 * date and is never overdue. A stored partnership record does show what was done. */
#include "safeguard-year-rules-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-list-private.h"
#include "safeguard-office-stored-private.h"
#include "safeguard-owner-reader-private.h"
#include "safeguard-plan-private.h"
#include "safeguard-meeting-private.h"

/* Enough for a monthly duty of arrangements that are twenty years old. */
#define MAX_OCCURRENCES 240
#define DAYS_IN_YEAR 365

typedef struct
{
  SafeguardClock *clock;
  const char *holder;
  SafeguardDayNumber next;
  gboolean is_assumed;
  const SafeguardYearAsked *asked;
  const char *group;      /* the group that must meet, if its meetings are stored; or NULL */
  SafeguardClock *origin; /* the clock in its first period, from which the periods are counted */
} Duty;

typedef void (*DutyFunc) (const Duty *duty, gpointer data);

static gboolean
matches_filters (const SafeguardYearAsked *asked,
                 SafeguardGovernance *governance,
                 const char *holder)
{
  g_autofree char *body = safeguard_year_find_body (governance, asked->group, NULL);

  return (safeguard_year_asks_for_partnership (asked)
          || (body != NULL && g_strcmp0 (body, holder) == 0))
         && (asked->owner == NULL
             || (holder != NULL
                 && g_strcmp0 (safeguard_year_find_actor (governance, asked->owner), holder) == 0)
             || (g_strcmp0 (holder, "safeguarding-partners") == 0
                 && safeguard_year_asks_for_partner (asked)));
}

static SafeguardTable *
get_duties (const SafeguardYearAsked *asked, const SafeguardYearStored *stored)
{
  return stored->result != NULL && stored->first <= asked->on
             ? safeguard_result_find_table (stored->result, "duties")
             : NULL;
}

static gboolean
is_recorded (const SafeguardYearAsked *asked, SafeguardClock *clock)
{
  SAFEGUARD_OFFICE_FOREACH (SafeguardYearStored, stored, asked->records->counted)
    {
      const GPtrArray *items = get_duties (asked, stored) != NULL
                                   ? safeguard_result_peek_plan (stored->result)->items
                                   : NULL;

      for (guint i = 0; items != NULL && i < items->len; i++)
        {
          SafeguardClock *own = safeguard_checklist_item_peek_parts (items->pdata[i])->clock;

          if (own != NULL
              && g_str_equal (safeguard_clock_get_id (own), safeguard_clock_get_id (clock)))
            return TRUE;
        }
    }

  return FALSE;
}

static void
put_stored_duties (const SafeguardYearAsked *asked,
                   const SafeguardYearStored *stored,
                   SafeguardListing *listing)
{
  SafeguardTable *table
      = safeguard_year_asks_for_partnership (asked) ? get_duties (asked, stored) : NULL;

  for (guint row = 0; row < safeguard_stored_count_rows (table); row++)
    {
      const char *text = safeguard_stored_get_text (table, row, "who");
      const SafeguardOwners *owners
          = text != NULL
                ? safeguard_owner_reader_read (stored->owners, text, SAFEGUARD_OWNER_OWN_BUSINESS)
                : NULL;

      if (!safeguard_year_keeps (safeguard_year_match_owners (asked, owners)))
        continue;
      safeguard_listing_put_text (listing, safeguard_stored_get_text (table, row, "duty"));
      safeguard_listing_put_text (listing, safeguard_year_records_find_name (asked->records, text));
      safeguard_listing_put_text (listing, NULL);
      safeguard_listing_put_day (listing, safeguard_stored_get_day (table, row, "due"));
      safeguard_listing_put_text (listing, safeguard_stored_get_text (table, row, "status"));
      safeguard_year_put_place (listing, &stored->at);
    }
}

static const char *
find_group (const SafeguardYearAsked *asked,
            SafeguardGovernance *governance,
            const SafeguardClock *clock)
{
  for (guint i = 0; i < governance->bodies->len; i++)
    {
      const SafeguardBody *body = governance->bodies->pdata[i];

      if (body->meets == NULL
          || !g_strv_contains ((const char *const *)body->meets, clock->rule->id))
        continue;
      SAFEGUARD_OFFICE_FOREACH (SafeguardYearMeeting, meeting, asked->records->meetings)
        if (g_strcmp0 (meeting->body, body->id) == 0)
          return meeting->group;
    }

  return NULL;
}

static SafeguardDayNumber
find_period_end (const Duty *duty, SafeguardDayNumber day)
{
  return safeguard_clock_find_occurrence (duty->origin, day, MAX_OCCURRENCES);
}

/* How many more times the group needed to meet in the period that ends on @end. */
static guint
count_shortfall (const Duty *duty, SafeguardDayNumber end)
{
  guint n = MAX (duty->clock->rule->repeats.times, 1);

  SAFEGUARD_OFFICE_FOREACH (SafeguardYearMeeting, meeting, duty->asked->records->meetings)
    if (n > 0 && g_strcmp0 (meeting->group, duty->group) == 0
        && safeguard_year_meeting_was_held (meeting, MIN (end, duty->asked->on))
        && meeting->day >= duty->clock->started.day && find_period_end (duty, meeting->day) == end)
      n--;

  return n;
}

/* The end of this period, or of the next if stored records show that the group has met often
 * enough. */
static SafeguardDayNumber
find_next (const Duty *duty)
{
  SafeguardDayNumber end = find_period_end (duty, duty->asked->on);

  return end == 0 || duty->group == NULL || count_shortfall (duty, end) > 0
             ? end
             : find_period_end (duty, end + 1);
}

/* The last dates of the periods after @since in which the group met too few times. The records say
 * nothing about the time before the group's first meeting. (transfer full) */
static GArray *
find_missed (const Duty *duty, SafeguardDayNumber since)
{
  GArray *ends = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber));
  SafeguardDayNumber on = duty->asked->on, first = on;

  if (duty->group == NULL || safeguard_clock_suggests (duty->clock, on))
    return ends;
  SAFEGUARD_OFFICE_FOREACH (SafeguardYearMeeting, meeting, duty->asked->records->meetings)
    if (meeting->day > SAFEGUARD_SOME_DAY && g_strcmp0 (meeting->group, duty->group) == 0)
      first = MIN (first, meeting->day);
  if (duty->clock->rule->repeats.times > 1)
    first = find_period_end (duty, first) + 1;
  for (SafeguardDayNumber end
       = find_period_end (duty, MAX (first, MAX (since + 1, on - DAYS_IN_YEAR)));
       end != 0 && end < on; end = find_period_end (duty, end + 1))
    if (count_shortfall (duty, end) > 0)
      g_array_append_val (ends, end);

  return ends;
}

/* Returns the national or the local clock, whichever is due next. The duties are evaluated with no
 * events, so an old national date would otherwise hide the partnership's own. (transfer full) */
static SafeguardClock *
pick_next_due (SafeguardClock *clock, SafeguardDayNumber on)
{
  if (clock->local == NULL || clock->local->kind != clock->rule->kind)
    return g_object_ref (clock);

  g_autoptr (SafeguardTimescaleRule) rule = safeguard_timescale_rule_dup (clock->local);

  g_clear_pointer (&rule->national, safeguard_timescale_rule_unref);

  g_autoptr (SafeguardClock) local = safeguard_clock_new (clock->circumstances, rule, rule, NULL);
  SafeguardDayNumber due
      = local != NULL ? safeguard_clock_find_occurrence (local, on, MAX_OCCURRENCES) : 0;
  gboolean is_sooner = due != 0 && !safeguard_clock_is_assumed (local, due)
                       && due < safeguard_clock_find_occurrence (clock, on, MAX_OCCURRENCES);

  return g_object_ref (is_sooner ? local : clock);
}

/* There are none on a date that no rules cover. */
static void
for_each_duty (const SafeguardYearAsked *asked, DutyFunc func, gpointer data)
{
  SafeguardYearAsked own = safeguard_year_ask_about_meetings (asked);
  g_autoptr (SafeguardPolicy) policy = safeguard_year_get_policy (&own, asked->on, NULL);
  SafeguardGovernance *governance
      = policy != NULL ? safeguard_policy_get_governance (policy, NULL) : NULL;

  if (governance == NULL)
    return;

  g_autoptr (SafeguardChronology) nothing = safeguard_chronology_new ();
  g_autoptr (GDateTime) at = safeguard_year_get_moment (asked);
  g_autoptr (SafeguardDutiesRuling) ruling
      = safeguard_policy_assess_duties (policy, SAFEGUARD_RECORD (nothing), at);
  g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (SAFEGUARD_RULING (ruling));

  for (guint i = 0; i < g_list_model_get_n_items (clocks); i++)
    {
      g_autoptr (SafeguardClock) clock = pick_next_due (safeguard_list_peek (clocks, i), asked->on);
      const char *holder = safeguard_clock_get_holder (clock);
      const char *const *assumed = safeguard_clock_get_assumed (clock);
      Duty duty
          = {clock, holder != NULL ? safeguard_actors_name (governance->actors, holder) : NULL,
             0,     assumed != NULL && assumed[0] != NULL,
             asked, find_group (asked, governance, clock)};

      g_autoptr (SafeguardClock) origin
          = duty.group != NULL && clock->started.day != 0 ? safeguard_clock_as_before (
                clock, safeguard_day_number_to_instant (clock->started.day + 1))
                                                          : NULL;

      duty.origin = origin != NULL ? origin : clock;
      duty.next = find_next (&duty);

      gboolean is_past = duty.next == 0 && safeguard_year_step_of_clock (clock).due != 0;

      if (!is_past && !is_recorded (asked, clock) && matches_filters (asked, governance, holder))
        func (&duty, data);
    }
}

static void
put_row (SafeguardListing *listing, const Duty *duty, SafeguardDayNumber due, const char *note)
{
  safeguard_listing_put_text (listing, safeguard_clock_get_name (duty->clock));
  safeguard_listing_put_text (listing, duty->holder);
  safeguard_listing_put_text (listing, safeguard_clock_get_limit (duty->clock));
  safeguard_listing_put_day (listing, due);
  safeguard_listing_put_text (listing, note);
  safeguard_listing_put_text (listing, NULL);
}

static void
put_duty (const Duty *duty, gpointer listing)
{
  g_autoptr (GArray) missed = find_missed (duty, 0);

  SAFEGUARD_OFFICE_FOREACH (SafeguardDayNumber, end, missed)
    put_row (listing, duty, *end, duty->is_assumed ? "May have been missed" : "Missed");
  put_row (listing, duty, duty->next,
           duty->next == 0    ? "the documents do not set a date"
           : duty->is_assumed ? "this date is assumed, because no document sets one"
                              : NULL);
}

typedef struct
{
  SafeguardDayNumber since;
  GPtrArray *texts;
} Missed;

static void
describe_missed (const Duty *duty, gpointer data)
{
  const Missed *out = data;
  g_autoptr (GArray) missed = find_missed (duty, out->since);

  SAFEGUARD_OFFICE_FOREACH (SafeguardDayNumber, end, missed)
    {
      g_autofree char *date = safeguard_year_say_day (*end);

      g_ptr_array_add (out->texts,
                       g_strdup_printf ("%s (%s by %s)", duty->group,
                                        duty->is_assumed ? "assumed to be due" : "due", date));
    }
}

GPtrArray *
safeguard_year_list_missed_meetings (const SafeguardYearAsked *asked, SafeguardDayNumber since)
{
  Missed missed = {since, g_ptr_array_new_with_free_func (g_free)};

  if (asked->records->counted->len > 0)
    for_each_duty (asked, describe_missed, &missed);

  return missed.texts;
}

void
safeguard_year_report_missed_meetings (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  g_autoptr (GPtrArray) texts = safeguard_year_list_missed_meetings (asked, 0);

  safeguard_year_report_some (lines, "Meetings not recorded as held", texts);
}

SafeguardListing *
safeguard_year_list_duties (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"duty", "Duty", SAFEGUARD_COLUMN_TEXT},
      {"owner", "Responsible", SAFEGUARD_COLUMN_TEXT},
      {"limit", "Timescale", SAFEGUARD_COLUMN_TEXT},
      {"due", "Next due", SAFEGUARD_COLUMN_DAY},
      {"note", "Note", SAFEGUARD_COLUMN_TEXT},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new ("duties", "Duties during the year", columns);

  SAFEGUARD_OFFICE_FOREACH (SafeguardYearStored, stored, asked->records->counted)
    put_stored_duties (asked, stored, listing);
  for_each_duty (asked, put_duty, listing);

  return listing;
}

static void
add_due_duty (const Duty *duty, gpointer owed)
{
  if (!duty->is_assumed)
    safeguard_year_add_due_step (
        owed,
        (SafeguardYearOwed){"duty", NULL, g_intern_string (safeguard_clock_get_name (duty->clock)),
                            g_intern_string (duty->holder)},
        &(SafeguardYearStep){SAFEGUARD_YEAR_TIMING_DUE, duty->next});
}

void
safeguard_year_add_due_duties (const SafeguardYearAsked *asked, GArray *owed)
{
  for_each_duty (asked, add_due_duty, owed);
}
