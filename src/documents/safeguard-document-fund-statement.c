/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The fund's statement for a financial year, with the forecast and next year's shares. It is for a
 * board, so it gives the cost of reviews only as a total. */
#include "safeguard-documents-internal.h"

#include "area/safeguard-area-private.h"
#include "safeguard-grants-private.h"
#include "safeguard-list-private.h"
#include "safeguard-reserves-private.h"

#define MAX_EXCEPTIONS 40

void
safeguard_composer_reword_table (SafeguardComposer *self,
                                 SafeguardListing *table,
                                 const char *const (*wording)[2],
                                 guint n)
{
  for (guint i = table->columns->len; i-- > 0;)
    {
      SafeguardListingColumn *column = &g_array_index (table->columns, SafeguardListingColumn, i);

      for (guint j = 0; j < n; j++)
        if (g_str_equal (column->id, wording[j][0]))
          column->heading
              = g_string_chunk_insert (table->texts, safeguard_composer_text (self, wording[j][1]));
      if (column->is_detail)
        safeguard_listing_leave_out (table, column->id);
    }
}

/* A heading that is a year stays as it is. */
static SafeguardListing *
reword (SafeguardComposer *self, SafeguardListing *table)
{
  static const char *const wording[][2] = {
      {"partner", "partner"},
      {"heading", "heading"},
      {"budget", "budget"},
      {"committed", "committed-column"},
      {"variance", "variance"},
      {"method", "based-on"},
      {"share", "share"},
      {"difference", "change"},
      {"difference_percent", "change-percent"},
      {"purpose", "purpose"},
      {"spend_by", "spend-by"},
      {"received", "received"},
      {"spent", "spent"},
      {"left", "grant-left"},
  };

  safeguard_composer_reword_table (self, table, wording, G_N_ELEMENTS (wording));

  return table;
}

static void
add_findings (SafeguardComposer *self, const SafeguardOutlook *outlook, SafeguardOutlookTopic topic)
{
  safeguard_paper_add_paragraph (
      self->paper,
      safeguard_composer_take (self, safeguard_outlook_say (outlook, topic, G_MAXUINT)));
}

static void
add_amount (SafeguardComposer *self,
            SafeguardListing *table,
            const char *id,
            gboolean is_known,
            gint64 pence)
{
  safeguard_listing_put_text (table, safeguard_composer_text (self, id));
  safeguard_listing_put_pence (table, is_known, pence);
}

static SafeguardListing *
new_amounts (SafeguardComposer *self, const char *id)
{
  static const SafeguardListingColumn columns[] = {
      {"item", "item", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"amount", "amount", SAFEGUARD_COLUMN_PENCE, FALSE},
      {0},
  };

  return safeguard_composer_new_table (self, id, columns);
}

static void
add_balance (SafeguardComposer *self, SafeguardFundRuling *statement)
{
  SafeguardListing *table = new_amounts (self, "summary");
  gint64 brought = safeguard_fund_ruling_get_brought_forward (statement);
  gint64 income = safeguard_fund_ruling_get_income_total (statement);
  gint64 spent = safeguard_fund_ruling_get_expenditure_total (statement);
  gint64 committed = safeguard_book_get_cover (statement->book, statement->day).committed;
  gint64 moved = safeguard_statement_get_moved (statement->book, statement->year);
  gint64 balance;
  gboolean is_known = safeguard_statement_get_balance (statement->book, statement->year, &balance);

  safeguard_composer_add_heading (self, 1, "balance-title");
  if (brought != 0)
    add_amount (self, table, "brought-forward", TRUE, brought);
  add_amount (
      self, table, "income",
      safeguard_statement_has_movement (statement->book, SAFEGUARD_ACCOUNT_INCOME, statement->year),
      income);
  add_amount (self, table, "spending",
              safeguard_statement_has_movement (statement->book, SAFEGUARD_ACCOUNT_EXPENDITURE,
                                                statement->year),
              spent);
  if (moved != 0)
    add_amount (self, table, "moved-to-reserve", TRUE, moved);
  add_amount (self, table, "balance", is_known, balance);
  safeguard_paper_take_table_with_total (self->paper, table);
  if (!is_known)
    safeguard_paper_add_paragraph (self->paper, safeguard_composer_text (self, "balance-prompt"));
  if (committed > 0)
    safeguard_paper_add_paragraph (
        self->paper, safeguard_composer_fill (self, "committed", "amount",
                                              safeguard_composer_pounds (self, committed)));
}

