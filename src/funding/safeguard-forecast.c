/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* An estimate of income and spending at the end of the year. doc/reference/fund.md gives the
 * formula. It is frozen, and CONTRIBUTING.md says why. */
#include "safeguard-outlook-private.h"

#include "safeguard-projection-private.h"

static guint
count_complete_months (const SafeguardOutlook *self)
{
  return safeguard_day_number_get_financial_month (self->day + 1);
}

static SafeguardForecastLine
begin_line (const SafeguardOutlook *self, guint heading)
{
  const SafeguardHeading *rule = safeguard_funding_get_heading (self->funding, heading);
  gint64 so_far = safeguard_statement_get_heading (self->book, heading, self->year);
  SafeguardForecastLine line = {
      .id = rule->id,
      .name = rule->name,
      .is_income = rule->kind == SAFEGUARD_ACCOUNT_INCOME,
      .has_zero = safeguard_book_has_zero (self->book, SAFEGUARD_ZERO_HEADING, heading, self->year),
      .heading = (int)heading,
      .typed = safeguard_plans_find_forecast (self->book->plans, heading, self->year),
      .so_far = so_far,
      .forecast = so_far,
      .method = SAFEGUARD_FORECAST_NO_MORE};

  if (!safeguard_statement_get_budget (self->book, heading, self->year, &line.budget))
    line.budget = -1;

  return line;
}

static void
raise_to (SafeguardForecastLine *line, gint64 pence, SafeguardForecastMethod method)
{
  if (pence <= line->forecast)
    return;
  line->forecast = pence;
  line->method = method;
}

static void
add_line (SafeguardOutlook *self, const SafeguardForecastLine *line)
{
  gint64 *total = line->is_income ? &self->forecast.income : &self->forecast.spending;

  if (line->forecast == 0 && line->so_far == 0 && line->budget < 0 && line->typed == NULL)
    return;
  g_array_append_vals (self->forecast.lines, line, 1);
  *total = safeguard_pence_add (*total, line->forecast);
}

/* Replaces the formula with any typed forecast, unless more is already spent and committed. */
static void
use_typed (SafeguardOutlook *self, SafeguardForecastLine *line, gint64 committed)
{
  line->formula = line->forecast;
  if (line->typed == NULL)
    return;
  line->forecast = line->typed->forecast;
  line->method = SAFEGUARD_FORECAST_TYPED;
  raise_to (line, safeguard_pence_add (line->so_far, committed),
            committed > 0 ? SAFEGUARD_FORECAST_COMMITTED : SAFEGUARD_FORECAST_NO_MORE);

  g_autofree char *typed = safeguard_pence_to_text (line->typed->forecast);
  g_autofree char *used = safeguard_pence_to_text (line->forecast);
  g_autofree char *formula = safeguard_pence_to_text (line->formula);
  g_autofree char *when = safeguard_day_number_to_text (line->typed->moment.day);

  if (line->method != SAFEGUARD_FORECAST_TYPED)
    safeguard_outlook_report (self, EXCEEDED, "forecast-exceeded", NULL, "heading", line->name,
                              "pence", typed, "when", when, "used", used, "how",
                              line->is_income ? "received" : "spent or committed");
  if (line->formula > line->forecast)
    safeguard_outlook_report (self, HEADINGS, "forecast-below-formula", NULL, "heading", line->name,
                              "pence", typed, "formula", formula);
}

/* Returns the contributions that are still expected. */
static gint64
add_income (SafeguardOutlook *self)
{
  g_autofree SafeguardContribution *all = safeguard_contributions_new (self->book, self->year);
  g_autofree gint64 *expected = g_new0 (gint64, self->funding->headings->len + 1);
  gint64 total = 0;

  for (guint i = 0; i < self->funding->contributors->len; i++)
    {
      int heading = safeguard_funding_get_contributor (self->funding, i)->heading;
      gint64 unpaid = all[i].amount - all[i].paid;

      if (heading == SAFEGUARD_NO_HEADING)
        continue;
      expected[heading] = safeguard_pence_add (expected[heading], unpaid);
    }
  for (guint i = 0; i < self->funding->headings->len; i++)
    {
      const SafeguardHeading *heading = safeguard_funding_get_heading (self->funding, i);

      if (heading->is_group || heading->kind != SAFEGUARD_ACCOUNT_INCOME)
        continue;

      SafeguardForecastLine line = begin_line (self, i);

      raise_to (&line, safeguard_pence_add (line.so_far, expected[i]), SAFEGUARD_FORECAST_PROMISES);
      use_typed (self, &line, 0);
      total = safeguard_pence_add (total, MIN (expected[i], line.forecast - line.so_far));
      add_line (self, &line);
    }

  return total;
}

