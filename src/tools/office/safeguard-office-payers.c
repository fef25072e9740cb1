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

/* A key for the heading that a receipt was paid under. */
static const char *
name_heading (SafeguardOffice *self, const SafeguardYearEntry *entry)
{
  return safeguard_office_key (self, entry->purpose != NULL ? entry->purpose : "");
}

static const char *
name_subject (SafeguardOffice *self, const char *heading)
{
  return safeguard_office_print (self, "agencies under %s",
                                 *heading != '\0' ? heading : "no purpose");
}

static void
ask_about_heading (SafeguardOffice *self, const SafeguardYearEntry *entry, const char *subject)
{
  g_autoptr (GPtrArray) answers = g_ptr_array_new ();

  safeguard_office_add_answer (self, answers, "other income", "money %s = income", subject);
  safeguard_office_add_answer (self, answers, "contributions", "money %s = contribution", subject);
  safeguard_office_ask_about_money (self, entry->at,
                                    "A safeguarding partner paid this, and has no "
                                    "contribution. What are agencies' payments like this one?",
                                    answers);
}

static void
count_as_contribution (SafeguardOffice *self, SafeguardYearEntry *entry)
{
  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (NULL, entry->party);

  if (who->kind == NULL)
    return;
  entry->kind = SAFEGUARD_ENTRY_CONTRIBUTION;
  entry->party = safeguard_office_find_contributor (self, entry->party);
}

/* Returns the partners that have a contribution, and adds the headings of those to @headings. */
static Partners
find_contributors (SafeguardOffice *self, GHashTable *headings)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  Partners found = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearEntry, entry, self->records->entries)
    if (entry->kind == SAFEGUARD_ENTRY_CONTRIBUTION)
      {
        g_hash_table_add (headings, (gpointer)name_heading (self, entry));
        if (entry->party != NULL && g_hash_table_add (seen, (gpointer)entry->party))
          found |= find_partner (entry->party);
      }

  return found;
}

void
safeguard_office_check_receipts (SafeguardOffice *self, const GArray *unexplained)
{
  g_autoptr (GHashTable) contribution_headings = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) payers = g_hash_table_new (NULL, NULL); /* from a heading to Partners */
  Partners contributors = find_contributors (self, contribution_headings);

  SAFEGUARD_ARRAY_FOREACH (const guint, index, unexplained)
    {
      SafeguardYearEntry *entry
          = &g_array_index (self->records->entries, SafeguardYearEntry, *index);
      const char *heading = name_heading (self, entry), *subject = name_subject (self, heading);
      const char *answer = safeguard_office_get_mapped (self, "money", subject);
      gboolean has_other_heading = g_hash_table_size (contribution_headings) > 0
                                   && !g_hash_table_contains (contribution_headings, heading);

      if (g_strcmp0 (answer, "contribution") == 0)
        count_as_contribution (self, entry);
      if (answer != NULL || has_other_heading)
        continue;

      Partners partner = find_partner (entry->party) & ~contributors;
      Partners so_far = partner | GPOINTER_TO_UINT (g_hash_table_lookup (payers, heading));

      g_hash_table_insert (payers, (gpointer)heading, GUINT_TO_POINTER (so_far));
      if (partner != 0 && count_partners (so_far) >= 2)
        ask_about_heading (self, entry, subject);
    }
}
