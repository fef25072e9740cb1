/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks for finance's totals, and shows in the report how far they confirm its money. */
#include "safeguard-report-sections-private.h"

#include "safeguard-hint-private.h"
#include "safeguard-join-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-office-finance-totals-private.h"
#include "safeguard-office-report-files-private.h"
#include "safeguard-funding-private.h"

#define HINT_TOTALS SAFEGUARD_HINT ("give-totals", "Check the money before you publish the report.")
#define HINT_DIFFERENCE SAFEGUARD_HINT ("see-difference", "Answer the questions about them.")

static const struct
{
  const char *name, *phrase;
} parts[] = {
    [SAFEGUARD_PART_SPENT] = {"spending", "spent in"},
    [SAFEGUARD_PART_RECEIVED] = {"income", "received in"},
    [SAFEGUARD_PART_BROUGHT_FORWARD]
    = {"the balance brought forward", "brought forward at the start of"},
};

/* Such as "spending and income". */
static const char *
name_parts (SafeguardYearlyReport *self, SafeguardFundParts set)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  for (guint part = 0; part < SAFEGUARD_N_FUND_PARTS; part++)
    if ((set & 1u << part) != 0)
      g_ptr_array_add (names, (char *)parts[part].name);

  g_autofree char *text = safeguard_join (names, " and ");

  return safeguard_report_print (self, "%s", text);
}

static gboolean
has_several (SafeguardFundParts set)
{
  return (set & (set - 1)) != 0;
}

/* An opening balance that only earlier years give is not published by itself. */
static gboolean
has_money (const SafeguardYearRecords *records, const SafeguardYearFund *fund, guint year)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearEntry, entry, records->entries)
    if (safeguard_year_entry_get_year (records, entry) == year)
      return TRUE;

  return safeguard_fund_checks_select (fund->checks, SAFEGUARD_CHECK_GIVEN) != 0;
}

gboolean
safeguard_report_check_money (const SafeguardReportMaking *self, SafeguardYearFund *fund)
{
  SafeguardYearlyReport *report = self->report;
  SafeguardYearRecords *full = safeguard_report_get_full_records (report);
  gboolean is_withheld = safeguard_year_records_withholds (self->records, "fund", NULL);
  /* Totals may end the questions that withhold the fund, so they are still compared. */
  g_autoptr (SafeguardYearFund) guessed
      = is_withheld ? safeguard_year_fund_new (full, report->year, self->last) : NULL;
  const SafeguardYearFund *compared = is_withheld ? guessed : fund;

  memcpy (report->checks, compared->checks, sizeof report->checks);
  report->has_money = has_money (is_withheld ? full : self->records, compared, report->year);
  safeguard_year_ask_about_totals (full, report->checks);

  SafeguardFundParts given = safeguard_fund_checks_select (fund->checks, SAFEGUARD_CHECK_GIVEN);
  gboolean disagrees
      = safeguard_fund_checks_select (report->checks, SAFEGUARD_CHECK_DISAGREES) != 0;
  /* A stored fund that is withheld is not in @fund, but a total must still not replace it. */
  gboolean replaces_stored
      = (given & safeguard_fund_checks_select (report->checks, SAFEGUARD_CHECK_STORED)) != 0;

  report->is_money_checked
      = !is_withheld && safeguard_fund_checks_get_unchecked (report->checks) == 0;
  if (disagrees || replaces_stored)
    {
      safeguard_year_fund_withhold (fund);
      return FALSE;
    }
  if (report->has_money)
    report->unchecked = safeguard_fund_checks_select (fund->checks, SAFEGUARD_CHECK_NO_TOTAL)
                        & (fund->has_brought ? SAFEGUARD_PARTS_ALL : SAFEGUARD_PARTS_BOTH_SIDES);
  report->given = given;

  return TRUE;
}

/* --- what is published */

