/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The table of budget, spending, commitments, forecast and variance, which every view shows. */
#include "safeguard-outlook-private.h"

/* The amounts of one heading, or the sum of several. */
typedef struct
{
  guint n_headings;
  gboolean has_budget, has_spending;
  gint64 budget, spent, committed, forecast;
} Figures;

typedef struct
{
  const SafeguardOutlook *outlook;
  SafeguardListing *listing;
  gboolean has_forecast;
  guint n_headings;
} Table;

static void
add_figures (Figures *sum, Figures part)
{
  sum->n_headings += part.n_headings;
  sum->has_budget |= part.has_budget;
  sum->has_spending |= part.has_spending;
  sum->budget = safeguard_pence_add (sum->budget, part.budget);
  sum->spent = safeguard_pence_add (sum->spent, part.spent);
  sum->committed = safeguard_pence_add (sum->committed, part.committed);
  sum->forecast = safeguard_pence_add (sum->forecast, part.forecast);
}

/* @n_headings is 0 if the heading has nothing to show. */
static Figures
read_heading (const Table *self, guint heading)
{
  const SafeguardBook *book = self->outlook->book;
  gint year = self->outlook->year;
  const SafeguardForecastLine *line = safeguard_outlook_find_line (self->outlook, (int)heading);
  Figures one
      = {.spent = safeguard_statement_get_heading (book, heading, year),
         .committed = -safeguard_ledger_get_balance (book->ledger, book->committed[heading])};

  one.has_budget = safeguard_statement_get_budget (book, heading, year, &one.budget);
  one.has_spending
      = one.spent != 0 || safeguard_book_has_zero (book, SAFEGUARD_ZERO_HEADING, heading, year)
        || safeguard_plans_get_months (book->plans, book->heading_accounts[heading], year) != NULL;
  one.forecast = line != NULL ? line->forecast : one.spent;
  one.n_headings = one.has_budget || one.has_spending || one.committed != 0 || line != NULL;

  return one;
}

/* (transfer full) */
static char *
describe_basis (const SafeguardForecastLine *line)
{
  gboolean is_typed = line->method == SAFEGUARD_FORECAST_TYPED;
  g_autofree char *detail
      = is_typed ? safeguard_day_number_to_text (line->typed->moment.day)
                 : g_ascii_strdown (safeguard_forecast_method_get_name (line->method), -1);

  return g_strconcat (is_typed ? "Entered on " : "Estimate: ", detail, NULL);
}

typedef struct
{
  const char *id, *kind, *name;
  gboolean counts_unbudgeted;        /* with no budget, the whole forecast is a variance */
  const SafeguardForecastLine *line; /* or NULL */
} Row;

static void
put_row (const Table *self, Row row, Figures figures)
{
  SafeguardListing *listing = self->listing;
  const SafeguardFundAct *typed = row.line != NULL ? row.line->typed : NULL;
  g_autofree char *name = safeguard_summary_make_sentence (row.name);
  g_autofree char *basis = row.line != NULL ? describe_basis (row.line) : NULL;

  safeguard_listing_put_text (listing, row.id);
  safeguard_listing_put_text (listing, row.kind);
  safeguard_listing_put_text (listing, name);
  safeguard_listing_put_number (listing, figures.has_budget, (double)figures.budget);
  safeguard_listing_put_number (listing, figures.has_spending, (double)figures.spent);
  safeguard_listing_put_number (listing, TRUE, (double)figures.committed);
  safeguard_listing_put_number (listing, self->has_forecast, (double)figures.forecast);
  safeguard_listing_put_number (listing,
                                self->has_forecast && (figures.has_budget || row.counts_unbudgeted),
                                (double)safeguard_pence_add (figures.forecast, -figures.budget));
  safeguard_listing_put_text (listing, basis);
  safeguard_listing_put_day (listing, typed != NULL ? typed->moment.day : 0);
  safeguard_listing_put_number (listing, typed != NULL,
                                typed != NULL ? (double)row.line->formula : 0);
  safeguard_listing_put_text (listing, typed != NULL ? typed->forecast_note : NULL);
}

static Figures put_headings (const Table *self, int group, gboolean counts_unbudgeted);

