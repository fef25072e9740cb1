/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds the money in stored fund records to the entries from a business unit's tables. */
#include "safeguard-office-stored-readers-private.h"

#include "safeguard-event-fields-private.h"
#include "safeguard-fund-ruling-private.h"
#include "safeguard-office-budget-private.h"

/* The event of entry @number, or of the entry that it corrects; or NULL. */
static const SafeguardFundAct *
find_original (const SafeguardBook *book, guint32 number)
{
  for (guint32 earlier; (earlier = safeguard_ledger_get_head (book->ledger, number).corrects) != 0;)
    number = earlier - 1;

  return safeguard_book_get_entry_act (book, number);
}

static const char *
name_contributor (SafeguardOffice *self, const SafeguardBook *book, int contributor)
{
  const SafeguardContributor *who
      = safeguard_funding_get_contributor (book->funding, (guint)contributor);

  return safeguard_office_name_stored_agency (self, book->funding->actors, who->id, who->name);
}

/* What a commissioner or mayor paid for the police is listed as the police's contribution. @listed
 * has the amount so far for each year of each account. Returns FALSE if none of @entry is left. */
static gboolean
pass_to_police (SafeguardOffice *self,
                const SafeguardBook *book,
                const SafeguardFundAct *receipt,
                gint64 *listed,
                SafeguardYearEntry *entry)
{
  const SafeguardPromise *row = safeguard_accounts_find (book->accounts, receipt->contributor,
                                                         safeguard_fund_act_get_year (receipt));

  if (row == NULL || row->from_others >= 0)
    return TRUE;

  gint64 *so_far = &listed[row - &g_array_index (book->accounts, SafeguardPromise, 0)];
  SafeguardYearEntry passed = *entry;

  passed.party = name_contributor (self, book, row->pays_for);
  passed.pence = CLAMP (entry->pence, 0, -row->from_others - *so_far);
  if (passed.pence > 0)
    g_array_append_val (self->records->entries, passed);
  *so_far += passed.pence;
  entry->pence -= passed.pence;

  return entry->pence != 0;
}

static gboolean
is_for_contributions (const SafeguardFunding *funding, guint heading)
{
  for (guint i = 0; i < funding->contributors->len; i++)
    if (safeguard_funding_get_contributor (funding, i)->heading == (int)heading)
      return TRUE;

  return FALSE;
}

/* Only the names of headings and contributors are copied. Notes and reasons may name people. */
static void
add_posting (SafeguardOffice *self,
             const char *file,
             const SafeguardBook *book,
             guint32 number,
             guint position,
             gint64 debit,
             gint64 *listed)
{
  const SafeguardHeading *heading = safeguard_funding_get_heading (book->funding, position);
  gboolean is_income = heading->kind == SAFEGUARD_ACCOUNT_INCOME;
  SafeguardYearEntry entry
      = {.at = {file},
         .kind = is_income ? SAFEGUARD_ENTRY_OTHER_INCOME : SAFEGUARD_ENTRY_SPENDING,
         .purpose = safeguard_office_keep (self, safeguard_office_tidy_name (self, heading->name)),
         .day = safeguard_ledger_get_head (book->ledger, number).effective,
         .pence = is_income ? -debit : debit};
  gboolean is_left = TRUE;
  const SafeguardFundAct *receipt = is_income ? find_original (book, number) : NULL;

  if (is_income
      && (is_for_contributions (book->funding, position)
          || (receipt != NULL && safeguard_fund_act_is_contribution (receipt, book->funding))))
    {
      gboolean has_payer = receipt != NULL && receipt->contributor >= 0;

      entry.kind = SAFEGUARD_ENTRY_CONTRIBUTION;
      entry.party = has_payer ? name_contributor (self, book, receipt->contributor) : entry.purpose;
      is_left = !has_payer || pass_to_police (self, book, receipt, listed, &entry);
    }
  if (is_left)
    g_array_append_val (self->records->entries, entry);
  self->records->last_fund_year = MAX (self->records->last_fund_year,
                                       (guint)safeguard_day_number_get_financial_year (entry.day));
}

static void
add_postings (SafeguardOffice *self, const char *file, const SafeguardBook *book)
{
  /* For each account, the position of its heading from 1; or 0. */
  g_autofree guint *headings = g_new0 (guint, safeguard_ledger_get_n_accounts (book->ledger));
  g_autofree gint64 *listed = g_new0 (gint64, book->accounts->len);

  for (guint i = 0; i < book->funding->headings->len; i++)
    if (!safeguard_funding_get_heading (book->funding, i)->is_group)
      headings[book->heading_accounts[i]] = i + 1;
  for (guint32 number = 0; number < safeguard_ledger_get_n_entries (book->ledger); number++)
    for (guint i = 0; i < safeguard_ledger_get_n_postings (book->ledger, number); i++)
      {
        SafeguardPosting posting = safeguard_ledger_get_posting (book->ledger, number, i);

        if (headings[posting.account] != 0)
          add_posting (self, file, book, number, headings[posting.account] - 1, posting.pence,
                       listed);
      }
}