/* As in the findings that it is listed with. */
static const char *
format_amount (SafeguardComposer *self, gint64 pence)
{
  return safeguard_composer_take (self, safeguard_pence_to_text (pence));
}

static gboolean
has_ended (const SafeguardOutlook *outlook)
{
  return outlook->day >= safeguard_financial_year_end (outlook->year);
}

static void
add_bullets (SafeguardComposer *self, const GPtrArray *findings)
{
  for (guint i = 0; i < findings->len; i++)
    safeguard_paper_add_bullet (self->paper, safeguard_finding_get_message (findings->pdata[i]));
}

/* The position, the estimate, and anything in the later sections that needs a decision. */
static void
add_summary (SafeguardComposer *self,
             const SafeguardOutlook *outlook,
             const SafeguardNextBudget *next)
{
  g_autoptr (SafeguardSummary) summary
      = safeguard_ruling_get_summary (SAFEGUARD_RULING (outlook->statement));
  g_autofree char *position = g_strconcat (safeguard_summary_get_headline (summary), ".", NULL);

  safeguard_paper_add_paragraph (
      self->paper,
      safeguard_composer_fill (
          self, has_ended (outlook) ? "period-ended" : "period-so-far", "area",
          safeguard_composer_take (
              self, safeguard_area_name_partnership (self->context->area, self->context->policy)),
          "start", safeguard_composer_date (self, safeguard_financial_year_begin (outlook->year)),
          "end", safeguard_composer_date (self, outlook->day)));
  safeguard_composer_add_heading (self, 1, "summary");
  safeguard_paper_add_bullet (self->paper, position);
  safeguard_paper_add_bullet (
      self->paper,
      safeguard_composer_take (
          self, safeguard_outlook_say (outlook, SAFEGUARD_OUTLOOK_FORECAST, G_MAXUINT)));
  if (outlook->forecast.lines->len > 0 && outlook->forecast.unpaid > 0)
    safeguard_paper_add_bullet (
        self->paper, safeguard_composer_fill (self, "estimate-includes-unpaid", "amount",
                                              format_amount (self, outlook->forecast.unpaid)));
  safeguard_paper_add_bullet (self->paper, safeguard_composer_describe_gap (self, next));
  for (guint topic = SAFEGUARD_OUTLOOK_CUTS; topic <= SAFEGUARD_OUTLOOK_RESERVE; topic++)
    for (guint i = 0; i < outlook->findings[topic]->len; i++)
      {
        SafeguardFinding *finding = outlook->findings[topic]->pdata[i];

        if (safeguard_finding_get_severity (finding) != SAFEGUARD_FINDING_SEVERITY_INFORMATION)
          safeguard_paper_add_bullet (self->paper, safeguard_finding_get_message (finding));
      }
}

/* Says how much may be counted twice, if anything. */
static void
add_doubt (SafeguardComposer *self, const char *id, gint64 pence)
{
  if (pence > 0)
    safeguard_paper_add_bullet (
        self->paper, safeguard_composer_fill (self, id, "amount", format_amount (self, pence)));
}

static void
add_forecast_notes (SafeguardComposer *self, const SafeguardOutlook *outlook)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardForecastLine, line, outlook->forecast.lines)
    {
      /* The table dates only the forecasts of spending. */
      if (line->typed == NULL || (line->typed->forecast_note == NULL && !line->is_income))
        continue;
      safeguard_paper_add_bullet (
          self->paper,
          safeguard_composer_fill (
              self, line->typed->forecast_note != NULL ? "forecast-with-note" : "forecast-entered",
              "heading", line->name, "amount", format_amount (self, line->typed->forecast), "date",
              safeguard_composer_date (self, line->typed->moment.day), "note",
              line->typed->forecast_note));
    }
  add_bullets (self, outlook->findings[SAFEGUARD_OUTLOOK_EXCEEDED]);
  add_bullets (self, outlook->findings[SAFEGUARD_OUTLOOK_HEADINGS]);
  add_doubt (self, "commitment-prompt", outlook->statement->maybe_paid);
  add_doubt (self, "changed-rows-prompt", outlook->statement->maybe_replaced);
}

