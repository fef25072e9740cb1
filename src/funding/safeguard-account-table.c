/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The partners' accounts as a table, with a row for each year. */
#include "safeguard-outlook-private.h"
#include "safeguard-organisation-private.h"
#include "safeguard-list-private.h"
#include "safeguard-join-private.h"

#define MAX_TYPED_NAMES 6

static gboolean
has_promised (const GArray *accounts, int contributor, gint until)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardPromise, row, accounts)
    if (row->contributor == contributor && row->pledged > 0 && row->year <= until)
      return TRUE;

  return FALSE;
}

/* Includes the names that only match it loosely, so that someone can check them. (transfer full) */
static char *
name_account (const SafeguardBook *book, int contributor)
{
  const SafeguardContributor *who
      = safeguard_funding_get_contributor (book->funding, (guint)contributor);
  g_autoptr (SafeguardOrganisation) own
      = safeguard_organisation_resolve (book->funding->actors, who->name);
  g_autoptr (GPtrArray) typed = g_ptr_array_new ();
  g_autofree char *name = safeguard_summary_make_sentence (who->name);

  for (guint i = 0; i < book->renamed->len && typed->len < MAX_TYPED_NAMES; i++)
    {
      const SafeguardFundAct *act = book->renamed->pdata[i];
      const SafeguardOrganisation *from = act->contributor == contributor ? act->from : NULL;

      if (from != NULL && !g_str_equal (from->key, who->id) && !g_str_equal (from->key, own->key))
        safeguard_texts_add_once (typed, from->name);
    }

  g_autofree char *list = typed->len > 0 ? safeguard_join (typed, " and ") : NULL;

  return list != NULL ? g_strdup_printf ("%s (entered as %s)", name, list)
                      : g_steal_pointer (&name);
}

/* Returns whether any money is outside the balance, because its year has no promise. */
static gboolean
add_account (SafeguardListing *table, const SafeguardBook *book, int contributor, gint until)
{
  const SafeguardContributor *who
      = safeguard_funding_get_contributor (book->funding, (guint)contributor);
  g_autofree char *name = name_account (book, contributor);
  gboolean has_unpromised = FALSE;
  gint64 balance = 0;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardPromise, row, book->accounts)
    {
      gboolean is_promised = row->pledged > 0;
      gint64 unpromised = is_promised ? 0 : row->received;
      gint64 paid = row->paid + row->from_others - unpromised;
      gboolean is_shown = paid != 0 || (row->year <= until && (is_promised || unpromised != 0));

      if (row->contributor != contributor || !is_shown)
        continue;

      g_autofree char *year = safeguard_financial_year_to_text (row->year);

      balance += row->pledged - paid - row->given_up;
      has_unpromised |= unpromised != 0;
      safeguard_listing_put_text (table, who->id);
      safeguard_listing_put_text (table, name);
      safeguard_listing_put_text (table, year);
      safeguard_listing_put_pence (table, is_promised, row->pledged);
      safeguard_listing_put_pence (
          table, is_promised && safeguard_book_get_instalment (book, row, 0)->day != 0,
          row->fallen_due);
      safeguard_listing_put_pence (table, TRUE, paid);
      safeguard_listing_put_pence (table, TRUE, row->given_up);
      safeguard_listing_put_pence (table, unpromised != 0, unpromised);
      safeguard_listing_put_pence (table, TRUE, row->unpaid);
      safeguard_listing_put_pence (table, TRUE, row->overdue);
      safeguard_listing_put_pence (table, TRUE, balance);
    }

  return has_unpromised;
}

SafeguardListing *
safeguard_book_list_accounts (const SafeguardBook *self, int contributor, gint until)
{
  const SafeguardListingColumn columns[] = {
      {"id", "Id", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"partner", "Partner", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"year", "Year", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"promised", "Promised", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"due_so_far", "Due so far", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"paid", "Paid", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"forgiven", "Forgiven", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"unpromised", "Paid with no promise", SAFEGUARD_COLUMN_PENCE, TRUE},
      {"unpaid", "Unpaid for the year", SAFEGUARD_COLUMN_PENCE, TRUE},
      {"overdue", "Overdue", SAFEGUARD_COLUMN_PENCE, TRUE},
      {"balance", "Balance owed", SAFEGUARD_COLUMN_PENCE, FALSE},
      {NULL},
  };
  SafeguardListing *table = safeguard_listing_new ("accounts", "Partners' accounts", columns);
  gboolean has_unpromised = FALSE;

  for (int i = 0; i < (int)self->funding->contributors->len; i++)
    if ((contributor < 0 || i == contributor) && has_promised (self->accounts, i, until))
      has_unpromised |= add_account (table, self, i, until);
  for (guint i = 0; has_unpromised && i < table->columns->len; i++)
    {
      SafeguardListingColumn *column = &g_array_index (table->columns, SafeguardListingColumn, i);

      column->is_detail &= !g_str_equal (column->id, "unpromised");
    }

  return table;
}

void
safeguard_outlook_add_accounts (const SafeguardOutlook *self, GPtrArray *out)
{
  g_autoptr (SafeguardListing) table
      = safeguard_book_list_accounts (self->book, SAFEGUARD_NO_CONTRIBUTOR, self->year + 1);

  if (safeguard_listing_get_n_rows (table) > 0)
    g_ptr_array_add (out, g_steal_pointer (&table));
}
