/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The income in a fund's statement. Only the table of contributions lists the partners. */
#include "safeguard-documents-internal.h"

/* Takes @table, leaves out its empty columns, and adds a total of the amounts. */
static void
take_with_total (SafeguardComposer *self, SafeguardListing *table)
{
  guint n_rows = safeguard_listing_get_n_rows (table);
  g_autoptr (GPtrArray) empty = g_ptr_array_new ();

  safeguard_listing_put_text (table, safeguard_composer_text (self, "total"));
  for (guint i = 1; i < table->columns->len; i++)
    {
      const SafeguardListingColumn *column
          = &g_array_index (table->columns, SafeguardListingColumn, i);
      gboolean has_number = FALSE;
      double sum = 0;

      for (guint row = 0; row < n_rows; row++)
        {
          SafeguardListingCell cell = safeguard_listing_read_cell (table, row, i);

          sum += cell.has_number ? cell.number : 0;
          has_number |= cell.has_number;
        }
      safeguard_listing_put_number (table, has_number && column->type == SAFEGUARD_COLUMN_PENCE,
                                    sum);
      if (!has_number && column->type != SAFEGUARD_COLUMN_TEXT)
        g_ptr_array_add (empty, (gpointer)column->id);
    }
  for (guint i = 0; i < empty->len; i++)
    safeguard_listing_leave_out (table, empty->pdata[i]);
  safeguard_paper_take_table_with_total (self->paper, table);
}

/* --- income */

typedef struct
{
  gboolean has_budget, is_recorded;
  gint64 budget, received, forecast;
} Income;

/* A subtotal adds only the part of its own budget or forecast that its headings do not have. */
static void
add_heading (Income *sum, const SafeguardOutlook *outlook, guint heading)
{
  const SafeguardBook *book = outlook->book;
  const SafeguardForecastLine *line = safeguard_outlook_find_line (outlook, (int)heading);
  gint64 pence;

  sum->forecast = safeguard_pence_add (sum->forecast, line != NULL ? line->forecast : 0);
  sum->has_budget |= safeguard_statement_has_own_budget (book, heading, outlook->year);
  safeguard_statement_get_budget (book, heading, outlook->year, &pence);
  sum->budget = safeguard_pence_add (sum->budget, pence);
  for (guint i = 0; i < outlook->funding->headings->len; i++)
    if (safeguard_funding_get_heading (outlook->funding, i)->under == (int)heading
        && safeguard_statement_get_budget (book, i, outlook->year, &pence))
      sum->budget = safeguard_pence_add (sum->budget, -pence);
  if (safeguard_funding_get_heading (outlook->funding, heading)->is_group)
    return;
  pence = safeguard_statement_get_heading (book, heading, outlook->year);
  sum->is_recorded
      |= pence != 0
         || safeguard_book_has_zero (book, SAFEGUARD_ZERO_HEADING, heading, outlook->year);
  sum->received = safeguard_pence_add (sum->received, pence);
}

static Income
sum_contributions (const SafeguardOutlook *outlook)
{
  Income sum = {0};

  for (guint i = 0; i < outlook->funding->headings->len; i++)
    if (safeguard_funding_get_heading (outlook->funding, i)->kind == SAFEGUARD_ACCOUNT_INCOME
        && safeguard_funding_heading_has_contributions (outlook->funding, i))
      add_heading (&sum, outlook, i);

  return sum;
}

static void
put_income (SafeguardListing *table,
            const SafeguardOutlook *outlook,
            const char *name,
            Income income)
{
  if (!income.has_budget && !income.is_recorded && income.forecast == 0)
    return;
  safeguard_listing_put_text (table, name);
  safeguard_listing_put_number (table, income.has_budget, (double)income.budget);
  safeguard_listing_put_number (table, income.is_recorded, (double)income.received);
  safeguard_listing_put_number (table, outlook->forecast.lines->len > 0, (double)income.forecast);
}