/* The large month may be the first of four quarterly charges, so counting it once never takes the
 * forecast below the budget. */
static void
count_month_once (SafeguardOutlook *self,
                  SafeguardForecastLine *line,
                  SafeguardProjection projection,
                  gint64 once)
{
  static const char *const months[]
      = {"April",   "May",      "June",     "July",    "August",   "September",
         "October", "November", "December", "January", "February", "March"};
  gint64 lowest = MIN (line->budget, safeguard_pence_add (projection.by_average, once));
  gint64 by_median = safeguard_pence_add (projection.by_median, once);
  g_autofree char *median = safeguard_pence_to_text (projection.median);

  raise_to (line, by_median, SAFEGUARD_FORECAST_MEDIAN);
  raise_to (line, lowest,
            lowest == line->budget ? SAFEGUARD_FORECAST_BUDGET : SAFEGUARD_FORECAST_AVERAGE);
  if (line->typed == NULL || line->typed->forecast < line->forecast)
    safeguard_outlook_report (
        self, HEADINGS,
        lowest > by_median ? "forecast-month-may-recur" : "forecast-month-counted-once", NULL,
        "heading", line->name, "month", months[projection.large_month], "median", median, "limit",
        lowest == line->budget ? "budget" : "monthly average");
}

/* Projects the payments that did not pay a commitment. @once gets the total of the others. */
static SafeguardProjection
project_other_payments (const SafeguardOutlook *self, const SafeguardMonths *months, gint64 *once)
{
  gint64 others[12] = {0};

  *once = 0;
  for (guint i = 0; months != NULL && i < G_N_ELEMENTS (others); i++)
    {
      others[i] = months->all[i] - months->on_commitments[i];
      *once += months->on_commitments[i];
    }

  return safeguard_project_months (others, count_complete_months (self));
}

/* Regular payments that are under half of @budget say little about the rest of it. */
static gboolean
is_minor (SafeguardProjection projection, gint64 budget)
{
  gint64 pence
      = MAX (projection.by_average, projection.large_month >= 0 ? projection.by_median : 0);

  return safeguard_pence_add (pence, pence) < budget;
}

/* Sets @has_basis if the heading has a budget, a typed forecast or regular payments. */
static SafeguardForecastLine
forecast_heading (SafeguardOutlook *self, guint heading, gboolean *has_basis)
{
  const SafeguardBook *book = self->book;
  SafeguardForecastLine line = begin_line (self, heading);
  gint64 committed = -safeguard_ledger_get_balance (book->ledger, book->committed[heading]), once;
  const SafeguardMonths *months
      = safeguard_plans_get_months (book->plans, book->heading_accounts[heading], self->year);
  SafeguardProjection projection = project_other_payments (self, months, &once);
  gboolean uses_budget
      = line.budget >= 0 && (projection.by_average < 0 || is_minor (projection, line.budget));

  line.committed = committed;
  if (uses_budget)
    raise_to (&line, line.budget, SAFEGUARD_FORECAST_BUDGET);
  if (projection.large_month >= 0 && !uses_budget)
    count_month_once (self, &line, projection, once);
  else if (projection.large_month >= 0)
    raise_to (&line, safeguard_pence_add (projection.by_median, once), SAFEGUARD_FORECAST_MEDIAN);
  else if (projection.by_average >= 0)
    raise_to (&line, safeguard_pence_add (projection.by_average, once), SAFEGUARD_FORECAST_AVERAGE);
  raise_to (&line, safeguard_pence_add (line.so_far, committed), SAFEGUARD_FORECAST_COMMITTED);
  use_typed (self, &line, committed);
  *has_basis
      |= projection.by_average >= 0 || line.budget >= 0 || line.typed != NULL
         || (once != 0
             && safeguard_project_months (months->all, count_complete_months (self)).by_average
                    >= 0);

  return line;
}

