/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The fund's statement for a financial year, with the forecast and next year's shares. It is for a
 * board, so it gives the cost of reviews only as a total. */
#include "safeguard-fund-papers-private.h"

#include "safeguard-list-private.h"
#include "safeguard-grants-private.h"
#include "safeguard-area-partnership-private.h"

#define MAX_EXCEPTIONS 40

static void
put_pence (SafeguardListing *table, gboolean is_known, gint64 pence)
{
  safeguard_listing_put_number (table, is_known, (double)pence);
}

static void
put_recorded (SafeguardComposer *self, SafeguardListing *table, gboolean is_recorded, gint64 pence)
{
  if (is_recorded)
    put_pence (table, TRUE, pence);
  else
    safeguard_listing_put_text (table, safeguard_composer_text (self, "not-recorded"));
}

/* An empty cell counts as nothing. */
static void
add_total_row (SafeguardComposer *self, SafeguardListing *table)
{
  guint n_rows = safeguard_listing_get_n_rows (table);

  safeguard_listing_put_text (table, safeguard_composer_text (self, "total"));
  for (guint i = 1; i < table->columns->len; i++)
    {
      guint n_known = 0;
      double sum = 0;

      for (guint row = 0; row < n_rows; row++)
        {
          SafeguardListingCell cell = safeguard_listing_read_cell (table, row, i);

          sum += cell.has_number ? cell.number : 0;
          n_known += cell.has_number;
        }
      safeguard_listing_put_number (table, n_known > 0, sum);
    }
}

