/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-review-returns-private.h"

#include <string.h>

#include "safeguard-clock-private.h"
#include "safeguard-ids-private.h"
#include "safeguard-join-private.h"
#include "safeguard-organisation-private.h"
#include "safeguard-summary-notices-private.h"

/* The checklist and the table have the rest. */
#define MAX_NAMES_SHOWN 12
#define MAX_DATES_SHOWN 4

/* The model leaves this many working days between the returns and the end of the review. It is
 * also suggested for incidents from before the model, which have no timescale for returns. */
#define DAYS_AFTER_RETURNS 5

/* --- dates */

SafeguardClock *
safeguard_review_find_clock (SafeguardProceedingRuling *self, const char *id)
{
  for (guint i = 0; i < self->clocks.clocks->len; i++)
    {
      SafeguardClock *clock = self->clocks.clocks->pdata[i];

      if (clock->dates.due.day != 0 && safeguard_id_equal (clock->rule->id, id))
        return clock;
    }

  return NULL;
}

/* Returns 0 if the date is outside the calendar. */
static SafeguardDayNumber
add_working_days (SafeguardProceedingRuling *self, SafeguardDayNumber day, int n)
{
  SafeguardCounting counting
      = {safeguard_timescales_peek_calendar (safeguard_procedure_peek_timescales (self->procedure)),
         SAFEGUARD_EXCLUDES_STATUTORY, FALSE};
  SafeguardDayNumber found;

  return safeguard_counting_add (&counting, day, n, &found, NULL) ? found : 0;
}

SafeguardReturnDate
safeguard_review_get_default_date (SafeguardProceedingRuling *self, SafeguardDayNumber asked)
{
  SafeguardClock *returns = safeguard_review_find_clock (self, SAFEGUARD_CLOCK_AGENCY_RETURNS);
  SafeguardClock *review = safeguard_review_find_clock (self, SAFEGUARD_CLOCK_RAPID_REVIEW);
  SafeguardReturnDate date = {0, TRUE};

  if (returns != NULL)
    date = (SafeguardReturnDate){returns->dates.due.day,
                                 !safeguard_clock_binds_by (returns, returns->dates.due.day)};
  else if (review != NULL)
    date.day = add_working_days (self, review->dates.due.day, -DAYS_AFTER_RETURNS);
  /* The rapid review's timetable does not apply to a request that is made after it was sent. */
  if (review != NULL && review->dates.met.day != 0 && review->dates.met.day < asked)
    date.day = 0;
  if (date.day == 0)
    return date;
  /* An agency cannot be late before it has been asked. */
  if (date.day < asked)
    date = (SafeguardReturnDate){add_working_days (self, asked, 1), TRUE};
  if (review != NULL && asked <= review->dates.due.day)
    date.day = MIN (date.day, review->dates.due.day);

  return date;
}

SafeguardReturnDate
safeguard_review_get_return_date (SafeguardProceedingRuling *self, const SafeguardAgency *agency)
{
  if (agency->due != 0 || agency->n_asked == 0)
    return (SafeguardReturnDate){agency->due, FALSE};

  return safeguard_review_get_default_date (self, agency->asked);
}

static gboolean
is_ahead (SafeguardClock *clock, SafeguardDayNumber today)
{
  return clock != NULL && clock->dates.due.day >= today
         && (safeguard_summary_is_owed (clock) || safeguard_clock_is_open_suggestion (clock));
}

/* --- the missing returns */

#define ENDED_KEY "safeguard-ended-requests"

void
safeguard_review_end_request (SafeguardProceedingRuling *self, const SafeguardAgency *agency)
{
  GHashTable *ended = g_object_get_data (G_OBJECT (self), ENDED_KEY);

  if (ended == NULL)
    {
      ended = g_hash_table_new (NULL, NULL);
      g_object_set_data_full (G_OBJECT (self), ENDED_KEY, ended,
                              (GDestroyNotify)g_hash_table_unref);
    }
  g_hash_table_add (ended, (gpointer)agency);
}

