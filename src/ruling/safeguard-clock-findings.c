/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-clock-findings-private.h"

#include "safeguard-clock-holiday-end-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-event-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-gap-private.h"
#include "safeguard-list-private.h"
#include "safeguard-summary-findings-private.h"
#include "safeguard-policy-difference-private.h"
#include "safeguard-timescales-private.h"
#include "safeguard-holiday-note-private.h"

#include <string.h>

char *
safeguard_clock_name_due (SafeguardClock *clock)
{
  /* Once a range has passed, only its end is certain. */
  gboolean passed = clock->state == SAFEGUARD_CLOCK_STATE_OVERDUE
                    || clock->state == SAFEGUARD_CLOCK_STATE_MET_LATE
                    || clock->state == SAFEGUARD_CLOCK_STATE_EXPIRED;
  SafeguardMoment due = passed ? safeguard_due_to_latest (&clock->dates.due)
                               : safeguard_due_to_moment (&clock->dates.due);

  return due.day != 0 ? safeguard_moment_to_text (&due) : NULL;
}

gboolean
safeguard_clock_has_assumed_start (const SafeguardClock *clock)
{
  return clock->assumed[0] != NULL && !clock->rule->assumed;
}

char *
safeguard_clock_describe_due (SafeguardClock *clock)
{
  const SafeguardDue *range = &clock->dates.due;
  /* Another finding says that the time is not known. */
  gboolean is_whole_day = range->range != 0 && range->instant == safeguard_day_number_to_instant (range->day) && safeguard_due_to_latest (range).day == range->day;
  g_autofree char *due = is_whole_day ? safeguard_day_number_to_text (range->day) : safeguard_clock_name_due (clock);

  return due != NULL && safeguard_clock_has_assumed_start (clock)
             ? g_strconcat (due, " (assumed)", NULL)
             : g_steal_pointer (&due);
}

char *
safeguard_clock_name_latest (SafeguardClock *clock)
{
  SafeguardMoment latest = safeguard_due_to_latest (&clock->dates.due);

  return latest.day != 0 ? safeguard_moment_to_text (&latest) : NULL;
}

/* Such as "the start of Thu 12 Nov 2026". (transfer full) */
static char *
name_edge (const char *edge, SafeguardDayNumber day)
{
  g_autofree char *date = safeguard_day_number_to_text (day);

  return g_strdup_printf ("the %s of %s", edge, date);
}

static SafeguardFinding *
make_range_finding (SafeguardClock *clock, const SafeguardDue *due)
{
  SafeguardMoment first = safeguard_due_to_moment (due);
  SafeguardMoment last = safeguard_moment_from_instant (safeguard_due_get_last_instant (due));
  g_autofree char *earliest = first.instant == safeguard_day_number_to_instant (first.day) ? name_edge ("start", first.day) : safeguard_moment_to_text (&first);
  g_autofree char *latest = safeguard_due_to_latest (due).has_time ? safeguard_moment_to_text (&last) : name_edge ("end", last.day);

  return safeguard_finding_new (
      "start-time-not-known", NULL, NULL, "name", safeguard_clock_get_name (clock), "time",
      clock->started.has_time && clock->rule->paused_by != NULL ? "the time of a pause"
                                                                : "the start time",
      "earliest", earliest, "latest", latest, (char *)NULL);
}

char *
safeguard_clock_describe_range (SafeguardClock *clock, const SafeguardDue *due)
{
  g_autoptr (SafeguardFinding) finding = due->range != 0 ? make_range_finding (clock, due) : NULL;

  return finding != NULL ? g_strdup (safeguard_finding_get_message (finding)) : NULL;
}

/* "Wed 20 Nov 2019"; empty for no moment. (transfer full). */
static char *
name_moment (SafeguardMoment moment)
{
  return moment.day != 0 ? safeguard_moment_to_text (&moment) : g_strdup ("");
}

static gboolean
is_done (SafeguardClock *clock)
{
  return clock->dates.met.day != 0 && !safeguard_clock_repeats (clock)
         && safeguard_clock_get_kind (clock) == SAFEGUARD_TIMESCALE_KIND_DUTY;
}

