/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Notices about the events of a procedure that had no effect. */
#include "safeguard-acts-private.h"
#include "safeguard-stored-note-private.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-list-private.h"
#include "safeguard-summary-notices-private.h"

static const struct
{
  SafeguardRemarkKind kind;
  const char *because;
  const char *brief; /* for a list. NULL if the reason is always given in full */
} reasons[] = {
    {SAFEGUARD_REMARK_ALREADY_ENDED,
     "an entry with a later date ended the risk. If a child is at risk now, use today's date",
     NULL},
    {SAFEGUARD_REMARK_NOTHING_TO_END, "there was no matching event to end", "nothing to end"},
    {SAFEGUARD_REMARK_AFTER_CLOSURE, "the record was already closed", "after closure"},
    {SAFEGUARD_REMARK_REPEATED, "only the earliest one counts. To change that one, correct it",
     "repeated"},
    {SAFEGUARD_REMARK_NOT_PROVIDED, "this process has no such step", "not in this process"},
    {SAFEGUARD_REMARK_NOWHERE_TO_GO, "there is no further stage", "no further stage"},
    {SAFEGUARD_REMARK_NO_MOVE, "that stage had already been reached", "stage already reached"},
    {SAFEGUARD_REMARK_BEFORE_START, "the disagreement had not been raised yet. Check the dates",
     "before it was raised"},
};

/* These findings already say that an event had no effect. */
static const char *const findings[] = {"pause-without-authority", "pause-of-nothing", NULL};

/* A duty can be met, ended or restored by a repeat, or after closure. */
static gboolean
changes_timescale (SafeguardResult *result, const SafeguardRemark *remark, const char *id)
{
  g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (SAFEGUARD_RULING (result));

  for (guint i = 0; i < g_list_model_get_n_items (clocks); i++)
    {
      const SafeguardClock *clock = safeguard_list_peek (clocks, i);
      SafeguardEvent *fallen = NULL;
      SafeguardEvent *again = safeguard_clock_find_standing_again (clock, &fallen);
      SafeguardEvent *last = again != NULL ? again : safeguard_clock_find_fallen (clock);
      SafeguardMoment first;

      if (clock->circumstances == NULL || clock->rule->proposed
          || !safeguard_circumstances_find_recorded (clock->circumstances, id, FALSE, &first)
          || (remark->kind == SAFEGUARD_REMARK_REPEATED && first.day == remark->when.day))
        continue;
      if (last != NULL && g_str_equal (safeguard_event_get_event_type (last), id)
          && safeguard_event_peek_moment (last)->day >= remark->when.day)
        return TRUE;
      if ((clock->dates.met.day == remark->when.day
           && g_strv_contains ((const char *const *)clock->rule->met_by, id))
          || (clock->started.day == remark->when.day && clock->rule->start.events != NULL
              && g_strv_contains ((const char *const *)clock->rule->start.events, id)))
        return TRUE;
    }

  return FALSE;
}

static gboolean
has_effect (SafeguardResult *result, const SafeguardRemark *remark, const SafeguardActRule *act)
{
  /* It may be the answer to words that suggested danger. */
  if (remark->kind == SAFEGUARD_REMARK_NOTHING_TO_END)
    return (act->role == SAFEGUARD_ACT_RISK_ENDS
            || g_str_equal (act->id, SAFEGUARD_EVENT_AT_RISK_ENDED))
           && safeguard_text_danger_is_described (&result->context);

  return safeguard_result_get_review (result) != NULL
         && changes_timescale (result, remark, act->id);
}

/* An import is replayed as the act that begins its stage, but the user never entered that act. */
static const char *
name_as_entered (SafeguardResult *result, const SafeguardActRule *act, SafeguardDayNumber day)
{
  const GPtrArray *versions = safeguard_history_get_versions (result->context.history);

  for (guint i = 0; i < versions->len; i++)
    {
      if (!safeguard_event_is_of_type (versions->pdata[i], SAFEGUARD_EVENT_IMPORTED))
        continue;

      SafeguardEvent *replayed = safeguard_history_find (
          result->context.history, safeguard_event_get_id (versions->pdata[i]));

      if (replayed != NULL && safeguard_event_is_of_type (replayed, act->id)
          && safeguard_event_peek_moment (replayed)->day == day)
        return SAFEGUARD_EVENT_IMPORTED;
    }

  return act->name;
}

