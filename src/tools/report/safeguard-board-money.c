/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A board paper's money: the previous period, this one and the year so far, against the budget. */
#include "safeguard-board-private.h"

#include <stdckdint.h>

#include "safeguard-fund-ruling-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-office-stored-private.h"
#include "safeguard-office-words-private.h"
#include "safeguard-organisation-private.h"
#include "safeguard-outlook-private.h"
#include "safeguard-report-rows-private.h"

enum
{
  BEFORE,
  NOW,
  SO_FAR,
  N_SPANS
};

typedef struct
{
  SafeguardYearFund *fund;
  SafeguardFundParts known; /* of income and spending */
} Span;

/* The sides of the fund whose rows can show what moved from @first to @last in @year. A row with no
 * date, or a budget sheet's total, cannot be placed in a quarter. It belongs only to the year so
 * far, which has 0 as @first. A row with no date may be later than @last, unless @is_latest. */
static SafeguardFundParts
find_dated_sides (const SafeguardYearRecords *records,
                  guint year,
                  SafeguardDayNumber first,
                  SafeguardDayNumber last,
                  gboolean is_latest)
{
  SafeguardFundParts dated = 0, undated = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearEntry, entry, records->entries)
    {
      if (entry->kind == SAFEGUARD_ENTRY_BROUGHT_FORWARD
          || safeguard_year_entry_get_year (records, entry) != year)
        continue;

      gboolean is_total = entry->is_from_budget || entry->day <= SAFEGUARD_SOME_DAY;
      gboolean may_be_later = entry->day > SAFEGUARD_SOME_DAY ? entry->day > last : !is_latest;

      *(is_total && (first != 0 || may_be_later) ? &undated : &dated)
          |= entry->kind == SAFEGUARD_ENTRY_SPENDING ? SAFEGUARD_PARTS_SPENT
                                                     : SAFEGUARD_PARTS_RECEIVED;
    }

  return dated & ~undated;
}

/* The sides of the fund that finance's totals for @year do not contradict. */
static SafeguardFundParts
find_trusted_sides (const SafeguardYearRecords *records, guint year)
{
  if (records->finance_totals->len == 0)
    return SAFEGUARD_PARTS_ALL;

  g_autoptr (SafeguardYearFund) fund
      = safeguard_year_fund_new (records, year, safeguard_financial_year_end ((gint)year));

  return safeguard_fund_checks_select (fund->checks, SAFEGUARD_CHECK_DISAGREES) != 0
             ? 0
             : SAFEGUARD_PARTS_ALL
                   & ~safeguard_fund_checks_select (fund->checks, SAFEGUARD_CHECK_GIVEN);
}

/* With 0 as @first, it is the year up to the end of @period. */
static Span
count_span (const SafeguardReportMaking *self,
            const SafeguardReportPeriod *period,
            SafeguardDayNumber first)
{
  guint year = (guint)safeguard_day_number_get_financial_year (period->first);
  SafeguardDayNumber last = MIN (period->last, self->asked.on);
  gboolean is_latest = last >= MIN (self->report->today, safeguard_financial_year_end ((gint)year));
  Span span = {safeguard_year_fund_new_between (self->records, year, first, last)};

  if (!span.fund->is_too_large && period->first <= last
      && (first == 0
          || safeguard_board_is_covered (self->records->entries, offsetof (SafeguardYearEntry, day),
                                         period)))
    span.known = (find_dated_sides (self->records, year, first, last, is_latest)
                  | SAFEGUARD_PARTS_BROUGHT_FORWARD)
                 & find_trusted_sides (self->records, year);

  return span;
}

static SafeguardListing *
begin_table (SafeguardYearlyReport *report, const char *id, const char *title, gboolean is_spending)
{
  const SafeguardListingColumn columns[] = {
      {is_spending ? "purpose" : "item", is_spending ? "Purpose" : "Item"},
      SAFEGUARD_REPORT_PENCE ("previous", report->previous.name),
      SAFEGUARD_REPORT_PENCE (is_spending ? "spent" : "current", report->period.name),
      SAFEGUARD_REPORT_PENCE ("year_so_far", "Year so far"),
      SAFEGUARD_REPORT_PENCE ("budget", "Budget for the year"),
      SAFEGUARD_REPORT_PENCE ("remaining", "Remaining"),
      {NULL},
  };

  return safeguard_report_begin_table (report, id, title, columns, SAFEGUARD_REPORT_PUBLIC);
}

