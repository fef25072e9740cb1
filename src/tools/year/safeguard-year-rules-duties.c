/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A partnership's recurring duties, each listed once. If its stored record dates a duty, the row is
 * the record's. Otherwise the duty shows its next date and is never overdue, because no sheet
 * records whether it was done. */
#include "safeguard-year-rules-private.h"

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/partnership/safeguard-kind-partnership-private.h"
#include "safeguard-clock-rounds-private.h"
#include "safeguard-duties-ruling-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-list-private.h"
#include "safeguard-office-stored-private.h"
#include "safeguard-owner-reader-private.h"
#include "safeguard-reckoning-private.h"
#include "safeguard-record-private.h"

/* Enough for a monthly duty of arrangements that are twenty years old. */
#define MAX_OCCURRENCES 240
#define DAYS_IN_YEAR 365

/* A duty under the rules in force. */
typedef struct
{
  SafeguardClock *clock;
  const char *holder;
  SafeguardDayNumber next;
  gboolean is_assumed;
  gboolean is_asked_for;
  gboolean is_dated_by_record;
  const char *group; /* the group that must meet, if its meetings are stored; or NULL */
} Duty;

/* A duty in a partnership's record. */
typedef struct
{
  const SafeguardYearStored *stored;
  const char *id;
  const SafeguardItemParts *item;
} Recorded;

typedef struct
{
  const SafeguardYearAsked *asked;
  SafeguardPolicy *policy;         /* NULL on a date that no rules cover */
  SafeguardGovernance *governance; /* the same */
  GArray *duties, *recorded;
} Duties;

/* --- what the records show */

/* (nullable) */
static const GPtrArray *
get_items (const SafeguardYearAsked *asked, const SafeguardYearStored *stored)
{
  return stored->result != NULL && stored->first <= asked->on
                 && stored->result->kind == &safeguard_kind_partnership
             ? safeguard_result_peek_plan (stored->result)->items
             : NULL;
}

static void
add_recorded (Duties *self, const SafeguardYearStored *stored)
{
  const GPtrArray *items = get_items (self->asked, stored);

  for (guint i = 0; items != NULL && i < items->len; i++)
    {
      const SafeguardPlan *plan = safeguard_result_peek_plan (stored->result);
      Recorded one = {stored, safeguard_duty_item_get_id (plan, items->pdata[i]),
                      safeguard_checklist_item_peek_parts (items->pdata[i])};
      const SafeguardItemParts *after
          = i + 1 < items->len ? safeguard_checklist_item_peek_parts (items->pdata[i + 1]) : NULL;

      if (one.id == NULL)
        continue;
      /* Once a group has met often enough in this period, its next meeting is what matters. */
      if (after != NULL && g_strcmp0 (after->subject, one.id) == 0
          && safeguard_policy_is_meeting (safeguard_stored_get_policy (stored->result), one.id))
        one.item = after;
      g_array_append_val (self->recorded, one);
    }
}

/* A record only names a duty that it has no entries for, such as a group's meetings. */
static gboolean
is_only_named (const Recorded *one)
{
  return one->item->clock == NULL && one->item->due == 0
         && one->item->state == SAFEGUARD_ITEM_STATE_LATER;
}

/* The business unit's name for the group with the duty @id, if it has a stored meeting. */
static const char *
find_group (const Duties *self, const char *id)
{
  for (guint i = 0; i < self->governance->bodies->len; i++)
    {
      const SafeguardBody *body = self->governance->bodies->pdata[i];

      if (body->meets == NULL || !g_strv_contains ((const char *const *)body->meets, id))
        continue;
      SAFEGUARD_ARRAY_FOREACH (SafeguardYearMeeting, meeting, self->asked->records->meetings)
        if (g_strcmp0 (meeting->body, body->id) == 0)
          return meeting->group;
    }

  return NULL;
}

/* Whether a `duty-done` on @day may be a late entry for one of the meetings in @held. */
static gboolean
may_repeat_meeting (GHashTable *held, SafeguardDayNumber day)
{
  for (guint i = 1; i <= SAFEGUARD_SAME_MEETING_DAYS; i++)
    if (g_hash_table_contains (held, GUINT_TO_POINTER (day - i)))
      return TRUE;

  return FALSE;
}

