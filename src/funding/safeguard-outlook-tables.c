/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The budget figures as tables. */
#include "safeguard-grants-private.h"

#define RECENT_YEARS 3

static void
put_percent (SafeguardListing *table, gboolean is_known, gint64 hundredths)
{
  safeguard_listing_put_number (table, is_known, (double)hundredths / 100);
}

/* Two cells: the change in pence, and as a percentage. */
static void
put_change (SafeguardListing *table, gboolean is_known, gint64 change, gint64 before)
{
  gint64 hundredths = 0;
  gboolean has_percent = is_known && safeguard_change_to_percent (change, before, &hundredths);

  safeguard_listing_put_pence (table, is_known, change);
  put_percent (table, has_percent, hundredths);
}

/* Two cells: the id and the name. */
static void
put_partner (SafeguardListing *table, const SafeguardOutlook *self, guint contributor)
{
  const SafeguardContributor *who = safeguard_funding_get_contributor (self->funding, contributor);
  g_autofree char *name = safeguard_summary_make_sentence (who->name);

  safeguard_listing_put_text (table, who->id);
  safeguard_listing_put_text (table, name);
}

static void
put_year (SafeguardListing *table, gint year)
{
  g_autofree char *text = safeguard_financial_year_to_text (year);

  safeguard_listing_put_text (table, text);
}

/* --- the forecast */

const char *
safeguard_forecast_method_get_name (SafeguardForecastMethod method)
{
  static const char *const names[SAFEGUARD_FORECAST_N_METHODS] = {
      [SAFEGUARD_FORECAST_PROMISES] = "Promises",
      [SAFEGUARD_FORECAST_AVERAGE] = "Monthly average",
      [SAFEGUARD_FORECAST_MEDIAN] = "Typical month",
      [SAFEGUARD_FORECAST_BUDGET] = "Budget",
      [SAFEGUARD_FORECAST_COMMITTED] = "Commitments",
      [SAFEGUARD_FORECAST_NO_MORE] = "Amount so far",
      [SAFEGUARD_FORECAST_TYPED] = "Entered forecast",
  };

  return names[method];
}

static SafeguardListing *
list_forecast (const SafeguardOutlook *self)
{
  static const SafeguardListingColumn columns[] = {
      {"id", "Id", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"side", "In or out", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"heading", "Heading", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"budgeted", "Budget", SAFEGUARD_COLUMN_PENCE, TRUE},
      {"so_far", "So far", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"forecast", "Estimate", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"method", "Based on", SAFEGUARD_COLUMN_TEXT, FALSE},
      {NULL},
  };
  g_autofree char *title = g_strdup_printf ("Estimate for 31 March %d", self->year + 1);
  SafeguardListing *table = safeguard_listing_new ("forecast", title, columns);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardForecastLine, line, self->forecast.lines)
    {
      safeguard_listing_put_text (table, line->id);
      safeguard_listing_put_text (table, line->is_income ? "In" : "Out");
      safeguard_listing_put_text (table, line->name);
      safeguard_listing_put_pence (table, line->budget >= 0, line->budget);
      safeguard_listing_put_pence (table, line->so_far != 0 || line->has_zero, line->so_far);
      safeguard_listing_put_pence (table, TRUE, line->forecast);
      safeguard_listing_put_text (table, safeguard_forecast_method_get_name (line->method));
    }

  return table;
}

/* --- contributions over the years */

/* (transfer full) */
static gint64 *
find_shares (const SafeguardOutlook *self, const SafeguardContribution *all)
{
  guint n = self->funding->contributors->len;
  g_autofree gint64 *amounts = g_new0 (gint64, n + 1);

  for (guint i = 0; i < n; i++)
    amounts[i] = all[i].amount;

  return safeguard_amounts_to_shares (amounts, n);
}

/* The first year with a promise or a payment, or else the present one. */
static gint
find_first_year (const SafeguardOutlook *self)
{
  gint first = self->year;

  for (guint i = 0; i < self->book->accounts->len; i++)
    first = MIN (first, g_array_index (self->book->accounts, SafeguardPromise, i).year);
  for (guint i = 0; i < self->book->undertakings->len; i++)
    first
        = MIN (first, g_array_index (self->book->undertakings, SafeguardUndertaking, i).first_year);

  return MAX (first, SAFEGUARD_LEDGER_FIRST_YEAR);
}