static void
mark_table (const SafeguardYearlyReport *self,
            const SafeguardYearFund *fund,
            SafeguardListing *listing)
{
  gboolean is_contributions = g_str_equal (listing->id, "contributions");
  SafeguardFundParts shown = is_contributions                         ? SAFEGUARD_PARTS_RECEIVED
                             : g_str_equal (listing->id, "spending")  ? SAFEGUARD_PARTS_SPENT
                             : g_str_equal (listing->id, "statement") ? SAFEGUARD_PARTS_ALL
                                                                      : 0;
  gboolean has_only_agreed_amounts
      = fund->hides_payments || (!fund->has_income && self->records->last_fund_year == 0);

  if (g_str_equal (listing->id, "entry_rows"))
    safeguard_listing_add_checked (listing, self->is_money_checked && self->given == 0);
  else if (is_contributions && has_only_agreed_amounts)
    safeguard_listing_add_checked (listing, FALSE);
  else
    safeguard_fund_checks_mark (fund->checks, shown, listing);
}

static void
describe_given (GString *text, const SafeguardFundCheck *checks, SafeguardFundParts given)
{
  for (guint part = 0; part < SAFEGUARD_N_FUND_PARTS; part++)
    {
      if ((given & 1u << part) == 0)
        continue;

      g_autofree char *amount = safeguard_pence_to_text (checks[part].total->pence);

      g_string_append_printf (text, "%c%s was %s, " SAFEGUARD_AS_GIVEN ". ",
                              g_ascii_toupper (parts[part].name[0]), parts[part].name + 1, amount);
    }
}

static const char *
describe_unchecked (SafeguardYearlyReport *self)
{
  return safeguard_report_print (
      self,
      has_several (self->unchecked)
          ? "The figures for %s have not been checked against finance's totals."
          : "The figure for %s has not been checked against finance's total.",
      name_parts (self, self->unchecked));
}

/* Finance has no totals until the year has ended, and none for a board paper's period. */
static SafeguardFundParts
find_wanted (const SafeguardYearlyReport *self)
{
  gboolean has_ended = self->today > safeguard_financial_year_end ((gint)self->year)
                       && !safeguard_report_is_board_paper (self);

  return safeguard_fund_checks_select (self->checks, SAFEGUARD_CHECK_DISAGREES)
         | (has_ended && self->has_money
                ? safeguard_fund_checks_select (self->checks, SAFEGUARD_CHECK_NO_TOTAL)
                : 0);
}

static void
say_what_is_missing (SafeguardYearlyReport *self)
{
  SafeguardFundParts wanted = find_wanted (self),
                     undivided = self->given & SAFEGUARD_PARTS_BOTH_SIDES;
  g_autoptr (GPtrArray) items = g_ptr_array_new ();

  if (wanted != 0)
    g_ptr_array_add (items, (char *)safeguard_report_print (self, "finance's total%s for %s",
                                                            has_several (wanted) ? "s" : "",
                                                            name_parts (self, wanted)));
  if (undivided != 0)
    g_ptr_array_add (items, (char *)safeguard_report_print (self, "a breakdown of %s",
                                                            name_parts (self, undivided)));

  g_autofree char *text = safeguard_join (items, ", and ");

  if (items->len > 0)
    safeguard_report_miss (self, safeguard_report_print (self, "%s", text),
                           SAFEGUARD_REPORT_OFFICE);
}

void
safeguard_report_mark_money (SafeguardYearlyReport *self, const SafeguardYearFund *fund)
{
  g_autoptr (GString) caveat = g_string_new (NULL);

  SAFEGUARD_ARRAY_FOREACH (SafeguardReportTable, table,
                           safeguard_report_find_section (self, "money")->tables)
    mark_table (self, fund, table->listing);
  describe_given (caveat, fund->checks, self->given);
  if (self->unchecked != 0)
    g_string_append (caveat, describe_unchecked (self));
  if (caveat->len > 0)
    self->money_caveat = safeguard_report_print (self, "%s", g_strchomp (caveat->str));
  say_what_is_missing (self);
}