/* Adds one event for each date on which @group met, whichever record or sheet shows it. */
static void
add_meetings (const Duties *self,
              const SafeguardTimescaleRule *rule,
              const char *group,
              SafeguardRecord *done)
{
  g_autoptr (GHashTable) days = g_hash_table_new (NULL, NULL), held = g_hash_table_new (NULL, NULL);
  gboolean is_counted = rule->repeats.times > 1;
  GHashTableIter each;
  gpointer day;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearMeeting, meeting, self->asked->records->meetings)
    if (meeting->day > SAFEGUARD_SOME_DAY && g_strcmp0 (meeting->group, group) == 0
        && safeguard_year_meeting_was_held (meeting, self->asked->on))
      {
        g_hash_table_add (days, GUINT_TO_POINTER (meeting->day));
        g_hash_table_add (held, GUINT_TO_POINTER (meeting->day));
      }
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, self->asked->records->counted)
    {
      const GPtrArray *items = get_items (self->asked, stored);

      for (guint i = 0; items != NULL && i < items->len; i++)
        {
          const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

          if (item->done != 0 && g_strcmp0 (item->subject, rule->id) == 0
              && !(is_counted && may_repeat_meeting (held, item->done)))
            g_hash_table_add (days, GUINT_TO_POINTER (item->done));
        }
    }
  for (g_hash_table_iter_init (&each, days); g_hash_table_iter_next (&each, &day, NULL);)
    {
      const SafeguardMoment moment = safeguard_moment_from_day (GPOINTER_TO_UINT (day));

      safeguard_record_append_at (done, rule->met_by[0], &moment, NULL);
    }
}

/* (transfer full) */
static SafeguardRecord *
list_meetings_held (const Duties *self)
{
  SafeguardRecord *done = SAFEGUARD_RECORD (safeguard_chronology_new ());
  g_autoptr (GPtrArray) rules = safeguard_policy_list_duties (self->policy);

  for (guint i = 0; i < rules->len; i++)
    {
      const SafeguardTimescaleRule *rule = rules->pdata[i];
      const char *group = rule->met_by[0] != NULL ? find_group (self, rule->id) : NULL;

      if (group != NULL)
        add_meetings (self, rule, group, done);
    }

  return done;
}

/* --- the duties */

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

/* Returns the national or the local clock, whichever is due next. Only meetings are known to have
 * been held, so an old national date would otherwise hide the partnership's own. (transfer full) */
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

/* Such as the minutes that must follow each meeting. No record would show that they were done. */
static gboolean
follows_meeting (const SafeguardClock *clock, SafeguardRecord *held)
{
  const SafeguardTimescaleRule *rule = clock->rule;
  SafeguardMoment first;

  return rule->start.kind == SAFEGUARD_START_EVENT
         && safeguard_record_find_first (held, rule->start.events[0], &first);
}

static void
add_duty (Duties *self, SafeguardClock *assessed)
{
  SafeguardDayNumber on = self->asked->on;
  g_autoptr (SafeguardClock) clock = pick_next_due (assessed, on);
  const char *holder = safeguard_clock_get_holder (clock);
  const char *const *assumed = safeguard_clock_get_assumed (clock);
  gboolean is_met = clock->state == SAFEGUARD_CLOCK_STATE_MET;
  Duty duty
      = {.holder = holder != NULL ? safeguard_actors_name (self->governance->actors, holder) : NULL,
         .next = safeguard_clock_find_occurrence (
             clock, is_met ? MAX (on, clock->dates.due.day + 1) : on, MAX_OCCURRENCES),
         .is_assumed = assumed != NULL && assumed[0] != NULL,
         .is_asked_for = matches_filters (self->asked, self->governance, holder),
         .group = find_group (self, clock->rule->id)};
  gboolean is_past = duty.next == 0 && safeguard_year_step_of_clock (clock).due != 0;

  if (is_past)
    return;
  SAFEGUARD_ARRAY_FOREACH (Recorded, one, self->recorded)
    duty.is_dated_by_record |= g_str_equal (one->id, clock->rule->id) && !is_only_named (one);
  duty.clock = g_steal_pointer (&clock);
  g_array_append_val (self->duties, duty);
}

static void
clear_duty (gpointer duty)
{
  g_object_unref (((Duty *)duty)->clock);
}

static void
clear_duties (Duties *self)
{
  g_array_unref (self->duties);
  g_array_unref (self->recorded);
  g_clear_object (&self->policy);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Duties, clear_duties)