/* Adds the figures of a row. @budget is negative if there is none. */
static void
put_amounts (SafeguardListing *listing,
             const Span *spans,
             SafeguardFundParts side,
             const gint64 pence[N_SPANS],
             gint64 budget)
{
  for (guint i = 0; i < N_SPANS; i++)
    safeguard_listing_put_pence (listing, (spans[i].known & side) != 0, pence[i]);
  safeguard_listing_put_pence (listing, budget >= 0, budget);
  safeguard_listing_put_pence (listing, budget >= 0 && (spans[SO_FAR].known & side) != 0,
                               safeguard_pence_add (budget, -pence[SO_FAR]));
}

/* Returns -1 if there are no @budgets. */
static gint64
add_up (const GArray *budgets)
{
  gint64 total = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearBudget, budget, budgets)
    total = safeguard_pence_add (total, budget->pence);

  return budgets->len > 0 ? total : -1;
}

/* Returns -1 unless every partner that has paid has an agreed amount. */
static gint64
add_up_agreed (const SafeguardYearFund *fund)
{
  gint64 total = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearSum, sum, fund->contributions)
    {
      if (sum->agency == NULL || !sum->agency->has_agreed)
        return -1;
      total = safeguard_pence_add (total, sum->agency->agreed);
    }

  return fund->contributions->len > 0 ? total : -1;
}

static void
list_totals (SafeguardYearlyReport *report, const Span *spans, const GArray *budgets)
{
  const SafeguardYearFund *so_far = spans[SO_FAR].fund;
  const struct
  {
    const char *id, *label;
    gsize offset;
    SafeguardFundParts side;
    gint64 budget;
  } rows[] = {
      {"contributions", "Contributions", offsetof (SafeguardYearFund, contributed),
       so_far->has_contributions ? SAFEGUARD_PARTS_RECEIVED : 0, add_up_agreed (so_far)},
      {"other_income",
       so_far->reserves.drawn != 0 ? "Other income, and money from the reserve" : "Other income",
       offsetof (SafeguardYearFund, other_income), SAFEGUARD_PARTS_RECEIVED, -1},
      {"income", "All income", offsetof (SafeguardYearFund, received), SAFEGUARD_PARTS_RECEIVED,
       -1},
      {"spending", "Spending", offsetof (SafeguardYearFund, spent), SAFEGUARD_PARTS_SPENT,
       add_up (budgets)},
  };
  SafeguardListing *listing = begin_table (report, "money", "Income and spending", FALSE);
  SafeguardFundParts known = spans[BEFORE].known | spans[NOW].known | spans[SO_FAR].known;

  for (guint row = 0; row < G_N_ELEMENTS (rows) && (known & SAFEGUARD_PARTS_BOTH_SIDES) != 0; row++)
    {
      gint64 pence[N_SPANS];

      for (guint i = 0; i < N_SPANS; i++)
        pence[i] = G_STRUCT_MEMBER (gint64, spans[i].fund, rows[row].offset);
      safeguard_report_add_row_id (listing, rows[row].id);
      safeguard_listing_put_text (listing, rows[row].label);
      put_amounts (listing, spans, rows[row].side, pence, rows[row].budget);
    }
}

typedef struct
{
  const char *name;
  gint64 pence[N_SPANS], budget;
} Purpose;

/* A ledger and a budget may spell a purpose differently. @positions counts from 1. */
static Purpose *
find_purpose (GArray *purposes, GHashTable *positions, const char *name)
{
  g_autofree char *key = safeguard_office_fold (name);

  if (!g_hash_table_contains (positions, key))
    {
      g_array_append_vals (purposes, &(Purpose){name, .budget = -1}, 1);
      g_hash_table_insert (positions, g_strdup (key), GUINT_TO_POINTER (purposes->len));
    }

  return &g_array_index (purposes, Purpose,
                         GPOINTER_TO_UINT (g_hash_table_lookup (positions, key)) - 1);
}

static void
list_spending (SafeguardYearlyReport *report, const Span *spans, const GArray *budgets)
{
  g_autoptr (GArray) purposes = g_array_new (FALSE, FALSE, sizeof (Purpose));
  g_autoptr (GHashTable) positions = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  SafeguardListing *listing = begin_table (report, "spending", "Spending by purpose", TRUE);

  for (guint i = N_SPANS; i-- > 0;)
    SAFEGUARD_ARRAY_FOREACH (SafeguardYearSum, sum, spans[i].fund->spending)
      if ((spans[i].known & SAFEGUARD_PARTS_SPENT) != 0)
        find_purpose (purposes, positions, sum->name)->pence[i] += sum->pence;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearBudget, budget, budgets)
    find_purpose (purposes, positions, budget->purpose)->budget = budget->pence;
  SAFEGUARD_ARRAY_FOREACH (Purpose, purpose, purposes)
    {
      safeguard_listing_put_text (listing, purpose->name);
      /* With a budget for the year, spending under any other purpose is over budget. */
      put_amounts (listing, spans, SAFEGUARD_PARTS_SPENT, purpose->pence,
                   budgets->len > 0 ? MAX (purpose->budget, 0) : -1);
    }
  safeguard_report_add_total (report);
}

