/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The kind of record "fund": a partnership's money, and its statement for a financial year. */
#include "safeguard-fund-internal.h"
#include "kinds/common/safeguard-case-events-private.h"
#include "safeguard-task-outcomes-private.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-fund-ruling-private.h"
#include "safeguard-outlook-private.h"
#include "safeguard-unlisted-payers-private.h"

static SafeguardFields *
describe (const SafeguardContext *context, const char *name, GError **error)
{
  SafeguardFundType type;

  if (!safeguard_fund_type_find (name, &type, error))
    {
      safeguard_error_blame_field (error, "type");
      return NULL;
    }
  if (context->state == NULL)
    {
      SafeguardFunding *funding = safeguard_policy_get_funding (context->policy, error);

      return funding != NULL ? safeguard_fund_fields_new (funding, type, context->at.day) : NULL;
    }

  return safeguard_fund_get_kept_fields (context, type, error);
}

static gboolean
complete (const SafeguardContext *context,
          const SafeguardFields *fields,
          const SafeguardNode *given,
          SafeguardJson *json,
          GError **error)
{
  const SafeguardField *from = safeguard_fields_find (fields, "from");

  if (from != NULL && from->is_inferred)
    safeguard_fund_complete_payer (context, given, json);

  return !g_str_equal (fields->type, safeguard_fund_type_text (SAFEGUARD_FUND_SHARES_PLEDGED))
         || safeguard_fund_complete_shares (context, given, json, error);
}

static gboolean
evaluate (const SafeguardContext *context, SafeguardResult *result, GError **error)
{
  gint year = safeguard_day_number_get_financial_year (context->at.day);
  g_autoptr (SafeguardPolicy) policy = NULL;
  guint choice = 0;
  g_autoptr (SafeguardFund) fund = safeguard_financial_year_check (year, error)
                                       ? safeguard_fund_post (context, &policy, &choice, error)
                                       : NULL;

  if (fund == NULL)
    return FALSE;
  if (choice >= SAFEGUARD_FUND_N_POLICIES - 1)
    safeguard_result_take_warning (
        result, g_strdup_printf (
                    "The entries do not fit the rules for this financial year, so this "
                    "result uses the rules in force when %s.",
                    choice < SAFEGUARD_FUND_N_POLICIES ? "the fund began" : "they were recorded"));
  safeguard_unused_events_check_fund (result, fund);

  SafeguardFunding *rules = safeguard_policy_get_funding (policy, NULL);
  SafeguardFundRuling *statement = safeguard_fund_ruling_new (rules, fund, year, context->at);
  g_autoptr (SafeguardFunding) for_any_payer = safeguard_funding_allow_unlisted_payers (rules);

  safeguard_fund_query_moved_payers (statement, context->history, for_any_payer, fund);
  safeguard_result_take_part (result, statement);
  safeguard_fund_warn_strays (result);

  return TRUE;
}

static void
add_findings (const SafeguardContext *context, SafeguardResult *result, GPtrArray *out)
{
  g_autoptr (SafeguardOutlook) outlook
      = safeguard_outlook_new (safeguard_result_get_fund (result), NULL);

  safeguard_outlook_add_findings (outlook, out);
}

static void
add_tables (const SafeguardContext *context, SafeguardResult *result, GPtrArray *out)
{
  g_autoptr (SafeguardOutlook) outlook
      = safeguard_outlook_new (safeguard_result_get_fund (result), NULL);

  safeguard_outlook_add_tables (outlook, out);
  safeguard_outlook_add_accounts (outlook, out);
}

/* @item is the first open item that the step completes, or NULL. */
static void
add_step (SafeguardResult *result,
          SafeguardFundType type,
          const SafeguardItemParts *item,
          GPtrArray *out)
{
  const SafeguardFunding *funding = safeguard_result_get_fund (result)->funding;
  g_autoptr (SafeguardFields) fields
      = safeguard_fund_fields_new (funding, type, result->context.at.day);

  /* A flat form cannot ask for either a contributor or a heading, or a budget or a forecast. */
  if (type == SAFEGUARD_FUND_RECEIVED)
    safeguard_fields_find (fields, funding->contributors->len > 0 ? "from" : "heading")->is_required
        = TRUE;
  if (type == SAFEGUARD_FUND_BUDGETED)
    safeguard_fields_find (fields, "pence")->is_required = TRUE;
  /* Nobody knows the id of a business case by heart. */
  if (item != NULL && g_strcmp0 (item->subject_field, "case") == 0
      && safeguard_fields_find (fields, "case") != NULL)
    {
      safeguard_fields_find (fields, item->subject_field)->preset = g_strdup (item->subject);
      if (g_str_equal (fields->type, item->act))
        safeguard_fields_find (fields, item->detail_field)->preset = g_strdup (item->detail);
    }
  /* Without a year, a late agreement would be for the next one. */
  if (item != NULL && item->detail != NULL && type == SAFEGUARD_FUND_CONTRIBUTIONS_AGREED)
    {
      safeguard_fields_find (fields, "year")->preset = g_strdup (item->detail);
      safeguard_fields_find (fields, "year")->is_required = TRUE;
    }
  /* Only an unpaid promise can be given up. */
  if (item != NULL && g_strcmp0 (item->subject_field, "from") == 0
      && (type == SAFEGUARD_FUND_WAIVED || type == SAFEGUARD_FUND_LAPSED))
    {
      SafeguardField *year = safeguard_fields_find (fields, "year");

      safeguard_fields_find (fields, "from")->preset = g_strdup (item->subject);
      year->preset = g_strdup (item->detail);
      year->is_required = TRUE;
    }
  safeguard_result_add_step (result, out, fields, NULL);
}