/* A missing return, with all that decides what is said about it. */
typedef struct
{
  const SafeguardAgency *agency;
  gboolean has_ended; /* its request is no longer a task, so the rest are not set */
  SafeguardReturnDate date;
  gboolean has_passed;
  gboolean is_too_late;        /* for the review or its meeting */
  SafeguardDayNumber reminded; /* 0 unless the date has passed */
} Missing;

/* (transfer full): of Missing, in the order of the requests */
static GArray *
list_missing (SafeguardProceedingRuling *self)
{
  SafeguardDayNumber today = SAFEGUARD_RULING (self)->at.day;
  SafeguardClock *review = safeguard_review_find_clock (self, SAFEGUARD_CLOCK_RAPID_REVIEW);
  SafeguardClock *meeting = safeguard_review_find_clock (self, SAFEGUARD_CLOCK_PANEL_MEETING);
  GHashTable *ended = g_object_get_data (G_OBJECT (self), ENDED_KEY);
  GArray *all = g_array_new (FALSE, FALSE, sizeof (Missing));

  for (guint i = 0; i < self->returns->agencies->len; i++)
    {
      Missing one = {.agency = self->returns->agencies->pdata[i]};

      if (!safeguard_agency_is_missing (one.agency))
        continue;
      one.has_ended = ended != NULL && g_hash_table_contains (ended, one.agency);
      if (one.has_ended)
        {
          g_array_append_val (all, one);
          continue;
        }
      one.date = safeguard_review_get_return_date (self, one.agency);
      one.has_passed = one.date.day != 0 && one.date.day < today;
      one.is_too_late = (is_ahead (review, today) && one.date.day >= review->dates.due.day)
                        || (is_ahead (meeting, today) && one.date.day > meeting->dates.due.day);
      one.reminded = one.has_passed ? one.agency->reminded : 0;
      g_array_append_val (all, one);
    }

  return all;
}

static gboolean
is_overdue (const Missing *self)
{
  return self->has_passed && !self->date.is_suggested;
}

gboolean
safeguard_review_has_overdue_return (SafeguardProceedingRuling *self)
{
  g_autoptr (GArray) missing = list_missing (self);

  for (guint i = 0; i < missing->len; i++)
    if (is_overdue (&g_array_index (missing, Missing, i)))
      return TRUE;

  return FALSE;
}

/* "the school, the GP and Elm Academy". (transfer full) */
static char *
list_names (const Missing *missing, guint n)
{
  GString *text = g_string_new (NULL);
  guint n_shown = n > MAX_NAMES_SHOWN ? MAX_NAMES_SHOWN - 1 : n;

  for (guint i = 0; i < n_shown; i++)
    {
      const SafeguardAgency *agency = missing[i].agency;

      safeguard_join_append (text, i, i + 1 == n, agency->name);
      if (agency->n_asked > agency->n_received + 1)
        g_string_append_printf (text, " (%u returns)", agency->n_asked - agency->n_received);
    }
  if (n_shown < n)
    g_string_append_printf (text, " and %u others", n - n_shown);

  return g_string_free (text, FALSE);
}

/* The earliest date first. Returns that compare as equal share a sentence. */
static int
compare_missing (gconstpointer a, gconstpointer b)
{
  const Missing *one = a, *other = b;

  if (one->date.day != other->date.day)
    {
      /* A return with no date comes last. */
      if (one->date.day == 0)
        return 1;
      if (other->date.day == 0)
        return -1;

      return one->date.day < other->date.day ? -1 : 1;
    }
  if (one->date.is_suggested != other->date.is_suggested)
    return one->date.is_suggested ? 1 : -1;

  return (one->reminded > other->reminded) - (one->reminded < other->reminded);
}