/* (transfer full) */
static char *
explain (const char *name, const char *date, guint n, const char *because)
{
  g_autofree char *others = n > 1 ? g_strdup_printf (" The same applies to %u other %s.", n - 1,
                                                     n == 2 ? "event" : "events")
                                  : g_strdup ("");

  return g_strdup_printf ("The event '%s' on %s has no effect, because %s.%s", name, date, because,
                          others);
}

static void
add_findings (SafeguardResult *result, gboolean takes_new_date, SafeguardSummaryParts *parts)
{
  g_autoptr (GListModel) all = safeguard_ruling_get_findings (SAFEGUARD_RULING (result));
  gboolean can_redate = takes_new_date && !safeguard_area_is_for_handle (result->context.area);

  for (const char *const *code = findings; *code != NULL; code++)
    for (guint i = 0; i < g_list_model_get_n_items (all); i++)
      if (g_str_equal (safeguard_finding_get_code (safeguard_list_peek (all, i)), *code))
        {
          g_autofree char *notice = g_strconcat (
              safeguard_finding_get_message (safeguard_list_peek (all, i)),
              can_redate ? " If a later date has been agreed, record the new due date." : NULL,
              NULL);

          safeguard_summary_add_notice (parts, notice);
          break;
        }
}

void
safeguard_unused_acts_summarise (SafeguardResult *result,
                                 const char *const *used,
                                 SafeguardSummaryParts *parts)
{
  const SafeguardProceedingRuling *ruling = safeguard_result_find_part (
      result, safeguard_result_get_dispute (result) != NULL ? SAFEGUARD_TYPE_DISPUTE_RULING
              : result->kind == &safeguard_kind_process     ? SAFEGUARD_TYPE_WORKSTREAM_RULING
                                                            : SAFEGUARD_TYPE_REVIEW_RULING);
  g_autoptr (GString) list = g_string_new (NULL);
  g_autofree char *notice = NULL;
  guint total = 0;

  if (ruling == NULL)
    return;
  for (guint i = 0; i < G_N_ELEMENTS (reasons); i++)
    {
      const SafeguardRemark *last = NULL;
      guint n = 0;

      for (guint j = 0; j < ruling->progress->remarks->len; j++)
        {
          const SafeguardRemark *remark
              = &g_array_index (ruling->progress->remarks, SafeguardRemark, j);
          const SafeguardActRule *act
              = safeguard_procedure_get_act (ruling->procedure, remark->act);

          if (remark->kind != reasons[i].kind || g_strv_contains (used, act->id)
              || has_effect (result, remark, act))
            continue;
          last = remark;
          n += remark->times;
        }
      if (last == NULL)
        continue;

      g_autofree char *date = safeguard_day_number_to_text (last->when.day);
      const SafeguardActRule *act = safeguard_procedure_get_act (ruling->procedure, last->act);
      const char *name = name_as_entered (result, act, last->when.day);
      g_autofree char *full = explain (name, date, n,
                                       act->role == SAFEGUARD_ACT_REOPENS && n == 1
                                           ? "the record was not closed at the time"
                                           : reasons[i].because);

      /* A report of risk was set aside, so a picture must show this too. */
      if (reasons[i].brief == NULL)
        {
          safeguard_summary_add_notice (parts, full);
          continue;
        }
      g_string_append_printf (list, "%s'%s' on %s", total > 0 ? "; " : "", name, date);
      if (n > 1)
        g_string_append_printf (list, " and %u more", n - 1);
      g_string_append_printf (list, " (%s)",
                              act->role == SAFEGUARD_ACT_REOPENS && n == 1 ? "before closure"
                                                                           : reasons[i].brief);
      total += n;
      g_free (notice);
      notice = total == n ? g_steal_pointer (&full)
                          : g_strdup_printf ("%u events have no effect: %s.", total, list->str);
    }
  safeguard_summary_add_entry_notice (parts, notice);

  int redated = safeguard_procedure_find_act (ruling->procedure, "redated", NULL);

  /* The other kinds have steps that take a new date, and give their own notice. */
  if (result->kind == &safeguard_kind_process && redated != SAFEGUARD_NO_ACT
      && ruling->progress->counts[redated] > 0)
    safeguard_summary_add_entry_notice (parts, "The event 'redated' has no effect on due dates.");
  if (ruling->progress->pauses->len > 0)
    add_findings (result, result->kind != &safeguard_kind_process && redated != SAFEGUARD_NO_ACT,
                  parts);
}
