/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Applies the escalation process to a business unit's log of disputes. A row is evaluated as a
 * dispute record with two events, "raised" and "resolved". */
#include "safeguard-year-area-records-private.h"

#include "area/safeguard-result-private.h"
#include "safeguard-escalation-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-proceeding-private.h"

/* A logged dispute is about a child, unless the sheet says that it is about the partnership. */
static const char *
find_kind (const SafeguardYearDispute *dispute)
{
  static const char *const words[] = {"budget", "contribution", "pooled fund", "governance"};
  g_autofree char *about = g_ascii_strdown (dispute->about != NULL ? dispute->about : "", -1);

  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    if (strstr (about, words[i]) != NULL)
      return "between-partners";

  return "between-practitioners";
}

/* The fields of the event "raised". The parties are left out unless the rules know both. */
static char *
describe (SafeguardPolicy *policy, const SafeguardYearDispute *dispute)
{
  SafeguardGovernance *governance
      = policy != NULL ? safeguard_policy_get_governance (policy, NULL) : NULL;
  const char *by = governance != NULL ? safeguard_year_find_actor (governance, dispute->by) : NULL;
  const char *with = by != NULL ? safeguard_year_find_actor (governance, dispute->with) : NULL;

  if (with == NULL || strcmp (by, with) == 0)
    return g_strdup_printf ("{\"kind\": \"%s\"}", find_kind (dispute));

  return g_strdup_printf ("{\"kind\": \"%s\", \"parties\": [\"%s\", \"%s\"]}", find_kind (dispute),
                          by, with);
}

static void
read_result (SafeguardResult *result, gconstpointer item, SafeguardYearEvaluation *out)
{
  const SafeguardYearDispute *dispute = item;
  g_autoptr (SafeguardDisputeLog) log = safeguard_dispute_log_new (result);
  const SafeguardDisputeStage *stage = safeguard_dispute_log_get_last (log);
  SafeguardProceedingRuling *ruling
      = safeguard_result_find_part (result, SAFEGUARD_TYPE_DISPUTE_RULING);
  SafeguardYearStep *settling = &out->steps[0];

  if (ruling == NULL || result->warnings != NULL)
    {
      settling->timing = SAFEGUARD_YEAR_TIMING_NOT_KNOWN;
      out->note = g_strdup (ruling == NULL ? "the date on which it was raised is not recorded"
                                           : result->warnings->pdata[0]);
      return;
    }
  /* The sheet's stage numbers are those of the area's own process, not of the model. */
  if (stage == NULL || stage->number == 0 || stage->is_suggested)
    {
      const char *reference
          = safeguard_dispute_ruling_find_reference (SAFEGUARD_DISPUTE_RULING (ruling));

      out->note = g_strdup_printf (
          "the stages and timescales are set by %s, which is not included in libsafeguard",
          reference != NULL ? reference : "the area's own escalation policy");
      return;
    }
  if (dispute->step >= 1
      && (guint)dispute->step <= safeguard_procedure_get_n_stages (ruling->procedure))
    out->stage = g_strdup (
        safeguard_procedure_get_stage (ruling->procedure, (guint)dispute->step - 1)->name);
  if (dispute->step > 1)
    {
      settling->timing = SAFEGUARD_YEAR_TIMING_NOT_KNOWN;
      out->note = g_strdup ("the dates on which it was escalated are not recorded");
      return;
    }
  *settling = safeguard_year_step_of_stage (log);
  if (dispute->step < 1
      && (settling->timing == SAFEGUARD_YEAR_TIMING_LATE
          || settling->timing == SAFEGUARD_YEAR_TIMING_DONE_LATE))
    {
      settling->timing = SAFEGUARD_YEAR_TIMING_NOT_KNOWN;
      out->note = g_strdup ("the records do not show whether it was escalated on time");
    }
}

gboolean
safeguard_year_judge_dispute (const SafeguardYearAsked *asked,
                              const SafeguardYearDispute *dispute,
                              SafeguardYearDisputeJudged *out)
{
  if (dispute->raised > asked->on)
    return FALSE;
  if (dispute->record != NULL)
    {
      safeguard_year_judge_stored_dispute (asked, dispute, out);
      return TRUE;
    }

  SafeguardDayNumber settled = dispute->settled <= asked->on ? dispute->settled : 0;
  g_autoptr (SafeguardPolicy) policy = safeguard_year_get_policy (asked, dispute->raised, NULL);
  g_autofree char *fields = describe (policy, dispute);
  /* A row does not say when a later stage began, so only the first stage can be timed. */
  gboolean is_timed = dispute->raised > SAFEGUARD_SOME_DAY && dispute->step <= 1;
  const SafeguardYearEvent events[]
      = {{"raised", dispute->raised, fields}, {"resolved", is_timed ? settled : 0}};
  SafeguardYearEvaluation evaluation;

  safeguard_year_evaluate_row (asked,
                               &(SafeguardYearRow){"dispute", dispute->raised, events,
                                                   G_N_ELEMENTS (events), dispute->step,
                                                   read_result, dispute},
                               &evaluation);
  *out = (SafeguardYearDisputeJudged){
      .settling = evaluation.steps[0],
      .working_days = safeguard_year_count_working_days (policy, dispute->raised,
                                                         settled != 0 ? settled : asked->on),
      .stage = evaluation.stage,
      .note = evaluation.note,
      .step = dispute->step,
      .subject = safeguard_dispute_name_subject (dispute->about, NULL),
      .decision = settled != 0 ? safeguard_dispute_read_decision (dispute->outcome) : NULL,
      .is_withdrawn = settled != 0 && dispute->is_withdrawn};
  if (settled == SAFEGUARD_SOME_DAY && out->settling.due != 0)
    out->settling.timing = SAFEGUARD_YEAR_TIMING_NOT_KNOWN;
  out->settling.done = settled > SAFEGUARD_SOME_DAY ? settled : 0;

  return TRUE;
}

