/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-rules-private.h"

#include "safeguard-ledger-private.h"

/* The money of a year, added up under the office's own names. */

/* @places has, for each name, its position in @sums and one. */
static void
add_to (GArray *sums, GHashTable *places, const char *name, gint64 pence)
{
  const char *key = name != NULL ? name : SAFEGUARD_YEAR_NOT_SAID;
  guint place = GPOINTER_TO_UINT (g_hash_table_lookup (places, key));

  if (place == 0)
    {
      SafeguardYearSum sum = {key};

      g_array_append_val (sums, sum);
      place = sums->len;
      g_hash_table_insert (places, (gpointer)key, GUINT_TO_POINTER (place));
    }
  g_array_index (sums, SafeguardYearSum, place - 1).pence += pence;
}

static int
compare_sums (gconstpointer a, gconstpointer b)
{
  return strcmp (((const SafeguardYearSum *)a)->name, ((const SafeguardYearSum *)b)->name);
}

guint
safeguard_year_entry_get_year (const SafeguardYearRecords *records, const SafeguardYearEntry *entry)
{
  return entry->day > SAFEGUARD_SOME_DAY
             ? (guint)safeguard_day_number_get_financial_year (entry->day)
             : records->year;
}

/* A budget sheet shows earlier years only for comparison, so they are not part of its balance. */
static gboolean
is_comparison (const SafeguardYearRecords *records, const SafeguardYearEntry *entry, guint year)
{
  return entry->is_from_budget && safeguard_year_entry_get_year (records, entry) < year;
}

/* The last balance that is written down, and what moved between its year and this one. */
static gint64
bring_forward (const SafeguardYearRecords *records, guint year)
{
  const GArray *entries = records->entries;
  guint since = 0;
  gint64 pence = 0;

  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardYearEntry *entry = &g_array_index (entries, SafeguardYearEntry, i);

      if (entry->kind == SAFEGUARD_ENTRY_BROUGHT_FORWARD && !is_comparison (records, entry, year)
          && safeguard_year_entry_get_year (records, entry) <= year)
        since = MAX (since, safeguard_year_entry_get_year (records, entry));
    }
  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardYearEntry *entry = &g_array_index (entries, SafeguardYearEntry, i);
      guint of = safeguard_year_entry_get_year (records, entry);

      if (is_comparison (records, entry, year))
        continue;
      if (entry->kind == SAFEGUARD_ENTRY_BROUGHT_FORWARD ? of == since : of >= since && of < year)
        pence += entry->kind == SAFEGUARD_ENTRY_SPENDING ? -entry->pence : entry->pence;
    }

  return pence;
}

SafeguardYearFund *
safeguard_year_fund_new (const SafeguardYearRecords *records, guint year, SafeguardDayNumber until)
{
  SafeguardYearFund *self = g_new0 (SafeguardYearFund, 1);
  g_autoptr (GHashTable) payers = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) sources = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) purposes = g_hash_table_new (g_str_hash, g_str_equal);

  self->contributions = g_array_new (FALSE, FALSE, sizeof (SafeguardYearSum));
  self->income = g_array_new (FALSE, FALSE, sizeof (SafeguardYearSum));
  self->spending = g_array_new (FALSE, FALSE, sizeof (SafeguardYearSum));
  for (guint i = 0; year == records->year && i < records->agencies->len; i++)
    {
      const SafeguardYearAgency *agency
          = &g_array_index (records->agencies, SafeguardYearAgency, i);

      add_to (self->contributions, payers, agency->name, 0);
      g_array_index (self->contributions, SafeguardYearSum, self->contributions->len - 1).agency
          = agency;
    }
  for (guint i = 0; i < records->entries->len; i++)
    {
      const SafeguardYearEntry *entry = &g_array_index (records->entries, SafeguardYearEntry, i);

      if (entry->day > until || safeguard_year_entry_get_year (records, entry) != year)
        continue;
      if (entry->kind == SAFEGUARD_ENTRY_CONTRIBUTION)
        {
          add_to (self->contributions, payers, entry->party, entry->pence);
          self->contributed += entry->pence;
        }
      else if (entry->kind == SAFEGUARD_ENTRY_OTHER_INCOME)
        {
          add_to (self->income, sources, entry->purpose, entry->pence);
          self->other_income += entry->pence;
        }
      else if (entry->kind == SAFEGUARD_ENTRY_SPENDING)
        {
          add_to (self->spending, purposes, entry->purpose, entry->pence);
          self->spent += entry->pence;
        }
    }
  for (guint i = self->contributions->len; i-- > 0;)
    {
      const SafeguardYearSum *sum = &g_array_index (self->contributions, SafeguardYearSum, i);

      if (sum->pence == 0 && (sum->agency == NULL || sum->agency->agreed == 0))
        g_array_remove_index (self->contributions, i);
    }
  g_array_sort (self->income, compare_sums);
  g_array_sort (self->spending, compare_sums);
  self->brought_forward = bring_forward (records, year);
  self->balance = self->brought_forward + self->contributed + self->other_income - self->spent;

  return self;
}