static gboolean
is_under (const SafeguardFunding *funding, int heading, guint group)
{
  while (heading != SAFEGUARD_NO_HEADING && heading != (int)group)
    heading = safeguard_funding_get_heading (funding, (guint)heading)->under;

  return heading == (int)group;
}

/* A subtotal can have a spending budget or a typed forecast of its own. Its line has only the
 * difference from the lines under it, which must have been added. */
static void
add_subtotal (SafeguardOutlook *self, guint group, gboolean *has_basis)
{
  SafeguardForecastLine line = begin_line (self, group);
  gboolean has_budget
      = !line.is_income && safeguard_statement_has_own_budget (self->book, group, self->year);
  gint64 used = 0, committed = 0;

  if (!has_budget && line.typed == NULL)
    return;
  SAFEGUARD_ARRAY_FOREACH (const SafeguardForecastLine, part, self->forecast.lines)
    {
      if (!is_under (self->funding, part->heading, group))
        continue;
      used = safeguard_pence_add (used, part->forecast);
      committed = safeguard_pence_add (committed, part->committed);
    }
  line.forecast = has_budget ? MAX (line.budget, used) : used;
  line.method = SAFEGUARD_FORECAST_BUDGET;
  use_typed (self, &line, committed);
  line.forecast = safeguard_pence_add (line.forecast, -used);
  line.so_far = 0;
  if (line.is_income && line.forecast < 0)
    self->forecast.unpaid = MAX (self->forecast.unpaid + line.forecast, 0);
  *has_basis |= !line.is_income;
  add_line (self, &line);
}

/* Adds the spending and the subtotals under @group, which may be SAFEGUARD_NO_HEADING. */
static void
add_spending (SafeguardOutlook *self, int group, gboolean *has_basis)
{
  for (guint i = 0; i < self->funding->headings->len; i++)
    {
      const SafeguardHeading *heading = safeguard_funding_get_heading (self->funding, i);

      if (heading->under != group)
        continue;
      if (heading->is_group)
        {
          add_spending (self, (int)i, has_basis);
          add_subtotal (self, i, has_basis);
        }
      else if (heading->kind == SAFEGUARD_ACCOUNT_EXPENDITURE)
        {
          SafeguardForecastLine line = forecast_heading (self, i, has_basis);

          add_line (self, &line);
        }
    }
}

static void
add_set_aside (SafeguardOutlook *self)
{
  const SafeguardForecastLine line
      = {.id = "set-aside",
         .name = "Money set aside",
         .forecast = safeguard_ledger_get_reserved (self->book->ledger, self->day),
         .budget = -1,
         .heading = SAFEGUARD_NO_HEADING,
         .method = SAFEGUARD_FORECAST_COMMITTED};

  add_line (self, &line);
}

const SafeguardForecastLine *
safeguard_outlook_find_line (const SafeguardOutlook *self, int heading)
{
  for (guint i = 0; i < self->forecast.lines->len; i++)
    if (g_array_index (self->forecast.lines, SafeguardForecastLine, i).heading == heading)
      return &g_array_index (self->forecast.lines, SafeguardForecastLine, i);

  return NULL;
}

/* --- findings */

static void
report_balance (SafeguardOutlook *self)
{
  SafeguardForecast *forecast = &self->forecast;
  g_autofree char *end = g_strdup_printf ("%d", self->year + 1);
  g_autofree char *income = safeguard_pence_to_text (forecast->income);
  g_autofree char *spent = safeguard_pence_to_text (forecast->spending);
  g_autofree char *rest = safeguard_pence_to_text (ABS (forecast->balance));

  if (forecast->income == 0 && !safeguard_statement_has_brought (self->book, self->year)
      && !safeguard_statement_has_movement (self->book, SAFEGUARD_ACCOUNT_INCOME, self->year))
    {
      safeguard_outlook_report (self, FORECAST, "forecast-balance-unknown", NULL, "end", end,
                                "spent", spent);
      return;
    }
  forecast->is_overspent = forecast->balance < 0;
  safeguard_outlook_report (self, FORECAST,
                            forecast->is_overspent ? "forecast-shortfall" : "forecast-balance",
                            NULL, "end", end, "income", income, "spent", spent, "pence", rest);
  if (forecast->is_overspent && safeguard_contributions_are_awaited (self->book, self->year))
    safeguard_outlook_report (self, FORECAST, "forecast-awaits-contributions", NULL, "year",
                              self->statement->year_text);
}