static Duties
find_duties (const SafeguardYearAsked *asked)
{
  SafeguardYearAsked own = safeguard_year_ask_about_meetings (asked);
  Duties self = {.asked = asked,
                 .policy = safeguard_year_get_policy (&own, asked->on, NULL),
                 .duties = g_array_new (FALSE, FALSE, sizeof (Duty)),
                 .recorded = g_array_new (FALSE, FALSE, sizeof (Recorded))};

  g_array_set_clear_func (self.duties, clear_duty);
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, asked->records->counted)
    add_recorded (&self, stored);
  if (self.policy != NULL)
    self.governance = safeguard_policy_get_governance (self.policy, NULL);
  if (self.governance == NULL)
    return self;

  g_autoptr (SafeguardRecord) held = list_meetings_held (&self);
  g_autoptr (GDateTime) at = safeguard_year_get_moment (asked);
  g_autoptr (SafeguardDutiesRuling) ruling = safeguard_policy_assess_duties (self.policy, held, at);
  g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (SAFEGUARD_RULING (ruling));

  for (guint i = 0; i < g_list_model_get_n_items (clocks); i++)
    if (!follows_meeting (safeguard_list_peek (clocks, i), held))
      add_duty (&self, safeguard_list_peek (clocks, i));

  return self;
}

/* Returns NULL if the rules in force have no such duty to come. */
static const Duty *
find_duty (const Duties *self, const char *id)
{
  SAFEGUARD_ARRAY_FOREACH (Duty, duty, self->duties)
    if (g_str_equal (duty->clock->rule->id, id))
      return duty;

  return NULL;
}

/* --- missed meetings */

/* The first due date that the records can judge. They say nothing about the time before the group's
 * first meeting, so a period that needs several meetings must start after it. */
static SafeguardDayNumber
find_first_judged (const Duties *self, const Duty *duty)
{
  const SafeguardRepeats *repeats = &duty->clock->rule->repeats;
  SafeguardDayNumber first = self->asked->on;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearMeeting, meeting, self->asked->records->meetings)
    if (meeting->day > SAFEGUARD_SOME_DAY && g_strcmp0 (meeting->group, duty->group) == 0)
      first = MIN (first, meeting->day);

  return repeats->times > 1 ? safeguard_reckon_add_calendar (first, &repeats->every, 1) : first;
}

/* Gives @out the due dates after @since, and in the last year, by which the group had not met. */
static void
count_missed (const Duties *self, const Duty *duty, SafeguardDayNumber since, SafeguardRounds *out)
{
  SafeguardDayNumber on = self->asked->on;

  if (duty->group == NULL || !duty->is_asked_for || safeguard_clock_suggests (duty->clock, on))
    return;

  /* A clock misses only firm dates, but the year also says which may have been missed. */
  g_autoptr (SafeguardTimescaleRule) rule = safeguard_timescale_rule_dup (duty->clock->rule);

  rule->assumed = rule->proposed = FALSE;

  g_autoptr (SafeguardClock) firm
      = safeguard_clock_new (duty->clock->circumstances, rule, rule, NULL);

  if (firm != NULL)
    safeguard_clock_count_rounds (
        firm, MAX (find_first_judged (self, duty), MAX (since + 1, on - DAYS_IN_YEAR)), 0, out);
}

GPtrArray *
safeguard_year_list_missed_meetings (const SafeguardYearAsked *asked, SafeguardDayNumber since)
{
  GPtrArray *texts = g_ptr_array_new_with_free_func (g_free);

  if (asked->records->counted->len == 0)
    return texts;

  g_auto (Duties) all = find_duties (asked);

  SAFEGUARD_ARRAY_FOREACH (Duty, duty, all.duties)
    {
      g_auto (SafeguardRounds) rounds = {0};

      count_missed (&all, duty, since, &rounds);
      for (guint i = 0; rounds.missed != NULL && i < rounds.missed->len; i++)
        {
          g_autofree char *date
              = safeguard_year_say_day (g_array_index (rounds.missed, SafeguardDayNumber, i));

          g_ptr_array_add (texts,
                           g_strdup_printf ("%s (%s by %s)", duty->group,
                                            duty->is_assumed ? "assumed to be due" : "due", date));
        }
    }

  return texts;
}

void
safeguard_year_report_missed_meetings (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  g_autoptr (GPtrArray) texts = safeguard_year_list_missed_meetings (asked, 0);

  safeguard_year_report_some (lines, "Meetings not recorded as held", texts);
}

/* --- the table, and the dates to come */

