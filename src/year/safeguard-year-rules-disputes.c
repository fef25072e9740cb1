/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-rules-private.h"

#include "safeguard-clock-private.h"
#include "safeguard-list-private.h"
#include "safeguard-proceeding-private.h"

/* Disputes, on the ladders of the escalation room. */

/* An office logs disagreements about children, unless it says that one is about the partnership. */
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

static SafeguardProceedingRuling *
assess (const SafeguardYearAsked *asked,
        SafeguardPolicy *policy,
        const SafeguardYearDispute *dispute,
        SafeguardDayNumber settled,
        GError **error)
{
  SafeguardEscalation *escalation = safeguard_policy_get_escalation (policy, error);
  SafeguardGovernance *governance
      = escalation != NULL ? safeguard_policy_get_governance (policy, error) : NULL;

  if (governance == NULL)
    return NULL;

  const char *parties[] = {safeguard_year_find_actor (governance, dispute->by),
                           safeguard_year_find_actor (governance, dispute->with), NULL};
  gboolean are_two
      = parties[0] != NULL && parties[1] != NULL && strcmp (parties[0], parties[1]) != 0;
  g_autoptr (SafeguardDispute) record = safeguard_dispute_new (
      escalation, "dispute", find_kind (dispute), are_two ? parties : NULL, error);
  g_autoptr (GDateTime) at = safeguard_year_get_moment (asked);

  if (record == NULL
      || (dispute->raised > SAFEGUARD_SOME_DAY
          && !safeguard_year_append_event (record, "raised", dispute->raised, NULL, NULL, error))
      || (settled != 0
          && !safeguard_year_append_event (record, "resolved", settled, NULL, NULL, error)))
    return NULL;

  return (SafeguardProceedingRuling *)safeguard_escalation_assess_at (escalation, record, at,
                                                                      error);
}

/* The soonest limit that settling meets; of what else is to be done, a sheet says nothing. */
static SafeguardYearStep
find_limit (SafeguardProceedingRuling *ruling)
{
  g_autoptr (GListModel) clocks = safeguard_ruling_get_clocks (SAFEGUARD_RULING (ruling));
  SafeguardYearStep soonest = {SAFEGUARD_YEAR_TIMING_NONE};

  for (guint i = 0; i < g_list_model_get_n_items (clocks); i++)
    {
      SafeguardClock *clock = safeguard_list_peek (clocks, i);
      SafeguardYearStep step = safeguard_year_step_of_clock (clock);
      const char *const *met_by = (const char *const *)clock->rule->met_by;

      if (step.due != 0 && (soonest.due == 0 || step.due < soonest.due) && met_by != NULL
          && g_strv_contains (met_by, "resolved") && !g_strv_contains (met_by, "responded")
          && !g_strv_contains (met_by, "acknowledged"))
        soonest = step;
    }

  return soonest;
}

static void
read_ruling (SafeguardProceedingRuling *ruling,
             const SafeguardYearDispute *dispute,
             SafeguardYearDisputeJudged *out)
{
  const char *reference = safeguard_proceeding_ruling_get_reference (ruling);
  guint n_stages = safeguard_procedure_get_n_stages (ruling->procedure);

  if (n_stages == 0)
    {
      out->note = g_strdup_printf (
          "the stages and timescales are set by %s, which is not included in libsafeguard",
          reference != NULL ? reference : "the area's own procedure");
      return;
    }
  if (dispute->step >= 1 && (guint)dispute->step <= n_stages)
    out->stage = g_strdup (
        safeguard_procedure_get_stage (ruling->procedure, (guint)dispute->step - 1)->name);
  if (dispute->step > 1)
    {
      out->settling.timing = SAFEGUARD_YEAR_TIMING_NOT_KNOWN;
      out->note = g_strdup ("the dates on which it was escalated are not recorded");
      return;
    }
  out->settling = find_limit (ruling);
  if (dispute->step < 1
      && (out->settling.timing == SAFEGUARD_YEAR_TIMING_LATE
          || out->settling.timing == SAFEGUARD_YEAR_TIMING_DONE_LATE))
    {
      out->settling.timing = SAFEGUARD_YEAR_TIMING_NOT_KNOWN;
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
  SafeguardDayNumber dated = settled > SAFEGUARD_SOME_DAY ? settled : 0;
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardPolicy) policy = safeguard_year_get_policy (asked, dispute->raised, &error);
  g_autoptr (SafeguardProceedingRuling) ruling
      = policy != NULL ? assess (asked, policy, dispute, dated, &error) : NULL;

  *out = (SafeguardYearDisputeJudged){
      .step = dispute->step,
      .working_days = safeguard_year_count_working_days (policy, dispute->raised,
                                                         settled != 0 ? settled : asked->on)};
  if (ruling != NULL)
    read_ruling (ruling, dispute, out);
  else
    out->note = g_strdup (safeguard_year_say_why (error));
  if (settled == SAFEGUARD_SOME_DAY && out->settling.due != 0)
    out->settling.timing = SAFEGUARD_YEAR_TIMING_NOT_KNOWN;
  out->settling.done = dated;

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
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new ("disputes", "Disputes", columns);
  const GArray *disputes = asked->records->disputes;

  for (guint i = 0; i < disputes->len; i++)
    {
      const SafeguardYearDispute *dispute = &g_array_index (disputes, SafeguardYearDispute, i);
      gboolean is_open = dispute->settled == 0 || dispute->settled > asked->on;
      SafeguardYearDisputeJudged judged;

      if (!safeguard_year_asks_for_dispute (asked, dispute)
          || !safeguard_year_judge_dispute (asked, dispute, &judged))
        continue;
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
      g_free (judged.stage);
      g_free (judged.note);
    }

  return listing;
}

void
safeguard_year_owe_disputes (const SafeguardYearAsked *asked, GArray *owed)
{
  const GArray *disputes = asked->records->disputes;

  for (guint i = 0; i < disputes->len; i++)
    {
      const SafeguardYearDispute *dispute = &g_array_index (disputes, SafeguardYearDispute, i);
      SafeguardYearDisputeJudged judged;

      if (!safeguard_year_asks_for_dispute (asked, dispute)
          || !safeguard_year_judge_dispute (asked, dispute, &judged))
        continue;
      safeguard_year_owe (
          owed,
          (SafeguardYearOwed){"dispute", dispute->ref, "Resolve or escalate the dispute",
                              asked->owner != NULL ? asked->owner : dispute->by, &dispute->at},
          &judged.settling);
      g_free (judged.stage);
      g_free (judged.note);
    }
}
