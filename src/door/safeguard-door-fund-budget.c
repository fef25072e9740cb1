/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request "fund-budget": a fund's forecast, and next year's shares. */
#include "safeguard-fund-read-private.h"

#include "safeguard-answer-summary-private.h"
#include "safeguard-division-private.h"
#include "safeguard-list-private.h"
#include "safeguard-outlook-private.h"

static void
read_uplift (const SafeguardNode *node, SafeguardIssueLog *log, gint64 *basis_points)
{
  const char *text = safeguard_node_as_text (node, log);

  if (text == NULL)
    return;

  gint64 size = safeguard_percent_parse (text + (text[0] == '-' || text[0] == '+'));

  if (size < 0)
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "expected a percentage from -100%% to 100%% with at most two decimal "
                             "places, such as 2.5%%");
  *basis_points = text[0] == '-' ? -size : size;
}

/* Returns whether the request has its own proposal. Errors go to the request's log. */
static gboolean
read_terms (SafeguardRequest *request, SafeguardProposalTerms *terms)
{
  const SafeguardNode *total = safeguard_node_get (request->root, "total");
  const SafeguardNode *uplift = safeguard_node_get (request->root, "uplift");

  if (total != NULL && uplift != NULL)
    safeguard_node_complain (uplift, request->log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "expected a total or an uplift, but not both");
  if (safeguard_division_read_pounds (total, request->log, &terms->total)
      && (terms->total == 0 || terms->total > SAFEGUARD_PLAN_MAX_PENCE))
    safeguard_node_complain (total, request->log, SAFEGUARD_ERROR_OUT_OF_RANGE, NULL,
                             "the total must be from £0.01 to £100 billion");
  read_uplift (uplift, request->log, &terms->basis_points);

  return total != NULL || uplift != NULL;
}

static SafeguardFundRuling *
read_statement (SafeguardRequest *request, GError **error)
{
  SafeguardMoment day = safeguard_moment_from_day (request->on != 0 ? request->on : request->today);

  if (request->at.day == 0 && day.day != 0)
    request->at = safeguard_moment_from_instant (safeguard_moment_end (&day));
  if (request->at.day == 0)
    safeguard_node_require (request->root, "at", request->log);
  if (!safeguard_request_check (request, error))
    return NULL;

  gint year = safeguard_day_number_get_financial_year (request->at.day);

  if (!safeguard_financial_year_check (year, error))
    return NULL;

  g_autoptr (SafeguardPolicy) policy = NULL;
  SafeguardFunding *funding = NULL;
  g_autoptr (SafeguardFund) fund = safeguard_fund_read (
      request, safeguard_financial_year_begin (year), &funding, &policy, error);

  return fund != NULL ? safeguard_fund_ruling_new (funding, fund, year, request->at) : NULL;
}

static void
write_tables (const SafeguardOutlook *outlook, SafeguardJson *json)
{
  g_autoptr (GPtrArray) tables
      = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_listing_free);

  safeguard_outlook_add_tables (outlook, tables);
  safeguard_json_begin_list (json, "tables");
  for (guint i = 0; i < tables->len; i++)
    safeguard_listing_write (tables->pdata[i], json);
  safeguard_json_end_array (json);
}

gboolean
safeguard_door_fund_budget (SafeguardRequest *request, SafeguardJson *json, GError **error)
{
  SafeguardProposalTerms terms = {.total = -1};
  gboolean has_terms = read_terms (request, &terms);
  g_autoptr (SafeguardFundRuling) statement = read_statement (request, error);

  if (statement == NULL)
    return FALSE;

  g_autoptr (SafeguardOutlook) outlook
      = safeguard_outlook_new (statement, has_terms ? &terms : NULL);
  GPtrArray *all = g_ptr_array_new ();

  safeguard_outlook_add_findings (outlook, all);

  g_autoptr (GListModel) findings = safeguard_list_new_take (SAFEGUARD_TYPE_FINDING, all);
  SafeguardSummaryParts parts = safeguard_answer_summary_begin ();

  safeguard_door_begin_answer (json);
  safeguard_json_add_text (json, "year", statement->year_text);
  safeguard_json_add_list (json, "findings", findings, safeguard_finding_write);
  write_tables (outlook, json);
  safeguard_outlook_summarise (outlook, TRUE, &parts);
  safeguard_answer_summary_write (request, &parts, json);
  safeguard_json_end_object (json);

  return TRUE;
}