static SafeguardListing *
list_contributions (const SafeguardOutlook *self)
{
  static const SafeguardListingColumn columns[] = {
      {"year", "Year", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"id", "Id", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"partner", "Partner", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"contribution", "Contribution", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"share", "Share", SAFEGUARD_COLUMN_PERCENT, FALSE},
      {"difference", "Change", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"difference_percent", "Change (%)", SAFEGUARD_COLUMN_PERCENT, FALSE},
      {"amount_promised", "Promised", SAFEGUARD_COLUMN_PENCE, TRUE},
      {"amount_paid", "Paid", SAFEGUARD_COLUMN_PENCE, TRUE},
      {NULL},
  };
  SafeguardListing *table
      = safeguard_listing_new ("contributions", "Contributions in every year", columns);
  gint first = find_first_year (self);
  g_autofree SafeguardContribution *before = safeguard_contributions_new (self->book, first - 1);

  for (gint year = first; year <= self->year; year++)
    {
      SafeguardContribution *all = safeguard_contributions_new (self->book, year);
      g_autofree gint64 *shares = find_shares (self, all);

      for (guint i = 0; i < self->funding->contributors->len; i++)
        {
          if (!safeguard_contribution_is_recorded (&all[i]))
            continue;
          put_year (table, year);
          put_partner (table, self, i);
          safeguard_listing_put_pence (table, TRUE, all[i].amount);
          put_percent (table, TRUE, shares[i]);
          put_change (table, safeguard_contribution_is_recorded (&before[i]),
                      all[i].amount - before[i].amount, before[i].amount);
          safeguard_listing_put_pence (table, all[i].promised > 0, all[i].promised);
          safeguard_listing_put_pence (table, TRUE, all[i].paid);
        }
      g_free (before);
      before = all;
    }

  return table;
}

/* The same amounts with one row for each partner. The ids of the columns end in the number of years
 * ago. */
static SafeguardListing *
list_recent (const SafeguardOutlook *self)
{
  static const char *const ids[RECENT_YEARS][2] = {
      {"contribution_0", "share_0"}, {"contribution_1", "share_1"}, {"contribution_2", "share_2"}};
  SafeguardListingColumn columns[2 + 2 * RECENT_YEARS + 1]
      = {{"id", "Id", SAFEGUARD_COLUMN_TEXT, TRUE},
         {"partner", "Partner", SAFEGUARD_COLUMN_TEXT, FALSE}};
  guint n_years = (guint)MIN (self->year - find_first_year (self) + 1, RECENT_YEARS);
  g_autoptr (GPtrArray) owned = g_ptr_array_new_with_free_func (g_free);
  SafeguardContribution *years[RECENT_YEARS];
  gint64 *shares[RECENT_YEARS];

  for (guint i = 0; i < n_years; i++)
    {
      guint ago = n_years - 1 - i;
      char *heading = safeguard_financial_year_to_text (self->year - (gint)ago);

      years[i] = safeguard_contributions_new (self->book, self->year - (gint)ago);
      shares[i] = find_shares (self, years[i]);
      columns[2 + 2 * i]
          = (SafeguardListingColumn){ids[ago][0], heading, SAFEGUARD_COLUMN_PENCE, FALSE};
      columns[3 + 2 * i]
          = (SafeguardListingColumn){ids[ago][1], "Share", SAFEGUARD_COLUMN_PERCENT, FALSE};
      g_ptr_array_add (owned, heading);
      g_ptr_array_add (owned, years[i]);
      g_ptr_array_add (owned, shares[i]);
    }

  SafeguardListing *table
      = safeguard_listing_new ("recent-contributions", "Contributions in recent years", columns);

  for (guint who = 0; who < self->funding->contributors->len; who++)
    {
      gboolean has_any = FALSE;

      for (guint i = 0; i < n_years; i++)
        has_any |= safeguard_contribution_is_recorded (&years[i][who]);
      if (!has_any)
        continue;
      put_partner (table, self, who);
      for (guint i = 0; i < n_years; i++)
        {
          gboolean is_known = safeguard_contribution_is_recorded (&years[i][who]);

          safeguard_listing_put_pence (table, is_known, years[i][who].amount);
          put_percent (table, is_known, shares[i][who]);
        }
    }

  return table;
}

/* --- next year */

