/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares last year's report.json with this year's records for last year. */
#include "safeguard-report-sections-private.h"

#include <math.h>

#include "safeguard-ledger-private.h"
#include "safeguard-report-rows-private.h"

/* Returns FALSE if @reported, which may be NULL, is not a number. Money is returned in pence. */
static gboolean
read_number (const char *reported, SafeguardColumnType type, double *number)
{
  char *end = NULL;

  *number = reported != NULL ? g_ascii_strtod (reported, &end) : 0;
  if (reported == NULL || end == reported || *end != '\0' || !(fabs (*number) < 1e13))
    return FALSE;
  if (type == SAFEGUARD_COLUMN_PENCE)
    *number = round (100 * *number);

  return TRUE;
}

/* Fills an empty cell with the reported number and returns TRUE. Otherwise reports any difference,
 * if @what is given. */
static gboolean
settle_cell (SafeguardYearlyReport *report,
             const char *file,
             const char *what,
             const char *reported,
             SafeguardListing *listing,
             guint row,
             guint column)
{
  SafeguardColumnType type = g_array_index (listing->columns, SafeguardListingColumn, column).type;
  SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, column);
  double number;

  if (!read_number (reported, type, &number))
    return FALSE;
  if (!cell->has_number)
    {
      *cell = (SafeguardListingCell){NULL, TRUE, number};
      return TRUE;
    }
  if (what == NULL || fabs (cell->number - number) < 1e-6)
    return FALSE;

  g_autofree char *ours = safeguard_listing_say_cell (listing, row, column);
  g_autofree char *theirs = safeguard_listing_say_number (number, type);
  SafeguardYearRemark fault
      = {{safeguard_report_print (report, "%s", file)},
         SAFEGUARD_YEAR_REMARK_FAULT,
         safeguard_report_print (
             report, "%s: the records show %s for last year, but last year's report shows %s", what,
             ours, theirs)};

  g_array_append_val (report->faults, fault);

  return FALSE;
}

/* Indicators are matched by title, because references change from year to year. */
static void
settle_figures (SafeguardYearlyReport *report, const char *file, const SafeguardNode *figures)
{
  g_autoptr (GHashTable) reported = g_hash_table_new (g_str_hash, g_str_equal);
  SafeguardListing *shown = safeguard_report_find_table (report, "activity")->listing;
  SafeguardListing *rows = safeguard_report_find_table (report, "figures")->listing;

  if (figures == NULL)
    return;
  SAFEGUARD_NODE_FOREACH (figure, figures)
    {
      const char *title = safeguard_report_get_text (figure, "indicator");

      /* Two of one title cannot be told apart. */
      if (title != NULL)
        g_hash_table_insert (reported, (char *)title,
                             g_hash_table_contains (reported, title)
                                 ? NULL
                                 : (char *)safeguard_report_get_text (figure, "this_year"));
    }
  for (guint row = 0; row < safeguard_listing_get_n_rows (shown); row++)
    {
      const char *title
          = safeguard_year_name (safeguard_listing_get_cell (shown, row, 0)->text, NULL);

      settle_cell (report, file, title, g_hash_table_lookup (reported, title), shown, row, 1);
    }
  for (guint row = 0; row < safeguard_listing_get_n_rows (rows); row++)
    {
      const char *title
          = safeguard_year_name (safeguard_listing_get_cell (rows, row, 1)->text, NULL);

      settle_cell (report, file, NULL, g_hash_table_lookup (reported, title), rows, row, 3);
    }
}

/* Calculates the closing balance from the other rows, if all are known. The two rows about the
 * reserve may be absent. A row for all income replaces the two that divide it. */