static void
put_row (SafeguardListing *listing,
         const Duty *duty,
         SafeguardDayNumber due,
         const char *count,
         const char *note)
{
  safeguard_listing_put_text (listing, safeguard_clock_get_name (duty->clock));
  safeguard_listing_put_text (listing, duty->holder);
  safeguard_listing_put_text (listing, safeguard_clock_get_limit (duty->clock));
  safeguard_listing_put_day (listing, due);
  safeguard_listing_put_text (listing, note);
  safeguard_listing_put_text (listing, count);
  safeguard_listing_put_text (listing, NULL);
}

/* NULL unless the group's meetings are stored, because nothing else would show them. (transfer
 * full) */
static char *
count_meetings (const Duty *duty)
{
  return duty->group != NULL ? safeguard_clock_say_count (duty->clock, TRUE) : NULL;
}

/* Leaves out @listed, which the record's own row shows as overdue. */
static void
put_missed (const Duties *self,
            const Duty *duty,
            SafeguardDayNumber listed,
            SafeguardListing *listing)
{
  g_auto (SafeguardRounds) rounds = {0};

  count_missed (self, duty, 0, &rounds);
  if (rounds.missed != NULL)
    SAFEGUARD_ARRAY_FOREACH (SafeguardDayNumber, due, rounds.missed)
      if (*due != listed)
        put_row (listing, duty, *due, NULL, duty->is_assumed ? "May have been missed" : "Missed");
}

static void
put_recorded (const Duties *self, const Recorded *one, SafeguardListing *listing)
{
  const SafeguardYearAsked *asked = self->asked;
  const SafeguardItemParts *item = one->item;
  const Duty *duty = find_duty (self, one->id);
  const SafeguardOwners *owners = item->who != NULL
                                      ? safeguard_owner_reader_read (one->stored->owners, item->who,
                                                                     SAFEGUARD_OWNER_OWN_BUSINESS)
                                      : NULL;
  gboolean is_asked_for
      = (duty != NULL && duty->is_asked_for)
        || (safeguard_year_asks_for_partnership (asked)
            && safeguard_year_keeps (safeguard_year_match_owners (asked, owners)));

  if (!is_asked_for || (is_only_named (one) && duty != NULL && duty->is_asked_for))
    return;
  if (duty != NULL)
    put_missed (self, duty, item->due, listing);

  g_autofree char *count = duty != NULL && duty->group != NULL
                               ? count_meetings (duty)
                               : safeguard_duty_item_say_count (one->stored->result, item->clock);

  safeguard_listing_put_text (listing, item->name);
  safeguard_listing_put_text (listing,
                              safeguard_year_records_find_name (asked->records, item->who));
  safeguard_listing_put_text (listing, NULL);
  safeguard_listing_put_day (listing, item->due);
  safeguard_listing_put_text (listing, safeguard_duty_item_describe_state (item));
  safeguard_listing_put_text (listing, count);
  safeguard_year_put_place (listing, &one->stored->at);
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
      {"count", "Recorded", SAFEGUARD_COLUMN_TEXT},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new ("duties", "Duties during the year", columns);
  g_auto (Duties) all = find_duties (asked);

  SAFEGUARD_ARRAY_FOREACH (Recorded, one, all.recorded)
    put_recorded (&all, one, listing);
  SAFEGUARD_ARRAY_FOREACH (Duty, duty, all.duties)
    {
      if (!duty->is_asked_for || duty->is_dated_by_record)
        continue;

      g_autofree char *count = count_meetings (duty);

      put_missed (&all, duty, 0, listing);
      put_row (listing, duty, duty->next, count,
               duty->next == 0    ? "the documents do not set a date"
               : duty->is_assumed ? "this date is assumed, because no document sets one"
                                  : NULL);
    }

  return listing;
}

/* A record's own dates are among its tasks. */
void
safeguard_year_add_due_duties (const SafeguardYearAsked *asked, GArray *owed)
{
  g_auto (Duties) all = find_duties (asked);

  SAFEGUARD_ARRAY_FOREACH (Duty, duty, all.duties)
    if (duty->is_asked_for && !duty->is_dated_by_record && !duty->is_assumed)
      safeguard_year_add_due_step (
          owed,
          (SafeguardYearOwed){"duty", NULL,
                              g_intern_string (safeguard_clock_get_name (duty->clock)),
                              g_intern_string (duty->holder)},
          &(SafeguardYearStep){SAFEGUARD_YEAR_TIMING_DUE, duty->next});
}

SafeguardDayNumber
safeguard_year_find_duty_date (const SafeguardYearAsked *asked, const char *id)
{
  g_auto (Duties) all = find_duties (asked);
  const Duty *duty = find_duty (&all, id);

  return duty != NULL && !duty->is_assumed ? duty->next : 0;
}