gboolean
safeguard_year_asks_for_dispute (const SafeguardYearAsked *asked,
                                 const SafeguardYearDispute *dispute)
{
  return safeguard_year_asks_for_partnership (asked)
         && (asked->owner == NULL || g_strcmp0 (asked->owner, dispute->by) == 0
             || g_strcmp0 (asked->owner, dispute->with) == 0);
}

SafeguardListing *
safeguard_year_list_disputes (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"ref", "Ref", SAFEGUARD_COLUMN_TEXT},
      {"raised", "Raised", SAFEGUARD_COLUMN_DAY},
      {"by", "Raised by", SAFEGUARD_COLUMN_TEXT},
      {"with", "With", SAFEGUARD_COLUMN_TEXT},
      {"step", "Stage number", SAFEGUARD_COLUMN_COUNT},
      {"stage", "Stage", SAFEGUARD_COLUMN_TEXT},
      {"state", "Status", SAFEGUARD_COLUMN_TEXT},
      {"settled", "Resolved", SAFEGUARD_COLUMN_DAY},
      {"working_days", "Working days", SAFEGUARD_COLUMN_COUNT},
      {"due", "Resolve by", SAFEGUARD_COLUMN_DAY},
      {"timing", "Timescale", SAFEGUARD_COLUMN_TEXT},
      {"note", "Note", SAFEGUARD_COLUMN_TEXT},
      SAFEGUARD_YEAR_PLACE,
      {"subject", "Subject", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"decision", "Decision", SAFEGUARD_COLUMN_TEXT, TRUE},
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new ("disputes", "Disputes", columns);
  const GArray *disputes = asked->records->disputes;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearDispute, dispute, disputes)
    {
      gboolean is_open = dispute->settled == 0 || dispute->settled > asked->on;
      SafeguardYearDisputeJudged judged;

      if (!safeguard_year_asks_for_dispute (asked, dispute)
          || !safeguard_year_judge_dispute (asked, dispute, &judged))
        continue;
      if (dispute->record != NULL)
        is_open = judged.settling.done == 0;
      safeguard_listing_put_text (listing, dispute->ref);
      safeguard_listing_put_day (listing,
                                 dispute->raised > SAFEGUARD_SOME_DAY ? dispute->raised : 0);
      safeguard_listing_put_text (listing, dispute->by);
      safeguard_listing_put_text (listing, dispute->with);
      safeguard_listing_put_count (listing, judged.step);
      safeguard_listing_put_text (listing, judged.stage);
      safeguard_listing_put_text (listing, is_open               ? "open"
                                           : judged.is_withdrawn ? "withdrawn"
                                                                 : "settled");
      safeguard_listing_put_day (listing, judged.settling.done);
      safeguard_listing_put_count (listing, judged.working_days);
      safeguard_listing_put_day (listing, judged.settling.due);
      safeguard_listing_put_text (listing, safeguard_year_timing_to_text (judged.settling.timing));
      safeguard_listing_put_text (listing, judged.note);
      safeguard_year_put_place (listing, &dispute->at);
      safeguard_listing_put_text (listing, judged.subject);
      safeguard_listing_put_text (listing, judged.decision);
      g_free (judged.stage);
      g_free (judged.note);
    }

  return listing;
}

SafeguardYearOwed
safeguard_year_describe_dispute_step (const SafeguardYearAsked *asked,
                                      const SafeguardYearDispute *dispute)
{
  return (SafeguardYearOwed){"dispute", dispute->ref, "Resolve or escalate the dispute",
                             asked->owner != NULL ? asked->owner : dispute->by, &dispute->at};
}

void
safeguard_year_add_due_disputes (const SafeguardYearAsked *asked, GArray *owed)
{
  const GArray *disputes = asked->records->disputes;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearDispute, dispute, disputes)
    {
      SafeguardYearDisputeJudged judged;

      if (!safeguard_year_asks_for_dispute (asked, dispute))
        continue;

      if (dispute->record != NULL || safeguard_year_has_come (dispute->settled, asked->on)
          || !safeguard_year_judge_dispute (asked, dispute, &judged))
        continue;
      safeguard_year_add_due_step (owed, safeguard_year_describe_dispute_step (asked, dispute),
                                   &judged.settling);
      g_free (judged.stage);
      g_free (judged.note);
    }
}
