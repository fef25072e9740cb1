/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Raises an overspend, a budget that is not agreed, and unpaid contributions. */
#include "safeguard-board-points-private.h"

#include "area/safeguard-result-private.h"
#include "safeguard-funding-private.h"
#include "safeguard-outlook-private.h"
#include "safeguard-report-public-private.h"
#include "safeguard-report-sentences-private.h"

static const char *
say_pence (const SafeguardBoardPage *self, gint64 pence)
{
  g_autofree char *text = safeguard_pence_to_text (pence);

  return safeguard_report_print (self->report, "%s", text);
}

/* --- the budget */

/* A ledger and a budget sheet have no forecast, but can show that the budget is already spent. */
static void
add_overspend_so_far (SafeguardBoardPage *self)
{
  const SafeguardReportTable *money = safeguard_report_find_table (self->report, "money");
  guint n_rows = money != NULL ? safeguard_listing_get_n_rows (money->listing) : 0;
  double remaining
      = n_rows > 0 ? safeguard_public_table_get_figure (&(SafeguardPublicTable){money->listing},
                                                        n_rows - 1, "remaining")
                   : NAN;

  if (remaining < 0)
    safeguard_board_raise (self, "The pooled fund's budget was %s overspent on %s.",
                           say_pence (self, (gint64)-remaining), self->date);
}

typedef enum
{
  NOT_COMPARED, /* there is no budget, or no spending */
  WITHIN_BUDGET,
  OVER_BUDGET,
} Forecast;

static Forecast
add_forecast (SafeguardBoardPage *self, SafeguardFundRuling *fund)
{
  g_autoptr (SafeguardOutlook) outlook = safeguard_outlook_new (fund, NULL);
  const SafeguardForecast *forecast = &outlook->forecast;
  gboolean is_final = fund->day == safeguard_financial_year_end (fund->year);
  const char *verb = is_final ? "was" : "is forecast to be";
  gint64 budget = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardForecastLine, line, forecast->lines)
    if (!line->is_income && line->budget > 0)
      budget = safeguard_pence_add (budget, line->budget);

  gint64 excess = budget > 0 ? MAX (forecast->spending - budget, 0) : 0;

  if (excess > 0)
    safeguard_board_raise (self, "The pooled fund's budget %s %s overspent by 31 March %d.", verb,
                           say_pence (self, excess), fund->year + 1);
  /* Income may only be waiting to be typed, so a shortfall is not called an overspend. */
  if (forecast->is_overspent && -forecast->balance != excess)
    safeguard_board_raise (
        self, "The pooled fund %s %s short by 31 March %d, on the income recorded so far.", verb,
        say_pence (self, -forecast->balance), fund->year + 1);

  return excess > 0                             ? OVER_BUDGET
         : budget > 0 && forecast->spending > 0 ? WITHIN_BUDGET
                                                : NOT_COMPARED;
}

/* From the last day before its year, when the agreement is due. */
static void
add_unagreed_budget (SafeguardBoardPage *self, SafeguardFundRuling *fund)
{
  for (gint year = fund->year; year <= safeguard_day_number_get_financial_year (fund->day + 1);
       year++)
    {
      if (safeguard_book_find_proposal (fund->book, year) == NULL)
        continue;

      g_autoptr (SafeguardOutlook) outlook = safeguard_outlook_new_for_year (fund, year);
      g_autofree char *name = safeguard_financial_year_to_text (year);

      if (outlook->proposal.agreed == 0)
        safeguard_board_raise (self, "The budget for %s was proposed, but it was not agreed by %s.",
                               name, self->date);
    }
}

void
safeguard_board_add_budget_points (SafeguardBoardPage *self)
{
  const SafeguardYearRecords *records = self->making->records;
  gboolean is_withheld = safeguard_year_records_withholds (records, "fund", NULL);
  gboolean is_overspent = FALSE, is_checked = FALSE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, records->counted)
    {
      SafeguardFundRuling *fund
          = stored->result != NULL ? safeguard_result_get_fund (stored->result) : NULL;

      if (fund == NULL)
        continue;
      self->topic = "budget";
      add_unagreed_budget (self, fund);
      self->topic = "forecast";
      if (is_withheld)
        continue;

      Forecast forecast = add_forecast (self, fund);

      is_overspent |= forecast == OVER_BUDGET;
      is_checked |= forecast == WITHIN_BUDGET;
    }
  self->topic = "forecast";
  if (!is_overspent)
    add_overspend_so_far (self);
  if (is_checked && !safeguard_board_has_point (self, self->topic, SAFEGUARD_BOARD_NEEDS_ATTENTION))
    safeguard_board_add_point (
        self, SAFEGUARD_BOARD_CLEAR,
        "The pooled fund's spending for the year is forecast to be within its budget.");
}

/* --- contributions */

/* Raises each contribution that a payment under an unrecognised name may have paid. */
static void
add_doubted_contributions (SafeguardBoardPage *self)
{
  const SafeguardReportMaking *making = self->making;
  g_autoptr (SafeguardYearFund) fund
      = safeguard_year_fund_new (making->records, self->report->year, making->asked.on);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearSum, sum, fund->contributions)
    {
      gint64 unplaced = safeguard_board_sum_unplaced (making, sum);

      if (unplaced == 0)
        continue;

      g_autofree char *unpaid = safeguard_pence_to_text (sum->unpaid);
      g_autofree char *paid = safeguard_pence_to_text (unplaced);

      safeguard_board_add_point (
          self,
          sum->unpaid > unplaced ? SAFEGUARD_BOARD_NEEDS_ATTENTION : SAFEGUARD_BOARD_NOT_KNOWN,
          "%s may not have paid %s of its contribution. Check whether it paid the %s that "
          "came from a payer whose name is not recognised.",
          safeguard_board_name_agency (self, sum->name), unpaid, paid);
    }
}

void
safeguard_board_add_contribution_points (SafeguardBoardPage *self)
{
  const SafeguardReportTable *table = safeguard_report_find_table (self->report, "unpaid");
  guint n_rows = table != NULL ? safeguard_listing_get_n_rows (table->listing) : 0;
  gboolean has_unknown = FALSE, has_unpaid = FALSE;

  self->topic = "contributions";
  for (guint row = 0; row < n_rows; row++)
    {
      const SafeguardListingCell *cells = safeguard_listing_get_cell (table->listing, row, 0);
      g_autofree char *amount = safeguard_pence_to_text ((gint64)cells[2].number);

      has_unknown |= !cells[2].has_number;
      if (!cells[2].has_number || cells[2].number == 0)
        continue;
      has_unpaid = TRUE;
      safeguard_board_raise (self, "%s had not yet paid %s of its contribution for %s.",
                             safeguard_board_name_agency (self, cells[0].text), amount,
                             cells[1].text);
    }
  if (table != NULL && has_unknown)
    add_doubted_contributions (self);
  if (table == NULL || safeguard_year_records_withholds (self->making->records, "fund", NULL))
    safeguard_board_add_point (self, SAFEGUARD_BOARD_NOT_KNOWN,
                               "Unpaid contributions: the money is in doubt, so %s.",
                               has_unpaid ? "more may be unpaid" : "it is left out");
  else if (n_rows == 0 || has_unknown)
    safeguard_board_add_point (self, SAFEGUARD_BOARD_NOT_KNOWN,
                               "Unpaid contributions: the files do not show what each partner %s.",
                               n_rows == 0 ? "agreed to pay" : "has paid");
  else if (!has_unpaid)
    safeguard_board_add_point (self, SAFEGUARD_BOARD_CLEAR,
                               "Every agreed contribution has been paid.");
}