/* States the variance in the last row of @table. */
static void
add_variance (SafeguardComposer *self,
              const SafeguardOutlook *outlook,
              const SafeguardListing *table)
{
  static const char *const ids[2][2]
      = {{"forecast-under", "forecast-over"}, {"outturn-under", "outturn-over"}};

  for (guint i = 0; i < table->columns->len; i++)
    {
      SafeguardListingCell cell
          = safeguard_listing_read_cell (table, safeguard_listing_get_n_rows (table) - 1, i);

      if (g_str_equal (g_array_index (table->columns, SafeguardListingColumn, i).id, "variance")
          && cell.has_number && cell.number != 0 && ABS (cell.number) <= SAFEGUARD_PLAN_MAX_PENCE)
        safeguard_paper_add_paragraph (
            self->paper,
            safeguard_composer_fill (self, ids[has_ended (outlook)][cell.number > 0], "amount",
                                     format_amount (self, (gint64)ABS (cell.number))));
    }
}

static void
add_budget (SafeguardComposer *self, const SafeguardOutlook *outlook)
{
  const char *const wording[][2]
      = {{"forecast", has_ended (outlook) ? "outturn" : "forecast-column"}};
  SafeguardListing *table = reword (self, safeguard_outlook_list_budget (outlook));
  gboolean is_empty = safeguard_listing_get_n_rows (table) == 0;

  safeguard_composer_reword_table (self, table, wording, G_N_ELEMENTS (wording));
  safeguard_composer_add_heading (self, 1, "budget-title");
  if (!is_empty)
    add_variance (self, outlook, table);
  safeguard_paper_take_table_with_total (self->paper, table);
  if (is_empty)
    safeguard_composer_add_paragraph (self, "nothing-recorded");
  else
    safeguard_paper_add_note (
        self->paper,
        safeguard_composer_text (self, has_ended (outlook) ? "outturn-method" : "variance-method"));
  add_forecast_notes (self, outlook);
  if (!is_empty)
    safeguard_paper_add_page_break (self->paper);
}

static void
add_section (SafeguardComposer *self,
             guint level,
             const char *id,
             const SafeguardOutlook *outlook,
             SafeguardOutlookTopic topic)
{
  if (outlook->findings[topic]->len == 0)
    return;
  safeguard_composer_add_heading (self, level, id);
  add_findings (self, outlook, topic);
}

static void
add_each_reserve (SafeguardComposer *self, const SafeguardOutlook *outlook)
{
  static const SafeguardListingColumn columns[] = {
      {"reserve", "reserve-name", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"opening", "reserve-opening", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"closing", "reserve-closing", SAFEGUARD_COLUMN_PENCE, FALSE},
      {0},
  };
  SafeguardListing *table = safeguard_composer_new_table (self, "each-reserve", columns);

  for (guint i = 0; i < outlook->funding->reserves->len; i++)
    {
      const char *name = safeguard_funding_get_reserve (outlook->funding, i)->name;
      SafeguardHolding opening
          = safeguard_statement_get_opening_holding (outlook->book, i, outlook->year);
      SafeguardHolding closing = safeguard_statement_get_holding (outlook->book, i, outlook->year);

      if (!closing.is_recorded)
        continue;
      safeguard_listing_put_text (table, safeguard_composer_capitalise (self, name));
      safeguard_listing_put_pence (table, !opening.is_overdrawn, opening.pence);
      safeguard_listing_put_pence (table, !closing.is_overdrawn, closing.pence);
    }
  safeguard_paper_take_table (self->paper, table);
}

static void
add_reserve (SafeguardComposer *self, const SafeguardOutlook *outlook)
{
  SafeguardReserveYear reserves = safeguard_statement_get_reserves (outlook->book, outlook->year);

  safeguard_composer_add_heading (self, 1, "reserve");
  if (reserves.is_used)
    {
      SafeguardListing *table = new_amounts (self, "reserve");

      add_amount (self, table, "reserve-opening", !reserves.is_opening_unknown, reserves.opening);
      add_amount (self, table, "reserve-from-balance", TRUE, reserves.from_balance);
      add_amount (self, table, "reserve-new-money", TRUE, reserves.new_money);
      add_amount (self, table, "reserve-drawn", TRUE, reserves.drawn);
      add_amount (self, table, "reserve-closing", !reserves.is_closing_unknown, reserves.closing);
      safeguard_paper_take_table_with_total (self->paper, table);
      add_each_reserve (self, outlook);
    }
  if (!outlook->cover.is_known && outlook->cover.n_reviews == 0)
    safeguard_composer_add_paragraph (self, "reserve-prompt");
  add_findings (self, outlook, SAFEGUARD_OUTLOOK_RESERVE);
}

static void
add_grants (SafeguardComposer *self, const SafeguardOutlook *outlook)
{
  SafeguardListing *table = safeguard_grants_list (outlook->book, outlook->year);

  if (safeguard_listing_get_n_rows (table) == 0)
    {
      safeguard_listing_free (table);
      return;
    }
  safeguard_composer_add_heading (self, 1, "grants");
  safeguard_paper_take_table (self->paper, reword (self, table));
}

