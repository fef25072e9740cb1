/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The position of stored dispute records on a date. Unlike a row of a sheet, a record has the date
 * of every stage. */
#include "safeguard-year-area-records-private.h"

#include "area/safeguard-plan-private.h"
#include "kinds/dispute/safeguard-kind-dispute-private.h"
#include "safeguard-office-stored-private.h"
#include "safeguard-year-missed-private.h"

#define DANGER "A child is at immediate risk"
#define SUGGESTED_DANGER "A child may be at immediate risk"
#define AT_RISK "A child is at risk"

static char *
make_note (const SafeguardDisputeLog *log)
{
  if (log->is_danger_suggested)
    return g_strdup (SUGGESTED_DANGER);
  if (log->is_danger || log->is_at_risk)
    return g_strdup (log->is_danger ? DANGER : AT_RISK);

  return log->who != NULL ? g_strdup_printf ("waiting for %s to %s", log->who, log->action) : NULL;
}

static SafeguardDisputeLog *
read_log (const SafeguardYearAsked *asked, const SafeguardYearDispute *dispute, GError **error)
{
  g_autoptr (SafeguardResult) result
      = safeguard_year_evaluate_record (asked, dispute->record, error);

  return result != NULL ? safeguard_dispute_log_new (result) : NULL;
}

/* The last stage that ended late, apart from the current or final one. Its timing is NONE if there
 * is no such stage. */
static SafeguardYearStep
find_late_stage (SafeguardResult *result)
{
  SafeguardTable *stages = safeguard_result_find_table (result, "stages");
  SafeguardYearStep late = {SAFEGUARD_YEAR_TIMING_NONE};

  for (guint row = 0; row + 1 < safeguard_stored_count_rows (stages); row++)
    {
      SafeguardDayNumber due = safeguard_stored_get_day (stages, row, "due");
      SafeguardDayNumber ended = safeguard_stored_get_day (stages, row, "ended");

      if (due != 0 && ended > due)
        late = (SafeguardYearStep){SAFEGUARD_YEAR_TIMING_DONE_LATE, due, ended};
    }

  return late;
}

SafeguardYearStep
safeguard_year_find_late_stage (const SafeguardYearAsked *asked,
                                const SafeguardYearDispute *dispute)
{
  /* The table of disputes reports a record that cannot be evaluated. */
  g_autoptr (SafeguardResult) result
      = dispute->record != NULL ? safeguard_year_evaluate_record (asked, dispute->record, NULL)
                                : NULL;

  return result != NULL ? find_late_stage (result)
                        : (SafeguardYearStep){SAFEGUARD_YEAR_TIMING_NONE};
}

/* A dispute is in time only if every stage was. */
static void
check_earlier_stages (const SafeguardDisputeLog *log, SafeguardYearDisputeJudged *out)
{
  if (find_late_stage (log->result).timing == SAFEGUARD_YEAR_TIMING_NONE)
    return;

  g_autofree char *note = out->note;

  out->note = g_strconcat (note != NULL ? note : "", note != NULL ? "; " : "",
                           "an earlier stage ended late", NULL);
  if (log->closed != 0)
    out->settling.timing = SAFEGUARD_YEAR_TIMING_DONE_LATE;
}

SafeguardYearStep
safeguard_year_step_of_stage (const SafeguardDisputeLog *log)
{
  return safeguard_year_step_of_item (
      safeguard_dispute_find_outcome (log, safeguard_result_peek_plan (log->result)));
}

gboolean
safeguard_year_is_dispute_closed (const SafeguardYearAsked *asked,
                                  const SafeguardYearDispute *dispute)
{
  gboolean has_ended = safeguard_year_has_come (dispute->settled, asked->on);

  if (has_ended || dispute->record == NULL)
    return has_ended;

  /* The table of disputes reports a record that cannot be evaluated. */
  g_autoptr (SafeguardDisputeLog) log = read_log (asked, dispute, NULL);

  return log != NULL && log->closed != 0;
}

void
safeguard_year_judge_stored_dispute (const SafeguardYearAsked *asked,
                                     const SafeguardYearDispute *dispute,
                                     SafeguardYearDisputeJudged *out)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardDisputeLog) log = read_log (asked, dispute, &error);

  *out = (SafeguardYearDisputeJudged){.step = SAFEGUARD_NOT_COUNTED,
                                      .working_days = SAFEGUARD_NOT_COUNTED};
  if (log == NULL)
    {
      out->note = g_strdup (safeguard_year_say_why (error));
      return;
    }

  const SafeguardDisputeStage *stage = safeguard_dispute_log_get_last (log);

  if (stage != NULL)
    {
      out->step = stage->number > 0 ? (int)stage->number : SAFEGUARD_NOT_COUNTED;
      out->stage = g_strdup (stage->name);
      out->settling = safeguard_year_step_of_stage (log);
    }
  out->note = make_note (log);
  check_earlier_stages (log, out);
  out->settling.done = log->closed;
  out->subject = log->subject;
  out->decision = log->decision;
  out->is_withdrawn = g_strcmp0 (log->outcome, "withdrawn") == 0;
  out->working_days = safeguard_year_count_working_days (
      log->policy, log->began, log->closed != 0 ? log->closed : asked->on);
}
