/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-fund-read-private.h"

#include "safeguard-answer-summary-private.h"
#include "safeguard-fund-private.h"
#include "safeguard-json-private.h"
#include "safeguard-stored-input-private.h"

/* The verbs on a fund: its statement, what is wrong with it, an export. */

/* The year that is asked for; its first day is the one whose editions judge it. */
static gboolean
read_year (SafeguardRequest *request, char **year, SafeguardDayNumber *day, GError **error)
{
  SafeguardDayNumber asked = request->at.day != 0 ? request->at.day
                             : request->on != 0   ? request->on
                                                  : request->today;

  /* A stored record defaults to the year that contains the date, as it does when evaluated. */
  if (safeguard_node_get (request->root, "year") == NULL && asked != 0
      && safeguard_request_has_stored_input (request))
    {
      SafeguardMoment end = safeguard_moment_from_day (asked);

      if (request->at.day == 0)
        request->at = safeguard_moment_from_instant (safeguard_moment_end (&end));
      *year = safeguard_financial_year_to_text (safeguard_day_number_get_financial_year (asked));
      *day = safeguard_financial_year_begin (safeguard_day_number_get_financial_year (asked));
      return TRUE;
    }

  const SafeguardNode *node = safeguard_node_require (request->root, "year", request->log);
  const char *text = safeguard_node_as_text (node, request->log);
  gint parsed;

  if (!safeguard_request_check (request, error))
    return FALSE;
  if (!safeguard_financial_year_parse (text, &parsed, error))
    {
      safeguard_request_locate (node, error);
      return FALSE;
    }
  *year = safeguard_financial_year_to_text (parsed);
  *day = safeguard_financial_year_begin (parsed);
  /* As at today, a later year would have no entries. */
  if (request->at_is_default && request->at.day < *day)
    request->at = SAFEGUARD_MOMENT_NONE;

  return TRUE;
}

static SafeguardFundRuling *
rule (SafeguardRequest *request, GError **error)
{
  g_autofree char *year = NULL;
  g_autoptr (SafeguardPolicy) policy = NULL;
  g_autoptr (SafeguardFund) fund = NULL;
  SafeguardFunding *funding = NULL;
  SafeguardDayNumber day;

  if (!read_year (request, &year, &day, error))
    return NULL;
  fund = safeguard_fund_read (request, day, &funding, &policy, error);
  if (fund == NULL)
    return NULL;

  g_autoptr (GDateTime) at = safeguard_moment_to_clock (&request->at);

  return safeguard_funding_assess_at (funding, fund, year, at, error);
}

gboolean
safeguard_door_fund_statement (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  g_auto (SafeguardStoredInput) stored = {NULL};

  /* A stored record's current position includes its checklist, which decides what is urgent. */
  if (safeguard_node_get (request->root, "year") == NULL
      && safeguard_stored_input_from_request (&stored, request))
    return safeguard_stored_input_answer (&stored, request, builder, error);

  g_autoptr (SafeguardFundRuling) ruling = rule (request, error);

  if (ruling == NULL)
    return FALSE;
  safeguard_ruling_write (SAFEGUARD_RULING (ruling), builder, request->explain);
  if (request->draws)
    request->picture = safeguard_ruling_to_svg (SAFEGUARD_RULING (ruling));

  return TRUE;
}

gboolean
safeguard_door_fund_check (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  g_autoptr (SafeguardFundRuling) ruling = rule (request, error);

  if (ruling == NULL)
    return FALSE;

  g_autoptr (GListModel) exceptions = safeguard_fund_ruling_get_exceptions (ruling);
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (ruling));
  safeguard_door_begin_answer (builder);
  safeguard_json_add_text (builder, "year", safeguard_fund_ruling_get_year (ruling));
  safeguard_json_add_nick (builder, "basis", SAFEGUARD_TYPE_BASIS,
                           (int)safeguard_summary_get_basis (summary));
  safeguard_json_add_text (builder, "rule", safeguard_summary_get_rule (summary));
  safeguard_json_add_list (builder, "exceptions", exceptions, safeguard_finding_write);

  SafeguardSummaryParts parts = safeguard_answer_summary_begin ();
  g_autofree char *count
      = safeguard_headline_count (g_list_model_get_n_items (exceptions), "exception", "exceptions");

  parts.headline = g_strdup_printf ("The fund has %s in %s that an auditor would ask about.", count,
                                    safeguard_fund_ruling_get_year (ruling));
  safeguard_answer_summary_set_source (&parts, summary);
  safeguard_answer_summary_write (request, &parts, builder);
  safeguard_json_end_object (builder);

  return TRUE;
}

gboolean
safeguard_door_fund_export (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  static const char *const formats[] = {"hledger", "ledger", "beancount", NULL};
  int format = safeguard_node_as_choice (
      safeguard_node_require (request->root, "format", request->log), formats, request->log);
  g_autoptr (SafeguardPolicy) policy = NULL;
  g_autoptr (SafeguardFund) fund = NULL;
  SafeguardFunding *funding = NULL;

  if (!safeguard_request_check (request, error))
    return FALSE;
  fund = safeguard_fund_read (request, 0, &funding, &policy, error);
  if (fund == NULL)
    return FALSE;

  g_autofree char *text
      = safeguard_fund_export (fund, (SafeguardFundFormat)(format + SAFEGUARD_FUND_FORMAT_HLEDGER));

  /* The copies of a long text need the memory. */
  g_clear_object (&fund);
  safeguard_door_begin_answer (builder);
  safeguard_json_add_text (builder, "format", formats[format]);
  safeguard_json_add_text (builder, "text", text);
  safeguard_answer_summary_printf (request, builder, "The fund has been exported in %s format.",
                                   formats[format]);
  safeguard_json_end_object (builder);

  return TRUE;
}
