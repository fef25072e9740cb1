/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Which safeguarding partners paid into the fund, where a ledger does not say so plainly. */
#include "safeguard-office-budget-private.h"

#include "safeguard-organisation-private.h"

/* How many different names are tried in a column that may have the payers. */
#define MAX_SAMPLED_NAMES 200

typedef enum
{
  PARTNER_COUNCIL = 1 << 0,
  PARTNER_HEALTH = 1 << 1,
  PARTNER_POLICE = 1 << 2,
} Partners;

static Partners
find_partner (const char *name)
{
  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (NULL, name);

  return (safeguard_organisation_is_kind (who, SAFEGUARD_ROLE_COUNCIL) ? PARTNER_COUNCIL : 0)
         | (safeguard_organisation_is_kind (who, SAFEGUARD_ROLE_HEALTH) ? PARTNER_HEALTH : 0)
         | (safeguard_organisation_is_kind (who, SAFEGUARD_ROLE_POLICE) ? PARTNER_POLICE : 0);
}

static guint
count_partners (Partners partners)
{
  return ((partners & PARTNER_COUNCIL) != 0) + ((partners & PARTNER_HEALTH) != 0)
         + ((partners & PARTNER_POLICE) != 0);
}

/* The number of partners among the first @max_names different names in @column. */
static guint
count_partners_in (const GPtrArray *receipts, const SafeguardOfficeColumn *column, guint max_names)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  Partners found = 0;

  for (guint i = 0; i < receipts->len && g_hash_table_size (seen) < max_names; i++)
    {
      const char *name = safeguard_office_cell (receipts->pdata[i], column->index);

      if (g_hash_table_add (seen, (gpointer)name))
        found |= find_partner (name);
    }

  return count_partners (found);
}

const SafeguardOfficeColumn *
safeguard_office_find_payers (SafeguardOffice *self,
                              SafeguardOfficeTable *table,
                              const GPtrArray *receipts)
{
  const SafeguardOfficeColumn *party = safeguard_office_find_column (table, "party");
  SafeguardOfficeColumn *best = NULL;
  /* One name proves nothing, because an export may have the council's on every row. */
  guint most = 1;

  if (party == NULL || party->is_mapped)
    return NULL;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      gboolean is_unused = column->field == NULL && !column->is_mapped;
      guint n = is_unused ? count_partners_in (receipts, column, MAX_SAMPLED_NAMES) : 0;

      if (n > most)
        {
          best = column;
          most = n;
        }
    }
  if (best == NULL || count_partners_in (receipts, party, G_MAXUINT) > 0)
    return NULL;
  best->is_counted = TRUE;
  safeguard_office_remark (self, SAFEGUARD_YEAR_REMARK_READ_AS,
                           safeguard_office_table_place (table, best),
                           "this column names the partners, so it is read as who paid");

  return best;
}