static void
carry_forward (SafeguardListing *statement)
{
  static const struct
  {
    const char *id;
    int sign;
    gboolean is_part_of_income;
  } terms[] = {{"brought_forward", 1},    {"contributions_paid", 1, TRUE},
               {"other_income", 1, TRUE}, {"income", 1},
               {"spending", -1},          {"from_reserve", 1},
               {"to_reserve", -1}};
  const GPtrArray *ids = safeguard_report_peek_row_ids (statement);
  SafeguardListingCell balance = {NULL, TRUE, 0};
  gboolean has_all_income = safeguard_report_find_row (ids, "income") != SAFEGUARD_REPORT_NO_ROW;

  for (guint i = 0; i < G_N_ELEMENTS (terms); i++)
    {
      guint row = safeguard_report_find_row (ids, terms[i].id);

      if (row == SAFEGUARD_REPORT_NO_ROW || (has_all_income && terms[i].is_part_of_income))
        continue;
      balance.has_number &= safeguard_listing_get_cell (statement, row, 1)->has_number;
      balance.number += terms[i].sign * safeguard_listing_get_cell (statement, row, 1)->number;
    }
  if (balance.has_number)
    *safeguard_listing_get_cell (statement, safeguard_report_find_row (ids, "carried_forward"), 1)
        = balance;
}

/* Last year's total includes the partners that have left or been renamed, and so have no row. */
static void
settle_contributions (SafeguardYearlyReport *report,
                      const char *file,
                      const SafeguardNode *partners)
{
  SafeguardListing *listing = safeguard_report_find_table (report, "contributions")->listing;
  guint n_rows = safeguard_report_count_rows (report, "contributions", NULL);
  double listed = 0, unlisted = 0, pence;
  gboolean is_reported = FALSE;

  if (partners == NULL || n_rows == 0)
    return;
  SAFEGUARD_NODE_FOREACH (partner, partners)
    if (read_number (safeguard_report_get_text (partner, "paid"), SAFEGUARD_COLUMN_PENCE, &pence))
      {
        unlisted += pence;
        is_reported = TRUE;
      }
  for (guint row = 0; row < n_rows; row++)
    {
      const SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, 1);
      const char *agency
          = safeguard_year_name (safeguard_listing_get_cell (listing, row, 0)->text, NULL);
      const char *paid
          = safeguard_report_get_text (safeguard_report_get_node (partners, agency), "paid");

      settle_cell (report, file, agency, paid, listing, row, 1);

      double own = cell->has_number ? cell->number : 0;

      /* If only the records have this row's figure, last year's report has it under another name.
       */
      unlisted -= read_number (paid, SAFEGUARD_COLUMN_PENCE, &pence) ? pence : own;
      listed += own;
    }
  if (is_reported)
    *safeguard_listing_get_cell (listing, n_rows, 1)
        = (SafeguardListingCell){NULL, TRUE, listed + MAX (unlisted, 0)};
}

static void
settle_fund (SafeguardYearlyReport *report, const char *file, const SafeguardNode *fund)
{
  SafeguardListing *statement = safeguard_report_find_table (report, "statement")->listing;
  guint opening
      = safeguard_report_find_row (safeguard_report_peek_row_ids (statement), "brought_forward");

  settle_contributions (report, file, safeguard_report_get_node (fund, "contributions"));
  if (opening != SAFEGUARD_REPORT_NO_ROW
      && settle_cell (report, file, "Balance brought forward",
                      safeguard_report_get_text (fund, "carried_forward"), statement, opening, 1))
    carry_forward (statement);
}

void
safeguard_report_take_last_year (SafeguardYearlyReport *self, const char *name, GBytes *bytes)
{
  g_autoptr (GError) error = NULL;
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);
  g_autoptr (SafeguardDocument) document
      = safeguard_document_read_record (name, length > 0 ? text : "", length, &error);
  const SafeguardNode *root = document != NULL ? safeguard_document_get_root (document) : NULL;
  const SafeguardNode *fund = safeguard_report_get_node (root, "fund");
  g_autofree char *before = safeguard_financial_year_to_text ((gint)self->year - 1);

  if (document == NULL)
    safeguard_report_note (self, name, safeguard_report_explain_error (self, error));
  else if (g_strcmp0 (safeguard_report_get_text (root, "year"), before) != 0
           || safeguard_report_get_node (root, "period") != NULL)
    safeguard_report_note (self, name,
                           safeguard_report_print (self, "it is not the report for %s", before));
  else
    {
      settle_figures (self, name, safeguard_report_get_node (root, "figures"));
      if (g_strcmp0 (safeguard_report_get_text (fund, "checked"), "false") != 0)
        settle_fund (self, name, fund);
      else
        safeguard_report_note (self, safeguard_report_print (self, "The money in %s", name),
                               "it was not checked against finance's totals");
    }
}