static void
add_next_year (SafeguardComposer *self, const SafeguardOutlook *outlook)
{
  const SafeguardProposal *proposal = &outlook->proposal;
  SafeguardListing *table = reword (self, safeguard_outlook_list_shares (outlook));
  g_autofree char *year
      = safeguard_financial_year_to_text (proposal->year != 0 ? proposal->year : outlook->year + 1);
  gint64 change = proposal->total - proposal->total_before, percent = 0;
  gboolean compares = safeguard_change_to_percent (change, proposal->total_before, &percent);

  safeguard_paper_add_heading (self->paper, 1,
                               safeguard_composer_fill (self, "next-year", "year", year));
  if (proposal->year == 0)
    safeguard_composer_add_paragraph (self, "next-year-prompt");
  add_findings (self, outlook, SAFEGUARD_OUTLOOK_PROPOSAL);
  add_findings (self, outlook, SAFEGUARD_OUTLOOK_SHARES);
  if (safeguard_listing_get_n_rows (table) > 0)
    {
      safeguard_listing_put_text (table, safeguard_composer_text (self, "total"));
      safeguard_listing_put_pence (table, compares, proposal->total_before);
      safeguard_listing_put_pence (table, TRUE, proposal->total);
      safeguard_listing_put_number (table, proposal->total > 0, 100);
      safeguard_listing_put_pence (table, compares, change);
      safeguard_listing_put_number (table, compares, (double)percent / 100);
    }
  safeguard_paper_take_table_with_total (self->paper, table);
}

/* Unpaid contributions have their own table. */
static void
add_exceptions (SafeguardComposer *self, SafeguardFundRuling *statement)
{
  g_autoptr (GListModel) exceptions = safeguard_fund_ruling_get_exceptions (statement);
  guint n = 0;

  for (guint i = 0; i < g_list_model_get_n_items (exceptions); i++)
    {
      SafeguardFinding *finding = safeguard_list_peek (exceptions, i);

      if (g_str_equal (safeguard_finding_get_code (finding), "contribution-outstanding"))
        continue;
      if (n++ == 0)
        safeguard_composer_add_heading (self, 1, "exceptions");
      if (n <= MAX_EXCEPTIONS)
        safeguard_paper_add_bullet (
            self->paper,
            safeguard_composer_capitalise (self, safeguard_finding_get_message (finding)));
    }
  if (n > MAX_EXCEPTIONS)
    {
      g_autofree char *more = g_strdup_printf ("%u", n - MAX_EXCEPTIONS);

      safeguard_paper_add_paragraph (
          self->paper, safeguard_composer_fill (self, "more-exceptions", "number", more));
    }
}

static void
compose (SafeguardComposer *self)
{
  SafeguardFundRuling *statement = safeguard_result_get_fund (self->result);
  g_autoptr (SafeguardOutlook) outlook = safeguard_outlook_new (statement, NULL);
  SafeguardNextBudget next = safeguard_next_budget_get (outlook);

  safeguard_paper_set_title (self->paper,
                             safeguard_composer_fill (self, "title", "year", statement->year_text));
  add_summary (self, outlook, &next);
  add_budget (self, outlook);
  add_balance (self, statement);
  safeguard_composer_add_income (self, outlook);
  safeguard_composer_add_contributions (self, outlook);
  add_section (self, 2, "cuts", outlook, SAFEGUARD_OUTLOOK_CUTS);
  add_grants (self, outlook);
  add_section (self, 1, "forecast", outlook, SAFEGUARD_OUTLOOK_METHOD);
  add_reserve (self, outlook);
  safeguard_composer_add_next_budget (self, outlook, &next);
  /* Partners that have already promised need no proposal. */
  if (outlook->proposal.year != 0 || !next.has_promises)
    add_next_year (self, outlook);
  add_exceptions (self, statement);
  safeguard_composer_add_heading (self, 1, "approval");
  safeguard_composer_add_field (self, "prepared-by", safeguard_composer_text (self, "name-prompt"));
  safeguard_composer_add_field (self, "approved-by", safeguard_composer_text (self, "name-prompt"));
  safeguard_composer_add_field (self, "date-approved",
                                safeguard_composer_text (self, "date-prompt"));
}

const SafeguardDocumentType safeguard_document_type_fund_statement = {
    .name = "fund-statement",
    .kind = "fund",
    .compose = compose,
};