/* A suggestion is never a duty, so it has findings of its own. */
static const char *
suggestion_code (SafeguardClock *clock)
{
  if (clock->state == SAFEGUARD_CLOCK_STATE_PAST_SUGGESTED)
    return "clock-past-suggested";
  if (safeguard_clock_is_open_suggestion (clock))
    return "clock-suggested";

  return is_done (clock) ? "clock-suggestion-done" : NULL;
}

static const char *
finding_code (SafeguardClock *clock, gboolean has_due)
{
  SafeguardMoment since;

  if (safeguard_clock_suggests (clock, clock->dates.due.day))
    return suggestion_code (clock);

  switch (safeguard_clock_get_state (clock))
    {
    case SAFEGUARD_CLOCK_STATE_OVERDUE:
      return "clock-overdue";
    case SAFEGUARD_CLOCK_STATE_MET_LATE:
      return "clock-met-late";
    case SAFEGUARD_CLOCK_STATE_MET:
      /* The real due date may have been earlier. */
      if (has_due && safeguard_clock_has_assumed_start (clock))
        return "clock-done";
      return has_due ? "clock-met" : "clock-met-no-limit";
    case SAFEGUARD_CLOCK_STATE_EXPIRED:
      return "clock-expired";
    case SAFEGUARD_CLOCK_STATE_MET_EARLY:
      return "clock-met-early";
    case SAFEGUARD_CLOCK_STATE_NOT_ASKED:
    case SAFEGUARD_CLOCK_STATE_RUNNING:
    case SAFEGUARD_CLOCK_STATE_PAST_SUGGESTED:
      break;
    case SAFEGUARD_CLOCK_STATE_NOT_STARTED:
      return "clock-waits";
    case SAFEGUARD_CLOCK_STATE_PAUSED: /* told apart, with what is left */
    case SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE:
      return NULL;
    case SAFEGUARD_CLOCK_STATE_UNDECIDED:
      return is_done (clock) && clock->dates.due.range != 0 ? "clock-met-within-range" : NULL;
    }

  if (clock->started.day == 0)
    return "clock-waits";
  if (safeguard_clock_get_paused_since (clock, &since))
    return NULL;
  /* No moment was asked for: whether it was done in time is not told, that it was done is. */
  if (is_done (clock))
    return has_due ? "clock-done" : "clock-met-no-limit";
  if (safeguard_clock_is_on_no_set_day (clock))
    return "clock-on-no-set-day";
  if (!has_due)
    return "clock-no-limit";

  if (safeguard_clock_get_kind (clock) == SAFEGUARD_TIMESCALE_KIND_EXPIRY)
    return "clock-expires";

  if (!safeguard_clock_counts_back (clock))
    return "clock-due";

  /* Nothing is counted back: the day is the one that somebody set. */
  return clock->rule->limit.unit == SAFEGUARD_UNIT_AT_ONCE
                 && clock->rule->at_latest.unit == SAFEGUARD_UNIT_NONE
             ? "clock-due-on"
             : "clock-due-before";
}

static gboolean
is_late (SafeguardClock *clock)
{
  SafeguardClockState state = safeguard_clock_get_state (clock);

  return state == SAFEGUARD_CLOCK_STATE_OVERDUE || state == SAFEGUARD_CLOCK_STATE_MET_LATE;
}

/* Before it is told that no source gives a limit: that is no reason to wait. */
static void
add_at_once (SafeguardClock *clock, GPtrArray *findings)
{
  const char *by = NULL;
  const char *act = safeguard_clock_peek_at_once (clock, &by);

  if (act == NULL)
    return;

  g_autoptr (GListModel) citations = safeguard_clock_get_citations (clock);
  g_ptr_array_add (findings,
                   safeguard_finding_new ("clock-at-once", citations, NULL, "name",
                                          safeguard_clock_get_name (clock), "do", act, NULL));
}

static void
add_clock_finding (SafeguardClock *clock, GPtrArray *findings)
{
  g_autofree char *due = safeguard_clock_describe_due (clock);
  const char *code = finding_code (clock, due != NULL);

  /* Under a limit that was, or may have been, relaxed, to be late is no breach for certain. */
  if (code == NULL || (is_late (clock) && safeguard_clock_find_relaxation (clock) != NULL))
    return;

  if (strcmp (code, "clock-no-limit") == 0)
    add_at_once (clock, findings);
  g_autofree char *met = name_moment (clock->dates.met);
  g_autofree char *from = safeguard_differences_words (safeguard_clock_get_starts (clock));
  g_autoptr (GListModel) citations = safeguard_clock_get_citations (clock);
  g_ptr_array_add (findings, safeguard_finding_new (
                                 code, citations, NULL, "name", safeguard_clock_get_name (clock),
                                 "due", due != NULL ? due : "", "met", met, "limit",
                                 safeguard_clock_get_limit (clock), "starts",
                                 safeguard_clock_get_starts (clock), "from", from, NULL));
}

