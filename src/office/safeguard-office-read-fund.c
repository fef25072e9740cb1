/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The pooled fund: a cash book with money in and out, or a ledger in which the sign tells. */
#include "safeguard-office-private.h"

#include <string.h>

static gboolean
mentions (const SafeguardOfficeLine *line, const char *list)
{
  return safeguard_office_mentions (list, safeguard_office_get (line, "kind"))
         || safeguard_office_mentions (list, safeguard_office_get (line, "party"))
         || safeguard_office_mentions (list, safeguard_office_get (line, "purpose"));
}

static gboolean
get_pence (const SafeguardOfficeLine *line, const char *field, gint64 *pence)
{
  return safeguard_office_get_pence (line, safeguard_office_find_column (line->table, field),
                                     pence);
}

/* What a table shows of its signs: above 0 where income has a minus, as in a ledger. */
static gboolean
weigh_sign (SafeguardOfficeLine *line, gpointer signs)
{
  gint64 pence;

  if (get_pence (line, "amount", &pence)
      && (mentions (line, "contribution") || mentions (line, "brought-forward")))
    g_hash_table_insert (signs, line->table,
                         GINT_TO_POINTER (GPOINTER_TO_INT (g_hash_table_lookup (signs, line->table))
                                          + (pence < 0 ? 1 : -1)));

  return FALSE;
}

/* "Contribution - CSC" */
static const char *
find_contributor (SafeguardOffice *self, const char *text)
{
  g_auto (GStrv) parts = g_strsplit_set (text, "-:,", 4);
  const char *agency = safeguard_office_find_agency (self, text);

  for (char **part = parts; agency == NULL && *part != NULL; part++)
    agency = safeguard_office_find_agency (self, *part);
  for (const char *blank = strchr (text, ' '); agency == NULL && blank != NULL && blank - text < 60;
       blank = strchr (blank + 1, ' '))
    {
      g_autofree char *before = g_strndup (text, (gsize)(blank - text));

      agency = safeguard_office_find_agency (self, before);
      agency = agency != NULL ? agency : safeguard_office_find_agency (self, blank + 1);
    }

  return agency != NULL ? agency : safeguard_office_keep (self, text);
}

typedef struct
{
  GHashTable *signs;
  GHashTable *spent_on; /* purposes for which money went out */
} Reading;

/* Whether money comes in; @pence is below nothing where it goes back. */
static gboolean
read_direction (const SafeguardOfficeLine *line, const Reading *reading, gint64 *pence)
{
  const char *kind = safeguard_office_get (line, "kind");
  gboolean is_ledger = GPOINTER_TO_INT (g_hash_table_lookup (reading->signs, line->table)) > 0;
  gboolean is_named = mentions (line, "contribution") || mentions (line, "brought-forward")
                      || safeguard_office_mentions ("income", kind);

  if (is_named && !safeguard_office_mentions ("spending", kind))
    {
      *pence = is_ledger ? -*pence : *pence;
      return TRUE;
    }
  if (safeguard_office_mentions ("spending", kind))
    return FALSE;

  gint64 spent = is_ledger ? *pence : -*pence;
  /* Money that comes back where it was spent is a credit note. */
  gboolean is_income
      = spent < 0 && !mentions (line, "refund")
        && !g_hash_table_contains (
            reading->spent_on,
            safeguard_office_key (line->office, safeguard_office_get (line, "purpose")));

  *pence = is_income ? -spent : spent;

  return is_income;
}

static gboolean
read_entry (SafeguardOfficeLine *line, gpointer data)
{
  const Reading *reading = data;
  SafeguardYearEntry entry
      = {safeguard_office_place (line, NULL), SAFEGUARD_ENTRY_SPENDING,
         safeguard_office_get_text (line, "party"), safeguard_office_get_text (line, "purpose"),
         safeguard_office_get_day (line, "day", NULL)};
  gboolean is_income;

  if (get_pence (line, "in", &entry.pence) && entry.pence != 0)
    is_income = TRUE;
  else if (get_pence (line, "out", &entry.pence))
    is_income = FALSE;
  else if (get_pence (line, "amount", &entry.pence))
    is_income = read_direction (line, reading, &entry.pence);
  else
    return safeguard_office_lacks (line, "amount", "amount");
  if (is_income)
    entry.kind = mentions (line, "brought-forward") ? SAFEGUARD_ENTRY_BROUGHT_FORWARD
                 : mentions (line, "contribution")  ? SAFEGUARD_ENTRY_CONTRIBUTION
                                                    : SAFEGUARD_ENTRY_OTHER_INCOME;
  else if (entry.purpose != NULL)
    g_hash_table_add (reading->spent_on,
                      (gpointer)safeguard_office_key (line->office, entry.purpose));
  if (entry.kind == SAFEGUARD_ENTRY_CONTRIBUTION && entry.party != NULL)
    entry.party = find_contributor (line->office, entry.party);
  g_array_append_val (line->office->records->entries, entry);

  return TRUE;
}

void
safeguard_office_read_fund (SafeguardOffice *self)
{
  g_autoptr (GHashTable) signs = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) spent_on = g_hash_table_new (NULL, NULL);

  safeguard_office_each (self, "fund", weigh_sign, signs);
  safeguard_office_each (self, "fund", read_entry, &(Reading){signs, spent_on});
}