/* Each year after the first gets an opening balance, if it is known. @first is the position of its
 * first entry. */
static void
add_opening_balances (SafeguardOffice *self,
                      const char *file,
                      const SafeguardBook *book,
                      guint first)
{
  GArray *entries = self->records->entries;
  gint from = G_MAXINT, to = 0;

  for (guint i = first; i < entries->len; i++)
    {
      gint year = safeguard_day_number_get_financial_year (
          g_array_index (entries, SafeguardYearEntry, i).day);

      from = MIN (from, year + 1);
      to = MAX (to, year);
    }
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearValue, carried, book->carried)
    {
      from = MIN (from, carried->year + 1);
      to = MAX (to, carried->year + 1);
    }
  /* A move to the reserve lowers the next opening balance, but is not one of the entries. */
  for (gint year = MAX (to, SAFEGUARD_LEDGER_FIRST_YEAR); year <= SAFEGUARD_LEDGER_LAST_YEAR;
       year++)
    if (safeguard_statement_get_moved (book, year) != 0)
      to = year + 1;
  for (gint year = from; year <= MIN (to, SAFEGUARD_LEDGER_LAST_YEAR); year++)
    {
      SafeguardYearEntry entry = {.at = {file},
                                  .kind = SAFEGUARD_ENTRY_BROUGHT_FORWARD,
                                  .day = safeguard_financial_year_begin (year),
                                  .pence = safeguard_statement_get_brought (book, year)};

      if (safeguard_statement_has_brought (book, year))
        g_array_append_val (entries, entry);
    }
}

static void
add_fund (SafeguardOffice *self, const SafeguardLoadedRecord *loaded, GArray *sources)
{
  static const char *fields[] = {"day", "kind", "party", "purpose", "amount", NULL};
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardResult) result = safeguard_office_evaluate_stored (loaded->record, &error);
  g_autoptr (SafeguardFund) fund
      = result != NULL ? safeguard_office_post_stored (result, &error) : NULL;
  SafeguardFundSource source = {.first = self->records->entries->len,
                                .name = safeguard_office_print (self, "'%s'", loaded->file)};

  if (fund == NULL)
    safeguard_office_warn_stored (self, loaded->file, error);
  else
    {
      add_postings (self, loaded->file, fund->book);
      add_opening_balances (self, loaded->file, fund->book, source.first);
      SAFEGUARD_ARRAY_FOREACH (SafeguardPromise, promise, fund->book->accounts)
        self->records->last_fund_year = MAX (self->records->last_fund_year, (guint)promise->year);
      for (guint i = 0; i < fund->book->funding->contributors->len; i++)
        {
          const SafeguardFunding *funding = fund->book->funding;
          const SafeguardContributor *who = safeguard_funding_get_contributor (funding, i);

          g_hash_table_insert (self->records->names,
                               (char *)safeguard_office_keep (self, who->name),
                               (char *)safeguard_office_name_stored_agency (self, funding->actors,
                                                                            who->id, who->name));
        }
      safeguard_office_count_stored (self, loaded, result, NULL);
    }
  source.end = self->records->entries->len;
  if (fund != NULL && source.end == source.first && fund->book->accounts->len == 0)
    safeguard_office_remark (self, SAFEGUARD_YEAR_REMARK_FAULT, (SafeguardCellPlace){loaded->file},
                             "the fund has no income or spending, so it is not counted");
  g_array_append_val (sources, source);
  g_array_append_vals (
      self->records->sources,
      &(SafeguardYearSource){{loaded->file}, "fund", source.end - source.first, fields}, 1);
}

void
safeguard_office_add_stored_funds (SafeguardOffice *self, const GArray *loaded)
{
  if (loaded->len == 0 || safeguard_year_records_withholds (self->records, "fund", NULL))
    return;

  g_autoptr (GArray) sources = g_array_new (FALSE, FALSE, sizeof (SafeguardFundSource));
  SafeguardFundSource sheets = {.end = self->records->entries->len, .name = "the sheets"};

  SAFEGUARD_ARRAY_FOREACH (SafeguardLoadedRecord, one, loaded)
    add_fund (self, one, sources);
  /* Of two sources with the same total, the first is used. */
  g_array_append_val (sources, sheets);
  safeguard_office_remove_overlaps (self, sources);
}