static void
add_holiday_end (SafeguardClock *clock, GPtrArray *findings)
{
  g_autofree char *later = safeguard_clock_name_holiday_end (clock);

  if (later == NULL || clock->state == SAFEGUARD_CLOCK_STATE_MET
      || clock->state == SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE)
    return;

  g_autofree char *due = safeguard_clock_name_due (clock);
  g_autoptr (GListModel) citations = safeguard_clock_get_citations (clock);

  g_ptr_array_add (findings, safeguard_finding_new ("clock-may-run-on", citations, NULL, "name",
                                                    safeguard_clock_get_name (clock), "due", due,
                                                    "later", later, NULL));
}

/* The template ends the sentence. (transfer full). */
static char *
without_full_stop (const char *text)
{
  gsize length = strlen (text);

  return g_strndup (text, length > 0 && text[length - 1] == '.' ? length - 1 : length);
}

static void
add_relaxation (SafeguardClock *clock, GPtrArray *findings)
{
  const SafeguardRelaxation *relaxation = safeguard_clock_find_relaxation (clock);
  g_autofree char *due = safeguard_clock_describe_due (clock);

  if (relaxation == NULL)
    return;

  gboolean known = relaxation->until != 0;
  const char *code = is_late (clock) ? (known ? "clock-late-relaxed" : "clock-late-perhaps-relaxed")
                                     : (known ? "clock-relaxed" : "clock-perhaps-relaxed");
  g_autofree char *from = safeguard_day_number_to_text (relaxation->from);
  g_autofree char *until = known ? safeguard_day_number_to_text (relaxation->until) : NULL;
  g_autofree char *says = without_full_stop (relaxation->says);

  g_ptr_array_add (findings,
                   safeguard_finding_new (code, relaxation->citations, NULL, "name",
                                          safeguard_clock_get_name (clock), "due", due, "from",
                                          from, "says", says, known ? "until" : NULL, until, NULL));
}

static void
add_window_finding (SafeguardClock *clock, GPtrArray *findings)
{
  if (!safeguard_clock_is_before_window (clock))
    return;

  g_autofree char *met = name_moment (clock->dates.met);
  g_autofree char *opens = name_moment (safeguard_due_to_moment (&clock->dates.opens));
  g_autoptr (GListModel) citations = safeguard_clock_get_citations (clock);
  g_ptr_array_add (findings, safeguard_finding_new ("clock-before-window", citations, NULL, "name",
                                                    safeguard_clock_get_name (clock), "met", met,
                                                    "opens", opens, NULL));
}

/* Not once it is done: then its day says whether it was within the window. */
static void
add_window (SafeguardClock *clock, GPtrArray *findings)
{
  if (clock->dates.opens.day == 0 || clock->dates.met.day != 0)
    return;

  g_autofree char *day = name_moment (safeguard_due_to_moment (&clock->dates.opens));
  g_autoptr (GListModel) citations = safeguard_clock_get_citations (clock);
  g_ptr_array_add (findings,
                   safeguard_finding_new ("clock-window", citations, NULL, "name",
                                          safeguard_clock_get_name (clock), "opens", day, NULL));
}

static void
add_fallen (SafeguardClock *clock, GPtrArray *findings)
{
  SafeguardEvent *event = safeguard_clock_find_fallen (clock);

  if (event == NULL)
    return;

  g_autofree char *when = name_moment (*safeguard_event_peek_moment (event));
  g_autoptr (GListModel) citations = safeguard_clock_get_citations (clock);
  g_ptr_array_add (findings, safeguard_finding_new ("clock-fell-away", citations, NULL, "name",
                                                    safeguard_clock_get_name (clock), "event",
                                                    safeguard_event_get_event_type (event), "when",
                                                    when, NULL));
}