static void
add_step_once (SafeguardResult *result,
               const char *act,
               const SafeguardItemParts *item,
               gboolean *is_added,
               GPtrArray *out)
{
  SafeguardFundType type;

  if (act == NULL || !safeguard_fund_type_find (act, &type, NULL) || is_added[type])
    return;
  add_step (result, type, item, out);
  is_added[type] = TRUE;
}

static void
add_shares_step (SafeguardResult *result, GPtrArray *out)
{
  SafeguardFundRuling *statement = safeguard_result_get_fund (result);
  gint year = safeguard_fund_find_unpledged_year (statement);

  if (year == 0)
    return;

  g_autoptr (SafeguardFields) fields = safeguard_fund_fields_new (
      statement->funding, SAFEGUARD_FUND_SHARES_PLEDGED, result->context.at.day);
  SafeguardField *field = safeguard_fields_find (fields, "year");

  /* Other years may have no agreed shares. */
  g_ptr_array_set_size (field->choices, 0);
  g_ptr_array_set_size (field->choice_titles, 0);
  field->preset = safeguard_financial_year_to_text (year);
  safeguard_field_add_choice (field, field->preset, NULL);
  safeguard_result_add_step (result, out, fields, NULL);
}

/* Every form is made here, because only the statement has the record's own contributors. */
static void
add_steps (const SafeguardContext *context, SafeguardResult *result, GPtrArray *out)
{
  static const SafeguardFundType usual[] = {SAFEGUARD_FUND_RECEIVED, SAFEGUARD_FUND_SPENT,
                                            SAFEGUARD_FUND_PLEDGED, SAFEGUARD_FUND_BUDGETED};
  const GPtrArray *items = safeguard_result_peek_plan (result)->ranked;
  gboolean is_added[SAFEGUARD_FUND_N_TYPES] = {FALSE};

  for (guint i = 0; i < G_N_ELEMENTS (usual); i++)
    {
      add_step (result, usual[i], NULL, out);
      is_added[usual[i]] = TRUE;
    }
  add_shares_step (result, out);
  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

      if (!safeguard_item_parts_is_open (item))
        continue;
      add_step_once (result, item->act, item, is_added, out);

      /* The first entry is about no year or business case, so it cannot go badly. */
      const SafeguardNode *outcomes
          = item->detail != NULL || item->subject != NULL
                ? safeguard_task_outcomes_find (SAFEGUARD_RULING (result)->layers,
                                                result->kind->name, NULL, item->act)
                : NULL;

      if (outcomes == NULL)
        continue;
      SAFEGUARD_NODE_FOREACH (outcome, outcomes)
        add_step_once (result, safeguard_task_outcome_get_act (outcome), item, is_added, out);
    }
}

static void
add_types (const SafeguardContext *context, GStrvBuilder *out)
{
  for (int type = 0; type < SAFEGUARD_FUND_N_TYPES; type++)
    g_strv_builder_add (out, safeguard_fund_type_text ((SafeguardFundType)type));
}

/* A fund can be quiet for months, which matters only while a contribution is unpaid. */
static gboolean
can_stall (SafeguardResult *result, const SafeguardItemParts *task)
{
  return task != NULL
         && g_strcmp0 (task->act, safeguard_fund_type_text (SAFEGUARD_FUND_RECEIVED)) == 0;
}

const SafeguardKind safeguard_kind_fund = {
    .name = "fund",
    .mixes_years = TRUE,
    .has_no_note_limit = TRUE,
    .max_events = SAFEGUARD_FUND_MAX_EVENTS,
    .planned_type = "due",
    .sees_later_events = TRUE,
    .ignores_order_in_day = TRUE,
    .add_types = add_types,
    .describe = describe,
    .complete = complete,
    .check = safeguard_fund_check_change,
    .free_state = safeguard_fund_free_state,
    .result_state_size = sizeof (SafeguardCommonState),
    .clear_result_state = safeguard_common_state_clear,
    .evaluate = evaluate,
    .add_findings = add_findings,
    .add_steps = add_steps,
    .propose = safeguard_fund_propose,
    .add_tables = add_tables,
    .convert = safeguard_fund_convert,
    .can_stall = can_stall,
};
