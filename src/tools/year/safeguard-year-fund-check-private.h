/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-listing-private.h"
#include "safeguard-year-records-private.h"

#define SAFEGUARD_NOT_CHECKED " (not checked)"
#define SAFEGUARD_AS_GIVEN "as given by finance"

typedef enum
{
  SAFEGUARD_CHECK_NO_FIGURE, /* neither the files nor finance give one */
  SAFEGUARD_CHECK_STORED,    /* it is a stored fund's own, so no total applies */
  SAFEGUARD_CHECK_NO_TOTAL,
  SAFEGUARD_CHECK_AGREES,
  SAFEGUARD_CHECK_DISAGREES, /* or the sheets give no such figure */
  SAFEGUARD_CHECK_GIVEN,     /* finance's total replaces the sheets' rows */
} SafeguardCheckState;

/* How one figure of a year's fund compares with finance's total. */
typedef struct
{
  SafeguardCheckState state;
  const SafeguardFinanceTotal *total; /* may be NULL */
  gint64 pence;                       /* what the files add up to */
  gboolean has_sheet_rows, has_stored_entries;
  /* Finance's total for income is higher by this opening balance, so it must not count again. */
  gboolean is_in_income;
  /* These describe the rounding of any budget lines, until the check is finished. */
  GHashTable *budget_rows;
  gint64 unit;
} SafeguardFundCheck;

/* Call it for each entry that counts towards the figure. */
void safeguard_fund_check_add (SafeguardFundCheck *self, const SafeguardYearEntry *entry);
/* Decides the state of each of @checks, which has one for each SafeguardFundPart. Set their amounts
 * first. */
void safeguard_fund_checks_finish (SafeguardFundCheck *checks, const GArray *totals, guint year);
/* The parts that are in @state. */
SafeguardFundParts safeguard_fund_checks_select (const SafeguardFundCheck *checks,
                                                 SafeguardCheckState state);
/* The parts whose figure comes from a sheet, and is not confirmed by finance. */
SafeguardFundParts safeguard_fund_checks_get_unchecked (const SafeguardFundCheck *checks);
/* Shows the state of @parts in the title of a table of money, and in a last column. */
void safeguard_fund_checks_mark (const SafeguardFundCheck *checks,
                                 SafeguardFundParts parts,
                                 SafeguardListing *listing);
/* Adds only the column. */
void safeguard_listing_add_checked (SafeguardListing *listing, gboolean is_checked);

/* Drops the totals that do not apply yet on @on, and ends the questions that the others settle. */
void safeguard_year_apply_totals (SafeguardYearRecords *records, SafeguardDayNumber on);
/* Adds a question for each total that disagrees, and a remark for each that is not used. */
void safeguard_year_ask_about_totals (SafeguardYearRecords *records,
                                      const SafeguardFundCheck *checks);