/* It is counted from its start: no source says that it begins anew. */
static void
add_standing_again (SafeguardClock *clock, GPtrArray *findings)
{
  SafeguardEvent *fallen;
  SafeguardEvent *event = safeguard_clock_find_standing_again (clock, &fallen);

  if (event == NULL)
    return;

  g_autofree char *when = name_moment (*safeguard_event_peek_moment (event));
  g_autofree char *before = name_moment (*safeguard_event_peek_moment (fallen));
  SafeguardEvent *source = safeguard_event_peek_source (event);
  g_autoptr (GListModel) citations = safeguard_clock_get_citations (clock);
  g_ptr_array_add (findings, safeguard_finding_new (
                                 "clock-stands-again", citations, NULL, "name",
                                 safeguard_clock_get_name (clock), "event",
                                 safeguard_event_get_event_type (source != NULL ? source : event),
                                 "when", when, "fallen", safeguard_event_get_event_type (fallen),
                                 "fallen-when", before, NULL));
}

static void
add_pause (SafeguardClock *clock, GPtrArray *findings)
{
  SafeguardMoment since;

  if (!safeguard_clock_get_paused_since (clock, &since))
    return;

  g_autofree char *when = safeguard_moment_to_text (&since);
  g_autoptr (GListModel) citations = safeguard_clock_get_citations (clock);
  g_ptr_array_add (findings,
                   safeguard_finding_new ("clock-paused", citations, NULL, "name",
                                          safeguard_clock_get_name (clock), "since", when, "limit",
                                          safeguard_clock_get_limit (clock), NULL));
}

/* Once for all the clocks that run on. */
static void
add_vain_pause (GListModel *clocks, GPtrArray *findings)
{
  GPtrArray *sources = g_ptr_array_new ();
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  SafeguardMoment first = SAFEGUARD_MOMENT_NONE, when;

  for (guint i = 0; i < g_list_model_get_n_items (clocks); i++)
    {
      SafeguardClock *clock = safeguard_list_peek (clocks, i);

      if (!safeguard_clock_find_vain_pause (clock, &when))
        continue;
      g_autoptr (GListModel) citations = safeguard_clock_get_citations (clock);

      for (guint j = 0; j < g_list_model_get_n_items (citations); j++)
        g_ptr_array_add (sources, g_list_model_get_item (citations, j));
      g_strv_builder_add (builder, safeguard_clock_get_name (clock));
      if (first.day == 0 || safeguard_moment_compare (&when, &first) < 0)
        first = when;
    }

  g_auto (GStrv) names = g_strv_builder_end (builder);
  g_autofree char *joined = g_strjoinv (", ", names);
  g_autofree char *text = first.day != 0 ? safeguard_moment_to_text (&first) : NULL;
  g_autoptr (GListModel) citations = safeguard_list_new_take (SAFEGUARD_TYPE_CITATION, sources);
  if (text != NULL)
    g_ptr_array_add (findings, safeguard_finding_new ("pause-without-authority", citations, NULL,
                                                      "when", text, "names", joined, NULL));
}

/* The sources give more than one start, and the dates differ: both are shown, the area's own binds.
 */
static void
add_reading_findings (SafeguardClock *clock, GPtrArray *findings)
{
  g_autoptr (GListModel) readings = safeguard_clock_get_readings (clock);
  SafeguardMoment own = safeguard_due_to_moment (&clock->dates.due);

  for (guint i = 0; i < g_list_model_get_n_items (readings); i++)
    {
      SafeguardClock *reading = safeguard_list_peek (readings, i);
      SafeguardMoment other = safeguard_due_to_moment (&reading->dates.due);

      if (own.day == 0 || other.day == 0
          || (own.has_time == other.has_time && safeguard_moment_compare (&own, &other) == 0))
        continue;

      g_autofree char *due = safeguard_moment_to_text (&other);
      g_autoptr (GListModel) citations = safeguard_clock_get_citations (reading);
      g_ptr_array_add (findings, safeguard_finding_new ("readings-differ", citations, NULL, "name",
                                                        safeguard_clock_get_name (clock), "reading",
                                                        safeguard_clock_get_reading (reading),
                                                        "due", due, NULL));
    }
}

/* The pack's remark on the limit: from what it is counted, when it was relaxed. It is the project's
 * own, so no document is cited for it. */