static void
list_balance (SafeguardYearlyReport *report, const Span *so_far)
{
  static const SafeguardListingColumn columns[]
      = {{"item", "Item"}, SAFEGUARD_REPORT_PENCE ("amount", "Amount"), {NULL}};
  const SafeguardYearFund *fund = so_far->fund;
  SafeguardListing *listing = safeguard_report_begin_table (report, "balance", "Balance", columns,
                                                            SAFEGUARD_REPORT_PUBLIC);

  if (so_far->known != SAFEGUARD_PARTS_ALL || !(fund->has_brought || fund->is_stored))
    return;
  safeguard_listing_put_text (listing, "Balance");
  safeguard_listing_put_pence (listing, TRUE, fund->balance);
}

static void
put_unpaid (
    SafeguardListing *listing, const char *agency, gint year, gboolean is_known, gint64 pence)
{
  g_autofree char *text = safeguard_financial_year_to_text (year);

  safeguard_listing_put_text (listing, agency);
  safeguard_listing_put_text (listing, text);
  safeguard_listing_put_pence (listing, is_known, MAX (pence, 0));
}

static gboolean
may_be_from (const SafeguardYearRecords *records,
             const SafeguardYearEntry *entry,
             const char *partner)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearAgency, agency, records->agencies)
    if (g_strcmp0 (agency->name, entry->party) == 0)
      return FALSE;
  if (entry->party == NULL)
    return entry->kind == SAFEGUARD_ENTRY_CONTRIBUTION;

  g_autofree char *typed = g_utf8_strdown (entry->party, -1);
  g_autofree char *meant = g_utf8_strdown (partner, -1);
  g_autoptr (SafeguardOrganisation) payer = safeguard_organisation_resolve (NULL, entry->party);

  return safeguard_nearly_spelt (typed, meant)
         || (entry->kind == SAFEGUARD_ENTRY_CONTRIBUTION && payer->kind == NULL);
}

gint64
safeguard_board_sum_unplaced (const SafeguardReportMaking *self, const SafeguardYearSum *partner)
{
  gint64 total = 0;

  if (partner->agency == NULL || !partner->agency->has_agreed || partner->unpaid <= 0)
    return 0;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearEntry, entry, self->records->entries)
    if ((entry->kind == SAFEGUARD_ENTRY_CONTRIBUTION || entry->kind == SAFEGUARD_ENTRY_OTHER_INCOME)
        && entry->pence > 0 && entry->day <= self->asked.on
        && safeguard_year_entry_get_year (self->records, entry) == self->report->year
        && may_be_from (self->records, entry, partner->name)
        && ckd_add (&total, total, entry->pence))
      return G_MAXINT64;

  return total;
}

/* Whether the doubts about the fund are all about spending, or about rows that were read. */
static gboolean
has_all_income (const SafeguardYearlyReport *report)
{
  const SafeguardYearRecords *all = safeguard_report_get_full_records (report);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearQuestion, question, all->questions)
    if (g_strcmp0 (question->kind, "fund") == 0 && !question->is_about_rows
        && question->parts != SAFEGUARD_PARTS_SPENT)
      return FALSE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearColumn, column, all->columns)
    if (g_str_equal (column->kind, "fund") && column->certainty == SAFEGUARD_YEAR_GUESSED
        && !column->is_harmless)
      return FALSE;

  return !safeguard_report_has_lost_row (report, "fund")
         && !safeguard_year_records_withholds (report->records, "agencies", NULL);
}

static gboolean
has_doubted_payment (const SafeguardYearRecords *all, const char *agency)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearEntry, entry, all->entries)
    {
      if (entry->kind != SAFEGUARD_ENTRY_CONTRIBUTION || g_strcmp0 (entry->party, agency) != 0)
        continue;
      if (entry->day <= SAFEGUARD_SOME_DAY)
        return TRUE;
      SAFEGUARD_ARRAY_FOREACH (SafeguardYearDoubtedRow, row, all->doubted_rows)
        if (row->at.row == entry->at.row && g_strcmp0 (row->at.file, entry->at.file) == 0
            && g_strcmp0 (row->at.sheet, entry->at.sheet) == 0)
          return TRUE;
    }

  return FALSE;
}

