/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* An estimate of income and spending at the end of the year. doc/funding.md gives the method. */
#include "safeguard-outlook-private.h"

/* An average needs payments in this many complete months. */
#define MIN_MONTHS 3

static guint
count_complete_months (const SafeguardOutlook *self)
{
  return safeguard_day_number_get_financial_month (self->day + 1);
}

/* The year's spending if the monthly average continues, or -1 if the payments are not regular. A
 * cost that began during the year is averaged from its first month. The latest month may not have
 * been entered yet, so it can be empty. */
static gint64
project_average (const gint64 *months, guint n_complete)
{
  guint first = 0, last = 0, n_paid = 0;
  gint64 sum = 0, total;

  for (guint i = 0; months != NULL && i < n_complete; i++)
    {
      sum += months[i];
      if (months[i] <= 0)
        continue;
      if (n_paid++ == 0)
        first = i;
      last = i;
    }

  guint span = last - first + 1;

  if (n_paid < MIN_MONTHS || n_paid * 3 < span * 2 || last + 2 < n_complete || sum <= 0)
    return -1;

  return safeguard_pence_scale (sum, 12 - first, span, &total) ? total : G_MAXINT64;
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

  if (line->forecast == 0 && line->so_far == 0 && line->budget < 0)
    return;
  g_array_append_vals (self->forecast.lines, line, 1);
  *total = safeguard_pence_add (*total, line->forecast);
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
      total = safeguard_pence_add (total, unpaid);
    }
  for (guint i = 0; i < self->funding->headings->len; i++)
    {
      const SafeguardHeading *heading = safeguard_funding_get_heading (self->funding, i);

      if (heading->is_group || heading->kind != SAFEGUARD_ACCOUNT_INCOME)
        continue;

      SafeguardForecastLine line = begin_line (self, i);

      raise_to (&line, safeguard_pence_add (line.so_far, expected[i]), SAFEGUARD_FORECAST_PROMISES);
      add_line (self, &line);
    }

  return total;
}

/* Sets @has_basis if the heading has a budget or regular payments. */
static SafeguardForecastLine
forecast_heading (const SafeguardOutlook *self, guint heading, gboolean *has_basis)
{
  const SafeguardBook *book = self->book;
  SafeguardForecastLine line = begin_line (self, heading);
  gint64 committed = -safeguard_ledger_get_balance (book->ledger, book->committed[heading]);
  gint64 average = project_average (
      safeguard_plans_get_months (book->plans, book->heading_accounts[heading], self->year),
      count_complete_months (self));

  if (average >= 0)
    raise_to (&line, average, SAFEGUARD_FORECAST_AVERAGE);
  else if (line.budget >= 0)
    raise_to (&line, line.budget, SAFEGUARD_FORECAST_BUDGET);
  raise_to (&line, safeguard_pence_add (line.so_far, committed), SAFEGUARD_FORECAST_COMMITTED);
  *has_basis |= average >= 0 || line.budget >= 0;

  return line;
}

/* The part of a subtotal's own budget that is left after @used by the headings under it. */
static SafeguardForecastLine
forecast_subtotal (const SafeguardOutlook *self, guint heading, gint64 used)
{
  SafeguardForecastLine line = begin_line (self, heading);

  line.so_far = 0;
  line.forecast = MAX (safeguard_pence_add (line.budget, -used), 0);
  line.method = SAFEGUARD_FORECAST_BUDGET;

  return line;
}

/* Adds the lines under @group, which may be SAFEGUARD_NO_HEADING. Returns their total. */
static gint64
add_spending (SafeguardOutlook *self, int group, gboolean *has_basis)
{
  gint64 total = 0;

  for (guint i = 0; i < self->funding->headings->len; i++)
    {
      const SafeguardHeading *heading = safeguard_funding_get_heading (self->funding, i);

      if (heading->under != group)
        continue;

      gint64 used = heading->is_group ? add_spending (self, (int)i, has_basis) : 0;

      total = safeguard_pence_add (total, used);
      if (heading->kind != SAFEGUARD_ACCOUNT_EXPENDITURE
          || (heading->is_group && !safeguard_statement_has_own_budget (self->book, i, self->year)))
        continue;

      SafeguardForecastLine line = heading->is_group ? forecast_subtotal (self, i, used)
                                                     : forecast_heading (self, i, has_basis);

      *has_basis |= heading->is_group;
      add_line (self, &line);
      total = safeguard_pence_add (total, line.forecast);
    }

  return total;
}

static void
add_set_aside (SafeguardOutlook *self)
{
  const SafeguardForecastLine line
      = {.id = "set-aside",
         .name = "Money set aside",
         .forecast = safeguard_ledger_get_reserved (self->book->ledger, self->day),
         .budget = -1,
         .method = SAFEGUARD_FORECAST_COMMITTED};

  add_line (self, &line);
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
}

static void
report_method (SafeguardOutlook *self, gint64 unpaid)
{
  static const char *const codes[SAFEGUARD_FORECAST_N_METHODS] = {
      [SAFEGUARD_FORECAST_AVERAGE] = "forecast-uses-average",
      [SAFEGUARD_FORECAST_BUDGET] = "forecast-uses-budget",
      [SAFEGUARD_FORECAST_COMMITTED] = "forecast-uses-commitments",
      [SAFEGUARD_FORECAST_NO_MORE] = "forecast-assumes-no-more",
  };
  guint counts[SAFEGUARD_FORECAST_N_METHODS] = {0};
  gint64 brought = safeguard_statement_get_brought (self->book, self->year);
  g_autofree char *brought_text = safeguard_pence_to_text (brought);
  g_autofree char *unpaid_text = safeguard_pence_to_text (unpaid);
  gint64 moved = safeguard_statement_get_moved (self->book, self->year);
  g_autofree char *moved_text = safeguard_pence_to_text (moved);

  if (count_complete_months (self) < MIN_MONTHS)
    safeguard_outlook_report (self, FORECAST, "forecast-early", NULL, "year",
                              self->statement->year_text);
  safeguard_outlook_report (self, METHOD,
                            unpaid > 0 ? "forecast-uses-promises" : "forecast-no-more-income", NULL,
                            "pence", unpaid_text);
  for (guint i = 0; i < self->forecast.lines->len; i++)
    {
      const SafeguardForecastLine *line
          = &g_array_index (self->forecast.lines, SafeguardForecastLine, i);

      counts[line->method] += !line->is_income;
    }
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

  gint64 unpaid = add_income (self);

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
  report_method (self, unpaid);
}