static void
add_note (SafeguardClock *clock, GPtrArray *findings)
{
  const char *note = safeguard_clock_peek_note (clock);
  g_autofree char *text = note != NULL ? without_full_stop (note) : NULL;

  if (text != NULL)
    g_ptr_array_add (findings,
                     safeguard_finding_new ("clock-note", NULL, NULL, "name",
                                            safeguard_clock_get_name (clock), "note", text, NULL));
}

/* A local limit may be tighter than the one of any layer below; where it is looser, somebody should
 * know. */
static void
add_looser_findings (SafeguardClock *clock, GPtrArray *findings)
{
  SafeguardDayNumber own = clock->dates.due.day;
  g_autofree char *own_text = safeguard_clock_name_due (clock);
  g_autoptr (SafeguardClock) below = safeguard_clock_get_overridden (clock);

  while (own != 0 && below != NULL)
    {
      SafeguardDayNumber other = below->dates.due.day;
      g_autofree char *other_text = safeguard_clock_name_due (below);
      g_autoptr (GListModel) citations = safeguard_clock_get_citations (below);
      SafeguardClock *next = safeguard_clock_get_overridden (below);

      if (other != 0 && own > other)
        g_ptr_array_add (findings,
                         safeguard_finding_new ("looser-than-overridden", citations, NULL, "name",
                                                safeguard_clock_get_name (clock), "due", own_text,
                                                "edition", safeguard_clock_get_edition (below),
                                                "other", other_text, NULL));
      g_object_unref (below);
      below = next;
    }
}

static void
add_national_finding (SafeguardClock *clock, GPtrArray *findings)
{
  if (clock->local == NULL || clock->state == SAFEGUARD_CLOCK_STATE_NOT_APPLICABLE)
    return;

  g_autofree char *from = safeguard_differences_words (clock->local->starts_text);

  g_ptr_array_add (findings,
                   safeguard_finding_new ("national-timescale-counts", clock->rule->citations, NULL,
                                          "name", safeguard_clock_get_name (clock), "limit",
                                          clock->local->limit_text, "from", from, (char *)NULL));
}

SafeguardFinding *
safeguard_finding_new_early (const char *timescale,
                             SafeguardEvent *event,
                             const SafeguardMoment *start)
{
  g_autofree char *early
      = g_strdup_printf ("%s is recorded on %s", safeguard_event_get_event_type (event),
                         safeguard_event_get_when_text (event));
  g_autofree char *began = safeguard_moment_to_iso (start);
  g_autofree char *when = safeguard_moment_to_text (safeguard_event_peek_moment (event));
  g_autofree char *since = safeguard_moment_to_text (start);

  return safeguard_finding_new ("event-before-start", NULL, NULL, "name", timescale, "event", early,
                                "started", began, "when", when, "since", since, NULL);
}

static void
add_early_finding (SafeguardClock *clock, GPtrArray *findings)
{
  SafeguardMoment start;
  SafeguardEvent *event = safeguard_clock_find_early (clock, &start);

  if (event != NULL)
    g_ptr_array_add (findings,
                     safeguard_finding_new_early (safeguard_clock_get_name (clock), event, &start));
}

static void
add_doubts (SafeguardClock *clock, GPtrArray *findings)
{
  g_autofree char *due = safeguard_clock_name_due (clock);
  const char *name = safeguard_clock_get_name (clock);
  g_autofree char *holidays = safeguard_clock_describe_horizon (clock);

  if (due != NULL && holidays != NULL)
    g_ptr_array_add (findings, safeguard_finding_new ("rests-on-rules-alone", NULL, NULL, "due",
                                                      due, "clock", name, "note", holidays, NULL));
  if (clock->dates.due.range != 0)
    g_ptr_array_add (findings, make_range_finding (clock, &clock->dates.due));
  safeguard_clock_add_assumed_start (clock, findings);
  if (safeguard_clock_is_start_doubled (clock))
    g_ptr_array_add (findings,
                     safeguard_finding_new ("doubled-hour", NULL, NULL, "name", name, NULL));
}

void
safeguard_clock_add_assumed_start (SafeguardClock *clock, GPtrArray *findings)
{
  if (clock->dates.due.day != 0 && clock->rule->after_hours >= 0 && !clock->started.has_time
      && !clock->dates.due.has_time && clock->dates.due.from == clock->started.day
      && clock->state != SAFEGUARD_CLOCK_STATE_MET)
    g_ptr_array_add (findings,
                     safeguard_finding_new ("start-assumed-within-hours", NULL, NULL, "name",
                                            safeguard_clock_get_name (clock), NULL));
}

