/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A fund's statement, under the headings in the area's documents. A ledger does not say who decided
 * or signed, so no audit exceptions are reported. */
#include "safeguard-year-area-records-private.h"

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-fund-ruling-private.h"
#include "safeguard-funding-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-names-private.h"

/* The heading with this name, or the only spending heading, or otherwise @purpose. Borrowed. */
static const char *
find_heading (const SafeguardFunding *funding, SafeguardAccountKind kind, const char *purpose)
{
  g_autoptr (SafeguardNames) names = safeguard_names_new ();
  const char *last = NULL, *found;
  guint n = 0;

  for (guint i = 0; i < funding->headings->len; i++)
    {
      const SafeguardHeading *heading = safeguard_funding_get_heading (funding, i);

      if (heading->kind != kind || heading->is_group)
        continue;
      safeguard_names_add (names, heading->id, NULL);
      safeguard_names_add (names, heading->id, heading->name);
      last = heading->id;
      n++;
    }
  found = safeguard_names_find_called (names, purpose, FALSE);

  return found != NULL ? found : n == 1 && kind == SAFEGUARD_ACCOUNT_EXPENDITURE ? last : purpose;
}

static void
put_line (
    SafeguardListing *listing, const char *part, const char *name, gint64 pence, const char *note)
{
  safeguard_listing_put_text (listing, part);
  safeguard_listing_put_text (listing, name);
  safeguard_listing_put_number (listing, name != NULL || note == NULL, (double)pence);
  safeguard_listing_put_text (listing, note);
  safeguard_listing_put_text (listing, NULL);
}

typedef struct
{
  gint64 pence;
  const char *from, *heading; /* only one is set */
} Payment;

static void
write_payment (gpointer item, SafeguardJson *builder)
{
  const Payment *self = item;

  safeguard_json_begin_object (builder);
  safeguard_json_add_integer (builder, "pence", self->pence);
  safeguard_json_add_text (builder, "from", self->from);
  safeguard_json_add_text (builder, "heading", self->heading);
  safeguard_json_end_object (builder);
}

/* An amount that fits no heading gets its own line, so that no money is left out. */
static void
enter (SafeguardListing *listing,
       SafeguardFunding *funding,
       SafeguardAreaRecord *record,
       const GArray *sums,
       SafeguardYearEntryKind kind,
       SafeguardDayNumber day)
{
  gboolean is_spent = kind == SAFEGUARD_ENTRY_SPENDING;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearSum, sum, sums)
    {
      Payment payment = {sum->pence};
      g_autoptr (GError) error = NULL;

      if (kind == SAFEGUARD_ENTRY_CONTRIBUTION)
        payment.from = sum->name;
      else
        payment.heading = find_heading (
            funding, is_spent ? SAFEGUARD_ACCOUNT_EXPENDITURE : SAFEGUARD_ACCOUNT_INCOME,
            sum->name);
      if (sum->pence != 0
          && !safeguard_year_append_event (record, is_spent ? "spent" : "received", day,
                                           write_payment, &payment, &error))
        put_line (listing, is_spent ? "Spending without a heading" : "Income without a heading",
                  sum->name, sum->pence, safeguard_year_say_why (error));
    }
}

static void
put_lines (SafeguardListing *listing,
           const char *part,
           const SafeguardBook *book,
           SafeguardAccountKind kind,
           gint year)
{
  for (guint i = 0; i < book->funding->headings->len; i++)
    {
      const SafeguardHeading *heading = safeguard_funding_get_heading (book->funding, i);

      if (!heading->is_group && heading->kind == kind && safeguard_statement_shows (book, i, year))
        put_line (listing, part, heading->name, safeguard_statement_get_heading (book, i, year),
                  NULL);
    }
}

static void
put_result (SafeguardListing *listing, const SafeguardFundRuling *ruling, guint year)
{
  put_lines (listing, "Income", ruling->book, SAFEGUARD_ACCOUNT_INCOME, (gint)year);
  put_lines (listing, "Expenditure", ruling->book, SAFEGUARD_ACCOUNT_EXPENDITURE, (gint)year);
}

static gboolean
put_statement (SafeguardListing *listing, const SafeguardYearAsked *asked, GError **error)
{
  guint year = safeguard_year_find_fund_year (asked);

  /* The files may have no date at all. */
  if (year == 0)
    year = (guint)safeguard_day_number_get_financial_year (asked->on);

  SafeguardDayNumber first = safeguard_financial_year_begin ((gint)year);
  SafeguardDayNumber last = CLAMP (asked->on, first, safeguard_financial_year_end ((gint)year));
  g_autoptr (SafeguardArea) area = safeguard_year_open_local_area (asked, last, error);
  g_autoptr (SafeguardPolicy) policy
      = area != NULL ? safeguard_area_get_policy (area, last, error) : NULL;
  SafeguardFunding *funding = policy != NULL ? safeguard_policy_get_funding (policy, error) : NULL;
  g_autoptr (SafeguardAreaRecord) record
      = funding != NULL ? safeguard_area_create (area, "fund", "fund", error) : NULL;

  if (record == NULL)
    return FALSE;

  g_autoptr (SafeguardYearFund) fund = safeguard_year_ask_fund (asked);

  if (fund->is_too_large)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_OUT_OF_RANGE, NULL, NULL,
                           SAFEGUARD_YEAR_TOO_LARGE);
      return FALSE;
    }
  enter (listing, funding, record, fund->contributions, SAFEGUARD_ENTRY_CONTRIBUTION, first);
  enter (listing, funding, record, fund->income, SAFEGUARD_ENTRY_OTHER_INCOME, first);
  enter (listing, funding, record, fund->spending, SAFEGUARD_ENTRY_SPENDING, first);

  g_autoptr (SafeguardResult) result = safeguard_year_evaluate_now (record, error);

  if (result == NULL)
    return FALSE;

  put_result (listing, safeguard_result_get_fund (result), year);

  return TRUE;
}

SafeguardListing *
safeguard_year_list_statement (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"part", "Section", SAFEGUARD_COLUMN_TEXT},
      {"name", "Heading", SAFEGUARD_COLUMN_TEXT},
      {"pence", "Amount", SAFEGUARD_COLUMN_PENCE},
      {"note", "Note", SAFEGUARD_COLUMN_TEXT},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new (
      "statement", "Fund statement, using the area's budget headings", columns);
  g_autoptr (GError) error = NULL;

  if (asked->owner != NULL || !safeguard_year_asks_for_partnership (asked))
    return listing;

  guint year = safeguard_year_find_fund_year (asked);
  SafeguardFundRuling *stored = safeguard_year_find_stored_fund (asked->records, year);

  if (stored != NULL)
    put_result (listing, stored, year);
  else if (asked->area != NULL && asked->records->entries->len > 0
           && !put_statement (listing, asked, &error))
    put_line (listing, "No statement", NULL, 0, safeguard_year_say_why (error));

  return listing;
}