SafeguardListing *
safeguard_outlook_list_shares (const SafeguardOutlook *self)
{
  const SafeguardProposal *proposal = &self->proposal;
  gint year = proposal->year != 0 ? proposal->year : self->year + 1;
  g_autofree char *next = safeguard_financial_year_to_text (year);
  g_autofree char *base = safeguard_financial_year_to_text (year - 1);
  g_autofree char *title
      = g_strdup_printf ("%s shares for %s", proposal->agreed != 0 ? "Agreed" : "Proposed", next);
  const SafeguardListingColumn columns[] = {
      {"id", "Id", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"partner", "Partner", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"year_before", base, SAFEGUARD_COLUMN_PENCE, FALSE},
      {"contribution", next, SAFEGUARD_COLUMN_PENCE, FALSE},
      {"share", "Share", SAFEGUARD_COLUMN_PERCENT, FALSE},
      {"difference", "Change", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"difference_percent", "Change (%)", SAFEGUARD_COLUMN_PERCENT, FALSE},
      {NULL},
  };
  SafeguardListing *table = safeguard_listing_new ("shares", title, columns);
  guint n = proposal->after != NULL ? self->funding->contributors->len : 0;
  g_autofree gint64 *shares = safeguard_amounts_to_shares (proposal->after, n);

  for (guint i = 0; i < n; i++)
    {
      if (proposal->before[i] == 0 && proposal->after[i] == 0)
        continue;
      put_partner (table, self, i);
      safeguard_listing_put_pence (table, proposal->before[i] > 0, proposal->before[i]);
      safeguard_listing_put_pence (table, TRUE, proposal->after[i]);
      put_percent (table, TRUE, shares[i]);
      put_change (table, proposal->total_before > 0, proposal->after[i] - proposal->before[i],
                  proposal->before[i]);
    }

  return table;
}

static SafeguardListing *
list_cuts (const SafeguardOutlook *self)
{
  static const SafeguardListingColumn columns[] = {
      {"year", "Year", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"id", "Id", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"partner", "Partner", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"compared_with", "Compared with", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"was", "Was", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"now", "Now", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"cut", "Cut", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"cut_percent", "Cut (%)", SAFEGUARD_COLUMN_PERCENT, FALSE},
      {"notice_given", "Notice given", SAFEGUARD_COLUMN_DAY, TRUE},
      {"notice_due", "Notice due", SAFEGUARD_COLUMN_DAY, TRUE},
      {NULL},
  };
  static const char *const bases[] = {[SAFEGUARD_CUT_FROM_PROMISE] = "The promise",
                                      [SAFEGUARD_CUT_FROM_LAST_YEAR] = "The year before"};
  SafeguardListing *table = safeguard_listing_new ("cuts", "Cuts in contributions", columns);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardFundCut, cut, self->cuts)
    {
      gboolean is_known = cut->basis != SAFEGUARD_CUT_FROM_UNKNOWN;

      put_year (table, cut->year);
      put_partner (table, self, cut->contributor);
      safeguard_listing_put_text (table, bases[cut->basis]);
      safeguard_listing_put_pence (table, is_known, cut->was);
      safeguard_listing_put_pence (table, TRUE, cut->now);
      put_change (table, is_known, cut->was - cut->now, cut->was);
      safeguard_listing_put_day (table, cut->notified);
      safeguard_listing_put_day (table, cut->notice_due);
    }

  return table;
}

static SafeguardListing *
list_reviews (const SafeguardOutlook *self)
{
  static const SafeguardListingColumn columns[] = {
      {"review", "Review", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"started", "Started", SAFEGUARD_COLUMN_DAY, FALSE},
      {"estimate", "Estimated cost", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"spent", "Spent", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"to_pay", "Still to pay", SAFEGUARD_COLUMN_PENCE, FALSE},
      {NULL},
  };
  SafeguardListing *table = safeguard_listing_new ("reviews", "Reviews under way", columns);
  const GPtrArray *reviews = self->book->plans->reviews;

  for (guint i = 0; reviews != NULL && i < reviews->len; i++)
    {
      const SafeguardFundReview *review = reviews->pdata[i];
      gint64 rest = safeguard_fund_review_get_rest (review);

      if (!safeguard_fund_review_is_under_way (review))
        continue;
      safeguard_listing_put_text (table, review->reference);
      safeguard_listing_put_day (table, review->started);
      safeguard_listing_put_pence (table, review->estimate >= 0, review->estimate);
      safeguard_listing_put_pence (table, TRUE, review->spent);
      safeguard_listing_put_pence (table, rest >= 0, rest);
    }

  return table;
}

void
safeguard_outlook_add_tables (const SafeguardOutlook *self, GPtrArray *out)
{
  SafeguardListing *tables[] = {safeguard_outlook_list_shares (self),
                                list_cuts (self),
                                list_forecast (self),
                                list_reviews (self),
                                list_recent (self),
                                list_contributions (self),
                                safeguard_grants_list (self->book, self->year),
                                safeguard_outlook_list_budget (self)};

  for (guint i = 0; i < G_N_ELEMENTS (tables); i++)
    if (safeguard_listing_get_n_rows (tables[i]) > 0)
      g_ptr_array_add (out, tables[i]);
    else
      safeguard_listing_free (tables[i]);
}