static void
take_with_total (SafeguardComposer *self, SafeguardListing *table)
{
  if (safeguard_listing_get_n_rows (table) > 0)
    add_total_row (self, table);
  safeguard_paper_take_table_with_total (self->paper, table);
}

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
      {"side", "in-or-out"},
      {"so_far", "so-far"},
      {"forecast", "estimate"},
      {"method", "based-on"},
      {"share", "share"},
      {"share_0", "share"},
      {"share_1", "share"},
      {"share_2", "share"},
      {"difference", "change"},
      {"difference_percent", "change-percent"},
      {"purpose", "purpose"},
      {"spend_by", "spend-by"},
      {"received", "received"},
      {"spent", "spent"},
      {"left", "grant-left"},
      {"year", "year"},
      {"promised", "promised"},
      {"due_so_far", "due-so-far"},
      {"paid", "paid"},
      {"forgiven", "forgiven"},
      {"unpromised", "unpromised"},
      {"balance", "balance-owed"},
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
  put_pence (table, is_known, pence);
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
add_summary (SafeguardComposer *self, SafeguardFundRuling *statement)
{
  SafeguardListing *table = new_amounts (self, "summary");
  gint64 brought = safeguard_fund_ruling_get_brought_forward (statement);
  gint64 income = safeguard_fund_ruling_get_income_total (statement);
  gint64 spent = safeguard_fund_ruling_get_expenditure_total (statement);
  gint64 committed = safeguard_book_get_cover (statement->book, statement->day).committed;
  gint64 moved = safeguard_statement_get_moved (statement->book, statement->year);
  gint64 balance;
  gboolean is_known = safeguard_statement_get_balance (statement->book, statement->year, &balance);
  gboolean has_ended = statement->day >= safeguard_financial_year_end (statement->year);

  safeguard_paper_add_paragraph (
      self->paper,
      safeguard_composer_fill (
          self, has_ended ? "period-ended" : "period-so-far", "area",
          safeguard_composer_take (
              self, safeguard_area_name_partnership (self->context->area, self->context->policy)),
          "start", safeguard_composer_date (self, safeguard_financial_year_begin (statement->year)),
          "end", safeguard_composer_date (self, statement->day)));
  safeguard_composer_add_heading (self, 1, "summary");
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

/* The estimate, and anything in the later sections that needs a decision. */
static void
add_key_points (SafeguardComposer *self, const SafeguardOutlook *outlook)
{
  if (outlook->forecast.lines->len > 0)
    safeguard_paper_add_bullet (
        self->paper,
        safeguard_composer_take (
            self, safeguard_outlook_say (outlook, SAFEGUARD_OUTLOOK_FORECAST, G_MAXUINT)));
  for (guint topic = SAFEGUARD_OUTLOOK_CUTS; topic <= SAFEGUARD_OUTLOOK_RESERVE; topic++)
    for (guint i = 0; i < outlook->findings[topic]->len; i++)
      {
        SafeguardFinding *finding = outlook->findings[topic]->pdata[i];

        if (safeguard_finding_get_severity (finding) != SAFEGUARD_FINDING_SEVERITY_INFORMATION)
          safeguard_paper_add_bullet (self->paper, safeguard_finding_get_message (finding));
      }
}

/* One side of the statement, or the part of it under a subtotal. */
typedef struct
{
  guint n, n_budgets;
  gboolean is_recorded;
  gint64 pence, budget;
} Sum;

typedef struct
{
  SafeguardComposer *composer;
  const SafeguardOutlook *outlook;
  SafeguardAccountKind kind;
  SafeguardListing *table;
  guint n_lines; /* in the whole table, without subtotals */
} Side;

static gboolean
has_zero (const Side *side, guint heading)
{
  return safeguard_book_has_zero (side->outlook->book, SAFEGUARD_ZERO_HEADING, heading,
                                  side->outlook->year);
}

static gboolean
is_line (const Side *side, guint position)
{
  const SafeguardHeading *heading
      = safeguard_funding_get_heading (side->outlook->funding, position);

  return !heading->is_group && heading->kind == side->kind
         && (has_zero (side, position)
             || safeguard_statement_shows (side->outlook->book, position, side->outlook->year));
}

static void
put_sum (const Side *side, const char *name, const Sum *sum)
{
  gboolean has_budget = sum->n_budgets == sum->n;

  safeguard_listing_put_text (side->table, name);
  put_pence (side->table, has_budget, sum->budget);
  put_recorded (side->composer, side->table, sum->is_recorded, sum->pence);
  put_pence (side->table, has_budget, safeguard_pence_add (sum->budget, -sum->pence));
}

static Sum
put_line (const Side *side, guint position)
{
  const SafeguardOutlook *outlook = side->outlook;
  Sum line = {1, .pence = safeguard_statement_get_heading (outlook->book, position, outlook->year)};

  line.n_budgets
      = safeguard_statement_get_budget (outlook->book, position, outlook->year, &line.budget) ? 1
                                                                                              : 0;
  line.is_recorded = line.pence != 0 || has_zero (side, position);
  put_sum (side,
           safeguard_composer_capitalise (
               side->composer, safeguard_funding_get_heading (outlook->funding, position)->name),
           &line);

  return line;
}

/* A subtotal can have a budget of its own. It is left out if it would only repeat the total. */
static void
put_subtotal (const Side *side, guint position, Sum *sum)
{
  const SafeguardOutlook *outlook = side->outlook;
  const char *name = safeguard_funding_get_heading (outlook->funding, position)->name;
  gboolean has_own_budget
      = safeguard_statement_has_own_budget (outlook->book, position, outlook->year);

  if (has_own_budget)
    {
      safeguard_statement_get_budget (outlook->book, position, outlook->year, &sum->budget);
      sum->n_budgets = sum->n = MAX (sum->n, 1);
    }
  if (has_own_budget || (sum->n > 0 && sum->n < side->n_lines))
    put_sum (side, safeguard_composer_fill (side->composer, "subtotal", "heading", name), sum);
}

/* Adds the rows under @group, which may be SAFEGUARD_NO_HEADING. */
static Sum
put_group (const Side *side, int group)
{
  Sum total = {0};

  for (guint i = 0; i < side->outlook->funding->headings->len; i++)
    {
      const SafeguardHeading *heading = safeguard_funding_get_heading (side->outlook->funding, i);

      if (heading->under != group || heading->kind != side->kind
          || !(heading->is_group || is_line (side, i)))
        continue;

      Sum part = heading->is_group ? put_group (side, (int)i) : put_line (side, i);

      if (heading->is_group)
        put_subtotal (side, i, &part);
      total = (Sum){total.n + part.n, total.n_budgets + part.n_budgets,
                    total.is_recorded || part.is_recorded,
                    safeguard_pence_add (total.pence, part.pence),
                    safeguard_pence_add (total.budget, part.budget)};
    }

  return total;
}

static void
add_lines (SafeguardComposer *self, const SafeguardOutlook *outlook, SafeguardAccountKind kind)
{
  gboolean is_income = kind == SAFEGUARD_ACCOUNT_INCOME;
  const SafeguardListingColumn columns[] = {
      {"heading", "heading", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"budget", "budget", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"amount", is_income ? "received" : "spent", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"left", is_income ? "to-come" : "budget-left", SAFEGUARD_COLUMN_PENCE, FALSE},
      {0},
  };
  const char *id = is_income ? "income" : "spending";
  Side side = {self, outlook, kind, safeguard_composer_new_table (self, id, columns)};

  for (guint i = 0; i < outlook->funding->headings->len; i++)
    side.n_lines += is_line (&side, i) ? 1 : 0;

  Sum total = put_group (&side, SAFEGUARD_NO_HEADING);

  safeguard_composer_add_heading (self, 1, id);
  if (total.n > 0)
    put_sum (&side, safeguard_composer_text (self, "total"), &total);
  else
    safeguard_composer_add_paragraph (self, "nothing-recorded");
  if (total.n_budgets == 0)
    {
      safeguard_listing_leave_out (side.table, "budget");
      safeguard_listing_leave_out (side.table, "left");
    }
  safeguard_paper_take_table_with_total (self->paper, side.table);
}

static void
add_unpaid (SafeguardComposer *self, const SafeguardOutlook *outlook)
{
  static const SafeguardListingColumn columns[] = {
      {"partner", "partner", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"year", "year", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"due", "due", SAFEGUARD_COLUMN_DAY, FALSE},
      {"promised", "promised", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"unpaid", "unpaid", SAFEGUARD_COLUMN_PENCE, FALSE},
      {0},
  };
  SafeguardListing *table = safeguard_composer_new_table (self, "unpaid-contributions", columns);
  const GArray *promises = outlook->book->accounts;

  for (guint i = 0; i < promises->len; i++)
    {
      const SafeguardPromise *promise = &g_array_index (promises, SafeguardPromise, i);
      const SafeguardContributor *who
          = safeguard_funding_get_contributor (outlook->funding, (guint)promise->contributor);

      for (guint j = 0; promise->year <= outlook->year && j < promise->n_instalments; j++)
        {
          const SafeguardInstalment *part
              = safeguard_book_get_instalment (outlook->book, promise, j);

          if (part->unpaid == 0)
            continue;
          safeguard_listing_put_text (table, safeguard_composer_capitalise (self, who->name));
          safeguard_listing_put_text (
              table,
              safeguard_composer_take (self, safeguard_financial_year_to_text (promise->year)));
          if (part->day != 0)
            safeguard_listing_put_day (table, part->day);
          else
            safeguard_listing_put_text (table, safeguard_composer_text (self, "not-recorded"));
          put_pence (table, TRUE, promise->n_instalments == 1 ? promise->pledged : part->pence);
          put_pence (table, TRUE, part->unpaid);
        }
    }
  if (safeguard_listing_get_n_rows (table) > 0)
    safeguard_composer_add_heading (self, 2, "unpaid-contributions");
  safeguard_paper_take_table (self->paper, table);
}

static void
add_accounts (SafeguardComposer *self, const SafeguardOutlook *outlook)
{
  SafeguardListing *table = reword (
      self, safeguard_book_list_accounts (outlook->book, SAFEGUARD_NO_CONTRIBUTOR, outlook->year));

  if (safeguard_listing_get_n_rows (table) > 0)
    {
      safeguard_composer_add_heading (self, 2, "accounts");
      safeguard_composer_add_paragraph (self, "accounts-method");
    }
  safeguard_paper_take_table (self->paper, table);
}

static void
add_contributions (SafeguardComposer *self, const SafeguardOutlook *outlook)
{
  SafeguardListing *table = reword (self, safeguard_outlook_list_recent (outlook));

  safeguard_composer_add_heading (self, 1, "contributions");
  safeguard_composer_add_paragraph (
      self, safeguard_listing_get_n_rows (table) > 0 ? "contributions-method" : "nothing-recorded");
  take_with_total (self, table);
  for (guint i = 0; i < outlook->funding->contributors->len; i++)
    {
      const char *name = safeguard_funding_get_contributor (outlook->funding, i)->name;
      gint64 pence = safeguard_statement_get_in_kind (outlook->book, i, outlook->year);

      if (pence != 0)
        safeguard_paper_add_paragraph (
            self->paper, safeguard_composer_fill (self, "in-kind", "partner", name, "amount",
                                                  safeguard_composer_pounds (self, pence)));
    }
  add_accounts (self, outlook);
  add_unpaid (self, outlook);
  if (outlook->findings[SAFEGUARD_OUTLOOK_CUTS]->len == 0)
    return;
  safeguard_composer_add_heading (self, 2, "cuts");
  add_findings (self, outlook, SAFEGUARD_OUTLOOK_CUTS);
}

static void
add_forecast (SafeguardComposer *self, const SafeguardOutlook *outlook)
{
  if (outlook->findings[SAFEGUARD_OUTLOOK_FORECAST]->len == 0)
    return;
  safeguard_composer_add_heading (self, 1, "forecast");
  add_findings (self, outlook, SAFEGUARD_OUTLOOK_FORECAST);
  add_findings (self, outlook, SAFEGUARD_OUTLOOK_METHOD);
  safeguard_paper_take_table (self->paper,
                              reword (self, safeguard_outlook_list_forecast (outlook)));
}

static void
add_reserve (SafeguardComposer *self, const SafeguardOutlook *outlook)
{
  SafeguardReserveYear reserves = safeguard_statement_get_reserves (outlook->book, outlook->year);

  safeguard_composer_add_heading (self, 1, "reserve");
  if (reserves.is_used)
    {
      SafeguardListing *table = new_amounts (self, "reserve");

      add_amount (self, table, "reserve-opening", TRUE, reserves.opening);
      add_amount (self, table, "reserve-from-balance", TRUE, reserves.from_balance);
      add_amount (self, table, "reserve-new-money", TRUE, reserves.new_money);
      add_amount (self, table, "reserve-drawn", TRUE, reserves.drawn);
      add_amount (self, table, "reserve-closing", TRUE, reserves.closing);
      safeguard_paper_take_table_with_total (self->paper, table);
    }
  if (outlook->findings[SAFEGUARD_OUTLOOK_RESERVE]->len == 0)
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
      put_pence (table, compares, proposal->total_before);
      put_pence (table, TRUE, proposal->total);
      safeguard_listing_put_number (table, proposal->total > 0, 100);
      put_pence (table, compares, change);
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

  safeguard_paper_set_title (self->paper,
                             safeguard_composer_fill (self, "title", "year", statement->year_text));
  add_summary (self, statement);
  add_key_points (self, outlook);
  add_lines (self, outlook, SAFEGUARD_ACCOUNT_INCOME);
  add_lines (self, outlook, SAFEGUARD_ACCOUNT_EXPENDITURE);
  add_contributions (self, outlook);
  add_grants (self, outlook);
  add_forecast (self, outlook);
  add_reserve (self, outlook);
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