/* A subtotal can have a budget of its own. Without one, it is left out if it repeats the total. */
static Figures
put_group (const Table *self, guint group, gboolean counts_unbudgeted)
{
  const SafeguardOutlook *outlook = self->outlook;
  const SafeguardHeading *heading = safeguard_funding_get_heading (outlook->funding, group);
  const SafeguardForecastLine *unused = safeguard_outlook_find_line (outlook, (int)group);
  gboolean has_own = safeguard_statement_has_own_budget (outlook->book, group, outlook->year);
  Figures sum = put_headings (self, (int)group, counts_unbudgeted && !has_own);
  g_autofree char *name = g_strconcat ("Subtotal: ", heading->name, NULL);

  if (has_own)
    sum.has_budget
        = safeguard_statement_get_budget (outlook->book, group, outlook->year, &sum.budget);
  if (unused != NULL)
    sum.forecast = safeguard_pence_add (sum.forecast, unused->forecast);

  gboolean is_part_of_total = sum.n_headings > 0 && sum.n_headings < self->n_headings;
  gboolean has_own_forecast = unused != NULL && (unused->forecast > 0 || unused->typed != NULL);

  if (has_own || unused != NULL || is_part_of_total)
    put_row (self,
             (Row){.id = heading->id,
                   .kind = "subtotal",
                   .name = name,
                   .counts_unbudgeted = counts_unbudgeted,
                   .line = has_own_forecast ? unused : NULL},
             sum);

  return sum;
}

/* Adds the rows under @group, which may be SAFEGUARD_NO_HEADING. */
static Figures
put_headings (const Table *self, int group, gboolean counts_unbudgeted)
{
  Figures sum = {0};

  for (guint i = 0; i < self->outlook->funding->headings->len; i++)
    {
      const SafeguardHeading *heading = safeguard_funding_get_heading (self->outlook->funding, i);

      if (heading->under != group || heading->kind != SAFEGUARD_ACCOUNT_EXPENDITURE)
        continue;

      Figures part
          = heading->is_group ? put_group (self, i, counts_unbudgeted) : read_heading (self, i);

      if (!heading->is_group && part.n_headings > 0)
        put_row (self,
                 (Row){.id = heading->id,
                       .kind = "heading",
                       .name = heading->name,
                       .counts_unbudgeted = counts_unbudgeted,
                       .line = safeguard_outlook_find_line (self->outlook, (int)i)},
                 part);
      add_figures (&sum, part);
    }

  return sum;
}

SafeguardListing *
safeguard_outlook_list_budget (const SafeguardOutlook *self)
{
  gboolean has_ended = self->day >= safeguard_financial_year_end (self->year);
  const SafeguardListingColumn columns[] = {
      {"id", "Id", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"kind", "Kind of row", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"heading", "Heading", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"budget", "Budget", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"spent", "Spent", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"committed", "Committed", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"forecast", has_ended ? "Outturn" : "Forecast", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"variance", "Variance", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"method", "Based on", SAFEGUARD_COLUMN_TEXT, self->forecast.lines->len == 0},
      {"entered_on", "Forecast entered", SAFEGUARD_COLUMN_DAY, TRUE},
      {"formula", "Formula", SAFEGUARD_COLUMN_PENCE, TRUE},
      {"note", "Note", SAFEGUARD_COLUMN_TEXT, TRUE},
      {NULL},
  };
  Table table = {self, safeguard_listing_new ("budget", "Budget and forecast", columns),
                 has_ended ? safeguard_statement_has_movement (
                                 self->book, SAFEGUARD_ACCOUNT_EXPENDITURE, self->year)
                           : self->forecast.lines->len > 0};
  gboolean has_budget = FALSE;

  for (guint i = 0; i < self->funding->headings->len; i++)
    {
      const SafeguardHeading *heading = safeguard_funding_get_heading (self->funding, i);

      if (heading->kind != SAFEGUARD_ACCOUNT_EXPENDITURE)
        continue;
      has_budget |= safeguard_statement_has_own_budget (self->book, i, self->year);
      table.n_headings += heading->is_group ? 0 : read_heading (&table, i).n_headings;
    }

  Figures total = put_headings (&table, SAFEGUARD_NO_HEADING, has_budget);
  const SafeguardForecastLine *aside = safeguard_outlook_find_line (self, SAFEGUARD_NO_HEADING);

  if (aside != NULL)
    {
      Figures figures = {.committed = aside->forecast, .forecast = aside->forecast};

      put_row (&table,
               (Row){.id = aside->id,
                     .kind = "heading",
                     .name = aside->name,
                     .counts_unbudgeted = has_budget,
                     .line = aside},
               figures);
      add_figures (&total, figures);
    }
  if (safeguard_listing_get_n_rows (table.listing) > 0)
    put_row (&table, (Row){NULL, "total", "Total"}, total);

  return table.listing;
}