/* --- for the business unit */

/* NULL unless @check disagrees. */
static const SafeguardYearQuestion *
find_question (const SafeguardYearlyReport *self, const SafeguardFundCheck *check)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearQuestion, question,
                           safeguard_report_get_full_records (self)->questions)
    if (question->is_about_total && check->total != NULL && question->at.row == check->total->at.row
        && g_str_equal (question->at.file, check->total->at.file))
      return question;

  return NULL;
}

/* It never shows the sheets' figure until a total is given, or people would copy that. */
SafeguardListing *
safeguard_report_list_wanted_totals (const SafeguardYearlyReport *self)
{
  static const SafeguardListingColumn columns[] = {{"subject", "Total"},
                                                   {"asks", "Question"},
                                                   {"line", "Line for your saved answers"},
                                                   {"difference", "Difference"},
                                                   {"without_rows", "Line that answers yes"},
                                                   {NULL}};
  SafeguardListing *listing
      = safeguard_listing_new ("wanted_totals", "Totals to get from finance", columns);
  g_autofree char *year = safeguard_financial_year_to_text ((gint)self->year);

  for (guint part = 0; part < SAFEGUARD_N_FUND_PARTS; part++)
    {
      if ((find_wanted (self) & 1u << part) == 0)
        continue;

      const SafeguardYearQuestion *question = find_question (self, &self->checks[part]);
      g_autofree char *subject = safeguard_finance_total_name (part, self->year);
      g_autofree char *asks = g_strdup_printf ("How much was %s %s?", parts[part].phrase, year);
      g_autofree char *line = g_strconcat (subject, " = £...", (char *)NULL);

      safeguard_listing_put_text (listing, subject);
      safeguard_listing_put_text (listing, asks);
      safeguard_listing_put_text (listing, line);
      safeguard_listing_put_text (listing, question != NULL ? question->asks : NULL);
      safeguard_listing_put_text (listing, question != NULL ? question->lines[0] : NULL);
    }

  return listing;
}

void
safeguard_report_write_wanted_totals (const SafeguardYearlyReport *self, SafeguardJson *builder)
{
  g_autoptr (SafeguardListing) listing = safeguard_report_list_wanted_totals (self);

  safeguard_listing_write_rows (listing, listing->id, builder);
}

SafeguardListing *
safeguard_report_list_ignored_lines (const SafeguardYearlyReport *self)
{
  static const SafeguardListingColumn columns[] = {{"says", "Problem"}, {NULL}};
  SafeguardListing *listing = safeguard_listing_new ("ignored_lines", "Ignored lines", columns);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearRemark, remark,
                           safeguard_report_get_full_records (self)->remarks)
    if (remark->at.file != NULL && safeguard_office_is_mapping (remark->at.file))
      {
        g_autofree char *text = g_strdup_printf ("In %s, %s.", remark->at.file, remark->says);

        safeguard_listing_put_text (listing, text);
      }

  return listing;
}

void
safeguard_report_describe_totals (const SafeguardYearlyReport *self, GPtrArray *lines)
{
  g_autoptr (SafeguardListing) ignored = safeguard_report_list_ignored_lines (self);
  gboolean can_be_checked = self->unchecked != 0 && find_wanted (self) != 0;

  if (self->money_caveat != NULL)
    g_ptr_array_add (lines, g_strconcat (self->money_caveat, can_be_checked ? " " HINT_TOTALS : "",
                                         (char *)NULL));
  if (safeguard_fund_checks_select (self->checks, SAFEGUARD_CHECK_DISAGREES) != 0)
    g_ptr_array_add (lines, g_strdup ("The money is left out of the report, because it does not "
                                      "agree with finance's totals. " HINT_DIFFERENCE));
  for (guint row = 0; row < safeguard_listing_get_n_rows (ignored); row++)
    g_ptr_array_add (lines, g_strdup (safeguard_listing_get_cell (ignored, row, 0)->text));
}