static void
report_method (SafeguardOutlook *self, gint64 unpaid)
{
  static const char *const codes[SAFEGUARD_FORECAST_N_METHODS] = {
      [SAFEGUARD_FORECAST_AVERAGE] = "forecast-uses-average",
      [SAFEGUARD_FORECAST_MEDIAN] = "forecast-uses-median",
      [SAFEGUARD_FORECAST_TYPED] = "forecast-uses-entered",
      [SAFEGUARD_FORECAST_BUDGET] = "forecast-uses-budget",
      [SAFEGUARD_FORECAST_COMMITTED] = "forecast-uses-commitments",
      [SAFEGUARD_FORECAST_NO_MORE] = "forecast-assumes-no-more",
  };
  guint counts[SAFEGUARD_FORECAST_N_METHODS] = {0};
  gboolean has_typed_income = FALSE;
  gint64 brought = safeguard_statement_get_brought (self->book, self->year);
  g_autofree char *brought_text = safeguard_pence_to_text (brought);
  g_autofree char *unpaid_text = safeguard_pence_to_text (unpaid);
  gint64 moved = safeguard_statement_get_moved (self->book, self->year);
  g_autofree char *moved_text = safeguard_pence_to_text (moved);

  if (count_complete_months (self) < SAFEGUARD_PROJECTION_MIN_MONTHS)
    safeguard_outlook_report (self, FORECAST, "forecast-early", NULL, "year",
                              self->statement->year_text);
  SAFEGUARD_ARRAY_FOREACH (const SafeguardForecastLine, line, self->forecast.lines)
    {
      counts[line->method] += !line->is_income || line->method == SAFEGUARD_FORECAST_TYPED;
      has_typed_income |= line->is_income && line->typed != NULL;
    }
  if (unpaid > 0 || !has_typed_income)
    safeguard_outlook_report (self, METHOD,
                              unpaid > 0 ? "forecast-uses-promises" : "forecast-no-more-income",
                              NULL, "pence", unpaid_text);
  for (guint i = 0; i < SAFEGUARD_FORECAST_N_METHODS; i++)
    if (counts[i] > 0)
      {
        g_autofree char *n = g_strdup_printf ("%u heading%s", counts[i], counts[i] == 1 ? "" : "s");

        safeguard_outlook_report (self, METHOD, codes[i], NULL, "headings", n);
      }
  if (moved != 0)
    safeguard_outlook_report (self, METHOD, "forecast-moved-to-reserve", NULL, "pence", moved_text);
  if (brought != 0)
    safeguard_outlook_report (self, METHOD, "forecast-brought-forward", NULL, "pence",
                              brought_text);
}

void
safeguard_outlook_make_forecast (SafeguardOutlook *self)
{
  SafeguardForecast *forecast = &self->forecast;
  gboolean has_basis = FALSE;

  if (self->day >= safeguard_financial_year_end (self->year))
    return;

  forecast->unpaid = add_income (self);
  add_spending (self, SAFEGUARD_NO_HEADING, &has_basis);
  add_set_aside (self);
  if (!has_basis)
    {
      g_array_set_size (forecast->lines, 0);
      safeguard_outlook_report (self, FORECAST, "forecast-not-possible", NULL, "year",
                                self->statement->year_text);
      return;
    }
  forecast->balance = safeguard_pence_add (
      safeguard_pence_add (safeguard_statement_get_brought (self->book, self->year),
                           forecast->income),
      -safeguard_pence_add (forecast->spending,
                            safeguard_statement_get_moved (self->book, self->year)));
  report_balance (self);
  report_method (self, forecast->unpaid);
}
