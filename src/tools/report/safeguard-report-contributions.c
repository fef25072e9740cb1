/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The table of what each partner gave for the year. A stored fund's accounts say which year a
 * payment is for. A sheet has no accounts, so its payments count in the year when they arrived. */
#include "safeguard-report-stored-private.h"

#include "safeguard-office-stored-private.h"
#include "safeguard-outlook-private.h"
#include "safeguard-report-rows-private.h"

#include <math.h>

typedef struct
{
  const char *name;
  gint64 pence;
} Paid;

/* The files whose contributions are counted in @year. (transfer container) */
static GHashTable *
list_files (const SafeguardYearRecords *records, guint year)
{
  GHashTable *files = g_hash_table_new (NULL, NULL);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearEntry, entry, records->entries)
    if (entry->kind == SAFEGUARD_ENTRY_CONTRIBUTION
        && safeguard_year_entry_get_year (records, entry) == year)
      g_hash_table_add (files, (gpointer)entry->at.file);

  return files;
}

static Paid *
find_paid (const GArray *all, const char *name)
{
  SAFEGUARD_ARRAY_FOREACH (Paid, paid, all)
    if (g_strcmp0 (paid->name, name) == 0)
      return paid;

  return NULL;
}

/* Returns whether any account has @year. */
static gboolean
add_accounts (GArray *all,
              const SafeguardYearRecords *records,
              const SafeguardBook *book,
              gint year)
{
  gboolean has_year = FALSE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardPromise, row, book->accounts)
    {
      const char *name = safeguard_year_records_find_name (
          records,
          safeguard_funding_get_contributor (book->funding, (guint)row->contributor)->name);

      if (find_paid (all, name) == NULL)
        g_array_append_vals (all, &(Paid){name}, 1);

      Paid *paid = find_paid (all, name);

      paid->pence = safeguard_pence_add (paid->pence, row->year == year ? row->received : 0);
      has_year |= row->year == year;
    }

  return has_year;
}

/* What each partner with an account paid for @year. It is empty if a sheet has any of that year's
 * contributions. If no money arrived, only one fund is read, in case others are copies. (transfer
 * full) */
static GArray *
list_paid (const SafeguardYearRecords *records, guint year)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (Paid));
  g_autoptr (GHashTable) files = list_files (records, year);
  gboolean has_cash = g_hash_table_size (files) > 0, has_year = FALSE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearStored, stored, records->counted)
    {
      const SafeguardFundRuling *fund
          = stored->result != NULL ? safeguard_result_get_fund (stored->result) : NULL;

      if (fund != NULL && (has_cash ? g_hash_table_remove (files, stored->at.file) : !has_year))
        has_year |= add_accounts (all, records, fund->book, (gint)year);
    }
  if (g_hash_table_size (files) > 0 || !(has_cash || has_year)
      || safeguard_year_records_withholds (records, "fund", NULL))
    g_array_set_size (all, 0);

  return all;
}

/* Those in @fund, and any partner whose money for the year all arrived in another. (transfer full)
 */
static GArray *
list_partners (const SafeguardYearFund *fund, const GArray *paid)
{
  GArray *partners = g_array_copy (fund->contributions);

  SAFEGUARD_ARRAY_FOREACH (Paid, one, paid)
    {
      gboolean is_missing = one->pence != 0 && !fund->hides_payments;

      SAFEGUARD_ARRAY_FOREACH (SafeguardYearSum, sum, fund->contributions)
        is_missing &= g_strcmp0 (sum->name, one->name) != 0;
      if (is_missing)
        g_array_append_vals (partners, &(SafeguardYearSum){one->name}, 1);
    }

  return partners;
}

void
safeguard_report_add_contributions (const SafeguardReportMaking *self,
                                    const SafeguardYearFund *fund,
                                    gboolean shows_zero)
{
  static const SafeguardListingColumn columns[]
      = {{"agency", "Partner"},
         SAFEGUARD_REPORT_PENCE ("last_year", "Last year"),
         SAFEGUARD_REPORT_PENCE ("agreed", "Agreed"),
         SAFEGUARD_REPORT_PENCE ("paid", "Paid"),
         {NULL}};
  SafeguardListing *listing = safeguard_report_begin_table (
      self->report, "contributions", "Contributions by partner", columns, SAFEGUARD_REPORT_PUBLIC);
  g_autoptr (GArray) this_year = list_paid (self->records, self->report->year);
  g_autoptr (GArray) last_year = list_paid (self->records, self->report->year - 1);
  g_autoptr (GArray) partners = list_partners (fund, this_year);

  listing->data = g_ptr_array_new_with_free_func (g_free);
  listing->free_data = (GDestroyNotify)g_ptr_array_unref;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearSum, sum, partners)
    {
      static const SafeguardYearAgency unlisted;
      const SafeguardYearAgency *agency = sum->agency != NULL ? sum->agency : &unlisted;
      const Paid *now = find_paid (this_year, sum->name),
                 *before = find_paid (last_year, sum->name);
      gint64 paid = now != NULL ? now->pence : sum->pence;
      gboolean is_known
          = !fund->hides_payments && (shows_zero || agency->is_from_fund || paid != 0);

      safeguard_listing_put_text (listing, sum->name);
      safeguard_listing_put_number (listing, agency->has_last_year,
                                    (double)(before != NULL ? before->pence : agency->last_year));
      safeguard_listing_put_number (listing, agency->has_agreed, (double)agency->agreed);
      safeguard_listing_put_number (listing, is_known, (double)paid);
      if (is_known && agency->has_agreed && sum->unpaid > 0)
        g_ptr_array_add (listing->data, g_strdup (sum->name));
    }
  safeguard_report_add_total (self->report);
}

double
safeguard_report_get_contributions_cash (const SafeguardYearlyReport *report)
{
  const SafeguardReportTable *table = safeguard_report_find_table (report, "statement");
  guint row = table != NULL
                  ? safeguard_report_find_row (safeguard_report_peek_row_ids (table->listing),
                                               "contributions_paid")
                  : SAFEGUARD_REPORT_NO_ROW;

  if (row == SAFEGUARD_REPORT_NO_ROW)
    return NAN;

  SafeguardListingCell cell = safeguard_listing_read_cell (table->listing, row, 1);

  return cell.has_number ? cell.number : 0;
}