void
safeguard_clocks_add_findings (GListModel *clocks, GPtrArray *findings)
{
  guint n = g_list_model_get_n_items (clocks);

  for (guint i = 0; i < n; i++)
    {
      SafeguardClock *clock = safeguard_list_peek (clocks, i);

      add_clock_finding (clock, findings);
      add_holiday_end (clock, findings);
      add_relaxation (clock, findings);
      add_fallen (clock, findings);
      add_standing_again (clock, findings);
      add_window_finding (clock, findings);
      add_window (clock, findings);
      add_pause (clock, findings);
      add_reading_findings (clock, findings);
      add_looser_findings (clock, findings);
      add_national_finding (clock, findings);
      add_note (clock, findings);
      add_early_finding (clock, findings);
      add_doubts (clock, findings);
    }
  add_vain_pause (clocks, findings);
}

/* Whether what was late was late in earnest hangs on a day that nobody knows. */
static void
add_relaxation_gap (SafeguardClock *clock, GPtrArray *out)
{
  const SafeguardRelaxation *relaxation = safeguard_clock_find_relaxation (clock);
  GPtrArray *readings;

  if (relaxation == NULL || relaxation->until != 0 || !is_late (clock)
      || safeguard_gaps_are_told (out, relaxation->id))
    return;

  readings = g_ptr_array_new ();
  g_ptr_array_add (readings, safeguard_reading_new ("relaxed", "no breach"));
  g_ptr_array_add (readings, safeguard_reading_new ("not-relaxed", "late"));
  g_ptr_array_add (out,
                   safeguard_gap_new (relaxation->id, relaxation->says,
                                      safeguard_list_new_take (SAFEGUARD_TYPE_READING, readings),
                                      relaxation->citations));
}

/* What each reading of the start or the limit would make of it. */
static GListModel *
due_days (SafeguardClock *clock, char *const *answers)
{
  GPtrArray *items = g_ptr_array_new ();
  g_autoptr (GListModel) readings = safeguard_clock_get_readings (clock);

  for (guint i = 0; answers != NULL && answers[i] != NULL; i++)
    {
      const char *due = NULL;

      for (guint j = 0; due == NULL && j < g_list_model_get_n_items (readings); j++)
        {
          SafeguardClock *reading = safeguard_list_peek (readings, j);

          if (g_strcmp0 (safeguard_clock_get_reading (reading), answers[i]) == 0)
            due = safeguard_clock_get_due_text (reading);
        }
      g_ptr_array_add (items, safeguard_reading_new (answers[i], due != NULL ? due : "possible"));
    }

  return safeguard_list_new_take (SAFEGUARD_TYPE_READING, items);
}

static void
add_declared_gaps (SafeguardClock *clock, const GPtrArray *gaps, GPtrArray *out)
{
  g_autofree char *where = g_strconcat ("timescales/", safeguard_clock_get_id (clock), NULL);
  const char *named = safeguard_node_say (clock->rule->node, "gap");

  for (guint i = 0; i < gaps->len; i++)
    {
      const SafeguardDeclaredGap *gap = g_ptr_array_index (gaps, i);

      if ((g_strcmp0 (gap->where, where) == 0 || g_strcmp0 (gap->id, named) == 0)
          && !safeguard_gaps_are_told (out, gap->id))
        g_ptr_array_add (out, safeguard_gap_new (gap->id, gap->says,
                                                 due_days (clock, gap->could_be), gap->citations));
    }
}

void
safeguard_clocks_add_undecided (SafeguardLayers *layers, GListModel *clocks, GPtrArray *out)
{
  /* Those who compiled the rooms complained of them. */
  g_autoptr (SafeguardIssueLog) unheard = safeguard_issue_log_new (FALSE);
  const GPtrArray *gaps = safeguard_gaps_list (safeguard_gaps_compile (layers, unheard));

  for (guint i = 0; i < g_list_model_get_n_items (clocks); i++)
    {
      SafeguardClock *clock = safeguard_list_peek (clocks, i);

      add_relaxation_gap (clock, out);
      add_declared_gaps (clock, gaps, out);
    }
}