/* A doubt about other rows must not hide a contribution that is certainly unpaid. */
static void
list_certainly_unpaid (const SafeguardReportMaking *self, SafeguardListing *listing)
{
  SafeguardReportMaking full = *self;

  if (!has_all_income (self->report))
    return;
  full.records = safeguard_report_get_full_records (self->report);

  Span span = count_span (&full, &self->report->period, 0);
  g_autoptr (SafeguardYearFund) fund = span.fund;

  if ((span.known & SAFEGUARD_PARTS_RECEIVED) == 0 || !fund->has_contributions)
    return;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearSum, sum, fund->contributions)
    if (sum->agency != NULL && sum->agency->has_agreed && sum->unpaid > 0
        && !has_doubted_payment (full.records, sum->name)
        && safeguard_board_sum_unplaced (&full, sum) == 0)
      put_unpaid (listing, sum->name, (gint)self->report->year, TRUE, sum->unpaid);
}

/* It has each partner's agreed contribution for this year, and any arrears from earlier years. */
static void
list_unpaid (const SafeguardReportMaking *self, const Span *so_far)
{
  static const SafeguardListingColumn columns[]
      = {{"agency", "Partner"},
         {"item", "Contribution for"},
         SAFEGUARD_REPORT_PENCE ("unpaid", "Not yet paid"),
         {NULL}};
  SafeguardListing *listing = safeguard_report_begin_table (
      self->report, "unpaid", "Unpaid contributions", columns, SAFEGUARD_REPORT_PUBLIC);
  gboolean has_payments
      = (so_far->known & SAFEGUARD_PARTS_RECEIVED) != 0 && so_far->fund->has_contributions;

  if (safeguard_year_records_withholds (self->records, "fund", NULL))
    list_certainly_unpaid (self, listing);
  else
    SAFEGUARD_ARRAY_FOREACH (SafeguardYearSum, sum, so_far->fund->contributions)
      if (sum->agency != NULL && sum->agency->has_agreed)
        put_unpaid (listing, sum->name, (gint)self->report->year,
                    (has_payments || sum->agency->has_pledge)
                        && safeguard_board_sum_unplaced (self, sum) == 0,
                    sum->unpaid);
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, self->records->counted)
    {
      const SafeguardFundRuling *fund
          = stored->result != NULL ? safeguard_result_get_fund (stored->result) : NULL;

      if (fund == NULL || safeguard_stored_has_rejected_rows (stored->record))
        continue;
      SAFEGUARD_ARRAY_FOREACH (SafeguardPromise, promise, fund->book->accounts)
        if (promise->year < (gint)self->report->year && promise->unpaid > 0)
          put_unpaid (listing,
                      safeguard_year_records_find_name (
                          self->records, safeguard_funding_get_contributor (
                                             fund->book->funding, (guint)promise->contributor)
                                             ->name),
                      promise->year, TRUE, promise->unpaid);
    }
}

void
safeguard_board_add_money (const SafeguardReportMaking *self)
{
  SafeguardYearlyReport *report = self->report;
  /* Finance's totals are for the whole year. */
  SafeguardReportMaking whole = *self;

  whole.last = safeguard_financial_year_end ((gint)report->year);

  g_autoptr (SafeguardYearFund) fund
      = safeguard_year_fund_new (self->records, report->year, whole.last);

  safeguard_report_begin_section (report, "money", "Money");
  if (!safeguard_report_check_money (&whole, fund))
    {
      safeguard_report_miss (report, "figures that agree with finance's totals",
                             SAFEGUARD_REPORT_OFFICE);
      return;
    }
  if (fund->is_too_large)
    safeguard_report_note (report, "Money", SAFEGUARD_YEAR_TOO_LARGE);

  g_autoptr (GArray) budgets = safeguard_year_list_budgets (self->records, report->year);
  Span spans[N_SPANS] = {count_span (self, &report->previous, report->previous.first),
                         count_span (self, &report->period, report->period.first),
                         count_span (self, &report->period, 0)};

  list_totals (report, spans, budgets);
  list_spending (report, spans, budgets);
  list_balance (report, &spans[SO_FAR]);
  list_unpaid (self, &spans[SO_FAR]);
  if (report->unchecked != 0)
    report->money_caveat = "These figures have not been checked against finance's totals.";
  for (guint i = 0; i < N_SPANS; i++)
    safeguard_year_fund_free (spans[i].fund);
}