static void
append_chase (GString *text, const Missing *first, const char *who, SafeguardDayNumber today)
{
  g_autofree char *day = safeguard_day_number_to_text (first->date.day);
  g_autofree char *why = first->date.is_suggested
                             ? g_strdup_printf ("the suggested date, %s, has passed", day)
                             : g_strdup_printf ("overdue since %s", day);

  if (first->reminded == today)
    {
      g_string_append_printf (text, " You reminded %s today (%s).", who, why);
      return;
    }
  g_string_append_printf (text, " Chase %s%s (%s", who, is_overdue (first) ? " today" : "", why);
  if (first->reminded != 0)
    {
      g_autofree char *reminded = safeguard_day_number_to_text (first->reminded);

      g_string_append_printf (text, "; last reminded on %s", reminded);
    }
  g_string_append (text, ").");
}

/* Says what to do about the @n returns from @first. If they are @all the missing ones, the text has
 * just named them. */
static void
append_advice (GString *text, const Missing *first, guint n, gboolean all, SafeguardDayNumber today)
{
  g_autofree char *names = list_names (first, n);
  g_autofree char *day
      = first->date.day != 0 ? safeguard_day_number_to_text (first->date.day) : NULL;
  const char *whose = first->date.is_suggested ? " (a suggested date)" : "";
  gboolean is_one = n == 1 && first->agency->n_asked == first->agency->n_received + 1;

  if (day == NULL)
    g_string_append_printf (text, " Agree a date with %s.", names);
  else if (first->has_passed)
    append_chase (text, first, all && n > 1 ? "them" : names, today);
  else if (first->is_too_late)
    g_string_append_printf (text, " The date for %s is %s%s.",
                            !all     ? names
                            : is_one ? "it"
                                     : "them",
                            day, whose);
  else if (all)
    g_string_append_printf (text, " Ask for %s by %s%s.", is_one ? "it" : "them", day, whose);
  else
    g_string_append_printf (text, " Ask %s to reply by %s%s.", names, day, whose);
}

void
safeguard_review_append_missing (SafeguardProceedingRuling *self, GString *text)
{
  const SafeguardReturns *returns = self->returns;
  g_autoptr (GArray) missing = list_missing (self);
  const Missing *all = &g_array_index (missing, Missing, 0);
  g_autofree char *names = list_names (all, missing->len);

  if (returns->asked->len == 1)
    g_string_append_printf (text, "The return from %s is missing.", names);
  else
    g_string_append_printf (text, "%u of %u returns %s missing: %s.", returns->missing->len,
                            returns->asked->len, returns->missing->len == 1 ? "is" : "are", names);

  guint n_named = missing->len;

  for (guint i = missing->len; i-- > 0;)
    if (all[i].has_ended)
      g_array_remove_index (missing, i);
  g_array_sort (missing, compare_missing);
  for (guint start = 0, end = 0, n_dates = 0; start < missing->len; start = end)
    {
      if (++n_dates > MAX_DATES_SHOWN)
        {
          g_string_append (text, " The checklist has the dates for the others.");
          break;
        }
      while (end < missing->len && compare_missing (&all[start], &all[end]) == 0)
        end++;
      append_advice (text, &all[start], end - start, end - start == n_named,
                     SAFEGUARD_RULING (self)->at.day);
    }
}

/* --- warnings */

static void
take_notice (SafeguardSummaryParts *out, char *notice)
{
  safeguard_summary_add_notice (out, notice);
  g_free (notice);
}