void
safeguard_year_fund_free (SafeguardYearFund *self)
{
  g_array_unref (self->contributions);
  g_array_unref (self->income);
  g_array_unref (self->spending);
  g_free (self);
}

guint
safeguard_year_find_fund_year (const SafeguardYearAsked *asked)
{
  const SafeguardYearRecords *records = asked->records;
  guint year = (guint)safeguard_day_number_get_financial_year (asked->on);

  for (guint i = 0; i < records->entries->len; i++)
    if (safeguard_year_entry_get_year (records,
                                       &g_array_index (records->entries, SafeguardYearEntry, i))
        == year)
      return year;

  return MIN (year, records->year);
}

static void
put_line (SafeguardListing *listing,
          const char *part,
          const SafeguardYearSum *sum,
          gboolean is_kept)
{
  gboolean has_agreed = sum->agency != NULL && sum->agency->has_agreed;
  gint64 agreed = has_agreed ? sum->agency->agreed : 0;

  safeguard_listing_put_text (listing, part);
  safeguard_listing_put_text (listing, sum->name);
  safeguard_listing_put_number (listing, is_kept, (double)sum->pence);
  safeguard_listing_put_number (listing, has_agreed, (double)agreed);
  safeguard_listing_put_number (listing, is_kept && has_agreed && agreed > sum->pence,
                                (double)(agreed - sum->pence));
  if (sum->agency != NULL)
    safeguard_year_put_place (listing, &sum->agency->at);
  else
    safeguard_listing_put_text (listing, NULL);
}

SafeguardListing *
safeguard_year_list_fund (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"part", "Section", SAFEGUARD_COLUMN_TEXT},
      {"name", "Agency or purpose", SAFEGUARD_COLUMN_TEXT},
      {"pence", "Amount", SAFEGUARD_COLUMN_PENCE},
      {"agreed", "Agreed", SAFEGUARD_COLUMN_PENCE},
      {"unpaid", "Not yet paid", SAFEGUARD_COLUMN_PENCE},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new ("fund", "The fund", columns);
  g_autoptr (SafeguardYearFund) fund
      = safeguard_year_fund_new (asked->records, safeguard_year_find_fund_year (asked), asked->on);
  /* Without a ledger nobody knows what was paid. */
  gboolean is_kept = asked->records->entries->len > 0;
  gboolean is_whole = is_kept && asked->owner == NULL;

  if (!safeguard_year_asks_for_partnership (asked))
    return listing;
  if (is_whole)
    put_line (listing, "Brought forward", &(SafeguardYearSum){NULL, fund->brought_forward}, TRUE);
  for (guint i = 0; i < fund->contributions->len; i++)
    {
      const SafeguardYearSum *sum = &g_array_index (fund->contributions, SafeguardYearSum, i);

      if (asked->owner == NULL || strcmp (asked->owner, sum->name) == 0)
        put_line (listing, "Contribution", sum, is_kept);
    }
  if (!is_whole)
    return listing;
  for (guint i = 0; i < fund->income->len; i++)
    put_line (listing, "Other income", &g_array_index (fund->income, SafeguardYearSum, i), TRUE);
  for (guint i = 0; i < fund->spending->len; i++)
    put_line (listing, "Spending", &g_array_index (fund->spending, SafeguardYearSum, i), TRUE);
  put_line (listing, "All income",
            &(SafeguardYearSum){NULL, fund->contributed + fund->other_income}, TRUE);
  put_line (listing, "All spending", &(SafeguardYearSum){NULL, fund->spent}, TRUE);
  put_line (listing, "Balance", &(SafeguardYearSum){NULL, fund->balance}, TRUE);

  return listing;
}