void
safeguard_composer_add_income (SafeguardComposer *self, const SafeguardOutlook *outlook)
{
  static const SafeguardListingColumn columns[] = {
      {"heading", "heading", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"budget", "budget", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"amount", "received", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"forecast", "forecast-column", SAFEGUARD_COLUMN_PENCE, FALSE},
      {0},
  };
  g_autoptr (SafeguardListing) table = safeguard_composer_new_table (self, "income", columns);

  put_income (table, outlook, safeguard_composer_text (self, "contributions"),
              sum_contributions (outlook));
  for (guint i = 0; i < outlook->funding->headings->len; i++)
    {
      const SafeguardHeading *heading = safeguard_funding_get_heading (outlook->funding, i);
      Income one = {0};

      if (heading->kind != SAFEGUARD_ACCOUNT_INCOME
          || safeguard_funding_heading_has_contributions (outlook->funding, i))
        continue;
      add_heading (&one, outlook, i);
      put_income (table, outlook, safeguard_composer_capitalise (self, heading->name), one);
    }
  safeguard_composer_add_heading (self, 1, "income");
  if (safeguard_listing_get_n_rows (table) > 0)
    take_with_total (self, g_steal_pointer (&table));
  else
    safeguard_composer_add_paragraph (self, "nothing-recorded");
}

/* --- contributions */

/* This year, and any earlier year that is unpaid or was settled during this one. */
static gboolean
is_listed (const SafeguardPromise *row, gint year)
{
  if (row->year >= year)
    return row->year == year && (row->pledged > 0 || row->received > 0);

  return row->unpaid > 0
         || (row->last_payment != NULL
             && safeguard_fund_act_get_day_year (row->last_payment) == year);
}

static const char *
name_partner (const SafeguardOutlook *outlook, int contributor)
{
  return safeguard_funding_get_contributor (outlook->funding, (guint)contributor)->name;
}

static void
put_account (SafeguardComposer *self,
             SafeguardListing *table,
             const char *name,
             const SafeguardPromise *row)
{
  g_autofree char *year = safeguard_financial_year_to_text (row->year);

  safeguard_listing_put_text (table, safeguard_composer_capitalise (self, name));
  safeguard_listing_put_text (table, year);
  safeguard_listing_put_number (table, row->pledged > 0, (double)row->pledged);
  safeguard_listing_put_number (table, TRUE, (double)row->received);
  safeguard_listing_put_number (table, row->given_up > 0, (double)row->given_up);
  safeguard_listing_put_day (table, row->unpaid > 0 ? row->due : 0);
  safeguard_listing_put_number (table, row->overdue > 0, (double)row->overdue);
  safeguard_listing_put_number (table, TRUE, (double)row->unpaid);
}

static void
add_remark (SafeguardComposer *self, const char *id, const char *partner, gint64 pence)
{
  if (pence != 0)
    safeguard_paper_add_paragraph (
        self->paper, safeguard_composer_fill (self, id, "partner", partner, "amount",
                                              safeguard_composer_pounds (self, pence)));
}

void
safeguard_composer_add_contributions (SafeguardComposer *self, const SafeguardOutlook *outlook)
{
  static const SafeguardListingColumn columns[] = {
      {"partner", "partner", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"year", "year", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"promised", "promised", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"paid", "paid", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"forgiven", "forgiven", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"due", "due", SAFEGUARD_COLUMN_DAY, FALSE},
      {"overdue", "overdue", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"unpaid", "unpaid", SAFEGUARD_COLUMN_PENCE, FALSE},
      {0},
  };
  g_autoptr (SafeguardListing) table
      = safeguard_composer_new_table (self, "contributions", columns);
  g_autofree gint64 *ahead = g_new0 (gint64, outlook->funding->contributors->len);
  gint64 paid = 0, cash = sum_contributions (outlook).received;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardPromise, row, outlook->book->accounts)
    {
      ahead[row->contributor] += row->credit + (row->year > outlook->year ? row->received : 0);
      if (!is_listed (row, outlook->year))
        continue;
      put_account (self, table, name_partner (outlook, row->contributor), row);
      paid += row->received;
    }
  safeguard_composer_add_heading (self, 1, "contributions");
  if (safeguard_listing_get_n_rows (table) > 0)
    take_with_total (self, g_steal_pointer (&table));
  else if (cash == 0)
    safeguard_composer_add_paragraph (self, "nothing-recorded");
  if (cash != paid)
    safeguard_paper_add_paragraph (
        self->paper, safeguard_composer_fill (self, "contributions-cash", "amount",
                                              safeguard_composer_pounds (self, cash)));
  for (guint i = 0; i < outlook->funding->contributors->len; i++)
    {
      add_remark (self, "paid-ahead", name_partner (outlook, (int)i), ahead[i]);
      add_remark (self, "in-kind", name_partner (outlook, (int)i),
                  safeguard_statement_get_in_kind (outlook->book, i, outlook->year));
    }
}