static void
warn_uncounted (SafeguardProceedingRuling *self, SafeguardSummaryParts *out)
{
  const SafeguardReturns *returns = self->returns;
  g_autoptr (GArray) unasked = g_array_new (FALSE, FALSE, sizeof (Missing));

  for (guint i = 0; i < returns->agencies->len; i++)
    {
      Missing one = {.agency = returns->agencies->pdata[i]};

      if (one.agency->n_asked == 0)
        g_array_append_val (unasked, one);
    }
  if (unasked->len > 0)
    {
      g_autofree char *names = list_names (&g_array_index (unasked, Missing, 0), unasked->len);
      const char *meant
          = safeguard_organisation_find_typo (g_array_index (unasked, Missing, 0).agency->who,
                                              safeguard_procedure_peek_actors (self->procedure));
      g_autofree char *question
          = meant != NULL ? g_strdup_printf ("Did you mean '%s'? ", meant) : g_strdup ("");

      take_notice (out,
                   g_strdup_printf ("The %s from %s %s not match a request. %sIf you asked under "
                                    "another name, use the same name in both entries, or add it to "
                                    "'also' in your overlay. A return "
                                    "cannot answer a later request.",
                                    unasked->len == 1 ? "return" : "returns", names,
                                    unasked->len == 1 ? "is kept, but does" : "are kept, but do",
                                    question));
    }
  if (returns->n_unnamed > 0)
    safeguard_summary_take_entry_notice (
        out, g_strdup_printf ("%u %s not counted. Give the agency that sent each return in 'by'.",
                              returns->n_unnamed,
                              returns->n_unnamed == 1 ? "return is" : "returns are"));
  if (returns->n_stray_reminders > 0)
    safeguard_summary_add_entry_notice (out,
                                        "A reminder names an agency that does not match a request. "
                                        "Use the same name in both entries.");
  if (returns->n_unread_dates > 0)
    safeguard_summary_add_entry_notice (
        out, "The 'due' of a request for information is not a date, so it "
             "is not used. Correct that entry.");
}

/* Warns about the returns in @missing that are due on or after @first, and removes them. */
static void
warn_too_late (GArray *missing,
               SafeguardDayNumber first,
               const char *step,
               SafeguardClock *clock,
               SafeguardSummaryParts *out)
{
  guint n_in_time = missing->len;

  while (n_in_time > 0 && g_array_index (missing, Missing, n_in_time - 1).date.day >= first)
    n_in_time--;
  if (n_in_time == missing->len)
    return;

  guint n = missing->len - n_in_time;
  g_autofree char *names = list_names (&g_array_index (missing, Missing, n_in_time), n);
  g_autofree char *day = safeguard_day_number_to_text (clock->dates.due.day);

  take_notice (
      out, g_strdup_printf ("The %s from %s may come too late for %s, which is %s %s. Ask "
                            "for %s sooner.",
                            n == 1 ? "return" : "returns", names, step,
                            safeguard_clock_is_open_suggestion (clock) ? "suggested by" : "due on",
                            day, n == 1 ? "it" : "them"));
  g_array_set_size (missing, n_in_time);
}

void
safeguard_review_tell_returns (SafeguardProceedingRuling *self, SafeguardSummaryParts *out)
{
  SafeguardDayNumber today = SAFEGUARD_RULING (self)->at.day;
  SafeguardClock *review = safeguard_review_find_clock (self, SAFEGUARD_CLOCK_RAPID_REVIEW);
  SafeguardClock *meeting = safeguard_review_find_clock (self, SAFEGUARD_CLOCK_PANEL_MEETING);
  g_autoptr (GArray) missing = list_missing (self);
  g_autoptr (GArray) dated = g_array_new (FALSE, FALSE, sizeof (Missing));
  gboolean has_own = FALSE;

  warn_uncounted (self, out);
  for (guint i = 0; i < missing->len; i++)
    {
      const Missing *one = &g_array_index (missing, Missing, i);

      has_own |= one->agency->due != 0 && !one->has_ended;
      if (is_overdue (one) && one->reminded != today)
        out->urgency = MAX (out->urgency, SAFEGUARD_URGENCY_TODAY);
      if (one->date.day != 0)
        g_array_append_vals (dated, one, 1);
    }
  g_array_sort (dated, compare_missing);
  if (is_ahead (review, today))
    warn_too_late (dated, review->dates.due.day, "the rapid review", review, out);
  if (is_ahead (meeting, today))
    warn_too_late (dated, meeting->dates.due.day + 1, "the panel meeting", meeting, out);
  if (has_own)
    safeguard_summary_add_to_rule (out, "A date that you gave an agency is a due date.");
}
